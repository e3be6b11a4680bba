//! Adds the links and the messages that wait on them to the static part of the stage.

use super::content::Content;
use super::gutter::Gutter;
use super::lane_cards;
use super::lanes::Lanes;
use super::ring::Ring;
use super::row::Row;
use super::sizes::Sizes;
use crate::links::Links;
use consensus_views::geometry::Rect;

/// The distance between a held message's card and the bar in front of it, px.
const BAR_GAP: f64 = 5.0;

/// Extends `gutter` over the nodes, and gives it their lanes. In a ring, also gives each row its inbox.
pub(super) fn add(
    content: &Content<'_>,
    ring: Ring,
    links: &Links,
    rows: &mut [Row],
    sizes: &Sizes,
    gutter: &mut Gutter,
) {
    gutter.area.width = ring.right;
    let mut lanes =
        Lanes::of(content.cluster, links, ring.senders, |from, to| gutter.straight_path(from, to, ring.senders));
    if ring.senders.is_none() && !content.inboxes.waiting.is_empty() {
        let inboxes = lane_cards::place(content, gutter, &lanes, sizes.card, sizes.compact);
        for row in rows {
            row.inbox = inboxes.get(row.node.index()).cloned().unwrap_or_default();
            gutter.occupied.extend(row.inbox.cards.iter().map(|card| card.area).chain(row.inbox.arrow));
            mark_lanes(content, row, &mut lanes);
        }
    }
    gutter.lanes = Some(lanes);
}

/// Marks the lanes on which a row's messages wait. A message that the user cannot deliver waits at a bar, unless it
/// has arrived at a paused node.
fn mark_lanes(content: &Content<'_>, row: &Row, lanes: &mut Lanes) {
    for lane in lanes.permanent.iter_mut().filter(|lane| lane.to == row.node) {
        let mut messages = content.inboxes.of(row.node).filter(|message| message.from == lane.from);
        let Some(oldest) = messages.next() else { continue };
        lane.has_card = true;
        if content.inboxes.by_hand || !oldest.is_held {
            continue;
        }
        let card = row.inbox.cards.iter().find(|card| card.label.sign.is_some() && card.messages == [oldest.id]);
        let covered = card.map_or(Rect::default(), |card| card.area.grown(BAR_GAP));
        let mut fractions = (0..lane.arc.length() as u32).rev().map(|distance| f64::from(distance) / lane.arc.length());
        let in_front = fractions.find(|fraction| covered.contains(Rect::around(lane.arc.at(*fraction), 0.0, 0.0)));
        lane.held_at = Some(in_front.unwrap_or(1.0 - 3.0 * BAR_GAP / lane.arc.length()));
    }
}
