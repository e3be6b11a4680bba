//! Points and rectangles, in CSS pixels.

pub use crate::released::area::Area;

/// A point. `y` grows downwards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    /// Returns the distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// Returns the point at a part of the way to `other`, from 0 to 1.
    #[doc(hidden)]
    pub fn towards(self, other: Point, part: f64) -> Point {
        point(self.x + (other.x - self.x) * part, self.y + (other.y - self.y) * part)
    }
}

#[doc(hidden)]
pub fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

/// A rectangle by its upper left corner and its size.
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
    #[doc(hidden)]
    pub fn from_edges(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
        Rect::new(left, top, right - left, bottom - top)
    }

    /// Returns the rectangle with this middle.
    pub fn around(middle: Point, width: f64, height: f64) -> Rect {
        Rect::new(middle.x - width / 2.0, middle.y - height / 2.0, width, height)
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
    #[doc(hidden)]
    pub fn widened(self, margin: f64) -> Rect {
        Rect { x: self.x - margin, width: self.width + 2.0 * margin, ..self }
    }

    /// Returns whether two rectangles share more than an edge.
    pub fn meets(self, other: Rect) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// Returns whether `other` lies inside.
    pub fn contains(self, other: Rect) -> bool {
        self.x <= other.x && other.right() <= self.right() && self.y <= other.y && other.bottom() <= self.bottom()
    }
}

/// Returns a length as the value of an attribute.
pub fn px(length: f64) -> String {
    format!("{length:.1}")
}
