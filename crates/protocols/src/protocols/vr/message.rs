//! VR's messages, named as in the paper (§4.1–4.3, §5.2).

use super::log::{Entries, Entry};
use super::{OpNumber, ViewNumber};
use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, NodeId, Purpose, message_kinds};

/// A message between replicas. The table in the [module documentation](super) says when each one is sent.
///
/// The fields are named as in the paper: `v` is a view-number, `n` an op-number, `k` the sender's commit-number, `m` a
/// client's request, `l` a list of log entries, `x` a recovery nonce, and `i` or `j` the sender.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VrMessage {
    /// The primary has given the request `m` the op-number `n` (§4.1).
    Prepare { v: ViewNumber, m: Entry, n: OpNumber, k: OpNumber },
    /// The sender has all operations up to `n` (§4.1).
    PrepareOk { v: ViewNumber, n: OpNumber, i: NodeId },
    /// Everything up to `k` is committed (§4.1).
    Commit { v: ViewNumber, k: OpNumber },
    /// The sender has left all views before `v` (§4.2).
    StartViewChange { v: ViewNumber, i: NodeId },
    /// Gives the primary of `v` the sender's log and last normal view, which it needs to start the view (§4.2).
    DoViewChange { v: ViewNumber, report: Report, i: NodeId },
    /// View `v` begins with this log (§4.2).
    StartView { v: ViewNumber, l: Entries, k: OpNumber },
    /// The sender has crashed and asks for its state (§4.3); `v` is the view-number on its disk.
    Recovery { i: NodeId, x: u32, v: ViewNumber },
    /// The answer to RECOVERY. Only the primary of `v` includes `state`: its log and commit-number (§4.3).
    RecoveryResponse { v: ViewNumber, x: u32, state: Option<(Entries, OpNumber)>, j: NodeId },
    /// Requests the log of view `v` after op-number `n` (§5.2).
    GetState { v: ViewNumber, n: OpNumber, i: NodeId },
    /// The answer to GETSTATE: the requested entries, the last of which has op-number `n` (§5.2).
    NewState { v: ViewNumber, l: Entries, n: OpNumber, k: OpNumber },
}

/// The sender's state in a DOVIEWCHANGE message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report {
    /// v′: the last view in which the sender had the status normal.
    pub normal: ViewNumber,
    /// The sender's whole log.
    pub l: Entries,
    /// The commit-number.
    pub k: OpNumber,
}

impl Report {
    /// Returns the op-number of the last entry, which the paper calls n.
    pub fn n(&self) -> OpNumber {
        self.l.len() as OpNumber
    }
}

impl Message for VrMessage {
    message_kinds! {
        Prepare => MessageKind::new("PREPARE", "P"),
        PrepareOk => MessageKind::new("PREPAREOK", "ok").reply(),
        Commit => MessageKind::new("COMMIT", "C"),
        StartViewChange => MessageKind::new("STARTVIEWCHANGE", "SVC"),
        DoViewChange => MessageKind::new("DOVIEWCHANGE", "DVC").reply(),
        StartView => MessageKind::new("STARTVIEW", "SV"),
        Recovery => MessageKind::new("RECOVERY", "R"),
        RecoveryResponse => MessageKind::new("RECOVERYRESPONSE", "Rr").reply(),
        GetState => MessageKind::new("GETSTATE", "GS"),
        NewState => MessageKind::new("NEWSTATE", "NS").reply(),
    }

    fn data(&self) -> Fields {
        let log = |entries: &[Entry]| FieldValue::list(entries.iter().map(|entry| entry.command));
        match self {
            VrMessage::Prepare { v, m, n, k } => fields!["v": v, "m": m.command, "n": n, "k": k],
            VrMessage::PrepareOk { v, n, i } => fields!["v": v, "n": n, "i": i],
            VrMessage::Commit { v, k } => fields!["v": v, "k": k],
            VrMessage::StartViewChange { v, i } => fields!["v": v, "i": i],
            VrMessage::DoViewChange { v, report, i } => {
                fields!["v": v, "l": log(&report.l), "v′": report.normal, "n": report.n(), "k": report.k, "i": i]
            }
            VrMessage::StartView { v, l, k } => fields!["v": v, "l": log(l), "n": l.len() as OpNumber, "k": k],
            VrMessage::Recovery { i, x, v } => fields!["i": i, "x": x, "v": v],
            VrMessage::RecoveryResponse { v, x, state: None, j } => fields!["v": v, "x": x, "j": j],
            VrMessage::RecoveryResponse { v, x, state: Some((l, k)), j } => {
                fields!["v": v, "x": x, "l": log(l), "n": l.len() as OpNumber, "k": k, "j": j]
            }
            VrMessage::GetState { v, n, i } => fields!["v": v, "n′": n, "i": i],
            VrMessage::NewState { v, l, n, k } => fields!["v": v, "l": log(l), "n": n, "k": k],
        }
    }

    fn contents(&self) -> Contents {
        match self {
            VrMessage::Prepare { v, m, n, k } => {
                Contents::new(Purpose::Store).epoch(*v).commands([((*n).into(), m.command)]).confirmed(*k)
            }
            VrMessage::PrepareOk { v, n, .. } => Contents::new(Purpose::Stored).epoch(*v).stored(*n),
            // The paper's heartbeat: an idle primary repeats it.
            VrMessage::Commit { v, k } => Contents::new(Purpose::Alive).epoch(*v).confirmed(*k),
            VrMessage::StartViewChange { v, .. } => Contents::new(Purpose::AskToLead).epoch(*v),
            VrMessage::DoViewChange { v, report, .. } => Contents::new(Purpose::Support)
                .epoch(*v)
                .commands(numbered_commands(report.n(), &report.l))
                .confirmed(report.k),
            VrMessage::StartView { v, l, k } => {
                let purpose = if l.is_empty() { Purpose::Alive } else { Purpose::Store };
                Contents::new(purpose).epoch(*v).commands(numbered_commands(l.len() as OpNumber, l)).confirmed(*k)
            }
            VrMessage::Recovery { .. } => Contents::new(Purpose::CatchUp),
            VrMessage::RecoveryResponse { v, state: None, .. } | VrMessage::GetState { v, .. } => {
                Contents::new(Purpose::CatchUp).epoch(*v)
            }
            VrMessage::RecoveryResponse { v, state: Some((l, k)), .. } => Contents::new(Purpose::CatchUp)
                .epoch(*v)
                .commands(numbered_commands(l.len() as OpNumber, l))
                .confirmed(*k),
            VrMessage::NewState { v, l, n, k } => {
                Contents::new(Purpose::CatchUp).epoch(*v).commands(numbered_commands(*n, l)).confirmed(*k)
            }
        }
    }
}

/// Pairs the command of each entry with its op-number, given the op-number `last` of the last entry.
fn numbered_commands(last: OpNumber, entries: &[Entry]) -> impl Iterator<Item = (u64, Command)> {
    let first = u64::from(last) + 1 - entries.len() as u64;
    (first..).zip(entries.iter().map(|entry| entry.command))
}
