//! Tests opening a course file that is already among the lecturer's drafts (the *desk*).

use consensus_teaching::authoring::{Draft, Kind};
use consensus_teaching::collection::Part;
use consensus_teaching::outline::{self, Entry, Outline, StudentsCopy};
use serde_json::{Value, json};

fn challenge() -> Draft {
    let path = format!("{}/../../www/challenges/unseat-a-leader.json", env!("CARGO_MANIFEST_DIR"));
    let mut file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    file["id"] = json!("mine");
    Draft::new(Kind::Challenge, file)
}

/// Returns a course with one challenge, which follows draft 1.
fn course(challenge: &Draft) -> Draft {
    let (mut outline, mut course) = (Outline::default(), outline::new_course());
    outline.add(Entry::of_draft(1, challenge).unwrap());
    outline.write(&mut course);
    course
}

/// Returns the texts of the lecturer's copy and of the students' copy.
fn saved(course: &Draft) -> [String; 2] {
    [course.text().unwrap(), StudentsCopy::begin(&course.file).unwrap().text(false).unwrap()]
}

#[test]
fn both_copies_of_a_course_lead_to_one_draft_with_the_solutions() {
    let course = course(&challenge());
    let [lecturers, students] = saved(&course);
    for (first, second) in [(&students, &lecturers), (&lecturers, &students)] {
        let drafts = [(5, outline::reopen(first, &[]).unwrap())];
        let (key, draft) = outline::find_existing_draft(&outline::reopen(second, &drafts).unwrap(), &drafts).unwrap();
        assert_eq!((key, &draft.file), (5, &course.file));
    }
}

#[test]
fn a_saved_course_finds_its_draft_despite_an_empty_group_and_an_old_copy_of_an_entry() {
    let (mut draft, mut edited) = (course(&challenge()), challenge());
    let mut outline = Outline::read(&draft);
    outline.add_group(Part::Lesson);
    outline.write(&mut draft);
    edited.file["mission"] = json!("Another mission.");
    for text in saved(&course(&edited)) {
        assert_eq!(outline::reopen(&text, &[(1, edited.clone()), (2, draft.clone())]).unwrap().file, draft.file);
    }
}

#[test]
fn another_version_of_a_course_is_another_draft() {
    let original = course(&challenge());
    for pointer in ["/title", "/challenges/0/title", "/challenges/0/challenges/0/mission"] {
        let mut changed = original.clone();
        changed.set(pointer, json!("Changed"));
        assert_eq!(outline::find_existing_draft(&changed, &[(2, original.clone())]), None, "{pointer}");
    }
}
