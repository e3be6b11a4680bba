//! The labels and messages of the practice screen. The text of each question is in the module that generates it.

use super::{Mistake, Question};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::english;

pub const PRACTICE: &str = "Practice";
pub const TITLE: &str = "Practice: be the node";
pub const ABOUT: &str = "As many exam questions as you like. Each one pauses a real run and asks you about it.";
pub const SELECT: &str = "Select all that apply, or none.";
pub const CHECK: &str = "Check";
pub const NEXT: &str = "Next question";
pub const WATCH: &str = "See it in the run";
pub const LINK: &str = "Link to this question";
pub const BACK_TO_LESSON: &str = "Back to the lesson";
pub const NO_QUESTION: &str = "This question could not be generated. Go on to the next one.";

/// Returns the error for a URL that names an unknown kind of question.
pub fn unknown_kind(id: &str) -> String {
    format!("There is no kind of practice question called “{id}”. Choose one under Practice.")
}

/// Returns the error for a URL whose seed is not a whole number.
pub fn bad_seed(seed: &str) -> String {
    format!("The seed of a practice question is a whole number, not “{seed}”. Choose a question under Practice.")
}

/// Returns the feedback on the `chosen` choices, which includes the right answer if they are wrong.
pub fn verdict(question: &Question, chosen: &[usize]) -> String {
    if chosen == question.answer {
        "Right.".to_owned()
    } else {
        format!("Not quite. The answer is: {}.", list_choices(question, &question.answer))
    }
}

/// The screen-reader label of the feedback and its explanation.
pub const OUTCOME: &str = "Result";

/// Describes the answer that a deliberately broken variant of the protocol gives.
pub fn mistake(question: &Question, Mistake { variant, answer }: &Mistake, chosen: &[usize]) -> String {
    if answer == chosen {
        format!("The broken variant “{}” gives the same answer as you.", variant.title)
    } else {
        format!("The broken variant “{}” would answer: {}.", variant.title, list_choices(question, answer))
    }
}

/// Returns the heading above the lines of pseudocode that `node` executed.
pub fn rule(node: NodeId) -> String {
    format!("The rules that {node} applied")
}

/// Describes, for screen readers, when the client operation in a table cell begins and ends.
pub fn lasts(column: usize, span: usize) -> String {
    format!(", from instant {} to instant {}", column + 1, column + span)
}

fn list_choices(question: &Question, choices: &[usize]) -> String {
    if choices.is_empty() { "none of them".to_owned() } else { english::and(question.texts(choices)) }
}

/// Joins items as in "a, then b".
pub(super) fn join_with_then(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", then ")
}
