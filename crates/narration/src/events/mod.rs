//! Builds the scrollable list of a run's events, and searches their descriptions.
//!
//! A run can be very long, so only the rows near the scroll position are rendered, and a search proceeds in batches.
//! The *cursor* is the point of the run that the page currently shows.

pub mod detail;
pub mod outcome;

use crate::details;
use consensus_engine::session::Session;
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::colour;
use consensus_views::protocols::{self, neutral};
use outcome::Outcome;

/// The number of lines rendered at a time.
const RENDERED_LINES: u32 = 64;
/// How many of the rendered lines are above the first visible one.
const LINES_ABOVE_VIEWPORT: u32 = 16;
/// The number of events that one call of [`Search::advance`] examines.
const SEARCH_BATCH_SIZE: u32 = 4000;

/// One event in the list.
#[derive(Clone, Debug, PartialEq)]
pub struct LogLine {
    pub number: u32,
    /// Its time, µs.
    pub at: u64,
    pub text: String,
}

/// The rendered part of the event list. During a search, the list holds only the matches.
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

/// An incremental, case-insensitive search through the descriptions of the events.
#[derive(Default)]
pub struct Search {
    query: String,
    /// The branch of the run being searched. The search restarts if it changes.
    branch: usize,
    /// The number of events examined so far.
    searched: u32,
    /// The numbers of the matching events.
    hits: Vec<u32>,
}

impl Search {
    /// Begins a new search. An empty query ends the search.
    pub fn start(&mut self, query: &str) {
        *self = Search { query: query.trim().to_ascii_lowercase(), ..Search::default() };
    }

    /// Searches the next batch of events. Returns `false` if none were left.
    pub fn advance(&mut self, session: &Session) -> bool {
        let branch = session.branch();
        let head = session.head();
        if self.branch != branch {
            self.branch = branch;
            self.searched = 0;
            self.hits.clear();
        }
        if self.query.is_empty() {
            return false;
        }
        let end = head.events().min(self.searched + SEARCH_BATCH_SIZE);
        for number in self.searched..end {
            let Some(text) = describe_event(head, number) else { break };
            if text.to_ascii_lowercase().contains(&self.query) {
                self.hits.push(number);
            }
        }
        let made_progress = end > self.searched;
        self.searched = end;
        made_progress
    }
}

/// Describes an event, including any command that it sends or delivers.
fn describe_event(world: &World, number: u32) -> Option<String> {
    let trace = world.trace();
    let event = trace.events.get(number as usize)?;
    let mut text = match event.kind {
        // The list is narrow, so an arrival shows only the sender, the receiver and the message type.
        EventKind::Arrive => {
            let protocol = world.scenario().protocol;
            // In an arrival, `aux` is the index of the message type, and `data` is the ID of the message.
            let kind = &protocol.message_kinds()[usize::from(event.aux)];
            let positive = trace.messages.get(event.data as usize).is_none_or(|message| message.positive);
            let is_vote = protocols::is_vote(protocol, kind).unwrap_or_else(|| neutral::is_named_as_vote(kind));
            details::words::arrival_of(event.peer, event.node, kind, positive, is_vote)
        }
        _ => describe(world, event),
    };
    let is_client_request = event.kind == EventKind::Ask;
    if is_client_request {
        let history = world.clients().history();
        // `invoked` holds the time and the event number of the request.
        let index = history.partition_point(|operation| operation.invoked.1 < number);
        if let Some(operation) = history.get(index).filter(|operation| operation.invoked.1 == number) {
            text += &details::words::with_command(&colour::name(operation.command, world.values()));
        }
    }
    // The outcome comes first, as in "B4 is committed: ".
    let prefix: String = Outcome::of(world, number).into_iter().map(|outcome| outcome.words(world)).collect();
    Some(prefix + &text)
}

impl Log {
    /// Returns the lines to render when `top` is the first visible row.
    pub fn of(session: &Session, top: u32, search: &Search) -> Log {
        let head = session.head();
        let cursor = session.world().events();
        let searching = !search.query.is_empty();
        let hits = &search.hits;
        let rows = if searching { hits.len() as u32 } else { head.events() };
        let rows_before_cursor = if searching { hits.partition_point(|hit| *hit < cursor) as u32 } else { cursor };
        let first = top.saturating_sub(LINES_ABOVE_VIEWPORT).min(rows.saturating_sub(RENDERED_LINES));
        let line = |row: u32| {
            let number = if searching { *hits.get(row as usize)? } else { row };
            let event = head.trace().events.get(number as usize)?;
            Some(LogLine { number, at: event.at, text: describe_event(head, number)? })
        };
        Log {
            lines: (first..rows.min(first + RENDERED_LINES)).filter_map(line).collect(),
            first,
            rows,
            present: rows_before_cursor.checked_sub(1),
            cursor,
            searched: searching.then_some(search.searched),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_views::setup;

    #[test]
    fn the_list_has_the_visible_events_and_a_search_finds_all() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(20_000_000, 30_000);
        session.seek(9_000);
        let mut search = Search::default();
        let log = Log::of(&session, 5000, &search);
        assert_eq!(
            (log.rows, log.present, log.lines.len()),
            (session.head().events(), Some(8999), RENDERED_LINES as usize)
        );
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
