//! Groups the messages on the stage into waves.

use super::{Priority, Wave};
use crate::beats::BeatMessage;
use crate::colour::Names;
use crate::protocols::narration::Part;
use crate::protocols::{self, payload};
use crate::stage::scene::Scene;
use crate::stage::signs::{Glyph, Sign};
use crate::stage::traffic::{Telling, Traffic, recently_blocked};
use crate::stage::words;
use crate::state::flights::{Flight, News, flights, matters};
use crate::state::run;
use consensus_engine::protocol::{Command, Contents, FieldValue, Fields, MessageKind, NodeId, Purpose};
use consensus_engine::simulation::World;
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The most waves of one kind that get a label.
const MAX_WAVES_PER_KIND: usize = 2;
/// The most messages of a wave whose fields are read. A larger wave shows only what is in its key.
const MAX_READ_MESSAGES: usize = 80;

/// What the messages of a wave have in common.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Key {
    kind: u8,
    /// `None` for blocked messages, whose contents the trace does not keep.
    subject: Option<Subject>,
}

impl Key {
    pub(super) fn is_blocked(&self) -> bool {
        self.subject.is_none()
    }

    pub(super) fn is_heartbeat(&self) -> bool {
        matches!(self.subject, Some(Subject::Contents { purpose: Purpose::Alive, .. }))
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Subject {
    /// A round in which every node sends its own value.
    Round {
        epoch: u64,
        round: Option<FieldValue>,
    },
    Contents {
        purpose: Purpose,
        epoch: u64,
        commands: Vec<(u64, Command)>,
        position: u64,
    },
}

/// A message on the stage.
pub(super) struct Message<'a> {
    pub id: u32,
    from: NodeId,
    to: NodeId,
    kind: u8,
    priority: Priority,
    source: Source<'a>,
}

enum Source<'a> {
    InFlight(Flight<'a>),
    Beat(&'a BeatMessage),
    Blocked,
}

impl Message<'_> {
    pub(super) fn fields(&self, world: &World) -> Cow<'_, Fields> {
        match &self.source {
            Source::InFlight(_) => Cow::Owned(payload::fields_in_flight(world, self.id)),
            Source::Beat(message) => Cow::Borrowed(&message.fields),
            Source::Blocked => Cow::default(),
        }
    }

    fn contents(&self) -> Option<&Contents> {
        match &self.source {
            Source::InFlight(message) => Some(&message.contents),
            Source::Beat(message) => Some(&message.contents),
            Source::Blocked => None,
        }
    }

    /// Returns the key of a message that belongs to no round.
    fn key(&self, kind: &MessageKind) -> Key {
        let subject = self.contents().map(|contents| {
            let Contents { purpose, epoch, stored, confirmed, .. } = *contents;
            // Each promise reports its sender's own log, but all of them support one epoch.
            if purpose == Purpose::Support && kind.reply {
                return Subject::Contents { purpose, epoch, commands: Vec::new(), position: 0 };
            }
            // The commit index that rides on an entry is not what the message is about.
            let position = if contents.commands.is_empty() { stored.max(confirmed) } else { 0 };
            Subject::Contents { purpose, epoch, commands: contents.commands.clone(), position }
        });
        Key { kind: self.kind, subject }
    }

    /// Returns the key of a message of a round. An epoch can have several rounds, which only the fields tell apart.
    fn round_key(&self, world: &World) -> Key {
        let round = self.fields(world).iter().find(|(name, _)| *name == "round").map(|(_, round)| round.clone());
        Key {
            kind: self.kind,
            subject: self.contents().map(|contents| Subject::Round { epoch: contents.epoch, round }),
        }
    }

    fn key_fields(&self, world: &World, kind: &MessageKind) -> Vec<String> {
        let Some(contents) = self.contents() else { return vec![words::BLOCKED.to_owned()] };
        let mut fields = payload::key_fields(world, kind, self.from, contents, &self.fields(world));
        // A heartbeat is how followers learn of a commit, and nothing else on the stage shows that.
        if contents.purpose == Purpose::Alive && !kind.reply && contents.confirmed > 0 {
            fields.push(words::committed_up_to(contents.confirmed));
        }
        fields
    }
}

/// Returns the messages of the beat that is being narrated, or else those in flight and those that a cut has just blocked.
pub(super) fn messages<'a>(scene: &Scene<'a>, telling: Telling<'a>, traffic: &Traffic) -> Vec<Message<'a>> {
    let world = scene.session.world();
    if let Some(beat) = telling.beat {
        let of_beat = |message: &'a BeatMessage| {
            let BeatMessage { id, from, to, kind, .. } = *message;
            Message { id, from, to, kind, priority: Priority::News, source: Source::Beat(message) }
        };
        return beat.messages.iter().filter(|message| message.from != message.to).map(of_beat).collect();
    }
    let mut waiting: Vec<u32> = traffic.inboxes.waiting.iter().map(|message| message.id).collect();
    waiting.sort_unstable();
    let in_flight = flights(world).map(|message| {
        let flight = message.flight;
        let priority = if waiting.binary_search(&flight.id).is_ok() {
            Priority::Waiting
        } else if message.news == News::No || !matters(world, &message) {
            Priority::Routine
        } else {
            Priority::News
        };
        let source = Source::InFlight(message);
        Message { id: flight.id, from: flight.from, to: flight.to, kind: flight.kind, priority, source }
    });
    let blocked = recently_blocked(scene).map(|(id, record, _)| {
        let (from, to, kind) = (record.from, record.to, record.kind);
        Message { id, from, to, kind, priority: Priority::Routine, source: Source::Blocked }
    });
    in_flight.chain(blocked).collect()
}

