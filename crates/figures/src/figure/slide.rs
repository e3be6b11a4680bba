//! Lays out figures on 16:9 slides. The input is a [`Sheet`]: a drawing with its legend and notes.
//!
//! ```text
//! title, and introductory paragraphs (the lead)
//!             the drawing
//! legend
//! numbered sentences, violated property, notes
//! caption                              page
//! ```
//!
//! Font sizes are fixed in pixels and the slide is scaled to the screen, so fewer pixels mean larger text. A slide
//! grows until everything fits, but stops before its text becomes illegible. It then
//! shortens the numbered sentences and omits the last notes. If that is not enough, it grows further. Each of these
//! compromises is reported in the *advice*, a list of warnings for the author.
//!
//! The slides of a series share one size and one layout.

use super::document::{Document, Size};
use super::sheet::{self, Page, Sheet};
use super::{pixels, words};
use crate::drawing::{Drawing, Ink, Style};
use consensus_simulation::simulation::World;
use consensus_views::text::{self, BOLD, Font, SMALL, TITLE};

/// The maximum ratio of a slide's height to its smallest font size. It corresponds to 13.5 pt in PowerPoint.
const MAX_HEIGHT_TO_FONT_RATIO: i32 = 40;
/// The figure widths to try, mm. The first is the largest that is legible.
pub const WIDTHS_MM: [u64; 8] = [170, 190, 215, 240, 270, 305, 350, 400];
/// The maximum width of a drawing on a legible slide.
pub(crate) const WIDTH: i32 = UNITS_WIDE * MAX_LEGIBLE_UNIT - 2 * MARGIN;
/// The width of a drawing on a slide with the largest text.
pub const MIN_CONTENT_WIDTH: i32 = UNITS_WIDE * MIN_UNIT - 2 * MARGIN;

// A slide measures 16 by 9 *units*, so the length of one unit in pixels determines its size.
const UNITS_WIDE: i32 = 16;
const UNITS_HIGH: i32 = 9;
const SMALLEST_FONT_SIZE: i32 = SMALL.0;
const MIN_UNIT: i32 = 40;
const MAX_LEGIBLE_UNIT: i32 = SMALLEST_FONT_SIZE * MAX_HEIGHT_TO_FONT_RATIO / UNITS_HIGH;
/// The search for a size grows the unit by 1/32 (about 3%) at a time, but at least by [`MIN_UNIT_STEP`].
const UNIT_STEP_DIVISOR: i32 = 32;
const MIN_UNIT_STEP: i32 = 2;
const MARGIN: i32 = 10;
/// The space above and below the drawing.
const GAP: i32 = 4;
const CAPTION_HEIGHT: i32 = 12;
/// The distance from the bottom of the slide to the middle of the caption.
const CAPTION_OFFSET: i32 = MARGIN + CAPTION_HEIGHT / 2 - 2;
const LEAD_FONT: Font = Font(14, false);
/// On a slide that keeps all its text, a lead with more lines than this gets a smaller font.
const MAX_LEAD_LINES: usize = 5;
const LEGEND_ROW_HEIGHT: i32 = 22;
const LEGEND_HALF_CELL: i32 = 9;
/// This many lines of notes are always kept, because the first notes say what the drawing omits.
const MIN_NOTE_LINES: usize = 2;
const LINE_HEIGHT: i32 = SMALLEST_FONT_SIZE + 4;
/// The space for the circled number before a sentence.
const NUMBER_WIDTH: i32 = 22;
const NUMBER_RADIUS: i32 = 8;
const NUMBER_STROKE_WIDTH: f64 = 0.9;
const SENTENCE_GAP: i32 = 3;
const MAX_TEXT_COLUMNS: usize = 3;

