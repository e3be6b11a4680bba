//! Reads the fields of a program in a scenario, and hands them to the loader of the host.

use super::fields::Object;
use super::json::{is_word, unsigned};
use crate::erased::AnyProtocol;
use crate::erased::program::{JAVASCRIPT, Source};
use serde_json::Value;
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

/// Reads the source of a program.
pub(super) fn source(scenario: &Object<'_>) -> Result<Source, String> {
    scenario.given("interface", "1, the version of the interface", |json| unsigned(json, INTERFACE, INTERFACE))?;
    let code = scenario.required("code", "the program as a string", Value::as_str)?;
    Ok(Source::new(code.to_owned(), scenario.get("contract").cloned()))
}
