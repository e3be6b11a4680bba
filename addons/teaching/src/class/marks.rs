//! Marks each student's row in a table of homework submissions, and detects which challenge the class worked on.
//!
//! An answer is a link that encodes a recorded run, or the *claim* that the challenge is impossible.
//!
//! A [`Grade`] says whether one answer solves the challenge. A [`Mark`] adds what the lecturer needs to award points,
//! such as flags for late work. [`Found`] is a link found in a cell, and its [`Stamp`] records the version of the
//! challenge.

use super::bounds;
use super::cell::{Answer, carries_claim};
use super::flag::Flag;
use super::row::Row;
use consensus_engine::learning::challenge::{Challenge, Solution};
use consensus_engine::learning::grade::{Grade, belongs, grade};
use consensus_engine::learning::{Stamp, is_id};
use consensus_simulation::scenario::link::{self, Found};
use consensus_simulation::sorting::CompactSort;
use serde::Serialize;

/// The challenge of a class is chosen from this many rows, spread over the table.
const SAMPLE_ROWS: usize = 200;

/// The outcome for a student.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Status {
    /// The answer is right.
    Met,
    /// The answer was read and is wrong.
    NotMet,
    /// The row has no answer.
    Missing,
    /// The row has an answer that cannot be read, so it may be right or wrong.
    Unreadable,
    /// The answer is a claim that the checker could not settle.
    Inconclusive,
    /// The answer is right, but for a student ID that no row has. The student may have mistyped it.
    OtherId,
}

impl Status {
    /// Returns the answer to "Is it solved?" for a table.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Status::Met => "yes",
            Status::NotMet | Status::Missing => "no",
            Status::Unreadable => "unreadable",
            Status::Inconclusive => "inconclusive",
            Status::OtherId => "other ID",
        }
    }
}

/// The mark of a student.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Whether the answer is right, wrong, missing or undecided.
    pub status: Status,
    /// The grade, or a sentence that says why there is none.
    pub(crate) grade: Result<Grade, String>,
    /// The link that was marked, from its `#` on, if it can be opened.
    pub link: Option<String>,
    /// Sentences that a lecturer should read before relying on the mark.
    pub notes: Vec<String>,
    /// The student ID for which the link was made, if the homework is personal.
    pub student: Option<String>,
    /// The right answers to a practice set.
    pub(crate) score: Option<Score>,
    /// Whether the link can be read, but was made for other homework, or for another version of this one.
    pub(crate) is_foreign: bool,
    /// The reasons why the status alone does not settle the points.
    pub flags: Vec<Flag>,
    /// The right answers to a practice set, if its link has an ID that is not this student's.
    pub(crate) other_score: Option<Score>,
}

/// How many questions a student has answered correctly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Score {
    /// The number of right answers.
    pub(crate) right: usize,
    /// The number of questions.
    pub(crate) of: usize,
}

impl Mark {
    /// Returns the first reason why the challenge does not count as met. It is empty if the challenge is met.
    pub fn reason(&self) -> &str {
        match &self.grade {
            Ok(grade) => grade.reasons.first().map_or("", |reason| &reason.sentence),
            Err(sentence) => sentence,
        }
    }

    /// Returns whether the lecturer has to decide on the points. Answers with only the `accepted` flags count.
    pub fn is_undecided(&self, accepted: &[Flag]) -> bool {
        match self.status {
            Status::Unreadable | Status::Inconclusive => return true,
            Status::OtherId if !accepted.contains(&Flag::OtherId) => return true,
            _ => {}
        }

        let earns_points = matches!(self.status, Status::Met | Status::OtherId)
            || self.score.or(self.other_score).is_some_and(|score| score.right > 0);
        // Being late or a draft matters only for an answer that would earn points.
        let mut unaccepted = self.flags.iter().filter(|flag| !accepted.contains(flag));
        unaccepted.any(|flag| earns_points || !matches!(flag, Flag::Draft | Flag::Late))
    }

    /// Adds a flag, and the note that explains it.
    pub fn flag(&mut self, flag: Flag, note: impl Into<String>) {
        self.flags.push(flag);
        self.notes.push(note.into());
    }