/// The content of one slide.
pub struct Slide {
    pub(crate) title: String,
    /// The paragraphs below the title.
    pub(crate) lead: Vec<String>,
    pub(crate) caption: String,
    /// The page number, as in "3 / 12".
    pub(crate) page: String,
    sheet: Sheet,
    /// Empty if no property is violated.
    violation_heading: String,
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
    first_sentences_only: bool,
    note_count: usize,
}

impl Slide {
    /// Returns the slide of a figure. With `names_rule`, it names the protocol rule that a deliberately broken
    /// variant of the protocol skips.
    pub fn of(mut sheet: Sheet, world: &World, title: &str, names_rule: bool) -> Slide {
        // Cut the numbered sentences off the drawing, because the slide lays them out again.
        if let Some(numbered) = &sheet.numbered {
            sheet.drawing.shapes.truncate(numbered.first_shape);
            sheet.height = numbered.top;
        }

        let (violation_heading, violation_reason) = match &sheet.broken {
            Some(violation) => words::broken(violation, sheet.has_too_many_byzantine_nodes),
            None => (String::new(), String::new()),
        };
        let rule = sheet.rule(world, names_rule);
        let paragraphs = sheet.notes.iter().chain([&violation_reason, &rule]);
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
            violation_heading,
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
            violation_heading: String::new(),
            notes,
            keeps_all_text: true,
            remedy,
        }
    }

    fn numbered_sentences(&self) -> &[String] {
        self.sheet.numbered.as_ref().map_or(&[], |numbered| &numbered.sentences)
    }

    fn all_text(&self) -> TextAmount {
        TextAmount { first_sentences_only: false, note_count: self.notes.len() }
    }

    fn min_text(&self, width: i32) -> TextAmount {
        if self.keeps_all_text {
            return self.all_text();
        }
        let line_count = |note_count: usize| SMALL.wrap(&self.notes[..note_count].join(" "), width).len();
        let note_count = (1..=self.notes.len()).take_while(|count| line_count(*count) <= MIN_NOTE_LINES).count();
        TextAmount { first_sentences_only: true, note_count }
    }

    /// Returns the largest amount of text that fits into `width` and `height`, but at least the minimum.
    fn fitting_text(&self, width: i32, height: i32) -> TextAmount {
        let minimum = self.min_text(width);
        // Prefer omitting notes to shortening the numbered sentences.
        for first_sentences_only in [false, true] {
            for note_count in (minimum.note_count..=self.notes.len()).rev() {
                let amount = TextAmount { first_sentences_only, note_count };
                if self.footer(width, amount).y <= height {
                    return amount;
                }
            }
        }
        minimum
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

    /// Lays out the text below the legend. The numbered sentences use the column count that needs the least height.
    fn footer(&self, width: i32, amount: TextAmount) -> Page {
        let shorten = |item| if amount.first_sentences_only { sentences(item).next().unwrap_or(item) } else { item };
        let numbered: Vec<&str> = self.numbered_sentences().iter().map(String::as_str).map(shorten).collect();
        let layouts = (1..=MAX_TEXT_COLUMNS).map(|columns| lay_out_in_columns(&numbered, columns, width));
        let mut page = layouts.min_by_key(|page| page.y).unwrap_or_else(|| Page::new(0, width));
        page.paragraph(&self.violation_heading, BOLD, Ink::Alarm);
        page.paragraph(&self.notes[..amount.note_count].join(" "), SMALL, Ink::Text);
        page
    }

    /// Returns all text for screen readers, including what does not fit on the slide.
    fn description(&self) -> String {
        let above =
            [&self.title, &self.lead.join(" "), &self.caption, &self.sheet.description, &self.violation_heading];
        let parts = above.into_iter().chain(&self.notes).map(|part| part.trim()).filter(|part| !part.is_empty());
        parts.map(sheet::as_sentence).collect::<String>().trim_end().to_owned()
    }
}

fn sentences(paragraph: &str) -> impl Iterator<Item = &str> {
    paragraph.split_inclusive(". ").map(str::trim).filter(|sentence| !sentence.is_empty())
}

