//! The sentences about a class's marks and a learner's saved progress.

use super::roster::standings;
use consensus_engine::learning::class::{Flag, Mark, Role, Score, Status, Table};
use consensus_engine::scenario::Scenario;
use consensus_stage::english::{joined, upper};
use std::fmt::Display;

pub const TITLE: &str = "Mark a class";
pub const MOODLE: &str = "In Moodle, let students hand in their link as “Online text”, and switch on “Offline grading worksheet”. Open that worksheet here, or the responses of a quiz. You get the file back with points.";
pub const CHALLENGE: &str = "Challenge";
pub const NO_CHOICE: &str = "Choose a challenge";
pub const CHOOSE: &str = "The links do not show which challenge this is. Choose it, or open its file.";
pub const COLUMNS: [&str; 3] = ["Name", "Solved", "Remarks"];
pub const ROLES: &str = "The columns of your table";
pub const NO_COLUMN: &str = "Choose a column";
pub const CHOOSE_COLUMN: &str = "Choose the column above.";
pub const MARKING: &str = "Marking …";
pub const CHECKING: &str = "Checking the claim that the challenge is impossible …";
pub const CANCEL: &str = "Cancel";
pub const SAVE: &str = "Save as a table (CSV)";
pub const POINTS: &str = "Full points";
pub const SAVE_WORKSHEET: &str = "Save with points";
pub(super) const UPLOAD_WORKSHEET: &str = "upload the saved file to Moodle as it is";
pub(super) const IMPORT_QUIZ: &str = "a quiz takes no upload, so import the saved file in Moodle under Grades → Import → CSV file, and match the students by e-mail address; each student gets the points of their best attempt";
pub(super) const SET_CHANGED: &str = "the questions have changed since this link was made";
pub(super) const ONLY_TEXT: &str =
    "the answer is text without a link; Moodle exports only the words of a hyperlink, so look at the submission there";
pub(super) const ONLY_A_FILE: &str =
    "the student has submitted, but the table has no link; look for a file or a comment on your platform";
pub(super) const NO_SUBMISSION: &str = "the table shows no submission";
pub(super) const NO_TIMES: &str =
    "the table has no column with the times of submission, so the deadline cannot be checked";
pub const WORKSHEET_NOTE: &str = "Only the empty grades are filled in. Upload the file to Moodle as it is.";
pub const DECIDE: &str = "These answers need your decision";
pub const DECISIONS: [&str; 3] = ["Leave the grade empty", "Give full points", "Give 0 points"];
pub const NO_GRADES: &str = "no column “Grade” for points was recognised; download the grading worksheet of an assignment that is graded in points, if necessary in English, and leave its columns as they are";
pub(super) const SCALE: &str = "the assignment is graded on a scale, so its worksheet takes no points; set its grade type to “Point” in Moodle, or enter the marks by hand";
pub const NOT_UTF_8: &str = "the file is not UTF-8; take the worksheet as the learning platform has written it";
pub const NO_LINK_BELONGS: &str = "none of the links belongs to this homework, so no points are filled in; mark with the version that you handed out, with the same setting for personal instances";
pub const NOT_STORED: &str = "This browser does not let the page store your progress";
pub const NOTHING_TO_MARK: &str = "the file has no challenge and no practice set";
pub const NO_RUN: &str = "The link holds the answers to a practice set, and no run.";
pub const NO_SHEET: &str = "The submission holds no answers to a practice set.";
pub const WITHOUT_ID: &str = "The link was made without a student ID.";

/// A note names at most this many other students.
const NAMES: usize = 3;

fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

fn quoted(titles: &[&str]) -> String {
    titles.iter().map(|title| format!("“{title}”")).collect::<Vec<_>>().join(" and ")
}

/// Says that the links fit other challenges as well as the chosen one.
pub fn fits_too(titles: &[&str]) -> String {
    format!("The links fit {} equally well. Check that this is the challenge that you set.", quoted(titles))
}

/// Says that the links fit other challenges better than the chosen one.
pub fn fits_better(titles: &[&str]) -> String {
    format!("More of the links point to {}.", quoted(titles))
}

pub(super) fn other_version(title: &str) -> String {
    format!("The links were made for another version of “{title}”. Open the file that you handed out.")
}

pub(super) fn missing_task(task: &str) -> String {
    format!(
        "The links answer {task}, which this browser does not have. Open your copy, or the file that you handed out."
    )
}

/// Describes a challenge of which only the scenario is known.
pub(super) fn untitled(scenario: &Scenario) -> String {
    format!("a challenge on {} with {}", scenario.protocol.title, count(scenario.nodes.into(), "node"))
}

