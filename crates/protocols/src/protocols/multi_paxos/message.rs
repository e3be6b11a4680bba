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
    /// 1b: the slots up to `chosen` are chosen, and these proposals were accepted from the slot `first` on.
    Promise { ballot: Ballot, chosen: Slot, snapshot: Option<SnapshotRef>, accepted: Vec<Entry> },
    /// 2a in one slot. `chosen`: the leader's watermark.
    Accept { ballot: Ballot, slot: Slot, command: Command, chosen: Slot },
    /// 2b in one slot, to the leader, which informs all nodes.
    Accepted { ballot: Ballot, slot: Slot },
    /// The sender refuses `ballot`, because it has promised `promised`.
    Nack { ballot: Ballot, promised: Ballot },
    /// The leader of `ballot` is alive, and knows that the slots up to `chosen` are chosen.
    Heartbeat { ballot: Ballot, chosen: Slot },
    /// The answer to a heartbeat: the sender follows, and knows the chosen slots up to `chosen`. `lacks`: later ones
    /// are missing.
    Alive { ballot: Ballot, chosen: Slot, lacks: bool },
    /// Chosen slots for a node that lacks them, after a snapshot if the first slots are no longer in the log.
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
        let snapshot = |snapshot: &Option<SnapshotRef>| {
            let named = |of: SnapshotRef| fields!["snapshot": fields!["slot": of.position, "of": of.taken_by]];
            snapshot.map(named).unwrap_or_default()
        };
        match self {
            Prepare { ballot, first } => fields!["bal": ballot, "first": first],
            Promise { ballot, chosen, snapshot: taken, accepted } => {
                [fields!["bal": ballot, "chosen": chosen], snapshot(taken), fields!["accepted": listed(accepted)]]
                    .concat()
            }
            Accept { ballot, slot, command, chosen } => {
                fields!["bal": ballot, "slot": slot, "val": command, "chosen": chosen]
            }
            Accepted { ballot, slot } => fields!["bal": ballot, "slot": slot],
            Nack { ballot, promised } => fields!["bal": ballot, "maxBal": promised],
            Heartbeat { ballot, chosen } => fields!["bal": ballot, "chosen": chosen],
            Alive { ballot, chosen, lacks } => fields!["bal": ballot, "chosen": chosen, "lacks": lacks],
            Decision { ballot, chosen, snapshot: taken, decided } => {
                [fields!["bal": ballot, "chosen": chosen], snapshot(taken), fields!["decided": listed(decided)]]
                    .concat()
            }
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

pub(super) fn listed(entries: &[Entry]) -> FieldValue {
    let entry =
        |Entry { slot, proposal }: &Entry| fields!["val": proposal.command, "slot": slot, "bal": proposal.ballot];
    FieldValue::list(entries.iter().map(entry))
}
