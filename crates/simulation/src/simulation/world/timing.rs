//! The assumptions about time on which progress rests: timeouts that outlast the delays of the network and the disks. They
//! follow from the scenario alone, so a run that breaks one does so from its start.

use super::World;
use crate::properties::{Name, Property, Status};
use crate::scenario::Model;
use consensus_protocols::protocol::known_settings::BACKOFF_MAX_MS;
use consensus_protocols::protocol::{Deadline, SettingKind, SettingValue};

/// The longest write that a program in JavaScript must cope with if Δ is shorter, µs. It declares no timeouts.
const PROGRAM_WRITE_US: u64 = 50_000;

/// An assumption about time. Only liveness depends on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TimingAssumption {
    /// Timeouts are long compared with the delays of messages.
    LongTimeouts,
    /// Writes are short compared with the timeouts.
    FastDisks,
    /// Election timeouts differ enough for one candidate to be the first.
    RandomTimeouts,
}

impl TimingAssumption {
    /// Returns the assumption as a sentence.
    pub fn sentence(self) -> &'static str {
        match self {
            TimingAssumption::LongTimeouts => "Timeouts are longer than the delays that they wait for.",
            TimingAssumption::FastDisks => "A write to the disk is short compared with the timeouts.",
            TimingAssumption::RandomTimeouts => "Election timeouts vary by more than the delay of a message.",
        }
    }

    /// Returns what is the case in a run that breaks it, as a clause.
    pub fn breach(self) -> &'static str {
        match self {
            TimingAssumption::LongTimeouts => "timeouts are too short",
            TimingAssumption::FastDisks => "the disks are too slow for the timeouts",
            TimingAssumption::RandomTimeouts => "timeouts vary too little",
        }
    }
}

/// An assumption about time that a scenario breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TimingBreach {
    /// The assumption.
    pub assumption: TimingAssumption,
    /// The field or setting of the scenario that breaks it.
    pub by: &'static str,
    /// The times that do not fit, as a clause.
    pub why: String,
    /// A value of a setting that leaves enough time.
    pub enough: Option<(&'static str, SettingValue)>,
}

impl World {
    /// Returns the assumptions about time that this run breaks, each once. Progress is not promised if there is one. A model
    /// without Δ and a manual scheduler have no such assumptions, and neither has a single node.
    pub fn timing_breaches(&self) -> Vec<TimingBreach> {
        let config = self.network.config();
        if config.model == Model::Asynchronous || self.network.manual() || self.nodes.len() == 1 {
            return Vec::new();
        }
        let write_us = self.scenario.disk.max_us;
        if self.can_fail && write_us > PROGRAM_WRITE_US.max(config.delta_us) {
            let why = format!("a write can take {} ms", write_us.div_ceil(1000));
            return vec![TimingBreach { assumption: TimingAssumption::FastDisks, by: "disk", why, enough: None }];
        }
        let mut breaches: Vec<TimingBreach> = Vec::new();
        for breach in self.deadlines().into_iter().filter_map(|deadline| self.missed(deadline)) {
            if breaches.iter().all(|known| known.assumption != breach.assumption) {
                breaches.push(breach);
            }
        }
        breaches
    }

    /// Returns what the protocol's timeouts must outlast.
    fn deadlines(&self) -> Vec<Deadline> {
        let protocol = self.scenario.protocol;
        if !protocol.model().deadlines.is_empty() || !protocol.liveness_condition.majority() {
            return protocol.model().deadlines.to_vec();
        }
        let timeouts = protocol.settings.iter().filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
        timeouts.map(|setting| Deadline::round_trip(setting.name)).collect()
    }

