//! The table of a class, with the columns that a caller has chosen.

use super::options::Options;
use super::{error, is_binary};
use consensus_engine::learning::class::{Role, Table};
use consensus_presentation::homework::ClassList;
use consensus_presentation::marks::columns;
use consensus_presentation::marks::worksheet::{Points, Policy, Worksheet};
use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

fn option(role: Role) -> String {
    format!("{}Column", role.word().to_lowercase())
}

/// Returns the bytes of a table as they are: the reader reports a guessed encoding, and a worksheet keeps its line ends.
/// `expected` is the error for a value that is neither text nor bytes.
pub fn bytes(table: &JsValue, expected: &str) -> Result<Vec<u8>, JsError> {
    match is_binary(table) {
        true => Ok(Uint8Array::new(table).to_vec()),
        false => table.as_string().map(String::into_bytes).ok_or_else(|| JsError::new(expected)),
    }
}

/// Reads a table.
pub fn read(bytes: &[u8], options: &Options) -> Result<Table, JsError> {
    let chosen = Role::ALL.iter().map(|role| options.columns(&option(*role))).collect::<Result<Vec<_>, _>>()?;
    if chosen[Role::Id as usize].len() > 1 {
        return Err(JsError::new("the option idColumn must name one column"));
    }
    columns::read(bytes, &chosen).map_err(error)
}

/// Reads a table of programs. No program is made for an ID, so only the column of the answers must be certain.
pub fn of_programs(table: &JsValue, options: &Options) -> Result<Table, JsError> {
    let table = read(&bytes(table, "readSubmissions expects the text or the bytes of a table")?, options)?;
    columns::question(&table).filter(|(role, _)| *role == Role::Answer).map_or(Ok(table), |question| Err(ask(question)))
}

/// Returns the worksheet and the points for a right answer, if the options ask for it.
pub fn worksheet(bytes: &[u8], table: &Table, options: &Options) -> Result<Option<(Worksheet, Points)>, JsError> {
    let points = options.get("points");
    let points = (!points.is_undefined())
        .then(|| points.as_string().or_else(|| Some(points.as_f64()?.to_string())).unwrap_or_default());
    if !options.get("worksheet").is_truthy() {
        return points.map_or(Ok(None), |_| Err(JsError::new("the option points needs the option worksheet")));
    }
    let worksheet = Worksheet::read(bytes, table).map_err(error)?;
    let points = worksheet.points(points.as_deref().map(Points::read).transpose().map_err(error)?).map_err(error)?;
    Ok(Some((worksheet, points)))
}

/// Returns what the options decide about flagged answers and existing grades.
pub fn policy(options: &Options) -> Result<Policy, JsError> {
    let accepted =
        options.columns("accept").map_err(|_| JsError::new("the option accept must be an array of strings"))?;
    let policy = Policy::read(&accepted, options.get("regrade").is_truthy()).map_err(error)?;
    if policy != Policy::default() && !options.get("worksheet").is_truthy() {
        return Err(JsError::new("the options accept and regrade need the option worksheet"));
    }
    Ok(policy)
}

/// Reads the class list among the options.
pub fn class_list(options: &Options) -> Result<Option<ClassList>, JsError> {
    match (options.get("classList"), &options.columns("idColumn")?[..]) {
        (list, []) if list.is_undefined() => Ok(None),
        (_, [_, _, ..]) => Err(JsError::new("the option idColumn must name one column")),
        (list, column) => {
            let bytes = bytes(&list, "the option classList must be the text or the bytes of a class list")?;
            let list = ClassList::read(&bytes, column.first().map(String::as_str));
            list.map(Some).map_err(|cause| error(format!("the class list: {cause}")))
        }
    }
}

/// Returns the error that asks the caller to choose a column.
pub fn ask((role, question): (Role, String)) -> JsError {
    error(format!("{question}; choose with the option {}", option(role)))
}
