//! Messages that are too close for labels of their own. A bracket below the lines spans them, and names their kinds.

use super::Draft;
use super::labels::Rank;
use crate::drawing::{Align, Ink, Stroke, Text, line_height};
use consensus_stage::english::shortened_lists;
use consensus_stage::geometry::{Point, Rect, point};
use indexmap::IndexSet;

/// The widest gap between two messages of one bracket.
const GAP: f64 = 30.0;
/// The length by which a bracket reaches beyond its outer messages, and the least distance of its words from the next ones.
const OVERHANG: f64 = 4.0;
const APART: f64 = 12.0;
/// How many times as wide as its bracket a list of several kinds may be.
const WIDER: f64 = 2.0;

/// A label of messages that has no place.
#[derive(Clone, Copy)]
pub struct Folded {
    pub x: f64,
    pub kind: &'static str,
    pub rank: Rank,
}

/// Returns the ways to name the kinds of some messages, the longest one first. Those of an election are the last to go.
fn names(messages: &[Folded]) -> Vec<String> {
    let mut ranked = messages.to_vec();
    ranked.sort_by_key(|message| message.rank);
    shortened_lists(&Vec::from_iter(ranked.iter().map(|message| message.kind).collect::<IndexSet<_>>()))
}

/// Returns the positions of the first and of the last message.
fn ends(messages: &[Folded]) -> (f64, f64) {
    (messages[0].x, messages[messages.len() - 1].x)
}

impl Draft<'_> {
    /// Returns the space of the brackets and their words.
    pub(super) fn band(&self) -> Rect {
        let (area, height) = (self.frame.area, line_height(self.frame.font) + 1.0);
        Rect { y: area.bottom() - height, height, ..area }
    }

    /// Draws the brackets. One that has no space for a name joins its nearest neighbour.
    pub(super) fn fold(&mut self, mut messages: Vec<Folded>) {
        self.layout.folded_votes = messages.iter().filter(|message| message.rank == Rank::Election).count();
        messages.sort_by(|a, b| a.x.total_cmp(&b.x));
        let mut groups: Vec<Vec<Folded>> = messages.chunk_by(|a, b| b.x - a.x <= GAP).map(<[_]>::to_vec).collect();
        while groups.len() > 1
            && let Some(index) = (0..groups.len()).find(|index| self.words_of(&groups, *index).is_none())
        {
            let gap = |right: &usize| ends(&groups[*right]).0 - ends(&groups[right - 1]).1;
            let joints = (index.max(1)..=(index + 1).min(groups.len() - 1)).min_by(|a, b| gap(a).total_cmp(&gap(b)));
            let right = joints.unwrap_or(1);
            let joined = groups.remove(right);
            groups[right - 1].extend(joined);
        }
        for (index, group) in groups.iter().enumerate() {
            let (Some(text), (left, right), band) = (self.words_of(&groups, index), ends(group), self.band()) else {
                continue;
            };
            let [from, to] = [left - OVERHANG, right + OVERHANG].map(|x| point(x.clamp(band.x, band.right()), band.y));
            let up = |at: Point| point(at.x, at.y - OVERHANG);
            for (from, to) in [(up(from), from), (from, to), (to, up(to))] {
                self.back.line(from, to, Stroke::solid(Ink::Text, 1.0));
            }
            self.clear(text.area);
            self.front.write(text, Ink::Text);
        }
    }

    /// Returns the longest words of a group that keep to its half of the gaps on both sides.
    fn words_of(&self, groups: &[Vec<Folded>], index: usize) -> Option<Text> {
        let (band, font, (first, last)) = (self.band(), self.frame.font, ends(&groups[index]));
        let left = groups[..index].last().map_or(band.x, |before| (ends(before).1 + first + APART) / 2.0);
        let right = groups.get(index + 1).map_or(band.right(), |after| (last + ends(after).0 - APART) / 2.0);
        let names = names(&groups[index]);
        let widest =
            f64::from(font.width(names.last()?)).max(WIDER * (last - first + 2.0 * OVERHANG)).min(right - left);
        let words = names.into_iter().find(|words| f64::from(font.width(words)) <= widest)?;
        let half = f64::from(font.width(&words)) / 2.0;
        let x = ((first + last) / 2.0).min(right - half).max(left + half);
        Some(Text::new(&words, point(x, band.bottom() - line_height(font) / 2.0), Align::Middle, font))
    }
}
