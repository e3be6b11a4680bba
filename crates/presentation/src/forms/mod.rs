//! The logic and the text of the page's forms.

pub mod number;
pub mod settings;
