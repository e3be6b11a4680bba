//! A learner's actions.

pub mod activity;
pub mod attempts;
mod bookmark;
pub mod course;
pub mod deck;
pub mod homework;
pub mod lessons;
mod own_runs;
pub mod position;
pub mod practice;
pub mod screen;
mod versions;
