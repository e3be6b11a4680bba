//! The messages of one frame, before they are laid out: which move, which wait, and what is written beside them.

use super::inboxes::{Inboxes, Waiting};
use super::receiver::{self, is_all_to_all};
use super::scene::{CLIENT_MS, Scene};
use super::signs::{Glyph, Sign};
use super::words;
use crate::beats::{Beat, Fate};
use crate::colour::{self, Names};
use crate::english::short_seconds;
use crate::network;
use crate::state::flights::{Flight, News, command_towards, flights, is_answer, is_delivered, matters};
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeSet, Problem, Purpose, liars};
use consensus_engine::simulation::{InFlight, MessageStatus, World};

/// The most moving messages that are drawn with their signs. More are drawn as arrowheads.
pub const DETAILED: usize = 80;
/// The most moving messages that get labels, and the most messages of a beat that get signs.
const LABELLED: usize = 24;
/// The most messages with news whose whole ways are drawn while the run stands still.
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
    /// Whether seats show who has heard whom, so that one node's arrows are enough. A figure has no seats.
    seated: bool,
}

impl<'a> Telling<'a> {
    pub fn new(beat: Option<&'a Beat>, progress: f64, playing: bool) -> Telling<'a> {
        Telling { beat, progress, playing, pointed: None, receiver: None, seated: true }
    }
}

/// A message on its way.
#[derive(Clone, Debug)]
pub(crate) struct Moving {
    /// `None` for a message that cannot be selected, because it is no longer in flight.
    pub id: Option<u32>,
    pub from: NodeId,
    pub to: NodeId,
    pub sign: Sign,
    /// How far it has come, from 0 to 1.
    pub part: f64,
    pub answer: bool,
    /// Whether nothing will come of it.
    pub idle: bool,
    pub lost: bool,
    /// Whether its whole way is drawn.
    pub traced: bool,
}

impl Moving {
    /// Returns a message that cannot be selected, and whose whole way is drawn.
    fn new(from: NodeId, to: NodeId, sign: Sign, part: f64) -> Moving {
        Moving { id: None, from, to, sign, part, answer: false, idle: false, lost: false, traced: true }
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
    pub(crate) inboxes: Inboxes,
    pub(crate) moving: Vec<Moving>,
    /// The most important one first.
    pub(crate) captions: Vec<Caption>,
    pub(crate) requests: Vec<Request>,
    /// The links that are drawn even while they carry nothing: from, to, and whether the link is cut.
    pub(crate) links: Vec<(NodeId, NodeId, bool)>,
    /// The nodes that the beat is about.
    pub(crate) highlighted: NodeSet,
    /// The message whose details are open.
    pub(crate) selected: Option<u32>,
    /// Whether the messages stand still, so that they can make room for each other.
    pub(crate) still: bool,
}

impl Traffic {
    /// Returns the messages of a scene. A single node's perspective has none.
    pub fn of(scene: &Scene<'_>, telling: Telling<'_>) -> Traffic {
        let mut traffic = Traffic { selected: scene.message, still: !telling.playing, ..Traffic::default() };
        if scene.perspective.is_some() {
            return traffic;
        }
        let world = scene.session.world();
        let names = Names::new(scene.values);
        let mut moving = traffic.fill_inboxes(scene, telling, &names);
        match telling.beat {
            Some(beat) => traffic.tell(world, beat, telling, &names),
            None => {
                let receiver = traffic.keep_one_receiver(scene, telling, &mut moving);
                traffic.follow(scene, &moving, receiver, &names);
                traffic.caption(scene, &moving, telling.pointed);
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
                    sign: Sign::of(&message.contents, names),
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
            let sign = Sign::of(&message.contents, names);
            let sign = if told.len() > LABELLED { Sign { glyph: Glyph::Plain, ..sign } } else { sign };
            let moving = Moving::new(message.from, message.to, sign, progress.clamp(0.0, 1.0));
            let id = (message.fate == Fate::InFlight).then_some(message.id);
            // The run drops a message at a cut only when it is due.
            let lost = message.fate == Fate::Lost || id.is_some() && world.network().blocked(message.from, message.to);
            self.moving.push(Moving { id, lost, answer: run::message_kind(world, message.kind).reply, ..moving });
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

    /// Leaves out the messages of an all-to-all round, except for those to one node. Returns that node.
    fn keep_one_receiver(
        &mut self,
        scene: &Scene<'_>,
        telling: Telling<'_>,
        moving: &mut Vec<(Flight<'_>, f64)>,
    ) -> Option<NodeId> {
        let receiver = receiver::in_play(scene, moving, telling.receiver, self.still).filter(|_| telling.seated)?;
        moving.retain(|(Flight { flight, .. }, _)| {
            flight.to == receiver
                || scene.message == Some(flight.id)
                || !is_all_to_all(scene.session.world(), flight.kind)
        });
        if self.still || telling.receiver.is_some() {
            self.highlighted.insert(receiver);
        }
        Some(receiver)
    }

    /// Adds the messages that move in free play. Those to `receiver` get their whole ways.
    fn follow(&mut self, scene: &Scene<'_>, moving: &[(Flight<'_>, f64)], receiver: Option<NodeId>, names: &Names<'_>) {
        let world = scene.session.world();
        let traces_all = self.still && moving.iter().filter(|(message, _)| message.news != News::No).count() <= TRACED;
        for (message, part) in moving {
            let (flight, idle) =
                (message.flight, !matters(world, message) || moving.len() <= DETAILED && is_delivered(world, message));
            let carried = || Sign::of(&message.contents, names);
            let mut sign = match message.news {
                News::Yes => carried(),
                News::No => Sign::bare(Glyph::Plain),
                News::Confirms => {
                    let committed = command_towards(world, flight.from, flight.to, message.contents.confirmed);
                    let colour = committed.map_or_else(|| carried().colour, |own| colour::colour(own, world.values()));
                    Sign { colour, ..Sign::bare(Glyph::Commit) }
                }
            };
            if idle || moving.len() > DETAILED {
                sign.glyph = Glyph::Plain;
            }
            let elects = matches!(sign.glyph, Glyph::Ask | Glyph::Yes | Glyph::No);
            let is_news = traces_all && message.news != News::No && !idle;
            let traced = moving.len() <= LABELLED && (elects || is_news || receiver == Some(flight.to));
            let (id, answer) = (Some(flight.id), is_answer(message.contents.purpose));
            let moving = Moving::new(flight.from, flight.to, sign, *part);
            self.moving.push(Moving { id, answer, idle, traced: traced || scene.message == id, ..moving });
        }
    }

    /// Adds the words beside the messages that move in free play.
    fn caption(&mut self, scene: &Scene<'_>, moving: &[(Flight<'_>, f64)], pointed: Option<u32>) {
        let world = scene.session.world();
        // The introduction follows one command to one node and back. The way to the row after the next has room for words.
        let leader = world.leaderships().iter().rev().find(|leadership| leadership.to.is_none()).map(|led| led.node);
        let follower = leader.map(|leader| NodeId(if leader.0 > 1 { leader.0 - 2 } else { leader.0 + 2 }));
        let is_followed = |(Flight { flight, news, .. }, _): &(Flight<'_>, f64)| {
            scene.introduction && *news != News::No && [flight.from, flight.to].map(Some).contains(&follower)
        };
        let pointed = moving.iter().position(|(message, _)| Some(message.flight.id) == pointed);
        let quoted = pointed.or_else(|| moving.iter().position(is_followed));
        self.captions.extend(quoted.map(|index| Caption { text: quote(world, &moving[index].0), of: vec![index] }));
        if moving.len() > LABELLED {
            return;
        }
        if scene.question {
            let due = |flight: &InFlight| words::due(&short_seconds(flight.arrives_at.saturating_sub(scene.shown)));
            let mut all: Vec<_> = moving.iter().map(|(message, _)| message.flight).enumerate().collect();
            all.sort_by_key(|(_, flight)| flight.arrives_at);
            self.captions.extend(all.iter().map(|(index, flight)| Caption { text: due(flight), of: vec![*index] }));
        } else if scene.named || self.still && quoted.is_none() {
            // The messages of one kind have one sign, and one label explains it.
            let news = moving.iter().enumerate().filter(|(_, (message, _))| message.news != News::No);
            let unquoted = news.filter(|(index, _)| !self.moving[*index].idle && Some(*index) != quoted);
            let names =
                unquoted.map(|(index, (message, _))| (index, run::message_kind(world, message.flight.kind).name));
            self.captions.extend(Caption::shared(names));
        }
    }

