//! Divides the text under a headline's title into the sentences that are shown at once, and the rest, which opens on
//! request.

use super::Headline;
use consensus_views::text;

/// The number of words beyond which no further sentence is shown at once.
const MAX_WORDS: usize = 30;

/// The space for the text under a title.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TextBox {
    pub width: f64,
    pub lines: usize,
    pub font: f64,
}

impl TextBox {
    /// Returns whether a text fits, followed by a button with the label `more` unless that is empty.
    fn holds(self, brief: Brief<'_>, more: &str) -> bool {
        let bold = brief.bold.split_whitespace().map(|word| text::bold(self.font).width(word));
        let plain = brief.plain.split_whitespace().map(|word| text::regular(self.font).width(word));
        let button = (!more.is_empty()).then(|| text::regular(self.font).width(&format!("… {more}")));
        let space = text::regular(self.font).width(" ");
        let (mut lines, mut used) = (1, 0.0);
        for width in bold.chain(plain).chain(button) {
            if used > 0.0 && used + width > self.width {
                lines += 1;
                used = 0.0;
            }
            used += width + space;
        }
        lines <= self.lines
    }
}

/// The text under a title. `rest` is the remainder of the plain part, which is not shown at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Brief<'a> {
    pub bold: &'a str,
    pub plain: &'a str,
    pub rest: &'a str,
}

impl<'a> Brief<'a> {
    /// Divides the text of a headline, which begins with the cause. The cause of a stall takes the bold part and one
    /// more sentence, so these are shown at any length.
    pub fn of(headline: &'a Headline) -> Brief<'a> {
        let (bold, body) = &headline.lead;
        let needs_sentence = bold.is_empty() || headline.stalled.is_some();
        let fits = |end: usize| bold.split_whitespace().count() + body[..end].split_whitespace().count() <= MAX_WORDS;
        let ends = sentence_ends(body).enumerate();
        let shown = ends.take_while(|(number, end)| fits(*end) || (*number == 0 && needs_sentence));
        let (plain, rest) = body.split_at(shown.last().map_or(0, |(_, end)| end));
        Brief { bold, plain, rest: rest.trim_start() }
    }

    /// Returns all of a headline's text.
    pub fn whole(headline: &'a Headline) -> Brief<'a> {
        Brief { bold: &headline.lead.0, plain: &headline.lead.1, rest: "" }
    }

    /// Shortens this part of a headline until it fits beside the button `more`: by whole sentences as long as one is
    /// left, and the cause of a stall, and otherwise by words.
    pub fn within(self, headline: &'a Headline, text_box: TextBox, more: &str) -> Brief<'a> {
        if text_box.holds(self, if self.rest.is_empty() { "" } else { more }) {
            return self;
        }
        let (bold, body) = &headline.lead;
        let plain_up_to = |end: usize| Brief { bold, plain: &body[..end], rest: body[end..].trim_start() };
        let word_ends = |text: &'a str| text.match_indices(' ').map(|(at, _)| at).rev();
        let needs_sentence = bold.is_empty() || headline.stalled.is_some();

        let mut sentences = Vec::from_iter(sentence_ends(self.plain));
        sentences.reverse();
        let words = word_ends(self.plain).filter(|_| needs_sentence);
        let shorter_plain = sentences.into_iter().chain(words).chain([0]).map(plain_up_to);
        let shorter_bold = word_ends(self.bold).map(|end| Brief { bold: &bold[..end], plain: "", rest: body });
        let mut candidates = shorter_plain.chain(shorter_bold);
        candidates.find(|brief| text_box.holds(*brief, more)).unwrap_or(Brief { bold: "", plain: "", rest: body })
    }

    /// Returns whether the shown text stops in the middle of a sentence.
    pub fn ends_mid_sentence(self) -> bool {
        let shown = if self.plain.is_empty() { self.bold } else { self.plain };
        !shown.is_empty() && !shown.trim_end_matches(['”', ')', ' ']).ends_with(['.', '?', '!'])
    }
}

/// Returns the offset after each sentence. A full stop within a quotation or after an abbreviation ends none.
fn sentence_ends(text: &str) -> impl Iterator<Item = usize> {
    let is_end = |end: &usize| {
        let (before, after) = text.split_at(*end);
        let word = before.rsplit([' ', '(']).next().unwrap_or_default().to_lowercase();
        let is_abbreviation = ["e.g.", "i.e.", "cf.", "vs.", "fig.", "al.", "no."].contains(&word.as_str());
        let is_quoted = before.matches('“').count() > before.matches('”').count();
        after.starts_with(' ') && !is_abbreviation && !is_quoted
    };
    text.match_indices(['.', '?', '!']).map(|(at, _)| at + 1).filter(is_end).chain([text.len()])
}
