//! The controls that set up, play and change a run.

pub(crate) mod branches;
pub(crate) mod byzantine;
pub(crate) mod changes;
pub(crate) mod command;
pub(crate) mod curve;
pub(crate) mod faults;
pub(crate) mod menu;
pub(crate) mod network;
pub(crate) mod partition;
pub(crate) mod playback_bar;
pub(crate) mod run_sentence;
pub(crate) mod settings;
pub(crate) mod take_over;
