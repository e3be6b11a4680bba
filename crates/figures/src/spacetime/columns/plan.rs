//! Computes the horizontal layout of a space–time diagram with one column per round of messages.
//!
//! The input is an [`Exchange`]: message arrows, and notes such as a quorum count or a crash. Each send, arrival and
//! note becomes a *step* on a node's horizontal line (its *lane*), and gets a column and an offset within it.

use super::exchange::{Arrow, Exchange, Lane, NoteKind};
use crate::drawing::Ink;
use crate::spacetime::words;
use consensus_stage::text::Font;
use indexmap::IndexSet;
use std::ops::Range;

/// The margin at both ends of a column, in pixels like all lengths here.
const COLUMN_MARGIN: f64 = 8.0;
/// The gap between two steps on a lane.
const STEP_GAP: f64 = 7.0;
/// The padding on each side of the text in a box.
const BOX_PADDING: f64 = 4.0;
pub const MIN_ARROW_WIDTH: f64 = 40.0;
pub const MARKER_WIDTH: f64 = 14.0;
/// The width above which a text wraps into two lines, as a multiple of the font size.
const WRAP_WIDTH_EM: i32 = 8;

// The order of the steps within one event.
const RANK_REQUEST: u8 = 0;
const RANK_ARRIVAL: u8 = 1;
const RANK_FIRST_NOTE: u8 = 2;
const RANK_SEND: u8 = 20;
const RANK_AFTER_SEND: u8 = 21;
const RANK_STALL: u8 = 22;

/// What happens at one point of a lane.
#[derive(Debug, PartialEq)]
pub enum StepKind {
    /// The arrows with these indices leave.
    Send(Vec<usize>),
    /// The arrow with this index arrives or is stopped by a fault.
    Receive(usize),
    Note(NoteKind),
}

#[derive(Debug)]
pub struct Step {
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
pub struct Column {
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
    pub fn of(exchange: Exchange, font: Font, allow_two_lines: bool) -> Plan {
        let steps = merge_steps(&exchange, sorted_steps(&exchange), allow_two_lines);
        let send_steps = vec![0; exchange.arrows.len()];
        let mut plan = Plan { exchange, font, steps, columns: Vec::new(), send_steps };
        plan.choose_columns();
        (0..plan.columns.len()).for_each(|column| plan.label_column(column, allow_two_lines));
        plan.position_steps();
        plan
    }

    pub fn columns(&self) -> usize {
        self.columns.len()
    }

    /// Returns the last event with a step that is no later than `event`, and the column of that step.
    pub fn nearest(&self, event: u32) -> Option<(u32, usize)> {
        let step = self.steps.iter().rfind(|step| step.event <= event).or(self.steps.first())?;
        Some((step.event, step.column))
    }

    /// Counts the late messages: those that are not faded and that end in a later column than they start in.
    pub fn late_message_count(&self) -> usize {
        let is_late = |step: &&Step| match step.kind {
            StepKind::Receive(arrow) => {
                !self.exchange.arrows[arrow].is_faded && self.steps[self.send_steps[arrow]].column < step.column
            }
            _ => false,
        };
        self.steps.iter().filter(is_late).count()
    }

