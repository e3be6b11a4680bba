//! Generates the practice question of how a Raft follower handles AppendEntries.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer. A deliberately broken *variant* of the protocol may supply a typical wrong answer.
//! The engine's generic name for a term is `epoch`.

use super::{generate, single_node_position};
use crate::practice::Kind;
use crate::practice::moment::{MAX_ENTRIES, Moment, log_entries};
use crate::practice::question::{Posed, Question, Row, Table, labels};
use crate::topics;
use consensus_protocols::protocol::{LogEntry, Protocol};
use consensus_protocols::protocols::raft::{Raft, RaftMessage};
use std::cmp::Ordering::{Equal, Greater, Less};

pub(crate) const APPEND: Kind = Kind {
    id: "raft-append",
    topic: topics::COMMITTING.title,
    title: "Append the entries?",
    about: "You are a follower, and AppendEntries arrives.",
    generate: |random| generate(random, &APPEND_CASES, &["AppendEntries"], append_question),
};

/// The situation of a node that receives AppendEntries.
#[derive(Clone, Copy, PartialEq)]
enum AppendCase {
    /// Rejected: the request has a stale term.
    OldTerm,
    /// Rejected: the log has no entry at prevLogIndex.
    PreviousMissing,
    /// Rejected: the entry at prevLogIndex has a different term.
    PreviousMismatch,
    /// Accepted: the log already has all the entries, and more after them.
    NothingNew,
    /// Accepted: entries are appended.
    Extends,
    /// Accepted: conflicting entries are replaced.
    Conflicts,
}

/// The choices of [`append_question`], in the order in which it lists them.
enum AppendChoice {
    Rejects,
    KeepsLog,
    Appends,
    Truncates,
}

const APPEND_CASES: [AppendCase; 9] = {
    use AppendCase::*;
    [OldTerm, PreviousMissing, PreviousMismatch, NothingNew, NothingNew, NothingNew, Extends, Conflicts, Conflicts]
};

/// Asks what the receiver of an AppendEntries does with its log.
fn append_question(moment: &Moment<'_, Raft>, wanted: AppendCase) -> Option<Posed> {
    let RaftMessage::AppendEntries { term, prev_log_index, prev_log_term, ref entries, .. } = *moment.message else {
        return None;
    };
    let Moment { from, to, .. } = *moment;
    let current_term = moment.receiver_disk_if_synced()?.current_term;
    let follower_log = log_entries(moment.state(to));
    let prev_index = prev_log_index as usize;
    let sent_entries: Vec<_> =
        entries.iter().map(|entry| LogEntry { epoch: entry.term.into(), command: entry.command }).collect();
    let last_sent_index = prev_index + sent_entries.len();
    // Skip trivial logs, and logs that do not fit in the table.
    if prev_index == 0 || follower_log.len() < 2 || follower_log.len().max(last_sent_index) > MAX_ENTRIES {
        return None;
    }

    let mut overlap = follower_log.iter().skip(prev_index).zip(&sent_entries);
    let conflict_index =
        overlap.position(|(stored, sent)| stored.epoch != sent.epoch).map(|offset| prev_index + offset + 1);
    let case = if term < current_term {
        AppendCase::OldTerm
    } else if prev_index > follower_log.len() {
        AppendCase::PreviousMissing
    } else if follower_log[prev_index - 1].epoch != u64::from(prev_log_term) {
        AppendCase::PreviousMismatch
    } else if conflict_index.is_some() {
        AppendCase::Conflicts
    } else {
        match last_sent_index.cmp(&follower_log.len()) {
            Greater => AppendCase::Extends,
            Less => AppendCase::NothingNew,
            Equal => return None,
        }
    };
    if case != wanted {
        return None;
    }

    let accepts_text = format!("{to} has an entry of term {prev_log_term} at index {prev_index}, so it accepts.");
    let why = match case {
        AppendCase::OldTerm => format!("The request is from term {term}, and {to} is already in term {current_term}."),
        AppendCase::PreviousMissing => {
            format!("{to} has no entry at index {prev_index}. The leader has to go further back.")
        }
        AppendCase::PreviousMismatch => format!(
            "{to}’s entry at index {prev_index} is from term {}, not from term {prev_log_term}. The leader has to go \
             further back.",
            follower_log[prev_index - 1].epoch
        ),
        AppendCase::NothingNew => format!(
            "{accepts_text} Nothing in the request conflicts with its log, and only a conflict removes entries: the \
             request may be an old one."
        ),
        AppendCase::Extends => format!("{accepts_text} Nothing conflicts, and it appends the entries that it lacks."),
        AppendCase::Conflicts => format!(
            "{accepts_text} Its entry at index {} has another term than the leader’s, so it removes its log from there \
             on and takes the leader’s entries.",
            conflict_index?
        ),
    };

    let request = Row::new("AppendEntries", moment.cells(prev_index, &sent_entries, "term"))
        .fact("term", term)
        .fact("prevLogIndex", prev_index)
        .fact("prevLogTerm", prev_log_term);
    let follower = Row::new(to, moment.cells(0, &follower_log, "term")).fact("currentTerm", current_term);
    let contents =
        if sent_entries.is_empty() { "It is a heartbeat without entries." } else { "It carries the entries shown." };
    let question = Question {
        ask: format!("What does {to} do with this request?"),
        given: format!("You are the Raft node {to}, with this log. AppendEntries arrives from {from}. {contents}"),
        table: Table::numbered("index", 1, vec![follower, request]),
        choices: labels([
            "It refuses",
            "It accepts, and its log stays as it is",
            "It accepts, and only appends",
            "It accepts, and removes entries",
        ]),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Raft::INFO.variants, &["truncate-unconditionally"], |variant| {
        vec![choice_taken(moment, variant, &follower_log) as usize]
    });
    Some(question.with_position(single_node_position(to, &follower_log, current_term)))
}

/// Runs the handler of `variant`, and returns what it does to the follower's `old_log`.
fn choice_taken(moment: &Moment<'_, Raft>, variant: &str, old_log: &[LogEntry]) -> AppendChoice {
    let reaction = moment.handle_arrival(variant);
    let accepts = |message: &RaftMessage| matches!(message, RaftMessage::AppendEntriesResponse { success: true, .. });
    let new_log = log_entries(&reaction.state);
    if !reaction.sent.iter().any(accepts) {
        AppendChoice::Rejects
    } else if new_log == old_log {
        AppendChoice::KeepsLog
    } else if new_log.starts_with(old_log) {
        AppendChoice::Appends
    } else {
        AppendChoice::Truncates
    }
}
