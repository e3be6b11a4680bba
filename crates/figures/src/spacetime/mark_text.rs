//! The label of a mark (a notable event in a space–time diagram), which can wrap into two lines.

use std::rc::Rc;

/// The length in bytes up to which a text without an explicit break stays on one line.
const MAX_UNBROKEN: usize = 12;

/// A text that the layout can set in one line or in two.
#[derive(Clone, Debug)]
pub(crate) struct MarkText {
    text: Rc<str>,
    /// The offset of the space at which the text breaks. By default, that is the space nearest to its middle.
    line_break: Option<usize>,
}

impl MarkText {
    /// Joins two phrases with a space, at which the text breaks.
    pub(crate) fn with_break(first: &str, second: &str) -> MarkText {
        MarkText { text: format!("{first} {second}").into(), line_break: Some(first.len()) }
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    /// Returns the text in two lines, or `None` if it always takes one.
    pub(crate) fn two_lines(&self) -> Option<[&str; 2]> {
        let space = self.line_break.or_else(|| self.middle_space())?;
        Some([&self.text[..space], &self.text[space + 1..]])
    }

    fn middle_space(&self) -> Option<usize> {
        if self.text.len() <= MAX_UNBROKEN {
            return None;
        }
        let spaces = self.text.match_indices(' ').map(|(offset, _)| offset);
        spaces.min_by_key(|offset| offset.abs_diff(self.text.len() / 2))
    }
}

impl<T: Into<Rc<str>>> From<T> for MarkText {
    fn from(text: T) -> MarkText {
        MarkText { text: text.into(), line_break: None }
    }
}
