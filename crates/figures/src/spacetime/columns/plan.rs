//! Assigns each send, arrival and note to a column, and to an offset within that column.

use super::exchange::{Arrow, Exchange, Lane, NoteKind};
use crate::drawing::Ink;
use crate::spacetime::words;
use consensus_stage::text::Font;
use indexmap::IndexSet;
use std::ops::Range;

/// The space at both ends of a column, between two steps on a line, and around the words in a box.
const INSET: f64 = 8.0;
const GAP: f64 = 7.0;
const PADDING: f64 = 4.0;
/// The least horizontal length of an arrow, and the width of a marker.
pub const FLIGHT: f64 = 40.0;
pub const MARKER: f64 = 14.0;
/// The width from which words are broken into two lines, in sizes of the font.
const ONE_LINE: i32 = 8;

/// What happens at one point of a line.
#[derive(Debug, PartialEq)]
pub enum StepKind {
    /// The arrows with these indices leave, or the arrow with this index arrives or is stopped by a fault.
    Send(Vec<usize>),
    Receive(usize),
    Note(NoteKind),
}

#[derive(Debug)]
pub struct Step {
    /// Its first and its last event. A node may wait for its disk in between.
    pub event: u32,
    pub last_event: u32,
    pub lane: Lane,
    pub kind: StepKind,
    /// The words in its box, and whether each line is bold. The box of a sending ends at `x`, and that of a note begins there.
    pub lines: Vec<(String, bool)>,
    pub column: usize,
    /// The distance from the left edge of the column.
    pub x: f64,
    /// Whether its box counts a quorum.
    pub has_quorum: bool,
}

#[derive(Debug, Default)]
pub struct Column {
    pub round: Option<usize>,
    pub name: String,
    /// What all its messages have in common.
    pub details: Vec<String>,
    pub width: f64,
    /// The offset of its first arrival. A column is stretched just before that offset.
    pub landing: Option<f64>,
    /// The part of its width that only its heading needs.
    pub slack: f64,
}

/// An exchange in columns.
pub(crate) struct Plan {
    pub exchange: Exchange,
    pub(super) font: Font,
    /// In their true order.
    pub(super) steps: Vec<Step>,
    pub(super) columns: Vec<Column>,
    /// The step in which each arrow leaves.
    pub(super) starts: Vec<usize>,
}

