//! Finds the cause of a property violation: a rule that a broken protocol variant omits, too many Byzantine nodes, or a
//! broken assumption.
//!
//! A correct protocol violates nothing while its assumptions hold. If there are several possible causes, the run is
//! replayed without some of them, to find a minimal set whose removal prevents the violation. A missing rule stays in
//! that set only if the correct protocol does better on the same scenario.

mod replay;

use crate::network::words::lapse_label;
use crate::state::violation::BrokenGuarantee;
use crate::state::{origin, safety};
use consensus_engine::properties::Assumption::{self, CrashStop, DeltaIsTold, WithinItsRound};
use consensus_engine::properties::{Property, Status};
use consensus_engine::simulation::{TimingBreach, TooManyLiars, World};

/// A cause of a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Culprit {
    /// The variant leaves out this rule.
    MissingRule(&'static str),
    /// The run has more Byzantine nodes than the protocol tolerates.
    Liars(TooManyLiars),
    /// The run breaks an assumption that a violated property depends on. The string names the fault.
    Broken(Assumption, String),
    /// A variant makes no progress under timing settings that also stall the correct protocol.
    Timing(TimingBreach),
}

impl Culprit {
    /// Returns the causes of the violations in a run.
    pub fn all(world: &World) -> Vec<Culprit> {
        let is_violated = |status: &Status| matches!(status, Status::Violated { .. });
        let mut violated = world.properties(None);
        violated.retain(|property| is_violated(&property.status));
        if violated.is_empty() {
            return Vec::new();
        }
        // Liveness counts as violated only while its assumptions hold, so only safety can be blamed on an assumption.
        let safety_properties: Vec<&str> =
            violated.iter().filter(|property| !property.liveness).map(|property| property.name).collect();
        let mut blamed = suspects(world, &safety_properties);
        let mut recording = None;
        // Drop each suspect if removing only the others already prevents the violation.
        for index in (0..blamed.len()).rev() {
            let mut others = blamed.clone();
            others.remove(index);
            if others.is_empty() {
                break;
            }
            let original = recording.get_or_insert_with(|| replay::recording(world));
            let Some(replayed) = replay::without(original, &others) else { continue };
            let mut properties = replayed.properties(None).into_iter();
            if !properties
                .any(|property| is_violated(&property.status) && violated.iter().any(|old| old.name == property.name))
            {
                blamed = others;
            }
        }
        if let Some(index) = blamed.iter().position(|culprit| matches!(culprit, Culprit::MissingRule(_))) {
            let original = recording.unwrap_or_else(|| replay::recording(world));
            if let Some(mut correct) = replay::start_without(&original, &blamed[index..=index])
                && !does_better(&mut correct, world, &violated)
            {
                blamed.remove(index);
                if violated.iter().any(|property| property.liveness) {
                    blamed.extend(correct.timing_breaches().into_iter().next().map(Culprit::Timing));
                }
            }
        }
        blamed
    }

    /// Returns the missing rule, if `event` has broken the guarantee that the page shows and the rule is a cause.
    pub fn rule_behind(world: &World, event: u32) -> Option<&'static str> {
        let rule = origin::missing_rule(world.scenario())?;
        if BrokenGuarantee::of(world)?.event != event {
            return None;
        }
        Culprit::all(world).contains(&Culprit::MissingRule(rule)).then_some(rule)
    }

    /// Returns the broken assumption as worded in reports, or `None` for a missing rule.
    pub fn assumption(&self) -> Option<&'static str> {
        match self {
            Culprit::MissingRule(_) => None,
            Culprit::Liars(liars) => Some(liars.sentence),
            Culprit::Broken(assumption, _) => Some(assumption.sentence()),
            Culprit::Timing(breach) => Some(breach.assumption.sentence()),
        }
    }

    /// Returns a message that attributes the violation to this cause.
    pub fn notice(&self) -> String {
        let run = match self {
            Culprit::MissingRule(rule) => format!("of a variant that skips a rule. The correct rule is: {rule}"),
            Culprit::Liars(liars) => format!("in which {} ({})", liars.breach, liars.by),
            Culprit::Broken(assumption, by) => format!("that breaks the assumption “{}” ({by})", assumption.name()),
            Culprit::Timing(TimingBreach { assumption, why, .. }) => {
                format!("in which {} ({why}); the correct protocol does no better", assumption.breach())
            }
        };
        format!("a property is violated in a run {run}")
    }
}

/// Plays the run of the `correct` protocol from its start. Returns whether it keeps one of the properties that are
/// `violated` in `world` beyond the time of that violation.
fn does_better(correct: &mut World, world: &World, violated: &[Property]) -> bool {
    let time = |property: &Property| match property.status {
        Status::Violated { event, .. } if !property.liveness => Some(world.trace().events.get(event as usize)?.at),
        _ => None,
    };
    let mut violations: Vec<_> =
        violated.iter().map(|property| (time(property).unwrap_or(world.now()), property.name)).collect();
    violations.sort_unstable();
    violations.into_iter().any(|(until, name)| {
        while correct.next_at().is_some_and(|at| at <= until) && correct.step() {}
        let fails = |property: &Property| {
            matches!(property.status, Status::Violated { .. }) || correct.is_excused_by_timing(property)
        };
        !correct.properties(None).iter().any(|property| property.name == name && fails(property))
    })
}

/// Returns every possible cause for a violation of these safety properties, in order of priority: if removing either of
/// two causes prevents the violation, the earlier one is blamed.
fn suspects(world: &World, properties: &[&str]) -> Vec<Culprit> {
    let scenario = world.scenario();
    let lapse = safety::first_breach(world);
    let mut assumptions: Vec<Assumption> = Assumption::names().map(|(assumption, _)| assumption).collect();
    // Sort the broad assumptions last, because they subsume others: any timing fault breaks synchrony and can make a
    // message late, and losing a disk involves a restart.
    assumptions.sort_by_key(|assumption| {
        [DeltaIsTold, CrashStop, WithinItsRound].iter().position(|broad| broad == assumption)
    });
    let broken = assumptions.into_iter().filter_map(|assumption| {
        // A node that restarts before its first write has completed joins the rounds again, out of step.
        let is_out_of_step = assumption == CrashStop && safety::rests_on_bounds(scenario.protocol);
        let is_relevant = properties
            .iter()
            .any(|name| is_out_of_step || safety::depends_on(scenario.protocol, Some(name), assumption));
        if !is_relevant {
            return None;
        }
        let recorded = world.ledger().broken().iter().find(|broken| broken.assumption == assumption);
        let lapse = || lapse.filter(|(_, breached)| *breached == assumption).map(|(lapse, _)| lapse_label(lapse.cause));
        Some(Culprit::Broken(assumption, recorded.map(|broken| broken.by.clone()).or_else(lapse)?))
    });
    let rule = origin::missing_rule(scenario).map(Culprit::MissingRule);
    rule.into_iter().chain(world.too_many_liars().map(Culprit::Liars)).chain(broken).collect()
}
