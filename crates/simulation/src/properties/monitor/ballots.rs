//! Checks the ballot invariants during a run, and describes their violations.
//!
//! These are Paxos's *One value per ballot*, *Promises never decrease* and *P2c*, and Ben-Or's *At most one proposed
//! value per round*. A *position* is a slot of the log.
//!
//! P2c (*Paxos Made Simple*, §2.2) requires a majority for each proposal that has either accepted nothing in a lower
//! ballot, or whose highest such acceptance has the proposed value. A late acceptance in a lower ballot can break this
//! after the proposal was made, so both proposals and acceptances are checked.

use super::findings::Findings;
use crate::properties::name::{Name, NameSet};
use crate::properties::rules::{one_value_per_ballot, p2c, promises_never_decrease};
use crate::properties::run_history::ballots::{Ballots, Proposal};
use crate::properties::run_history::snapshot::HistorySnapshot;
use crate::properties::sentence::{Part, Sentence, say};
use consensus_protocols::protocol::{Fact, NodeId, Problem, ProtocolInfo};

/// The properties that this monitor checks.
const BALLOT_PROPERTIES: NameSet =
    NameSet::of(&[Name::P2c, Name::OneValuePerBallot, Name::PromisesNeverDecrease, Name::OneProposalPerRound]);

/// The monitor of a protocol with ballots.
#[derive(Clone, Debug)]
pub(crate) struct BallotMonitor {
    history: Ballots,
    /// The protocol's word for ballot.
    ballot_word: &'static str,
    /// The protocol's word for a log slot, or `None` if it decides only one value.
    position_word: Option<&'static str>,
}

impl BallotMonitor {
    /// Creates the monitor of `nodes` nodes; `None` if the protocol promises none of these properties.
    pub(super) fn new(info: &ProtocolInfo, nodes: usize) -> Option<Self> {
        if !NameSet::promised(info).any(BALLOT_PROPERTIES) {
            return None;
        }
        Some(BallotMonitor {
            history: Ballots::new(nodes),
            ballot_word: info.epoch_word(),
            position_word: (info.problem != Problem::Consensus).then_some(info.position_word),
        })
    }

    /// Adds proposals, acceptances and promises to `snapshot`.
    pub(crate) fn add_to(&self, snapshot: &mut HistorySnapshot) {
        let proposed = self.history.proposed.iter();
        snapshot.proposed =
            proposed.map(|(&(position, ballot), &(command, node))| (position, ballot, node, command)).collect();
        let accepted = self.history.accepted.iter();
        snapshot.accepted =
            accepted.map(|(&(position, node, ballot), &command)| (position, ballot, node, command)).collect();
        snapshot.promised.clone_from(&self.history.promised);
    }

    /// Records and checks a promise, proposal or acceptance that `node` reports.
    pub(crate) fn on_fact(&mut self, findings: &mut Findings, node: NodeId, fact: Fact) {
        match fact {
            Fact::Epoch { epoch } => self.on_promise(findings, node, epoch),
            Fact::Proposes { position, ballot, command } => {
                self.check_one_value_per_ballot(findings, node, Proposal { position, ballot, command }, " proposed ");
                self.history.propose(node, position, ballot, command);
                if findings.is_checking(Name::P2c) {
                    self.check_p2c_on_proposal(findings, node, Proposal { position, ballot, command });
                }
            }
            Fact::Accepts { position, ballot, command } => {
                self.check_one_value_per_ballot(findings, node, Proposal { position, ballot, command }, " accepted ");
                if self.history.accept(node, position, ballot, command) && findings.is_checking(Name::P2c) {
                    self.check_p2c_on_acceptance(findings, node, Proposal { position, ballot, command });
                }
            }
            _ => {}
        }
    }

    /// Handles a restart. A node that has lost its disk is released from its promises.
    pub(crate) fn on_restart(&mut self, node: NodeId, disk_lost: bool) {
        if disk_lost {
            self.history.lose_disk(node);
        }
    }

    fn ballot(&self, ballot: u64) -> Part {
        Part::Epoch(self.ballot_word, ballot)
    }

    /// Appends the log slot to a message, unless the protocol decides only one value.
    fn with_position(&self, position: u64, why: Sentence) -> Sentence {
        match self.position_word {
            Some(word) => why.then(&say!(", in {}", Part::Number(word, position))),
            None => why,
        }
    }

    /// Checks that the ballot has not been used for another value. `verb` says what `node` did with the proposal.
    fn check_one_value_per_ballot(
        &mut self,
        findings: &mut Findings,
        node: NodeId,
        proposal: Proposal,
        verb: &'static str,
    ) {
        let Proposal { position, ballot, command } = proposal;
        let (first, other) = self.history.record_use(node, position, ballot, command);
        if one_value_per_ballot::violation([first], command).is_some() {
            let ballot = self.ballot(ballot);
            let why = say!("{}{}{} in {}, although {} had used it for {}", node, verb, command, ballot, other, first);
            for name in [Name::OneValuePerBallot, Name::OneProposalPerRound] {
                findings.report(name, self.with_position(position, why.clone()));
            }
        }
    }

    fn on_promise(&mut self, findings: &mut Findings, node: NodeId, ballot: u64) {
        let promised = self.history.promised[node.index()];
        if promises_never_decrease::is_violated(promised, ballot) {
            let (ballot, promised) = (self.ballot(ballot), self.ballot(promised));
            let why = say!("{} went back to {} after it had promised {}", node, ballot, promised);
            findings.report(Name::PromisesNeverDecrease, why);
        }
        self.history.promise(node, ballot);
    }

    fn check_p2c_on_proposal(&self, findings: &mut Findings, node: NodeId, proposal: Proposal) {
        let Proposal { position, ballot, command } = proposal;
        let violation = p2c::violation_by_proposal(&self.history, position, ballot, command);
        if let Some((acceptor, lower_ballot, other)) = violation {
            let (ballot, lower_ballot) = (self.ballot(ballot), self.ballot(lower_ballot));
            let why = say!("{} proposed {} in {}", node, command, ballot)
                .then(&say!(", but {} had accepted {} in {}", acceptor, other, lower_ballot))
                .then(&say!(", and no majority's promises could justify {}", command));
            findings.report(Name::P2c, self.with_position(position, why));
        }
    }

    fn check_p2c_on_acceptance(&self, findings: &mut Findings, node: NodeId, proposal: Proposal) {
        let Proposal { position, ballot, command: accepted } = proposal;
        if let Some((higher_ballot, command)) = p2c::violation_by_acceptance(&self.history, position, ballot)
            && let Some((_, proposer)) = self.history.proposed.get(&(position, higher_ballot))
        {
            let (ballot, higher_ballot) = (self.ballot(ballot), self.ballot(higher_ballot));
            let why = say!("{} accepted {} in {}", node, accepted, ballot)
                .then(&say!(" after {} had proposed {} in {}", *proposer, command, higher_ballot))
                .then(&say!(", so no majority's promises justify that proposal"));
            findings.report(Name::P2c, self.with_position(position, why));
        }
    }
}
