//! Tests the editors in which a lecturer makes lessons and slides from runs. `RUNS` sets the number of random runs, and
//! `SHOW=1` prints the questions.

mod courses;
mod fields;
mod lecturer;
mod lessons;
mod questions;
mod slides;