/// Says which columns could be meant for a role.
pub fn which_column(table: &Table, role: Role) -> String {
    match table.doubt(role) {
        [only] => format!("the only links are in {}, which seems to be your own solution", table.label(*only)),
        columns => format!("the {} could be in {}", role.word(), table.labels(columns, "or")),
    }
}

/// Names the columns in a list from which the lecturer chooses.
pub fn column_choice(table: &Table, columns: &[usize]) -> String {
    upper(&table.labels(columns, "and").replace(['“', '”'], ""))
}

/// Says how far the marking has come.
pub fn marked(done: usize, all: usize) -> String {
    format!("{done} of {}", count(all, "row"))
}

/// Says how many have solved the challenge, and how many rows have no verdict.
pub fn summary(marks: &[Mark]) -> String {
    internal::totals(None, marks, marks.iter().filter(|mark| mark.is_undecided(&[])).count())
}

pub(super) fn not_submitted(status: &str) -> String {
    format!("the answer was not submitted: its status is “{status}”")
}

pub(super) fn late_by_status(status: &str) -> String {
    format!("the answer is late: its status says “{status}”")
}

pub(super) fn after_deadline(time: &str) -> String {
    format!("the answer is late: it is from {time}")
}

pub(super) fn unclear_time(time: &str) -> String {
    format!(
        "the answer may be late: its time “{time}” is missing, unreadable or ambiguous; check it yourself, or export the table in English or with times such as 2026-12-27 18:00"
    )
}

pub(super) fn bad_deadline(text: &str) -> String {
    format!("expected a deadline such as 2026-12-27 or “2026-12-27 18:00”, found “{text}”")
}

pub(super) fn other_zone(zone: &str) -> String {
    format!(
        "the deadline has the time zone “{zone}”, but times are not converted; give it in the table’s time, without a zone"
    )
}

pub(super) fn unclear_times(rows: usize, example: &str) -> String {
    format!("the deadline cannot be checked for {}; in the first, {}", count(rows, "row"), unclear_time(example))
}

pub(super) fn times_taken(column: &str, has_deadline: bool) -> String {
    let rest = if has_deadline {
        "are compared with the deadline"
    } else {
        "are not checked; give --deadline to flag late answers"
    };
    format!("the times in “{column}” {rest}")
}

pub(super) fn bad_flag(name: &str) -> String {
    format!("expected late, draft or other-id as the answers to accept, found “{name}”")
}

/// Says what a file has added to the stored progress.
pub fn merged([lessons, challenges]: [usize; 2]) -> String {
    if lessons + challenges == 0 {
        return "Your progress already has everything in this file.".to_owned();
    }
    format!("Added {} and {} to your progress.", count(lessons, "lesson"), count(challenges, "challenge"))
}

/// Asks for the challenge of a collection.
pub fn choose_among(ids: &[&str]) -> String {
    format!("name the challenge to mark; the file has {}", ids.join(", "))
}

/// Says that the lecturer's own file of a practice set is not open.
pub fn set_from_links(pass: usize, all: usize) -> String {
    format!("The links say that {pass} of {all} answers must be right. Check that this is the set that you handed out.")
}

/// Counts the right answers to a practice set.
pub fn score(Score { right, of }: Score) -> String {
    format!("{right} of {of}")
}

/// Counts the right answers in a link of another student.
pub fn score_for(counted: Score, id: &str) -> String {
    format!("for the ID “{id}”, {} answers are right", score(counted))
}

/// Says why a practice set is not met. The numbers of the `wrong` answers count from 0.
pub fn too_few(pass: usize, wrong: &[usize]) -> String {
    format!("A pass takes {}. {}.", count(pass, "right answer"), upper(&wrong_answers(wrong)))
}

/// Lists the `wrong` answers, whose numbers count from 0.
pub(super) fn wrong_answers(wrong: &[usize]) -> String {
    let numbers: Vec<String> = wrong.iter().map(|number| (number + 1).to_string()).collect();
    let questions = if wrong.len() == 1 { "question" } else { "questions" };
    format!("wrong or unanswered: {questions} {}", joined(&numbers))
}

/// Says that a link has the answers to other questions.
pub fn other_set(title: &str) -> String {
    format!("The answers do not belong to the practice set “{title}”: its id or its questions differ.")
}

