//! The labels and messages for preparing and doing homework.
//!
//! A *handout* is the students' copy of a homework file, without the solutions. An *instance* is a version of a
//! challenge with its own random seed, selected by the student's ID. A *claim* is the answer that a challenge is
//! impossible.

// Shown to students.
pub const HOMEWORK: &str = "Homework";
pub const PERSONAL: &str = "This homework is personal.";
pub const ID_NOTE: &str = "The link that you hand in counts only for this ID.";
pub(super) const LISTED_ID: &str = "student ID";
pub const BEGIN: &str = "Begin";
pub const CHANGE_ID: &str = "Change the ID";
pub const FOREIGN_ANSWERS: &str = "These answers come from a link, and are not saved as your own.";
pub const ADOPT_ANSWERS: &str = "Save them as this ID’s answers";
pub const CLAIMED: &str = "You claim that it cannot be done.";
pub const CLAIM_NOTE: &str = "Some challenges are impossible. Your teacher judges the claim.";
pub const CLAIM_UNJUDGED: &str =
    "Your copy of the task does not say whether that is right. Your teacher judges the claim.";
pub const SELECT_ONE: &str = "Select one.";
pub const SELECT_ALL: &str = "Select all that apply.";
pub const HAND_IN: &str = "Hand in your answers";
pub const HAND_IN_NOTE: &str = "The link holds your ID and your answers. Paste the whole address as plain text. If you change an answer, copy it again.";
pub const NONE_OF_THEM: &str = "None of them";
pub const PREVIOUS: &str = "Previous question";

// Shown to the lecturer who prepares a handout.
pub const STUDENTS_COPY: &str = "This is the students’ copy. It can mark their runs, but only your own file judges a claim that a challenge is impossible.";
pub const SET_NOTE: &str = "Give students this link. Each of them gets different questions.";
pub const FINDING: &str = "Replaying your solution on each instance …";
pub const READY: &str = "Ready to hand out";
pub const NO_HANDOUT: &str = "This file makes no students’ copy.";
pub const KEEP_HINTS: &str = "Keep the hints";

// The class list, and embedding homework in a web page.
pub const OPEN_CLASS: &str = "Open your class list";
pub const CLASS_NOTE: &str = "Without a class list, two students can draw the same instance.";
pub const ID_COLUMN: &str = "Column with the IDs";
pub const EMBED_NOTE: &str = "HTML for your course page, with the students’ copy inside. Moodle’s editor removes it; there, use the SCORM package.";
pub const EMBED_FOLDER: &str = "Put the playground’s site beside that page, into a folder “playground”.";

// Errors and notices about the lecturer's files.
pub(crate) const NO_STUDENTS: &str = "the file has no student IDs; put one on each line, or name their column";
pub(crate) const PROGRESS: &str = "the file is saved progress, which only the page reads";
pub(crate) const LESSONS_STAY: &str =
    "Lessons are not marked, so they keep their answers and the solutions of their tasks.";
pub const CAN_BE_COMPUTED: &str =
    "A determined student can compute the answers with a full playground, so give these marks a modest weight.";

// Notices that are appended to the title of a challenge.
pub(crate) const ALREADY_A_HANDOUT: &str = "is a students’ copy already, and stays as it is.";
pub(crate) const NOT_PERSONAL: &str = "is the same for all students, and a link does not show who made it. To change that, give each student a run of their own in its editor, or add \"personal\": true to its file.";
pub(crate) const NAMES_VARIANT: &str = "names its broken variant in its id, title or task, which students can read.";
pub(crate) const CLAIMS: &str =
    "is impossible, which only your own file knows. Mark the links: a SCORM package cannot pass a claim.";

// The causes that are passed to `shared`.
pub(crate) const SEED_CHANGES_NOTHING: &str = "the seed does not change what a student has to do";
pub(crate) const TOO_FEW_SEEDS: &str = "your solution works for too few other seeds";

/// Explains why all students get the same run.
pub(crate) fn shared(cause: &str) -> String {
    format!(
        "cannot be made personal: {cause}. All students get the same run. Each link carries its student’s ID, so a copied \
         link is noticed, but copied moves are not."
    )
}

