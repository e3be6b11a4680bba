//! The interface to the JavaScript interpreter, which the host application provides.

use crate::limits::LINE_CHARS;
use crate::names::truncated;
use consensus_protocols::erased::program::ProgramFailure;
use consensus_simulation::scenario::json;
use consensus_simulation::scenario::program::NO_INTERPRETER;
use serde_json::Value;
use std::cell::RefCell;
use std::fmt::Display;

/// Runs JavaScript. It holds one program at a time, and each answer depends on the program and the request alone.
///
/// Both methods return JSON, and report a failure as `{"error": {"sentence", "line"}}`.
pub trait Interpreter {
    /// Replaces the program by `code`, and returns the fields of its `protocol({…})` that are not functions.
    fn load(&mut self, code: &str) -> String;

    /// Runs one handler on one node. Returns the node's new `state`, the data to display (`show`), the handler's
    /// `effects` and `logs`, and the `fuel` used. The request is a JSON object:
    ///
    /// | fields | meaning |
    /// |---|---|
    /// | `handler` | the handler to run |
    /// | `me`, `nodes` | this node's number, and the size of the cluster |
    /// | `state` or `disk` | the node's current state, or its disk contents if it is starting |
    /// | `message` and `from`, or `timer`, or `command` | the event to handle |
    /// | `choices` | the random numbers that the handler may use |
    ///
    /// If the handler needs another random number below `n`, the result is `{"choose": n}`. The workbench then adds a
    /// number to `choices`, and repeats the call.
    fn call(&mut self, request: &str) -> String;
}

struct Installed {
    interpreter: Box<dyn Interpreter>,
    /// The source code that is currently loaded.
    code: Option<String>,
}

thread_local! {
    static INSTALLED: RefCell<Option<Installed>> = const { RefCell::new(None) };
}

/// Sets the interpreter of this thread.
pub(crate) fn set(interpreter: Box<dyn Interpreter>) {
    INSTALLED.set(Some(Installed { interpreter, code: None }));
}

/// Loads `code` if necessary, and returns the answer to `request`. Without a request, returns the
/// program's declarations.
pub(crate) fn ask(code: &str, request: Option<&str>) -> Result<Value, ProgramFailure> {
    INSTALLED.with_borrow_mut(|installed| {
        let installed = installed.as_mut().ok_or_else(|| failure(NO_INTERPRETER))?;
        let mut answer = Value::Null;
        if request.is_none() || installed.code.as_deref() != Some(code) {
            installed.code = None;
            answer = parse(&installed.interpreter.load(code))?;
            if let Some(error) = error_in(&answer) {
                return Err(error);
            }
            installed.code = Some(code.to_owned());
        }
        match request {
            Some(request) => parse(&installed.interpreter.call(request)),
            None => Ok(answer),
        }
    })
}

fn parse(text: &str) -> Result<Value, ProgramFailure> {
    let unreadable =
        "the result cannot be stored as JSON; nest data less deeply, and do not split characters of strings";
    json::parse(text.as_bytes()).map_err(|_| failure(unreadable))
}

/// Returns the failure that an answer reports.
pub(crate) fn error_in(answer: &Value) -> Option<ProgramFailure> {
    let error = answer.get("error")?;
    let sentence = truncated(error["sentence"].as_str().unwrap_or("the interpreter has failed"), LINE_CHARS);
    Some(ProgramFailure { sentence, line: line_in(error) })
}

/// Returns the field `line` of an object.
pub(crate) fn line_in(object: &Value) -> Option<u32> {
    u32::try_from(object.get("line")?.as_u64()?).ok()
}

/// Creates a failure without a source line.
pub(crate) fn failure(cause: impl Display) -> ProgramFailure {
    ProgramFailure { sentence: cause.to_string(), line: None }
}

/// Prefixes the message of a failure with its location: "n1 fails in onTimer, line 7: …".
pub(crate) fn located(location: &str, ProgramFailure { sentence, line }: ProgramFailure) -> ProgramFailure {
    let line_suffix = line.map(|line| format!(", line {line}")).unwrap_or_default();
    ProgramFailure { sentence: format!("{location}{line_suffix}: {sentence}"), line }
}
