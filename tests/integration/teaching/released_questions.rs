//! Tests that adding a kind of practice question does not change the questions or scores of released seeds, sets and
//! records. `released_questions.txt` was recorded with the first 23 kinds. Never change it to make the test pass.

use consensus_engine::learning::practice::{KINDS, PracticeSet};
use consensus_teaching::homework::{Sheet, Student};
use consensus_teaching::practice::{Kind, Question};
use consensus_teaching::record::Record;
use serde_json::json;
use std::rc::Rc;

/// The number of recorded kinds. The engine lists newer kinds after them.
const RELEASED: usize = 23;

/// Returns the cells and the answer of a question, without its wording.
fn outline(question: &Question) -> String {
    let cells =
        question.table.rows.iter().map(|row| Vec::from_iter(row.cells.iter().map(|cell| &*cell.text)).join(" "));
    format!("{} {:?}", Vec::from_iter(cells).join(" | "), question.answer)
}

fn lines() -> Vec<String> {
    let (kinds, mut lines) = (&KINDS[..RELEASED], Vec::new());
    let set = PracticeSet::read(&json!({"version": 1, "id": "all", "title": "All", "questions": kinds})).unwrap();
    let sheet = Sheet::new(Rc::new(set), Student::new("ada@example.org").ok());
    lines.extend((0..RELEASED).map(|number| format!("set {number}: {}", outline(&sheet.question(number).unwrap()))));

    // Each test depends on the mistakes in the earlier ones.
    let mut record = Record::default();
    for seed in 0..12 {
        record.start_test(seed);
        let items = record.test().unwrap().items().iter().map(|item| format!("{} {}", item.kind.id, item.seed));
        lines.push(format!("test {seed}: {}", Vec::from_iter(items).join(", ")));
        (0..10).for_each(|number| record.answer_test(number, !(number as u64 + seed).is_multiple_of(3)));
    }
    let score = |id: &&str| record.topic_score(Kind::find(id).unwrap().topic());
    let scores = kinds.iter().map(score).map(|score| format!("{}/{}", score.right, score.answered));
    lines.push(format!("topics: {}", Vec::from_iter(scores).join(" ")));
    lines
}

#[test]
fn released_sets_tests_and_scores_stay_as_they_were() {
    let released = include_str!("released_questions.txt");
    assert_eq!(lines(), Vec::from_iter(released.lines()));
}
