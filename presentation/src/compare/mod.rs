//! Several runs with the same faults, on one clock.

pub mod words;

use crate::setup::{self, LateMessages};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::{Model, Recording, Scenario, Scheduler, Verb, default_clients};
use consensus_engine::session::Session;
use consensus_engine::simulation::{Options, World};
use consensus_engine::storm;
use std::rc::Rc;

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
    /// µs; the same as `from` if it does not last.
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
/// A run stands still if it commits nothing for so long, µs.
const STILL_US: u64 = 200_000;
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
        if crate::workbench::is_script(scenario.protocol) {
            return Vec::new();
        }
        let rule = (scenario.variant != "correct").then_some(Kind::Rule);
        [Kind::Protocols, Kind::Networks].into_iter().chain(rule).collect()
    }
}

/// Computes a comparison in small steps.
pub struct Comparing {
    pub comparison: Comparison,
    /// What is still to be computed, the next one last: the number of the bar, and the run.
    waiting: Vec<(usize, Scenario)>,
    running: Option<Running>,
}

struct Running {
    bar: usize,
    world: World,
    /// When the first command was committed, µs.
    begins: Option<u64>,
    /// When a command was last committed, µs, and how many there were.
    last: (u64, u64),
    gaps: Vec<(u64, u64)>,
}

impl Comparing {
    /// Prepares the comparison of a run, with everything that was done to it. An error is one sentence.
    pub fn new(recording: Recording, kind: Kind) -> Result<Comparing, String> {
        let mut scenario = storm::with_faults(recording)?;
        let faults = faults(&scenario);
        let own = if kind == Kind::Networks { &in_network(&scenario, Model::PartiallySynchronous) } else { &scenario };
        let periods = [&scenario, own].map(|scenario| network_faults(scenario, LONGEST_US)).concat();
        // A period without an end is shown for as long as the recovery from a fault.
        let periods = periods.iter().map(|period| if period.to < LONGEST_US { period.to } else { period.from });
        let last = faults.iter().map(|fault| fault.to).chain(periods).max();
        let span = last.map_or(SHORTEST_US, |last| last + AFTER_US).min(LONGEST_US);
        (scenario.stop.at_us, scenario.stop.quiescent) = (Some(span), false);
        // It tells what happens in one of the runs only.
        scenario.watch.clear();
        // They go on for as long as the run is shown, and ask so often that a gap has another reason.
        let clients = scenario.clients.get_or_insert_with(default_clients);
        clients.operations = clients.operations.max(1000);
        clients.think_us = clients.think_us.min(THINK_US);
        let scenarios = match kind {
            Kind::Protocols => {
                storm::protocols().map(|info| storm::on_protocol(&scenario, info)).collect::<Result<Vec<_>, _>>()?
            }
            Kind::Networks => setup::MODELS.map(|model| in_network(&scenario, model)).to_vec(),
            Kind::Rule => {
                [scenario.variant, "correct"].map(|variant| Scenario { variant, ..scenario.clone() }).to_vec()
            }
        };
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
        Ok(Comparing { comparison, waiting, running: None })
    }

    /// Computes up to `events` events. Returns whether there is more to do.
    pub fn advance(&mut self, events: u32) -> bool {
        let span = self.comparison.span;
        let Some(running) = &mut self.running else {
            let Some((bar, scenario)) = self.waiting.pop() else { return false };
            // Only the runs that are drawn are judged.
            let options = Options { trace: false, properties: self.comparison.bars[bar].still.is_empty() };
            if let Ok(session) = Session::with(scenario, Vec::new(), options) {
                self.running =
                    Some(Running { bar, world: session.world().clone(), begins: None, last: (0, 0), gaps: Vec::new() });
            }
            return true;
        };
        for _ in 0..events {
            let ended = !running.world.step() || running.world.now() >= span;
            let (now, confirmed) = (if ended { span } else { running.world.now() }, running.world.frontier());
            if confirmed > running.last.1 || ended {
                // Before the first command, nothing has begun that could stand still.
                let begun = running.begins.replace(running.begins.unwrap_or(now)).is_some();
                if begun && now - running.last.0 > STILL_US {
                    running.gaps.push((running.last.0, now));
                }
                running.last = (now, confirmed);
            }
            if ended {
                let Running { bar, world, gaps, begins, .. } = self.running.take().expect("it runs");
                let own = &mut self.comparison.bars[bar];
                own.still.push(gaps.iter().map(|(from, to)| to - from).sum());
                if own.still.len() == 1 {
                    own.violated = world.monitor().violated().map(|violation| violation.name);
                    (own.begins, own.gaps, own.confirmed) = (begins.unwrap_or(span), gaps, confirmed);
                }
                return true;
            }
        }
        true
    }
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
        network_faults(&self.scenario, span)
    }
}

/// Returns the times in which the script makes the network unstable or starts the adversary. They end at `end` µs at the latest.
fn network_faults(scenario: &Scenario, end: u64) -> Vec<Fault> {
    let mut faults: Vec<Fault> = Vec::new();
    let (mut at, mut open) = (0, false);
    let unstable = scenario.network.model != Model::Asynchronous;
    for step in &scenario.script {
        at = step.at_us.unwrap_or(at).min(end);
        let (begins, ends) = match step.verb {
            Verb::Destabilize(_) => (unstable, false),
            Verb::Stabilize => (false, unstable),
            _ => (step.verb == Verb::StartAdversary, step.verb == Verb::StopAdversary),
        };
        match faults.last_mut() {
            Some(fault) if open && ends => fault.to = at,
            _ if begins && !open => faults.push(Fault { from: at, to: end, verb: step.verb.clone() }),
            _ => continue,
        }
        open = begins;
    }
    faults
}

/// Returns what happens to the nodes and the network, with the time until it is mended.
fn faults(scenario: &Scenario) -> Vec<Fault> {
    let steps: Vec<_> = scenario.script.iter().filter_map(|step| Some((step.at_us?, &step.verb))).collect();
    let mended = |place: usize, by: &dyn Fn(&Verb) -> bool| {
        let after = steps[place..].iter().find(|(_, verb)| by(verb));
        after.map_or(steps[place].0, |(at, _)| *at)
    };
    let fault = |(place, (from, verb)): (usize, &(u64, &Verb))| {
        let to = match verb {
            Verb::Partition { .. } | Verb::Cut { .. } => {
                mended(place, &|verb| matches!(verb, Verb::Heal | Verb::Join { .. }))
            }
            Verb::Crash { .. } => mended(place, &|verb| matches!(verb, Verb::Restart { .. })),
            Verb::Slow { by_us: 0, .. } => return None,
            Verb::Slow { node, .. } => {
                let node: NodeId = *node;
                mended(place, &|verb| matches!(verb, Verb::Slow { node: own, by_us: 0 } if *own == node))
            }
            _ => return None,
        };
        Some(Fault { from: *from, to, verb: (*verb).clone() })
    };
    steps.iter().enumerate().filter_map(fault).collect()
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
        assert_eq!(comparison.bars.len(), 4);
        assert!(!comparison.faults.is_empty());
        for bar in &comparison.bars {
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
        for bar in &comparing.comparison.bars {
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
