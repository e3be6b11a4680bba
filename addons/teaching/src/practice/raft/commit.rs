//! Generates the practice question of how far a Raft leader advances its commitIndex.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer. A deliberately broken *variant* of the protocol may supply a typical wrong answer.
//! The engine's generic name for a term is `epoch`.

use super::generate;
use crate::practice::moment::{MAX_ENTRIES, Moment, log_entries};
use crate::practice::question::{Posed, Question, Row, Table, labels};
use crate::practice::run::{NODES, QUORUM};
use crate::practice::{Kind, positions};
use crate::topics;
use consensus_position::{Leader, Position};
use consensus_protocols::protocol::{Inspect, LogEntry, NodeId, Protocol};
use consensus_protocols::protocols::raft::{Raft, RaftMessage};
use consensus_simulation::sorting::CompactSort;

pub(crate) const COMMIT: Kind = Kind {
    id: "raft-commit",
    topic: topics::COMMITTING.title,
    title: "Which entries are committed?",
    about: "You are the leader, and a follower acknowledges.",
    generate: |random| generate(random, &COMMIT_CASES, &["AppendEntriesResponse"], commit_question),
};

/// The situation of a leader that receives an acknowledgement.
#[derive(Clone, Copy, PartialEq)]
enum CommitCase {
    /// A majority has only entries of earlier terms.
    OlderTerm,
    /// An entry of the leader's term commits earlier ones with it.
    CommitsEarlierTerms,
    /// The last entry is not on a majority yet.
    NotAll,
}

const COMMIT_CASES: [CommitCase; 3] = [CommitCase::OlderTerm, CommitCase::CommitsEarlierTerms, CommitCase::NotAll];

/// Asks for the leader's commitIndex after a follower has acknowledged entries.
fn commit_question(moment: &Moment<'_, Raft>, wanted: CommitCase) -> Option<Posed> {
    let RaftMessage::AppendEntriesResponse { success: true, .. } = moment.message else { return None };
    let Moment { from, to, .. } = *moment;
    let before = moment.world.cluster().summary(to)?;
    let entries = log_entries(moment.state(to));
    let term = before.epoch;
    let commit_index = before.committed as usize;
    let followers = followers_after_arrival(moment)?;
    let majority_index = highest_index_on_majority(&followers);
    if majority_index <= commit_index || !(2..=MAX_ENTRIES).contains(&entries.len()) {
        return None;
    }

    // Log indexes start at 1.
    let majority_entry = entries[majority_index - 1];
    let first_uncommitted = entries[commit_index];
    let case = if majority_entry.epoch != term {
        CommitCase::OlderTerm
    } else if first_uncommitted.epoch < term {
        CommitCase::CommitsEarlierTerms
    } else if commit_index > 0 && majority_index < entries.len() {
        CommitCase::NotAll
    } else {
        return None;
    };
    if case != wanted {
        return None;
    }

    let majority = format!("A majority, with {to} itself, has the log up to index {majority_index}.");
    let why = match case {
        CommitCase::OlderTerm => format!(
            "{majority} But that entry is from term {}. A leader counts copies only for entries of its own term, \
             because a later leader could still replace an older one. So commitIndex stays {commit_index}.",
            majority_entry.epoch
        ),
        CommitCase::CommitsEarlierTerms => format!(
            "{majority} That entry is from the leader’s own term, so it is committed, and with it all entries before \
             it, whatever their terms."
        ),
        CommitCase::NotAll => format!(
            "{majority} That entry is from the leader’s own term, so it is committed. Index {} is not on a majority \
             yet, as far as {to} knows.",
            majority_index + 1
        ),
    };

    let row = |name, count: usize| Row::new(name, moment.cells(0, &entries[..count], "term"));
    let leader = row(to, entries.len()).fact("currentTerm", term).fact("commitIndex", commit_index);
    let mut rows = vec![leader];
    for follower in &followers {
        rows.push(row(follower.node, follower.match_index).fact("matchIndex", follower.match_index));
    }
    let question = Question {
        ask: format!("What is {to}’s commitIndex now?"),
        given: format!(
            "You are {to}, the Raft leader of five nodes. {from} has just acknowledged entries. The rows show how \
             much of your log you know each follower to have, and your commitIndex so far."
        ),
        table: Table::numbered("index", 1, rows),
        choices: labels(0..=entries.len()),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Raft::INFO.variants, &["commit-older-term"], |variant| {
        let reaction = moment.handle_arrival(variant);
        vec![reaction.state.summary(&reaction.config).committed as usize]
    });
    Some(question.with_position(logs_known_to_leader(to, term, &entries, &followers)))
}

struct Follower {
    node: NodeId,
    match_index: usize,
}

/// Returns each follower's matchIndex after the arriving message, or `None` if its receiver is not the leader.
fn followers_after_arrival(moment: &Moment<'_, Raft>) -> Option<Vec<Follower>> {
    let leader = moment.handle_arrival("correct").state;
    let mut followers = Vec::new();
    for node in NodeId::all(NODES.into()).filter(|node| *node != moment.to) {
        followers.push(Follower { node, match_index: leader.match_index(node)? as usize });
    }
    Some(followers)
}

fn highest_index_on_majority(followers: &[Follower]) -> usize {
    let mut indexes: Vec<usize> = followers.iter().map(|follower| follower.match_index).collect();
    indexes.compact_sort();
    // The leader counts towards the majority too.
    let followers_needed = QUORUM - 1;
    indexes[indexes.len() - followers_needed]
}

/// Returns the cluster state to draw: the leader's `log`, and the prefix that each follower is known to have.
fn logs_known_to_leader(leader: NodeId, term: u64, log: &[LogEntry], followers: &[Follower]) -> Option<Position> {
    let known_log = |node: NodeId| match followers.iter().find(|follower| follower.node == node) {
        // A matchIndex of 0 says nothing about a log.
        Some(Follower { match_index: 0, .. }) => None,
        Some(follower) => Some(&log[..follower.match_index]),
        None => Some(log),
    };
    let mut logs = positions::logs(NodeId::all(NODES.into()).map(known_log))?;
    logs.leader = Some(Leader { node: leader.index(), term: Some(positions::term(term)?) });
    Some(Position::Raft(logs))
}
