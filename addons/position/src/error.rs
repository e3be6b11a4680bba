//! The errors of turning a solver's history into a simulated run that reaches a position (the user's cluster state).

use crate::capture::CaptureError;
use crate::position::Term;
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::scenario::ScenarioError;

/// The reason why a history cannot be played in the simulation.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ScriptError {
    /// The generated scenario is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The protocol rejects the generated settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The simulated state cannot be expressed as a position.
    #[error(transparent)]
    Capture(#[from] CaptureError),
    /// A step fires a timer that the protocol does not declare.
    #[error("The protocol has no timer {timer}.")]
    UnknownTimer { timer: String },
    /// The simulation rejected a step. `reason` is the text of its `EndReason::Rejected`.
    #[error("{reason}")]
    StepRejected { reason: String },
    /// The simulation stopped for a reason other than a rejected step.
    #[error("The run has ended before its script.")]
    EndedEarly,
    /// The planned Raft leader does not win its election.
    #[error("The run cannot elect the leader of term {term}.")]
    ElectionFailed { term: Term },
    /// A Raft follower still lacks entries after the leader has resent them.
    #[error("A follower does not accept its leader's entries.")]
    ReplicationFailed { leader: NodeId, follower: NodeId },
    /// The Raft logs at the end of a term differ from those in the history.
    #[error("The run does not reach the planned logs in term {term}.")]
    LogMismatch { term: Term },
    /// The final Raft terms or leader differ from those in the position.
    #[error("The run does not reach the given terms and leader.")]
    TermOrLeaderMismatch,
    /// The final Paxos acceptor states differ from those in the position.
    #[error("The run has missed the position.")]
    AcceptorMismatch,
    /// A Paxos script captured the state of another protocol.
    #[error("The run is not one of Paxos.")]
    NotPaxos,
    /// A Paxos acceptor holds a ballot that the script did not plan.
    #[error("The run has a ballot that is not assigned.")]
    UnassignedBallot { ballot: u32 },
}
