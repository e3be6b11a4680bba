//! The logic and the text of the page's forms. This module is internal, and can change in any release.

pub mod number;
pub mod settings;
