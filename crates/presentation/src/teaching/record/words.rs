//! The words about a learner's progress, the results of practice, and *Test me*.

use super::test::MISTAKES;
use super::{Added, Score, Test, Weakness};
use crate::teaching::learning::course::pages;
use consensus_engine::learning::Lesson;
use consensus_stage::english::{count, joined, number, upper};

pub const NOT_PRACTISED: &str = "not practised yet";
/// Marks a topic whose score [is weak](Score::is_weak).
pub const WEAK: &str = "needs practice";
pub const RESULTS_NOTE: &str = "Scores count your last 50 questions of each kind, first answers only.";
pub const ANSWERED_BEFORE: &str = "You have answered this question before, so it does not count again.";
pub const SAVE: &str = "Save your progress as a file";
pub const OPEN: &str = "Open a progress file";
pub const STORED_HERE: &str = "Your progress is stored in this browser only. Use a file to move it to another one.";

pub const TEST: &str = "Test me";
pub const TEST_ABOUT: &str = "Ten questions from different topics. Your earlier mistakes come first, and weak topics \
    get more questions. You can leave at any time and continue later.";
pub const START: &str = "Start the test";
pub const START_ANOTHER: &str = "Start another test";
pub const NEXT: &str = "Next question";
pub const SEE_RESULT: &str = "See the result";
pub const COMES_BACK: &str = "You got a question of this kind wrong earlier.";
pub const TO_REVIEW: &str = "Topics to review, weakest first";
pub const PRACTISE: &str = "Practise this kind of question";

/// Returns the button that continues a lesson at a page, from 0.
pub fn resume(lesson: &Lesson, page: usize) -> String {
    format!("Continue: {}, {}", lesson.title, stopped_at(lesson, page))
}

/// Says where a lesson stopped.
pub fn stopped_at(lesson: &Lesson, page: usize) -> String {
    format!("step {} of {}", page + 1, pages(lesson))
}

/// Returns the results of a kind or a topic.
pub fn score(Score { right, answered }: Score) -> String {
    if answered == 0 { NOT_PRACTISED.to_owned() } else { format!("{right} of {answered} right") }
}

/// Says how many kinds of question will come back. Returns `None` if there are none.
pub fn mistakes(kinds: usize) -> Option<String> {
    let mistakes = upper(&count(kinds, "mistake", "mistakes"));
    match kinds {
        0 => None,
        1..=MISTAKES => Some(format!("{mistakes} will come back in a test.")),
        _ => Some(format!("{mistakes} will come back, up to {} in each test.", number(MISTAKES))),
    }
}

/// Returns the place of a question, from 0, in its test.
pub fn question(test: &Test, number: usize) -> String {
    format!("Question {} of {}", number + 1, test.items().len())
}

/// Returns the heading of a finished test.
pub fn result(test: &Test) -> String {
    let Score { right, answered } = test.score();
    format!("You answered {right} of {answered} questions correctly.")
}

/// Says what the result of a test means.
pub fn result_note(test: &Test) -> &'static str {
    let Score { right, answered } = test.score();
    if right == answered {
        "This test found no weak topic. It is a small sample, and another test asks other questions."
    } else {
        "The kinds of question that you missed will come back in later tests."
    }
}

/// Says how much the answers show about a topic.
pub fn weakness(Weakness { in_test, overall, .. }: &Weakness) -> String {
    let here = format!("{} in this test", score(*in_test));
    let results =
        if overall.answered > in_test.answered { format!("{here}, {} overall", score(*overall)) } else { here };
    let meaning = if overall.is_weak() {
        "This topic needs practice."
    } else if overall.answered < 4 {
        "Try a few more to be sure."
    } else {
        "Most of your answers are right, so this may have been a slip."
    };
    format!("{results}. {meaning}")
}

/// Returns the button that opens the lesson of a weak topic.
pub fn lesson(title: &str) -> String {
    format!("Lesson: {title}")
}

/// Says what a file has added to the stored progress.
pub fn merged(Added { lessons, challenges, answers, anything }: Added) -> String {
    let counted = |n: usize, noun: &str| format!("{n} {noun}{}", if n == 1 { "" } else { "s" });
    let mut parts = vec![counted(lessons, "lesson"), counted(challenges, "challenge")];
    parts.extend((answers > 0).then(|| counted(answers, "practice answer")));
    match (anything, lessons + challenges + answers) {
        (false, _) => "Your progress already has everything in this file.".to_owned(),
        (true, 0) => "Added your unfinished lessons or test to your progress.".to_owned(),
        (true, _) => format!("Added {} to your progress.", joined(&parts)),
    }
}
