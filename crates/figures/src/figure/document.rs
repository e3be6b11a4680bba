//! A finished figure as plain data, from which a writer makes a file.

use crate::drawing::Drawing;

/// The size at which a figure is shown.
#[derive(Clone, Copy)]
pub enum Size {
    /// Its own pixels.
    Pixels,
    /// This width on paper, mm.
    Paper(u64),
    /// A whole slide of 16:9.
    Slide,
}

/// A figure with its title, its key and its notes.
pub struct Document {
    /// All that is visible, including the paper.
    pub drawing: Drawing,
    /// The size in pixels.
    pub width: i32,
    pub height: i32,
    pub size: Size,
    /// The name and the description for screen readers.
    pub title: String,
    pub description: String,
}
