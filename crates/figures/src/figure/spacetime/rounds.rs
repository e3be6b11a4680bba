//! A space–time diagram on the axis of rounds. Its columns wrap into strips, like the words of a text.

use super::{PAGE_MM, blank, foot, lane};
use crate::drawing::{Align, Form, Ink, Style, Text, line_height};
use crate::figure::excerpt::{Excerpt, Filter};
use crate::figure::extent::Extent;
use crate::figure::sheet::{self, Sheet};
use crate::figure::{WIDTH_MM, words};
use crate::spacetime::columns::{Exchange, Frame, Plan, Strip};
use crate::spacetime::content::{Content, Heading, Span};
use crate::spacetime::words::CLIENT;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Scheduler;
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, World};
use consensus_stage::beats::{Beat, BeatClaim};
use consensus_stage::english::upper;
use consensus_stage::geometry::{Rect, point};
use consensus_stage::protocols;
use consensus_stage::text::{BOLD, SMALL};
use indexmap::IndexSet;
use std::collections::BTreeSet;
use std::ops::Range;

/// The space for the names of the lines, around the outer lines, and for the numbers below a strip.
const NAMES: f64 = 46.0;
const OUTSIDE: f64 = 20.0;
const NUMBERS: f64 = 20.0;
/// The space for the times below a strip.
const TIMES: f64 = 14.0;

/// The most strips, and the most messages that miss their rounds, in a diagram that is clearer than one of steps.
const STRIPS: usize = 3;
const LATE: usize = 14;
/// Its greatest height, mm. The title and the notes need the rest of the page.
const HEIGHT_MM: f64 = 215.0;

/// The number of nodes from which the lines of several strips are closer together, and their distance then.
const CLOSE: (usize, f64) = (6, 35.0);

/// The most that a diagram may hold: strips, messages, and columns that they pass after missing their rounds.
#[derive(Clone, Copy)]
pub struct Density {
    pub strips: usize,
    pub messages: usize,
    pub detours: usize,
}

/// A diagram with its advice.
pub struct Drawn {
    pub sheet: Sheet,
    pub advice: Vec<String>,
    pub is_clear: bool,
}

/// Draws a range with its causes; `None` if it has no messages, too many, or a round that is wider than the paper.
/// `reads_on`: whether its last rounds may end after it.
pub fn draw(session: &Session, extent: &Extent, filter: &Filter<'_>, reads_on: bool, width_mm: u64) -> Option<Drawn> {
    let mut excerpt = Excerpt::of(session, extent, extent.times.1, filter);
    if excerpt.crowded {
        return None;
    }
    let description = excerpt.sentences.iter().map(|sentence| format!("{sentence} ")).collect::<String>();
    excerpt.number(session.world(), &if filter.options.bare { Vec::new() } else { unseen(&extent.beats) });
    let (world, exchange) = excerpt.close(session, &extent.beats, filter, reads_on);
    write(&world, excerpt, exchange, &description, false, width_mm)
}

/// Draws an episode, with the time at which each column begins; `None` if it has no messages, or a round that is wider than
/// the paper.
pub fn draw_episode(world: &World, excerpt: Excerpt, exchange: Exchange, width_mm: u64) -> Option<Drawn> {
    let marks = excerpt.content.marks.iter().filter(|_| !excerpt.sentences.is_empty());
    let description: String = marks.map(|mark| format!("{}. ", upper(&mark.sentence()))).collect();
    let is_timed = world.scenario().network.scheduler != Scheduler::Manual;
    write(world, excerpt, exchange, &description, is_timed, width_mm)
}

/// Returns the number of strips that an exchange takes at the default width; `None` if it is too dense.
pub fn strips_within(world: &World, exchange: Exchange, most: Density) -> Option<usize> {
    let plan = (exchange.messages.len() <= most.messages).then(|| Plan::of(exchange, SMALL, lane(world) > 40.0))?;
    let strips = wrapped(&plan, f64::from(sheet::width_of(WIDTH_MM.2)) - NAMES)?.len();
    (strips <= most.strips && plan.detours() <= most.detours).then_some(strips)
}

