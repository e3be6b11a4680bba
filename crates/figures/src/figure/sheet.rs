//! What all figures have around their drawing: title, caption, key, notes, and a description for screen readers.

use super::document::{Document, Size};
use super::pixels;
use super::symbol::{HALF_CELL, Symbol};
use super::words;
use crate::drawing::{Drawing, Ink, Style};
use consensus_engine::simulation::World;
use consensus_stage::claims::LiarClaim;
use consensus_stage::labels;
use consensus_stage::state::origin::missing_rule;
use consensus_stage::state::violation::BrokenGuarantee;
use consensus_stage::text::{BODY, BOLD, Font, SMALL, TITLE};

const MARGIN: i32 = 14;
/// The least width of the texts.
const NARROWEST: i32 = 560;

/// The pixels in a width of 160 mm. At this scale, the smallest font has a little more than 7 pt.
const PER_160_MM: u64 = 700;
/// The margin of a figure for a page, which has margins of its own.
const PAGE_MARGIN: i32 = 2;

/// Returns the width of the drawing in a figure of `width_mm`.
pub fn width_of(width_mm: u64) -> i32 {
    (width_mm * PER_160_MM / 160) as i32 - 2 * PAGE_MARGIN
}

/// The numbered sentences with which a drawing ends. A slide sets them in its own way.
#[derive(Clone)]
pub struct Numbered {
    pub sentences: Vec<String>,
    /// The index of their first shape in the drawing, and the height at which they begin.
    pub first_shape: usize,
    pub top: i32,
}

/// A drawing with its words.
#[derive(Clone, Default)]
pub struct Sheet {
    pub drawing: Drawing,
    pub width: i32,
    pub height: i32,
    /// The width on paper, if the drawing is made for one; see [`width_of`].
    pub width_mm: Option<u64>,
    /// Whether it says nothing about the run but what is drawn.
    pub bare: bool,
    /// The moment or the range that it shows.
    pub when: String,
    /// The symbols in the drawing, and what they mean.
    pub key: Vec<(Symbol, String)>,
    pub numbered: Option<Numbered>,
    /// The paragraphs below the key.
    pub notes: Vec<String>,
    pub broken: Option<BrokenGuarantee>,
    pub has_too_many_liars: bool,
    /// The drawing in words.
    pub description: String,
}

impl Sheet {
    /// Says who lies, who hears which face, and whether the protocol tolerates that.
    pub fn name_liars(&mut self, world: &World) {
        let is_fact = |claim: &LiarClaim| !matches!(claim, LiarClaim::Replaced { .. } | LiarClaim::CannotFork { .. });
        let sentences: Vec<String> =
            LiarClaim::about(world).into_iter().filter(is_fact).map(|claim| claim.sentence()).collect();
        self.notes.extend((!sentences.is_empty()).then(|| sentences.join(" ")));
        self.has_too_many_liars = world.too_many_liars().is_some();
    }

    /// Adds a symbol to the key, unless its meaning is there already.
    pub fn explain(&mut self, symbol: Symbol, meaning: &str) {
        if self.key.iter().all(|(_, known)| known != meaning) {
            self.key.push((symbol, meaning.to_owned()));
        }
    }

    /// Returns the height of a drawing for a page, mm.
    pub fn height_mm(&self) -> f64 {
        f64::from(self.height) * 160.0 / PER_160_MM as f64
    }

    /// Returns the sentence that names the run and the moment; empty if the sheet is bare.
    pub fn caption(&self, world: &World) -> String {
        if self.bare { String::new() } else { format!("{}, {}.", words::run(world.scenario()), self.when) }
    }

    /// Returns the rule that a broken variant skips; empty unless it `is_named`, or if the sheet is bare.
    pub fn rule(&self, world: &World, is_named: bool) -> String {
        let rule = if self.bare || !is_named { None } else { missing_rule(world.scenario()) };
        rule.map(|rule| [labels::LEFT_OUT, rule].concat()).unwrap_or_default()
    }

    /// Returns the whole figure. With `names_rule`, it names the rule that a broken variant skips.
    pub fn finish(self, world: &World, title: &str, names_rule: bool) -> Document {
        let (caption, rule) = (self.caption(world), self.rule(world, names_rule));
        self.under(title, &caption, &[rule])
    }

    /// Returns the whole figure, with a title, a caption and the paragraphs of `lead` above the drawing.
    pub fn under(self, title: &str, caption: &str, lead: &[String]) -> Document {
        let (margin, width, [heading, body, bold]) = match self.width_mm {
            Some(_) => (PAGE_MARGIN, self.width, [Font(15, true), SMALL, Font(SMALL.0, true)]),
            None => (MARGIN, self.width.max(NARROWEST), [TITLE, BODY, BOLD]),
        };
        let mut page = Page::new(margin, width);
        page.paragraph(title, heading, Ink::Text);
        page.paragraph(caption, body, Ink::Soft);
        for paragraph in lead {
            page.paragraph(paragraph, body, Ink::Text);
        }
        page.drawing.append_group(self.drawing, pixels::point((margin, page.y + 6)));
        page.said += &self.description;
        page.y += self.height + 12;
        let has_cells = self.key.iter().any(|(symbol, _)| matches!(symbol, Symbol::Cell(_)));
        page.key(&self.key, BODY, (if has_cells { 38 } else { 24 }, HALF_CELL));
        if let Some(broken) = &self.broken {
            let (name, why) = words::broken(broken, self.has_too_many_liars);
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
        let (size, description) = (self.width_mm.map_or(Size::Pixels, Size::Paper), page.said.trim_end().to_owned());
        Document { drawing, width, height, size, title: name(title, caption), description }
    }
}

/// Returns the name of a figure for screen readers.
pub fn name(title: &str, caption: &str) -> String {
    [title, caption].into_iter().find(|text| !text.is_empty()).unwrap_or(words::BARE_TITLE).to_owned()
}

/// Returns a paragraph as a part of a description.
pub fn said(text: &str) -> String {
    [text, if text.ends_with(['.', '?', '!']) { " " } else { ". " }].concat()
}

/// The document, filled from top to bottom.
pub struct Page {
    pub drawing: Drawing,
    margin: i32,
    pub y: i32,
    width: i32,
    /// All paragraphs so far.
    said: String,
}

impl Page {
    pub fn new(margin: i32, width: i32) -> Page {
        Page { drawing: Drawing::default(), margin, y: margin, width, said: String::new() }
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
        self.said += &said(text);
    }

    /// Writes the key in rows of the height `row`. Its cells reach `half_cell` up and down.
    pub fn key(&mut self, key: &[(Symbol, String)], font: Font, (row, half_cell): (i32, i32)) {
        // The space between a symbol and its meaning, and before the next symbol.
        let (mut x, (within, between)) = (0, if font == SMALL { (5, 14) } else { (10, 18) });
        for (symbol, meaning) in key {
            let (own, width) = (symbol.width(), symbol.width() + within + font.width(meaning));
            if x > 0 && x + width > self.width {
                (x, self.y) = (0, self.y + row);
            }
            symbol.draw(&mut self.drawing, (self.margin + x, self.y + row / 2), own, half_cell);
            pixels::text(
                &mut self.drawing,
                (self.margin + x + own + within, self.y + row / 2),
                meaning,
                font,
                Ink::Soft,
            );
            x += width + between;
        }
        if x > 0 {
            self.y += row + 6;
        }
    }
}
