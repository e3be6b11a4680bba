//! Splits a message log into *segments*: ranges of events that certainly belong to one run of one cluster.
//!
//! A log can hold several runs, such as one for each test, and does not always mark where they begin. Comparing events
//! of different runs would produce false violations, so the log is split wherever a run may begin. The nodes of an
//! earlier run may keep printing, and [`EarlierRuns`] tracks what they may still print.
//!
//! For example, a RequestVote of term 1 after an AppendEntries of term 3 may come from a lagging node or from the next
//! test. Without `start` lines the audit cannot tell, so it begins a new segment there. Lines with a `life` field
//! identify their node's incarnation, and need no such guess.

use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Kind, Line, Log, NONE};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Consecutive events of one run.
#[derive(Clone)]
pub(super) struct Segment<'a> {
    pub log: &'a Log,
    pub events: Range<usize>,
    /// Whether its events are in chronological order.
    pub is_chronological: bool,
    /// Whether it begins where a run may begin, although no line says so.
    pub has_guessed_start: bool,
}

/// What the nodes of earlier segments may still print.
#[derive(Clone, Default)]
pub(super) struct EarlierRuns {
    /// Whether the log has an earlier segment.
    pub exist: bool,
    /// The number of sends without a receipt, for each [`Line::copy_group`].
    pub in_flight: BTreeMap<u32, u32>,
    /// The number of requests without a reply, for each receiver and sender.
    pub unanswered: BTreeMap<(u16, u16), u32>,
    /// The highest index that those nodes may commit, if it is known.
    pub highest_index: Option<i64>,
    /// Whether the nodes of an earlier run were never stopped, and still reach each other.
    pub is_cluster_still_running: bool,
}

/// Returns the runs of `log`.
pub(super) fn runs(log: &Log) -> Vec<Segment<'_>> {
    let mut first = 0;
    let segment = |lines: &[Line]| {
        first += lines.len();
        let is_chronological = log.runs[lines[0].run as usize].is_chronological;
        Segment { log, events: first - lines.len()..first, is_chronological, has_guessed_start: false }
    };
    log.lines.chunk_by(|one, next| one.run == next.run).map(segment).collect()
}

impl<'a> Segment<'a> {
    /// Returns each event with its line.
    pub(crate) fn lines(&self) -> impl DoubleEndedIterator<Item = (usize, &'a Line)> + Clone + use<'a> {
        self.events.clone().zip(&self.log.lines[self.events.clone()])
    }

    /// Returns the lines that may have been printed no later than `event`.
    pub(crate) fn lines_up_to(&self, event: usize) -> impl Iterator<Item = &'a Line> + use<'a> {
        let end = if self.is_chronological { event + 1 } else { self.events.end };
        self.log.lines[self.events.start..end].iter()
    }

    /// Returns the sends and the receipts of Raft's messages between two nodes.
    pub(super) fn messages(&self) -> impl Iterator<Item = (usize, &'a Line, &'a Message)> + Clone + use<'a> {
        let log = self.log;
        let all = self.lines().filter_map(move |(event, line)| Some((event, line, log.message(event)?)));
        all.filter(|(_, _, message)| message.class.is_raft() && message.from != message.to)
    }

    /// Returns whether the send or receipt that is paired with `line` is in this segment.
    pub(crate) fn is_paired(&self, line: &Line) -> bool {
        self.events.contains(&(line.partner as usize))
    }

    /// Returns whether the lines have a `life` field, which identifies the incarnation of their node.
    pub(crate) fn has_life_ids(&self) -> bool {
        self.messages().next().is_some_and(|(_, line, _)| line.life != NONE)
    }

    /// Returns whether a file has a request for votes in the first term after other traffic, as if another run began
    /// there.
    pub(crate) fn may_hide_runs(&self) -> bool {
        if self.has_life_ids() {
            return false;
        }

        let is_first_election =
            |message: &Message| message.class.is_election() && message.term <= self.log.conventions.first_term;
        let mut first_other_line = BTreeMap::new();
        for (_, line, _) in self.messages().filter(|(.., message)| !is_first_election(message)) {
            let first = first_other_line.entry(line.file).or_insert(line.number);
            *first = line.number.min(*first);
        }
        let mut votes =
            self.messages().filter(|(_, line, message)| line.kind == Kind::Send && message.class == Class::Vote);
        votes.any(|(_, line, vote)| {
            is_first_election(vote) && first_other_line.get(&line.file).is_some_and(|first| *first < line.number)
        })
    }

