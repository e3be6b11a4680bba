//! Compares the order of a file's entries with their times.
//!
//! Jepsen takes the time of an entry just before it writes the entry, so its times are slightly out of order, and the order
//! of its file is the true one. Other tools write one client or one whole operation after the other. Only the times give
//! their order.

use super::history::{End, History, Operation};
use super::options::Order;
use indexmap::IndexMap;
use serde_json::Value as Json;

const BILLION: i128 = 1_000_000_000;

/// A time in any unit: its whole part, and its billionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Time(i64, u32);

impl Time {
    /// Reads a number, or a date and time such as `2026-10-05T09:14:02.5+02:00`. Without a zone, that is in UTC.
    pub fn of(json: &Json) -> Option<Time> {
        match json {
            Json::Number(number) => number.as_i64().map(|whole| Time(whole, 0)).or_else(|| {
                let billionths: i128 = format!("{:.9}", number.as_f64()?).replace('.', "").parse().ok()?;
                Some(Time(billionths.div_euclid(BILLION).try_into().ok()?, billionths.rem_euclid(BILLION) as u32))
            }),
            Json::String(text) => Time::of_date(text).or_else(|| Time::of(&Json::Number(text.parse().ok()?))),
            _ => None,
        }
    }

    fn of_date(text: &str) -> Option<Time> {
        let (whole, rest) = text.split_at_checked("2026-10-05T09:14:02".len())?;
        let parts = whole.split(['-', 'T', ' ', ':']).map(|part| part.parse::<u16>().ok().map(i64::from));
        let [year, month, day, hour, minute, second] = parts.collect::<Option<Vec<_>>>()?[..] else { return None };
        let rest = rest.strip_prefix(['.', ',']).unwrap_or(rest);
        let zone = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let fraction = &rest[..rest.len() - zone.len()];
        let minutes = (days(year, month, day) * 24 + hour) * 60 + minute - offset_minutes(zone.trim())?;
        Some(Time(minutes * 60 + second, format!("{fraction:0<9.9}").parse().ok()?))
    }
}

/// Returns the number of a day in the Gregorian calendar. Its years begin in March, so that a leap day comes last.
fn days(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day
}

/// Returns by how much a zone is ahead of UTC: `Z`, `+02:00`, `-0530` or `+02`.
fn offset_minutes(zone: &str) -> Option<i64> {
    if matches!(zone, "" | "Z" | "UTC") {
        return Some(0);
    }
    let digits = zone.strip_prefix(['+', '-'])?.replace(':', "");
    let number = i64::from(format!("{digits:0<4}").parse::<u16>().ok()?);
    let minutes = number / 100 * 60 + number % 100;
    matches!(digits.len(), 2 | 4).then_some(if zone.starts_with('-') { -minutes } else { minutes })
}

/// What is known about the entries of the clients, in the order of the file.
#[derive(Default)]
pub(super) struct Stamps {
    pub times: Vec<Option<Time>>,
    /// For each entry its process, and whether it is an invocation.
    pub entries: Vec<(u64, bool)>,
    /// Whether each entry of the file is a whole operation. Then equal times overlap, also within one client.
    pub whole_operations: bool,
    /// The field with the times, if it has none of the usual names.
    pub field: Option<TimeField>,
}

/// A field that looks like a time.
pub(super) struct TimeField {
    pub name: String,
    /// Whether its name leaves no doubt. Otherwise its times count only on request.
    pub is_certain: bool,
}

