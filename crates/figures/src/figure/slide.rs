//! Sets sheets on slides of 16:9.
//!
//! ```text
//! title, and the sentence of a beat
//!             the drawing
//! key
//! numbered sentences, broken guarantee, notes
//! caption                              page
//! ```
//!
//! Fonts have their usual sizes in pixels, so the slide with the fewest pixels has the largest type. A slide grows until
//! all fits, but stops where its type is about to become [illegible](LEAST_TYPE). It then shortens the numbered sentences
//! and leaves out the last notes. If that is not enough, it grows further. The advice reports each of these steps.
//!
//! Slides that are set together have one size, and each part has the same place on all of them.

use super::document::{Document, Size};
use super::sheet::{self, Page, Sheet};
use super::{pixels, words};
use crate::drawing::{Drawing, Ink, Style};
use consensus_engine::simulation::World;
use consensus_stage::text::{self, BOLD, Font, SMALL, TITLE};

/// A slide is at most this many times as high as its smallest type. That is 13.5 pt on a slide of PowerPoint.
pub const LEAST_TYPE: i32 = 40;
/// The widths for which a figure on a slide is tried, mm. The first is the greatest one that is legible.
pub const WIDTHS_MM: [u64; 8] = [170, 190, 215, 240, 270, 305, 350, 400];
/// The greatest width of a drawing on a legible slide.
pub const WIDTH: i32 = 16 * LEGIBLE - 2 * MARGIN;
/// The width of a drawing on a slide with the largest type.
pub const LEAST_WIDTH: i32 = 16 * LEAST_UNIT - 2 * MARGIN;

/// A slide has 16 by 9 *units*. These are the least unit, the greatest legible one, and the least step between two, px.
const LEAST_UNIT: i32 = 40;
const LEGIBLE: i32 = SMALL.0 * LEAST_TYPE / 9;
const STEP: i32 = 2;
const MARGIN: i32 = 10;
/// The space above and below the drawing, and the height of the caption.
const GAP: i32 = 4;
const CAPTION: i32 = 12;
const LEAD: Font = Font(14, false);
/// The most lines in that font below the title of a [whole](Slide::whole) slide.
const LEAD_LINES: usize = 5;
/// The height of a row of the key, and half the height of its cells.
const KEY: (i32, i32) = (22, 9);
/// The lines of notes that are never left out. The first notes say what the drawing lacks.
const KEPT_LINES: usize = 2;
/// The height of a line of notes or of numbered sentences, and the space for a number.
const LINE: i32 = SMALL.0 + 4;
const NUMBER: i32 = 22;

/// A sheet with the words of its slide.
pub struct Slide {
    pub title: String,
    /// The paragraphs below the title.
    pub lead: Vec<String>,
    pub caption: String,
    /// Its place in a series, as in "3 / 12".
    pub page: String,
    sheet: Sheet,
    /// The name of the broken guarantee.
    broken: String,
    /// The sentences of the notes, the most important one first.
    notes: Vec<String>,
    /// Whether it shows all its words. A long lead then gets smaller type, and no note is left out.
    is_whole: bool,
    /// What the author can do if the type is too small.
    remedy: &'static str,
}

/// How much of its text a slide shows below the key.
#[derive(Clone, Copy)]
struct Amount {
    /// Whether each number has only its first sentence.
    brief: bool,
    notes: usize,
}

impl Slide {
    /// Returns the slide of a figure. With `names_rule`, it names the rule that a broken variant skips.
    pub fn of(mut sheet: Sheet, world: &World, title: &str, names_rule: bool) -> Slide {
        if let Some(numbered) = &sheet.numbered {
            sheet.drawing.shapes.truncate(numbered.first_shape);
            sheet.height = numbered.top;
        }
        let (broken, why) =
            sheet.broken.as_ref().map(|broken| words::broken(broken, sheet.has_too_many_liars)).unwrap_or_default();
        let rule = sheet.rule(world, names_rule);
        let paragraphs = sheet.notes.iter().chain([&why, &rule]);
        let notes = paragraphs.flat_map(|paragraph| sentences(paragraph)).map(str::to_owned).collect();
        let (title, caption) = (title.to_owned(), sheet.caption(world));
        let remedy = words::larger_type(sheet.width_mm.is_some());
        Slide { title, lead: Vec::new(), caption, page: String::new(), sheet, broken, notes, is_whole: false, remedy }
    }

    /// Returns a slide that leaves out none of its words. `remedy` is the advice if its type is too small.
    pub fn whole(sheet: Sheet, title: &str, lead: &[String], remedy: &'static str) -> Slide {
        let (title, lead, notes) = (title.to_owned(), lead.to_vec(), sheet.notes.clone());
        let [caption, page, broken] = Default::default();
        Slide { title, lead, caption, page, sheet, broken, notes, is_whole: true, remedy }
    }

    fn numbered(&self) -> &[String] {
        self.sheet.numbered.as_ref().map_or(&[], |numbered| &numbered.sentences)
    }

    fn all(&self) -> Amount {
        Amount { brief: false, notes: self.notes.len() }
    }

