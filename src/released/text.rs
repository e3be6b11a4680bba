//! Re-exports the user-visible text of `consensus_presentation` under the paths of earlier releases.

pub use consensus_player::check::lookahead;
pub use consensus_presentation::scenarios::words as scenarios;
pub use consensus_stage::words::{node, status};
pub use consensus_views::english::{count, nodes, number, short_seconds, thousands, upper};
pub use consensus_views::interventions::*;
pub use consensus_views::labels::panic_panel as crash;
pub use consensus_views::labels::*;

use consensus_engine::protocol::Problem;
use consensus_player::player::goal::Goal;
use consensus_player::timeline;

/// Converts the older API's flag, which is true for single-value consensus and false for log replication.
fn problem(one_value: bool) -> Problem {
    if one_value { Problem::Consensus } else { Problem::Replication }
}

/// Returns the message that says whether a "run until" command has reached its goal.
pub fn run_until(goal: Goal, one_value: bool, reached: bool) -> String {
    timeline::words::run_until(goal, problem(one_value), reached)
}

pub mod clock {
    pub use consensus_player::timeline::words::*;

    /// Describes the goal of a "run until" command as a clause. `one_value` selects consensus rather than replication.
    pub fn goal(goal: super::Goal, one_value: bool) -> String {
        super::timeline::words::goal(goal, super::problem(one_value))
    }
}

pub mod headline;

moved_modules! {
    check => consensus_player::check::words,
    clients => consensus_player::clients::words,
    compare => consensus_player::compare::words,
    details => consensus_narration::details::words,
    history => consensus_figures::spacetime::words,
    learning => consensus_presentation::learning::words,
    messages => crate::released::message_words,
    pictures => crate::released::picture_words,
    rules => crate::released::rules,
    run => consensus_views::setup::words,
    settings => consensus_views::setup::setting_words,
    stage => consensus_stage::words,
    variables => crate::released::variable_words,
}
