//! Surrounds a figure's drawing with its title, caption, legend (`key`) and notes, and builds its description for
//! screen readers.

use super::document::{Document, Size};
use super::symbol::{HALF_CELL, Symbol};
use super::{pixels, words};
use crate::drawing::{Drawing, Ink, Style};
use consensus_simulation::account::{Fault, Rule, Sentence};
use consensus_simulation::simulation::World;
use consensus_views::labels;
use consensus_views::state::origin::missing_rule;
use consensus_views::state::violation::BrokenGuarantee;
use consensus_views::text::{BODY, BOLD, Font, SMALL, TITLE};

const MARGIN: i32 = 14;
const MIN_TEXT_WIDTH: i32 = 560;
const LEGEND_ROW_HEIGHT: i32 = 24;
const LEGEND_ROW_HEIGHT_WITH_CELLS: i32 = 38;

/// The print scale. It makes the smallest font slightly larger than 7 pt.
const PIXELS_PER_160_MM: u64 = 700;
/// The margin of a figure for print. It is small because the page has margins of its own.
const PAGE_MARGIN: i32 = 2;

/// Returns the width in pixels that is available to the drawing in a figure of `width_mm`.
pub fn width_of(width_mm: u64) -> i32 {
    (width_mm * PIXELS_PER_160_MM / 160) as i32 - 2 * PAGE_MARGIN
}

/// The numbered sentences at the bottom of a drawing. A slide removes them from the drawing and lays them out again.
#[derive(Clone)]
pub struct Numbered {
    pub sentences: Vec<String>,
    /// The index of their first shape in the drawing.
    pub first_shape: usize,
    /// The y coordinate at which they begin.
    pub top: i32,
}

/// A drawing, and the text that is yet to be laid out around it.
#[derive(Clone, Default)]
pub struct Sheet {
    pub drawing: Drawing,
    pub width: i32,
    pub height: i32,
    /// The width on paper, if the drawing is made for one; see [`width_of`].
    pub width_mm: Option<u64>,
    /// Whether to omit the text that identifies the run, for example in an exam.
    pub bare: bool,
    /// The moment or the range that it shows.
    pub when: String,
    /// The legend: the symbols in the drawing, and what they mean.
    pub key: Vec<(Symbol, String)>,
    pub numbered: Option<Numbered>,
    /// The paragraphs below the legend.
    pub notes: Vec<String>,
    /// The violated property, if any.
    pub broken: Option<BrokenGuarantee>,
    /// Whether more nodes are Byzantine than the protocol tolerates.
    pub has_too_many_byzantine_nodes: bool,
    /// The drawing's content as text, for screen readers.
    pub description: String,
}

impl Sheet {
    /// Adds a note that says which nodes are Byzantine, which nodes hear which of their two versions, and whether the
    /// protocol tolerates that.
    pub(crate) fn add_byzantine_note(&mut self, world: &World) {
        let nodes = world.byzantine_nodes();
        if !nodes.is_empty() {
            let protocol = world.scenario().protocol;
            let limit = Rule::too_many_byzantine(world).map(|rule| Sentence::Rule(rule).text(protocol));
            let fault = Sentence::Fault(Fault::Byzantine(nodes)).text(protocol);
            let sentences =
                [fault, super::words::audiences(world.byzantine_config().audiences)].into_iter().chain(limit);
            self.notes.push(Vec::from_iter(sentences).join(" "));
        }
        self.has_too_many_byzantine_nodes = world.too_many_byzantine().is_some();
    }

    /// Adds a symbol to the legend, unless its meaning is there already.
    pub fn explain(&mut self, symbol: Symbol, meaning: &str) {
        if self.key.iter().all(|(_, known)| known != meaning) {
            self.key.push((symbol, meaning.to_owned()));
        }
    }

    /// Returns the height of a drawing for a page, mm.
    pub(crate) fn height_mm(&self) -> f64 {
        f64::from(self.height) * 160.0 / PIXELS_PER_160_MM as f64
    }

    /// Returns the sentence that names the run and the moment; empty if the sheet is bare.
    pub(crate) fn caption(&self, world: &World) -> String {
        if self.bare { String::new() } else { format!("{}, {}.", words::run(world.scenario()), self.when) }
    }

    /// Returns a note on the rule that a deliberately broken protocol variant skips. It is empty if the sheet is bare
    /// or `names_rule` is false.
    pub fn rule(&self, world: &World, names_rule: bool) -> String {
        let rule = if self.bare || !names_rule { None } else { missing_rule(world.scenario()) };
        rule.map(|rule| [labels::LEFT_OUT, rule].concat()).unwrap_or_default()
    }

