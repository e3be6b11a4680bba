//! Describes the messages in flight as text, for a list that is the accessible alternative to the animation. Each field
//! has both a plain-language label and its name from the protocol's paper.

use crate::details::message_words as words;
use consensus_protocols::protocol::{NodeId, NodeRole};
use consensus_simulation::simulation::{InFlight, World};
use consensus_views::colour;
use consensus_views::english::count;
use consensus_views::protocols::facts::{self, EntryReferences, FieldKind, IndexedCommand, Sent};
use consensus_views::protocols::{self, neutral};
use consensus_views::state::names::name_value;
use consensus_views::state::run;

/// The largest number of listed messages.
const MAX_LISTED_MESSAGES: usize = 100;

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageLine {
    pub id: u32,
    /// The name of the message type in the protocol's paper.
    pub kind: &'static str,
    pub from: NodeId,
    pub to: NodeId,
    /// Whether the message is held back until the user releases it.
    pub held: bool,
    /// The time until it arrives, ms.
    pub in_ms: u64,
    /// The sender's role at the time of sending, if `sentence` mentions it.
    pub role: Option<NodeRole>,
    /// The log indexes that the message refers to, with the commands at those indexes.
    pub references: EntryReferences,
    /// A one-sentence description of the message.
    pub sentence: String,
    pub fields: Vec<Field>,
}

impl MessageLine {
    /// Returns the message type and its fields, as in "Accept · Ballot: 5 · Value: red". A field without a label
    /// appears under its name from the paper.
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
    /// The plain-language name, or an empty string if the field has none.
    pub label: &'static str,
    pub value: String,
    /// The commands that it carries, with their colours.
    pub commands: Vec<(String, Option<u8>)>,
    /// The field in the paper's notation, such as "term = 2".
    pub paper: String,
}

/// A list of messages in flight, limited in length.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Messages {
    /// The messages, oldest first, or by receiver.
    pub lines: Vec<MessageLine>,
    /// Whether the messages are grouped by receiver, as they are when the user delivers them by hand.
    pub inboxes: bool,
    /// The number of messages that are not listed.
    pub more: usize,
}

impl Messages {
    /// Lists the messages in flight. Arrival times are relative to `now_us`.
    pub fn of(world: &World, now_us: u64) -> Messages {
        let inboxes = world.network().manual();
        let in_flight: Vec<_> = if inboxes {
            let nodes = run::nodes(world);
            nodes.flat_map(|to| world.oldest_first(move |flight| flight.to == to)).collect()
        } else {
            world.oldest_first(|_| true).collect()
        };
        let more = in_flight.len().saturating_sub(MAX_LISTED_MESSAGES);
        let lines = in_flight
            .into_iter()
            .take(MAX_LISTED_MESSAGES)
            .map(|(slot, flight)| describe_message(world, now_us, slot, flight));
        Messages { lines: lines.collect(), inboxes, more }
    }

    /// Returns those of the messages `ids` that are still in flight, the oldest first.
    pub fn among(world: &World, now_us: u64, ids: &[u32]) -> Vec<MessageLine> {
        let found = world.oldest_first(|flight| ids.contains(&flight.id));
        found.map(|(slot, flight)| describe_message(world, now_us, slot, flight)).collect()
    }

    /// Returns a list with only the message `id`, or an empty list if it is no longer in flight.
    pub fn only(world: &World, now_us: u64, id: u32) -> Messages {
        Messages { lines: Messages::among(world, now_us, &[id]), inboxes: world.network().manual(), more: 0 }
    }
}

/// Describes one message. `slot` is the index at which the simulation stores its contents.
fn describe_message(world: &World, now_us: u64, slot: u32, flight: &InFlight) -> MessageLine {
    let protocol = world.scenario().protocol;
    // `Sent` gathers the message's contents and context. If the protocol has no wording for it, a generic one is used.
    let sent = Sent::of(world, slot, flight);
    let description = (protocols::view(protocol).message)(&sent).unwrap_or_else(|| neutral::message(&sent));
    let fields = world.cluster().message_fields(slot, &|value| name_value(value, world));
    MessageLine {
        id: flight.id,
        kind: run::message_kind(world, flight.kind).name,
        from: flight.from,
        to: flight.to,
        held: flight.held,
        in_ms: flight.arrives_at.saturating_sub(now_us) / 1000,
        role: description.role.map(|(role, _)| role),
        references: sent.references,
        sentence: description.sentence(flight.from),
        fields: fields.into_iter().map(|(name, text)| describe_field(&sent, slot, name, text)).collect(),
    }
}

/// The maximum number of commands that `Field::paper` lists. More are shown as a count.
const MAX_INLINE_COMMANDS: usize = 2;

/// Describes the field `name`, whose value the protocol prints as `text`.
fn describe_field(sent: &Sent<'_>, slot: u32, name: &str, text: String) -> Field {
    let world = sent.world;
    let (label, kind) = (protocols::view(world.scenario().protocol).field)(name).unwrap_or(("", FieldKind::Plain));
    let carried = &sent.contents.commands;
    // Indexes start at 1, so 0 means that there is none.
    let describe_index =
        |index: IndexedCommand| if index.position == 0 { words::NONE.to_owned() } else { index.words(world) };
    let mut field = Field { label, value: String::new(), commands: Vec::new(), paper: format!("{name} = {text}") };
    field.value = match kind {
        FieldKind::Plain => text,
        FieldKind::Answer => if world.cluster().positive(slot) { words::YES } else { words::NO }.to_owned(),
        FieldKind::Stored => describe_index(sent.references.stored),
        FieldKind::Committed => describe_index(sent.references.committed),
        FieldKind::Commands if carried.is_empty() => words::NONE.to_owned(),
        FieldKind::Commands => {
            let commands = carried.iter().map(|(_, command)| *command).filter(|command| !command.is_noop());
            field.commands = commands
                .map(|command| (facts::name(world, command), colour::colour(command, world.values())))
                .collect();
            if carried.len() > MAX_INLINE_COMMANDS {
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
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;

    #[test]
    fn every_protocol_describes_all_its_messages() {
        for entry in library::LIBRARY {
            let mut session = Session::try_new(entry.try_scenario().unwrap()).unwrap();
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
