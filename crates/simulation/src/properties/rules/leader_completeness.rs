//! Leader Completeness: "if a log entry is committed in a given term, then that entry will be present in the logs of
//! the leaders for all higher-numbered terms" (Raft, Figure 3 and §5.4). Viewstamped Replication calls it the condition
//! that view changes must meet (VR Revisited, §8.1): Acknowledged write not lost.
//!
//! An entry counts as committed in the term of the first node that knows it to be committed. That is the leader, which
//! commits first. Either event may come last: the election of a leader that lacks the entry, or the commit of an entry
//! that the leader of a later term lacks.

use crate::properties::history::{Log, LogHistory};
use crate::properties::name::Name;
use consensus_protocols::protocol::NodeId;

/// The names of the property.
pub const NAMES: &[Name] = &[Name::LeaderCompleteness, Name::AcknowledgedWriteNotLost];

/// Returns the first committed position that the leader of `epoch`, elected with `log`, lacks.
pub fn violation_by_election<'a, H: LogHistory>(history: &'a H, epoch: u64, log: H::Log<'a>) -> Option<u64> {
    log.first_missing(history.committed_before(epoch))
}

/// Returns a leader of a later epoch that lacks entries of `log`, which is now committed in `epoch`.
pub fn violation_by_commit<'a, H: LogHistory>(history: &'a H, epoch: u64, log: H::Log<'a>) -> Option<(u64, NodeId)> {
    let mut leaders = history.leaders_after(epoch);
    leaders.find(|(.., elected_with)| elected_with.first_missing(log).is_some()).map(|(epoch, node, _)| (epoch, node))
}
