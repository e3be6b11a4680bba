//! The properties with their status, and the broken assumptions.

use crate::claims::verdict::breach;
use crate::claims::{LiarClaim, Statement, Verdict};
use crate::network;
use crate::state::names::name_commands;
use crate::state::safety;
use crate::state::violation;
use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::properties::{Assumption, Property, Status};
use consensus_engine::report;
use consensus_engine::session::Session;
use consensus_engine::simulation::{NoHonestQuorum, TooManyLiars, World};

/// A property.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyLine {
    pub name: &'static str,
    /// Its definition and source.
    pub source: &'static str,
    /// "holds", "violated", "pending", "stalled", "inconclusive" or "not promised".
    pub status: &'static str,
    /// The event that decided the status.
    pub event: Option<u32>,
    /// The reason of the status.
    pub why: Option<String>,
}

/// A broken assumption.
#[derive(Clone, Debug, PartialEq)]
pub struct BrokenAssumption {
    /// The assumption.
    pub sentence: &'static str,
    /// What has happened instead, as a clause.
    pub breach: &'static str,
    /// The time at which it was broken first, µs.
    pub at: u64,
    /// The event that broke it.
    pub event: u32,
    /// The kind of that event, in words.
    pub by: String,
    /// Whether safety properties may depend on it.
    pub safety: bool,
}

/// The properties and the broken assumptions.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Properties {
    /// The properties: violated ones first, unpromised ones last.
    pub lines: Vec<PropertyLine>,
    pub broken: Vec<BrokenAssumption>,
    /// The sentence that the run is outside the protocol's model, if it is.
    pub outside: Option<String>,
}

impl Properties {
    /// Returns the properties at the cursor.
    pub fn of(session: &Session, diagnosis: Option<&Diagnosis>) -> Properties {
        let world = session.world();
        let properties = world.properties(diagnosis.and_then(Diagnosis::stuck_why));
        let rank = |line: &PropertyLine| match line.status {
            "violated" => 0,
            "stalled" | report::INCONCLUSIVE => 1,
            "not promised" => 3,
            _ => 2,
        };
        let mut lines = Vec::from_iter(properties.into_iter().map(|property| PropertyLine::of(property, world)));
        lines.sort_by_key(rank);
        let of_ledger = world.ledger().broken().iter();
        let mut broken = Vec::from_iter(
            of_ledger.map(|own| BrokenAssumption::new(own.assumption, own.at_us, own.event, own.by.clone())),
        );
        if let Some(lapse) =
            BrokenAssumption::of_lapse(world).filter(|lapse| broken.iter().all(|old| old.event != lapse.event))
        {
            // The ledger learns of it later, if at all: when a message arrives late.
            broken.retain(|old| old.sentence != lapse.sentence || old.event < lapse.event);
            if broken.iter().all(|old| old.sentence != lapse.sentence) {
                broken.insert(broken.partition_point(|old| old.event < lapse.event), lapse);
            }
        }
        let timing = world.timing_breaches().into_iter().map(|breach| BrokenAssumption {
            sentence: breach.assumption.sentence(),
            breach: breach.assumption.breach(),
            at: 0,
            event: 0,
            by: breach.by.to_owned(),
            safety: false,
        });
        broken.splice(..0, timing);
        let liars = world.too_many_liars();
        let outside =
            violation::outside_model(world).map(|assumption| Statement::from(Verdict::OutsideModel(assumption)));
        let outside = outside.or(liars.as_ref().map(|liars| LiarClaim::OutsideModel(liars.breach).into()));
        if let Some(TooManyLiars { sentence, breach, by, at_us: at, .. }) = liars {
            let event = crate::setup::liars::honest_events(world);
            let place = broken.partition_point(|old| old.event < event);
            broken.insert(place, BrokenAssumption { sentence, breach, at, event, by, safety: true });
        }
        if let Some(NoHonestQuorum { sentence, breach, by, at_us: at, event, .. }) = world.no_honest_quorum().cloned() {
            let place = broken.partition_point(|old| old.event < event);
            broken.insert(place, BrokenAssumption { sentence, breach, at, event, by, safety: false });
        }
        Properties { lines, broken, outside: outside.map(|claim| claim.sentence(world.scenario().protocol)) }
    }
}

impl BrokenAssumption {
    fn new(assumption: Assumption, at: u64, event: u32, by: String) -> BrokenAssumption {
        let (sentence, safety) = (assumption.sentence(), assumption.safety());
        BrokenAssumption { sentence, breach: breach(assumption), at, event, by, safety }
    }

    /// Returns the first fault that has suspended the bounds of the model.
    fn of_lapse(world: &World) -> Option<BrokenAssumption> {
        let (lapse, assumption) = safety::first_breach(world)?;
        let broken =
            BrokenAssumption::new(assumption, lapse.from, lapse.event, network::words::lapse_label(lapse.cause));
        Some(BrokenAssumption { breach: network::words::impersonal_lapse(lapse.cause), ..broken })
    }
}

impl PropertyLine {
    fn of(property: Property, world: &World) -> PropertyLine {
        let Property { name, source, .. } = property;
        let counterexample = matches!(property.status, Status::NotPromised { counterexample: Some(_) });
        let (status, event, why) = report::verdict(property);
        debug_assert!(!counterexample || event.is_some());
        PropertyLine { name, source, status, event, why: why.map(|why| name_commands(&why, world)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::Scenario;

    #[test]
    fn a_liar_and_a_crash_break_an_assumption_of_progress() {
        let file = r#"{"version": 1, "protocol": "pbft", "nodes": 4, "network": {"model": "synchronous"},
            "settings": {"liars": 1}, "script": [{"at_ms": 1, "do": "crash", "node": 3}], "stop": {"at_ms": 100}}"#;
        let mut session = Session::new(Scenario::from_json(file).unwrap()).unwrap();
        session.run();
        let Properties { broken, outside, .. } = Properties::of(&session, None);
        let broken: Vec<_> = broken.iter().map(|line| (line.sentence, line.at, line.safety)).collect();
        assert_eq!((broken, outside), (vec![("A quorum is honest and up.", 1000, false)], None));
    }
}
