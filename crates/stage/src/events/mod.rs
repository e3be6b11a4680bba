//! The visible part of the list of events, and the search.

pub mod detail;
pub mod outcome;

use crate::protocols::{self, neutral};
use crate::{colour, details};
use consensus_engine::session::{Session, describe};
use consensus_engine::simulation::{EventKind, World};
use outcome::Outcome;

/// The number of rendered lines, and how many of them are above the visible part.
const LINES: u32 = 64;
const LINES_ABOVE: u32 = 16;
/// The number of events that a search reads for each view.
const SEARCH_EVENTS: u32 = 4000;

/// An event.
#[derive(Clone, Debug, PartialEq)]
pub struct LogLine {
    pub number: u32,
    /// Its time, µs.
    pub at: u64,
    pub text: String,
}

/// The visible part of the list.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Log {
    pub lines: Vec<LogLine>,
    /// The row of the first line.
    pub first: u32,
    /// The number of rows in the whole list.
    pub rows: u32,
    /// The row of the last event before the cursor.
    pub present: Option<u32>,
    /// The number of events up to the cursor. Later events are listed, too.
    pub cursor: u32,
    /// The number of events that were searched; `None` without a search.
    pub searched: Option<u32>,
}

/// A search of the events. It goes on from view to view.
#[derive(Default)]
pub struct Search {
    query: String,
    branch: usize,
    searched: u32,
    hits: Vec<u32>,
}

impl Search {
    /// Begins a new search. An empty query ends the search.
    pub fn start(&mut self, query: &str) {
        *self = Search { query: query.trim().to_ascii_lowercase(), ..Search::default() };
    }

    /// Searches further events; returns false if none were left.
    pub fn advance(&mut self, session: &Session) -> bool {
        let (branch, head) = (session.branch(), session.head());
        if self.branch != branch {
            (self.branch, self.searched) = (branch, 0);
            self.hits.clear();
        }
        if self.query.is_empty() {
            return false;
        }
        let end = head.events().min(self.searched + SEARCH_EVENTS);
        for number in self.searched..end {
            let Some(text) = text(head, number) else { break };
            if text.to_ascii_lowercase().contains(&self.query) {
                self.hits.push(number);
            }
        }
        let more = end > self.searched;
        self.searched = end;
        more
    }
}

/// Returns an event in words, with the commands that a client sends or that a node delivers.
fn text(world: &World, number: u32) -> Option<String> {
    let trace = world.trace();
    let event = trace.events.get(number as usize)?;
    let mut text = match event.kind {
        // The list is narrow, and who has sent what to whom matters most.
        EventKind::Arrive => {
            let protocol = world.scenario().protocol;
            let kind = &protocol.message_kinds()[usize::from(event.aux)];
            let positive = trace.messages.get(event.data as usize).is_none_or(|message| message.positive);
            let is_vote = protocols::is_vote(protocol, kind).unwrap_or_else(|| neutral::is_named_as_vote(kind));
            details::words::arrival_of(event.peer, event.node, kind, positive, is_vote)
        }
        _ => describe(world, event),
    };
    let show = |command| colour::name(command, world.values());
    if event.kind == EventKind::Ask {
        let history = world.clients().history();
        let place = history.partition_point(|operation| operation.invoked.1 < number);
        let operation = history.get(place).filter(|operation| operation.invoked.1 == number);
        text += &operation.map_or_else(String::new, |operation| details::words::with_command(&show(operation.command)));
    }
    let results: String = Outcome::of(world, number).into_iter().map(|outcome| outcome.words(world)).collect();
    Some(results + &text)
}

impl Log {
    /// Returns the list around row `top`.
    pub fn of(session: &Session, top: u32, search: &Search) -> Log {
        let (head, cursor) = (session.head(), session.world().events());
        let searching = !search.query.is_empty();
        let hits = &search.hits;
        let rows = if searching { hits.len() as u32 } else { head.events() };
        let before = if searching { hits.partition_point(|hit| *hit < cursor) as u32 } else { cursor };
        let first = top.saturating_sub(LINES_ABOVE).min(rows.saturating_sub(LINES));
        let line = |row: u32| {
            let number = if searching { *hits.get(row as usize)? } else { row };
            let event = head.trace().events.get(number as usize)?;
            Some(LogLine { number, at: event.at, text: text(head, number)? })
        };
        Log {
            lines: (first..rows.min(first + LINES)).filter_map(line).collect(),
            first,
            rows,
            present: before.checked_sub(1),
            cursor,
            searched: searching.then_some(search.searched),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;

    #[test]
    fn the_list_has_the_visible_events_and_a_search_finds_all() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(20_000_000, 30_000);
        session.seek(9_000);
        let mut search = Search::default();
        let log = Log::of(&session, 5000, &search);
        assert_eq!((log.rows, log.present, log.lines.len()), (session.head().events(), Some(8999), LINES as usize));
        assert!(log.lines.iter().any(|line| line.number == 5000));

        search.start(" Election timer ");
        while search.advance(&session) {}
        let log = Log::of(&session, 0, &search);
        let all = (0..session.head().events()).filter(|n| session.line(*n).unwrap().contains("Election timer"));
        assert_eq!(log.rows as usize, all.count());
        assert!(log.rows > 0 && log.lines.iter().all(|line| line.text.contains("Election timer")));
        search.start("b4");
        while search.advance(&session) {}
        let log = Log::of(&session, 0, &search);
        assert!(log.lines[0].text.contains("client") && log.lines[1].text.starts_with("B4 is committed: "));
        search.start("nothing like this");
        while search.advance(&session) {}
        assert_eq!(Log::of(&session, 0, &search).rows, 0);
    }
}
