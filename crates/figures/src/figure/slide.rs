//! Lays out figures on 16:9 slides. The input is a [`Sheet`]: a drawing with its legend and notes.
//!
//! ```text
//! title, and lead paragraphs
//!             the drawing
//! legend
//! numbered sentences, broken guarantee, notes
//! caption                              page
//! ```
//!
//! Font sizes are fixed in pixels and the slide is scaled to the screen, so fewer pixels mean larger text. A slide
//! grows until everything fits, but stops before its text becomes [illegible](MAX_HEIGHT_TO_FONT_RATIO). It then
//! shortens the numbered sentences and omits the last notes. If that is not enough, it grows further. Each of these
//! compromises is reported in the *advice*, a list of warnings for the author.
//!
//! The slides of a series share one size and one layout.

use super::document::{Document, Size};
use super::sheet::{self, Page, Sheet};
use super::{pixels, words};
use crate::drawing::{Drawing, Ink, Style};
use consensus_engine::simulation::World;
use consensus_stage::text::{self, BOLD, Font, SMALL, TITLE};

/// The maximum ratio of a slide's height to its smallest font size. It corresponds to 13.5 pt in PowerPoint.
pub const MAX_HEIGHT_TO_FONT_RATIO: i32 = 40;
/// The figure widths to try, mm. The first is the largest that is legible.
pub const WIDTHS_MM: [u64; 8] = [170, 190, 215, 240, 270, 305, 350, 400];
/// The maximum width of a drawing on a legible slide.
pub const WIDTH: i32 = 16 * MAX_LEGIBLE_UNIT - 2 * MARGIN;
/// The width of a drawing on a slide with the largest text.
pub const MIN_CONTENT_WIDTH: i32 = 16 * MIN_UNIT - 2 * MARGIN;

/// A slide measures 16 by 9 *units*. This is the smallest unit, px.
const MIN_UNIT: i32 = 40;
const MAX_LEGIBLE_UNIT: i32 = SMALL.0 * MAX_HEIGHT_TO_FONT_RATIO / 9;
const MIN_UNIT_STEP: i32 = 2;
const MARGIN: i32 = 10;
/// The space above and below the drawing.
const GAP: i32 = 4;
const CAPTION_HEIGHT: i32 = 12;
const LEAD_FONT: Font = Font(14, false);
/// On a [whole](Slide::whole) slide, a lead with more lines than this gets a smaller font.
const MAX_LEAD_LINES: usize = 5;
const LEGEND_ROW_HEIGHT: i32 = 22;
const LEGEND_HALF_CELL: i32 = 9;
/// This many lines of notes are always kept, because the first notes say what the drawing omits.
const MIN_NOTE_LINES: usize = 2;
const LINE_HEIGHT: i32 = SMALL.0 + 4;
/// The space for the circled number before a sentence.
const NUMBER_WIDTH: i32 = 22;
const NUMBER_RADIUS: i32 = 8;
const MAX_TEXT_COLUMNS: usize = 3;

/// The content of one slide.
pub struct Slide {
    pub title: String,
    /// The paragraphs below the title.
    pub lead: Vec<String>,
    pub caption: String,
    /// The page number, as in "3 / 12".
    pub page: String,
    sheet: Sheet,
    /// The name of the broken guarantee.
    broken: String,
    /// The sentences of the notes, the most important one first.
    notes: Vec<String>,
    /// Whether no note may be omitted. A long lead then gets a smaller font.
    keeps_all_text: bool,
    /// What the author can do if the text is too small.
    remedy: &'static str,
}

/// How much of its text a slide shows below the legend.
#[derive(Clone, Copy)]
struct TextAmount {
    /// Whether each numbered item is cut to its first sentence.
    brief: bool,
    /// The number of notes that are shown.
    notes: usize,
}

