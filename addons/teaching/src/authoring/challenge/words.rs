//! UI text for the challenge editor, and the default title and task that it generates. In a challenge, students take
//! control of a run and must reach a goal with moves such as crashing a node.

use super::allowed::GROUPS;
use super::goal::Goal;
use crate::authoring::files::ChallengeFile;
use crate::learning::help::instruction;
use consensus_protocols::protocol::Problem;
use consensus_simulation::scenario::{Scenario, Step};
use consensus_views::english;

// Creating a challenge.
pub const MARK: &str = "Students take over here";
pub const MAKE: &str = "Turn this run into a challenge";
pub const REPLACE: &str = "Use this run for the challenge";
pub const MARK_NOTE: &str = "Without a mark, they take over just before your first move.";
pub const COPY: &str = "Edit a copy";

// The editor's form.
pub const GOAL: &str = "The goal";
pub const GOAL_NOTE: &str = "Only your actions cause these outcomes.";
pub const STILL_LEADS: &str = "“No leader” is not among them: in this run, a leader that is cut off goes on believing that \
    it leads. With the quorum check, it steps down.";
pub const QUORUM_CHECK: &str = "Turn on check quorum, and use the goal “No leader”";
pub const OWN_GOAL: &str = "As in the file: ";
pub const NUMBER: &str = "at least";
pub const SECONDS: &str = "seconds";
pub const MOVES: &str = "Students may";
pub const MAX_MOVES: &str = "Maximum number of moves (empty for no limit)";
pub const SOLUTION: &str = "Your solution";
pub const TAKEOVER: &str = "Students take over";
pub const PLAY_AGAIN: &str = "Change it on the stage";
pub const WORDS: &str = "What students read";
pub const RULES: &str = "After solving it, students choose the missing rule. Check that only the first one is broken here; they see them shuffled.";
pub const PERSONAL: &str = "Give each student a run of their own";

// Trying the challenge and handing it out.
pub const OUTCOME: &str = "Is it ready?";
pub const CONFIRM_TEXTS: &str = "The texts still fit";
pub const TRY: &str = "Try it as a student";
pub const FIRST_MOVE: &str = "Make your moves, then:";
/// The ID under which the lecturer tries a personal challenge.
pub const TRIAL_ID: &str = "trial";
pub const CHANGED: &str =
    "You have changed the challenge since you handed it out. Marking uses the version that you handed out last.";

// Validation results.
pub(crate) const FAIR: &str = "Your solution meets the goal. Waiting alone misses it.";
pub(crate) const IMPOSSIBLE: &str =
    "Students win this challenge by claiming that it is impossible. The checker judges the claim.";
pub(crate) const TRYING: &str = "Trying random moves …";
pub const NOTHING_WINS: &str = "Doing nothing meets this goal. Make it harder, or choose another goal.";
pub(crate) const NOTHING_ALLOWED: &str = "No move is allowed. Allow at least the moves of your solution.";
pub const NO_MOVE: &str = "There is no move for students to find. First do it yourself: crash a node, for instance, or partition the network.";
pub const NOTHING_ACHIEVED: &str = "Your actions cause no outcome that would not happen anyway. Try a stronger fault, or let students take over earlier.";

/// A text field of a challenge.
#[derive(Clone, Copy, Debug)]
pub struct Text {
    /// The key in the JSON file.
    pub field: &'static str,
    pub label: &'static str,
    /// The maximum number of characters.
    pub max: usize,
}

pub const TEXTS: [Text; 3] = [
    Text { field: "title", label: "Title", max: 60 },
    Text { field: "mission", label: "Task", max: 300 },
    Text { field: "after", label: "What it shows (the students’ copy leaves this out)", max: 400 },
];
pub const HINT: Text = Text { field: "hints", label: "Hint", max: 300 };

pub fn hint(number: usize, exists: bool) -> String {
    format!("Hint {}{}", number + 1, if exists { "" } else { " (optional)" })
}

pub fn rule(number: usize) -> String {
    if number == 0 { "The missing rule".to_owned() } else { format!("Wrong answer {number}") }
}

/// Strips the parenthetical from a field's label.
fn short_label(label: &str) -> &str {
    label.split(" (").next().unwrap_or(label)
}

