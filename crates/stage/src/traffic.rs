//! Decides how each message appears in one animation frame: whether it moves or waits in an inbox, which icon
//! ([`Sign`]) it has, and which caption. The layout assigns the coordinates afterwards.
//!
//! Normal playback shows the messages in flight. During a *beat*, one narrated step of the run, only the messages of
//! that step move. A message has *news* if it tells its receiver something new, unlike a plain heartbeat.

use super::inboxes::{Inboxes, Waiting};
use super::receiver::{self, ReceiverFilter, is_all_to_all, is_new_batch};
use super::scene::{CLIENT_MS, Scene};
use super::signs::{Glyph, Sign};
use super::votes::Vote;
use super::words;
use consensus_narration::beats::{Beat, BeatMessage, Fate};
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::scenario::{Count, Step, Verb};
use consensus_simulation::simulation::{ClientOperation, EventKind, InFlight, MessageRecord, MessageStatus, World};
use consensus_views::colour::Names;
use consensus_views::english::short_seconds;
use consensus_views::network;
use consensus_views::protocols::payload;
use consensus_views::state::elections::{ElectionTimer, election_timers};
use consensus_views::state::flights::{Flight, News, is_answer, is_delivered, is_sampled, matters, sample};
use consensus_views::state::run;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of moving messages that get full icons. If there are more, all are drawn as arrowheads.
pub const DETAILED: usize = 80;
/// The maximum number of moving messages that get labels, and of a beat's messages that get full icons.
const MAX_LABELLED: usize = 24;
/// The maximum number of messages with news whose paths are emphasised.
const MAX_EMPHASISED: usize = 9;
/// The maximum number of late messages that are drawn. More would only cover each other.
const MAX_LATE_DRAWN: usize = 80;
/// The maximum number of messages in the background: two all-to-all rounds among nine nodes.
const MAX_BACKGROUND: usize = 144;
/// How long a message stays visible after a cut link has blocked it, ms.
const BLOCKED_VISIBLE_MS: f64 = 900.0;
/// The number of recent messages that are searched for blocked ones.
const BLOCKED_SEARCH_LIMIT: usize = 60;
/// The longest virtual time for which a reply to a client is animated, µs.
const MAX_REPLY_US: f64 = 60_000.0;
/// The number of recent client operations that are searched for replies.
const REPLY_SEARCH_LIMIT: usize = 24;

/// The state of playback, narration and the pointer in one frame.
#[derive(Clone, Copy, Debug, Default)]
pub struct FrameState<'a> {
    /// The beat that is being narrated.
    pub beat: Option<&'a Beat>,
    /// The progress of the beat's messages, from 0 to 1.
    pub progress: f64,
    /// Whether the run is playing rather than paused.
    pub playing: bool,
    /// The message under the pointer.
    pub pointed: Option<u32>,
    /// The node whose incoming messages the user wants to see in an all-to-all round.
    pub receiver: Option<NodeId>,
    /// Whether the frame is for the live page. An exported figure lists the messages as text, so it draws all of them,
    /// and puts no votes on their icons.
    is_on_page: bool,
}

impl<'a> FrameState<'a> {
    pub fn new(beat: Option<&'a Beat>, progress: f64, playing: bool) -> FrameState<'a> {
        FrameState { beat, progress, playing, pointed: None, receiver: None, is_on_page: true }
    }
}

/// A message that is drawn between its sender and its receiver.
#[derive(Clone, Debug)]
pub struct Moving {
    pub(crate) id: u32,
    /// Whether it is still in flight, so that its details can be opened.
    pub(crate) is_selectable: bool,
    pub from: NodeId,
    pub to: NodeId,
    pub sign: Sign,
    /// The fraction of its path that it has travelled, from 0 to 1.
    pub(crate) part: f64,
    /// Whether it is a reply.
    pub(crate) answer: bool,
    /// Whether it will have no effect.
    pub(crate) idle: bool,
    pub(crate) lost: bool,
    /// Whether its path is emphasised with its colour and an arrowhead. Otherwise the path is a thin line.
    pub(crate) traced: bool,
}

impl Moving {
    /// Returns a message that cannot be selected, and whose path is emphasised.
    fn new(id: u32, from: NodeId, to: NodeId, sign: Sign, part: f64) -> Moving {
        Moving { id, is_selectable: false, from, to, sign, part, answer: false, idle: false, lost: false, traced: true }
    }
}

/// Why a moving message is not simply on its way.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Trouble {
    /// It is late. Holds the icon that it would have if there were fewer messages.
    Late(Glyph),
    /// An adversary withholds it. Holds the same icon.
    Withheld(Glyph),
    /// It was lost. Holds the fraction of the time for which it stays visible that has passed.
    Lost(f64),
}

