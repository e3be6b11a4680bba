//! Draws the entries of a log that have no column of their own: as thin stripes, or the oldest ones as a band.

use super::pixels::{self, At};
use crate::drawing::{Drawing, Ink, Stroke, Style};
use consensus_protocols::protocol::Problem;
use consensus_stage::descriptions;
use consensus_views::protocols::logs::overview::{Fill, Segment, uncommitted_ranges};

const STRIPE_WIDTH: i32 = 3;
const BAND_WIDTH: i32 = 24;
const UNSETTLED: Stroke = Stroke::dashed(Ink::Soft, 1.0);

/// What one log has between two columns.
#[derive(Clone)]
pub struct Stripes {
    pub(crate) parts: Vec<(Segment, Fill)>,
    pub(crate) problem: Problem,
}

impl Stripes {
    pub fn width(&self) -> i32 {
        self.parts.iter().map(|(segment, _)| width_of(*segment)).sum()
    }

    /// Returns the text for screen readers.
    pub(crate) fn description(&self) -> String {
        let parts =
            self.parts.iter().filter_map(|(segment, fill)| descriptions::segment(*segment, fill, &[], self.problem));
        Vec::from_iter(parts).join(", ")
    }

    /// Draws the stripes with the middle of their left edge at `(x, y)`.
    pub(crate) fn draw(&self, drawing: &mut Drawing, (mut x, y): At, half_height: i32) {
        let (top, height) = (y - half_height, 2 * half_height);
        for (segment, fill) in &self.parts {
            match fill {
                Fill::Band { agreed, stored } => {
                    let [agreed, stored] =
                        [agreed, stored].map(|count| (count * BAND_WIDTH as u64 / segment.length()) as i32);
                    if stored > agreed {
                        pixels::rect(
                            drawing,
                            (x + agreed, top),
                            (stored - agreed, height),
                            0,
                            Style::stroked(UNSETTLED),
                        );
                    }
                    pixels::rect(drawing, (x, top), (agreed, height), 0, Style::filled(Ink::Shade));
                }
                Fill::Stripes(stripes) => {
                    for range in uncommitted_ranges(stripes) {
                        let [start, width] = [range.start, range.len()].map(|count| STRIPE_WIDTH * count as i32);
                        pixels::rect(drawing, (x + start, top), (width, height), 0, Style::stroked(UNSETTLED));
                    }
                    for (left, stripe) in (x..).step_by(STRIPE_WIDTH as usize).zip(stripes) {
                        let Some(stripe) = stripe else { continue };
                        let ink = Ink::of_command(stripe.colour);
                        if stripe.is_committed {
                            let tint = Style { stroke: None, ..Style::tinted(ink, UNSETTLED) };
                            pixels::rect(drawing, (left, top), (STRIPE_WIDTH, height), 0, tint);
                        }
                        // The height of the notch tells the clients apart in grey print.
                        let notch = top + (height - STRIPE_WIDTH) * i32::from(stripe.notch()) / 100;
                        pixels::rect(drawing, (left, notch), (STRIPE_WIDTH, STRIPE_WIDTH), 0, Style::filled(ink));
                    }
                }
            }
            x += width_of(*segment);
        }
    }
}

fn width_of(segment: Segment) -> i32 {
    if segment.is_band { BAND_WIDTH } else { STRIPE_WIDTH * segment.length() as i32 }
}