pub fn empty(label: &str) -> String {
    format!("The field “{}” is empty.", short_label(label))
}

pub(crate) fn too_long(label: &str, used: usize, max: usize) -> String {
    format!("The field “{}” has {used} characters, and at most {max} fit.", short_label(label))
}

/// Asks the lecturer to check the fields with these `labels` in the challenge with this `title`.
pub fn unchecked(title: &str, labels: &[&str]) -> String {
    let fields: Vec<String> = labels.iter().map(|label| format!("“{}”", short_label(label))).collect();
    format!(
        "The goal or the moves of “{title}” have changed since you wrote {}. Edit what no longer fits, or choose \
         “{CONFIRM_TEXTS}” in its editor.",
        english::joined(&fields)
    )
}

pub(crate) fn unsolved(reason: &str) -> String {
    format!("Your own solution would fail. {reason}")
}

pub(crate) fn no_student_can(intervention: &str) -> String {
    format!("Students cannot make your move “{intervention}”. Undo it, or let them take over after it.")
}

pub(crate) fn not_repeated(property: &str) -> String {
    format!(
        "Your run violates {property}, but the same moves by a student do not: between two moves, a student’s run goes on \
         until the disks are written. Let students take over later."
    )
}

pub(crate) fn no_step(intervention: &str) -> String {
    format!(
        "A challenge cannot repeat your move “{intervention}”. Undo it; to deliver messages by hand, choose that under \
         Settings before you begin."
    )
}

pub(crate) fn by_chance(won: u64, tried: u64, easy: bool) -> String {
    let advice = if easy {
        " It is easy: students may solve it without thinking. Make the goal harder, or allow fewer moves."
    } else {
        ""
    };
    format!("Random moves met it in {won} of {tried} tries.{advice}")
}

/// Returns the label of the takeover point that the lecturer has marked. `at_us` is `None` under the manual scheduler.
pub fn marked(at_us: Option<u64>) -> String {
    at_us.map_or("Students take over at the mark".to_owned(), |at| {
        format!("Students take over at {}", english::short_seconds(at))
    })
}

/// Describes a point at which students can take over, with the move that follows it.
pub(crate) fn takeover(event: u32, at_us: Option<u64>, next_move: Option<String>) -> String {
    let at = at_us.map_or_else(|| format!("after event {event}"), |at| format!("at {}", english::short_seconds(at)));
    match next_move {
        Some(next) => format!("{at}, just before “{next}”"),
        None if event == 0 => "at the beginning".to_owned(),
        None => at,
    }
}

/// Prefixes `description` with the step's time, if it has one.
fn with_time(step: &Step, description: String) -> String {
    step.at_us.map(|at| format!("{}: {description}", english::short_seconds(at))).unwrap_or(description)
}

/// Formats a goal's count or duration for an input field. Converts a duration from milliseconds to seconds.
fn typed(goal: &Goal, number: u64) -> String {
    if goal.lasts() { format_seconds(number) } else { number.to_string() }
}

