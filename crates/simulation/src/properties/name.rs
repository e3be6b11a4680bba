//! Lists the properties that can be checked, with their definitions and their sources in the literature.
//!
//! A run *watches* (checks) the properties of the problem that its protocol solves, and any others that the protocol
//! *promises* (guarantees).
//!
//! | problem | watched |
//! |---|---|
//! | consensus on one value | Validity, Integrity, Agreement, Termination |
//! | broadcast | Validity, No duplication, No creation, Agreement, FIFO order, Causal order, Total order |
//! | replication | Validity, No duplication, No creation, Agreement, Total order, State Machine Safety, Linearizability |
//!
//! The protocol-specific properties are:
//!
//! - Raft: Election Safety, Leader Append-Only, Log Matching, Leader Completeness
//! - Zab: Leadership, Prefix consistency, Local primary order, Global primary order, Primary integrity
//! - Viewstamped Replication: Acknowledged write not lost, Committed logs agree, One primary per view
//! - Paxos: P2c, One value per ballot, Promises never decrease
//! - Ben-Or: At most one proposed value per round
//!
//! "Cachin, Guerraoui and Rodrigues" is *Introduction to Reliable and Secure Distributed Programming*, 2nd edition. It
//! numbers the properties of each abstraction: property 4 of uniform consensus is its UC4.

use consensus_protocols::protocol::{Problem, ProtocolInfo};

/// Defines the enum, the list of all properties and their texts from one table.
macro_rules! names {
    ($($name:ident = $text:literal,)+) => {
        /// The properties that can be watched, in display order.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[repr(u8)]
        pub enum Name {
            $($name,)+
        }

        impl Name {
            /// All properties.
            pub const ALL: &[Name] = &[$(Name::$name,)+];

            /// Returns the name as it appears in `ProtocolInfo::promises`, in reports and on the web page.
            pub fn text(self) -> &'static str {
                match self {
                    $(Name::$name => $text,)+
                }
            }
        }
    };
}

names! {
    Validity = "Validity",
    Integrity = "Integrity",
    NoDuplication = "No duplication",
    NoCreation = "No creation",
    Agreement = "Agreement",
    Termination = "Termination",
    FifoOrder = "FIFO order",
    CausalOrder = "Causal order",
    TotalOrder = "Total order",
    StateMachineSafety = "State Machine Safety",
    Linearizability = "Linearizability",
    ElectionSafety = "Election Safety",
    LeaderAppendOnly = "Leader Append-Only",
    LogMatching = "Log Matching",
    LeaderCompleteness = "Leader Completeness",
    Leadership = "Leadership",
    PrefixConsistency = "Prefix consistency",
    LocalPrimaryOrder = "Local primary order",
    GlobalPrimaryOrder = "Global primary order",
    PrimaryIntegrity = "Primary integrity",
    P2c = "P2c",
    OneValuePerBallot = "One value per ballot",
    PromisesNeverDecrease = "Promises never decrease",
    OneProposalPerRound = "At most one proposed value per round",
    AcknowledgedWriteNotLost = "Acknowledged write not lost",
    CommittedLogsAgree = "Committed logs agree",
    OnePrimaryPerView = "One primary per view",
}

use Name::*;

impl Name {
    /// Returns the property that is called `text`.
    pub fn of(text: &str) -> Option<Name> {
        Name::ALL.iter().copied().find(|name| name.text() == text)
    }

    /// Returns whether it is a liveness property. In consensus on one value, Validity and Agreement are safety
    /// properties: they say what may be decided. Elsewhere they say what must be delivered.
    pub fn liveness(self, problem: Problem) -> bool {
        match self {
            Termination => true,
            Validity | Agreement => problem != Problem::Consensus,
            _ => false,
        }
    }

