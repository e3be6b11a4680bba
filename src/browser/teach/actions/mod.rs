//! A lecturer's actions.

pub mod challenge;
mod course;
pub mod drafts;
mod files;
mod steps;
