//! The labels and messages of lessons (guided steps) and challenges (goals to reach in a simulated run).
//!
//! Step and task indexes are zero-based, and times are in microseconds.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::condition_words::duration;
use consensus_views::english::{count, joined, number, seconds, short_seconds, upper};

pub use consensus_stage::words::your_bet;

const US_PER_MS: u64 = 1000;
const US_PER_SECOND: u64 = 1_000_000;

// The list of lessons and challenges.
pub const NOTE: &str = "In each lesson you predict what happens, watch it, and try it yourself.";
pub const LOADING: &str = "One moment …";
pub const CHALLENGES: &str = "Challenges";
pub const OPEN_FILE: &str = "Open a file";
pub const DONE: &str = "done";
pub const NOT_IN_COLLECTION: &str =
    "This lesson or challenge is not in the collection. If you have its file, open it under “Lessons”.";
pub const NOT_READ: &str = "This file holds neither lessons nor your progress";

pub fn title(lessons: usize) -> String {
    let noun = if lessons == 1 { "lesson" } else { "lessons" };
    format!("{} {noun}, about five minutes each", upper(&number(lessons)))
}

/// Returns the label of the button that opens the next lesson.
pub fn next_lesson(title: &str, first: bool) -> String {
    if first { format!("Start: {title}") } else { format!("Next: {title}") }
}

/// Summarizes the learner's progress. Each argument is `[completed, total]`.
pub fn progress(lessons: [usize; 2], challenges: [usize; 2]) -> String {
    let [done, lesson_count] = lessons;
    let [solved, challenge_count] = challenges;
    format!("{done} of {lesson_count} lessons done, {solved} of {challenge_count} challenges solved")
}

// The lesson panel.
pub const LESSON: &str = "Lesson";
pub const ALL: &str = "All lessons";
pub const PREVIOUS: &str = "Back";
pub const NEXT: &str = "Next";
pub const SKIP: &str = "Skip this step";
pub const FINISH: &str = "Finish the lesson";
pub const CLICK_A_NODE: &str = "Click a node to answer.";
pub const CLICK_IN_ORDER: &str = "Click the nodes in the right order.";
pub const CLICK_A_COMMAND: &str = "Click a command to answer.";
pub const THIS_MOMENT: &str = "This is the moment";
pub const HURRY: &str = "Skip to the result";
pub const ASK_AGAIN: &str = "Back to the question";
pub const RIGHT: &str = "Right.";
pub const WRONG: &str = "Not this time.";
pub const ALL_DONE: &str = "Done.";
pub const YOUR_TURN: &str = "Your turn.";
pub const REMEMBER: &str = "What to remember";
pub const REMEMBER_ALL: &str = "Open the summary";
pub const READ_ON: &str = "Further reading: ";
pub const PRINT: &str = "Print this page";
pub const TRY_ONE: &str = "Now try this.";
pub const TRY_IT: &str = "Now try to solve one of these.";

pub fn step(step: usize, steps: usize) -> String {
    format!("{} of {steps}", step + 1)
}

/// Announces a new step to a screen reader.
pub(super) fn step_begins(step: usize) -> String {
    format!("Step {}.", step + 1)
}

/// Announces a completed task to a screen reader.
pub(super) fn task_done(task: usize) -> String {
    format!("Task {} done.", task + 1)
}

pub(super) const STEP_DONE: &str = "This step is done.";

pub fn your_answer(answer: &str) -> String {
    format!("You said: {answer}")
}

// The labels of highlighted answers.
pub const RIGHT_ANSWER: &str = "right answer";
pub const YOUR_ANSWER: &str = "your answer";

/// Names the right answers, if there are any.
pub(super) fn right_answers(names: &[String]) -> Option<String> {
    match names {
        [] => None,
        [one] => Some(format!("The right answer is: {one}.")),
        several => Some(format!("The right answers are: {}.", joined(several))),
    }
}

pub(super) fn in_order(nodes: &[NodeId]) -> String {
    nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", then ")
}

pub(super) fn moment(us: u64) -> String {
    format!("the moment at {} s", seconds(us))
}

