//! Finds the cause of a property violation: a rule that a broken protocol variant omits, too many Byzantine nodes, or a
//! broken assumption.
//!
//! A correct protocol violates nothing while its assumptions hold. If there are several possible causes, the run is
//! replayed without some of them, to find a minimal set whose removal prevents the violation. A missing rule stays in
//! that set only if the correct protocol does better on the same scenario.
//!
//! For example, a broken Raft variant loses a committed entry in a run in which a node also loses its disk. If correct
//! Raft loses the entry too, the disk is blamed, and the missing rule is not.

mod replay;

use crate::network::words::lapse_label;
use crate::state::violation::BrokenGuarantee;
use crate::state::{origin, safety};
use consensus_simulation::properties::Assumption::{self, CrashStop, DeltaIsKnown, WithinItsRound};
use consensus_simulation::properties::{Property, Status};
use consensus_simulation::scenario::Recording;
use consensus_simulation::simulation::{TimingBreach, TooManyByzantine, World};
use std::cell::{LazyCell, OnceCell};

/// A cause of a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Culprit {
    /// The variant leaves out this rule.
    MissingRule(&'static str),
    /// The run has more Byzantine nodes than the protocol tolerates.
    Byzantine(TooManyByzantine),
    /// The run breaks an assumption that a violated property depends on. The string names the fault.
    Broken(Assumption, String),
    /// A variant makes no progress under timing settings that also stall the correct protocol.
    Timing(TimingBreach),
}

impl Culprit {
    /// Returns the causes of the violations in a run.
    pub fn all(world: &World) -> Vec<Culprit> {
        let mut violated = world.properties(None);
        violated.retain(is_violated);
        if violated.is_empty() {
            return Vec::new();
        }
        // Liveness counts as violated only while its assumptions hold, so only safety can be blamed on an assumption.
        let safety_properties: Vec<&str> =
            violated.iter().filter(|property| !property.liveness).map(|property| property.name).collect();
        let suspects = suspects(world, &safety_properties);

        let investigation = Investigation { world, violated, recording: OnceCell::new() };
        let mut blamed = investigation.minimise(suspects);
        investigation.drop_irrelevant_rule(&mut blamed);
        blamed
    }

    /// Returns the missing rule, if `event` has broken the guarantee that the page shows and the rule is a cause.
    pub fn rule_that_causes(world: &World, event: u32) -> Option<&'static str> {
        let rule = origin::missing_rule(world.scenario())?;
        if BrokenGuarantee::of(world)?.event != event {
            return None;
        }
        // The FLP scheduler would have to plan each replay anew, so name the rule only if there is no other suspect.
        if world.network().adversarial() {
            return (world.ledger().broken().is_empty() && world.too_many_byzantine().is_none()).then_some(rule);
        }
        Culprit::all(world).contains(&Culprit::MissingRule(rule)).then_some(rule)
    }

    /// Returns the broken assumption as worded in reports, or `None` for a missing rule.
    pub fn assumption(&self) -> Option<&'static str> {
        match self {
            Culprit::MissingRule(_) => None,
            Culprit::Byzantine(byzantine) => Some(byzantine.sentence),
            Culprit::Broken(assumption, _) => Some(assumption.sentence()),
            Culprit::Timing(breach) => Some(breach.assumption.sentence()),
        }
    }

    /// Returns a message that attributes the violation to this cause.
    pub fn notice(&self) -> String {
        let run = match self {
            Culprit::MissingRule(rule) => format!("of a variant that skips a rule. The correct rule is: {rule}"),
            Culprit::Byzantine(byzantine) => format!("in which {} ({})", byzantine.breach, byzantine.by),
            Culprit::Broken(assumption, by) => format!("that breaks the assumption “{}” ({by})", assumption.name()),
            Culprit::Timing(TimingBreach { assumption, why, .. }) => {
                format!("in which {} ({why}); the correct protocol does no better", assumption.breach())
            }
        };
        format!("a property is violated in a run {run}")
    }
}

fn is_violated(property: &Property) -> bool {
    matches!(property.status, Status::Violated { .. })
}

/// Tests the suspected causes of a run's violations by replaying the run without them.
struct Investigation<'a> {
    world: &'a World,
    violated: Vec<Property>,
    /// Built on first use, because that can take a replay of its own.
    recording: OnceCell<Recording>,
}

