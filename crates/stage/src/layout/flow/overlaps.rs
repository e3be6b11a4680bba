//! Keeps moving icons from covering text or each other. An icon that meets a more important one is an arrowhead until
//! it has passed.

use super::mark::Mark;
use crate::layout::gutter::Gutter;
use crate::signs::Glyph;
use consensus_views::geometry::Rect;

/// Shrinks the marks that overlap.
pub(super) fn resolve(marks: &mut [Mark], gutter: &Gutter) {
    for mark in marks.iter_mut().filter(|mark| mark.sign.glyph != Glyph::Plain) {
        avoid_obstacles(mark, gutter);
    }
    let mut icons: Vec<&mut Mark> = marks.iter_mut().filter(|mark| mark.sign.glyph != Glyph::Plain).collect();
    // The order is the same in every frame, so the same icon stays on top. Commands matter most.
    icons.sort_by_key(|mark| (!mark.selected, mark.sign.glyph != Glyph::Command, mark.message));
    let mut occupied: Vec<Rect> = gutter.countdowns.iter().map(|countdown| countdown.area).collect();
    for mark in icons {
        if occupied.iter().any(|other| other.meets(mark.area)) {
            mark.shrink(gutter);
        } else {
            occupied.push(mark.area);
        }
    }
}

/// Moves an icon off the inboxes, clients and notes. If there is no space nearby, drops its vote, and then the icon.
fn avoid_obstacles(mark: &mut Mark, gutter: &Gutter) {
    // An icon must touch its arc, or it could belong to another one. A client's command is recognised by its name.
    let max_shift = if mark.message.is_some() { mark.area.width / 2.0 } else { f64::INFINITY };
    if let Some(area) = free_area_near(mark.area, gutter)
        && (area.middle().x - mark.anchor.x).abs() <= max_shift
    {
        mark.area = area;
    } else if mark.sign.vote.take().is_some() {
        mark.area.width = mark.area.height;
        mark.place(gutter, mark.anchor);
        avoid_obstacles(mark, gutter);
    } else {
        mark.shrink(gutter);
    }
}

/// Returns `area` if it is free, or else the nearest free area to the left or right of an obstacle that it meets.
fn free_area_near(area: Rect, gutter: &Gutter) -> Option<Rect> {
    let is_free = |area: Rect| !gutter.occupied.iter().any(|other| other.meets(area));
    if is_free(area) {
        return Some(area);
    }
    let obstacles = gutter.occupied.iter().filter(|other| other.meets(area));
    let beside =
        obstacles.flat_map(|other| [other.x - area.width - 1.0, other.right() + 1.0]).map(|x| Rect { x, ..area });
    let free = beside.filter(|moved| gutter.area.contains(*moved) && is_free(*moved));
    free.min_by(|one, other| (one.x - area.x).abs().total_cmp(&(other.x - area.x).abs()))
}