/// The label of one message, or the shared label of several.
#[derive(Clone, Debug)]
pub(crate) struct Caption {
    pub text: String,
    /// The indices of the messages in [`Traffic::moving`].
    pub messages: Vec<usize>,
}

impl Caption {
    /// Takes pairs of a message's index and its text, and returns one caption for each distinct text.
    fn grouped_by_text<'a>(texts: impl Iterator<Item = (usize, &'a str)>) -> Vec<Caption> {
        let mut captions: Vec<Caption> = Vec::new();
        for (index, text) in texts {
            match captions.iter_mut().find(|caption| caption.text == text) {
                Some(caption) => caption.messages.push(index),
                None => captions.push(Caption { text: text.to_owned(), messages: vec![index] }),
            }
        }
        captions
    }
}

/// A command on its way from its client to a node, or the reply on its way back.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub node: NodeId,
    pub command: Command,
    pub is_reply: bool,
    pub sign: Sign,
    /// The fraction of its path that it has travelled, from 0 to 1.
    pub part: f64,
}

/// A directed network link.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    pub from: NodeId,
    pub to: NodeId,
    pub is_cut: bool,
}

/// The messages of one frame.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    pub inboxes: Inboxes,
    pub moving: Vec<Moving>,
    /// The troubles of the moving messages, by ID.
    pub(crate) troubles: BTreeMap<u32, Trouble>,
    /// The messages of an all-to-all round that go to other nodes than the emphasised receiver.
    pub(crate) background: Vec<Moving>,
    pub(crate) timers: Vec<ElectionTimer>,
    /// The most important one first.
    pub(crate) captions: Vec<Caption>,
    /// The captions that only name the kind of their messages.
    pub(crate) kind_captions: Vec<Caption>,
    pub(crate) requests: Vec<Request>,
    /// The links that a column with curved paths draws even while they carry nothing.
    pub(crate) links: Vec<Link>,
    /// The nodes that the beat is about.
    pub highlighted: NodeSet,
    /// The message whose details are open.
    pub(crate) selected: Option<u32>,
    /// The message under the pointer.
    pub(crate) pointed: Option<u32>,
    /// Set if some kinds of message only have icons for one receiver.
    pub(crate) receiver_filter: Option<ReceiverFilter>,
    /// Whether the messages are at rest, so that the layout may shift them to avoid overlaps.
    pub(crate) still: bool,
}

impl Traffic {
    /// Returns the messages of a scene. A single node's perspective has none.
    pub fn of(scene: &Scene<'_>, frame_state: FrameState<'_>) -> Traffic {
        let mut traffic = Traffic {
            selected: scene.message,
            pointed: frame_state.pointed,
            still: !frame_state.playing,
            ..Traffic::default()
        };
        if scene.perspective.is_some() {
            return traffic;
        }
        let world = scene.session.world();
        let names = Names::new(scene.values);
        let mut moving = traffic.fill_inboxes(scene, frame_state, &names);
        match frame_state.beat {
            Some(beat) => traffic.add_beat(world, beat, frame_state, &names),
            None => {
                traffic.emphasise_one_receiver(scene, frame_state, &mut moving, &names);
                traffic.add_in_flight(scene, &moving, frame_state, &names);
                traffic.add_captions(scene, &moving);
                traffic.add_blocked(scene, frame_state);
                traffic.add_requests(scene);
                traffic.add_replies(scene, &names);
                // During a question, a cross would seem to predict the loss of a message on its lane.
                if frame_state.is_on_page && !scene.question {
                    traffic.add_dropped(scene);
                }
                traffic.links = links(world);
            }
        }
        traffic.inboxes.glyphs = traffic.moving.iter().map(|message| message.sign.glyph).collect();
        traffic.timers = election_timers(world, scene.shown);
        traffic.inboxes.withholds = traffic.troubles.values().any(|trouble| matches!(trouble, Trouble::Withheld(_)));
        traffic.inboxes.loses = traffic.moving.iter().any(|message| message.lost);
        traffic
    }

