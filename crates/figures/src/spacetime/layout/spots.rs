//! Where each label stands: at its event, and over as few arrows as possible.

use super::folds::Folded;
use super::labels::{AT_ONCE, Label, Rank};
use super::{Cramped, Draft, space};
use crate::drawing::{Align, Form, Ink, Stroke, Style, Text, line_height};
use consensus_engine::protocol::NodeId;
use consensus_stage::geometry::{Point, Rect, point};

/// The distance between a node's line and the nearest label.
const CLEAR: f64 = 6.0;
/// The distance from its event at which a label is clear of the head of an arrow that ends there.
const BESIDE_HEAD: f64 = 10.0;
/// The distance from its event at which a label is clear of the line of the present.
const BESIDE_PRESENT: f64 = 3.75;
/// The most labels above each other on one side of a line, and the same in a frame that folds.
const TIERS: u32 = 4;
const FOLDING_TIERS: u32 = 2;
/// The most events that are tried for one label.
const ANCHORS: usize = 4;
/// The least distance between two labelled events on one line, in a frame that folds. Between closer events, a label could
/// belong to either. Routine messages come in long series, so they need more.
const DISTINCT: f64 = 14.0;
const DISTINCT_ROUTINE: f64 = 32.0;
/// The distance within which two events stand at one place.
const SAME_PLACE: f64 = 2.0;
/// The distance by which the edge of a label can miss its event, on either side, and still count as being at it.
const SLACK: f64 = 4.0;
/// The gap between two labels in one line.
const APART: f64 = 2.5;
/// What a place costs for each line of the label, or else for leaving out its details.
const LINE_COST: f64 = 0.6;
const BRIEF_COST: f64 = 6.0;
/// What it costs for each flaw, for each guide that it hides, for each tier, and for standing beside its event.
const FLAW_COST: f64 = 8.0;
const GUIDE_COST: f64 = 0.5;
const TIER_COST: f64 = 1.5;
const ASIDE_COST: f64 = 3.0;
/// What it costs for each place that it takes from the other labels of a crowded event. This outweighs all else.
const CROWDING_COST: f64 = 1000.0;

/// A place for a label.
struct Spot<'a> {
    at: Point,
    lines: &'a [String],
    area: Rect,
    align: Align,
    /// The line from the event to the label.
    pole: Rect,
    /// The numbers of arrows and of other lines that it hides.
    hides: (usize, usize),
    /// Whether it stands away from its line, where it can be taken for the label of another event.
    astray: bool,
    cost: f64,
}

/// Returns whether a label at an event cannot be taken for that of a neighbouring one. `all` are the labels with their events.
fn is_distinct(label: &Label, at: Point, all: &[(&Label, Vec<Point>)]) -> bool {
    let least = match label.rank {
        Rank::Outcome => return true,
        Rank::Election => DISTINCT,
        Rank::Result | Rank::Routine => DISTINCT_ROUTINE,
    };
    let rivals =
        all.iter().filter(|(other, _)| other.kind.is_some() == label.kind.is_some()).flat_map(|rival| &rival.1);
    rivals.filter(|other| other.y == at.y).all(|other| !(SAME_PLACE..least).contains(&(other.x - at.x).abs()))
}

