//! Positions the labels of a space–time diagram: close to their events, and over as few arrows as possible.
//!
//! Labels are placed greedily, each at the cheapest free candidate (a [`Spot`]). Candidates lie in *tiers*: rows of
//! text above and below a node's horizontal line. If `Frame::folds` is set, the rules are stricter, and a message label
//! that does not fit is *folded*, that is, summarised in a bracket at the bottom. Lengths are in pixels.
//!
//! Only the web page folds labels. A printed figure instead uses the list of [`CrampedLabel`]s to spread its events
//! out. A label's *anchors* are the events to which it may be attached, and its *forms* are its text in one or two
//! lines.

use super::folds::Folded;
use super::labels::{Label, MAX_LABELS_PER_EVENT, Rank};
use super::{CrampedLabel, LayoutBuilder, space};
use crate::drawing::{Align, Form, Ink, Stroke, Style, Text, line_height};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::{Point, Rect, point};

/// The distance between a node's line and the nearest label.
const LINE_GAP: f64 = 6.0;
/// The horizontal gap that keeps a label clear of an arrowhead at its event.
const ARROWHEAD_GAP: f64 = 10.0;
/// The horizontal gap that keeps a label clear of the vertical line at the current playback time.
const PLAYHEAD_GAP: f64 = 3.75;
/// The maximum number of tiers on each side of a node's line.
const MAX_TIERS: u32 = 4;
/// The lower maximum that applies when labels can be folded.
const MAX_FOLDING_TIERS: u32 = 2;
/// The maximum number of events that are tried for one label.
const MAX_ANCHORS: usize = 4;
/// When labels can be folded, the minimum distance between two labelled events of a node. If they were closer, a label
/// could belong to either.
const MIN_EVENT_GAP: f64 = 14.0;
/// The larger minimum for routine messages, which come in long series.
const MIN_ROUTINE_EVENT_GAP: f64 = 32.0;
/// Events that are closer together than this count as being at the same point.
const COINCIDENT_DISTANCE: f64 = 2.0;
/// The distance by which the edge of a label can miss its event, on either side, and still count as being at it.
const EDGE_TOLERANCE: f64 = 4.0;
/// The gap between two labels in one line.
const LABEL_GAP: f64 = 2.5;
/// The cost of each line of text.
const LINE_COST: f64 = 0.6;
/// The cost of omitting a label's details.
const BRIEF_COST: f64 = 6.0;
/// The cost of each overlapped arrow, and of being detached from the node's line.
const FLAW_COST: f64 = 8.0;
/// The cost of each overlapped guide, that is, the vertical line of a fault or heading.
const GUIDE_COST: f64 = 0.5;
/// The cost of each tier between the label and the node's line.
const TIER_COST: f64 = 1.5;
/// The cost of lying entirely to the left or right of the event.
const OFFSET_COST: f64 = 3.0;
/// At an event with many labels, the cost of each slot (one tier, left or right of the event) that a label occupies. It
/// outweighs all other costs.
const CROWDING_COST: f64 = 1000.0;

// The two sides of a node's line, as directions along the y axis.
const ABOVE: f64 = -1.0;
const BELOW: f64 = 1.0;

/// A candidate placement of a label.
struct Spot<'a> {
    /// The location of the event.
    at: Point,
    lines: &'a [String],
    area: Rect,
    align: Align,
    /// The line from the event to the label.
    connector: Rect,
    hidden_arrows: usize,
    hidden_guides: usize,
    /// Whether a gap separates the label from its node's line, so that it could be mistaken for another event's label.
    is_detached: bool,
    cost: f64,
}

/// A label's text in one tier, before its horizontal position is chosen.
struct TierPlacement {
    /// The bounds of the text if it is centred on the event.
    area: Rect,
    connector: Rect,
    is_detached: bool,
}

