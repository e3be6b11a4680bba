//! Generates practice questions about Raft: granting a vote, handling AppendEntries, advancing commitIndex, and which
//! nodes can be elected.
//!
//! Each `*_question` function inspects a run just before a message arrives, and returns `None` unless the wanted case
//! applies. The answer comes from running Raft's real handler. Each question comes with a *position*: the logs in a
//! form that the playground can draw and analyse. The engine's generic name for a term is `epoch`.

mod append;
mod commit;
mod electable;
mod vote;

pub(super) use append::APPEND;
pub(super) use commit::COMMIT;
pub(crate) use electable::ELECTABLE;
pub(crate) use vote::VOTE;

use super::moment::Moment;
use super::question::Posed;
use super::run::{self, NODES, Run};
use super::{find_question, positions};
use consensus_position::Position;
use consensus_protocols::protocol::{LogEntry, NodeId};
use consensus_protocols::protocols::raft::{Raft, RaftMessage};
use consensus_simulation::simulation::Random;
use serde_json::json;

/// Picks one of `cases`, and simulates leader changes until `question_at` accepts an arrival of one of `message_kinds`.
/// Extensions are turned off, so that the nodes follow Figure 2 of the Raft paper.
fn generate<Case: Copy>(
    random: &mut Random,
    cases: &[Case],
    message_kinds: &'static [&'static str],
    question_at: fn(&Moment<'_, Raft>, Case) -> Option<Posed>,
) -> Option<Posed> {
    find_question(random, cases, |random, case| {
        let settings = json!({"pre_vote": false, "check_quorum": false, "no_op": false});
        let session = run::session(random, "raft", NODES, json!({"settings": settings, "network": run::network(30)}));
        Run::new(session, message_kinds, |moment: &Moment<'_, Raft>| question_at(moment, case))
            .force_leader_changes(random)
    })
}

/// Returns the term and the index of the last entry.
fn last_term_and_index(log: &[LogEntry]) -> (u64, u64) {
    (log.last().map_or(0, |entry| entry.epoch), log.len() as u64)
}

/// Returns the position in which only the log and the current term of `node` are known.
fn single_node_position(node: NodeId, log: &[LogEntry], term: u32) -> Option<Position> {
    let mut logs = positions::logs(NodeId::all(NODES.into()).map(|other| (other == node).then_some(log)))?;
    logs.nodes[node.index()].term = Some(positions::term(term.into())?);
    Some(Position::Raft(logs))
}

fn grants_vote(sent: &[RaftMessage]) -> bool {
    sent.iter().any(|message| matches!(message, RaftMessage::RequestVoteResponse { vote_granted: true, .. }))
}
