//! Scenarios whose protocol is a program: the fields `code`, `interface` and `contract`.
//!
//! Such a scenario names messages and timers that only its code declares, so reading it runs the code. That happens only
//! through a loader: the parameter of [`Recording::with_loader`], or for the readers without such a parameter that of
//! [`set_loader`]. [`peek`], the writers and the readers that are given a protocol run nothing.

use super::fields::Object;
use super::json::{self, Path};
pub use super::loader::{INTERFACE, Loader, NO_INTERPRETER, set_loader};
use super::loader::{Lookup, names_program, source};
use super::{Recording, Scenario, bounds, link, parse};
use crate::input::InputError;
use consensus_protocols::erased::AnyProtocol;
pub use consensus_protocols::erased::program::Source;
use serde_json::{Value, json};

/// Returns the program in a link or a scenario file, without running it. Returns `None` if the text has none.
pub fn peek(text: &str) -> Option<Source> {
    let recording = recording(text).ok()?;
    let root = Path::Root("the scenario");
    let scenario = Object::raw(&recording["scenario"], &root).ok()?;
    names_program(&scenario).then(|| source(&scenario).ok())?
}

/// Returns the JSON of the recording in a link or a scenario file.
#[doc(hidden)]
pub fn recording(text: &str) -> Result<Value, String> {
    if link::in_file(text) {
        return link::content(text, bounds::CARRIED_BYTES);
    }
    crate::input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
    Ok(json!({ "engine": super::ENGINE, "scenario": json::parse(text.as_bytes())? }))
}

impl Scenario {
    /// Reads the object in a scenario file, with `protocol` in place of the one that it names.
    pub fn with_protocol(json: &Value, protocol: &'static AnyProtocol) -> Result<Scenario, String> {
        parse::scenario_of(json, Lookup::Given(protocol))
    }
}

impl Recording {
    /// Reads a link or a scenario file. If it has a program, `loader` returns its protocol, or a sentence that refuses it.
    pub fn with_loader(
        text: &str,
        loader: &dyn Fn(&Source) -> Result<&'static AnyProtocol, String>,
    ) -> Result<Recording, InputError> {
        recording(text).and_then(|json| parse::recording(&json, Lookup::Named(loader))).map_err(InputError::Unreadable)
    }

    /// Reads a link or a scenario file, with `protocol` in place of the one that it names.
    pub fn with_protocol(text: &str, protocol: &'static AnyProtocol) -> Result<Recording, String> {
        parse::recording(&recording(text)?, Lookup::Given(protocol))
    }
}
