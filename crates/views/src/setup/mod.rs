//! Builds the scenario that the page shows on load, and applies the user's changes to a scenario: its protocol,
//! network, size and settings.

pub mod by_hand;
pub mod byzantine;
mod choices;
pub mod delays;
mod families;
mod lane;
mod networks;
pub(crate) mod prelude;
pub mod restart;
pub mod setting_words;
pub mod words;

pub use crate::network::promise::{Liveness, Lost, Needs, Promise, Safety};
pub use crate::network::steps::{beyond_timeouts, destabilize, network_step, start_adversary, stop_adversary};
pub use choices::{
    chosen_run, first_run, from_first_election, has_faults, resized, run_of, scenario_in_model, with_model,
    with_protocol,
};
pub use families::Family;
pub use lane::lane_scenario;
pub use networks::{LateMessages, MODELS, first_suspicion, insert_step, opens_at, set_late_messages, steps_with_times};

use consensus_protocols::protocol::{Problem, Setting, SettingKind, SettingValue};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::preset::Preset;
use consensus_simulation::scenario::{Links, Model, Scenario, Verb, default_scenario};

/// The pause of each client between two commands, µs. With three clients, a command comes every 150 ms or so, and is
/// committed before the next one begins: at most four things move at once.
const THINK_US: u64 = 500_000;
/// The time after which a client retries a command, µs. It is short enough for the user to see the retry.
const TIMEOUT_US: u64 = 300_000;
/// The bounds of a message's delay, µs. They are close together, so that the messages of a round move as a group.
const MIN_DELAY_US: u64 = 12_000;
const MAX_DELAY_US: u64 = 36_000;

/// The seed of the initial scenario. With this seed, commands do not overlap, and whenever the leader crashes, a single
/// follower times out first.
const SEED: u64 = 113;

/// The protocols that the menu shows first, under their headings.
pub const FEATURED: [(&str, &[&str]); 3] = [
    ("A replicated log", &["raft", "multi-paxos", "zab", "vr"]),
    ("One value", &["paxos"]),
    ("FIFO, causal and total order", &["fifo", "causal", "sequencer"]),
];

/// Returns the scenario that the page shows on load: Raft on five nodes.
pub fn opening() -> Scenario {
    let info = registry::find("raft").unwrap_or(registry::ALL[0]);
    paced_for_viewing(default_scenario(info, Model::PartiallySynchronous, 5, SEED))
}

/// The simulated time at which playback of the initial scenario starts, µs. By then the cluster has a leader and some
/// entries, and the next command is about to arrive.
pub const OPENING_US: u64 = 2_150_000;

/// Adjusts a scenario's delays, clients and settings so that its animation is easy to follow.
pub fn paced_for_viewing(mut scenario: Scenario) -> Scenario {
    scenario.network.min_us = MIN_DELAY_US;
    if scenario.network.model != Model::Asynchronous {
        scenario.network.delta_us = MAX_DELAY_US;
    }
    // With in-order delivery, followers never reject the entries of a healthy leader.
    scenario.network.links = Links::InOrder;
    if let Some(clients) = &mut scenario.clients {
        clients.think_us = THINK_US;
        clients.timeout_us = TIMEOUT_US;
        // Unless it is redirected, a client tries every node before it tries one again.
        clients.asks_all = true;
    }
    // Rename the proposed values, because a value that is named after a colour is drawn in that colour.
    for step in &mut scenario.script {
        if let Verb::Propose { value, .. } = &mut step.verb
            && let Some((_, colour)) = [("x", "red"), ("y", "blue")].iter().find(|(name, _)| name == value)
        {
            *value = (*colour).to_owned();
        }
    }
    if scenario.protocol.problem == Problem::Replication {
        // Let a partitioned leader keep accepting commands, so that the user sees why they are not committed.
        switch_off(&mut scenario, &["pre_vote", "check_quorum"]);
    }
    scenario
}

/// Disables the named flags, except those that the protocol lacks or the scenario sets explicitly.
fn switch_off(scenario: &mut Scenario, names: &[&str]) {
    for setting in scenario.protocol.settings {
        let is_flag = matches!(setting.kind, SettingKind::Flag { .. });
        let is_explicit = explicit_value(scenario, setting.name).is_some();
        if is_flag && names.contains(&setting.name) && !is_explicit {
            scenario.settings.push((setting.name, SettingValue::Flag(false)));
        }
    }
}

/// Sets the value of a setting. Keeps the settings in the protocol's declaration order, with list-valued ones last.
pub fn set(scenario: &mut Scenario, name: &'static str, value: SettingValue) {
    let mut settings = Vec::new();
    for setting in scenario.protocol.settings {
        if setting.name == name {
            settings.push((name, value));
        } else if let Some(unchanged) = explicit_value(scenario, setting.name) {
            settings.push((setting.name, unchanged));
        }
    }
    let lists = scenario.settings.iter().copied().filter(|(key, _)| scenario.protocol.model().is_list(key));
    settings.extend(lists);
    scenario.settings = settings;
}

/// Returns the value that the scenario itself gives a setting.
pub fn explicit_value(scenario: &Scenario, name: &str) -> Option<SettingValue> {
    scenario.settings.iter().find(|(key, _)| *key == name).map(|(_, value)| *value)
}

/// Returns the explicit value of a setting, or else the protocol's default.
pub fn effective_value(scenario: &Scenario, name: &str) -> Option<SettingValue> {
    let declared = scenario.protocol.settings.iter().find(|setting| setting.name == name);
    explicit_value(scenario, name).or(declared.map(Setting::default_value))
}

/// Returns the preset that matches the scenario's settings, if any.
pub fn preset(scenario: &Scenario) -> Option<&'static Preset> {
    Preset::of(scenario.protocol.id).find(|preset| {
        preset.settings.iter().all(|(name, expected)| effective_value(scenario, name) == Some(*expected))
    })
}

/// Applies a preset. `None` resets all settings that presets control to their defaults.
pub fn set_preset(scenario: &mut Scenario, preset: Option<&Preset>) {
    let protocol = scenario.protocol;
    let preset_settings: Vec<&str> =
        Preset::of(protocol.id).flat_map(|preset| preset.settings).map(|(name, _)| *name).collect();
    scenario.settings.retain(|(name, _)| !preset_settings.contains(name));
    for name in preset_settings {
        if let Some(value) = preset.and_then(|preset| preset.value(protocol, name)) {
            set(scenario, name, value);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::session::Session;

    #[test]
    fn a_preset_is_recognised_by_its_settings() {
        let (mut scenario, figure_2) = (opening(), Preset::of("raft").next());
        assert_eq!(preset(&scenario), None);
        set_preset(&mut scenario, figure_2);
        assert_eq!(preset(&scenario.checked().unwrap()), figure_2);
        set_preset(&mut scenario, None);
        assert!(scenario.settings.iter().all(|(name, _)| !["pre_vote", "check_quorum", "no_op"].contains(name)));
    }

    #[test]
    fn the_opening_run_has_a_leader_and_entries() {
        let mut session = Session::try_new(opening()).unwrap();
        session.advance(OPENING_US);
        assert!(session.world().leaderships().iter().any(|leadership| leadership.to.is_none()), "a node leads");
        assert!(session.world().max_delivered_index() > 0, "an entry is delivered");
    }

    #[test]
    fn every_protocol_has_a_calm_run_in_every_model() {
        for info in registry::ALL {
            for model in [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous] {
                let scenario = paced_for_viewing(default_scenario(info, model, 4, 1));
                assert_eq!(scenario.checked().as_ref(), Ok(&scenario), "{} {model:?}", info.id);
            }
        }
    }
}
