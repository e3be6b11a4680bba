//! Generates practice questions about Raft: granting a vote, handling AppendEntries, advancing commitIndex, and which
//! nodes can be elected.
//!
//! Each `*_question` function inspects a run just before a message arrives, and returns `None` unless the wanted case
//! applies. The answer comes from running Raft's real handler. Each question comes with a *position*: the logs in a
//! form that the playground can draw and analyse. The engine's generic name for a term is `epoch`.

use super::moment::{MAX_ENTRIES, Moment, log_entries};
use super::question::{Posed, Question, Row, Table, indexes_where, labels, sorted_unique};
use super::run::{self, NODES, QUORUM, Run};
use super::{Kind, find_question, positions};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::protocol::{Inspect, LogEntry, NodeId, Protocol};
use consensus_engine::protocols::raft::{Raft, RaftMessage};
use consensus_engine::simulation::Random;
use consensus_position::internal::{Leader, Logs, Position};
use serde_json::json;
use std::cmp::Ordering::{Equal, Greater, Less};

pub const VOTE: Kind = Kind {
    id: "raft-vote",
    topic: topics::ELECTIONS.title,
    title: "Grant the vote?",
    about: "A candidate requests your vote.",
    generate: |random| generate(random, &VOTE_CASES, &["RequestVote"], vote_question),
};

pub const APPEND: Kind = Kind {
    id: "raft-append",
    topic: topics::COMMITTING.title,
    title: "Append the entries?",
    about: "You are a follower, and AppendEntries arrives.",
    generate: |random| generate(random, &APPEND_CASES, &["AppendEntries"], append_question),
};

pub const COMMIT: Kind = Kind {
    id: "raft-commit",
    topic: topics::COMMITTING.title,
    title: "Which entries are committed?",
    about: "You are the leader, and a follower acknowledges.",
    generate: |random| generate(random, &COMMIT_CASES, &["AppendEntriesResponse"], commit_question),
};

pub const ELECTABLE: Kind = Kind {
    id: "raft-electable",
    topic: topics::ELECTIONS.title,
    title: "Who can still be elected?",
    about: "Five logs, and one node is down.",
    // In two of three questions, a longer log loses to a shorter one.
    generate: |random| generate(random, &[true, true, false], &["RequestVote"], electable_question),
};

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
    let disk = moment.disk()?;
    let entries = log_entries(moment.state(to));
    let (own_term, own_index) = last_term_and_index(&entries);
    let last_log_term = u64::from(last_log_term);
    let last_log_index = u64::from(last_log_index);
    let current_term = disk.current_term;
    let other_candidate = disk.voted_for.filter(|voted| *voted != from);
    let case = match (last_log_term, last_log_index).cmp(&(own_term, own_index)) {
        Equal | Greater if term < current_term => VoteCase::OldTerm,
        Equal | Greater if term == current_term && other_candidate.is_some() => VoteCase::AlreadyVoted,
        Equal | Greater if last_log_index < own_index => VoteCase::ShorterButNewer,
        Equal | Greater if other_candidate.is_some() => VoteCase::VotedInEarlierTerm,
        Less if term > current_term && last_log_term == own_term => VoteCase::Shorter,
        Less if term > current_term && last_log_index > own_index => VoteCase::LongerButOlder,
        _ => return None,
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
            "The candidate’s log is longer, but it ends in term {last_log_term}, and {to}’s ends in term {own_term}. \
             The last term counts first, so {to}’s log is more up to date."
        ),
        VoteCase::Shorter => format!(
            "Both logs end in term {own_term}, so the length counts: the candidate’s ends at index {last_log_index}, \
             and {to}’s at index {own_index}."
        ),
        VoteCase::ShorterButNewer => format!(
            "The candidate’s log is shorter, but it ends in term {last_log_term}, and {to}’s ends in term {own_term}. \
             The last term counts first. {to} has given no other vote in term {term}."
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
        vec![usize::from(!grants_vote(&moment.react(variant).sent))]
    });
    Some(question.with_position(single_node_position(to, &entries, current_term)))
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

/// The situation of a node that receives AppendEntries.
#[derive(Clone, Copy, PartialEq)]
enum AppendCase {
    /// Rejected: the request has a stale term.
    OldTerm,
    /// Rejected: the log has no entry at prevLogIndex.
    PreviousMissing,
    /// Rejected: the entry at prevLogIndex has a different term.
    PreviousMismatch,
    /// Accepted: the log already has all the entries, and more after them.
    NothingNew,
    /// Accepted: entries are appended.
    Extends,
    /// Accepted: conflicting entries are replaced.
    Conflicts,
}

