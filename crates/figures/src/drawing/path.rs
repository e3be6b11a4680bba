//! Outlines that consist of straight lines, and the symbols that the stage and its figure both draw with them.

use consensus_stage::geometry::Point;

/// An outline of straight lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Path {
    pub start: Point,
    pub segments: Vec<Segment>,
}

/// One step of a path. It starts where the previous step has ended.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Segment {
    LineTo(Point),
    /// A line of this width and height.
    LineBy(f64, f64),
    /// A jump of this width and height, which draws nothing.
    MoveBy(f64, f64),
    /// A horizontal line to this `x`.
    HorizontalTo(f64),
    /// A vertical line to this `y`.
    VerticalTo(f64),
    /// A vertical line of this height.
    VerticalBy(f64),
    /// A line back to the start of the path, or to the end of its last jump.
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

    /// Returns a diagonal cross that reaches `arm` from its middle to each side.
    pub fn cross(middle: Point, arm: f64) -> Path {
        let size = 2.0 * arm;
        Path {
            start: Point { x: middle.x - arm, y: middle.y - arm },
            segments: vec![Segment::LineBy(size, size), Segment::MoveBy(0.0, -size), Segment::LineBy(-size, size)],
        }
    }

    /// Returns the symbol of a leader and of its no-op: a hexagon with a corner at the top.
    pub fn hexagon(middle: Point, radius: f64) -> Path {
        let corners = [(0.0, -1.0), (0.87, -0.5), (0.87, 0.5), (0.0, 1.0), (-0.87, 0.5), (-0.87, -0.5)];
        let [top, others @ ..] = corners.map(|(x, y)| Point { x: middle.x + radius * x, y: middle.y + radius * y });
        Path::through(top, others).closed()
    }

    /// Returns an arrowhead to be filled. `back` is the vector of length 1 that points from the tip along the shaft.
    pub fn arrowhead(tip: Point, back: Point, length: f64, width: f64) -> Path {
        let (Point { x, y }, half) = (back, width / 2.0);
        let side = Segment::LineBy(length * x - half * y, length * y + half * x);
        Path { start: tip, segments: vec![side, Segment::LineBy(width * y, -width * x)] }
    }

    /// Returns the commands that draw the path, beginning with the move to its start.
    pub fn commands(&self) -> impl Iterator<Item = PathCommand> {
        let mut subpath_start = self.start;
        let mut at = self.start;
        let segments = self.segments.iter().map(move |segment| {
            at = match *segment {
                Segment::LineTo(point) => point,
                Segment::LineBy(x, y) | Segment::MoveBy(x, y) => Point { x: at.x + x, y: at.y + y },
                Segment::HorizontalTo(x) => Point { x, ..at },
                Segment::VerticalTo(y) => Point { y, ..at },
                Segment::VerticalBy(y) => Point { y: at.y + y, ..at },
                Segment::Close => subpath_start,
            };
            match segment {
                Segment::MoveBy(..) => {
                    subpath_start = at;
                    PathCommand::MoveTo(at)
                }
                Segment::Close => PathCommand::Close,
                _ => PathCommand::LineTo(at),
            }
        });
        std::iter::once(PathCommand::MoveTo(self.start)).chain(segments)
    }

    /// Returns the path with a line back to its start.
    pub(crate) fn closed(mut self) -> Path {
        self.segments.push(Segment::Close);
        self
    }

    pub(super) fn move_down(&mut self, by: f64) {
        self.start.y += by;
        for segment in &mut self.segments {
            if let Segment::LineTo(Point { y, .. }) | Segment::VerticalTo(y) = segment {
                *y += by;
            }
        }
    }
}
