//! The teaching features: lessons, challenges, practice questions, a learner's progress, slides, homework, marking and
//! the lecturer's editors. These modules depend on the views of a run; no view depends on them.

pub mod authoring;
pub mod collection;
pub mod deck;
pub mod homework;
pub mod learning;
pub mod marks;
pub mod outline;
pub mod practice;
pub mod record;
pub mod topics;
