//! Lists the faults that a lane has had, and those that it has missed.

use super::plan::sets_up_network;
use super::words;
use consensus_simulation::replay::{self, Omission, is_repair};
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::setup::restart::is_fault;

/// The number of most recent marks that a lane shows.
const MAX_MARKS: usize = 40;

/// A mark on a lane's timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub at_us: u64,
    pub kind: MarkKind,
    /// Says what happened, or what did not and why.
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    Fault,
    Repair,
    /// The lane has not had this fault or repair, or not as the others have.
    Missed,
}

/// Returns the marks up to `now_us`, the oldest first. `omissions` are the faults that the lane's scenario lacks.
pub(crate) fn marks(world: &World, omissions: &[Omission], now_us: u64) -> Vec<Mark> {
    let scenario = world.scenario();
    let applied = replay::applied(world).filter_map(|(at_us, verb)| {
        let kind = match verb {
            _ if sets_up_network(at_us, verb) => return None,
            Verb::Stabilize | Verb::StopAdversary => MarkKind::Repair,
            _ if is_repair(verb) => MarkKind::Repair,
            _ if is_fault(verb) => MarkKind::Fault,
            _ => return None,
        };
        Some(Mark { at_us, kind, text: words::applied(scenario, at_us, verb) })
    });
    let missed = omissions.iter().cloned().chain(replay::skipped(world)).map(|omission| {
        let at_us = match omission {
            Omission::Action { at_us, .. } | Omission::AfterTakeOver { at_us } | Omission::Inexact { at_us, .. } => {
                at_us
            }
            Omission::Loss | Omission::Duplication | Omission::Gst | Omission::ByzantineNodes => 0,
        };
        Mark { at_us, kind: MarkKind::Missed, text: words::missed(scenario, &omission) }
    });
    let mut marks = Vec::from_iter(applied.chain(missed).filter(|mark| mark.at_us <= now_us));
    marks.compact_sort_by_key(|mark| mark.at_us);
    marks.split_off(marks.len().saturating_sub(MAX_MARKS))
}