    /// Returns the breach if the scenario leaves too little time for `deadline`.
    fn missed(&self, deadline: Deadline) -> Option<TimingBreach> {
        let Deadline { setting, is_spread, what, messages, writes, interval } = deadline;
        let (low, high) = self.milliseconds(setting)?;
        let (interval_ms, _) = interval.map_or(Some((0, 0)), |name| self.milliseconds(name))?;
        let write_us = self.scenario.disk.max_us;
        let config = self.network.config();
        let delays_us = interval_ms * 1000 + messages * config.delta_us + writes * write_us;
        // One clock can be fast while another one is slow.
        let needed_us = delays_us + delays_us * 2 * u64::from(config.drift_ppm) / 1_000_000;
        let (allowed, needed) = (if is_spread { high - low } else { low }, needed_us / 1000);
        // A variant that breaks liveness is excused only if its times leave it hardly a chance, since a tight fit can be what
        // shows its flaw.
        let has_chance =
            if is_spread { high > low } else { high * 1000 > needed_us && low * 1000 + writes * write_us > delays_us };
        if allowed * 1000 > needed_us || has_chance && self.variant_breaks_liveness() {
            return None;
        }
        let disks_matter = 4 * writes * write_us >= needed_us;
        let fits_without_disks = allowed * 1000 + writes * write_us > needed_us;
        let (assumption, by) = if disks_matter && fits_without_disks {
            (TimingAssumption::FastDisks, "disk")
        } else if is_spread {
            (TimingAssumption::RandomTimeouts, setting)
        } else {
            (TimingAssumption::LongTimeouts, setting)
        };
        let given = if is_spread {
            format!("varies by {allowed} ms")
        } else if low == high {
            format!("is {low} ms")
        } else {
            format!("is {low} to {high} ms")
        };
        let disks =
            if disks_matter { format!(" with writes of {} ms", write_us.div_ceil(1000)) } else { String::new() };
        let why = format!("{setting} {given}, but {what} can take {needed} ms{disks}");
        Some(TimingBreach { assumption, by, why, enough: self.longer(setting, low.max(2 * needed)) })
    }

    /// Returns whether the run has a broken variant whose missing rule is one for progress.
    fn variant_breaks_liveness(&self) -> bool {
        let protocol = self.scenario.protocol;
        let variant = protocol.variants.iter().find(|variant| variant.id == self.scenario.variant);
        variant.and_then(|variant| Name::of(variant.breaks)).is_some_and(|name| name.liveness(protocol.problem))
    }

    /// Returns whether `property` still waits for progress that is not owed, because the run breaks an assumption about time.
    #[doc(hidden)]
    pub fn is_excused_by_timing(&self, property: &Property) -> bool {
        let waits = matches!(property.status, Status::Pending { .. } | Status::Stalled { .. });
        property.liveness && waits && !self.timing_breaches().is_empty()
    }

    /// Returns a value of a setting that is at least `ms` and varies by as much, if the protocol accepts it.
    fn longer(&self, name: &'static str, ms: u64) -> Option<(&'static str, SettingValue)> {
        let value = match self.scenario.protocol.settings.iter().find(|setting| setting.name == name)?.kind {
            SettingKind::Timeout { max, .. } if 2 * ms <= max => SettingValue::Range(ms, 2 * ms),
            SettingKind::Integer { max, .. } if ms <= max => SettingValue::Integer(ms),
            _ => return None,
        };
        let is_capped = self.milliseconds(BACKOFF_MAX_MS).is_some_and(|(cap, _)| cap < 2 * ms);
        (!is_capped || matches!(value, SettingValue::Integer(_))).then_some((name, value))
    }

    /// Returns the least and the greatest value of a setting.
    pub(crate) fn milliseconds(&self, name: &str) -> Option<(u64, u64)> {
        let declared = self.scenario.protocol.settings.iter().find(|setting| setting.name == name)?;
        match self.given(name).unwrap_or_else(|| declared.default_value()) {
            SettingValue::Range(low, high) => Some((low, high)),
            SettingValue::Integer(ms) => Some((ms, ms)),
            SettingValue::Flag(_) => None,
        }
    }
}
