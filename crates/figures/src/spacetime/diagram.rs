//! Draws the visible part (the [`Window`]) of a run's space–time diagram for the web page. Only that part is read, so
//! the cost of an animation frame does not grow with the length of the run.
//!
//! A *beat* is one narrated step of the run, and appears as a heading. The *cone* of an event is its causal past and
//! future.
//!
//! After the user steps back, `session.world()` is the moment being shown (the *present*), while `session.head()` is
//! the furthest moment simulated. The diagram extends to the head, and fades messages that are sent after the present.

mod emphasis;
mod hover;
mod rounds;

use super::clock_view::ClockView;
use super::clocks::{self, ClockKind};
use super::content::{Content, Heading, Mark, MarkKind, Message, Title, Weight};
use super::layout::{Axis, Frame, Label, Layout, lay_out};
use super::milestones::Milestones;
use super::transcript::Transcript;
use super::{markers, words};
use crate::drawing::{Drawing, line_height};
use consensus_engine::session::{Cone, Session};
use consensus_narration::beats::{self, Beat, BeatClaim};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Intervention, Scenario};
use consensus_simulation::simulation::{Trace, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::Font;
use std::ops::Range;

/// The number of axis units per event, on the axis that spaces events evenly.
pub const STEP: u64 = 1000;
/// The longest window in which messages are drawn, µs.
pub const FAR_US: u64 = 2_500_000;
/// The shortest window to which the diagram zooms in for an election, in µs.
const MIN_WINDOW_US: u64 = 60_000;
/// The number of recent beats that must stay visible when it zooms in.
const MIN_VISIBLE_BEATS: usize = 3;
/// Messages are drawn only if at most this many events are visible. More could not be told apart.
const MAX_DETAILED_EVENTS: u32 = 4000;
/// The number of events that are read before the window, so that scrolling to the left is fast.
const LOOKBEHIND_EVENTS: u32 = 500;
/// The minimum number of events on each side of the window whose beats are cached, so that scrolling seldom recomputes
/// them.
const MIN_BEAT_MARGIN: u32 = 100;
/// The number of events at which the cached transcript is discarded.
const MAX_CACHED_EVENTS: usize = 3 * MAX_DETAILED_EVENTS as usize;
const FONT: Font = Font(13, false);

/// Returns the left end of a window that follows the present. The present is at four fifths of the width, which leaves
/// space for messages in flight.
pub fn following(present: u64, width: u64) -> u64 {
    present.saturating_sub(width / 5 * 4)
}

/// The visible part of a run, with the user's selection and display options.
#[derive(Clone, Debug, Default)]
pub struct Window {
    /// The left end, in µs, or in thousandths of an event if `steps` is set.
    pub from: u64,
    /// The width, in the same unit as `from`.
    pub width: u64,
    /// Whether events are spaced evenly instead of by time.
    pub steps: bool,
    /// The current playback time, in µs.
    pub shown: u64,
    /// The width and the height of the canvas.
    pub size: (f64, f64),
    /// The y coordinate of each node's line.
    pub rows: Vec<f64>,
    pub pointer: Option<Point>,
    /// The node whose knowledge is shown.
    pub perspective: Option<NodeId>,
    /// The event whose causal past and future are shown.
    pub selected: Option<u32>,
    /// If the selected event is a commit: the events by which its node learned of the quorum.
    pub quorum: Vec<u32>,
    /// If that commit is explained: the event in which its round began.
    pub round: Option<u32>,
    /// The beat that is being narrated.
    pub beat: Option<Beat>,
    /// The logical clocks that are shown.
    pub clocks: Option<ClockKind>,
    /// Whether the diagram has one column per round of messages.
    pub rounds: bool,
    /// With `rounds`, the number of columns by which the user has scrolled back from the newest.
    pub back: usize,
}

impl Window {
    /// Returns the events in the window, plus a margin on each side for markers that reach into it.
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
        // On the axis of steps, event n is drawn at step n + 1.
        if self.steps { first.saturating_sub(1)..end } else { first..end }
    }

    /// Returns the geometry and the options with which the window is laid out.
    fn frame<'a>(&'a self, session: &'a Session, is_zoomed_out: bool) -> Frame<'a> {
        let head = session.head();
        let (canvas_width, _) = self.size;
        let row_spacing = self.row_spacing();
        let scale = canvas_width / self.width as f64;
        let origin = -(self.from as f64) * scale;
        let x = |events: u32, at: u64| {
            let axis_value = if self.steps { u64::from(events) * STEP } else { at };
            origin + scale * axis_value as f64
        };

        let (first, last) = self.row_bounds();
        let margin = 8.0 + 2.0 * line_height(FONT);
        // Leave room below the last line's labels for the brackets that summarise unlabelled messages.
        let bottom = last + margin + 5.0;
        let area = Rect::from_edges(0.0, (first - margin).max(0.0), canvas_width, bottom);
        let axis =
            if self.steps { Axis::Steps { origin, scale: scale * STEP as f64 } } else { Axis::Time { origin, scale } };
        Frame {
            trace: head.trace(),
            axis,
            area,
            header: area.y,
            rows: &self.rows,
            row_spacing,
            font: FONT,
            end: x(head.events(), head.now().max(self.shown)),
            max_arrow_width: canvas_width,
            max_hidden_arrows: 2,
            folds: true,
            present: Some(x(session.world().events(), self.shown)),
            has_span_labels: true,
            is_zoomed_out,
        }
    }

    /// Returns the y coordinates of the top and bottom nodes' lines.
    fn row_bounds(&self) -> (f64, f64) {
        self.rows.iter().fold((f64::MAX, 0.0_f64), |(low, high), y| (low.min(*y), high.max(*y)))
    }

    /// Returns the smallest distance between two neighbouring lines, capped at 80 pixels.
    fn row_spacing(&self) -> f64 {
        let mut rows = self.rows.clone();
        rows.compact_sort_by(f64::total_cmp);
        rows.windows(2).map(|pair| pair[1] - pair[0]).fold(80.0, f64::min)
    }
}

