//! The messages in flight as a list: the accessible equivalent of the canvas.

use crate::colour;
use crate::details::message_words as words;
use crate::english::count;
use crate::protocols::facts::{self, FieldKind, Place, Places, Sent};
use crate::protocols::{self, neutral};
use crate::state::names::name_value;
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeRole};
use consensus_engine::simulation::{InFlight, World};

/// The largest number of listed messages.
const LISTED: usize = 100;

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageLine {
    pub id: u32,
    /// Its name in the paper.
    pub kind: &'static str,
    pub from: NodeId,
    pub to: NodeId,
    /// Whether it is held until it is released.
    pub held: bool,
    /// The time until it arrives, ms.
    pub in_ms: u64,
    /// The role in which its sender sent it, if the sentence names one.
    pub role: Option<NodeRole>,
    /// The positions that it names, and the commands that the sentence and the fields show there.
    pub places: Places,
    /// What it says, in a sentence.
    pub sentence: String,
    pub fields: Vec<Field>,
}

impl MessageLine {
    /// Returns its kind and its fields by their meaning, as in "Accept · Ballot: 5 · Value: red". A field that only its
    /// protocol has a name for keeps that name.
    pub fn summary(&self) -> String {
        let field = |field: &Field| match field.label {
            "" => format!(" · {}", field.paper),
            label => format!(" · {label}: {}", field.value),
        };
        std::iter::once(self.kind.to_owned()).chain(self.fields.iter().map(field)).collect()
    }
}

/// A field of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// What it means; empty if only the paper has a name for it.
    pub label: &'static str,
    pub value: String,
    /// The commands that it carries, with their colours.
    pub commands: Vec<(String, Option<u8>)>,
    /// Its name and value in the words of the paper.
    pub paper: String,
}

/// The list.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Messages {
    /// The messages, oldest first, or by receiver.
    pub lines: Vec<MessageLine>,
    /// Whether the messages are listed by receiver. That is so with the manual scheduler.
    pub inboxes: bool,
    /// The number of messages that are not listed.
    pub more: usize,
}

impl Messages {
    /// Returns the messages in flight at the moment `shown`, µs.
    pub fn of(world: &World, shown: u64) -> Messages {
        let inboxes = world.network().manual();
        let in_flight: Vec<_> = if inboxes {
            let nodes = run::nodes(world);
            nodes.flat_map(|to| world.oldest_first(move |flight| flight.to == to)).collect()
        } else {
            world.oldest_first(|_| true).collect()
        };
        let more = in_flight.len().saturating_sub(LISTED);
        let lines = in_flight.into_iter().take(LISTED).map(|(slot, flight)| line(world, shown, slot, flight));
        Messages { lines: lines.collect(), inboxes, more }
    }

    /// Returns those of the messages `ids` that are still in flight, the oldest first.
    pub fn among(world: &World, shown: u64, ids: &[u32]) -> Vec<MessageLine> {
        let found = world.oldest_first(|flight| ids.contains(&flight.id));
        found.map(|(slot, flight)| line(world, shown, slot, flight)).collect()
    }

    /// Returns one message, if it is still in flight.
    pub fn only(world: &World, shown: u64, id: u32) -> Messages {
        Messages { lines: Messages::among(world, shown, &[id]), inboxes: world.network().manual(), more: 0 }
    }
}

fn line(world: &World, shown: u64, slot: u32, flight: &InFlight) -> MessageLine {
    let protocol = world.scenario().protocol;
    let sent = Sent::of(world, slot, flight);
    let speech = (protocols::view(protocol).message)(&sent).unwrap_or_else(|| neutral::message(&sent));
    let fields = world.cluster().message_fields(slot, &|value| name_value(value, world));
    MessageLine {
        id: flight.id,
        kind: run::message_kind(world, flight.kind).name,
        from: flight.from,
        to: flight.to,
        held: flight.held,
        in_ms: flight.arrives_at.saturating_sub(shown) / 1000,
        role: speech.role.map(|(role, _)| role),
        places: sent.places,
        sentence: speech.sentence(flight.from),
        fields: fields.into_iter().map(|(name, text)| field(&sent, slot, name, text)).collect(),
    }
}

/// The largest number of commands that stand behind the name of a field.
const SPELLED_OUT: usize = 2;

/// Returns the field `name`, which the protocol prints as `text`.
fn field(sent: &Sent<'_>, slot: u32, name: &str, text: String) -> Field {
    let world = sent.world;
    let (label, kind) = (protocols::view(world.scenario().protocol).field)(name).unwrap_or(("", FieldKind::Plain));
    let carried = &sent.contents.commands;
    let place = |place: Place| if place.position == 0 { words::NONE.to_owned() } else { place.words(world) };
    let mut field = Field { label, value: String::new(), commands: Vec::new(), paper: format!("{name} = {text}") };
    field.value = match kind {
        FieldKind::Plain => text,
        FieldKind::Answer => if world.cluster().positive(slot) { words::YES } else { words::NO }.to_owned(),
        FieldKind::Stored => place(sent.places.stored),
        FieldKind::Committed => place(sent.places.committed),
        FieldKind::Commands if carried.is_empty() => words::NONE.to_owned(),
        FieldKind::Commands => {
            let cells = carried.iter().map(|(_, command)| *command).filter(|command| !command.is_noop());
            field.commands = cells.map(|own| (facts::name(world, own), colour::colour(own, world.values()))).collect();
            if carried.len() > SPELLED_OUT {
                field.paper = format!("{name} ({})", count(carried.len(), "command", "commands"));
            }
            sent.commands()
        }
    };
    field
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::library;
    use consensus_engine::session::Session;
    use std::collections::BTreeSet;

    #[test]
    fn a_message_is_a_sentence() {
        let mut session = Session::new(setup::opening()).unwrap();
        let mut sentences = BTreeSet::new();
        while session.world().now() < 2 * setup::OPENING_US && session.step() {
            sentences.extend(Messages::of(session.world(), 0).lines.into_iter().map(|line| line.sentence));
        }
        let said = |part: &str| sentences.iter().any(|sentence| sentence.contains(part));
        assert!(said("Leader n2 tells n1 to append A2 after index "), "{sentences:#?}");
        assert!(said("n1 tells n2 that their logs match up to index 7 (A2)."), "{sentences:#?}");
        assert!(said("Candidate n2 requests a vote from n0 in term 1."), "{sentences:#?}");
    }

    #[test]
    fn no_protocol_has_a_message_without_words() {
        for entry in library::LIBRARY {
            let mut session = Session::new(entry.scenario().unwrap()).unwrap();
            for _ in 0..400 {
                for line in Messages::of(session.world(), 0).lines {
                    let gap = ["  ", " ,", " ."].iter().any(|gap| line.sentence.contains(gap));
                    assert!(!gap, "{}: {}", line.kind, line.sentence);
                    assert!(!line.sentence.contains(&format!("sends {} to", line.kind)), "neutral: {}", line.sentence);
                    assert!(line.fields.iter().all(|field| !field.label.is_empty()), "{:?}", line.fields);
                }
                if !session.step() {
                    break;
                }
            }
        }
    }
}
