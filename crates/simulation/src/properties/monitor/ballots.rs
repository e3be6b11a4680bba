//! Ballots: One value per ballot, Promises never decrease, P2c; and Ben-Or's At most one proposed value per round.

use super::findings::Findings;
use crate::properties::name::{Name, NameSet};
use crate::properties::rules::{one_value_per_ballot, p2c, promises_never_decrease};
use crate::properties::run_history::ballots::{Ballots, Proposal};
use crate::properties::run_history::snapshot::HistorySnapshot;
use crate::properties::sentence::{Part, Sentence, say};
use consensus_protocols::protocol::{Fact, NodeId, Problem, ProtocolInfo};

/// The properties that this monitor judges.
const BALLOTS: NameSet =
    NameSet::of(&[Name::P2c, Name::OneValuePerBallot, Name::PromisesNeverDecrease, Name::OneProposalPerRound]);

/// The monitor of a protocol with ballots.
#[derive(Clone, Debug)]
pub struct BallotMonitor {
    history: Ballots,
    /// The protocol's word for ballot.
    ballot_word: &'static str,
    /// The protocol's word for position, where there are several.
    position_word: Option<&'static str>,
}

impl BallotMonitor {
    /// Creates the monitor of `nodes` nodes; `None` if the protocol promises none of these properties.
    pub fn new(info: &ProtocolInfo, nodes: usize) -> Option<Self> {
        NameSet::promised(info).any(BALLOTS).then(|| BallotMonitor {
            history: Ballots::new(nodes),
            ballot_word: info.epoch_word(),
            position_word: (info.problem != Problem::Consensus).then_some(info.position_word),
        })
    }

    /// Adds proposals, acceptances and promises to `snapshot`.
    pub fn add_to(&self, snapshot: &mut HistorySnapshot) {
        let proposed = self.history.proposed.iter();
        snapshot.proposed = proposed.map(|(&(at, ballot), &(command, node))| (at, ballot, node, command)).collect();
        let accepted = self.history.accepted.iter();
        snapshot.accepted = accepted.map(|(&(at, node, ballot), &command)| (at, ballot, node, command)).collect();
        snapshot.promised.clone_from(&self.history.promised);
    }

    /// `node` states a fact.
    pub fn fact(&mut self, findings: &mut Findings, node: NodeId, fact: Fact) {
        match fact {
            Fact::Epoch { epoch } => self.promises(findings, node, epoch),
            Fact::Proposes { position, ballot, command } => {
                self.one_value_per_ballot(findings, node, Proposal { position, ballot, command }, " proposed ");
                self.history.propose(node, position, ballot, command);
                if findings.is_open(Name::P2c) {
                    self.p2c_by_proposal(findings, node, Proposal { position, ballot, command });
                }
            }
            Fact::Accepts { position, ballot, command } => {
                self.one_value_per_ballot(findings, node, Proposal { position, ballot, command }, " accepted ");
                if self.history.accept(node, position, ballot, command) && findings.is_open(Name::P2c) {
                    self.p2c_by_acceptance(findings, node, Proposal { position, ballot, command });
                }
            }
            _ => {}
        }
    }

    /// `node` starts again.
    pub fn restarted(&mut self, node: NodeId, disk_lost: bool) {
        if disk_lost {
            self.history.lose_disk(node);
        }
    }

    fn ballot(&self, ballot: u64) -> Part {
        Part::Epoch(self.ballot_word, ballot)
    }

    /// Returns the sentence with its position, where there are several.
    fn at(&self, position: u64, why: Sentence) -> Sentence {
        match self.position_word {
            Some(word) => why.then(&say!(", in {}", Part::Number(word, position))),
            None => why,
        }
    }

    /// `node` has proposed or accepted a command.
    fn one_value_per_ballot(&mut self, findings: &mut Findings, node: NodeId, proposal: Proposal, did: &'static str) {
        let Proposal { position, ballot, command } = proposal;
        let (first, other) = self.history.carry(node, position, ballot, command);
        if one_value_per_ballot::violation([first], command).is_some() {
            let ballot = self.ballot(ballot);
            let why = say!("{}{}{} in {}, although {} had used it for {}", node, did, command, ballot, other, first);
            for name in [Name::OneValuePerBallot, Name::OneProposalPerRound] {
                findings.report(name, self.at(position, why.clone()));
            }
        }
    }

    fn promises(&mut self, findings: &mut Findings, node: NodeId, ballot: u64) {
        let promised = self.history.promised[node.index()];
        if promises_never_decrease::is_violated(promised, ballot) {
            let (ballot, promised) = (self.ballot(ballot), self.ballot(promised));
            let why = say!("{} went back to {} after it had promised {}", node, ballot, promised);
            findings.report(Name::PromisesNeverDecrease, why);
        }
        self.history.promise(node, ballot);
    }

    fn p2c_by_proposal(&self, findings: &mut Findings, node: NodeId, proposal: Proposal) {
        let Proposal { position, ballot, command } = proposal;
        let violation = p2c::violation_by_proposal(&self.history, position, ballot, command);
        if let Some((acceptor, number, other)) = violation {
            let (ballot, number) = (self.ballot(ballot), self.ballot(number));
            let why = say!("{} proposed {} in {}", node, command, ballot)
                .then(&say!(", but {} had accepted {} in {}", acceptor, other, number))
                .then(&say!(", and no majority's promises could justify {}", command));
            findings.report(Name::P2c, self.at(position, why));
        }
    }

    fn p2c_by_acceptance(&self, findings: &mut Findings, node: NodeId, proposal: Proposal) {
        let Proposal { position, ballot, command: accepted } = proposal;
        if let Some((number, command)) = p2c::violation_by_acceptance(&self.history, position, ballot)
            && let Some((_, proposer)) = self.history.proposed.get(&(position, number))
        {
            let (ballot, number) = (self.ballot(ballot), self.ballot(number));
            let why = say!("{} accepted {} in {}", node, accepted, ballot)
                .then(&say!(" after {} had proposed {} in {}", *proposer, command, number))
                .then(&say!(", so no majority's promises justify that proposal"));
            findings.report(Name::P2c, self.at(position, why));
        }
    }
}
