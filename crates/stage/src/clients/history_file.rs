//! The history of another system, as the clients' view shows it. The engine reads and judges it.

use super::{Answers, Clients, Conflict, NO_VALUE, ORDER, Operation, Outcome, Request, SHOWN, words};
use crate::english::upper;
use consensus_engine::input;
use consensus_engine::properties::linearizable::{self, Effect, History, Judge, Kind, Options, Record, Witness};
use indexmap::IndexSet;
use serde_json::Value as Json;

pub use super::judged::JudgedHistory;

/// The largest file that the page reads, in bytes. The bound also holds once a file is unpacked.
pub const LARGEST: usize = 32 << 20;
/// The endings of history files.
pub const ENDINGS: &str = ".edn,.json,.jsonl,.ndjson,.log,.txt,.tsv,.gz";
/// A file with at most this many operations is shown in full.
const FEW: usize = 12;
/// The largest number of letters of a value.
const LONG: usize = 24;

/// Separates the text of a file from its options. No text file has this character.
const OPTIONS: char = '\0';

/// Returns the text of a file, which may be compressed. An error is one sentence.
pub fn text(bytes: Vec<u8>) -> Result<String, String> {
    Ok(input::text(&input::unpacked(bytes, LARGEST)?)?.into_owned())
}

/// Returns the text of a file with its options, as [`read`] takes it. A job for the checker has room for one text.
pub fn with_options(text: &str, options: &Options) -> String {
    format!("{text}{OPTIONS}{}", serde_json::json!(options))
}

/// Reads a history file and prepares the search for its verdict. An error is one sentence.
pub fn read(text: &str) -> Result<Judge<History>, String> {
    let split = text.rsplit_once(OPTIONS).and_then(|(text, options)| Some((text, serde_json::from_str(options).ok()?)));
    let (text, options) = split.unwrap_or((text, Options::default()));
    if text.len() > LARGEST {
        return Err(words::too_large(LARGEST));
    }
    if text.trim().is_empty() {
        return Err(words::EMPTY.to_owned());
    }
    let history = linearizable::parse_with(text, &options).map_err(|cause| words::unreadable(&cause.to_string()))?;
    Ok(Judge::new(history, linearizable::DEFAULT_STEPS))
}

impl JudgedHistory {
    /// Reads and judges a history file in one go. An error is one sentence.
    pub fn of_file(text: &str) -> Result<JudgedHistory, String> {
        let mut judge = read(text)?;
        judge.run(u64::MAX);
        Ok(JudgedHistory::of(&judge))
    }

    /// Explains the verdict of a search that has ended.
    pub fn of(judge: &Judge<History>) -> JudgedHistory {
        JudgedHistory::explained(judge, judge.explain().witness)
    }

    /// Explains the verdict as [`JudgedHistory::of`] does, and adds the conventions on which it rests to `why`, whatever
    /// the verdict is.
    pub fn with_notes(judge: &Judge<History>) -> JudgedHistory {
        let witness = judge.explain().witness;
        let notes = linearizable::notes(judge.history(), &witness);
        let judged = JudgedHistory::explained(judge, witness);
        let sentences: Vec<String> = judged.why.into_iter().chain(notes.iter().map(|note| upper(note))).collect();
        JudgedHistory { why: (!sentences.is_empty()).then(|| sentences.join(". ")), ..judged }
    }

    fn explained(judge: &Judge<History>, witness: Witness) -> JudgedHistory {
        let history = judge.history();
        let conflict = conflict(judge, witness);
        let (core, order) = conflict.as_ref().map_or((&[][..], &[][..]), |(found, order)| (&found.operations, order));
        // Of many operations, only those matter that explain the conflict. The last of `order` is the one that does not fit.
        let mut shown: Vec<u32> = match conflict {
            Some(_) if history.len() > FEW => [&core[core.len().saturating_sub(SHOWN)..], order].concat(),
            _ => (0..history.len().min(SHOWN) as u32).collect(),
        };
        shown.sort();
        shown.dedup();
        let mut operations: Vec<Operation> = shown.iter().filter_map(|id| history.record(*id)).map(operation).collect();
        let until = close_gaps(&mut operations);
        paint(&mut operations);
        let mut rows: Vec<String> = operations.iter().map(|operation| operation.client.clone()).collect();
        rows.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        rows.dedup();
        let told = |ids: &[u32]| -> Vec<Operation> {
            ids.iter().filter_map(|id| operations.get(shown.binary_search(id).ok()?).cloned()).collect()
        };
        let answers = match judge.linearizable() {
            Some(true) => Answers::Possible,
            Some(false) => {
                let completed = conflict.as_ref().map(|(found, _)| judge.completed(found)).unwrap_or_default();
                Answers::Impossible(Conflict::of(&told(&completed), told(order), &operations))
            }
            None => Answers::TooHard,
        };
        let (all, unknown) = (history.len(), history.unknown());
        let clients = Clients { rows, operations, all, unknown, from: 0, until, now: None, nodes: 0, answers };
        JudgedHistory { clients, why: conflict.map(|(conflict, _)| conflict.why) }
    }
}

/// Returns the conflict of a history that is not linearizable, and the end of the best attempt at an order.
pub(super) fn conflict(judge: &Judge<History>, witness: Witness) -> Option<(linearizable::Conflict, Vec<u32>)> {
    let Witness::Conflict(conflict) = witness else { return None };
    let mut order = judge.best_order(&conflict);
    order.drain(..order.len().saturating_sub(ORDER));
    Some((conflict, order))
}

