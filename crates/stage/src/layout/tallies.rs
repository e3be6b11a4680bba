//! Lays out a node's tallies, which show its progress towards a quorum.
//!
//! A *tally* counts the nodes from which one kind of message has arrived. It is drawn as a line of *seats*, one small
//! marker per node that is filled once that node has been heard, followed by a label. If space is short, the label is
//! shortened first. Then the seats get narrower, and finally a count such as "2 of 3" replaces them.

use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Rect;
use consensus_views::protocols::work::{Tally, Work};
use consensus_views::text;

/// The width of a normal and of a narrow seat, including the gap, as multiples of the font size.
const SEAT_WIDTH: f64 = 1.4;
const NARROW_SEAT_WIDTH: f64 = 0.86;
/// The gap before a label and the gap between two tallies, as multiples of the font size.
const LABEL_GAP: f64 = 0.3;
const TALLY_GAP: f64 = 1.0;
/// The number of lengths in which each label exists.
const LABEL_VARIANTS: usize = 4;
/// The largest cluster that is drawn with seats. A seat only has space for a one-digit node number.
const MAX_SEATS: usize = 9;

/// A positioned tally.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedTally {
    pub area: Rect,
    /// The kind of message that is counted.
    pub(crate) name: &'static str,
    /// The number of nodes that have been heard.
    pub have: usize,
    /// The number of nodes that are required.
    pub need: usize,
    /// A text such as "2 of 3", if the seats do not fit.
    pub count: Option<String>,
    /// For each node, whether it has been heard. Empty if `count` replaces the seats.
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
    NarrowSeats,
    Count,
}

/// The input for laying out one node's tallies: its pending work, the cluster size and the font size.
pub(super) struct TallyLayout<'a> {
    pub work: &'a Work,
    pub nodes: usize,
    pub font: f64,
}

impl TallyLayout<'_> {
    /// Lays out all tallies with the longest labels that fit. Returns none unless all of them fit.
    pub(crate) fn labelled(&self, lines: &[Rect]) -> Vec<PlacedTally> {
        let labels: Vec<_> = self.work.tallies.iter().map(|tally| self.labels(tally)).collect();
        for form in self.forms() {
            for variant in 0..LABEL_VARIANTS {
                let labels = labels.iter().map(|variants| variants[variant].clone());
                if let Some(placed) = self.place(lines, form, labels) {
                    return placed;
                }
            }
        }
        Vec::new()
    }

    /// Places the tallies in one line without labels.
    pub(crate) fn bare(&self, line: Rect) -> Vec<PlacedTally> {
        self.forms().find_map(|form| self.place(&[line], form, std::iter::repeat(String::new()))).unwrap_or_default()
    }

    /// Returns the forms to try, the preferred one first.
    fn forms(&self) -> impl Iterator<Item = Form> {
        let allows_seats = self.nodes <= MAX_SEATS;
        [Form::Seats, Form::NarrowSeats, Form::Count]
            .into_iter()
            .filter(move |form| allows_seats || *form == Form::Count)
    }

    /// Returns the variants of a tally's label, the longest first.
    fn labels(&self, tally: &Tally) -> [String; LABEL_VARIANTS] {
        let [name, initial] = tally.names;
        let subject = self.work.subject.as_deref();
        let with_subject = subject.map_or(name.to_owned(), |subject| format!("{name} ({subject})"));
        let waits_for_quorum = tally.waits;
        let status = if !waits_for_quorum {
            String::new()
        } else if tally.have >= tally.need {
            ": quorum".to_owned()
        } else if tally.need == self.nodes {
            ": needs all".to_owned()
        } else {
            format!(": needs {}", tally.need)
        };
        // A round that ends on a timer instead of a quorum is identified by its subject, the round number.
        let brief = if waits_for_quorum { name } else { subject.unwrap_or(name) };
        [format!("{with_subject}{status}"), with_subject, brief.to_owned(), initial.to_owned()]
    }

    /// Lays out the tallies in one form, or returns `None` if they do not fit. Each gets its own line if there are
    /// enough `lines`; otherwise they share the first. `labels` has one label for each tally.
    fn place(&self, lines: &[Rect], form: Form, labels: impl Iterator<Item = String>) -> Option<Vec<PlacedTally>> {
        let font = self.font;
        let is_stacked = lines.len() >= self.work.tallies.len();
        let tight = form == Form::NarrowSeats;
        let seat_width = if tight { NARROW_SEAT_WIDTH } else { SEAT_WIDTH };
        let mut placed = Vec::new();
        let mut x_offset = 0.0;
        for (index, (tally, label)) in self.work.tallies.iter().zip(labels).enumerate() {
            let Tally { names: [name, _], have, need, heard, .. } = *tally;
            let count_text = |have: usize| format!("{} of {need}", have.min(need));
            let (seats, count, width) = if form == Form::Count {
                (Vec::new(), Some(count_text(have)), text::bold(font).width(&count_text(need)))
            } else {
                let seats = NodeId::all(self.nodes).map(|node| heard.contains(node)).collect();
                (seats, None, self.nodes as f64 * seat_width * font)
            };
            let label_width = if label.is_empty() { 0.0 } else { LABEL_GAP * font + text::regular(font).width(&label) };
            let line = if is_stacked { lines[index] } else { lines[0] };
            let area = Rect { x: line.x + x_offset, width: (width + label_width).ceil(), ..line };
            if area.right() > line.right() {
                return None;
            }
            if !is_stacked {
                x_offset += area.width + TALLY_GAP * font;
            }
            placed.push(PlacedTally { area, name, have, need, count, seats, tight, label });
        }
        Some(placed)
    }
}
