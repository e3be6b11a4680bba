//! Zab's messages, named as in the paper (§IV), and the votes of the leader election.

use super::channel::Link;
use super::history::{Epoch, Txn, Txns, Zxid};
use super::{Index, Mode};
use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, NodeId, Purpose};
use std::cmp::Reverse;
use std::hash::{Hash, Hasher};

/// A vote for a candidate. Votes are compared in the order of the fields; the greatest one wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Vote {
    /// How many elections the candidate has lost in a row. Fewer are better.
    pub lost: Reverse<u32>,
    /// The candidate's current epoch.
    pub epoch: Epoch,
    /// The last zxid of the candidate's history.
    pub zxid: Zxid,
    /// The candidate.
    pub leader: NodeId,
}

impl Hash for Vote {
    /// Leaves out `lost` if it is 0, so that the recorded traces of runs without lost elections stay the same.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.epoch, self.zxid, self.leader).hash(state);
        if self.lost.0 > 0 {
            self.lost.hash(state);
        }
    }
}

/// How NEWLEADER brings a follower's history in line with the leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sync {
    /// The follower's history is a prefix of the leader's. The message carries the rest.
    Diff,
    /// The follower must truncate its history to the common prefix. The message carries the rest.
    Trunc,
    /// The message carries the whole history.
    Snap,
}

/// A message on a channel.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Body {
    /// A follower joins, and reports the last epoch that it has promised (step f.1.1).
    Cepoch { epoch: Epoch },
    /// The prospective leader proposes a new epoch (step ℓ.1.1).
    NewEpoch { epoch: Epoch },
    /// The follower reports its current epoch and history (step f.1.2). `promise` is false if it has already promised
    /// the new epoch to another leader.
    AckEpoch { current_epoch: Epoch, history: Txns, promise: bool },
    /// The leader's history (step ℓ.2.1): the `txns` that follow `after`.
    NewLeader { epoch: Epoch, sync: Sync, after: Index, txns: Txns },
    /// The follower has accepted the history, which ends with `zxid` (step f.2.1).
    AckLeader { zxid: Zxid },
    /// Everything up to `zxid` is committed (step ℓ.2.2).
    CommitLeader { zxid: Zxid },
    /// The leader broadcasts a transaction (step ℓ.3.1).
    Propose { txn: Txn },
    /// The follower has accepted the transaction (step f.3.2).
    Ack { zxid: Zxid },
    /// A quorum has accepted the transaction (step ℓ.3.2).
    Commit { zxid: Zxid },
    /// The leader is alive.
    Ping,
    /// The follower is alive.
    Pong,
}

/// A message between nodes. The table in the [module documentation](super) says when each one is sent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ZabMessage {
    /// A vote of the leader election. `after_failure` marks the sender's first vote in a round that began because a
    /// quorum had not established a leader.
    Notification { mode: Mode, round: u32, vote: Vote, after_failure: bool },
    /// A message on the channel between a follower and its leader.
    Channel { link: Link, body: Body },
}

impl Hash for ZabMessage {
    /// Leaves out `after_failure`, which only changes a count of repeated votes. The checker, which does not model
    /// those counts, thus treats both forms of a vote as one message, and recorded traces keep their hashes.
    /// [`Message::data`] must leave it out too, because the checker finds its messages in a run by their fields.
    fn hash<H: Hasher>(&self, state: &mut H) {
        std::mem::discriminant(self).hash(state);
        match self {
            ZabMessage::Notification { mode, round, vote, after_failure: _ } => (mode, round, vote).hash(state),
            ZabMessage::Channel { link, body } => (link, body).hash(state),
        }
    }
}

