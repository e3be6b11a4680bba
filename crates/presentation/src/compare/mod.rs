//! Compares how several protocols, network models or variants cope with the same faults.
//!
//! Each of them gets a *bar* on a shared time axis, which shows when it commits and when it stalls. Each is simulated
//! with [`SEEDS`] seeds: the first run is drawn, and the others contribute only their total stall time.

mod active_run;
mod byzantine;
mod choice;
mod faults;
mod plan;
mod protocols;
mod stalls;
pub mod words;

pub use choice::{FaultChoice, FaultChoiceError};
pub use faults::Mark;
pub use protocols::with_same_faults;
pub use stalls::{Reason, Spell, Stall};

pub use words::missed_fault;

/// Returns the leader faults that a bar's run skipped, because it had no leader when they were due.
pub fn missed_faults(comparing: &Comparing, bar: usize) -> Vec<Fault> {
    comparing.missed.get(bar).cloned().unwrap_or_default()
}

/// Returns a bar's [`run_conditions`] and its [`omitted_faults`] as one text.
pub fn conditions(comparing: &Comparing, bar: usize) -> String {
    let omitted = omitted_faults(comparing, bar).unwrap_or_default();
    format!("{} {omitted}", run_conditions(comparing, bar)).trim().to_owned()
}

/// Returns what a reader needs to judge a bar: its timeout, its network, a broken assumption, long pauses, and
/// the other seeds whose faults differ.
pub fn run_conditions(comparing: &Comparing, bar: usize) -> String {
    let scenario = &comparing.comparison.bars[bar].scenario;
    let network = words::network_conditions(scenario, faults::changed_delays(scenario));
    let sentences = [
        words::timeout(scenario),
        (!network.is_empty()).then(|| network.join(" ")),
        words::gst(&comparing.comparison, bar),
        crate::network_panel::words::assumes_tcp(scenario),
        words::long_pauses(comparing.max_pauses_us[bar]),
        words::inexact_runs(comparing.inexact_runs[bar]),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Lists the faults that a bar's run lacks or changes, apart from its [`missed_faults`].
pub fn omitted_faults(comparing: &Comparing, bar: usize) -> Option<String> {
    crate::controls::omissions::describe(&comparing.comparison.bars[bar].scenario, comparing.omissions[bar].clone())
}

/// Returns a title and an explanation that summarise a comparison. They distinguish a permanent stall from one that
/// is merely cut off by the end of the run.
pub fn headline(comparing: &Comparing, kind: Kind) -> (String, &'static str) {
    let lacks = |bar| (omitted_faults(comparing, bar), missed_faults(comparing, bar));
    let faults_differ = (1..comparing.comparison.bars.len()).any(|bar| lacks(bar) != lacks(0));
    let (title, explanation) = words::headline(&comparing.comparison, &comparing.stalls, kind, faults_differ);
    (own_title(comparing).unwrap_or(title), explanation)
}

fn own_title(comparing: &Comparing) -> Option<String> {
    words::own_title(&comparing.comparison, &comparing.stalls, comparing.own_bar?)
}

/// Returns the indexes of the bars in display order. The protocols that the [`headline`] names come first.
pub fn row_order(comparing: &Comparing, kind: Kind) -> Vec<usize> {
    let mut order: Vec<usize> = (0..comparing.comparison.bars.len()).collect();
    if kind == Kind::Protocols {
        let subjects = words::subjects(&comparing.comparison, &comparing.stalls);
        let first = own_title(comparing).and(comparing.own_bar);
        order.compact_sort_by_key(|index| (Some(*index) != first, !subjects.contains(index)));
    }
    order
}

use active_run::ActiveRun;
use consensus_engine::comparison::ComparisonError;
use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{LeaderModel, NodeId, Problem};
use consensus_simulation::replay::{self, FaultReplay, FaultRoles, FaultSchedule, Omission};
use consensus_simulation::scenario::{Action, Recording, Scenario, Scheduler, Verb};
use consensus_simulation::simulation::Options;
use consensus_simulation::sorting::CompactSort;
use consensus_views::setup;
use consensus_views::state::origin::{self, CORRECT};
use stalls::StallObserver;
use std::rc::Rc;

/// The end time of a fault that is never repaired.
const NEVER: u64 = u64::MAX;

/// What the runs differ in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The protocol.
    Protocols,
    /// The network's timing model.
    Networks,
    /// The variant: a broken one, which omits one rule, against the correct protocol.
    Rule,
}

/// A fault that is scheduled in every run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The start time, in µs.
    pub from: u64,
    /// The end time, in µs. It equals `from` for an instantaneous fault, and the end of the comparison for one that is
    /// not repaired by then.
    pub to: u64,
    /// The script step that causes the fault.
    pub verb: Verb,
}

