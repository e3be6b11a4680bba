//! What stands below the strips of a space–time diagram: the legend, and the numbered sentences.

use crate::drawing::{Align, Form, Ink, Style, Text, line_height};
use crate::figure::excerpt::Excerpt;
use crate::figure::sheet::{Numbered, Sheet};
use crate::spacetime::content::MarkKind;
use crate::spacetime::markers::{self, Marker};
use consensus_engine::simulation::World;
use consensus_stage::english::upper;
use consensus_stage::geometry::point;
use consensus_stage::text::SMALL;
use std::collections::BTreeSet;

/// The least width of a column of names.
const COLUMN: f64 = 220.0;
/// The most marks that the description lists.
const DESCRIBED: usize = 60;

/// Writes them from the height `y` on, and ends the sheet there.
pub fn write(sheet: &mut Sheet, world: &World, excerpt: &Excerpt, used: &BTreeSet<Marker>, mut y: f64) {
    let whole = f64::from(sheet.width);
    let (mut below, height) = markers::legend(used, world.scenario().protocol, point(0.0, y), whole, SMALL);
    y += height + 6.0;
    let sentences = &excerpt.sentences;
    let first_shape = sheet.drawing.shapes.len() + below.shapes.len();
    sheet.numbered = Some(Numbered { sentences: sentences.clone(), first_shape, top: y as i32 });
    let columns = if excerpt.brief { (whole / COLUMN).max(1.0) as usize } else { 1 };
    let (top, width, rows) = (y, whole / columns as f64, sentences.len().div_ceil(columns));
    let mut bottom = y;
    for (index, sentence) in sentences.iter().enumerate() {
        y = if index % rows == 0 { top } else { y };
        let (at, number) = (point((index / rows) as f64 * width + 8.5, y + 8.5), (index + 1).to_string());
        below.add(Form::Circle(at, 8.0), Style::hollow(Ink::Text, 0.9));
        below.write(Text::new(&number, at, Align::Middle, SMALL), Ink::Text);
        for line in SMALL.wrap(sentence, width as i32 - 24) {
            below.write(Text::new(&line, point(at.x + 13.5, y + 8.5), Align::Left, SMALL), Ink::Text);
            y += line_height(SMALL) + 1.0;
        }
        y += 5.5;
        bottom = bottom.max(y);
        sheet.description += &format!("{number}: {sentence} ");
    }
    sheet.drawing.append(below);
    sheet.height = bottom as i32 - 2;
    if excerpt.sentences.is_empty() {
        let marks = excerpt.content.marks.iter().filter(|mark| mark.kind != MarkKind::Folded);
        marks.take(DESCRIBED).for_each(|mark| sheet.description += &format!("{}. ", upper(&mark.sentence())));
    }
}
