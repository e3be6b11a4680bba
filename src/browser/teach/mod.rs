//! A lecturer's tools: editors, handouts, lecture plans and marking.

pub mod actions;
pub mod authoring_bar;
mod challenge_editor;
mod course;
mod download;
mod draft_field;
mod draft_list;
pub mod editor;
pub mod handout;
pub mod marks;
pub mod pages;
mod printed_course;
mod single_file;
pub mod state;
pub mod steps;
mod table_columns;
mod worksheet;
