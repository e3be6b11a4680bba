//! What all figures have around their drawing: title, caption, key, notes, and a description for screen readers.

use super::svg::{ALARM, INK, NO_PEN, PAPER, SOFT, Svg, escaped};
use super::symbol::Symbol;
use super::text::{BODY, BOLD, Font, TITLE};
use super::words;
use crate::site;
use crate::stage::violation::BrokenGuarantee;
use consensus_engine::simulation::World;

const MARGIN: i32 = 14;
/// The least width of the texts.
const NARROWEST: i32 = 560;

/// A drawing with its words.
#[derive(Default)]
pub struct Sheet {
    pub svg: Svg,
    pub width: i32,
    pub height: i32,
    /// The moment or the stretch that it shows.
    pub when: String,
    /// The symbols in the drawing, and what they mean.
    pub key: Vec<(Symbol, String)>,
    /// The paragraphs below the key.
    pub notes: Vec<String>,
    pub broken: Option<BrokenGuarantee>,
    /// The drawing in words.
    pub description: String,
}

impl Sheet {
    /// Adds a symbol to the key, unless its meaning is there already.
    pub fn explain(&mut self, symbol: Symbol, meaning: &str) {
        if self.key.iter().all(|(_, known)| known != meaning) {
            self.key.push((symbol, meaning.to_owned()));
        }
    }

    /// Returns the SVG document.
    pub fn finish(self, world: &World, title: &str) -> String {
        let scenario = world.scenario();
        let caption = format!("{}, {}.", words::run(scenario), self.when);
        let mut page = Page { svg: Svg::default(), y: MARGIN, width: self.width.max(NARROWEST), said: String::new() };
        page.paragraph(title, TITLE, INK);
        page.paragraph(&caption, BODY, SOFT);
        if let Some(variant) = scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant) {
            page.paragraph(&format!("{}{}", site::LEFT_OUT, variant.rule), BODY, INK);
        }
        page.svg.0 += &format!("<g transform=\"translate({MARGIN} {})\">\n{}</g>\n", page.y + 6, self.svg.0);
        page.said += &self.description;
        page.y += self.height + 12;
        page.key(&self.key);
        if let Some(broken) = &self.broken {
            let (name, why) = words::broken(broken);
            page.paragraph(&name, BOLD, ALARM);
            page.paragraph(&why, BODY, INK);
        }
        for note in &self.notes {
            page.paragraph(note, BODY, INK);
        }
        let (width, height) = (page.width + 2 * MARGIN, page.y + MARGIN / 2);
        let mut paper = Svg::default();
        paper.rect((0, 0), (width, height), 0, PAPER, NO_PEN);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             role=\"img\" font-family=\"Helvetica, Arial, Liberation Sans, DejaVu Sans, sans-serif\">\n\
             <title>{}</title>\n<desc>{}</desc>\n{}{}</svg>\n",
            escaped(if title.is_empty() { &caption } else { title }),
            escaped(page.said.trim_end()),
            paper.0,
            page.svg.0
        )
    }
}

/// The document, filled from top to bottom.
struct Page {
    svg: Svg,
    y: i32,
    width: i32,
    /// All paragraphs so far.
    said: String,
}

impl Page {
    fn paragraph(&mut self, text: &str, font: Font, colour: &str) {
        if text.is_empty() {
            return;
        }
        for line in font.wrap(text, self.width) {
            self.svg.text((MARGIN, self.y + font.0 / 2 + 2), &line, font, colour);
            self.y += font.0 + 4;
        }
        self.y += 4;
        self.said += text;
        self.said += if text.ends_with(['.', '?', '!']) { " " } else { ". " };
    }

    fn key(&mut self, key: &[(Symbol, String)]) {
        let row = if key.iter().any(|(symbol, _)| matches!(symbol, Symbol::Cell(_))) { 38 } else { 24 };
        let mut x = 0;
        for (symbol, meaning) in key {
            let (own, width) = (symbol.width(), symbol.width() + 10 + BODY.width(meaning));
            if x > 0 && x + width > self.width {
                (x, self.y) = (0, self.y + row);
            }
            symbol.draw(&mut self.svg, (MARGIN + x, self.y + row / 2), own);
            self.svg.text((MARGIN + x + own + 10, self.y + row / 2), meaning, BODY, SOFT);
            x += width + 18;
        }
        if x > 0 {
            self.y += row + 6;
        }
    }
}