/// The results for one protocol, network model or variant.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub scenario: Rc<Scenario>,
    /// When the first command was committed, µs.
    pub begins: u64,
    /// The start and end of each stall, in µs.
    pub gaps: Vec<(u64, u64)>,
    /// The number of committed commands.
    pub confirmed: u64,
    /// The name of the first guarantee that was violated.
    pub violated: Option<&'static str>,
    /// The total stall time for each seed, in µs. The first belongs to the run that the other fields describe.
    pub still: Vec<u64>,
}

/// The results computed so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    pub bars: Vec<Bar>,
    pub faults: Vec<Fault>,
    /// The length of the time axis, in µs.
    pub span: u64,
}

/// The number of runs per bar. A single run could be unrepresentative.
pub const SEEDS: u64 = 20;

impl Kind {
    /// Returns the identifier of this kind in a URL.
    pub fn id(self) -> &'static str {
        match self {
            Kind::Protocols => "protocols",
            Kind::Networks => "networks",
            Kind::Rule => "rule",
        }
    }

    /// Returns the kinds of comparison that are available for a scenario.
    pub fn of(scenario: &Scenario) -> Vec<Kind> {
        if scenario.protocol.problem != Problem::Replication || scenario.network.scheduler != Scheduler::Random {
            return Vec::new();
        }
        // A comparison needs many long runs, which would take minutes for a protocol written in JavaScript.
        if origin::is_javascript(scenario.protocol) {
            return Vec::new();
        }
        let rule = origin::is_broken_variant(scenario).then_some(Kind::Rule);
        [Kind::Protocols, Kind::Networks].into_iter().chain(rule).collect()
    }
}

/// Computes a comparison in small steps.
pub struct Comparing {
    pub comparison: Comparison,
    /// The remaining runs with the indexes of their bars. The next run is last.
    queue: Vec<(usize, Scenario)>,
    active: Option<ActiveRun>,
    /// For each bar, its stalls with their reasons.
    stalls: Vec<Vec<Stall>>,
    /// For each bar, its longest interval without a commit that is not a stall.
    max_pauses_us: Vec<u64>,
    /// For each bar, the time of its first violation, in µs.
    violations: Vec<Option<u64>>,
    /// For each bar, the leader faults that were skipped for lack of a leader.
    missed: Vec<Vec<Fault>>,
    /// For each bar, the other faults that its run lacks or changes.
    omissions: Vec<Vec<Omission>>,
    /// For each bar, the number of runs that are not drawn, and skip or change a fault.
    inexact_runs: Vec<usize>,
    /// For each bar, the roles that its faults follow.
    roles: Vec<FaultRoles>,
    /// The original run's leader, if it is Byzantine. Every run moves that fault to its own leader.
    byzantine_leader: Option<NodeId>,
    left_out: Vec<&'static AnyProtocol>,
    /// The bar of the original run's protocol, if the protocols differ.
    own_bar: Option<usize>,
}