/// The choices of [`append_question`], in the order in which it lists them.
enum AppendChoice {
    Rejects,
    KeepsLog,
    Appends,
    Truncates,
}

const APPEND_CASES: [AppendCase; 9] = {
    use AppendCase::*;
    [OldTerm, PreviousMissing, PreviousMismatch, NothingNew, NothingNew, NothingNew, Extends, Conflicts, Conflicts]
};

/// Asks what the receiver of an AppendEntries does with its log.
fn append_question(moment: &Moment<'_, Raft>, wanted: AppendCase) -> Option<Posed> {
    let RaftMessage::AppendEntries { term, prev_log_index, prev_log_term, ref entries, .. } = *moment.message else {
        return None;
    };
    let Moment { from, to, .. } = *moment;
    let current_term = moment.disk()?.current_term;
    let own_log = log_entries(moment.state(to));
    let prev_index = prev_log_index as usize;
    let sent_entries: Vec<_> =
        entries.iter().map(|entry| LogEntry { epoch: entry.term.into(), command: entry.command }).collect();
    let last_sent_index = prev_index + sent_entries.len();
    if prev_index == 0 || own_log.len() < 2 || own_log.len().max(last_sent_index) > MAX_ENTRIES {
        return None;
    }
    let mut overlap = own_log.iter().skip(prev_index).zip(&sent_entries);
    let conflict_index = overlap.position(|(own, sent)| own.epoch != sent.epoch).map(|offset| prev_index + offset + 1);
    let case = if term < current_term {
        AppendCase::OldTerm
    } else if prev_index > own_log.len() {
        AppendCase::PreviousMissing
    } else if own_log[prev_index - 1].epoch != u64::from(prev_log_term) {
        AppendCase::PreviousMismatch
    } else if conflict_index.is_some() {
        AppendCase::Conflicts
    } else {
        match last_sent_index.cmp(&own_log.len()) {
            Greater => AppendCase::Extends,
            Less => AppendCase::NothingNew,
            Equal => return None,
        }
    };
    if case != wanted {
        return None;
    }

    let accepts_text = format!("{to} has an entry of term {prev_log_term} at index {prev_index}, so it accepts.");
    let why = match case {
        AppendCase::OldTerm => format!("The request is from term {term}, and {to} is already in term {current_term}."),
        AppendCase::PreviousMissing => {
            format!("{to} has no entry at index {prev_index}. The leader has to go further back.")
        }
        AppendCase::PreviousMismatch => format!(
            "{to}’s entry at index {prev_index} is from term {}, not from term {prev_log_term}. The leader has to go \
             further back.",
            own_log[prev_index - 1].epoch
        ),
        AppendCase::NothingNew => format!(
            "{accepts_text} Nothing in the request conflicts with its log, and only a conflict removes entries: the \
             request may be an old one."
        ),
        AppendCase::Extends => format!("{accepts_text} Nothing conflicts, and it appends the entries that it lacks."),
        AppendCase::Conflicts => format!(
            "{accepts_text} Its entry at index {} has another term than the leader’s, so it removes its log from there \
             on and takes the leader’s entries.",
            conflict_index?
        ),
    };

    let request = Row::new("AppendEntries", moment.cells(prev_index, &sent_entries, "term"))
        .fact("term", term)
        .fact("prevLogIndex", prev_index)
        .fact("prevLogTerm", prev_log_term);
    let follower = Row::new(to, moment.cells(0, &own_log, "term")).fact("currentTerm", current_term);
    let contents =
        if sent_entries.is_empty() { "It is a heartbeat without entries." } else { "It carries the entries shown." };
    let question = Question {
        ask: format!("What does {to} do with this request?"),
        given: format!("You are the Raft node {to}, with this log. AppendEntries arrives from {from}. {contents}"),
        table: Table::numbered("index", 1, vec![follower, request]),
        choices: labels([
            "It refuses",
            "It accepts, and its log stays as it is",
            "It accepts, and only appends",
            "It accepts, and removes entries",
        ]),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Raft::INFO.variants, &["truncate-unconditionally"], |variant| {
        let reaction = moment.react(variant);
        let accepts =
            |message: &RaftMessage| matches!(message, RaftMessage::AppendEntriesResponse { success: true, .. });
        let new_log = log_entries(&reaction.state);
        let choice = if !reaction.sent.iter().any(accepts) {
            AppendChoice::Rejects
        } else if new_log == own_log {
            AppendChoice::KeepsLog
        } else if new_log.starts_with(&own_log) {
            AppendChoice::Appends
        } else {
            AppendChoice::Truncates
        };
        vec![choice as usize]
    });
    Some(question.with_position(single_node_position(to, &own_log, current_term)))
}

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
    let after = moment.react("correct").state;
    let followers = NodeId::all(NODES.into()).filter(|node| *node != to);
    let match_indexes: Vec<_> =
        followers.map(|node| Some((node, after.match_index(node)? as usize))).collect::<Option<_>>()?;
    let mut indexes: Vec<usize> = match_indexes.iter().map(|(_, index)| *index).collect();
    indexes.sort_by(|a, b| b.cmp(a));
    // Find the highest index that a majority stores. The leader counts too, so `QUORUM - 1` followers are enough.
    let majority_index = indexes[QUORUM - 2];
    if majority_index <= commit_index || !(2..=MAX_ENTRIES).contains(&entries.len()) {
        return None;
    }
    let case = if entries[majority_index - 1].epoch != term {
        CommitCase::OlderTerm
    } else if entries[commit_index].epoch < term {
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
            entries[majority_index - 1].epoch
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
    let followers = match_indexes.iter().map(|(node, index)| row(*node, *index).fact("matchIndex", index));
    let question = Question {
        ask: format!("What is {to}’s commitIndex now?"),
        given: format!(
            "You are {to}, the Raft leader of five nodes. {from} has just acknowledged entries. The rows show how \
             much of your log you know each follower to have, and your commitIndex so far."
        ),
        table: Table::numbered("index", 1, [leader].into_iter().chain(followers).collect()),
        choices: labels(0..=entries.len()),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Raft::INFO.variants, &["commit-older-term"], |variant| {
        let reaction = moment.react(variant);
        vec![reaction.state.summary(&reaction.config).committed as usize]
    });
    // A matchIndex of 0 says nothing about a log.
    let known_log = |node: NodeId| match match_indexes.iter().find(|(follower, _)| *follower == node) {
        Some((_, 0)) => None,
        Some((_, index)) => Some(&entries[..*index]),
        None => Some(&entries[..]),
    };
    let logs = positions::logs(NodeId::all(NODES.into()).map(known_log));
    let position = logs.zip(positions::term(term)).map(|(logs, term)| {
        Position::Raft(Logs { leader: Some(Leader { node: to.index(), term: Some(term) }), ..logs })
    });
    Some(question.with_position(position))
}

