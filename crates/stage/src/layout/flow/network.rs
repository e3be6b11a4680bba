//! Adds what only the page's picture has to a frame: the lanes with their bars, the timers, and the background of an
//! all-to-all round.

use super::{Flow, Mark};
use crate::layout::gutter::Gutter;
use crate::layout::lanes::Lanes;
use crate::signs::{Glyph, Sign};
use crate::traffic::{Moving, Traffic, Trouble};
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::{Point, Rect};
use std::collections::BTreeMap;

/// The remaining time that fills a timer's ring if no timer is longer, µs. Otherwise it doubles until all timers fit.
const MIN_TIMER_SCALE_US: u64 = 75_000;
/// The gap between a bar and the first message behind it, and the distance between two such messages, px.
const BAR_GAP: f64 = 5.0;
const QUEUE_SPACING: f64 = 7.0;
/// The progress from which a withheld message is about to arrive, and passes its bar.
const RELEASE_PROGRESS: f64 = 0.86;

/// The ring around a node that shrinks until the node times out. All rings have one scale, so the shortest ends first.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timer {
    pub node: NodeId,
    pub disc: Rect,
    /// The part of the circle that is left, from 0 to 1.
    pub fraction: f64,
    /// Whether the node has missed a heartbeat.
    pub is_overdue: bool,
}

impl Flow {
    pub(super) fn add_network(&mut self, gutter: &Gutter, lanes: &Lanes, traffic: &Traffic) {
        self.add_lanes(gutter, lanes, traffic);
        self.twins = gutter.twin_pairs().collect();
        if let Some(x) = lanes.senders {
            self.senders = gutter.all_discs().map(|disc| Point { x, y: disc.middle().y }).collect();
        }

        let longest = traffic.timers.iter().map(|timer| timer.length_us).max().unwrap_or(0);
        let scale = MIN_TIMER_SCALE_US * longest.div_ceil(MIN_TIMER_SCALE_US).next_power_of_two();
        for timer in &traffic.timers {
            self.timers.push(Timer {
                node: timer.node,
                disc: gutter.discs_of(timer.node)[0],
                fraction: timer.left_us as f64 / scale as f64,
                is_overdue: timer.is_overdue,
            });
        }

        for message in &traffic.background {
            let path = gutter.straight_path(message.from, message.to, lanes.senders);
            let mut mark = Mark::new(gutter, &Sign { colour: message.sign.colour, ..Sign::bare(Glyph::Plain) });
            mark.place(gutter, path.at(message.part));
            mark.direction = path.direction(message.part);
            mark.faint = true;
            self.background.push(mark);
        }
    }

    /// Adds the permanent lanes and those that carry a message, and a bar to each on which one is withheld.
    fn add_lanes(&mut self, gutter: &Gutter, lanes: &Lanes, traffic: &Traffic) {
        let mut all = BTreeMap::from_iter(lanes.permanent.iter().map(|lane| ((lane.from, lane.to), *lane)));
        for message @ &Moving { from, to, .. } in traffic.moving.iter().filter(|message| !message.lost) {
            let new_lane = || lanes.lane(from, to, gutter.straight_path(from, to, lanes.senders));
            let lane = all.entry((from, to)).or_insert_with(new_lane);
            if lane.held_at.is_none() && is_withheld(traffic, message) {
                lane.held_at = Some(lanes.hold_fraction(lane));
            }
        }
        self.lanes = all.into_values().collect();
    }

    /// Returns for each withheld message, by ID, the fraction of its lane that it must not pass. The messages of a lane
    /// queue up behind its bar, the oldest first.
    pub(super) fn queue_limits(&self, traffic: &Traffic) -> BTreeMap<u32, f64> {
        let mut limits = BTreeMap::new();
        let mut lengths: BTreeMap<(NodeId, NodeId), f64> = BTreeMap::new();
        for message in traffic.moving.iter().filter(|message| is_withheld(traffic, message)) {
            let link = (message.from, message.to);
            let Ok(index) = self.lanes.binary_search_by_key(&link, |lane| (lane.from, lane.to)) else { continue };
            let lane = &self.lanes[index];
            let length = lengths.entry(link).or_insert(BAR_GAP);
            limits.extend(lane.held_at.map(|bar| (message.id, bar - *length / lane.arc.length())));
            *length += QUEUE_SPACING;
        }
        limits
    }
}

fn is_withheld(traffic: &Traffic, message: &Moving) -> bool {
    matches!(traffic.troubles.get(&message.id), Some(Trouble::Withheld(_))) && message.part < RELEASE_PROGRESS
}
