//! Draws the web page's space–time diagram with one column per round of messages, such as a broadcast or the replies to
//! it. It shows the latest rounds, and caches their layout (a [`Plan`]) between animation frames.

use super::hover::{HOVER_RADIUS, draw_tooltip};
use super::{FONT, SpacetimeDiagram, Window, transcript_covering};
use crate::drawing::{Align, Drawing, Ink, Text, line_height};
use crate::spacetime::columns::{Exchange, Frame, Plan, Source, recent};
use crate::spacetime::content::Span;
use crate::spacetime::{markers, words};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::{Rect, point};
use consensus_views::text::{Font, SMALL};

/// The number of events before the present whose messages can be shown.
const RECENT_EVENTS: u32 = 1500;
/// The canvas width below which a smaller font is used, in pixels like the following lengths.
const NARROW_WIDTH: f64 = 500.0;
/// The distance of the clients' line above the top node's line.
const CLIENT_ROW_OFFSET: f64 = 42.0;
/// The space above the top line and below the bottom line.
const VERTICAL_MARGIN: f64 = 22.0;
/// The distance from an event within which the pointer shows its tooltip, px.
const EVENT_HOVER_RADIUS: f64 = 1.5 * HOVER_RADIUS;
/// The space that a label of two lines must leave between adjacent rows, px.
const TWO_LINE_CLEARANCE: f64 = 10.0;
/// The space above the legend, and on each side of it, px.
const LEGEND_GAP: f64 = 10.0;
const LEGEND_MARGIN: f64 = 2.0;

/// What the plan depends on, besides the run.
#[derive(PartialEq)]
struct CacheKey {
    /// The number of events played so far.
    present: u32,
    /// The ids of the messages that are currently being narrated.
    narrated: Vec<u32>,
    selected: Option<u32>,
    perspective: Option<NodeId>,
    font: Font,
    allow_two_lines: bool,
}

/// The layout of the latest rounds, which is valid while its key stays the same.
pub(crate) struct CachedPlan {
    key: CacheKey,
    plan: Plan,
    spans: Vec<Span>,
}

impl SpacetimeDiagram {
    /// Returns the diagram, and the event under the pointer.
    pub(super) fn draw_rounds(&mut self, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        self.reset_if_run_changed(session);
        let (canvas_width, _) = window.size;
        let font = if canvas_width < NARROW_WIDTH { SMALL } else { FONT };
        let key = cache_key(session, window, font);
        let reusable = self.cached_plan.take().filter(|cached| cached.key == key);
        let cached = reusable.unwrap_or_else(|| self.build_plan(session, window, key));
        let CachedPlan { plan, spans, key } = &*self.cached_plan.insert(cached);

        // Show as many columns as fit, ending at the one to which the user has scrolled.
        let width = canvas_width - 1.0;
        let columns_on_first_page = (1..=plan.columns()).take_while(|end| plan.width(0..*end) <= width).count().max(1);
        self.max_scroll_back = plan.columns().saturating_sub(columns_on_first_page);
        let end = plan.columns() - window.back.min(self.max_scroll_back);
        let start = (0..end).find(|start| plan.width(*start..end) <= width).unwrap_or(end.saturating_sub(1));

        // Draw them, with a line for the clients above the nodes and the headings above that.
        let (top_y, bottom_y) = window.row_bounds();
        let client_y = plan.exchange.has_clients().then_some(top_y - CLIENT_ROW_OFFSET);
        let rows: Vec<f64> = window.rows.iter().copied().chain(client_y).collect();
        let heading_height = (line_height(font) + 1.0) * plan.heading_lines(0..plan.columns()) as f64;
        let headings_bottom = client_y.map_or(top_y - VERTICAL_MARGIN, |y| y - VERTICAL_MARGIN / 2.0);
        let top = (headings_bottom - heading_height).max(0.0);
        let area = Rect::from_edges(0.5, top, canvas_width - 0.5, bottom_y + VERTICAL_MARGIN);
        let frame = Frame { area, rows: &rows, spans, align: Align::Right, narrated: &key.narrated };
        let mut strip = plan.draw(start..end, &frame);
        if let Some(y) = client_y {
            let at = point(area.right(), y + 3.0 + line_height(font) / 2.0);
            strip.drawing.write(Text::new(words::CLIENT, at, Align::Right, font), Ink::Soft);
        }

        let legend_corner = point(LEGEND_MARGIN, area.bottom() + LEGEND_GAP);
        if plan.columns() == 0 {
            strip.drawing.write(Text::new(words::NO_ROUNDS, legend_corner, Align::Left, font), Ink::Soft);
        }
        let (legend, _) = markers::legend(
            &strip.markers,
            session.scenario().protocol,
            legend_corner,
            width - 2.0 * LEGEND_MARGIN,
            font,
        );
        strip.drawing.append(legend);

        let Some(pointer) = window.pointer else { return (strip.drawing, None) };
        let nearby = strip.events.iter().filter(|(_, at)| at.distance(pointer) <= EVENT_HOVER_RADIUS);
        let nearest = nearby.min_by(|(_, one), (_, other)| one.distance(pointer).total_cmp(&other.distance(pointer)));
        let Some((event, at)) = nearest else { return (strip.drawing, None) };
        draw_tooltip(&mut strip.drawing, session, window, *event, *at);
        (strip.drawing, Some(*event))
    }

    /// Chooses the recent messages to show, and assigns them to columns.
    ///
    /// From one node's perspective, everything outside its causal past is removed. For a selected event, messages
    /// outside its causal past are only faded. `self.cone` holds that past in both cases.
    fn build_plan(&mut self, session: &Session, window: &Window, key: CacheKey) -> CachedPlan {
        let head = session.head();
        let events = key.present.saturating_sub(RECENT_EVENTS)..key.present;
        self.milestones.read(head);
        self.update_cone(session, window);
        let transcript = transcript_covering(&mut self.transcript, session, &events);
        let mut source = Source::of(head, transcript, &self.milestones, events.clone());
        let is_in_causal_past =
            |event: u32| self.cone.as_ref().is_some_and(|cone| cone.past(event) || cone.event() == event);
        if window.perspective.is_some() {
            source.keep(is_in_causal_past);
        }

        let chosen = recent(&source, &key.narrated);
        let send_events =
            chosen.iter().filter_map(|id| head.trace().messages.get(*id as usize)).map(|record| record.sent);
        let first = send_events.min().unwrap_or(events.start);
        let mut exchange = Exchange::of(&source, &chosen, first..events.end, |_| true);
        if window.selected.is_some() && window.perspective.is_none() {
            exchange.fade_all_except(|id| {
                head.trace().messages.get(id as usize).is_some_and(|record| is_in_causal_past(record.ended))
            });
        }
        // A node cannot see that another one has crashed.
        let spans = if window.perspective.is_some() {
            Vec::new()
        } else {
            self.milestones.spans(head, exchange.events.clone(), head.now())
        };
        CachedPlan { plan: Plan::of(exchange, key.font, key.allow_two_lines), spans, key }
    }
}

/// Collects the inputs on which the layout of the rounds depends.
fn cache_key(session: &Session, window: &Window, font: Font) -> CacheKey {
    let narrated = match &window.beat {
        Some(beat) if !beat.folded => beat.messages.iter().map(|message| message.id).collect(),
        _ => Vec::new(),
    };
    CacheKey {
        present: session.world().events(),
        narrated,
        selected: window.selected,
        perspective: window.perspective,
        font,
        allow_two_lines: window.row_spacing() > 2.0 * line_height(font) + TWO_LINE_CLEARANCE,
    }
}
