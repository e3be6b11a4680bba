//! Ways to make one line of a history or a log unreadable, for property tests.

use consensus_simulation::simulation::Random;

const PREFIXES: &[&str] = &["x", "12:00:01 ", "INFO ", "# ", "> ", "\u{1b}[32m", "[main] ", "\0", "{"];

/// A change to one line. The number selects where it applies.
#[derive(Clone, Debug)]
pub enum Damage {
    /// Keeps only the beginning.
    Truncate(usize),
    /// Other output splits the line.
    Split(usize),
    /// Replaces the first letter of the name of a field, or of a keyword.
    GarbleName(usize),
    /// Removes a bracket or a quote.
    RemoveDelimiter(usize),
    Prefix(&'static str),
    SingleQuotes,
    UpperCase,
    CommasForSpaces,
}

impl Damage {
    pub fn random(seed: u64) -> Damage {
        let mut random = Random::stream(seed, 0);
        let index = random.below(10_000) as usize;
        match random.below(13) {
            0..3 => Damage::Truncate(index),
            3..6 => Damage::GarbleName(index),
            6..8 => Damage::RemoveDelimiter(index),
            8 => Damage::Split(index),
            9 => Damage::Prefix(PREFIXES[index % PREFIXES.len()]),
            10 => Damage::SingleQuotes,
            11 => Damage::UpperCase,
            _ => Damage::CommasForSpaces,
        }
    }

    /// Returns the damaged form of `line`.
    pub fn apply(&self, line: &str) -> String {
        let replace_one = |index: &usize, fits: &dyn Fn(usize) -> bool, replacement: &str| {
            let offsets: Vec<usize> =
                line.char_indices().map(|(offset, _)| offset).filter(|offset| fits(*offset)).collect();
            if offsets.is_empty() {
                return line.to_owned();
            }
            let offset = offsets[index % offsets.len()];
            format!("{}{replacement}{}", &line[..offset], &line[offset + 1..])
        };
        let split = |index: &usize| line.split_at(line.floor_char_boundary(index % (line.len() + 1)));
        match self {
            Damage::Truncate(index) => split(index).0.to_owned(),
            Damage::Split(index) => format!("{}12:00 debug output\n{}", split(index).0, split(index).1),
            Damage::GarbleName(index) => replace_one(index, &|offset| begins_name(line, offset), "z"),
            Damage::RemoveDelimiter(index) => {
                replace_one(index, &|offset| line[offset..].starts_with(['{', '}', '[', ']', '"']), "")
            }
            Damage::Prefix(prefix) => format!("{prefix}{line}"),
            Damage::SingleQuotes => line.replace('"', "'"),
            Damage::UpperCase => line.to_uppercase(),
            Damage::CommasForSpaces => line.replace([' ', '\t'], ","),
        }
    }
}

/// Returns whether a key of JSON or a keyword of EDN begins at `offset`.
fn begins_name(line: &str, offset: usize) -> bool {
    let (before, rest) = line.split_at(offset);
    let after = rest.trim_start_matches(|character: char| character.is_ascii_alphabetic() || character == '_');
    let is_key = before.ends_with('"') && after.trim_start_matches('\\').starts_with("\":");
    let is_keyword = before.ends_with(':') && !before.ends_with("\":");
    after.len() < rest.len() && (is_key || is_keyword)
}
