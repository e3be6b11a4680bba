//! The controls that set up, play and change a run.

pub mod branches;
pub mod byzantine;
pub mod changes;
pub mod command;
mod curve;
pub mod faults;
pub mod menu;
pub mod network;
pub mod partition;
pub mod playback_bar;
pub mod run_sentence;
pub mod settings;
pub mod take_over;
