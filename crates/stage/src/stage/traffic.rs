//! The messages of one frame, before they are laid out: which move, which wait, and what is written beside them.

use super::inboxes::{Inboxes, Waiting};
use super::receiver::{self, Thinned, is_all_to_all};
use super::scene::{CLIENT_MS, Scene};
use super::signs::{Glyph, Sign};
use super::votes::Vote;
use super::words;
use crate::beats::{Beat, BeatMessage, Fate};
use crate::colour::Names;
use crate::english::short_seconds;
use crate::network;
use crate::protocols::payload;
use crate::state::flights::{Flight, News, flights, is_answer, is_delivered, matters};
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeSet, liars};
use consensus_engine::simulation::{InFlight, MessageRecord, MessageStatus, World};
use std::collections::BTreeSet;

/// The most moving messages that are drawn with their signs. More are drawn as arrowheads.
pub const DETAILED: usize = 80;
/// The most moving messages that get labels, and the most messages of a beat that get signs.
const LABELLED: usize = 24;
/// The most messages with news whose ways are emphasised.
const TRACED: usize = 9;
/// How long a message stays visible after a cut link has stopped it, ms, and how far back such messages are searched.
const STOPPED_MS: f64 = 900.0;
const STOPPED_AMONG: usize = 60;

/// How the visitor follows the run at one moment.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Telling<'a> {
    /// The beat that is being told.
    pub beat: Option<&'a Beat>,
    /// How far its messages have come, from 0 to 1.
    pub progress: f64,
    /// Whether time passes.
    pub playing: bool,
    /// The message under the pointer.
    pub pointed: Option<u32>,
    /// The node whose arrows the visitor wants to see in an all-to-all round.
    pub receiver: Option<NodeId>,
    /// Whether the scene is for the page. A figure lists the messages in words, so it draws all of them, with bare signs.
    is_on_page: bool,
}

impl<'a> Telling<'a> {
    pub fn new(beat: Option<&'a Beat>, progress: f64, playing: bool) -> Telling<'a> {
        Telling { beat, progress, playing, pointed: None, receiver: None, is_on_page: true }
    }
}

/// A message on its way.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Moving {
    pub id: u32,
    /// Whether it is still in flight, so that its details can be opened.
    pub is_selectable: bool,
    pub from: NodeId,
    pub to: NodeId,
    pub sign: Sign,
    /// How far it has come, from 0 to 1.
    pub part: f64,
    pub answer: bool,
    /// Whether nothing will come of it.
    pub idle: bool,
    pub lost: bool,
    /// Whether its way is emphasised, with its colour and an arrowhead. Otherwise the way is a thin line.
    pub traced: bool,
}

impl Moving {
    /// Returns a message that cannot be selected, and whose way is emphasised.
    fn new(id: u32, from: NodeId, to: NodeId, sign: Sign, part: f64) -> Moving {
        Moving { id, is_selectable: false, from, to, sign, part, answer: false, idle: false, lost: false, traced: true }
    }
}

/// Words for one message, or for all messages of one round.
#[derive(Clone, Debug)]
pub(crate) struct Caption {
    pub text: String,
    /// The indices of the messages in [`Traffic::moving`].
    pub of: Vec<usize>,
}

impl Caption {
    /// Returns a caption for each different text among those of the messages at these indices.
    fn shared<'a>(texts: impl Iterator<Item = (usize, &'a str)>) -> Vec<Caption> {
        let mut captions: Vec<Caption> = Vec::new();
        for (index, text) in texts {
            match captions.iter_mut().find(|caption| caption.text == text) {
                Some(caption) => caption.of.push(index),
                None => captions.push(Caption { text: text.to_owned(), of: vec![index] }),
            }
        }
        captions
    }
}

/// A command on its way from its client.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub to: NodeId,
    /// The face that gets it, if the node lies.
    pub face: usize,
    pub sign: Sign,
    pub part: f64,
    pub caption: Option<String>,
}

/// The messages of one frame.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    #[doc(hidden)]
    pub inboxes: Inboxes,
    #[doc(hidden)]
    pub moving: Vec<Moving>,
    /// The most important one first.
    pub(crate) captions: Vec<Caption>,
    pub(crate) requests: Vec<Request>,
    /// The links that are drawn even while they carry nothing: from, to, and whether the link is cut.
    pub(crate) links: Vec<(NodeId, NodeId, bool)>,
    /// The nodes that the beat is about.
    #[doc(hidden)]
    pub highlighted: NodeSet,
    /// The message whose details are open.
    pub(crate) selected: Option<u32>,
    /// The message under the pointer.
    pub(crate) pointed: Option<u32>,
    /// The messages of which only those to one node are drawn.
    pub(crate) thinned: Option<Thinned>,
    /// Whether the messages stand still, so that they can make room for each other.
    pub(crate) still: bool,
}

