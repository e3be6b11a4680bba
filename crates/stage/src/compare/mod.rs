//! Several runs with the same faults, on one clock.

mod choice;
mod faults;
mod liars;
mod protocols;
mod stalls;
pub mod words;

pub use choice::FaultChoice;
pub use faults::Mark;
pub use protocols::with_same_faults;
pub use stalls::{Reason, Spell, Stall};

/// What only the page uses. It is not offered to programs.
#[doc(hidden)]
pub mod internal {
    use super::{Comparing, Fault, Kind};

    pub use super::words::missed_fault;

    /// Returns the faults of the leader that do not happen in the run of a bar, because no node leads at their time.
    pub fn missed_faults(comparing: &Comparing, bar: usize) -> Vec<Fault> {
        comparing.missed.get(bar).cloned().unwrap_or_default()
    }

    /// Returns what a comparison shows, and what that means. It tells a lasting stall from one in which a run merely ends.
    pub fn headline(comparing: &Comparing, kind: Kind) -> (String, &'static str) {
        super::words::headline_with(&comparing.comparison, &comparing.stalls, kind)
    }

    /// Returns the indexes of the bars in the order of their rows. The protocols that the [`headline`] is about come first.
    pub fn row_order(comparing: &Comparing, kind: Kind) -> Vec<usize> {
        let mut order: Vec<usize> = (0..comparing.comparison.bars.len()).collect();
        if kind == Kind::Protocols {
            let subjects = super::words::subjects(&comparing.comparison, &comparing.stalls);
            order.sort_by_key(|index| !subjects.contains(index));
        }
        order
    }
}

use crate::setup::{self, LateMessages};
use crate::state::origin::{self, CORRECT};
use consensus_engine::comparison;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocol::{LeaderModel, NodeId, Problem};
use consensus_engine::scenario::{Model, Recording, Scenario, Scheduler, Verb, default_clients};
use consensus_engine::session::Session;
use consensus_engine::simulation::{Options, World};
use stalls::{Observations, STILL_US};
use std::rc::Rc;

/// The time that is shown after an adversary has begun, and the longest time that a protocol without a leader may take for a
/// command against it before that counts as a stall, µs.
const AFTER_ADVERSARY_US: u64 = 10_000_000;
const SLOWED_EPOCH_US: u64 = 4_000_000;

/// What the runs differ in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The protocol.
    Protocols,
    /// What the network promises.
    Networks,
    /// Whether the rule is kept that the variant leaves out.
    Rule,
}

/// What happened to all runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// µs.
    pub from: u64,
    /// µs; the same as `from` if it does not last, and the end of the comparison if it is not mended by then.
    pub to: u64,
    pub verb: Verb,
}

/// One of the runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub scenario: Rc<Scenario>,
    /// When the first command was committed, µs.
    pub begins: u64,
    /// The later times without a newly committed command, µs: from, to.
    pub gaps: Vec<(u64, u64)>,
    /// The number of committed commands.
    pub confirmed: u64,
    /// The first violation of a guarantee.
    pub violated: Option<&'static str>,
    /// For each seed, how long the run stood still in all, µs. The first one is the run that `gaps` shows.
    pub still: Vec<u64>,
}

/// The runs, as far as they are computed.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    pub bars: Vec<Bar>,
    pub faults: Vec<Fault>,
    /// The time that is shown, µs.
    pub span: u64,
}

/// The number of seeds. One seed is an anecdote.
pub const SEEDS: u64 = 20;
/// The longest pause of a client between two commands, µs.
const THINK_US: u64 = 100_000;
/// The time after the last fault in which a run may recover, µs, and the longest time that is shown.
const AFTER_US: u64 = 3_000_000;
const LONGEST_US: u64 = 15_000_000;
/// The time of a run without faults, µs.
const SHORTEST_US: u64 = 5_000_000;

