//! The user-facing text of the log viewer, which checks the message log of a user's own program against Raft's rules. A
//! *finding* is a proven violation of a rule, and a *suspicion* is one that the log suggests but does not prove.

use super::{Opened, Scope};
use crate::{Fact, Report, Suspicion, UnknownName, Verdict};
use consensus_views::english::{count, joined, thousands};

pub const ABOUT: &str = "Open the message log of your own program, and find the first broken rule of Raft.";
pub const OPEN: &str = "Open your log files";
pub const PASTE: &str = "Or paste a log";
/// Stands for the file name of a pasted log.
pub const PASTED: &str = "pasted text";
pub const NOT_CHECKED: &str = "This log has not been checked.";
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
const STALL_CAVEAT: &str = "A partition can have the same effect as a bug, so these facts blame no node.";
const INCOMPLETE: &str = "No broken rule was found, but some events could not be read or checked.";
const SINGLE_RUN_CAVEAT: &str = "Progress is not checked, and a bug may appear in only a few runs.";

/// Returns the label of a scope.
pub fn scope(scope: Scope) -> &'static str {
    match scope {
        Scope::Causes => "Causes",
        Scope::Past => "Causal past",
        Scope::All => "All",
    }
}

/// Describes the opened log: its files, and its numbers of events and nodes.
pub fn origin(opened: &Opened, is_example: bool) -> String {
    if is_example {
        return "Find the first mistake in the message log of your own Raft. This is an example.".to_owned();
    }
    let files = match &opened.files[..] {
        few @ ([_] | [_, _] | [_, _, _]) => joined(few),
        many => format!("{} files", many.len()),
    };
    let events = format!("{} {}", thousands(opened.log.len()), if opened.log.len() == 1 { "event" } else { "events" });
    format!("{files}: {events} of {}", count(opened.log.nodes().len(), "node", "nodes"))
}

/// Returns the title and the explanation of the audit's verdict.
pub fn verdict(report: &Report) -> (String, String) {
    let (title, explanation) = match (&report.audit.finding, report.suspicions.first()) {
        (Some(finding), _) => return (format!("Broken rule: {}", finding.rule), finding.sentence.clone()),
        (_, Some(first)) => {
            return (
                format!("Suspicion: {}", first.finding.rule),
                format!("Inconclusive. {}", describe_suspicion(first)),
            );
        }
        _ if !report.audit.is_raft => (
            "Who told whom",
            "Inconclusive: no rule of Raft is checked, because no message that was read has a term and a type such as RequestVote or AppendEntries.",
        ),
        _ if report.audit.verdict() == Verdict::Inconclusive => ("Inconclusive: the check is incomplete.", INCOMPLETE),
        _ if !report.stall.is_empty() => ("No broken rule was found, but the commits stop.", STALL_CAVEAT),
        _ => ("No broken rule was found.", SINGLE_RUN_CAVEAT),
    };
    (title.to_owned(), explanation.to_owned())
}

fn describe_suspicion(Suspicion { finding, guess, remedy, .. }: &Suspicion) -> String {
    format!("{} {guess} {remedy}", finding.sentence)
}

/// Returns what the verdict leaves out: further suspicions, the facts of a stalled run, and the rules that were not
/// checked.
pub fn notes(opened: &Opened) -> Vec<String> {
    let Report { audit, suspicions, stall, .. } = &opened.report;
    let further = suspicions.iter().skip(audit.finding.is_none().into());
    let further = further.map(|suspicion| {
        format!("Suspicion at {}: {}", location(opened, suspicion.finding.event), describe_suspicion(suspicion))
    });
    let facts = stall.iter().map(|Fact { sentence, event, .. }| match event {
        Some(event) => format!("{sentence} See {}.", location(opened, *event)),
        None => sentence.clone(),
    });
    // The title mentions the stall only if the check is complete.
    let heading = (!stall.is_empty() && !audit.is_complete).then(|| format!("The commits stop. {STALL_CAVEAT}"));
    further.chain(heading).chain(facts).chain(audit.unchecked.iter().cloned()).collect()
}

/// Returns the label for the event that the verdict is about.
pub fn mark(report: &Report) -> &'static str {
    if report.audit.finding.is_some() { "breaks the rule" } else { "may break the rule" }
}

/// Describes what an unrecognised name denotes: a field, a kind of event or a message type.
pub fn kind_of_name(unknown: &UnknownName) -> String {
    match &unknown.field_of {
        Some(message) => format!("a field of {message}"),
        None if unknown.is_kind => "a kind of event".to_owned(),
        None => "a type of message".to_owned(),
    }
}

/// Describes the range of events on the current page, as in "11 to 20 of 57".
pub fn position(page: &std::ops::Range<usize>, total: usize) -> String {
    match total {
        0 => "No event passes the filters.".to_owned(),
        _ => format!("{} to {} of {}", thousands(page.start + 1), thousands(page.end), thousands(total)),
    }
}

/// Returns the line of an event in the log, with the file name if there are several files.
pub fn location(opened: &Opened, event: usize) -> String {
    match opened.files.len() {
        1 => format!("line {}", opened.log.file_and_line(event).1),
        _ => opened.log.location(event),
    }
}
