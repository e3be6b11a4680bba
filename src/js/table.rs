//! The table of a class, with the columns that a caller has chosen.

use super::options::Options;
use super::{error, is_binary, text};
use consensus_engine::learning::class::{Role, Table};
use consensus_presentation::marks::columns;
use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

fn option(role: Role) -> String {
    format!("{}Column", role.word().to_lowercase())
}

/// Reads a table. `expected` is the error for a value that is neither text nor bytes.
pub fn read(table: &JsValue, options: &Options, expected: &str) -> Result<Table, JsError> {
    // The reader gets bytes as they are, because it reports a guessed encoding.
    let bytes = match is_binary(table) {
        true => Uint8Array::new(table).to_vec(),
        false => text(table, expected)?.into_bytes(),
    };
    let mut table = Table::read(&bytes).map_err(error)?;
    for role in Role::ALL {
        let names = options.columns(&option(*role))?;
        if *role == Role::Id && names.len() > 1 {
            return Err(JsError::new("the option idColumn must name one column"));
        }
        columns::choose(&mut table, *role, &names).map_err(error)?;
    }
    Ok(table)
}

/// Returns the error that asks the caller to choose a column.
pub fn ask((role, question): (Role, String)) -> JsError {
    error(format!("{question}; choose with the option {}", option(role)))
}
