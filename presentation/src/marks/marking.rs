//! Marks a table row by row, and then compares the rows with each other.

use super::marker::{JudgeClaim, Marker};
use super::roster::Roster;
use super::words;
use crate::homework::{Assignment, id_key};
use consensus_engine::learning::class::{self, Mark, Row, Status, Table};
use consensus_engine::scenario::{Recording, link};
use indexmap::IndexMap;

/// The places of the rows that have something in common.
type Groups = IndexMap<String, Vec<usize>>;

/// The marking of a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Marking {
    marker: Marker,
    roster: Roster,
    marks: Vec<Mark>,
    /// For each mark, what its student did. It is empty for a claim, and for a run of another challenge.
    moves: Vec<String>,
}

impl Marking {
    pub fn new(assignment: &Assignment, table: &Table) -> Marking {
        Marking { marker: Marker::new(assignment), roster: Roster::of(table), marks: Vec::new(), moves: Vec::new() }
    }

    /// Returns the marks so far. They are final once each row has one.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Marks the next row. Returns false if all rows have their marks.
    pub fn advance(&mut self, table: &Table, claim: JudgeClaim<'_>) -> bool {
        let Some(row) = table.rows.get(self.marks.len()) else { return false };
        let is_own = |student: &_| self.roster.has(row, student);
        let mark = class::mark_row(row, &mut |link| self.marker.mark(link, &is_own, claim));
        let replayed = mark.grade.as_ref().is_ok_and(|grade| grade.interventions > 0);
        self.moves.push(mark.link.as_deref().filter(|_| replayed).and_then(moves).unwrap_or_default());
        self.marks.push(mark);
        if self.marks.len() == table.rows.len() {
            self.compare(&table.rows);
        }
        true
    }

    /// Points out equal runs and IDs, and finds the owners of links that were made for another ID.
    fn compare(&mut self, rows: &[Row]) {
        let id = |mark: &Mark| mark.student.as_deref().map(id_key).unwrap_or_default();
        let (mut by_moves, mut by_id, mut owners) = (Groups::new(), Groups::new(), Groups::new());
        for (place, mark) in self.marks.iter().enumerate() {
            by_moves.entry(self.moves[place].clone()).or_default().push(place);
            by_id.entry(id(mark)).or_default().push(place);
            self.roster.keys(&rows[place]).into_iter().for_each(|key| owners.entry(key).or_default().push(place));
        }
        for (place, mark) in self.marks.iter_mut().enumerate() {
            let others = |groups: &Groups, key: &str| {
                let places = groups.get(key).filter(|_| !key.is_empty()).into_iter().flatten();
                // Two rows of one student are no copy.
                words::names(&mut places.map(|other| rows[*other].name.as_str()).filter(|it| *it != rows[place].name))
            };
            let key = id(mark);
            if let (Status::OtherId, Some(owner), Ok(grade)) = (mark.status, others(&owners, &key), &mut mark.grade) {
                grade.reasons[0].sentence = words::copied(mark.student.as_deref().unwrap_or_default(), &owner);
                mark.status = Status::NotMet;
            }
            let same_id = others(&by_id, &key).map(|names| words::same_id(&names));
            mark.notes.extend(same_id.or_else(|| Some(words::same_moves(&others(&by_moves, &self.moves[place])?))));
        }
    }
}

/// Returns the run of a link without what two copies of it can differ in: its texts, and the moment at which it opens.
/// A claim has no moves: all right claims are equal.
fn moves(link: &str) -> Option<String> {
    let (mut recording, _) = link::decode(link).ok()?;
    if class::claims(link) {
        return None;
    }
    recording.scenario.title.clear();
    recording.scenario.watch.clear();
    link::carry(&Recording { cursor: None, left_at_us: None, ..recording }).ok()
}
