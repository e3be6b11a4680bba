//! The words beside a node.

use crate::drawing::{Drawing, Ink};
use crate::figure::pixels::{self, At};
use consensus_engine::protocol::Problem;
use consensus_stage::stage::evidence::{Evidence, Fact};
use consensus_stage::stage::layout::Row;
use consensus_stage::stage::words as stage;
use consensus_stage::state::cluster::{Cluster, Node, Status};
use consensus_stage::text::{BOLD, SMALL};

/// The distance of two lines.
const LINE: i32 = 14;

/// What a node does, and the small lines below that.
pub struct Role {
    status: String,
    more: Vec<String>,
}

impl Role {
    /// Returns what a node does, after its name if the nodes are `many`, and a line with its `part` among liars, its epoch and
    /// its delay.
    pub fn of(
        cluster: &Cluster,
        problem: Problem,
        node: &Node,
        part: Option<String>,
        epoch_word: &str,
        many: bool,
    ) -> Role {
        let mut more = Vec::from_iter(part);
        more.extend((!epoch_word.is_empty() && node.epoch > 0).then(|| stage::epoch(epoch_word, node.epoch)));
        more.extend((node.slow_ms > 0).then(|| stage::slow(node.slow_ms)));
        let status = if cluster.is_outdated(node) { stage::outdated(problem) } else { stage::status(node) };
        let status = if many { format!("{} {status}", node.id).trim_end().to_owned() } else { status };
        Role { status, more: Vec::from_iter((!more.is_empty()).then(|| more.join(", "))) }
    }

    /// Adds a line for each fact that the figure does not show yet. Returns a sentence with those that have no room in the row.
    pub fn add_facts(&mut self, evidence: &Evidence, row: &Row) -> Option<String> {
        let is_missing = |fact: &Fact| match fact {
            Fact::Epoch(epoch) => *epoch == 0,
            Fact::Timeout { .. } => row.countdown.is_none(),
            Fact::CutOff(_) | Fact::Reaches(_) => false,
            _ => true,
        };
        let facts: Vec<Fact> = evidence.facts(row.node).iter().copied().filter(is_missing).collect();
        let free = ((row.area.height as i32 / LINE) as usize).saturating_sub(self.lines());
        let (beside, below) = facts.split_at(free.min(facts.len()));
        self.more.extend(beside.iter().map(|fact| evidence.brief(*fact)));
        evidence.footnote(row.node, below)
    }

    /// Puts `words` at the beginning of the first small line.
    pub fn begin_with(&mut self, words: String) {
        match self.more.first_mut() {
            Some(line) => *line = format!("{words}, {line}"),
            None => self.more.push(words),
        }
    }

    fn lines(&self) -> usize {
        usize::from(!self.status.is_empty()) + self.more.len()
    }

    pub fn width(&self) -> i32 {
        self.more.iter().map(|line| SMALL.width(line)).fold(BOLD.width(&self.status), i32::max)
    }

    /// Draws the lines to the right of a point, which is at half their height.
    pub fn draw(&self, drawing: &mut Drawing, (x, middle): At, status: Status) {
        let ink = if status == Status::Crashed { Ink::Alarm } else { Ink::Text };
        let first = Some((&self.status, BOLD, ink)).filter(|(words, ..)| !words.is_empty());
        let lines = first.into_iter().chain(self.more.iter().map(|line| (line, SMALL, Ink::Soft)));
        let top = middle - (self.lines() as i32 - 1) * LINE / 2;
        for (number, (words, font, ink)) in (0..).zip(lines) {
            pixels::text(drawing, (x, top + number * LINE), words, font, ink);
        }
    }
}
