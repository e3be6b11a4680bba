//! A running cluster: its playback, picture, controls and panels.

pub mod actions;
pub mod beats;
mod canvas;
pub mod controls;
pub mod description;
pub mod figure;
pub mod headline;
pub mod lookahead;
pub mod panels;
pub mod planning;
pub mod playback;
pub mod print;
pub mod printed;
pub mod run;
pub mod spacetime;
pub mod stage;
pub mod state;
