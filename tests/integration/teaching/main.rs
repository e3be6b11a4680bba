//! Tests the teaching features.
#![cfg(not(target_arch = "wasm32"))]

mod announcements;
mod challenges;
mod class;
mod core_path;
mod course;
mod durations;
mod errors;
mod evidence;
mod finding;
mod glossary;
mod learning;
mod plans;
mod practice;
mod released_questions;
mod steps;