impl Spot<'_> {
    /// Returns whether the label lies entirely to the left or right of its event.
    fn is_offset(&self) -> bool {
        let gap_on_left = self.area.x - self.at.x;
        let gap_on_right = self.at.x - self.area.x - self.area.width;
        gap_on_left.max(gap_on_right) > EDGE_TOLERANCE
    }

    fn flaws(&self) -> usize {
        self.hidden_arrows + usize::from(self.is_detached)
    }

    fn total_cost(&self, tier: u32, form_cost: f64, crowded: bool) -> f64 {
        let mut cost = FLAW_COST * self.flaws() as f64
            + GUIDE_COST * self.hidden_guides as f64
            + TIER_COST * f64::from(tier)
            + form_cost;
        if self.is_offset() {
            cost += OFFSET_COST;
        }
        if crowded {
            let straddles_event = self.area.x < self.at.x && self.at.x < self.area.right();
            let slots_per_line = if straddles_event { 2 } else { 1 };
            cost += CROWDING_COST * (self.lines.len() * slots_per_line) as f64;
        }
        cost
    }
}

/// Returns whether a label at `at` is far enough from other labelled events to be attributed correctly. `all` holds
/// every label with the locations of its events.
fn is_unambiguous(label: &Label, at: Point, all: &[(&Label, Vec<Point>)]) -> bool {
    let min_gap = match label.rank {
        Rank::Outcome => return true,
        Rank::Election => MIN_EVENT_GAP,
        Rank::Result | Rank::Routine => MIN_ROUTINE_EVENT_GAP,
    };
    // Labels of messages (which have a `kind`) cannot be confused with the bold labels of other events.
    let rivals =
        all.iter().filter(|(other, _)| other.kind.is_some() == label.kind.is_some()).flat_map(|(_, anchors)| anchors);
    rivals
        .filter(|other| other.y == at.y)
        .all(|other| !(COINCIDENT_DISTANCE..min_gap).contains(&(other.x - at.x).abs()))
}

/// Returns the alignments and left edges to try for a label of this `width` at `x`: centred, and then on either side
/// with a growing gap.
fn horizontal_candidates(x: f64, width: f64) -> impl Iterator<Item = (Align, f64)> {
    let gaps = [-EDGE_TOLERANCE, EDGE_TOLERANCE / 2.0, PLAYHEAD_GAP, ARROWHEAD_GAP];
    let beside = gaps.into_iter().flat_map(move |gap| [(Align::Left, x + gap), (Align::Right, x - gap - width)]);
    std::iter::once((Align::Middle, x - width / 2.0)).chain(beside)
}