impl Slide {
    /// Returns the slide of a figure. With `names_rule`, it names the rule that a broken variant skips.
    pub fn of(mut sheet: Sheet, world: &World, title: &str, names_rule: bool) -> Slide {
        if let Some(numbered) = &sheet.numbered {
            sheet.drawing.shapes.truncate(numbered.first_shape);
            sheet.height = numbered.top;
        }
        let (broken, why) = sheet
            .broken
            .as_ref()
            .map(|broken| words::broken(broken, sheet.has_too_many_byzantine_nodes))
            .unwrap_or_default();
        let rule = sheet.rule(world, names_rule);
        let paragraphs = sheet.notes.iter().chain([&why, &rule]);
        let notes = paragraphs.flat_map(|paragraph| sentences(paragraph)).map(str::to_owned).collect();
        let title = title.to_owned();
        let caption = sheet.caption(world);
        let remedy = words::small_font_remedy(sheet.width_mm.is_some());
        Slide {
            title,
            lead: Vec::new(),
            caption,
            page: String::new(),
            sheet,
            broken,
            notes,
            keeps_all_text: false,
            remedy,
        }
    }

    /// Returns a slide that omits none of its text. `remedy` is the advice to give if the text gets too small.
    pub fn whole(sheet: Sheet, title: &str, lead: &[String], remedy: &'static str) -> Slide {
        let notes = sheet.notes.clone();
        Slide {
            title: title.to_owned(),
            lead: lead.to_vec(),
            caption: String::new(),
            page: String::new(),
            sheet,
            broken: String::new(),
            notes,
            keeps_all_text: true,
            remedy,
        }
    }

    fn numbered(&self) -> &[String] {
        self.sheet.numbered.as_ref().map_or(&[], |numbered| &numbered.sentences)
    }

    fn all_text(&self) -> TextAmount {
        TextAmount { brief: false, notes: self.notes.len() }
    }

    fn min_text(&self, width: i32) -> TextAmount {
        if self.keeps_all_text {
            return self.all_text();
        }
        let is_kept = |count: &usize| SMALL.wrap(&self.notes[..*count].join(" "), width).len() <= MIN_NOTE_LINES;
        TextAmount { brief: true, notes: (1..=self.notes.len()).take_while(is_kept).count() }
    }

    /// Returns the largest amount of text that fits into `width` and `height`, but at least the minimum.
    fn fitting_text(&self, width: i32, height: i32) -> TextAmount {
        let minimum = self.min_text(width);
        let amounts = |brief| (minimum.notes..=self.notes.len()).rev().map(move |notes| TextAmount { brief, notes });
        amounts(false).chain(amounts(true)).find(|amount| self.text(width, *amount).y <= height).unwrap_or(minimum)
    }

    fn header(&self, width: i32) -> Page {
        let mut page = Page::new(0, width);
        page.paragraph(&self.title, TITLE, Ink::Text);
        let lines: usize = self.lead.iter().map(|paragraph| LEAD_FONT.wrap(paragraph, width).len()).sum();
        let font = if self.keeps_all_text && lines > MAX_LEAD_LINES { SMALL } else { LEAD_FONT };
        for paragraph in &self.lead {
            page.paragraph(paragraph, font, Ink::Text);
        }
        page
    }

    fn legend(&self, width: i32) -> Page {
        let mut page = Page::new(0, width);
        page.key(&self.sheet.key, SMALL, (LEGEND_ROW_HEIGHT, LEGEND_HALF_CELL));
        page
    }

    /// Lays out the text below the legend, with the numbered sentences in as many columns as take the least height.
    fn text(&self, width: i32, amount: TextAmount) -> Page {
        let shorten = |item| if amount.brief { sentences(item).next().unwrap_or(item) } else { item };
        let numbered: Vec<&str> = self.numbered().iter().map(String::as_str).map(shorten).collect();
        let layouts = (1..=MAX_TEXT_COLUMNS).map(|columns| in_columns(&numbered, columns, width));
        let mut page = layouts.min_by_key(|page| page.y).unwrap_or_else(|| Page::new(0, width));
        page.paragraph(&self.broken, BOLD, Ink::Alarm);
        page.paragraph(&self.notes[..amount.notes].join(" "), SMALL, Ink::Text);
        page
    }