    /// Returns the messages that wait.
    pub fn inboxes(&self) -> &Inboxes {
        &self.inboxes
    }

    /// Puts the waiting messages into the inboxes. Returns the other messages, each with its progress from 0 to 1.
    fn fill_inboxes<'a>(
        &mut self,
        scene: &Scene<'a>,
        frame: FrameState<'_>,
        names: &Names<'_>,
    ) -> Vec<(Flight<'a>, f64)> {
        let world = scene.session.world();
        self.inboxes = empty_inboxes(world, frame);
        let by_hand = self.inboxes.by_hand;
        let is_in_beat = |id: u32| frame.beat.is_some_and(|beat| beat.messages.iter().any(|message| message.id == id));
        // With manual delivery, the user must also deliver the messages that a node sends to itself.
        let to_itself = by_hand.then(|| world.oldest_first(|flight| flight.held && flight.from == flight.to));
        let to_itself = to_itself.into_iter().flatten();
        let to_itself =
            to_itself.map(|(slot, flight)| Flight { flight, contents: world.message_contents(slot), news: News::Yes });
        let is_late = |flight: &InFlight| network::overdue(world, flight, scene.shown).is_some();
        self.inboxes.late = world.in_flight().filter(|(_, flight)| !flight.held && is_late(flight)).count();
        let late_stride = self.inboxes.late.div_ceil(MAX_LATE_DRAWN).next_power_of_two() as u32;
        let mut moving = Vec::new();
        for message in sample(world).chain(to_itself) {
            let flight = message.flight;
            let late = is_late(flight);
            let progress = flight_progress(scene, flight);
            if !self.waits_in_inbox(world, flight, progress) {
                if !late || is_sampled(flight, late_stride) {
                    moving.push((message, progress));
                }
            } else if by_hand || !is_in_beat(flight.id) {
                self.inboxes.waiting.push(Waiting {
                    id: flight.id,
                    from: flight.from,
                    to: flight.to,
                    kind: run::message_kind(world, flight.kind),
                    sign: with_vote(world, &message, frame, Sign::of(&message.contents, names)),
                    late,
                    matters: matters(world, &message),
                    is_held: flight.held,
                });
            }
        }
        self.inboxes.asked = scene.question && !moving.is_empty();
        if self.still && moving.len() <= DETAILED {
            keep_late_behind(world, &mut moving);
        }
        moving
    }

    /// Returns whether a message is drawn in its receiver's inbox rather than on its path.
    ///
    /// A message waits if it is *held* until the user, a script or an adversary delivers it, or if it has reached a
    /// paused node.
    fn waits_in_inbox(&self, world: &World, flight: &InFlight, progress: f64) -> bool {
        let has_arrived = progress >= 1.0;
        if !flight.held {
            return has_arrived && world.paused(flight.to);
        }
        // A message that a script or an adversary holds back is first animated to its inbox.
        let is_animated = !self.inboxes.by_hand && world.network().manual() && !self.still;
        !is_animated || has_arrived
    }

    /// Adds the messages of a beat, with one label for each broadcast.
    fn add_beat(&mut self, world: &World, beat: &Beat, frame: FrameState<'_>, names: &Names<'_>) {
        let progress = frame.progress;
        self.highlighted = beat.nodes;
        self.still = true;
        // Once the replies have arrived, show how many nodes support the requester.
        let support = if progress >= 1.0 { beat.support } else { None };
        self.inboxes.tally = support.map(|support| (support.node, support.from.len(), support.need));
        let mut messages: Vec<_> = beat.messages.iter().filter(|message| message.from != message.to).collect();
        if let Some(receiver) = receiver::of_beat(world, beat, frame.receiver) {
            let is_in_background = |message: &mut &BeatMessage| {
                message.to != receiver
                    && is_all_to_all(world, message.kind)
                    && !is_new_batch(world, message.kind, &message.contents)
            };
            for message in messages.extract_if(.., is_in_background).filter(|message| message.fate != Fate::Lost) {
                let sign = Sign::of(&message.contents, names);
                // The emphasised messages come to rest halfway.
                let part = progress.clamp(0.0, 1.0) / 2.0;
                self.background.push(Moving::new(message.id, message.from, message.to, sign, part));
            }
        }
        for message in &messages {
            let BeatMessage { id, from, to, kind, ref contents, .. } = **message;
            let mut sign = Sign::of(contents, names);
            if messages.len() > MAX_LABELLED {
                sign.glyph = Glyph::Plain;
            } else if frame.is_on_page {
                sign = Vote { kind, from, to, contents, fields: &|| message.fields.clone() }.label(world, sign);
            }
            let moving = Moving::new(id, from, to, sign, progress.clamp(0.0, 1.0));
            let is_selectable = message.fate == Fate::InFlight;
            // The simulation drops a message on a cut link only at its arrival time, but it is drawn as lost already.
            let lost = message.fate == Fate::Lost || (is_selectable && world.network().blocked(from, to));
            self.moving.push(Moving { is_selectable, lost, answer: run::message_kind(world, kind).reply, ..moving });
        }
        // Show the labels only after the messages have come to rest.
        if progress >= 1.0 {
            self.captions = self.beat_captions(&messages);
        }
    }

    /// Returns one caption for each distinct label. If there are too many, tries to merge them into one.
    fn beat_captions(&self, messages: &[&BeatMessage]) -> Vec<Caption> {
        let captions = Caption::grouped_by_text(messages.iter().map(|message| message.label.as_str()).enumerate());
        let max_captions = if self.inboxes.waiting.is_empty() { 2 } else { 1 };
        if captions.len() <= max_captions {
            return captions;
        }
        match words::merge_labels(messages.iter().map(|message| (message.from, message.label.as_str()))) {
            Some(text) => vec![Caption { text, messages: (0..messages.len()).collect() }],
            None => captions,
        }
    }

    /// Moves the messages that many nodes send to many others into the background, except for those to one node.
    fn emphasise_one_receiver(
        &mut self,
        scene: &Scene<'_>,
        frame: FrameState<'_>,
        moving: &mut Vec<(Flight<'_>, f64)>,
        names: &Names<'_>,
    ) {
        if !frame.is_on_page {
            return;
        }
        self.receiver_filter = receiver::in_playback(scene, moving, frame.receiver, self.still);
        let Some(ReceiverFilter { receiver, kinds }) = &self.receiver_filter else { return };
        let is_in_background = |(Flight { flight, contents, .. }, _): &mut (Flight<'_>, f64)| {
            flight.to != *receiver
                && scene.message != Some(flight.id)
                && kinds.contains(&flight.kind)
                && !is_new_batch(scene.session.world(), flight.kind, contents)
        };
        let background: Vec<_> = moving.extract_if(.., is_in_background).collect();
        // In a large cluster, the whole round would hide the emphasised messages.
        if background.len() <= MAX_BACKGROUND {
            for (Flight { flight, contents, .. }, part) in background {
                self.background.push(Moving::new(flight.id, flight.from, flight.to, Sign::of(&contents, names), part));
            }
        }
        if frame.receiver.is_some() {
            self.highlighted.insert(*receiver);
        }
    }

    /// Adds the moving messages during normal playback.
    ///
    /// The more messages move, the less detail each gets: first the paths lose their emphasis, then repeated messages
    /// become plain arrowheads, and finally all do. A message without an effect is always an arrowhead.
    fn add_in_flight(
        &mut self,
        scene: &Scene<'_>,
        moving: &[(Flight<'_>, f64)],
        frame: FrameState<'_>,
        names: &Names<'_>,
    ) {
        let world = scene.session.world();
        let receiver = self.receiver_filter.as_ref().map(|filter| filter.receiver);
        let has_little_news = moving.iter().filter(|(message, _)| message.news != News::No).count() <= MAX_EMPHASISED;
        let is_crowded = moving.len() > MAX_LABELLED;
        let has_icons = moving.len() <= DETAILED && self.inboxes.late <= MAX_LABELLED;

        let mut seen_kinds = BTreeSet::new();
        for (message, progress) in moving {
            let flight = message.flight;
            let idle = !matters(world, message) || (has_icons && is_delivered(world, message));
            let mut sign = Sign::in_flight(world, message, names);
            if world.is_withheld(flight.id) {
                self.troubles.insert(flight.id, Trouble::Withheld(sign.glyph));
            } else if world.is_late(flight) {
                self.troubles.insert(flight.id, Trouble::Late(sign.glyph));
            }
            if idle || !has_icons {
                sign.glyph = Glyph::Plain;
            } else if is_crowded {
                // Only the first message of a kind on each link keeps its icon.
                let is_first = seen_kinds.insert((flight.from, flight.to, flight.kind));
                if !is_first {
                    sign.glyph = Glyph::Plain;
                }
            }

            // Emphasise the path of the user's pick, and of important messages while there are few.
            let is_for_election = matches!(sign.glyph, Glyph::Ask | Glyph::Yes | Glyph::No);
            let is_news = self.still && message.news != News::No && !idle;
            let is_picked = [scene.message, frame.pointed].contains(&Some(flight.id));
            let stands_out = has_little_news && (is_for_election || is_news);
            let is_for_drawn_receiver = receiver == Some(flight.to) && !idle;
            let is_important = stands_out || is_for_drawn_receiver;
            let traced = is_picked || (is_important && !is_crowded);

            let answer = is_answer(message.contents.purpose);
            let moving =
                Moving::new(flight.id, flight.from, flight.to, with_vote(world, message, frame, sign), *progress);
            self.moving.push(Moving { is_selectable: true, answer, idle, traced, ..moving });
        }
    }

    /// Adds captions during a question or a pause. There are none otherwise, because moving text cannot be read.
    fn add_captions(&mut self, scene: &Scene<'_>, moving: &[(Flight<'_>, f64)]) {
        let world = scene.session.world();
        if moving.len() > MAX_LABELLED {
            return;
        }
        if scene.question {
            let due =
                |flight: &InFlight| words::arrives_in(&short_seconds(flight.arrives_at.saturating_sub(scene.shown)));
            let mut by_arrival: Vec<_> = moving.iter().map(|(message, _)| message.flight).enumerate().collect();
            // An adversary without a bound has not settled when its messages arrive.
            by_arrival.retain(|(_, flight)| !world.has_unbounded_adversary() || !world.is_withheld(flight.id));
            by_arrival.sort_by_key(|(_, flight)| flight.arrives_at);
            self.captions
                .extend(by_arrival.iter().map(|(index, flight)| Caption { text: due(flight), messages: vec![*index] }));
        } else if self.still {
            // Messages of the same kind have the same icon, so they share one label.
            let news = moving.iter().enumerate().filter(|(_, (message, _))| message.news != News::No);
            let effective = news.filter(|(index, _)| !self.moving[*index].idle);
            let names =
                effective.map(|(index, (message, _))| (index, run::message_kind(world, message.flight.kind).name));
            self.kind_captions = Caption::grouped_by_text(names);
        }
    }

    /// Adds the messages that were recently lost or sent over a cut link. A figure gets only one for each sending event.
    fn add_blocked(&mut self, scene: &Scene<'_>, frame: FrameState<'_>) {
        let mut previous_event = None;
        for (id, message, age) in recently_blocked(scene) {
            if previous_event.replace(message.sent) != Some(message.sent) || frame.is_on_page {
                self.troubles.insert(id, Trouble::Lost(age));
                // The message travels during the first half of its visible time, and then rests at the cut.
                let moving = Moving::new(id, message.from, message.to, Sign::bare(Glyph::Plain), (2.0 * age).min(1.0));
                self.moving.push(Moving { lost: true, ..moving });
            }
        }
    }

    /// Adds a fading cross for each message that the user or the script has just dropped. A script that drops a whole kind
    /// from its start only simplifies the protocol, so that kind gets no crosses.
    fn add_dropped(&mut self, scene: &Scene<'_>) {
        let left_out = match scene.session.scenario().script.first() {
            Some(Step { at_us: None | Some(0), verb: Verb::Drop { pattern, count: Count::Number(2..) }, .. }) => {
                pattern.kind.filter(|_| pattern.from.is_none() && pattern.to.is_none())
            }
            _ => None,
        };
        let visible_us = loss_visible_us(scene);
        for event in scene.session.world().trace().events.iter().rev().take(BLOCKED_SEARCH_LIMIT) {
            let age = scene.shown.saturating_sub(event.at) as f64 / visible_us;
            if event.kind == EventKind::Drop && age <= 1.0 && Some(event.aux) != left_out {
                // It skips the first half of a lost message's visible time, in which that travels to its cross.
                self.troubles.insert(event.data, Trouble::Lost((1.0 + age) / 2.0));
                let moving = Moving::new(event.data, event.peer, event.node, Sign::bare(Glyph::Plain), 1.0);
                self.moving.push(Moving { lost: true, ..moving });
            }
        }
    }

    /// Adds the commands that are travelling from their clients to the nodes.
    fn add_requests(&mut self, scene: &Scene<'_>) {
        let travel_us = CLIENT_MS * 1000.0 * scene.speed;
        for request in scene.requests.iter().filter(|request| request.at > scene.shown) {
            let part = 1.0 - (request.at - scene.shown) as f64 / travel_us;
            let name = Some(request.name.as_str().into());
            let sign = Sign { name, colour: request.colour, ..Sign::bare(Glyph::Command) };
            if part > 0.0 {
                self.requests.push(Request {
                    node: request.node,
                    command: request.command,
                    is_reply: false,
                    sign,
                    part,
                });
            }
        }
    }

    /// Adds the replies that are travelling back to their clients.
    fn add_replies(&mut self, scene: &Scene<'_>, names: &Names<'_>) {
        let world = scene.session.world();
        let travel_us = (CLIENT_MS * 1000.0 * scene.speed).min(MAX_REPLY_US);
        for &ClientOperation { command, answered, .. } in
            world.clients().history().iter().rev().take(REPLY_SEARCH_LIMIT)
        {
            let Some((answered_at, event, _)) = answered else { continue };
            let age_us = scene.shown.saturating_sub(answered_at) as f64;
            if age_us < travel_us
                && let Some(reply) = world.trace().events.get(event as usize)
            {
                let (name, colour) = names.of(command);
                let sign = Sign {
                    name: Some(format!("{name} ✓").into()),
                    colour,
                    committed: true,
                    ..Sign::bare(Glyph::Command)
                };
                self.requests.push(Request {
                    node: reply.node,
                    command,
                    is_reply: true,
                    sign,
                    part: age_us / travel_us,
                });
            }
        }
    }
}