    /// Adds one message of each round that was recently sent across a cut.
    fn add_stopped(&mut self, scene: &Scene<'_>) {
        let world = scene.session.world();
        if world.network().whole() {
            return;
        }
        let (trace, lasts) = (world.trace(), (STOPPED_MS * 1000.0 * scene.speed).max(1.0));
        let mut round = None;
        for message in trace.messages.iter().rev().take(STOPPED_AMONG) {
            let sent = trace.events.get(message.sent as usize).map_or(0, |event| event.at);
            let age = scene.shown.saturating_sub(sent) as f64 / lasts;
            if age > 1.0 {
                break;
            }
            let stopped = matches!(message.status, MessageStatus::LostAtOnce | MessageStatus::InFlight)
                && world.network().blocked(message.from, message.to);
            if stopped && round.replace(message.sent) != Some(message.sent) {
                let moving = Moving::new(message.from, message.to, Sign::bare(Glyph::Plain), (2.0 * age).min(1.0));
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

/// Returns what a message says. It does not interpret the messages of a JavaScript protocol.
fn quote(world: &World, message: &Flight<'_>) -> String {
    if world.scenario().protocol.source().is_some() {
        return run::message_kind(world, message.flight.kind).name.to_owned();
    }
    if run::problem(world) == Problem::Consensus && message.contents.purpose == Purpose::AskToLead {
        return words::asks_for_promise(message.flight.from);
    }
    let committed = || command_towards(world, message.flight.from, message.flight.to, message.contents.confirmed);
    let command = message.contents.commands.first().map(|(_, command)| *command).or_else(committed);
    let name = command.filter(|command| !command.is_noop()).map(|command| colour::name(command, world.values()));
    words::says(message, name.as_deref())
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
