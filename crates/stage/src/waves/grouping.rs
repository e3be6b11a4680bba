//! Groups the visible messages into *waves*, so that each wave can be summarised in one line of text. A wave is a set
//! of messages of the same kind about the same subject, such as one broadcast or the replies to it.
//!
//! For example, four AppendEntries that carry entry 5 form one wave, their acknowledgements form a second, and an
//! AppendEntries that carries entry 6 starts a third.

use super::{Priority, Wave};
use crate::receiver::is_new_batch;
use crate::scene::Scene;
use crate::signs::{Glyph, Sign};
use crate::traffic::{FrameState, Traffic, recently_blocked};
use crate::words;
use consensus_narration::beats::BeatMessage;
use consensus_protocols::protocol::{Command, Contents, FieldValue, Fields, MessageKind, NodeId, Purpose};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::colour::Names;
use consensus_views::protocols::narration::MessageRole;
use consensus_views::protocols::{self, payload};
use consensus_views::state::flights::{Flight, News, matters, sample};
use consensus_views::state::run;
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of waves of one message kind that get a label.
const MAX_WAVES_PER_KIND: usize = 2;
/// The maximum size of a wave whose messages' fields are read. A larger wave shows only what is in its key.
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

/// What a wave is about.
#[derive(Clone, Debug, PartialEq)]
enum Subject {
    /// A round in which every node sends its own value.
    Round { epoch: u64, round: Option<FieldValue> },
    /// Any other message, identified by what it carries.
    Contents {
        purpose: Purpose,
        epoch: u64,
        commands: Arc<[(u64, Command)]>,
        /// The log index that a message without commands acknowledges or reports as committed, otherwise 0.
        position: u64,
    },
}

/// A visible message that is to be grouped.
pub(super) struct Message<'a> {
    pub id: u32,
    from: NodeId,
    to: NodeId,
    kind: u8,
    priority: Priority,
    source: Source<'a>,
}

