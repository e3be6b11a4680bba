//! Computes the horizontal layout of a space–time diagram with one column per round of messages.
//!
//! The input is an [`Exchange`]: message arrows, and notes such as a quorum count or a crash. Each send, arrival and
//! note becomes a *step* on a node's horizontal line (its *lane*), and gets a column and an offset within it.

mod labels;
mod offsets;
mod steps;

use super::exchange::{Exchange, Lane, NoteKind};
use consensus_views::text::Font;
use std::ops::Range;

/// The padding on each side of the text in a box, in pixels like all lengths here.
const BOX_PADDING: f64 = 4.0;
pub(crate) const MIN_ARROW_WIDTH: f64 = 40.0;
pub(crate) const MARKER_WIDTH: f64 = 14.0;

/// What happens at one point of a lane.
#[derive(Debug, PartialEq)]
pub(super) enum StepKind {
    /// The arrows with these indices leave.
    Send(Vec<usize>),
    /// The arrow with this index arrives or is stopped by a fault.
    Receive(usize),
    Note(NoteKind),
}

#[derive(Debug)]
pub(super) struct Step {
    /// The first event of the step.
    pub event: u32,
    /// The last event of the step, which is later than `event` if the node waits for its disk, for example.
    pub last_event: u32,
    pub lane: Lane,
    pub kind: StepKind,
    /// The lines of text in the step's box, and whether each is bold. A send's box ends at `x`, and a note's box begins
    /// there.
    pub lines: Vec<(String, bool)>,
    pub column: usize,
    /// The distance from the left edge of the column.
    pub x: f64,
    /// Whether the box shows a quorum count.
    pub has_quorum: bool,
}

#[derive(Debug, Default)]
pub(super) struct Column {
    /// The round whose messages leave in this column, or `None` if the column was added for a note.
    pub round: Option<usize>,
    pub name: String,
    /// The heading's lines below the name: the fields that all the column's messages share.
    pub details: Vec<String>,
    pub width: f64,
    /// The offset of the first arrival. When the column is widened, the extra space goes just before this offset.
    pub arrival_x: Option<f64>,
    /// The part of its width that only its heading needs.
    pub slack: f64,
}

/// An exchange whose steps have been assigned to columns and offsets.
pub(crate) struct Plan {
    pub exchange: Exchange,
    pub(super) font: Font,
    /// The steps, in the order in which they happened.
    pub(super) steps: Vec<Step>,
    pub(super) columns: Vec<Column>,
    /// The step in which each arrow leaves.
    pub(super) send_steps: Vec<usize>,
}

impl Plan {
    /// Lays out `exchange`. `allow_two_lines` says whether the lanes are far enough apart for boxes with two lines.
    pub(crate) fn of(exchange: Exchange, font: Font, allow_two_lines: bool) -> Plan {
        let steps = steps::build(&exchange, allow_two_lines);
        let send_steps = vec![0; exchange.arrows.len()];
        let mut plan = Plan { exchange, font, steps, columns: Vec::new(), send_steps };
        plan.choose_columns();
        (0..plan.columns.len()).for_each(|column| plan.label_column(column, allow_two_lines));
        plan.position_steps();
        plan
    }

    pub(crate) fn columns(&self) -> usize {
        self.columns.len()
    }

    /// Returns the last event with a step that is no later than `event`, and the column of that step.
    pub(crate) fn nearest(&self, event: u32) -> Option<(u32, usize)> {
        let step = self.steps.iter().rfind(|step| step.event <= event).or(self.steps.first())?;
        Some((step.event, step.column))
    }

    /// Counts the late messages: those that are not faded and that end in a later column than they start in.
    pub(crate) fn late_message_count(&self) -> usize {
        let is_late = |step: &&Step| match step.kind {
            StepKind::Receive(arrow) => {
                !self.exchange.arrows[arrow].is_faded && self.steps[self.send_steps[arrow]].column < step.column
            }
            _ => false,
        };
        self.steps.iter().filter(is_late).count()
    }

    /// Returns the total number of column borders that late messages cross, except those held up by a partition or cut.
    pub(crate) fn detours(&self) -> usize {
        let detour = |step: &Step| match step.kind {
            StepKind::Receive(index) => {
                let arrow = &self.exchange.arrows[index];
                (!arrow.is_faded && arrow.barrier.is_none())
                    .then(|| step.column - self.steps[self.send_steps[index]].column)
            }
            _ => None,
        };
        self.steps.iter().filter_map(detour).sum()
    }

