//! The texts of a drawing.

use consensus_stage::geometry::{Point, Rect};
use consensus_stage::text::Font;

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub words: String,
    /// The space that it needs in the widest common font.
    pub area: Rect,
    pub size: f64,
    pub bold: bool,
    /// The side of its area at which it is aligned. This shows in a narrower font.
    pub align: Align,
}

/// A side of an area, or its middle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Left,
    Middle,
    Right,
}

impl Text {
    /// Returns a text whose side `align` is at a point, at half its height.
    #[doc(hidden)]
    pub fn new(words: &str, at: Point, align: Align, font: Font) -> Text {
        let (width, size) = (f64::from(font.width(words)), f64::from(font.0));
        let x = match align {
            Align::Left => at.x + width / 2.0,
            Align::Middle => at.x,
            Align::Right => at.x - width / 2.0,
        };
        let area = Rect::around(Point { x, ..at }, width, line_height(font));
        Text { words: words.to_owned(), area, size, bold: font.1, align }
    }

    /// Returns the point on its side `align`, at half its height.
    pub fn anchor(&self) -> Point {
        let middle = self.area.middle();
        match self.align {
            Align::Left => Point { x: self.area.x, ..middle },
            Align::Middle => middle,
            Align::Right => Point { x: self.area.right(), ..middle },
        }
    }

    /// Returns the `y` of the baseline. With `whole_pixels`, it is a whole number of pixels below the anchor.
    pub(crate) fn baseline(&self, whole_pixels: bool) -> f64 {
        self.anchor().y + if whole_pixels { ((self.size + 1.0) * 36.0 / 100.0).trunc() } else { 0.33 * self.size }
    }
}

/// Returns the height of a line of text.
pub fn line_height(font: Font) -> f64 {
    f64::from(font.0 + 1)
}
