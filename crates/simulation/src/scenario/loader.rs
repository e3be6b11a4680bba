//! Reads the fields of a program in a scenario, for a loader to turn them into a protocol.

use super::fields::Object;
use super::json::{is_word, unsigned};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::program::{JAVASCRIPT, Source};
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

/// Loads a program with the loader of this thread. The readers that take no loader pass this one.
pub(super) fn installed(source: &Source) -> Result<&'static AnyProtocol, String> {
    LOADER.get().ok_or(NO_INTERPRETER)?(source)
}

/// Where a reader gets the protocol of a scenario.
#[derive(Clone, Copy)]
pub(super) enum Lookup<'a> {
    /// From the registry, or from this loader if the scenario has a program.
    Named(&'a dyn Fn(&Source) -> Result<&'static AnyProtocol, String>),
    /// This protocol replaces the one that the scenario names.
    Given(&'static AnyProtocol),
}

/// Returns whether the protocol of a scenario is a program.
pub(super) fn names_program(scenario: &Object<'_>) -> bool {
    scenario.get("protocol").is_some_and(|name| is_word(name, JAVASCRIPT))
}

/// Reads the source of a program.
pub(super) fn source(scenario: &Object<'_>) -> Result<Source, String> {
    scenario.given("interface", "1, the version of the interface", |json| unsigned(json, INTERFACE, INTERFACE))?;
    let code = scenario.required("code", "the program as a string", Value::as_str)?;
    Ok(Source::new(code.to_owned(), scenario.get("contract").cloned()))
}
