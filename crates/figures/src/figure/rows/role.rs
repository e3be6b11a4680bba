//! The label beside a node in a figure: its role, such as "leader", above smaller lines with details such as its term.

use crate::drawing::{Drawing, Ink};
use crate::figure::pixels::{self, At};
use consensus_protocols::protocol::Problem;
use consensus_stage::evidence::{Evidence, Fact};
use consensus_stage::layout::Row;
use consensus_stage::words as stage;
use consensus_views::state::cluster::{Cluster, Node, Status};
use consensus_views::text::{BOLD, SMALL};

const LINE_HEIGHT: i32 = 14;

/// A node's status in bold, and the lines of detail below it.
pub(super) struct Role {
    status: String,
    details: Vec<String>,
}

impl Role {
    /// Builds the label of `node`. In a large cluster, the label starts with the node's name.
    ///
    /// A Byzantine node runs as two twins, and `twin_label` says which of them this node is or receives messages from.
    /// `epoch_word` is the protocol's word for an epoch, such as "term"; if it is empty, the epoch is not shown.
    pub(super) fn of(
        cluster: &Cluster,
        problem: Problem,
        node: &Node,
        twin_label: Option<String>,
        epoch_word: &str,
        is_large_cluster: bool,
    ) -> Role {
        let mut parts = Vec::from_iter(twin_label);
        if !epoch_word.is_empty() && node.epoch > 0 {
            parts.push(stage::epoch(epoch_word, node.epoch));
        }
        if node.slow_ms > 0 {
            parts.push(stage::slow(node.slow_ms));
        }
        let status = if cluster.is_outdated(node) { stage::outdated(problem) } else { stage::status(node) };
        let status = if is_large_cluster { format!("{} {status}", node.id).trim_end().to_owned() } else { status };
        let details = if parts.is_empty() { Vec::new() } else { vec![parts.join(", ")] };
        Role { status, details }
    }

    /// Adds a line for each fact about the node, such as a timer or a lease, that the figure does not show elsewhere.
    /// Returns a footnote with the facts that do not fit in the row.
    pub(crate) fn add_facts(&mut self, evidence: &Evidence, row: &Row) -> Option<String> {
        let is_missing = |fact: &Fact| match fact {
            Fact::Epoch(epoch) => *epoch == 0,
            Fact::Timeout { .. } => row.countdown.is_none(),
            Fact::CutOff(_) | Fact::Reaches(_) => false,
            _ => true,
        };
        let facts: Vec<Fact> = evidence.facts(row.node).iter().copied().filter(is_missing).collect();
        let free_lines = ((row.area.height as i32 / LINE_HEIGHT) as usize).saturating_sub(self.line_count());
        let (beside, below) = facts.split_at(free_lines.min(facts.len()));
        self.details.extend(beside.iter().map(|fact| evidence.brief(*fact)));
        evidence.footnote(row.node, below)
    }

    /// Inserts `text` at the start of the first line of details.
    pub(crate) fn prepend_detail(&mut self, text: String) {
        match self.details.first_mut() {
            Some(line) => *line = format!("{text}, {line}"),
            None => self.details.push(text),
        }
    }

    fn line_count(&self) -> usize {
        usize::from(!self.status.is_empty()) + self.details.len()
    }

    pub(super) fn width(&self) -> i32 {
        self.details.iter().map(|line| SMALL.width(line)).fold(BOLD.width(&self.status), i32::max)
    }

    /// Draws the label left-aligned at `x` and vertically centred on `centre_y`.
    pub(crate) fn draw(&self, drawing: &mut Drawing, (x, centre_y): At, status: Status) {
        let ink = if status == Status::Crashed { Ink::Alarm } else { Ink::Text };
        let first = Some((&self.status, BOLD, ink)).filter(|(text, ..)| !text.is_empty());
        let lines = first.into_iter().chain(self.details.iter().map(|line| (line, SMALL, Ink::Soft)));
        let top = centre_y - (self.line_count() as i32 - 1) * LINE_HEIGHT / 2;
        for (index, (text, font, ink)) in (0..).zip(lines) {
            pixels::text(drawing, (x, top + index * LINE_HEIGHT), text, font, ink);
        }
    }
}
