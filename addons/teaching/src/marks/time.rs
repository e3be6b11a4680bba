//! Parses the timestamps of homework submissions, in the many formats and languages that learning platforms, forms and
//! spreadsheets use. An ambiguous date or hour keeps all of its interpretations. Time zones are not converted.

use std::cmp::Ordering;

const MINUTES_PER_HOUR: u32 = 60;
const NOON: u32 = 12 * MINUTES_PER_HOUR;
const LAST_MINUTE_OF_DAY: u32 = 2 * NOON - 1;

/// The names and abbreviations of each month, in the forms used in dates. Only whole words match, because a prefix can
/// mislead: the Finnish "marraskuuta" is November. "Listopada" appears twice: it is October in Croatian and November in
/// Polish.
const MONTHS: [&str; 12] = [
    "jan january januar jänner janvier enero gennaio janeiro januari gener ledna stycznia января ocak jän janv \
     ene gen tammikuuta siječnja sausio ιανουαρίου يناير urtarrilaren січня január ianuarie",
    "feb february februar février febrero febbraio fevereiro februari febrer února lutego февраля şubat fév févr \
     fev febr helmikuuta veljače vasario φεβρουαρίου فبراير otsailaren лютого február februarie",
    "mar march märz mars marzo março maart març března marts marca марта mart mär mrz mrt maaliskuuta ožujka kovo \
     μαρτίου مارس martxoaren березня március martie",
    "apr april avril abril aprile dubna kwietnia апреля nisan avr abr huhtikuuta travnja balandžio απριλίου أبريل \
     apirilaren квітня április aprilie",
    "may mai mayo maggio maio mei maig května maj maja мая mayıs mag toukokuuta svibnja gegužės μαΐου مايو \
     maiatzaren травня május",
    "jun june juni juin junio giugno junho juny června czerwca июня haziran giu kesäkuuta lipnja birželio ιουνίου \
     يونيو ekainaren червня június iunie",
    "jul july juli juillet julio luglio julho juliol července lipca июля temmuz juil lug heinäkuuta srpnja liepos \
     ιουλίου يوليو uztailaren липня július iulie",
    "aug august août agosto augustus agost srpna sierpnia августа augusti ağustos aoû ago elokuuta kolovoza \
     rugpjūčio αυγούστου أغسطس abuztuaren серпня augusztus",
    "sep sept september septembre septiembre settembre setembro setembre září września сентября eylül set \
     setiembre syyskuuta rujna rugsėjo σεπτεμβρίου سبتمبر irailaren вересня szeptember septembrie",
    "oct october oktober octobre octubre ottobre outubro října października октября ekim okt ott out lokakuuta \
     listopada spalio οκτωβρίου أكتوبر urriaren жовтня október octombrie",
    "nov november novembre noviembre novembro listopadu listopada ноября kasım marraskuuta studenoga lapkričio \
     νοεμβρίου نوفمبر azaroaren листопада noiembrie",
    "dec december dezember décembre diciembre dicembre dezembro desembre prosince desember grudnia декабря aralık \
     dez déc dic joulukuuta prosinca gruodžio δεκεμβρίου ديسمبر abenduaren грудня decembrie",
];

// The words next to a time of day, in lower case and without punctuation.
const AM: &[&str] = &["am", "vorm", "öö", "πμ", "ص", "上午", "凌晨", "午前", "오전"];
const PM: &[&str] = &["pm", "nachm", "du", "ös", "μμ", "م", "下午", "晚上", "午後", "오후"];
const O_CLOCK: &[&str] = &["h", "hrs", "uhr", "uur", "etan"];
const AT: &[&str] = &["t", "at", "um", "à", "às", "las", "alle", "ore", "om", "kl", "klo", "в"];

/// The words that can end a date without a time of day. Any other word might be a time, such as "noon".
const DATE_ENDINGS: &[&str] = &["", "日", "일", "г", "r"];

/// A local time with minute precision.
pub type Time = jiff::civil::DateTime;