/// Asks which nodes could win an election if the latest leader crashed. `want_longer_loser` says whether some node
/// that cannot win should have a longer log than one that can.
fn electable_question(moment: &Moment<'_, Raft>, want_longer_loser: bool) -> Option<Posed> {
    let crashed = moment.world.leaderships().last()?.node;
    let logs: Vec<Vec<LogEntry>> = NodeId::all(NODES.into()).map(|node| log_entries(moment.state(node))).collect();
    let live: Vec<NodeId> = NodeId::all(NODES.into()).filter(|node| *node != crashed).collect();
    let end_of = |node: &NodeId| last_term_and_index(&logs[node.index()]);
    let has_varied_logs = sorted_unique(live.iter().map(end_of)).len() >= 3;
    if !has_varied_logs || logs.iter().any(|log| log.len() > MAX_ENTRIES) {
        return None;
    }
    let voters_for = |candidate: &NodeId, variant: &str| {
        let (last_log_term, last_log_index) = end_of(candidate);
        let request = RaftMessage::RequestVote {
            term: u32::MAX,
            candidate_id: *candidate,
            last_log_index: last_log_index as u32,
            last_log_term: last_log_term as u32,
        };
        let replies_of =
            |voter: NodeId| moment.handle(variant, moment.state(voter), [(*candidate, request.clone())]).sent;
        live.iter().copied().filter(|voter| voter == candidate || grants_vote(&replies_of(*voter))).collect::<Vec<_>>()
    };
    let (winners, losers): (Vec<NodeId>, Vec<NodeId>) =
        live.iter().partition(|node| voters_for(node, "correct").len() >= QUORUM);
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
    let describe_votes = |node: &NodeId| match &voters_for(node, "correct")[..] {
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
        indexes_where(&live, |node| voters_for(node, variant).len() >= QUORUM)
    });
    let position = positions::logs(logs.iter().map(|log| Some(&log[..]))).map(|mut logs| {
        logs.nodes[crashed.index()].down = true;
        Position::Raft(logs)
    });
    Some(question.with_position(position))
}
