//! Finds the settings of a run that contradict each other or cannot take effect, and words them for the settings
//! dialog. A field is identified by its label.

use consensus_protocols::protocol::SettingValue;
use consensus_protocols::protocol::known_settings::{CLOCK_DRIFT_PPM, LEASE_READS};
use consensus_protocols::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use consensus_simulation::scenario::{Links, Model, Scenario, ScenarioError, Scheduler, Verb, bounds};
use consensus_views::english::upper;
use consensus_views::setup::{self, LateMessages, setting_words as words};

/// The time for which a suggested GST or end leaves a setting in effect, µs.
const EFFECT_US: u64 = 10_000_000;

/// Why the dialog cannot start a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The field to correct, or `None` if the dialog has none for the cause.
    pub label: Option<String>,
    pub message: String,
}

/// A setting that is valid, but changes nothing in this run.
pub struct NoEffect {
    pub message: &'static str,
    /// The label of the button that applies `remedy`.
    pub offer: &'static str,
    pub remedy: fn(&mut Scenario),
}

impl Conflict {
    /// Returns the first reason why `scenario` is invalid.
    pub fn of(scenario: &Scenario) -> Option<Conflict> {
        let at = |label: &str, message: String| Some(Conflict { label: Some(label.to_owned()), message });
        let at_most = |us: u64, other: &str| format!("Enter at most {}, or raise “{other}”.", us / 1000);
        let network = scenario.network;
        if network.model != Model::Asynchronous && network.min_us > network.delta_us {
            return at(words::MIN, at_most(network.delta_us, words::DELTA));
        }
        if let Some(LateMessages { lateness, .. }) = LateMessages::of(scenario)
            && lateness.min_us > lateness.max_us
        {
            return at(words::LATE_MIN, at_most(lateness.max_us, words::LATE_MAX));
        }
        match scenario.checked().err()? {
            ScenarioError::DuplicationOnOrderedLinks => {
                at(words::DUPLICATION, format!("Enter 0, or set “{}” to “{}”.", words::LINKS, words::ANY_ORDER))
            }
            ScenarioError::OrderedLinksNeedRandomScheduler => {
                at(words::LINKS, "Only the random scheduler keeps messages in order.".to_owned())
            }
            ScenarioError::Settings(error) => Some(Conflict::of_message(scenario, &error.to_string())),
            error => Some(Conflict { label: None, message: words::rejection(&error.to_string()) }),
        }
    }

    /// Replaces the names of settings in a protocol's error by their labels, and blames the first of them.
    fn of_message(scenario: &Scenario, error: &str) -> Conflict {
        let mut first_label = None;
        let mut message = String::new();
        for token in error.split_inclusive(' ') {
            let name = token.trim_end_matches([' ', ',', ':']);
            if scenario.protocol.settings.iter().any(|setting| setting.name == name) {
                let label = words::label(name);
                message += &token.replace(name, &format!("“{label}”"));
                first_label.get_or_insert(label);
            } else {
                message += token;
            }
        }
        Conflict { label: first_label, message: upper(&message) + "." }
    }
}

impl NoEffect {
    /// Returns why the field with this label has no effect in `scenario`, if it is set and has none.
    pub fn of(scenario: &Scenario, label: &str) -> Option<NoEffect> {
        let network = scenario.network;
        match label {
            words::LOSS | words::LOSS_GST if network.loss_ppm > 0 => without_unstable_period(scenario),
            words::DUPLICATION if network.duplication_ppm > 0 && network.links == Links::InOrder => Some(NoEffect {
                message: "Links that keep messages in order deliver each one only once.",
                offer: "Let messages arrive in any order",
                remedy: |scenario| scenario.network.links = Links::AnyOrder,
            }),
            words::DUPLICATION if network.duplication_ppm > 0 => without_unstable_period(scenario),
            words::DELTA if network.scheduler == Scheduler::Manual => Some(NoEffect {
                message: "While you deliver the messages, this does not limit their delays.",
                offer: "Use the random scheduler",
                remedy: |scenario| scenario.network.scheduler = Scheduler::Random,
            }),
            words::GST => after_end(scenario, network.gst_us),
            words::UNSTABLE_FROM => after_end(scenario, LateMessages::of(scenario)?.from_us),
            _ => NoEffect::of_protocol_setting(scenario, label),
        }
    }

    fn of_protocol_setting(scenario: &Scenario, label: &str) -> Option<NoEffect> {
        let setting = scenario.protocol.settings.iter().find(|setting| words::label(setting.name) == label)?;
        if value(scenario, setting.name)? == setting.default_value() {
            return None;
        }
        let describes_byzantine = [FIRST_LIAR.name, LIE_FROM_MS.name, SECOND_FACE.name].contains(&setting.name);
        if describes_byzantine && value(scenario, LIARS.name)? == SettingValue::Integer(0) {
            return Some(NoEffect {
                message: "This has no effect while no node is Byzantine.",
                offer: "Make one node Byzantine",
                remedy: |scenario| setup::set(scenario, LIARS.name, SettingValue::Integer(1)),
            });
        }
        if setting.name == CLOCK_DRIFT_PPM && value(scenario, LEASE_READS)? == SettingValue::Flag(false) {
            return Some(NoEffect {
                message: "This has no effect without lease reads.",
                offer: "Switch lease reads on",
                remedy: |scenario| setup::set(scenario, LEASE_READS, SettingValue::Flag(true)),
            });
        }
        if setting.name == LIE_FROM_MS.name { after_end(scenario, byzantine_from_us(scenario)) } else { None }
    }
}

/// Returns the value of a setting in `scenario`, or `None` if the protocol has no such setting.
pub fn value(scenario: &Scenario, name: &str) -> Option<SettingValue> {
    let declared = scenario.protocol.settings.iter().find(|setting| setting.name == name)?;
    let given = scenario.settings.iter().find(|(given, _)| *given == name);
    Some(given.map_or(declared.default_value(), |(_, value)| *value))
}

fn byzantine_from_us(scenario: &Scenario) -> u64 {
    match value(scenario, LIE_FROM_MS.name) {
        Some(SettingValue::Integer(ms)) => ms * 1000,
        _ => 0,
    }
}

fn without_unstable_period(scenario: &Scenario) -> Option<NoEffect> {
    let network = scenario.network;
    let is_ever_unstable = network.gst_us > 0
        || LateMessages::of(scenario).is_some_and(|late| late.for_us != Some(0))
        || scenario.script.iter().any(|step| step.verb == Verb::StartAdversary);
    (network.model == Model::PartiallySynchronous && !is_ever_unstable).then_some(NoEffect {
        message: "This has no effect while GST is 0, because the network is stable from the start.",
        offer: "Set GST to 10 s",
        remedy: |scenario| scenario.network.gst_us = EFFECT_US,
    })
}

fn after_end(scenario: &Scenario, at_us: u64) -> Option<NoEffect> {
    (at_us >= scenario.stop.at_us?).then_some(NoEffect {
        message: "The run ends before this time.",
        offer: "Make the run longer",
        remedy: |scenario| {
            let unstable_until = LateMessages::of(scenario).map_or(0, |late| late.from_us + late.for_us.unwrap_or(0));
            let last_us = unstable_until.max(scenario.network.gst_us).max(byzantine_from_us(scenario));
            scenario.stop.at_us = Some((last_us + EFFECT_US).min(bounds::AT_MS * 1000));
        },
    })
}
