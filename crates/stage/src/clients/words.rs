//! What the clients see.

use crate::clients::incidents::Incident;
use crate::clients::judged::JudgedHistory;
use crate::clients::naming::VISITOR;
use crate::clients::{Answers, Clients, Conflict, Operation, Outcome, Request};
use crate::english::{count, number, short_seconds, thousands, upper};
use consensus_engine::properties::linearizable::Progress;

pub const NODES: &str = "Show the nodes";
pub const OPEN: &str = "Open a history";
pub const OPEN_ANOTHER: &str = "Open another history";
pub const SHOW_EXAMPLE: &str = "What a file looks like";
pub const BACK: &str = "Back to the run";
pub const LABEL: &str = "The operations of the clients over time";
pub const LIST: &str = "The operations, one after the other";
pub const ORDER: (&str, &str) = ("The best attempt at one order", "one operation after the other");
pub const DOES_NOT_FIT: &str = "does not fit here";
pub const UNKNOWN: &str = "?";
/// The value of a register before anything is written.
pub const NOTHING: &str = "nothing";
/// What the shapes mean.
pub const CONFIRMED: &str = "completed";
pub const FAILED: &str = "failed";
pub const NO_ANSWER: &str = "no response: outcome unknown";
#[doc(hidden)]
pub const RETRY: &str = "timeout and retry";
#[doc(hidden)]
pub const CRASH: &str = "a crash, which the clients cannot see";

/// The lines of a history file. They have a conflict.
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
pub const NO_VERDICT: &str = "This file could not be checked.";
pub const INITIAL: &str = "First value of each register";
pub const STARTS_EMPTY: &str = "empty";
pub const ENTRY_ORDER: &str = "Order of the entries";
/// The choices for that order, each behind its word for the reader of histories.
pub const ENTRY_ORDERS: [(&str, &str); 3] = [("", "automatic"), ("file", "as in the file"), ("time", "by their times")];
pub const JUDGE_AGAIN: &str = "Check again";
pub const EMPTY: &str = "The file is empty.";
pub const READING: &str = "Reading the history …";
pub const EXPLAINING: &str = "The history is not linearizable. Searching for the operations in conflict …";
pub const CANCEL: &str = "Cancel";

/// A crash or a retry.
#[doc(hidden)]
pub fn incident(incident: &Incident) -> String {
    match incident {
        Incident::Crash { node, .. } => format!("{node} crashes"),
        Incident::Retry { client, .. } if is_visitor(client) => format!("{client} time out and retry"),
        Incident::Retry { client, .. } => format!("{client} times out and retries"),
    }
}

/// A file of more than `most` bytes.
pub fn too_large(most: usize) -> String {
    format!("The file is larger than {} MB. Use “consensus linearize” for it.", most >> 20)
}

/// A file that the reader refuses.
pub fn unreadable(cause: &str) -> String {
    format!("This file cannot be read as a history: {cause}.")
}

/// How far the search for a linearization has come.
pub fn searching(progress: Progress) -> String {
    let [passed, all] = [progress.passed, progress.operations].map(|number| thousands(number as usize));
    let used = progress.steps * 100 / progress.most_steps.max(1);
    format!("Searching for a linearization: at operation {passed} of {all}, with {used}% of the allowed steps used.")
}

/// Where the operations come from.
pub fn origin(clients: &Clients, example: bool) -> String {
    let all = match clients.all {
        few @ 0..=10 => count(few, "operation", "operations"),
        many => format!("{} operations", thousands(many)),
    };
    let shown = clients.operations.len();
    let part = match shown {
        _ if shown >= clients.all => String::new(),
        1 => " One of them is shown.".to_owned(),
        _ => format!(" {} of them are shown.", upper(&number(shown))),
    };
    match (clients.now, example) {
        (Some(_), _) => "This is what the clients see. Pauses are shortened.".to_owned(),
        (None, true) => format!("An example: a history of {all}."),
        (None, false) => format!("A history of {all} from your file.{part}"),
    }
}

