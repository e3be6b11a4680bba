//! Parses one cell of a table of homework submissions: strips its HTML, and extracts the student's answer and name.
//!
//! An answer is a link that encodes a recorded run, or the *claim* that the task is impossible.

use super::{CLAIM, bounds};
use consensus_simulation::scenario::link::{self, Found};
use consensus_simulation::scenario::link_text::address_start;

/// The tags that the editors of learning platforms write. Anything else in angle brackets is text.
const INLINE_TAGS: &[&str] = &["a", "b", "code", "em", "font", "i", "span", "strong", "u", "wbr"];
const BLOCK_TAGS: &[&str] = &["blockquote", "br", "div", "h1", "h2", "h3", "h4", "h5", "li", "ol", "p", "pre", "ul"];

/// A word at least this long is assumed to be the remnant of a damaged link, not a name or an ID.
const MIN_LINK_REMNANT_BYTES: usize = 150;

/// What a student has handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Answer {
    /// A link to a run. It may be damaged.
    Link(Found),
    /// The word [`CLAIM`].
    Claim,
    /// A URL that encodes no run, or the remnant of a link whose beginning is missing.
    Url(String),
}

/// The parsed content of a table cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cell {
    /// The text on one line, without markup.
    pub text: String,
    /// The text that may name the student: the whole text if there is no answer, or else the text next to the answer.
    /// Empty if that text is prose.
    pub label: String,
    pub answers: Vec<Answer>,
    /// Whether the cell has words beside a link.
    pub has_words: bool,
}

impl Cell {
    /// Parses the cell at index `column`. A cell that is `alone` in its row may hold both the name and the answer.
    pub(super) fn read(source: &str, column: usize, alone: bool) -> Cell {
        let without_tags = strip_tags(source);
        let has_markup = without_tags.len() < source.len();
        let is_prose = (has_markup && !alone) || source.trim().contains('\n');
        let text = normalize(&without_tags);

        let links = distinct_links(source);
        if links.is_empty() {
            return Cell::without_link(text, is_prose, alone);
        }

        let first = &links[0];
        let mut label = name_unless_prose(&source[..first.span.start], is_prose);
        // Text after a link is normally a remark, but it is the name if the row begins with the link.
        let begins_with_only_link = label.is_empty() && column == 0 && links.len() == 1;
        if begins_with_only_link && let Some((_, after)) = source[first.span.end..].split_once(char::is_whitespace) {
            label = clean_name(after);
        }

        // An HTML anchor may have no text.
        let text = if text.is_empty() { first.fragment() } else { text };
        Cell { has_words: text.contains(' '), text, label, answers: links.into_iter().map(Answer::Link).collect() }
    }

    /// Parses a cell that has no link to a run, but may have another kind of answer.
    fn without_link(text: String, is_prose: bool, alone: bool) -> Cell {
        let (label, answers) = if let Some((before, url)) = split_at_url(&text) {
            (name_unless_prose(before, is_prose), vec![Answer::Url(url.to_owned())])
        } else if is_claim(&text) {
            (String::new(), vec![Answer::Claim])
        } else if alone && let Some(name) = name_before_claim(&text) {
            (clean_name(name), vec![Answer::Claim])
        } else {
            (text.clone(), Vec::new())
        };
        Cell { text, label, answers, has_words: false }
    }

    /// Returns whether the cell has a link to a run.
    pub(crate) fn has_link(&self) -> bool {
        matches!(self.answers.first(), Some(Answer::Link(_)))
    }

    /// Returns the encoded run in the first link.
    pub(super) fn run(&self) -> Option<&str> {
        if let Some(Answer::Link(link)) = self.answers.first() { Some(&link.run) } else { None }
    }

    /// Returns whether the cell is a number, a login with a digit, or an e-mail address.
    pub(crate) fn looks_like_id(&self) -> bool {
        let has_digit = |word: &str| word.contains(|character: char| character.is_ascii_digit());
        is_email_address(&self.label) || (self.label.split(' ').all(has_digit) && !is_time(&self.label))
    }
}

/// Finds the first URL, or else the remnant of a damaged link. Returns the text before it, and the URL or remnant.
fn split_at_url(text: &str) -> Option<(&str, &str)> {
    if let Some(scheme_end) = text.find("://") {
        let (before, rest) = text.split_at(address_start(&text[..scheme_end + "://".len()]));
        return Some((before, rest.split(' ').next()?));
    }
    let remnant = text.split(' ').find(|word| word.len() >= MIN_LINK_REMNANT_BYTES && word.is_ascii())?;
    let (before, _) = text.split_once(remnant)?;
    Some((before, remnant))
}

