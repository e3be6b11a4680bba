//! Labels and summaries for the comparison screen, which runs several protocols, networks or variants under the same
//! faults. Each run is drawn as a *bar* that shows when it commits and when it stalls. Times are in µs, and `span` is
//! the length of the time axis.

use crate::compare::stalls::STALL_THRESHOLD_US;
use crate::compare::{Bar, Comparison, Fault, FaultChoice, Kind, NEVER, Reason, Stall, byzantine, has_leader};
use crate::network_panel;
use consensus_narration::details::words::guarantee;
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, Problem, growing_timeouts};
use consensus_simulation::properties::Name;
use consensus_simulation::replay::{hit_nodes, sides};
use consensus_simulation::scenario::{FOLLOWER, LEADER, Lateness, Model, Scenario, Verb};
use consensus_views::english::{are, count, joined, nodes, number, short_seconds, upper};
use consensus_views::setup;
use consensus_views::state::origin::missing_rule;
use consensus_views::state::violation::LOG_AGREEMENT_PROPERTIES;
use indexmap::IndexMap;

// Buttons and tabs.
pub const OPEN: &str = "Compare with other protocols";
pub const BACK: &str = "Back to the run";
pub const KINDS: &str = "What differs?";
pub const CHOICES: &str = "Which fault?";

// The chart's legend. A pair is a bold term and its explanation.
pub const SOLID: (&str, &str) = ("Solid:", "entries are committed.");
pub const DOTTED: (&str, &str) = ("Dotted:", "none are.");
pub const STILL: &str = "Time stalled:";
pub const DOTS: &str = "each dot is a run with different random delays. The ring is the run drawn on the left.";

// Captions and status messages.
pub const FAULTS: &str = "The faults, scheduled in every run";
pub const WAIT: &str = "One moment …";
pub const WATCH: &str = "Click a name to watch that run. Its clients hardly pause.";
/// The note of a protocol that has no run.
pub const LEFT_OUT: &str = "Not run: Byzantine nodes are not modelled for this protocol, which assumes honest nodes.";
/// The label of the moment at which a run violates a guarantee.
pub const VIOLATION: &str = "violation";

const PARTITIONED: &str = "the network is partitioned";

/// Returns the label of the tab for a kind of comparison.
pub fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Protocols => "protocols",
        Kind::Networks => "three kinds of network",
        Kind::Rule => "with and without the rule",
    }
}

/// Returns the label of a fault that the user can choose.
pub fn choice(choice: FaultChoice) -> &'static str {
    match choice {
        FaultChoice::Own => "as in your run",
        FaultChoice::Crash => "leader crashes",
        FaultChoice::Partition => "minority cut off",
        FaultChoice::Unstable => "unstable network",
        FaultChoice::Adversary => "adversary",
        FaultChoice::Byzantine => "Byzantine leader",
        FaultChoice::None => "none",
    }
}

/// Returns the name of a bar, and a note on what distinguishes it, including any Byzantine nodes.
pub fn bar(bar: &Bar, kind: Kind) -> (String, String) {
    let (name, note) = name_and_note(bar, kind);
    let Some(byzantine) = byzantine::of(&bar.scenario) else { return (name, note) };
    let predicate = if byzantine.nodes.len() == 1 { "is Byzantine" } else { "are Byzantine" };
    let since = open_period(byzantine.from_us);
    let is_late = bar.scenario.stop.at_us.is_some_and(|end| byzantine.from_us >= end);
    let late = if is_late { ", after the end of this comparison" } else { "" };
    let note = format!("{} {predicate} {since}{late}. {note}", nodes(byzantine.nodes));
    (name, note.trim_end().to_owned())
}

/// States the main timeout of a run, if its protocol has one.
pub(super) fn timeout(scenario: &Scenario) -> Option<String> {
    let (min_ms, max_ms) = network_panel::timeout::range_ms(scenario)?;
    let growth = if scenario.settings.contains(&growing_timeouts::ENABLED) { ", growing" } else { "" };
    Some(format!(
        "{}: {}{growth}.",
        network_panel::words::timeout(scenario.protocol),
        network_panel::words::range(min_ms * 1000, max_ms * 1000)
    ))
}

