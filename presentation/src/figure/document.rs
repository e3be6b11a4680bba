//! A finished figure as plain data, from which a writer makes a file.

use crate::drawing::Drawing;

/// A figure with its title, its key and its notes.
pub struct Document {
    /// All that is visible, including the paper.
    pub drawing: Drawing,
    /// The size in pixels.
    pub width: i32,
    pub height: i32,
    /// The width on paper, if the figure is made for a page.
    pub width_mm: Option<u64>,
    /// The name and the description for screen readers.
    pub title: String,
    pub description: String,
}
