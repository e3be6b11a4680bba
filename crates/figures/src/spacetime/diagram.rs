//! The page's window onto the space–time diagram of the whole run. Only the visible part is read, so the cost of a
//! frame does not grow with the length of the run.

mod rounds;

use super::clock_view::ClockView;
use super::clocks::{self, ClockKind};
use super::content::{Content, Heading, Mark, MarkKind, Message, Title, Weight};
use super::layout::{Axis, Frame, Label, Layout, lay_out};
use super::milestones::Milestones;
use super::transcript::Transcript;
use super::{markers, story, words};
use crate::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text, line_height};
use consensus_engine::protocol::{NodeId, Purpose};
use consensus_engine::scenario::{Intervention, Scenario};
use consensus_engine::session::{Cone, Session, describe};
use consensus_engine::simulation::{MessageStatus, Trace, World};
use consensus_stage::beats::{self, Beat, BeatClaim};
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::Font;
use indexmap::IndexSet;
use std::ops::Range;

/// The length of a step, on an axis where each event is one.
pub const STEP: u64 = 1000;
/// The longest window in which messages are drawn, µs.
pub const FAR_US: u64 = 2_500_000;
/// The shortest window that is chosen for an election, µs, and the number of beats that it must show.
const NARROWEST_US: u64 = 60_000;
const IN_SIGHT: usize = 3;
/// Messages are drawn only if at most this many events are visible. More could not be told apart.
const DENSE: u32 = 4000;
/// The number of events that are read before the window, so that scrolling to the left is fast.
const BEFORE: u32 = 500;
/// The fewest events on each side of the window whose beats are kept, so that a moving window seldom needs new ones.
const AROUND: u32 = 100;
/// The most events that are kept.
const KEPT: usize = 3 * DENSE as usize;
/// The distance within which the pointer is on an event.
const NEAR: f64 = 9.0;
const FONT: Font = Font(13, false);

/// Returns the left end of a window that follows the present. The present is at four fifths of the width, which leaves
/// space for messages in flight.
pub fn following(present: u64, width: u64) -> u64 {
    present.saturating_sub(width / 5 * 4)
}

/// The visible part of a run, and what the visitor examines in it.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Window {
    /// Its left end and its width: in µs, or with `steps` in thousandths of a step.
    pub from: u64,
    pub width: u64,
    pub steps: bool,
    /// The time on the page, µs.
    pub shown: u64,
    /// The width and the height of the canvas.
    pub size: (f64, f64),
    /// The height of each node's line, by its number.
    pub rows: Vec<f64>,
    pub pointer: Option<Point>,
    /// The node whose knowledge is shown.
    pub perspective: Option<NodeId>,
    /// The event whose causal past and future are shown.
    pub selected: Option<u32>,
    /// If that is a commit: the events by which its node learned of the quorum.
    pub quorum: Vec<u32>,
    /// If that commit is explained: the event in which its round began.
    pub round: Option<u32>,
    /// The beat that is being told.
    pub beat: Option<Beat>,
    /// The logical clocks that are shown.
    pub clocks: Option<ClockKind>,
    /// Whether each column is one round, and if so, how many of the last ones lie beyond the right edge.
    pub rounds: bool,
    pub back: usize,
}

impl Window {
    /// Returns the events in it, and those of a margin on each side whose markers may reach into it.
    fn events(&self, trace: &Trace) -> Range<u32> {
        let margin = self.width / 20;
        let event_at = |at: u64| {
            if self.steps {
                (at / STEP).min(trace.events.len() as u64) as u32
            } else {
                trace.events.partition_point(|event| event.at < at) as u32
            }
        };
        let (first, end) = (event_at(self.from.saturating_sub(margin)), event_at(self.from + self.width + margin));
        first.saturating_sub(self.steps.into())..end
    }

    /// Returns the heights of the first and of the last line.
    fn extremes(&self) -> (f64, f64) {
        self.rows.iter().fold((f64::MAX, 0.0_f64), |(low, high), y| (low.min(*y), high.max(*y)))
    }

    /// Returns the distance between two neighbouring lines.
    fn lane(&self) -> f64 {
        let mut rows = self.rows.clone();
        rows.sort_by(f64::total_cmp);
        rows.windows(2).map(|pair| pair[1] - pair[0]).fold(80.0, f64::min)
    }
}

