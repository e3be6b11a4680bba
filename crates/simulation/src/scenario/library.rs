//! The scenarios that come with the playground. They are the files of `www/scenarios`, built into the program. Each
//! file of `www/scenarios/bugs` shows what goes wrong in one broken variant.

use super::format::Scenario;

/// A scenario that comes with the playground.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shipped {
    /// The file's path in `www/scenarios` without `.json`. For [`BUGS`]: the file's name without `.json`.
    pub stem: &'static str,
    /// The file.
    pub json: &'static str,
}

impl Shipped {
    /// Reads the scenario.
    pub fn scenario(&self) -> Result<Scenario, String> {
        Scenario::from_json(self.json)
    }

    /// The title of the scenario.
    pub fn title(&self) -> Option<String> {
        self.scenario().ok().map(|scenario| scenario.title)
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

/// All of them, in the order of the menu.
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

/// What happened in real systems. `docs/networks.md` names the sources.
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

/// One scenario for each broken variant, called `<protocol>-<variant>`: every file of `www/scenarios/bugs`. It shows what
/// goes wrong without the rule, in as few steps as possible. The correct protocol survives the same steps.
pub const BUGS: &[Shipped] = include!(concat!(env!("OUT_DIR"), "/bugs.rs"));

/// The scenario of [`BUGS`] for a broken variant.
pub fn bug(protocol: &str, variant: &str) -> Option<&'static Shipped> {
    BUGS.iter().find(|bug| bug.stem.strip_prefix(protocol).and_then(|rest| rest.strip_prefix('-')) == Some(variant))
}

/// Second endings, which a storyboard shows as its last panel. Each file has the name of the scenario whose script it varies.
const ENDINGS: &[Shipped] = library!["endings/raft-figure-8"];

/// Returns `scenario` with the script of its second ending, if it has the script of a shipped scenario with two endings.
#[doc(hidden)]
pub fn second_ending(scenario: &Scenario) -> Option<Scenario> {
    let original = |ending: &Shipped| find(ending.stem.strip_prefix("endings/")?)?.scenario().ok();
    let ending = ENDINGS.iter().find(|ending| original(ending).is_some_and(|first| first.script == scenario.script))?;
    Some(Scenario { script: ending.scenario().ok()?.script, ..scenario.clone() })
}

/// Scenarios that answer the question "What goes wrong?" in the same way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    pub title: &'static str,
    /// The names of the scenarios, and the moment that the small picture of each one shows, ms.
    pub pictures: &'static [(&'static str, u64)],
}

/// The scenarios that a visitor sees first. What to watch in them begins with a short sentence.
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

/// All scenarios without a broken variant.
pub fn all() -> impl Iterator<Item = &'static Shipped> {
    LIBRARY.iter().chain(OUTAGES).chain(PARTIAL_CONNECTIVITY)
}

/// The scenario of [`all`] called `stem`.
pub fn shipped(stem: &str) -> Option<&'static Shipped> {
    all().find(|shipped| shipped.stem == stem)
}

/// The scenario of [`all`] or [`BUGS`] called `stem`.
pub fn find(stem: &str) -> Option<&'static Shipped> {
    all().chain(BUGS).find(|shipped| shipped.stem == stem)
}
