//! The actions that start, change and show a run.

pub mod byzantine;
pub mod changes;
pub mod layout;
pub mod menu;
pub mod planning;
pub mod run;
pub mod screens;