/// States the faults of a run's network that have no time, and so are not drawn.
pub(super) fn network_conditions(
    scenario: &Scenario,
    changed_delays: impl Iterator<Item = (u64, Lateness)>,
) -> Vec<String> {
    let network = scenario.network;
    let shares = [(network.loss_ppm, "lost"), (network.duplication_ppm, "duplicated")];
    let shares = shares.into_iter().filter(|(ppm, _)| *ppm > 0);
    let mut sentences: Vec<String> =
        shares.map(|(ppm, fate)| format!("Messages {fate}: {} %.", f64::from(ppm) / 10_000.0)).collect();
    sentences.extend(changed_delays.map(|(at_us, late)| {
        let delays = network_panel::words::range(late.min_us, late.max_us);
        format!("Delays of {delays} {}.", open_period(at_us))
    }));
    sentences
}

/// Says that a bar is solid during pauses that would be stalls in an ordinary run, if it is.
pub(super) fn long_pauses(max_pause_us: u64) -> Option<String> {
    let longest = short_seconds(max_pause_us);
    (max_pause_us > STALL_THRESHOLD_US)
        .then(|| format!("The solid part has pauses of up to {longest}, which count as slow progress here."))
}

/// Says how many of a bar's dots stand for runs that skip or change a fault, if any does.
pub(super) fn inexact_runs(runs: usize) -> Option<String> {
    (runs > 0).then(|| format!("A fault is skipped or different in {runs} of the other runs (dots)."))
}

/// Says that a partially synchronous run ends before GST, or else when Δ begins to bind its adversary.
pub(super) fn gst(comparison: &Comparison, bar: usize) -> Option<String> {
    let bar = &comparison.bars[bar];
    if bar.scenario.network.model != Model::PartiallySynchronous {
        return None;
    }
    let faults = bar.network_faults(comparison.span);
    if faults.iter().any(|fault| fault.from < fault.to && fault.to == comparison.span) {
        return Some("This run ends before GST.".to_owned());
    }
    let mut is_adversary_active = false;
    let mut bound_from_us = None;
    for (at_us, step) in setup::steps_with_times(&bar.scenario.script) {
        if step.verb.changes_adversary() {
            is_adversary_active = step.verb == Verb::StartAdversary;
        }
        if step.verb.changes_stability() || step.verb == Verb::StartAdversary {
            bound_from_us = (is_adversary_active && step.verb == Verb::Stabilize).then_some(at_us);
        }
    }
    bound_from_us.map(|at_us| format!("The network stabilises at {} s.", rounded_seconds(at_us)))
}

fn bar_name(bar: &Bar, kind: Kind) -> String {
    let (name, _) = name_and_note(bar, kind);
    name
}

fn name_and_note(bar: &Bar, kind: Kind) -> (String, String) {
    let scenario = &bar.scenario;
    let title = scenario.protocol.title.to_owned();
    let epoch_word = scenario.protocol.epoch_word();
    match kind {
        Kind::Protocols if scenario.protocol.model().leadership == LeaderModel::None => {
            let progress_note = match scenario.protocol.problem {
                Problem::Replication => "The log grows by one epoch at a time.",
                _ => "Each delivery waits for every node.",
            };
            (title, format!("This protocol has no leader, so the faults hit ordinary nodes. {progress_note}"))
        }
        Kind::Protocols => {
            let succession = consensus_views::protocols::view(scenario.protocol).succession;
            (title, format!("{succession} Each new leader has a new {epoch_word}."))
        }
        Kind::Networks => {
            let model = scenario.network.model;
            let is_late = model == Model::Synchronous && scenario.script.iter().any(|step| delays_messages(&step.verb));
            let promise = if is_late {
                "On time, except for the faults above"
            } else {
                consensus_views::setup::words::promises(model)[0]
            };
            (upper(consensus_views::setup::words::model(model)), promise.to_owned())
        }
        Kind::Rule => match missing_rule(scenario) {
            Some(rule) => (format!("{title} without the rule"), rule.to_owned()),
            None => (format!("{title} with the rule"), String::new()),
        },
    }
}

/// Returns whether a step keeps messages from being handled on time.
fn delays_messages(verb: &Verb) -> bool {
    use Verb::*;
    matches!(
        verb,
        Partition { .. } | Cut { .. } | Pause { .. } | Slow { .. } | SlowLink { .. } | Delay { .. } | Drop { .. }
    )
}

