//! Labels and messages for the clients' view, which shows client operations on a timeline and reports whether they are
//! linearizable. The operations come from a simulated run or from a history file.

use crate::clients::incidents::Incident;
use crate::clients::judged::JudgedHistory;
use crate::clients::naming::VISITOR;
use crate::clients::{Answers, Clients, Conflict, Operation, Outcome, Request};
use consensus_simulation::properties::linearizable::Progress;
use consensus_views::english::{count, number, short_seconds, thousands, upper};

// Buttons.
pub const NODES: &str = "Show the nodes";
pub const OPEN: &str = "Open a history";
pub const OPEN_ANOTHER: &str = "Open another history";
pub const SHOW_EXAMPLE: &str = "What a file looks like";
pub const BACK: &str = "Back to the run";

// The timeline.
pub const LABEL: &str = "The operations of the clients over time";
pub const LIST: &str = "The operations, one after the other";
/// The heading and subheading of the best attempt at a linearization.
pub const ORDER: (&str, &str) = ("The best attempt at one order", "one operation after the other");
pub const DOES_NOT_FIT: &str = "does not fit here";
pub const UNKNOWN: &str = "?";
/// The value of a register before anything is written.
pub(crate) const NOTHING: &str = "nothing";

// The timeline's legend.
pub const CONFIRMED: &str = "completed";
pub const FAILED: &str = "failed";
pub const NO_ANSWER: &str = "no response: outcome unknown";
pub const RETRY: &str = "timeout and retry";
pub const CRASH: &str = "a crash, which the clients cannot see";

/// An example history file that is not linearizable.
pub const EXAMPLE: &str = r#"{"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok"}
{"process": 0, "type": "invoke", "f": "write", "value": 2}
{"process": 1, "type": "invoke", "f": "read"}
{"process": 1, "type": "ok", "value": 2}
{"process": 2, "type": "invoke", "f": "read"}
{"process": 2, "type": "ok", "value": 1}
{"process": 0, "type": "ok"}"#;
pub const EXAMPLE_NOTE: &str = "As in the example below, each operation has a line for its invocation and one for its response. “fail” means that \
    it had no effect, and “info” that its outcome is unknown. Register histories of Jepsen, Maelstrom, Knossos and Porcupine \
    open as they are: as EDN, JSON, columns or logs, also compressed with gzip.";

// The options and status messages for checking a file.
pub const NO_VERDICT: &str = "This history has not been checked.";
pub const PASTE: &str = "Or paste a history";
pub const INITIAL: &str = "First value of each register";
pub const STARTS_EMPTY: &str = "empty";
pub const ENTRY_ORDER: &str = "Order of the entries";
/// The ways to order a file's entries, as pairs of the parser's option value and its label.
pub const ENTRY_ORDERS: [(&str, &str); 3] = [("", "automatic"), ("file", "as in the file"), ("time", "by their times")];
pub const JUDGE_AGAIN: &str = "Check again";
pub const READING: &str = "Reading the history …";
pub const EXPLAINING: &str = "The history is not linearizable. Searching for the operations in conflict …";
pub const CANCEL: &str = "Cancel";

/// Describes a crash or a retry.
pub fn incident(incident: &Incident) -> String {
    match incident {
        Incident::Crash { node, .. } => format!("{node} crashes"),
        Incident::Retry { client, .. } if is_visitor(client) => format!("{client} time out and retry"),
        Incident::Retry { client, .. } => format!("{client} times out and retries"),
    }
}

/// Returns the error for a file larger than `max_bytes`.
pub(crate) fn too_large(max_bytes: usize) -> String {
    format!("The file is larger than {} MB. Use “consensus linearize” for it.", max_bytes >> 20)
}

/// Returns the error for a file that the parser rejects.
pub(crate) fn unreadable(cause: &str) -> String {
    format!("This text cannot be read as a history: {cause}.")
}

/// Reports the progress of the search for a linearization.
pub fn searching(progress: Progress) -> String {
    let [passed, total] = [progress.passed, progress.operations].map(|number| thousands(number as usize));
    let percent = progress.steps * 100 / progress.max_steps.max(1);
    format!(
        "Searching for a linearization: at operation {passed} of {total}, with {percent}% of the allowed steps used."
    )
}

