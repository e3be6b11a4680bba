//! The store of a learner's hints and feedback. The open lesson or challenge is part of the `Screen`.

use crate::browser::platform::context::store;
use crate::route::Destination;
use consensus_teaching::learning::right_answer::RightAnswer;
use consensus_teaching::practice::Kind;
use serde::{Deserialize, Serialize};

#[derive(Clone, Default)]
pub(crate) struct LearnState {
    /// The correct answer to the lesson's question, shown after a wrong answer.
    pub right_answer: Option<RightAnswer>,
    /// The answer to the practice question on the screen.
    pub practice_answer: Option<PracticeAnswer>,
    /// The verdict on the answer to a practice question, for screen readers.
    pub practice_verdict: Option<String>,
    /// The link of the learner's own attempt, while the page shows the author's solution.
    pub own_attempt: Option<String>,
    /// The challenge or lesson step whose hints were last requested, and how many are revealed.
    pub hints: Option<(Destination, usize)>,
    /// The lesson that the learner has completed, but not left by its last page yet.
    pub completed_lesson: Option<CompletedLesson>,
    /// Whether the answers to the open practice set come from a link, and so are not stored as the learner's.
    pub is_sheet_foreign: bool,
}

store!(LearnState, LearnState::default());

#[derive(Clone)]
pub(crate) struct CompletedLesson {
    pub id: String,
    /// Whether the learner had already seen the last page, and has come back for the steps that were left.
    pub was_retried: bool,
}

/// The choices that the learner has selected in a practice question.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct PracticeAnswer {
    kind: String,
    seed: u64,
    /// The indexes of the choices, in ascending order.
    pub chosen: Vec<usize>,
    pub status: AnswerStatus,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) enum AnswerStatus {
    /// The learner is still selecting.
    Open,
    Counted,
    /// The question had been answered before, so this answer does not count.
    Repeated,
}

impl PracticeAnswer {
    pub(crate) fn new(kind: &Kind, seed: u64, chosen: Vec<usize>, status: AnswerStatus) -> PracticeAnswer {
        PracticeAnswer { kind: kind.id.to_owned(), seed, chosen, status }
    }

    /// Returns whether this answers the question with that kind and seed.
    pub(crate) fn is_for(&self, kind: &Kind, seed: u64) -> bool {
        self.kind == kind.id && self.seed == seed
    }

    pub(crate) fn is_submitted(&self) -> bool {
        self.status != AnswerStatus::Open
    }
}