/// Writes numbered sentences in this many columns.
fn lay_out_in_columns(numbered: &[&str], columns: usize, width: i32) -> Page {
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
        pixels::circle(&mut page.drawing, centre, NUMBER_RADIUS, Style::hollow(Ink::Text, NUMBER_STROKE_WIDTH));
        pixels::centred(&mut page.drawing, centre, &(index + 1).to_string(), SMALL, Ink::Text);
        for line in SMALL.wrap(sentence, column_width - NUMBER_WIDTH - GAP) {
            pixels::text(&mut page.drawing, (x + NUMBER_WIDTH, y + NUMBER_RADIUS), &line, SMALL, Ink::Text);
            y += LINE_HEIGHT;
        }
        y += SENTENCE_GAP;
        page.y = page.y.max(y);
    }
    page
}

/// The compromises that a frame requires. Costs are compared by `oversize` first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    /// The number of pixels by which the unit exceeds [`MAX_LEGIBLE_UNIT`].
    oversize: i32,
    /// The number of omitted notes, plus the number of slides with shortened sentences.
    text_cuts: usize,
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
        let width = UNITS_WIDE * unit - 2 * MARGIN;
        let header_height = max_over(slides, |slide| slide.header(width).y);
        let legend_height = max_over(slides, |slide| slide.legend(width).y);
        let (drawing_width, drawing_height) = drawing_size(slides);
        Frame { unit, width, header_height, drawing_width, drawing_height, legend_height }
    }

    /// Returns the smallest frame that holds `slides`, which is the one with the largest text.
    fn smallest_for(slides: &[Slide]) -> Frame {
        let (width, height) = drawing_size(slides);
        let mut unit = MIN_UNIT;
        loop {
            if width + 2 * MARGIN <= UNITS_WIDE * unit && height <= UNITS_HIGH * unit {
                let frame = Frame::new(slides, unit);
                if slides.iter().all(|slide| frame.has_room_for_footer(slide)) {
                    return frame;
                }
            }
            unit += MIN_UNIT_STEP.max(unit / UNIT_STEP_DIVISOR);
        }
    }

    /// Returns whether the footer fits. Its text may be cut only if a larger frame would be illegible.
    fn has_room_for_footer(&self, slide: &Slide) -> bool {
        let amount = if self.unit < MAX_LEGIBLE_UNIT { slide.all_text() } else { slide.min_text(self.width) };
        slide.footer(self.width, amount).y <= self.footer_height()
    }

    /// Returns the height that remains for the text below the legend.
    fn footer_height(&self) -> i32 {
        UNITS_HIGH * self.unit
            - 2 * MARGIN
            - self.header_height
            - self.drawing_height
            - 2 * GAP
            - self.legend_height
            - CAPTION_HEIGHT
    }

    fn cost(&self, slides: &[Slide]) -> Cost {
        let mut text_cuts = 0;
        for slide in slides {
            let amount = slide.fitting_text(self.width, self.footer_height());
            text_cuts += slide.notes.len() - amount.note_count;
            if amount.first_sentences_only {
                text_cuts += 1;
            }
        }
        Cost { oversize: (self.unit - MAX_LEGIBLE_UNIT).max(0), text_cuts }
    }

    /// Returns the finished slides, and the advice.
    fn render(&self, slides: Vec<Slide>) -> (Vec<Document>, Vec<String>) {
        let amounts: Vec<TextAmount> =
            slides.iter().map(|slide| slide.fitting_text(self.width, self.footer_height())).collect();
        let advice = self.advice(&slides, &amounts);

        let footers: Vec<Page> =
            slides.iter().zip(amounts).map(|(slide, amount)| slide.footer(self.width, amount)).collect();
        let tallest_footer = footers.iter().map(|footer| footer.y).max().unwrap_or(0);
        let spare_height = self.footer_height() - tallest_footer;
        let documents =
            slides.into_iter().zip(footers).map(|(slide, footer)| self.document(slide, footer, spare_height));
        (documents.collect(), advice)
    }

    /// Renders one slide, dividing `spare_height` evenly above and below the drawing.
    fn document(&self, slide: Slide, footer: Page, spare_height: i32) -> Document {
        let (width, height) = (UNITS_WIDE * self.unit, UNITS_HIGH * self.unit);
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
        drawing.append_group(footer.drawing, pixels::point((MARGIN, legend_top + self.legend_height)));

        let y = height - CAPTION_OFFSET;
        let page_number_width = SMALL.width(&slide.page);
        let caption_width = self.width - page_number_width - MARGIN;
        let Font(font_size, is_bold) = SMALL;
        let caption = text::truncated(&slide.caption, font_size.into(), is_bold, caption_width.into());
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
            let height = UNITS_HIGH * self.unit;
            let ratio_rounded_up = (height + SMALLEST_FONT_SIZE - 1) / SMALLEST_FONT_SIZE;
            advice.push(words::small_font_warning(ratio_rounded_up, MAX_HEIGHT_TO_FONT_RATIO, remedy));
        }
        if amounts.iter().any(|amount| amount.first_sentences_only) {
            advice.push(words::SHORTENED.to_owned());
        }
        advice.extend(omitted_notes_warning(slides, amounts));
        advice
    }
}