    fn least(&self, width: i32) -> Amount {
        if self.is_whole {
            return self.all();
        }
        let is_kept = |count: &usize| SMALL.wrap(&self.notes[..*count].join(" "), width).len() <= KEPT_LINES;
        Amount { brief: true, notes: (1..=self.notes.len()).take_while(is_kept).count() }
    }

    /// Returns the most text that fits into `width` and `height`.
    fn most(&self, width: i32, height: i32) -> Amount {
        let least = self.least(width);
        let with = |brief| (least.notes..=self.notes.len()).rev().map(move |notes| Amount { brief, notes });
        with(false).chain(with(true)).find(|amount| self.text(width, *amount).y <= height).unwrap_or(least)
    }

    fn head(&self, width: i32) -> Page {
        let mut page = Page::new(0, width);
        page.paragraph(&self.title, TITLE, Ink::Text);
        let lines: usize = self.lead.iter().map(|paragraph| LEAD.wrap(paragraph, width).len()).sum();
        for paragraph in &self.lead {
            page.paragraph(paragraph, if self.is_whole && lines > LEAD_LINES { SMALL } else { LEAD }, Ink::Text);
        }
        page
    }

    fn key(&self, width: i32) -> Page {
        let mut page = Page::new(0, width);
        page.key(&self.sheet.key, SMALL, KEY);
        page
    }

    fn text(&self, width: i32, amount: Amount) -> Page {
        let first = |whole| sentences(whole).next().filter(|_| amount.brief).unwrap_or(whole);
        let numbered: Vec<&str> = self.numbered().iter().map(String::as_str).map(first).collect();
        let ways = (1..=3).map(|columns| in_columns(&numbered, columns, width));
        let mut page = ways.min_by_key(|page| page.y).unwrap_or_else(|| Page::new(0, width));
        page.paragraph(&self.broken, BOLD, Ink::Alarm);
        page.paragraph(&self.notes[..amount.notes].join(" "), SMALL, Ink::Text);
        page
    }

    /// Returns all its words for screen readers, including those for which it has no room.
    fn description(&self) -> String {
        let above = [&self.title, &self.lead.join(" "), &self.caption, &self.sheet.description, &self.broken];
        let parts = above.into_iter().chain(&self.notes).map(|part| part.trim()).filter(|part| !part.is_empty());
        parts.map(sheet::said).collect::<String>().trim_end().to_owned()
    }
}

fn sentences(paragraph: &str) -> impl Iterator<Item = &str> {
    paragraph.split_inclusive(". ").map(str::trim).filter(|sentence| !sentence.is_empty())
}

/// Writes numbered sentences in this many columns.
fn in_columns(numbered: &[&str], columns: usize, width: i32) -> Page {
    let (mut page, column_width) = (Page::new(0, width), width / columns as i32);
    let (rows, mut y) = (numbered.len().div_ceil(columns), 0);
    for (index, sentence) in numbered.iter().enumerate() {
        y = if index % rows == 0 { 0 } else { y };
        let x = (index / rows) as i32 * column_width;
        pixels::circle(&mut page.drawing, (x + 8, y + 8), 8, Style::hollow(Ink::Text, 0.9));
        pixels::centred(&mut page.drawing, (x + 8, y + 8), &(index + 1).to_string(), SMALL, Ink::Text);
        for line in SMALL.wrap(sentence, column_width - NUMBER - GAP) {
            pixels::text(&mut page.drawing, (x + NUMBER, y + 8), &line, SMALL, Ink::Text);
            y += LINE;
        }
        y += 3;
        page.y = page.y.max(y);
    }
    page
}

/// The room that slides of one unit have, and the heights of the parts that they cannot shorten.
struct Frame {
    unit: i32,
    width: i32,
    head: i32,
    /// The width and the height of the drawing.
    drawing: (i32, i32),
    key: i32,
}

impl Frame {
    fn new(slides: &[Slide], unit: i32) -> Frame {
        let width = 16 * unit - 2 * MARGIN;
        let (head, key) = (greatest(slides, |it| it.head(width).y), greatest(slides, |it| it.key(width).y));
        Frame { unit, width, head, drawing: drawing_size(slides), key }
    }

    /// Returns the frame with the largest type that holds `slides`.
    fn of(slides: &[Slide]) -> Frame {
        let (width, height) = drawing_size(slides);
        let mut unit = LEAST_UNIT;
        loop {
            if width + 2 * MARGIN <= 16 * unit && height <= 9 * unit {
                let frame = Frame::new(slides, unit);
                let amount = |slide: &Slide| if unit < LEGIBLE { slide.all() } else { slide.least(frame.width) };
                if slides.iter().all(|slide| slide.text(frame.width, amount(slide)).y <= frame.room_for_text()) {
                    return frame;
                }
            }
            unit += STEP.max(unit / 32);
        }
    }

    fn room_for_text(&self) -> i32 {
        9 * self.unit - 2 * MARGIN - self.head - self.drawing.1 - 2 * GAP - self.key - CAPTION
    }

