//! Checks a history file for linearizability, and converts the result into the clients' view (`Clients`).
//!
//! A history file lists the invocations and responses that another system has recorded, for example in a Jepsen test.
//! The engine parses the file, and its `Judge` searches for a linearization. This module selects the operations to
//! show.

use super::{
    Answers, Clients, Conflict, MAX_ORDER_LEN, MAX_SHOWN_OPERATIONS, NO_VALUE_COLOUR, Operation, Outcome, Request,
    words,
};
use consensus_simulation::input::{self, FileError};
use consensus_simulation::properties::linearizable::{
    self, Effect, History, HistoryError, Judge, Kind, Options, Record, Witness,
};
use consensus_simulation::sorting::CompactSort;
use consensus_views::english::upper;
use indexmap::IndexSet;
use serde_json::Value as Json;
use thiserror::Error;

pub use super::judged::JudgedHistory;

/// The maximum size of a history file, in bytes, both before and after decompression.
pub const LARGEST: usize = 32 << 20;
/// The file name extensions of history files, separated by commas.
pub const ENDINGS: &str = ".edn,.json,.jsonl,.ndjson,.log,.txt,.tsv,.gz";
/// A non-linearizable history with more operations than this is reduced to those that explain its conflict.
const MAX_SHOWN_IN_FULL: usize = 12;
/// Values with more characters than this are abbreviated.
const MAX_VALUE_CHARS: usize = 24;

/// Separates the text of a file from its options. No text file has this character.
const OPTIONS_SEPARATOR: char = '\0';

/// Why a history file cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum HistoryFileError {
    /// The text is longer than `max_bytes`.
    #[error("{}", words::too_large(*.max_bytes))]
    TooLarge { max_bytes: usize },
    /// The parser rejects the text.
    #[error("{}", words::unreadable(&.0.to_string()))]
    Unreadable(HistoryError),
}

/// Decompresses a file if necessary, and decodes it as text.
pub fn text(bytes: Vec<u8>) -> Result<String, FileError> {
    Ok(input::text(&input::unpacked(bytes, LARGEST)?)?.into_owned())
}

/// Appends the parser's options to a file's text, because a checker job carries only one string. [`read`] splits
/// them off again.
pub fn with_options(text: &str, options: &Options) -> String {
    format!("{text}{OPTIONS_SEPARATOR}{}", serde_json::json!(options))
}

/// Reverses [`with_options`]. A text without valid options gets the defaults.
fn split_options(text: &str) -> (&str, Options) {
    if let Some((file, json)) = text.rsplit_once(OPTIONS_SEPARATOR)
        && let Ok(options) = serde_json::from_str(json)
    {
        return (file, options);
    }
    (text, Options::default())
}

/// Parses a history file, and returns a linearizability search that has not started yet.
pub fn read(text: &str) -> Result<Judge<History>, HistoryFileError> {
    let (text, options) = split_options(text);
    if text.len() > LARGEST {
        return Err(HistoryFileError::TooLarge { max_bytes: LARGEST });
    }
    let history = linearizable::parse_with(text, &options).map_err(HistoryFileError::Unreadable)?;
    Ok(Judge::new(history, linearizable::DEFAULT_STEPS))
}

impl JudgedHistory {
    /// Parses a history file and runs the search to its end.
    pub fn of_file(text: &str) -> Result<JudgedHistory, HistoryFileError> {
        let mut judge = read(text)?;
        judge.run(u64::MAX);
        Ok(JudgedHistory::of(&judge))
    }

    /// Explains the verdict of a search that has ended.
    pub fn of(judge: &Judge<History>) -> JudgedHistory {
        JudgedHistory::from_witness(judge, judge.explain().witness)
    }

    /// Works like [`JudgedHistory::of`], but appends to `why` the assumptions that the verdict depends on, such as the
    /// initial value of a register. It does so even if the history is linearizable.
    pub fn with_notes(judge: &Judge<History>) -> JudgedHistory {
        let witness = judge.explain().witness;
        let notes = linearizable::notes(judge.history(), &witness);
        let judged = JudgedHistory::from_witness(judge, witness);
        let sentences: Vec<String> = judged.why.into_iter().chain(notes.iter().map(|note| upper(note))).collect();
        let why = if sentences.is_empty() { None } else { Some(sentences.join(". ")) };
        JudgedHistory { why, ..judged }
    }