    /// Returns a mark without a grade, and with the `sentence` that says why.
    pub(crate) fn ungraded(status: Status, sentence: impl Into<String>) -> Mark {
        Mark { status, ..Mark::graded(Err(sentence.into())) }
    }

    /// Returns the mark for a grade. Without a grade it is inconclusive.
    pub(crate) fn graded(grade: Result<Grade, String>) -> Mark {
        let status = match &grade {
            Ok(grade) if grade.met => Status::Met,
            Ok(grade) if !grade.is_inconclusive() => Status::NotMet,
            _ => Status::Inconclusive,
        };
        Mark {
            status,
            grade,
            link: None,
            notes: Vec::new(),
            student: None,
            score: None,
            is_foreign: false,
            flags: Vec::new(),
            other_score: None,
        }
    }
}

/// Marks a row. `claim` returns the grade of the claim that the challenge is impossible, which can take a search.
///
/// If there are several links, the best one counts. A damaged link ranks above a wrong one, because it may have been
/// right.
pub fn mark(challenge: &Challenge, row: &Row, mut claim: impl FnMut() -> Result<Grade, String>) -> Mark {
    mark_row(row, &mut |link| match link {
        Some(link) => mark_link(challenge, link, &mut claim),
        None => (Mark::graded(claim()), true),
    })
}

/// Marks a row as [`mark`] does, for any kind of homework. `judge` gets a link, or `None` for a claim without a link.
/// It returns the mark, and whether the answer belongs to the homework.
pub(crate) fn mark_row(row: &Row, judge: &mut dyn FnMut(Option<&Found>) -> (Mark, bool)) -> Mark {
    let mut mark = mark_answers(row, judge);
    if let Some(column) = row.unmarked_link_column.as_ref()
        && mark.status != Status::Met
    {
        mark.notes.push(format!("the link in {column} is not marked"));
    }
    mark
}

fn mark_answers(row: &Row, judge: &mut dyn FnMut(Option<&Found>) -> (Mark, bool)) -> Mark {
    match &row.answers[..] {
        [] => return Mark::ungraded(Status::Missing, "there is no link to a run"),
        [Answer::Url(_)] => return Mark::ungraded(Status::Unreadable, "the address has no run in it"),
        [Answer::Claim] => {
            let (mark, _) = judge(None);
            return mark;
        }
        links if links.len() > bounds::LINKS => {
            return Mark::ungraded(Status::Unreadable, format!("the row has more than {} links", bounds::LINKS));
        }
        _ => {}
    }

    let candidates = row.links().enumerate().map(|(index, link)| {
        let (mark, belongs) = judge(Some(link));
        MarkedLink { number: index + 1, mark, belongs }
    });
    let MarkedLink { number, mark: mut best, .. } =
        candidates.min_by_key(MarkedLink::defects).expect("the other answers are links");
    if row.answers.len() > 1 {
        best.notes.push(format!("the row has {} links; link {number} is marked", row.answers.len()));
    }
    best
}

struct MarkedLink {
    /// The link's number within its row, from 1.
    number: usize,
    mark: Mark,
    /// Whether the link was made for this homework.
    belongs: bool,
}

/// What counts against a link, most serious first. Of a student's links, the one with the smallest value is marked.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Defects {
    is_unsolved: bool,
    is_certainly_wrong: bool,
    is_for_other_homework: bool,
    wrong_answers: usize,
}

impl MarkedLink {
    fn defects(&self) -> Defects {
        Defects {
            is_unsolved: self.mark.status != Status::Met,
            is_certainly_wrong: self.mark.status == Status::NotMet && self.mark.flags.is_empty(),
            is_for_other_homework: !self.belongs,
            wrong_answers: self.mark.score.map_or(0, |score| score.of - score.right),
        }
    }
}