// The challenge panel.
pub const CHALLENGE: &str = "Challenge";
pub const HINT: &str = "Give me a hint";
pub const NEXT_HINT: &str = "Give me another hint";
pub const HINTS: &str = "Hints";
pub const SHOW_SOLUTION: &str = "Show me the solution";
pub const SOLUTION: &str = "The solution";
pub const SOLUTION_NOTE: &str = "Click a step to see the run just after it.";
pub const NOT_SOLVED_BY_WATCHING: &str = "Watching it does not count as solving the challenge.";
pub const TRY_YOURSELF: &str = "Now try it yourself";
pub const IMPOSSIBLE: &str = "It cannot be done.";
pub(crate) const PRESS_PLAY: &str = "Press Play to let time pass.";
pub const DEAD_END: &str = "This attempt is over.";
pub const TRY_AGAIN: &str = "Try again";
pub(crate) const NO_MESSAGE_LEFT: &str = "No message is left to deliver.";
pub(crate) const NO_MOVE_LEFT: &str = "All interventions are used up.";
pub(crate) const RUN_ENDED: &str = "The run has ended before the goal was reached.";
pub const GO_BACK: &str = "Go back to where I can still win";
pub const WHY: &str = "Why can it not be done?";
pub const WHY_NOTE: &str = "Write your reason in a sentence. Afterwards you can compare it with the author’s.";
pub const WHY_TOO_SHORT: &str = "That is too short for a reason. Write at least three words.";
pub const SUBMIT: &str = "Make the claim";
pub const WITHDRAW: &str = "Withdraw the claim";
pub const AGAIN: &str = "Start again";
pub const RESCUE: &str = "Can I still win?";
pub const STILL_POSSIBLE: &str = "Yes, you can still win from here.";
pub const POSSIBLE_AGAIN: &str = "No way to win was found. The run went back to where you could still win.";
pub const MESSAGES: &str = "Messages in flight";
pub const CLAIM: &str = "Claim that it cannot be done";
pub const CLAIM_NOTE: &str =
    "Some challenges are impossible. Say so, and the checker searches for a counterexample within bounds.";
pub const EXAMINING: &str = "Checking the claim …";
pub const POSSIBLE: &str = "It can be done. Try again.";
pub const HAND_IN: &str = "Get the link to hand it in";
pub const HAND_IN_TITLE: &str = "Hand in";
pub const HAND_IN_NOTE: &str = "This link is your answer. Copy it and paste the whole address as plain text. Do not hide it \
    behind a word: your teacher may get only the word.";
pub const HAND_IN_FROM_DISK: &str = "The link names a file on your computer. You can hand it in as it is.";
pub const FOREIGN_RUN: &str =
    "This run comes from a link, and is not saved as your own. Start again to solve it yourself.";
pub const OPEN_SOLVED: &str = "Open your solved run to hand it in";
pub const SOLVED: &str = "Solved.";
pub(crate) const WHICH_RULE: &str = "Which rule is missing?";
pub(crate) const THIS_RULE: &str = "Yes, this version skips that rule.";
pub(crate) const ANOTHER_RULE: &str = "No, this version follows that rule. Which one does it skip?";
pub const RESTORE: &str = "See the same steps with the rule";
pub const SEE: &str = "See the moment";

pub fn counter(name: &str, used: usize, max: usize) -> String {
    format!("{name}: {used} of {max}")
}

/// Explains why an intervention is not allowed.
pub fn refused(why: &str) -> String {
    format!("This challenge does not allow that: {why}.")
}

/// Formats the elapsed simulated time, which some goals refer to.
pub fn now(us: u64) -> String {
    format!("{} so far", short_seconds(us))
}

/// States when the run ends. A run that `can_end_early` also stops when it is idle or reaches an event limit.
pub(super) fn run_ends(us: u64, can_end_early: bool) -> String {
    format!("without a further move, the run ends {} {}", if can_end_early { "by" } else { "at" }, duration(us))
}

