//! The actions that start, change and show a run.

mod byzantine;
mod changes;
mod layout;
mod planning;
pub mod run;
mod screens;
