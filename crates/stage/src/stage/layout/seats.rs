//! The places of a node's tallies: a seat for each node, and a label after the seats.

use crate::geometry::Rect;
use crate::protocols::work::{Tally, Work};
use crate::text;
use consensus_engine::protocol::NodeId;

/// The width of a seat with its gap, as a multiple of the font's size: the usual one, and that of a tight tally.
const SEAT: [f64; 2] = [1.4, 0.86];
/// The gap before a label and the gap between two tallies, as multiples of the font's size.
const BEFORE_LABEL: f64 = 0.3;
const BETWEEN: f64 = 1.0;
/// The most nodes that get seats. A seat has room for one digit.
const SEATED: usize = 9;

/// A tally in its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct PlacedTally {
    pub area: Rect,
    pub name: &'static str,
    pub have: usize,
    pub need: usize,
    /// The count in words, where the seats have no room.
    pub count: Option<String>,
    /// For each node, whether it has been heard. It is empty if `count` takes the place of the seats.
    pub seats: Vec<bool>,
    /// Whether the seats are narrower than usual.
    pub tight: bool,
    /// What follows the seats: "PREPARE (A4): needs 3".
    pub label: String,
}

/// How the heard nodes are shown.
#[derive(Clone, Copy, PartialEq)]
enum Form {
    Seats,
    Tight,
    Count,
}

/// The tallies of one node, among this number of nodes and in a font of this size.
pub(super) struct Seating<'a> {
    pub work: &'a Work,
    pub nodes: usize,
    pub font: f64,
}

impl Seating<'_> {
    /// Places all tallies, or none of them. Each has a line of its own if `lines` are enough, and otherwise they share the first.
    pub fn labelled(&self, lines: &[Rect]) -> Vec<PlacedTally> {
        let labels: Vec<_> = self.work.tallies.iter().map(|tally| self.labels(tally)).collect();
        let lengths = 0..labels.first().map_or(0, |labels| labels.len());
        let mut choices = self.forms().flat_map(|form| lengths.clone().map(move |length| (form, length)));
        let placed = |(form, length): (Form, usize)| self.place(lines, form, &|index| labels[index][length].clone());
        choices.find_map(placed).unwrap_or_default()
    }

    /// Places the tallies in one line without labels.
    pub fn bare(&self, line: Rect) -> Vec<PlacedTally> {
        self.forms().find_map(|form| self.place(&[line], form, &|_| String::new())).unwrap_or_default()
    }

    fn forms(&self) -> impl Iterator<Item = Form> {
        [Form::Seats, Form::Tight, Form::Count].into_iter().skip(if self.nodes > SEATED { 2 } else { 0 })
    }

    /// Returns the labels of a tally, the longest first.
    fn labels(&self, tally: &Tally) -> [String; 4] {
        let [name, letter] = tally.names;
        let subject = self.work.subject.as_deref();
        let named = subject.map_or(name.to_owned(), |subject| format!("{name} ({subject})"));
        let verdict = match (tally.have >= tally.need, tally.need == self.nodes) {
            _ if !tally.waits => String::new(),
            (true, _) => ": quorum".to_owned(),
            (false, true) => ": needs all".to_owned(),
            (false, false) => format!(": needs {}", tally.need),
        };
        // A round that ends by the clock is known by its number.
        let brief = subject.filter(|_| !tally.waits).unwrap_or(name);
        [format!("{named}{verdict}"), named, brief.to_owned(), letter.to_owned()]
    }

    fn place(&self, lines: &[Rect], form: Form, label: &dyn Fn(usize) -> String) -> Option<Vec<PlacedTally>> {
        let (font, is_stacked) = (self.font, lines.len() >= self.work.tallies.len());
        let mut taken = 0.0;
        let place = |(index, &Tally { names: [name, _], have, need, heard, .. }): (usize, &Tally)| {
            let (line, label, tight) = (lines[if is_stacked { index } else { 0 }], label(index), form == Form::Tight);
            let of = |have: usize| format!("{} of {need}", have.min(need));
            let (seats, count, width) = if form == Form::Count {
                (Vec::new(), Some(of(have)), text::width(&of(need), font, true))
            } else {
                let seats = NodeId::all(self.nodes).map(|node| heard.contains(node)).collect();
                (seats, None, self.nodes as f64 * SEAT[usize::from(tight)] * font)
            };
            let after = if label.is_empty() { 0.0 } else { BEFORE_LABEL * font + text::width(&label, font, false) };
            let area = Rect { x: line.x + taken, width: (width + after).ceil(), ..line };
            taken += if is_stacked { 0.0 } else { area.width + BETWEEN * font };
            (area.right() <= line.right()).then_some(PlacedTally { area, name, have, need, count, seats, tight, label })
        };
        self.work.tallies.iter().enumerate().map(place).collect()
    }
}
