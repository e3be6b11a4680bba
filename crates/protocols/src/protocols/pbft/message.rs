//! The messages of PBFT, under the paper's names.

use crate::fields;
use crate::protocol::{self, Command, Contents, FieldValue, Fields, MessageKind, NodeId, Purpose, message_kinds};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The two rounds in which the replicas vote on a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Phase {
    /// No other command can be prepared for this number in this view.
    Prepare,
    /// No later view can give this number to another command.
    Commit,
}

/// What a replica brings into a new view. In the paper, each item comes with the signed votes that prove it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub struct Report {
    /// The executed commands, each with its view.
    pub executed: Vec<(u64, Command)>,
    /// By later sequence number: the last view in which the replica was prepared, and for which command.
    pub prepared: BTreeMap<u64, (u64, Command)>,
}

/// The reports of a quorum.
pub(super) type Reports = Arc<[(NodeId, Arc<Report>)]>;

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Message {
    /// A replica passes a client's command on.
    Request { command: Command },
    /// The primary of `view` gives `command` this sequence number.
    PrePrepare { view: u64, number: u64, command: Command },
    /// A backup has accepted that.
    Prepare { view: u64, number: u64, command: Command },
    /// The sender knows that a quorum has accepted it.
    Commit { view: u64, number: u64, command: Command },
    /// The sender has left all views before `view`.
    ViewChange { view: u64, report: Arc<Report> },
    /// `view` begins with what follows from these reports.
    NewView { view: u64, reports: Arc<[(NodeId, Arc<Report>)]> },
    /// Where the sender stands. If it `asks`, it wants a `STATUS` in return.
    Status { view: u64, changing: bool, executed: u64, asks: bool },
    /// The sender has executed these commands, each with its view, after the number `after`.
    Executed { after: u64, entries: Vec<(u64, Command)> },
}

impl protocol::Message for Message {
    message_kinds! {
        Request => MessageKind::new("REQUEST", "REQ"),
        PrePrepare => MessageKind::new("PRE-PREPARE", "PP"),
        Prepare => MessageKind::new("PREPARE", "P"),
        Commit => MessageKind::new("COMMIT", "C"),
        ViewChange => MessageKind::new("VIEW-CHANGE", "VC"),
        NewView => MessageKind::new("NEW-VIEW", "NV"),
        Status => MessageKind::new("STATUS", "st").heartbeat(),
        Executed => MessageKind::new("EXECUTED", "EX"),
    }

    fn data(&self) -> Fields {
        let executed = |entries: &[(u64, Command)]| {
            FieldValue::list(entries.iter().map(|(view, command)| fields!["m": command, "v": view]))
        };
        let reported = |report: &Report| {
            let prepared = report.prepared.iter().map(|(n, (view, command))| fields!["m": command, "n": n, "v": view]);
            fields!["executed": executed(&report.executed), "P": FieldValue::set(prepared)]
        };
        match self {
            Message::Request { command } => fields!["m": command],
            Message::PrePrepare { view, number, command }
            | Message::Prepare { view, number, command }
            | Message::Commit { view, number, command } => fields!["v": view, "n": number, "m": command],
            Message::ViewChange { view, report } => [fields!["v": view], reported(report)].concat(),
            Message::NewView { view, reports } => {
                let reports = reports.iter().map(|(node, report)| [fields!["i": node], reported(report)].concat());
                fields!["v": view, "V": FieldValue::set(reports)]
            }
            Message::Status { view, changing, executed, asks } => {
                fields!["v": view, "changing": changing, "executed": executed, "asks": asks]
            }
            Message::Executed { after, entries } => fields!["after": after, "commands": executed(entries)],
        }
    }

    fn contents(&self) -> Contents {
        let vote =
            |purpose, view: u64, number, command| Contents::new(purpose).epoch(view).commands([(number, command)]);
        match *self {
            Message::Request { command } => Contents::new(Purpose::Store).commands([(0, command)]),
            Message::PrePrepare { view, number, command } => vote(Purpose::Store, view, number, command),
            Message::Prepare { view, number, command } => vote(Purpose::Stored, view, number, command),
            Message::Commit { view, number, command } => vote(Purpose::Support, view, number, command),
            Message::ViewChange { view, .. } => Contents::new(Purpose::AskToLead).epoch(view),
            Message::NewView { view, .. } => Contents::new(Purpose::CatchUp).epoch(view),
            Message::Status { view, .. } => Contents::new(Purpose::Alive).epoch(view),
            Message::Executed { after, ref entries } => Contents::new(Purpose::CatchUp)
                .commands((after + 1..).zip(entries.iter().map(|(_, command)| *command)))
                .confirmed(after + entries.len() as u64),
        }
    }
}
