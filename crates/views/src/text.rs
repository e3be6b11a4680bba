//! Measures, wraps and truncates text without a browser, for computing layouts.
//!
//! The widths are those of DejaVu Sans, the widest font that browsers and converters commonly fall back on.

/// The advance of each character from the space to the tilde, in hundredths of the font's size, rounded up.
const REGULAR_ADVANCES: [u8; 95] = [
    32, 41, 46, 84, 64, 96, 78, 28, 40, 40, 50, 84, 32, 37, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 34, 34, 84,
    84, 84, 54, 100, 69, 69, 70, 78, 64, 58, 78, 76, 30, 30, 66, 56, 87, 75, 79, 61, 79, 70, 64, 62, 74, 69, 99, 69,
    62, 69, 40, 34, 40, 84, 50, 50, 62, 64, 55, 64, 62, 36, 64, 64, 28, 28, 58, 28, 98, 64, 62, 64, 64, 42, 53, 40, 64,
    60, 82, 60, 60, 53, 64, 34, 64, 84,
];
const BOLD_ADVANCES: [u8; 95] = [
    35, 46, 53, 84, 70, 101, 88, 31, 46, 46, 53, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70, 70, 70, 70, 40, 40,
    84, 84, 84, 59, 100, 78, 77, 74, 84, 69, 69, 83, 84, 38, 38, 78, 64, 100, 84, 86, 74, 86, 78, 73, 69, 82, 78, 111,
    78, 73, 73, 46, 37, 46, 84, 50, 50, 68, 72, 60, 72, 68, 44, 72, 72, 35, 35, 67, 35, 105, 72, 69, 72, 72, 50, 60,
    48, 72, 66, 93, 65, 66, 59, 72, 37, 72, 84,
];

/// The advance that is assumed for all other characters, in the same unit.
const FALLBACK_ADVANCE: u32 = 110;

/// The height of a line, as a multiple of the font's size.
pub const LINE: f64 = 1.25;

/// Returns an upper bound for the width of a text in a font of this size, in px.
pub fn width(text: &str, size: f64, is_bold: bool) -> f64 {
    let advances = if is_bold { &BOLD_ADVANCES } else { &REGULAR_ADVANCES };
    let advance = |character: char| match character {
        ' '..='~' => u32::from(advances[character as usize - usize::from(b' ')]),
        '\u{a0}' => u32::from(advances[0]),
        '“' | '”' | '’' | '·' => 66,
        '→' | '←' | '×' => 84,
        '●' | '○' => 88,
        _ => FALLBACK_ADVANCE,
    };
    (f64::from(text.chars().map(advance).sum::<u32>()) * size / 100.0).ceil()
}

/// Breaks a text at spaces into lines of at most `max_width`. A word that is wider than that is broken, too.
fn break_lines(text: &str, size: f64, is_bold: bool, max_width: f64) -> Vec<String> {
    let fits = |line: &str| width(line, size, is_bold) <= max_width;
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        match lines.last_mut() {
            Some(line) if fits(&format!("{line} {word}")) => *line += &format!(" {word}"),
            _ if fits(word) => lines.push(word.to_owned()),
            _ => {
                let mut part = String::new();
                for character in word.chars() {
                    if !part.is_empty() && !fits(&format!("{part}{character}")) {
                        lines.push(std::mem::take(&mut part));
                    }
                    part.push(character);
                }
                lines.push(part);
            }
        }
    }
    lines
}

/// Breaks a text between words into lines of at most `max_width`. Returns `None` if a word is wider than that.
pub fn wrap(text: &str, size: f64, is_bold: bool, max_width: f64) -> Option<Vec<String>> {
    let all_words_fit = text.split_ascii_whitespace().all(|word| width(word, size, is_bold) <= max_width);
    all_words_fit.then(|| break_lines(text, size, is_bold, max_width))
}

/// Returns the width of the widest line.
fn widest(lines: &[String], size: f64, is_bold: bool) -> f64 {
    lines.iter().map(|line| width(line, size, is_bold)).fold(0.0, f64::max)
}

/// Truncates `text` with an ellipsis if it is wider than `max_width`.
pub fn truncated(text: &str, size: f64, is_bold: bool, max_width: f64) -> String {
    if width(text, size, is_bold) <= max_width {
        return text.to_owned();
    }
    let prefixes = text.char_indices().map(|(end, _)| format!("{}…", &text[..end]));
    prefixes.take_while(|prefix| width(prefix, size, is_bold) <= max_width).last().unwrap_or_default()
}

/// A font size in fractional pixels, and a weight. Its methods call the functions of the same names.
#[derive(Clone, Copy)]
pub struct Style {
    size: f64,
    is_bold: bool,
}

pub fn regular(size: f64) -> Style {
    Style { size, is_bold: false }
}

pub fn bold(size: f64) -> Style {
    Style { size, is_bold: true }
}

impl Style {
    pub fn width(self, text: &str) -> f64 {
        width(text, self.size, self.is_bold)
    }

    pub fn widest(self, lines: &[String]) -> f64 {
        widest(lines, self.size, self.is_bold)
    }

    pub fn wrap(self, text: &str, max_width: f64) -> Option<Vec<String>> {
        wrap(text, self.size, self.is_bold, max_width)
    }

    pub fn truncated(self, text: &str, max_width: f64) -> String {
        truncated(text, self.size, self.is_bold, max_width)
    }
}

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
        let Font(size, is_bold) = self;
        width(text, size.into(), is_bold) as i32
    }

    /// Breaks `text` into lines of at most `width`. A word is broken only if it is longer than a line.
    pub fn wrap(self, text: &str, width: i32) -> Vec<String> {
        let Font(size, is_bold) = self;
        break_lines(text, size.into(), is_bold, width.into())
    }
}

/// The maximum number of characters of a value that a figure shows.
const MAX_VALUE_CHARS: usize = 24;

/// Replaces the middle of a long value with an ellipsis. The end is kept because values often share a prefix.
pub fn shortened(value: &str) -> String {
    let length = value.chars().count();
    if length <= MAX_VALUE_CHARS {
        return value.to_owned();
    }
    let half = MAX_VALUE_CHARS / 2;
    let head = value.chars().take(half);
    let tail = value.chars().skip(length + 1 - half);
    head.chain(['…']).chain(tail).collect()
}

/// Replaces a line break, or a character that XML forbids, with a space.
pub fn printable(character: char) -> char {
    if character.is_control() || matches!(character, '\u{2028}' | '\u{2029}' | '\u{fffe}' | '\u{ffff}') {
        ' '
    } else {
        character
    }
}