impl Kind {
    /// Returns its name in an address.
    pub fn id(self) -> &'static str {
        match self {
            Kind::Protocols => "protocols",
            Kind::Networks => "networks",
            Kind::Rule => "rule",
        }
    }

    /// Returns what can be compared in a run.
    pub fn of(scenario: &Scenario) -> Vec<Kind> {
        if scenario.protocol.problem != Problem::Replication || scenario.network.scheduler != Scheduler::Random {
            return Vec::new();
        }
        // A comparison computes many long runs, which takes minutes in an interpreter.
        if origin::is_script(scenario.protocol) {
            return Vec::new();
        }
        let rule = origin::is_broken_variant(scenario).then_some(Kind::Rule);
        [Kind::Protocols, Kind::Networks].into_iter().chain(rule).collect()
    }
}

/// Computes a comparison in small steps.
pub struct Comparing {
    pub comparison: Comparison,
    /// What is still to be computed, the next one last: the number of the bar, and the run.
    waiting: Vec<(usize, Scenario)>,
    running: Option<Running>,
    /// By bar: its gaps with their reasons.
    stalls: Vec<Vec<Stall>>,
    /// By bar: the time of its first violation, µs.
    violations: Vec<Option<u64>>,
    /// By bar: the faults that found no leader.
    missed: Vec<Vec<Fault>>,
    /// The leader of the given run, if it lies. In each other run, the leader of that run takes its place.
    lying_leader: Option<NodeId>,
    left_out: Vec<&'static AnyProtocol>,
}

struct Running {
    bar: usize,
    world: World,
    /// When the first command was committed, µs.
    begins: Option<u64>,
    /// When a command was last committed, µs, and how many there were.
    committed_at: u64,
    committed: u64,
    gaps: Vec<(u64, u64)>,
    /// Only for a run that is drawn.
    observations: Option<Observations>,
}

impl Comparing {
    /// Prepares the comparison of a run, with everything that was done to it. An error is one sentence.
    pub fn new(recording: Recording, kind: Kind) -> Result<Comparing, String> {
        let mut scenario = comparison::with_faults(recording)?;
        let mut faults = faults::of_script(&scenario);
        let own = if kind == Kind::Networks { &in_network(&scenario, Model::PartiallySynchronous) } else { &scenario };
        let periods = [&scenario, own].map(|scenario| faults::of_network(scenario, LONGEST_US)).concat();
        // A period without an end is shown for as long as the recovery from a fault.
        let periods = periods.iter().map(|period| if period.to < LONGEST_US { period.to } else { period.from });
        let lie = liars::of(&scenario).map(|liars| liars.from_us);
        let ends = faults.iter().map(|fault| if fault.to == faults::NEVER { fault.from } else { fault.to });
        let last = ends.chain(periods).chain(lie).max();
        let after = if has_adversary(&scenario) { AFTER_ADVERSARY_US } else { AFTER_US };
        let span = last.map_or(SHORTEST_US, |last| last + after).min(LONGEST_US);
        faults.iter_mut().for_each(|fault| fault.to = fault.to.min(span).max(fault.from));
        (scenario.stop.at_us, scenario.stop.quiescent) = (Some(span), false);
        // It tells what happens in one of the runs only.
        scenario.watch.clear();
        let lying_leader = liars::lying_leader(&scenario);
        // They go on for as long as the run is shown, and ask so often that a gap has another reason.
        let clients = scenario.clients.get_or_insert_with(default_clients);
        clients.operations = clients.operations.max(1000);
        clients.think_us = clients.think_us.min(THINK_US);
        let scenarios = match kind {
            Kind::Protocols => protocols::scenarios(&scenario)?,
            Kind::Networks => setup::MODELS.map(|model| in_network(&scenario, model)).to_vec(),
            Kind::Rule => [scenario.variant, CORRECT].map(|variant| Scenario { variant, ..scenario.clone() }).to_vec(),
        };
        let left_out = if kind == Kind::Protocols { protocols::left_out(&scenario) } else { Vec::new() };
        let bar = |scenario: &Scenario| Bar {
            scenario: Rc::new(scenario.clone()),
            begins: span,
            gaps: Vec::new(),
            confirmed: 0,
            violated: None,
            still: Vec::new(),
        };
        let seeds = (0..SEEDS).map(|more| scenario.seed.wrapping_add(more));
        let runs = seeds.flat_map(|seed| {
            scenarios.iter().cloned().enumerate().map(move |(bar, scenario)| (bar, Scenario { seed, ..scenario }))
        });
        let mut waiting: Vec<_> = runs.collect();
        waiting.reverse();
        let comparison = Comparison { bars: scenarios.iter().map(bar).collect(), faults, span };
        let (stalls, violations) = (vec![Vec::new(); scenarios.len()], vec![None; scenarios.len()]);
        let missed = vec![Vec::new(); scenarios.len()];
        Ok(Comparing { comparison, waiting, running: None, stalls, violations, missed, lying_leader, left_out })
    }

