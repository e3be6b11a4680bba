//! Decides whether the file order or the timestamps give the real-time order of a history, and sorts it if necessary.
//!
//! Jepsen takes an entry's timestamp just before writing the entry, so its timestamps are slightly out of order and the
//! file order is the true one. Other tools group their output by client or by operation, so only the timestamps give
//! the real-time order.

use super::error::HistoryError;
use super::history::{End, History, Operation};
use super::options::Order;
use indexmap::IndexMap;
use serde_json::Value as Json;

const BILLION: i128 = 1_000_000_000;

/// A timestamp in any unit, as its integer part and its fraction in billionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Time(i64, u32);

impl Time {
    /// Parses a number, or a date and time such as `2026-10-05T09:14:02.5+02:00`. The default time zone is UTC.
    pub fn parse(json: &Json) -> Option<Time> {
        match json {
            Json::Number(number) => number.as_i64().map(|whole| Time(whole, 0)).or_else(|| {
                let billionths: i128 = format!("{:.9}", number.as_f64()?).replace('.', "").parse().ok()?;
                Some(Time(billionths.div_euclid(BILLION).try_into().ok()?, billionths.rem_euclid(BILLION) as u32))
            }),
            Json::String(text) => Time::parse_date(text).or_else(|| Time::parse(&Json::Number(text.parse().ok()?))),
            _ => None,
        }
    }

    fn parse_date(text: &str) -> Option<Time> {
        let (whole, rest) = text.split_at_checked("2026-10-05T09:14:02".len())?;
        let parts = whole.split(['-', 'T', ' ', ':']).map(|part| part.parse::<u16>().ok().map(i64::from));
        let [year, month, day, hour, minute, second] = parts.collect::<Option<Vec<_>>>()?[..] else { return None };
        let rest = rest.strip_prefix(['.', ',']).unwrap_or(rest);
        let zone = rest.trim_start_matches(|character: char| character.is_ascii_digit());
        let fraction = &rest[..rest.len() - zone.len()];
        let minutes = (day_number(year, month, day) * 24 + hour) * 60 + minute - offset_minutes(zone.trim())?;
        // Pad or truncate the fraction to nine digits.
        let billionths = format!("{fraction:0<9.9}").parse().ok()?;
        Some(Time(minutes * 60 + second, billionths))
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
    let number = i64::from(format!("{digits:0<4}").parse::<u16>().ok()?);
    let minutes = number / 100 * 60 + number % 100;
    matches!(digits.len(), 2 | 4).then_some(if zone.starts_with('-') { -minutes } else { minutes })
}

/// The timestamps of a history's entries (invocations and completions), in file order.
#[derive(Default)]
pub(super) struct Timestamps {
    pub times: Vec<Option<Time>>,
    /// For each entry its process, and whether it is an invocation.
    pub entries: Vec<(u64, bool)>,
    /// Whether each record in the file is a whole operation. If so, operations that meet at the same timestamp are
    /// concurrent, even within one client.
    pub whole_operations: bool,
    /// The field that holds the timestamps, if its name is not a standard one.
    pub field: Option<TimeField>,
}

/// A non-standard field that appears to hold timestamps.
pub(super) struct TimeField {
    pub name: String,
    /// Whether the name is unambiguous. If not, the timestamps are used only if the user asks for them.
    pub is_certain: bool,
}

/// Puts the entries of a history into real-time order, and adds a notice if the file order and the timestamps disagree.
/// Fails if `requested` is [`Order::Time`] but the timestamps are unusable.
pub(super) fn arrange(
    history: &mut History,
    timestamps: &Timestamps,
    requested: Option<Order>,
) -> Result<(), HistoryError> {
    let location = |entry: usize| history.location(entry as u32 + 1);
    let time_error = match timestamps.times.iter().position(Option::is_none) {
        Some(entry) => Some(HistoryError::MissingTime { location: location(entry) }),
        None => timestamps
            .first_out_of_process_order()
            .map(|entry| HistoryError::DecreasingTime { location: location(entry) }),
    };
    let has_unusable_time = time_error.is_some();
    if let (Some(error), Some(Order::Time)) = (time_error, requested) {
        return Err(error);
    }
    let is_ambiguous = timestamps.field.as_ref().is_some_and(|field| !field.is_certain);
    // An ambiguous field that decreases within a process, or that some entries lack, probably holds durations.
    let holds_durations = is_ambiguous && has_unusable_time;
    let out_of_order = if holds_durations { None } else { timestamps.first_out_of_order() };
    let by_time = match requested {
        _ if has_unusable_time => false,
        Some(order) => order == Order::Time,
        None if is_ambiguous => false,
        None => {
            timestamps.whole_operations
                || out_of_order.is_some() && timestamps.contradict_file_order(&history.operations)
        }
    };
    if let Some(entry) = out_of_order
        && !(timestamps.whole_operations && by_time)
    {
        let first = location(entry);
        let order = if by_time { "their times" } else { "the file" };
        let times = match &timestamps.field {
            Some(field) => format!("{:?}, which looks like a time", field.name),
            None => "their times".to_owned(),
        };
        history.order_notice = Some(format!(
            "the entries are not in the order of {times}, first in {first}; they are judged in the order of {order}"
        ));
    }
    if by_time {
        let order = timestamps.sorted();
        if !timestamps.whole_operations && timestamps.splits_a_tie(&order) {
            let tie = "where two processes each complete one operation and invoke the next at the same time, both \
                       completions are assumed to come first";
            history.conventions.push(tie);
        }
        history.reorder(&order);
    }
    Ok(())
}

impl Timestamps {
    /// Returns the first entry whose time is earlier than one before it.
    fn first_out_of_order(&self) -> Option<usize> {
        let mut latest = None;
        self.times.iter().position(|time| {
            latest = latest.max(*time);
            time.is_some() && *time < latest
        })
    }

