//! Several runs with the same faults.

use crate::compare::{Bar, Comparison, FaultChoice, Kind, Reason, Stall, liars};
use crate::details::words::guarantee;
use crate::english::{are, count, joined, nodes, number, upper};
use crate::state::origin::missing_rule;
use consensus_engine::properties::Name;
use consensus_engine::protocol::{LeaderModel, NodeId, NodeSet, Problem};
use consensus_engine::scenario::{FOLLOWER, LEADER, Model, Verb};
use indexmap::IndexMap;

pub const OPEN: &str = "Compare with other protocols";
pub const BACK: &str = "Back to the run";
pub const KINDS: &str = "What differs?";
pub const CHOICES: &str = "Which fault?";
pub const SOLID: (&str, &str) = ("Solid:", "entries are committed.");
pub const DOTTED: (&str, &str) = ("Dotted:", "none are.");
pub const STILL: &str = "Time stalled:";
pub const DOTS: &str = "each dot is a run with different random delays. The ring is the run drawn on the left.";
pub const FAULTS: &str = "The faults, in every run";
pub const WAIT: &str = "One moment …";
pub const WATCH: &str = "Click a name to watch that run.";
/// The note of a protocol that has no run.
pub const LEFT_OUT: &str = "Not run: Byzantine nodes are not modelled for this protocol, which assumes honest nodes.";
/// The label of the moment at which a run violates a guarantee.
pub const VIOLATION: &str = "violation";

/// The guarantees whose violation means that two nodes have different logs.
const FORKS: [Name; 2] = [Name::StateMachineSafety, Name::TotalOrder];

pub fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Protocols => "protocols",
        Kind::Networks => "three kinds of network",
        Kind::Rule => "with and without the rule",
    }
}

pub fn choice(choice: FaultChoice) -> &'static str {
    match choice {
        FaultChoice::Own => "as in your run",
        FaultChoice::Crash => "leader crashes",
        FaultChoice::Partition => "minority cut off",
        FaultChoice::Unstable => "unstable network",
        FaultChoice::Adversary => "adversary",
        FaultChoice::Liar => "Byzantine leader",
        FaultChoice::None => "none",
    }
}

/// The name of a run, and what is special about it.
pub fn bar(bar: &Bar, kind: Kind) -> (String, String) {
    let (name, note) = name_and_note(bar, kind);
    let Some(liars) = liars::of(&bar.scenario) else { return (name, note) };
    let (lie, from) =
        (if liars.nodes.len() == 1 { "is Byzantine" } else { "are Byzantine" }, period(liars.from_us, 0, 0));
    let is_late = bar.scenario.stop.at_us.is_some_and(|end| liars.from_us >= end);
    let late = if is_late { ", after the end of this comparison" } else { "" };
    (name, format!("{} {lie} {from}{late}. {note}", nodes(liars.nodes)).trim_end().to_owned())
}

fn name_and_note(bar: &Bar, kind: Kind) -> (String, String) {
    let scenario = &bar.scenario;
    let (title, word) = (scenario.protocol.title.to_owned(), scenario.protocol.epoch_word());
    match kind {
        Kind::Protocols if scenario.protocol.model().leadership == LeaderModel::None => {
            let grows = match scenario.protocol.problem {
                Problem::Replication => "The log grows by one epoch at a time.",
                _ => "Each delivery waits for every node.",
            };
            (title, format!("This protocol has no leader, so the leader’s faults apply to another node. {grows}"))
        }
        Kind::Protocols => {
            let who = crate::protocols::view(scenario.protocol).succession;
            (title, format!("{who} Each new leader has a new {word}."))
        }
        Kind::Networks => {
            let model = scenario.network.model;
            let is_late = model == Model::Synchronous && scenario.script.iter().any(|step| holds_up(&step.verb));
            let promise =
                if is_late { "On time, except for the faults above" } else { crate::setup::words::promises(model)[0] };
            (upper(crate::setup::words::model(model)), promise.to_owned())
        }
        Kind::Rule => match missing_rule(scenario) {
            Some(rule) => (format!("{title} without the rule"), rule.to_owned()),
            None => (format!("{title} with the rule"), String::new()),
        },
    }
}

/// Returns whether a step keeps messages from being handled on time.
fn holds_up(verb: &Verb) -> bool {
    use Verb::*;
    matches!(
        verb,
        Partition { .. } | Cut { .. } | Pause { .. } | Slow { .. } | SlowLink { .. } | Delay { .. } | Drop { .. }
    )
}

