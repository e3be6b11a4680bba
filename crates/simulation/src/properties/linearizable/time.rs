//! Parses the timestamps in a history file, which are numbers or dates, into values that can be compared.

use serde_json::{Number, Value as Json};

const BILLION: i128 = 1_000_000_000;
const MAX_DIGITS_SEARCHED: usize = 64;

/// A timestamp in any unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Time {
    whole: i64,
    billionths: u32,
}

impl Time {
    /// Parses a number, a date and time such as `2026-10-05T09:14:02.5+02:00`, or a time of day such as `09:14:02.5`.
    /// The default time zone is UTC.
    pub fn parse(json: &Json) -> Option<Time> {
        match json {
            Json::Number(number) => Time::from_number(number),
            Json::String(text) => Time::parse_clock(text).or_else(|| Time::from_number(&text.parse::<Number>().ok()?)),
            _ => None,
        }
    }

    /// Returns the first date or time of day in `text`, such as the prefix of a line in a log.
    pub fn find(text: &str) -> Option<&str> {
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
        if !text.contains(':') {
            return None;
        }
        Time::parse_date(text).or_else(|| Time::parse_date(&format!("2000-01-01T{text}")))
    }

    fn from_number(number: &Number) -> Option<Time> {
        if let Some(whole) = number.as_i64() {
            return Some(Time { whole, billionths: 0 });
        }

        // Printing nine decimals and dropping the point multiplies by a billion: 1.5 becomes 1500000000.
        let digits = format!("{:.9}", number.as_f64()?).replace('.', "");
        let total: i128 = digits.parse().ok()?;
        let whole = total.div_euclid(BILLION).try_into().ok()?;
        Some(Time { whole, billionths: total.rem_euclid(BILLION) as u32 })
    }

    fn parse_date(text: &str) -> Option<Time> {
        let (whole, rest) = text.split_at_checked("2026-10-05T09:14:02".len())?;
        let parts = whole.split(['-', '/', 'T', ' ', ':']).map(|part| part.parse::<u16>().ok().map(i64::from));
        let [year, month, day, hour, minute, second] = parts.collect::<Option<Vec<_>>>()?[..] else { return None };

        // An optional fraction of a second and an optional time zone follow.
        let rest = rest.strip_prefix(['.', ',']).unwrap_or(rest);
        let zone = rest.trim_start_matches(|character: char| character.is_ascii_digit());
        let fraction = &rest[..rest.len() - zone.len()];

        let minutes = (day_number(year, month, day) * 24 + hour) * 60 + minute - offset_minutes(zone.trim())?;
        // Pad or truncate the fraction to nine digits.
        let billionths = format!("{fraction:0<9.9}").parse().ok()?;
        Some(Time { whole: minutes * 60 + second, billionths })
    }
}

/// Converts a Gregorian date to a running day number. The formula starts each year in March, so that the leap day comes
/// last, and uses the fact that every five months from then on have 153 days.
fn day_number(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day
}

/// Parses a UTC offset such as `Z`, `+02:00`, `-0530` or `+02` into minutes.
fn offset_minutes(zone: &str) -> Option<i64> {
    if matches!(zone, "" | "Z" | "UTC") {
        return Some(0);
    }
    let digits = zone.strip_prefix(['+', '-'])?.replace(':', "");
    if !matches!(digits.len(), 2 | 4) {
        return None;
    }

    let hhmm = i64::from(format!("{digits:0<4}").parse::<u16>().ok()?);
    let minutes = (hhmm / 100) * 60 + hhmm % 100;
    Some(if zone.starts_with('-') { -minutes } else { minutes })
}