/// Reports the number of instances, how many fall back to the author's seed, and whether the solution was `replayed` on
/// them.
pub(crate) fn instances(with_own_seed: usize, total: usize, replayed: bool) -> String {
    let mut text = format!("has {total} instances");
    if replayed {
        text += ", and your solution meets each of them";
    }
    if with_own_seed < total {
        text += &format!(". For {} of them no other seed was found, so they have your run", total - with_own_seed);
    }
    text + "."
}

/// Reports whether the `distinct` instances are enough for each student to get a different one.
pub(super) fn class_instances(distinct: usize, students: usize) -> String {
    match students - distinct {
        0 => "gives each student of the list a different instance.".to_owned(),
        sharing => format!(
            "has too few instances: {sharing} of {students} students get that of a classmate. Raise the number in \"personal\"."
        ),
    }
}

/// Reports how many IDs a class list has and in which column, with an example.
pub(super) fn class_list(students: usize, rows: usize, column: Option<&str>, example: Option<&str>) -> String {
    let Some(example) = example else { return "This column of the class list has no IDs.".to_owned() };
    let ids = if students == 1 { "ID" } else { "IDs" };
    let column = column.map_or(String::new(), |column| format!(" in {column}"));
    let rows = if rows > students { format!(" for its {rows} rows") } else { String::new() };
    format!(
        "The class list has {students} {ids}{column}{rows}, such as “{example}”. Ask the students to enter this ID."
    )
}

pub(super) fn corrupted_id(line: usize, id: &str) -> String {
    format!(
        "line {line} has “{id:.30}”, which a spreadsheet has written in place of an ID; export the list again, or format \
         that column as text"
    )
}

/// Formats the progress of the search for instances.
pub fn found(found: usize, total: usize) -> String {
    format!("{found} of {total}")
}

/// Reports that the author's solution does not solve the challenge `id`.
pub(crate) fn unsolved(id: &str, reason: &str) -> String {
    format!("{id}: the reference solution is not met: {reason}")
}

/// States the rules for a valid student ID.
pub(crate) fn bad_id(max_chars: usize) -> String {
    format!("A student ID has at least one letter or digit, and at most {max_chars} characters.")
}

/// Formats the label that shows the student's ID.
pub fn student(id: &str) -> String {
    format!("ID: {id}")
}

/// Formats the question counter of a practice set. `index` is zero-based.
pub fn counter(index: usize, total: usize) -> String {
    if index < total { format!("Question {} of {total}", index + 1) } else { "After the last question".to_owned() }
}

/// Reports how many questions a student has answered.
pub fn answered(answered: usize, total: usize) -> String {
    format!("You have answered {answered} of {total}. The page does not say which answers are right.")
}

/// Reports that a file which was opened as a practice set is something else.
pub fn no_set(file: &str) -> String {
    format!("{file} is not a practice set.")
}

/// Reports that the page cannot reach a file that a collection names.
pub fn not_on_the_site(path: &str) -> String {
    format!(
        "The collection names {path}, which this site does not have. Put its content into the collection, or use the command line."
    )
}

pub fn saved_for_students(name: &str) -> String {
    let saved = format!("Saved for your students as {name}.");
    if name.ends_with("-scorm.zip") { format!("{saved} {}", PACKAGE_NOTE) } else { saved }
}

pub const ADDRESS_NOTE: &str =
    "Enter the e-mail address that you use in this course, unless your teacher has asked for another ID.";
pub const ID_FIELD: &str = "Ask students for this ID (if empty: their e-mail address, which Moodle’s tables have)";
pub const CHANGED: &str = "This task has changed since you solved it. Solve it again, and hand in the new link.";
pub const CHANGED_SINCE: &str = "Changed: solve it again";
const PACKAGE_NOTE: &str = "Its scores are out of 100. In Moodle, leave “Maximum grade” at 100: Moodle cuts off higher scores and does not scale them.";

/// States the pass mark of a practice set with `total` questions.
pub fn pass_mark(title: &str, pass: usize, total: usize) -> String {
    format!("To pass “{title}”, {pass} of {total} answers must be right. Points are the share of right answers.")
}

/// Returns the label of the ID input. `id_kind` is the lecturer's name for the ID, such as "student number".
pub fn your_id(id_kind: Option<&str>) -> String {
    format!("Your {}", id_kind.unwrap_or("e-mail address"))
}