    /// Returns all text for screen readers, including what does not fit on the slide.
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
    let mut page = Page::new(0, width);
    let column_width = width / columns as i32;
    let rows = numbered.len().div_ceil(columns);
    let mut y = 0;
    for (index, sentence) in numbered.iter().enumerate() {
        if index % rows == 0 {
            y = 0;
        }
        let x = (index / rows) as i32 * column_width;
        let centre = (x + NUMBER_RADIUS, y + NUMBER_RADIUS);
        pixels::circle(&mut page.drawing, centre, NUMBER_RADIUS, Style::hollow(Ink::Text, 0.9));
        pixels::centred(&mut page.drawing, centre, &(index + 1).to_string(), SMALL, Ink::Text);
        for line in SMALL.wrap(sentence, column_width - NUMBER_WIDTH - GAP) {
            pixels::text(&mut page.drawing, (x + NUMBER_WIDTH, y + NUMBER_RADIUS), &line, SMALL, Ink::Text);
            y += LINE_HEIGHT;
        }
        y += 3;
        page.y = page.y.max(y);
    }
    page
}

/// A slide size, with the dimensions of the parts that cannot be shortened.
struct Frame {
    unit: i32,
    /// The width between the margins.
    width: i32,
    header_height: i32,
    drawing_width: i32,
    drawing_height: i32,
    legend_height: i32,
}

impl Frame {
    fn new(slides: &[Slide], unit: i32) -> Frame {
        let width = 16 * unit - 2 * MARGIN;
        let header_height = max_over(slides, |slide| slide.header(width).y);
        let legend_height = max_over(slides, |slide| slide.legend(width).y);
        let (drawing_width, drawing_height) = drawing_size(slides);
        Frame { unit, width, header_height, drawing_width, drawing_height, legend_height }
    }

    /// Returns the smallest frame that holds `slides`, which is the one with the largest text.
    fn of(slides: &[Slide]) -> Frame {
        let (width, height) = drawing_size(slides);
        let mut unit = MIN_UNIT;
        loop {
            if width + 2 * MARGIN <= 16 * unit && height <= 9 * unit {
                let frame = Frame::new(slides, unit);
                let amount = |slide: &Slide| {
                    if unit < MAX_LEGIBLE_UNIT { slide.all_text() } else { slide.min_text(frame.width) }
                };
                if slides.iter().all(|slide| slide.text(frame.width, amount(slide)).y <= frame.text_height()) {
                    return frame;
                }
            }
            unit += MIN_UNIT_STEP.max(unit / 32);
        }
    }

    /// Returns the height that remains for the text below the legend.
    fn text_height(&self) -> i32 {
        9 * self.unit
            - 2 * MARGIN
            - self.header_height
            - self.drawing_height
            - 2 * GAP
            - self.legend_height
            - CAPTION_HEIGHT
    }

    /// Returns a cost that compares frames first by legibility (all legible units are equal), and then by the number of
    /// cuts in the text.
    fn cost(&self, slides: &[Slide]) -> (i32, usize) {
        let cuts = |slide: &Slide| {
            let amount = slide.fitting_text(self.width, self.text_height());
            usize::from(amount.brief) + slide.notes.len() - amount.notes
        };
        (self.unit.max(MAX_LEGIBLE_UNIT), slides.iter().map(cuts).sum())
    }

    /// Returns the finished slides, and the advice.
    fn render(&self, slides: Vec<Slide>) -> (Vec<Document>, Vec<String>) {
        let amounts: Vec<TextAmount> =
            slides.iter().map(|slide| slide.fitting_text(self.width, self.text_height())).collect();
        let advice = self.advice(&slides, &amounts);
        let texts: Vec<Page> =
            slides.iter().zip(amounts).map(|(slide, amount)| slide.text(self.width, amount)).collect();
        let spare_height = self.text_height() - texts.iter().map(|text| text.y).max().unwrap_or(0);
        (slides.into_iter().zip(texts).map(|(slide, text)| self.document(slide, text, spare_height)).collect(), advice)
    }

