//! UI text for the Positions screen, where the user enters a cluster state as text or on a grid (the board) and learns
//! whether it can occur. The text of the answer comes from `consensus-position`.

use crate::{Kind, Mistake};

pub const TAB: &str = "Positions";
pub const ABOUT: &str =
    "Type the Raft logs, Paxos acceptors or broadcast diagram of an exam, and get a checked answer.";

pub const CHECK_QUESTION: &str = "Check an exam question";

pub const ABOUT_ACCEPTORS: &str = "Type promises and proposals. Can they occur, and is a value chosen?";
pub const ABOUT_DIAGRAM: &str = "Type who sends and delivers what. Is it FIFO, causal, totally ordered?";

// The text field and the answer.
pub const KINDS: &str = "Kind of position";
pub const ORIGIN: &str = "from a slide or an exam";
pub const NOTATION: &str = "Notation";
pub const UNREAD: &str = "This text has a mistake.";
pub const AMBIGUOUS: &str = "Choose what this text means.";
pub const READINGS: &str = "Readings of the text";
pub const USE_READING: &str = "Use this reading";
pub const OUTDATED: &str = "The faded answer belongs to the last text without a mistake.";
pub const SEARCHING: &str = "Still searching for a run …";
pub const STORYBOARD: &str = "One way to get here";
pub const CLOCKS: &str = "Show vector clocks";
pub const OPENS_RUN: &str = "Open the run that shows it";
pub const PLAY_ON: &str = "Play on from here";

// The board, its edit buttons and its legend.
pub const BOARD: &str = "The position";
pub const CHOICES: &str = "Change the selection";
pub const ADD_NODE: &str = "Add a node";
pub const CLEAR: &str = "Clear the board";
pub const UNDO: &str = "Undo";
pub(crate) const TERM: &str = "Term";
pub(crate) const CURRENT_TERM: &str = "Current term";
pub(crate) const PROMISED: &str = "Promised";
pub(crate) const ACCEPTED: &str = "Accepted";
pub(crate) const VALUE: &str = "Value";
pub(crate) const UNKNOWN: &str = "Unknown";
pub(crate) const NOTHING: &str = "Nothing";
pub(crate) const HOLE: &str = "Hole";
pub(crate) const LEADER: &str = "Leader";
pub(crate) const DOWN: &str = "Down";
pub(crate) const REMOVE: &str = "Remove";
pub(crate) const REMOVE_NODE: &str = "Remove the node";
pub const EMPTY: &str = "empty log";
pub const AT_FAULT: &str = "at fault";
pub const AT_RISK: &str = "can still be lost";
pub const LOOK_AT_FAULT: &str = "Exclamation mark";
pub const LOOK_AT_RISK: &str = "Dashed";

// Presenting and printing a position as a question.
pub const ASK: &str = "Ask my students";
pub const ASK_LINK: &str = "The link shows the question, and a button that reveals the answer.";
pub const ASK_HERE: &str = "Ask on this screen";
pub const REVEAL: &str = "Show the answer";
pub const HIDE: &str = "Hide the answer";
pub const PRINT: &str = "Print";
pub const PRINT_ANSWER: &str = "With the answer on a page of its own";
pub const FIGURE_OF_ANSWER: &str = "The position with its answer";

/// Returns the display name of a kind of position.
pub const fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Raft => "Raft logs",
        Kind::Paxos => "Paxos acceptors",
        Kind::Broadcast => "Broadcast diagram",
    }
}

/// Returns the label of the text field.
pub fn text_label(kind: Kind) -> &'static str {
    if kind == Kind::Broadcast { "Type the events of each node" } else { "Or type it" }
}

/// Returns the instructions for editing the board.
pub fn hint(kind: Kind) -> &'static str {
    match kind {
        Kind::Raft => "Select an entry or a node to change it. Arrow keys move, and digits type terms.",
        Kind::Paxos => "Select a promise, a proposal or a node to change it. Arrow keys move, and digits type ballots.",
        Kind::Broadcast => "",
    }
}

/// Formats a parse error with its line number.
pub fn mistake(mistake: &Mistake) -> String {
    format!("Line {}: {}", mistake.line, mistake.message)
}

pub fn add_entry(node: &str) -> String {
    format!("Add an entry to {node}")
}
