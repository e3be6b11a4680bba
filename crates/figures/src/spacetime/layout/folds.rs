//! Summarises the messages of a space–time diagram that are too close together for individual labels. They are *folded*
//! into brackets at the bottom of the diagram, each labelled with its messages' kinds. Lengths are in pixels.

use super::LayoutBuilder;
use super::labels::Rank;
use crate::drawing::{Align, Ink, Stroke, Text, line_height};
use consensus_views::english::shortened_lists;
use consensus_views::geometry::{Point, Rect, point};
use indexmap::IndexSet;

/// The widest gap between two messages of one bracket.
const MAX_MESSAGE_GAP: f64 = 30.0;
/// How far a bracket extends beyond its outer messages. This is also the height of its ends.
const OVERHANG: f64 = 4.0;
/// The minimum gap between the labels of neighbouring brackets.
const MIN_LABEL_GAP: f64 = 12.0;
/// The maximum width of a label that lists several kinds, as a multiple of its bracket's width.
const MAX_LABEL_RATIO: f64 = 2.0;

/// A message whose own label did not fit.
#[derive(Clone, Copy)]
pub(super) struct Folded {
    pub x: f64,
    pub kind: &'static str,
    pub rank: Rank,
}

/// Returns ever shorter lists of the messages' kinds. Election messages are the last to be dropped from the list.
fn label_candidates(messages: &[Folded]) -> Vec<String> {
    let mut ranked = messages.to_vec();
    ranked.sort_by_key(|message| message.rank);
    shortened_lists(&Vec::from_iter(ranked.iter().map(|message| message.kind).collect::<IndexSet<_>>()))
}

/// Returns the x coordinates of the first and last messages.
fn x_range(messages: &[Folded]) -> (f64, f64) {
    (messages[0].x, messages[messages.len() - 1].x)
}

impl LayoutBuilder<'_> {
    /// Returns the area at the bottom of the diagram that is reserved for the brackets and their labels.
    pub(super) fn bracket_band(&self) -> Rect {
        let area = self.frame.area;
        let height = line_height(self.frame.font) + 1.0;
        Rect { y: area.bottom() - height, height, ..area }
    }

    /// Groups the messages and draws a bracket for each group. A group whose label does not fit is merged with its
    /// nearest neighbour.
    pub(super) fn draw_brackets(&mut self, mut messages: Vec<Folded>) {
        self.layout.folded_votes = messages.iter().filter(|message| message.rank == Rank::Election).count();
        messages.sort_by(|a, b| a.x.total_cmp(&b.x));
        let mut groups: Vec<Vec<Folded>> =
            messages.chunk_by(|a, b| b.x - a.x <= MAX_MESSAGE_GAP).map(<[_]>::to_vec).collect();
        while groups.len() > 1
            && let Some(index) = (0..groups.len()).find(|index| self.bracket_label(&groups, *index).is_none())
        {
            let gap = |right: &usize| x_range(&groups[*right]).0 - x_range(&groups[right - 1]).1;
            // A pair of neighbouring groups is identified by the index of its right group.
            let pairs = index.max(1)..=(index + 1).min(groups.len() - 1);
            let right = pairs.min_by(|a, b| gap(a).total_cmp(&gap(b))).unwrap_or(1);
            let joined = groups.remove(right);
            groups[right - 1].extend(joined);
        }
        for (index, group) in groups.iter().enumerate() {
            let Some(text) = self.bracket_label(&groups, index) else { continue };
            let (left, right) = x_range(group);
            let band = self.bracket_band();
            let [from, to] = [left - OVERHANG, right + OVERHANG].map(|x| point(x.clamp(band.x, band.right()), band.y));
            let up = |at: Point| point(at.x, at.y - OVERHANG);
            for (from, to) in [(up(from), from), (from, to), (to, up(to))] {
                self.back.line(from, to, Stroke::solid(Ink::Text, 1.0));
            }
            self.erase_lines(text.area);
            self.front.write(text, Ink::Text);
        }
    }

    /// Returns the longest label for a group that reaches at most halfway to each neighbouring group, if any fits.
    fn bracket_label(&self, groups: &[Vec<Folded>], index: usize) -> Option<Text> {
        let band = self.bracket_band();
        let font = self.frame.font;
        let (first, last) = x_range(&groups[index]);
        let left = groups[..index].last().map_or(band.x, |before| (x_range(before).1 + first + MIN_LABEL_GAP) / 2.0);
        let right = groups.get(index + 1).map_or(band.right(), |after| (last + x_range(after).0 - MIN_LABEL_GAP) / 2.0);
        let candidates = label_candidates(&groups[index]);
        let shortest_width = f64::from(font.width(candidates.last()?));
        let bracket_width = last - first + 2.0 * OVERHANG;
        let max_width = shortest_width.max(MAX_LABEL_RATIO * bracket_width).min(right - left);
        let label = candidates.into_iter().find(|label| f64::from(font.width(label)) <= max_width)?;
        let half_width = f64::from(font.width(&label)) / 2.0;
        let x = ((first + last) / 2.0).min(right - half_width).max(left + half_width);
        Some(Text::new(&label, point(x, band.bottom() - line_height(font) / 2.0), Align::Middle, font))
    }
}
