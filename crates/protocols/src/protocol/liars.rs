//! The settings that make nodes Byzantine, and the bounds on how many such nodes a protocol tolerates.
//!
//! A Byzantine node runs two correct copies of the protocol, its **twins**, and each honest node hears only one of them
//! (Bano and others, *Twins: BFT Systems Made Robust*, 2021). The node can therefore equivocate and vote twice, but
//! cannot forge messages. A protocol supports Byzantine nodes by declaring the four settings in this module. Setting
//! names and public items call a Byzantine node a *liar*, and a twin a *face*.

use super::known_settings::INITIAL_MEMBERS;
use super::{
    Command, FaultModel, MAX_NODES, NodeId, NodeSet, ProtocolInfo, ProtocolModel, Setting, SettingValue, SettingsError,
    Setup,
};

/// The number of Byzantine nodes.
pub const LIARS: Setting = Setting::integer("liars", 0, 0..=MAX_NODES as u64 - 1).about(
    "Number of Byzantine nodes. Each equivocates: it runs two copies of the protocol, and every honest node hears only one \
     of them.",
);

/// The id of the first Byzantine node.
pub const FIRST_LIAR: Setting = Setting::integer("first_liar", 0, 0..=MAX_NODES as u64 - 1)
    .about("The first Byzantine node. The others are the nodes with the next numbers.");

/// A bit mask of the nodes that hear the second twin.
pub const SECOND_FACE: Setting = Setting::integer("second_face", 0, 0..=(1 << MAX_NODES) - 1).about(
    "The nodes that hear copy 2 of each Byzantine node, as a sum: 1 for n0, 2 for n1, 4 for n2, and so on. 0 means the upper \
     half of the honest nodes.",
);

/// The time at which equivocation starts.
pub const LIE_FROM_MS: Setting = Setting::integer("lie_from_ms", 0, 0..=3_600_000)
    .about("The time at which these nodes become Byzantine. Until then, they are honest.");

/// Returns whether `name` is one of the four settings for Byzantine nodes.
pub fn is_byzantine_setting(name: &str) -> bool {
    [LIARS, FIRST_LIAR, SECOND_FACE, LIE_FROM_MS].iter().any(|setting| setting.name == name)
}

/// Returns `given` without [`LIE_FROM_MS`], so that equivocation starts immediately. The checker needs this because it
/// has no clock.
pub fn at_once(given: &[(&'static str, SettingValue)]) -> Vec<(&'static str, SettingValue)> {
    given.iter().filter(|(name, _)| *name != LIE_FROM_MS.name).copied().collect()
}

/// The Byzantine nodes of a scenario.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ByzantineConfig {
    /// The nodes that equivocate.
    pub nodes: NodeSet,
    /// For each twin, the honest nodes that hear it.
    pub audiences: [NodeSet; 2],
    /// The time at which equivocation starts, in microseconds.
    pub from_us: u64,
}

impl ByzantineConfig {
    /// Reads the settings. A protocol that does not declare them has no Byzantine nodes.
    pub fn read(setup: &Setup<'_>) -> Result<ByzantineConfig, SettingsError> {
        if !setup.has_byzantine_nodes() {
            return Ok(ByzantineConfig::default());
        }
        let count = setup.integer(LIARS.name) as usize;
        let n = setup.nodes;
        let first = setup.integer(FIRST_LIAR.name) as usize;
        let second_mask = setup.integer(SECOND_FACE.name);
        if count >= n {
            return Err(SettingsError::NoCorrectNode { setting: LIARS.name, nodes: n });
        }
        if first >= n {
            return Err(SettingsError::UnknownNode { setting: FIRST_LIAR.name, node: first as u64, nodes: n });
        }
        if second_mask >> n != 0 {
            return Err(SettingsError::UnknownNodeInMask { setting: SECOND_FACE.name, nodes: n });
        }
        // The engine keeps one application for each node and one list of members, so twins would overwrite each other's
        // snapshots and membership changes.
        let conflicts = |name: &&str| match *name {
            "snapshot_every" => setup.integer(name) > 0,
            INITIAL_MEMBERS => (setup.integer(name) as usize) < n,
            _ => false,
        };
        if let Some(name) = setup.given.iter().map(|(name, _)| *name).find(conflicts) {
            return Err(SettingsError::Incompatible { setting: LIARS.name, other: name });
        }
        let nodes: NodeSet = (first..first + count).map(|node| NodeId((node % n) as u8)).collect();
        let honest = NodeSet::all(n).difference(nodes);
        let second_audience = if second_mask == 0 {
            honest.iter().skip(honest.len() / 2).collect()
        } else {
            honest.intersection(NodeSet(second_mask as u32))
        };
        let audiences = [honest.difference(second_audience), second_audience];
        Ok(ByzantineConfig { nodes, audiences, from_us: setup.us(LIE_FROM_MS.name) })
    }
}

/// Returns the twin that receives a client's command: 0 for even client ids, and 1 for odd ones.
pub fn twin_for(command: Command) -> u8 {
    u8::from(command.client.0 % 2 == 1)
}

impl Setup<'_> {
    /// Returns whether any node is Byzantine at some point in the run.
    pub fn has_byzantine_nodes(&self) -> bool {
        self.declared.contains(&LIARS) && self.integer(LIARS.name) > 0
    }
}

/// Returns how many Byzantine nodes a protocol can tolerate among `nodes` nodes without synchrony: fewer than a third.
pub fn tolerable(nodes: usize) -> usize {
    nodes.saturating_sub(1) / 3
}

/// Returns the smallest quorum size at which any two quorums share more than [`tolerable`] nodes, and therefore an
/// honest node. It is 2f + 1 only if there are exactly 3f + 1 nodes.
pub fn quorum(nodes: usize) -> usize {
    (nodes + tolerable(nodes)) / 2 + 1
}

impl ProtocolInfo {
    /// Returns whether the protocol declares the setting [`LIARS`].
    pub const fn allows_byzantine_nodes(&self) -> bool {
        let mut index = 0;
        while index < self.settings.len() && !matches!(self.settings[index].name.as_bytes(), b"liars") {
            index += 1;
        }
        index < self.settings.len()
    }

    /// Returns how many Byzantine nodes the protocol tolerates among `nodes` nodes.
    pub fn tolerated_byzantine_nodes(&self, nodes: usize) -> usize {
        if self.tolerates_byzantine_faults() { tolerable(nodes) } else { 0 }
    }

    /// Returns whether the protocol's description [implies](ProtocolModel::implied_by) that its properties hold with up
    /// to [`tolerable`] Byzantine nodes.
    pub fn tolerates_byzantine_faults(&self) -> bool {
        ProtocolModel::implied_by(self).faults == FaultModel::Byzantine
    }
}