/// Says that a link carries an ID that does not count for its row, and whether it is `right` for that ID.
pub fn other_id(id: &str, right: bool) -> String {
    let rest = if right { " For that ID it is right." } else { "" };
    format!("The link was made for the ID “{id}”, which could not be matched to this student.{rest}")
}

/// Notes a link whose ID stands in its own row, but not in the column of the IDs.
pub(super) fn own_other_id(id: &str) -> String {
    format!("the link was made for the ID “{id}”, which is in another column of this student’s row")
}

/// Says that a link carries the ID of another row.
pub fn copied(id: &str, owner: &str) -> String {
    format!("The link was made for the ID “{id}”, which belongs to {owner}.")
}

/// Notes a personal link for a challenge that is not personal.
pub fn not_personal(id: &str) -> String {
    format!("the link was made for the ID “{id}”, but your file is not personal")
}

/// Notes a run whose seed is not the one that the file gives its student.
pub fn other_seed(seed: u64, expected: u64) -> String {
    format!("the run has the seed {seed}, but this ID gets {expected}: your file or the student’s was changed")
}

/// Notes the other rows whose links carry the same ID.
pub fn same_id(names: &str) -> String {
    format!("a link for the same ID was handed in by {names}")
}

/// Notes the other rows with the same run.
pub fn same_moves(names: &str) -> String {
    format!("the same moves as {names}, which independent work can also lead to")
}

/// Lists the first few different names. Returns `None` if there are none.
pub fn names(names: &mut dyn Iterator<Item = &str>) -> Option<String> {
    let mut listed: Vec<String> = Vec::new();
    for name in names.map(|name| format!("“{name}”")) {
        if listed.contains(&name) {
            continue;
        }
        if listed.len() == NAMES {
            listed.push("others".to_owned());
            break;
        }
        listed.push(name);
    }
    (!listed.is_empty()).then(|| joined(&listed))
}

pub(super) fn bad_points(text: &str) -> String {
    format!("expected a number of points above 0, such as 10 or 2.5, found “{text}”")
}

pub(super) fn too_many_points(chosen: impl Display, maximum: impl Display) -> String {
    format!("{chosen} points are more than the maximum grade, {maximum}, so Moodle would skip them")
}

/// Asks for the points. `unread` is what stands in place of the maximum.
pub(super) fn no_maximum(unread: Option<&str>) -> String {
    match unread {
        Some(text) => format!("the maximum grade “{text:.30}” is no plain number; give the number of points"),
        None => "the table names no maximum grade; give the number of points".to_owned(),
    }
}

pub(super) fn foreign_links(names: &str) -> String {
    format!("links to other homework, or to another version of this one, get 0: {names}")
}

pub(super) fn ragged(line: usize) -> String {
    format!("line {line} has another number of cells than the heading; download the worksheet again")
}

pub(super) fn no_number(line: usize) -> String {
    format!("line {line} has a grade that is no number, so the worksheet takes no points")
}

pub(super) fn left_open(names: &str) -> String {
    format!("the grade stays empty where you have to decide: {names}")
}

pub(super) fn nothing_handed_in(names: &str) -> String {
    format!("rows without a submission get 0: {names}")
}

pub(super) fn grades_kept(names: &str) -> String {
    format!("{names} had a grade already, which differs from the mark and stays; --regrade replaces it")
}

pub(super) fn grades_protected(names: &str) -> String {
    format!("grades that are locked in Moodle stay as they are: {names}")
}

pub(super) fn unknown_lock(line: usize) -> String {
    format!(
        "line {line} says in an unknown word whether its grade can be changed, so the worksheet takes no points; replace the words in that column with “Yes” and “No”, or switch Moodle to English and download it again"
    )
}

pub(super) fn order_unknown(names: &str) -> String {
    format!("the worksheet does not show whether {names} submitted before or after being graded; check that in Moodle")
}

pub(super) fn grades_replaced(names: &str) -> String {
    format!("the mark of the present answer replaces the earlier grade of {names}")
}

/// Says why the grades of some students stay empty, and how to fill them in.
pub(super) fn flagged(flag: Flag, names: &str) -> String {
    let cause = match flag {
        Flag::NoLink => {
            "a submission without a link, such as a file or a hyperlink of which Moodle exports only the words"
        }
        Flag::Draft => "a draft, which --accept draft counts",
        Flag::Late => "a late answer, which --accept late counts",
        Flag::Changed => "a link for another version of the task",
        Flag::OtherId => "an ID that the table lacks, which --accept other-id counts",
        _ => "the same ID as another student",
    };
    format!("{names}: {cause}")
}