/// Returns the most important waves among `messages`. Of two that are equally important, the newer one comes first.
pub(super) fn waves(scene: &Scene<'_>, traffic: &Traffic, messages: Vec<Message<'_>>) -> Vec<Wave> {
    let (world, protocol) = (scene.session.world(), scene.session.scenario().protocol);
    let narration = &protocols::view(protocol).narration;
    let kinds = protocol.message_kinds().iter();
    let is_round: Vec<bool> = kinds.map(|kind| narration.part(kind.name) == Some(Part::Round)).collect();
    let mut groups: Vec<(Key, Vec<Message<'_>>)> = Vec::new();
    // A node sends the same message of a round to all others, so its fields are read once for each broadcast.
    let mut round_keys: BTreeMap<(u32, u8, Option<u64>), Key> = BTreeMap::new();
    for message in messages {
        let key = if is_round.get(usize::from(message.kind)) == Some(&true) {
            let sent = world.trace().messages.get(message.id as usize).map_or(0, |record| record.sent);
            let broadcast = (sent, message.kind, message.contents().map(|contents| contents.epoch));
            round_keys.entry(broadcast).or_insert_with(|| message.round_key(world)).clone()
        } else {
            message.key(&run::message_kind(world, message.kind))
        };
        match groups.iter_mut().rfind(|(own, _)| *own == key) {
            Some((_, members)) => members.push(message),
            None => groups.push((key, vec![message])),
        }
    }
    groups.sort_by_cached_key(|(_, members)| (most_important(members).priority, Reverse(members[0].id)));
    let mut counts: BTreeMap<u8, usize> = BTreeMap::new();
    groups.retain(|(key, _)| {
        let count = counts.entry(key.kind).or_default();
        *count += 1;
        *count <= MAX_WAVES_PER_KIND
    });
    groups.into_iter().map(|(key, members)| wave(scene, traffic, key, &members)).collect()
}

fn most_important<'a, 'm>(members: &'a [Message<'m>]) -> &'a Message<'m> {
    members.iter().min_by_key(|message| message.priority).expect("a wave has a message")
}

/// Returns the sign with which the stage draws a wave. If none of its messages moves, that is the sign of their contents.
fn sign(scene: &Scene<'_>, traffic: &Traffic, members: &[Message<'_>]) -> Sign {
    let ids: BTreeSet<u32> = members.iter().map(|message| message.id).collect();
    let drawn = traffic.moving.iter().filter(|token| ids.contains(&token.id));
    if let Some(token) = drawn.min_by_key(|token| token.sign.glyph == Glyph::Plain) {
        return Sign { vote: None, ..token.sign.clone() };
    }
    match most_important(members).contents() {
        Some(contents) => Sign::of(contents, &Names::new(scene.values)),
        None => Sign::bare(Glyph::Plain),
    }
}

fn wave(scene: &Scene<'_>, traffic: &Traffic, key: Key, members: &[Message<'_>]) -> Wave {
    let (world, first) = (scene.session.world(), most_important(members));
    let kind = run::message_kind(world, key.kind);
    let has_commands = matches!(&key.subject, Some(Subject::Contents { commands, .. }) if !commands.is_empty());
    let mut field_lists = match first.contents() {
        Some(contents) if members.len() > MAX_READ_MESSAGES && has_commands => {
            vec![payload::parts(world, &kind, contents)]
        }
        Some(contents) if members.len() > MAX_READ_MESSAGES => vec![Vec::from_iter(payload::epoch(world, contents))],
        _ => members.iter().map(|message| message.key_fields(world, &kind)).collect(),
    };
    field_lists.sort();
    field_lists.dedup();
    let thinned = traffic.thinned.as_ref().filter(|thinned| thinned.kinds.contains(&key.kind));
    // Inboxes show the messages to every node.
    let drawn_receiver =
        if first.priority == Priority::Waiting { None } else { thinned.map(|thinned| thinned.receiver) };
    Wave {
        kind,
        senders: members.iter().map(|message| message.from).collect(),
        receivers: members.iter().map(|message| message.to).collect(),
        messages: members.iter().map(|message| message.id).collect(),
        key,
        priority: first.priority,
        sign: sign(scene, traffic, members),
        field_lists,
        drawn_receiver,
        cluster_size: world.scenario().nodes.into(),
    }
}
