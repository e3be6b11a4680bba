//! The bar at the bottom: the clock, the curve of progress, and the branches.

mod branch;
pub mod clock;
pub mod curve;
pub mod goal;
pub mod status;
pub mod words;