/// Lays out the diagram, frame after frame.
#[derive(Default)]
pub struct SpacetimeDiagram {
    /// The run that has been read, and its number of events.
    run: Option<(Scenario, Vec<Intervention>)>,
    events: u32,
    milestones: Milestones,
    transcript: Option<Transcript>,
    /// The events whose beats are known, and those beats.
    narrated: Range<u32>,
    beats: Vec<Beat>,
    cone: Option<Cone>,
    clocks: Option<ClockView>,
    recent: Option<rounds::Recent>,
    most_back: usize,
}

impl SpacetimeDiagram {
    /// Returns the diagram, and the event under the pointer.
    #[doc(hidden)]
    pub fn draw(&mut self, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        if window.rounds {
            return self.in_rounds(session, window);
        }
        let (layout, hover) = self.layout(session, window);
        (layout.drawing, hover)
    }

    /// Returns the greatest [`Window::back`] that has had an effect on the last diagram of rounds.
    pub fn most_back(&self) -> usize {
        self.most_back
    }

    /// Returns the width for a window on the time before the present: that of `window`, or a smaller one if an election is
    /// too quick for its labels. The last few beats stay in sight.
    pub fn fitting_width(&mut self, session: &Session, window: &Window) -> u64 {
        let ending_now = |width: u64| Window { from: following(window.shown, width), width, ..window.clone() };
        let mut width = window.width;
        while self.layout(session, &ending_now(width)).0.folded_votes > 0 && width / 3 * 2 >= NARROWEST_US {
            let world = session.world();
            let past = self.beats.iter().rev().filter(|beat| beat.events.end <= world.events());
            let time = |beat: &Beat| world.trace().events[beat.events.end.saturating_sub(1) as usize].at;
            let first = past.take(IN_SIGHT).last().map(time);
            if first.is_none_or(|first| first < following(window.shown, width / 3 * 2)) {
                break;
            }
            width = width / 3 * 2;
        }
        width
    }

    fn layout(&mut self, session: &Session, window: &Window) -> (Layout, Option<u32>) {
        let (head, trace) = (session.head(), session.head().trace());
        self.follow(session);
        let events = window.events(trace);
        let far = !window.steps && window.width > FAR_US || events.len() > DENSE as usize;
        let mut content = self.read(session, window, events.clone(), far);
        self.show_clocks(session, window, &mut content, if far { events.end..events.end } else { events.clone() });
        let (lane, scale) = (window.lane(), window.size.0 / window.width as f64);
        let origin = -(window.from as f64) * scale;
        let x = |events: u32, at: u64| origin + scale * if window.steps { u64::from(events) * STEP } else { at } as f64;
        let (first, last) = window.extremes();
        let margin = 8.0 + 2.0 * line_height(FONT);
        // The brackets of folded labels keep clear of the labels below the last line.
        let bottom = last + margin + 5.0;
        let area = Rect::from_edges(0.0, (first - margin).max(0.0), window.size.0, bottom);
        let axis = if window.steps {
            Axis::Steps { origin, scale: scale * STEP as f64 }
        } else {
            Axis::Time { origin, scale }
        };
        let frame = Frame {
            trace,
            axis,
            area,
            header: area.y,
            rows: &window.rows,
            lane,
            font: FONT,
            end: x(head.events(), head.now().max(window.shown)),
            longest: window.size.0,
            most_hidden: 2,
            folds: true,
            present: Some(x(session.world().events(), window.shown)),
            worded: true,
            far,
        };
        let mut layout = lay_out(&content, &Label::all(&content, head.scenario().protocol), &frame);
        let corner = point(2.0, area.bottom() + 10.0 + line_height(FONT));
        let (legend, _) = markers::legend(&layout.markers, head.scenario().protocol, corner, window.size.0 - 4.0, FONT);
        layout.drawing.append(legend);
        let choosable =
            events.filter(|event| window.clocks.is_none() || clocks::counts(&trace.events[*event as usize]));
        let hover = if far { None } else { window.pointer.and_then(|at| nearest(&frame, choosable, at)) };
        highlight(&mut layout.drawing, session, window, &frame, hover);
        (layout, hover)
    }

    /// Forgets what has been read if the session has another run now, or fewer of its events.
    fn follow(&mut self, session: &Session) {
        let (scenario, interventions, events) = (session.scenario(), session.interventions(), session.head().events());
        let is_same = self.run.as_ref().is_some_and(|run| run.0 == *scenario && run.1 == interventions);
        if !is_same || events < self.events {
            *self = SpacetimeDiagram {
                run: Some((scenario.clone(), interventions.to_vec())),
                ..SpacetimeDiagram::default()
            };
        }
        self.events = events;
    }

