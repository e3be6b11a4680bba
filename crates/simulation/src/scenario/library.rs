//! The catalogue of built-in scenarios, which are embedded from `www/scenarios` at compile time.
//!
//! A *broken variant* is a protocol with one rule deliberately removed or changed. Each file in `www/scenarios/bugs`
//! demonstrates how one such variant fails.

use super::error::ScenarioError;
use super::format::Scenario;

/// A scenario that comes with the playground.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shipped {
    /// The file's path in `www/scenarios` without `.json`. For [`BUGS`]: the file's name without `.json`.
    pub stem: &'static str,
    /// The contents of the file.
    pub json: &'static str,
}

impl Shipped {
    /// Parses the embedded file.
    pub fn try_scenario(&self) -> Result<Scenario, ScenarioError> {
        Scenario::try_from_json(self.json)
    }

    /// Returns the scenario's title, or `None` if the file does not parse.
    pub fn title(&self) -> Option<String> {
        self.try_scenario().ok().map(|scenario| scenario.title)
    }
}

macro_rules! library {
    ($($stem:literal),* $(,)?) => {
        &[$(Shipped {
            stem: $stem,
            json: include_str!(concat!(env!("SHIPPED_SCENARIOS"), "/", $stem, ".json")),
        }),*]
    };
}

/// The main teaching scenarios, in menu order.
pub const LIBRARY: &[Shipped] = library![
    "raft-first-run",
    "raft-election",
    "raft-replication",
    "raft-two-leaders",
    "raft-split-brain",
    "raft-no-quorum",
    "raft-quorum-back",
    "raft-figure-7",
    "raft-figure-8",
    "zab-first-run",
    "zab-epochs",
    "vr-first-run",
    "vr-view-change",
    "vr-published-flaw",
    "paxos-two-phases",
    "paxos-one-value",
    "paxos-duel",
    "paxos-duel-resolved",
    "paxos-adversary",
    "multi-paxos-first-run",
    "multi-paxos-gap-filled",
    "storm-raft",
    "storm-multi-paxos",
    "storm-zab",
    "storm-vr",
    "best-effort-crash",
    "reliable-relay",
    "fifo-overtaken",
    "fifo-two-orders",
    "sequencer-one-order",
    "fifo-reply",
    "causal-reply",
    "sequencer-dies",
    "lamport-one-order",
    "lamport-one-crash",
    "floodset-rounds",
    "floodset-outside",
    "floodset-log-last-survivor",
    "floodset-log-outside",
    "ben-or-coin",
    "ben-or-log-one-epoch",
    "ben-or-log-adversary",
    "raft-lying-leader",
    "pbft-first-run",
    "pbft-normal-case",
    "pbft-view-change",
    "pbft-lying-primary",
    "pbft-too-few-nodes",
    "pbft-too-many-liars",
];

/// Reconstructions of outages in real systems. `docs/networks.md` names the sources.
pub const OUTAGES: &[Shipped] =
    library!["outages/cloudflare-2020", "outages/github-2018", "outages/bonsai-four-nodes", "outages/clock-step",];

/// Three networks in which some nodes reach each other only through a third one, each on several protocols.
/// `docs/networks.md` compares the results.
pub const PARTIAL_CONNECTIVITY: &[Shipped] = library![
    "partial/quorum-loss-raft",
    "partial/quorum-loss-raft-without-pre-vote",
    "partial/quorum-loss-raft-without-check-quorum",
    "partial/quorum-loss-raft-without-both",
    "partial/quorum-loss-multi-paxos",
    "partial/quorum-loss-zab",
    "partial/quorum-loss-vr",
    "partial/constrained-election-raft",
    "partial/constrained-election-raft-without-pre-vote",
    "partial/constrained-election-raft-without-check-quorum",
    "partial/constrained-election-raft-without-both",
    "partial/constrained-election-multi-paxos",
    "partial/constrained-election-zab",
    "partial/constrained-election-vr",
    "partial/chained-raft",
    "partial/chained-raft-without-pre-vote",
    "partial/chained-raft-without-check-quorum",
    "partial/chained-raft-without-both",
    "partial/chained-multi-paxos",
    "partial/chained-zab",
    "partial/chained-vr",
];