/// Lays out the diagram for each animation frame, and caches what it has read of the run.
#[derive(Default)]
pub struct SpacetimeDiagram {
    /// Identifies the run to which the caches belong.
    run: Option<(Scenario, Vec<Intervention>)>,
    /// The length of that run in the previous frame.
    events: u32,
    milestones: Milestones,
    transcript: Option<Transcript>,
    /// The range of events that `beats` covers.
    narrated: Range<u32>,
    beats: Vec<Beat>,
    cone: Option<Cone>,
    clocks: Option<ClockView>,
    cached_plan: Option<rounds::CachedPlan>,
    max_scroll_back: usize,
}

impl SpacetimeDiagram {
    /// Returns the diagram, and the event under the pointer.
    pub fn draw(&mut self, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        if window.rounds {
            return self.draw_rounds(session, window);
        }
        let (layout, hover) = self.layout(session, window);
        (layout.drawing, hover)
    }

    /// Returns the maximum useful [`Window::back`] for the most recently drawn diagram of rounds.
    pub fn max_scroll_back(&self) -> usize {
        self.max_scroll_back
    }

    /// Returns the width for a window that follows the present: that of `window`, or less if the labels of an election
    /// would not fit. The last few beats stay visible.
    pub fn fitting_width(&mut self, session: &Session, window: &Window) -> u64 {
        let ending_now = |width: u64| Window { from: following(window.shown, width), width, ..window.clone() };
        let mut width = window.width;
        loop {
            let (layout, _) = self.layout(session, &ending_now(width));
            let election_labels_fit = layout.folded_votes == 0;
            if election_labels_fit {
                break;
            }

            let narrower = width / 3 * 2;
            if narrower < MIN_WINDOW_US {
                break;
            }
            let world = session.world();
            let past = self.beats.iter().rev().filter(|beat| beat.events.end <= world.events());
            let time = |beat: &Beat| world.trace().events[beat.events.end.saturating_sub(1) as usize].at;
            let oldest_beat_us = past.take(MIN_VISIBLE_BEATS).last().map(time);
            if oldest_beat_us.is_none_or(|at| at < following(window.shown, narrower)) {
                break;
            }
            width = narrower;
        }
        width
    }