    /// Returns the total number of column borders that late messages cross, except those held up by a partition or cut.
    pub fn detours(&self) -> usize {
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
    pub fn first_event(&self, column: usize) -> Option<u32> {
        self.steps.iter().find(|step| step.column == column).map(|step| step.event)
    }

    /// Returns the minimum total width of `columns`.
    pub fn width(&self, columns: Range<usize>) -> f64 {
        self.columns[columns].iter().map(|column| column.width).sum()
    }

    /// Returns the number of lines of the tallest heading among `columns`.
    pub fn heading_lines(&self, columns: Range<usize>) -> usize {
        self.columns[columns].iter().map(|column| 1 + column.details.len()).max().unwrap_or(0)
    }

    /// Returns the width of a step's box; 0 if it has none.
    pub(super) fn box_width(&self, step: &Step) -> f64 {
        let widest = step.lines.iter().map(|(words, bold)| Font(self.font.0, *bold).width(words)).max();
        widest.map_or(0.0, |width| f64::from(width) + 2.0 * BOX_PADDING)
    }

    /// Assigns the steps to columns. A send goes into the first column of its round that its lane has not passed yet,
    /// or else into a new column.
    fn choose_columns(&mut self) {
        let Plan { exchange, steps, columns, send_steps, .. } = self;
        let mut lane_columns = vec![0; exchange.clients + 1];
        for index in 0..steps.len() {
            let step = &steps[index];
            let current = lane_columns[step.lane];
            let follows_same_kind = steps[..index].last().is_some_and(|previous| previous.kind == step.kind);
            let column = match &step.kind {
                StepKind::Send(arrows) => {
                    arrows.iter().for_each(|arrow| send_steps[*arrow] = index);
                    let round = Some(exchange.arrows[arrows[0]].round);
                    let found = (current..columns.len()).find(|column| columns[*column].round == round);
                    if found.is_none() {
                        columns.push(Column { round, ..Column::default() });
                    }
                    found.unwrap_or(columns.len() - 1)
                }
                StepKind::Receive(arrow) => current.max(steps[send_steps[*arrow]].column),
                StepKind::Note(NoteKind::Network | NoteKind::Folded) => {
                    if !follows_same_kind {
                        columns.push(Column::default());
                    }
                    lane_columns.fill(columns.len() - 1);
                    columns.len() - 1
                }
                StepKind::Note(NoteKind::Stall | NoteKind::Omitted) => {
                    // Avoid a separate column if it would bend the arrows of messages in flight.
                    let is_in_flight = |arrow: &Arrow| {
                        !arrow.is_faded && arrow.sent < step.event && arrow.arrival() > Some(step.event)
                    };
                    if columns.is_empty() || (!follows_same_kind && !exchange.arrows.iter().any(is_in_flight)) {
                        columns.push(Column::default());
                    }
                    columns.len() - 1
                }
                StepKind::Note(kind) if *kind <= NoteKind::Violation => current,
                StepKind::Note(NoteKind::Request) => columns.len().saturating_sub(1),
                StepKind::Note(_) => {
                    if columns.is_empty() {
                        columns.push(Column::default());
                    }
                    columns.len() - 1
                }
            };
            // A client's request shares the column of the messages that it causes, and so does the result between them.
            let lane = step.lane;
            let is_result = |other: &Step| other.kind == StepKind::Note(NoteKind::Result);
            let earlier = steps[..index].iter().rposition(|other| other.lane == lane && !is_result(other));
            let first =
                earlier.filter(|other| steps[*other].kind == StepKind::Note(NoteKind::Request)).unwrap_or(index);
            lane_columns[lane] = column;
            steps[first..=index].iter_mut().filter(|other| other.lane == lane).for_each(|other| other.column = column);
        }
        if columns.is_empty() && !steps.is_empty() {
            columns.push(Column::default());
        }
    }

    /// Puts the fields that all messages of a column share into its heading, and the others into boxes at their
    /// senders.
    fn label_column(&mut self, column: usize, allow_two_lines: bool) {
        let arrows = &self.exchange.arrows;
        let font = self.font;
        let mut sends: Vec<(&mut Step, Vec<&Arrow>)> = Vec::new();
        let mut names = IndexSet::new();
        for step in self.steps.iter_mut().filter(|step| step.column == column) {
            match &step.kind {
                StepKind::Send(indices) => {
                    let step_arrows = indices.iter().map(|arrow| &arrows[*arrow]).collect();
                    sends.push((step, step_arrows));
                }
                StepKind::Note(NoteKind::Network | NoteKind::Folded) => {
                    names.extend(step.lines.drain(..).map(|(words, _)| words))
                }
                StepKind::Note(NoteKind::Stall) => _ = names.insert(words::STALLED.to_owned()),
                _ => {}
            }
        }
        let mut first_arrows: Vec<&Arrow> = sends.iter().map(|(_, step_arrows)| step_arrows[0]).collect();
        // Name rejections last.
        first_arrows.sort_by_key(|arrow| arrow.ink == Ink::Alarm);
        names.extend(first_arrows.iter().map(|arrow| arrow.name.to_owned()));
        let mut common = first_arrows.first().map(|arrow| arrow.parts.clone()).unwrap_or_default();
        common.retain(|part| first_arrows.iter().all(|arrow| arrow.parts.contains(part)));
        // All clients share one lane, which has no room for a box each, so the heading lists all their commands.
        if first_arrows.iter().all(|arrow| arrow.id.is_none()) {
            common = Vec::from_iter(IndexSet::<String>::from_iter(
                first_arrows.iter().flat_map(|arrow| arrow.parts.clone()),
            ));
            common.sort_by(String::cmp);
        }
        for (step, step_arrows) in &mut sends {
            let first = step_arrows[0];
            let mut parts: Vec<String> = first.parts.iter().filter(|part| !common.contains(part)).cloned().collect();
            if first.name != names[0] {
                parts.insert(0, first.name.to_owned());
            }
            let differs =
                |other: &&Arrow| other.from == first.from && other.sent == first.sent && other.parts != first.parts;
            if !parts.is_empty() && first_arrows.iter().any(differs) && !first.is_reply {
                parts.push(words::to(step_arrows.iter().map(|arrow| arrow.to)));
            }
            let max_width = if allow_two_lines { WRAP_WIDTH_EM * font.0 } else { i32::MAX };
            step.lines = wrap(&parts, font, max_width).into_iter().map(|line| (line, false)).collect();
        }
        let name = Vec::from_iter(names).join(" / ");
        let details = wrap(&common, font, Font(font.0, true).width(&name).max(WRAP_WIDTH_EM * font.0));
        self.columns[column].name = name;
        self.columns[column].details = details;
    }

    /// Returns the width of the box and the timeout marker that precede the arrows of a send.
    fn width_before_send(&self, step: &Step) -> f64 {
        let StepKind::Send(arrows) = &step.kind else { return 0.0 };
        self.box_width(step) + if self.exchange.arrows[arrows[0]].after_timeout { MARKER_WIDTH } else { 0.0 }
    }

    /// Puts each step as far to the left as the earlier steps allow. The sends of a column are aligned where possible.
    fn position_steps(&mut self) {
        let mut aligned_send_x = vec![COLUMN_MARGIN; self.columns.len()];
        for step in &self.steps {
            aligned_send_x[step.column] = aligned_send_x[step.column].max(COLUMN_MARGIN + self.width_before_send(step));
        }
        // For each lane: the index of its last step, and the offset at which that step ends.
        let mut last_steps: Vec<Option<(usize, f64)>> = vec![None; self.exchange.clients + 1];
        let mut used_widths = vec![COLUMN_MARGIN; self.columns.len()];
        for index in 0..self.steps.len() {
            let step = &self.steps[index];
            let arrows = &self.exchange.arrows;
            let column = step.column;
            let last = last_steps[step.lane].map(|(last, end)| (&self.steps[last], end));
            let last = last.filter(|(last, _)| last.column == column);
            let min_x = last.map_or(COLUMN_MARGIN, |(_, end)| end + STEP_GAP);
            let mut arrival_x = None;
            let (x, width) = match (&step.kind, last.map(|(last, end)| (&last.kind, end))) {
                (StepKind::Send(sent), previous) => {
                    let min_x = match previous {
                        Some((StepKind::Note(_), end)) if step.lines.is_empty() => end,
                        _ => min_x,
                    };
                    let x = aligned_send_x[column].max(min_x + self.width_before_send(step));
                    if sent.iter().any(|arrow| arrows[*arrow].end_event().is_none()) {
                        arrival_x = Some(x + MIN_ARROW_WIDTH);
                    }
                    (x, 0.0)
                }
                (StepKind::Receive(arrow), previous) => {
                    let start = &self.steps[self.send_steps[*arrow]];
                    let received = &arrows[*arrow];
                    let is_alike = |other: &Arrow| (other.round, &other.parts) == (received.round, &received.parts);
                    let min_x = match previous {
                        Some((StepKind::Receive(other), end)) if is_alike(&arrows[*other]) => end,
                        // Leave room for the arrows that the node has just sent.
                        Some((StepKind::Send(_), end)) => end + MIN_ARROW_WIDTH,
                        _ => min_x + STEP_GAP,
                    };
                    if start.column == column {
                        arrival_x = Some(min_x.max(start.x + MIN_ARROW_WIDTH));
                    }
                    (arrival_x.unwrap_or(min_x), 0.0)
                }
                (StepKind::Note(NoteKind::Network | NoteKind::Folded), _) => (COLUMN_MARGIN, MARKER_WIDTH),
                (StepKind::Note(NoteKind::Crash | NoteKind::Restart), _) => {
                    (min_x.max(used_widths[column]), MARKER_WIDTH)
                }
                (StepKind::Note(_), Some((StepKind::Receive(_), end))) => (end, self.box_width(step)),
                (StepKind::Note(NoteKind::Omitted), Some((StepKind::Send(_), end))) => {
                    (end + MIN_ARROW_WIDTH, self.box_width(step))
                }
                (StepKind::Note(_), _) => (min_x, self.box_width(step)),
            };
            if matches!(step.kind, StepKind::Note(NoteKind::Network | NoteKind::Folded)) {
                last_steps.fill(Some((index, x + width)));
            }
            last_steps[step.lane] = Some((index, x + width));
            used_widths[column] = used_widths[column].max(x + width);
            self.steps[index].x = x;
            let column = &mut self.columns[column];
            column.arrival_x = column.arrival_x.into_iter().chain(arrival_x).reduce(f64::min);
            column.width = column.width.max(arrival_x.unwrap_or(0.0).max(x + width) + COLUMN_MARGIN);
        }
        self.widen_for_headings();
    }

    /// Widens each column that is narrower than its heading.
    fn widen_for_headings(&mut self) {
        for column in &mut self.columns {
            let details = column.details.iter().map(|line| self.font.width(line));
            let heading = details.fold(Font(self.font.0, true).width(&column.name), i32::max);
            column.slack = (f64::from(heading) + COLUMN_MARGIN - column.width).max(0.0);
            column.width += column.slack;
        }
    }
}

/// Joins `parts` into one line if that fits `width`, or else into two lines that are as short as possible.
fn wrap(parts: &[String], font: Font, width: i32) -> Vec<String> {
    let whole = parts.join(", ");
    let (units, separator) = if parts.len() > 1 {
        (parts.iter().map(String::as_str).collect(), ", ")
    } else {
        (Vec::from_iter(whole.split(' ')), " ")
    };
    let halves = (1..units.len()).map(|cut| vec![units[..cut].join(separator), units[cut..].join(separator)]);
    let best = halves.min_by_key(|lines| lines.iter().map(|line| font.width(line)).max());
    match best {
        Some(lines) if font.width(&whole) > width => lines,
        _ if whole.is_empty() => Vec::new(),
        _ => vec![whole],
    }
}

/// Returns one step for each send, arrival and note, in the order in which they happened.
fn sorted_steps(exchange: &Exchange) -> impl Iterator<Item = Step> {
    let step = |event, lane, kind, lines| {
        let has_quorum = kind == StepKind::Note(NoteKind::Quorum);
        Step { event, last_event: event, lane, kind, lines, column: 0, x: 0.0, has_quorum }
    };
    let mut ranked: Vec<(u8, Step)> = Vec::new();
    for (index, arrow) in exchange.arrows.iter().enumerate() {
        let rank = if arrow.from == exchange.clients { RANK_REQUEST } else { RANK_SEND };
        ranked.push((rank, step(arrow.sent, arrow.from, StepKind::Send(vec![index]), Vec::new())));
        let rank =
            if arrow.to == exchange.clients || arrow.stopped_by.is_some() { RANK_AFTER_SEND } else { RANK_ARRIVAL };
        ranked
            .extend(arrow.end_event().map(|event| (rank, step(event, arrow.to, StepKind::Receive(index), Vec::new()))));
    }
    for note in &exchange.notes {
        let is_bold = matches!(note.kind, NoteKind::Result | NoteKind::Violation);
        let lines = if note.words.is_empty() { Vec::new() } else { vec![(note.words.clone(), is_bold)] };
        let rank = match note.kind {
            NoteKind::Request => RANK_REQUEST,
            NoteKind::Restart => RANK_ARRIVAL,
            NoteKind::Stall => RANK_STALL,
            kind => RANK_FIRST_NOTE + kind as u8,
        };
        ranked.push((rank, step(note.event, note.lane, StepKind::Note(note.kind), lines)));
    }
    ranked.sort_by_key(|(rank, step)| (step.event, *rank));
    ranked.into_iter().map(|(_, step)| step)
}

/// Merges a node's consecutive sends of equal messages into one step, and likewise a result with its cause.
fn merge_steps(exchange: &Exchange, sorted: impl Iterator<Item = Step>, allow_two_lines: bool) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    // For each lane, the candidates for merging: its last step that is not a send, and all sends since then.
    let mut candidates: Vec<Vec<usize>> = vec![Vec::new(); exchange.clients + 1];
    for step in sorted {
        let can_merge = |earlier: &usize| match (&steps[*earlier].kind, &step.kind) {
            (StepKind::Send(earlier), StepKind::Send(later)) => {
                let [earlier, later] = [earlier[0], later[0]].map(|arrow| &exchange.arrows[arrow]);
                (earlier.round, earlier.name, &earlier.parts) == (later.round, later.name, &later.parts)
            }
            (StepKind::Note(NoteKind::Quorum | NoteKind::Rule), StepKind::Note(NoteKind::Result))
            | (StepKind::Note(NoteKind::Quorum), StepKind::Note(NoteKind::Rule))
            | (StepKind::Note(NoteKind::Request), StepKind::Note(NoteKind::Result)) => {
                allow_two_lines && steps[*earlier].lines.len() == 1
            }
            _ => false,
        };
        let last = candidates[step.lane].last().copied();
        let in_same_event = candidates[step.lane].iter().copied().filter(|earlier| steps[*earlier].event == step.event);
        let target = last.into_iter().chain(in_same_event).find(can_merge);
        match (target.map(|earlier| &mut steps[earlier]), step.kind) {
            (Some(Step { kind: StepKind::Send(arrows), .. }), StepKind::Send(later)) => arrows.extend(later),
            (Some(earlier), kind) => {
                if earlier.kind != StepKind::Note(NoteKind::Request) {
                    earlier.kind = kind;
                }
                earlier.last_event = step.event;
                earlier.lines.extend(step.lines);
            }
            (None, kind) => {
                match kind {
                    StepKind::Send(_) => {}
                    StepKind::Note(NoteKind::Network | NoteKind::Folded) => candidates.iter_mut().for_each(Vec::clear),
                    _ => candidates[step.lane].clear(),
                }
                candidates[step.lane].push(steps.len());
                steps.push(Step { kind, ..step });
            }
        }
    }
    steps
}
