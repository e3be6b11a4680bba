//! Points and rectangles, in CSS pixels.

/// A point. `y` grows downwards.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    /// Returns the distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// Interpolates linearly between `self` (at `fraction` 0) and `other` (at 1).
    pub fn towards(self, other: Point, fraction: f64) -> Point {
        point(self.x + (other.x - self.x) * fraction, self.y + (other.y - self.y) * fraction)
    }
}

pub fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

/// An axis-aligned rectangle, given by its top left corner and its size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Rect {
        Rect { x, y, width, height }
    }

    /// Returns the rectangle with these edges.
    pub fn from_edges(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
        Rect::new(left, top, right - left, bottom - top)
    }

    /// Returns a rectangle of the given size, centred on `centre`.
    pub fn around(centre: Point, width: f64, height: f64) -> Rect {
        Rect::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height)
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn middle(self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }

    /// Returns the rectangle with a margin on each side.
    pub fn grown(self, margin: f64) -> Rect {
        Rect::new(self.x - margin, self.y - margin, self.width + 2.0 * margin, self.height + 2.0 * margin)
    }

    /// Returns the rectangle with a margin on the left and on the right.
    pub fn widened(self, margin: f64) -> Rect {
        Rect { x: self.x - margin, width: self.width + 2.0 * margin, ..self }
    }

    /// Returns whether two rectangles overlap. Touching edges do not count.
    pub fn meets(self, other: Rect) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// Returns whether `other` lies entirely within this rectangle.
    pub fn contains(self, other: Rect) -> bool {
        self.x <= other.x && other.right() <= self.right() && self.y <= other.y && other.bottom() <= self.bottom()
    }
}

/// Formats a length with one decimal and no unit, for an SVG attribute.
pub fn px(length: f64) -> String {
    format!("{length:.1}")
}