impl Plan {
    /// `tall`: whether a box may have two lines.
    pub fn of(exchange: Exchange, font: Font, tall: bool) -> Plan {
        let (steps, starts) = (steps(&exchange, tall), vec![0; exchange.arrows.len()]);
        let mut plan = Plan { exchange, font, steps, columns: Vec::new(), starts };
        plan.choose_columns();
        (0..plan.columns.len()).for_each(|column| plan.name(column, tall));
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

    /// Returns the number of messages that miss their rounds but are still needed.
    pub fn late(&self) -> usize {
        let is_late = |step: &&Step| match step.kind {
            StepKind::Receive(arrow) => {
                !self.exchange.arrows[arrow].is_idle && self.steps[self.starts[arrow]].column < step.column
            }
            _ => false,
        };
        self.steps.iter().filter(is_late).count()
    }

    /// Returns the number of columns that such messages pass, unless they wait at a barrier.
    pub fn detours(&self) -> usize {
        let detour = |step: &Step| match step.kind {
            StepKind::Receive(index) => {
                let arrow = &self.exchange.arrows[index];
                (!arrow.is_idle && arrow.barrier.is_none()).then(|| step.column - self.steps[self.starts[index]].column)
            }
            _ => None,
        };
        self.steps.iter().filter_map(detour).sum()
    }

    /// Returns the event with which a column begins.
    pub fn first_event(&self, column: usize) -> Option<u32> {
        self.steps.iter().find(|step| step.column == column).map(|step| step.event)
    }

    /// Returns the least width of some columns.
    pub fn width(&self, columns: Range<usize>) -> f64 {
        self.columns[columns].iter().map(|column| column.width).sum()
    }

    /// Returns the most lines of a heading among `columns`.
    pub fn heading_lines(&self, columns: Range<usize>) -> usize {
        self.columns[columns].iter().map(|column| 1 + column.details.len()).max().unwrap_or(0)
    }

    /// Returns the width of a step's box; 0 if it has none.
    pub(super) fn box_width(&self, step: &Step) -> f64 {
        let widest = step.lines.iter().map(|(words, bold)| Font(self.font.0, *bold).width(words)).max();
        widest.map_or(0.0, |width| f64::from(width) + 2.0 * PADDING)
    }

    /// Assigns the steps to columns. A send goes into the first column of its round that its line has not passed, or else
    /// into a new one.
    fn choose_columns(&mut self) {
        let Plan { exchange, steps, columns, starts, .. } = self;
        let mut reached = vec![0; exchange.clients + 1];
        for index in 0..steps.len() {
            let (step, own) = (&steps[index], reached[steps[index].lane]);
            let column = match &step.kind {
                StepKind::Send(arrows) => {
                    arrows.iter().for_each(|arrow| starts[*arrow] = index);
                    let round = Some(exchange.arrows[arrows[0]].round);
                    let found = (own..columns.len()).find(|column| columns[*column].round == round);
                    columns.extend(found.is_none().then(|| Column { round, ..Column::default() }));
                    found.unwrap_or(columns.len() - 1)
                }
                StepKind::Receive(arrow) => own.max(steps[starts[*arrow]].column),
                StepKind::Note(NoteKind::Network | NoteKind::Folded) => {
                    let follows_same = steps[..index].last().is_some_and(|last| last.kind == step.kind);
                    columns.extend((!follows_same).then(Column::default));
                    reached.fill(columns.len() - 1);
                    columns.len() - 1
                }
                StepKind::Note(NoteKind::Stall | NoteKind::Omitted) => {
                    let follows_same = steps[..index].last().is_some_and(|last| last.kind == step.kind);
                    // A column of its own would bend the arrows that are under way.
                    let passes =
                        |own: &Arrow| !own.is_idle && own.sent < step.event && own.arrival() > Some(step.event);
                    let is_apart = columns.is_empty() || !follows_same && !exchange.arrows.iter().any(passes);
                    columns.extend(is_apart.then(Column::default));
                    columns.len() - 1
                }
                StepKind::Note(kind) if *kind <= NoteKind::Violation => own,
                StepKind::Note(NoteKind::Request) => columns.len().saturating_sub(1),
                StepKind::Note(_) => {
                    columns.extend(columns.is_empty().then(Column::default));
                    columns.len() - 1
                }
            };
            // A client's request shares the column of the messages that it causes, and so does the result between them.
            let (lane, is_result) = (step.lane, |own: &Step| own.kind == StepKind::Note(NoteKind::Result));
            let earlier = steps[..index].iter().rposition(|other| other.lane == lane && !is_result(other));
            let first = earlier.filter(|own| steps[*own].kind == StepKind::Note(NoteKind::Request)).unwrap_or(index);
            reached[lane] = column;
            steps[first..=index].iter_mut().filter(|own| own.lane == lane).for_each(|own| own.column = column);
        }
        columns.extend((columns.is_empty() && !steps.is_empty()).then(Column::default));
    }

    /// Writes what all messages of a column carry into its heading, and the rest into boxes at their senders.
    fn name(&mut self, column: usize, tall: bool) {
        let (arrows, font) = (&self.exchange.arrows, self.font);
        let mut sent: Vec<(&mut Step, Vec<&Arrow>)> = Vec::new();
        let mut names = IndexSet::new();
        for step in self.steps.iter_mut().filter(|step| step.column == column) {
            match &step.kind {
                StepKind::Send(own) => {
                    let own = own.iter().map(|arrow| &arrows[*arrow]).collect();
                    sent.push((step, own));
                }
                StepKind::Note(NoteKind::Network | NoteKind::Folded) => {
                    names.extend(step.lines.drain(..).map(|(words, _)| words))
                }
                StepKind::Note(NoteKind::Stall) => _ = names.insert(words::STALLED.to_owned()),
                _ => {}
            }
        }
        let mut firsts: Vec<&Arrow> = sent.iter().map(|(_, own)| own[0]).collect();
        firsts.sort_by_key(|arrow| arrow.ink == Ink::Alarm);
        names.extend(firsts.iter().map(|arrow| arrow.name.to_owned()));
        let mut common = firsts.first().map(|arrow| arrow.parts.clone()).unwrap_or_default();
        common.retain(|part| firsts.iter().all(|arrow| arrow.parts.contains(part)));
        // Several clients share one line, which has no space for a box each.
        if firsts.iter().all(|arrow| arrow.id.is_none()) {
            common = Vec::from_iter(IndexSet::<String>::from_iter(firsts.iter().flat_map(|arrow| arrow.parts.clone())));
            common.sort_by(String::cmp);
        }
        for (step, own) in &mut sent {
            let first = own[0];
            let mut parts: Vec<String> = first.parts.iter().filter(|part| !common.contains(part)).cloned().collect();
            if first.name != names[0] {
                parts.insert(0, first.name.to_owned());
            }
            let differs =
                |other: &&Arrow| other.from == first.from && other.sent == first.sent && other.parts != first.parts;
            if !parts.is_empty() && firsts.iter().any(differs) && !first.is_reply {
                parts.push(words::to(own.iter().map(|arrow| arrow.to)));
            }
            step.lines = broken(&parts, font, if tall { ONE_LINE * font.0 } else { i32::MAX })
                .into_iter()
                .map(|line| (line, false))
                .collect();
        }
        let name = Vec::from_iter(names).join(" / ");
        let details = broken(&common, font, Font(font.0, true).width(&name).max(ONE_LINE * font.0));
        (self.columns[column].name, self.columns[column].details) = (name, details);
    }

    /// Returns the space that a sending needs before its arrows.
    fn lead(&self, step: &Step) -> f64 {
        let StepKind::Send(arrows) = &step.kind else { return 0.0 };
        self.box_width(step) + if self.exchange.arrows[arrows[0]].after_timeout { MARKER } else { 0.0 }
    }

    /// Puts each step as far to the left as the steps before it allow. The sendings of a column line up where they can.
    fn position_steps(&mut self) {
        let mut line_up = vec![INSET; self.columns.len()];
        for step in &self.steps {
            line_up[step.column] = line_up[step.column].max(INSET + self.lead(step));
        }
        // For each line: the index of its last step, and the offset at which that step ends.
        let mut lasts: Vec<Option<(usize, f64)>> = vec![None; self.exchange.clients + 1];
        let mut reached = vec![INSET; self.columns.len()];
        for index in 0..self.steps.len() {
            let (step, arrows) = (&self.steps[index], &self.exchange.arrows);
            let column = step.column;
            let last = lasts[step.lane].map(|(last, end)| (&self.steps[last], end));
            let last = last.filter(|(last, _)| last.column == column);
            let free = last.map_or(INSET, |(_, end)| end + GAP);
            let mut landing = None;
            let (x, width) = match (&step.kind, last.map(|(last, end)| (&last.kind, end))) {
                (StepKind::Send(own), before) => {
                    let free = match before {
                        Some((StepKind::Note(_), end)) if step.lines.is_empty() => end,
                        _ => free,
                    };
                    let x = line_up[column].max(free + self.lead(step));
                    landing = own.iter().any(|arrow| arrows[*arrow].landing().is_none()).then_some(x + FLIGHT);
                    (x, 0.0)
                }
                (StepKind::Receive(arrow), before) => {
                    let (start, own) = (&self.steps[self.starts[*arrow]], &arrows[*arrow]);
                    let is_alike = |other: &Arrow| (other.round, &other.parts) == (own.round, &own.parts);
                    let free = match before {
                        Some((StepKind::Receive(other), end)) if is_alike(&arrows[*other]) => end,
                        // The arrows of its own node have to get clear of the line first.
                        Some((StepKind::Send(_), end)) => end + FLIGHT,
                        _ => free + GAP,
                    };
                    landing = (start.column == column).then_some(free.max(start.x + FLIGHT));
                    (landing.unwrap_or(free), 0.0)
                }
                (StepKind::Note(NoteKind::Network | NoteKind::Folded), _) => (INSET, MARKER),
                (StepKind::Note(NoteKind::Crash | NoteKind::Restart), _) => (free.max(reached[column]), MARKER),
                (StepKind::Note(_), Some((StepKind::Receive(_), end))) => (end, self.box_width(step)),
                (StepKind::Note(NoteKind::Omitted), Some((StepKind::Send(_), end))) => {
                    (end + FLIGHT, self.box_width(step))
                }
                (StepKind::Note(_), _) => (free, self.box_width(step)),
            };
            if matches!(step.kind, StepKind::Note(NoteKind::Network | NoteKind::Folded)) {
                lasts.fill(Some((index, x + width)));
            }
            lasts[step.lane] = Some((index, x + width));
            reached[column] = reached[column].max(x + width);
            self.steps[index].x = x;
            let own = &mut self.columns[column];
            own.landing = own.landing.into_iter().chain(landing).reduce(f64::min);
            own.width = own.width.max(landing.unwrap_or(0.0).max(x + width) + INSET);
        }
        for column in &mut self.columns {
            let details = column.details.iter().map(|line| self.font.width(line));
            let heading = details.fold(Font(self.font.0, true).width(&column.name), i32::max);
            column.slack = (f64::from(heading) + INSET - column.width).max(0.0);
            column.width += column.slack;
        }
    }
}

/// Returns a list in one line of at most `width`, or else in two that are as short as they can be.
fn broken(parts: &[String], font: Font, width: i32) -> Vec<String> {
    let whole = parts.join(", ");
    let (units, joint) = if parts.len() > 1 {
        (parts.iter().map(String::as_str).collect(), ", ")
    } else {
        (Vec::from_iter(whole.split(' ')), " ")
    };
    let halves = (1..units.len()).map(|cut| vec![units[..cut].join(joint), units[cut..].join(joint)]);
    let best = halves.min_by_key(|lines| lines.iter().map(|line| font.width(line)).max());
    best.filter(|_| font.width(&whole) > width).unwrap_or_else(|| Vec::from_iter((!whole.is_empty()).then_some(whole)))
}

/// Returns the steps in the order of the run. Consecutive sends of a node are one step, as is a result with its cause.
fn steps(exchange: &Exchange, tall: bool) -> Vec<Step> {
    let step = |event, lane, kind, lines| {
        let has_quorum = kind == StepKind::Note(NoteKind::Quorum);
        Step { event, last_event: event, lane, kind, lines, column: 0, x: 0.0, has_quorum }
    };
    // Within an event: the request, the arrival, the notes, the sendings, the reply.
    let mut all: Vec<(u8, Step)> = Vec::new();
    for (index, arrow) in exchange.arrows.iter().enumerate() {
        let rank = if arrow.from == exchange.clients { 0 } else { 20 };
        all.push((rank, step(arrow.sent, arrow.from, StepKind::Send(vec![index]), Vec::new())));
        let rank = if arrow.to == exchange.clients || arrow.stopped_by.is_some() { 21 } else { 1 };
        all.extend(arrow.landing().map(|event| (rank, step(event, arrow.to, StepKind::Receive(index), Vec::new()))));
    }
    for note in &exchange.notes {
        let is_bold = matches!(note.kind, NoteKind::Result | NoteKind::Violation);
        let lines = Vec::from_iter((!note.words.is_empty()).then(|| (note.words.clone(), is_bold)));
        let rank = match note.kind {
            NoteKind::Request => 0,
            NoteKind::Restart => 1,
            NoteKind::Stall => 22,
            kind => 2 + kind as u8,
        };
        all.push((rank, step(note.event, note.lane, StepKind::Note(note.kind), lines)));
    }
    all.sort_by_key(|(rank, step)| (step.event, *rank));
    let mut steps: Vec<Step> = Vec::new();
    // For each line, the steps since it has last done anything but send.
    let mut open: Vec<Vec<usize>> = vec![Vec::new(); exchange.clients + 1];
    for (_, step) in all {
        let joins = |earlier: &usize| match (&steps[*earlier].kind, &step.kind) {
            (StepKind::Send(earlier), StepKind::Send(own)) => {
                let [earlier, own] = [earlier[0], own[0]].map(|arrow| &exchange.arrows[arrow]);
                (earlier.round, earlier.name, &earlier.parts) == (own.round, own.name, &own.parts)
            }
            (StepKind::Note(NoteKind::Quorum | NoteKind::Rule), StepKind::Note(NoteKind::Result))
            | (StepKind::Note(NoteKind::Quorum), StepKind::Note(NoteKind::Rule))
            | (StepKind::Note(NoteKind::Request), StepKind::Note(NoteKind::Result)) => {
                tall && steps[*earlier].lines.len() == 1
            }
            _ => false,
        };
        let last = open[step.lane].last().copied();
        let at_once = open[step.lane].iter().copied().filter(|earlier| steps[*earlier].event == step.event);
        match (last.into_iter().chain(at_once).find(joins).map(|earlier| &mut steps[earlier]), step.kind) {
            (Some(Step { kind: StepKind::Send(arrows), .. }), StepKind::Send(own)) => arrows.extend(own),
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
                    StepKind::Note(NoteKind::Network | NoteKind::Folded) => open.iter_mut().for_each(Vec::clear),
                    _ => open[step.lane].clear(),
                }
                open[step.lane].push(steps.len());
                steps.push(Step { kind, ..step });
            }
        }
    }
    steps
}
