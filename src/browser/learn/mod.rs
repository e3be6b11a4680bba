//! Lessons, challenges, homework, practice, slides and positions, as a learner sees them.

pub mod actions;
pub mod challenge;
pub mod claim;
pub mod deck;
pub mod front_page;
pub mod glossary_page;
pub mod help;
pub mod homework;
pub mod lesson;
pub mod lessons;
pub mod plain_slide;
pub mod position;
pub mod practice;
pub mod quiz;
pub mod snapshot;
pub mod state;
pub mod takeaways;
