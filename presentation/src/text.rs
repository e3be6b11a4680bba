//! The room that a text needs. A figure names no font file, so widths are those of DejaVu Sans, the widest common fallback.

/// The size of a text in pixels, and whether it is bold.
#[derive(Clone, Copy, PartialEq)]
pub struct Font(pub i32, pub bool);

pub const TITLE: Font = Font(18, true);
pub const BODY: Font = Font(13, false);
pub const BOLD: Font = Font(13, true);
pub const SMALL: Font = Font(11, false);

impl Font {
    /// Returns an upper bound for the width of `text`.
    pub fn width(self, text: &str) -> i32 {
        // In hundredths of the size.
        let letter = |letter: char| match letter {
            'i' | 'j' | 'l' | 'I' | 'J' | ' ' | '\u{a0}' | '.' | ',' | ':' | ';' | '\'' | '’' => 33,
            'f' | 'r' | 't' | '(' | ')' | '-' | '/' | '!' => 42,
            'c' | 's' | 'z' => 54,
            'm' | 'w' | 'M' | 'W' | '%' | '@' => 98,
            'a'..='z' | '0'..='9' => 63,
            'A'..='Z' => 75,
            ' '..='\u{7ff}' => 85,
            _ => 110,
        };
        text.chars().map(letter).sum::<i32>() * self.0 * if self.1 { 113 } else { 100 } / 10_000 + 1
    }

    /// Breaks `text` into lines of at most `width`. A word is broken only if it is longer than a line.
    pub fn wrap(self, text: &str, width: i32) -> Vec<String> {
        let (mut lines, mut line) = (Vec::new(), String::new());
        for letter in text.chars() {
            line.push(letter);
            if self.width(&line) > width {
                let rest = line.split_off(line.rfind(' ').unwrap_or(line.len() - letter.len_utf8()));
                lines.push(std::mem::replace(&mut line, rest.trim_start().to_owned()));
            }
        }
        lines.extend((!line.is_empty()).then_some(line));
        lines
    }
}

/// The most characters of a value that a figure shows.
const VALUE_CHARS: usize = 24;

/// Returns a value, without its middle if it is long. Values that begin alike often differ at their ends.
pub fn shortened(value: &str) -> String {
    let (length, half) = (value.chars().count(), VALUE_CHARS / 2);
    if length <= VALUE_CHARS {
        return value.to_owned();
    }
    value.chars().take(half).chain(['…']).chain(value.chars().skip(length + 1 - half)).collect()
}

/// Returns `letter`, or a space in place of a line break or of a character that XML forbids.
pub fn printable(letter: char) -> char {
    if letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}' | '\u{fffe}' | '\u{ffff}') {
        ' '
    } else {
        letter
    }
}