impl Draft<'_> {
    pub(super) fn labels(&mut self, labels: &[Label]) {
        let frame = self.frame;
        let arrivals = std::mem::take(&mut self.arrivals);
        let at = |label: &Label, (event, node): (u32, NodeId)| {
            let place = frame.place(event);
            point(if label.on_arrival { place.arrives } else { place.acts }, frame.y(node))
        };
        let shown = |label: &Label| {
            label.anchors.iter().map(|anchor| at(label, *anchor)).filter(|at| frame.shows(at.x)).collect::<Vec<_>>()
        };
        // On paper, a label belongs to the strip of its first event.
        let here = |label: &&Label| frame.folds || frame.shows(at(label, label.anchors[0]).x);
        let mut all: Vec<_> = labels.iter().chain(&arrivals).filter(here).map(|label| (label, shown(label))).collect();
        all.retain(|(_, anchors)| !anchors.is_empty());
        if frame.folds {
            all.sort_by_key(|(label, _)| label.rank);
            self.space.taken.push(self.band());
        }
        let mut folded = Vec::new();
        for (label, anchors) in &all {
            let event = label.anchors[0].0;
            let crowded = || all.iter().filter(|(other, _)| other.anchors[0].0 == event).count() > AT_ONCE;
            let distinct = anchors.iter().take(ANCHORS).filter(|at| !frame.folds || is_distinct(label, **at, &all));
            let best =
                distinct.filter_map(|at| self.spot(label, *at, crowded())).min_by(|a, b| a.cost.total_cmp(&b.cost));
            let flaws = best.as_ref().map(|spot| spot.hides.0 + usize::from(spot.astray));
            if flaws != Some(0) {
                let width = label.forms.iter().map(|lines| label.width(lines, frame.font)).fold(f64::MAX, f64::min);
                self.layout.cramped.push(Cramped { event, width, flaws });
            }
            match (best, label.kind) {
                (Some(spot), _) => self.label(label, &spot),
                (None, Some(kind)) => {
                    folded.extend(anchors.iter().map(|at| Folded { x: at.x, kind, rank: label.rank }))
                }
                (None, None) => {}
            }
        }
        if frame.folds {
            self.fold(folded);
        }
    }

    /// Returns the best free place for a label at an event. At a `crowded` one, it leaves as many places as it can to the
    /// others: it takes one line, on one side of the event.
    fn spot<'a>(&self, label: &'a Label, at: Point, crowded: bool) -> Option<Spot<'a>> {
        let (frame, line) = (self.frame, line_height(self.frame.font));
        let reach = label.width(&label.forms[0], frame.font) + 2.0 * SLACK;
        let space = self.space.between(at.x - reach, at.x + reach);
        let mut best: Option<Spot<'a>> = None;
        let forms = label.forms.iter().map(|lines| (lines, LINE_COST * lines.len() as f64));
        let (brief, tiers) = if frame.folds { (label.brief.as_ref(), FOLDING_TIERS) } else { (None, TIERS) };
        for (lines, own_cost) in forms.chain(brief.map(|lines| (lines, BRIEF_COST))) {
            let (width, height) = (label.width(lines, frame.font), line * lines.len() as f64);
            for (tier, side) in (0..tiers).flat_map(|tier| [(tier, -1.0), (tier, 1.0)]) {
                let near = at.y + side * (CLEAR + f64::from(tier) * (line + 0.5));
                let mut area = Rect::around(point(at.x, near + side * height / 2.0), width, height);
                let is_covered =
                    |y: &f64| *y != at.y && (*y - at.y) * side > 0.0 && (*y - near) * side < height + CLEAR / 2.0;
                if frame.rows.iter().any(is_covered) {
                    continue;
                }
                let (top, bottom) = if side < 0.0 { (near, at.y - CLEAR) } else { (at.y + CLEAR, near) };
                let pole = Rect::from_edges(at.x - 1.0, top, at.x + 1.0, bottom);
                // A label may join the others of its event, whose pole then carries it.
                let joint = Rect::around(point(at.x, near), 2.0 * SLACK, SLACK);
                let stacked = self.labelled.iter().any(|(event, other)| *event == at && other.meets(joint));
                let pole = if stacked { Rect { height: 0.0, ..pole } } else { pole };
                let astray = tier > 0 && !stacked;
                if astray && frame.folds {
                    continue;
                }
                let sides = |gap: f64| [(Align::Left, at.x + gap), (Align::Right, at.x - gap - width)];
                let beside = [-SLACK, SLACK / 2.0, BESIDE_PRESENT, BESIDE_HEAD].map(sides);
                for &(align, left) in [(Align::Middle, at.x - width / 2.0)].iter().chain(beside.as_flattened()) {
                    let left = left.min(frame.area.right() - width).max(frame.area.x);
                    if frame.folds && label.begins && left < at.x - (SLACK + 0.5) {
                        continue;
                    }
                    area.x = left;
                    let free = space.is_free(area.widened(APART)) && (tier == 0 || stacked || space.is_free(pole));
                    if !free || !frame.area.widened(0.01).contains(area) {
                        continue;
                    }
                    let hides =
                        (space::crossing(&space.arrows, area.widened(1.0)), space::crossing(&space.guides, area));
                    let aside = (left - at.x).max(at.x - left - width) > SLACK;
                    if aside && frame.folds && !label.on_arrival
                        || hides.0 > frame.most_hidden.saturating_mul(if label.rank == Rank::Outcome { 2 } else { 1 })
                    {
                        continue;
                    }
                    let flaws = (hides.0 + usize::from(astray)) as f64;
                    let cost = FLAW_COST * flaws + GUIDE_COST * hides.1 as f64 + TIER_COST * f64::from(tier) + own_cost;
                    let cost = cost + if aside { ASIDE_COST } else { 0.0 };
                    let places = lines.len() * if left < at.x && at.x < left + width { 2 } else { 1 };
                    let cost = cost + if crowded { CROWDING_COST * places as f64 } else { 0.0 };
                    if best.as_ref().is_none_or(|best| cost < best.cost) {
                        best = Some(Spot { at, lines, area, align, pole, hides, astray, cost });
                    }
                }
            }
        }
        best
    }

    /// Hides the lines in an area, but not the background.
    pub(super) fn clear(&mut self, area: Rect) {
        self.front.add(Form::Box(area, 0.0), Style::filled(Ink::Paper));
        for shade in self.shaded.iter().filter(|shade| shade.meets(area)) {
            let (left, right) = (area.x.max(shade.x), area.right().min(shade.right()));
            let part = Rect { x: left, width: right - left, ..area };
            self.front.add(Form::Box(part, 0.0), Style::filled(Ink::Shade));
        }
    }

    fn label(&mut self, label: &Label, Spot { at, lines, area, align, pole, hides, .. }: &Spot<'_>) {
        let font = label.font(self.frame.font);
        let near = if area.y > at.y { area.y } else { area.bottom() };
        if (near - at.y).abs() < CLEAR + 1.0 || pole.height > 0.0 {
            self.back.line(*at, point(at.x, near), Stroke::solid(Ink::Soft, 0.7));
        }
        self.labelled.push((*at, *area));
        for (line, words) in lines.iter().enumerate() {
            let x = match align {
                Align::Left => area.x,
                Align::Middle => area.middle().x,
                Align::Right => area.right(),
            };
            let text = Text::new(words, point(x, area.y + line_height(font) * (line as f64 + 0.5)), *align, font);
            // The page's diagram has faint arrows behind it.
            if *hides != (0, 0) || self.frame.worded {
                self.clear(text.area);
            }
            self.front.write(text, label.ink);
        }
        self.space.taken.push(*area);
        self.space.taken.extend((pole.height > 0.0).then_some(*pole));
    }
}
