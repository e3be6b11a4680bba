//! *Local rules*: invariants that are checked after each handler call. They fail at the faulty step, often long before
//! a safety property is violated. An exercise enables them by name in `contract.rules`.

use consensus_simulation::properties::local_rules::Rule;

/// Any rule that an exercise can enable.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AnyRule {
    /// A rule that the engine implements. It is checked in simulated runs and in the model checker's random walks.
    Engine(Rule),
    /// A rule that this crate implements. It is checked in simulated runs only.
    Run(RunRule),
}

impl AnyRule {
    /// Returns every rule, the engine's first.
    pub(crate) fn all() -> impl Iterator<Item = AnyRule> {
        let general = [Rule::CommitsAreDurable, Rule::CommittedEntriesStay, Rule::DecisionsAreChosen];
        general.into_iter().chain(Rule::RAFT_COMMITS).map(AnyRule::Engine).chain(RunRule::ALL.map(AnyRule::Run))
    }

    /// Returns the name used in exercise files and verdicts.
    pub(crate) fn name(self) -> &'static str {
        match self {
            AnyRule::Engine(rule) => rule.name(),
            AnyRule::Run(rule) => rule.name(),
        }
    }
}

/// A rule that depends on the history of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RunRule {
    /// A node becomes leader of an epoch only after hearing from a majority of nodes that had reached that epoch.
    LeadersHaveAMajority,
    /// Once node 0 has delivered a command, every other node has it in its log, and would have it after a restart.
    BackupsKeepDeliveries,
    /// A node answers a read only if, since the read began, it has heard directly or indirectly from a member of every
    /// majority. Otherwise a majority could have completed a write in the meantime.
    ReadsAreConfirmed,
    /// Once a majority has accepted a value in a ballot, higher ballots have no other value (Lamport 2001, P2a).
    ChosenValuesStay,
}

impl RunRule {
    pub(crate) const ALL: [RunRule; 4] = [
        RunRule::LeadersHaveAMajority,
        RunRule::BackupsKeepDeliveries,
        RunRule::ReadsAreConfirmed,
        RunRule::ChosenValuesStay,
    ];

    /// Returns the name used in exercise files and verdicts.
    pub(crate) fn name(self) -> &'static str {
        match self {
            RunRule::LeadersHaveAMajority => "Leaders have a majority",
            RunRule::BackupsKeepDeliveries => "Backups keep what the primary delivers",
            RunRule::ReadsAreConfirmed => "Reads are confirmed",
            RunRule::ChosenValuesStay => "Chosen values stay",
        }
    }
}
