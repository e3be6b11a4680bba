//! The messages: 1a and 1b of *Paxos Made Simple* for all slots, 2a and 2b for each slot, and the messages between a
//! leader and its replicas.

use super::{Ballot, Proposal, Slot};
use crate::fields;
use crate::protocol::{
    Command, Contents, FieldValue, Fields, Message, MessageKind, Purpose, SnapshotRef, message_kinds,
};

/// The proposal in a slot: a *pvalue* of PMMC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The slot: the instance of the consensus algorithm.
    pub slot: Slot,
    /// The accepted proposal.
    pub proposal: Proposal,
}

/// A message between nodes. Every answer carries the ballot that it answers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MultiPaxosMessage {
    /// 1a: one message for all slots from `first` on (§3).
    Prepare { ballot: Ballot, first: Slot },
    /// 1b: the slots up to `chosen` are chosen. `accepted` holds the sender's proposals from the Prepare's `first` on.
    Promise { ballot: Ballot, chosen: Slot, snapshot: Option<SnapshotRef>, accepted: Vec<Entry> },
    /// 2a in one slot. `chosen` is the leader's watermark.
    Accept { ballot: Ballot, slot: Slot, command: Command, chosen: Slot },
    /// 2b in one slot, to the leader, which informs all nodes.
    Accepted { ballot: Ballot, slot: Slot },
    /// The sender rejects `ballot`, because it has promised `promised`.
    Nack { ballot: Ballot, promised: Ballot },
    /// The leader of `ballot` is alive, and knows that the slots up to `chosen` are chosen.
    Heartbeat { ballot: Ballot, chosen: Slot },
    /// The answer to a heartbeat. `chosen` is the sender's watermark, and `lacks` is set if it is below the leader's.
    Alive { ballot: Ballot, chosen: Slot, lacks: bool },
    /// Chosen slots for a lagging node. It includes a snapshot if the leader has compacted some of the missing slots.
    Decision { ballot: Ballot, chosen: Slot, snapshot: Option<SnapshotRef>, decided: Vec<Entry> },
}

use MultiPaxosMessage::{Accept, Accepted, Alive, Decision, Heartbeat, Nack, Prepare, Promise};

impl MultiPaxosMessage {
    /// Returns the highest ballot in the message.
    pub(super) fn ballot(&self) -> Ballot {
        match *self {
            Prepare { ballot, .. }
            | Promise { ballot, .. }
            | Accept { ballot, .. }
            | Accepted { ballot, .. }
            | Heartbeat { ballot, .. }
            | Alive { ballot, .. }
            | Decision { ballot, .. } => ballot,
            Nack { promised, .. } => promised,
        }
    }
}

impl Message for MultiPaxosMessage {
    message_kinds! {
        Prepare => MessageKind::new("Prepare", "1a"),
        Promise => MessageKind::new("Promise", "1b").reply(),
        Accept => MessageKind::new("Accept", "2a"),
        Accepted => MessageKind::new("Accepted", "2b").reply(),
        Nack => MessageKind::new("Nack", "nack").reply(),
        Heartbeat => MessageKind::new("Heartbeat", "hb").heartbeat(),
        Alive => MessageKind::new("Alive", "ok").reply().heartbeat(),
        Decision => MessageKind::new("Decision", "dec"),
    }

    fn data(&self) -> Fields {
        let snapshot_fields = |snapshot: &Option<SnapshotRef>| match *snapshot {
            Some(snapshot) => fields!["snapshot": fields!["slot": snapshot.position, "of": snapshot.taken_by]],
            None => Fields::new(),
        };
        match self {
            Prepare { ballot, first } => fields!["bal": ballot, "first": first],
            Promise { ballot, chosen, snapshot, accepted } => [
                fields!["bal": ballot, "chosen": chosen],
                snapshot_fields(snapshot),
                fields!["accepted": entry_list(accepted)],
            ]
            .concat(),
            Accept { ballot, slot, command, chosen } => {
                fields!["bal": ballot, "slot": slot, "val": command, "chosen": chosen]
            }
            Accepted { ballot, slot } => fields!["bal": ballot, "slot": slot],
            Nack { ballot, promised } => fields!["bal": ballot, "maxBal": promised],
            Heartbeat { ballot, chosen } => fields!["bal": ballot, "chosen": chosen],
            Alive { ballot, chosen, lacks } => fields!["bal": ballot, "chosen": chosen, "lacks": lacks],
            Decision { ballot, chosen, snapshot, decided } => [
                fields!["bal": ballot, "chosen": chosen],
                snapshot_fields(snapshot),
                fields!["decided": entry_list(decided)],
            ]
            .concat(),
        }
    }

    fn contents(&self) -> Contents {
        let commands = |entries: &[Entry]| -> Vec<(Slot, Command)> {
            entries.iter().map(|entry| (entry.slot, entry.proposal.command)).collect()
        };
        let contents = match self {
            Prepare { .. } => Contents::new(Purpose::AskToLead),
            Promise { chosen, accepted, .. } => {
                Contents::new(Purpose::Support).commands(commands(accepted)).confirmed(*chosen)
            }
            Accept { slot, command, chosen, .. } => {
                Contents::new(Purpose::Store).commands([(*slot, *command)]).confirmed(*chosen)
            }
            Accepted { slot, .. } => Contents::new(Purpose::Stored).stored(*slot),
            Nack { ballot, .. } => return Contents::new(Purpose::Refuse).epoch(ballot.0),
            Heartbeat { chosen, .. } | Alive { chosen, .. } => Contents::new(Purpose::Alive).confirmed(*chosen),
            Decision { chosen, decided, .. } => {
                Contents::new(Purpose::CatchUp).commands(commands(decided)).confirmed(*chosen)
            }
        };
        contents.epoch(self.ballot().0)
    }

    fn positive(&self) -> bool {
        !matches!(self, Nack { .. })
    }
}

pub(super) fn entry_list(entries: &[Entry]) -> FieldValue {
    let entry =
        |Entry { slot, proposal }: &Entry| fields!["val": proposal.command, "slot": slot, "bal": proposal.ballot];
    FieldValue::list(entries.iter().map(entry))
}
