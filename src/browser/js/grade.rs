//! The JavaScript equivalents of `consensus grade` and `consensus handout`.
//!
//! Homework is a *challenge* (reach a goal by injecting faults), a *practice set* (exam questions) or a *collection* of
//! these. A *handout* is the students' copy of it. Students answer with a link that encodes their work.

use super::options::Options;
use super::{collection, js_error, read_text, read_text_or_json, table, to_js};
use crate::browser::platform::address;
use consensus_teaching::class;
use consensus_teaching::homework::{Assignment, ClassList, Handout, Source, Student};
use consensus_teaching::marks::{Submissions, columns, report, terminal, words};
use js_sys::Reflect;
use serde_json::json;
use std::cell::Cell;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
export interface HomeworkOptions {
  /**
   * The files that a collection names, by their paths from its folder, such as `../challenges/unseat.json`. A function is asked
   * for each place in which a name is looked for; the path of a shipped file starts at the playground's site.
   */
  files?:
    | Record<string, string | Uint8Array | ArrayBuffer | object>
    | ((path: string, shipped: boolean) => string | Uint8Array | ArrayBuffer | object | undefined);
}
export interface ChallengeOptions extends HomeworkOptions {
  /** The id of the challenge to mark, if the file is a collection. */
  challenge?: string;
}
/** A column of a table: its heading, or its number from 1. */
export type TableColumn = string | number;
export interface GradeClassOptions extends ChallengeOptions {
  /** Also returns the table itself, with points in its column "Grade". */
  worksheet?: boolean;
  /** The points for a right answer; by default the worksheet's "Maximum Grade". */
  points?: number | string;
  /** The kinds of flagged answer that get points in the worksheet. */
  accept?: ("late" | "draft" | "other-id")[];
  /** Replaces the grades that the worksheet already has. */
  regrade?: boolean;
  /** Flags answers after this time, such as "2026-12-27 18:00", in the time zone of the table. */
  deadline?: string;
  /** Is called after each row. */
  progress?: (done: number, all: number) => void;
  /** The column with the students' IDs. */
  idColumn?: TableColumn;
  /** The column with the names, or several that are joined. */
  nameColumn?: TableColumn | TableColumn[];
  /** The column with the answers, or several of which the best link counts. */
  answerColumn?: TableColumn | TableColumn[];
}
export interface GradeOptions extends ChallengeOptions {
  /** The ID for which a personal link must have been made. */
  student?: string;
}
export interface HandoutOptions extends HomeworkOptions {
  /** Keeps the hints. */
  hints?: boolean;
  /** Gives each student of this class a different instance: a file with an ID on each line, or a table. */
  classList?: string | Uint8Array | ArrayBuffer;
  /** The column of the class list with the students' IDs. */
  idColumn?: TableColumn;
  /** Is called after each instance. */
  progress?: (done: number, all: number) => void;
}
export interface Grade {
  met: boolean;
  reasons: { sentence: string; event: number | null }[];
  interventions: number;
  /** The ID for which a personal link was made. */
  student?: string;
  /** The right answers to a practice set. */
  score?: { right: number; of: number };
  /** The bounds within which a claim that is met was examined. */
  searched?: string;
  notes?: string[];
}
export interface Mark extends Grade {
  name: string;
  /** The text in the column of the IDs. */
  id: string;
  status: "met" | "not-met" | "missing" | "unreadable" | "inconclusive" | "other-id";
  notes: string[];
  /** The reasons why the status alone does not settle the points. The notes explain them. */
  flags: ("no-link" | "draft" | "late" | "changed" | "other-id" | "shared-id" | "extension" | "unknown-status")[];
  /** Whether the lecturer has to decide on the points. */
  undecided: boolean;
  line: number;
  cells: { column: string; text: string }[];
}
export interface Marks {
  marks: Mark[];
  /** The guesses that the reader of the table made. */
  notices: string[];
  /** The numbers of the columns that were taken, from 1. */
  columns: { id: number[]; name: number[]; answer: number[] };
  csv: string;
  table: string;
  /** The table with points, if the option `worksheet` asks for it. */
  worksheet?: string;
}
export interface Handout {
  text: string;
  /** What the lecturer should read before handing it out. */
  notices: string[];
}
"#;

/// WebAssembly grades on the calling thread only.
const THREADS: usize = 1;

const FILE_TYPE_ERROR: &str = "expected the text of a challenge, a practice set or a collection, or the object in it";

const GRADE_CLASS_OPTIONS: &[&str] = &[
    "challenge",
    "idColumn",
    "nameColumn",
    "answerColumn",
    "files",
    "worksheet",
    "points",
    "accept",
    "regrade",
    "deadline",
    "progress",
];

/// Grades one submission to a challenge or a practice set: a link, or the word "impossible". Returns the object that
/// `consensus grade` prints.
#[wasm_bindgen(unchecked_return_type = "Grade")]
pub fn grade(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer | object")] file: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer")] submission: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "GradeOptions")] options: Option<JsValue>,
) -> Result<JsValue, JsError> {
    let (assignment, student) = read_assignment(file, options)?;
    let submission = read_text(submission, "grade expects the text of a link")?;
    to_js(&report::grade_one(&assignment, &submission, student.as_ref(), THREADS).map_err(js_error)?)
}