/// Returns inboxes without messages, configured for the way in which this run delivers them.
fn empty_inboxes(world: &World, frame: FrameState<'_>) -> Inboxes {
    let network = world.network();
    let scripted = world.scripted() && world.interventions().is_empty();
    let by_hand = network.manual() && !network.adversarial() && !scripted;
    Inboxes { by_hand, expected: network.manual(), is_narrated: frame.beat.is_some(), ..Inboxes::default() }
}

/// Adds to `sign` what the message votes for, except in an exported figure.
fn with_vote(world: &World, message: &Flight<'_>, frame: FrameState<'_>, sign: Sign) -> Sign {
    if !frame.is_on_page {
        return sign;
    }
    let InFlight { id, from, to, kind, .. } = *message.flight;
    let fields = || payload::fields_in_flight(world, id);
    Vote { kind, from, to, contents: &message.contents, fields: &fields }.label(world, sign)
}

/// Returns the messages that were recently lost or sent over a cut link, the newest first. Each comes with its ID, and
/// with its age as a fraction of the time for which it stays visible.
pub(super) fn recently_blocked<'a>(scene: &Scene<'a>) -> impl Iterator<Item = (u32, &'a MessageRecord, f64)> + use<'a> {
    let world = scene.session.world();
    let trace = world.trace();
    let shown = scene.shown;
    let is_reliable = world.network().is_fully_connected() && world.network().config().loss_ppm == 0;
    // Playback speeds up while messages are late.
    let speedup = if is_reliable { 1.0 } else { network::min_pace(world).max(1.0) };
    let visible_us = loss_visible_us(scene) * speedup;
    let searched = if is_reliable { 0 } else { BLOCKED_SEARCH_LIMIT };
    let with_age = move |id: usize| {
        let message = &trace.messages[id];
        let sent = trace.events.get(message.sent as usize).map_or(0, |event| event.at);
        (id as u32, message, shown.saturating_sub(sent) as f64 / visible_us)
    };
    let recent = (0..trace.messages.len()).rev().take(searched).map(with_age).take_while(|(.., age)| *age <= 1.0);
    recent.filter(|(_, message, _)| {
        let is_blocked = world.network().blocked(message.from, message.to);
        match message.status {
            MessageStatus::LostAtOnce => is_blocked || world.network().config().loss_ppm > 0,
            MessageStatus::InFlight => is_blocked,
            _ => false,
        }
    })
}

/// Returns the virtual time for which a lost message stays visible at the chosen speed, µs.
fn loss_visible_us(scene: &Scene<'_>) -> f64 {
    (BLOCKED_VISIBLE_MS * 1000.0 * scene.speed).max(1.0)
}

/// Returns the progress of a message, from 0 to 1.
fn flight_progress(scene: &Scene<'_>, flight: &InFlight) -> f64 {
    let world = scene.session.world();
    // Under an adversarial scheduler, `on_way` gives the progress of all messages sent from the event `since` on, and
    // older messages are already at their receivers.
    match scene.on_way {
        Some((since, progress)) if flight.sent >= since => progress.clamp(0.0, 1.0),
        _ if world.network().adversarial() => 1.0,
        _ => network::progress(world, flight, scene.shown),
    }
}

/// Puts each message that will be late behind those that overtake it on its link. A still picture shows no speeds, so
/// the message in front must be the one that arrives first.
fn keep_late_behind(world: &World, moving: &mut [(Flight<'_>, f64)]) {
    // A message that has only just been sent must have room behind it too.
    for (_, progress) in moving.iter_mut() {
        *progress = progress.max(f64::EPSILON);
    }
    for index in 0..moving.len() {
        let (Flight { flight: late, .. }, mut progress) = moving[index];
        if !world.is_late(late) {
            continue;
        }
        for (Flight { flight: other, .. }, other_progress) in moving.iter() {
            let shares_link = other.from == late.from && other.to == late.to;
            if shares_link && !world.is_late(other) && other.arrives_at < late.arrives_at {
                // A third of the other message's progress leaves a visible gap.
                progress = progress.min(other_progress / 3.0);
            }
        }
        moving[index].1 = progress;
    }
}

/// Returns the links to draw. These are normally the working links from each leader. If the cuts
/// do not form a clean partition, all links are drawn, to show which nodes can reach each other. With manual
/// delivery, the inboxes take their place.
fn links(world: &World) -> Vec<Link> {
    let nodes = run::nodes(world);
    let network = world.network();
    let leads = |node: NodeId| world.cluster().summary(node).is_some_and(|summary| summary.leads);
    let neighbours = |node: NodeId| network.neighbors(node, nodes.clone().collect());
    let is_partial_partition = !network.is_fully_connected()
        && nodes.clone().any(|node| neighbours(node).iter().any(|other| neighbours(other) != neighbours(node)));

    let mut links = Vec::new();
    for from in nodes {
        let shows_links = !network.manual() && (is_partial_partition || leads(from));
        if !shows_links {
            continue;
        }
        for to in world.up().iter().filter(|to| *to != from) {
            let is_cut = network.blocked(from, to);
            if is_partial_partition || !is_cut {
                links.push(Link { from, to, is_cut });
            }
        }
    }
    links
}