    /// Adds the logical clocks of `events`, if the window has any.
    fn show_clocks(&mut self, session: &Session, window: &Window, content: &mut Content, events: Range<u32>) {
        let (Some(kind), trace) = (window.clocks, session.head().trace()) else { return };
        let clocks = self.clocks.get_or_insert_with(|| ClockView::new(session.scenario()));
        // A node does not know the future of an event.
        clocks.read(trace, events.end, if window.perspective.is_none() { window.selected } else { None });
        let known =
            |event: &u32| window.perspective.is_none() || self.cone.as_ref().is_some_and(|cone| cone.past(*event));
        clocks.show(content, trace, kind, events.filter(known));
    }

    /// Returns what is shown of `events`.
    fn read(&mut self, session: &Session, window: &Window, events: Range<u32>, far: bool) -> Content {
        let (head, trace) = (session.head(), session.head().trace());
        self.milestones.read(head);
        self.examine(session, window);
        let mut content = Content {
            // Messages that were sent before the window come in from its left edge.
            events: 0..events.end,
            marks: self.milestones.marks(events.clone()).to_vec(),
            ..Content::default()
        };
        if !far {
            let reaches =
                |read: Range<u32>| (read.start..read.end + BEFORE).contains(&events.start) && read.len() < KEPT;
            let kept = self.transcript.take().filter(|transcript| reaches(transcript.events()));
            let fresh = || Transcript::new(session, events.start.saturating_sub(BEFORE));
            let transcript = self.transcript.insert(kept.unwrap_or_else(fresh));
            transcript.read(events.end);
            content.messages = transcript.messages(trace, events.clone()).collect();
            content.marks.extend(transcript.marks(events.clone()));
        }
        if let (Some(_), cone) = (window.perspective, &self.cone) {
            // A node knows its causal past only. It cannot see that another one has crashed.
            let known = |event: u32| cone.as_ref().is_some_and(|cone| cone.past(event) || cone.event() == event);
            content.messages.retain(|message| known(message.record.sent) && known(message.record.ended));
            content.messages.iter_mut().for_each(|message| (message.face, message.barrier) = (None, None));
            content.marks.retain(|mark| known(mark.event));
            return content;
        }
        content.spans = self.milestones.spans(head, events.clone(), head.now().max(window.shown));
        match (window.round.zip(window.selected), &self.cone) {
            (Some((round, commit)), _) => explain(&mut content, round, commit),
            (None, Some(cone)) => {
                content.messages.iter_mut().for_each(|message| message.weight = weight(cone, message))
            }
            (None, None) => {
                let later =
                    content.messages.iter_mut().filter(|message| message.record.sent >= session.world().events());
                later.for_each(|message| message.weight = Weight::Faint);
                if !far {
                    self.name_beats(session, &mut content, events.clone());
                }
                // Each message matters to the clocks.
                if !far && window.clocks.is_none() {
                    fade_repetitions(&mut content, &self.beats);
                    if let Some(beat) = &window.beat {
                        focus(&mut content, head, &self.beats, beat);
                    }
                }
            }
        }
        if !window.steps && (window.selected.is_none() || window.round.is_some()) {
            fold_heartbeats(&mut content);
        }
        if let Some(gst) = head.gst(head.now().max(window.shown)).filter(|gst| (1..=head.now()).contains(gst)) {
            let (event, node) = (trace.events.partition_point(|event| event.at < gst) as u32, NodeId(0));
            // Violations, new leaders and faults get their space first.
            let index = content.headings.partition_point(|heading| matches!(heading.title, Title::Name(_)));
            content.headings.insert(index, Heading { event, node, title: Title::Name(words::GST.to_owned()) });
            content.marks.push(Mark::new(event, node, MarkKind::Network, words::GST));
        }
        content
    }

    /// Determines the causal past and future of the event that is examined.
    fn examine(&mut self, session: &Session, window: &Window) {
        let own = window.perspective.and_then(|viewer| *session.known(viewer).get(viewer.index())?);
        let wanted = if window.clocks.is_none() { own.or(window.selected) } else { own };
        match self.cone.as_mut().filter(|cone| Some(cone.event()) == wanted) {
            Some(cone) => session.grow(cone),
            None => self.cone = wanted.and_then(|event| session.cone(event)),
        }
    }

