//! Draws a space–time diagram for print, with a horizontal line for each node and an arrow for each message.
//!
//! On a *time axis*, the diagram is to scale. On a *step axis*, each event gets the space that its labels need, and the
//! diagram wraps into page-wide *strips*, like lines of text. A label is *cramped* if it is omitted, hides an arrow or
//! had to move away from its line.

mod footer;
pub(crate) mod rounds;
mod spacing;

use super::excerpt::Excerpt;
use super::sheet::{self, Sheet};
use super::words;
use crate::drawing::{Align, Drawing, Ink, Text};
use crate::spacetime::content::Heading;
use crate::spacetime::layout::{Axis, CrampedLabel, Frame, Label, Layout, lay_out};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{MessageStatus, World};
use consensus_views::geometry::{Rect, point};
use consensus_views::text::{BOLD, SMALL};
use spacing::{Spacing, Strips};

/// The space for the names of the nodes.
const NAME_WIDTH: f64 = 30.0;
/// The space for the sentence numbers above a strip.
const HEADER_HEIGHT: f64 = 20.0;
/// The space for labels above the first node's line and below the last.
const OUTER_MARGIN: f64 = 32.0;
const AXIS_HEIGHT: f64 = 26.0;
/// The free space at each end of a time axis.
const TIME_AXIS_INSET: f64 = 20.0;
/// The maximum width of an arrow, as a fraction of a strip.
const MAX_ARROW_SHARE: f64 = 0.9;
const MIN_DURATION_US: u64 = 1000;
/// With more events than this, the diagram uses a time axis.
const MAX_STEP_EVENTS: usize = 900;
/// The work limit for each of the two passes that optimise the padding.
const MAX_LABEL_PLACEMENTS: usize = 15_000;
/// In a diagram with this many messages, each placement counts this many times.
const DENSE_MESSAGES: usize = 50;
const DENSE_WEIGHT: usize = 12;
/// How often all labels that are still missing get more space at once. That changes where the strips wrap, which can
/// cramp other labels, so it may take many passes.
const MAX_FALLBACK_PASSES: usize = 100;
/// Costs are measured in pixels of axis length: the axis may grow this much to uncover one arrow.
const HIDDEN_ARROW_COST: f64 = 70.0;
const MISSING_LABEL_COST: f64 = 2000.0;
/// A time axis counts as legible only if every arrow is at least this wide.
const MIN_ARROW_WIDTH: f64 = 8.0;
/// The minimum distance between two sentence numbers on a legible time axis.
const MIN_NUMBER_DISTANCE: f64 = 18.0;
/// The height of the text on a page, without the space for a title and notes, mm.
const PAGE_HEIGHT_MM: f64 = 230.0;

struct Diagram<'a> {
    world: &'a World,
    excerpt: &'a Excerpt,
    labels: Vec<Label>,
    /// The y coordinate of each node's line within a strip.
    rows: Vec<f64>,
    /// The distance between two nodes' lines.
    row_spacing: f64,
    header: f64,
    width: f64,
}

/// Draws an excerpt of `world` for a page of `width_mm`. Returns the sheet, and warnings for the author.
///
/// `steps` selects a step axis or a time axis. The default is time if that is legible.
pub(crate) fn draw(world: &World, excerpt: &Excerpt, steps: Option<bool>, width_mm: u64) -> (Sheet, Vec<String>) {
    let row_spacing = lane_height(world);
    let header = if excerpt.sentences.is_empty() { 0.0 } else { HEADER_HEIGHT };
    let rows = (0..world.scenario().nodes).map(|node| header + OUTER_MARGIN + row_spacing * f64::from(node)).collect();
    let labels = Label::all(&excerpt.content, world.scenario().protocol);
    let width = sheet::width_of(width_mm);
    let diagram = Diagram { world, excerpt, labels, rows, row_spacing, header, width: width.into() };
    let time_strip = diagram.on_time_axis();
    let wants_steps = steps.unwrap_or_else(|| !excerpt.is_crowded && !diagram.is_legible(&time_strip));
    let step_strips = if wants_steps { diagram.on_step_axis() } else { None };

    let mut sheet = blank_sheet(excerpt, width_mm);
    let mut notes = excerpt.notes.clone();
    notes.extend(step_strips.as_ref().map(|strips| words::not_to_scale(strips.len())));
    sheet.notes.push(notes.join(" "));
    if sheet.broken.is_some() {
        sheet.add_byzantine_note(world);
    }
    let strips = step_strips.unwrap_or_else(|| vec![time_strip]);
    diagram.write(&strips, &mut sheet);

    let mut advice = excerpt.advice.clone();
    let unlabelled = cramped(&strips).filter(|label| is_missing(label)).count();
    let missing = unlabelled + strips.iter().map(|strip| strip.left_out).sum::<usize>();
    if missing > 0 {
        advice.push(words::missing_labels(missing, !wants_steps));
    }
    if sheet.height_mm() > PAGE_HEIGHT_MM {
        advice.push(words::TALLER_THAN_PAGE.to_owned());
    }
    (sheet, advice)
}

