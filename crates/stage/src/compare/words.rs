//! Several runs with the same faults.

use crate::compare::{Bar, Comparison, Fault, FaultChoice, Kind, Reason, Stall, liars};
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
pub const FAULTS: &str = "The faults, scheduled in every run";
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

/// What becomes of a run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Violates,
    /// It ends in a stall that will last.
    StaysStalled,
    /// It has recovered from a stall, and has stalled again.
    StallsRepeatedly,
    /// It ends during its only stall, which may be over soon.
    EndsStalled,
    Recovers,
    NeverStalls,
}

impl Outcome {
    fn of(bar: &Bar, stalls: &[Stall], span: u64) -> Outcome {
        match bar.gaps[..] {
            _ if bar.violated.is_some() => Outcome::Violates,
            _ if stalls.last().is_some_and(|stall| stall.is_lasting) => Outcome::StaysStalled,
            [] => Outcome::NeverStalls,
            [(_, to)] if to >= span => Outcome::EndsStalled,
            [_] => Outcome::Recovers,
            _ => Outcome::StallsRepeatedly,
        }
    }

    fn words(self) -> Option<&'static str> {
        Some(match self {
            Outcome::Violates => "violates a guarantee",
            Outcome::StaysStalled => "stays stalled",
            Outcome::StallsRepeatedly => "stalls repeatedly",
            Outcome::EndsStalled => "is stalled at the last moment shown",
            Outcome::Recovers => "stalls for a while",
            Outcome::NeverStalls => return None,
        })
    }
}

/// What the comparison shows, and what it means. It calls no stall lasting, because only the stall's reason tells that.
pub fn headline(comparison: &Comparison, kind: Kind) -> (String, &'static str) {
    headline_with(comparison, &[], kind)
}

/// Returns each bar with its outcome. `stalls` are those of each bar.
fn outcomes<'a>(comparison: &'a Comparison, stalls: &[Vec<Stall>]) -> Vec<(&'a Bar, Outcome)> {
    let outcome = |(index, bar)| (bar, Outcome::of(bar, stalls.get(index).map_or(&[], Vec::as_slice), comparison.span));
    comparison.bars.iter().enumerate().map(outcome).collect()
}

/// Returns the indexes of the bars that the title of a comparison of protocols is about: those with the worst outcome that it names.
pub(super) fn subjects(comparison: &Comparison, stalls: &[Vec<Stall>]) -> Vec<usize> {
    let outcomes = outcomes(comparison, stalls);
    let with = |wanted| (0..outcomes.len()).filter(|index| outcomes[*index].1 == wanted).collect::<Vec<_>>();
    let named = [Outcome::Violates, Outcome::StaysStalled, Outcome::EndsStalled];
    named.into_iter().map(with).find(|indexes| !indexes.is_empty()).unwrap_or_default()
}

/// Does the same as [`headline`], with the stalls of each bar.
pub(super) fn headline_with(comparison: &Comparison, stalls: &[Vec<Stall>], kind: Kind) -> (String, &'static str) {
    let Comparison { bars, span, .. } = comparison;
    let outcomes = outcomes(comparison, stalls);
    let title = match kind {
        Kind::Networks => in_networks(&outcomes),
        _ => violations(bars, kind).unwrap_or_else(|| standstills(&outcomes, *span, kind)),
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

/// Says which runs stall, and whether they recover.
fn standstills(outcomes: &[(&Bar, Outcome)], span: u64, kind: Kind) -> String {
    let names = |wanted: Outcome| -> Vec<String> {
        outcomes.iter().filter(|(_, outcome)| *outcome == wanted).map(|(run, _)| bar(run, kind).0).collect()
    };
    let (lasting, open) = (names(Outcome::StaysStalled), names(Outcome::EndsStalled));
    let (all, stood) = (number(outcomes.len()), outcomes.len() - names(Outcome::NeverStalls).len());
    let recover = outcomes.iter().all(|(bar, _)| bar.gaps.last().is_none_or(|(_, to)| *to < span));
    let ending = |count: usize| if count == 1 { "s" } else { "" };
    match stood {
        _ if !lasting.is_empty() => format!("{} stay{} stalled.", joined(&lasting), ending(lasting.len())),
        _ if !open.is_empty() => format!("Still stalled at the end: {}.", joined(&open)),
        0 => format!("All {all} run without stalling."),
        _ if stood < outcomes.len() => {
            format!("{} of {all} stall{} for a while.", upper(&number(stood)), ending(stood))
        }
        _ if recover => format!("All {all} stall, and all {all} recover."),
        _ => format!("All {all} stall for a while."),
    }
}

/// Names the protocol of a comparison of networks, and what goes wrong in which of them.
fn in_networks(outcomes: &[(&Bar, Outcome)]) -> String {
    let clause = |alike: &[(&Bar, Outcome)]| {
        let name = |(bar, _): &(&Bar, _)| format!("the {}", crate::setup::words::model(bar.scenario.network.model));
        let networks = match alike.len() {
            all if all == outcomes.len() => format!("all {} networks", number(all)),
            _ => format!("{} network", joined(&Vec::from_iter(alike.iter().map(name)))),
        };
        Some(format!("{} in {networks}", alike[0].1.words()?))
    };
    let clauses: Vec<String> = outcomes.chunk_by(|a, b| a.1 == b.1).filter_map(clause).collect();
    let title = outcomes.first().map_or("", |(bar, _)| bar.scenario.protocol.title);
    match clauses[..] {
        [] => format!("{title} runs without stalling in all {} networks.", number(outcomes.len())),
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

/// Returns when a fault of the leader was due, and why it did not happen.
#[doc(hidden)]
pub fn missed_fault(fault: &Fault) -> (String, String) {
    let happens = if matches!(fault.verb, Verb::Crash { .. }) { "crashes" } else { "is paused" };
    let when = upper(&period(fault.from, fault.from, u64::MAX));
    (format!("{when}:"), format!("No running node leads at this moment, so none {happens}."))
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

/// Returns each reason of a run's stalls once: when that reason was true, and the reason.
pub fn stalls(stalls: &[Stall], span: u64) -> Vec<(String, String)> {
    let mut times: IndexMap<String, Vec<String>> = IndexMap::new();
    for stall in stalls {
        for spell in &stall.spells {
            // "From 5.1 s on" would say that it lasts.
            let when = period(spell.from, spell.to, if stall.is_lasting { span } else { u64::MAX });
            let cut = if spell.to >= span && !stall.is_lasting { " (end of the run)" } else { "" };
            times.entry(reason(&spell.reason)).or_default().push(when + cut);
        }
    }
    times.into_iter().map(|(reason, times)| (format!("{}:", upper(&joined(&times))), reason)).collect()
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
