//! Builds courses on the playground: lessons, practice, homework and marking.
//!
//! | module | job |
//! |---|---|
//! | [`learning`], [`practice`], [`deck`] | what a learner sees in a lesson, a challenge, a question or a slide |
//! | [`record`], [`topics`], [`search`] | a learner's progress, and finding things |
//! | [`collection`], [`outline`], [`authoring`] | a lecturer's course and its editors |
//! | [`homework`] | the students' copy |
//! | [`class`], [`submission`] | reading what a class has handed in |
//! | [`marks`] | points, deadlines and grading worksheets |
//!
//! The engine reads the files of lessons and challenges, and grades one run. This crate is internal, and can change in
//! any release.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so that build is left empty.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod authoring;
pub mod class;
pub mod collection;
pub mod deck;
pub mod embed_code;
pub mod homework;
pub mod learning;
pub mod marks;
pub mod outline;
pub mod practice;
pub mod record;
pub mod search;
pub mod submission;
pub mod topics;
