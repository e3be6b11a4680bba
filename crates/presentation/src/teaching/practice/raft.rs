//! Questions about Raft: votes, AppendEntries, the commit rule, and who can be elected.

use super::moment::{MOST_ENTRIES, Moment, log};
use super::question::{Posed, Question, Row, Table, choices, distinct, those};
use super::run::{self, NODES, QUORUM, Run};
use super::{Kind, drawn, search};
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
    generate: |random| ask(random, &VOTE_CASES, &["RequestVote"], vote),
};

pub const APPEND: Kind = Kind {
    id: "raft-append",
    topic: topics::COMMITTING.title,
    title: "Append the entries?",
    about: "You are a follower, and AppendEntries arrives.",
    generate: |random| ask(random, &APPEND_CASES, &["AppendEntries"], append),
};

pub const COMMIT: Kind = Kind {
    id: "raft-commit",
    topic: topics::COMMITTING.title,
    title: "Which entries are committed?",
    about: "You are the leader, and a follower acknowledges.",
    generate: |random| ask(random, &COMMIT_CASES, &["AppendEntriesResponse"], commit),
};

pub const ELECTABLE: Kind = Kind {
    id: "raft-electable",
    topic: topics::ELECTIONS.title,
    title: "Who can still be elected?",
    about: "Five logs, and one node is down.",
    generate: |random| ask(random, &[true, true, false], &["RequestVote"], electable),
};

