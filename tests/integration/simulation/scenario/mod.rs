//! Scenario files, recordings and links.

mod format;
mod fuzz;
mod link;
mod rejections;
mod script_rejections;