impl Comparing {
    /// Prepares a comparison that repeats the faults of `recording`.
    pub fn new(recording: Recording, kind: Kind) -> Result<Comparing, ComparisonError> {
        let interventions = recording.interventions.len();
        let mut world = Session::initial_world(recording)?;
        while world.interventions().len() < interventions && world.step() {}
        let schedule = FaultSchedule::with_future_roles(&world);
        let mut scenario = schedule.source().clone();
        scenario.stop.quiescent = false;
        // The scenario's commentary describes only the original run.
        scenario.watch.clear();
        let byzantine_leader = byzantine::byzantine_leader(&scenario);
        plan::keep_clients_busy(&mut scenario);

        let replay_on = |target: Scenario| schedule.replay_on(&target);
        let replays: Vec<FaultReplay> = match kind {
            Kind::Protocols => protocols::scenarios(&scenario)?.into_iter().map(replay_on).collect(),
            Kind::Networks => setup::MODELS.map(|model| plan::in_network(&schedule, &scenario, model)).into(),
            Kind::Rule => {
                [scenario.variant, CORRECT].map(|variant| replay_on(Scenario { variant, ..scenario.clone() })).into()
            }
        };
        let mut faults = faults::of_script(&scenario);
        let span = plan::time_span(&scenario, &faults, &replays);
        for fault in &mut faults {
            fault.to = fault.to.min(span).max(fault.from);
        }
        if replays.iter().any(|replay| has_leader(&replay.scenario)) {
            faults.iter_mut().for_each(|fault| fault.verb = faults::by_role(fault, &schedule));
        }
        let roles = replays.iter().map(|replay| replay.roles.clone()).collect();
        let (mut scenarios, omissions): (Vec<_>, Vec<_>) =
            replays.into_iter().map(|replay| (replay.scenario, replay.omissions)).unzip();
        for scenario in &mut scenarios {
            scenario.stop.at_us = Some(span);
        }
        let left_out = if kind == Kind::Protocols { protocols::left_out(&scenario) } else { Vec::new() };
        let empty_bar = |scenario: &Scenario| Bar {
            scenario: Rc::new(scenario.clone()),
            begins: span,
            gaps: Vec::new(),
            confirmed: 0,
            violated: None,
            still: Vec::new(),
        };
        let mut queue = plan::runs(&scenarios, scenario.seed);
        queue.reverse();
        let comparison = Comparison { bars: scenarios.iter().map(empty_bar).collect(), faults, span };
        Ok(Comparing {
            comparison,
            queue,
            active: None,
            stalls: vec![Vec::new(); scenarios.len()],
            max_pauses_us: vec![0; scenarios.len()],
            violations: vec![None; scenarios.len()],
            missed: vec![Vec::new(); scenarios.len()],
            omissions,
            inexact_runs: vec![0; scenarios.len()],
            roles,
            byzantine_leader,
            left_out,
            own_bar: if kind == Kind::Protocols {
                scenarios.iter().position(|other| other.protocol == scenario.protocol)
            } else {
                None
            },
        })
    }

    /// Returns the protocols that have no bar, because the run has Byzantine nodes and they do not model those.
    pub fn left_out(&self) -> &[&'static AnyProtocol] {
        &self.left_out
    }

    /// Returns the time at which the run of a bar violates a guarantee, µs.
    pub fn violated_at(&self, bar: usize) -> Option<u64> {
        *self.violations.get(bar)?
    }

    /// Returns the stalls of the bar with this index.
    pub fn stalls(&self, bar: usize) -> &[Stall] {
        self.stalls.get(bar).map_or(&[], Vec::as_slice)
    }

