//! The run as a sentence with choices in it.

use super::{Lost, Promise};
use consensus_engine::scenario::{Model, Scenario};

pub const LABEL: &str = "The run";
pub const ON: &str = " on ";
pub const OVER: &str = " over ";
pub const NETWORK: &str = " network";
pub const PROTOCOLS: &str = "Choose a protocol";
pub const NODES: &str = "How many nodes?";
pub const AGAIN: &str = "Start again with other random choices";
pub const MODELS: &str = "What does the network promise?";
pub const MORE: &str = "All settings";
pub const GROUPS: [&str; 3] = ["Many commands, one order", "One value", "Broadcast"];

/// The name of a model with its article, as in "over a synchronous network".
pub fn article(model: Model) -> &'static str {
    if model == Model::Asynchronous { "an " } else { "a " }
}

pub fn model(model: Model) -> &'static str {
    match model {
        Model::Synchronous => "synchronous",
        Model::PartiallySynchronous => "partially synchronous",
        Model::Asynchronous => "asynchronous",
    }
}

/// What a model promises: in a few words, about messages, about clocks, and what follows.
pub fn promises(model: Model) -> [&'static str; 4] {
    match model {
        Model::Synchronous => [
            "Always on time",
            "Each arrives within a known bound, Δ.",
            "All show the same time.",
            "Silence means a crash. A suitable protocol decides after f + 1 rounds if at most f nodes crash.",
        ],
        Model::PartiallySynchronous => [
            "On time, after a while",
            "From some moment on, called GST, each arrives within Δ. No node knows that moment.",
            "They differ, and drift by a bounded rate.",
            "A suitable protocol is safe at all times, and may stall before GST. After GST it decides, if a majority of the \
             nodes is correct.",
        ],
        Model::Asynchronous => [
            "No promise about time",
            "Each arrives eventually. There is no bound.",
            "No node can rely on them.",
            "A slow node looks like a crashed one. If even one node may crash, no deterministic protocol decides in every \
             run. With coins and a correct majority, nodes decide with probability 1. Random delays usually let a run go on.",
        ],
    }
}

/// What is no longer promised, if the protocol of a run is outside its model. A single node sends no message to another.
pub fn outside_model(scenario: &Scenario) -> Option<String> {
    let has_model = scenario.nodes > 1 && !crate::workbench::is_script(scenario.protocol);
    let lost = match Promise::of(scenario.protocol, scenario.network.model).lost().filter(|_| has_model)? {
        Lost::Progress => "progress is no longer promised",
        Lost::AgreementAndTermination => "agreement and termination are no longer promised",
    };
    Some(format!("{} is outside its model: {lost}.", scenario.protocol.title))
}

/// The choice that tells what a scenario is about.
pub fn about(title: &str) -> String {
    format!("About “{title}”")
}
pub const STORY: &str = "What this scenario shows";
pub const NO_LIMIT: &str = "no bound";
pub const DOTS: &str = "Each dot is a message of a real run. The higher it is, the longer the message took.";

/// The longest delay, as in "Δ = 36 ms after GST".
pub fn limit(us: u64, from_here: bool) -> String {
    format!("Δ = {} ms{}", us / 1000, if from_here { " after GST" } else { ", always" })
}
pub const PROMISE_NAMES: [&str; 3] = ["Messages", "Clocks", "Result"];

pub fn nodes(nodes: u8) -> String {
    if nodes == 1 { "1 node".to_owned() } else { format!("{nodes} nodes") }
}

/// A broken variant, as in "Raft without one rule".
pub fn without_rule(title: &str) -> String {
    format!("{title} without one rule")
}
