//! Whether a run still has the network that it is named after, and what its protocol promises there.

use super::promise::{Lost, Promise};
use crate::state::{origin, safety};
use consensus_engine::properties::Assumption;
use consensus_engine::scenario::{Model, Scheduler};
use consensus_engine::simulation::{Lapse, LapseCause, World};

/// How a run stands to the bounds of its model. Times are in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Timing {
    /// No fault has suspended the bounds, or the model has none.
    Kept,
    /// A person has taken over the delivery of messages, so nothing enforces the bounds.
    Unenforced,
    /// The model is synchronous, and the run has not been since `at`. No repair undoes that.
    Ended { cause: LapseCause, at: u64 },
    /// The model is partially synchronous, and its bounds do not hold: because of a fault, or else because the network is
    /// unstable. `withdrawn` is the time that looked like GST until that fault.
    BeforeGst { cause: Option<LapseCause>, withdrawn: Option<u64> },
    /// The bounds have held again since this time, which is GST unless a later fault suspends them.
    AfterGst(u64),
}

impl Timing {
    /// Returns the timing at the moment `shown`, µs.
    pub fn of(world: &World, shown: u64) -> Timing {
        let lapses = world.lapses(shown);
        let taken_over = world.network().manual() && world.scenario().network.scheduler == Scheduler::Random;
        match (world.network().config().model, lapses.first(), world.lapse_cause(shown)) {
            (Model::Asynchronous, ..) => Timing::Kept,
            (Model::Synchronous, Some(first), _) => Timing::Ended { cause: first.cause, at: first.from },
            _ if taken_over => Timing::Unenforced,
            (_, _, cause) if world.is_unstable() => Timing::BeforeGst { cause, withdrawn: None },
            (_, _, cause @ Some(_)) => Timing::BeforeGst { cause, withdrawn: withdrawn_gst(world, &lapses) },
            _ => world.gst(shown).map_or(Timing::Kept, Timing::AfterGst),
        }
    }
}

/// Returns the time that looked like GST when the last lapse began.
fn withdrawn_gst(world: &World, lapses: &[Lapse]) -> Option<u64> {
    let (last, earlier) = lapses.split_last()?;
    world.stabilized_at().max(earlier.last().and_then(|lapse| lapse.to)).filter(|gst| *gst < last.from)
}

/// What a protocol still promises in a network that gives it less than it needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outlook {
    /// Its safety does not rest on the bounds that the run has lost.
    Safe,
    /// It is safe, but needs timeouts for progress, and the model has no bound.
    SafeWithoutProgress,
    /// The model has no bound for its timeouts, and the safety of this variant is not proven.
    WithoutProgress,
    /// Its safety rests on this assumption, which the run has broken.
    Unsafe(Assumption),
}

impl Outlook {
    /// Returns the outlook of a run, or `None` if its network takes no promise away. A single node needs no network.
    pub fn of(world: &World, timing: Timing) -> Option<Outlook> {
        let scenario = world.scenario();
        let lost = Promise::of(scenario.protocol, scenario.network.model).lost();
        let has_model = scenario.nodes > 1 && !origin::is_script(scenario.protocol);
        if !has_model || lost.is_none() && !matches!(timing, Timing::Ended { .. }) {
            return None;
        }
        let safe = origin::is_correct_built_in(scenario) && world.monitor().violated().is_none();
        match (safety::outside_model(world), lost) {
            (Some(assumption), _) => Some(Outlook::Unsafe(assumption)),
            (None, Some(Lost::Progress)) if safe => Some(Outlook::SafeWithoutProgress),
            (None, Some(Lost::Progress)) => Some(Outlook::WithoutProgress),
            _ if safety::rests_on_bounds(scenario.protocol) => Some(Outlook::Unsafe(Assumption::DelayWithinDelta)),
            _ => safe.then_some(Outlook::Safe),
        }
    }
}
