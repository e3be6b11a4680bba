//! Checks whether a run has broken an assumption that its protocol needs for safety, such as stable storage.
//!
//! There are two sources: the simulation's *ledger* of broken assumptions, and its *lapses*, the intervals in which a
//! fault suspends the timing bounds.

use consensus_protocols::protocol::{LivenessCondition, ProtocolInfo, TimingModel};
use consensus_simulation::properties::{Assumption, Name};
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::{Lapse, LapseCause, World};

/// Returns the first broken assumption that any safety property of the protocol depends on.
pub fn outside_model(world: &World) -> Option<Assumption> {
    first_broken_assumption(world, None)
}

/// Returns the first broken assumption that the safety `property` depends on. `None` means any safety property.
pub(crate) fn first_broken_assumption(world: &World, property: Option<&str>) -> Option<Assumption> {
    let is_required = |assumption: &Assumption| depends_on(world.scenario().protocol, property, *assumption);
    let recorded = world.ledger().broken().iter().map(|broken| broken.assumption).find(is_required);
    // The ledger records a delay only when the message arrives, but the lapses include messages still in flight.
    recorded.or_else(|| first_breach(world).map(|(_, assumption)| assumption).filter(is_required))
}

/// Returns whether the safety `property` depends on `assumption`. `None` means any safety property.
pub(crate) fn depends_on(protocol: &ProtocolInfo, property: Option<&str>, assumption: Assumption) -> bool {
    match assumption {
        // A protocol that recovers its state from other nodes needs no disk.
        Assumption::StableStorage => protocol.liveness_condition != LivenessCondition::RecoveredMajority,
        Assumption::LeaseClocks => property.is_none_or(|name| name == Name::Linearizability.text()),
        Assumption::FifoLinks => protocol.fifo_channels,
        Assumption::CrashStop | Assumption::NoDuplicates => false,
        other => other.safety() && rests_on_bounds(protocol),
    }
}

/// Returns whether the safety of a protocol depends on the timing bounds of the synchronous model.
pub fn rests_on_bounds(protocol: &ProtocolInfo) -> bool {
    protocol.timing == TimingModel::Synchronous
}

/// Returns the first lapse that breaks an assumption of the model, with that assumption. Within an unstable period, the
/// model allows every lapse.
pub fn first_breach(world: &World) -> Option<(Lapse, Assumption)> {
    let is_allowed = |lapse: &Lapse| {
        let end = lapse.to.unwrap_or(u64::MAX);
        world.unstable_periods().any(|period| period.from <= lapse.from && period.to.is_none_or(|to| end <= to))
    };
    let lapse = world.lapses(world.now()).into_iter().find(|lapse| !is_allowed(lapse))?;
    let assumption = match (lapse.cause, world.network().config().model) {
        (LapseCause::Pause(_) | LapseCause::SlowDisk(_), _) => Assumption::StepsWithinDelta,
        (LapseCause::LostMessage, _) => Assumption::ReliableLinks,
        (LapseCause::Clock(_), Model::Synchronous) => Assumption::PerfectClocks,
        (LapseCause::Clock(_), _) => Assumption::DriftWithinRho,
        (_, Model::Synchronous) => Assumption::DelayWithinDelta,
        _ => Assumption::DelayWithinDeltaAfterGst,
    };
    Some((lapse, assumption))
}
