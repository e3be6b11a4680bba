//! The store of a learner's hints and feedback. The open lesson or challenge is part of the `Screen`.

use crate::browser::platform::context::store;
use crate::route::Destination;
use consensus_presentation::learning::right_answer::RightAnswer;

#[derive(Clone, Default)]
pub struct LearnState {
    /// The correct answer to the lesson's question, shown after a wrong answer.
    pub right_answer: Option<RightAnswer>,
    /// The verdict on the answer to a practice question, for screen readers.
    pub practice_verdict: Option<String>,
    /// The link of the learner's own attempt, while the page shows the author's solution.
    pub own_attempt: Option<String>,
    /// The challenge or lesson step whose hints were last requested, and how many are revealed.
    pub hints: Option<(Destination, usize)>,
}

store!(LearnState, LearnState::default());
