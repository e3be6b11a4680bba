//! Reads a date and a time of day as learning platforms, forms and spreadsheets write them. Time zones are ignored.

use std::cmp::Ordering;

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

/// Each month's whole names as dates have them: in those languages, and in Catalan, Czech, Danish, Norwegian, Polish, Russian,
/// Swedish and Turkish. A beginning can mislead: the Finnish "marraskuuta" is November, and the Romanian "marți" is Tuesday.
const MONTH_NAMES: [&str; 12] = [
    "jan january januar jänner janvier enero gennaio janeiro januari gener ledna stycznia января ocak",
    "feb february februar février febrero febbraio fevereiro februari febrer února lutego февраля şubat",
    "mar march märz mars marzo março maart març března marts marca марта mart",
    "apr april avril abril aprile dubna kwietnia апреля nisan",
    "may mai mayo maggio maio mei maig května maj maja мая mayıs",
    "jun june juni juin junio giugno junho juny června czerwca июня haziran",
    "jul july juli juillet julio luglio julho juliol července lipca июля temmuz",
    "aug august août agosto augustus agost srpna sierpnia августа augusti ağustos",
    "sep sept september septembre septiembre settembre setembro setembre září września сентября eylül",
    "oct october oktober octobre octubre ottobre outubro října października октября ekim",
    "nov november novembre noviembre novembro listopadu listopada ноября kasım",
    "dec december dezember décembre diciembre dicembre dezembro desembre prosince desember grudnia декабря aralık",
];

/// What can follow the minutes of a time whose hour is certain. Another word may be a language's own "pm".
const AFTER_MINUTES: [&str; 4] = ["", "am", "pm", "uhr"];

/// A minute: the year, the month, the day, and the minute of that day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time([u32; 4]);

/// What a text means if days stand before months, and what it means if months do. Only a date such as 3/4/2026 has two
/// different meanings.
pub type Readings = [Option<Time>; 2];

/// Reads a time. A date alone gets the `default` minute of its day.
pub fn read(text: &str, default: u32) -> Readings {
    read_with(text, Some(default), &MONTHS, |word, beginning| word.starts_with(beginning))
}

/// Compares two times of one file to the minute. Returns `None` if that takes a guess: about a word, a missing time of day,
/// or the order of day and month.
pub fn compare(one: &str, other: &str) -> Option<Ordering> {
    let read = |text: &str| {
        let (_, behind) = text.split_once(':')?;
        let words = behind.to_lowercase().replace(|letter: char| !letter.is_alphabetic() && letter != '+', "");
        AFTER_MINUTES.contains(&words.as_str()).then(|| read_with(text, None, &MONTH_NAMES, |word, name| word == name))
    };
    let mut orders = read(one)?.into_iter().zip(read(other)?).filter_map(|(one, other)| Some(one?.cmp(&other?)));
    orders.next().filter(|first| orders.all(|order| order == *first))
}

/// Reads a time whose month is a number, or a word that `fits` one of `months`.
fn read_with(text: &str, default: Option<u32>, months: &[&str; 12], fits: fn(&str, &str) -> bool) -> Readings {
    let text = text.to_lowercase();
    let (date, minute) = match text.split_once(':') {
        Some((before, behind)) => {
            let date = before.trim_end_matches(|letter: char| letter.is_ascii_digit());
            (date, minute_of_day(&before[date.len()..], behind, &text))
        }
        None => (text.as_str(), default),
    };
    let numbers: Vec<u32> = date.split(|letter: char| !letter.is_ascii_digit()).flat_map(str::parse).collect();
    let time = |year: u32, month, day| {
        let year = if year < 100 { year + 2000 } else { year };
        let exists = (2000..2200).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
        Some(Time([year, month, day, minute?])).filter(|_| exists)
    };
    match (&numbers[..], month_in(date, months, fits)) {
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
fn month_in(date: &str, months: &[&str; 12], fits: fn(&str, &str) -> bool) -> Option<u32> {
    date.rsplit(|letter: char| !letter.is_alphabetic()).find_map(|word| {
        let is_named = |names: &str| names.split(' ').any(|name| fits(word, name));
        (1..).zip(months).find(|(_, names)| is_named(names)).map(|(month, _)| month)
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
    fn times_are_compared_only_without_a_guess() {
        for (one, other, order) in [
            ("Friday, 1 January 2027, 9:05 AM", "Thursday, 31 December 2026, 9:05 PM", Some(Ordering::Greater)),
            ("вторник, 15 декабря 2026, 09:05", "среда, 16 декабря 2026, 09:05", Some(Ordering::Less)),
            ("15.12.2026 9:05 Uhr", "15.12.2026 9:05 Uhr", Some(Ordering::Equal)),
            ("5/4/2026 9:05", "4/4/2026 9:05", Some(Ordering::Greater)),
            ("3/4/2026 9:05", "4/3/2026 9:05", None),
            ("16.12.2026", "15.12.2026 9:05", None),
            ("15/12/2026, 9:05 πμ", "15/12/2026, 2:05 μμ", None),
            ("marți, 5 ianuarie 2027, 9:05", "luni, 1 februarie 2027, 9:05", None),
            ("2026-12-15T10:05+02:00", "2026-12-15T09:05Z", None),
        ] {
            assert_eq!(compare(one, other), order, "{one}");
        }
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
