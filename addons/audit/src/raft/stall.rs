//! Describes a stall in an audited message log: the cluster's last commit, and the elections, rejections and requests
//! that have repeated since. A partition can have the same effect as a bug, so the description blames no node.
//!
//! The description is a list of [`Fact`]s: sentences that can each cite an event. Killed nodes may keep printing, so
//! [`Attributions`] says for each line whether a running node (`Current`) or a killed one (`Stopped`) has printed it.

use super::coverage::unlogged_node;
use super::origin::{Attributions, Origin};
use super::segment::Segment;
use crate::class::Class;
use crate::message::Message;
use crate::{Fact, Kind, Log, NONE, pluralize};
use consensus_simulation::sorting::CompactSort;
use std::collections::{BTreeMap, BTreeSet};

/// How often elections or messages must repeat to be reported.
const MIN_ELECTIONS: usize = 3;
const MIN_MESSAGES: usize = 5;
/// The maximum number of facts about rejections, and about requests without an effect.
const MAX_FACTS_PER_KIND: usize = 2;

/// Picks the run (one execution of a cluster) to describe, and returns its first event. That is the first run whose
/// test has failed, or else the last run, unless its test has passed.
pub(super) fn run_to_describe(log: &Log, runs: &[Segment<'_>]) -> Option<usize> {
    let has_passed = |run: &Segment<'_>| log.runs[log.lines[run.events.start].run as usize].has_passed;
    let last = runs.last().filter(|run| has_passed(run).is_none());
    runs.iter().find(|run| has_passed(run) == Some(false)).or(last).map(|run| run.events.start)
}

/// How often something has happened, and its first event.
#[derive(Clone, Copy)]
struct Repeats {
    times: usize,
    first: usize,
}

/// The highest index that is committed, and the event in which that first shows.
#[derive(Clone, Copy)]
struct Commit {
    index: i64,
    event: usize,
}

/// Returns the last commit of the whole cluster, and that of each node.
fn last_commits(run: &Segment<'_>, attributions: &Attributions) -> (Option<Commit>, Vec<Option<Commit>>) {
    let log = run.log;
    let mut last: Option<Commit> = None;
    let mut by_node: Vec<Option<Commit>> = vec![None; log.nodes.len()];
    for (event, line) in run.lines().filter(|(event, _)| attributions.of(*event).origin == Origin::Current) {
        let index = match (line.kind, log.message(event)) {
            (Kind::Commit, _) => line.index(),
            (Kind::Send, Some(request)) if request.class.is_from_leader() => request.commit,
            _ => None,
        };
        let Some(index) = index else { continue };
        for highest in [&mut last, &mut by_node[usize::from(line.node)]] {
            if index > highest.map_or(0, |commit| commit.index) {
                *highest = Some(Commit { index, event });
            }
        }
    }
    (last, by_node)
}

/// Describes the stall of `run`. Returns nothing if there is none, or if the log is too incomplete to be sure.
pub(super) fn facts(run: &Segment<'_>, attributions: &Attributions) -> Vec<Fact> {
    let log = run.log;
    let (last, by_node) = last_commits(run, attributions);
    let since = last.map_or(run.events.start, |commit| commit.event);
    if hides_leaders(run) {
        return Vec::new();
    }
    let committed = last.map_or(0, |commit| commit.index);
    let mut repeated = elections(run, attributions, since, committed);
    // One follower can be stuck while the others commit.
    let has_commit_lines = run.lines().any(|(_, line)| line.kind == Kind::Commit);
    let since_by_node: Vec<usize> = if has_commit_lines {
        by_node.iter().map(|commit| commit.map_or(run.events.start, |commit| commit.event)).collect()
    } else {
        vec![since; by_node.len()]
    };
    repeated.extend(rejections(run, attributions, &since_by_node));
    repeated.extend(uncommitted(run, attributions, since, committed));

    let first_cited = repeated.iter().filter_map(|fact| fact.event).fold(since, usize::min);
    if repeated.is_empty() || !is_fully_read(run, attributions, first_cited) || !shows_commits(run, attributions, last)
    {
        return Vec::new();
    }
    let sentence = match last {
        Some(Commit { index, event }) => {
            format!("The last commit is that of index {index}, by {}.", log.name(log.lines[event].node.into()))
        }
        None => "The nodes start, and none of them commits an entry.".to_owned(),
    };
    [Fact { sentence, event: last.map(|commit| commit.event) }].into_iter().chain(repeated).collect()
}

/// Returns whether a candidate is granted a majority although the log has no leader's message. Such a log may leave out
/// AppendEntries, and so all progress.
fn hides_leaders(run: &Segment<'_>) -> bool {
    if run.log.messages.iter().any(|message| message.class.is_from_leader()) {
        return false;
    }
    let mut nodes = BTreeSet::new();
    let mut voters: BTreeMap<(u16, i64), BTreeSet<u16>> = BTreeMap::new();
    for (.., message) in run.messages().filter(|(.., message)| message.class.is_election()) {
        nodes.extend([message.from, message.to]);
        if message.class == Class::VoteReply && message.success == Some(true) {
            voters.entry((message.to, message.term)).or_default().extend([message.from, message.to]);
        }
    }
    voters.values().any(|voters| 2 * voters.len() > nodes.len())
}

/// Returns whether the audit has understood the events and the answers of all nodes from the event `since` on.
fn is_fully_read(run: &Segment<'_>, attributions: &Attributions, since: usize) -> bool {
    let log = run.log;
    let is_ordered = log.files.len() == 1 && run.is_chronological && since > run.events.start;
    // Unreadable lines are harmless only if they all certainly precede `since`.
    let has_all_lines = log.accounting.last_gap().is_none_or(|gap| is_ordered && gap.line < log.lines[since].number);
    let has_all_answers = messages_since(run, attributions, since).all(|(.., message)| !message.has_unread_answer);
    has_all_lines && has_all_answers && unlogged_node(log).is_none()
}

/// Returns whether a commit after `last` would be visible, either in `leaderCommit` or in a `commit` line.
fn shows_commits(run: &Segment<'_>, attributions: &Attributions, last: Option<Commit>) -> bool {
    let Commit { index, event: since } = last.unwrap_or(Commit { index: 0, event: run.events.start });
    let mut appends = messages_since(run, attributions, since).filter(|(.., message)| message.class == Class::Append);
    let commits = run
        .lines()
        .filter(|(event, line)| line.kind == Kind::Commit && attributions.of(*event).origin != Origin::Stopped);
    appends.all(|(.., append)| append.commit.is_some()) || commits.map(|(_, line)| line.index).max() == Some(index)
}

/// Returns the messages from the event `since` on, except those that a stopped node has printed.
fn messages_since<'a>(
    run: &Segment<'a>,
    attributions: &Attributions,
    since: usize,
) -> impl Iterator<Item = (usize, Kind, &'a Message)> {
    run.messages()
        .filter(move |(event, ..)| *event >= since && attributions.of(*event).origin != Origin::Stopped)
        .map(|(event, line, message)| (event, line.kind, message))
}