fn write(
    world: &World,
    mut excerpt: Excerpt,
    exchange: Exchange,
    description: &str,
    is_timed: bool,
    width_mm: u64,
) -> Option<Drawn> {
    let description = words::spacetime(exchange.messages.len()) + description;
    let protocol = world.scenario().protocol;
    if exchange.has_replies_to_clients() && protocol.tolerates_liars() {
        excerpt.notes.push(words::ALL_REPLY.to_owned());
    }
    excerpt.notes.extend(protocols::view(protocol).narration.premise.map(str::to_owned));
    excerpt.notes.push(words::ROUNDS.to_owned());
    let mut sheet = Sheet { description, ..blank(&excerpt, width_mm) };
    sheet.notes.push(excerpt.notes.join(" "));
    if sheet.broken.is_some() {
        sheet.name_liars(world);
    }
    let plan = Plan::of(exchange, SMALL, lane(world) > 40.0);
    let strips = wrapped(&plan, f64::from(sheet.width) - NAMES).filter(|_| !plan.exchange.messages.is_empty())?;
    let Content { spans, headings, .. } = &excerpt.content;
    let mut page = Page { plan: &plan, world, spans, headings, is_timed, y: 0.0 };
    let used: BTreeSet<_> = strips.iter().flat_map(|columns| page.strip(&mut sheet, columns.clone()).markers).collect();
    foot::write(&mut sheet, world, &excerpt, &used, page.y);
    let mut advice = excerpt.advice;
    advice.extend((sheet.height_mm() > PAGE_MM).then(|| words::TALL.to_owned()));
    let is_clear = strips.len() <= STRIPS && plan.late() <= LATE && sheet.height_mm() <= HEIGHT_MM && advice.is_empty();
    Some(Drawn { sheet, advice, is_clear })
}

/// Returns the beats that say what no arrow shows: a fault, or the rule behind a step. Only the first beat of each rule
/// counts, and only the first delivery with a reason.
pub fn unseen(beats: &[Beat]) -> Vec<Beat> {
    let mut rules = IndexSet::new();
    let is_unseen = |beat: &&Beat| match &beat.claim {
        BeatClaim::Delivered { reason, .. } => reason.is_some() && rules.insert(""),
        BeatClaim::Applied { reason, .. } => rules.insert(reason.rule),
        BeatClaim::Sent { reason, .. } | BeatClaim::Leads { reason, .. } => {
            reason.as_ref().is_some_and(|reason| rules.insert(reason.rule))
        }
        BeatClaim::Answered { answers, .. } => {
            let refusals = answers.iter().filter(|answer| !answer.yes).filter_map(|answer| answer.reason.as_ref());
            refusals.filter(|reason| rules.insert(reason.rule)).count() > 0
        }
        BeatClaim::Faults(faults) => {
            faults.iter().any(|own| !matches!(own.event.kind, EventKind::Crash | EventKind::Start))
        }
        BeatClaim::TimedOut { .. } | BeatClaim::Committed { .. } | BeatClaim::Lost | BeatClaim::Ended => false,
        _ => true,
    };
    beats.iter().filter(is_unseen).cloned().collect()
}

/// Returns the columns of each strip, as evenly filled as they can be; `None` if one column is too wide.
fn wrapped(plan: &Plan, width: f64) -> Option<Vec<Range<usize>>> {
    let within = |limit: f64| {
        let mut strips: Vec<Range<usize>> = Vec::new();
        for column in 0..plan.columns() {
            match strips.last_mut().filter(|last| plan.width(last.start..column + 1) <= limit) {
                Some(last) => last.end += 1,
                None => strips.push(column..column + 1),
            }
        }
        strips
    };
    let fewest = within(width).len();
    let even = (5..=10).map(|tenths| within(width * f64::from(tenths) / 10.0)).find(|strips| strips.len() == fewest)?;
    even.iter().all(|strip| plan.width(strip.clone()) <= width).then_some(even)
}

/// The strips, written from top to bottom.
struct Page<'a> {
    plan: &'a Plan,
    world: &'a World,
    spans: &'a [Span],
    /// The events of the numbered sentences.
    headings: &'a [Heading],
    /// Whether the columns have their times below them.
    is_timed: bool,
    y: f64,
}