    /// Builds the view from the search's `witness`, the evidence for its verdict.
    fn from_witness(judge: &Judge<History>, witness: Witness) -> JudgedHistory {
        let history = judge.history();
        let doubt = match &witness {
            Witness::Unsettled { unsettled } => Some(upper(unsettled)),
            Witness::Linearization(_) | Witness::Conflict(_) => None,
        };
        let conflict = explain_conflict(judge, witness);
        let shown_ids = ids_to_show(history, conflict.as_ref());
        let mut operations: Vec<Operation> =
            shown_ids.iter().filter_map(|id| history.record(*id)).map(to_operation).collect();
        let until = renumber_times(&mut operations);
        assign_colours(&mut operations);

        let look_up = |ids: &[u32]| -> Vec<Operation> {
            let indexes = ids.iter().filter_map(|id| shown_ids.binary_search(id).ok());
            indexes.filter_map(|index| operations.get(index).cloned()).collect()
        };
        let answers = match (judge.linearizable(), &conflict) {
            (Some(true), _) => Answers::Possible,
            (Some(false), Some(ExplainedConflict { conflict, order })) => {
                let completed = look_up(&judge.completed(conflict));
                Answers::Impossible(Conflict::of(&completed, look_up(order), &operations))
            }
            (Some(false), None) => Answers::Impossible(None),
            (None, _) => Answers::TooHard,
        };
        let clients = Clients {
            rows: process_names(&operations),
            operations,
            all: history.len(),
            unknown: history.unknown(),
            from: 0,
            until,
            now: None,
            nodes: 0,
            answers,
        };
        JudgedHistory { clients, why: conflict.map(|explained| explained.conflict.why).or(doubt) }
    }
}

/// Returns the conflict in `witness` with an attempt at a linearization, or `None` if the witness is not a conflict.
pub(super) fn explain_conflict(judge: &Judge<History>, witness: Witness) -> Option<ExplainedConflict> {
    let Witness::Conflict(conflict) = witness else { return None };
    let mut order = judge.best_order(&conflict);
    order.drain(..order.len().saturating_sub(MAX_ORDER_LEN));
    Some(ExplainedConflict { conflict, order })
}

/// Operations whose responses contradict each other, with the best attempt at a linearization.
pub(super) struct ExplainedConflict {
    pub conflict: linearizable::Conflict,
    /// The ids of the last operations in that attempt. The final id is the operation that does not fit.
    pub order: Vec<u32>,
}

/// Returns the sorted ids of the operations to show.
fn ids_to_show(history: &History, conflict: Option<&ExplainedConflict>) -> Vec<u32> {
    let mut ids: Vec<u32> = match conflict {
        Some(ExplainedConflict { conflict, order }) if history.len() > MAX_SHOWN_IN_FULL => {
            let skipped = conflict.operations.len().saturating_sub(MAX_SHOWN_OPERATIONS);
            [&conflict.operations[skipped..], order.as_slice()].concat()
        }
        _ => (0..history.len().min(MAX_SHOWN_OPERATIONS) as u32).collect(),
    };
    ids.compact_sort();
    ids.dedup();
    ids
}

/// Returns the distinct processes of the operations, with numbers in numeric order.
fn process_names(operations: &[Operation]) -> Vec<String> {
    let mut names: Vec<String> = operations.iter().map(|operation| operation.client.clone()).collect();
    // A number with fewer digits is smaller.
    names.compact_sort_by(|left, right| left.len().cmp(&right.len()).then(left.cmp(right)));
    names.dedup();
    names
}

