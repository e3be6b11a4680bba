//! A learner's actions.

pub mod activity;
mod attempts;
mod bookmark;
pub mod deck;
pub mod homework;
mod lessons;
mod position;
mod practice;
mod versions;