    /// Returns the whole figure. With `names_rule`, it names the rule that a broken variant skips.
    pub fn finish(self, world: &World, title: &str, names_rule: bool) -> Document {
        let caption = self.caption(world);
        let rule = self.rule(world, names_rule);
        self.under(title, &caption, &[rule])
    }

    /// Returns the whole figure, with a title, a caption and the paragraphs of `lead` above the drawing.
    pub fn under(self, title: &str, caption: &str, lead: &[String]) -> Document {
        let (margin, width, [heading, body, bold]) = match self.width_mm {
            Some(_) => (PAGE_MARGIN, self.width, [Font(15, true), SMALL, Font(SMALL.0, true)]),
            None => (MARGIN, self.width.max(MIN_TEXT_WIDTH), [TITLE, BODY, BOLD]),
        };
        let mut page = Page::new(margin, width);
        page.paragraph(title, heading, Ink::Text);
        page.paragraph(caption, body, Ink::Soft);
        for paragraph in lead {
            page.paragraph(paragraph, body, Ink::Text);
        }
        page.drawing.append_group(self.drawing, pixels::point((margin, page.y + 6)));
        page.description += &self.description;
        page.y += self.height + 12;
        let has_cells = self.key.iter().any(|(symbol, _)| matches!(symbol, Symbol::Cell(_)));
        let row_height = if has_cells { LEGEND_ROW_HEIGHT_WITH_CELLS } else { LEGEND_ROW_HEIGHT };
        page.key(&self.key, BODY, (row_height, HALF_CELL));
        if let Some(broken) = &self.broken {
            let (name, why) = words::broken(broken, self.has_too_many_byzantine_nodes);
            page.paragraph(&name, bold, Ink::Alarm);
            page.paragraph(&why, body, Ink::Text);
        }
        for note in &self.notes {
            page.paragraph(note, body, Ink::Text);
        }
        let (width, height) = (page.width + 2 * margin, page.y + margin / 2);
        let mut drawing = Drawing::default();
        pixels::rect(&mut drawing, (0, 0), (width, height), 0, Style::filled(Ink::Paper));
        drawing.append(page.drawing);
        let size = self.width_mm.map_or(Size::Pixels, Size::Paper);
        let description = page.description.trim_end().to_owned();
        Document { drawing, width, height, size, title: name(title, caption), description }
    }
}

/// Returns the name of a figure for screen readers.
pub fn name(title: &str, caption: &str) -> String {
    [title, caption].into_iter().find(|text| !text.is_empty()).unwrap_or(words::BARE_TITLE).to_owned()
}

/// Returns `text` with closing punctuation and a space, ready to be appended to a description.
pub fn as_sentence(text: &str) -> String {
    [text, if text.ends_with(['.', '?', '!']) { " " } else { ". " }].concat()
}

/// An area that is filled with text from top to bottom.
pub struct Page {
    pub drawing: Drawing,
    margin: i32,
    /// The top of the free space.
    pub y: i32,
    width: i32,
    /// The text so far, for screen readers.
    description: String,
}

impl Page {
    pub fn new(margin: i32, width: i32) -> Page {
        Page { drawing: Drawing::default(), margin, y: margin, width, description: String::new() }
    }

    pub fn paragraph(&mut self, text: &str, font: Font, ink: Ink) {
        if text.is_empty() {
            return;
        }
        for line in font.wrap(text, self.width) {
            pixels::text(&mut self.drawing, (self.margin, self.y + font.0 / 2 + 2), &line, font, ink);
            self.y += font.0 + 4;
        }
        self.y += 4;
        self.description += &as_sentence(text);
    }

    /// Draws the legend, wrapping it into rows. `half_cell` is half the height of a sample cell.
    pub fn key(&mut self, key: &[(Symbol, String)], font: Font, (row_height, half_cell): (i32, i32)) {
        let (label_gap, entry_gap) = if font == SMALL { (5, 14) } else { (10, 18) };
        let mut x = 0;
        for (symbol, meaning) in key {
            let symbol_width = symbol.width();
            let width = symbol_width + label_gap + font.width(meaning);
            if x > 0 && x + width > self.width {
                x = 0;
                self.y += row_height;
            }
            symbol.draw(&mut self.drawing, (self.margin + x, self.y + row_height / 2), symbol_width, half_cell);
            pixels::text(
                &mut self.drawing,
                (self.margin + x + symbol_width + label_gap, self.y + row_height / 2),
                meaning,
                font,
                Ink::Soft,
            );
            x += width + entry_gap;
        }
        if x > 0 {
            self.y += row_height + 6;
        }
    }
}
