//! A lecturer's tools: editors, handouts, lecture plans and marking.

pub(super) mod actions;
pub(super) mod authoring_bar;
mod challenge_editor;
mod course;
mod download;
mod draft_field;
mod draft_list;
pub(super) mod editor;
pub(super) mod handout;
pub(super) mod marks;
pub(super) mod pages;
mod printed_course;
mod single_file;
pub(super) mod state;
pub(super) mod steps;
mod table_columns;
mod worksheet;
