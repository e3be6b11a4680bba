//! The events that a diagram covers, and their beats.

use super::Moment;
use consensus_engine::session::Session;
use consensus_stage::beats::{self, Beat};
use std::ops::Range;

/// The number of beats in a range whose beginning is not given, and the number of events in which they are searched.
const RECENT_BEATS: usize = 8;
const SEARCHED_EVENTS: u32 = 4000;
/// The number of events in such a range if it has no beat.
const RECENT_EVENTS: u32 = 40;
/// The most events that are played again.
pub const READ: usize = 20_000;

/// The beginning of a range.
#[derive(Clone, Copy)]
pub enum Beginning {
    Chosen(Moment),
    /// The first event of a scenario's point.
    Point(u32),
    /// A few beats before its end. Unless that end is chosen, the silence before it is left out.
    Recent {
        end_chosen: bool,
    },
}

/// A range of a run that ends at or before its cursor.
pub struct Extent {
    pub events: Range<u32>,
    /// The beginning and the end, µs.
    pub times: (u64, u64),
    pub beats: Vec<Beat>,
    /// Whether the author has chosen its beginning.
    pub chosen: bool,
    /// Whether a diagram of time or steps adds the causes of what it shows. One of rounds always does.
    pub closes: bool,
}

impl Extent {
    /// Returns the range from `beginning` to the cursor, at the time `shown`.
    pub fn of(session: &Session, beginning: Beginning, shown: u64) -> Extent {
        let chosen = matches!(beginning, Beginning::Chosen(_));
        let (events, end) = (&session.world().trace().events, session.world().events());
        let time = |event: u32| events.get(event as usize).map_or(shown, |event| event.at);
        let (first, begins) = match beginning {
            Beginning::Chosen(Moment::Time(at)) => (events.partition_point(|event| event.at < at) as u32, at),
            Beginning::Chosen(Moment::Event(event)) | Beginning::Point(event) => (event, time(event)),
            Beginning::Recent { end_chosen } => {
                let searched = end.saturating_sub(SEARCHED_EVENTS);
                let mut beats = beats::between(session, searched..end);
                beats.drain(..beats.len().saturating_sub(RECENT_BEATS));
                // If the first beat is about replies, the range begins with their request.
                let told = beats.first().into_iter().flat_map(|beat| {
                    let sent = beat.messages.iter().map(|told| session.world().trace().messages[told.id as usize].sent);
                    sent.filter(|sent| *sent >= beat.events.start).chain([beat.events.end.saturating_sub(1)])
                });
                let first = told.min().unwrap_or(end.saturating_sub(RECENT_EVENTS));
                let (end, ends) = match beats.last() {
                    Some(last) if !end_chosen => (last.events.end, time(last.events.end.saturating_sub(1))),
                    _ => (end, shown),
                };
                return Extent { events: first..end, times: (time(first), ends), beats, chosen, closes: !chosen };
            }
        };
        let beats = if (first..end).len() > READ { Vec::new() } else { beats::between(session, first..end) };
        Extent { events: first..end, times: (begins, shown), beats, chosen, closes: !chosen }
    }
}
