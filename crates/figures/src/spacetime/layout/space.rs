//! Tracks the occupied parts of a diagram during layout, so that labels and markers can be placed without collisions.

use consensus_views::geometry::{Point, Rect};

/// The areas that nothing may cover, and the lines that labels avoid where they can.
#[derive(Default)]
pub struct Space {
    pub(crate) taken: Vec<Rect>,
    pub(crate) arrows: Vec<(Point, Point)>,
    /// The vertical lines of faults and headings.
    pub(crate) guides: Vec<(Point, Point)>,
}

impl Space {
    pub(crate) fn is_free(&self, area: Rect) -> bool {
        !self.taken.iter().any(|other| other.meets(area))
    }

    /// Reserves `area` if it is free, and returns whether that succeeded.
    pub fn take(&mut self, area: Rect) -> bool {
        if !self.is_free(area) {
            return false;
        }
        self.taken.push(area);
        true
    }

    /// Returns only the areas and lines that reach into the x range from `left` to `right`.
    pub fn between(&self, left: f64, right: f64) -> Space {
        let in_range = |lines: &[(Point, Point)]| {
            lines.iter().filter(|(a, b)| a.x.min(b.x) < right && a.x.max(b.x) > left).copied().collect()
        };
        let taken = self.taken.iter().filter(|area| area.x < right && area.right() > left).copied().collect();
        Space { taken, arrows: in_range(&self.arrows), guides: in_range(&self.guides) }
    }
}

/// Returns how many of `lines` pass through `area`. Horizontal lines are never counted.
pub fn crossing(lines: &[(Point, Point)], area: Rect) -> usize {
    let crosses = |(from, to): &&(Point, Point)| {
        // Clip the line to the area's vertical range, and then compare the horizontal ranges.
        let top = area.y.max(from.y.min(to.y));
        let bottom = area.bottom().min(from.y.max(to.y));
        if top >= bottom {
            return false;
        }
        let [top_x, bottom_x] = [top, bottom].map(|y| from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y));
        top_x.min(bottom_x) < area.right() && top_x.max(bottom_x) > area.x
    };
    lines.iter().filter(crosses).count()
}
