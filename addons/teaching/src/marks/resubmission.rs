//! Detects from a row of a Moodle grading worksheet whether the student has resubmitted since being graded.
//!
//! Only a resubmission lets a new mark replace a grade automatically, so the evidence must be certain: either the two
//! timestamps or a known phrase in the status. An unknown suffix of the status is not enough, because Moodle also
//! appends text for locks, extensions and workflow states.

use super::time::Notation;
use std::cmp::Ordering;

/// The status suffixes with which Moodle reports a resubmission in English.
const RESUBMITTED: &[&str] =
    &["graded - resubmitted", "graded - follow-up submission received", "graded - follow up submission received"];

/// What a row shows about a resubmission.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Resubmission {
    /// The submission is newer than the grade.
    Confirmed,
    /// The submission is older than the grade.
    RuledOut,
    Unknown,
}

impl Resubmission {
    /// Compares the modification `times` of the submission and the grade, in that order.
    ///
    /// Falls back to the status if the times are unreadable, ambiguous or equal. Moodle compares seconds, but exports only
    /// minutes.
    pub(super) fn of(times: Option<[&str; 2]>, notation: Notation, status: &str) -> Resubmission {
        match times.and_then(|[submitted, graded]| notation.compare(submitted, graded)) {
            Some(Ordering::Greater) => Resubmission::Confirmed,
            Some(Ordering::Less) => Resubmission::RuledOut,
            _ if is_stated_in(status) => Resubmission::Confirmed,
            _ => Resubmission::Unknown,
        }
    }
}

/// Returns whether `status` contains a known phrase for a resubmission.
fn is_stated_in(status: &str) -> bool {
    let status = status.to_lowercase();
    RESUBMITTED.iter().any(|phrase| status.contains(phrase))
}
