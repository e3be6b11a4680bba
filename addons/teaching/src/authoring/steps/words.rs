//! UI text for the lesson and slide editors. The *stage* is the picture of the cluster, a *beat* is one narrated step
//! of a run, and a *stop* is a beat at which a slide pauses.

use crate::authoring::files::{Fields, SlideFile, StepFile};
use consensus_engine::learning::PlainSlide;
use consensus_simulation::scenario::Scenario;
use consensus_views::{english, setup};
use serde_json::Value;

// Adding a step or a slide from a run.
pub const ASK_HERE: &str = "Ask a question here";
pub const ADD_SLIDE: &str = "Add a slide";
pub const PICK: &str = "Pick a question, and then put it in your own words. The run itself marks the students' answers, so \
    the page offers only questions that the rest of this run answers. For other questions, choose another moment.";
pub const NO_QUESTION: &str =
    "The rest of this run answers no question. Play on, and then step back to where you want to ask.";
pub const TEXT_ALONE: &str = "No question, only a text";
pub const TEXT_ALONE_NOTE: &str =
    "Students read your text above the run. It can ask any question of your own, but the page takes no answer.";
pub const TAKEN_OVER: &str = "A lesson cannot take over in the middle of a run, or hand one back; choose Take over and Start from \
    empty logs, and deliver by hand from there.";
pub const DELIVERED_EARLY: &str = "A lesson can deliver a single message only in a run that is delivered by hand; undo that delivery, \
    or choose Take over and Start from empty logs.";
pub const HELD: &str = "A lesson cannot hold a single message back; undo that, and delay or drop the message instead.";
pub(crate) const NOT_REPEATABLE: &str = "A lesson cannot repeat one of your changes at exactly its place among the events; undo it, or add a slide instead.";
pub const REALIGNED: &str = "A lesson cannot act between the events of one instant, so your changes now come just after them. \
    The stage shows that run, and the browser’s back button leads to yours.";
pub const DONE: &str = "Back to the run";
pub const OPEN_LESSON: &str = "Open the lesson";
pub const OPEN_DECK: &str = "Open the slides";
pub const NEW_LESSON: &str = "Move it to a new lesson";
pub const NEW_DECK: &str = "Move it to new slides";
pub const DISCARD: &str = "Discard it";

// The lesson editor.
pub(crate) const TITLE: &str = "Title";
pub(crate) const SUMMARY: &str = "Summary";
pub const MINUTES: &str = "Minutes";
pub(crate) const DEFAULT_SUMMARY: &str = "Predict what happens next, and watch the run answer.";
pub const STEPS: &str = "Steps";
pub const STEP: &str = "Step";
pub(crate) const TEXT: &str = "Text";
pub(crate) const QUESTION: &str = "Question";
pub(crate) const TASK: &str = "Task";
pub(crate) const HINT: &str = "Hint";
pub(crate) const DEAD_END: &str = "Dead end";
pub(crate) const AFTER: &str = "What the tasks have shown";
/// The keys of a step's `reveal` object, which holds the feedback on answers, and their labels.
pub(crate) const REPLIES: [(&str, &str); 4] = [
    ("right", "Reply to the right answer"),
    ("wrong", "Reply to a wrong answer"),
    ("early", "Reply if too early"),
    ("late", "Reply if too late"),
];
pub const CHOICES_AND_REPLIES: &str = "Choices and replies";
pub const REPLIES_ALONE: &str = "Replies";
pub const PLACEHOLDERS: &str =
    "In a reply, {answer} stands for the student’s answer, and {leader} for the leader at that moment.";
pub const CONTINUES: &str = "It continues the run of the step before it.";
pub const REMEMBER: &str = "What to remember";
pub const TAKEAWAY: &str = "Thing to remember";
pub const ADD_TAKEAWAY: &str = "Add a thing to remember";
pub(crate) const TERM: &str = "Term";
pub(crate) const STATEMENT: &str = "Statement";
pub(crate) const SOURCE: &str = "Source";
pub(crate) const NO_STEPS: &str = "The lesson has no step yet. Add one from a run.";
pub const MORE_STEPS: &str = "Add a step from a run";

// The slide editor.
pub const SLIDES: &str = "Slides";
pub const SLIDE: &str = "Slide";
pub(crate) const CAPTION: &str = "Caption";
pub(crate) const SLIDE_TEXT: &str = "Text below the caption (optional)";
pub(super) const MEANING: &str = "Meaning";
pub const BEGINS: &str = "Begins at";
pub const START: &str = "The start of the run";
pub(super) const PRESENT_BEGINNING: &str = "Before the first beat below";
pub const STOPS: &str = "Stops at";
pub const PREVIEW: &str = "Preview";
pub const PREVIOUS_STOP: &str = "Previous stop";
pub const NEXT_STOP: &str = "Next stop";
pub(super) const STILL: &str = "The nodes of the run";
pub const GIVE_CAPTION: &str = "Choose its caption and stops";
pub(crate) const IN_ANOTHER_FILE: &str = "This slide is in another file, which the browser cannot read from here.";
pub(crate) const NO_SLIDES: &str = "There is no slide yet. Add one from a run.";
pub const MORE_SLIDES: &str = "Add a slide from a run";

