//! Static protocol metadata, used by the registry, the page, swarm testing and the property checks.

use super::{MAX_NODES, NodeId, SettingsError};
use std::fmt::Debug;
use std::ops::RangeInclusive;

/// A setting of a protocol, such as `Setting::integer("max_batch", 64, 1..=1024).about("…")`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The name in the scenario file. Names of settings in milliseconds end in `_ms`.
    pub name: &'static str,
    /// The type, the default and the bounds.
    pub kind: SettingKind,
    /// What the setting does, in one or two sentences.
    pub about: &'static str,
    /// Whether liveness requires this flag under a partial partition, in which nodes outside a quorum reach only some
    /// of its members.
    pub partial_cuts: bool,
}

impl Setting {
    /// Declares a setting that is `true` or `false`.
    pub const fn flag(name: &'static str, default: bool) -> Self {
        Setting { name, kind: SettingKind::Flag { default }, about: "", partial_cuts: false }
    }

    /// Declares an integer within `bounds`.
    pub const fn integer(name: &'static str, default: u64, bounds: RangeInclusive<u64>) -> Self {
        let (min, max) = (*bounds.start(), *bounds.end());
        Setting { name, kind: SettingKind::Integer { default, min, max }, about: "", partial_cuts: false }
    }

    /// Declares a [`SettingKind::Timeout`] of `default.0` to `default.1` milliseconds.
    pub const fn timeout(name: &'static str, default: (u64, u64), bounds: RangeInclusive<u64>) -> Self {
        let (min, max) = (*bounds.start(), *bounds.end());
        Setting { name, kind: SettingKind::Timeout { default, min, max }, about: "", partial_cuts: false }
    }

    /// Sets the description, in one or two sentences.
    pub const fn about(self, about: &'static str) -> Self {
        Setting { about, ..self }
    }

    /// Declares that liveness requires this flag under [partial partitions](Setting::partial_cuts).
    pub const fn for_partial_cuts(self) -> Self {
        Setting { partial_cuts: true, ..self }
    }

    /// Returns the value that the setting has if a scenario does not give it.
    pub const fn default_value(&self) -> SettingValue {
        match self.kind {
            SettingKind::Flag { default } => SettingValue::Flag(default),
            SettingKind::Integer { default, .. } => SettingValue::Integer(default),
            SettingKind::Timeout { default: (low, high), .. } => SettingValue::Range(low, high),
        }
    }
}

/// The type, the default and the bounds of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingKind {
    /// `true` or `false`.
    Flag { default: bool },
    /// An integer within `min..=max`.
    Integer { default: u64, min: u64, max: u64 },
    /// How long a node waits for others before it acts: drawn each time from `[low, high]` milliseconds, with
    /// `min ≤ low ≤ high ≤ max`. The diagnosis compares timeouts with the delays of the network.
    Timeout { default: (u64, u64), min: u64, max: u64 },
}

/// The value of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingValue {
    Flag(bool),
    Integer(u64),
    /// The range of a timeout, in milliseconds.
    Range(u64, u64),
}

/// What [`Protocol::configure`](super::Protocol::configure) reads: the size of the cluster, the variant and the settings.
#[derive(Clone, Debug)]
pub struct Setup<'a> {
    /// The number of nodes, 1 to 25.
    pub nodes: usize,
    /// The id of a variant, or `correct`.
    pub variant: &'a str,
    /// The settings that the scenario gives, within their bounds. The others have their defaults.
    pub given: &'a [(&'static str, SettingValue)],
    /// All settings that the protocol declares.
    pub declared: &'static [Setting],
    /// The longest delay of a message, in microseconds. Known in the synchronous model only.
    pub delta: Option<u64>,
}

