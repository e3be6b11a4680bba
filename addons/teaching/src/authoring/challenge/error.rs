//! The errors of building a challenge from a lecturer's run, and of validating it.

use super::words;
use consensus_engine::learning::{DocumentError, SolutionError};
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::{Action, RecordingError, ScenarioError, Verb};
use consensus_views::interventions;
use thiserror::Error;

/// Why a run or a draft does not make a valid challenge.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ChallengeError {
    /// The draft breaks the rules of the challenge format.
    #[error(transparent)]
    Document(#[from] DocumentError),
    /// The scenario is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The run that is stored with the draft cannot be decoded.
    #[error(transparent)]
    Link(#[from] RecordingError),
    /// The solution is missing or cannot be played.
    #[error(transparent)]
    Solution(#[from] SolutionError),
    /// The run has more events than a challenge may replay.
    #[error("{}", words::too_many_events(*.max_events))]
    LongRun { max_events: u32 },
    /// No move after the takeover has an effect.
    #[error("{}", words::NO_MOVE)]
    NoMoves,
    /// The solution has a move that students cannot make.
    #[error("{}", words::no_student_can(&interventions::verb(.verb)))]
    UnavailableMove { verb: Verb },
    /// A script cannot express one of the lecturer's moves.
    #[error("{}", words::no_step(&interventions::action(.action)))]
    UnscriptableMove { action: Action },
    /// The moves cause nothing that could serve as a goal.
    #[error("{}", words::NOTHING_ACHIEVED)]
    NoGoalReached,
    /// The list of allowed moves is empty.
    #[error("{}", words::NOTHING_ALLOWED)]
    NoMovesAllowed,
    /// The run reaches the goal even if the student does nothing.
    #[error("{}", words::NOTHING_WINS)]
    WonWithoutMoves,
    /// The lecturer's solution fails. `reason` is the first reason in its grade.
    #[error("{}", words::unsolved(.reason))]
    Unsolved { reason: String },
    /// The text field with this label is empty.
    #[error("{}", words::empty(.label))]
    EmptyText { label: &'static str },
    /// The fields with these labels were written for another goal or other moves.
    #[error("{}", words::unchecked(.title, .labels))]
    UncheckedTexts { title: String, labels: Vec<&'static str> },
    /// The text field with this label is too long.
    #[error("{}", words::too_long(.label, *.chars, *.max_chars))]
    TextTooLong { label: &'static str, chars: usize, max_chars: usize },
}
