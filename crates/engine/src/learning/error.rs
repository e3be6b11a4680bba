//! The errors of reading teaching material, and of validating it by playing it.

use consensus_checker::checker::answer::AskError;
use consensus_checker::checker::request::RequestError;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::input::FileError;
use consensus_simulation::scenario::json::Path;
use consensus_simulation::scenario::{FieldError, JsonError, RecordingError, ScenarioError};
use thiserror::Error;

/// Why a lesson, a challenge, a collection or another teaching file cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum DocumentError {
    /// The file is too large.
    #[error(transparent)]
    File(#[from] FileError),
    /// The file is not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// A field is missing or unknown, or its value has the wrong type or range.
    #[error(transparent)]
    Field(#[from] FieldError),
    /// A field breaks a rule that is specific to teaching files.
    #[error(transparent)]
    Rule(#[from] FieldError<DocumentProblem>),
    /// A scenario or a script is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// A link to a run is invalid.
    #[error(transparent)]
    Link(#[from] RecordingError),
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The scenario, link or document at `path` is invalid. A path in `cause` is relative to it.
    #[error("{path}: {cause}")]
    Nested { path: String, cause: Box<DocumentError> },
    /// The search bounds of an impossible challenge are invalid.
    #[error("impossible.{0}")]
    SearchBounds(RequestError),
    /// The file is a programming exercise, which only the workbench can read.
    #[error(
        "the file is an exercise in JavaScript; open it in the playground's workbench, or grade it under Node with the \
         command of the npm package consensus-playground"
    )]
    IsExercise,
    /// The file is a scenario.
    #[error("the file is a scenario, not a lesson, a challenge or a collection")]
    IsScenario,
    /// The file has none of the fields that identify a kind of document.
    #[error("the file is not a lesson, a challenge, a collection or saved progress")]
    UnknownKind,
}

impl DocumentError {
    pub(super) fn nested(path: &Path<'_>, cause: impl Into<DocumentError>) -> DocumentError {
        DocumentError::Nested { path: path.to_string(), cause: Box::new(cause.into()) }
    }
}

/// The cause of a [`DocumentError::Rule`].
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum DocumentProblem {
    /// No built-in scenario has this name.
    #[error("no scenario of the playground is called {name:?}")]
    UnknownScenario { name: String },
    /// The students' copy of a challenge has a field that gives the solution away.
    #[error("a handout does not have this field")]
    SolutionInHandout,
    /// A condition's duration is longer than what remains of its time window when the challenge opens.
    #[error("for_ms does not fit between the opening at {opening_ms} ms and to_ms")]
    DurationTooLong { opening_ms: u64 },
    /// A solvable challenge lists reasons why it is impossible.
    #[error("only an impossible challenge asks for a reason")]
    UnexpectedReasons,
    /// A challenge on a broken variant lists no rules to choose from.
    #[error("missing; a challenge with a broken variant has four rules")]
    MissingRules,
    /// A challenge on a correct protocol lists rules to choose from.
    #[error("the protocol is correct, so no rule is missing")]
    UnexpectedRules,
    /// A lesson step has neither a scenario nor a run to continue.
    #[error("missing; the first step and a step after tasks need a scenario of their own")]
    MissingScenario,
    /// A lesson step has an opening time but no scenario.
    #[error("only a step with a scenario opens a run")]
    OpeningWithoutScenario,
    /// A multiple-choice question has a field that belongs in its choices.
    #[error("each choice has a field of its own for this")]
    BelongsInChoice,
    /// A choice is only "yes" or "no".
    #[error("yes and no can be guessed; ask what happens instead")]
    YesOrNoChoice,
}

/// Why the reference solution of a challenge or a lesson step is unavailable or wrong.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SolutionError {
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The challenge is the students' copy.
    #[error("this is a students’ copy, so it has no solution")]
    Handout,
    /// The challenge is won by claiming that it is impossible.
    #[error("this challenge is impossible, so it has no solution")]
    Impossible,
    /// The lesson step does not exist or sets no tasks.
    #[error("this step has no tasks, so it has no solution")]
    NoTasks,
    /// The solution's step at `index` changes nothing, and is not optional.
    #[error("solution[{index}]: the step has no effect")]
    NoEffect { index: usize },
    /// The solution reaches the dead end at `index`.
    #[error("dead_ends[{index}].when: the solution passes through this state")]
    DeadEnd { index: usize },
    /// The solution does not complete the task at `index`.
    #[error("tasks[{index}].done: the solution does not reach this")]
    TaskNotDone { index: usize },
}

/// A lesson step that does not work when it is played.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("steps[{step}].{cause}")]
pub struct LessonError {
    /// The index of the step.
    pub(crate) step: usize,
    /// What is wrong with the step.
    pub(crate) cause: LessonProblem,
}

/// The cause of a [`LessonError`].
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LessonProblem {
    /// The protocol rejects the scenario's settings.
    #[error("scenario: {0}")]
    Settings(SettingsError),
    /// The reference solution of the tasks is wrong.
    #[error(transparent)]
    Solution(#[from] SolutionError),
    /// The run never reaches the point at which answers are judged.
    #[error("until: the run ends before this holds")]
    UntilNotReached,
    /// Every answer is wrong. `kind` is "node" or "command".
    #[error("right: no {kind} is right in this run")]
    NoRightAnswer { kind: &'static str },
    /// Every answer is right. `kind` is "node" or "command".
    #[error("right: every {kind} is right in this run")]
    NoWrongAnswer { kind: &'static str },
    /// Fewer nodes satisfy the condition than the learner must put in order.
    #[error("right: expected {expected} nodes in this run, found {found}")]
    TooFewNodes { expected: usize, found: usize },
    /// No choice is right, or several are.
    #[error("answer: expected one right choice in this run, found {found}")]
    RightChoiceCount { found: usize },
    /// There is no event at which the condition becomes true and stays true.
    #[error("right: expected a moment in this run from which on it holds")]
    NoRightMoment,
}

/// Why the claim that a challenge is impossible cannot be checked.
#[derive(Debug, Error)]
pub enum ClaimError {
    /// The request for the checker is invalid.
    #[error(transparent)]
    Request(#[from] RequestError),
    /// The request cannot be widened, because it is not strict JSON.
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    /// The checker cannot search the scenario.
    #[error(transparent)]
    Search(#[from] AskError),
    /// The list of searches is empty.
    #[error("a claim needs a search")]
    NoSearch,
}