    /// Renders one slide, dividing `spare_height` evenly above and below the drawing.
    fn document(&self, slide: Slide, text: Page, spare_height: i32) -> Document {
        let (width, height) = (16 * self.unit, 9 * self.unit);
        let description = slide.description();
        let top = MARGIN + self.header_height + GAP + spare_height / 2;
        let legend_top = MARGIN + self.header_height + self.drawing_height + 2 * GAP + spare_height;
        let mut drawing = Drawing::default();
        pixels::rect(&mut drawing, (0, 0), (width, height), 0, Style::filled(Ink::Paper));
        let header = slide.header(self.width);
        let legend = slide.legend(self.width);
        drawing.append_group(header.drawing, pixels::point((MARGIN, MARGIN)));
        drawing.append_group(slide.sheet.drawing, pixels::point(((width - self.drawing_width) / 2, top)));
        drawing.append_group(legend.drawing, pixels::point((MARGIN, legend_top)));
        drawing.append_group(text.drawing, pixels::point((MARGIN, legend_top + self.legend_height)));
        let y = height - MARGIN - CAPTION_HEIGHT / 2 + 2;
        let page_number_width = SMALL.width(&slide.page);
        let caption =
            text::truncated(&slide.caption, SMALL.0.into(), false, (self.width - page_number_width - MARGIN).into());
        pixels::text(&mut drawing, (MARGIN, y), &caption, SMALL, Ink::Soft);
        pixels::text(&mut drawing, (width - MARGIN - page_number_width, y), &slide.page, SMALL, Ink::Soft);
        let title = sheet::name(&slide.title, &slide.caption);
        Document { drawing, width, height, size: Size::Slide, title, description }
    }

    fn advice(&self, slides: &[Slide], amounts: &[TextAmount]) -> Vec<String> {
        let mut advice = Vec::new();
        if self.unit > MAX_LEGIBLE_UNIT
            && let Some(Slide { remedy, .. }) = slides.first()
        {
            advice.push(words::small_font_warning(
                (9 * self.unit + SMALL.0 - 1) / SMALL.0,
                MAX_HEIGHT_TO_FONT_RATIO,
                remedy,
            ));
        }
        if amounts.iter().any(|amount| amount.brief) {
            advice.push(words::SHORTENED.to_owned());
        }
        let mut omitted_notes: Vec<(usize, &[String])> = Vec::new();
        for (index, (slide, amount)) in slides.iter().zip(amounts).enumerate() {
            if amount.notes < slide.notes.len() {
                omitted_notes.push((index + 1, &slide.notes[amount.notes..]));
            }
        }
        advice.extend(match omitted_notes[..] {
            [] => None,
            [(_, notes)] if slides.len() == 1 => Some(words::omitted_notes_warning(notes)),
            _ => Some(words::shortened_slides_warning(omitted_notes.iter().map(|(number, _)| *number))),
        });
        advice
    }
}

fn max_over(slides: &[Slide], length: impl Fn(&Slide) -> i32) -> i32 {
    slides.iter().map(length).max().unwrap_or(0)
}

fn drawing_size(slides: &[Slide]) -> (i32, i32) {
    (max_over(slides, |slide| slide.sheet.width), max_over(slides, |slide| slide.sheet.height))
}

/// Renders the first of `drafts` that is legible with all its text, or else the one that comes closest. A draft is one
/// way to draw the slides, with the advice about it. Returns the finished slides, and all advice.
pub fn fit(drafts: impl Iterator<Item = (Vec<Slide>, Vec<String>)>) -> (Vec<Document>, Vec<String>) {
    let mut best: Option<(Frame, Vec<Slide>, Vec<String>)> = None;
    for (slides, advice) in drafts {
        let frame = Frame::of(&slides);
        let cost = frame.cost(&slides);
        match &best {
            // From here on, more width only makes the text smaller.
            Some((best, ..)) if frame.unit > best.unit && frame.drawing_width > best.width => break,
            Some((best, best_slides, _)) if cost >= best.cost(best_slides) => {}
            _ => best = Some((frame, slides, advice)),
        }
        if cost == (MAX_LEGIBLE_UNIT, 0) {
            break;
        }
    }
    let Some((frame, slides, mut advice)) = best else { return Default::default() };
    let (documents, layout_advice) = frame.render(slides);
    advice.retain(|sentence| sentence != words::TALLER_THAN_PAGE);
    advice.extend(layout_advice);
    (documents, advice)
}