/// Formats a time in seconds with one decimal. Rounds down, so that a time just short of the goal never appears to
/// reach it.
fn truncated_seconds(us: u64) -> String {
    let tenths = us / (US_PER_SECOND / 10);
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// Compares the longest time spent in `state` with the required time. `window` has the optional start and end of the
/// period that counts. `ongoing_us` is the length of the current interval, if it should be shown too.
pub(super) fn longest_interval(
    state: &str,
    window: (Option<u64>, Option<u64>),
    longest_us: u64,
    required_us: u64,
    ongoing_us: Option<u64>,
) -> String {
    let (from_us, to_us) = window;
    let window = match (from_us.map(duration), to_us.map(duration)) {
        (Some(from), Some(to)) => format!(", from {from} to {to}"),
        (Some(from), None) => format!(", from {from} on"),
        (None, Some(to)) => format!(", until {to}"),
        (None, None) => String::new(),
    };
    let uses_ms = required_us < US_PER_SECOND;
    let unit = if uses_ms { "ms" } else { "s" };
    let in_unit = |us: u64| if uses_ms { (us / US_PER_MS).to_string() } else { truncated_seconds(us) };
    let ongoing = ongoing_us.map_or(String::new(), |us| format!(" (now {} {unit})", in_unit(us)));
    format!("Longest time {state}{window}: {} of {}{ongoing}", in_unit(longest_us), duration(required_us))
}

pub(super) fn window_begins(goal: &str, remaining_us: u64) -> String {
    format!("Goal: {goal}. That begins in {} s.", truncated_seconds(remaining_us))
}

pub(super) fn window_ends(goal: &str, remaining_us: u64) -> String {
    format!("Goal: {goal}. That ends in {} s.", truncated_seconds(remaining_us))
}

/// Says what has happened `instead` of what the `goal` requires.
pub(super) fn contradicted(goal: &str, instead: &str) -> String {
    format!("The goal requires that {goal}. {}.", upper(instead))
}

/// Reports that `state` can no longer last for `for_us` before the deadline.
pub(super) fn too_late(state: &str, for_us: u64, deadline: u64) -> String {
    format!("Too little time is left: the goal needs {} {state}, by {}.", duration(for_us), duration(deadline))
}

/// States a challenge's limit on message delays.
pub fn late(us: u64) -> String {
    format!("no message later than {}", short_seconds(us))
}

/// Quotes the learner's reason for claiming that a challenge is impossible.
pub fn your_reason(reason: &str) -> String {
    format!("Your reason: {reason}")
}

/// Returns the title of a practice set in a list of challenges.
pub fn practice(title: &str) -> String {
    format!("Practice: {title}")
}

pub const CORE_PATH: &str = "The core path";
pub const CHAPTER: &str = "Or read it as one chapter";
pub const REVISE: &str = "Read the one-page summary";
pub const TEST: &str = "Test yourself";
pub const DEEPER: &str = "Going deeper";
pub const LONG_SUMMARY: &str = "All lessons, with sources";
pub const ONE_PAGE: &str = ": the core path on one page";
/// Marks a right answer that the learner did not select.
pub const MISSED: &str = "missed";

/// Reports how long the core path is. The time is rounded to five minutes.
pub fn length(lessons: usize, minutes: usize) -> String {
    let rounded_minutes = (minutes + 2) / 5 * 5;
    format!("{}, about {rounded_minutes} minutes in all.", upper(&count(lessons, "lesson", "lessons")))
}

pub fn done(done: usize, total: usize) -> String {
    format!("{done} of {total} done")
}

pub fn more(lessons: usize) -> String {
    format!("{lessons} more lessons")
}

/// Lists the steps that the learner must repeat to complete a lesson.
pub fn not_done(steps: &[usize]) -> String {
    let numbers: Vec<String> = steps.iter().map(|step| (step + 1).to_string()).collect();
    format!("Not done yet: try {} {} again.", if steps.len() == 1 { "step" } else { "steps" }, joined(&numbers))
}

pub const PRACTISE: &str = "Practise this topic";

pub fn retry_step(step: usize) -> String {
    format!("Try step {} again", step + 1)
}

pub fn retry_lesson(title: &str) -> String {
    format!("Try again: {title}")
}

pub fn next_challenge(title: &str) -> String {
    format!("Next challenge: {title}")
}