    fn layout(&mut self, session: &Session, window: &Window) -> (Layout, Option<u32>) {
        let head = session.head();
        let trace = head.trace();
        self.reset_if_run_changed(session);
        let events = window.events(trace);
        let is_zoomed_out = (!window.steps && window.width > FAR_US) || events.len() > MAX_DETAILED_EVENTS as usize;
        let mut content = self.build_content(session, window, events.clone(), is_zoomed_out);
        let clocked_events = if is_zoomed_out { events.end..events.end } else { events.clone() };
        self.show_clocks(session, window, &mut content, clocked_events);

        let frame = window.frame(session, is_zoomed_out);
        let mut layout = lay_out(&content, &Label::all(&content, head.scenario().protocol), &frame);
        let corner = point(2.0, frame.area.bottom() + 10.0 + line_height(FONT));
        let (legend, _) = markers::legend(&layout.markers, head.scenario().protocol, corner, window.size.0 - 4.0, FONT);
        layout.drawing.append(legend);

        let selectable =
            events.filter(|event| window.clocks.is_none() || clocks::counts(&trace.events[*event as usize]));
        let hover = if is_zoomed_out {
            None
        } else {
            window.pointer.and_then(|at| hover::nearest_event(&frame, selectable, at))
        };
        hover::highlight(&mut layout.drawing, session, window, &frame, hover);
        (layout, hover)
    }

    /// Clears the caches if the session now has a different run, or fewer events of the same run.
    fn reset_if_run_changed(&mut self, session: &Session) {
        let scenario = session.scenario();
        let interventions = session.interventions();
        let events = session.head().events();
        let is_same = self.run.as_ref().is_some_and(|(cached_scenario, cached_interventions)| {
            cached_scenario == scenario && *cached_interventions == interventions
        });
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
        let Some(kind) = window.clocks else { return };
        let trace = session.head().trace();
        let clocks = self.clocks.get_or_insert_with(|| ClockView::new(session.scenario()));
        // A node does not know the future of an event.
        clocks.read(trace, events.end, if window.perspective.is_none() { window.selected } else { None });
        let known =
            |event: &u32| window.perspective.is_none() || self.cone.as_ref().is_some_and(|cone| cone.past(*event));
        clocks.show(content, trace, kind, events.filter(known));
    }

    /// Collects the contents of the diagram for `events`. A zoomed-out diagram has no messages.
    fn build_content(
        &mut self,
        session: &Session,
        window: &Window,
        events: Range<u32>,
        is_zoomed_out: bool,
    ) -> Content {
        let head = session.head();
        let trace = head.trace();
        self.milestones.read(head);
        self.update_cone(session, window);
        let mut content = Content {
            // Messages that were sent before the window come in from its left edge.
            events: 0..events.end,
            marks: self.milestones.marks(events.clone()).to_vec(),
            ..Content::default()
        };
        if !is_zoomed_out {
            let transcript = transcript_covering(&mut self.transcript, session, &events);
            content.messages = transcript.messages(trace, events.clone()).collect();
            content.marks.extend(transcript.marks(events.clone()));
        }
        if window.perspective.is_some() {
            // A node knows its causal past only. It cannot see that another one has crashed.
            let known = |event: u32| self.cone.as_ref().is_some_and(|cone| cone.past(event) || cone.event() == event);
            content.messages.retain(|message| known(message.record.sent) && known(message.record.ended));
            for message in &mut content.messages {
                message.twin = None;
                message.barrier = None;
            }
            content.marks.retain(|mark| known(mark.event));
            return content;
        }
        content.spans = self.milestones.spans(head, events.clone(), head.now().max(window.shown));
        self.emphasise(session, window, &mut content, events, is_zoomed_out);

        // Heartbeats can be part of a cone, so they stay visible while one is shown.
        let shows_cone = window.selected.is_some() && window.round.is_none();
        if !window.steps && !shows_cone {
            emphasis::fold_heartbeats(&mut content);
        }
        mark_stabilisation(&mut content, head, head.now().max(window.shown));
        content
    }

    /// Emphasises what the user is looking at: a commit, the cone of the selected event, or else the narration.
    fn emphasise(
        &mut self,
        session: &Session,
        window: &Window,
        content: &mut Content,
        events: Range<u32>,
        is_zoomed_out: bool,
    ) {
        if let (Some(round), Some(commit)) = (window.round, window.selected) {
            emphasis::explain_commit(content, round, commit);
            return;
        }
        if let Some(cone) = &self.cone {
            for message in &mut content.messages {
                message.weight = emphasis::causal_weight(cone, message);
            }
            return;
        }

        let present = session.world().events();
        for unsent in content.messages.iter_mut().filter(|message| message.record.sent >= present) {
            unsent.weight = Weight::Faint;
        }
        if is_zoomed_out {
            return;
        }
        self.add_beat_headings(session, content, events);

        // Fade nothing else while clocks are shown, because every message affects them.
        if window.clocks.is_some() {
            return;
        }
        emphasis::fade_repetitions(content, &self.beats);
        if let Some(beat) = &window.beat {
            emphasis::emphasise_beat(content, session.head(), &self.beats, beat);
        }
    }

