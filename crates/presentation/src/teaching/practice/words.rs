//! The words around practice questions. The sentences of a question stand beside the cases that they describe.

use super::{Mistake, Question};
use consensus_engine::internal::english;
use consensus_engine::protocol::NodeId;

pub const PRACTICE: &str = "Practice";
pub const TITLE: &str = "Practice: be the node";
pub const ABOUT: &str = "As many exam questions as you like. Each one pauses a real run and asks you about it.";
pub const SELECT: &str = "Select all that apply, or none.";
pub const CHECK: &str = "Check";
pub const NEXT: &str = "Next question";
pub const WATCH: &str = "See it in the run";
pub const LINK: &str = "Link to this question";
pub const ALL: &str = "All lessons and practice";
pub const BACK_TO_LESSON: &str = "Back to the lesson";
pub const NO_QUESTION: &str = "This question could not be generated. Go on to the next one.";

/// Says why an address opens no question.
pub fn unknown_kind(id: &str) -> String {
    format!("There is no kind of practice question called “{id}”. Choose one under Practice.")
}

/// Says why an address opens no question.
pub fn bad_seed(seed: &str) -> String {
    format!("The seed of a practice question is a whole number, not “{seed}”. Choose a question under Practice.")
}

/// Names a question by its seed.
pub fn number(seed: u64) -> String {
    format!("Question {seed}")
}

/// Counts the answers since the learner began with this kind.
pub fn score(right: u32, answered: u32) -> String {
    format!("{right} of {answered} right")
}

/// Says whether the learner has `chosen` the right answer, and what that is.
pub fn verdict(question: &Question, chosen: &[usize]) -> String {
    if chosen == question.answer {
        "Right.".to_owned()
    } else {
        format!("Not quite. The answer is: {}.", listed(question, &question.answer))
    }
}

/// Names the verdict and its explanation for screen readers.
#[doc(hidden)]
pub const OUTCOME: &str = "Result";

/// Says what a broken variant answers.
pub fn mistake(question: &Question, Mistake { variant, answer }: &Mistake, chosen: &[usize]) -> String {
    if answer == chosen {
        format!("The broken variant “{}” gives the same answer as you.", variant.title)
    } else {
        format!("The broken variant “{}” would answer: {}.", variant.title, listed(question, answer))
    }
}

/// Returns the heading of the lines of pseudocode that `node` took.
pub fn rule(node: NodeId) -> String {
    format!("The rules that {node} applied")
}

/// Says for a screen reader when an operation begins and ends.
pub fn lasts(column: usize, span: usize) -> String {
    format!(", from instant {} to instant {}", column + 1, column + span)
}

fn listed(question: &Question, choices: &[usize]) -> String {
    if choices.is_empty() { "none of them".to_owned() } else { english::and(question.texts(choices)) }
}

/// Joins steps: "a, then b".
pub(super) fn then(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", then ")
}
