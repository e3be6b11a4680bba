//! A lecturer's actions.

pub mod challenge;
pub mod course;
pub mod drafts;
pub mod files;
pub mod steps;