pub(super) fn equal_links(names: &str) -> String {
    format!(
        "{names} handed in a link that another student has, too; all get the points, because only a personal link shows who made it"
    )
}

/// What the page needs. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    use super::*;

    pub const NEEDS_OWN_COPY: &str =
        "This is the students’ copy, which cannot judge the claim that a challenge is impossible. Open your own copy.";
    pub const DEADLINE: &str = "Deadline";
    pub const REGRADE: &str = "Replace existing grades";
    pub const YOUR_DECISION: [&str; 3] = ["Decide …", "Give the points", "Give 0 points"];
    pub const SEVERAL_TASKS: &str =
        "the links answer several tasks, but the marks and points are for this one alone; mark each task separately";
    pub const SOME_WITHOUT_POINTS: &str = "answers that you have not decided on are saved without points";

    /// Says how many students have solved the challenge, and that the lecturer has to decide on `undecided` answers.
    /// Without the `table`, each mark counts as a student.
    pub fn totals(table: Option<&Table>, marks: &[Mark], undecided: usize) -> String {
        let students =
            table.map_or_else(|| marks.iter().map(|mark| mark.status).collect(), |own| standings(own, marks));
        let with = |status| students.iter().filter(|own| **own == status).count();
        let mut text = match (with(Status::Met), with(Status::OtherId)) {
            (0, right @ 1..) => {
                format!("{right} of {} have solved it, but their IDs could not be checked.", students.len())
            }
            (met, _) => format!("{met} of {} have solved it.", students.len()),
        };
        if students.len() < marks.len() {
            text += " A student with several attempts counts once.";
        }
        if undecided > 0 {
            text += &format!(" Decide on {}.", count(undecided, "answer"));
        }
        text
    }

    /// Says why no link can be matched to its student, if that is so.
    pub fn ids_lacking(marks: &[Mark]) -> Option<String> {
        let example = marks.iter().find(|mark| mark.flags.contains(&Flag::OtherId))?.student.as_ref()?;
        marks.iter().all(|mark| mark.status != Status::Met && mark.score.is_none()).then(|| {
        format!(
            "the table lacks the IDs that the students entered, such as “{example}”; add a column with them, or count \
             these answers unchecked"
        )
    })
    }

    /// Labels the choice to count all answers with one of [`Flag::ACCEPTABLE`].
    pub fn accept(flag: Flag) -> &'static str {
        match flag {
            Flag::Late => "Count late answers",
            Flag::Draft => "Count drafts",
            _ => "Count unknown IDs",
        }
    }

    /// Labels the choice of the points for a student.
    pub fn points_of(name: &str) -> String {
        format!("Points for {name}")
    }

    /// Stands beside an attempt at a quiz whose own points are not the saved ones.
    pub const OTHER_ATTEMPT: &str = "another attempt of this student decides the points";

    /// The remark on a grade that is locked, or may be.
    pub const PROTECTED: &str = "the grade stays, because it is locked in Moodle";

    /// Says what becomes of a grade that the worksheet has, if that is not obvious.
    pub fn existing_grade<P: Display + PartialEq>(given: P, earned: Option<P>, is_replaced: bool) -> Option<String> {
        match earned {
            None => Some(format!("the existing grade is {given}")),
            Some(_) if is_replaced => Some(format!("this replaces the grade {given}")),
            Some(earned) => {
                (earned != given).then(|| format!("the existing grade stays, although this answer earns {earned}"))
            }
        }
    }

    /// Returns the headings of the table of marks.
    pub fn headings(has_points: bool) -> impl Iterator<Item = &'static str> {
        let [name, solved, remarks] = COLUMNS;
        [name, solved].into_iter().chain(has_points.then_some("Points")).chain([remarks])
    }

    /// Answers "Is it solved?", with all that qualifies the answer.
    pub fn verdict(mark: &Mark) -> String {
        let has = |flag| mark.flags.contains(&flag);
        let mut text = match mark.status {
            _ if has(Flag::NoLink) => "no link",
            _ if has(Flag::Changed) => "other version",
            status => status.word(),
        }
        .to_owned();
        text.extend(mark.score.map(|own| format!(", {}", score(own))));
        text.extend(
            [Flag::Draft, Flag::Late].into_iter().filter(|flag| has(*flag)).map(|flag| format!(", {}", flag.name())),
        );
        text
    }

    /// Names a saved table after the `title` of its task.
    pub fn file_name(title: &str, kind: &str) -> String {
        let words = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
        format!("{}.csv", words.chain([kind]).collect::<Vec<_>>().join("-").to_lowercase())
    }
}
