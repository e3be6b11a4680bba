//! Small components that several sections use.

pub(super) mod copy_field;
pub(super) mod dialog;
pub(super) mod field;
pub(super) mod file;
pub(super) mod filter;
pub(super) mod glossary;
pub(super) mod link;
pub(super) mod notice;
pub(super) mod paste_box;
pub(super) mod symbols;
