//! Formats a position (a cluster state) in the standard notation, which parses back to the same position.

use super::tokens::is_bare_identifier;
use super::{names, prose, tokens, words};
use crate::position::{Acceptor, AcceptorState, Entry, Event, Logs, Position, Process, Promised, Request};
use std::fmt;

impl fmt::Display for Position {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (title, lines) = match self {
            Position::Raft(logs) => ("raft", raft(logs)),
            Position::Paxos(acceptors) => {
                let crashed = down(acceptors.nodes.iter().filter(|node| node.down).map(|node| &node.name));
                let can_be_empty = acceptors.empty_row_has_no_promise();
                ("paxos", acceptors.nodes.iter().map(|node| acceptor(node, can_be_empty)).chain(crashed).collect())
            }
            Position::Broadcast(diagram) => ("broadcast", diagram.nodes.iter().map(process).collect()),
        };
        write!(formatter, "{title}\n{}", lines.join("\n"))
    }
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// Returns a name, in quotation marks if it would be read as something else.
fn name(text: &str) -> String {
    if parses_as_name(text) && words::term_digits(text).is_none() { text.to_owned() } else { quoted(text) }
}

/// Returns whether the parser reads `text:` as a row with exactly this name.
fn parses_as_name(text: &str) -> bool {
    let Ok(lines) = tokens::lines(&format!("{text}:")) else { return false };
    let Some(line) = lines.first() else { return false };
    let is_whole_name = names::take(line).is_some_and(|(name, rest)| name.text == text && rest.len() == 1);
    let is_keyword = matches!(&line[..], [word, _colon] if !word.is_identifier());
    let has_title = prose::after_title(line).len() < line.len();
    is_whole_name && !is_keyword && !has_title && names::range(line).is_none()
}

/// Formats a value or a message's name, in quotation marks if necessary.
fn word(text: &str) -> String {
    let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
    let is_reserved = words::contains_word("to from message messages", &words::key(text));
    if is_number || (is_bare_identifier(text) && !is_reserved) { text.to_owned() } else { quoted(text) }
}

fn row(label: &str, parts: impl Iterator<Item = String>, separator: &str) -> String {
    format!("{label}: {}", parts.collect::<Vec<_>>().join(separator)).trim_end().to_owned()
}

/// Returns a line such as `down S1, S2`, or `None` if there are no names.
fn down<'a>(names: impl Iterator<Item = &'a String>) -> Option<String> {
    let names: Vec<String> = names.map(|text| name(text)).collect();
    (!names.is_empty()).then(|| format!("down {}", names.join(", ")))
}

fn raft(logs: &Logs) -> Vec<String> {
    let mut lines = Vec::new();
    let mut leader = logs.leader;
    for (index, node) in logs.nodes.iter().enumerate() {
        // A row that is named "leader" needs no statement.
        let label = match leader.take_if(|leader| leader.node == index && node.name.eq_ignore_ascii_case("leader")) {
            Some(leader) => leader.term.map_or(node.name.clone(), |term| format!("{} in term {term}", node.name)),
            None => name(&node.name),
        };
        lines.push(match &node.log {
            // Bracket a single entry, because `leader: 2` could mean that node 2 is the leader.
            Some(log)
                if label.eq_ignore_ascii_case("leader") && matches!(log[..], [Some(Entry { command: None, .. })]) =>
            {
                format!("{label}: [{}]", String::from_iter(log.iter().flatten().map(entry)))
            }
            Some(log) => row(&label, log.iter().map(|cell| cell.as_ref().map_or("_".to_owned(), entry)), " "),
            None => format!("{label}: ?"),
        });
    }
    if let Some(leader) = leader {
        let term = leader.term.map(|term| format!(" in term {term}")).unwrap_or_default();
        lines.push(format!("leader {}{term}", name(&logs.nodes[leader.node].name)));
    }
    lines.extend(logs.nodes.iter().filter_map(|node| Some(format!("{} in term {}", name(&node.name), node.term?))));
    lines.extend(logs.latest_term.map(|term| format!("current term {term}")));
    lines.extend(down(logs.nodes.iter().filter(|node| node.down).map(|node| &node.name)));
    lines
}

fn entry(Entry { term, command }: &Entry) -> String {
    let is_plain = |text: &str| {
        text.split(['←', '=']).all(|part| !part.is_empty() && word(part) == part && words::term_digits(part).is_none())
    };
    match command {
        None => term.to_string(),
        Some(text) if text.starts_with(char::is_alphabetic) && is_plain(text) => format!("{term}:{text}"),
        Some(text) => format!("{term}:{}", quoted(text)),
    }
}

/// Returns the row of an acceptor. `can_be_empty` says that an empty row means "promised nothing".
pub(crate) fn acceptor(node: &Acceptor, can_be_empty: bool) -> String {
    let Some(AcceptorState { promised, accepted, history }) = &node.state else {
        return format!("{}: ?", name(&node.name));
    };
    if !history.is_empty() {
        return row(&name(&node.name), history.iter().map(Request::to_string), ", ");
    }
    let promise = match (promised, accepted) {
        (Promised::Ballot(ballot), _) => Some(format!("promised {ballot}")),
        (Promised::Nothing, _) if accepted.is_some() || !can_be_empty => Some("promised nothing".to_owned()),
        (Promised::Unknown, None) => Some("accepted nothing".to_owned()),
        _ => None,
    };
    let proposal = accepted.iter().map(|proposal| format!("accepted {} {}", proposal.ballot, word(&proposal.value)));
    row(&name(&node.name), promise.into_iter().chain(proposal), ", ")
}

fn process(node: &Process) -> String {
    let mut events = Vec::from_iter(node.events.iter().map(Event::to_string));
    if node.delivers_nothing {
        let before_crash = node.events.iter().position(|event| *event == Event::Crash).unwrap_or(events.len());
        events.insert(before_crash, "deliver nothing".to_owned());
    }
    row(&name(&node.name), events.into_iter(), ", ")
}

impl fmt::Display for Request {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Prepare(ballot) => write!(formatter, "prepare({ballot})"),
            Request::Accept(proposal) => write!(formatter, "accept({}, {})", proposal.ballot, word(&proposal.value)),
        }
    }
}

impl fmt::Display for Event {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Event::Send(message) => write!(formatter, "send {}", word(message)),
            Event::Receive(message) => write!(formatter, "receive {}", word(message)),
            Event::Deliver(message) => write!(formatter, "deliver {}", word(message)),
            Event::Crash => formatter.write_str("crash"),
        }
    }
}