impl Setup<'_> {
    pub(super) fn value(&self, name: &str) -> SettingValue {
        if let Some((_, value)) = self.given.iter().find(|(key, _)| *key == name) {
            return *value;
        }
        let setting = self.declared.iter().find(|setting| setting.name == name);
        setting.unwrap_or_else(|| panic!("the setting {name} is not declared")).default_value()
    }

    /// Returns the flag `name`.
    pub fn flag(&self, name: &str) -> bool {
        match self.value(name) {
            SettingValue::Flag(flag) => flag,
            other => panic!("{name} is {other:?}"),
        }
    }

    /// Returns the integer `name`.
    pub fn integer(&self, name: &str) -> u64 {
        match self.value(name) {
            SettingValue::Integer(integer) => integer,
            other => panic!("{name} is {other:?}"),
        }
    }

    /// Returns the items of the [list](super::ProtocolModel::lists) `name`.
    pub fn list(&self, name: &str) -> Vec<u64> {
        let items = self.given.iter().filter_map(|(given, value)| match value {
            SettingValue::Integer(item) if *given == name => Some(*item),
            _ => None,
        });
        items.collect()
    }

    /// Returns the integer setting `name`, converted from milliseconds to microseconds.
    pub fn us(&self, name: &str) -> u64 {
        self.integer(name) * 1000
    }

    /// Returns the timeout `name` in microseconds, as [`Context::set_timer`](super::Context::set_timer) takes it.
    pub fn timeout_us(&self, name: &str) -> (u64, u64) {
        match self.value(name) {
            SettingValue::Range(low, high) => (low * 1000, high * 1000),
            other => panic!("{name} is {other:?}"),
        }
    }

    /// Returns the setting `interval` in microseconds, or an error unless it is below the lower bound of the setting
    /// `timeout`. `consequence` says, for the error message, what would go wrong.
    pub fn shorter_us(&self, interval: &str, timeout: &str, consequence: &str) -> Result<u64, String> {
        let us = self.us(interval);
        if us < self.timeout_us(timeout).0 {
            return Ok(us);
        }
        let error = SettingsError::IntervalTooLong {
            interval: interval.to_owned(),
            timeout: timeout.to_owned(),
            consequence: consequence.to_owned(),
        };
        Err(error.to_string())
    }

    /// Returns the rule that the variant leaves out, or `None` for the correct protocol.
    pub fn broken<B: Copy>(&self, variants: &[Variant<B>]) -> Result<Option<B>, String> {
        if self.variant == "correct" {
            return Ok(None);
        }
        if let Some(variant) = variants.iter().find(|variant| variant.id == self.variant) {
            return Ok(Some(variant.broken));
        }
        let known = variants.iter().map(|variant| variant.id).collect();
        Err(SettingsError::UnknownVariant { found: self.variant.to_owned(), known }.to_string())
    }
}

/// The problem that a protocol solves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Problem {
    /// The nodes decide one of the proposed values.
    Consensus,
    /// Every node broadcasts, and every node delivers.
    Broadcast,
    /// The nodes deliver the commands of clients in one order to a state machine on each node. Clients repeat a command
    /// until it is acknowledged.
    Replication,
}

/// The nodes that must be up and connected for progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LivenessCondition {
    /// All nodes.
    AllNodes,
    /// A majority of the nodes.
    Majority,
    /// All nodes but f, which the setting `f` gives.
    AllButF,
    /// A majority of the nodes, not counting those that have restarted and are still
    /// [recovering](super::Inspect::recovering).
    RecoveredMajority,
    /// The sender and the receiver of a message.
    SenderAndReceiver,
    /// The node that this integer setting names, and the sender.
    Setting(&'static str),
}

impl LivenessCondition {
    /// Returns whether a majority of the nodes is enough.
    pub const fn majority(self) -> bool {
        matches!(self, LivenessCondition::Majority | LivenessCondition::RecoveredMajority)
    }
}

/// The timing model that a protocol is designed for. The same properties are checked in other models: the run shows
/// which of them are violated, and the report lists the assumptions that did not hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TimingModel {
    /// Safety depends on a known bound on delays and on perfect clocks.
    Synchronous,
    /// Safe in every model; live once delays are bounded.
    PartiallySynchronous,
    /// Safe in every model; live without any bound on delays.
    Asynchronous,
}

/// A broken variant: the protocol without one of its rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Variant<Broken = ()> {
    /// The protocol's own enum value for the variant. It is `()` everywhere but in the protocol's own table.
    pub broken: Broken,
    /// The name in a scenario's `variant`: lower case with dashes.
    pub id: &'static str,
    /// The number in `docs/broken-variants.md`: capital letters for the protocol and a number, such as `R1`. A
    /// lower-case suffix distinguishes variants that leave out parts of one rule, such as `P5a` and `P5b`.
    pub code: &'static str,
    /// The display name.
    pub title: &'static str,
    /// The rule that is missing, in one sentence.
    pub rule: &'static str,
    /// The publication and section that state the rule.
    pub source: &'static str,
    /// The promised property that fails.
    pub breaks: &'static str,
}

