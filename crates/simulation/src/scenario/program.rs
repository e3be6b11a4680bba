//! Reads scenarios that embed a *program*: a protocol in JavaScript, given by the fields `code`, `interface` and
//! `contract`.
//!
//! The script of such a scenario refers to messages and timers that only the code declares, so parsing it has to run
//! the code. Code runs only through a *loader*, which turns source into a protocol: either the one passed to
//! [`Recording::with_loader`], or the one installed with [`set_loader`]. [`peek`], the `with_protocol`
//! functions and serialisation never run code.

use super::error::{RecordingError, ScenarioError};
use super::fields::Object;
use super::json::{self, Path};
pub use super::loader::{Loader, NO_INTERPRETER, set_loader};
use super::loader::{Lookup, has_program, source};
use super::{Recording, Scenario, bounds, link, parse};
use consensus_protocols::erased::AnyProtocol;
pub use consensus_protocols::erased::program::Source;
use serde_json::{Value, json};

/// Returns the program in a link or a scenario file, without running it. Returns `None` if the text has none.
pub fn peek(text: &str) -> Option<Source> {
    let recording = recording(text).ok()?;
    let root = Path::Root("the scenario");
    let scenario = Object::raw(&recording["scenario"], &root).ok()?;
    if !has_program(&scenario) {
        return None;
    }
    source(&scenario).ok()
}

/// Returns the unvalidated JSON of the recording in a link. A scenario file becomes a recording without user actions.
pub fn recording(text: &str) -> Result<Value, RecordingError> {
    if link::in_file(text) {
        return link::decode_json(text);
    }
    crate::input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
    Ok(json!({ "engine": super::ENGINE, "scenario": json::parse(text.as_bytes())? }))
}

/// Returns the id of the protocol that a link or a scenario file names, without running any of that protocol's code.
pub fn protocol_id(text: &str) -> Option<String> {
    let recording = recording(text).ok()?;
    recording["scenario"]["protocol"].as_str().map(str::to_owned)
}

impl Scenario {
    /// Reads a scenario from JSON, using `protocol` instead of the one that the scenario names.
    pub fn with_protocol(json: &Value, protocol: &'static AnyProtocol) -> Result<Scenario, ScenarioError> {
        parse::scenario_of(json, Lookup::Given(protocol))
    }
}

impl Recording {
    /// Reads a link or a scenario file. An embedded program is passed to `loader`, which can reject it with a message.
    pub fn with_loader(
        text: &str,
        loader: &dyn Fn(&Source) -> Result<&'static AnyProtocol, String>,
    ) -> Result<Recording, RecordingError> {
        Ok(parse::recording(&recording(text)?, Lookup::Named(loader))?)
    }

    /// Reads a link or a scenario file, with `protocol` in place of the one that it names.
    pub fn with_protocol(text: &str, protocol: &'static AnyProtocol) -> Result<Recording, RecordingError> {
        Ok(parse::recording(&recording(text)?, Lookup::Given(protocol))?)
    }
}
