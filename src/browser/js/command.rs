//! Internal JavaScript bindings for the npm package's command-line tool, which grades homework and makes handouts.
//!
//! Neither the package nor `playground.js` exports these functions.

use super::options::Options;
use super::workbench::{self, field, json_to_js};
use super::{grade, js_error, table};
use consensus_simulation::english;
use consensus_teaching::marks::{programs, report};
use consensus_teaching::submission::{self, Submission};
use js_sys::{Array, Function};
use serde_json::json;
use wasm_bindgen::prelude::*;

/// Replaces the characters that would control a terminal or change its text direction.
#[wasm_bindgen(skip_typescript)]
pub fn printable(text: &str) -> String {
    english::printable(text)
}

/// Returns what `consensus grade --solution` prints. The options are those of `grade`.
#[wasm_bindgen(skip_typescript)]
pub fn solution(file: &JsValue, options: Option<JsValue>) -> Result<String, JsError> {
    let (assignment, student) = grade::read_assignment(file, options)?;
    report::solution(&assignment, student).map_err(js_error)
}

/// Returns what `consensus handout --link` prints.
#[wasm_bindgen(js_name = handoutLink, skip_typescript)]
pub fn handout_link(file: &JsValue, options: Option<JsValue>) -> Result<String, JsError> {
    let options = Options::new("handoutLink", options, &["files"])?;
    grade::read_source(file, &options)?.link().map_err(js_error)
}

/// Grades the programs that a class submitted for an exercise, and returns `{ marks, csv }`.
///
/// `class` is the text or bytes of a table, or an array of `{ name, codes, error }`. `notice` is called with each
/// warning about the table. `print` is called with each chunk of output, the number of graded rows, and the total.
#[wasm_bindgen(js_name = gradePrograms, skip_typescript)]
pub fn grade_programs(
    exercise: &JsValue,
    class: &JsValue,
    options: Option<JsValue>,
    notice: &Function,
    print: &Function,
) -> Result<JsValue, JsError> {
    let options = Options::new("gradePrograms", options, &["idColumn", "nameColumn", "answerColumn"])?;
    let table = if class.is_array() { None } else { Some(table::read_programs(class, &options)?) };
    let table = table.as_ref();
    let submissions = match table {
        Some(table) => submission::of_table(table),
        None => Array::from(class).iter().map(|row| parse_submission(&row)).collect(),
    };
    for warning in table.iter().flat_map(|table| &table.notices) {
        let _ = notice.call1(&JsValue::NULL, &warning.into());
    }
    let print_progress = |output: String, done: usize| {
        let _ = print.call3(&JsValue::NULL, &output.into(), &done.into(), &submissions.len().into());
    };
    let exercise = workbench::parse_exercise(exercise)?;
    let marks = programs::mark(&exercise, &submissions, &print_progress).map_err(js_error)?;
    Ok(json_to_js(&json!({"marks": programs::to_json(table, &marks), "csv": programs::to_csv(table, &marks)})))
}

/// Converts an object `{ name, codes, error }` to one student's submission.
fn parse_submission(row: &JsValue) -> Submission {
    let codes = Array::from(&field(row, "codes")).iter().filter_map(|code| code.as_string()).collect();
    let name = field(row, "name").as_string().unwrap_or_default();
    Submission::new(name, codes, field(row, "error").as_string())
}
