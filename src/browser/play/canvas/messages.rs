//! Paints the messages in flight on the *stage*, the picture of the nodes: their paths, icons and labels, on top of
//! the links.
//!
//! The geometry of each frame comes from a [`Flow`]. A [`Way`] is an emphasised path between two nodes.

use super::{Paint, Scene, Shared, Surface, icons, network};
use crate::browser::platform::dom;
use consensus_presentation::controls::menu::Target;
use consensus_presentation::player::pace::SLOW;
use consensus_protocols::protocol::NodeId;
use consensus_stage::inboxes::Inboxes;
use consensus_stage::layout::{ClientPath, End, Flow, LINE, Way, WayKind};
use consensus_stage::traffic::Traffic;
use consensus_stage::waves::{WaveLabels, WaveLines};
use consensus_views::geometry::Point;
use std::rc::Rc;
use yew::Callback;

/// The dash pattern of the line to a node that keeps its client waiting.
const HELD_UP_DASHES: &[f64] = &[2.0, 7.0];
/// The opacity of the ring around a node that the narration is about.
const RING_OPACITY: f64 = 0.22;
/// The width of that ring, as a fraction of the node's diameter.
const RING_WIDTH_RATIO: f64 = 0.14;
const MAX_RING_WIDTH: f64 = 9.0;
/// The font size divided by the line width of a `Way`. Lines grow with the font, which is larger on a projector.
const FONT_TO_LINE_RATIO: f64 = 7.5;
const MIN_LINE_WIDTH: f64 = 1.8;
const TEXT_HALO_WIDTH: f64 = 6.0;

// Sizes as multiples of the line width of a `Way`.
const THIN_PATH_WIDTH: f64 = 0.8;
const LOST_PATH_WIDTH: f64 = 0.4;
const CROSS_LINE_WIDTH: f64 = 1.4;
const CROSS_ARM_LENGTH: f64 = 2.6;
const ARROWHEAD_LENGTH: f64 = 5.5;

/// The data that the painter passes to the stage component, which renders it as DOM elements.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Report {
    pub inboxes: Inboxes,
    /// The captions for the groups of messages in flight.
    pub waves: WaveLabels,
    pub is_playing: bool,
    /// Whether the run plays so fast that an animation would outlast the step that it shows.
    pub is_fast: bool,
}

/// The painter of the messages in flight.
pub(crate) struct MessagePainter {
    surface: Surface,
    shared: Rc<Shared>,
    /// Called in each frame that updates the components, and on each repaint while paused.
    on_report: Callback<Report>,
    waves: WaveLines,
    /// The node last hovered over. It is kept while the pointer moves on to that node's messages.
    receiver: Option<NodeId>,
}

impl MessagePainter {
    pub(crate) fn new(surface: Surface, shared: Rc<Shared>, on_report: Callback<Report>) -> MessagePainter {
        MessagePainter { surface, shared, on_report, waves: WaveLines::default(), receiver: None }
    }
}

impl Paint for MessagePainter {
    fn paint(&mut self, scene: &Scene<'_>) {
        let mut narration = scene.narration;
        let pointer = *self.shared.pointer.borrow();
        self.receiver = pointer.at.and_then(|point| self.shared.gutter.borrow().node_at(point).or(self.receiver));
        narration.pointed = if let Some(Target::Message(id)) = pointer.selected { Some(id) } else { pointer.message };
        narration.receiver = self.receiver.or(narration.receiver);
        let mut traffic = Traffic::of(scene, narration);
        traffic.highlighted = self.shared.dragged_side().unwrap_or(traffic.highlighted);
        // A paused run is painted only when something has changed, such as the pointer.
        if scene.publishes || !narration.playing {
            self.on_report.emit(Report {
                inboxes: traffic.inboxes().clone(),
                waves: self.waves.update(scene, narration, &traffic, dom::now()),
                is_playing: narration.playing,
                is_fast: narration.playing && scene.speed > SLOW,
            });
        }
        let gutter = self.shared.gutter.borrow();
        let flow = Flow::of(&gutter, &traffic);
        if self.surface.clear() {
            self.paint_flow(scene, &flow, gutter.font);
        }
        self.shared.flow.replace(flow);
    }
}

impl MessagePainter {
    fn paint_flow(&self, scene: &Scene<'_>, flow: &Flow, font_size: f64) {
        let ctx = &self.surface.ctx;
        let palette = scene.palette;
        ctx.set_text_baseline("middle");
        ctx.set_line_cap("round");
        ctx.set_line_join("round");
        self.paint_highlights(scene, flow);
        let width = (font_size / FONT_TO_LINE_RATIO).max(MIN_LINE_WIDTH);
        self.paint_pointer(scene, flow, width);
        network::paint_links(&self.surface, palette, flow, width);
        icons::paint(&self.surface, palette, &flow.background);
        for way in &flow.ways {
            self.paint_way(scene, way, width);
        }
        for path in &flow.client_paths {
            self.paint_client_path(scene, path, width);
        }
        icons::paint(&self.surface, palette, &flow.marks);
        network::paint_timers(&self.surface, palette, &flow.timers, width);
        self.paint_labels(scene, flow, font_size);
    }

