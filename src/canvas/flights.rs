//! Paints what is on its way: commands from clients, messages between the rows, and, while no node leads, the time that each
//! node still waits before it asks for votes. A message is drawn as what it carries.

use super::arcs::{Arc, Rows};
use super::texts::{LETTER, Texts};
use super::{Paint, Scene, Surface, labels, names};
use consensus_engine::protocol::{Command, Contents, NodeId, Purpose};
use consensus_engine::session::Session;
use consensus_engine::simulation::{InFlight, MessageStatus, World};
use consensus_presentation::geometry::Point;
use consensus_presentation::player::scene::CLIENT_MS;
use consensus_presentation::stage::flights::{Flight, News, flights, is_answer, matters};
use consensus_presentation::stage::words;
use consensus_presentation::{colour, network};
use js_sys::Math;
use std::cell::Cell;
use std::f64::consts::PI;
use std::rc::Rc;
use web_sys::Element;

/// For how long a message is seen that was stopped by a cut, ms: half of the time on its way, half of it stopped.
const STOPPED_MS: f64 = 900.0;
/// The largest number of messages that are drawn with what they carry. More are drawn as dots.
pub const DETAILED: usize = 80;
/// The largest number of late messages that get a ring.
const RINGS: usize = 120;
/// The largest number of commands that are drawn of one message, and their distance as a part of their width.
const TRAIN: usize = 5;
const TRAIN_STEP: f64 = 0.42;
/// The part of its colour that a command has before it is confirmed.
const WAITING_TINT: f64 = 0.35;
/// How much is seen of a message that will change nothing.
const IDLE: f64 = 0.16;
/// How much is seen of the other messages while one is selected.
const STEPS_BACK: f64 = 0.35;
const DOT: f64 = 3.5;
const ANSWER: f64 = 11.0;
const VOTE: f64 = 13.0;
const NEWS: f64 = 6.0;
/// The size of the smallest font for the name of a command, px.
const LEGIBLE: f64 = 8.0;
/// The distance within which a click selects a message.
const CLICK: f64 = 32.0;
/// The length of a bar for this time, µs.
const WAIT_BAR: f64 = 250.0;
const WAIT_SCALE_US: f64 = 300_000.0;
/// The width of the words beside each side of a divided network.
const SIDE: f64 = 156.0;

/// The painter.
pub struct Flights {
    surface: Surface,
    stage: Element,
    rows: Rows,
    texts: Texts,
    /// The position of the pointer on the stage.
    pointer: Rc<Cell<Option<Point>>>,
}

impl Flights {
    pub fn new(surface: Surface, stage: Element, pointer: Rc<Cell<Option<Point>>>) -> Flights {
        Flights { surface, stage, rows: Rows::default(), texts: Texts::default(), pointer }
    }
}

/// The room to the left of a node below which words do not fit, px.
const NARROW: f64 = 110.0;

/// Returns the positions of the messages. Those that wait for a manual delivery queue up at their receivers.
fn positions<'a>(
    world: &'a World,
    rows: &Rows,
    shown: u64,
    on_way: Option<(u32, f64)>,
) -> Vec<(Flight<'a>, f64, Point)> {
    let mut waiting = vec![0u32; usize::from(world.scenario().nodes)];
    let place = |flight: Flight<'a>| {
        let arc = rows.arc(flight.flight.from, flight.flight.to, is_answer(flight.contents.purpose));
        let mut part = network::progress(world, flight.flight, shown);
        if flight.flight.held || part >= 1.0 {
            let before = &mut waiting[flight.flight.to.index()];
            let place = 1.0 - rows.node * (0.8 + 0.75 * f64::from((*before).min(3))) / arc.length().max(1.0);
            part = part.min(place);
            *before += 1;
        }
        if let Some((_, way)) =
            on_way.filter(|(from, _)| world.trace().messages[flight.flight.id as usize].sent >= *from)
        {
            part *= way.clamp(0.0, 1.0);
        }
        let at = rows.along(&arc, part);
        (flight, part, at)
    };
    flights(world).map(place).collect()
}

