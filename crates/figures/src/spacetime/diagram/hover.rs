//! Finds the event under the pointer in the web page's space–time diagram, and draws its tooltip and the rings around
//! selected events. Lengths are in pixels.

use super::{FONT, Window};
use crate::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text, line_height};
use crate::spacetime::layout::Frame;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::describe;
use consensus_views::geometry::{Point, Rect, point};

/// The distance in pixels within which the pointer hovers over an event.
pub(super) const HOVER_RADIUS: f64 = 9.0;
const RING_RADIUS: f64 = 8.0;
const QUORUM_RING_WIDTH: f64 = 1.5;
const SELECTED_RING_WIDTH: f64 = 3.0;
const TOOLTIP_PADDING: f64 = 6.0;

/// Returns the event nearest to a point, if one is near enough.
pub(super) fn nearest_event(frame: &Frame<'_>, events: impl Iterator<Item = u32>, at: Point) -> Option<u32> {
    let row = frame.rows.iter().position(|row| (row - at.y).abs() < frame.row_spacing / 2.0)?;
    let node = NodeId(row as u8);
    let node_events = events.filter(|event| frame.trace.events[*event as usize].node == node);
    let distances = node_events.map(|event| ((frame.at(event, node).x - at.x).abs(), event));
    distances
        .filter(|(distance, _)| *distance <= HOVER_RADIUS)
        .min_by(|(a, _), (b, _)| a.total_cmp(b))
        .map(|(_, event)| event)
}

/// Draws rings around the selected event and its quorum, and the tooltip of the event under the pointer.
pub(super) fn highlight(
    drawing: &mut Drawing,
    session: &Session,
    window: &Window,
    frame: &Frame<'_>,
    hover: Option<u32>,
) {
    let point_of =
        |event: u32| Some(frame.at(event, frame.trace.events.get(event as usize)?.node)).filter(|at| frame.shows(at.x));
    let rings = window
        .quorum
        .iter()
        .map(|event| (*event, QUORUM_RING_WIDTH))
        .chain(window.selected.map(|event| (event, SELECTED_RING_WIDTH)));
    if window.round.is_none() {
        for (at, width) in rings.filter_map(|(event, width)| Some((point_of(event)?, width))) {
            drawing.add(Form::Circle(at, RING_RADIUS), Style::stroked(Stroke::solid(Ink::Text, width)));
        }
    }
    if let Some((event, at)) = hover.and_then(|event| Some((event, point_of(event)?))) {
        draw_tooltip(drawing, session, window, event, at);
    }
}

/// Draws a dot at an event, and a tooltip that describes it.
pub(super) fn draw_tooltip(drawing: &mut Drawing, session: &Session, window: &Window, event: u32, at: Point) {
    drawing.add(Form::Circle(at, 4.0), Style::filled(Ink::Text));
    let text = describe(session.head(), &session.head().trace().events[event as usize]);
    let (canvas_width, _) = window.size;
    let lines = FONT.wrap(&text, canvas_width as i32 - 20);
    let width = f64::from(lines.iter().map(|line| FONT.width(line)).max().unwrap_or(0)) + 2.0 * TOOLTIP_PADDING;
    let height = line_height(FONT) * lines.len() as f64 + 2.0 * TOOLTIP_PADDING;

    // Put the tooltip above and to the right of the event, but keep it on the canvas.
    let middle = point((at.x + 10.0 + width / 2.0).min(canvas_width - 1.0 - width / 2.0), at.y - 8.0 - height / 2.0);
    let card = Rect::around(middle, width, height);
    drawing.add(Form::Box(card, 6.0), Style::hollow(Ink::Text, 1.0));
    for (line, text) in lines.iter().enumerate() {
        let y = card.y + TOOLTIP_PADDING + line_height(FONT) * (line as f64 + 0.5);
        drawing.write(Text::new(text, point(middle.x, y), Align::Middle, FONT), Ink::Text);
    }
}