    /// Simulates up to `events` events. Returns `false` once there is nothing left to do.
    pub fn advance(&mut self, events: u32) -> bool {
        let span = self.comparison.span;
        let Some(run) = &mut self.active else { return self.start_next_run() };
        // The FLP scheduler needs milliseconds for a single event.
        let events = if run.world.network().adversarial() { 1 } else { events };
        for _ in 0..events {
            if let Some(observer) = run.observer.as_mut().filter(|observer| observer.is_busy()) {
                observer.poll(&run.world);
                return true;
            }
            let has_ended = !run.world.step() || run.world.now() >= span;
            let now = if has_ended { span } else { run.world.now() };
            run.note_faults();
            let is_drawn = run.observer.is_some();
            if is_drawn && run.world.monitor().violated().is_some() {
                self.violations[run.bar].get_or_insert(now);
            }
            // Each commit ends an interval without progress. A long interval is recorded as a stall.
            let has_new_commit = run.poll_commit();
            if has_new_commit || has_ended {
                let stall = run.close_interval(now, has_new_commit);
                self.stalls[run.bar].extend(stall);
            } else if let Some(observer) = &mut run.observer {
                observer.poll(&run.world);
            }
            if has_ended {
                self.finish_run();
                return true;
            }
        }
        true
    }

    /// Starts the next run in the queue. Returns `false` if the queue is empty.
    fn start_next_run(&mut self) -> bool {
        let Some((bar, mut scenario)) = self.queue.pop() else { return false };
        if let Some(leader) = self.byzantine_leader {
            scenario = byzantine::moved_to_leader(scenario, leader, &self.roles[bar]);
        }
        // Only a bar's first run is drawn, so only that run needs a trace and property checks.
        let is_drawn = self.comparison.bars[bar].awaits_first_run();
        let options = Options { trace: is_drawn, properties: is_drawn };
        if let Ok(session) = Session::with(scenario, Vec::new(), options) {
            let observer = if is_drawn { Some(StallObserver::default()) } else { None };
            let mut world = session.world().clone();
            world.follow_roles(&self.roles[bar]);
            self.active = Some(ActiveRun::new(bar, world, observer));
        }
        true
    }

    /// Moves the results of the active run into its bar.
    fn finish_run(&mut self) {
        let Some(run) = self.active.take() else { return };
        let span = self.comparison.span;
        let bar = &mut self.comparison.bars[run.bar];
        let is_drawn = bar.awaits_first_run();
        bar.still.push(run.gaps.iter().map(|(from, to)| to - from).sum());
        if !is_drawn {
            let is_inexact = replay::skipped(&run.world).chain(replay::inexact(&run.world)).next().is_some();
            self.inexact_runs[run.bar] += usize::from(is_inexact);
            return;
        }
        bar.scenario = Rc::new(Scenario::clone(run.world.scenario()));
        bar.violated = run.world.monitor().violated().map(|violation| violation.name);
        bar.begins = run.first_commit_at.unwrap_or(span);
        bar.gaps = run.gaps;
        bar.confirmed = run.committed;
        self.max_pauses_us[run.bar] = run.max_pause_us;
        let shown = self.comparison.faults.iter().filter(|fault| fault.from < span);
        self.missed[run.bar] = shown.filter(|fault| faults::is_missed(fault, &run.world)).cloned().collect();
        let is_missed = |omission: &Omission| {
            let mut missed = self.missed[run.bar].iter();
            missed.any(|fault| {
                *omission == Omission::Action { at_us: fault.from, action: Action::Step(fault.verb.clone()) }
            })
        };
        self.omissions[run.bar].extend(replay::skipped(&run.world).filter(|omission| !is_missed(omission)));
        self.omissions[run.bar].extend(replay::inexact(&run.world));
        // The row of the faults lists the later ones, except for changes of the delays.
        let later = setup::steps_with_times(&run.world.scenario().script).skip(run.world.next_step());
        let later = later.filter(|(_, step)| step.verb.changes_stability() || step.verb.changes_adversary());
        self.omissions[run.bar]
            .extend(later.map(|(at_us, step)| Omission::Action { at_us, action: Action::Step(step.verb.clone()) }));
    }
}

fn has_leader(scenario: &Scenario) -> bool {
    scenario.protocol.model().leadership != LeaderModel::None
}

impl Bar {
    fn has_adversary(&self) -> bool {
        plan::has_adversary(&self.scenario)
    }

    /// Returns whether none of its runs has finished yet.
    fn awaits_first_run(&self) -> bool {
        self.still.is_empty()
    }

