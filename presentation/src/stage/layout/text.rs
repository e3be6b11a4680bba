//! The room that a text needs. The widths are those of DejaVu Sans, the widest font that browsers commonly fall back on.

/// The advance of each character from the space to the tilde, in hundredths of the font's size, rounded up.
const REGULAR: [u8; 95] = [
    32, 41, 46, 84, 64, 96, 78, 28, 40, 40, 50, 84, 32, 37, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 34, 34, 84,
    84, 84, 54, 100, 69, 69, 70, 78, 64, 58, 78, 76, 30, 30, 66, 56, 87, 75, 79, 61, 79, 70, 64, 62, 74, 69, 99, 69,
    62, 69, 40, 34, 40, 84, 50, 50, 62, 64, 55, 64, 62, 36, 64, 64, 28, 28, 58, 28, 98, 64, 62, 64, 64, 42, 53, 40, 64,
    60, 82, 60, 60, 53, 64, 34, 64, 84,
];
const BOLD: [u8; 95] = [
    35, 46, 53, 84, 70, 101, 88, 31, 46, 46, 53, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70, 70, 70, 70, 40, 40,
    84, 84, 84, 59, 100, 78, 77, 74, 84, 69, 69, 83, 84, 38, 38, 78, 64, 100, 84, 86, 74, 86, 78, 73, 69, 82, 78, 111,
    78, 73, 73, 46, 37, 46, 84, 50, 50, 68, 72, 60, 72, 68, 44, 72, 72, 35, 35, 67, 35, 105, 72, 69, 72, 72, 50, 60,
    48, 72, 66, 93, 65, 66, 59, 72, 37, 72, 84,
];

/// The height of a line, as a multiple of the font's size.
pub const LINE: f64 = 1.25;

/// Returns an upper bound for the width of a text in a font of this size, px.
pub fn width(text: &str, size: f64, bold: bool) -> f64 {
    let advances = if bold { &BOLD } else { &REGULAR };
    let advance = |letter: char| match letter {
        ' '..='~' => u32::from(advances[letter as usize - 32]),
        '“' | '”' | '’' | '·' => 66,
        '→' => 84,
        '●' | '○' => 88,
        _ => 110,
    };
    (f64::from(text.chars().map(advance).sum::<u32>()) * size / 100.0).ceil()
}

/// Breaks a text between words into lines of at most `room`. Returns `None` if a word is wider than that.
pub(super) fn wrap(text: &str, size: f64, bold: bool, room: f64) -> Option<Vec<String>> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if width(&format!("{line} {word}"), size, bold) <= room => *line += &format!(" {word}"),
            _ if width(word, size, bold) > room => return None,
            _ => lines.push(word.to_owned()),
        }
    }
    Some(lines)
}

/// Returns the width of the widest line.
pub(super) fn widest(lines: &[String], size: f64, bold: bool) -> f64 {
    lines.iter().map(|line| width(line, size, bold)).fold(0.0, f64::max)
}

/// Returns a text, with an ellipsis in place of its end if it is wider than `room`.
pub(super) fn shortened(text: &str, size: f64, bold: bool, room: f64) -> String {
    if width(text, size, bold) <= room {
        return text.to_owned();
    }
    let beginnings = text.char_indices().map(|(at, _)| format!("{}…", &text[..at]));
    beginnings.take_while(|it| width(it, size, bold) <= room).last().unwrap_or_default()
}