fn name_unless_prose(text: &str, is_prose: bool) -> String {
    if is_prose { String::new() } else { clean_name(text) }
}

/// Returns the distinct links in a cell. Stops at one more than the limit, so that the caller can detect an excess.
fn distinct_links(source: &str) -> Vec<Found> {
    let mut links: Vec<Found> = Vec::new();
    for link in link::find(source) {
        if !links.iter().any(|earlier| repeats(&link, earlier)) {
            links.push(link);
        }
        if links.len() > bounds::LINKS {
            break;
        }
    }
    links
}

/// Returns whether `link` adds nothing to `earlier`. HTML has a link twice: as the target, and as a text that is often
/// cut short.
fn repeats(link: &Found, earlier: &Found) -> bool {
    if !link.intact {
        return earlier.run.starts_with(&link.run);
    }
    let adds_claim = carries_claim(link) && !carries_claim(earlier);
    earlier.run == link.run && !adds_claim
}

/// Returns whether the text is the word [`CLAIM`], however it is capitalised or punctuated.
pub(crate) fn is_claim(text: &str) -> bool {
    text.trim_matches(|character: char| !character.is_alphanumeric() && character != '?').eq_ignore_ascii_case(CLAIM)
}

/// Returns whether the link has the claim among its parameters.
pub(crate) fn carries_claim(link: &Found) -> bool {
    link.parameters.split('&').any(|parameter| is_claim(parameter.trim_end_matches('=')))
}

/// Returns the name in a line such as "Ada Lovelace: impossible". A sentence that ends in the word has no name.
fn name_before_claim(text: &str) -> Option<&str> {
    let (before, last) = text.rsplit_once([' ', ':', ',', ';'])?;
    let has_separator = text[..text.len() - last.len()].trim_end().ends_with([':', ',', ';', '-']);
    let is_name = before.split(' ').all(|word| !word.starts_with(char::is_lowercase) || word.contains('@'));
    (is_claim(last) && (has_separator || is_name)).then_some(before)
}

/// Extracts a name from the text next to an answer, by removing markup and the punctuation between the two.
fn clean_name(text: &str) -> String {
    let text = normalize(&strip_tags(text.split("<a ").next().unwrap_or_default()));
    let text = text.trim_start_matches(['>', ' ']).trim_end_matches(|character| " :;,|-–<([\"“".contains(character));
    if text.contains("://") || text.ends_with(']') { String::new() } else { text.trim_start_matches('"').to_owned() }
}

/// Returns the text on one line, without HTML's entities, control characters, or quotes around it.
fn normalize(text: &str) -> String {
    let text = html_escape::decode_html_entities(text);
    let words = text
        .split(|character: char| character.is_whitespace() || character.is_control())
        .filter(|word| !word.is_empty());
    let text = words.collect::<Vec<_>>().join(" ");
    // A space before the opening quote makes both quotes part of the cell.
    let quoted = text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).filter(|inner| !inner.contains('"'));
    quoted.map(str::to_owned).unwrap_or(text)
}

/// Removes the known HTML tags. A block tag becomes a space.
fn strip_tags(source: &str) -> String {
    let mut parts = source.split('<');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let tag = part.split_once('>').map(|(tag, after)| {
            let name = tag.trim_start_matches('/').split([' ', '/', '\n']).next().unwrap_or_default();
            (name.to_ascii_lowercase(), after)
        });
        match tag {
            Some((name, after)) if INLINE_TAGS.contains(&name.as_str()) => text.push_str(after),
            Some((name, after)) if BLOCK_TAGS.contains(&name.as_str()) => text.extend([" ", after]),
            _ => text.extend(["<", part]),
        }
    }
    text
}

pub(crate) fn is_email_address(text: &str) -> bool {
    !text.contains(' ') && text.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

/// Returns whether the text has a time of day, or is a date such as 2026-10-01 or 1/10/2026.
pub(crate) fn is_time(text: &str) -> bool {
    let has_time_of_day =
        text.as_bytes().windows(4).any(|window| matches!(window, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']));
    let digit_count = |part: &str| if part.bytes().all(|byte| byte.is_ascii_digit()) { part.len() } else { 0 };
    let digit_counts: Vec<usize> = text.split(['-', '/', '.']).map(digit_count).collect();
    let is_date = matches!(digit_counts[..], [4, 1..=2, 1..=2] | [1..=2, 1..=2, 4]);
    is_date || (has_time_of_day && !text.contains('@'))
}