    /// Paints the partition that is being drawn, or else highlights the link that is selected or pointed at.
    fn paint_pointer(&self, scene: &Scene<'_>, flow: &Flow, width: f64) {
        let pointer = *self.shared.pointer.borrow();
        if let Some(wall) = self.shared.drag().filter(|_| self.shared.dragged_side().is_some()) {
            network::paint_wall(&self.surface, scene.palette, wall, width);
        } else if let Some(Target::Link(one, other)) = pointer.selected.or(pointer.hovered) {
            network::highlight_link(&self.surface, scene.palette, flow, [one, other], width);
        }
    }

    fn paint_highlights(&self, scene: &Scene<'_>, flow: &Flow) {
        let ctx = &self.surface.ctx;
        let palette = scene.palette;
        ctx.set_fill_style_str(&palette.soft);
        ctx.set_global_alpha(RING_OPACITY);
        for disc in &flow.highlighted {
            let ring_width = (RING_WIDTH_RATIO * disc.width).min(MAX_RING_WIDTH);
            self.surface.circle(disc.middle().x, disc.middle().y, disc.width / 2.0 + ring_width);
            ctx.fill();
        }
        ctx.set_global_alpha(1.0);
    }

    fn paint_labels(&self, scene: &Scene<'_>, flow: &Flow, font_size: f64) {
        if flow.labels.is_empty() {
            return;
        }
        self.surface.ctx.set_font(&format!("400 {font_size:.1}px {}", scene.palette.font));
        let line_height = LINE * font_size;
        for label in &flow.labels {
            let area = label.area;
            let icon = flow.marks[label.mark].area;
            // Align the text towards its icon, so that it stays close even if the font is narrower than expected.
            let (align, x) = if area.right() <= icon.x {
                ("right", area.right())
            } else if area.x >= icon.right() {
                ("left", area.x)
            } else {
                ("center", area.middle().x)
            };
            for (index, text) in label.lines.iter().enumerate() {
                self.paint_text(scene, text, align, Point { x, y: area.y + (index as f64 + 0.5) * line_height });
            }
        }
    }

    /// Paints a line of text with a halo in the background colour, so that no path runs through the characters.
    fn paint_text(&self, scene: &Scene<'_>, text: &str, align: &str, point: Point) {
        let ctx = &self.surface.ctx;
        ctx.set_text_align(align);
        ctx.set_line_width(TEXT_HALO_WIDTH);
        ctx.set_stroke_style_str(&scene.palette.paper);
        let _ = ctx.stroke_text(text, point.x, point.y);
        ctx.set_fill_style_str(&scene.palette.ink);
        let _ = ctx.fill_text(text, point.x, point.y);
    }

    fn paint_client_path(&self, scene: &Scene<'_>, path: &ClientPath, width: f64) {
        let ctx = &self.surface.ctx;
        let ClientPath { from, to, .. } = *path;
        let colour = scene.palette.client_line(Some(path.colour));
        ctx.set_stroke_style_str(colour);
        ctx.set_line_width(THIN_PATH_WIDTH * width);
        self.surface.dash(if path.is_held_up { HELD_UP_DASHES } else { &[] });
        self.stroke_line(from, to);
        self.surface.dash(&[]);
        let length = from.distance(to).max(1.0);
        let direction = Point { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
        ctx.begin_path();
        icons::arrowhead(&self.surface, to, direction, THIN_PATH_WIDTH * ARROWHEAD_LENGTH * width);
        ctx.set_fill_style_str(colour);
        ctx.fill();
    }

    fn paint_way(&self, scene: &Scene<'_>, way: &Way, width: f64) {
        let ctx = &self.surface.ctx;
        let palette = scene.palette;
        let Way { arc, kind, end, faded, .. } = *way;
        let colour = match kind {
            WayKind::Message(glyph, colour) => icons::colour(palette, glyph, colour),
            _ => &palette.way,
        };
        let tip = arc.at(way.reach());
        ctx.set_global_alpha(1.0 - faded);
        ctx.set_stroke_style_str(colour);
        // The line of a lost message must not hide the state of its lane.
        ctx.set_line_width(if matches!(end, End::Stop(_)) { LOST_PATH_WIDTH * width } else { width });
        self.stroke_line(arc.at(0.0), tip);
        match end {
            End::Stop(_) => {
                ctx.set_line_width(CROSS_LINE_WIDTH * width);
                icons::cross(&self.surface, tip, CROSS_ARM_LENGTH * width, &palette.no);
            }
            End::Arrowhead => {
                ctx.begin_path();
                icons::arrowhead(&self.surface, tip, arc.direction(1.0), ARROWHEAD_LENGTH * width);
                ctx.set_fill_style_str(colour);
                ctx.fill();
            }
            _ => {}
        }
        ctx.set_global_alpha(1.0);
    }

    fn stroke_line(&self, from: Point, to: Point) {
        self.surface.ctx.begin_path();
        self.surface.line(from, to);
        self.surface.ctx.stroke();
    }
}