/// Erases the protocol-specific type from a table of variants, for [`ProtocolInfo::variants`].
pub const fn descriptions<B: Copy, const N: usize>(variants: &[Variant<B>; N]) -> [Variant; N] {
    let mut descriptions = [Variant { broken: (), id: "", code: "", title: "", rule: "", source: "", breaks: "" }; N];
    let mut i = 0;
    while i < N {
        let Variant { id, code, title, rule, source, breaks, .. } = variants[i];
        descriptions[i] = Variant { broken: (), id, code, title, rule, source, breaks };
        i += 1;
    }
    descriptions
}

/// The description of a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProtocolInfo {
    /// The name in a scenario's `protocol`: lower case with dashes.
    pub id: &'static str,
    /// The display name.
    pub title: &'static str,
    /// What the protocol does, in one or two sentences.
    pub about: &'static str,
    /// The problem that it solves.
    pub problem: Problem,
    /// The timing model that it is designed for.
    pub timing: TimingModel,
    /// The values that may be proposed; empty if any value may be.
    pub values: &'static [&'static str],
    /// The nodes that must be up and connected for progress.
    pub liveness_condition: LivenessCondition,
    /// The paper's word for an epoch ("term"), if the protocol has epochs.
    pub epoch_word: Option<&'static str>,
    /// The paper's word for a position in the order ("index").
    pub position_word: &'static str,
    /// The paper's word for the node that leads ("primary"), if one does.
    pub leader_word: Option<&'static str>,
    /// Whether links must deliver messages in the order in which they were sent.
    pub fifo_channels: bool,
    /// The names of the promised properties. `crates/simulation/src/properties/rules/` states them.
    pub promises: &'static [&'static str],
    /// The broken variants.
    pub variants: &'static [Variant],
    /// The settings that a scenario may override.
    pub settings: &'static [Setting],
    /// Whether a node may restart after a crash without violating a promised property.
    pub restarts: bool,
    /// How long a request may take once the network is stable and [`ProtocolInfo::liveness_condition`] holds:
    /// `(milliseconds, delays)` is that many milliseconds plus that many times the longest delay of a message. A run
    /// that takes longer violates liveness.
    pub liveness_bound: (u64, u64),
}

impl ProtocolInfo {
    /// Returns the word for an epoch, "epoch" if the protocol has none.
    pub fn epoch_word(&self) -> &'static str {
        self.epoch_word.unwrap_or("epoch")
    }

    /// Returns the word for the node that leads, "leader" if the protocol has none.
    pub fn leader_word(&self) -> &'static str {
        self.leader_word.unwrap_or("leader")
    }

    /// Returns the node that [`LivenessCondition::Setting`] names, if the protocol needs one.
    pub fn needed_node(&self, given: &[(&'static str, SettingValue)]) -> Option<NodeId> {
        let LivenessCondition::Setting(name) = self.liveness_condition else { return None };
        let setup = Setup { nodes: MAX_NODES, variant: "correct", given, declared: self.settings, delta: None };
        u8::try_from(setup.integer(name)).ok().map(NodeId)
    }

    /// Returns whether `value` may be proposed.
    pub fn takes(&self, value: &str) -> bool {
        self.values.is_empty() || self.values.contains(&value)
    }

    /// Returns how many of `nodes` nodes may fail, for a protocol with the setting `f`. By default it is the largest
    /// number below half of the nodes, or in a synchronous log all nodes but one. A Byzantine fault-tolerant protocol
    /// has no such setting; its result is `nodes` minus the quorum size.
    pub fn faults(&self, nodes: usize, given: &[(&'static str, SettingValue)]) -> Option<usize> {
        self.max_faults(self.tolerates_byzantine_faults(), nodes, given)
    }

    pub(crate) fn max_faults(&self, is_byzantine: bool, nodes: usize, given: &[(&str, SettingValue)]) -> Option<usize> {
        if is_byzantine {
            return Some(nodes.saturating_sub(super::liars::quorum(nodes)));
        }
        if !self.settings.iter().any(|setting| setting.name == "f") {
            return None;
        }

        // The value 0 selects the default.
        if let Some((_, SettingValue::Integer(f @ 1..))) = given.iter().find(|(name, _)| *name == "f") {
            return Some(*f as usize);
        }

        let all_but_one = nodes.saturating_sub(1);
        let is_synchronous_log = self.timing == TimingModel::Synchronous && self.problem == Problem::Replication;
        if is_synchronous_log { Some(all_but_one) } else { Some(all_but_one / 2) }
    }
}