struct Election {
    first_request: usize,
    has_winner: bool,
}

/// Describes the repeated elections from the event `since` on: first those without a winner, then those with one.
fn elections(run: &Segment<'_>, attributions: &Attributions, since: usize, committed: i64) -> Vec<Fact> {
    let mut terms: BTreeMap<i64, Election> = BTreeMap::new();
    let mut granted = 0;
    let mut rejected = 0;
    for (event, _, message) in messages_since(run, attributions, since).filter(|(_, kind, _)| *kind == Kind::Send) {
        match message.class {
            Class::Vote if attributions.of(event).origin == Origin::Current => {
                terms.entry(message.term).or_insert(Election { first_request: event, has_winner: false });
            }
            Class::VoteReply if message.success == Some(true) => granted += 1,
            Class::VoteReply => rejected += 1,
            class if class.is_from_leader() => {
                if let Some(election) = terms.get_mut(&message.term) {
                    election.has_winner = true;
                }
            }
            _ => {}
        }
    }

    // New leaders are no sign of a stall if there is nothing to commit.
    let has_failed = run.log.runs[run.log.lines[run.events.start].run as usize].has_passed == Some(false);
    let has_uncommitted_entry = messages_since(run, attributions, since)
        .any(|(.., message)| message.last_entry().is_some_and(|last| last.index > committed && last.term > 0));

    let mut facts = Vec::new();
    for has_winner in [false, true] {
        let selected: Vec<_> = terms.iter().filter(|(_, election)| election.has_winner == has_winner).collect();
        if selected.len() < MIN_ELECTIONS || (has_winner && !has_failed && !has_uncommitted_entry) {
            continue;
        }
        let (first, first_election) = selected[0];
        let (last, _) = selected[selected.len() - 1];
        let [first, last] = [first, last].map(|term| term - run.log.conventions.term_shift);
        let elections = format!("After that, {} elections in the terms {first} to {last}", selected.len());
        let sentence = if has_winner {
            format!("{elections} have a winner.")
        } else {
            format!(
                "{elections} have no winner. The nodes grant {} and refuse {rejected}.",
                pluralize(granted, "vote", "votes")
            )
        };
        facts.push(Fact { sentence, event: Some(first_election.first_request) });
    }
    facts
}

