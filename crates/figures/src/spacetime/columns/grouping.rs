//! Sorts messages into rounds: a broadcast, the replies to it, or what all nodes send in one phase.

use super::source::Source;
use crate::spacetime::content::Message;
use consensus_engine::protocol::{Command, NodeId};
use consensus_stage::beats::faces::Face;
use consensus_stage::protocols::narration::Part;
use consensus_stage::state::run;
use indexmap::{IndexMap, IndexSet};

/// What the messages of a round have in common.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Key {
    /// They answer this round.
    Replies(usize),
    Alike {
        kind: u8,
        epoch: (u64, u64),
        position: u64,
        command: Option<Command>,
        heartbeat: bool,
    },
}

#[derive(Default)]
pub struct Round {
    /// The indices of its messages in the source.
    pub messages: Vec<usize>,
    /// The rounds of the replies to it, and of the votes that all nodes send about it.
    pub responses: IndexSet<usize>,
    links: IndexSet<(NodeId, NodeId, Option<Face>)>,
}

pub struct Grouping {
    /// In the order of their first messages.
    pub rounds: Vec<Round>,
    /// The round of each message, by the index of the message.
    pub round_of: Vec<usize>,
}

impl Grouping {
    pub fn of(source: &Source<'_>) -> Grouping {
        let (mut rounds, mut round_of) = (Vec::<Round>::new(), Vec::<usize>::new());
        let mut newest: IndexMap<Key, usize> = IndexMap::new();
        // A broadcast stays in one round.
        let mut begun: IndexMap<(u32, Key), usize> = IndexMap::new();
        for (index, message) in source.messages.iter().enumerate() {
            let round = |index: Option<usize>| round_of.get(index?).copied();
            let request = round(source.request(message));
            let key = request.map_or_else(|| key(source, message), Key::Replies);
            let open = newest.get(&key).filter(|open| request.is_some() || rounds[**open].takes(source, message));
            let open = begun.get(&(message.handler, key)).or(open);
            let own = round(source.index_of(message.traced.original)).or(open.copied()).unwrap_or(rounds.len());
            if own == rounds.len() {
                rounds.push(Round::default());
                newest.insert(key, own);
            }
            let echoed = message.traced.cause.filter(|_| message.part == Part::Echo);
            if let Some(earlier) = request.or_else(|| round(source.index_of(echoed?.0))) {
                rounds[earlier].responses.insert(own);
            }
            begun.insert((message.handler, key), own);
            rounds[own].messages.push(index);
            rounds[own].links.insert((message.record.from, message.record.to, message.face));
            round_of.push(own);
        }
        Grouping { rounds, round_of }
    }
}

fn key(source: &Source<'_>, message: &Message) -> Key {
    let contents = &message.traced.contents;
    let last = contents.commands.last().filter(|_| !matches!(message.part, Part::Round | Part::Call | Part::Report));
    let position = last.map_or(0, |(position, _)| *position);
    // Broadcasts that cross each other share a column, and so do the commands that a liar gives one position.
    let command = last.filter(|_| position == 0 && run::is_log(source.world)).map(|(_, command)| *command);
    Key::Alike {
        kind: message.record.kind,
        epoch: (contents.epoch, message.round()),
        position,
        command,
        heartbeat: message.heartbeat,
    }
}

impl Round {
    /// Returns whether a message with this round's key belongs to this round, and not to a repetition of it.
    fn takes(&self, source: &Source<'_>, message: &Message) -> bool {
        let (record, others) = (message.record, self.messages.iter().map(|index| &source.messages[*index]));
        let is_concurrent = || {
            others.clone().any(|other| other.record.ended > record.sent || other.record.from == record.from)
                && !others.clone().any(|other| other.record.to == record.from && other.has_arrived(record.sent))
        };
        let all_send = matches!(message.part, Part::Round | Part::Echo | Part::Call | Part::Report);
        !self.links.contains(&(record.from, record.to, message.face)) && (all_send || is_concurrent())
    }
}