    /// Updates the cone: that of the latest event of the node whose perspective is shown, or else of the selected
    /// event.
    fn update_cone(&mut self, session: &Session, window: &Window) {
        let viewers_latest = window.perspective.and_then(|viewer| *session.known(viewer).get(viewer.index())?);
        // While clocks are shown, `ClockView` shades the selected event's past and future instead.
        let wanted = if window.clocks.is_none() { viewers_latest.or(window.selected) } else { viewers_latest };
        match self.cone.as_mut().filter(|cone| Some(cone.event()) == wanted) {
            Some(cone) => session.grow(cone),
            None => self.cone = wanted.and_then(|event| session.cone(event)),
        }
    }

    /// Gives each beat of `events` its name as a heading.
    fn add_beat_headings(&mut self, session: &Session, content: &mut Content, events: Range<u32>) {
        // Heartbeats get no beat, so new heartbeats do not require new beats.
        let messages = content.messages.iter().filter(|message| !message.heartbeat);
        let message_events = messages.flat_map(|Message { record, .. }| [record.sent, record.ended]);
        let mark_events = content.marks.iter().map(|mark| mark.event);
        let latest = message_events.chain(mark_events).filter(|event| events.contains(event)).max();
        let margin = (events.len() as u32 / 2).max(MIN_BEAT_MARGIN);
        let wanted = events.start.saturating_sub(margin)..events.end + margin;
        let cached = &self.narrated;
        // Beats that were computed for a much longer range omit details that this window has room for.
        let is_too_coarse = cached.len() > 3 * wanted.len();
        if latest.is_some_and(|latest| events.start < cached.start || latest >= cached.end || is_too_coarse) {
            self.beats = beats::between(session, wanted.clone());
            self.narrated = wanted;
        }
        let trace = session.head().trace();
        let mut beats: Vec<&Beat> = self.beats.iter().filter(|beat| beat.events.end <= events.end).collect();
        beats.compact_sort_by_key(|beat| heading_priority(beat).unwrap_or(u8::MAX));
        content.headings.extend(beats.into_iter().map(|beat| {
            let title = if heading_priority(beat).is_some() { Title::Name } else { Title::Aside };
            Heading::of(beat, trace, &content.marks, title(beat.name.clone()))
        }));
    }
}

/// Returns a transcript that covers `events`. Extends the one in `cache`, unless that is too far away or too long.
fn transcript_covering<'a>(
    cache: &'a mut Option<Transcript>,
    session: &Session,
    events: &Range<u32>,
) -> &'a Transcript {
    let reusable = cache.take().filter(|transcript| {
        let cached = transcript.events();
        (cached.start..cached.end + LOOKBEHIND_EVENTS).contains(&events.start) && cached.len() < MAX_CACHED_EVENTS
    });
    let fresh = || Transcript::new(session, events.start.saturating_sub(LOOKBEHIND_EVENTS));
    let transcript = cache.insert(reusable.unwrap_or_else(fresh));
    transcript.read(events.end);
    transcript
}

/// Returns the priority of a beat's heading in the layout, where 0 is the highest, or `None` for a routine beat.
fn heading_priority(beat: &Beat) -> Option<u8> {
    match beat.claim {
        BeatClaim::Violated { .. } => Some(0),
        BeatClaim::Leads { .. } => Some(1),
        BeatClaim::Faults(_) | BeatClaim::Equivocates { .. } => Some(2),
        _ => None,
    }
}

/// Marks the global stabilisation time (GST), from which messages arrive on time, if the run has passed it.
fn mark_stabilisation(content: &mut Content, head: &World, now: u64) {
    if let Some(gst) = head.gst(now).filter(|gst| (1..=head.now()).contains(gst)) {
        let event = head.trace().events.partition_point(|event| event.at < gst) as u32;
        let node = NodeId(0);
        // Violations, new leaders and faults get their space first.
        let index = content.headings.partition_point(|heading| matches!(heading.title, Title::Name(_)));
        content.headings.insert(index, Heading { event, node, title: Title::Name(words::GST.to_owned()) });
        content.marks.push(Mark::new(event, node, MarkKind::Network, words::GST));
    }
}