impl LayoutBuilder<'_> {
    /// Places and draws the labels, and records those that fit badly or not at all.
    pub(super) fn draw_labels(&mut self, labels: &[Label]) {
        let frame = self.frame;
        let arrivals = std::mem::take(&mut self.arrivals);
        let mut all: Vec<_> =
            labels.iter().chain(&arrivals).map(|label| (label, self.visible_anchors(label))).collect();
        all.retain(|(_, anchors)| !anchors.is_empty());
        if frame.folds {
            all.compact_sort_by_key(|(label, _)| label.rank);
            self.space.taken.push(self.bracket_band());
        }

        let mut folded = Vec::new();
        for (label, anchors) in &all {
            let event = label.event();
            let crowded = || all.iter().filter(|(other, _)| other.event() == event).count() > MAX_LABELS_PER_EVENT;
            let usable_anchors =
                anchors.iter().take(MAX_ANCHORS).filter(|at| !frame.folds || is_unambiguous(label, **at, &all));
            let best = usable_anchors
                .filter_map(|at| self.best_spot(label, *at, crowded()))
                .min_by(|a, b| a.cost.total_cmp(&b.cost));
            let substitute = if best.is_none() && !frame.folds { self.place_substitute(label) } else { None };
            // Needing a substitute is a flaw, so that an axis of steps makes room for the label itself.
            let flaws = best.as_ref().map(Spot::flaws).or(substitute.as_ref().map(|(_, spot)| spot.flaws() + 1));
            if flaws != Some(0) {
                let width = label.forms.iter().map(|lines| label.width(lines, frame.font)).fold(f64::MAX, f64::min);
                self.layout.cramped.push(CrampedLabel { event, width, flaws });
            }
            match (best.map(|spot| (*label, spot)).or(substitute), label.kind) {
                (Some((label, spot)), _) => self.draw_label(label, &spot),
                (None, Some(kind)) => {
                    folded.extend(anchors.iter().map(|at| Folded { x: at.x, kind, rank: label.rank }))
                }
                (None, None) => {}
            }
        }
        if frame.folds {
            self.draw_brackets(folded);
        }
    }

    /// Returns the substitute of `label` and its placement, if there is one and it fits.
    fn place_substitute<'a>(&self, label: &'a Label) -> Option<(&'a Label, Spot<'a>)> {
        let substitute = label.substitute.as_deref()?;
        let at = *self.visible_anchors(substitute).first()?;
        Some((substitute, self.best_spot(substitute, at, false)?))
    }

    /// Returns the visible points to which `label` may be attached.
    fn visible_anchors(&self, label: &Label) -> Vec<Point> {
        let frame = self.frame;
        let anchor_point = |&(event, node): &(u32, NodeId)| {
            let coordinates = frame.coordinates(event);
            let x = if label.on_arrival { coordinates.arrives } else { coordinates.acts };
            point(x, frame.y(node))
        };
        // A printed figure may be split into several strips. Only the one with a label's first anchor shows the label.
        let is_printed = !frame.folds;
        if is_printed && !frame.shows(anchor_point(&label.anchors[0]).x) {
            return Vec::new();
        }
        label.anchors.iter().map(anchor_point).filter(|at| frame.shows(at.x)).collect()
    }

    /// Returns the cheapest free placement of a label for the event at `at`. If the event is `crowded` with labels, it
    /// prefers a single line on one side of the event, which leaves the most room for the others.
    fn best_spot<'a>(&self, label: &'a Label, at: Point, crowded: bool) -> Option<Spot<'a>> {
        let frame = self.frame;
        let text_height = line_height(frame.font);
        let reach = label.width(&label.forms[0], frame.font) + 2.0 * EDGE_TOLERANCE;
        let space = self.space.between(at.x - reach, at.x + reach);
        let mut best: Option<Spot<'a>> = None;
        let forms = label.forms.iter().map(|lines| (lines, LINE_COST * lines.len() as f64));
        let brief = if frame.folds { label.brief.as_ref() } else { None };
        let tiers = if frame.folds { MAX_FOLDING_TIERS } else { MAX_TIERS };
        for (lines, form_cost) in forms.chain(brief.map(|lines| (lines, BRIEF_COST))) {
            let (width, height) = (label.width(lines, frame.font), text_height * lines.len() as f64);
            for (tier, side) in (0..tiers).flat_map(|tier| [(tier, ABOVE), (tier, BELOW)]) {
                let min_crowding = if crowded { CROWDING_COST * lines.len() as f64 } else { 0.0 };
                if best.as_ref().is_some_and(|best| best.cost <= TIER_COST * f64::from(tier) + form_cost + min_crowding)
                {
                    break;
                }
                let Some(placement) = self.place_in_tier(at, width, height, tier, side) else { continue };
                let TierPlacement { mut area, connector, is_detached } = placement;
                if is_detached && (frame.folds || !space.is_free(connector)) {
                    continue;
                }

                for (align, left) in horizontal_candidates(at.x, width) {
                    area.x = left.min(frame.area.right() - width).max(frame.area.x);
                    // The frame is widened to allow for rounding errors.
                    if !space.is_free(area.widened(LABEL_GAP)) || !frame.area.widened(0.01).contains(area) {
                        continue;
                    }
                    let hidden_arrows = space::crossing(&space.arrows, area.widened(1.0));
                    let hidden_guides = space::crossing(&space.guides, area);
                    let mut spot = Spot {
                        at,
                        lines,
                        area,
                        align,
                        connector,
                        hidden_arrows,
                        hidden_guides,
                        is_detached,
                        cost: 0.0,
                    };
                    spot.cost = spot.total_cost(tier, form_cost, crowded);
                    if self.is_acceptable(label, &spot) && best.as_ref().is_none_or(|best| spot.cost < best.cost) {
                        best = Some(spot);
                    }
                }
            }
        }
        best
    }

    /// Places a text in a tier on one `side` of the event at `at`. Returns `None` if it reaches another node's line.
    fn place_in_tier(&self, at: Point, width: f64, height: f64, tier: u32, side: f64) -> Option<TierPlacement> {
        let tier_height = line_height(self.frame.font) + 0.5;
        let near_edge = at.y + side * (LINE_GAP + f64::from(tier) * tier_height);
        let mut lines_on_side = self.frame.rows.iter().filter(|y| (**y - at.y) * side > 0.0);
        if lines_on_side.any(|y| (*y - near_edge) * side < height + LINE_GAP / 2.0) {
            return None;
        }

        let (top, bottom) = if side == ABOVE { (near_edge, at.y - LINE_GAP) } else { (at.y + LINE_GAP, near_edge) };
        let mut connector = Rect::from_edges(at.x - 1.0, top, at.x + 1.0, bottom);
        // A label that is stacked on another label of the same event needs no connector of its own.
        let joint = Rect::around(point(at.x, near_edge), 2.0 * EDGE_TOLERANCE, EDGE_TOLERANCE);
        let is_stacked = self.placed_labels.iter().any(|(event, other)| *event == at && other.meets(joint));
        if is_stacked {
            connector.height = 0.0;
        }

        let area = Rect::around(point(at.x, near_edge + side * height / 2.0), width, height);
        Some(TierPlacement { area, connector, is_detached: tier > 0 && !is_stacked })
    }

    /// Returns whether a free spot hides few enough arrows and, if labels can be folded, is close enough to its event.
    fn is_acceptable(&self, label: &Label, spot: &Spot<'_>) -> bool {
        let factor = if label.rank == Rank::Outcome { 2 } else { 1 };
        if spot.hidden_arrows > self.frame.max_hidden_arrows.saturating_mul(factor) {
            return false;
        }
        if !self.frame.folds {
            return true;
        }
        // A label such as "becomes leader" must not begin before its event.
        if label.starts_state && spot.area.x < spot.at.x - (EDGE_TOLERANCE + 0.5) {
            return false;
        }
        label.on_arrival || !spot.is_offset()
    }

    /// Paints over the lines in `area` with the background, including any shading.
    pub(super) fn erase_lines(&mut self, area: Rect) {
        self.front.add(Form::Box(area, 0.0), Style::filled(Ink::Paper));
        for shade in self.shaded.iter().filter(|shade| shade.meets(area)) {
            let (left, right) = (area.x.max(shade.x), area.right().min(shade.right()));
            let part = Rect { x: left, width: right - left, ..area };
            self.front.add(Form::Box(part, 0.0), Style::filled(Ink::Shade));
        }
    }

    fn draw_label(&mut self, label: &Label, spot: &Spot<'_>) {
        let Spot { at, lines, area, align, connector, .. } = spot;
        let font = label.font(self.frame.font);
        let near_edge = if area.y > at.y { area.y } else { area.bottom() };
        if (near_edge - at.y).abs() < LINE_GAP + 1.0 || connector.height > 0.0 {
            self.back.line(*at, point(at.x, near_edge), Stroke::solid(Ink::Soft, 0.7));
        }
        self.placed_labels.push((*at, *area));
        for (line, text) in lines.iter().enumerate() {
            let x = match align {
                Align::Left => area.x,
                Align::Middle => area.middle().x,
                Align::Right => area.right(),
            };
            let text = Text::new(text, point(x, area.y + line_height(font) * (line as f64 + 0.5)), *align, font);
            // The web page's diagram (`has_span_labels`) also has faint arrows, which `hidden_arrows` does not count.
            if spot.hidden_arrows > 0 || spot.hidden_guides > 0 || self.frame.has_span_labels {
                self.erase_lines(text.area);
            }
            self.front.write(text, label.ink);
        }
        self.space.taken.push(*area);
        if connector.height > 0.0 {
            self.space.taken.push(*connector);
        }
    }
}
