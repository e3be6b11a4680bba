//! A lecturer's actions.

pub(crate) mod challenge;
pub(crate) mod course;
pub(crate) mod drafts;
pub(crate) mod files;
pub(crate) mod steps;
