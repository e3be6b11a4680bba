//! Divides a log into stretches within which no run can begin, and says what one stretch leaves to the next.

use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::{Detail, Kind, Line, Log, NONE};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Consecutive events of one run.
#[derive(Clone)]
pub(super) struct Stretch<'a> {
    pub log: &'a Log,
    pub events: Range<usize>,
    /// Whether its events are in the order of time.
    pub is_chronological: bool,
    /// Whether it begins where a run may begin, although no line says so.
    pub is_guessed: bool,
}

/// What the nodes of earlier stretches may still print.
#[derive(Clone, Default)]
pub(super) struct Past {
    /// Whether the log has an earlier stretch.
    pub exists: bool,
    /// The number of sendings without a receipt, for each [`Line::copy`].
    pub in_flight: BTreeMap<u32, u32>,
    /// The number of requests without a reply, for each receiver and sender.
    pub unanswered: BTreeMap<(u16, u16), u32>,
    /// The highest index that those nodes may commit, if it is known.
    pub highest_index: Option<i64>,
    /// Whether the nodes of an earlier run were never stopped, and still reach each other.
    pub has_survivors: bool,
}

/// Returns the runs of `log`.
pub(super) fn runs(log: &Log) -> Vec<Stretch<'_>> {
    let mut first = 0;
    let stretch = |lines: &[Line]| {
        first += lines.len();
        let is_chronological = log.runs[lines[0].run as usize].is_chronological;
        Stretch { log, events: first - lines.len()..first, is_chronological, is_guessed: false }
    };
    log.lines.chunk_by(|one, next| one.run == next.run).map(stretch).collect()
}

impl<'a> Stretch<'a> {
    /// Returns each event with its line.
    pub fn lines(&self) -> impl DoubleEndedIterator<Item = (usize, &'a Line)> + Clone + use<'a> {
        self.events.clone().zip(&self.log.lines[self.events.clone()])
    }

    /// Returns the lines that may have been printed no later than `event`.
    pub fn lines_up_to(&self, event: usize) -> impl Iterator<Item = &'a Line> + use<'a> {
        let end = if self.is_chronological { event + 1 } else { self.events.end };
        self.log.lines[self.events.start..end].iter()
    }

    /// Returns the sendings and the receipts of Raft's messages between two nodes.
    pub fn messages(&self) -> impl Iterator<Item = (usize, &'a Line, &'a Message)> + Clone + use<'a> {
        let log = self.log;
        let all = self.lines().filter_map(move |(event, line)| Some((event, line, log.message(event)?)));
        all.filter(|(_, _, message)| message.class.is_raft() && message.from != message.to)
    }

    /// Returns whether the other end of a line's message seems to be in this stretch.
    pub fn is_paired(&self, line: &Line) -> bool {
        self.events.contains(&(line.partner as usize))
    }

    /// Returns whether the lines name the lives of their nodes.
    pub fn has_lives(&self) -> bool {
        self.messages().next().is_some_and(|(_, line, _)| line.life != NONE)
    }

    /// Returns whether a file has a request for votes in the first term after other traffic, as if another run began there.
    pub fn may_hide_runs(&self) -> bool {
        let asks_first = |own: &Message| own.class.is_election() && own.term <= self.log.conventions.first_term;
        let mut under_way = BTreeMap::new();
        for (_, line, _) in self.messages().filter(|(.., message)| !asks_first(message)) {
            let first = under_way.entry(line.file).or_insert(line.number);
            *first = line.number.min(*first);
        }
        let mut votes = self.messages().filter(|(_, line, own)| line.kind == Kind::Send && own.class == Class::Vote);
        !self.has_lives()
            && votes.any(|(_, line, vote)| {
                asks_first(vote) && under_way.get(&line.file).is_some_and(|first| *first < line.number)
            })
    }

