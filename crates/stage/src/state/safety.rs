//! Whether a run has left the model on which the safety of its protocol rests.

use consensus_engine::properties::{Assumption, Name};
use consensus_engine::protocol::{LivenessCondition, ProtocolInfo, TimingModel};
use consensus_engine::scenario::Model;
use consensus_engine::simulation::{Lapse, LapseCause, World};

/// Returns the first assumption that the run has broken and on which the protocol's safety rests.
pub fn outside_model(world: &World) -> Option<Assumption> {
    first_premise(world, None)
}

/// Returns the first assumption that the run has broken and on which the safety `property` rests, or with `None` any such property.
pub(crate) fn first_premise(world: &World, property: Option<&str>) -> Option<Assumption> {
    let matters = |assumption: &Assumption| rests_on(world.scenario().protocol, property, *assumption);
    // The ledger learns of a delay only when the message arrives.
    let lapse = || first_breach(world).map(|(_, assumption)| assumption).filter(matters);
    world.ledger().broken().iter().map(|broken| broken.assumption).find(matters).or_else(lapse)
}

/// Returns whether a safety `property` of a protocol rests on an assumption, or with `None` whether any does.
pub(crate) fn rests_on(protocol: &ProtocolInfo, property: Option<&str>, assumption: Assumption) -> bool {
    match assumption {
        // A protocol that recovers its state from other nodes needs no disk.
        Assumption::StableStorage => protocol.liveness_condition != LivenessCondition::RecoveredMajority,
        Assumption::LeaseClocks => property.is_none_or(|name| name == Name::Linearizability.text()),
        Assumption::FifoLinks => protocol.fifo_channels,
        Assumption::CrashStop | Assumption::NoDuplicates => false,
        other => other.safety() && rests_on_bounds(protocol),
    }
}

/// Returns whether the safety of a protocol rests on the bounds of the synchronous model.
pub fn rests_on_bounds(protocol: &ProtocolInfo) -> bool {
    protocol.timing == TimingModel::Synchronous
}

/// Returns the first lapse that breaks an assumption of the model, with that assumption. Within an unstable period, the model
/// allows every lapse.
pub(crate) fn first_breach(world: &World) -> Option<(Lapse, Assumption)> {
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
