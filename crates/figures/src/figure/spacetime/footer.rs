//! Draws the footer of a space–time diagram: the legend, and the numbered sentences that explain its steps.

use crate::drawing::{Align, Form, Ink, Style, Text, line_height};
use crate::figure::excerpt::Excerpt;
use crate::figure::sheet::{Numbered, Sheet};
use crate::spacetime::content::MarkKind;
use crate::spacetime::markers::{self, Marker};
use consensus_simulation::simulation::World;
use consensus_views::english::upper;
use consensus_views::geometry::point;
use consensus_views::text::SMALL;
use std::collections::BTreeSet;

/// Short sentences are arranged in columns of at least this width.
const MIN_COLUMN_WIDTH: f64 = 220.0;
/// The maximum number of marked events, such as faults, in the description for screen readers.
const MAX_DESCRIBED_MARKS: usize = 60;
const LEGEND_GAP: f64 = 6.0;
const SENTENCE_GAP: f64 = 5.5;
/// The radius of the circle around a sentence's number.
const NUMBER_RADIUS: f64 = 8.0;
/// The distance from the top and the left edge of an item to the centre of its number.
const NUMBER_OFFSET: f64 = 8.5;
/// The distance from the centre of a number to its sentence.
const TEXT_OFFSET: f64 = 13.5;
/// The part of a column's width that is not available to the text.
const NUMBER_WIDTH: i32 = 24;

/// Draws the footer from `y` downwards, and sets the height of the sheet to end below it.
pub(super) fn write(sheet: &mut Sheet, world: &World, excerpt: &Excerpt, used_markers: &BTreeSet<Marker>, mut y: f64) {
    let sheet_width = f64::from(sheet.width);
    let (mut footer, legend_height) =
        markers::legend(used_markers, world.scenario().protocol, point(0.0, y), sheet_width, SMALL);
    y += legend_height + LEGEND_GAP;
    let sentences = &excerpt.sentences;
    let first_shape = sheet.drawing.shapes.len() + footer.shapes.len();
    sheet.numbered = Some(Numbered { sentences: sentences.clone(), first_shape, top: y as i32 });

    let columns = if excerpt.brief { (sheet_width / MIN_COLUMN_WIDTH).max(1.0) as usize } else { 1 };
    let column_width = sheet_width / columns as f64;
    let rows = sentences.len().div_ceil(columns);
    let top = y;
    let mut bottom = y;
    for (index, sentence) in sentences.iter().enumerate() {
        if index % rows == 0 {
            y = top;
        }
        let centre = point((index / rows) as f64 * column_width + NUMBER_OFFSET, y + NUMBER_OFFSET);
        let number = (index + 1).to_string();
        footer.add(Form::Circle(centre, NUMBER_RADIUS), Style::hollow(Ink::Text, 0.9));
        footer.write(Text::new(&number, centre, Align::Middle, SMALL), Ink::Text);
        for line in SMALL.wrap(sentence, column_width as i32 - NUMBER_WIDTH) {
            footer.write(
                Text::new(&line, point(centre.x + TEXT_OFFSET, y + NUMBER_OFFSET), Align::Left, SMALL),
                Ink::Text,
            );
            y += line_height(SMALL) + 1.0;
        }
        y += SENTENCE_GAP;
        bottom = bottom.max(y);
        sheet.description += &format!("{number}: {sentence} ");
    }
    sheet.drawing.append(footer);
    sheet.height = bottom as i32 - 2;
    // Without sentences, describe the marked events to screen readers instead.
    if excerpt.sentences.is_empty() {
        let marks = excerpt.content.marks.iter().filter(|mark| mark.kind != MarkKind::Folded);
        marks.take(MAX_DESCRIBED_MARKS).for_each(|mark| sheet.description += &format!("{}. ", upper(&mark.sentence())));
    }
}