/// Says whether the operations come from the run, the example or the user's own history.
pub fn origin(clients: &Clients, is_example: bool) -> String {
    let total = match clients.all {
        few @ 0..=10 => count(few, "operation", "operations"),
        many => format!("{} operations", thousands(many)),
    };
    let shown = clients.operations.len();
    let shown_note = match shown {
        _ if shown >= clients.all => String::new(),
        1 => " One of them is shown.".to_owned(),
        _ => format!(" {} of them are shown.", upper(&number(shown))),
    };
    match (clients.now, is_example) {
        (Some(_), _) => "This is what the clients see. Pauses are shortened.".to_owned(),
        (None, true) => format!("An example: a history of {total}."),
        (None, false) => format!("Your history has {total}.{shown_note}"),
    }
}

/// Returns the linearizability verdict as a title and an explanation.
pub fn verdict(clients: &Clients) -> (String, String) {
    let unknown_note = match clients.unknown {
        _ if matches!(clients.answers, Answers::Impossible(_)) => String::new(),
        0 => String::new(),
        1 => " One operation has no response: its client cannot know whether it took effect.".to_owned(),
        several => format!(
            " {} operations have no response: their clients cannot know whether they took effect.",
            if several > 10 { thousands(several) } else { upper(&number(several)) }
        ),
    };
    let (title, explanation) = match &clients.answers {
        _ if clients.all == 0 => ("No client has sent a request yet.".to_owned(), ""),
        Answers::Possible => (
            "To the clients, it looks like one copy of the data.".to_owned(),
            "The history is linearizable: all responses fit one order of the operations that respects real time.",
        ),
        Answers::Impossible(conflict) => (
            conflict.as_ref().map_or(NOT_LINEARIZABLE.to_owned(), |pair| contradiction(clients, pair)),
            "A single copy of the data could never respond like this: the history is not linearizable.",
        ),
        Answers::TooHard => (
            "Inconclusive: the search has reached its bound.".to_owned(),
            "Too many operations are concurrent to try every order. The history may or may not be linearizable.",
        ),
        Answers::NoData => (
            "This is all that the clients can see.".to_owned(),
            "They send requests and receive responses. They do not see the messages between the nodes.",
        ),
    };
    (title, format!("{explanation}{unknown_note}"))
}

const NOT_LINEARIZABLE: &str = "This history is not linearizable.";

/// Returns the verdict on a file as a title and an explanation that cites the file's lines.
pub fn verdict_on_file(JudgedHistory { clients, why }: &JudgedHistory) -> (String, String) {
    let (title, explanation) = verdict(clients);
    match why {
        None => (title, explanation),
        Some(why) if clients.answers == Answers::TooHard => {
            ("This history may or may not be linearizable.".to_owned(), format!("{why}."))
        }
        Some(notes) if !matches!(clients.answers, Answers::Impossible(_)) => (title, format!("{explanation} {notes}.")),
        Some(why) if clients.answers == Answers::Impossible(None) => (title, format!("{}.", upper(why))),
        Some(why) => (title, format!("{NOT_LINEARIZABLE} {}.", upper(why))),
    }
}

/// Describes two conflicting operations, as in "Process 3 read nothing after process 7 had written 1."
fn contradiction(clients: &Clients, Conflict { pair, apart, .. }: &Conflict) -> String {
    let [first, second] = pair.map(|index| &clients.operations[index]);
    let mut first_client = subject(first);
    let second_client = subject(second);
    let second_action = predicate(second, VerbForm::Past);
    let sentence = if *apart {
        if first_client == second_client && !is_visitor(&first_client) {
            first_client = "it".to_owned();
        }
        format!("{second_client} {second_action} after {first_client} had {}.", predicate(first, VerbForm::Participle))
    } else {
        format!("{first_client} {}, and {second_client} {second_action}.", predicate(first, VerbForm::Past))
    };
    upper(&sentence)
}

/// Names an operation's client for use in a sentence: "A" in a run, "process 27" in a file.
fn subject(operation: &Operation) -> String {
    let name = &operation.client;
    if is_process(name) { format!("process {name}") } else { name.clone() }
}

fn is_visitor(name: &str) -> bool {
    name.starts_with(VISITOR)
}

/// Returns whether a client comes from a file. Those have a number or a quoted name, while a run's have letters.
fn is_process(name: &str) -> bool {
    name.starts_with(|character: char| character.is_ascii_digit() || character == '"')
}