/// Whether one copy of the data could have answered like this: a title, and a sentence below it.
pub fn verdict(clients: &Clients) -> (String, String) {
    let unknown = match clients.unknown {
        _ if matches!(clients.answers, Answers::Impossible(_)) => String::new(),
        0 => String::new(),
        1 => " One operation has no response: its client cannot know whether it took effect.".to_owned(),
        n => format!(
            " {} operations have no response: their clients cannot know whether they took effect.",
            if n > 10 { thousands(n) } else { upper(&number(n)) }
        ),
    };
    let (title, lead) = match &clients.answers {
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
    (title, format!("{lead}{unknown}"))
}

const NOT_LINEARIZABLE: &str = "This history is not linearizable.";

/// The verdict on a file: a title, and the reason with the lines of the file.
pub fn verdict_on_file(JudgedHistory { clients, why }: &JudgedHistory) -> (String, String) {
    let (title, lead) = verdict(clients);
    match why {
        _ if clients.all == 0 => ("The file contains no client operations.".to_owned(), String::new()),
        None => (title, lead),
        Some(notes) if !matches!(clients.answers, Answers::Impossible(_)) => (title, format!("{lead} {notes}.")),
        Some(why) if clients.answers == Answers::Impossible(None) => (title, format!("{}.", upper(why))),
        Some(why) => (title, format!("{NOT_LINEARIZABLE} {}.", upper(why))),
    }
}

fn contradiction(clients: &Clients, Conflict { pair, apart, .. }: &Conflict) -> String {
    let [first, second] = pair.map(|place| &clients.operations[place]);
    let (mut one, other) = (who(first), who(second));
    let sentence = if *apart {
        if one == other && !is_visitor(&one) {
            one = "it".to_owned();
        }
        format!("{other} {} after {one} had {}.", past(second, 1), past(first, 2))
    } else {
        format!("{one} {}, and {other} {}.", past(first, 1), past(second, 1))
    };
    upper(&sentence)
}

/// A client in a sentence: "A" in a run, "process 27" in a file.
fn who(operation: &Operation) -> String {
    let name = &operation.client;
    if is_process(name) { format!("process {name}") } else { name.clone() }
}

fn is_visitor(name: &str) -> bool {
    name.starts_with(VISITOR)
}

/// The clients of a run have letters, and those of a file have their numbers.
fn is_process(name: &str) -> bool {
    name.starts_with(|letter: char| letter.is_ascii_digit())
}

/// Why two responses do not fit together.
pub fn between(clients: &Clients, Conflict { pair, apart, .. }: &Conflict) -> String {
    let [first, second] = pair.map(|place| &clients.operations[place]);
    match (&first.request, &second.request) {
        _ if *apart && first.client == second.client => "this one completed before the next one began".to_owned(),
        _ if *apart => format!("{} completed before {} began", who(first), who(second)),
        (Request::Add(_, one), Request::Add(_, other)) if one == other => "both got the same position".to_owned(),
        _ => "these two do not fit together".to_owned(),
    }
}

/// What the clients cannot see.
pub fn curtain(nodes: usize) -> String {
    format!("Hidden from the clients: {}", count(nodes, "node", "nodes"))
}

pub fn client(name: &str) -> String {
    if is_visitor(name) {
        return upper(name);
    }
    format!("{} {name}", if is_process(name) { "Process" } else { "Client" })
}

/// The present, the past and the participle of what a client does.
fn verbs(request: &Request) -> [&'static str; 3] {
    match request {
        Request::Read(_) => ["reads", "read", "read"],
        Request::Write(_) => ["writes", "wrote", "written"],
        Request::Add(..) | Request::Append(_) => ["appends", "appended", "appended"],
        Request::Replace(..) => ["replaces", "replaced", "replaced"],
        Request::Miss(_) => ["finds no", "found no", "found no"],
    }
}

/// What it is done to.
fn object(operation: &Operation) -> String {
    match (&operation.request, &operation.key) {
        (Request::Add(name, Some(place)), _) => format!(" {name} at position {place}"),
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

fn past(operation: &Operation, form: usize) -> String {
    let misses = matches!(operation.request, Request::Miss(_));
    let failed = if operation.outcome == Outcome::Failed && !misses { ", which failed" } else { "" };
    format!("{}{}{failed}", verbs(&operation.request)[form], object(operation))
}

/// An operation in a few words.
pub fn operation(operation: &Operation) -> String {
    match &operation.request {
        Request::Add(name, Some(place)) => format!("{name} at position {place}"),
        Request::Add(name, None) => name.clone(),
        request => format!("{}{}", verbs(request)[0], object(operation)),
    }
}

/// An operation in one word, if there is little room.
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

/// An operation without a response.
pub fn waits(operation: &Operation) -> String {
    let since = operation.waits.map_or(String::new(), |us| format!(" for {}", short_seconds(us)));
    format!("{}: no response{since}", self::operation(operation))
}

/// An operation as a line of the list.
pub fn line(operation: &Operation) -> String {
    let what = match operation.outcome {
        Outcome::Confirmed | Outcome::Asked => self::operation(operation),
        Outcome::Failed => format!("{}: {FAILED}", self::operation(operation)),
        Outcome::Unknown => waits(operation),
    };
    format!("{}: {what}", client(&operation.client))
}