    /// Gives each beat of `events` its name as a heading.
    fn name_beats(&mut self, session: &Session, content: &mut Content, events: Range<u32>) {
        // Heartbeats get no beat, so new heartbeats do not require new beats.
        let told = content.messages.iter().filter(|message| !message.heartbeat);
        let sent = told.flat_map(|Message { record, .. }| [record.sent, record.ended]);
        let news = sent.chain(content.marks.iter().map(|mark| mark.event)).filter(|event| events.contains(event)).max();
        let (known, around) = (&self.narrated, (events.len() as u32 / 2).max(AROUND));
        let wanted = events.start.saturating_sub(around)..events.end + around;
        // Beats that were computed for a much longer range fold details that this window has space for.
        if news.is_some_and(|news| events.start < known.start || news >= known.end || known.len() > 3 * wanted.len()) {
            (self.narrated, self.beats) = (wanted.clone(), beats::between(session, wanted));
        }
        let trace = session.head().trace();
        let mut beats: Vec<&Beat> = self.beats.iter().filter(|beat| beat.events.end <= events.end).collect();
        beats.sort_by_key(|beat| turning_point(beat).unwrap_or(u8::MAX));
        content.headings.extend(beats.into_iter().map(|beat| {
            let title = if turning_point(beat).is_some() { Title::Name } else { Title::Aside };
            Heading::of(beat, trace, &content.marks, title(beat.name.clone()))
        }));
    }
}

/// Returns the priority of a beat's name in the layout, where 0 is the highest. Returns `None` if the beat is no turning
/// point.
fn turning_point(beat: &Beat) -> Option<u8> {
    match beat.claim {
        BeatClaim::Violated { .. } => Some(0),
        BeatClaim::Leads { .. } => Some(1),
        BeatClaim::Faults(_) | BeatClaim::Lies { .. } => Some(2),
        _ => None,
    }
}

/// Returns the weight of a message by its relation to the selected event.
fn weight(cone: &Cone, Message { record, .. }: &Message) -> Weight {
    let arrived = record.status == MessageStatus::Arrived;
    if arrived && cone.past(record.sent) && cone.past(record.ended) {
        Weight::Strong
    } else if arrived && (record.sent == cone.event() || cone.future(record.sent)) && cone.future(record.ended) {
        Weight::Plain
    } else {
        Weight::Faint
    }
}

/// Fades the repeated messages, except those that belong to a beat.
fn fade_repetitions(content: &mut Content, beats: &[Beat]) {
    let told: IndexSet<u32> =
        beats.iter().filter(|beat| !beat.folded).flat_map(|beat| &beat.messages).map(|told| told.id).collect();
    for message in content.messages.iter_mut().filter(|message| message.repeats && !told.contains(&message.id)) {
        message.weight = Weight::Faint;
    }
}

/// Stresses the messages of the `present` beat, and fades those that have no part in the story.
fn focus(content: &mut Content, world: &World, beats: &[Beat], present: &Beat) {
    let story = story::messages(content, world, beats);
    let stressed: IndexSet<u32> = present.messages.iter().map(|message| message.id).collect();
    for message in &mut content.messages {
        let agrees = message.purpose != Purpose::Refuse
            && message.answers.is_some_and(|(question, _)| story.contains(&question) || stressed.contains(&question));
        let is_summed_up = present.folded && present.events.contains(&message.record.sent);
        let is_told = story.contains(&message.id) || agrees || is_summed_up;
        message.weight = match message.weight {
            _ if stressed.contains(&message.id) => Weight::Strong,
            // It is sent after the present.
            Weight::Faint if !message.repeats => Weight::Faint,
            Weight::Plain if is_told => Weight::Plain,
            _ => Weight::Untold,
        };
    }
}

/// Replaces the heartbeats of each event by a tick on the sender's line, and leaves out their replies.
fn fold_heartbeats(content: &mut Content) {
    let heartbeats = content.messages.iter().filter(|message| message.heartbeat && !message.kind.reply);
    let mut ticks: Vec<_> = heartbeats.map(|message| (message.record.sent, message.record.from)).collect();
    ticks.dedup();
    content.marks.extend(ticks.into_iter().map(|(event, node)| Mark::new(event, node, MarkKind::Heartbeat, "")));
    content.messages.retain(|message| !message.heartbeat);
}

