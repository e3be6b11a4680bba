//! Lessons, challenges, homework, practice, slides and positions, as a learner sees them.

pub(super) mod actions;
pub(super) mod challenge;
pub(super) mod claim;
pub(super) mod deck;
pub(super) mod front_page;
pub(super) mod glossary_page;
pub(super) mod help;
pub(super) mod homework;
pub(super) mod lesson;
pub(super) mod lessons;
pub(super) mod plain_slide;
pub(super) mod position;
pub(super) mod practice;
pub(super) mod quiz;
pub(super) mod snapshot;
pub(super) mod state;
pub(super) mod takeaways;
