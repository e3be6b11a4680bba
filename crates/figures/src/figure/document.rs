//! A finished figure as plain data, ready to be written as SVG or PDF.

use crate::drawing::Drawing;

/// The size at which a figure is shown.
#[derive(Clone, Copy)]
pub enum Size {
    /// The document's width and height in pixels.
    Pixels,
    /// This width on paper, mm.
    Paper(u64),
    /// A full 16:9 slide.
    Slide,
}

/// A figure that is fully laid out, including its title, legend and notes.
pub struct Document {
    /// Everything that is visible, including the background.
    pub drawing: Drawing,
    /// The width in pixels.
    pub width: i32,
    /// The height in pixels.
    pub height: i32,
    pub size: Size,
    /// The accessible name, for screen readers.
    pub title: String,
    /// The figure's content as text, for screen readers.
    pub description: String,
}
