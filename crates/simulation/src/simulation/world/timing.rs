//! Checks that a protocol's timeouts are long enough for the scenario's maximum message delay (Δ) and disk latency. If
//! they are not, progress is not guaranteed. The check depends on the configuration alone, so a breach applies from the
//! start of the run.

use super::World;
use crate::properties::{Name, Property, Status};
use crate::scenario::Model;
use consensus_protocols::protocol::known_settings::BACKOFF_MAX_MS;
use consensus_protocols::protocol::{Deadline, SettingKind, SettingValue};

/// A user-written protocol declares no timeouts. It must tolerate disk writes of up to this many µs, or up to Δ if that
/// is longer.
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

    /// Returns a clause that describes how the assumption is broken.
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
    /// The assumption that does not hold.
    pub assumption: TimingAssumption,
    /// The field or setting of the scenario that breaks it.
    pub by: &'static str,
    /// A clause that compares the configured time with the time needed.
    pub why: String,
    /// A suggested fix: the name of a setting, and a value that leaves enough time.
    pub enough: Option<(&'static str, SettingValue)>,
}

impl World {
    /// Returns the timing assumptions that this run breaks, without duplicates. Progress is guaranteed only if there
    /// are none. They do not apply to the asynchronous model, a manual scheduler or a single node.
    pub fn timing_breaches(&self) -> Vec<TimingBreach> {
        let config = self.network.config();
        if config.model == Model::Asynchronous || self.network.manual() || self.nodes.len() == 1 {
            return Vec::new();
        }
        let write_us = self.scenario.disk.max_us;
        if self.is_program && write_us > PROGRAM_WRITE_US.max(config.delta_us) {
            let why = format!("a write can take {} ms", write_us.div_ceil(1000));
            return vec![TimingBreach { assumption: TimingAssumption::FastDisks, by: "disk", why, enough: None }];
        }
        let mut breaches: Vec<TimingBreach> = Vec::new();
        for breach in self.deadlines().into_iter().filter_map(|deadline| self.check_deadline(deadline)) {
            if breaches.iter().all(|known| known.assumption != breach.assumption) {
                breaches.push(breach);
            }
        }
        breaches
    }

    /// Returns the operations that must finish within each timeout. If a majority-based protocol declares none, each of
    /// its timeouts must cover a round trip.
    fn deadlines(&self) -> Vec<Deadline> {
        let protocol = self.scenario.protocol;
        if !protocol.model().deadlines.is_empty() || !protocol.liveness_condition.majority() {
            return protocol.model().deadlines.to_vec();
        }
        let timeouts = protocol.settings.iter().filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
        timeouts.map(|setting| Deadline::round_trip(setting.name)).collect()
    }

    /// Returns the breach if the scenario leaves too little time for `deadline`.
    fn check_deadline(&self, deadline: Deadline) -> Option<TimingBreach> {
        let Deadline { setting, is_spread, what, messages, writes, interval } = deadline;
        let (low, high) = self.setting_range_ms(setting)?;
        let (interval_ms, _) = interval.map_or(Some((0, 0)), |name| self.setting_range_ms(name))?;
        let write_us = self.scenario.disk.max_us;
        let config = self.network.config();
        let disk_us = writes * write_us;
        let delays_us = interval_ms * 1000 + messages * config.delta_us + disk_us;
        // One clock can be fast while another one is slow.
        let needed_us = delays_us + delays_us * 2 * u64::from(config.drift_ppm) / 1_000_000;
        let needed_ms = needed_us / 1000;
        let allowed_ms = if is_spread { high - low } else { low };
        if allowed_ms * 1000 > needed_us {
            return None;
        }
        // Tight timeouts may be what exposes the liveness bug of a deliberately broken variant. For such a variant,
        // blame the timeouts only if they make progress nearly impossible.
        let may_suffice =
            if is_spread { high > low } else { high * 1000 > needed_us && low * 1000 + disk_us > delays_us };
        if may_suffice && self.variant_breaks_liveness() {
            return None;
        }
        // Disks are worth mentioning if they account for at least a quarter of the time.
        let disks_matter = 4 * disk_us >= needed_us;
        let fits_without_disks = allowed_ms * 1000 + disk_us > needed_us;
        let (assumption, by) = if disks_matter && fits_without_disks {
            (TimingAssumption::FastDisks, "disk")
        } else if is_spread {
            (TimingAssumption::RandomTimeouts, setting)
        } else {
            (TimingAssumption::LongTimeouts, setting)
        };
        let configured = if is_spread {
            format!("varies by {allowed_ms} ms")
        } else if low == high {
            format!("is {low} ms")
        } else {
            format!("is {low} to {high} ms")
        };
        let disk_note =
            if disks_matter { format!(" with writes of {} ms", write_us.div_ceil(1000)) } else { String::new() };
        let why = format!("{setting} {configured}, but {what} can take {needed_ms} ms{disk_note}");
        Some(TimingBreach { assumption, by, why, enough: self.suggest_setting(setting, low.max(2 * needed_ms)) })
    }

    /// Returns whether the run uses a protocol variant that deliberately breaks a liveness property.
    fn variant_breaks_liveness(&self) -> bool {
        let protocol = self.scenario.protocol;
        let variant = protocol.variants.iter().find(|variant| variant.id == self.scenario.variant);
        variant.and_then(|variant| Name::of(variant.breaks)).is_some_and(|name| name.liveness(protocol.problem))
    }

    /// Returns whether `property` is an unmet liveness property that is not required, because a timing assumption is
    /// broken.
    #[doc(hidden)]
    pub fn is_excused_by_timing(&self, property: &Property) -> bool {
        let waits = matches!(property.status, Status::Pending { .. } | Status::Stalled { .. });
        property.liveness && waits && !self.timing_breaches().is_empty()
    }

    /// Suggests `ms` for an integer setting, or `ms` to `2 * ms` for a timeout range. Returns `None` if that exceeds
    /// the setting's maximum, or if the range exceeds the backoff limit.
    fn suggest_setting(&self, name: &'static str, ms: u64) -> Option<(&'static str, SettingValue)> {
        let value = match self.scenario.protocol.settings.iter().find(|setting| setting.name == name)?.kind {
            SettingKind::Timeout { max, .. } if 2 * ms <= max => SettingValue::Range(ms, 2 * ms),
            SettingKind::Integer { max, .. } if ms <= max => SettingValue::Integer(ms),
            _ => return None,
        };
        let is_capped = self.setting_range_ms(BACKOFF_MAX_MS).is_some_and(|(cap, _)| cap < 2 * ms);
        if is_capped && matches!(value, SettingValue::Range(..)) {
            return None;
        }
        Some((name, value))
    }

    /// Returns the minimum and maximum of a duration setting as configured in this run, in ms.
    pub(crate) fn setting_range_ms(&self, name: &str) -> Option<(u64, u64)> {
        let declared = self.scenario.protocol.settings.iter().find(|setting| setting.name == name)?;
        match self.configured_setting(name).unwrap_or_else(|| declared.default_value()) {
            SettingValue::Range(low, high) => Some((low, high)),
            SettingValue::Integer(ms) => Some((ms, ms)),
            SettingValue::Flag(_) => None,
        }
    }
}
