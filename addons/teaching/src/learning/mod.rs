//! The state and the feedback of a lesson (guided steps) or a challenge (a goal to reach in a simulated run).
//!
//! - [`course`]: the lesson or the challenge that a learner is working on.
//! - `dead_end`: whether an attempt can no longer succeed.
//! - [`help`]: hints and the author's solution.
//! - [`meter`]: progress towards the timed parts of a goal.
//! - [`rejection`]: why a node rejected a message that the learner delivered.
//! - [`right_answer`]: the right answer to a question of a lesson.

mod announcements;
pub mod course;
pub(crate) mod dead_end;
pub mod help;
pub mod meter;
pub mod rejection;
pub mod right_answer;
pub mod subject;
pub mod words;
