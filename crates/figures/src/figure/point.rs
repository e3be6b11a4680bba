//! The beginning of a scenario's default diagram. On the stage, the logs show what happened before the opening moment. On
//! paper only the messages can, so the diagram begins earlier, as far as one page allows.

use super::excerpt::{Excerpt, Filter};
use super::extent::{Beginning, Extent};
use super::sheet::Sheet;
use super::{Options, WIDTH_MM, spacetime};
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::Scheduler;
use consensus_engine::session::Session;
use consensus_engine::simulation::MilestoneKind;
use consensus_stage::beats::BeatClaim;

/// The longest time from a fault to the opening moment of a scenario that is about it, µs.
const RECENT_US: u64 = 1_500_000;
/// The number of beginnings that are tried before the opening moment, and if none of them fits, after it.
const TRIES: usize = 6;
/// The greatest height of the drawing, mm, and the most messages in it.
const HEIGHT_MM: f64 = 205.0;
const MESSAGES: usize = 90;

/// Returns the range of the diagram, and its drawing with the default options if that fits on a page. `session` is at the
/// end of a point that begins with the event `opening`. The author's options do not matter, so a bare figure shows the same
/// range as its solution.
pub fn extent(session: &Session, opening: u32) -> (Extent, Option<Sheet>) {
    let Some((open, sheet)) = fitting(session, opening) else {
        return (
            Extent { closes: false, ..Extent::of(session, Beginning::Point(opening), session.world().now()) },
            None,
        );
    };
    // If its causes fill more than a page, only the sentences name them.
    let closed = Extent { closes: true, ..open };
    match on_one_page(session, &closed) {
        Some(sheet) => (closed, Some(sheet)),
        None => (Extent { closes: false, ..closed }, Some(sheet)),
    }
}

/// Returns the longest range that fits on a page, with its drawing.
fn fitting(session: &Session, opening: u32) -> Option<(Extent, Sheet)> {
    let from =
        |first: u32| Extent { closes: false, ..Extent::of(session, Beginning::Point(first), session.world().now()) };
    let mut whole = from(earliest(session, opening));
    loop {
        if let Some(sheet) = on_one_page(session, &whole) {
            return Some((whole, sheet));
        }
        let early = whole.events.start < opening;
        // Nothing that follows a lie can be understood without it.
        let lie = whole.beats.iter().position(|beat| matches!(beat.claim, BeatClaim::Lies { .. }));
        let beats = &whole.beats[..lie.map_or(whole.beats.len(), |index| index + 1)];
        let starts = beats.iter().map(|beat| beat.events.start).filter(|first| !early || *first < opening);
        let starts: Vec<u32> = starts.collect();
        for first in starts.iter().step_by(starts.len().div_ceil(TRIES).max(1)).skip(1) {
            let part = from(*first);
            if let Some(sheet) = on_one_page(session, &part) {
                return Some((part, sheet));
            }
        }
        if !early {
            return None;
        }
        whole = from(opening);
    }
}

/// Returns the range with all that can matter for the point.
pub fn whole(session: &Session, opening: u32) -> Extent {
    Extent::of(session, Beginning::Point(earliest(session, opening)), session.world().now())
}

/// Draws a range with the default options; `None` unless it fits on a page and needs no advice.
fn on_one_page(session: &Session, extent: &Extent) -> Option<Sheet> {
    let (world, options) = (session.world(), Options::default());
    let filter = Filter { options: &options, kinds: None, heartbeats: false };
    let mut excerpt = Excerpt::of(session, extent, world.now(), &filter);
    let closed = (extent.closes && !excerpt.crowded).then(|| excerpt.close(session, &extent.beats, &filter, true).0);
    if excerpt.crowded || excerpt.content.messages.len() > MESSAGES || excerpt.sentences.is_empty() {
        return None;
    }
    let (sheet, advice) = spacetime::draw(closed.as_ref().unwrap_or(world), &excerpt, None, WIDTH_MM.2);
    (advice.is_empty() && sheet.height_mm() <= HEIGHT_MM).then_some(sheet)
}

/// Returns the first event that can matter for the point.
fn earliest(session: &Session, opening: u32) -> u32 {
    let (scenario, trace) = (session.scenario(), session.world().trace());
    let violates = session.world().monitor().violated().is_some();
    // A round of Ben-Or needs nothing of the earlier ones but the coins, which the diagram shows.
    if crate::spacetime::tosses_coins(session.world()) && !violates {
        return opening;
    }
    if scenario.network.scheduler != Scheduler::Random || scenario.protocol.problem != Problem::Replication {
        return 0;
    }
    // A log that runs by itself has nothing to tell before its first fault.
    let time = |event: u32| trace.events.get(event as usize).map_or(u64::MAX, |event| event.at);
    let faults = trace.milestones.iter().filter(|mark| mark.kind == MilestoneKind::Fault).map(|mark| mark.event);
    let mut earlier = faults.filter(|fault| *fault < opening);
    earlier.find(|fault| violates || time(opening) - time(*fault) <= RECENT_US).unwrap_or(opening)
}
