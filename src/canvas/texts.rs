//! The texts on the stage's canvas. None is painted over another one, over a text of the page, or across the canvas's edge.

use super::arcs::Rows;
use super::{Palette, Surface};
use crate::dom;
use consensus_engine::protocol::NodeId;
use consensus_presentation::geometry::Point;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// The texts of the page that can lie over the canvas.
const PAGE_TEXTS: &str = ".side > *, .said > *, .wall > span, .line-label > *, .wants, .dots, .headings > .role";
/// The width of a bold letter, as a part of the font's size.
pub const LETTER: f64 = 0.7;
/// The part of a node's diameter that a square inside it has.
const INSIDE: f64 = 0.72;

/// A rectangle, px.
#[derive(Clone, Copy)]
struct Area {
    middle: Point,
    width: f64,
    height: f64,
}

impl Area {
    fn meets(self, other: Area) -> bool {
        2.0 * (self.middle.x - other.middle.x).abs() < self.width + other.width
            && 2.0 * (self.middle.y - other.middle.y).abs() < self.height + other.height
    }

    fn is_on(self, surface: &Surface) -> bool {
        let (x, y) = (self.width / 2.0, self.height / 2.0);
        (x..=surface.width - x).contains(&self.middle.x) && (y..=surface.height - y).contains(&self.middle.y)
    }
}

/// What is written on a message: the name of a command, or a sign.
struct Inscription {
    text: String,
    area: Area,
    size: f64,
    colour: String,
    alpha: f64,
}

/// The texts of one frame.
#[derive(Default)]
pub struct Texts {
    /// The size of a label's font, px.
    pub size: f64,
    taken: RefCell<Vec<Area>>,
    /// They wait until all messages are painted, because a later message may cover them.
    inscriptions: RefCell<Vec<Inscription>>,
}

impl Texts {
    /// Begins a frame: reads the places of the nodes and of the page's texts.
    pub fn measure(&mut self, stage: &Element, rows: &Rows, nodes: usize) {
        self.size = stage.query_selector("canvas").ok().flatten().map_or(0.0, |canvas| dom::font_size(&canvas));
        let (taken, side) = (self.taken.get_mut(), rows.node * INSIDE);
        taken.clear();
        taken.extend(NodeId::all(nodes).map(|node| Area { middle: rows.at(node), width: side, height: side }));
        let (edge, Ok(texts)) = (stage.get_bounding_client_rect(), stage.query_selector_all(PAGE_TEXTS)) else {
            return;
        };
        for text in (0..texts.length()).filter_map(|i| texts.get(i)?.dyn_into::<Element>().ok()) {
            let place = text.get_bounding_client_rect();
            let (width, height) = (place.width(), place.height());
            let middle = Point { x: place.x() - edge.x() + width / 2.0, y: place.y() - edge.y() + height / 2.0 };
            taken.push(Area { middle, width, height });
        }
    }

    /// Notes that a message of this diameter is painted. It covers what is written on earlier ones.
    pub fn cover(&self, middle: Point, diameter: f64) {
        let cover = Area { middle, width: diameter, height: diameter };
        self.inscriptions.borrow_mut().retain(|inscription| !inscription.area.meets(cover));
    }

    /// Writes on the message that was painted last, once [`Texts::finish_messages`] is called.
    pub fn inscribe(&self, surface: &Surface, text: &str, middle: Point, size: f64, colour: &str) {
        let area = Area { middle, width: LETTER * size * text.chars().count() as f64, height: size };
        let (text, colour, alpha) = (text.to_owned(), colour.to_owned(), surface.ctx.global_alpha());
        self.inscriptions.borrow_mut().push(Inscription { text, area, size, colour, alpha });
    }

    /// Paints the inscriptions that nothing covers.
    pub fn finish_messages(&self, surface: &Surface, palette: &Palette) {
        let ctx = &surface.ctx;
        ctx.set_text_align("center");
        for Inscription { text, area, size, colour, alpha } in self.inscriptions.take() {
            if self.take(surface, area) {
                ctx.set_font(&format!("650 {size:.0}px {}", palette.font));
                ctx.set_fill_style_str(&colour);
                ctx.set_global_alpha(alpha);
                let _ = ctx.fill_text(&text, area.middle.x, area.middle.y + 1.0);
            }
        }
        ctx.set_global_alpha(1.0);
    }

    /// Selects the font of labels, and returns the width of one.
    pub fn width(&self, surface: &Surface, palette: &Palette, text: &str) -> f64 {
        surface.ctx.set_font(&format!("600 {:.1}px {}", self.size, palette.font));
        surface.ctx.measure_text(text).map_or(0.0, |measured| measured.width())
    }

    /// Paints a label around the first of `places` that is free, and returns that place.
    pub fn label(
        &self,
        surface: &Surface,
        palette: &Palette,
        text: &str,
        colour: &str,
        places: &[Point],
    ) -> Option<Point> {
        let (width, height) = (self.width(surface, palette, text) + 2.0, self.size + 2.0);
        let at = *places.iter().find(|middle| self.take(surface, Area { middle: **middle, width, height }))?;
        self.paint(surface, palette, text, colour, at);
        Some(at)
    }

    /// Paints a label around a point, whatever is there. [`Texts::width`] has selected its font.
    pub fn paint(&self, surface: &Surface, palette: &Palette, text: &str, colour: &str, at: Point) {
        let ctx = &surface.ctx;
        ctx.set_text_align("center");
        ctx.set_line_width(5.0);
        ctx.set_line_join("round");
        ctx.set_stroke_style_str(&palette.paper);
        let _ = ctx.stroke_text(text, at.x, at.y);
        ctx.set_fill_style_str(colour);
        let _ = ctx.fill_text(text, at.x, at.y);
    }

    /// Takes an area if it is free and on the canvas.
    fn take(&self, surface: &Surface, area: Area) -> bool {
        let mut taken = self.taken.borrow_mut();
        let free = area.is_on(surface) && !taken.iter().any(|other| other.meets(area));
        taken.extend(free.then_some(area));
        free
    }
}
