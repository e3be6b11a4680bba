//! The learner's record of the present course, as the browser keeps it. Each change reads it again, so that tabs do not overwrite each other.

use crate::courses::store;
use crate::storage;
use consensus_engine::learning::Challenge;
use consensus_engine::learning::grade::belongs;
use consensus_engine::scenario::link;
use consensus_presentation::homework::student_of;
use consensus_presentation::record::Record;

const NAME: &str = "progress";

/// The record that all courses shared in earlier releases. Each lecturer's course starts from it.
const INHERITED: &str = "shared progress";

/// Returns what the learner has done so far.
pub fn record() -> Record {
    let text = [&store::name(NAME), INHERITED, NAME].into_iter().find_map(storage::read);
    Record::from_json(&text.unwrap_or_default())
}

/// Changes the record.
pub fn update<T>(change: impl FnOnce(&mut Record) -> T) -> T {
    if storage::read(INHERITED).is_none() {
        storage::write(INHERITED, &storage::read(NAME).unwrap_or_default());
    }
    let mut record = record();
    let result = change(&mut record);
    store::write(NAME, &record.to_json());
    result
}

/// Returns whether the record will survive a reload.
pub fn lasts() -> bool {
    storage::lasts(&store::name(NAME))
}

/// Notes a solved challenge, and keeps the link to its run. The link stays out of the record, and so out of a progress file.
pub fn solve_challenge(challenge: &Challenge, link: Option<&str>) {
    update(|record| record.solve_challenge(&challenge.id));
    link.into_iter().for_each(|link| store::write(&name_of_link(challenge), link));
}

/// Returns the link with which this student last solved a challenge, unless its scenario has changed since.
pub fn solved_link(challenge: &Challenge) -> Option<String> {
    let kept = store::read(&name_of_link(challenge));
    kept.filter(|kept| link::decode(kept).is_ok_and(|(recording, _)| belongs(challenge, &recording)))
}

fn name_of_link(challenge: &Challenge) -> String {
    let student = student_of(&challenge.scenario);
    format!("solved:{}:{}", challenge.id, student.as_ref().map_or("", |student| student.key()))
}