/// Describes the most frequent rejections of AppendEntries. `since` has the event from which to count for each node.
fn rejections(run: &Segment<'_>, attributions: &Attributions, since: &[usize]) -> Vec<Fact> {
    let log = run.log;
    // The latest request for each `(follower, leader, RPC ID)`.
    let mut requests: BTreeMap<(u16, u16, u32), &Message> = BTreeMap::new();
    // The rejections for each `(follower, leader)`, by `prevLogIndex`.
    let mut links: BTreeMap<(u16, u16), BTreeMap<Option<i64>, Repeats>> = BTreeMap::new();
    for (event, kind, message) in messages_since(run, attributions, run.events.start) {
        let call = log.lines[event].call;
        let link = (message.from, message.to);
        match (kind, message.class) {
            (Kind::Receive, Class::Append) => _ = requests.insert((message.to, message.from, call), message),
            (Kind::Send, Class::AppendReply) => {
                let key = (message.from, message.to, call);
                let request = if call == NONE { requests.get(&key).copied() } else { requests.remove(&key) };
                match message.success {
                    Some(false) if event >= since[usize::from(message.from)] => {
                        let of_index = links.entry(link).or_default().entry(request.and_then(|request| request.index));
                        of_index.or_insert(Repeats { times: 0, first: event }).times += 1;
                    }
                    // The node has caught up.
                    Some(true) if request.is_some_and(|request| request.entries > Some(0)) => _ = links.remove(&link),
                    _ => {}
                }
            }
            _ => {}
        }
    }
    let facts = links.iter().filter_map(|(&(from, to), by_index)| describe_rejections(log, from, to, by_index));
    most_frequent(facts.collect())
}

/// Returns the number of rejections that `from` has sent to `to` and their description, if there are enough of them.
fn describe_rejections(
    log: &Log,
    from: u16,
    to: u16,
    by_index: &BTreeMap<Option<i64>, Repeats>,
) -> Option<(usize, Fact)> {
    let all: usize = by_index.values().map(|repeats| repeats.times).sum();
    let (index, commonest) = by_index.iter().max_by_key(|(_, repeats)| repeats.times)?;
    let follower = log.name(from.into());
    let leader = log.name(to.into());

    // A leader that decrements `nextIndex` by one tries mostly adjacent indices, and no single index dominates.
    let indices: Vec<_> = by_index.keys().flatten().collect();
    let adjacent_pairs = indices.windows(2).filter(|pair| pair[1] - pair[0] == 1).count();
    let backs_up_one_by_one =
        adjacent_pairs >= MIN_MESSAGES && 2 * adjacent_pairs > indices.len() && 2 * commonest.times < all;
    let detail = match index {
        _ if backs_up_one_by_one => {
            let number = indices.len();
            let lowest = indices[0];
            let highest = indices[indices.len() - 1];
            format!(", with {number} previous indices from {lowest} to {highest}, mostly one entry apart")
        }
        Some(index) if commonest.times == all => format!(", always with the previous index {index}"),
        Some(index) if commonest.times > 1 => {
            format!(", {} times with the previous index {index}", commonest.times)
        }
        _ => String::new(),
    };
    let sentence =
        format!("Since its own last commit, {follower} refuses an AppendEntries of {leader} {all} times{detail}.");
    (all >= MIN_MESSAGES).then_some((all, Fact { sentence, event: Some(commonest.first) }))
}

