//! Scenarios whose protocol is a program: the fields `code`, `interface` and `contract`.
//!
//! Such a scenario names messages and timers that only its code declares, so reading it runs the code. That happens only
//! through the loader of [`set_loader`]. [`peek`] and the readers that are given a protocol run nothing.

use super::fields::Object;
use super::json::{self, Path, is_word, unsigned};
use super::{Recording, Scenario, bounds, link, parse};
use crate::erased::AnyProtocol;
use crate::erased::program::JAVASCRIPT;
pub use crate::erased::program::Source;
use serde_json::{Value, json};
use std::cell::Cell;

/// The version of the interface between a program and the simulation.
pub const INTERFACE: u64 = 1;

/// The fields that only the scenario of a program has.
pub(super) const FIELDS: &[&str] = &["code", "interface", "contract"];

/// Returns the protocol of a source, or one sentence that says why there is none.
pub type Loader = fn(&Source) -> Result<&'static AnyProtocol, String>;

thread_local! {
    static LOADER: Cell<Option<Loader>> = const { Cell::new(None) };
}

/// The sentence for a reader that has no interpreter.
pub const NO_INTERPRETER: &str = "JavaScript needs an interpreter, which is not loaded here; use the playground in a \
    browser, or the command of the npm package consensus-playground under Node";

/// Lets this thread read scenarios of programs.
pub fn set_loader(loader: Loader) {
    LOADER.set(Some(loader));
}

/// Returns the program in a link or a scenario file, without running it. Returns `None` if the text has none.
pub fn peek(text: &str) -> Option<Source> {
    let recording = recording(text).ok()?;
    let root = Path::Root("the scenario");
    let scenario = Object::raw(&recording["scenario"], &root).ok()?;
    names_program(&scenario).then(|| source(&scenario).ok())?
}

/// Returns the JSON of the recording in a link or a scenario file.
fn recording(text: &str) -> Result<Value, String> {
    if link::in_file(text) {
        return link::content(text, bounds::CARRIED_BYTES);
    }
    crate::input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
    Ok(json!({ "engine": super::ENGINE, "scenario": json::parse(text.as_bytes())? }))
}

impl Scenario {
    /// Reads the object in a scenario file, with `protocol` in place of the one that it names.
    pub fn with_protocol(json: &Value, protocol: &'static AnyProtocol) -> Result<Scenario, String> {
        parse::scenario_of(json, Some(protocol))
    }
}

impl Recording {
    /// Reads a link or a scenario file, with `protocol` in place of the one that it names.
    pub fn with_protocol(text: &str, protocol: &'static AnyProtocol) -> Result<Recording, String> {
        parse::recording_of(&recording(text)?, Some(protocol))
    }
}

/// Returns whether the protocol of a scenario is a program.
pub(super) fn names_program(scenario: &Object<'_>) -> bool {
    scenario.get("protocol").is_some_and(|name| is_word(name, JAVASCRIPT))
}

/// Loads the program of a scenario.
pub(super) fn load(scenario: &Object<'_>) -> Result<&'static AnyProtocol, String> {
    let source = source(scenario)?;
    let loader = LOADER.get().ok_or_else(|| scenario.says("code", NO_INTERPRETER))?;
    loader(&source).map_err(|sentence| scenario.says("code", sentence))
}

fn source(scenario: &Object<'_>) -> Result<Source, String> {
    scenario.given("interface", "1, the version of the interface", |json| unsigned(json, INTERFACE, INTERFACE))?;
    let code = scenario.required("code", "the program as a string", Value::as_str)?;
    Ok(Source::new(code.to_owned(), scenario.get("contract").cloned()))
}