    /// Returns the periods before `span` µs in which this bar's network is unstable or an adversary is active.
    pub fn network_faults(&self, span: u64) -> Vec<Fault> {
        faults::of_network(&self.scenario, span)
    }
}

impl Comparison {
    /// Returns the faults that begin within the time that is shown, placed on an axis of `width` pixels.
    pub fn marks(&self, width: f64) -> Vec<Mark> {
        faults::marks(self, width)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::library;

    fn run_comparison(stem: &str, kind: Kind) -> Comparison {
        let scenario = library::find(stem).unwrap().try_scenario().unwrap();
        let mut comparing = Comparing::new(Recording::new(scenario), kind).unwrap();
        while comparing.advance(10_000) {}
        comparing.comparison
    }

    #[test]
    fn four_protocols_stall_under_many_faults_and_recover() {
        let comparison = run_comparison("storm-raft", Kind::Protocols);
        assert_eq!(
            comparison.bars.len(),
            consensus_engine::comparison::protocols().count() + 2,
            "with PBFT and Lamport"
        );
        assert!(!comparison.faults.is_empty());
        for bar in &comparison.bars[..4] {
            assert_eq!(bar.still.len() as u64, SEEDS);
            assert_eq!(bar.violated, None);
            println!("{} {:?} {} {:?}", bar.scenario.protocol.id, bar.gaps, bar.confirmed, bar.still);
            assert!(!bar.gaps.is_empty(), "{} stands still", bar.scenario.protocol.id);
            assert!(bar.gaps.iter().all(|(_, to)| *to < comparison.span), "{} recovers", bar.scenario.protocol.id);
        }
    }

    #[test]
    fn each_protocol_loses_its_own_leader() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.advance(2_000_000);
        let leader = session.world().leaderships().last().unwrap().node;
        assert!(session.perform(Verb::Crash { node: leader }));
        let mut comparing = Comparing::new(session.recording(), Kind::Protocols).unwrap();
        while comparing.advance(10_000) {}
        for bar in &comparing.comparison.bars[..4] {
            let protocol = bar.scenario.protocol.id;
            assert!(
                bar.still.iter().filter(|still| **still > 0).count() > 15,
                "{protocol} stands still: {:?}",
                bar.still
            );
            assert!(bar.still.iter().all(|still| *still < 1_500_000), "{protocol} recovers: {:?}", bar.still);
        }
    }

    #[test]
    fn the_three_networks_are_those_of_the_chooser() {
        let mut comparing = Comparing::new(Recording::new(setup::opening()), Kind::Networks).unwrap();
        // The first seed of each network.
        while comparing.comparison.bars[2].still.is_empty() && comparing.advance(10_000) {}
        let Comparison { bars, span, .. } = &comparing.comparison;
        for (bar, model) in bars.iter().zip(setup::MODELS) {
            let chosen = setup::with_model(&setup::opening(), model);
            assert_eq!((bar.scenario.network, &bar.scenario.script), (chosen.network, &chosen.script));
        }
        let [Fault { from, to, .. }] = bars[1].network_faults(*span)[..] else { panic!("one unstable period") };
        assert_eq!(bars[0].gaps, []);
        assert!(bars[1].gaps.iter().any(|gap| gap.0 < from + 100_000 && (to..*span).contains(&gap.1)));
    }

    #[test]
    fn a_broken_variant_is_compared_with_the_correct_protocol() {
        let storm = library::find("storm-raft").unwrap().try_scenario().unwrap();
        assert_eq!(Kind::of(&storm), [Kind::Protocols, Kind::Networks]);
        let broken = Scenario { variant: "commit-to-log-length", ..storm };
        assert!(Kind::of(&broken).contains(&Kind::Rule));
        let comparing = Comparing::new(Recording::new(broken), Kind::Rule).unwrap();
        let variants: Vec<_> = comparing.comparison.bars.iter().map(|bar| bar.scenario.variant).collect();
        assert_eq!(variants, ["commit-to-log-length", "correct"]);
    }
}