    /// Returns whether another run may begin in unread lines between the events `earlier` and `later`.
    ///
    /// A run begins with the starts of its nodes, or else with its first election, which takes at least two lines.
    pub(crate) fn may_hide_run_start(&self, earlier: usize, later: usize) -> bool {
        let events = if self.is_chronological { earlier + 1..later + 1 } else { self.events.clone() };
        let lines = &self.log.lines[events];
        let has_starts = self.lines().any(|(_, line)| line.detail == Detail::FirstStart);
        let shows_starts = has_starts && !lines.iter().any(|line| line.may_follow_restart);
        let lost_events: usize = lines.iter().map(|line| usize::from(line.lost_events)).sum();
        !self.has_life_ids() && !shows_starts && lost_events > 1
    }

    /// Splits a run at each event with which another run may begin.
    pub(super) fn split(&self) -> Vec<Segment<'a>> {
        if self.has_life_ids() {
            return vec![self.clone()];
        }
        let mut shows_starts = self.lines().any(|(_, line)| line.detail == Detail::FirstStart);
        let first_term = self.log.conventions.first_term;
        let mut parts = Vec::new();
        let mut part = self.clone();
        let mut active = BTreeSet::new();
        let mut is_past_first_election = false;
        for (event, line) in self.lines() {
            let message = self.log.message(event).filter(|message| message.class.is_vote_or_leader_request());
            let is_first_election = |request: &Message| request.class == Class::Vote && request.term <= first_term;
            shows_starts &= !line.may_follow_restart;

            let may_begin = match line.kind {
                // A node that has already exchanged messages starts with an empty disk.
                Kind::Restart => line.detail == Detail::FirstStart && active.contains(&line.node),
                // Without reliable `start` lines, the only sign of a new run is a repeat of the first election.
                Kind::Send => {
                    !shows_starts
                        && self.is_chronological
                        && is_past_first_election
                        && message.is_some_and(is_first_election)
                }
                _ => false,
            };
            if may_begin {
                parts.push(Segment { events: part.events.start..event, ..part });
                part = Segment { events: event..self.events.end, has_guessed_start: true, ..part };
                active = BTreeSet::new();
                is_past_first_election = false;
            }

            // No test ends during its first election, so another run can begin only after that election.
            let is_later = |message: &Message| {
                message.class.is_raft() && (!message.class.is_election() || message.term > first_term)
            };
            is_past_first_election |= self.log.message(event).is_some_and(is_later) || line.kind == Kind::Commit;
            if part.is_paired(line) {
                active.insert(line.node);
            }
        }
        parts.push(part);
        parts
    }
}

impl EarlierRuns {
    /// Adds the undelivered messages and unanswered requests of `segment`. If it is a whole run, they replace the older
    /// ones.
    pub(super) fn after(self, segment: &Segment<'_>) -> EarlierRuns {
        let is_cluster_still_running = self.is_cluster_still_running;
        // No segment follows the last one, so its messages need not be counted.
        if segment.events.end == segment.log.len() {
            return EarlierRuns { is_cluster_still_running, ..EarlierRuns::default() };
        }
        let mut appends = segment.messages().filter(|(_, _, message)| message.class == Class::Append);
        let is_whole_run = appends.any(|(_, line, _)| segment.is_paired(line)) && !segment.has_guessed_start;
        let mut earlier_runs =
            if is_whole_run { EarlierRuns { highest_index: Some(0), ..EarlierRuns::default() } } else { self };
        earlier_runs.exist = true;
        earlier_runs.is_cluster_still_running = is_cluster_still_running;
        for (_, line, message) in segment.messages() {
            if line.kind == Kind::Send {
                increment(&mut earlier_runs.in_flight, line.copy_group);
            } else {
                decrement(&mut earlier_runs.in_flight, line.copy_group);
            }
            match (line.kind, message.class.is_request()) {
                (Kind::Receive, true) => increment(&mut earlier_runs.unanswered, (message.to, message.from)),
                (Kind::Send, false) => decrement(&mut earlier_runs.unanswered, (message.from, message.to)),
                _ => {}
            }
            if matches!(message.class, Class::Append | Class::Snapshot) {
                earlier_runs.highest_index =
                    earlier_runs.highest_index.map(|index| index.max(message.end_index().min(UNBOUNDED)));
            }
        }
        earlier_runs
    }
}

pub(super) fn increment<Key: Ord>(counts: &mut BTreeMap<Key, u32>, key: Key) {
    *counts.entry(key).or_default() += 1;
}

/// Decrements the count of `key`, if it has one, and removes the key when its count reaches 0.
pub(super) fn decrement<Key: Ord>(counts: &mut BTreeMap<Key, u32>, key: Key) {
    match counts.get_mut(&key) {
        Some(1) => {
            counts.remove(&key);
        }
        Some(count) => *count -= 1,
        None => {}
    }
}