/// Marks a table with a link in each row. `marks`, `csv` and `table` are what `consensus grade --submissions` prints
/// with `--json`, with `--csv` and with neither.
#[wasm_bindgen(js_name = gradeClass, unchecked_return_type = "Marks")]
pub fn grade_class(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer | object")] file: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer")] table: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "GradeClassOptions")] options: Option<JsValue>,
) -> Result<JsValue, JsError> {
    reject_in_students_copy()?;
    let options = Options::new("gradeClass", options, GRADE_CLASS_OPTIONS)?;
    let source = read_source(file, &options)?;
    let bytes = table::bytes(table, "gradeClass expects the text of a table")?;
    let mut table = table::read(&bytes, &options)?;
    let challenge_id = options.string("challenge")?;
    // Choose the assignment, and work out which columns hold its answers and the student IDs.
    let assignment = report::settle(&source, challenge_id.as_deref(), &mut table).map_err(js_error)?;
    if let Some(question) = columns::question(&table) {
        return Err(table::ambiguous_column_error(question));
    }
    let worksheet = table::worksheet(&bytes, &table, &options)?;
    let policy = table::policy(&options)?;
    let submissions = Submissions::of(&table);
    let deadline = options.string("deadline")?.map(|text| submissions.deadline(&text)).transpose().map_err(js_error)?;
    let progress = options.progress()?;

    let done = Cell::new(0);
    let mut marks = report::mark_table(&assignment, &table, THREADS, &|| {
        done.set(done.get() + 1);
        progress(done.get(), table.rows.len());
    });
    submissions.flag(&mut marks, deadline);
    table.notices.extend(submissions.notices(&marks, deadline));
    let filled = match worksheet {
        Some((worksheet, points)) => Some(worksheet.fill(&marks, points, &policy).map_err(js_error)?),
        None => None,
    };
    table.notices.extend(filled.iter().flat_map(|filled| filled.notices.clone()));

    let mut result = json!({
        "marks": report::rows_json(&table, &marks),
        "notices": table.notices,
        "columns": report::columns_json(&table),
        "csv": class::to_csv(&table, &marks),
        "table": terminal::table(&assignment, &table, &marks),
    });
    if let Some(filled) = filled {
        result["worksheet"] = filled.text.into();
    }
    to_js(&result)
}

/// Returns the file that students get, as `consensus handout` prints it.
#[wasm_bindgen(unchecked_return_type = "Handout")]
pub fn handout(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer | object")] file: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "HandoutOptions")] options: Option<JsValue>,
) -> Result<JsValue, JsError> {
    let options = Options::new("handout", options, &["hints", "files", "classList", "idColumn", "progress"])?;
    let mut handout = Handout::begin(&read_source(file, &options)?).map_err(js_error)?;
    let class_list = table::class_list(&options)?;
    let progress = options.progress()?;
    handout.set_class(class_list.iter().flat_map(ClassList::students).collect());
    while handout.advance() {
        let (done, total) = handout.progress();
        progress(done, total);
    }
    let notices: Vec<String> = class_list.iter().map(ClassList::notice).chain(handout.notices()).collect();
    to_js(&json!({"text": handout.text(options.get("hints").is_truthy()), "notices": notices}))
}

/// Returns the paths of the files that a collection refers to.
#[wasm_bindgen(js_name = namedFiles)]
pub fn named_files(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer | object")] file: &JsValue,
) -> Result<Vec<String>, JsError> {
    Ok(Source::named_files(&read_text_or_json(file, FILE_TYPE_ERROR)?))
}

/// Fails in a file that was handed out, where scripts could otherwise mark or solve its homework.
fn reject_in_students_copy() -> Result<(), JsError> {
    if address::is_students_copy() {
        return Err(JsError::new(words::NOT_IN_STUDENTS_COPY));
    }
    Ok(())
}

/// Reads a homework file, and returns the assignment and the student selected by the options of `grade`.
pub(super) fn read_assignment(
    file: &JsValue,
    options: Option<JsValue>,
) -> Result<(Assignment, Option<Student>), JsError> {
    reject_in_students_copy()?;
    let options = Options::new("grade", options, &["student", "challenge", "files"])?;
    let source = read_source(file, &options)?;
    let challenge_id = options.string("challenge")?;
    let assignment = report::choose(&source, challenge_id.as_deref(), None).map_err(js_error)?;
    let student_id = options.string("student")?;
    let student = student_id.as_deref().map(Student::new).transpose().map_err(js_error)?;
    Ok((assignment, student))
}

/// Reads a homework file. The files that it refers to come from the option `files`: a callback, or an object keyed by
/// path.
pub(super) fn read_source(file: &JsValue, options: &Options) -> Result<Source, JsError> {
    let files = options.get("files");
    let json = read_text_or_json(file, FILE_TYPE_ERROR)?;
    if let Some(find) = files.dyn_ref() {
        return Source::find(&json, &|location| collection::load_file(find, location)).map_err(js_error);
    }
    let load = |path: &str| {
        let content = Reflect::get(&files, &path.into()).unwrap_or_default();
        read_text_or_json(&content, FILE_TYPE_ERROR).map_err(|_| format!("the option files lacks the text of {path}"))
    };
    Source::read(&json, &load).map_err(js_error)
}
