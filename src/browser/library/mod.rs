//! The content that several sections read: courses, exercises, drafts and a learner's progress.

pub(super) mod courses;
pub(super) mod decisions;
pub(super) mod drafts;
pub(super) mod exercises;
pub(super) mod learner;
pub(super) mod saved_code;
pub(super) mod state;
