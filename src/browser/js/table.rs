//! Reads tables of students and their submissions, and the related options, for the JavaScript grading functions.
//!
//! Each relevant column has a [`Role`]: student ID, name or answer. The reader guesses the roles unless the options
//! name the columns. A *worksheet* is a Moodle grading table into which the points are written.

use super::options::Options;
use super::{is_binary, js_error};
use consensus_teaching::class::{Role, Table};
use consensus_teaching::homework::ClassList;
use consensus_teaching::marks::columns;
use consensus_teaching::marks::worksheet::{Points, Policy, Worksheet};
use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

/// Returns the name of the option that selects the column for `role`, such as `idColumn`.
fn option_name(role: Role) -> String {
    format!("{}Column", role.word().to_lowercase())
}

/// Returns a table's bytes without decoding them, because the reader reports the encoding that it guesses, and a
/// worksheet must keep its line endings. Fails with the message `type_error` if the value is neither text nor bytes.
pub(super) fn bytes(table: &JsValue, type_error: &str) -> Result<Vec<u8>, JsError> {
    if is_binary(table) {
        return Ok(Uint8Array::new(table).to_vec());
    }
    table.as_string().map(String::into_bytes).ok_or_else(|| JsError::new(type_error))
}

/// Parses a table, using the columns that the options select.
pub(super) fn read(bytes: &[u8], options: &Options) -> Result<Table, JsError> {
    let chosen = Role::ALL.iter().map(|role| options.columns(&option_name(*role))).collect::<Result<Vec<_>, _>>()?;
    if chosen[Role::Id as usize].len() > 1 {
        return Err(JsError::new("the option idColumn must name one column"));
    }
    columns::read(bytes, &chosen).map_err(js_error)
}

/// Reads a table of submitted programs. Programming exercises are not personalized by student ID, so only the answer
/// column must be unambiguous.
pub(super) fn read_programs(table: &JsValue, options: &Options) -> Result<Table, JsError> {
    let table = read(&bytes(table, "readSubmissions expects the text or the bytes of a table")?, options)?;
    match columns::question(&table) {
        Some(question @ (Role::Answer, _)) => Err(ambiguous_column_error(question)),
        _ => Ok(table),
    }
}

/// Returns the worksheet and the points for a correct answer, if the option `worksheet` is set.
pub(super) fn worksheet(
    bytes: &[u8],
    table: &Table,
    options: &Options,
) -> Result<Option<(Worksheet, Points)>, JsError> {
    let points_text = points_option(options);
    if !options.get("worksheet").is_truthy() {
        if points_text.is_some() {
            return Err(JsError::new("the option points needs the option worksheet"));
        }
        return Ok(None);
    }
    let worksheet = Worksheet::read(bytes, table).map_err(js_error)?;
    let requested_points = points_text.as_deref().map(Points::read).transpose().map_err(js_error)?;
    let points = worksheet.points(requested_points).map_err(js_error)?;
    Ok(Some((worksheet, points)))
}

/// Returns the option `points` as text, if it is set. The text is empty unless the value is a number or a string.
fn points_option(options: &Options) -> Option<String> {
    let value = options.get("points");
    if value.is_undefined() {
        return None;
    }
    Some(match value.as_f64() {
        Some(number) => number.to_string(),
        None => value.as_string().unwrap_or_default(),
    })
}

/// Reads the options that say which flagged answers, such as late ones, get points, and whether existing grades are
/// replaced.
pub(super) fn policy(options: &Options) -> Result<Policy, JsError> {
    let accepted =
        options.columns("accept").map_err(|_| JsError::new("the option accept must be an array of strings"))?;
    let policy = Policy::read(&accepted, options.get("regrade").is_truthy()).map_err(js_error)?;
    if policy != Policy::default() && !options.get("worksheet").is_truthy() {
        return Err(JsError::new("the options accept and regrade need the option worksheet"));
    }
    Ok(policy)
}

/// Reads the list of students in the option `classList`, if it is set.
pub(super) fn class_list(options: &Options) -> Result<Option<ClassList>, JsError> {
    let file = options.get("classList");
    let id_columns = options.columns("idColumn")?;
    if file.is_undefined() && id_columns.is_empty() {
        return Ok(None);
    }
    if id_columns.len() > 1 {
        return Err(JsError::new("the option idColumn must name one column"));
    }
    let bytes = bytes(&file, "the option classList must be the text or the bytes of a class list")?;
    let list = ClassList::read(&bytes, id_columns.first().map(String::as_str));
    list.map(Some).map_err(|cause| js_error(format!("the class list: {cause}")))
}

/// Returns the error that asks the caller to choose a column.
pub(super) fn ambiguous_column_error((role, question): (Role, String)) -> JsError {
    js_error(format!("{question}; choose with the option {}", option_name(role)))
}