/// Returns the mark of a link, and whether its run belongs to the challenge.
pub(crate) fn mark_link(
    challenge: &Challenge,
    link: &Found,
    claim: &mut dyn FnMut() -> Result<Grade, String>,
) -> (Mark, bool) {
    let (recording, notice) = match link::decode(&link.run) {
        Ok(decoded) => decoded,
        Err(error) => return (Mark::ungraded(Status::Unreadable, error.to_string()), false),
    };
    let belongs = belongs(challenge, &recording);
    let grade = if belongs && carries_claim(link) { claim() } else { Ok(grade(challenge, &recording)) };
    let mut mark = Mark { link: Some(link.fragment()), ..Mark::graded(grade) };
    mark.notes.extend(notice.map(|notice| notice.to_string()));
    mark.is_foreign = !belongs;

    // A wrong answer to this challenge may have been right for the version that the link was made for.
    if mark.status == Status::NotMet && is_for_other_version(link, challenge, belongs) {
        mark.flag(
            Flag::Changed,
            "the task has changed since this link was made, and the student may have solved the earlier version",
        );
    }
    if let Some(other) = named_challenge(link).filter(|id| *id != challenge.id) {
        mark.is_foreign |= mark.status == Status::NotMet;
        mark.notes.push(format!("the link names the challenge {other}"));
    }
    (mark, belongs)
}

/// Returns whether `link` was made for `challenge`, but for a different version of it.
fn is_for_other_version(link: &Found, challenge: &Challenge, has_same_scenario: bool) -> bool {
    let Some(stamp) = Stamp::read(link) else { return false };
    let is_same_challenge = match named_challenge(link) {
        Some(id) => id == challenge.id,
        None => has_same_scenario || stamp.title == challenge.title,
    };
    is_same_challenge && stamp.version != Stamp::of(challenge).version
}

/// Returns the ID in the `challenge` query parameter of a link.
pub(crate) fn named_challenge(link: &Found) -> Option<String> {
    link.query("challenge").filter(|id| is_id(id))
}

/// Returns the challenges that the most rows answer, in their given order. There are several if the links cannot tell
/// them apart, and none if no link belongs to any.
///
/// Challenges can share a scenario. A link then counts for the challenge that its URL names. Failing that, a claim
/// counts for the impossible challenges, and a run for the solvable ones.
pub fn likely_challenges<'a, C: AsRef<Challenge>>(challenges: impl Iterator<Item = &'a C>, rows: &[Row]) -> Vec<&'a C> {
    let challenges: Vec<&C> = challenges.collect();
    let candidates: Vec<&Challenge> = challenges.iter().map(|challenge| (*challenge).as_ref()).collect();
    let with_links: Vec<&Row> = rows.iter().filter(|row| row.links().next().is_some()).collect();
    let mut votes = vec![0; challenges.len()];
    let stride = with_links.len().div_ceil(SAMPLE_ROWS).max(1);
    for row in with_links.iter().step_by(stride) {
        let mut answered: Vec<usize> = row.links().flat_map(|link| answered_by(link, &candidates)).collect();
        answered.compact_sort();
        answered.dedup();
        for index in answered {
            votes[index] += 1;
        }
    }

    // A challenge needs at least one vote.
    let max_votes = votes.iter().copied().max().unwrap_or(0).max(1);
    challenges.into_iter().zip(votes).filter(|(_, votes)| *votes == max_votes).map(|(challenge, _)| challenge).collect()
}

/// Returns the indices of the challenges for which a link counts.
fn answered_by(link: &Found, challenges: &[&Challenge]) -> Vec<usize> {
    let Ok((recording, _)) = link::decode(&link.run) else { return Vec::new() };
    // Comparing whole scenarios is slow, and most challenges differ in the protocol.
    let fits = |challenge: &Challenge| {
        challenge.scenario.protocol.id == recording.scenario.protocol.id
            && match challenge.personal {
                Some(_) => belongs(&challenge.with_seed(recording.scenario.seed), &recording),
                None => belongs(challenge, &recording),
            }
    };
    let fitting: Vec<usize> = (0..challenges.len()).filter(|index| fits(challenges[*index])).collect();

    let named = named_challenge(link);
    let mut by_name = fitting.clone();
    by_name.retain(|index| Some(&challenges[*index].id) == named.as_ref());
    if !by_name.is_empty() {
        return by_name;
    }

    let is_claim = carries_claim(link);
    let mut by_kind = fitting.clone();
    by_kind.retain(|index| matches!(challenges[*index].solution, Solution::Impossible { .. }) == is_claim);
    if by_kind.is_empty() { fitting } else { by_kind }
}