/// Returns the label drawn between two conflicting operations, which says why they conflict.
pub fn between(clients: &Clients, Conflict { pair, apart, .. }: &Conflict) -> String {
    let [first, second] = pair.map(|index| &clients.operations[index]);
    match (&first.request, &second.request) {
        _ if *apart && first.client == second.client => "this one completed before the next one began".to_owned(),
        _ if *apart => format!("{} completed before {} began", subject(first), subject(second)),
        (Request::Add(_, one), Request::Add(_, other)) if one == other => "both got the same position".to_owned(),
        _ => "these two do not fit together".to_owned(),
    }
}

/// Returns the caption that replaces the nodes, which the clients cannot see.
pub fn curtain(nodes: usize) -> String {
    format!("Hidden from the clients: {}", count(nodes, "node", "nodes"))
}

/// Returns the label of a client's row: "You", "Client A" or "Process 27".
pub fn client(name: &str) -> String {
    if is_visitor(name) {
        return upper(name);
    }
    format!("{} {name}", if is_process(name) { "Process" } else { "Client" })
}

#[derive(Clone, Copy)]
enum VerbForm {
    Present,
    Past,
    Participle,
}

/// Returns the verb that describes a request.
fn verb(request: &Request, form: VerbForm) -> &'static str {
    let [present, past, participle] = match request {
        Request::Read(_) => ["reads", "read", "read"],
        Request::Write(_) => ["writes", "wrote", "written"],
        Request::Add(..) | Request::Append(_) => ["appends", "appended", "appended"],
        Request::Replace(..) => ["replaces", "replaced", "replaced"],
        Request::Miss(_) => ["finds no", "found no", "found no"],
    };
    match form {
        VerbForm::Present => present,
        VerbForm::Past => past,
        VerbForm::Participle => participle,
    }
}

/// Returns the text that follows an operation's verb, with a leading space.
fn object(operation: &Operation) -> String {
    match (&operation.request, &operation.key) {
        (Request::Add(name, Some(index)), _) => format!(" {name} at position {index}"),
        (Request::Read(None), None) => String::new(),
        (Request::Read(None), Some(key)) => format!(" {key}"),
        (Request::Read(Some(value)) | Request::Write(value), Some(key)) => format!(" {key} = {value}"),
        (Request::Append(value), Some(key)) => format!(" {value} to {key}"),
        (Request::Miss(value), Some(key)) => format!(" {value} in {key}"),
        (Request::Replace(old, new), None) => format!(" {old} with {new}"),
        (Request::Replace(old, new), Some(key)) => format!(" {old} with {new} in {key}"),
        (
            Request::Add(value, None)
            | Request::Read(Some(value))
            | Request::Write(value)
            | Request::Append(value)
            | Request::Miss(value),
            _,
        ) => format!(" {value}"),
    }
}

/// Describes an operation without its client, as in "wrote 1, which failed".
fn predicate(operation: &Operation, form: VerbForm) -> String {
    let is_miss = matches!(operation.request, Request::Miss(_));
    let failed = if operation.outcome == Outcome::Failed && !is_miss { ", which failed" } else { "" };
    format!("{}{}{failed}", verb(&operation.request, form), object(operation))
}

/// Returns an operation's label, such as "writes 1".
pub fn operation(operation: &Operation) -> String {
    match &operation.request {
        Request::Add(name, Some(index)) => format!("{name} at position {index}"),
        Request::Add(name, None) => name.clone(),
        request => format!("{}{}", verb(request, VerbForm::Present), object(operation)),
    }
}

/// Returns only an operation's value, for use where the full label does not fit.
pub fn short(operation: &Operation) -> &str {
    match &operation.request {
        Request::Add(value, _)
        | Request::Write(value)
        | Request::Append(value)
        | Request::Replace(_, value)
        | Request::Miss(value) => value,
        Request::Read(value) => value.as_deref().unwrap_or(UNKNOWN),
    }
}

/// Describes an operation that has no response yet.
pub fn waits(operation: &Operation) -> String {
    let duration = operation.waits.map_or(String::new(), |us| format!(" for {}", short_seconds(us)));
    format!("{}: no response{duration}", self::operation(operation))
}

/// Describes an operation and its client for the list that screen readers use.
pub fn line(operation: &Operation) -> String {
    let description = match operation.outcome {
        Outcome::Confirmed | Outcome::Asked => self::operation(operation),
        Outcome::Failed => format!("{}: {FAILED}", self::operation(operation)),
        Outcome::Unknown => waits(operation),
    };
    format!("{}: {description}", client(&operation.client))
}
