//! A single line of text in a drawing, with its bounding box and alignment.

use consensus_views::geometry::{Point, Rect};
use consensus_views::text::Font;

/// The distance from the vertical centre of a text to its baseline, as a fraction of the font size.
const BASELINE_FRACTION: f64 = 0.33;
/// That distance in drawings with whole-pixel coordinates, as a percentage of the line height.
const WHOLE_PIXEL_BASELINE_PERCENT: f64 = 36.0;

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub words: String,
    /// The bounding box of the text in the widest common font.
    pub area: Rect,
    pub size: f64,
    pub bold: bool,
    /// The alignment within `area`, which matters if the actual font is narrower.
    pub align: Align,
}

/// The horizontal alignment of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Left,
    Middle,
    Right,
}

impl Text {
    /// Creates a text that is vertically centred on `anchor`, and horizontally aligned to it according to `align`.
    pub fn new(words: &str, anchor: Point, align: Align, font: Font) -> Text {
        let Font(size, bold) = font;
        let width = f64::from(font.width(words));
        let x = match align {
            Align::Left => anchor.x + width / 2.0,
            Align::Middle => anchor.x,
            Align::Right => anchor.x - width / 2.0,
        };
        let area = Rect::around(Point { x, ..anchor }, width, line_height(font));
        Text { words: words.to_owned(), area, size: f64::from(size), bold, align }
    }

    /// Returns the point to which the text is aligned: its centre, or the middle of its left or right edge.
    pub fn anchor(&self) -> Point {
        let middle = self.area.middle();
        match self.align {
            Align::Left => Point { x: self.area.x, ..middle },
            Align::Middle => middle,
            Align::Right => Point { x: self.area.right(), ..middle },
        }
    }

    /// Returns the `y` of the baseline. With `whole_pixels`, it is a whole number of pixels below the anchor.
    pub fn baseline(&self, whole_pixels: bool) -> f64 {
        let offset = if whole_pixels {
            ((self.size + 1.0) * WHOLE_PIXEL_BASELINE_PERCENT / 100.0).trunc()
        } else {
            BASELINE_FRACTION * self.size
        };
        self.anchor().y + offset
    }
}

/// Returns the height of a line of text.
pub fn line_height(font: Font) -> f64 {
    f64::from(font.0 + 1)
}
