//! The words about a message log.

use super::{Opened, Scope};
use consensus_engine::internal::audit::{Fact, Report, Suspicion, UnknownName};
use consensus_stage::english::{count, joined, thousands};

pub const ABOUT: &str = "Open the message log of your own program, and find the first broken rule of Raft.";
pub const OPEN: &str = "Open your log files";
pub const PRIVATE: &str = "Nothing is uploaded.";
pub const HOW: &str = "What to log";
pub const WHY: &str = "See why this rule matters";
pub const READING: &str = "Reading the log …";
pub const NOT_OPENED: &str = "The log was not opened.";
pub const SHOW: &str = "Events to show";
pub const NODE: &str = "Node";
pub const ALL_NODES: &str = "all";
pub const TYPES: &str = "Messages to show";
pub const EVENTS: &str = "Events";
pub const POSITION: &str = "Position in the log";
pub const EARLIER: &str = "Earlier";
pub const LATER: &str = "Later";
pub const KEY: &str = "Time runs downwards. Choose an event to see its causal past. The other end of a dashed arrow is not shown, \
                       and a cross marks a message for which no receipt was found.";
pub const OWN_RAFT: &str = "Debug your own Raft in Go, Java, Python or Rust";
pub const UNKNOWN_NAMES: &str = "Names that the audit does not know";
pub const NO_MEANING: &str = "unknown";
pub const CHECK_AGAIN: &str = "Check again";
const STALL: &str = "A partition can have the same effect as a bug, so these facts blame no node.";
const ONE_RUN: &str = "Progress is not checked, and a bug may appear in only a few runs.";

pub fn scope(scope: Scope) -> &'static str {
    match scope {
        Scope::Causes => "Causes",
        Scope::Past => "Causal past",
        Scope::All => "All",
    }
}

/// Says what has been read.
pub fn origin(opened: &Opened, is_example: bool) -> String {
    let files = match &opened.files[..] {
        _ if is_example => {
            return "Find the first mistake in the message log of your own Raft. This is an example.".to_owned();
        }
        few @ ([_] | [_, _] | [_, _, _]) => joined(few),
        many => format!("{} files", many.len()),
    };
    let events = format!("{} {}", thousands(opened.log.len()), if opened.log.len() == 1 { "event" } else { "events" });
    format!("{files}: {events} of {}", count(opened.log.nodes().len(), "node", "nodes"))
}

/// Returns the title and the sentence of the verdict.
pub fn verdict(report: &Report) -> (String, String) {
    let (title, lead) = match (&report.audit.finding, report.suspicions.first()) {
        (Some(finding), _) => return (format!("Broken rule: {}", finding.rule), finding.sentence.clone()),
        (_, Some(first)) => return (format!("Suspicion: {}", first.finding.rule), suspicion(first)),
        _ if !report.audit.is_raft => (
            "Who told whom",
            "No rule of Raft is checked, because no message that was read has a term and a type such as RequestVote or AppendEntries.",
        ),
        _ if !report.stall.is_empty() => ("No broken rule was found, but the commits stop.", STALL),
        _ if report.audit.unchecked.is_empty() => ("This run breaks no rule.", ONE_RUN),
        _ => ("No broken rule was found, but the check is incomplete.", ONE_RUN),
    };
    (title.to_owned(), lead.to_owned())
}

fn suspicion(Suspicion { finding, guess, remedy, .. }: &Suspicion) -> String {
    format!("{} {guess} {remedy}", finding.sentence)
}

/// Returns what the verdict leaves out: further suspicions, the facts of a stalled run, and the rules that were not checked.
pub fn notes(opened: &Opened) -> Vec<String> {
    let Report { audit, suspicions, stall, .. } = &opened.report;
    let further = suspicions.iter().skip(audit.finding.is_none().into());
    let further = further.map(|own| format!("Suspicion at {}: {}", place(opened, own.finding.event), suspicion(own)));
    let facts = stall.iter().map(|Fact { sentence, event, .. }| match event {
        Some(event) => format!("{sentence} See {}.", place(opened, *event)),
        None => sentence.clone(),
    });
    further.chain(facts).chain(audit.unchecked.iter().cloned()).collect()
}

/// Returns the mark of the event that the page opens at.
pub fn mark(report: &Report) -> &'static str {
    if report.audit.finding.is_some() { "breaks the rule" } else { "may break the rule" }
}

/// Says what an unknown name is the name of.
pub fn kind_of_name(unknown: &UnknownName) -> String {
    match &unknown.field_of {
        Some(message) => format!("a field of {message}"),
        None if unknown.is_kind => "a kind of event".to_owned(),
        None => "a type of message".to_owned(),
    }
}

/// Says which of `all` events the page shows.
pub fn position(page: &std::ops::Range<usize>, all: usize) -> String {
    match all {
        0 => "No event passes the filters.".to_owned(),
        _ => format!("{} to {} of {}", thousands(page.start + 1), thousands(page.end), thousands(all)),
    }
}

/// Says where an event is written. The name of a single file goes without saying.
pub fn place(opened: &Opened, event: usize) -> String {
    match opened.files.len() {
        1 => format!("line {}", opened.log.file_and_line(event).1),
        _ => opened.log.location(event),
    }
}
