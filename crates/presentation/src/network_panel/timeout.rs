//! The dial for the timeouts. It shows the protocol's main timeout, and scales the others in proportion.

use super::{Dial, words};
use consensus_protocols::protocol::liars::is_byzantine_setting;
use consensus_protocols::protocol::{Setting, SettingKind, SettingValue, TimingModel, growing_timeouts};
use consensus_protocols::protocols::flooding;
use consensus_simulation::scenario::Scenario;
use consensus_views::setup::{self, effective_value, explicit_value};
use std::collections::BTreeSet;

const STOPS_MS: [u64; 14] = [20, 50, 100, 150, 200, 300, 400, 600, 800, 1000, 1500, 2000, 3000, 5000];

pub(super) fn dial(scenario: &Scenario, original: &Scenario) -> Option<Dial> {
    let (min_ms, max_ms) = range_ms(scenario)?;
    let (original_ms, _) = range_ms(original)?;
    let stops: BTreeSet<u64> = STOPS_MS.into_iter().chain([original_ms]).collect();
    Some(Dial {
        stops: Vec::from_iter(stops),
        value: min_ms,
        text: words::range(min_ms * 1000, max_ms * 1000),
        note: String::new(),
    })
}

/// Returns the range of the timeout that detects failures, or the length of a synchronous round.
pub(crate) fn range_ms(scenario: &Scenario) -> Option<(u64, u64)> {
    let protocol = scenario.protocol;
    if protocol.settings.contains(&flooding::ROUND_MS) {
        let round_ms = flooding::round_us(&scenario.setup()) / 1000;
        return Some((round_ms, round_ms));
    }
    if protocol.timing != TimingModel::PartiallySynchronous {
        return None;
    }
    main_timeout(scenario).map(|(_, range)| range)
}

/// Returns the name and the range of the timeout that detects failures.
fn main_timeout(scenario: &Scenario) -> Option<(&'static str, (u64, u64))> {
    let protocol = scenario.protocol;
    let with_deadlines = protocol.model().deadlines.iter().map(|deadline| deadline.setting);
    let mut names = with_deadlines.chain(protocol.settings.iter().map(|setting| setting.name));
    names.find_map(|name| match effective_value(scenario, name)? {
        SettingValue::Range(min_ms, max_ms) => Some((name, (min_ms, max_ms))),
        _ => None,
    })
}

/// Scales the durations of `original` so that the main timeout begins at `min_ms`, and gives them to `scenario`.
/// Intervals, such as that of heartbeats, only shrink: they must stay below the timeouts.
pub(super) fn set(scenario: &mut Scenario, original: &Scenario, min_ms: u64) {
    let Some((original_ms, _)) = range_ms(original) else { return };
    let protocol = scenario.protocol;
    let is_duration = |setting: &&Setting| setting.name.ends_with("_ms") && !is_byzantine_setting(setting.name);
    for setting in protocol.settings.iter().filter(is_duration) {
        let is_timeout = *setting == flooding::ROUND_MS
            || matches!(setting.kind, SettingKind::Timeout { .. })
            || protocol.model().deadlines.iter().any(|deadline| deadline.setting == setting.name);
        let value = if min_ms == original_ms || (min_ms > original_ms && !is_timeout) {
            explicit_value(original, setting.name)
        } else if *setting == flooding::ROUND_MS {
            Some(SettingValue::Integer(min_ms))
        } else {
            effective_value(original, setting.name).map(|value| scaled(setting, value, |ms| ms * min_ms / original_ms))
        };
        match value {
            Some(value) => setup::set(scenario, setting.name, value),
            None => scenario.settings.retain(|(name, _)| *name != setting.name),
        }
    }
}

/// Switches growing timeouts on or off, if the protocol has them.
pub fn set_growth(scenario: &mut Scenario, grows: bool) {
    let (setting, enabled) = growing_timeouts::ENABLED;
    if grows {
        setup::set(scenario, setting, enabled);
    } else {
        scenario.settings.retain(|(name, _)| *name != setting);
    }
}

/// Gives `scenario` the main timeout and the growth of `model`, if both are logs with a leader.
pub(crate) fn equalize(scenario: &mut Scenario, model: &Scenario) {
    let detects_failures = |scenario: &Scenario| scenario.protocol.settings.contains(&growing_timeouts::SETTING);
    if !detects_failures(scenario) || !detects_failures(model) {
        return;
    }
    let Some((min_ms, max_ms)) = range_ms(model) else { return };
    let defaults = Scenario { settings: Vec::new(), ..scenario.clone() };
    set(scenario, if scenario.protocol == model.protocol { model } else { &defaults }, min_ms);
    // The default ranges differ in their widths too.
    if let Some((name, range)) = main_timeout(scenario)
        && range != (min_ms, max_ms)
    {
        setup::set(scenario, name, SettingValue::Range(min_ms, max_ms));
    }
    set_growth(scenario, model.settings.contains(&growing_timeouts::ENABLED));
}

/// Applies `scale` to a duration, within the bounds of its setting.
fn scaled(setting: &Setting, value: SettingValue, scale: impl Fn(u64) -> u64) -> SettingValue {
    match (setting.kind, value) {
        (SettingKind::Timeout { min, max, .. }, SettingValue::Range(low, high)) => {
            SettingValue::Range(scale(low).clamp(min, max), scale(high).clamp(min, max))
        }
        (SettingKind::Integer { min, max, .. }, SettingValue::Integer(ms)) => {
            SettingValue::Integer(scale(ms).clamp(min, max))
        }
        _ => value,
    }
}
