//! Determines whether a run still meets the timing bounds of its network model, and which guarantees remain if not.
//!
//! A *lapse* is a period in which a fault suspends the bounds. GST is the time from which they hold for good.

use super::promise::{Lost, Promise};
use crate::state::{origin, safety};
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::{Model, Scheduler};
use consensus_simulation::simulation::{Lapse, LapseCause, World};

/// Whether a run meets the timing bounds of its model. Times are in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timing {
    /// No fault has suspended the bounds, or the model has none.
    Kept,
    /// A person has taken over the delivery of messages, so nothing enforces the bounds.
    Unenforced,
    /// The model is synchronous, but the run violated its bounds at the time `at`. No repair undoes that.
    Ended { cause: LapseCause, at: u64 },
    /// The model is partially synchronous, and its bounds do not hold: because of a fault, or else because the network
    /// is unstable. `withdrawn` is the time that looked like GST until that fault.
    BeforeGst { cause: Option<LapseCause>, withdrawn: Option<u64> },
    /// The bounds have held again since this time, which is GST unless a later fault suspends them.
    AfterGst(u64),
}

impl Timing {
    /// Returns the timing at the moment `shown`, µs.
    pub fn of(world: &World, shown: u64) -> Timing {
        let lapses = world.lapses(shown);
        let taken_over = world.network().manual() && world.scenario().network.scheduler == Scheduler::Random;
        let model = world.network().config().model;
        if model == Model::Asynchronous {
            return Timing::Kept;
        }
        if model == Model::Synchronous
            && let Some(first) = lapses.first()
        {
            return Timing::Ended { cause: first.cause, at: first.from };
        }
        if taken_over {
            return Timing::Unenforced;
        }
        if model == Model::Synchronous {
            return Timing::Kept;
        }
        let cause = world.lapse_cause(shown);
        if world.is_unstable() {
            return Timing::BeforeGst { cause, withdrawn: None };
        }
        if cause.is_some() {
            return Timing::BeforeGst { cause, withdrawn: withdrawn_gst(world, &lapses) };
        }
        world.gst(shown).map_or(Timing::Kept, Timing::AfterGst)
    }
}

/// Returns the time that looked like GST when the last lapse began.
fn withdrawn_gst(world: &World, lapses: &[Lapse]) -> Option<u64> {
    let (last, earlier) = lapses.split_last()?;
    let previous_lapse_end = earlier.last().and_then(|lapse| lapse.to);
    world.stabilized_at().max(previous_lapse_end).filter(|gst| *gst < last.from)
}

/// The guarantees that remain when the network is weaker than the protocol or the model assumes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// The protocol's safety does not depend on the violated bounds.
    Safe,
    /// The protocol is safe, but its progress depends on timeouts, and the model has no delay bound.
    SafeWithoutProgress,
    /// Progress is not guaranteed, and neither is the safety of this protocol variant.
    WithoutProgress,
    /// The protocol's safety depends on this assumption, which the run has violated.
    Unsafe(Assumption),
}

impl Outlook {
    /// Returns the outlook of a run, or `None` if the network weakens no guarantee. It is also `None` for a single node
    /// and for a user-written protocol.
    pub fn of(world: &World, timing: Timing) -> Option<Outlook> {
        let scenario = world.scenario();
        let lost = Promise::of(scenario.protocol, scenario.network.model).lost();
        let theory_applies = scenario.nodes > 1 && !origin::is_javascript(scenario.protocol);
        let is_weakened = lost.is_some() || matches!(timing, Timing::Ended { .. });
        if !theory_applies || !is_weakened {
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