impl Paint for Flights {
    fn paint(&mut self, scene: &Scene<'_>) {
        let world = scene.session.world();
        let nodes = usize::from(world.scenario().nodes);
        if !self.surface.clear() || scene.perspective.is_some() {
            return;
        }
        self.rows.measure(&self.stage, nodes);
        if !self.rows.known() {
            return;
        }
        self.texts.measure(&self.stage, &self.rows, nodes);
        self.surface.ctx.set_text_baseline("middle");
        let messages = positions(world, &self.rows, scene.shown, scene.on_way);
        self.ways(scene, &messages);
        self.waits(scene, &messages);
        self.stopped(scene);
        self.requests(scene);
        labels::arrows(&self.surface, &self.rows, scene, &messages);
        let detailed = messages.len() <= DETAILED;
        // The selected message stands out: the others step back.
        let selected = messages.iter().find(|(flight, ..)| Some(flight.flight.id) == scene.message);
        if let Some((flight, _, at)) = selected {
            self.selected(scene, flight, *at);
        }
        let mut dots: Vec<Dots> = Vec::new();
        for (flight, part, at) in &messages {
            let other = selected.is_some_and(|(selected, ..)| selected.flight.id != flight.flight.id);
            let matters = matters(world, flight);
            let seen = if matters { 1.0 } else { IDLE };
            let alpha = if other { seen * STEPS_BACK } else { seen };
            if detailed && matters {
                self.surface.ctx.set_global_alpha(alpha);
                self.message(scene, flight, *part, *at);
            } else {
                let colour = dot(scene, flight);
                match dots.iter_mut().find(|dots| dots.colour == colour) {
                    Some(dots) => dots.places.push((alpha, *at)),
                    None => dots.push(Dots { colour, places: vec![(alpha, *at)] }),
                }
            }
        }
        self.dots(&dots);
        self.texts.finish_messages(&self.surface, scene.palette);
        labels::labels(&self.surface, &self.texts, &self.rows, scene, &messages, self.size());
        self.late(scene, &messages);
        names::names(&self.surface, &self.texts, &self.rows, scene, &messages, self.size());
        self.caption(scene, &messages);
    }
}

/// Dots of one colour, each with how much is seen of it.
struct Dots<'a> {
    colour: &'a str,
    places: Vec<(f64, Point)>,
}

/// The dashes of a way that is cut.
const DASH: &[f64] = &[2.0, 8.0];

/// Returns the colour of a dot: that of the message's purpose.
fn dot<'a>(scene: &Scene<'a>, flight: &Flight<'_>) -> &'a str {
    let palette = scene.palette;
    match flight.contents.purpose {
        Purpose::AskToLead | Purpose::Support => &palette.vote,
        Purpose::Refuse => &palette.no,
        Purpose::Store if flight.news == News::Yes => {
            let command = flight.contents.commands.first().map(|(_, command)| *command);
            palette.own(command.and_then(|it| colour::colour(it, scene.session.world().values()))).1
        }
        Purpose::Stored => &palette.ink,
        _ => &palette.way,
    }
}

impl Flights {
    /// The diameter of a command in flight.
    fn size(&self) -> f64 {
        (self.rows.node * 0.71).clamp(18.0, 64.0)
    }

    /// Small stages have small marks, and a projector has large ones.
    fn scale(&self) -> f64 {
        if self.size() < 30.0 { 0.75 } else { (self.size() / 40.0).max(1.0) }
    }

    /// Strokes the way of a message.
    fn way(&self, arc: &Arc) {
        let ctx = &self.surface.ctx;
        ctx.begin_path();
        let _ = ctx.ellipse(arc.x, arc.middle, arc.reach, arc.half.abs(), 0.0, PI / 2.0, 1.5 * PI);
        ctx.stroke();
    }