    /// Returns the event with which a column begins.
    pub(crate) fn first_event(&self, column: usize) -> Option<u32> {
        self.steps.iter().find(|step| step.column == column).map(|step| step.event)
    }

    /// Returns the minimum total width of `columns`.
    pub(crate) fn width(&self, columns: Range<usize>) -> f64 {
        self.columns[columns].iter().map(|column| column.width).sum()
    }

    /// Returns the number of lines of the tallest heading among `columns`.
    pub(crate) fn heading_lines(&self, columns: Range<usize>) -> usize {
        self.columns[columns].iter().map(|column| 1 + column.details.len()).max().unwrap_or(0)
    }

    /// Returns the width of a step's box; 0 if it has none.
    pub(super) fn box_width(&self, step: &Step) -> f64 {
        let widest = step.lines.iter().map(|(text, bold)| Font(self.font.0, *bold).width(text)).max();
        widest.map_or(0.0, |width| f64::from(width) + 2.0 * BOX_PADDING)
    }

    /// Assigns the steps to columns. A send goes into the first column of its round that its lane has not passed yet,
    /// or else into a new column.
    fn choose_columns(&mut self) {
        let mut lane_columns = vec![0; self.exchange.clients + 1];
        for index in 0..self.steps.len() {
            let lane = self.steps[index].lane;
            let column = self.find_or_add_column(index, lane_columns[lane]);
            lane_columns[lane] = column;
            match &self.steps[index].kind {
                StepKind::Send(arrows) => {
                    for arrow in arrows {
                        self.send_steps[*arrow] = index;
                    }
                }
                // These notes cross all lanes.
                StepKind::Note(NoteKind::Network | NoteKind::Folded) => lane_columns.fill(column),
                _ => {}
            }

            // A client's request shares the column of the messages that it causes, and so does the result between them.
            let first = self.preceding_request(index).unwrap_or(index);
            for step in self.steps[first..=index].iter_mut().filter(|step| step.lane == lane) {
                step.column = column;
            }
        }
        if self.columns.is_empty() && !self.steps.is_empty() {
            self.columns.push(Column::default());
        }
    }

    /// Returns the column for the step at `index`, whose lane has advanced to `lane_column`.
    ///
    /// No lane moves backwards, and no message arrives before it is sent. An outcome stays with the step that caused
    /// it. Other notes, such as faults, go into the newest column or start one.
    fn find_or_add_column(&mut self, index: usize, lane_column: usize) -> usize {
        let step = &self.steps[index];
        match &step.kind {
            StepKind::Send(arrows) => {
                let round = Some(self.exchange.arrows[arrows[0]].round);
                let existing = (lane_column..self.columns.len()).find(|column| self.columns[*column].round == round);
                if let Some(column) = existing {
                    return column;
                }
                self.columns.push(Column { round, ..Column::default() });
                self.columns.len() - 1
            }
            StepKind::Receive(arrow) => lane_column.max(self.steps[self.send_steps[*arrow]].column),
            StepKind::Note(kind) if kind.is_protocol_outcome() => lane_column,
            StepKind::Note(NoteKind::Request) => self.columns.len().saturating_sub(1),
            StepKind::Note(_) => {
                if self.columns.is_empty() || self.note_starts_column(index) {
                    self.columns.push(Column::default());
                }
                self.columns.len() - 1
            }
        }
    }

    /// Returns whether the note at `index` gets a separate column. Consecutive notes of one kind share a column.
    fn note_starts_column(&self, index: usize) -> bool {
        let step = &self.steps[index];
        if index > 0 && self.steps[index - 1].kind == step.kind {
            return false;
        }
        match step.kind {
            StepKind::Note(NoteKind::Network | NoteKind::Folded) => true,
            // Avoid a separate column if it would bend the arrows of messages in flight.
            StepKind::Note(NoteKind::Stall | NoteKind::Omitted) => {
                let mut arrows = self.exchange.arrows.iter().filter(|arrow| !arrow.is_faded);
                !arrows.any(|arrow| arrow.sent < step.event && arrow.arrival() > Some(step.event))
            }
            _ => false,
        }
    }

    /// Returns the client request that directly precedes the step at `index` on its lane, ignoring results.
    fn preceding_request(&self, index: usize) -> Option<usize> {
        let lane = self.steps[index].lane;
        let previous = self.steps[..index]
            .iter()
            .rposition(|step| step.lane == lane && step.kind != StepKind::Note(NoteKind::Result))?;
        (self.steps[previous].kind == StepKind::Note(NoteKind::Request)).then_some(previous)
    }
}
