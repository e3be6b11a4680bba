//! The properties with their status, and the broken assumptions.

use crate::claims::verdict::breach;
use crate::claims::{Claim, Verdict};
use crate::network;
use crate::stage::violation;
use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::properties::{Property, Status};
use consensus_engine::protocol::NodeId;
use consensus_engine::report;
use consensus_engine::session::Session;
use consensus_engine::simulation::{World, letters};

/// A property.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyLine {
    pub name: &'static str,
    /// Its definition and source.
    pub source: &'static str,
    /// "holds", "violated", "pending", "stalled" or "not promised".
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
            "stalled" => 1,
            "not promised" => 3,
            _ => 2,
        };
        let mut lines: Vec<PropertyLine> = Vec::new();
        for line in properties.into_iter().map(|property| PropertyLine::of(property, world)) {
            lines.insert(lines.partition_point(|other| rank(other) <= rank(&line)), line);
        }
        let broken = world.ledger().broken().iter().map(|broken| BrokenAssumption {
            sentence: broken.assumption.sentence(),
            breach: breach(broken.assumption),
            at: broken.at_us,
            event: broken.event,
            by: broken.by.clone(),
            safety: broken.assumption.safety(),
        });
        let mut broken: Vec<BrokenAssumption> = broken.collect();
        if let Some(lapse) =
            BrokenAssumption::of_lapse(world).filter(|it| broken.iter().all(|old| old.event != it.event))
        {
            // The ledger learns of it later, if at all: when a message arrives late.
            broken.retain(|old| old.sentence != lapse.sentence || old.event < lapse.event);
            if broken.iter().all(|old| old.sentence != lapse.sentence) {
                broken.insert(broken.partition_point(|old| old.event < lapse.event), lapse);
            }
        }
        let outside = violation::outside_model(world).map(|assumption| Claim::from(Verdict::OutsideModel(assumption)));
        Properties { lines, broken, outside: outside.map(|it| it.sentence(world.scenario().protocol)) }
    }
}

impl BrokenAssumption {
    /// Returns the first fault that has suspended the bounds of the model.
    fn of_lapse(world: &World) -> Option<BrokenAssumption> {
        let (lapse, assumption) = network::first_breach(world)?;
        Some(BrokenAssumption {
            sentence: assumption.sentence(),
            breach: network::words::impersonal_lapse(lapse.cause),
            at: lapse.from,
            event: lapse.event,
            by: network::words::lapse_label(lapse.cause),
            safety: assumption.safety(),
        })
    }
}

impl PropertyLine {
    fn of(property: Property, world: &World) -> PropertyLine {
        let Property { name, source, status, .. } = property;
        let counterexample = matches!(status, Status::NotPromised { counterexample: Some(_) });
        let (status, event, why) = report::words(status);
        debug_assert!(!counterexample || event.is_some());
        PropertyLine { name, source, status, event, why: why.map(|why| name_commands(&why, world)) }
    }
}

/// Returns a sentence of the engine with the commands of clients named as in their cells: "b5" becomes "B5". A value that a
/// person has typed stays as it is, and so does the name of a node.
pub(crate) fn name_commands(sentence: &str, world: &World) -> String {
    let clients = world.scenario().clients.as_ref().map_or(0, |clients| u32::from(clients.count));
    // A text that the run has not seen gets a new number.
    let is_typed = |text: &str| world.values().op(world.values().clone().text(text)).is_some();
    let is_command = |word: &str| {
        let client = word.trim_end_matches(|it: char| it.is_ascii_digit());
        client.len() < word.len()
            && (0..clients).any(|number| letters(number) == client)
            && NodeId::all(world.scenario().nodes.into()).all(|node| node.to_string() != word)
            && !is_typed(word)
    };
    let name = |token: &str| {
        let word = token.trim_matches(|it: char| it.is_whitespace() || "“”\"().,:;".contains(it));
        if is_command(word) { token.to_ascii_uppercase() } else { token.to_owned() }
    };
    let parts = sentence.split_inclusive(['“', '”']);
    let part = |part: &str| match part.strip_suffix('”') {
        Some(quoted) if is_typed(quoted) => part.to_owned(),
        _ => part.split_inclusive(' ').map(name).collect(),
    };
    parts.map(part).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::Verb;

    #[test]
    fn only_the_commands_of_clients_get_capital_letters() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        for value in ["a77", "my b2"] {
            session.perform(Verb::Propose { node: NodeId(0), value: value.to_owned() });
        }
        session.play(setup::OPENING_US + 100_000, 100_000);
        assert_eq!(
            name_commands("n1 has b5, “write a2”, a77, “my b2” and z3 in a log.", session.world()),
            "n1 has B5, “write A2”, a77, “my b2” and z3 in a log."
        );
    }
}