/// Returns `None` unless the date is valid and between 2000 and 2099. `year` has two or four digits.
fn local_time(year: &str, month: u32, day: u32, minute: u32) -> Option<Time> {
    let year = match (year.len(), year.parse().ok()?) {
        (2, year) => 2000 + year,
        (4, year @ 2000..2100) => year,
        _ => return None,
    };
    let [month, day, hour, minute] =
        [month, day, minute / MINUTES_PER_HOUR, minute % MINUTES_PER_HOUR].map(i8::try_from);
    Time::new(year, month.ok()?, day.ok()?, hour.ok()?, minute.ok()?, 0, 0).ok()
}

/// The earliest and the latest minute that a timestamp can mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Span {
    pub earliest: Time,
    pub latest: Time,
}

/// The two interpretations of a date such as 3/4/2026: day first, then month first. An invalid interpretation is
/// `None`. Both are equal if the format is unambiguous.
pub(super) type Readings = [Option<Span>; 2];

/// What the timestamps of one table show about the way in which all of them are written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Notation {
    /// Whether some hour is 0 or above 12, without "am" or "pm".
    has_24_hours: bool,
    /// Whether some date is valid only with the day first, as 13/4/2026 is.
    has_day_first: bool,
    /// Whether some date is valid only with the month first.
    has_month_first: bool,
}

impl Notation {
    /// The notation of a time that the lecturer types.
    pub(crate) const TYPED: Notation = Notation { has_24_hours: true, has_day_first: false, has_month_first: false };

    /// Infers the notation from the timestamps of a table.
    pub(super) fn of<'a>(texts: impl Iterator<Item = &'a str>) -> Notation {
        let mut notation = Notation::default();
        for tokens in texts.map(Tokens::of) {
            notation.has_24_hours |= tokens.shows_24_hours();
            let readings = tokens.read(true).unwrap_or_default();
            notation.has_day_first |= matches!(readings, [Some(_), None]);
            notation.has_month_first |= matches!(readings, [None, Some(_)]);
        }
        notation
    }

    /// Parses a timestamp. A date without a time can mean any minute of that day.
    pub(super) fn read(self, text: &str) -> Readings {
        let [day_first, month_first] = Tokens::of(text).read(self.has_24_hours).unwrap_or_default();
        match (self.has_day_first, self.has_month_first) {
            (true, false) => [day_first, None],
            (false, true) => [None, month_first],
            _ => [day_first, month_first],
        }
    }

    /// Compares two timestamps. Returns `None` if the result is uncertain because of an unknown word, a missing time of
    /// day, a missing "am" or "pm", different time zones, or the order of day and month.
    pub(super) fn compare(self, left: &str, right: &str) -> Option<Ordering> {
        if zone(left) != zone(right) {
            return None;
        }
        let pairs = self.read(left).into_iter().zip(self.read(right)).filter_map(|(left, right)| left.zip(right));
        let mut orders =
            pairs.flat_map(|(left, right)| [left.earliest.cmp(&right.latest), left.latest.cmp(&right.earliest)]);
        let first = orders.next()?;
        orders.all(|order| order == first).then_some(first)
    }
}

/// Returns the time zone as written in `text`, or an empty string if there is none.
pub(crate) fn zone(text: &str) -> String {
    Tokens::of(text).suffix().zone
}

/// Returns whether a text has the shape of a date, even if its language or calendar is unknown.
pub(crate) fn looks_like_time(text: &str) -> bool {
    let tokens = Tokens::of(text);
    let has_year = tokens.date.iter().any(|number| number.digits.chars().count() == 4);
    let has_shape = has_year && (2..=3).contains(&tokens.date.len()) && !tokens.clock.is_empty();
    // A text with `#` may be a submitted link, whose digits could resemble a date.
    !text.contains('#') && (has_shape || Notation::TYPED.read(text) != [None; 2])
}

/// A run of digits, and the text up to the next one.
struct Number<'a> {
    digits: &'a str,
    after: &'a str,
}

impl Number<'_> {
    fn value(&self) -> Option<u32> {
        self.digits.parse().ok()
    }
}

/// The text after a time of day.
struct Suffix {
    /// The lower-case letters of a marker such as "p. m." or "Uhr".
    marker: String,
    zone: String,
}

/// A timestamp, split into the numbers of its date and of its time of day.
struct Tokens<'a> {
    /// The text before the first number.
    prefix: &'a str,
    date: Vec<Number<'a>>,
    /// The hour and all numbers after it.
    clock: Vec<Number<'a>>,
}

