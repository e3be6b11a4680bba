//! Reads a date and a time of day as learning platforms, forms and spreadsheets write them. Time zones are ignored.

/// The beginnings of each month's names in English, German, French, Spanish, Italian, Portuguese and Dutch.
const MONTHS: [&str; 12] = [
    "jan jän ene gen",
    "feb fév fev",
    "mar mär maa mrt",
    "apr avr abr",
    "may mai mag mei",
    "jun juin giu",
    "jul juil lug",
    "aug aoû ago",
    "sep set",
    "oct okt ott out",
    "nov",
    "dec dez déc dic",
];

/// A minute: the year, the month, the day, and the minute of that day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time([u32; 4]);

/// What a text means if days stand before months, and what it means if months do. Only a date such as 3/4/2026 has two
/// different meanings.
pub type Readings = [Option<Time>; 2];

/// Reads a time. A date alone gets the `default` minute of its day.
pub fn read(text: &str, default: u32) -> Readings {
    let text = text.to_lowercase();
    let (date, minute) = match text.split_once(':') {
        Some((before, behind)) => {
            let date = before.trim_end_matches(|letter: char| letter.is_ascii_digit());
            (date, minute_of_day(&before[date.len()..], behind, &text))
        }
        None => (text.as_str(), Some(default)),
    };
    let numbers: Vec<u32> = date.split(|letter: char| !letter.is_ascii_digit()).flat_map(str::parse).collect();
    let time = |year: u32, month, day| {
        let year = if year < 100 { year + 2000 } else { year };
        let exists = (2000..2200).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
        Some(Time([year, month, day, minute?])).filter(|_| exists)
    };
    match (&numbers[..], month_in(date)) {
        (&[year @ (100..), day] | &[day, year], Some(month)) => [time(year, month, day); 2],
        (&[year @ (100..), month, day], _) => [time(year, month, day); 2],
        (&[day, month, year], _) if date.contains('.') => [time(year, month, day); 2],
        (&[first, second, year], _) => [time(year, second, first), time(year, first, second)],
        _ => [None; 2],
    }
}

/// Reads the `hour` and what stands `behind` its colon. The `whole` text can say that it is in the afternoon.
fn minute_of_day(hour: &str, behind: &str, whole: &str) -> Option<u32> {
    let (hour, minute): (u32, u32) = (hour.parse().ok()?, behind.get(..2)?.parse().ok()?);
    let half = behind.trim_start_matches(|letter: char| !letter.is_alphabetic()).replace(['.', ' '], "");
    let says =
        |latin: &str, others: [&str; 3]| half.starts_with(latin) || others.iter().any(|word| whole.contains(word));
    let hour = if says("pm", ["下午", "午後", "오후"]) {
        hour % 12 + 12
    } else if says("am", ["上午", "午前", "오전"]) {
        hour % 12
    } else {
        hour
    };
    (hour < 24 && minute < 60).then_some(hour * 60 + minute)
}

/// Returns the last month that a date names. A weekday such as "mardi" stands before it.
fn month_in(date: &str) -> Option<u32> {
    date.rsplit(|letter: char| !letter.is_alphabetic()).find_map(|word| {
        let is_named = |names: &str| names.split(' ').any(|name| word.starts_with(name));
        (1..).zip(MONTHS).find(|(_, names)| is_named(names)).map(|(month, _)| month)
    })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn the_usual_notations_mean_the_same_minute() {
        for text in [
            "Tuesday, 13 October 2026, 9:05 PM",
            "13 October 2026 9:05 pm",
            "Oct 13, 2026 9:05:59 p.m.",
            "Dienstag, 13. Oktober 2026, 21:05",
            "mardi 13 octobre 2026, 21:05",
            "martes, 13 de octubre de 2026, 21:05",
            "2026年 10月 13日(火曜日) 21:05",
            "2026/10/13 下午9:05",
            "2026-10-13T21:05:00+02:00",
            "2026/10/13 9:05:03 PM GMT+1",
            "13.10.26 21:05",
            "13-Oct-26 21:05",
        ] {
            assert_eq!(read(text, 0), [Some(Time([2026, 10, 13, 21 * 60 + 5])); 2], "{text}");
        }
        assert_eq!(read("2026-10-13 12:05 AM", 0)[0], Some(Time([2026, 10, 13, 5])));
    }

    #[test]
    fn slashes_can_have_two_meanings_and_other_texts_have_none() {
        assert_eq!(read("3/4/2026", 7), [Some(Time([2026, 4, 3, 7])), Some(Time([2026, 3, 4, 7]))]);
        assert_eq!(read("10/13/2026 0:07", 0), [None, Some(Time([2026, 10, 13, 7]))]);
        for text in ["", "-", "3 secs", "9:15", "1001001", "100.00", "2026-13-01", "2026-10-13 25:00"] {
            assert_eq!(read(text, 0), [None; 2], "{text}");
        }
    }
}
