//! A space–time diagram on paper: strips of the width of the page, the legend, and the numbered sentences.

mod foot;
pub mod rounds;
mod spacing;

use super::excerpt::Excerpt;
use super::sheet::{self, Sheet};
use super::words;
use crate::drawing::{Align, Drawing, Ink, Text};
use crate::spacetime::content::Heading;
use crate::spacetime::layout::{Axis, Cramped, Frame, Label, Layout, lay_out};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{MessageStatus, World};
use consensus_stage::geometry::{Rect, point};
use consensus_stage::text::{BOLD, SMALL};
use spacing::{Spacing, Strips};

/// The space for the names of the nodes.
const NAMES: f64 = 30.0;
/// The space for the numbers above a strip, for labels outside the outer lines, and for the axis.
const HEADER: f64 = 20.0;
const OUTSIDE: f64 = 32.0;
const AXIS: f64 = 26.0;
/// The most events that get space of their own.
const SPACED: usize = 900;
/// The most labels that are placed in the search for space, in each of its two passes.
const TRIES: usize = 15_000;
/// How often all labels that still have no place get more space at once. That moves the ends of the strips, which can
/// cramp other labels, so it may take many rounds.
const LAST_RESORTS: usize = 100;
/// The cost of a hidden arrow and of a missing label, in pixels of axis. The axis grows while that costs less.
const HIDDEN: f64 = 70.0;
const MISSING: f64 = 2000.0;
/// The least horizontal length of an arrow for which the default axis is time.
const LEGIBLE: f64 = 8.0;
/// The least distance between the numbers of two sentences on such an axis.
const NUMBERS_APART: f64 = 18.0;
/// The height of the text on a page, without the space for a title and notes, mm.
const PAGE_MM: f64 = 230.0;

struct Diagram<'a> {
    world: &'a World,
    excerpt: &'a Excerpt,
    labels: Vec<Label>,
    /// The height of each node's line within a strip, and the distance between two.
    rows: Vec<f64>,
    lane: f64,
    header: f64,
    width: f64,
}

/// Draws an excerpt of `world` for a page of `width_mm`. `steps`: whether the axis gives each event space; by default it does
/// unless time is as legible. Returns the sheet, and advice to the author.
pub fn draw(world: &World, excerpt: &Excerpt, steps: Option<bool>, width_mm: u64) -> (Sheet, Vec<String>) {
    let lane = lane(world);
    let header = if excerpt.sentences.is_empty() { 0.0 } else { HEADER };
    let rows = (0..world.scenario().nodes).map(|node| header + OUTSIDE + lane * f64::from(node)).collect();
    let (labels, width) = (Label::all(&excerpt.content, world.scenario().protocol), sheet::width_of(width_mm));
    let diagram = Diagram { world, excerpt, labels, rows, lane, header, width: width.into() };
    let timed = diagram.in_time();
    let wanted = steps.unwrap_or_else(|| !excerpt.crowded && !diagram.is_legible(&timed));
    let spaced = wanted.then(|| diagram.spaced()).flatten();
    let mut sheet = blank(excerpt, width_mm);
    let mut notes = excerpt.notes.clone();
    notes.extend(spaced.as_ref().map(|strips| words::not_to_scale(strips.len())));
    sheet.notes.push(notes.join(" "));
    if sheet.broken.is_some() {
        sheet.name_liars(world);
    }
    let strips = spaced.unwrap_or_else(|| vec![timed]);
    diagram.write(&strips, &mut sheet);
    let mut advice = excerpt.advice.clone();
    let unlabelled = cramped(&strips).filter(|label| label.flaws.is_none()).count();
    let missing = unlabelled + strips.iter().map(|strip| strip.left_out).sum::<usize>();
    advice.extend((missing > 0).then(|| words::without_space(missing, !wanted)));
    advice.extend((sheet.height_mm() > PAGE_MM).then(|| words::TALL.to_owned()));
    (sheet, advice)
}

/// Returns the sheet for an excerpt, without its drawing.
fn blank(excerpt: &Excerpt, width_mm: u64) -> Sheet {
    Sheet {
        width: sheet::width_of(width_mm),
        width_mm: Some(width_mm),
        when: words::range(excerpt.times, &excerpt.content.events),
        description: words::spacetime(excerpt.content.messages.len()),
        broken: excerpt.broken.clone(),
        ..Sheet::default()
    }
}

/// Returns the distance between the lines of two nodes.
fn lane(world: &World) -> f64 {
    match world.scenario().nodes {
        0..=3 => 54.0,
        4..=9 => 42.0,
        _ => 32.0,
    }
}

fn cramped(strips: &[Layout]) -> impl Iterator<Item = &Cramped> {
    strips.iter().flat_map(|strip| &strip.cramped)
}