    /// Returns the first entry whose timestamp is earlier than that of the previous entry of the same process.
    fn first_out_of_process_order(&self) -> Option<usize> {
        let mut last = IndexMap::new();
        self.times.iter().zip(&self.entries).position(|(time, (process, is_invocation))| {
            last.insert(*process, *time).is_some_and(|last| *time < last) && !(self.whole_operations && *is_invocation)
        })
    }

    /// Returns whether the file order cannot be the real-time order: either the file shows no concurrency at all, or it
    /// puts an operation A entirely before B although, by the timestamps, B completed before A was invoked.
    fn contradict_file_order(&self, operations: &[Operation]) -> bool {
        let time = |position: u32| self.times[position as usize - 1];
        let mut ended: Vec<(u32, u32)> =
            operations.iter().filter_map(|operation| Some((operation.end.position()?, operation.invoked))).collect();
        if ended.iter().all(|(end, invoked)| *end == invoked + 1) {
            return true;
        }
        ended.sort();
        let mut ended = ended.into_iter().peekable();
        let mut latest = None;
        operations.iter().any(|operation| {
            while let Some((_, invoked)) = ended.next_if(|(end, _)| *end < operation.invoked) {
                latest = latest.max(time(invoked));
            }
            matches!(operation.end, End::Ok(end) | End::Fail(end) if time(end) < latest)
        })
    }

    /// Returns the entries' indices sorted by timestamp. Where possible, operations of different processes that meet at
    /// the same timestamp are made concurrent.
    fn sorted(&self) -> Vec<usize> {
        // Ranks break ties between equal timestamps. They preserve each process's own order, and put a completion last
        // unless its process invokes again at that timestamp.
        let mut ranks = vec![0; self.times.len()];
        let mut last: IndexMap<u64, (usize, u32)> = IndexMap::new();
        for (entry, (process, is_invocation)) in self.entries.iter().enumerate() {
            let rank = match last.get(process) {
                Some(&(before, rank)) if !self.whole_operations && self.times[before] == self.times[entry] => {
                    ranks[before] = rank;
                    rank + 1
                }
                _ => u32::from(!is_invocation),
            };
            ranks[entry] = if *is_invocation { rank } else { u32::MAX };
            last.insert(*process, (entry, rank));
        }
        let mut order: Vec<usize> = (0..ranks.len()).collect();
        order.sort_by_key(|entry| (self.times[*entry], ranks[*entry]));
        order
    }

    /// Returns whether the `order` puts a completion before another process's invocation at the same time.
    fn splits_a_tie(&self, order: &[usize]) -> bool {
        order.windows(2).any(|pair| {
            let [(one, first_invokes), (other, second_invokes)] = [pair[0], pair[1]].map(|entry| self.entries[entry]);
            self.times[pair[0]] == self.times[pair[1]] && one != other && !first_invokes && second_invokes
        })
    }
}
