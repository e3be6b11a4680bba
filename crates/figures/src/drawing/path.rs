//! Paths made of straight segments, as in SVG, with constructors for common symbols: a cross, a hexagon and an
//! arrowhead.

use consensus_views::geometry::Point;

/// An outline of straight lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Path {
    pub(crate) start: Point,
    pub segments: Vec<Segment>,
}

/// One step of a path. It starts where the previous step has ended.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Segment {
    LineTo(Point),
    /// A line to the point at this `(dx, dy)` offset.
    LineBy(f64, f64),
    /// A move by this `(dx, dy)` offset, which draws nothing and starts a new subpath.
    MoveBy(f64, f64),
    /// A horizontal line to this `x`.
    HorizontalTo(f64),
    /// A vertical line to this `y`.
    VerticalTo(f64),
    /// A vertical line of this height.
    VerticalBy(f64),
    /// A line back to the start of the current subpath.
    Close,
}

/// One step of a path in absolute coordinates, as a canvas or a PDF page takes it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PathCommand {
    MoveTo(Point),
    LineTo(Point),
    Close,
}

impl Path {
    /// Returns the line from `start` through all of `points`.
    pub fn through(start: Point, points: impl IntoIterator<Item = Point>) -> Path {
        Path { start, segments: points.into_iter().map(Segment::LineTo).collect() }
    }

    /// Returns a diagonal cross that extends by `arm` from `centre` along both axes.
    pub fn cross(centre: Point, arm: f64) -> Path {
        let size = 2.0 * arm;
        Path {
            start: Point { x: centre.x - arm, y: centre.y - arm },
            segments: vec![Segment::LineBy(size, size), Segment::MoveBy(0.0, -size), Segment::LineBy(-size, size)],
        }
    }

    /// Returns the symbol of a leader and of its no-op: a hexagon with a corner at the top.
    pub fn hexagon(centre: Point, radius: f64) -> Path {
        let corners = [(0.0, -1.0), (0.87, -0.5), (0.87, 0.5), (0.0, 1.0), (-0.87, 0.5), (-0.87, -0.5)];
        let [top, others @ ..] = corners.map(|(x, y)| Point { x: centre.x + radius * x, y: centre.y + radius * y });
        Path::through(top, others).closed()
    }

    /// Returns an arrowhead to be filled. `back` is the vector of length 1 that points from the tip along the shaft.
    pub fn arrowhead(tip: Point, back: Point, length: f64, width: f64) -> Path {
        let Point { x, y } = back;
        let half_width = width / 2.0;
        let side = Segment::LineBy(length * x - half_width * y, length * y + half_width * x);
        Path { start: tip, segments: vec![side, Segment::LineBy(width * y, -width * x)] }
    }

    /// Returns the commands that draw the path, beginning with the move to its start.
    pub fn commands(&self) -> impl Iterator<Item = PathCommand> {
        let mut subpath_start = self.start;
        let mut current = self.start;
        let segments = self.segments.iter().map(move |segment| {
            current = match *segment {
                Segment::LineTo(point) => point,
                Segment::LineBy(x, y) | Segment::MoveBy(x, y) => Point { x: current.x + x, y: current.y + y },
                Segment::HorizontalTo(x) => Point { x, ..current },
                Segment::VerticalTo(y) => Point { y, ..current },
                Segment::VerticalBy(y) => Point { y: current.y + y, ..current },
                Segment::Close => subpath_start,
            };
            match segment {
                Segment::MoveBy(..) => {
                    subpath_start = current;
                    PathCommand::MoveTo(current)
                }
                Segment::Close => PathCommand::Close,
                _ => PathCommand::LineTo(current),
            }
        });
        std::iter::once(PathCommand::MoveTo(self.start)).chain(segments)
    }

    /// Returns the path with a line back to its start.
    pub(crate) fn closed(mut self) -> Path {
        self.segments.push(Segment::Close);
        self
    }

    pub(super) fn move_down(&mut self, distance: f64) {
        self.start.y += distance;
        for segment in &mut self.segments {
            if let Segment::LineTo(Point { y, .. }) | Segment::VerticalTo(y) = segment {
                *y += distance;
            }
        }
    }
}
