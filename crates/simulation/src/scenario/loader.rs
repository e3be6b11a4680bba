//! Resolves the protocol of a scenario that embeds a *program*: a protocol that the user has written in JavaScript.
//!
//! This crate has no interpreter, so the host supplies a [`Loader`] that turns the source code into a protocol.

use super::fields::{FieldError, Object};
use super::json::{is_word, unsigned};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::program::{JAVASCRIPT, Source};
use serde_json::Value;
use std::cell::Cell;

/// The version of the interface between a program and the simulation.
pub(crate) const INTERFACE: u64 = 1;

/// The fields that are allowed only in a scenario with a program.
pub(super) const FIELDS: &[&str] = &["code", "interface", "contract"];

/// A function that turns a program's source into a protocol, or returns an error message.
pub type Loader = fn(&Source) -> Result<&'static AnyProtocol, String>;

thread_local! {
    static LOADER: Cell<Option<Loader>> = const { Cell::new(None) };
}

/// The error message for a scenario with a program when no loader is installed.
pub const NO_INTERPRETER: &str = "JavaScript needs an interpreter, which is not loaded here; use the playground in a \
    browser, or the command of the npm package consensus-playground under Node";

/// Installs the loader that this thread uses to parse scenarios with programs.
pub fn set_loader(loader: Loader) {
    LOADER.set(Some(loader));
}

/// Loads a program with this thread's loader. This is the default for parsing functions that take no loader.
pub(super) fn installed(source: &Source) -> Result<&'static AnyProtocol, String> {
    let load = LOADER.get().ok_or(NO_INTERPRETER)?;
    load(source)
}

/// How the parser obtains the protocol of a scenario.
#[derive(Clone, Copy)]
pub(super) enum Lookup<'a> {
    /// Look the name up among the built-in protocols, or call this loader if the scenario has a program.
    Named(&'a dyn Fn(&Source) -> Result<&'static AnyProtocol, String>),
    /// Use this protocol, whichever one the scenario names.
    Given(&'static AnyProtocol),
}

/// Returns whether the protocol of a scenario is a program.
pub(super) fn has_program(scenario: &Object<'_>) -> bool {
    scenario.get("protocol").is_some_and(|name| is_word(name, JAVASCRIPT))
}

/// Reads the source of a program.
pub(super) fn source(scenario: &Object<'_>) -> Result<Source, FieldError> {
    scenario.optional("interface", "1, the version of the interface", |json| unsigned(json, INTERFACE, INTERFACE))?;
    let code = scenario.required("code", "the program as a string", Value::as_str)?;
    Ok(Source::new(code.to_owned(), scenario.get("contract").cloned()))
}
