//! The messages of PBFT, under the paper's names.

use crate::fields;
use crate::protocol::{self, Command, Contents, FieldValue, Fields, MessageKind, NodeId, Purpose, message_kinds};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The two rounds in which the replicas vote on a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Ensures that no other command can be prepared for the sequence number in this view.
    Prepare,
    /// Ensures that no later view can assign the sequence number to another command.
    Commit,
}

/// The state that a replica sends in its `VIEW-CHANGE`. In the paper, each item comes with the signed votes that prove
/// it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report {
    /// The executed commands, each with its view.
    pub(crate) executed: Vec<(u64, Command)>,
    /// For each unexecuted sequence number, the last view in which the replica was prepared, and the command.
    pub prepared: BTreeMap<u64, (u64, Command)>,
}

/// The reports of a quorum.
pub(super) type Reports = Arc<[(NodeId, Arc<Report>)]>;

/// A message between replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A replica forwards a client's command.
    Request { command: Command },
    /// The primary of `view` assigns the sequence number `number` to `command`.
    PrePrepare { view: u64, number: u64, command: Command },
    /// A backup has accepted the matching `PRE-PREPARE`.
    Prepare { view: u64, number: u64, command: Command },
    /// The sender is prepared: it knows that a quorum has accepted the matching `PRE-PREPARE`.
    Commit { view: u64, number: u64, command: Command },
    /// The sender has left all views before `view`.
    ViewChange { view: u64, report: Arc<Report> },
    /// Starts `view`. Each replica derives the view's initial state from `reports`.
    NewView { view: u64, reports: Arc<[(NodeId, Arc<Report>)]> },
    /// The sender's view and progress. If `asks` is set, the receiver replies with its own `STATUS`.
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
        let entry_list = |entries: &[(u64, Command)]| {
            FieldValue::list(entries.iter().map(|(view, command)| fields!["m": command, "v": view]))
        };
        let report_fields = |report: &Report| {
            let prepared = report.prepared.iter().map(|(n, (view, command))| fields!["m": command, "n": n, "v": view]);
            fields!["executed": entry_list(&report.executed), "P": FieldValue::set(prepared)]
        };
        match self {
            Message::Request { command } => fields!["m": command],
            Message::PrePrepare { view, number, command }
            | Message::Prepare { view, number, command }
            | Message::Commit { view, number, command } => fields!["v": view, "n": number, "m": command],
            Message::ViewChange { view, report } => [fields!["v": view], report_fields(report)].concat(),
            Message::NewView { view, reports } => {
                let reports = reports.iter().map(|(node, report)| [fields!["i": node], report_fields(report)].concat());
                fields!["v": view, "V": FieldValue::set(reports)]
            }
            Message::Status { view, changing, executed, asks } => {
                fields!["v": view, "changing": changing, "executed": executed, "asks": asks]
            }
            Message::Executed { after, entries } => fields!["after": after, "commands": entry_list(entries)],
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
