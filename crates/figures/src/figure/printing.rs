//! Exposes internals of figures to the web page and the command line, such as the data from which a PDF is written.
//! Other programs should not use this module.

pub use super::document::{Document, Size};
pub use super::palette::{FAINT, SHADE, colour, fill};
pub use super::storyboard_choice::has_storyboard;
pub use super::svg::inline_svg;
pub use consensus_views::text::printable;

use super::{Figure, Slides};
use crate::drawing::Text;

/// Returns the laid-out figure, drawing it on first use.
pub fn document<'a>(figure: &'a Figure<'_>) -> &'a Document {
    &figure.drawn().0
}

/// Returns the laid-out slides in order.
pub fn documents(slides: &Slides) -> &[Document] {
    &slides.documents
}

/// Returns the `y` of a text's baseline, as in an SVG file.
pub fn baseline(text: &Text, whole_pixels: bool) -> f64 {
    text.baseline(whole_pixels)
}
