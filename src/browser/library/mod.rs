//! The content that several sections read: courses, exercises, drafts and a learner's progress.

pub mod courses;
pub mod decisions;
pub mod drafts;
pub mod exercises;
pub mod learner;
pub mod saved_code;
pub mod state;