// Buttons for the lists of steps and slides.
pub const EDIT: &str = "Edit";
pub const SHOW: &str = "Show";
pub const UP: &str = "Up";
pub const DOWN: &str = "Down";
pub const REMOVE: &str = "Remove";
pub const SHOW_LESSON: &str = "Try it as a student";
pub const SHOW_DECK: &str = "Show the slides";

/// Returns a label such as "Step 3" for a zero-based `index`.
pub fn numbered(name: &str, index: usize) -> String {
    format!("{name} {}", index + 1)
}

/// Returns a button's accessible name, such as "Remove: Step 3".
pub fn button(label: &str, name: &str, index: usize) -> String {
    format!("{label}: {}", numbered(name, index))
}

pub fn added(name: &str, index: usize, title: &str) -> String {
    format!("{} of “{title}”", numbered(name, index))
}

pub fn moved(name: &str, from: usize, to: usize, count: usize) -> String {
    format!("{} is now {} of {count}.", numbered(name, from), english::lower(&numbered(name, to)))
}

pub fn removed(name: &str, index: usize) -> String {
    format!("{} is removed. Undo brings it back.", numbered(name, index))
}

pub(crate) fn inseparable(index: usize) -> String {
    format!(
        "{} continues a run at a moment that it cannot open by itself, so it must stay behind the step before it.",
        numbered(STEP, index)
    )
}

/// Explains why a step opens a few events after the point that the lecturer chose.
pub fn late(events: u32) -> String {
    let events = english::count(events as usize, "more event happens", "more events happen");
    format!(
        "A step opens at a time on the clock, and {events} at this same instant. The stage has moved to the end of that \
         instant, where students will start."
    )
}

/// Describes the cluster, as in "Raft on five nodes".
pub fn cluster(scenario: &Scenario) -> String {
    let title = match scenario.variant {
        "correct" => scenario.protocol.title.to_owned(),
        _ => setup::words::without_rule(scenario.protocol.title),
    };
    format!("{title} on {}", english::count(scenario.nodes.into(), "node", "nodes"))
}

/// Returns a caption suffix that says where a slide begins.
pub(crate) fn slide_moment(at_us: Option<u64>, event: u32) -> String {
    format!(", from {}", at_us.map_or_else(|| format!("event {event}"), english::short_seconds))
}

pub fn right_answer(answer: &str) -> String {
    format!("Right answer: {answer}")
}

pub(crate) fn lesson_title(protocol: &str) -> String {
    format!("{protocol}: what happens next?")
}

pub(crate) fn deck_title(protocol: &str) -> String {
    format!("{protocol} on the stage")
}

pub(crate) fn choice(index: usize) -> String {
    numbered("Choice", index)
}

/// Marks the label of the right choice.
pub fn right_choice(label: &str) -> String {
    format!("{label} (right)")
}

pub(crate) fn reply_to_choice(index: usize) -> String {
    numbered("Reply to choice", index)
}

pub fn own_words(stop: usize) -> String {
    numbered("Words for stop", stop)
}

/// Names the picture of a preview: 0 is the beginning, and `last` the last stop.
pub fn previewed(index: usize, last: usize) -> String {
    if index == 0 { "Beginning".to_owned() } else { format!("{index}/{last}") }
}

pub fn point(at_us: u64, name: &str) -> String {
    format!("{} s: {name}", english::seconds(at_us))
}

pub fn word_count(used: usize, max: usize) -> String {
    format!("{used} of {max} words")
}

pub fn empty(label: &str) -> String {
    format!("“{label}” is empty.")
}

pub(crate) fn too_long(label: &str, used: usize, max: usize, unit: &str) -> String {
    format!("“{label}” has {used} {unit}; shorten it to {max}.")
}

pub(crate) fn guessable(label: &str) -> String {
    format!("“{label}” is a yes or a no, which students can guess; say what happens instead.")
}

/// Returns the kind of a step and its main text, for the editor's list of steps.
pub fn step_summary(step: &Value) -> (String, String) {
    let step = StepFile::read(step);
    let (kind, text) = match (&step.ask, step.tasks.first()) {
        (Some(ask), _) => (QUESTION, ask),
        (_, Some(task)) => ("Tasks", &task.text),
        _ if step.links_to_exercises() => ("Challenges and practice", &step.text),
        _ => (TEXT, &step.text),
    };
    (kind.to_owned(), text.clone())
}

/// Returns the label of a table cell. Both indexes are zero-based, and row 0 holds the headings.
pub(super) fn cell(row: usize, column: usize) -> String {
    if row == 0 { numbered("Heading", column) } else { format!("Row {}, column {}", row + 1, column + 1) }
}

/// Summarises a slide for the editor's list, usually by its number of stops.
pub fn slide_summary(slide: &Value) -> String {
    let SlideFile { link, stops, .. } = SlideFile::read(slide);
    match link {
        None if PlainSlide::resembles(slide) => "No run".to_owned(),
        None => "All beats".to_owned(),
        Some(_) if stops.is_empty() => "One picture".to_owned(),
        Some(_) => english::upper(&english::count(stops.len(), "stop", "stops")),
    }
}