/// The requests of one leader, the last index in them, and the replies that it receives.
struct Attempts {
    requests: Repeats,
    last: i64,
    accepted: usize,
    rejected: usize,
    acceptors: BTreeSet<u16>,
}

/// Describes the leaders that keep sending entries beyond `committed` without committing them.
fn uncommitted(run: &Segment<'_>, attributions: &Attributions, since: usize, committed: i64) -> Vec<Fact> {
    // A leader that announces a later commit makes progress, even if the log does not prove who printed that line.
    let announcements =
        messages_since(run, attributions, since).filter(|(.., message)| message.commit > Some(committed));
    let progressing: BTreeSet<(u16, i64)> = announcements.map(|(.., message)| (message.from, message.term)).collect();
    let mut leaders: BTreeMap<u16, Attempts> = BTreeMap::new();
    for (event, kind, message) in messages_since(run, attributions, since) {
        let is_ahead = message.last_entry().is_some_and(|last| last.index > committed && last.term > 0);
        if kind == Kind::Send && is_ahead && !progressing.contains(&(message.from, message.term)) {
            let requests = Repeats { times: 0, first: event };
            let new = Attempts { requests, acceptors: BTreeSet::new(), last: 0, accepted: 0, rejected: 0 };
            let attempts = leaders.entry(message.from).or_insert(new);
            attempts.requests.times += 1;
            attempts.last = attempts.last.max(message.last_entry().map_or(0, |last| last.index));
        } else if kind == Kind::Receive
            && message.class == Class::AppendReply
            && let Some(attempts) = leaders.get_mut(&message.to)
        {
            if message.success == Some(true) {
                attempts.accepted += 1;
                attempts.acceptors.insert(message.from);
            } else {
                attempts.rejected += 1;
            }
        }
    }

    let logs_replies =
        run.messages().any(|(_, line, message)| line.kind == Kind::Receive && message.class == Class::AppendReply);
    // Require `MIN_MESSAGES` requests per follower, on average.
    let min_requests = MIN_MESSAGES * run.log.nodes.len().saturating_sub(1).max(1);
    let mut facts = Vec::new();
    for (leader, attempts) in leaders {
        if attempts.requests.times >= min_requests {
            facts.push((attempts.requests.times, describe_attempts(run, leader, attempts, logs_replies)));
        }
    }
    most_frequent(facts)
}

fn describe_attempts(run: &Segment<'_>, leader: u16, attempts: Attempts, logs_replies: bool) -> Fact {
    let Attempts { requests, last, accepted, rejected, acceptors } = attempts;
    let replies = if logs_replies {
        format!(
            "receives {} and {}",
            pluralize(accepted, "acceptance", "acceptances"),
            pluralize(rejected, "refusal", "refusals")
        )
    } else {
        "no receipt of a reply is logged".to_owned()
    };
    let mut sentence = format!(
        "After that, {} sends {} AppendEntries for a log that reaches index {last}, and {replies}.",
        run.log.name(leader.into()),
        requests.times,
    );
    if !acceptors.is_empty() {
        let names: Vec<_> = acceptors.into_iter().map(|node| run.log.name(node.into())).collect();
        let subject = if accepted == 1 { "The acceptance comes" } else { "The acceptances come" };
        sentence += &format!(" {subject} from {}.", names.join(" and "));
    }
    Fact { sentence, event: Some(requests.first) }
}

fn most_frequent(mut facts: Vec<(usize, Fact)>) -> Vec<Fact> {
    facts.compact_sort_by_key(|(times, _)| std::cmp::Reverse(*times));
    facts.into_iter().take(MAX_FACTS_PER_KIND).map(|(_, fact)| fact).collect()
}
