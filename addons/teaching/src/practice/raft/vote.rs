//! Generates the practice question of whether a Raft node grants its vote.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer. A deliberately broken *variant* of the protocol may supply a typical wrong answer.

use super::{generate, grants_vote, last_term_and_index, single_node_position};
use crate::practice::Kind;
use crate::practice::moment::{MAX_ENTRIES, Moment, log_entries};
use crate::practice::question::{Posed, Question, Row, Table, labels, yes_or_no};
use crate::topics;
use consensus_protocols::protocol::Protocol;
use consensus_protocols::protocols::raft::{Raft, RaftMessage};

pub(crate) const VOTE: Kind = Kind {
    id: "raft-vote",
    topic: topics::ELECTIONS.title,
    title: "Grant the vote?",
    about: "A candidate requests your vote.",
    generate: |random| generate(random, &VOTE_CASES, &["RequestVote"], vote_question),
};

/// The situation of a node that receives RequestVote.
#[derive(Clone, Copy, PartialEq)]
enum VoteCase {
    /// Rejected: the request has a stale term.
    OldTerm,
    /// Rejected: the node has voted for another candidate in this term.
    AlreadyVoted,
    /// Rejected: the candidate's log is longer, but ends in an earlier term.
    LongerButOlder,
    /// Rejected: both logs end in the same term, and the candidate's is shorter.
    Shorter,
    /// Granted: the candidate's log is shorter, but ends in a later term.
    ShorterButNewer,
    /// Granted: the node's vote for another candidate was in an earlier term.
    VotedInEarlierTerm,
}

/// The cases to pick from. Repeating a case makes it more likely.
const VOTE_CASES: [VoteCase; 10] = {
    use VoteCase::*;
    [
        OldTerm,
        AlreadyVoted,
        LongerButOlder,
        LongerButOlder,
        Shorter,
        ShorterButNewer,
        ShorterButNewer,
        ShorterButNewer,
        VotedInEarlierTerm,
        VotedInEarlierTerm,
    ]
};

/// Asks whether the receiver of a RequestVote grants its vote.
fn vote_question(moment: &Moment<'_, Raft>, wanted: VoteCase) -> Option<Posed> {
    let RaftMessage::RequestVote { term, last_log_index, last_log_term, .. } = *moment.message else { return None };
    let Moment { from, to, .. } = *moment;
    let disk = moment.receiver_disk_if_synced()?;
    let entries = log_entries(moment.state(to));
    let (voter_last_term, voter_last_index) = last_term_and_index(&entries);
    let last_log_term = u64::from(last_log_term);
    let last_log_index = u64::from(last_log_index);
    let current_term = disk.current_term;
    let other_candidate = disk.voted_for.filter(|voted| *voted != from);

    // Raft compares logs by their last term, and then by their length (section 5.4.1 of the paper).
    let candidate_is_up_to_date = (last_log_term, last_log_index) >= (voter_last_term, voter_last_index);
    // Skip requests with several reasons for rejection, so that a single rule decides the answer.
    let case = if candidate_is_up_to_date {
        if term < current_term {
            VoteCase::OldTerm
        } else if term == current_term && other_candidate.is_some() {
            VoteCase::AlreadyVoted
        } else if last_log_index < voter_last_index {
            VoteCase::ShorterButNewer
        } else if other_candidate.is_some() {
            VoteCase::VotedInEarlierTerm
        } else {
            return None;
        }
    } else if term > current_term && last_log_term == voter_last_term {
        VoteCase::Shorter
    } else if term > current_term && last_log_index > voter_last_index {
        VoteCase::LongerButOlder
    } else {
        return None;
    };
    if case != wanted || !(1..=MAX_ENTRIES).contains(&entries.len()) {
        return None;
    }

    let why = match case {
        VoteCase::OldTerm => {
            format!(
                "The request is for term {term}, and {to} is already in term {current_term}. The logs do not matter."
            )
        }
        VoteCase::AlreadyVoted => {
            format!(
                "{to} has already voted for {} in term {term}. A node votes at most once in a term.",
                other_candidate?
            )
        }
        VoteCase::LongerButOlder => format!(
            "The candidate’s log is longer, but it ends in term {last_log_term}, and {to}’s ends in term \
             {voter_last_term}. The last term counts first, so {to}’s log is more up to date."
        ),
        VoteCase::Shorter => format!(
            "Both logs end in term {voter_last_term}, so the length counts: the candidate’s ends at index \
             {last_log_index}, and {to}’s at index {voter_last_index}."
        ),
        VoteCase::ShorterButNewer => format!(
            "The candidate’s log is shorter, but it ends in term {last_log_term}, and {to}’s ends in term \
             {voter_last_term}. The last term counts first. {to} has given no other vote in term {term}."
        ),
        VoteCase::VotedInEarlierTerm => format!(
            "The vote for {} belongs to term {current_term}, so {to} is free to vote in term {term}. The candidate’s \
             log is at least as up to date as its own.",
            other_candidate?
        ),
    };

    let voted = disk.voted_for.map_or("none".to_owned(), |node| node.to_string());
    let voter =
        Row::new(to, moment.cells(0, &entries, "term")).fact("currentTerm", current_term).fact("votedFor", voted);
    let request = Row::new("RequestVote", [])
        .fact("candidate", from)
        .fact("term", term)
        .fact("lastLogIndex", last_log_index)
        .fact("lastLogTerm", last_log_term);
    let question = Question {
        ask: format!("Does {to} grant its vote?"),
        given: format!("You are the Raft node {to}, with this log. The candidate {from} requests your vote."),
        table: Table::numbered("index", 1, vec![voter, request]),
        choices: labels(["It grants the vote", "It refuses"]),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Raft::INFO.variants, &["vote-ignores-log"], |variant| {
        yes_or_no(grants_vote(&moment.handle_arrival(variant).sent))
    });
    Some(question.with_position(single_node_position(to, &entries, current_term)))
}