/// Returns the sheet for an excerpt, without its drawing.
fn blank_sheet(excerpt: &Excerpt, width_mm: u64) -> Sheet {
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
fn lane_height(world: &World) -> f64 {
    match world.scenario().nodes {
        0..=3 => 54.0,
        4..=9 => 42.0,
        _ => 32.0,
    }
}

fn cramped(strips: &[Layout]) -> impl Iterator<Item = &CrampedLabel> {
    strips.iter().flat_map(|strip| &strip.cramped)
}

/// Returns whether no space was found for the label at all.
fn is_missing(label: &CrampedLabel) -> bool {
    label.flaws.is_none()
}

impl Diagram<'_> {
    fn bottom(&self) -> f64 {
        self.rows.last().unwrap_or(&0.0) + OUTER_MARGIN
    }

    /// Lays out the strip whose lines end at `right`.
    fn lay_out_strip(&self, axis: Axis<'_>, right: f64) -> Layout {
        let frame = Frame {
            trace: self.world.trace(),
            axis,
            area: Rect::from_edges(NAME_WIDTH, self.header, right, self.bottom()),
            header: self.header,
            rows: &self.rows,
            row_spacing: self.row_spacing,
            font: SMALL,
            end: f64::INFINITY,
            max_arrow_width: (self.width - NAME_WIDTH) * MAX_ARROW_SHARE,
            max_hidden_arrows: usize::MAX,
            folds: false,
            present: None,
            has_span_labels: false,
            is_zoomed_out: false,
        };
        lay_out(&self.excerpt.content, &self.labels, &frame)
    }

    /// Returns the pixels per microsecond on a time axis.
    fn scale(&self) -> f64 {
        let (from, to) = self.excerpt.times;
        (self.width - NAME_WIDTH - 2.0 * TIME_AXIS_INSET) / to.saturating_sub(from).max(MIN_DURATION_US) as f64
    }

    /// Lays out the whole diagram as one strip.
    fn on_time_axis(&self) -> Layout {
        let (start_us, _) = self.excerpt.times;
        let origin = NAME_WIDTH + TIME_AXIS_INSET - start_us as f64 * self.scale();
        self.lay_out_strip(Axis::Time { origin, scale: self.scale() }, self.width)
    }

    /// Returns whether time is meaningful in this run, and `time_strip` has enough space for everything.
    fn is_legible(&self, time_strip: &Layout) -> bool {
        let events = &self.world.trace().events;
        let content = &self.excerpt.content;
        let records = content.messages.iter().map(|message| message.record);
        let arrived = records.filter(|record| record.status == MessageStatus::Arrived);
        let mut delays = arrived.map(|record| events[record.ended as usize].at - events[record.sent as usize].at);
        // Sentence numbers that are too close displace each other, and may end up out of order.
        let are_far_enough = |pair: &[Heading]| {
            let [earlier, later] = [0, 1].map(|index| events[pair[index].event as usize].at);
            (later - earlier) as f64 * self.scale() >= MIN_NUMBER_DISTANCE
        };
        self.has_meaningful_times()
            && content.headings.windows(2).all(are_far_enough)
            && time_strip.cramped.is_empty()
            && time_strip.left_out == 0
            && delays.all(|us| us as f64 * self.scale() >= MIN_ARROW_WIDTH)
    }

    /// Returns whether times are meaningful: messages have random delays, and are not scheduled by a script or
    /// adversary.
    fn has_meaningful_times(&self) -> bool {
        self.world.scenario().network.scheduler == Scheduler::Random
    }

    /// Lays out as many strips as the events and labels need. Returns `None` if there are too many events.
    fn on_step_axis(&self) -> Option<Vec<Layout>> {
        let mut spacing = Spacing::new(&self.excerpt.content, self.width - NAME_WIDTH);
        if spacing.len() > MAX_STEP_EVENTS {
            return None;
        }
        // Optimise on one long strip first, where padding has only local effects. Then fix the few labels that
        // wrapping cramps at the edges.
        self.optimise_padding(&mut spacing, Spacing::unwrapped, |_| true);
        let mut layouts = self.optimise_padding(&mut spacing, Spacing::strips, is_missing);
        // Labels can still be missing: in a long range the search ends early, and padding has no effect at the ends
        // of a strip.
        for _ in 0..MAX_FALLBACK_PASSES {
            let missing: Vec<_> = cramped(&layouts).filter(|label| is_missing(label)).collect();
            if missing.is_empty() {
                break;
            }
            for label in missing {
                spacing.set_apart(label.event, label.width / 2.0);
            }
            (_, layouts) = self.lay_out_strips(&spacing.strips());
        }
        Some(layouts)
    }

    /// Tries more padding for each label that `needs_space`, and keeps it if that lowers the cost. Returns the strips.
    fn optimise_padding(
        &self,
        spacing: &mut Spacing,
        arrange: fn(&Spacing) -> Strips,
        needs_space: fn(&CrampedLabel) -> bool,
    ) -> Vec<Layout> {
        let (mut cost, mut layouts) = self.lay_out_strips(&arrange(spacing));
        let mut unimprovable = Vec::new();
        let mut placements = 0;
        // Among many arrows, a label takes longer to place, and gains less from it.
        let weight = if self.excerpt.content.messages.len() < DENSE_MESSAGES { 1 } else { DENSE_WEIGHT };
        while placements < MAX_LABEL_PLACEMENTS {
            let candidates =
                cramped(&layouts).filter(|label| needs_space(label) && !unimprovable.contains(&label.event));
            // Take missing labels first, and otherwise go from left to right.
            let Some(label) = candidates.min_by_key(|label| (!is_missing(label), label.event)).copied() else {
                break;
            };
            let original = spacing.padding(label.event);
            let mut best = original;
            for padding in original.larger(label.width) {
                spacing.set_padding(label.event, padding);
                let (new_cost, new_layouts) = self.lay_out_strips(&arrange(spacing));
                if new_cost < cost {
                    best = padding;
                    cost = new_cost;
                    layouts = new_layouts;
                }
                placements += self.labels.len().max(1) * weight;
            }
            spacing.set_padding(label.event, best);
            if best == original {
                unimprovable.push(label.event);
            }
        }
        layouts
    }

    /// Lays out the strips. Returns them with their cost: their total length plus a penalty for each cramped label.
    fn lay_out_strips(&self, strips: &Strips) -> (f64, Vec<Layout>) {
        let width = self.width - NAME_WIDTH;
        let strip = |index: usize| {
            let axis = Axis::Spaced {
                origin: NAME_WIDTH - index as f64 * width,
                offsets: &strips.positions,
                timed: self.has_meaningful_times(),
            };
            let strip_width = if index + 1 == strips.count { strips.last_width } else { width };
            self.lay_out_strip(axis, NAME_WIDTH + strip_width)
        };
        let layouts: Vec<Layout> = (0..strips.count).map(strip).collect();
        let costs = cramped(&layouts)
            .map(|label| label.flaws.map_or(MISSING_LABEL_COST, |flaws| HIDDEN_ARROW_COST * flaws as f64));
        let length = (strips.count - 1) as f64 * width + strips.last_width;
        (length + costs.sum::<f64>(), layouts)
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
            y += self.bottom() + AXIS_HEIGHT;
        }
        let used = strips.iter().flat_map(|strip| strip.markers.iter().copied()).collect();
        footer::write(sheet, self.world, self.excerpt, &used, y);
    }
}