/// How a run copes with the faults.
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

    /// Returns the verb phrase for this outcome, or `None` if there is nothing to report.
    fn phrase(self) -> Option<&'static str> {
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

/// Pairs each bar with its outcome. `stalls` is indexed by bar.
fn outcomes<'a>(comparison: &'a Comparison, stalls: &[Vec<Stall>]) -> Vec<(&'a Bar, Outcome)> {
    let outcome = |(index, bar)| (bar, Outcome::of(bar, stalls.get(index).map_or(&[], Vec::as_slice), comparison.span));
    comparison.bars.iter().enumerate().map(outcome).collect()
}

/// Returns the indexes of the bars that the title names in a comparison of protocols: those with the worst outcome.
pub(super) fn subjects(comparison: &Comparison, stalls: &[Vec<Stall>]) -> Vec<usize> {
    let outcomes = outcomes(comparison, stalls);
    let indexes_with = |wanted: Outcome| -> Vec<usize> {
        let matching = outcomes.iter().enumerate().filter(|(_, (_, outcome))| *outcome == wanted);
        matching.map(|(index, _)| index).collect()
    };
    let worst_first = [Outcome::Violates, Outcome::StaysStalled];
    let worst = worst_first.into_iter().map(indexes_with).find(|indexes| !indexes.is_empty());
    worst.unwrap_or_else(|| stalled_at_end(&outcomes, comparison.span))
}

/// Returns the indexes of all runs that end in a stall, if one of these stalls is longer than an ordinary election.
fn stalled_at_end(outcomes: &[(&Bar, Outcome)], span: u64) -> Vec<usize> {
    const MIN_STALL_US: u64 = 1_000_000;
    let last_stall_us = |index: usize| {
        let (bar, _) = outcomes[index];
        bar.gaps.last().filter(|(_, to)| *to >= span).map(|(from, to)| to - from)
    };
    if (0..outcomes.len()).filter_map(last_stall_us).all(|us| us < MIN_STALL_US) {
        return Vec::new();
    }
    (0..outcomes.len()).filter(|index| last_stall_us(*index).is_some()).collect()
}

/// Returns a title about the bar `own`, if the usual title would name only other protocols that stall.
pub(super) fn own_title(comparison: &Comparison, stalls: &[Vec<Stall>], own: usize) -> Option<String> {
    let subjects = subjects(comparison, stalls);
    if subjects.contains(&own) || comparison.bars[*subjects.first()?].violated.is_some() {
        return None;
    }
    let (bar, outcome) = outcomes(comparison, stalls)[own];
    let (_, worst) = outcomes(comparison, stalls)[subjects[0]];
    let others = upper(&count(subjects.len(), "other protocol", "other protocols"));
    let fate = match (worst, subjects.len()) {
        (Outcome::StaysStalled, 1) => "stays stalled",
        (Outcome::StaysStalled, _) => "stay stalled",
        (_, 1) => "is still stalled at the end",
        _ => "are still stalled at the end",
    };
    Some(format!("{} {}. {others} {fate}.", bar.scenario.protocol.title, outcome.phrase().unwrap_or("does not stall")))
}

