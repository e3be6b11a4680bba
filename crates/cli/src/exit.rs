//! The program's exit codes.

/// The outcome of a command. The discriminant is the exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    Success = 0,
    /// The input is wrong, or the output cannot be written.
    Error = 2,
    /// A property that the protocol guarantees is violated, or another check has failed: see [`HELP`].
    Violated = 3,
    /// The run did not meet an expectation in the scenario's script, or ended before `--at` or `--until` was reached.
    Unmet = 4,
    /// A search has reached a bound, and `--require-complete` is given.
    Inconclusive = 5,
}

impl Exit {
    /// Returns [`Exit::Violated`] if `violated`, and [`Exit::Success`] otherwise.
    pub fn verdict(violated: bool) -> Exit {
        if violated { Exit::Violated } else { Exit::Success }
    }
}

/// The list of exit codes at the end of `--help`.
pub const HELP: &str = "\
Exit codes:
  0  success
  2  the input is invalid or the output could not be written; see standard error
  3  a promised property is violated, a history is not linearizable, a log breaks a rule, a position cannot occur, or a challenge is not met
  4  an expectation is not met
  5  with --require-complete: a search has reached a bound, or an audit could not check a rule";