impl Traffic {
    /// Returns the messages of a scene. A single node's perspective has none.
    pub fn of(scene: &Scene<'_>, telling: Telling<'_>) -> Traffic {
        let mut traffic = Traffic {
            selected: scene.message,
            pointed: telling.pointed,
            still: !telling.playing,
            ..Traffic::default()
        };
        if scene.perspective.is_some() {
            return traffic;
        }
        let world = scene.session.world();
        let names = Names::new(scene.values);
        let mut moving = traffic.fill_inboxes(scene, telling, &names);
        match telling.beat {
            Some(beat) => traffic.tell(world, beat, telling, &names),
            None => {
                traffic.keep_one_receiver(scene, telling, &mut moving);
                traffic.follow(scene, &moving, telling, &names);
                traffic.caption(scene, &moving);
                traffic.add_stopped(scene);
                traffic.add_requests(scene);
                traffic.links = links(world);
            }
        }
        traffic.inboxes.glyphs = traffic.moving.iter().map(|message| message.sign.glyph).collect();
        traffic.inboxes.loses = traffic.moving.iter().any(|message| message.lost);
        traffic
    }

    /// Returns the messages that wait.
    pub fn inboxes(&self) -> &Inboxes {
        &self.inboxes
    }

    /// Puts the messages that wait into the inboxes. Returns the others, each with how far it has come.
    fn fill_inboxes<'a>(
        &mut self,
        scene: &Scene<'a>,
        telling: Telling<'_>,
        names: &Names<'_>,
    ) -> Vec<(Flight<'a>, f64)> {
        let world = scene.session.world();
        let network = world.network();
        let scripted = world.scripted() && world.interventions().is_empty();
        let by_hand = network.manual() && !network.adversarial() && !scripted;
        let expected = network.manual() || network.lateness().is_some() || world.is_held_up();
        self.inboxes = Inboxes { by_hand, expected, told: telling.beat.is_some(), ..Inboxes::default() };
        let is_told = |id: u32| telling.beat.is_some_and(|beat| beat.messages.iter().any(|message| message.id == id));
        let to_itself = world.oldest_first(|flight| by_hand && flight.held && flight.from == flight.to);
        let to_itself =
            to_itself.map(|(slot, flight)| Flight { flight, contents: world.message_contents(slot), news: News::Yes });
        let mut moving = Vec::new();
        for message in flights(world).chain(to_itself) {
            let flight = message.flight;
            // A question tells which messages will be late, and leaves the ways to the others.
            let late = network::overdue(world, flight, scene.shown).is_some()
                || scene.question && !flight.held && world.is_late(flight);
            let part = part(scene, flight);
            let waits = if flight.held {
                // A script's or an adversary's messages are seen to travel first.
                by_hand || !network.manual() || self.still || part >= 1.0
            } else {
                late || part >= 1.0 && world.paused(flight.to)
            };
            if !waits {
                moving.push((message, part));
            } else if by_hand || !is_told(flight.id) {
                self.inboxes.waiting.push(Waiting {
                    id: flight.id,
                    from: flight.from,
                    to: flight.to,
                    kind: run::message_kind(world, flight.kind),
                    sign: with_vote(world, &message, telling, Sign::of(&message.contents, names)),
                    late,
                    matters: matters(world, &message),
                });
            }
        }
        self.inboxes.asked = scene.question && !moving.is_empty() && !self.inboxes.waiting.is_empty();
        if self.still && moving.len() <= DETAILED {
            keep_late_behind(world, &mut moving);
        }
        moving
    }

    /// Adds the messages of a beat, with one label for each broadcast.
    fn tell(&mut self, world: &World, beat: &Beat, telling: Telling<'_>, names: &Names<'_>) {
        let progress = telling.progress;
        (self.highlighted, self.still) = (beat.nodes, true);
        let support = beat.support.filter(|_| progress >= 1.0);
        self.inboxes.tally = support.map(|support| (support.node, support.from.len(), support.need));
        let mut told: Vec<_> = beat.messages.iter().filter(|message| message.from != message.to).collect();
        if let Some(receiver) = receiver::of_beat(world, beat, telling.receiver) {
            told.retain(|message| message.to == receiver || !is_all_to_all(world, message.kind));
        }
        for message in &told {
            let BeatMessage { id, from, to, kind, ref contents, .. } = **message;
            let mut sign = Sign::of(contents, names);
            if told.len() > LABELLED {
                sign.glyph = Glyph::Plain;
            } else if telling.is_on_page {
                sign = Vote { kind, from, to, contents, fields: &|| message.fields.clone() }.label(world, sign);
            }
            let moving = Moving::new(id, from, to, sign, progress.clamp(0.0, 1.0));
            let is_selectable = message.fate == Fate::InFlight;
            // The run drops a message at a cut only when it is due.
            let lost = message.fate == Fate::Lost || is_selectable && world.network().blocked(from, to);
            self.moving.push(Moving { is_selectable, lost, answer: run::message_kind(world, kind).reply, ..moving });
        }
        let mut captions = Caption::shared(told.iter().map(|message| message.label.as_str()).enumerate());
        let is_crowded = captions.len() > if self.inboxes.waiting.is_empty() { 2 } else { 1 };
        if is_crowded && let Some(text) = words::each(told.iter().map(|message| (message.from, message.label.as_str())))
        {
            captions = vec![Caption { text, of: (0..told.len()).collect() }];
        }
        // A label waits until its message has come to rest.
        if progress >= 1.0 {
            self.captions = captions;
        }
    }

    /// Leaves out the messages that many nodes send to many others, except for those to one node.
    fn keep_one_receiver(&mut self, scene: &Scene<'_>, telling: Telling<'_>, moving: &mut Vec<(Flight<'_>, f64)>) {
        if !telling.is_on_page {
            return;
        }
        self.thinned = receiver::in_play(scene, moving, telling.receiver, self.still);
        let Some(Thinned { receiver, kinds }) = &self.thinned else { return };
        moving.retain(|(Flight { flight, .. }, _)| {
            flight.to == *receiver || scene.message == Some(flight.id) || !kinds.contains(&flight.kind)
        });
        if self.still || telling.receiver.is_some() {
            self.highlighted.insert(*receiver);
        }
    }

    /// Adds the messages that move in free play.
    fn follow(&mut self, scene: &Scene<'_>, moving: &[(Flight<'_>, f64)], telling: Telling<'_>, names: &Names<'_>) {
        let world = scene.session.world();
        let receiver = self.thinned.as_ref().map(|thinned| thinned.receiver);
        let has_few_news = moving.iter().filter(|(message, _)| message.news != News::No).count() <= TRACED;
        let mut signed = BTreeSet::new();
        for (message, part) in moving {
            let (flight, idle) =
                (message.flight, !matters(world, message) || moving.len() <= DETAILED && is_delivered(world, message));
            let mut sign = Sign::in_flight(world, message, names);
            // On a crowded stage, only the first message of a kind on each link keeps its sign.
            let mut is_repeated = || !signed.insert((flight.from, flight.to, flight.kind));
            if idle || moving.len() > DETAILED || moving.len() > LABELLED && is_repeated() {
                sign.glyph = Glyph::Plain;
            }
            let elects = matches!(sign.glyph, Glyph::Ask | Glyph::Yes | Glyph::No);
            let is_news = self.still && message.news != News::No && !idle;
            let is_picked = [scene.message, telling.pointed].contains(&Some(flight.id));
            let is_emphasised = has_few_news && (elects || is_news) || receiver == Some(flight.to) && !idle;
            let traced = is_picked || moving.len() <= LABELLED && is_emphasised;
            let answer = is_answer(message.contents.purpose);
            let moving =
                Moving::new(flight.id, flight.from, flight.to, with_vote(world, message, telling, sign), *part);
            self.moving.push(Moving { is_selectable: true, answer, idle, traced, ..moving });
        }
    }

    /// Adds the words beside the messages of a question or of a still picture. Words that move cannot be read.
    fn caption(&mut self, scene: &Scene<'_>, moving: &[(Flight<'_>, f64)]) {
        let world = scene.session.world();
        if moving.len() > LABELLED {
            return;
        }
        if scene.question {
            let due = |flight: &InFlight| words::due(&short_seconds(flight.arrives_at.saturating_sub(scene.shown)));
            let mut all: Vec<_> = moving.iter().map(|(message, _)| message.flight).enumerate().collect();
            all.sort_by_key(|(_, flight)| flight.arrives_at);
            self.captions.extend(all.iter().map(|(index, flight)| Caption { text: due(flight), of: vec![*index] }));
        } else if self.still {
            // The messages of one kind have one sign, and one label explains it.
            let news = moving.iter().enumerate().filter(|(_, (message, _))| message.news != News::No);
            let effective = news.filter(|(index, _)| !self.moving[*index].idle);
            let names =
                effective.map(|(index, (message, _))| (index, run::message_kind(world, message.flight.kind).name));
            self.captions.extend(Caption::shared(names));
        }
    }

    /// Adds one message of each round that was recently sent across a cut.
    fn add_stopped(&mut self, scene: &Scene<'_>) {
        let mut round = None;
        for (id, message, age) in recently_blocked(scene) {
            if round.replace(message.sent) != Some(message.sent) {
                let moving = Moving::new(id, message.from, message.to, Sign::bare(Glyph::Plain), (2.0 * age).min(1.0));
                self.moving.push(Moving { lost: true, ..moving });
            }
        }
    }

    fn add_requests(&mut self, scene: &Scene<'_>) {
        let travel = CLIENT_MS * 1000.0 * scene.speed;
        for request in scene.requests.iter().filter(|request| request.at > scene.shown) {
            let face = liars::face_for(request.command).into();
            let part = 1.0 - (request.at - scene.shown) as f64 / travel;
            let name = Some(request.name.as_str().into());
            let sign = Sign { name, colour: request.colour, ..Sign::bare(Glyph::Command) };
            let caption = (scene.introduction && self.captions.is_empty()).then(|| words::writes(&request.name));
            self.requests.extend((part > 0.0).then_some(Request { to: request.node, face, sign, part, caption }));
        }
    }
}

