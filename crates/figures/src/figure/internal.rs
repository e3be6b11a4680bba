//! What the page and the command line need of figures, such as the plain data for a PDF. It is not offered to programs.

pub use super::best::has_storyboard;
pub use super::document::{Document, Size};
pub use super::palette::{FAINT, SHADE, colour, fill};
pub use super::svg::inline_svg;
pub use consensus_stage::text::printable;

use super::{Figure, Slides};
use crate::drawing::Text;

pub fn document<'a>(figure: &'a Figure<'_>) -> &'a Document {
    &figure.drawn().0
}

pub fn documents(slides: &Slides) -> &[Document] {
    &slides.documents
}

/// Returns the `y` of a text's baseline, as in an SVG file.
pub fn baseline(text: &Text, whole_pixels: bool) -> f64 {
    text.baseline(whole_pixels)
}
