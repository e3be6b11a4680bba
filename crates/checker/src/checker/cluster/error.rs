//! The errors of building a cluster's model, and of replaying a counterexample in the simulator.

use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::properties::Name;
use thiserror::Error;

/// Why a scenario or a run cannot be model checked.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ModelError {
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The nodes of the run do not belong to the protocol of its scenario.
    #[error("the run is of another protocol")]
    ProtocolMismatch,
    /// The run has nodes that become Byzantine at a later time.
    #[error("a search has no clock, so it can start only after the Byzantine faults have begun")]
    ByzantineFaultsPending,
    /// A `propose` step addresses a role, such as the leader, instead of a node.
    #[error("a search needs the node of each propose step by its number")]
    ProposalToRole,
    /// A requested property assumes that no node is Byzantine.
    #[error("{} cannot be checked with Byzantine nodes, because it applies to all nodes", .property.text())]
    NeedsHonestNodes { property: Name },
    /// The protocol with this title guarantees none of the requested properties that a search supports.
    #[error("{protocol} guarantees nothing that the search can check")]
    NothingToCheck { protocol: &'static str },
}

/// Why the simulator cannot reproduce a counterexample.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ReplayError {
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The model without the `learners` reduction cannot be built.
    #[error(transparent)]
    Model(#[from] ModelError),
    /// No seed reproduces the random choices of the trace.
    #[error("no seed gives the answers that the steps rest on")]
    NoSeed,
    /// The script has no `propose` step for the command with this index.
    #[error("a command that no step proposes")]
    UnknownCommand { command: u8 },
    /// The trace delivers a message that is not in flight.
    #[error("the run has no such message from {from} to {to}")]
    MissingMessage { from: NodeId, to: NodeId },
    /// The synchronous run ends before this zero-based round.
    #[error("the run has fewer rounds")]
    MissingRound { round: usize },
    /// The simulator does not execute a step of the trace.
    #[error("the run does not take the step")]
    StepNotTaken,
    /// The run ended with `EndReason::Rejected`, which gives this reason as text.
    #[error("{reason}")]
    RejectedBySimulator { reason: String },
    /// A step of the trace is not enabled without the `learners` reduction.
    #[error("with learners the steps cannot be taken")]
    StepNotEnabled,
    /// Two values are chosen, but no continuation was found in which both are learned.
    #[error("two values are chosen, and no learner learns both")]
    NotLearned,
    /// The run takes all steps without violating the property.
    #[error("the run of these steps does not violate {property}")]
    NotViolated { property: &'static str },
}