/// Looks for a case in runs of Raft as Figure 2 of its paper has it.
fn ask<Case: Copy>(
    random: &mut Random,
    cases: &[Case],
    kinds: &'static [&'static str],
    question: fn(&Moment<'_, Raft>, Case) -> Option<Posed>,
) -> Option<Posed> {
    search(random, cases, |random, case| {
        let settings = json!({"pre_vote": false, "check_quorum": false, "no_op": false});
        let session = run::session(random, "raft", NODES, json!({"settings": settings, "network": run::network(30)}));
        Run::new(session, kinds, |moment: &Moment<'_, Raft>| question(moment, case)).unseat_leaders(random)
    })
}

/// Returns the term and the index of the last entry.
fn end(log: &[LogEntry]) -> (u64, u64) {
    (log.last().map_or(0, |entry| entry.epoch), log.len() as u64)
}

#[derive(Clone, Copy, PartialEq)]
enum Vote {
    OldTerm,
    AlreadyVoted,
    LongerButOlder,
    Shorter,
    ShorterButNewer,
    VotedInEarlierTerm,
}

const VOTE_CASES: [Vote; 10] = {
    use Vote::*;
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

fn vote(moment: &Moment<'_, Raft>, wanted: Vote) -> Option<Posed> {
    let RaftMessage::RequestVote { term, last_log_index, last_log_term, .. } = *moment.message else { return None };
    let (from, to, disk) = (moment.from, moment.to, moment.disk()?);
    let entries = log(moment.state(to));
    let ((own_term, own_index), theirs) = (end(&entries), (u64::from(last_log_term), u64::from(last_log_index)));
    let current = disk.current_term;
    let other = disk.voted_for.filter(|voted| *voted != from);
    let case = match theirs.cmp(&(own_term, own_index)) {
        Equal | Greater if term < current => Vote::OldTerm,
        Equal | Greater if term == current && other.is_some() => Vote::AlreadyVoted,
        Equal | Greater if theirs.1 < own_index => Vote::ShorterButNewer,
        Equal | Greater if other.is_some() => Vote::VotedInEarlierTerm,
        Less if term > current && theirs.0 == own_term => Vote::Shorter,
        Less if term > current && theirs.1 > own_index => Vote::LongerButOlder,
        _ => return None,
    };
    if case != wanted || !(1..=MOST_ENTRIES).contains(&entries.len()) {
        return None;
    }
    let why = match case {
        Vote::OldTerm => {
            format!("The request is for term {term}, and {to} is already in term {current}. The logs do not matter.")
        }
        Vote::AlreadyVoted => {
            format!("{to} has already voted for {} in term {term}. A node votes at most once in a term.", other?)
        }
        Vote::LongerButOlder => format!(
            "The candidate’s log is longer, but it ends in term {last_log_term}, and {to}’s ends in term {own_term}. \
             The last term counts first, so {to}’s log is more up to date."
        ),
        Vote::Shorter => format!(
            "Both logs end in term {own_term}, so the length counts: the candidate’s ends at index {last_log_index}, \
             and {to}’s at index {own_index}."
        ),
        Vote::ShorterButNewer => format!(
            "The candidate’s log is shorter, but it ends in term {last_log_term}, and {to}’s ends in term {own_term}. \
             The last term counts first. {to} has given no other vote in term {term}."
        ),
        Vote::VotedInEarlierTerm => format!(
            "The vote for {} belongs to term {current}, so {to} is free to vote in term {term}. The candidate’s log \
             is at least as up to date as its own.",
            other?
        ),
    };
    let voted = disk.voted_for.map_or("none".to_owned(), |node| node.to_string());
    let voter = Row::new(to, moment.cells(0, &entries, "term")).fact("currentTerm", current).fact("votedFor", voted);
    let request = Row::new("RequestVote", [])
        .fact("candidate", from)
        .fact("term", term)
        .fact("lastLogIndex", last_log_index)
        .fact("lastLogTerm", last_log_term);
    let question = Question {
        ask: format!("Does {to} grant its vote?"),
        given: format!("You are the Raft node {to}, with this log. The candidate {from} requests your vote."),
        table: Table::numbered("index", 1, vec![voter, request]),
        choices: choices(["It grants the vote", "It refuses"]),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.answered_by(Raft::INFO.variants, &["vote-ignores-log"], |variant| {
        vec![usize::from(!grants(&moment.react(variant).sent))]
    });
    Some(question.drawing(alone(to, &entries, current)))
}

/// Returns the position in which only the log and the current term of `node` are known.
fn alone(node: NodeId, log: &[LogEntry], term: u32) -> Option<Position> {
    let mut logs = drawn::logs(NodeId::all(NODES.into()).map(|other| (other == node).then_some(log)))?;
    logs.nodes[node.index()].term = Some(drawn::term(term.into())?);
    Some(Position::Raft(logs))
}

fn grants(sent: &[RaftMessage]) -> bool {
    sent.iter().any(|message| matches!(message, RaftMessage::RequestVoteResponse { vote_granted: true, .. }))
}

#[derive(Clone, Copy, PartialEq)]
enum Append {
    OldTerm,
    NoPrevious,
    OtherPrevious,
    NothingNew,
    Extends,
    Conflicts,
}

const APPEND_CASES: [Append; 9] = {
    use Append::*;
    [OldTerm, NoPrevious, OtherPrevious, NothingNew, NothingNew, NothingNew, Extends, Conflicts, Conflicts]
};

fn append(moment: &Moment<'_, Raft>, wanted: Append) -> Option<Posed> {
    let RaftMessage::AppendEntries { term, prev_log_index, prev_log_term, ref entries, .. } = *moment.message else {
        return None;
    };
    let (from, to, current) = (moment.from, moment.to, moment.disk()?.current_term);
    let (own, prev) = (log(moment.state(to)), prev_log_index as usize);
    let new: Vec<_> =
        entries.iter().map(|entry| LogEntry { epoch: entry.term.into(), command: entry.command }).collect();
    if prev == 0 || own.len() < 2 || own.len().max(prev + new.len()) > MOST_ENTRIES {
        return None;
    }
    let conflict = (prev..own.len()).zip(&new).find(|(at, entry)| own[*at].epoch != entry.epoch).map(|(at, _)| at);
    let case = match own.get(prev - 1) {
        _ if term < current => Append::OldTerm,
        None => Append::NoPrevious,
        Some(entry) if entry.epoch != u64::from(prev_log_term) => Append::OtherPrevious,
        _ if conflict.is_some() => Append::Conflicts,
        _ if prev + new.len() > own.len() => Append::Extends,
        _ if prev + new.len() < own.len() => Append::NothingNew,
        _ => return None,
    };
    if case != wanted {
        return None;
    }
    let matches = format!("{to} has an entry of term {prev_log_term} at index {prev}, so it accepts.");
    let why = match case {
        Append::OldTerm => format!("The request is from term {term}, and {to} is already in term {current}."),
        Append::NoPrevious => format!("{to} has no entry at index {prev}. The leader has to go further back."),
        Append::OtherPrevious => format!(
            "{to}’s entry at index {prev} is from term {}, not from term {prev_log_term}. The leader has to go \
             further back.",
            own[prev - 1].epoch
        ),
        Append::NothingNew => format!(
            "{matches} Nothing in the request conflicts with its log, and only a conflict removes entries: the \
             request may be an old one."
        ),
        Append::Extends => format!("{matches} Nothing conflicts, and it appends the entries that it lacks."),
        Append::Conflicts => format!(
            "{matches} Its entry at index {} has another term than the leader’s, so it removes its log from there \
             on and takes the leader’s entries.",
            conflict? + 1
        ),
    };
    let request = Row::new("AppendEntries", moment.cells(prev, &new, "term"))
        .fact("term", term)
        .fact("prevLogIndex", prev)
        .fact("prevLogTerm", prev_log_term);
    let follower = Row::new(to, moment.cells(0, &own, "term")).fact("currentTerm", current);
    let carries = if new.is_empty() { "It is a heartbeat without entries." } else { "It carries the entries shown." };
    let question = Question {
        ask: format!("What does {to} do with this request?"),
        given: format!("You are the Raft node {to}, with this log. AppendEntries arrives from {from}. {carries}"),
        table: Table::numbered("index", 1, vec![follower, request]),
        choices: choices([
            "It refuses",
            "It accepts, and its log stays as it is",
            "It accepts, and only appends",
            "It accepts, and removes entries",
        ]),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.answered_by(Raft::INFO.variants, &["truncate-unconditionally"], |variant| {
        let reaction = moment.react(variant);
        let accepts =
            |message: &RaftMessage| matches!(message, RaftMessage::AppendEntriesResponse { success: true, .. });
        vec![match log(&reaction.state) {
            _ if !reaction.sent.iter().any(accepts) => 0,
            after if after == own => 1,
            after if after.starts_with(&own) => 2,
            _ => 3,
        }]
    });
    Some(question.drawing(alone(to, &own, current)))
}

#[derive(Clone, Copy, PartialEq)]
enum Commit {
    /// A majority has only entries of earlier terms.
    OlderTerm,
    /// An entry of the leader's term commits earlier ones with it.
    TakesOlderAlong,
    /// The last entry is not on a majority yet.
    NotAll,
}

const COMMIT_CASES: [Commit; 3] = [Commit::OlderTerm, Commit::TakesOlderAlong, Commit::NotAll];

fn commit(moment: &Moment<'_, Raft>, wanted: Commit) -> Option<Posed> {
    let RaftMessage::AppendEntriesResponse { success: true, .. } = moment.message else { return None };
    let (from, to) = (moment.from, moment.to);
    let (before, entries) = (moment.world.cluster().summary(to)?, log(moment.state(to)));
    let (term, known) = (before.epoch, before.committed as usize);
    let after = moment.react("correct").state;
    let followers = NodeId::all(NODES.into()).filter(|node| *node != to);
    let matched: Vec<_> =
        followers.map(|node| Some((node, after.match_index(node)? as usize))).collect::<Option<_>>()?;
    let mut indexes: Vec<usize> = matched.iter().map(|(_, index)| *index).collect();
    indexes.sort_by(|a, b| b.cmp(a));
    // The leader itself is one of the majority.
    let held = indexes[QUORUM - 2];
    if held <= known || !(2..=MOST_ENTRIES).contains(&entries.len()) {
        return None;
    }
    let case = if entries[held - 1].epoch != term {
        Commit::OlderTerm
    } else if entries[known].epoch < term {
        Commit::TakesOlderAlong
    } else if known > 0 && held < entries.len() {
        Commit::NotAll
    } else {
        return None;
    };
    if case != wanted {
        return None;
    }
    let majority = format!("A majority, with {to} itself, has the log up to index {held}.");
    let why = match case {
        Commit::OlderTerm => format!(
            "{majority} But that entry is from term {}. A leader counts copies only for entries of its own term, \
             because a later leader could still replace an older one. So commitIndex stays {known}.",
            entries[held - 1].epoch
        ),
        Commit::TakesOlderAlong => format!(
            "{majority} That entry is from the leader’s own term, so it is committed, and with it all entries before \
             it, whatever their terms."
        ),
        Commit::NotAll => format!(
            "{majority} That entry is from the leader’s own term, so it is committed. Index {} is not on a majority \
             yet, as far as {to} knows.",
            held + 1
        ),
    };
    let row = |name, count: usize| Row::new(name, moment.cells(0, &entries[..count], "term"));
    let leader = row(to, entries.len()).fact("currentTerm", term).fact("commitIndex", known);
    let followers = matched.iter().map(|(node, index)| row(*node, *index).fact("matchIndex", index));
    let question = Question {
        ask: format!("What is {to}’s commitIndex now?"),
        given: format!(
            "You are {to}, the Raft leader of five nodes. {from} has just acknowledged entries. The rows show how \
             much of your log you know each follower to have, and your commitIndex so far."
        ),
        table: Table::numbered("index", 1, [leader].into_iter().chain(followers).collect()),
        choices: choices(0..=entries.len()),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.answered_by(Raft::INFO.variants, &["commit-older-term"], |variant| {
        let reaction = moment.react(variant);
        vec![reaction.state.summary(&reaction.config).committed as usize]
    });
    // A matchIndex of 0 says nothing about a log.
    let shown = |node: NodeId| match matched.iter().find(|(follower, _)| *follower == node) {
        Some((_, index)) => (*index > 0).then(|| &entries[..*index]),
        None => Some(&entries[..]),
    };
    let position = drawn::logs(NodeId::all(NODES.into()).map(shown)).zip(drawn::term(term)).map(|(logs, term)| {
        Position::Raft(Logs { leader: Some(Leader { node: to.index(), term: Some(term) }), ..logs })
    });
    Some(question.drawing(position))
}

/// `longest_loses`: whether a node that cannot win is to have a longer log than one that can.
fn electable(moment: &Moment<'_, Raft>, longest_loses: bool) -> Option<Posed> {
    let down = moment.world.leaderships().last()?.node;
    let logs: Vec<Vec<LogEntry>> = NodeId::all(NODES.into()).map(|node| log(moment.state(node))).collect();
    let up: Vec<NodeId> = NodeId::all(NODES.into()).filter(|node| *node != down).collect();
    let end_of = |node: &NodeId| end(&logs[node.index()]);
    if distinct(up.iter().map(end_of)).len() < 3 || logs.iter().any(|log| log.len() > MOST_ENTRIES) {
        return None;
    }
    let votes = |candidate: &NodeId, variant: &str| {
        let (last_log_term, last_log_index) = end_of(candidate);
        let request = RaftMessage::RequestVote {
            term: u32::MAX,
            candidate_id: *candidate,
            last_log_index: last_log_index as u32,
            last_log_term: last_log_term as u32,
        };
        let votes = |voter: NodeId| moment.handle(variant, moment.state(voter), [(*candidate, request.clone())]).sent;
        up.iter().copied().filter(|voter| voter == candidate || grants(&votes(*voter))).collect::<Vec<_>>()
    };
    let (winners, losers): (Vec<NodeId>, Vec<NodeId>) =
        up.iter().partition(|node| votes(node, "correct").len() >= QUORUM);
    let longer = losers.iter().any(|loser| winners.iter().any(|winner| end_of(loser).1 > end_of(winner).1));
    if longer != longest_loses {
        return None;
    }
    let tally = |node: &NodeId| match &votes(node, "correct")[..] {
        [_] => format!("{node} gets only its own."),
        voters => format!("{node} can get those of {}.", english::and(voters)),
    };
    let question = Question {
        ask: "Who can still be elected?".to_owned(),
        given: format!(
            "These are the logs of five Raft nodes. Suppose that {down} crashes and stays down, and that a candidate \
             starts a term higher than all others. Which nodes could win that election?"
        ),
        table: Table::numbered(
            "index",
            1,
            (NodeId::all(logs.len()).zip(&logs))
                .map(|(node, log)| Row::new(node, moment.cells(0, log, "term")))
                .enumerate()
                .map(|(number, row)| if number == down.index() { row.fact("status", "down") } else { row })
                .collect(),
        ),
        choices: choices(&up),
        several: true,
        why: format!(
            "A node votes for a log that ends in a later term than its own, or in the same term and is at least as \
             long. A candidate needs three votes. {}",
            up.iter().map(tally).collect::<Vec<_>>().join(" ")
        ),
        ..Question::default()
    };
    let question = question.answered_by(Raft::INFO.variants, &["vote-ignores-log"], |variant| {
        those(&up, |node| votes(node, variant).len() >= QUORUM)
    });
    let position = drawn::logs(logs.iter().map(|log| Some(&log[..]))).map(|mut logs| {
        logs.nodes[down.index()].down = true;
        Position::Raft(logs)
    });
    Some(question.drawing(position))
}