/// Puts the entries of a history into the order of time, and notes where the file has another. An error is one sentence.
pub(super) fn arrange(history: &mut History, stamps: &Stamps, wanted: Option<Order>) -> Result<(), String> {
    let location = |entry: usize| history.location(entry as u32 + 1);
    let missing = stamps.times.iter().position(Option::is_none).map(|entry| (entry, "has no time that can be read"));
    let obstacle =
        missing.or_else(|| Some((stamps.reversal()?, "has an earlier time than the last one of its process")));
    if let (Some((entry, fault)), Some(Order::Time)) = (obstacle, wanted) {
        return Err(format!("{}: the entry {fault}, so the times give no order", location(entry)));
    }
    let is_doubtful = stamps.field.as_ref().is_some_and(|field| !field.is_certain);
    // Durations go backwards within a process, or only completions have them.
    let disorder = stamps.disorder().filter(|_| !is_doubtful || obstacle.is_none());
    let by_time = match wanted {
        _ if obstacle.is_some() => false,
        Some(order) => order == Order::Time,
        None if is_doubtful => false,
        None => stamps.whole_operations || disorder.is_some() && stamps.rule_out_the_file(&history.operations),
    };
    if let Some(entry) = disorder
        && !(stamps.whole_operations && by_time)
    {
        let (first, order) = (location(entry), if by_time { "their times" } else { "the file" });
        let times = match &stamps.field {
            Some(field) => format!("{:?}, which looks like a time", field.name),
            None => "their times".to_owned(),
        };
        history.order_notice = Some(format!(
            "the entries are not in the order of {times}, first in {first}; they are judged in the order of {order}"
        ));
    }
    if by_time {
        let order = stamps.sorted();
        if !stamps.whole_operations && stamps.splits_a_tie(&order) {
            let tie = "where two processes each complete one operation and invoke the next at the same time, both \
                       completions are assumed to come first";
            history.readings.push(tie);
        }
        history.reorder(&order);
    }
    Ok(())
}

impl Stamps {
    /// Returns the first entry whose time is earlier than one before it.
    fn disorder(&self) -> Option<usize> {
        let mut latest = None;
        self.times.iter().position(|time| {
            latest = latest.max(*time);
            time.is_some() && *time < latest
        })
    }

    /// Returns the first entry that is earlier than the last one of its process.
    fn reversal(&self) -> Option<usize> {
        let mut last = IndexMap::new();
        self.times.iter().zip(&self.entries).position(|(time, (process, invokes))| {
            last.insert(*process, *time).is_some_and(|last| *time < last) && !(self.whole_operations && *invokes)
        })
    }

    /// Returns whether the file cannot have been written as things happened: it has no concurrency at all, or it puts
    /// an operation after one that was invoked after it had completed.
    fn rule_out_the_file(&self, operations: &[Operation]) -> bool {
        let time = |position: u32| self.times[position as usize - 1];
        let mut ended: Vec<(u32, u32)> =
            operations.iter().filter_map(|operation| Some((operation.end.position()?, operation.invoked))).collect();
        if ended.iter().all(|(end, invoked)| *end == invoked + 1) {
            return true;
        }
        ended.sort();
        let (mut ended, mut latest) = (ended.into_iter().peekable(), None);
        operations.iter().any(|operation| {
            while let Some((_, invoked)) = ended.next_if(|(end, _)| *end < operation.invoked) {
                latest = latest.max(time(invoked));
            }
            matches!(operation.end, End::Ok(end) | End::Fail(end) if time(end) < latest)
        })
    }

    /// Returns the entries in the order of their times. Operations of different processes that touch are concurrent.
    fn sorted(&self) -> Vec<usize> {
        // Among equal times: the number of earlier completions and invocations of the process, and last of all the
        // completions that no invocation follows.
        let mut ranks = vec![0; self.times.len()];
        let mut last: IndexMap<u64, (usize, u32)> = IndexMap::new();
        for (entry, (process, invokes)) in self.entries.iter().enumerate() {
            let rank = match last.get(process) {
                Some(&(before, rank)) if !self.whole_operations && self.times[before] == self.times[entry] => {
                    ranks[before] = rank;
                    rank + 1
                }
                _ => u32::from(!invokes),
            };
            ranks[entry] = if *invokes { rank } else { u32::MAX };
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