/// Returns a title and an explanation that summarise a comparison. `stalls` shows which stalls are permanent.
pub fn headline(
    comparison: &Comparison,
    stalls: &[Vec<Stall>],
    kind: Kind,
    faults_differ: bool,
) -> (String, &'static str) {
    let Comparison { bars, span, .. } = comparison;
    let outcomes = outcomes(comparison, stalls);
    let title = match kind {
        Kind::Networks => networks_title(&outcomes),
        _ => violations_title(bars, kind).unwrap_or_else(|| stalls_title(&outcomes, *span, kind)),
    };
    let has_network_fault = |bar: &Bar| {
        let scenario = &bar.scenario;
        let changes_delays =
            scenario.script.iter().any(|step| step.verb.changes_stability() && step.verb != scenario.usual_delays());
        changes_delays || scenario.network.loss_ppm > 0 || !bar.network_faults(*span).is_empty()
    };
    let has_adversary = bars.iter().all(|bar| bar.has_adversary());
    let explanation = match kind {
        Kind::Protocols if bars.iter().any(|bar| byzantine::of(&bar.scenario).is_some()) => {
            "If your run’s leader is Byzantine, so is each leader here, and each of its two copies gets a command. PBFT is safe \
             while fewer than a third of the nodes are Byzantine; the others assume that none is."
        }
        Kind::Protocols if comparison.faults.is_empty() && !bars.iter().any(has_network_fault) => {
            "These runs have no fault. Choose one to see how the protocols differ."
        }
        Kind::Protocols if faults_differ => {
            "Not every protocol gets the same faults. Its row says what differs, so compare the rows with care."
        }
        Kind::Protocols
            if has_adversary && bars.iter().all(|bar| bar.scenario.network.model == Model::Asynchronous) =>
        {
            "All protocols run against the adversary in an asynchronous network. Each row gives its timeout."
        }
        Kind::Protocols => {
            "All protocols get the same faults. Each row gives its timeout, and how it chooses the next leader, if any."
        }
        Kind::Networks if has_adversary => {
            "One adversary, limited only by the model. Δ binds it always, only from GST on, or never."
        }
        Kind::Networks => "The same protocol and the same faults, as far as each network allows them.",
        Kind::Rule if faults_differ => {
            "The correct protocol, and a variant that skips one rule. Their faults differ, as the rows say."
        }
        Kind::Rule => "The same faults on the correct protocol, and on a variant that skips one rule.",
    };
    (title, explanation)
}

/// Says which runs stall, and whether they recover.
fn stalls_title(outcomes: &[(&Bar, Outcome)], span: u64, kind: Kind) -> String {
    let names = |wanted: Outcome| -> Vec<String> {
        outcomes.iter().filter(|(_, outcome)| *outcome == wanted).map(|(bar, _)| bar_name(bar, kind)).collect()
    };
    let lasting = names(Outcome::StaysStalled);
    let stalled_at_end =
        Vec::from_iter(stalled_at_end(outcomes, span).into_iter().map(|index| bar_name(outcomes[index].0, kind)));
    let total = number(outcomes.len());
    let stalled_count = outcomes.len() - names(Outcome::NeverStalls).len();
    let verb_suffix = |count: usize| if count == 1 { "s" } else { "" };
    if !lasting.is_empty() {
        format!("{} stay{} stalled.", joined(&lasting), verb_suffix(lasting.len()))
    } else if !stalled_at_end.is_empty() {
        format!("Still stalled at the end: {}.", joined(&stalled_at_end))
    } else if stalled_count == 0 {
        format!("All {total} run without stalling.")
    } else if stalled_count < outcomes.len() {
        format!("{} of {total} stall{} for a while.", upper(&number(stalled_count)), verb_suffix(stalled_count))
    } else if outcomes.iter().any(|(bar, _)| bar.gaps.last().is_some_and(|(_, to)| *to >= span)) {
        format!("All {total} stall at times.")
    } else {
        format!("All {total} stall, and all {total} recover.")
    }
}

/// Says what goes wrong in which network. Adjacent networks with the same outcome share a clause.
fn networks_title(outcomes: &[(&Bar, Outcome)]) -> String {
    let mut clauses = Vec::new();
    for group in outcomes.chunk_by(|(_, left), (_, right)| left == right) {
        let (_, outcome) = group[0];
        let Some(phrase) = outcome.phrase() else { continue };
        if group.len() == outcomes.len() {
            clauses.push(format!("{phrase} in all {} networks", number(group.len())));
        } else {
            let models = group.iter().map(|(bar, _)| consensus_views::setup::words::model(bar.scenario.network.model));
            let names: Vec<String> = models.map(|model| format!("the {model}")).collect();
            clauses.push(format!("{phrase} in {} network", joined(&names)));
        }
    }

    let title = outcomes.first().map_or("", |(bar, _)| bar.scenario.protocol.title);
    match clauses[..] {
        [] => format!("{title} runs without stalling in all {} networks.", number(outcomes.len())),
        _ => format!("{title} {}.", clauses.join(", and ")),
    }
}

