//! The actions that start, change and show a run.

pub(crate) mod byzantine;
pub(crate) mod changes;
pub(crate) mod lanes;
pub(crate) mod layout;
pub(crate) mod menu;
pub(crate) mod planning;
pub(crate) mod run;
pub(crate) mod screens;