    /// Returns what `slides` lose in it, the worst first: the unit unless it is legible, and the number of cuts in their text.
    fn cost(&self, slides: &[Slide]) -> (i32, usize) {
        let cuts = |slide: &Slide| {
            let amount = slide.most(self.width, self.room_for_text());
            usize::from(amount.brief) + slide.notes.len() - amount.notes
        };
        (self.unit.max(LEGIBLE), slides.iter().map(cuts).sum())
    }

    /// Returns the finished slides, and the advice.
    fn set(&self, slides: Vec<Slide>) -> (Vec<Document>, Vec<String>) {
        let amounts: Vec<Amount> = slides.iter().map(|slide| slide.most(self.width, self.room_for_text())).collect();
        let advice = self.advice(&slides, &amounts);
        let texts: Vec<Page> =
            slides.iter().zip(amounts).map(|(slide, amount)| slide.text(self.width, amount)).collect();
        let spare = self.room_for_text() - texts.iter().map(|text| text.y).max().unwrap_or(0);
        (slides.into_iter().zip(texts).map(|(slide, text)| self.document(slide, text, spare)).collect(), advice)
    }

    /// Returns one slide. Its drawing stands in the middle of the height that is `spare`.
    fn document(&self, slide: Slide, text: Page, spare: i32) -> Document {
        let (width, height, description) = (16 * self.unit, 9 * self.unit, slide.description());
        let top = MARGIN + self.head + GAP + spare / 2;
        let key = MARGIN + self.head + self.drawing.1 + 2 * GAP + spare;
        let mut drawing = Drawing::default();
        pixels::rect(&mut drawing, (0, 0), (width, height), 0, Style::filled(Ink::Paper));
        let [head, entries] = [slide.head(self.width), slide.key(self.width)];
        drawing.append_group(head.drawing, pixels::point((MARGIN, MARGIN)));
        drawing.append_group(slide.sheet.drawing, pixels::point(((width - self.drawing.0) / 2, top)));
        drawing.append_group(entries.drawing, pixels::point((MARGIN, key)));
        drawing.append_group(text.drawing, pixels::point((MARGIN, key + self.key)));
        let (y, page) = (height - MARGIN - CAPTION / 2 + 2, SMALL.width(&slide.page));
        let caption = text::truncated(&slide.caption, SMALL.0.into(), false, (self.width - page - MARGIN).into());
        pixels::text(&mut drawing, (MARGIN, y), &caption, SMALL, Ink::Soft);
        pixels::text(&mut drawing, (width - MARGIN - page, y), &slide.page, SMALL, Ink::Soft);
        let title = sheet::name(&slide.title, &slide.caption);
        Document { drawing, width, height, size: Size::Slide, title, description }
    }

    fn advice(&self, slides: &[Slide], amounts: &[Amount]) -> Vec<String> {
        let mut advice = Vec::new();
        if self.unit > LEGIBLE
            && let Some(Slide { remedy, .. }) = slides.first()
        {
            advice.push(words::small_type((9 * self.unit + SMALL.0 - 1) / SMALL.0, LEAST_TYPE, remedy));
        }
        advice.extend(amounts.iter().any(|amount| amount.brief).then(|| words::SHORTENED.to_owned()));
        let cut = slides.iter().zip(amounts).zip(1..).filter(|((slide, amount), _)| amount.notes < slide.notes.len());
        let cut: Vec<_> = cut.map(|((slide, amount), number)| (number, &slide.notes[amount.notes..])).collect();
        advice.extend(match cut[..] {
            [] => None,
            [(_, notes)] if slides.len() == 1 => Some(words::without_notes(notes)),
            _ => Some(words::with_fewer_notes(cut.iter().map(|(number, _)| *number))),
        });
        advice
    }
}

fn greatest(slides: &[Slide], length: impl Fn(&Slide) -> i32) -> i32 {
    slides.iter().map(length).max().unwrap_or(0)
}

fn drawing_size(slides: &[Slide]) -> (i32, i32) {
    (greatest(slides, |slide| slide.sheet.width), greatest(slides, |slide| slide.sheet.height))
}

/// Sets the first of `drafts` that is legible with all its text, or else the one that comes closest. A draft is one way to
/// draw the slides, with the advice about it. Returns the finished slides, and all advice.
pub fn fit(drafts: impl Iterator<Item = (Vec<Slide>, Vec<String>)>) -> (Vec<Document>, Vec<String>) {
    let mut best: Option<(Frame, Vec<Slide>, Vec<String>)> = None;
    for (slides, advice) in drafts {
        let frame = Frame::of(&slides);
        let cost = frame.cost(&slides);
        match &best {
            // From here on, more width only makes the type smaller.
            Some((best, ..)) if frame.unit > best.unit && frame.drawing.0 > best.width => break,
            Some((best, its_slides, _)) if cost >= best.cost(its_slides) => {}
            _ => best = Some((frame, slides, advice)),
        }
        if cost == (LEGIBLE, 0) {
            break;
        }
    }
    let Some((frame, slides, mut advice)) = best else { return Default::default() };
    let (documents, more) = frame.set(slides);
    advice.retain(|sentence| sentence != words::TALL);
    advice.extend(more);
    (documents, advice)
}