/// Says which runs violate a guarantee, if any does.
fn violations_title(bars: &[Bar], kind: Kind) -> Option<String> {
    let first_violation = bars.iter().find_map(|bar| bar.violated)?;
    let mut violating = Vec::new();
    let mut safe = Vec::new();
    for bar in bars {
        let group = if bar.violated.is_some() { &mut violating } else { &mut safe };
        group.push(bar_name(bar, kind));
    }

    if kind != Kind::Protocols || violating.len() == 1 {
        return Some(format!("{}: {} is violated.", violating[0], guarantee(first_violation)));
    }
    let logs_diverge =
        bars.iter().filter_map(|run| run.violated).all(|name| LOG_AGREEMENT_PROPERTIES.map(Name::text).contains(&name));
    let exceptions = if safe.is_empty() { String::new() } else { format!(", but not in {}", joined(&safe)) };
    let problem = if logs_diverge { "The logs diverge" } else { "A guarantee is violated" };
    Some(format!("{problem} in {}{exceptions}.", joined(&violating)))
}

/// Returns when a run violates a guarantee, and which one. `at` is in µs.
pub fn violation(bar: &Bar, at: u64) -> Option<(String, String)> {
    Some((format!("{}:", upper(&instant(at))), format!("{} is violated.", guarantee(bar.violated?))))
}

/// Returns when a fault of the leader was due, and why it did not happen.
pub fn missed_fault(fault: &Fault) -> (String, String) {
    let happens = if matches!(fault.verb, Verb::Crash { .. }) { "crashes" } else { "is paused" };
    let when = upper(&instant(fault.from));
    (format!("{when}:"), format!("No running node leads at this moment, so none {happens}."))
}

/// Returns the short label of a fault.
pub fn fault(verb: &Verb) -> String {
    match *verb {
        Verb::Partition { ref groups } => partition(groups),
        Verb::Cut { from, to } => format!("{} is cut", link_name(from, to)),
        Verb::SlowLink { from, to, .. } => format!("{} is slow", link_name(from, to)),
        Verb::Crash { node } => format!("{} crashes", node_name(node)),
        Verb::Restart { node, disk_lost: false } => format!("{} restarts", node_name(node)),
        Verb::Restart { node, .. } => format!("{} restarts without its disk", node_name(node)),
        Verb::Pause { node } => format!("{} is paused", node_name(node)),
        Verb::Slow { node, .. } => format!("{} is slow", node_name(node)),
        Verb::Skew { node, .. } => format!("{}’s clock changes", node_name(node)),
        Verb::Drop { .. } => "messages are lost".to_owned(),
        Verb::Duplicate { .. } => "messages are duplicated".to_owned(),
        Verb::Delay { .. } => "messages are delayed".to_owned(),
        Verb::Destabilize(_) => "unstable".to_owned(),
        Verb::StartAdversary => "adversary".to_owned(),
        _ => String::new(),
    }
}

/// Works like [`fault`], but describes the nodes of a partition by their roles, which are the same in every run.
pub(super) fn fault_in(comparison: &Comparison, verb: &Verb) -> String {
    let (Verb::Partition { groups }, Some(bar)) = (verb, comparison.bars.first()) else { return fault(verb) };
    if !comparison.bars.iter().any(|bar| has_leader(&bar.scenario)) {
        return fault(verb);
    }
    let hit = hit_nodes(verb, bar.scenario.nodes);
    if hit.is_empty() || sides(groups, bar.scenario.nodes).len() > 2 {
        return PARTITIONED.to_owned();
    }
    let followers = hit.iter().filter(|node| *node != LEADER).count();
    let leader = hit.contains(LEADER).then(|| node_name(LEADER));
    let followers = (followers > 0).then(|| count(followers, "follower", "followers"));
    format!("{} {} cut off", joined(&Vec::from_iter(leader.into_iter().chain(followers))), are(hit))
}

/// Returns a fault's label without its articles and its verb.
pub(super) fn shortened(label: &str) -> String {
    label.split(' ').filter(|word| !["the", "a", "is", "are"].contains(word)).collect::<Vec<_>>().join(" ")
}

/// Returns the name of a node, or of a role such as "the leader".
fn node_name(node: NodeId) -> String {
    match node {
        LEADER => "the leader".to_owned(),
        FOLLOWER => "a follower".to_owned(),
        _ => node.to_string(),
    }
}

fn link_name(from: NodeId, to: NodeId) -> String {
    let [from, to] = [from, to].map(|node| match node {
        LEADER => "leader".to_owned(),
        FOLLOWER => "follower".to_owned(),
        _ => node.to_string(),
    });
    format!("link {from} → {to}")
}

