//! The data for the timeline at the bottom of the page: the playback controls, the chart of commits over time, and the
//! branches that result from rewinding a run and changing it.

mod branch;
pub mod clock;
pub mod curve;
pub mod goal;
pub mod status;
pub mod words;