/// What the comparison shows, and what it means.
pub fn headline(comparison: &Comparison, kind: Kind) -> (String, &'static str) {
    let bars = &comparison.bars;
    let all = number(bars.len());
    let stood = bars.iter().filter(|bar| !bar.gaps.is_empty()).count();
    let back = bars.iter().filter(|bar| bar.gaps.last().is_none_or(|(_, to)| *to < comparison.span)).count();
    let violated = violations(bars, kind);
    let title = match (stood, back) {
        _ if kind == Kind::Networks => in_networks(comparison),
        _ if violated.is_some() => violated.unwrap_or_default(),
        (0, _) => format!("All {all} run without stalling."),
        (stood, back) if (stood, back) == (bars.len(), bars.len()) => {
            format!("All {all} stall, and all {all} recover.")
        }
        (_, back) if back == bars.len() => {
            format!("{} of {all} {} for a while.", upper(&number(stood)), if stood == 1 { "stalls" } else { "stall" })
        }
        _ => {
            let still = |bar: &&Bar| bar.gaps.last().is_some_and(|(_, to)| *to >= comparison.span);
            let names: Vec<_> = bars.iter().filter(still).map(|run| self::bar(run, kind).0).collect();
            format!("Still stalled at the end: {}.", joined(&names))
        }
    };
    let lead = match kind {
        Kind::Protocols if bars.iter().any(|bar| liars::of(&bar.scenario).is_some()) => {
            "If your run’s leader is Byzantine, so is each leader here, and each of its two copies gets a command. PBFT is safe \
             while fewer than a third of the nodes are Byzantine; the others assume that none is."
        }
        Kind::Protocols if comparison.faults.is_empty() => {
            "These runs have no fault. Choose one to see how the protocols differ."
        }
        Kind::Protocols => {
            "All protocols get the same faults. They differ in their timeouts, and in how they choose the next leader, if any."
        }
        Kind::Networks => "The same protocol and the same faults. Only the network differs.",
        Kind::Rule => "The same faults on the correct protocol, and on a variant that skips one rule.",
    };
    (title, lead)
}

/// Names the protocol of a comparison of networks, and what goes wrong in which of them.
fn in_networks(comparison: &Comparison) -> String {
    let Comparison { bars, span, .. } = comparison;
    let outcome = |bar: &Bar| match bar.gaps.last() {
        _ if bar.violated.is_some() => Some("violates a guarantee"),
        Some((_, to)) if to >= span => Some("stays stalled"),
        Some(_) => Some("stalls for a while"),
        None => None,
    };
    let clause = |alike: &[Bar]| {
        let names = alike.iter().map(|bar| format!("the {}", crate::setup::words::model(bar.scenario.network.model)));
        let networks = match alike.len() {
            all if all == bars.len() => format!("all {} networks", number(all)),
            _ => format!("{} network", joined(&Vec::from_iter(names))),
        };
        Some(format!("{} in {networks}", outcome(&alike[0])?))
    };
    let clauses: Vec<String> = bars.chunk_by(|a, b| outcome(a) == outcome(b)).filter_map(clause).collect();
    let title = bars.first().map_or("", |bar| bar.scenario.protocol.title);
    match clauses[..] {
        [] => format!("{title} runs without stalling in all {} networks.", number(bars.len())),
        _ => format!("{title} {}.", clauses.join(", and ")),
    }
}

/// Says which runs violate a guarantee, if any does.
fn violations(bars: &[Bar], kind: Kind) -> Option<String> {
    let names = |violated: bool| {
        let alike = bars.iter().filter(|run| run.violated.is_some() == violated);
        alike.map(|run| bar(run, kind).0).collect::<Vec<_>>()
    };
    let (first, (broken, kept)) = (bars.iter().find_map(|run| run.violated)?, (names(true), names(false)));
    if kind != Kind::Protocols || broken.len() == 1 {
        return Some(format!("{}: {} is violated.", broken[0], guarantee(first)));
    }
    let forks = bars.iter().filter_map(|run| run.violated).all(|name| FORKS.map(Name::text).contains(&name));
    let but = if kept.is_empty() { String::new() } else { format!(", but not in {}", joined(&kept)) };
    Some(format!("{} in {}{but}.", if forks { "The logs diverge" } else { "A guarantee is violated" }, joined(&broken)))
}

/// Returns when a run violates a guarantee, and which one. `at` is in µs.
pub fn violation(bar: &Bar, at: u64) -> Option<(String, String)> {
    Some((format!("{}:", upper(&period(at, at, u64::MAX))), format!("{} is violated.", guarantee(bar.violated?))))
}

