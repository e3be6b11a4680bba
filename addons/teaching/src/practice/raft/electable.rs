//! Generates the practice question of which Raft nodes can win the next election.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer. A deliberately broken *variant* of the protocol may supply a typical wrong answer.

use super::{generate, grants_vote, last_term_and_index};
use crate::practice::moment::{MAX_ENTRIES, Moment, log_entries};
use crate::practice::question::{Posed, Question, Row, Table, indexes_where, labels, sorted_unique};
use crate::practice::run::{NODES, QUORUM};
use crate::practice::{Kind, positions};
use crate::topics;
use consensus_position::Position;
use consensus_protocols::protocol::{LogEntry, NodeId, Protocol};
use consensus_protocols::protocols::raft::{Raft, RaftMessage};
use consensus_simulation::english;

pub(crate) const ELECTABLE: Kind = Kind {
    id: "raft-electable",
    topic: topics::ELECTIONS.title,
    title: "Who can still be elected?",
    about: "Five logs, and one node is down.",
    generate: |random| generate(random, &LONGER_LOG_LOSES, &["RequestVote"], electable_question),
};

/// The cases to pick from: in two of three questions, a longer log loses to a shorter log.
const LONGER_LOG_LOSES: [bool; 3] = [true, true, false];
/// The live nodes must have at least this many different logs, or the question is too easy.
const MIN_DISTINCT_LOGS: usize = 3;

/// Asks which nodes could win an election if the latest leader crashed. `want_longer_loser` says whether some node
/// that cannot win should have a longer log than one that can.
fn electable_question(moment: &Moment<'_, Raft>, want_longer_loser: bool) -> Option<Posed> {
    let crashed = moment.world.leaderships().last()?.node;
    let logs: Vec<Vec<LogEntry>> = NodeId::all(NODES.into()).map(|node| log_entries(moment.state(node))).collect();
    let live: Vec<NodeId> = NodeId::all(NODES.into()).filter(|node| *node != crashed).collect();
    let log_ends = live.iter().map(|node| last_term_and_index(&logs[node.index()]));
    let has_varied_logs = sorted_unique(log_ends).len() >= MIN_DISTINCT_LOGS;
    if !has_varied_logs || logs.iter().any(|log| log.len() > MAX_ENTRIES) {
        return None;
    }

    let (winners, losers): (Vec<NodeId>, Vec<NodeId>) =
        live.iter().partition(|node| voters_for(node, &live, moment, "correct").len() >= QUORUM);
    let log_length = |node: &NodeId| logs[node.index()].len();
    let has_longer_loser =
        losers.iter().any(|loser| winners.iter().any(|winner| log_length(loser) > log_length(winner)));
    if has_longer_loser != want_longer_loser {
        return None;
    }

    let row = |node: NodeId| {
        let row = Row::new(node, moment.cells(0, &logs[node.index()], "term"));
        if node == crashed { row.fact("status", "down") } else { row }
    };
    let describe_votes = |node: &NodeId| match &voters_for(node, &live, moment, "correct")[..] {
        [_] => format!("{node} gets only its own."),
        voters => format!("{node} can get those of {}.", english::and(voters)),
    };
    let question = Question {
        ask: "Who can still be elected?".to_owned(),
        given: format!(
            "These are the logs of five Raft nodes. Suppose that {crashed} crashes and stays down, and that a \
             candidate starts a term higher than all others. Which nodes could win that election?"
        ),
        table: Table::numbered("index", 1, NodeId::all(logs.len()).map(row).collect()),
        choices: labels(&live),
        several: true,
        why: format!(
            "A node votes for a log that ends in a later term than its own, or in the same term and is at least as \
             long. A candidate needs three votes. {}",
            live.iter().map(describe_votes).collect::<Vec<_>>().join(" ")
        ),
        ..Question::default()
    };
    let question = question.with_answers(Raft::INFO.variants, &["vote-ignores-log"], |variant| {
        indexes_where(&live, |node| voters_for(node, &live, moment, variant).len() >= QUORUM)
    });
    let position = positions::logs(logs.iter().map(|log| Some(&log[..]))).map(|mut logs| {
        logs.nodes[crashed.index()].down = true;
        Position::Raft(logs)
    });
    Some(question.with_position(position))
}

/// Returns the `live` nodes that would vote for `candidate` in a new, highest term, including the candidate itself.
fn voters_for(candidate: &NodeId, live: &[NodeId], moment: &Moment<'_, Raft>, variant: &str) -> Vec<NodeId> {
    let (last_log_term, last_log_index) = last_term_and_index(&log_entries(moment.state(*candidate)));
    let request = RaftMessage::RequestVote {
        term: u32::MAX,
        candidate_id: *candidate,
        last_log_index: last_log_index as u32,
        last_log_term: last_log_term as u32,
    };
    let replies_of = |voter: NodeId| moment.handle(variant, moment.state(voter), [(*candidate, request.clone())]).sent;
    live.iter().copied().filter(|voter| voter == candidate || grants_vote(&replies_of(*voter))).collect()
}