    /// Paints the ways from each leader and from each node that asks for votes. Where single links are cut, it paints all other
    /// ways, too: they say which nodes reach each other.
    fn ways(&self, scene: &Scene<'_>, messages: &[(Flight<'_>, f64, Point)]) {
        let world = scene.session.world();
        let all = NodeId::all(usize::from(world.scenario().nodes));
        let leads = |node: &NodeId| world.cluster().summary(*node).is_some_and(|summary| summary.leads);
        let asks = |node: NodeId| {
            messages.iter().any(|(it, ..)| it.flight.from == node && it.contents.purpose == Purpose::AskToLead)
        };
        let reached = |node: NodeId| world.network().neighbors(node, all.clone().collect());
        let torn = !world.network().whole()
            && all.clone().any(|node| reached(node).iter().any(|other| reached(other) != reached(node)));
        let paint = |from: NodeId, to: NodeId| self.way(&self.rows.arc(from, to, false));
        let ctx = &self.surface.ctx;
        ctx.set_line_width(2.0);
        for from in all.clone() {
            let (colour, alpha) = match () {
                // Among many nodes, these ways would hide what is on them.
                () if asks(from) && self.rows.node > 30.0 => (&scene.palette.vote, 0.4),
                () if leads(&from) || torn => (&scene.palette.way, 1.0),
                () => continue,
            };
            ctx.set_stroke_style_str(colour);
            ctx.set_global_alpha(alpha);
            for to in all.clone().filter(|to| *to != from && world.up().contains(*to)) {
                if !world.network().blocked(from, to) {
                    paint(from, to);
                } else if torn {
                    self.surface.dash(DASH);
                    paint(from, to);
                    self.surface.dash(&[]);
                }
            }
        }
        ctx.set_global_alpha(1.0);
    }

    /// Begins a path with a frame around a message.
    fn frame(&self, contents: &Contents, news: News, at: Point) {
        let carries = news == News::Yes && !contents.commands.is_empty();
        let half = if carries { self.size() / 2.0 + 4.0 } else { (VOTE + 5.0) * self.scale() };
        self.surface.pill(at.x - half, at.y - half, 2.0 * half, 2.0 * half, half * 0.4);
    }

    /// Paints the way of the selected message, and a frame around it.
    fn selected(&self, scene: &Scene<'_>, Flight { flight, contents, news }: &Flight<'_>, at: Point) {
        let (ctx, ink) = (&self.surface.ctx, &scene.palette.ink);
        let arc = self.rows.arc(flight.from, flight.to, is_answer(contents.purpose));
        ctx.set_stroke_style_str(ink);
        ctx.set_line_width(3.0);
        self.way(&arc);
        self.frame(contents, *news, at);
        ctx.set_fill_style_str(&scene.palette.paper);
        ctx.fill();
        ctx.stroke();
    }

    /// Paints the time that each node still waits before it asks for votes, while it has no leader.
    fn waits(&self, scene: &Scene<'_>, messages: &[(Flight<'_>, f64, Point)]) {
        let votes =
            |(it, ..): &(Flight<'_>, f64, Point)| matches!(it.contents.purpose, Purpose::AskToLead | Purpose::Support);
        // Without its words, a bar says nothing.
        let narrow = self.rows.at(NodeId(0)).x < NARROW;
        if messages.iter().any(votes) || self.rows.node < 40.0 || narrow {
            return;
        }
        let ctx = &self.surface.ctx;
        for (node, left) in consensus_presentation::stage::elections::elections(scene.session.world(), scene.shown) {
            let concerns = |(it, ..): &&(Flight<'_>, f64, Point)| it.flight.to == node || it.flight.from == node;
            if messages.iter().filter(concerns).any(|(it, ..)| it.news != News::No) {
                continue;
            }
            let at = self.rows.at(node);
            let right = at.x - self.rows.node / 2.0 - 12.0;
            // Beside the rows of a divided network stands how many nodes each side has.
            let world = scene.session.world();
            let divided = world.network().neighbors(node, world.up()).len() < world.up().len();
            let room = right - if divided { SIDE } else { 4.0 };
            let length = (left as f64 / WAIT_SCALE_US * WAIT_BAR.min(room)).clamp(3.0, room.max(3.0));
            ctx.set_fill_style_str(&scene.palette.vote);
            self.surface.pill(right - length, at.y + 3.0, length, 6.0, 3.0);
            ctx.fill();
            let words = words::asks_in(left / 1000);
            let x = right - self.texts.width(&self.surface, scene.palette, &words) / 2.0;
            let place = Point { x, y: at.y - 5.0 - self.texts.size / 2.0 };
            self.texts.label(&self.surface, scene.palette, &words, &scene.palette.ink, &[place]);
        }
    }

    /// Paints a broken ring around each message that is overdue, and the age of the oldest one beside it.
    fn late(&self, scene: &Scene<'_>, messages: &[(Flight<'_>, f64, Point)]) {
        let (world, ctx) = (scene.session.world(), &self.surface.ctx);
        let overdue =
            messages.iter().filter_map(|(it, _, at)| Some((it, *at, network::overdue(world, it.flight, scene.shown)?)));
        let overdue: Vec<_> = overdue.take(RINGS).collect();
        let Some((_, oldest, age)) = overdue.first() else { return };
        ctx.begin_path();
        for (flight, at, _) in &overdue {
            let radius = match flight.contents.purpose {
                _ if messages.len() > DETAILED || flight.news == News::No || !matters(world, flight) => DOT + 3.5,
                _ if flight.news == News::Confirms => NEWS + 6.0,
                Purpose::Store | Purpose::CatchUp => self.size() * 0.74,
                _ => (VOTE + 4.0) * self.scale(),
            };
            ctx.move_to(at.x + radius, at.y);
            let _ = ctx.arc(at.x, at.y, radius, 0.0, 2.0 * PI);
        }
        ctx.set_line_width(2.0);
        ctx.set_line_cap("butt");
        ctx.set_stroke_style_str(&scene.palette.no);
        self.surface.dash(&[4.0, 3.0]);
        ctx.stroke();
        self.surface.dash(&[]);
        if self.pointer.get().is_none() {
            let words = network::words::overdue(*age);
            self.texts.label(
                &self.surface,
                scene.palette,
                &words,
                &scene.palette.no,
                &self.beside(scene, &words, *oldest),
            );
        }
    }

    /// Paints words beside the message under the pointer. In the introduction, they follow one command to one node and back.
    fn caption(&self, scene: &Scene<'_>, messages: &[(Flight<'_>, f64, Point)]) {
        let world = scene.session.world();
        let pointed = self.pointer.get().and_then(|pointer| {
            let near = messages.iter().map(|message| (message.2.distance(pointer), message));
            near.filter(|(distance, _)| *distance < CLICK)
                .min_by(|a, b| a.0.total_cmp(&b.0))
                .map(|(_, message)| message)
        });
        let leader = world.leaderships().iter().rev().find(|leadership| leadership.to.is_none()).map(|it| it.node);
        // The arc to the row after the next one has room for words.
        let follower = leader.map(|leader| NodeId(if leader.0 > 1 { leader.0 - 2 } else { leader.0 + 2 }));
        let followed = || {
            let concerns = |flight: &InFlight| [flight.from, flight.to].map(Some).contains(&follower);
            messages.iter().find(|(it, ..)| scene.introduction && it.news != News::No && concerns(it.flight))
        };
        let (words, at) = match (pointed, scene.requests.first()) {
            (None, Some(request)) if scene.introduction && request.at > scene.shown => {
                let at = self.rows.at(request.node);
                (words::writes(&request.name), Point { x: at.x * 0.3, y: at.y - self.size() * 0.9 })
            }
            (pointed, _) => {
                let Some((flight, _, at)) = pointed.or_else(followed) else { return };
                let entry =
                    |position| world.cluster().log_entry(flight.flight.from, position).map(|entry| entry.command);
                let command = flight.contents.commands.first().map(|(_, command)| *command);
                let command = command.or_else(|| entry(flight.contents.confirmed)).filter(|command| !command.is_noop());
                let name = command.map(|command| colour::name(command, world.values()));
                let protocol = world.scenario().protocol;
                // What a message of a program means, only its author knows.
                let kind = protocol.source().and(protocol.message_kinds().get(usize::from(flight.flight.kind)));
                (kind.map_or_else(|| words::says(flight, name.as_deref()), |kind| kind.name.to_owned()), *at)
            }
        };
        if let Some(place) = self.beside(scene, &words, at).first() {
            self.texts.paint(&self.surface, scene.palette, &words, &scene.palette.ink, *place);
        }
    }

    /// Returns the places for words about a message, the best one first: to its left, above it and below it. A phone has
    /// room for none.
    fn beside(&self, scene: &Scene<'_>, words: &str, at: Point) -> Vec<Point> {
        let gap = self.size() / 2.0 + 8.0;
        let half = self.texts.width(&self.surface, scene.palette, words) / 2.0 + 1.0;
        let rightmost = self.rows.at(NodeId(0)).x - self.rows.node / 2.0 - 4.0 - half;
        let left = Point { x: at.x - gap - half, y: at.y };
        let near = |rows: f64| Point { x: at.x.min(rightmost).max(half), y: at.y + rows * (gap + 4.0) };
        let places = [left, near(-1.0), near(1.0), near(-2.0), near(2.0)];
        places.into_iter().filter(|place| (half..=rightmost).contains(&place.x)).collect()
    }

    /// Paints one message of each round that was sent across a cut, and where it is stopped.
    fn stopped(&self, scene: &Scene<'_>) {
        let world = scene.session.world();
        if world.network().whole() {
            return;
        }
        let lasts = (STOPPED_MS * 1000.0 * scene.speed) as u64;
        let trace = world.trace();
        let mut seen = None;
        for message in trace.messages.iter().rev().take(60) {
            let sent = trace.events.get(message.sent as usize).map_or(0, |event| event.at);
            if sent + lasts < scene.shown {
                break;
            }
            let stopped = matches!(message.status, MessageStatus::LostAtOnce | MessageStatus::InFlight)
                && world.network().blocked(message.from, message.to);
            if !stopped || message.from == message.to || seen.replace(message.sent) == Some(message.sent) {
                continue;
            }
            let part = (scene.shown - sent.min(scene.shown)) as f64 / lasts.max(1) as f64;
            let arc = self.rows.arc(message.from, message.to, false);
            let at = self.rows.along(&arc, part.min(0.5));
            self.surface.ctx.set_global_alpha(if part < 0.5 { 1.0 } else { (1.0 - 2.0 * (part - 0.5)).max(0.0) });
            if part < 0.5 {
                self.disc(at, DOT + 1.0, &scene.palette.no, None);
            } else {
                self.cross(at, 7.0 * self.scale(), &scene.palette.no);
            }
        }
        self.surface.ctx.set_global_alpha(1.0);
    }

    /// Paints commands on their way from their clients, in the row of the node that gets them.
    fn requests(&self, scene: &Scene<'_>) {
        let travel = CLIENT_MS * 1000.0 * scene.speed;
        for request in scene.requests {
            let at = self.rows.at(request.node);
            let part = 1.0 - request.at.saturating_sub(scene.shown) as f64 / travel;
            if part > 0.0 {
                let x = self.size() / 2.0 + (at.x - self.size() / 2.0) * part;
                let colours = scene.palette.own(request.colour);
                self.cell(scene, Point { x, y: at.y }, &request.name, colours, false);
            }
        }
    }

    fn message(&self, scene: &Scene<'_>, flight: &Flight<'_>, part: f64, at: Point) {
        let (palette, scale) = (scene.palette, self.scale());
        let Flight { flight, contents, news } = flight;
        if matches!(contents.purpose, Purpose::Stored | Purpose::AskToLead | Purpose::Support | Purpose::Refuse) {
            self.texts.cover(at, 2.0 * ANSWER * scale);
        }
        match contents.purpose {
            Purpose::Store | Purpose::CatchUp if *news == News::Yes && !contents.commands.is_empty() => {
                let arc = self.rows.arc(flight.from, flight.to, false);
                let step = TRAIN_STEP * self.size() / arc.length().max(1.0);
                let shown = contents.commands.iter().take(TRAIN).enumerate().rev();
                for (i, (position, command)) in shown {
                    let behind = part - i as f64 * step;
                    if behind > 0.0 || i == 0 {
                        let confirmed = *position > 0 && *position <= contents.confirmed;
                        self.command(scene, self.rows.along(&arc, behind.max(0.0)), *command, confirmed);
                    }
                }
            }
            Purpose::Stored => {
                self.disc(at, ANSWER * scale, &palette.paper, Some(&palette.ink));
                self.tick(at, 5.0 * scale, &palette.ink);
            }
            Purpose::AskToLead => {
                self.disc(at, VOTE * scale, &palette.vote, None);
                self.texts.inscribe(&self.surface, "?", at, 17.0 * scale, &palette.on_mark);
            }
            Purpose::Support => {
                self.disc(at, VOTE * scale, &palette.vote, None);
                self.tick(at, 5.5 * scale, &palette.on_mark);
            }
            Purpose::Refuse => {
                let half = 11.0 * scale;
                self.surface.pill(at.x - half, at.y - half, 2.0 * half, 2.0 * half, 3.0);
                self.surface.ctx.set_fill_style_str(&palette.no);
                self.surface.ctx.fill();
                self.cross(at, half * 0.42, &palette.on_mark);
            }
            _ if *news == News::Confirms => self.news(scene, flight, contents, at),
            _ => {
                self.surface.ctx.set_global_alpha(self.surface.ctx.global_alpha() * 0.45);
                self.disc(at, DOT, &palette.soft, None);
            }
        }
        // Messages that a visitor can deliver by hand.
        if flight.held && !scene.session.world().network().adversarial() {
            self.surface.ctx.set_line_width(2.0);
            self.surface.ctx.set_stroke_style_str(&palette.ink);
            self.frame(contents, *news, at);
            self.surface.ctx.stroke();
        }
    }

    /// The news that a command is confirmed: a small square in its colour.
    fn news(&self, scene: &Scene<'_>, flight: &InFlight, contents: &Contents, at: Point) {
        let world = scene.session.world();
        let entry = |node| world.cluster().log_entry(node, contents.confirmed).map(|entry| entry.command);
        let command = contents.commands.last().map(|(_, command)| *command).or_else(|| entry(flight.from));
        let colour = command.and_then(|command| colour::colour(command, world.values()));
        let (fill, line) = scene.palette.own(colour);
        self.surface.pill(at.x - NEWS, at.y - NEWS, 2.0 * NEWS, 2.0 * NEWS, 3.0);
        self.surface.ctx.set_fill_style_str(fill);
        self.surface.ctx.fill();
        self.surface.ctx.set_line_width(1.5);
        self.surface.ctx.set_stroke_style_str(line);
        self.surface.ctx.stroke();
    }

    /// Paints messages among many.
    fn dots(&self, dots: &[Dots<'_>]) {
        let ctx = &self.surface.ctx;
        for Dots { colour, places } in dots {
            // This takes longer than to paint a dot.
            ctx.set_fill_style_str(colour);
            for (alpha, at) in places {
                ctx.set_global_alpha(*alpha);
                self.surface.circle(at.x, at.y, DOT);
                ctx.fill();
            }
        }
    }

    /// A command: pale with a dashed edge until it is confirmed, like its cell in a list.
    fn command(&self, scene: &Scene<'_>, at: Point, command: Command, confirmed: bool) {
        let values = scene.values;
        let name = if command.is_noop() { String::new() } else { colour::name(command, values) };
        self.cell(scene, at, &name, scene.palette.own(colour::colour(command, values)), confirmed);
    }

    fn cell(&self, scene: &Scene<'_>, at: Point, name: &str, (fill, line): (&str, &str), confirmed: bool) {
        let (ctx, size) = (&self.surface.ctx, self.size());
        let half = size / 2.0;
        self.texts.cover(at, size);
        self.surface.pill(at.x - half, at.y - half, size, size, size * 0.17);
        ctx.set_fill_style_str(&scene.palette.paper);
        ctx.fill();
        let alpha = ctx.global_alpha();
        ctx.set_global_alpha(if confirmed { alpha } else { alpha * WAITING_TINT });
        ctx.set_fill_style_str(fill);
        ctx.fill();
        ctx.set_global_alpha(alpha);
        if !confirmed {
            self.surface.pill(at.x - half + 1.0, at.y - half + 1.0, size - 2.0, size - 2.0, size * 0.17 - 1.0);
            ctx.set_line_width(2.0);
            ctx.set_stroke_style_str(line);
            self.surface.dash(&[4.0, 3.0]);
            ctx.stroke();
            self.surface.dash(&[]);
        }
        let fits = (size / (LETTER * name.chars().count() as f64)).min(size * 0.34);
        if name.is_empty() {
            self.hexagon(at, size * 0.17, &scene.palette.ink);
        } else if size >= 30.0 && fits >= LEGIBLE {
            self.texts.inscribe(&self.surface, name, at, fits, &scene.palette.ink);
        } else {
            // Too small for its name: a bar in the client's colour keeps it apart from the others.
            ctx.set_fill_style_str(line);
            ctx.fill_rect(at.x - half * 0.4, at.y - half * 0.4, half * 0.8, half * 0.8);
        }
    }

    fn disc(&self, at: Point, radius: f64, fill: &str, edge: Option<&str>) {
        let ctx = &self.surface.ctx;
        self.surface.circle(at.x, at.y, radius);
        ctx.set_fill_style_str(fill);
        ctx.fill();
        if let Some(edge) = edge {
            ctx.set_line_width(2.0);
            ctx.set_stroke_style_str(edge);
            ctx.stroke();
        }
    }

    fn hexagon(&self, at: Point, radius: f64, colour: &str) {
        let ctx = &self.surface.ctx;
        ctx.begin_path();
        for corner in 0..6 {
            let angle = f64::from(corner) * PI / 3.0;
            ctx.line_to(at.x + radius * Math::sin(angle), at.y - radius * Math::cos(angle));
        }
        ctx.set_fill_style_str(colour);
        ctx.fill();
    }

    fn tick(&self, at: Point, size: f64, colour: &str) {
        self.strokes(&[&[(-1.0, 0.0), (-0.3, 0.75), (1.0, -0.75)]], at, size, colour);
    }

    fn cross(&self, at: Point, arm: f64, colour: &str) {
        self.strokes(&[&[(-1.0, -1.0), (1.0, 1.0)], &[(1.0, -1.0), (-1.0, 1.0)]], at, arm, colour);
    }

    /// Strokes lines around a point.
    fn strokes(&self, lines: &[&[(f64, f64)]], at: Point, size: f64, colour: &str) {
        let ctx = &self.surface.ctx;
        ctx.begin_path();
        for line in lines {
            for (i, (x, y)) in line.iter().enumerate() {
                let (x, y) = (at.x + x * size, at.y + y * size);
                if i == 0 { ctx.move_to(x, y) } else { ctx.line_to(x, y) }
            }
        }
        ctx.set_line_width(2.3);
        ctx.set_line_cap("round");
        ctx.set_line_join("round");
        ctx.set_stroke_style_str(colour);
        ctx.stroke();
    }
}

/// Returns the id of the message nearest to a point on the stage, if one is near enough.
pub fn hit(session: &Session, shown: u64, stage: &Element, at: Point) -> Option<u32> {
    let mut rows = Rows::default();
    rows.measure(stage, usize::from(session.scenario().nodes));
    let messages = positions(session.world(), &rows, shown, None).into_iter();
    let near = messages.map(|(flight, _, place)| (place.distance(at), flight.flight.id));
    near.filter(|(distance, _)| *distance <= CLICK).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, id)| id)
}
