//! Describes a run whose commits stop: the last commit, and what has repeated since. A partition has the same effect as a
//! mistake, so these facts blame no node.

use super::coverage::unlogged_node;
use super::origin::{Marks, Origin};
use super::stretch::Stretch;
use crate::class::Class;
use crate::message::Message;
use crate::{Fact, Kind, Log, NONE, count};
use std::collections::{BTreeMap, BTreeSet};

/// How often something must repeat to be a fact.
const LEAST_ELECTIONS: usize = 3;
const LEAST_MESSAGES: usize = 5;
/// The maximum number of facts about refusals, and about requests without an effect.
const MOST_OF_A_KIND: usize = 2;

/// Returns the first event of the first run whose test has failed, or else of the last run unless its test has passed.
pub(super) fn run_to_describe(log: &Log, runs: &[Stretch<'_>]) -> Option<usize> {
    let has_passed = |run: &Stretch<'_>| log.runs[log.lines[run.events.start].run as usize].has_passed;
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
type Commit = Option<(i64, usize)>;

pub(super) fn facts(run: &Stretch<'_>, marks: &Marks) -> Vec<Fact> {
    let log = run.log;
    let (mut last, mut of_nodes): (Commit, Vec<Commit>) = (None, vec![None; log.nodes.len()]);
    for (event, line) in run.lines().filter(|(event, _)| marks.of(*event).origin == Origin::Own) {
        let told = log.message(event).filter(|own| line.kind == Kind::Send && own.class.is_from_leader());
        let index = if line.kind == Kind::Commit { line.index() } else { told.and_then(|request| request.commit) };
        for commit in [&mut last, &mut of_nodes[usize::from(line.node)]] {
            if let Some(index) = index.filter(|index| *index > commit.map_or(0, |(highest, _)| highest)) {
                *commit = Some((index, event));
            }
        }
    }
    let since = last.map_or(run.events.start, |(_, event)| event);
    let mut repeated = elections(run, marks, since);
    // One follower can be stuck while the others commit.
    let has_lines = run.lines().any(|(_, line)| line.kind == Kind::Commit);
    let own_since = |node: u16| match of_nodes[usize::from(node)] {
        _ if !has_lines => since,
        commit => commit.map_or(run.events.start, |(_, event)| event),
    };
    repeated.extend(refusals(run, marks, &own_since));
    repeated.extend(uncommitted(run, marks, since, last.map_or(0, |(index, _)| index)));
    let first_cited = repeated.iter().filter_map(|fact| fact.event).fold(since, usize::min);
    if repeated.is_empty() || !is_fully_read(run, marks, first_cited) || !shows_commits(run, marks, last) {
        return Vec::new();
    }
    let sentence = match last {
        Some((index, event)) => {
            format!("The last commit is that of index {index}, by {}.", log.name(log.lines[event].node.into()))
        }
        None => "The nodes start, and none of them commits an entry.".to_owned(),
    };
    [Fact { sentence, event: last.map(|(_, event)| event) }].into_iter().chain(repeated).collect()
}

/// Returns whether the audit has understood the events and the answers of all nodes from the event `since` on.
fn is_fully_read(run: &Stretch<'_>, marks: &Marks, since: usize) -> bool {
    let log = run.log;
    let is_ordered = log.files.len() == 1 && run.is_chronological && since > run.events.start;
    let has_all_lines =
        log.accounting.unread().is_none_or(|unread| is_ordered && unread.last.line < log.lines[since].number);
    let has_all_answers = after(run, marks, since).all(|(.., message)| !message.has_unread_answer);
    has_all_lines && has_all_answers && unlogged_node(log).is_none()
}

/// Returns whether a commit after `last` would show, either in the leader's messages or in a line of its own.
fn shows_commits(run: &Stretch<'_>, marks: &Marks, last: Commit) -> bool {
    let (index, since) = last.unwrap_or((0, run.events.start));
    let mut appends = after(run, marks, since).filter(|(.., message)| message.class == Class::Append);
    let commits =
        run.lines().filter(|(event, line)| line.kind == Kind::Commit && marks.of(*event).origin != Origin::Foreign);
    appends.all(|(.., append)| append.commit.is_some()) || commits.map(|(_, line)| line.index).max() == Some(index)
}

/// Returns the messages after `since` that no stopped node is known to have printed.
fn after<'a>(run: &Stretch<'a>, marks: &Marks, since: usize) -> impl Iterator<Item = (usize, Kind, &'a Message)> {
    let own = run.messages().filter(move |(event, ..)| *event >= since && marks.of(*event).origin != Origin::Foreign);
    own.map(|(event, line, message)| (event, line.kind, message))
}

fn elections(run: &Stretch<'_>, marks: &Marks, since: usize) -> Vec<Fact> {
    // For each term: its first request for a vote, and whether it has a leader.
    let mut terms: BTreeMap<i64, (usize, bool)> = BTreeMap::new();
    let (mut granted, mut refused) = (0, 0);
    for (event, _, message) in after(run, marks, since).filter(|(_, kind, _)| *kind == Kind::Send) {
        match message.class {
            Class::Vote if marks.of(event).origin == Origin::Own => {
                _ = terms.entry(message.term).or_insert((event, false))
            }
            Class::VoteReply => *(if message.agrees == Some(true) { &mut granted } else { &mut refused }) += 1,
            class if class.is_from_leader() => terms.get_mut(&message.term).into_iter().for_each(|term| term.1 = true),
            _ => {}
        }
    }
    let fact = |has_winner: bool| {
        let own = Vec::from_iter(terms.iter().filter(|(_, (_, is_won))| *is_won == has_winner));
        let [(first, (event, _)), .., (last, _)] = own[..] else { return None };
        let [first, last] = [first, last].map(|term| term - run.log.conventions.term_shift);
        let elections = format!("After that, {} elections in the terms {first} to {last}", own.len());
        let mut sentence = match has_winner {
            true => format!("{elections} have a winner."),
            false => format!(
                "{elections} have no winner. The nodes grant {} and refuse {refused}.",
                count(granted, "vote", "votes")
            ),
        };
        if granted > 0 && !run.log.messages.iter().any(|message| message.class.is_from_leader()) {
            sentence += " If the log leaves out AppendEntries, it cannot show a winner or its commits.";
        }
        (own.len() >= LEAST_ELECTIONS).then_some(Fact { sentence, event: Some(*event) })
    };
    [false, true].into_iter().filter_map(fact).collect()
}

/// Returns the refusals that nodes repeat most, after the event that `since` returns for each.
fn refusals(run: &Stretch<'_>, marks: &Marks, since: &dyn Fn(u16) -> usize) -> Vec<Fact> {
    let log = run.log;
    // The latest request on each link or of each call, and the refusals on each link by previous index.
    let mut requests: BTreeMap<(u16, u16, u32), &Message> = BTreeMap::new();
    let mut links: BTreeMap<(u16, u16), BTreeMap<Option<i64>, Repeats>> = BTreeMap::new();
    for (event, kind, message) in after(run, marks, run.events.start) {
        let (call, link) = (log.lines[event].call, (message.from, message.to));
        match (kind, message.class) {
            (Kind::Receive, Class::Append) => _ = requests.insert((message.to, message.from, call), message),
            (Kind::Send, Class::AppendReply) => {
                let key = (message.from, message.to, call);
                let request = if call == NONE { requests.get(&key).copied() } else { requests.remove(&key) };
                match message.agrees {
                    Some(false) if event >= since(message.from) => {
                        let of_index = links.entry(link).or_default().entry(request.and_then(|own| own.index));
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
    let fact = |((from, to), by_index): ((u16, u16), BTreeMap<Option<i64>, Repeats>)| {
        let all: usize = by_index.values().map(|repeats| repeats.times).sum();
        let (index, most) = by_index.iter().max_by_key(|(_, repeats)| repeats.times)?;
        let (follower, leader) = (log.name(from.into()), log.name(to.into()));
        let indices = Vec::from_iter(by_index.keys().flatten());
        let steps = indices.windows(2).filter(|pair| pair[1] - pair[0] == 1).count();
        let detail = match index {
            _ if steps >= LEAST_MESSAGES && 2 * steps > indices.len() && 2 * most.times < all => {
                let (number, lowest, highest) = (indices.len(), indices[0], indices[indices.len() - 1]);
                format!(", with {number} previous indices from {lowest} to {highest}, mostly one entry apart")
            }
            Some(index) if most.times == all => format!(", always with the previous index {index}"),
            Some(index) if most.times > 1 => format!(", {} times with the previous index {index}", most.times),
            _ => String::new(),
        };
        let sentence =
            format!("Since its own last commit, {follower} refuses an AppendEntries of {leader} {all} times{detail}.");
        (all >= LEAST_MESSAGES).then_some((all, Fact { sentence, event: Some(most.first) }))
    };
    most_frequent(links.into_iter().filter_map(fact).collect())
}

/// Returns the requests that leaders repeat with entries beyond `committed`.
fn uncommitted(run: &Stretch<'_>, marks: &Marks, since: usize, committed: i64) -> Vec<Fact> {
    /// The requests of one leader, the last index in them, and the replies that it receives.
    struct Efforts {
        requests: Repeats,
        last: i64,
        accepted: usize,
        refused: usize,
        acceptors: BTreeSet<u16>,
    }
    // A leader that announces a later commit makes progress, even if the log does not prove who printed that line.
    let announcements = after(run, marks, since).filter(|(.., message)| message.commit > Some(committed));
    let progressing: BTreeSet<(u16, i64)> = announcements.map(|(.., message)| (message.from, message.term)).collect();
    let mut leaders: BTreeMap<u16, Efforts> = BTreeMap::new();
    for (event, kind, message) in after(run, marks, since) {
        let is_ahead = message.last().is_some_and(|last| last.index > committed && last.term > 0);
        if kind == Kind::Send && is_ahead && !progressing.contains(&(message.from, message.term)) {
            let requests = Repeats { times: 0, first: event };
            let new = Efforts { requests, acceptors: BTreeSet::new(), last: 0, accepted: 0, refused: 0 };
            let efforts = leaders.entry(message.from).or_insert(new);
            efforts.requests.times += 1;
            efforts.last = efforts.last.max(message.last().map_or(0, |last| last.index));
        } else if let Some(efforts) =
            leaders.get_mut(&message.to).filter(|_| kind == Kind::Receive && message.class == Class::AppendReply)
        {
            *(if message.agrees == Some(true) { &mut efforts.accepted } else { &mut efforts.refused }) += 1;
            efforts.acceptors.extend((message.agrees == Some(true)).then_some(message.from));
        }
    }
    let logs_replies =
        run.messages().any(|(_, line, message)| line.kind == Kind::Receive && message.class == Class::AppendReply);
    let rounds = LEAST_MESSAGES * run.log.nodes.len().saturating_sub(1).max(1);
    let fact = |(leader, Efforts { requests, last, accepted, refused, acceptors }): (u16, Efforts)| {
        let replies = if logs_replies {
            format!(
                "receives {} and {}",
                count(accepted, "acceptance", "acceptances"),
                count(refused, "refusal", "refusals")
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
            let names = Vec::from_iter(acceptors.into_iter().map(|node| run.log.name(node.into())));
            let subject = if accepted == 1 { "The acceptance comes" } else { "The acceptances come" };
            sentence += &format!(" {subject} from {}.", names.join(" and "));
        }
        (requests.times >= rounds).then_some((requests.times, Fact { sentence, event: Some(requests.first) }))
    };
    most_frequent(leaders.into_iter().filter_map(fact).collect())
}

fn most_frequent(mut facts: Vec<(usize, Fact)>) -> Vec<Fact> {
    facts.sort_by_key(|(times, _)| std::cmp::Reverse(*times));
    facts.into_iter().take(MOST_OF_A_KIND).map(|(_, fact)| fact).collect()
}