/// Quotes the omitted notes of a single slide. For a series, only lists the slides that omit notes.
fn omitted_notes_warning(slides: &[Slide], amounts: &[TextAmount]) -> Option<String> {
    let omitted_notes = |index: usize| &slides[index].notes[amounts[index].note_count..];
    let affected: Vec<usize> = (0..slides.len()).filter(|index| !omitted_notes(*index).is_empty()).collect();
    if affected.is_empty() {
        None
    } else if slides.len() == 1 {
        Some(words::omitted_notes_warning(omitted_notes(0)))
    } else {
        Some(words::shortened_slides_warning(affected.iter().map(|index| index + 1)))
    }
}

fn max_over(slides: &[Slide], length: impl Fn(&Slide) -> i32) -> i32 {
    slides.iter().map(length).max().unwrap_or(0)
}

fn drawing_size(slides: &[Slide]) -> (i32, i32) {
    (max_over(slides, |slide| slide.sheet.width), max_over(slides, |slide| slide.sheet.height))
}

/// A draft, with the frame that it needs.
struct Candidate {
    slides: Vec<Slide>,
    advice: Vec<String>,
    frame: Frame,
    cost: Cost,
}

/// Renders the first of `drafts` that is legible with all its text, or else the one that comes closest. A draft is one
/// way to draw the slides, with the advice about it. Returns the finished slides, and all advice.
pub fn fit(drafts: impl Iterator<Item = (Vec<Slide>, Vec<String>)>) -> (Vec<Document>, Vec<String>) {
    let mut best: Option<Candidate> = None;
    for (slides, advice) in drafts {
        let frame = Frame::smallest_for(&slides);
        // Once the drawing's width forces a larger frame, the remaining, wider drafts only make the text smaller.
        if let Some(best) = &best
            && frame.unit > best.frame.unit
            && frame.drawing_width > best.frame.width
        {
            break;
        }

        let cost = frame.cost(&slides);
        if best.as_ref().is_none_or(|best| cost < best.cost) {
            best = Some(Candidate { slides, advice, frame, cost });
        }
        if cost.oversize == 0 && cost.text_cuts == 0 {
            break;
        }
    }

    let Some(Candidate { frame, slides, mut advice, .. }) = best else { return Default::default() };
    let (documents, layout_advice) = frame.render(slides);
    // The height of a printed page does not matter for a slide.
    advice.retain(|sentence| sentence != words::TALLER_THAN_PAGE);
    advice.extend(layout_advice);
    (documents, advice)
}