impl<'a> Tokens<'a> {
    fn of(text: &'a str) -> Tokens<'a> {
        let split = |text: &'a str, is_end: fn(char) -> bool| text.split_at(text.find(is_end).unwrap_or(text.len()));
        let (prefix, mut rest) = split(text, char::is_numeric);
        let mut numbers = Vec::new();
        while !rest.is_empty() {
            let (digits, tail) = split(rest, |character| !character.is_numeric());
            let (after, tail) = split(tail, char::is_numeric);
            numbers.push(Number { digits, after });
            rest = tail;
        }
        let hour_index = find_hour(&numbers).unwrap_or(numbers.len());
        let clock = numbers.split_off(hour_index);
        Tokens { prefix, date: numbers, clock }
    }

    /// Interprets the tokens. `has_24_hours` says whether an hour without "am" or "pm" is known to be of a 24-hour clock.
    fn read(&self, has_24_hours: bool) -> Option<Readings> {
        let [earliest, latest] = if !self.clock.is_empty() {
            self.minutes_of_day(has_24_hours)?
        } else if DATE_ENDINGS.contains(&lowercase_words(self.date.last()?.after).concat().as_str()) {
            [0, LAST_MINUTE_OF_DAY]
        } else {
            return None;
        };

        let time = |year: &Number, month: u32, day: &Number| {
            let at = |minute| local_time(year.digits, month, day.value()?, minute);
            Some(Span { earliest: at(earliest)?, latest: at(latest)? })
        };
        match &self.date[..] {
            // With only two numbers, the month must be a word.
            [first, second] => {
                let (year, day) = if first.digits.len() == 4 { (first, second) } else { (second, first) };
                // In "27 Dec 18", the last number could be an hour.
                if year.digits.len() != 4 && self.clock.is_empty() && first.after.ends_with(' ') {
                    return None;
                }
                Some(named_months(self.prefix, first.after)?.map(|month| time(year, month, day)))
            }
            // "2026-10-13"
            [year, month, day] if year.digits.len() == 4 => Some([time(year, month.value()?, day); 2]),
            // "13.10.26": with dots, the day always comes first.
            [day, month, year] if day.after.trim() == "." => Some([time(year, month.value()?, day); 2]),
            // "3/4/2026": either the day or the month comes first.
            // A two-digit year requires slashes, because "27-01-15" could also start with the year.
            [first, second, year] if year.digits.len() == 4 || [first.after, second.after] == ["/"; 2] => {
                Some([time(year, second.value()?, first), time(year, first.value()?, second)])
            }
            _ => None,
        }
    }

    /// Returns the earliest and the latest minute, counted from midnight, that the time of day can mean.
    fn minutes_of_day(&self, has_24_hours: bool) -> Option<[u32; 2]> {
        let hour = self.clock.first()?.value().filter(|hour| *hour < 24)?;
        let minute = self.clock.get(1).filter(|minute| minute.digits.len() == 2)?.value()?;
        if minute >= MINUTES_PER_HOUR {
            return None;
        }
        let as_written = hour * MINUTES_PER_HOUR + minute;
        let morning = as_written % NOON;
        let marker = self.suffix().marker;
        let says_o_clock = O_CLOCK.contains(&marker.as_str());
        match (hour, self.has_marker(AM), self.has_marker(PM)) {
            (0..=12, true, false) => Some([morning; 2]),
            (0..=12, false, true) => Some([morning + NOON; 2]),
            (13.., false, _) => Some([as_written; 2]),
            (_, true, _) => None,
            // An adjacent word could mean "pm" in an unknown language.
            _ if !(marker.is_empty() || says_o_clock) || self.has_unknown_word_before_hour() => None,
            _ if has_24_hours || hour == 0 || says_o_clock || self.is_iso_8601() => Some([as_written; 2]),
            _ => Some([morning, morning + NOON]),
        }
    }

    /// Returns whether one of `markers` is next to the time of day.
    fn has_marker(&self, markers: &[&str]) -> bool {
        let before = self.date.last().and_then(|number| lowercase_words(number.after).pop()).unwrap_or_default();
        markers.contains(&self.suffix().marker.as_str()) || markers.iter().any(|marker| matches_marker(&before, marker))
    }

    /// Returns whether the timestamp has an hour that a 12-hour clock lacks.
    fn shows_24_hours(&self) -> bool {
        let hour = self.clock.first().and_then(Number::value);
        matches!(hour, Some(0 | 13..=23)) && self.date.len() >= 2 && !self.has_marker(AM) && !self.has_marker(PM)
    }

    /// Returns whether the timestamp is written like "2026-10-13 09:05", a format that always has 24 hours.
    fn is_iso_8601(&self) -> bool {
        let has_iso_date = matches!(&self.date[..], [year, _, _] if year.digits.len() == 4 && year.after == "-");
        has_iso_date && self.clock.first().is_some_and(|hour| hour.digits.len() == 2)
    }

    fn has_unknown_word_before_hour(&self) -> bool {
        let gap = self.date.last().map_or("", |number| number.after);
        // A word before a comma or in brackets belongs to the date.
        let adjacent = gap.rsplit([',', '،', '，', ')', '）']).next().unwrap_or_default();
        let Some(word) = lowercase_words(adjacent).pop() else { return false };
        let is_weekday = ["星期", "週", "周", "曜日", "요일"].iter().any(|part| word.contains(part));
        !is_weekday && !AT.contains(&word.as_str()) && !DATE_ENDINGS.contains(&word.as_str())
    }

    /// Parses the text that follows the minutes and seconds.
    fn suffix(&self) -> Suffix {
        // Skip to the last number of the time of day, and keep everything after its digits.
        let numbers = self.clock.iter().skip(1).skip_while(|number| matches!(number.after, ":" | "."));
        let text: String = numbers.flat_map(|number| [number.digits, number.after]).skip(1).collect();
        let (text, offset) = text.split_at(text.find(['+', '-']).unwrap_or(text.len()));
        let (zone, marker): (Vec<&str>, Vec<&str>) =
            text.split(|character: char| !character.is_alphabetic()).partition(|word| is_zone(word));
        Suffix { marker: marker.concat().to_lowercase(), zone: zone.concat() + offset.trim() }
    }
}

/// Returns the index of the number that starts the time of day.
fn find_hour(numbers: &[Number]) -> Option<usize> {
    if let Some(index) = numbers.iter().position(|number| number.after == ":") {
        return Some(index);
    }
    // "21.05" and "21 h 05" are times only after a date, which has at least two numbers.
    match numbers {
        [_, _, .., hour, _] if hour.after == "." || hour.after.trim() == "h" => Some(numbers.len() - 2),
        _ => None,
    }
}

/// Returns whether a word is `marker`, or ends with it in a script that has no spaces.
fn matches_marker(word: &str, marker: &str) -> bool {
    let is_cjk_ideograph = |character: char| ('\u{4e00}'..='\u{9fff}').contains(&character);
    word == marker || (word.ends_with(marker) && marker.starts_with(is_cjk_ideograph))
}

/// Returns whether a word abbreviates a time zone, as "CET" and "MESZ" do.
fn is_zone(word: &str) -> bool {
    let is_acronym = word.bytes().all(|byte| byte.is_ascii_uppercase());
    (is_acronym && word.ends_with(['T', 'Z'])) || ["utc", "gmt", "aoe"].contains(&word.to_lowercase().as_str())
}

fn lowercase_words(text: &str) -> Vec<String> {
    text.split(|character: char| !character.is_alphabetic())
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

/// Finds the month name in the text `before` or `between` a date's two numbers. Returns the earliest and the latest
/// month that it can mean.
fn named_months(before: &str, between: &str) -> Option<[u32; 2]> {
    let mut candidates = lowercase_words(between);
    // If there is a word between the numbers, a word before them is a weekday, such as the Spanish "mar".
    if candidates.iter().all(|word| matches!(word.as_str(), "st" | "nd" | "rd" | "th")) {
        candidates = Vec::from_iter(lowercase_words(before).pop());
    }
    let is_named = |names: &str| names.split(' ').any(|name| candidates.iter().any(|word| word == name));
    let months: Vec<u32> = (1..).zip(MONTHS).filter(|(_, names)| is_named(names)).map(|(month, _)| month).collect();
    Some([*months.first()?, *months.last()?])
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use jiff::civil::date;

    /// Returns the earliest minute of each reading, on a 24-hour clock.
    fn read(text: &str) -> [Option<Time>; 2] {
        Notation::TYPED.read(text).map(|span| Some(span?.earliest))
    }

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
            "October 13th, 2026 at 9:05 PM EDT",
            "mar. 13 oct. 2026, 21 h 05",
            "tiistaina 13. lokakuuta 2026, 21.05",
            "Salı, 13 Ekim 2026, 9:05 ÖS",
            "الثلاثاء، 13 أكتوبر 2026، 9:05 م",
            "asteartea, 2026(e)ko urriaren 13(e)an, 21:05(e)tan",
            "2026年10月13日下午9:05",
        ] {
            assert_eq!(read(text), [Some(date(2026, 10, 13).at(21, 5, 0, 0)); 2], "{text}");
        }
        assert_eq!(read("2026-10-13 12:05 AM")[0], Some(date(2026, 10, 13).at(0, 5, 0, 0)));
    }

