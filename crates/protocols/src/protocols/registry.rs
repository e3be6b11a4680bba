//! The list of protocols, in the order of the menu. To add a protocol, create its folder and add a line here.

use crate::erased::AnyProtocol;
use crate::protocol::{Preset, ProtocolInfo, ProtocolModel, SettingValue};

/// All protocols. A `static`, because crates that use a constant would compile every protocol again.
pub static ALL: &[&AnyProtocol] = &[
    AnyProtocol::of::<super::best_effort::BestEffort>(),
    AnyProtocol::of::<super::reliable::Reliable>(),
    AnyProtocol::of::<super::fifo::Fifo>(),
    AnyProtocol::of::<super::causal::Causal>(),
    AnyProtocol::of::<super::sequencer::Sequencer>(),
    AnyProtocol::of::<super::floodset::FloodSet>(),
    AnyProtocol::of::<super::ben_or::BenOr>(),
    AnyProtocol::of::<super::paxos::Paxos>(),
    AnyProtocol::of::<super::multi_paxos::MultiPaxos>(),
    AnyProtocol::of::<super::raft::Raft>(),
    AnyProtocol::of::<super::zab::Zab>(),
    AnyProtocol::of::<super::vr::Vr>(),
    AnyProtocol::of::<super::lamport::Lamport>(),
    AnyProtocol::of::<super::floodset_log::FloodSetLog>(),
    AnyProtocol::of::<super::ben_or_log::BenOrLog>(),
    AnyProtocol::of::<super::pbft::Pbft>(),
];

/// Returns the protocol called `id`.
pub fn find(id: &str) -> Option<&'static AnyProtocol> {
    ALL.iter().copied().find(|protocol| protocol.id == id)
}

/// Returns the model of the protocol with this description.
pub fn model(info: &ProtocolInfo) -> ProtocolModel {
    find(info.id).map_or_else(|| ProtocolModel::implied_by(info), |protocol| *protocol.model())
}

impl Preset {
    /// Returns the presets of the protocol with this id.
    pub fn of(protocol: &str) -> impl Iterator<Item = &'static Preset> {
        find(protocol).into_iter().flat_map(|protocol| protocol.model().presets)
    }

    /// Returns the value that the preset assigns to a setting of `protocol`, unless that is the default.
    pub fn value(&self, protocol: &ProtocolInfo, name: &str) -> Option<SettingValue> {
        let default = protocol.settings.iter().find(|setting| setting.name == name)?.default_value();
        self.settings.iter().find(|(key, value)| *key == name && *value != default).map(|(_, value)| *value)
    }
}
