//! Tests the editors in which a lecturer makes lessons and slides from runs. `SHOW=1` prints the questions.

mod courses;
mod fields;
mod lecturer;
mod lessons;
mod questions;
mod slides;
mod stories;