impl Message for ZabMessage {
    const KINDS: &'static [MessageKind] = &[
        MessageKind::new("Notification", "vote"),
        MessageKind::new("CEPOCH", "CE"),
        MessageKind::new("NEWEPOCH", "NE"),
        MessageKind::new("ACK-E", "aE").reply(),
        MessageKind::new("NEWLEADER", "NL"),
        MessageKind::new("ACK-LD", "aLD").reply(),
        MessageKind::new("COMMIT-LD", "cLD"),
        MessageKind::new("PROPOSE", "P"),
        MessageKind::new("ACK", "ack").reply(),
        MessageKind::new("COMMIT", "C"),
        MessageKind::new("PING", "ping").heartbeat(),
        MessageKind::new("PONG", "pong").reply().heartbeat(),
    ];

    fn kind(&self) -> u8 {
        let ZabMessage::Channel { body, .. } = self else { return 0 };
        match body {
            Body::Cepoch { .. } => 1,
            Body::NewEpoch { .. } => 2,
            Body::AckEpoch { .. } => 3,
            Body::NewLeader { .. } => 4,
            Body::AckLeader { .. } => 5,
            Body::CommitLeader { .. } => 6,
            Body::Propose { .. } => 7,
            Body::Ack { .. } => 8,
            Body::Commit { .. } => 9,
            Body::Ping => 10,
            Body::Pong => 11,
        }
    }

    fn data(&self) -> Fields {
        let (link, body) = match self {
            ZabMessage::Notification { mode, round, vote, after_failure: _ } => {
                let mut fields = fields![
                    "state": mode.name(), "round": round, "leader": vote.leader, "currentEpoch": vote.epoch, "zxid": vote.zxid,
                ];
                if vote.lost.0 > 0 {
                    fields.extend(fields!["lost elections": vote.lost.0]);
                }
                return fields;
            }
            ZabMessage::Channel { link, body } => (link, body),
        };
        let body_fields = match body {
            Body::Cepoch { epoch } | Body::NewEpoch { epoch } => fields!["epoch": epoch],
            Body::AckEpoch { current_epoch, history, promise } => {
                fields!["currentEpoch": current_epoch, "history": txn_list(history), "promise": promise]
            }
            Body::NewLeader { epoch, sync, after, txns } => {
                fields!["epoch": epoch, "sync": sync.name(), "after": after, "history": txn_list(txns)]
            }
            Body::Propose { txn } => fields!["zxid": txn.zxid, "transaction": txn.command],
            Body::AckLeader { zxid } | Body::CommitLeader { zxid } | Body::Ack { zxid } | Body::Commit { zxid } => {
                fields!["zxid": zxid]
            }
            Body::Ping | Body::Pong => Vec::new(),
        };
        let link_fields =
            fields!["channel": FieldValue::Tuple(vec![link.follower, link.leader]), "number": link.number];
        [body_fields, link_fields].concat()
    }

    /// Describes the message without mapping zxids to indices. That needs the sender's history, so `contents_of` in
    /// `inspect.rs` adds them.
    fn contents(&self) -> Contents {
        let body = match self {
            ZabMessage::Notification { mode: Mode::Leading, .. } => return Contents::new(Purpose::Alive),
            ZabMessage::Notification { .. } => return Contents::new(Purpose::AskToLead),
            ZabMessage::Channel { body, .. } => body,
        };
        // If there is nothing to synchronise, as in the first epoch, a message only shows that its sender is alive.
        let unless_empty = |purpose, empty| Contents::new(if empty { Purpose::Alive } else { purpose });
        match body {
            Body::Cepoch { .. } => Contents::new(Purpose::Support),
            Body::NewEpoch { epoch } => Contents::new(Purpose::AskToLead).epoch(*epoch),
            Body::AckEpoch { history, promise, .. } => {
                Contents::new(if *promise { Purpose::Support } else { Purpose::Refuse })
                    .commands(commands_after(0, history))
            }
            Body::NewLeader { epoch, after, txns, .. } => {
                unless_empty(Purpose::Store, txns.is_empty()).epoch(*epoch).commands(commands_after(*after, txns))
            }
            Body::AckLeader { zxid } => unless_empty(Purpose::Stored, *zxid == Zxid::default()),
            Body::CommitLeader { zxid } => unless_empty(Purpose::Confirm, *zxid == Zxid::default()),
            Body::Propose { txn } => Contents::new(Purpose::Store).epoch(txn.zxid.epoch).commands([(0, txn.command)]),
            Body::Ack { zxid } => Contents::new(Purpose::Stored).epoch(zxid.epoch),
            Body::Commit { zxid } => Contents::new(Purpose::Confirm).epoch(zxid.epoch),
            Body::Ping | Body::Pong => Contents::new(Purpose::Alive),
        }
    }

    fn positive(&self) -> bool {
        !matches!(self, ZabMessage::Channel { body: Body::AckEpoch { promise: false, .. }, .. })
    }
}

impl Sync {
    /// Returns the name that ZooKeeper uses.
    pub fn name(self) -> &'static str {
        match self {
            Sync::Diff => "DIFF",
            Sync::Trunc => "TRUNC",
            Sync::Snap => "SNAP",
        }
    }
}

/// Returns the commands of transactions that follow the index `after`.
fn commands_after(after: Index, txns: &[Txn]) -> impl Iterator<Item = (u64, Command)> {
    (u64::from(after) + 1..).zip(txns.iter().map(|txn| txn.command))
}

fn txn_list(txns: &[Txn]) -> FieldValue {
    FieldValue::list(txns.iter().map(|txn| fields!["transaction": txn.command, "zxid": txn.zxid]))
}

impl From<Zxid> for FieldValue {
    fn from(zxid: Zxid) -> FieldValue {
        FieldValue::Tuple(vec![zxid.epoch.into(), zxid.counter.into()])
    }
}