/// A fault, in a few words.
pub fn fault(verb: &Verb) -> String {
    match *verb {
        Verb::Partition { ref groups } => partition(groups),
        Verb::Cut { from, to } => format!("link {} → {} is cut", who(from), who(to)),
        Verb::SlowLink { from, to, .. } => format!("link {} → {} is slow", who(from), who(to)),
        Verb::Crash { node } => format!("{} crashes", who(node)),
        Verb::Restart { node, disk_lost: false } => format!("{} restarts", who(node)),
        Verb::Restart { node, .. } => format!("{} restarts without its disk", who(node)),
        Verb::Pause { node } => format!("{} is paused", who(node)),
        Verb::Slow { node, .. } => format!("{} is slow", who(node)),
        Verb::Skew { node, .. } => format!("{}’s clock changes", who(node)),
        Verb::Drop { .. } => "messages are lost".to_owned(),
        Verb::Duplicate { .. } => "messages are duplicated".to_owned(),
        Verb::Delay { .. } => "messages are delayed".to_owned(),
        Verb::Destabilize(_) => "unstable".to_owned(),
        Verb::StartAdversary => "adversary".to_owned(),
        _ => String::new(),
    }
}

/// A node or a role, as a script names it.
fn who(node: NodeId) -> String {
    match node {
        LEADER => "the leader".to_owned(),
        FOLLOWER => "a follower".to_owned(),
        _ => node.to_string(),
    }
}

/// Names the smaller side of a partition, if there are two sides and it has few nodes.
fn partition(groups: &[NodeSet]) -> String {
    match groups.iter().min_by_key(|group| group.len()) {
        Some(side) if groups.len() <= 2 && side.len() <= 3 => {
            format!("{} {} cut off", joined(&side.iter().map(who).collect::<Vec<_>>()), are(*side))
        }
        _ => "the network is partitioned".to_owned(),
    }
}

/// Says how many faults come too late to be shown, if any does.
pub fn later_faults(comparison: &Comparison) -> Option<String> {
    let later = comparison.faults.iter().filter(|fault| fault.from >= comparison.span).count();
    let faults = upper(&count(later, "later fault is", "later faults are"));
    (later > 0).then(|| format!("{faults} left out: the comparison ends at {}.", seconds(comparison.span)))
}

/// The faults for those who cannot see the picture.
pub fn faults_described(comparison: &Comparison) -> String {
    let shown = comparison.faults.iter().filter(|fault| fault.from < comparison.span);
    let lines = shown
        .map(|shown| format!("{}: {}.", upper(&period(shown.from, shown.to, comparison.span)), fault(&shown.verb)));
    lines.collect::<Vec<_>>().join(" ")
}

/// Returns each reason of a run's stalls once: when it stalled for that reason, and the reason.
pub fn stalls(stalls: &[Stall], span: u64) -> Vec<(String, String)> {
    let mut times: IndexMap<String, Vec<String>> = IndexMap::new();
    for stall in stalls {
        times.entry(reason(&stall.reason)).or_default().push(period(stall.from, stall.to, span));
    }
    times.into_iter().map(|(reason, times)| (format!("Stalled {}:", joined(&times)), reason)).collect()
}

fn reason(reason: &Reason) -> String {
    match reason {
        Reason::Stuck(why) => why.clone(),
        Reason::Adversary => "The adversary holds messages back.".to_owned(),
        Reason::Unstable => "The network is unstable, so messages are late.".to_owned(),
        Reason::NoLeader => "No running node leads.".to_owned(),
        Reason::OpenEpoch => "This log grows only at the end of an epoch.".to_owned(),
        Reason::AwaitsAll => "Each delivery waits for a message from every node.".to_owned(),
        Reason::Lies(leader) => format!("The leader {leader} is Byzantine."),
        Reason::NoQuorum(leader) => format!("{leader} still leads, but reaches no quorum."),
        Reason::Uncommitted(leader) => format!("{leader} leads, and waits for a quorum to acknowledge its entries."),
        Reason::NoRequest(leader) => format!("{leader} leads, and waits for a client’s next request to reach it."),
    }
}

/// A moment or a period, as in "2.2 to 3.3 s".
fn period(from: u64, to: u64, span: u64) -> String {
    let tenths = |us: u64| format!("{:.1}", us as f64 / 1e6);
    match to {
        _ if to >= span => format!("from {} s on", tenths(from)),
        _ if tenths(from) == tenths(to) => format!("at {} s", tenths(from)),
        _ => format!("from {} to {} s", tenths(from), tenths(to)),
    }
}

pub fn seconds(us: u64) -> String {
    format!("{} s", us / 1_000_000)
}

/// The text for those who cannot see the picture.
pub fn described(bar: &Bar) -> String {
    let longest = bar.gaps.iter().map(|(from, to)| to - from).max().unwrap_or(0);
    let entries = format!("{} {}", bar.confirmed, if bar.confirmed == 1 { "entry" } else { "entries" });
    match longest {
        0 => format!("{entries} committed; never stalled"),
        _ => format!("{entries} committed; stalled for at most {}", crate::english::short_seconds(longest)),
    }
}
