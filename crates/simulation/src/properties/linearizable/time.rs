//! Parses the timestamps in a history file, which are numbers or dates, into values that can be compared.

use jiff::Timestamp;
use jiff::tz::Offset;
use serde_json::{Number, Value as Json};

const BILLION: i128 = 1_000_000_000;
const MAX_DIGITS_SEARCHED: usize = 64;

/// A timestamp in any unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Time {
    billionths: i128,
}

impl Time {
    /// Parses a number, a date and time such as `2026-10-05T09:14:02.5+02:00`, or a time of day such as `09:14:02.5`.
    /// The default time zone is UTC.
    pub(super) fn parse(json: &Json) -> Option<Time> {
        match json {
            Json::Number(number) => Time::from_number(number),
            Json::String(text) => Time::parse_clock(text).or_else(|| Time::from_number(&text.parse::<Number>().ok()?)),
            _ => None,
        }
    }

    /// Returns the first date or time of day in `text`, such as the prefix of a line in a log.
    pub(super) fn find(text: &str) -> Option<&str> {
        let is_in_time = |character: char| character.is_ascii_digit() || "-/:.,+TZ".contains(character);
        let end_of = |start: usize| text[start..].find(|next| !is_in_time(next)).map_or(text.len(), |end| start + end);
        text.match_indices(|character: char| character.is_ascii_digit()).take(MAX_DIGITS_SEARCHED).find_map(
            |(start, _)| {
                let end = end_of(start);
                let end_after_space = if text[end..].starts_with(' ') { end_of(end + 1) } else { end };
                let mut candidates =
                    [end_after_space, end].into_iter().map(|end| text[start..end].trim_end_matches(':'));
                candidates.find(|candidate| Time::parse_clock(candidate).is_some())
            },
        )
    }

    fn parse_clock(text: &str) -> Option<Time> {
        // Without its seconds, a time could be a host and a port.
        if text.matches(':').count() < 2 {
            return None;
        }
        let iso = text.trim_end_matches("UTC").trim_end().replace('/', "-").replace(" +", "+").replace(" -", "-");
        let has_date = iso.find('-') < iso.find(':') && iso.contains('-');
        let iso = if has_date { iso } else { format!("2000-01-01T{iso}") };
        let in_utc = || Offset::UTC.to_timestamp(iso.parse().ok()?).ok();
        let instant = iso.parse::<Timestamp>().ok().or_else(in_utc)?;
        Some(Time { billionths: instant.as_nanosecond() })
    }

    fn from_number(number: &Number) -> Option<Time> {
        if let Some(whole) = number.as_i64() {
            return Some(Time { billionths: i128::from(whole) * BILLION });
        }

        // Printing nine decimals and dropping the point multiplies by a billion: 1.5 becomes 1500000000.
        let digits = format!("{:.9}", number.as_f64()?).replace('.', "");
        Some(Time { billionths: digits.parse().ok()? })
    }
}
