//! The user-facing text of the run selector and its menus. The selector reads as a sentence, such as "Raft on 5 nodes
//! over a synchronous network", in which the protocol, the size and the network each open a menu.

use consensus_simulation::scenario::{Model, Scenario};

pub use crate::network::models::model;

pub const LABEL: &str = "The run";
pub const ON: &str = " on ";
pub const OVER: &str = " over ";
pub const NETWORK: &str = " network";
pub const PROTOCOLS: &str = "Choose a protocol";
pub const NODES: &str = "How many nodes?";
pub const AGAIN: &str = "Start again with a new seed";
pub const MODELS: &str = "What does the network promise?";
pub const MORE: &str = "All settings";

/// Describes a network model: a short summary, followed by one text for each heading in [`PROMISE_NAMES`].
pub fn promises(model: Model) -> [&'static str; 4] {
    match model {
        Model::Synchronous => [
            "Always on time",
            "Each arrives within a known bound, Δ.",
            "Equal here. In theory, a known speed is enough.",
            "Silence means a crash. A suitable protocol decides after f + 1 rounds if at most f nodes crash.",
        ],
        Model::PartiallySynchronous => [
            "Eventually on time",
            "From some moment on, called GST, each arrives within Δ. No node knows that moment.",
            "They differ, and drift at a bounded rate.",
            "A suitable protocol is safe at all times, and may stall before GST. After GST it decides, if a majority of the \
             nodes is correct.",
        ],
        Model::Asynchronous => [
            "No bound on delays",
            "Each arrives eventually. There is no bound.",
            "No node can rely on them.",
            "A slow node looks like a crashed one. If even one node may crash, no deterministic protocol decides in every \
             run. With coins and a correct majority, nodes decide with probability 1. Random delays usually allow progress.",
        ],
    }
}

pub const OTHER_PROTOCOLS: &str = "Other protocols";
pub const ABOUT: &str = "About";
pub const STORY: &str = "What this scenario shows";
pub const NO_LIMIT: &str = "no bound";
pub const DOTS: &str = "Each dot is a message of a real run; its height is the delay.";

/// Formats the delay bound, as in "Δ = 36 ms after GST".
pub fn limit(us: u64, only_after_gst: bool) -> String {
    format!("Δ = {} ms{}", us / 1000, if only_after_gst { " after GST" } else { ", always" })
}

/// The headings of the last three texts that [`promises`] returns.
pub const PROMISE_NAMES: [&str; 3] = ["Messages", "Clocks", "Result"];

pub fn nodes(nodes: u8) -> String {
    if nodes == 1 { "1 node".to_owned() } else { format!("{nodes} nodes") }
}

pub const ADD_NODE: &str = "Add a node while the cluster runs";

/// Says how many crashes the scenario's protocol survives on this many nodes, if it works with quorums.
pub fn survived_crashes(scenario: &Scenario, nodes: u8) -> Option<String> {
    let resized = super::resized(scenario, nodes);
    let nodes = usize::from(resized.nodes);
    Some(match nodes - resized.protocol.quorum(nodes, &resized.settings)? {
        0 => "survives no crash".to_owned(),
        1 => "survives 1 crash".to_owned(),
        crashes => format!("survives {crashes} crashes"),
    })
}

/// Returns the title of a deliberately broken protocol variant, as in "Raft without one rule".
pub fn without_rule(title: &str) -> String {
    format!("{title} without one rule")
}
