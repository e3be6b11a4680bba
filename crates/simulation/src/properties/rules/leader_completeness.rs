//! Leader Completeness: "if a log entry is committed in a given term, then that entry will be present in the logs of
//! the leaders for all higher-numbered terms" (Raft, Figure 3 and §5.4). Viewstamped Replication calls it the condition
//! that view changes must meet (VR Revisited, §8.1): Acknowledged write not lost.
//!
//! An entry counts as committed in the term (`epoch`) of the first node that commits it, which is the leader. A
//! violation can appear at either of two events: the election of a leader that lacks a committed entry, or the commit
//! of an entry that an already elected leader of a later term lacks.

use crate::properties::history::{Log, LogHistory};
use crate::properties::name::Name;
use consensus_protocols::protocol::NodeId;

/// The names under which different protocols promise this property.
pub const NAMES: &[Name] = &[Name::LeaderCompleteness, Name::AcknowledgedWriteNotLost];

/// Checks a leader that is elected in `epoch` with `log`. Returns the index of the first committed entry that it lacks.
pub fn violation_by_election<'a, H: LogHistory>(history: &'a H, epoch: u64, log: H::Log<'a>) -> Option<u64> {
    log.first_missing(history.committed_before(epoch))
}

/// Checks the commit of `log` in `epoch`. Returns the epoch and id of a later leader that was elected without all of
/// it.
pub fn violation_by_commit<'a, H: LogHistory>(history: &'a H, epoch: u64, log: H::Log<'a>) -> Option<(u64, NodeId)> {
    let mut leaders = history.leaders_after(epoch);
    leaders.find(|(.., elected_with)| elected_with.first_missing(log).is_some()).map(|(epoch, node, _)| (epoch, node))
}