impl Diagram<'_> {
    fn bottom(&self) -> f64 {
        self.rows.last().unwrap_or(&0.0) + OUTSIDE
    }

    /// Lays out the strip whose lines end at `right`.
    fn strip(&self, axis: Axis<'_>, right: f64) -> Layout {
        let frame = Frame {
            trace: self.world.trace(),
            axis,
            area: Rect::from_edges(NAMES, self.header, right, self.bottom()),
            header: self.header,
            rows: &self.rows,
            lane: self.lane,
            font: SMALL,
            end: f64::INFINITY,
            longest: (self.width - NAMES) * 0.9,
            most_hidden: usize::MAX,
            folds: false,
            present: None,
            worded: false,
            far: false,
        };
        lay_out(&self.excerpt.content, &self.labels, &frame)
    }

    /// Returns the length of a microsecond on an axis of time.
    fn scale(&self) -> f64 {
        let (from, to) = self.excerpt.times;
        (self.width - NAMES - 40.0) / to.saturating_sub(from).max(1000) as f64
    }

    /// Lays out one strip on an axis of time.
    fn in_time(&self) -> Layout {
        let origin = NAMES + 20.0 - self.excerpt.times.0 as f64 * self.scale();
        self.strip(Axis::Time { origin, scale: self.scale() }, self.width)
    }

    /// Returns whether time means something in the run, and leaves space for all that the strip `timed` has to show.
    fn is_legible(&self, timed: &Layout) -> bool {
        let (events, content) = (&self.world.trace().events, &self.excerpt.content);
        let records = content.messages.iter().map(|message| message.record);
        let arrived = records.filter(|record| record.status == MessageStatus::Arrived);
        let mut delays = arrived.map(|record| events[record.ended as usize].at - events[record.sent as usize].at);
        // Numbers that are closer give way to each other, and may change their order.
        let apart = |pair: &[Heading]| {
            let [earlier, later] = [0, 1].map(|index| events[pair[index].event as usize].at);
            (later - earlier) as f64 * self.scale() >= NUMBERS_APART
        };
        self.is_timed()
            && content.headings.windows(2).all(apart)
            && timed.cramped.is_empty()
            && timed.left_out == 0
            && delays.all(|us| us as f64 * self.scale() >= LEGIBLE)
    }

    fn is_timed(&self) -> bool {
        self.world.scenario().network.scheduler == Scheduler::Random
    }

    /// Lays out as many strips as it takes to give each event and each label space; `None` if the events are too many.
    fn spaced(&self) -> Option<Vec<Layout>> {
        let mut spacing = Spacing::new(&self.excerpt.content, self.width - NAMES);
        (spacing.len() <= SPACED).then(|| {
            // On one long strip, more space changes its neighbourhood only. Wrapping then cramps a few labels at the edges.
            self.make_space(&mut spacing, Spacing::unwrapped, |_| true);
            let mut layouts = self.make_space(&mut spacing, Spacing::strips, |label| label.flaws.is_none());
            // Labels can still be missing: in a long range the search ends early, and padding has no effect at the ends of
            // a strip.
            for _ in 0..LAST_RESORTS {
                let missing: Vec<_> = cramped(&layouts).filter(|label| label.flaws.is_none()).collect();
                if missing.is_empty() {
                    break;
                }
                for label in missing {
                    spacing.set_apart(label.event, label.width / 2.0);
                }
                layouts = self.strips(&spacing.strips()).1;
            }
            layouts
        })
    }

    /// Tries more padding for each `troubled` label in turn, and keeps it if that lowers the cost. Returns the strips.
    fn make_space(
        &self,
        spacing: &mut Spacing,
        cut: fn(&Spacing) -> Strips,
        troubled: fn(&Cramped) -> bool,
    ) -> Vec<Layout> {
        let (mut cost, mut layouts) = self.strips(&cut(spacing));
        let (mut hopeless, mut tries) = (Vec::new(), 0);
        while tries < TRIES {
            let open = cramped(&layouts).filter(|label| troubled(label) && !hopeless.contains(&label.event));
            let Some(label) = open.min_by_key(|label| (label.flaws.is_some(), label.event)).copied() else { break };
            let before = spacing.padding(label.event);
            let mut best = before;
            for space in before.larger(label.width) {
                spacing.set_padding(label.event, space);
                let tried = self.strips(&cut(spacing));
                if tried.0 < cost {
                    (best, (cost, layouts)) = (space, tried);
                }
                tries += self.labels.len().max(1);
            }
            spacing.set_padding(label.event, best);
            hopeless.extend((best == before).then_some(label.event));
        }
        layouts
    }

    /// Lays out the strips. Returns them with their cost: their length, and more for each label that is cramped.
    fn strips(&self, strips: &Strips) -> (f64, Vec<Layout>) {
        let width = self.width - NAMES;
        let strip = |number: usize| {
            let axis =
                Axis::Spaced { origin: NAMES - number as f64 * width, places: &strips.places, timed: self.is_timed() };
            self.strip(axis, NAMES + if number + 1 == strips.count { strips.last } else { width })
        };
        let layouts: Vec<Layout> = (0..strips.count).map(strip).collect();
        let costs = cramped(&layouts).map(|label| label.flaws.map_or(MISSING, |flaws| HIDDEN * flaws as f64));
        ((strips.count - 1) as f64 * width + strips.last + costs.sum::<f64>(), layouts)
    }

    /// Writes the strips below each other, then the legend and the sentences.
    fn write(&self, strips: &[Layout], sheet: &mut Sheet) {
        let mut names = Drawing::default();
        for (node, y) in NodeId::all(self.rows.len()).zip(&self.rows) {
            names.write(Text::new(&node.to_string(), point(0.0, *y), Align::Left, BOLD), Ink::Text);
        }
        let mut y = 0.0;
        for strip in strips {
            sheet.drawing.append_lower(names.clone(), y);
            sheet.drawing.append_lower(strip.drawing.clone(), y);
            y += self.bottom() + AXIS;
        }
        let used = strips.iter().flat_map(|strip| strip.markers.iter().copied()).collect();
        foot::write(sheet, self.world, self.excerpt, &used, y);
    }
}
