//! Groups the protocols into families, for the protocol menu and the overview map. The protocols of a family solve the
//! same problem under the same assumptions.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{FaultModel, Problem, ProtocolInfo, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::Name;

/// A group of protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    /// Total order in the partially synchronous model, with a majority.
    AfterGst,
    /// Total order in any model, as long as certain required nodes stay up.
    WithoutCrashes,
    /// Total order in the synchronous model.
    KnownBound,
    /// Total order in any model, with a majority and randomisation (coin flips).
    Coins,
    /// Total order in the partially synchronous model, while fewer than a third of the nodes are Byzantine.
    Byzantine,
    /// Consensus on one value.
    OneValue,
    /// Broadcast without total order.
    WeakerOrder,
}

impl Family {
    /// Returns the family of a protocol.
    pub fn of(protocol: &ProtocolInfo) -> Family {
        let model = registry::model(protocol);
        match (protocol.problem, protocol.timing) {
            (Problem::Consensus, _) => Family::OneValue,
            (Problem::Broadcast, _) if protocol.promises.contains(&Name::TotalOrder.text()) => Family::WithoutCrashes,
            (Problem::Broadcast, _) => Family::WeakerOrder,
            _ if model.faults == FaultModel::Byzantine => Family::Byzantine,
            (Problem::Replication, TimingModel::Synchronous) => Family::KnownBound,
            (Problem::Replication, TimingModel::PartiallySynchronous) => Family::AfterGst,
            (Problem::Replication, TimingModel::Asynchronous) if model.randomised => Family::Coins,
            (Problem::Replication, TimingModel::Asynchronous) => Family::WithoutCrashes,
        }
    }

    /// Returns the non-empty families in display order.
    pub fn all() -> impl Iterator<Item = Family> {
        use Family::*;
        let all = [AfterGst, WithoutCrashes, KnownBound, Coins, Byzantine, OneValue, WeakerOrder];
        all.into_iter().filter(|family| family.protocols().next().is_some())
    }

    /// Returns the registered protocols of this family.
    pub fn protocols(self) -> impl Iterator<Item = &'static AnyProtocol> {
        registry::ALL.iter().copied().filter(move |protocol| Family::of(protocol) == self)
    }

    /// Returns the heading under which the family is listed.
    pub fn title(self) -> &'static str {
        match self {
            Family::AfterGst => "One order, with a majority and timely messages",
            Family::WithoutCrashes => "One order, until a required node crashes",
            Family::KnownBound => "One order, with a known Δ",
            Family::Coins => "One order, with coins",
            Family::Byzantine => "One order, despite Byzantine nodes",
            Family::OneValue => "One value",
            Family::WeakerOrder => "Broadcast without total order",
        }
    }
}
