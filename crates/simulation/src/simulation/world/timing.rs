//! Checks that a protocol's timeouts are long enough for the scenario's maximum message delay (Δ) and disk latency. If
//! they are not, progress is not guaranteed. The check depends on the configuration alone, so a breach applies from the
//! start of the run.

use super::World;
use crate::properties::{Name, Property, Status};
use crate::scenario::Model;
use consensus_protocols::protocol::known_settings::BACKOFF_MAX_MS;
use consensus_protocols::protocol::{Deadline, SettingKind, SettingValue, TimingModel, growing_timeouts};

/// A user-written protocol declares no timeouts. It must tolerate disk writes of up to this many µs, or up to Δ if that
/// is longer.
const PROGRAM_WRITE_US: u64 = 50_000;

/// An assumption about time. Only liveness depends on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// A configured timeout, and the worst-case duration of the operation that must fit into it.
///
/// For example, with Δ = 50 ms a round trip needs 100 ms. A timeout of 150 to 300 ms allows 150 ms, which is enough.
struct TimeBudget {
    min_timeout_ms: u64,
    max_timeout_ms: u64,
    /// Whether the operation must fit into the difference between the longest and the shortest timeout.
    is_spread: bool,
    /// The time spent on disk writes.
    disk_us: u64,
    /// The time spent on disk writes, messages and waiting for a periodic timer.
    delays_us: u64,
    /// `delays_us` plus an allowance for clock drift.
    needed_us: u64,
}

impl TimeBudget {
    fn allowed_ms(&self) -> u64 {
        if self.is_spread { self.max_timeout_ms - self.min_timeout_ms } else { self.min_timeout_ms }
    }

    /// Returns whether the operation can finish in time if the timeouts are drawn favourably.
    fn may_suffice(&self) -> bool {
        if self.is_spread {
            return self.max_timeout_ms > self.min_timeout_ms;
        }
        let longest_suffices = self.max_timeout_ms * 1000 > self.needed_us;
        let shortest_covers_messages = self.min_timeout_ms * 1000 > self.delays_us - self.disk_us;
        longest_suffices && shortest_covers_messages
    }

    /// Returns whether disk writes account for at least a quarter of the time, and so are worth mentioning.
    fn disks_matter(&self) -> bool {
        4 * self.disk_us >= self.needed_us
    }

    fn fits_without_disks(&self) -> bool {
        self.allowed_ms() * 1000 > self.needed_us - self.disk_us
    }

    fn describe_timeout(&self) -> String {
        if self.is_spread {
            format!("varies by {} ms", self.allowed_ms())
        } else if self.min_timeout_ms == self.max_timeout_ms {
            format!("is {} ms", self.min_timeout_ms)
        } else {
            format!("is {} to {} ms", self.min_timeout_ms, self.max_timeout_ms)
        }
    }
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
    /// its timeouts must cover a round trip, unless the protocol is asynchronous and so only retransmits.
    pub(crate) fn deadlines(&self) -> Vec<Deadline> {
        let protocol = self.scenario.protocol;
        let needs_timely_majority =
            protocol.liveness_condition.majority() && protocol.timing != TimingModel::Asynchronous;
        if !protocol.model().deadlines.is_empty() || !needs_timely_majority {
            return protocol.model().deadlines.to_vec();
        }
        let timeouts = protocol.settings.iter().filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
        timeouts.map(|setting| Deadline::round_trip(setting.name)).collect()
    }

    /// Returns the breach if the scenario leaves too little time for `deadline`.
    fn check_deadline(&self, deadline: Deadline) -> Option<TimingBreach> {
        let budget = self.time_budget(&deadline)?;
        if budget.allowed_ms() * 1000 > budget.needed_us {
            return None;
        }
        // Tight timeouts may be what exposes the liveness bug of a deliberately broken variant. For such a variant,
        // blame the timeouts only if they make progress nearly impossible.
        if budget.may_suffice() && self.variant_breaks_liveness() {
            return None;
        }

        let Deadline { setting, what: operation, .. } = deadline;
        let (assumption, culprit) = if budget.disks_matter() && budget.fits_without_disks() {
            (TimingAssumption::FastDisks, "disk")
        } else if budget.is_spread {
            (TimingAssumption::RandomTimeouts, setting)
        } else {
            (TimingAssumption::LongTimeouts, setting)
        };

        let needed_ms = budget.needed_us / 1000;
        let when = if self.max_timeout_growth() > 1 { " when fully grown" } else { "" };
        let mut why = format!("{setting} {}{when}, but {operation} can take {needed_ms} ms", budget.describe_timeout());
        if budget.disks_matter() {
            why += &format!(" with writes of {} ms", self.scenario.disk.max_us.div_ceil(1000));
        }

        // Suggest twice the time needed, as a safety margin.
        let suggestion = self.suggest_setting(setting, budget.min_timeout_ms.max(2 * needed_ms));
        Some(TimingBreach { assumption, by: culprit, why, enough: suggestion })
    }

    /// Computes the time that `deadline` allows and needs. Returns `None` if the protocol lacks one of its settings.
    fn time_budget(&self, deadline: &Deadline) -> Option<TimeBudget> {
        let (min_timeout_ms, max_timeout_ms) = self.setting_range_ms(deadline.setting)?;
        let growth = self.max_timeout_growth();
        let config = self.network.config();
        let disk_us = deadline.writes * self.scenario.disk.max_us;
        let mut delays_us = deadline.messages * config.delta_us + disk_us;
        if let Some(interval_setting) = deadline.interval {
            let (interval_ms, _) = self.setting_range_ms(interval_setting)?;
            delays_us += interval_ms * 1000;
        }

        // The drift counts twice, because one clock can be fast while another is slow.
        let drift_us = delays_us * 2 * u64::from(config.drift_ppm) / 1_000_000;
        let needed_us = delays_us + drift_us;
        Some(TimeBudget {
            min_timeout_ms: min_timeout_ms * growth,
            max_timeout_ms: max_timeout_ms * growth,
            is_spread: deadline.is_spread,
            disk_us,
            delays_us,
            needed_us,
        })
    }

    /// Returns the factor by which the timeouts of this run can grow.
    pub(crate) fn max_timeout_growth(&self) -> u64 {
        if self.scenario.settings.contains(&growing_timeouts::ENABLED) { growing_timeouts::MAX_FACTOR } else { 1 }
    }

    /// Returns whether the run uses a protocol variant that deliberately breaks a liveness property.
    fn variant_breaks_liveness(&self) -> bool {
        let protocol = self.scenario.protocol;
        let variant = protocol.variants.iter().find(|variant| variant.id == self.scenario.variant_id());
        variant.and_then(|variant| Name::of(variant.breaks)).is_some_and(|name| name.liveness(protocol.problem))
    }

    /// Returns whether `property` is an unmet liveness property that is not required, because a timing assumption is
    /// broken.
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
