//! What a violation is blamed on: a missing rule, too many liars, or broken assumptions.
//!
//! A correct protocol within its model violates nothing, so a single suspect is the culprit. Among several, the run is replayed
//! without some of them, to find a minimal set without which the violated properties hold.

mod replay;

use crate::network::words::lapse_label;
use crate::state::{origin, safety};
use consensus_engine::properties::Assumption::{self, CrashStop, DeltaIsTold, WithinItsRound};
use consensus_engine::properties::Status;
use consensus_engine::simulation::{TooManyLiars, World};

/// A cause of a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Culprit {
    /// The variant leaves out this rule.
    MissingRule(&'static str),
    /// The run has more liars than the protocol tolerates.
    Liars(TooManyLiars),
    /// The run breaks an assumption on which a violated property rests. The string names the fault.
    Broken(Assumption, String),
}

impl Culprit {
    /// Returns the causes of the violations in a run: without all of them, the violated properties hold.
    pub fn all(world: &World) -> Vec<Culprit> {
        let is_violated = |status: &Status| matches!(status, Status::Violated { .. });
        let mut violated = world.properties(None);
        violated.retain(|property| is_violated(&property.status));
        if violated.is_empty() {
            return Vec::new();
        }
        // Liveness is violated only while all that it rests on holds.
        let unsafe_names: Vec<&str> = violated.iter().filter(|own| !own.liveness).map(|own| own.name).collect();
        let mut blamed = suspects(world, &unsafe_names);
        let mut recording = None;
        for place in (0..blamed.len()).rev() {
            let mut others = blamed.clone();
            others.remove(place);
            if others.is_empty() {
                break;
            }
            let original = recording.get_or_insert_with(|| replay::recording(world));
            let Some(replayed) = replay::without(original, &others) else { continue };
            let mut properties = replayed.properties(None).into_iter();
            if !properties.any(|own| is_violated(&own.status) && violated.iter().any(|old| old.name == own.name)) {
                blamed = others;
            }
        }
        blamed
    }

    /// Returns the broken assumption, as a report has it.
    pub fn assumption(&self) -> Option<&'static str> {
        match self {
            Culprit::MissingRule(_) => None,
            Culprit::Liars(liars) => Some(liars.sentence),
            Culprit::Broken(assumption, _) => Some(assumption.sentence()),
        }
    }

    /// Returns the notice that names it.
    pub fn notice(&self) -> String {
        let run = match self {
            Culprit::MissingRule(rule) => format!("of a variant that skips a rule. The correct rule is: {rule}"),
            Culprit::Liars(liars) => format!("in which {} ({})", liars.breach, liars.by),
            Culprit::Broken(assumption, by) => format!("that breaks the assumption “{}” ({by})", assumption.name()),
        };
        format!("a property is violated in a run {run}")
    }
}

/// Returns all that can have violated one of these safety properties. Of two that are each enough to end the violation, the
/// earlier one is blamed.
fn suspects(world: &World, properties: &[&str]) -> Vec<Culprit> {
    let scenario = world.scenario();
    let lapse = safety::first_breach(world);
    let mut assumptions: Vec<Assumption> = Assumption::names().map(|(assumption, _)| assumption).collect();
    // These include others: any fault of timing ends synchrony and can make a message late, and a disk is lost in a restart.
    assumptions.sort_by_key(|own| [DeltaIsTold, CrashStop, WithinItsRound].iter().position(|broad| broad == own));
    let broken = assumptions.into_iter().filter_map(|assumption| {
        // A node that restarts before its first write has completed joins the rounds again, out of step.
        let is_out_of_step = assumption == CrashStop && safety::rests_on_bounds(scenario.protocol);
        properties.iter().find(|name| is_out_of_step || safety::rests_on(scenario.protocol, Some(name), assumption))?;
        let recorded = world.ledger().broken().iter().find(|broken| broken.assumption == assumption);
        let lapse = || lapse.filter(|(_, own)| *own == assumption).map(|(lapse, _)| lapse_label(lapse.cause));
        Some(Culprit::Broken(assumption, recorded.map(|broken| broken.by.clone()).or_else(lapse)?))
    });
    let rule = origin::missing_rule(scenario).map(Culprit::MissingRule);
    rule.into_iter().chain(world.too_many_liars().map(Culprit::Liars)).chain(broken).collect()
}