impl Page<'_> {
    fn strip(&mut self, sheet: &mut Sheet, columns: Range<usize>) -> Strip {
        let (lane, nodes) = (lane(self.world), usize::from(self.world.scenario().nodes));
        let lane = if nodes >= CLOSE.0 && columns.len() < self.plan.columns() { lane.min(CLOSE.1) } else { lane };
        let top = (line_height(SMALL) + 1.0) * self.plan.heading_lines(columns.clone()) as f64 + OUTSIDE;
        let clients = self.plan.exchange.has_clients().then_some(top - 6.0);
        let first = clients.map_or(top, |y| y + 38.0);
        // The sides of the last partition lie together.
        let division = self.plan.exchange.divisions.iter().rfind(|division| division.sides.len() > 1);
        let mut order = Vec::from_iter(NodeId::all(nodes));
        order.sort_by_key(|node| division.map(|own| own.sides.iter().position(|side| side.contains(*node))));
        let row = |node: NodeId| first + lane * order.iter().position(|own| *own == node).unwrap_or(0) as f64;
        let rows: Vec<f64> = NodeId::all(nodes).map(row).chain(clients).collect();
        let mut area = Rect::from_edges(NAMES, 0.0, sheet.width.into(), first + lane * (nodes - 1) as f64 + OUTSIDE);
        let is_last = columns.end == self.plan.columns();
        let mut strip = self
            .plan
            .draw(columns.clone(), &Frame { area, rows: &rows, spans: self.spans, align: Align::Left, told: &[] });
        let names = NodeId::all(nodes).map(|node| node.to_string()).chain([CLIENT.to_owned()]);
        for (name, y) in names.zip(&rows) {
            strip.drawing.write(Text::new(&name, point(0.0, *y), Align::Left, BOLD), Ink::Text);
        }
        if self.is_timed {
            self.times(&mut strip, area.bottom() + TIMES / 2.0 - 1.0, &columns);
            area.height += TIMES;
        }
        let has_numbers = self.number(&mut strip, area, &columns);
        sheet.drawing.append_lower(std::mem::take(&mut strip.drawing), self.y);
        self.y += area.bottom() + if has_numbers { NUMBERS } else { 0.0 } + if is_last { 6.0 } else { 18.0 };
        strip
    }

    /// Writes the time at which each column begins, where there is space.
    fn times(&self, strip: &mut Strip, y: f64, columns: &Range<usize>) {
        let mut free = 0.0;
        for (column, edges) in columns.clone().zip(strip.edges.windows(2)) {
            let Some(event) = self.plan.first_event(column) else { continue };
            let time = words::time(self.world.trace().events[event as usize].at);
            let left = edges[0].min(edges[1] - f64::from(SMALL.width(&time)) - 4.0);
            let text = Text::new(&time, point(left, y), Align::Left, SMALL);
            if left >= free {
                free = text.area.right() + 4.0;
                strip.drawing.write(text, Ink::Soft);
            }
        }
    }

    /// Writes the number of each sentence below the step that it describes. Returns whether the strip has any.
    fn number(&self, strip: &mut Strip, area: Rect, columns: &Range<usize>) -> bool {
        let place = |(heading, number): (&Heading, usize)| {
            let (event, _) = self.plan.nearest(heading.event).filter(|(_, column)| columns.contains(column))?;
            Some((strip.events.iter().rfind(|(own, _)| *own == event)?.1.x + 7.0, number))
        };
        let mut places: Vec<(f64, usize)> = self.headings.iter().zip(1..).filter_map(place).collect();
        places.sort_by(|a, b| a.0.total_cmp(&b.0));
        let mut free = 0.0_f64;
        for (count, (x, number)) in places.iter().enumerate() {
            let latest = area.right() - NUMBERS * (places.len() - count) as f64 + NUMBERS / 2.0;
            let at = point(x.max(free).min(latest), area.bottom() + 9.0);
            strip.drawing.add(Form::Circle(at, 8.0), Style::hollow(Ink::Text, 0.9));
            strip.drawing.write(Text::new(&number.to_string(), at, Align::Middle, SMALL), Ink::Text);
            free = at.x + NUMBERS;
        }
        !places.is_empty()
    }
}