/// Converts a parsed record into an operation. The indexes of its entries in the file serve as its times.
fn to_operation(record: Record<'_>) -> Operation {
    let outcome = match record.outcome {
        Kind::Ok if matches!(record.effect, Effect::Cas { mismatch: true, .. }) => Outcome::Failed,
        Kind::Ok => Outcome::Confirmed,
        Kind::Fail => Outcome::Failed,
        // In Jepsen, `info` means that the outcome is unknown. A bare `invoke` has no response at all.
        Kind::Info | Kind::Invoke => Outcome::Unknown,
    };
    let request = match &record.effect {
        Effect::Read(value) => Request::Read(value.as_ref().map(format_value)),
        Effect::Write(value) => Request::Write(format_value(value)),
        Effect::Append(piece) => Request::Append(format_value(piece)),
        Effect::Cas { old, mismatch: true, .. } => Request::Miss(format_value(old)),
        Effect::Cas { old, new, .. } => Request::Replace(format_value(old), format_value(new)),
    };
    Operation {
        client: record.process.to_string(),
        request,
        key: record.key.map(|key| format_value(&key.into())),
        outcome,
        from: record.invoked.into(),
        to: record.completed.map(u64::from),
        waits: None,
        colour: NO_VALUE_COLOUR,
    }
}

/// Gives each value a colour, in the order in which they appear.
fn assign_colours(operations: &mut [Operation]) {
    let mut seen_values = IndexSet::new();
    for operation in operations {
        let (Request::Read(Some(value)) | Request::Write(value) | Request::Append(value) | Request::Replace(_, value)) =
            &operation.request
        else {
            continue;
        };
        if value != words::NOTHING {
            let (index, _) = seen_values.insert_full(value.clone());
            operation.colour = index as u8 % NO_VALUE_COLOUR;
        }
    }
}

/// Formats a value, and replaces the middle of a long one with an ellipsis.
fn format_value(value: &Json) -> String {
    let text = match value {
        Json::Null => words::NOTHING.to_owned(),
        Json::String(text) if !text.is_empty() => text.clone(),
        other => other.to_string(),
    };
    let characters: Vec<char> = text.chars().collect();
    if characters.len() <= MAX_VALUE_CHARS {
        return text;
    }
    let prefix = &characters[..MAX_VALUE_CHARS / 3];
    let suffix = &characters[characters.len() - MAX_VALUE_CHARS / 2..];
    format!("{}…{}", String::from_iter(prefix), String::from_iter(suffix))
}

/// Replaces each start and end time by its rank, so that omitted operations leave no gaps. Returns the first unused
/// rank.
fn renumber_times(operations: &mut [Operation]) -> u64 {
    let times: Vec<u64> =
        operations.iter().flat_map(|operation| [Some(operation.from), operation.to]).flatten().collect();
    let rank = |time: u64| times.iter().filter(|earlier| **earlier < time).count() as u64;
    for operation in operations {
        operation.from = rank(operation.from);
        operation.to = operation.to.map(rank);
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
        assert!(text.starts_with("Your history has 13 operations. One of them is shown."), "{text}");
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
        assert!(words::verdict_on_file(&JudgedHistory::of(&judge)).1.starts_with("Inconclusive: not settled"));
    }

    #[test]
    fn a_verdict_that_depends_on_the_order_is_inconclusive() {
        let (_, text) = judged(
            "{:process :a :type :invoke :f :write :value 1 :time 0}\n{:process :b :type :invoke :f :read :time 500}\n\
             {:process :a :type :ok :time 10}\n{:process :b :type :ok :value nil :time 510}",
        );
        assert!(
            text.contains("may or may not be linearizable. Inconclusive: the history is linearizable in"),
            "{text}"
        );
    }

    #[test]
    fn a_named_client_keeps_its_spelling() {
        let (_, text) = judged("0 :invoke :write 1\n0 :ok :write 1\nyou :invoke :read nil\nyou :ok :read nil");
        assert!(text.contains("Process \"you\" read nothing after process 0 had written 1."), "{text}");
    }

    #[test]
    fn a_damaged_file_is_rejected_with_a_short_message() {
        let error_for = |text| JudgedHistory::of_file(text).unwrap_err().to_string();
        assert_eq!(error_for(" \n"), "This text cannot be read as a history: there are no operations to check.");
        assert_eq!(
            error_for("\n0 :ok :read 1"),
            "This text cannot be read as a history: line 2: process 0 completes without an invoke."
        );
    }
}
