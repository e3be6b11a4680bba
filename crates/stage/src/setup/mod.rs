//! The run that the page opens on, and changes to a scenario from the page.

mod choices;
pub mod delays;
mod families;
pub mod liars;
mod networks;
#[doc(hidden)]
pub mod restart;
pub mod setting_words;
pub mod words;

pub use crate::network::promise::{Liveness, Lost, Needs, Progress, Promise, Safety};
pub use crate::network::steps::{
    beyond_timeouts, destabilize, network_step, stabilize, start_adversary, stop_adversary,
};
pub(crate) use choices::in_network;
pub use choices::{first_run, has_faults, resized, run_of, with_model, with_protocol};
pub use families::Family;
pub use networks::{LateMessages, MODELS, set_late_messages};
pub(crate) use networks::{first_suspicion, insert, opens_at, timed};

use consensus_engine::protocol::{Problem, Setting, SettingKind, SettingValue};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::preset::Preset;
use consensus_engine::scenario::{Links, Model, Scenario, Verb, default_scenario};

/// The pause of each client between two commands, µs. With three clients, a command comes every 150 ms or so, and is
/// committed before the next one begins: at most four things move at once.
const THINK_US: u64 = 500_000;
/// The time after which a client sends a command again, µs: soon enough that a visitor sees how it returns.
const TIMEOUT_US: u64 = 300_000;
/// The shortest and the longest delay of a message, µs. All take about as long, so that a round is seen as one.
const DELAYS_US: (u64, u64) = (12_000, 36_000);

/// The seed of the opening run. Its commands do not overlap, and whenever its leader crashes, one other node times out first.
const SEED: u64 = 113;

/// Returns the scenario that the page opens on.
pub fn opening() -> Scenario {
    let info = registry::find("raft").unwrap_or(registry::ALL[0]);
    calm(default_scenario(info, Model::PartiallySynchronous, 5, SEED))
}

/// The time at which the opening run is shown first, µs. By then it has a leader and some entries, and the next
/// command is about to come.
pub const OPENING_US: u64 = 2_150_000;

/// Returns the scenario with a rhythm that an eye can follow.
pub fn calm(mut scenario: Scenario) -> Scenario {
    scenario.network.min_us = DELAYS_US.0;
    if scenario.network.model != Model::Asynchronous {
        scenario.network.delta_us = DELAYS_US.1;
    }
    // A healthy leader is never refused then.
    scenario.network.links = Links::InOrder;
    if let Some(clients) = &mut scenario.clients {
        (clients.think_us, clients.timeout_us) = (THINK_US, TIMEOUT_US);
        clients.asks_all = true;
    }
    // Values that are colours have that colour.
    for step in &mut scenario.script {
        if let Verb::Propose { value, .. } = &mut step.verb
            && let Some((_, colour)) = [("x", "red"), ("y", "blue")].iter().find(|(name, _)| name == value)
        {
            *value = (*colour).to_owned();
        }
    }
    if scenario.protocol.problem == Problem::Replication {
        // An old leader behind a cut goes on taking commands, which shows why they are not committed.
        switch_off(&mut scenario, &["pre_vote", "check_quorum"]);
    }
    scenario
}

/// Switches off the settings that the protocol has.
fn switch_off(scenario: &mut Scenario, names: &[&str]) {
    for setting in scenario.protocol.settings {
        let flag = matches!(setting.kind, SettingKind::Flag { .. });
        if flag && names.contains(&setting.name) && !scenario.settings.iter().any(|(given, _)| *given == setting.name) {
            scenario.settings.push((setting.name, SettingValue::Flag(false)));
        }
    }
}

/// Gives a setting another value. A scenario lists its settings in the order in which the protocol declares them.
pub fn set(scenario: &mut Scenario, name: &'static str, value: SettingValue) {
    let given = |setting: &Setting| {
        [(name, value)].iter().chain(&scenario.settings).find(|(given, _)| *given == setting.name).copied()
    };
    let lists = scenario.settings.iter().copied().filter(|(name, _)| scenario.protocol.model().is_list(name));
    scenario.settings = scenario.protocol.settings.iter().filter_map(given).chain(lists).collect();
}

/// Returns the preset whose settings the scenario has.
pub fn preset(scenario: &Scenario) -> Option<&'static Preset> {
    let value = |name: &str| {
        let given = scenario.settings.iter().find(|(own, _)| *own == name).map(|(_, value)| *value);
        given.or_else(|| {
            scenario.protocol.settings.iter().find(|setting| setting.name == name).map(Setting::default_value)
        })
    };
    Preset::of(scenario.protocol.id).find(|preset| preset.settings.iter().all(|(name, own)| value(name) == Some(*own)))
}

/// Gives the scenario the settings of a preset. Without one, the settings that presets decide return to their defaults.
pub fn set_preset(scenario: &mut Scenario, preset: Option<&Preset>) {
    let protocol = scenario.protocol;
    let decided: Vec<&str> =
        Preset::of(protocol.id).flat_map(|preset| preset.settings).map(|(name, _)| *name).collect();
    scenario.settings.retain(|(name, _)| !decided.contains(name));
    for name in decided {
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
        let mut session = Session::new(opening()).unwrap();
        session.advance(OPENING_US);
        assert!(session.world().leaderships().iter().any(|leadership| leadership.to.is_none()), "a node leads");
        assert!(session.world().frontier() > 0, "an entry is delivered");
    }

    #[test]
    fn every_protocol_has_a_calm_run_in_every_model() {
        for info in registry::ALL {
            for model in [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous] {
                let scenario = calm(default_scenario(info, model, 4, 1));
                assert_eq!(scenario.checked().as_ref(), Ok(&scenario), "{} {model:?}", info.id);
            }
        }
    }
}