/// Returns an operation whose times are positions in the file.
fn operation(record: Record<'_>) -> Operation {
    let outcome = match record.outcome {
        Kind::Ok if matches!(record.effect, Effect::Cas { mismatch: true, .. }) => Outcome::Failed,
        Kind::Ok => Outcome::Confirmed,
        Kind::Fail => Outcome::Failed,
        Kind::Info | Kind::Invoke => Outcome::Unknown,
    };
    let request = match &record.effect {
        Effect::Read(value) => Request::Read(value.as_ref().map(show)),
        Effect::Write(value) => Request::Write(show(value)),
        Effect::Append(piece) => Request::Append(show(piece)),
        Effect::Cas { old, mismatch: true, .. } => Request::Miss(show(old)),
        Effect::Cas { old, new, .. } => Request::Replace(show(old), show(new)),
    };
    Operation {
        client: record.process.to_string(),
        request,
        key: record.key.map(|key| show(&key.into())),
        outcome,
        from: record.invoked.into(),
        to: record.completed.map(u64::from),
        waits: None,
        colour: NO_VALUE,
    }
}

/// Gives each value a colour, in the order in which they appear.
fn paint(operations: &mut [Operation]) {
    let mut known = IndexSet::new();
    for operation in operations {
        let (Request::Read(Some(value)) | Request::Write(value) | Request::Append(value) | Request::Replace(_, value)) =
            &operation.request
        else {
            continue;
        };
        if value != words::NOTHING {
            operation.colour = known.insert_full(value.clone()).0 as u8 % NO_VALUE;
        }
    }
}

/// Returns a value as text. Of a long one, only the beginning and the end are left.
fn show(value: &Json) -> String {
    let text = match value {
        Json::Null => words::NOTHING.to_owned(),
        Json::String(text) if !text.is_empty() => text.clone(),
        other => other.to_string(),
    };
    let letters: Vec<char> = text.chars().collect();
    if letters.len() <= LONG {
        return text;
    }
    let (begin, end) = (&letters[..LONG / 3], &letters[letters.len() - LONG / 2..]);
    format!("{}…{}", String::from_iter(begin), String::from_iter(end))
}

/// Numbers the beginnings and ends of these operations again, without gaps. Returns the first number that is free.
fn close_gaps(operations: &mut [Operation]) -> u64 {
    let times: Vec<u64> =
        operations.iter().flat_map(|operation| [Some(operation.from), operation.to]).flatten().collect();
    let step = |time: u64| times.iter().filter(|earlier| **earlier < time).count() as u64;
    for operation in operations {
        (operation.from, operation.to) = (step(operation.from), operation.to.map(step));
    }
    times.len() as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    fn judged(text: &str) -> (JudgedHistory, String) {
        let judged = JudgedHistory::of_file(text).unwrap();
        let (title, lead) = words::verdict_on_file(&judged);
        let all = format!("{} {title} {lead}", words::origin(&judged.clients, false));
        (judged, all)
    }

    #[test]
    fn a_lone_conflict_names_its_process_its_line_and_the_reason() {
        let conflict = "{:process 5 :type :invoke :f :read}\n{:process 5 :type :ok :f :read :value 12}\n";
        let (history, text) = judged(conflict);
        assert_eq!(history.clients.rows, ["5"]);
        assert!(
            text.contains("not linearizable. Line 2: process 5 read 12, which nobody had written; registers"),
            "{text}"
        );
        let (_, text) = judged(&(conflict.to_owned() + &OPEN_READ.repeat(12)));
        assert!(text.starts_with("A history of 13 operations from your file. One of them is shown."), "{text}");
    }

    const OPEN_READ: &str = "{:process 1 :type :invoke :f :read}\n{:process 1 :type :info}\n";

    #[test]
    fn a_pair_is_named_as_in_the_file() {
        let (_, text) = judged("7 :invoke :write 1\n7 :ok :write 1\n3 :invoke :read nil\n3 :ok :read nil");
        assert!(text.contains("Process 3 read nothing after process 7 had written 1."), "{text}");
        assert!(text.contains("Line 4: process 3 read nil, but process 7 wrote 1 (line 2) before"), "{text}");
    }

    #[test]
    fn options_reach_the_search_and_its_verdict_names_them() {
        let mut options = Options::default();
        options.set_initial("0");
        let mut judge = read(&with_options("1 :invoke :read nil\n1 :ok :read 0", &options)).unwrap();
        judge.run(u64::MAX);
        let (_, lead) = words::verdict_on_file(&JudgedHistory::with_notes(&judge));
        assert!(lead.starts_with("The history is linearizable") && lead.ends_with(" to start with 0."), "{lead}");
    }

    #[test]
    fn a_search_that_gives_up_is_inconclusive() {
        let mut judge = Judge::new(linearizable::parse("1 :invoke :write 1\n1 :ok :write 1").unwrap(), 1);
        assert!(!judge.run(u64::MAX));
        assert!(words::verdict_on_file(&JudgedHistory::of(&judge)).0.starts_with("Inconclusive"));
    }

    #[test]
    fn a_damaged_file_is_refused_in_one_sentence() {
        let refusal = |text| JudgedHistory::of_file(text).unwrap_err();
        assert_eq!(refusal(" \n"), "The file is empty.");
        assert_eq!(
            refusal("\n0 :ok :read 1"),
            "This file cannot be read as a history: line 2: process 0 completes without an invoke."
        );
    }
}
