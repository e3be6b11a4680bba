//! The settings that change what the simulation assumes of a protocol. Any protocol opts in by declaring a setting with
//! one of these names. The simulation queries them through the methods of [`ProtocolInfo`] below.

use super::{ProtocolInfo, SettingKind, SettingValue};

/// A flag: a node asks whether it could win an election before it raises its epoch.
pub const PRE_VOTE: &str = "pre_vote";
/// A flag: a leader steps down if it stops hearing from a quorum.
pub const CHECK_QUORUM: &str = "check_quorum";
/// A flag: a leader answers reads under a lease.
pub const LEASE_READS: &str = "lease_reads";
/// The clock drift that a lease tolerates, in parts per million.
pub const CLOCK_DRIFT_PPM: &str = "clock_drift_ppm";
/// The number of members at the start. A protocol with this setting can change its membership.
pub const INITIAL_MEMBERS: &str = "initial_members";
/// A flag: nodes retransmit lost messages.
pub(crate) const RETRANSMIT: &str = "retransmit";
/// The upper limit of a timeout that doubles, in ms.
pub const BACKOFF_MAX_MS: &str = "backoff_max_ms";

type GivenSettings = [(&'static str, SettingValue)];

impl ProtocolInfo {
    /// Returns whether a node outside the cluster raises its epoch at each timeout, and so deposes the leader that adds it.
    pub fn has_disruptive_outsiders(&self, given: &GivenSettings) -> bool {
        value(given, PRE_VOTE) == Some(SettingValue::Flag(false))
    }

    /// Returns whether the protocol makes progress only if its links lose nothing.
    pub fn needs_reliable_links(&self, given: &GivenSettings) -> bool {
        given.contains(&(RETRANSMIT, SettingValue::Flag(false)))
    }

    /// Returns whether members can be added and removed.
    pub fn can_change_members(&self) -> bool {
        self.settings.iter().any(|setting| setting.name == INITIAL_MEMBERS)
    }

    /// Returns how many of `nodes` nodes are members at the start.
    pub fn initial_members(&self, nodes: usize, given: &GivenSettings) -> usize {
        integer(given, INITIAL_MEMBERS).map_or(nodes, |members| nodes.min(members as usize))
    }

    /// Returns the clock drift that leases tolerate, in parts per million, or `None` if leases are not in use.
    pub fn lease_drift(&self, given: &GivenSettings) -> Option<u32> {
        let uses_leases = value(given, LEASE_READS) == Some(SettingValue::Flag(true));
        let declared = self.settings.iter().find(|setting| setting.name == CLOCK_DRIFT_PPM)?;
        let SettingKind::Integer { default, .. } = declared.kind else { return None };
        uses_leases.then(|| integer(given, CLOCK_DRIFT_PPM).unwrap_or(default) as u32)
    }
}

fn value(given: &GivenSettings, name: &str) -> Option<SettingValue> {
    given.iter().find(|(key, _)| *key == name).map(|(_, value)| *value)
}

fn integer(given: &GivenSettings, name: &str) -> Option<u64> {
    match value(given, name)? {
        SettingValue::Integer(number) => Some(number),
        _ => None,
    }
}
