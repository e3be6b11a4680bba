//! A fixed-point number of grade points, parsed from a grading worksheet or from the lecturer's input in various
//! locales.

use super::words;
use crate::class::{Flag, Mark, Status};
use consensus_simulation::input::InputError;
use std::fmt;

/// The number of points, in hundredths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Points(u64);

impl Points {
    pub(super) const ZERO: Points = Points(0);

    /// Parses the points for a correct answer. Fails unless `text` is a number above zero.
    pub fn read(text: &str) -> Result<Points, InputError> {
        Points::parse(text).filter(|points| points.0 > 0).ok_or_else(|| InputError::Rejected(words::bad_points(text)))
    }

    /// Parses a number with a decimal point or comma, and truncates it to two decimals. Accepts thousands separators,
    /// as in "1,000.00".
    pub(super) fn parse(text: &str) -> Option<Points> {
        let (whole, fraction) = text.trim().rsplit_once(['.', ',']).unwrap_or((text.trim(), ""));
        let thousands_separator = if has_decimal_comma(text) { '.' } else { ',' };
        let is_separator =
            |character: char| character.is_whitespace() || [thousands_separator, '\'', '’'].contains(&character);
        let groups: Vec<&str> = whole.split(is_separator).collect();
        if groups[1..].iter().any(|group| group.len() != 3) {
            return None;
        }
        let whole = groups.concat();
        let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        if !is_digits(&whole) || !is_digits(fraction) {
            return None;
        }
        // Pad or truncate the fraction to exactly two digits.
        let hundredths: u64 = format!("{fraction:0<2.2}").parse().ok()?;
        Some(Points(u64::from(whole.parse::<u32>().ok()?) * 100 + hundredths))
    }

    /// Returns the share of these points that `mark` earns if the lecturer accepts it, rounded to the nearest
    /// hundredth.
    pub(super) fn earned_by(self, mark: &Mark) -> Points {
        // `other_score` is the score of an answer whose ID could not be matched to the student.
        let unmatched_score = if mark.flags.contains(&Flag::OtherId) { mark.other_score } else { None };
        match mark.score.or(unmatched_score) {
            Some(score) => {
                let correct = score.right as u64;
                let total = score.of as u64;
                Points((self.0 * correct + total / 2) / total)
            }
            None if matches!(mark.status, Status::Met | Status::OtherId) => self,
            None => Points::ZERO,
        }
    }
}

/// Returns whether `number` has a comma with no dot after it.
pub(super) fn has_decimal_comma(number: &str) -> bool {
    number.rfind(',') > number.rfind('.')
}

impl fmt::Display for Points {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}.{:02}", self.0 / 100, self.0 % 100)
    }
}