/// Stresses the messages by which the round that began in the event `round` led to `commit`, and counts its quorum.
fn explain(content: &mut Content, round: u32, commit: u32) {
    let counted = |message: &&Message| {
        let in_time = message.record.status == MessageStatus::Arrived && message.record.ended <= commit;
        in_time && message.purpose == Purpose::Stored && message.answers.is_some_and(|(_, sent)| sent == round)
    };
    let mut answers: Vec<Message> = content.messages.iter().filter(counted).cloned().collect();
    answers.sort_by_key(|answer| answer.record.ended);
    for message in &mut content.messages {
        let needed =
            answers.iter().any(|answer| answer.id == message.id || answer.answers == Some((message.id, round)));
        message.weight = if needed { Weight::Strong } else { Weight::Faint };
    }
    content.marks.retain(|mark| mark.kind != MarkKind::Delivery || mark.event == commit);
    let Some(leader) = answers.first().map(|answer| answer.record.to) else { return };
    let remark = |event, node, text: String| Mark::new(event, node, MarkKind::Remark, text);
    let count = |event, node, index: usize| {
        let dots = "●".repeat(index + 1) + &"○".repeat(answers.len() - index);
        let name = format!("{dots} {}", words::has_it(node, index == 0, index == answers.len()));
        Heading { event, node: leader, title: Title::Name(name) }
    };
    content.marks.push(remark(round, leader, words::sends(leader)));
    content.headings.push(count(round, leader, 0));
    for (index, Message { record, .. }) in answers.iter().enumerate() {
        content.marks.push(remark(record.sent, record.from, words::writes(record.from)));
        // The last answer matters most, so its heading is laid out first.
        content.headings.insert(0, count(record.ended, record.from, index + 1));
    }
}

/// Returns the event nearest to a point, if one is near enough.
fn nearest(frame: &Frame<'_>, events: impl Iterator<Item = u32>, at: Point) -> Option<u32> {
    let row = frame.rows.iter().position(|row| (row - at.y).abs() < frame.lane / 2.0)?;
    let node = NodeId(row as u8);
    let own = events.filter(|event| frame.trace.events[*event as usize].node == node);
    let distances = own.map(|event| ((frame.at(event, node).x - at.x).abs(), event));
    distances.filter(|(distance, _)| *distance <= NEAR).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, event)| event)
}

/// Draws the selected event with its quorum, and the event under the pointer with its words.
fn highlight(drawing: &mut Drawing, session: &Session, window: &Window, frame: &Frame<'_>, hover: Option<u32>) {
    let point_of =
        |event: u32| Some(frame.at(event, frame.trace.events.get(event as usize)?.node)).filter(|at| frame.shows(at.x));
    let rings = window.quorum.iter().map(|event| (*event, 1.5)).chain(window.selected.map(|event| (event, 3.0)));
    if window.round.is_none() {
        for (at, width) in rings.filter_map(|(event, width)| Some((point_of(event)?, width))) {
            drawing.add(Form::Circle(at, 8.0), Style::stroked(Stroke::solid(Ink::Text, width)));
        }
    }
    if let Some((event, at)) = hover.and_then(|event| Some((event, point_of(event)?))) {
        explain_hover(drawing, session, window, event, at);
    }
}

/// Draws the event under the pointer with its words.
fn explain_hover(drawing: &mut Drawing, session: &Session, window: &Window, event: u32, at: Point) {
    drawing.add(Form::Circle(at, 4.0), Style::filled(Ink::Text));
    let words = describe(session.head(), &session.head().trace().events[event as usize]);
    let lines = FONT.wrap(&words, window.size.0 as i32 - 20);
    let width = f64::from(lines.iter().map(|line| FONT.width(line)).max().unwrap_or(0)) + 12.0;
    let height = line_height(FONT) * lines.len() as f64 + 12.0;
    let middle = point((at.x + 10.0 + width / 2.0).min(window.size.0 - 1.0 - width / 2.0), at.y - 8.0 - height / 2.0);
    let card = Rect::around(middle, width, height);
    drawing.add(Form::Box(card, 6.0), Style::hollow(Ink::Text, 1.0));
    for (line, words) in lines.iter().enumerate() {
        let y = card.y + 6.0 + line_height(FONT) * (line as f64 + 0.5);
        drawing.write(Text::new(words, point(middle.x, y), Align::Middle, FONT), Ink::Text);
    }
}
