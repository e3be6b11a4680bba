//! Scenario files, recordings and links.

mod format;
mod fuzz;
mod link;
mod refusals;
mod script_refusals;