/// Describes a partition. If it has two sides and one is small, names the nodes on that side.
fn partition(groups: &[NodeSet]) -> String {
    const MAX_NAMED_NODES: usize = 3;
    match groups.iter().min_by_key(|group| group.len()) {
        Some(side) if groups.len() <= 2 && side.len() <= MAX_NAMED_NODES => {
            format!("{} {} cut off", joined(&side.iter().map(node_name).collect::<Vec<_>>()), are(*side))
        }
        _ => PARTITIONED.to_owned(),
    }
}

/// Says how many faults come too late to be shown, if any does.
pub fn later_faults(comparison: &Comparison) -> Option<String> {
    let later = comparison.faults.iter().filter(|fault| fault.from >= comparison.span).count();
    let faults = upper(&count(later, "later fault is", "later faults are"));
    (later > 0).then(|| format!("{faults} left out: the comparison ends at {}.", seconds(comparison.span)))
}

/// Describes the faults for screen readers.
pub fn faults_described(comparison: &Comparison) -> String {
    let shown = comparison.faults.iter().filter(|fault| fault.from < comparison.span);
    let lines = shown.map(|shown| {
        format!("{}: {}.", upper(&period(shown.from, shown.to, comparison.span)), fault_in(comparison, &shown.verb))
    });
    lines.collect::<Vec<_>>().join(" ")
}

/// Returns one pair for each distinct reason of a run's stalls: the periods in which it applied, and its description.
pub fn stalls(stalls: &[Stall], span: u64) -> Vec<(String, String)> {
    let mut times: IndexMap<String, Vec<String>> = IndexMap::new();
    for stall in stalls {
        for spell in &stall.spells {
            // Only a permanent stall gets an open-ended period such as "from 5.1 s on".
            let when = period(spell.from, spell.to, if stall.is_lasting { span } else { NEVER });
            let suffix = if spell.to >= span && !stall.is_lasting { " (end of the run)" } else { "" };
            times.entry(reason(&spell.reason)).or_default().push(when + suffix);
        }
    }
    times.into_iter().map(|(reason, times)| (format!("{}:", upper(&joined(&times))), reason)).collect()
}

fn reason(reason: &Reason) -> String {
    match reason {
        Reason::Stuck(why) | Reason::Found(why) => why.clone(),
        Reason::Adversary => "The adversary holds messages back.".to_owned(),
        Reason::Unstable => "The network is unstable, so messages can be late or lost.".to_owned(),
        Reason::NoLeader => "No running node leads.".to_owned(),
        Reason::OpenEpoch => "This log grows only at the end of an epoch.".to_owned(),
        Reason::AwaitsAll => "Each delivery waits for a message from every node.".to_owned(),
        Reason::Equivocates(leader) => format!("The leader {leader} is Byzantine."),
        Reason::NoQuorum(leader) => format!("{leader} still leads, but reaches no quorum."),
        Reason::Uncommitted(leader) => format!("{leader} leads, and waits for a quorum to acknowledge its entries."),
        Reason::NoRequest(leader) => format!("{leader} leads, and waits for a client’s next request to reach it."),
    }
}

/// Formats a period, as in "from 2.2 to 3.3 s" or "at 2.2 s". One that reaches `span` is open-ended.
fn period(from: u64, to: u64, span: u64) -> String {
    if to >= span {
        return open_period(from);
    }
    let [from, to] = [from, to].map(rounded_seconds);
    if from == to { format!("at {from} s") } else { format!("from {from} to {to} s") }
}

fn instant(at: u64) -> String {
    period(at, at, NEVER)
}

fn open_period(from: u64) -> String {
    format!("from {} s on", rounded_seconds(from))
}

fn rounded_seconds(us: u64) -> String {
    format!("{:.1}", us as f64 / 1e6)
}

/// Formats a time in whole seconds, rounding down.
pub fn seconds(us: u64) -> String {
    format!("{} s", us / 1_000_000)
}

/// Describes a bar for screen readers.
pub fn described(bar: &Bar) -> String {
    let longest = bar.gaps.iter().map(|(from, to)| to - from).max().unwrap_or(0);
    let entries = format!("{} {}", bar.confirmed, if bar.confirmed == 1 { "entry" } else { "entries" });
    match longest {
        0 => format!("{entries} committed; never stalled"),
        _ => format!("{entries} committed; stalled for at most {}", short_seconds(longest)),
    }
}