impl Investigation<'_> {
    fn recording(&self) -> &Recording {
        self.recording.get_or_init(|| replay::recording(self.world))
    }

    /// Drops each suspect, lowest priority first, if removing only the others already prevents the violations.
    fn minimise(&self, mut suspects: Vec<Culprit>) -> Vec<Culprit> {
        for index in (0..suspects.len()).rev() {
            let mut others = suspects.clone();
            others.remove(index);
            if !others.is_empty() && self.passes_without(&others) {
                suspects = others;
            }
        }
        suspects
    }

    /// Returns whether a replay without `culprits` repeats none of the violations.
    fn passes_without(&self, culprits: &[Culprit]) -> bool {
        let Some(replayed) = replay::without(self.recording(), culprits) else { return false };
        let was_violated = |property: &Property| self.violated.iter().any(|original| original.name == property.name);
        !replayed.properties(None).iter().any(|property| is_violated(property) && was_violated(property))
    }

    /// Removes the missing rule from `blamed` if the correct protocol fails too. A liveness violation is then blamed
    /// on the timing settings.
    fn drop_irrelevant_rule(&self, blamed: &mut Vec<Culprit>) {
        let Some(index) = blamed.iter().position(|culprit| matches!(culprit, Culprit::MissingRule(_))) else { return };
        let Some(mut correct) = replay::start_without(self.recording(), &blamed[index..=index]) else { return };
        if self.avoids_any_violation(&mut correct) {
            return;
        }

        blamed.remove(index);
        if self.violated.iter().any(|property| property.liveness) {
            let first_breach = correct.timing_breaches().into_iter().next();
            blamed.extend(first_breach.map(Culprit::Timing));
        }
    }

    /// Plays the `correct` protocol's run. Returns whether any property still holds at the time at which the original
    /// run violated it.
    fn avoids_any_violation(&self, correct: &mut World) -> bool {
        let mut violations: Vec<_> =
            self.violated.iter().map(|property| (self.violation_time(property), property.name)).collect();
        violations.sort_unstable();

        for (violated_at, name) in violations {
            while correct.next_at().is_some_and(|at| at <= violated_at) && correct.step() {}

            let fails = |property: &Property| is_violated(property) || correct.is_excused_by_timing(property);
            let also_fails = correct.properties(None).iter().any(|property| property.name == name && fails(property));
            if !also_fails {
                return true;
            }
        }
        false
    }

    /// Returns the time of the violating event for a safety property, and the current time for a liveness property.
    fn violation_time(&self, property: &Property) -> u64 {
        if !property.liveness
            && let Status::Violated { event: number, .. } = property.status
            && let Some(event) = self.world.trace().events.get(number as usize)
        {
            return event.at;
        }
        self.world.now()
    }
}

/// Returns every possible cause for a violation of these safety properties, in order of priority: if removing either of
/// two causes prevents the violation, the earlier one is blamed.
fn suspects(world: &World, properties: &[&str]) -> Vec<Culprit> {
    let mut suspects = Vec::new();
    suspects.extend(origin::missing_rule(world.scenario()).map(Culprit::MissingRule));
    suspects.extend(world.too_many_byzantine().map(Culprit::Byzantine));

    // The simulation does not record every fault that suspends the timing bounds.
    let first_breach = LazyCell::new(|| safety::first_breach(world));
    let unrecorded_fault = |assumption: Assumption| {
        let (lapse, breached) = (*first_breach)?;
        if breached == assumption { Some(lapse_label(lapse.cause)) } else { None }
    };

    // The broad assumptions come last, because they subsume others: any timing fault breaks synchrony and can make a
    // message late, and losing a disk involves a restart.
    // In order, they say that the network is synchronous, that no node restarts, and that no message misses its round.
    let broad = [DeltaIsKnown, CrashStop, WithinItsRound];
    let specific = Assumption::names().map(|(assumption, _)| assumption).filter(|other| !broad.contains(other));
    for assumption in specific.chain(broad) {
        let is_relevant = properties.iter().any(|property| depends_on(world, property, assumption));
        if is_relevant && let Some(fault) = recorded_fault(world, assumption).or_else(|| unrecorded_fault(assumption)) {
            suspects.push(Culprit::Broken(assumption, fault));
        }
    }
    suspects
}

/// Returns whether breaking `assumption` can violate the safety property named `property`.
fn depends_on(world: &World, property: &str, assumption: Assumption) -> bool {
    let protocol = world.scenario().protocol;
    // In a synchronous protocol, a node that restarts before its first write has completed rejoins in the wrong round.
    if assumption == CrashStop && safety::rests_on_bounds(protocol) {
        return true;
    }
    safety::depends_on(protocol, Some(property), assumption)
}

/// Names the fault that broke `assumption`, or returns `None` if the simulation has recorded none.
fn recorded_fault(world: &World, assumption: Assumption) -> Option<String> {
    let recorded = world.ledger().broken().iter().find(|broken| broken.assumption == assumption)?;
    Some(recorded.by.clone())
}
