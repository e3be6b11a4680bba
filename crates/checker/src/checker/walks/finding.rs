//! A failing walk as a counterexample: its steps, and the run that takes them.

use super::plan::Setting;
use super::shrinking::Shrinking;
use super::step::{Action, Path, Step};
use super::walker::Walker;
use crate::checker::answer_report::words;
use crate::checker::cluster::Counterexample;
use crate::checker::cluster::manual_run::{self, CounterexampleRun, WRITE_US, timed, untimed};
use crate::checker::cluster::trace_step::TraceStep;
use consensus_simulation::properties::{Property, Status};
use consensus_simulation::scenario::{Count, Pattern, Scenario, Stop, Verb};
use consensus_simulation::simulation::World;

/// A violation that a walk has found.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The shortened walk. Its last step is the one that violates the property or breaks the local rule.
    pub counterexample: Counterexample,
    /// What went wrong, in the words of the local rule or of the run; `None` if neither has any.
    pub why: Option<String>,
    /// Whether a local rule was broken. A run does not judge local rules, so it may show no violation.
    pub local: bool,
    /// The scenario without its script, with the number of nodes of the counterexample.
    pub scenario: Scenario,
    /// What clients ask for, by the numbers of the commands.
    pub proposals: Vec<String>,
    /// The number of the walk, from 1.
    pub walk: u64,
    /// The number of its steps before it was shortened.
    pub length: u32,
}

impl Finding {
    pub(super) fn new(setting: &Setting, walk: u64, shrinking: &Shrinking) -> Finding {
        let Shrinking { path, property, .. } = shrinking;
        let scenario = Scenario { nodes: path.nodes, seed: path.seed, script: Vec::new(), ..setting.scenario.clone() };
        let mut walker = Walker::start(setting, path);
        let mut script = Script::new(&scenario, path);
        let mut trace = Vec::with_capacity(path.steps.len());
        for (at, &step) in path.steps.iter().enumerate() {
            script.collect(&walker);
            walker.take(setting, step).expect("a step that was taken before");
            let described = walker.describe(step);
            script.add(&walker, &path.steps[at..], &described);
            trace.push(described);
        }
        let of_rule =
            walker.breaches().iter().find(|breach| breach.name == *property).and_then(|breach| breach.why.clone());
        let run = script.finish(of_rule.is_none().then_some(property));
        let of_run = run.iter().flat_map(|run| &run.violated).find_map(|violated| match &violated.status {
            Status::Violated { why, .. } if violated.name == *property => Some(why.clone()),
            _ => None,
        });
        Finding {
            counterexample: Counterexample { property, trace, run },
            local: of_rule.is_some(),
            why: of_rule.or(of_run),
            scenario,
            proposals: walker.proposals(),
            walk,
            length: shrinking.length as u32,
        }
    }

    /// Describes the steps, each with the fields of its message.
    pub fn steps(&self) -> Vec<String> {
        self.counterexample.trace.iter().map(|step| words(&self.scenario, true, &self.proposals, step)).collect()
    }
}

/// The script of a walk under the manual scheduler.
struct Script {
    run: Scenario,
    /// The messages in flight in the run, the oldest first, by their indices in [`Walker::sent`].
    in_flight: Vec<usize>,
    /// The number of messages that it has seen.
    known: usize,
}

impl Script {
    fn new(scenario: &Scenario, path: &Path) -> Script {
        let run = manual_run::bare(scenario, path.steps.iter().any(|step| step.cut.is_some()));
        Script { run, in_flight: Vec::new(), known: 0 }
    }

    fn collect(&mut self, walker: &Walker) {
        self.in_flight.extend(self.known..walker.sent().len());
        self.known = walker.sent().len();
    }

    fn push(&mut self, verb: Verb) {
        self.run.script.push(untimed(verb));
    }

    /// Adds the first of `steps`, which `walker` has just taken.
    fn add(&mut self, walker: &Walker, steps: &[Step], described: &TraceStep) {
        let Step { node, action, .. } = steps[0];
        // A crash comes a fixed time after the steps before this one have ended.
        let crash_us = described.cut.map(|writes| self.now() + u64::from(writes) * WRITE_US + WRITE_US / 2);
        match action {
            Action::Deliver(name) => {
                let index = walker.find(node, name).expect("a message that has arrived");
                let at = self.in_flight.iter().position(|other| *other == index).expect("a message in flight");
                let older = self.in_flight[..at].iter().map(|other| walker.sent()[*other]);
                let alike = older
                    .filter(|sent| (sent.name.from, sent.envelope.to, sent.name.kind) == (name.from, node, name.kind));
                let skip = alike.count() as u32;
                let pattern = Pattern { from: Some(name.from), to: Some(node), kind: Some(name.kind), skip };
                self.in_flight.remove(at);
                if steps[1..].iter().any(|later| (later.node, later.action) == (node, action)) {
                    self.push(Verb::Duplicate { pattern, count: Count::Number(1) });
                    self.in_flight.push(index);
                }
                self.push(Verb::Deliver { pattern, count: Count::Number(1) });
            }
            Action::Fire(timer) => self.push(Verb::Fire { node, timer }),
            Action::Ask(_) => {
                self.push(Verb::ProposeOnce { node, value: walker.proposals().pop().unwrap_or_default() })
            }
            Action::Restart { disk_lost } => {
                self.push(Verb::Crash { node });
                self.push(Verb::Restart { node, disk_lost });
            }
        }
        if let Some(at_us) = crash_us {
            self.run.script.push(timed(at_us, Verb::Crash { node }));
            self.push(Verb::Restart { node, disk_lost: false });
        }
    }

    /// Runs the script so far to its end. No timer fires and no client retries by itself, so it has one.
    fn world(&self) -> Result<World, String> {
        manual_run::world_until(&self.run, u64::MAX)
    }

    /// Returns the time of the last event so far, in µs.
    fn now(&self) -> u64 {
        self.world().ok().and_then(|world| Some(world.trace().events.last()?.at)).unwrap_or(0)
    }

    /// Ends the run with the event that violates `promise`, or with its last event if a local rule was broken.
    fn finish(mut self, promise: Option<&str>) -> Result<CounterexampleRun, String> {
        let world = self.world()?;
        let event = |property: &Property| match property.status {
            Status::Violated { event, .. } if Some(property.name) == promise => Some(event),
            _ => None,
        };
        let events = world.properties(None).iter().find_map(event).map_or(world.events(), |last| last + 1);
        self.run.stop = Stop { at_us: None, events: Some(events.into()), quiescent: false };
        let (_, violated) = manual_run::violated(&self.world()?);
        if let Some(name) = promise.filter(|name| violated.iter().all(|property| property.name != *name)) {
            return Err(format!("the run of these steps does not violate {name}"));
        }
        Ok(CounterexampleRun { file: Some(self.run.clone()), scenario: self.run, interventions: Vec::new(), violated })
    }
}