/// One scenario for each broken variant, called `<protocol>-<variant>`: every file of `www/scenarios/bugs`. It shows
/// what goes wrong without the rule, in as few steps as possible. The correct protocol survives the same steps.
pub const BUGS: &[Shipped] = include!(concat!(env!("OUT_DIR"), "/bugs.rs"));

/// Returns the scenario in [`BUGS`] that demonstrates a broken variant.
pub fn bug(protocol: &str, variant: &str) -> Option<&'static Shipped> {
    BUGS.iter().find(|bug| bug.stem.strip_prefix(protocol).and_then(|rest| rest.strip_prefix('-')) == Some(variant))
}

/// Alternative endings, which a storyboard (a figure of a run's key moments) shows as its last panel. Each file is
/// named after the scenario whose script it varies.
const ENDINGS: &[Shipped] = library!["endings/raft-figure-8"];

/// Returns `scenario` with its alternative ending, if its script is that of a built-in scenario that has one.
pub fn second_ending(scenario: &Scenario) -> Option<Scenario> {
    let original_of = |ending: &Shipped| find(ending.stem.strip_prefix("endings/")?)?.try_scenario().ok();
    let ending =
        ENDINGS.iter().find(|ending| original_of(ending).is_some_and(|original| original.script == scenario.script))?;
    Some(Scenario { script: ending.try_scenario().ok()?.script, ..scenario.clone() })
}

/// A group of featured scenarios that show the same kind of failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    pub title: &'static str,
    /// For each scenario, its name and the simulated time in ms that its thumbnail shows.
    pub pictures: &'static [(&'static str, u64)],
}

/// The featured scenarios, which a visitor sees first. The `watch` text of each must start with a short sentence.
pub const GROUPS: &[Group] = &[
    Group {
        title: "Split brain and leader change",
        pictures: &[("raft-two-leaders", 3400), ("raft-figure-8", 148), ("zab-epochs", 3100), ("storm-raft", 2300)],
    },
    Group {
        title: "No leader",
        pictures: &[
            ("raft-no-quorum", 3400),
            ("raft-quorum-back", 8700),
            ("vr-view-change", 2500),
            ("sequencer-dies", 1800),
        ],
    },
    Group {
        title: "Termination and FLP",
        pictures: &[("paxos-duel", 116), ("paxos-adversary", 36), ("ben-or-coin", 200), ("paxos-duel-resolved", 320)],
    },
    Group {
        title: "Delivery order",
        pictures: &[("fifo-two-orders", 30), ("sequencer-one-order", 30), ("fifo-reply", 30), ("causal-reply", 30)],
    },
    Group {
        title: "Real outages",
        pictures: &[
            ("outages/cloudflare-2020", 2000),
            ("outages/github-2018", 1900),
            ("outages/bonsai-four-nodes", 2100),
            ("outages/clock-step", 2100),
        ],
    },
    Group {
        title: "Broken on purpose",
        pictures: &[
            ("raft-commit-older-term", 110),
            ("paxos-own-value", 50),
            ("floodset-one-round-less", 250),
            ("floodset-outside", 300),
        ],
    },
];

/// Returns the built-in scenarios other than [`BUGS`].
pub fn all() -> impl Iterator<Item = &'static Shipped> {
    LIBRARY.iter().chain(OUTAGES).chain(PARTIAL_CONNECTIVITY)
}

/// Looks up a scenario by name in [`all`].
pub fn shipped(stem: &str) -> Option<&'static Shipped> {
    all().find(|shipped| shipped.stem == stem)
}

/// Looks up a scenario by name in [`all`] and [`BUGS`].
pub fn find(stem: &str) -> Option<&'static Shipped> {
    all().chain(BUGS).find(|shipped| shipped.stem == stem)
}
