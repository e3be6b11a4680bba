//! Fits the text under a headline's top line into a box. What does not fit opens on request.

use super::Headline;
use consensus_views::text;

/// The space for the text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TextBox {
    pub width: f64,
    pub lines: usize,
    pub font: f64,
}

impl TextBox {
    /// Returns the number of lines that a paragraph takes, followed by a button with the label `more` unless that is
    /// empty.
    fn lines_of(self, bold: &str, plain: &str, more: &str) -> usize {
        let bold = bold.split_whitespace().map(|word| text::bold(self.font).width(word));
        let plain = plain.split_whitespace().map(|word| text::regular(self.font).width(word));
        let button = (!more.is_empty()).then(|| text::regular(self.font).width(&format!("… {more}")));
        let space = text::regular(self.font).width(" ");
        let (mut lines, mut used) = (0, f64::INFINITY);
        for width in bold.chain(plain).chain(button) {
            if used + width > self.width {
                lines += 1;
                used = 0.0;
            }
            used += width + space;
        }
        lines
    }

    /// Returns as many words of a paragraph as fit into `lines` with the button.
    fn shorten(self, bold: &str, plain: &str, more: &str, lines: usize) -> (String, String) {
        let prefixes = |text: &str| Vec::from_iter(text.match_indices(' ').map(|(end, _)| end).chain([text.len()]));
        let shorter_plain = prefixes(plain).into_iter().rev().map(|end| (bold, &plain[..end]));
        let shorter_bold = prefixes(bold).into_iter().rev().map(|end| (&bold[..end], ""));
        let mut candidates = shorter_plain.chain(shorter_bold);
        let (bold, plain) =
            candidates.find(|(bold, plain)| self.lines_of(bold, plain, more) <= lines).unwrap_or_default();
        (bold.to_owned(), plain.to_owned())
    }
}

/// The text under the top line, in two paragraphs: `bold` and `detail`, and then `status`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Brief {
    /// The title, if a heading has taken the top line.
    pub bold: String,
    pub detail: String,
    pub status: String,
}

impl Brief {
    /// Returns all of a headline's text under its top line.
    pub fn whole(headline: &Headline) -> Brief {
        Brief {
            bold: if headline.heading.is_empty() { String::new() } else { headline.title.clone() },
            detail: headline.detail.clone(),
            status: Vec::from_iter(headline.status.iter().map(|(_, text)| text.as_str())).join(" "),
        }
    }

    /// Shortens the text until it fits beside the button `more`. If both paragraphs are long, they share the lines.
    pub fn within(&self, text_box: TextBox, more: &str) -> Brief {
        let first_lines = text_box.lines_of(&self.bold, &self.detail, "");
        let status_lines = text_box.lines_of("", &self.status, "");
        if first_lines + status_lines <= text_box.lines {
            return self.clone();
        }
        let share = first_lines.min(text_box.lines.saturating_sub(status_lines).max(text_box.lines / 2));
        let is_first_whole = share == first_lines;
        if share == 0 {
            let (_, status) = text_box.shorten("", &self.status, more, text_box.lines);
            return Brief { status, ..Brief::default() };
        }
        let (bold, detail) = text_box.shorten(&self.bold, &self.detail, if is_first_whole { "" } else { more }, share);
        let (_, status) =
            text_box.shorten("", &self.status, if is_first_whole { more } else { "…" }, text_box.lines - share);
        let is_status_whole = !is_first_whole && status_lines + share <= text_box.lines;
        Brief { bold, detail, status: if is_status_whole { self.status.clone() } else { status } }
    }
}