    /// Returns the protocols that have no bar, because the run has liars and their nodes cannot be made to lie.
    pub fn left_out(&self) -> &[&'static AnyProtocol] {
        &self.left_out
    }

    /// Returns the time at which the run of a bar violates a guarantee, µs.
    pub fn violated_at(&self, bar: usize) -> Option<u64> {
        *self.violations.get(bar)?
    }

    /// Returns the gaps of a bar, by its place in the comparison, with their reasons.
    pub fn stalls(&self, bar: usize) -> &[Stall] {
        self.stalls.get(bar).map_or(&[], Vec::as_slice)
    }

    /// Computes up to `events` events. Returns whether there is more to do.
    pub fn advance(&mut self, events: u32) -> bool {
        let span = self.comparison.span;
        let Some(running) = &mut self.running else {
            let Some((bar, mut scenario)) = self.waiting.pop() else { return false };
            if let Some(liar) = self.lying_leader {
                scenario = liars::moved_to_leader(scenario, liar);
            }
            // Only the runs that are drawn are judged and explained.
            let drawn = self.comparison.bars[bar].still.is_empty();
            if drawn {
                self.comparison.bars[bar].scenario = Rc::new(scenario.clone());
            }
            let options = Options { trace: drawn, properties: drawn };
            if let Ok(session) = Session::with(scenario, Vec::new(), options) {
                let (world, observations) = (session.world().clone(), drawn.then(Observations::default));
                let (begins, committed_at, committed, gaps) = Default::default();
                self.running = Some(Running { bar, world, begins, committed_at, committed, gaps, observations });
            }
            return true;
        };
        for _ in 0..events {
            let ended = !running.world.step() || running.world.now() >= span;
            let (now, confirmed) = (if ended { span } else { running.world.now() }, running.world.frontier());
            if running.observations.is_some() && running.world.monitor().violated().is_some() {
                self.violations[running.bar].get_or_insert(now);
            }
            if confirmed > running.committed || ended {
                // Before the first command, nothing has begun that could stand still, unless there never is one.
                let begun = running.begins.replace(running.begins.unwrap_or(now)).is_some() || confirmed == 0;
                let is_slowed = running.world.is_held_up()
                    && running.world.scenario().protocol.model().leadership == LeaderModel::None;
                if begun && now - running.committed_at > if is_slowed { SLOWED_EPOCH_US } else { STILL_US } {
                    let gap = (running.committed_at, now);
                    running.gaps.push(gap);
                    let recovers = confirmed > running.committed;
                    let stall = running.observations.as_mut().map(|seen| seen.stall(gap, &running.world, recovers));
                    self.stalls[running.bar].extend(stall);
                }
                (running.committed_at, running.committed) = (now, confirmed);
                running.observations.iter_mut().for_each(|seen| seen.restart(now));
            } else if let Some(observations) = &mut running.observations {
                observations.look(&running.world);
            }
            if ended {
                let Running { bar, world, gaps, begins, .. } = self.running.take().expect("it runs");
                let own = &mut self.comparison.bars[bar];
                own.still.push(gaps.iter().map(|(from, to)| to - from).sum());
                if own.still.len() == 1 {
                    own.violated = world.monitor().violated().map(|violation| violation.name);
                    (own.begins, own.gaps, own.confirmed) = (begins.unwrap_or(span), gaps, confirmed);
                    let shown = self.comparison.faults.iter().filter(|fault| fault.from < span);
                    self.missed[bar] = shown.filter(|fault| faults::is_missed(fault, &world)).cloned().collect();
                }
                return true;
            }
        }
        true
    }
}