    /// Returns whether another run may begin in unread lines between the events `earlier` and `later`.
    ///
    /// A run begins with the starts of its nodes, or else with its first election, which takes at least two lines.
    pub fn may_begin_unread(&self, earlier: usize, later: usize) -> bool {
        let events = if self.is_chronological { earlier + 1..later + 1 } else { self.events.clone() };
        let lines = &self.log.lines[events];
        let has_starts = self.lines().any(|(_, line)| line.detail == Detail::FirstStart);
        let shows_starts = has_starts && !lines.iter().any(|line| line.may_follow_restart);
        let lost: usize = lines.iter().map(|line| usize::from(line.lost)).sum();
        !self.has_lives() && !shows_starts && lost > 1
    }

    /// Splits a run at each event with which another run may begin.
    pub fn split(&self) -> Vec<Stretch<'a>> {
        if self.has_lives() {
            return vec![self.clone()];
        }
        let mut shows_starts = self.lines().any(|(_, line)| line.detail == Detail::FirstStart);
        let first_term = self.log.conventions.first_term;
        let (mut parts, mut part) = (Vec::new(), self.clone());
        let (mut active, mut is_under_way) = (BTreeSet::new(), false);
        for (event, line) in self.lines() {
            let message = self.log.message(event).filter(|message| message.class.is_binding());
            let asks_first = |request: &Message| request.class == Class::Vote && request.term <= first_term;
            shows_starts &= !line.may_follow_restart;
            let may_begin = match line.kind {
                Kind::Restart => line.detail == Detail::FirstStart && active.contains(&line.node),
                Kind::Send => !shows_starts && self.is_chronological && is_under_way && message.is_some_and(asks_first),
                _ => false,
            };
            if may_begin {
                parts.push(Stretch { events: part.events.start..event, ..part });
                part = Stretch { events: event..self.events.end, is_guessed: true, ..part };
                (active, is_under_way) = (BTreeSet::new(), false);
            }
            // A cluster that has not come further than its first election has not finished a test.
            let is_later = |own: &Message| own.class.is_raft() && (!own.class.is_election() || own.term > first_term);
            is_under_way |= self.log.message(event).is_some_and(is_later) || line.kind == Kind::Commit;
            if part.is_paired(line) {
                active.insert(line.node);
            }
        }
        parts.push(part);
        parts
    }
}

impl Past {
    /// Returns what is left after `stretch`.
    pub fn after(self, stretch: &Stretch<'_>) -> Past {
        let has_survivors = self.has_survivors;
        if stretch.events.end == stretch.log.len() {
            return Past { has_survivors, ..Past::default() };
        }
        let mut appends = stretch.messages().filter(|(_, _, message)| message.class == Class::Append);
        let has_run = appends.any(|(_, line, _)| stretch.is_paired(line)) && !stretch.is_guessed;
        let mut past = if has_run { Past { highest_index: Some(0), ..Past::default() } } else { self };
        (past.exists, past.has_survivors) = (true, has_survivors);
        for (_, line, message) in stretch.messages() {
            count(&mut past.in_flight, line.copy, line.kind == Kind::Send);
            match (line.kind, message.class.is_request()) {
                (Kind::Receive, true) => count(&mut past.unanswered, (message.to, message.from), true),
                (Kind::Send, false) => count(&mut past.unanswered, (message.from, message.to), false),
                _ => {}
            }
            if matches!(message.class, Class::Append | Class::Snapshot) {
                past.highest_index = past.highest_index.map(|index| index.max(message.end().min(UNBOUNDED)));
            }
        }
        past
    }
}

/// Counts `key` up, or down to 0. A count of 0 has no entry.
pub(super) fn count<Key: Ord + Copy>(counts: &mut BTreeMap<Key, u32>, key: Key, is_up: bool) {
    match counts.get_mut(&key) {
        None if is_up => drop(counts.insert(key, 1)),
        Some(count) if is_up => *count += 1,
        Some(1) => drop(counts.remove(&key)),
        Some(count) => *count -= 1,
        None => {}
    }
}