    /// Returns the property's definition, followed by a citation.
    pub fn source(self, problem: Problem) -> &'static str {
        match (self, problem) {
            (Validity, Problem::Consensus) => {
                "A decided value was proposed by some node. \
                 Cachin, Guerraoui and Rodrigues, uniform consensus, property 2"
            }
            (Validity, Problem::Broadcast) => {
                "Every correct node eventually delivers what a correct node broadcasts. \
                 Cachin, Guerraoui and Rodrigues, best-effort broadcast, property 1"
            }
            (Validity, Problem::Replication) => {
                "A request that its client keeps retrying is eventually delivered. \
                 Cachin, Guerraoui and Rodrigues, total order broadcast, property 1"
            }
            (Integrity, _) => {
                "No node decides twice. \
                 Cachin, Guerraoui and Rodrigues, uniform consensus, property 3"
            }
            (NoDuplication, Problem::Replication) => {
                "No command reaches a state machine twice, however often it is retried. \
                 Cachin, Guerraoui and Rodrigues, total order broadcast, property 2"
            }
            (NoDuplication, _) => {
                "No message is delivered twice by one node. \
                 Cachin, Guerraoui and Rodrigues, best-effort broadcast, property 2"
            }
            (NoCreation, Problem::Replication) => {
                "Only commands that a client has requested are delivered. \
                 Cachin, Guerraoui and Rodrigues, total order broadcast, property 3; Zab, §III, Integrity"
            }
            (NoCreation, _) => {
                "Only messages that were broadcast are delivered. \
                 Cachin, Guerraoui and Rodrigues, best-effort broadcast, property 3"
            }
            (Agreement, Problem::Consensus) => {
                "No two nodes decide differently, crashed ones included. \
                 Cachin, Guerraoui and Rodrigues, uniform consensus, property 4"
            }
            (Agreement, _) => {
                "Every correct node eventually delivers what one correct node delivers. \
                 Cachin, Guerraoui and Rodrigues, reliable broadcast, property 4"
            }
            (Termination, _) => {
                "Every correct node eventually decides. \
                 Cachin, Guerraoui and Rodrigues, uniform consensus, property 1"
            }
            (FifoOrder, _) => {
                "Messages of one node are delivered in the order of their broadcast. \
                 Cachin, Guerraoui and Rodrigues, FIFO broadcast, property 5"
            }
            (CausalOrder, _) => {
                "No message is delivered before one that may have caused it. \
                 Cachin, Guerraoui and Rodrigues, causal broadcast, property 5; \
                 Birman, Schiper and Stephenson 1991"
            }
            (TotalOrder, Problem::Replication) => {
                "Of the delivered sequences of any two nodes, one is a prefix of the other. \
                 Cachin, Guerraoui and Rodrigues, total order broadcast, property 5; in this form: \
                 Hadzilacos and Toueg 1994; Zab, §III, Total order and Agreement"
            }
            (TotalOrder, _) => {
                "Two nodes that deliver the same two messages deliver them in the same order. \
                 Cachin, Guerraoui and Rodrigues, total order broadcast, property 5"
            }
            (StateMachineSafety, _) => {
                "No two nodes apply different commands at the same position, and no node skips a position. \
                 Raft, Figure 3 and §5.4.3"
            }
            (Linearizability, _) => {
                "Every operation seems to take effect at one instant between its start and its end. \
                 Herlihy and Wing 1990"
            }
            (ElectionSafety, _) => "A term has at most one leader. Raft, Figure 3 and §5.2",
            (LeaderAppendOnly, _) => {
                "A leader never overwrites or deletes entries in its own log. Raft, Figure 3 and §5.3"
            }
            (LogMatching, _) => {
                "Two logs that have an entry with the same index and term are identical up to that entry. Raft, Figure 3 and §5.3"
            }
            (LeaderCompleteness, _) => {
                "An entry committed in a term is in the log of every later term's leader. Raft, Figure 3 and §5.4"
            }
            (P2c, _) => {
                "For each proposal, some majority has accepted nothing in a lower ballot, or the proposal has the value of \
                 the highest lower ballot that this majority has accepted. Paxos Made Simple, §2.2, condition P2c"
            }
            (OneValuePerBallot, _) => "No two values are proposed in one ballot. Paxos Made Simple, §2.2 and §2.5",
            (OneProposalPerRound, _) => "No two values are proposed in one round. Ben-Or 1983; Aguilera and Toueg 2012",
            (PromisesNeverDecrease, _) => {
                "An acceptor never returns to a ballot below one that it has promised. Paxos Made Simple, §2.2 and §2.5"
            }
            (AcknowledgedWriteNotLost, _) => {
                "Every committed operation survives into all subsequent views in the same position. \
                 Viewstamped Replication Revisited, §8.1"
            }
            (CommittedLogsAgree, _) => {
                "No two replicas know different operations to be committed at the same position. \
                 Viewstamped Replication Revisited, §4.2"
            }
            (OnePrimaryPerView, _) => {
                "A view has at most one primary. \
                 Viewstamped Replication Revisited, §4 and §4.2"
            }
            (Leadership, _) => "An epoch has at most one established leader. Zab, §IV, and its TLA+ specification",
            (PrefixConsistency, _) => {
                "Of the committed histories of two nodes, one is a prefix of the other. The TLA+ specification of Zab"
            }
            (LocalPrimaryOrder, _) => {
                "A node that delivers a transaction has delivered all that its primary broadcast before it, in that \
                 order. Zab, §III"
            }
            (GlobalPrimaryOrder, _) => {
                "Transactions of earlier primaries are delivered before those of later ones. Zab, §III"
            }
            (PrimaryIntegrity, _) => {
                "Before a primary broadcasts, it has delivered every transaction of earlier primaries that any node \
                 ever delivers. Zab, §III"
            }
        }
    }

    /// Returns the definition and citation for a protocol with these promises. State Machine Safety cites Raft's Figure
    /// 3 only if the protocol also promises Raft's Election Safety.
    pub(crate) fn source_for_promises(self, promised: NameSet, problem: Problem) -> &'static str {
        match self {
            StateMachineSafety if !promised.has(ElectionSafety) => {
                "No two nodes apply different commands at the same position, and no node skips a position. \
                 Required of every replicated log"
            }
            _ => self.source(problem),
        }
    }

    const fn bit(self) -> u64 {
        1 << self as u8
    }
}

