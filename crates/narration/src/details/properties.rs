//! Collects what the Guarantees panel shows: the status of each safety and liveness property, and the assumptions of
//! the protocol's fault and timing model that the run has broken.

use consensus_engine::session::Session;
use consensus_simulation::account::{Rule, Sentence};
use consensus_simulation::properties::{Assumption, Property, Status};
use consensus_simulation::report;
use consensus_simulation::simulation::{NoHonestQuorum, TooManyByzantine, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::network;
use consensus_views::state::names::name_commands;
use consensus_views::state::{safety, violation};

/// A property and its status in this run.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyLine {
    pub name: &'static str,
    /// Its definition and source.
    pub source: &'static str,
    /// "holds", "violated", "pending", "stalled", "inconclusive" or "not promised".
    pub status: &'static str,
    /// The event that decided the status.
    pub event: Option<u32>,
    /// The reason for the status.
    pub why: Option<String>,
}

/// An assumption of the protocol's model that does not hold in this run.
#[derive(Clone, Debug, PartialEq)]
pub struct BrokenAssumption {
    /// The assumption as a sentence, such as "A quorum is honest and up."
    pub sentence: &'static str,
    /// What has happened instead, as a clause.
    pub breach: &'static str,
    /// The time at which it was broken first, µs.
    pub at: u64,
    /// The event that broke it.
    pub event: u32,
    /// A short description of the cause.
    pub by: String,
    /// Whether safety properties may depend on it.
    pub(crate) safety: bool,
}

/// The properties and the broken assumptions.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Properties {
    /// The properties: violated ones first, unpromised ones last.
    pub lines: Vec<PropertyLine>,
    pub broken: Vec<BrokenAssumption>,
    /// A sentence explaining that the run is outside the protocol's model, if it is.
    pub outside: Option<String>,
}

impl Properties {
    /// Returns the properties and broken assumptions at the session's current event.
    pub fn of(session: &Session) -> Properties {
        let world = session.world();
        let properties = session.properties();
        let rank = |line: &PropertyLine| match line.status {
            "violated" => 0,
            "stalled" | report::INCONCLUSIVE => 1,
            "not promised" => 3,
            _ => 2,
        };
        let mut lines = Vec::from_iter(properties.into_iter().map(|property| PropertyLine::of(property, world)));
        lines.compact_sort_by_key(rank);
        Properties { lines, broken: broken_assumptions(world), outside: outside_model_notice(world) }
    }
}

/// Returns the broken assumptions, ordered by the event that broke them.
///
/// The simulation reports them in five ways, which are merged here: its ledger of broken assumptions, a fault that
/// suspends the timing bounds, timing settings that do not guarantee progress, too many Byzantine nodes ("liars"), and
/// the lack of an honest quorum.
fn broken_assumptions(world: &World) -> Vec<BrokenAssumption> {
    let recorded = world.ledger().broken().iter();
    let mut broken: Vec<_> = recorded
        .map(|entry| BrokenAssumption::new(entry.assumption, entry.at_us, entry.event, entry.by.clone()))
        .collect();
    if let Some(lapse) = BrokenAssumption::of_lapse(world) {
        merge_lapse(&mut broken, lapse);
    }

    // Timing breaches are not tied to an event, so they come first.
    let timing = world.timing_breaches().into_iter().map(|breach| BrokenAssumption {
        sentence: breach.assumption.sentence(),
        breach: breach.assumption.breach(),
        at: 0,
        event: 0,
        by: breach.by.to_owned(),
        safety: false,
    });
    broken.splice(..0, timing);

    // More nodes are Byzantine than the protocol tolerates.
    if let Some(TooManyByzantine { sentence, breach, by, at_us: at, .. }) = world.too_many_byzantine() {
        let event = consensus_views::setup::byzantine::honest_events(world);
        insert_by_event(&mut broken, BrokenAssumption { sentence, breach, at, event, by, safety: true });
    }
    if let Some(NoHonestQuorum { sentence, breach, by, at_us: at, event, .. }) = world.no_honest_quorum().cloned() {
        insert_by_event(&mut broken, BrokenAssumption { sentence, breach, at, event, by, safety: false });
    }
    broken
}

/// Adds a *lapse*, a fault that suspends the model's timing bounds, unless its event is already listed.
///
/// The simulation records such a fault only when a message arrives late, if at all. Of two entries for the same
/// assumption, the earlier one is kept.
fn merge_lapse(broken: &mut Vec<BrokenAssumption>, lapse: BrokenAssumption) {
    if broken.iter().any(|listed| listed.event == lapse.event) {
        return;
    }
    broken.retain(|listed| listed.sentence != lapse.sentence || listed.event < lapse.event);
    if broken.iter().all(|listed| listed.sentence != lapse.sentence) {
        insert_by_event(broken, lapse);
    }
}

fn insert_by_event(broken: &mut Vec<BrokenAssumption>, assumption: BrokenAssumption) {
    let index = broken.partition_point(|listed| listed.event < assumption.event);
    broken.insert(index, assumption);
}

/// Explains why the run is outside the protocol's model, or returns `None` if it is not.
fn outside_model_notice(world: &World) -> Option<String> {
    let rule = violation::outside_model(world).map(Rule::OutsideModel).or_else(|| Rule::too_many_byzantine(world))?;
    Some(Sentence::Rule(rule).text(world.scenario().protocol))
}

impl BrokenAssumption {
    fn new(assumption: Assumption, at: u64, event: u32, by: String) -> BrokenAssumption {
        let sentence = assumption.sentence();
        let safety = assumption.safety();
        BrokenAssumption { sentence, breach: assumption.breach(), at, event, by, safety }
    }

    /// Returns the assumption broken by the first fault that suspended the model's timing bounds.
    fn of_lapse(world: &World) -> Option<BrokenAssumption> {
        let (lapse, assumption) = safety::first_breach(world)?;
        let broken =
            BrokenAssumption::new(assumption, lapse.from, lapse.event, network::words::lapse_label(lapse.cause));
        Some(BrokenAssumption { breach: network::words::lapse_without_node(lapse.cause), ..broken })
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
    use consensus_simulation::scenario::Scenario;

    #[test]
    fn a_byzantine_node_and_a_crash_break_a_liveness_assumption() {
        let file = r#"{"version": 1, "protocol": "pbft", "nodes": 4, "network": {"model": "synchronous"},
            "settings": {"liars": 1}, "script": [{"at_ms": 1, "do": "crash", "node": 3}], "stop": {"at_ms": 100}}"#;
        let mut session = Session::try_new(Scenario::try_from_json(file).unwrap()).unwrap();
        session.run();
        let Properties { broken, outside, .. } = Properties::of(&session);
        let broken: Vec<_> = broken.iter().map(|line| (line.sentence, line.at, line.safety)).collect();
        assert_eq!((broken, outside), (vec![("A quorum is honest and up.", 1000, false)], None));
    }
}