fn has_adversary(scenario: &Scenario) -> bool {
    scenario.script.iter().any(|step| step.verb == Verb::StartAdversary)
}

/// Returns a run in one of the page's three networks. In its own model it keeps its delays.
fn in_network(scenario: &Scenario, model: Model) -> Scenario {
    let mut next = scenario.clone();
    if scenario.network.model != model {
        next.network = setup::in_network(scenario.protocol, model, scenario.nodes, scenario.seed).network;
        // Another network can be without a leader when a step names one.
        next.script.iter_mut().for_each(|step| step.optional = true);
        next.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
    } else if LateMessages::of(scenario).is_some() || scenario.network.gst_us > 0 {
        return next;
    }
    let late = LateMessages::usual(&next);
    setup::set_late_messages(&mut next, late);
    next
}

impl Bar {
    /// Returns the times in which its network is unstable or an adversary holds up progress, within `span` µs.
    pub fn network_faults(&self, span: u64) -> Vec<Fault> {
        faults::of_network(&self.scenario, span)
    }
}

impl Comparison {
    /// Returns the faults that begin within the time that is shown, placed on an axis of `width` pixels.
    pub fn marks(&self, width: f64) -> Vec<Mark> {
        faults::marks(&self.faults, self.span, width)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::library;

    fn compared(stem: &str, kind: Kind) -> Comparison {
        let scenario = library::find(stem).unwrap().scenario().unwrap();
        let mut comparing = Comparing::new(Recording::new(scenario), kind).unwrap();
        while comparing.advance(10_000) {}
        comparing.comparison
    }

    #[test]
    fn four_protocols_stand_still_in_a_storm_and_recover() {
        let comparison = compared("storm-raft", Kind::Protocols);
        assert_eq!(comparison.bars.len(), 6);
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
        let mut session = Session::new(setup::opening()).unwrap();
        session.advance(2_000_000);
        let leader = session.world().leaderships().last().unwrap().node;
        assert!(session.perform(Verb::Crash { node: leader }));
        let mut comparing = Comparing::new(session.recording(), Kind::Protocols).unwrap();
        while comparing.advance(10_000) {}
        for bar in &comparing.comparison.bars[..4] {
            let own = bar.scenario.protocol.id;
            assert!(bar.still.iter().filter(|still| **still > 0).count() > 15, "{own} stands still: {:?}", bar.still);
            assert!(bar.still.iter().all(|still| *still < 1_500_000), "{own} recovers: {:?}", bar.still);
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
        let storm = library::find("storm-raft").unwrap().scenario().unwrap();
        assert_eq!(Kind::of(&storm), [Kind::Protocols, Kind::Networks]);
        let broken = Scenario { variant: "commit-to-log-length", ..storm };
        assert!(Kind::of(&broken).contains(&Kind::Rule));
        let comparing = Comparing::new(Recording::new(broken), Kind::Rule).unwrap();
        let variants: Vec<_> = comparing.comparison.bars.iter().map(|bar| bar.scenario.variant).collect();
        assert_eq!(variants, ["commit-to-log-length", "correct"]);
    }
}
