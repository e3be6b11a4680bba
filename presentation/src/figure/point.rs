//! The beginning of a scenario's default diagram. On the stage, the logs show what happened before the opening moment. On
//! paper only the messages can, so the diagram begins earlier, as far as one page allows.

use super::excerpt::{Beginning, Excerpt, Filter};
use super::{Options, WIDTH_MM, spacetime};
use crate::beats;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::Scheduler;
use consensus_engine::session::Session;
use consensus_engine::simulation::MilestoneKind;
use std::ops::Range;

/// The longest time from a fault to the opening moment of a scenario that is about it, µs.
const RECENT_US: u64 = 1_500_000;
/// The number of beginnings that are tried before the opening moment, and if none of them fits, after it.
const TRIES: usize = 6;
/// The greatest height of the drawing, mm, and the most messages in it.
const HEIGHT_MM: f64 = 205.0;
const MESSAGES: usize = 90;

/// Returns the first event of the diagram. `session` is at the end of a point that begins with the event `opening`. The
/// author's options do not matter, so a bare figure shows the same stretch as its solution.
pub fn beginning(session: &Session, opening: u32) -> u32 {
    let (world, earliest) = (session.world(), earliest(session, opening));
    let spread = |events: Range<u32>| {
        let beats = beats::between(session, events.clone());
        let starts = beats.iter().step_by(beats.len().div_ceil(TRIES).max(1)).skip(1).map(|beat| beat.events.start);
        std::iter::once(events.start).chain(starts).filter(|first| events.contains(first)).collect::<Vec<_>>()
    };
    let options = Options::default();
    let filter = Filter { options: &options, kinds: None, heartbeats: false };
    let fits = |first: &u32| {
        let excerpt = Excerpt::of(session, Beginning::Point(*first), world.now(), &filter);
        !excerpt.crowded && excerpt.stretch.messages.len() <= MESSAGES && !excerpt.sentences.is_empty() && {
            let (sheet, advice) = spacetime::draw(world, &excerpt, None, WIDTH_MM.2);
            advice.is_empty() && sheet.height_mm() <= HEIGHT_MM
        }
    };
    [earliest..opening, opening..world.events()].into_iter().flat_map(spread).find(fits).unwrap_or(opening)
}

/// Returns the first event that can matter for the point.
fn earliest(session: &Session, opening: u32) -> u32 {
    let (scenario, trace) = (session.scenario(), session.world().trace());
    if scenario.network.scheduler != Scheduler::Random || scenario.protocol.problem != Problem::Replication {
        return 0;
    }
    // A log that runs by itself has nothing to tell before its first fault.
    let time = |event: u32| trace.events.get(event as usize).map_or(u64::MAX, |event| event.at);
    let violates = session.world().monitor().violated().is_some();
    let faults = trace.milestones.iter().filter(|mark| mark.kind == MilestoneKind::Fault).map(|mark| mark.event);
    let mut earlier = faults.filter(|fault| *fault < opening);
    earlier.find(|fault| violates || time(opening) - time(*fault) <= RECENT_US).unwrap_or(opening)
}