/// Where the data of a message comes from.
enum Source<'a> {
    InFlight(Flight<'a>),
    /// A message of the current beat (a narrated step of the run).
    Beat(&'a BeatMessage),
    /// A message that a cut link has blocked, or that the network has lost.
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

    /// Returns the key of a message that is not part of an all-to-all round.
    fn key(&self, kind: &MessageKind) -> Key {
        let subject = self.contents().map(|contents| {
            let Contents { purpose, epoch, stored, confirmed, .. } = *contents;
            // Each promise reports its sender's own log, but all of them support one epoch.
            let is_vote_or_promise = purpose == Purpose::Support && kind.reply;
            if is_vote_or_promise {
                return Subject::Contents { purpose, epoch, commands: Arc::default(), position: 0 };
            }
            // Ignore a commit index that is piggybacked on entries: the message is about the entries.
            let position = if contents.commands.is_empty() { stored.max(confirmed) } else { 0 };
            Subject::Contents { purpose, epoch, commands: contents.commands.clone(), position }
        });
        Key { kind: self.kind, subject }
    }

    /// Returns the key of a message in an all-to-all round. An epoch can have several rounds, so the round number is
    /// read from the message's fields.
    fn round_key(&self, world: &World) -> Key {
        let round = self.fields(world).iter().find(|(name, _)| *name == "round").map(|(_, round)| round.clone());
        Key {
            kind: self.kind,
            subject: self.contents().map(|contents| Subject::Round { epoch: contents.epoch, round }),
        }
    }

    /// Returns the most important fields as text, such as "term 1".
    fn key_fields(&self, world: &World, kind: &MessageKind) -> Vec<String> {
        let Some(contents) = self.contents() else {
            let is_cut = world.network().blocked(self.from, self.to);
            return vec![if is_cut { words::BLOCKED } else { words::LOST_AT_RANDOM }.to_owned()];
        };
        let mut fields = payload::key_fields(world, kind, self.from, contents, &self.fields(world));
        // Followers learn of commits through heartbeats, and nothing else in the picture shows that.
        let is_heartbeat = contents.purpose == Purpose::Alive && !kind.reply;
        if is_heartbeat && contents.confirmed > 0 {
            fields.push(words::committed_up_to(world.scenario().protocol.position_word, contents.confirmed));
        }
        fields
    }
}

/// Returns the messages of the beat that is being narrated, or else those in flight and those that a cut has just
/// blocked.
pub(super) fn messages<'a>(scene: &Scene<'a>, frame_state: FrameState<'a>, traffic: &Traffic) -> Vec<Message<'a>> {
    let world = scene.session.world();
    if let Some(beat) = frame_state.beat {
        let from_beat = |message: &'a BeatMessage| {
            let BeatMessage { id, from, to, kind, .. } = *message;
            Message { id, from, to, kind, priority: Priority::News, source: Source::Beat(message) }
        };
        return beat.messages.iter().filter(|message| message.from != message.to).map(from_beat).collect();
    }
    let mut waiting: Vec<u32> = traffic.inboxes.waiting.iter().map(|message| message.id).collect();
    waiting.sort_unstable();
    let in_flight = sample(world).map(|message| {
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

/// Groups messages by their key, in the order in which the keys first occur.
fn group_by_key<'a>(scene: &Scene<'_>, messages: Vec<Message<'a>>) -> Vec<(Key, Vec<Message<'a>>)> {
    let world = scene.session.world();
    let protocol = scene.session.scenario().protocol;
    let narration = &protocols::view(protocol).narration;
    let kinds = protocol.message_kinds().iter();
    let is_all_to_all_round: Vec<bool> =
        kinds.map(|kind| narration.part(kind.name) == Some(MessageRole::Round)).collect();
    let mut groups: Vec<(Key, Vec<Message<'_>>)> = Vec::new();
    // A node sends the same message of a round to all others, so its fields are read once for each broadcast.
    let mut round_keys: BTreeMap<(u32, u8, Option<u64>), Key> = BTreeMap::new();
    for message in messages {
        let key = if is_all_to_all_round.get(usize::from(message.kind)) == Some(&true) {
            let sent = world.trace().messages.get(message.id as usize).map_or(0, |record| record.sent);
            let broadcast = (sent, message.kind, message.contents().map(|contents| contents.epoch));
            round_keys.entry(broadcast).or_insert_with(|| message.round_key(world)).clone()
        } else {
            message.key(&run::message_kind(world, message.kind))
        };
        match groups.iter_mut().rfind(|(group_key, _)| *group_key == key) {
            Some((_, members)) => members.push(message),
            None => groups.push((key, vec![message])),
        }
    }
    groups
}

/// Returns the most important waves among `messages`, sorted by priority and then from newest to oldest.
pub(super) fn waves(scene: &Scene<'_>, traffic: &Traffic, messages: Vec<Message<'_>>) -> Vec<Wave> {
    let mut groups = group_by_key(scene, messages);
    groups.sort_by_cached_key(|(_, members)| (most_important(members).priority, Reverse(members[0].id)));
    let mut counts: BTreeMap<u8, usize> = BTreeMap::new();
    groups.retain(|(key, _)| {
        let count = counts.entry(key.kind).or_default();
        *count += 1;
        *count <= MAX_WAVES_PER_KIND
    });
    groups.into_iter().map(|(key, members)| build_wave(scene, traffic, key, &members)).collect()
}

fn most_important<'a, 'm>(members: &'a [Message<'m>]) -> &'a Message<'m> {
    members.iter().min_by_key(|message| message.priority).expect("a wave has a message")
}

/// Returns the icon of a wave: that of one of its moving messages, preferably not a plain arrowhead. If none of them
/// moves, the icon is derived from their contents.
fn sign(scene: &Scene<'_>, traffic: &Traffic, members: &[Message<'_>]) -> Sign {
    let ids: BTreeSet<u32> = members.iter().map(|message| message.id).collect();
    let drawn = traffic.moving.iter().filter(|moving| ids.contains(&moving.id));
    if let Some(moving) = drawn.min_by_key(|moving| moving.sign.glyph == Glyph::Plain) {
        return Sign { vote: None, ..moving.sign.clone() };
    }
    match most_important(members).contents() {
        Some(contents) => Sign::of(contents, &Names::new(scene.values)),
        None => Sign::bare(Glyph::Plain),
    }
}

fn build_wave(scene: &Scene<'_>, traffic: &Traffic, key: Key, members: &[Message<'_>]) -> Wave {
    let world = scene.session.world();
    let representative = most_important(members);
    let kind = run::message_kind(world, key.kind);
    let has_commands = matches!(&key.subject, Some(Subject::Contents { commands, .. }) if !commands.is_empty());
    let mut field_lists = match representative.contents() {
        Some(contents) if members.len() > MAX_READ_MESSAGES && has_commands => {
            vec![payload::parts(world, &kind, contents)]
        }
        Some(contents) if members.len() > MAX_READ_MESSAGES => vec![Vec::from_iter(payload::epoch(world, contents))],
        _ => members.iter().map(|message| message.key_fields(world, &kind)).collect(),
    };
    field_lists.compact_sort();
    field_lists.dedup();
    let filter = traffic.receiver_filter.as_ref().filter(|filter| filter.kinds.contains(&key.kind));
    let has_new_batch =
        members.iter().filter_map(Message::contents).any(|contents| is_new_batch(world, key.kind, contents));
    // The filter only applies to moving messages. Inboxes show the waiting messages of every node.
    let drawn_receiver = if representative.priority == Priority::Waiting || has_new_batch {
        None
    } else {
        filter.map(|filter| filter.receiver)
    };
    Wave {
        kind,
        senders: members.iter().map(|message| message.from).collect(),
        receivers: members.iter().map(|message| message.to).collect(),
        messages: members.iter().map(|message| message.id).collect(),
        key,
        priority: representative.priority,
        sign: sign(scene, traffic, members),
        field_lists,
        drawn_receiver,
        cluster_size: world.scenario().nodes.into(),
    }
}