/// A set of properties.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NameSet(u64);

impl NameSet {
    /// Creates the set of `names`.
    pub const fn of(names: &[Name]) -> NameSet {
        let mut bits = 0;
        let mut index = 0;
        while index < names.len() {
            bits |= names[index].bit();
            index += 1;
        }
        NameSet(bits)
    }

    /// Returns the properties that a protocol promises. Unknown names are ignored.
    pub fn promised(info: &ProtocolInfo) -> NameSet {
        NameSet(info.promises.iter().filter_map(|text| Name::of(text)).fold(0, |bits, name| bits | name.bit()))
    }

    /// Returns the properties that are watched in a run of a protocol, promised or not.
    pub fn watched(info: &ProtocolInfo) -> NameSet {
        NameSet(NameSet::of_problem(info.problem).0 | NameSet::promised(info).0)
    }

    /// Returns the properties that are watched in a run with Byzantine nodes: those of the problem, and the promises
    /// that can be checked from the deliveries and elections of honest nodes alone.
    pub fn watched_with_byzantine_nodes(info: &ProtocolInfo) -> NameSet {
        let of_honest_nodes = NameSet::of(&[CommittedLogsAgree, ElectionSafety, Leadership, OnePrimaryPerView]);
        NameSet(NameSet::of_problem(info.problem).0 | (NameSet::promised(info).0 & of_honest_nodes.0))
    }

    /// Returns the properties that are watched in every protocol for a problem.
    fn of_problem(problem: Problem) -> NameSet {
        match problem {
            Problem::Consensus => NameSet::of(&[Validity, Integrity, Agreement, Termination]),
            Problem::Broadcast => {
                NameSet::of(&[Validity, NoDuplication, NoCreation, Agreement, FifoOrder, CausalOrder, TotalOrder])
            }
            Problem::Replication => NameSet::of(&[
                Validity,
                NoDuplication,
                NoCreation,
                Agreement,
                TotalOrder,
                StateMachineSafety,
                Linearizability,
            ]),
        }
    }

    /// Returns whether `name` is in the set.
    pub fn has(self, name: Name) -> bool {
        self.0 & name.bit() != 0
    }

    /// Returns whether any of `others` is in the set.
    pub fn any(self, others: NameSet) -> bool {
        self.0 & others.0 != 0
    }

    /// Returns the properties that are in the set and not in `others`.
    pub fn without(self, others: NameSet) -> NameSet {
        NameSet(self.0 & !others.0)
    }

    /// Iterates over the properties in display order.
    pub fn iter(self) -> impl Iterator<Item = Name> {
        Name::ALL.iter().copied().filter(move |name| self.has(*name))
    }
}