/// Formats milliseconds as seconds, without trailing zeros.
fn format_seconds(ms: u64) -> String {
    english::seconds(ms * 1000).trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Compares the count or duration reached by the solution with that reached by doing nothing.
pub(crate) fn reached(goal: &Goal, (solved, idle): (u64, u64)) -> String {
    let show = |number: u64| {
        if goal.lasts() {
            // From one second up, round down to a tenth of a second.
            let rounded_ms = if number < 1000 { number } else { number / 100 * 100 };
            format!("{} s", format_seconds(rounded_ms))
        } else {
            number.to_string()
        }
    };
    format!("your moves: {}; doing nothing: {}", show(solved), show(idle))
}

/// Phrases a goal as a statement ("n1 becomes the leader") and as a task ("Make n1 the leader").
fn statement_and_task(goal: &Goal, scenario: &Scenario) -> (String, String) {
    let protocol = scenario.protocol;
    let (leader, epoch) = (protocol.leader_word(), protocol.epoch_word());
    let time = format!("for at least {} s", typed(goal, goal.number().unwrap_or(0)));
    let decides = protocol.problem == Problem::Consensus;
    let (statement, task) = match goal {
        Goal::Violated(name) => (format!("{} is violated", name.text()), format!("Violate {}", name.text())),
        Goal::Differ => (
            "Two nodes deliver in different orders".to_owned(),
            "Make two nodes deliver different commands at the same position".to_owned(),
        ),
        Goal::Leaders(min) => {
            let nodes = english::count(*min as usize, "node", "nodes");
            let lead = if *min == 1 { "leads" } else { "lead at once" };
            (format!("{nodes} {lead}"), format!("Make {nodes} believe at the same time that they lead"))
        }
        Goal::NoLeader(_) => {
            (format!("No {leader} {time}"), format!("Keep the cluster without a {leader} {time} in a row"))
        }
        Goal::NoDelivery(ms) => {
            let outcome = if decides { "decision" } else { "delivery" };
            let time = format_seconds(*ms);
            let until = format_seconds(scenario.opens_at_us.unwrap_or(0) / 1000 + ms);
            (
                format!("The first {outcome} is delayed for {time} s"),
                format!("Delay the first {outcome}: there must be none in the first {until} s of the run"),
            )
        }
        Goal::Stuck(name) => (
            format!("{} stalls", name.text()),
            format!("Make {} stall: it must be due, and still not met", name.text()),
        ),
        Goal::Stalled(_) => (format!("The run is stalled {time}"), format!("Keep the run stalled {time} in a row")),
        Goal::Apart(_) => (
            format!("The nodes’ lists differ {time}"),
            format!("Keep the running nodes from having the same list of delivered messages {time} in a row"),
        ),
        Goal::Decided(value) => (format!("“{value}” is decided"), format!("Make a node decide “{value}”")),
        Goal::Epoch(min) => {
            (format!("A node reaches {epoch} {min}"), format!("Drive a node to {epoch} {min} or beyond"))
        }
        Goal::Delivered(min) => {
            let commands = english::count(*min as usize, "command", "commands");
            (format!("A node delivers {commands}"), format!("Make a node deliver at least {commands}"))
        }
        Goal::Leads(node) => (format!("{node} becomes the {leader}"), format!("Make {node} the {leader}")),
    };
    let deadline = goal.deadline_ms(scenario).map(|ms| format!(", by {} s of the run", format_seconds(ms)));
    (english::upper(&statement), task + &deadline.unwrap_or_default())
}

/// Phrases a goal as a statement.
pub fn goal(goal: &Goal, scenario: &Scenario) -> String {
    let (statement, _task) = statement_and_task(goal, scenario);
    statement
}

/// Phrases a goal as a task, with its deadline.
pub(super) fn task(goal: &Goal, scenario: &Scenario) -> String {
    let (_statement, task) = statement_and_task(goal, scenario);
    task
}

/// Generates a default for each of the [`TEXTS`], truncated to its maximum length.
pub(super) fn default_texts(goal: &Goal, scenario: &Scenario, file: &ChallengeFile) -> [String; 3] {
    let (statement, task) = statement_and_task(goal, scenario);
    let moves: Vec<String> =
        GROUPS.iter().filter(|group| group.is_in(file)).map(|group| group.words.to_owned()).collect();
    let with_moves = format!("{task}. You may {}.", english::joined(&moves));
    let [max_title_chars, max_task_chars, max_closing_chars] = TEXTS.map(|field| field.max);
    let lists_moves = !moves.is_empty() && with_moves.chars().count() <= max_task_chars;
    let task_text = if lists_moves { with_moves } else { format!("{task}.") };
    let closing_text = format!("{statement}.");
    [
        truncate(&statement, max_title_chars),
        truncate(&task_text, max_task_chars),
        truncate(&closing_text, max_closing_chars),
    ]
}

fn truncate(text: &str, max_chars: usize) -> String {
    text.chars().take(max_chars).collect()
}

/// Describes a move of the solution as an instruction to students. It may name a role, such as the leader.
pub fn step_in(step: &Step, scenario: &Scenario) -> Option<String> {
    instruction(&step.verb, scenario).map(|description| with_time(step, description))
}

pub(super) fn too_many_events(max_events: u32) -> String {
    let max_events = english::thousands(max_events as usize);
    format!("A challenge is made from a run of at most {max_events} events. Start again, and make your moves sooner.")
}