    #[test]
    fn times_are_compared_only_without_a_guess() {
        for (one, other, order) in [
            ("Friday, 1 January 2027, 9:05 AM", "Thursday, 31 December 2026, 9:05 PM", Some(Ordering::Greater)),
            ("вторник, 15 декабря 2026, 09:05", "среда, 16 декабря 2026, 09:05", Some(Ordering::Less)),
            ("15.12.2026 9:05 Uhr", "15.12.2026 9:05 Uhr", Some(Ordering::Equal)),
            ("5/4/2026 9:05", "4/4/2026 9:05", Some(Ordering::Greater)),
            ("3/4/2026 9:05", "4/3/2026 9:05", None),
            ("15.12.2026", "15.12.2026 9:05", None),
            ("15.12.2026 9:05", "15.12.2026 2:30", None),
            ("15.12.2026 12:05", "15.12.2026 11:30", None),
            ("15.12.2026 9:05", "15.12.2026 14:30", Some(Ordering::Less)),
            ("2026-12-15 09:05", "2026-12-15 02:30", Some(Ordering::Greater)),
            ("15/12/2026, 9:05 πμ", "15/12/2026, 2:05 μμ", Some(Ordering::Less)),
            ("15/12/2026, 9:05 SA", "15/12/2026, 2:05 CH", None),
            ("marți, 5 ianuarie 2027, 9:05", "luni, 1 februarie 2027, 9:05", Some(Ordering::Less)),
            ("2026-12-15T10:05+02:00", "2026-12-15T09:05Z", None),
        ] {
            assert_eq!(Notation::of([one, other].into_iter()).compare(one, other), order, "{one}");
        }
    }

