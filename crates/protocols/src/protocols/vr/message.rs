//! VR's messages, by the paper's names (§4.1–4.3, §5.2).

use super::log::{Entries, Entry};
use super::{OpNumber, ViewNumber};
use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, NodeId, Purpose, message_kinds};

/// What the replicas say to each other. The table in the module's head tells when.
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
    /// What the primary of `v` needs to start it: the sender's log, and from which view it is (§4.2).
    DoViewChange { v: ViewNumber, report: Report, i: NodeId },
    /// View `v` begins with this log (§4.2).
    StartView { v: ViewNumber, l: Entries, k: OpNumber },
    /// The sender has crashed and asks for its state (§4.3); `v` is the view-number on its disk.
    Recovery { i: NodeId, x: u32, v: ViewNumber },
    /// The answer; log and commit-number come from the primary of `v` alone (§4.3).
    RecoveryResponse { v: ViewNumber, x: u32, state: Option<(Entries, OpNumber)>, j: NodeId },
    /// What is in the log of view `v` after `n` (§5.2)?
    GetState { v: ViewNumber, n: OpNumber, i: NodeId },
    /// This is: up to op-number `n` (§5.2).
    NewState { v: ViewNumber, l: Entries, n: OpNumber, k: OpNumber },
}

/// What DOVIEWCHANGE tells of its sender.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report {
    /// v′: the last view in which the sender had the status normal.
    pub normal: ViewNumber,
    /// l, whose length is n.
    pub l: Entries,
    /// The commit-number.
    pub k: OpNumber,
}

impl Report {
    /// n: the op-number of the log.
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
            VrMessage::DoViewChange { v, report, .. } => {
                Contents::new(Purpose::Support).epoch(*v).commands(up_to(report.n(), &report.l)).confirmed(report.k)
            }
            VrMessage::StartView { v, l, k } => {
                let purpose = if l.is_empty() { Purpose::Alive } else { Purpose::Store };
                Contents::new(purpose).epoch(*v).commands(up_to(l.len() as OpNumber, l)).confirmed(*k)
            }
            VrMessage::Recovery { .. } => Contents::new(Purpose::CatchUp),
            VrMessage::RecoveryResponse { v, state: None, .. } | VrMessage::GetState { v, .. } => {
                Contents::new(Purpose::CatchUp).epoch(*v)
            }
            VrMessage::RecoveryResponse { v, state: Some((l, k)), .. } => {
                Contents::new(Purpose::CatchUp).epoch(*v).commands(up_to(l.len() as OpNumber, l)).confirmed(*k)
            }
            VrMessage::NewState { v, l, n, k } => {
                Contents::new(Purpose::CatchUp).epoch(*v).commands(up_to(*n, l)).confirmed(*k)
            }
        }
    }
}

/// Returns the requests of a log that ends with op-number `n`.
fn up_to(n: OpNumber, l: &[Entry]) -> impl Iterator<Item = (u64, Command)> {
    (u64::from(n) + 1 - l.len() as u64..).zip(l.iter().map(|entry| entry.command))
}
