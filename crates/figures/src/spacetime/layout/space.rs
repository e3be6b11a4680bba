//! What is taken in a diagram.

use consensus_stage::geometry::{Point, Rect};

/// The areas that nothing may cover, and the lines that labels avoid where they can.
#[derive(Default)]
pub struct Space {
    pub taken: Vec<Rect>,
    pub arrows: Vec<(Point, Point)>,
    /// The vertical lines of faults and headings.
    pub guides: Vec<(Point, Point)>,
}

impl Space {
    pub fn is_free(&self, area: Rect) -> bool {
        !self.taken.iter().any(|other| other.meets(area))
    }

    /// Takes an area if it is free. Returns whether it was.
    pub fn take(&mut self, area: Rect) -> bool {
        let free = self.is_free(area);
        self.taken.extend(free.then_some(area));
        free
    }

    /// Returns the part that matters between `left` and `right`.
    pub fn between(&self, left: f64, right: f64) -> Space {
        let near = |lines: &[(Point, Point)]| {
            lines.iter().filter(|(a, b)| a.x.min(b.x) < right && a.x.max(b.x) > left).copied().collect()
        };
        let taken = self.taken.iter().filter(|area| area.x < right && area.right() > left).copied().collect();
        Space { taken, arrows: near(&self.arrows), guides: near(&self.guides) }
    }
}

/// Returns how many of `lines` pass through an area. None of them is level.
pub fn crossing(lines: &[(Point, Point)], area: Rect) -> usize {
    let crosses = |(from, to): &&(Point, Point)| {
        let (top, bottom) = (area.y.max(from.y.min(to.y)), area.bottom().min(from.y.max(to.y)));
        top < bottom && {
            let [a, b] = [top, bottom].map(|y| from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y));
            a.min(b) < area.right() && a.max(b) > area.x
        }
    };
    lines.iter().filter(crosses).count()
}