    #[test]
    fn a_month_is_a_whole_word_and_can_have_two_meanings() {
        assert_eq!(read("5. marraskuuta 2026"), [Some(date(2026, 11, 5).at(0, 0, 0, 0)); 2]);
        assert_eq!(read("5 listopada 2026"), [10, 11].map(|month| Some(date(2026, month, 5).at(0, 0, 0, 0))));
    }

    #[test]
    fn uncertain_or_invalid_times_are_rejected() {
        for text in [
            "5 marrask. 2026",
            "mar., 5 ian. 2027",
            "2027-02-29",
            "2027-01-15 noon",
            "27 Dec 6pm",
            "27 Dec 18",
            "27-01-15",
            "2027-01-15 2:05 CH",
            "2027-01-15 CH 2:05",
            "2027-01-15 21:05 AM",
            "2027-01-15 25:00 PM",
        ] {
            assert_eq!(read(text), [None; 2], "{text}");
        }
    }

    #[test]
    fn slashes_can_have_two_meanings_and_other_texts_have_none() {
        assert_eq!(read("3/4/2026"), [Some(date(2026, 4, 3).at(0, 0, 0, 0)), Some(date(2026, 3, 4).at(0, 0, 0, 0))]);
        assert_eq!(read("10/13/2026 0:07"), [None, Some(date(2026, 10, 13).at(0, 7, 0, 0))]);
        for text in ["", "-", "3 secs", "9:15", "1001001", "100.00", "2026-13-01", "2026-10-13 25:00"] {
            assert_eq!(read(text), [None; 2], "{text}");
        }
    }
}