/// Returns the sign of a message in flight with what it votes for.
fn with_vote(world: &World, message: &Flight<'_>, telling: Telling<'_>, sign: Sign) -> Sign {
    if !telling.is_on_page {
        return sign;
    }
    let InFlight { id, from, to, kind, .. } = *message.flight;
    let fields = || payload::fields_in_flight(world, id);
    Vote { kind, from, to, contents: &message.contents, fields: &fields }.label(world, sign)
}

/// Returns the messages that were recently sent across a cut, the newest first. Each has its id, and its age from 0 to 1.
pub(super) fn recently_blocked<'a>(scene: &Scene<'a>) -> impl Iterator<Item = (u32, &'a MessageRecord, f64)> + use<'a> {
    let (world, shown) = (scene.session.world(), scene.shown);
    let (trace, lasts) = (world.trace(), (STOPPED_MS * 1000.0 * scene.speed).max(1.0));
    let searched = if world.network().whole() { 0 } else { STOPPED_AMONG };
    let with_age = move |id: usize| {
        let message = &trace.messages[id];
        let sent = trace.events.get(message.sent as usize).map_or(0, |event| event.at);
        (id as u32, message, shown.saturating_sub(sent) as f64 / lasts)
    };
    let recent = (0..trace.messages.len()).rev().take(searched).map(with_age).take_while(|(.., age)| *age <= 1.0);
    recent.filter(|(_, message, _)| {
        matches!(message.status, MessageStatus::LostAtOnce | MessageStatus::InFlight)
            && world.network().blocked(message.from, message.to)
    })
}

/// Returns how far a message has come, from 0 to 1. A late one reaches its inbox at the moment at which it is overdue.
fn part(scene: &Scene<'_>, flight: &InFlight) -> f64 {
    let world = scene.session.world();
    let age = scene.shown.saturating_sub(flight.sent_at) as f64;
    match scene.on_way {
        Some((since, part)) if flight.sent >= since => part.clamp(0.0, 1.0),
        _ if world.network().adversarial() => 1.0,
        _ if !flight.held && world.is_late(flight) => (age / world.network().late_after().max(1) as f64).min(1.0),
        _ => network::progress(world, flight, scene.shown),
    }
}

/// Puts each message that will be late behind those that overtake it on its link. A still picture shows no speeds, so the message
/// in front must be the one that arrives first.
fn keep_late_behind(world: &World, moving: &mut [(Flight<'_>, f64)]) {
    for index in 0..moving.len() {
        let own = moving[index].0.flight;
        let overtakes = |other: &InFlight| {
            (other.from, other.to) == (own.from, own.to) && !world.is_late(other) && other.arrives_at < own.arrives_at
        };
        if world.is_late(own) {
            let ahead = moving.iter().filter(|(message, _)| overtakes(message.flight)).map(|(_, part)| part / 3.0);
            moving[index].1 = ahead.fold(moving[index].1, f64::min);
        }
    }
}

/// Returns the links from each leader. Where single links are cut, it returns all links: they say which nodes reach each other.
fn links(world: &World) -> Vec<(NodeId, NodeId, bool)> {
    let (all, network) = (run::nodes(world), world.network());
    let leads = |node: NodeId| world.cluster().summary(node).is_some_and(|summary| summary.leads);
    let reached = |node: NodeId| network.neighbors(node, all.clone().collect());
    let torn =
        !network.whole() && all.clone().any(|node| reached(node).iter().any(|other| reached(other) != reached(node)));
    let senders = all.clone().filter(|from| torn || leads(*from) && !network.manual());
    let pairs = senders.flat_map(|from| world.up().iter().filter(move |to| *to != from).map(move |to| (from, to)));
    pairs.map(|(from, to)| (from, to, network.blocked(from, to))).filter(|(.., cut)| torn || !cut).collect()
}
