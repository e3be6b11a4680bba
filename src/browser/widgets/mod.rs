//! Small components that several sections use.

pub mod copy_field;
pub mod dialog;
pub mod field;
pub mod file;
pub mod filter;
pub mod glossary;
pub mod link;
pub mod notice;
pub mod paste_box;
pub mod symbols;
