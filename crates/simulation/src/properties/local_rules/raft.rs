//! Checks single steps of a Raft node against the rules for terms, votes and commits in Figure 2 of the Raft paper.
//!
//! Nodes are plain indices here, because the steps may come from the log of an external implementation.

use consensus_protocols::protocol::majority;

/// A condition that each step of a Raft node must satisfy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftRule {
    TermsNeverGoBack,
    OneVotePerTerm,
    VotesGoToUpToDateLogs,
    LeadersHaveAMajority,
    OneLeaderPerTerm,
    AppendsMatchTheLog,
    AcknowledgedEntriesStay,
    CommitsHaveAMajority,
    CommitsAreOfTheLeadersTerm,
    CommitsAreConfirmed,
}

impl RaftRule {
    /// Returns its name in reports, contracts and verdicts.
    pub fn name(self) -> &'static str {
        match self {
            RaftRule::TermsNeverGoBack => "Terms never go back",
            RaftRule::OneVotePerTerm => "One vote per term",
            RaftRule::VotesGoToUpToDateLogs => "Votes go to up-to-date logs",
            RaftRule::LeadersHaveAMajority => "Leaders have a majority",
            RaftRule::OneLeaderPerTerm => "One leader per term",
            RaftRule::AppendsMatchTheLog => "Appends match the log",
            RaftRule::AcknowledgedEntriesStay => "Acknowledged entries stay",
            RaftRule::CommitsHaveAMajority => "Commits have a majority",
            RaftRule::CommitsAreOfTheLeadersTerm => "Commits are of the leader's term",
            RaftRule::CommitsAreConfirmed => "Commits are confirmed",
        }
    }
}

/// The term and the index of an entry. Of two logs, the one with the greater last entry is more up to date (§5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId {
    pub term: i64,
    pub index: i64,
}

impl std::fmt::Display for EntryId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "index {} of term {}", self.index, self.term)
    }
}

/// A step of a Raft node, with the facts about its past that are needed to check it.
#[derive(Clone, Debug)]
pub enum RaftAct {
    /// The node accepts (if `obeys`) or sends a message of `term`, after it has been in the term `earlier`.
    ActsInTerm { term: i64, obeys: bool, earlier: i64 },
    /// The node votes for `candidate`, after it has voted for `earlier` in the same term.
    Votes { term: i64, candidate: usize, earlier: usize },
    /// The node votes for a candidate whose log ends at `theirs`, while its own log reaches `own`.
    Supports { candidate: usize, theirs: EntryId, own: EntryId },
    /// The node acts as leader with the votes of `voters`, including itself, in a cluster of `nodes` nodes.
    Leads { term: i64, voters: Vec<usize>, nodes: usize },
    /// The node acts as leader of a term whose first leader was `first`.
    SharesTerm { term: i64, first: usize },
    /// The node accepts entries after `previous`. `own` is the term of its own entry at that index, if it has one.
    Accepts { previous: EntryId, own: Option<i64> },
    /// The node reveals that its log ends at `index` (of `term`, if known). It stored `held` earlier, and no leader has
    /// replaced that entry.
    ShowsLog { index: i64, term: Option<i64>, held: EntryId },
    /// A leader commits an index that `holders`, including itself, have acknowledged.
    Commits { index: i64, term: i64, holders: Vec<usize>, nodes: usize },
    /// A leader commits an index by counting replicas. `own` is the first index of its own term.
    Counts { index: i64, term: i64, own: i64 },
    /// A follower commits an index, while the leaders' messages allow it to commit up to `confirmed`.
    Follows { index: i64, confirmed: i64 },
}

impl RaftAct {
    /// Returns the rule that `node` breaks with this act.
    pub fn broken_rule(&self, node: usize) -> Option<RaftRule> {
        let (rule, is_broken) = match *self {
            RaftAct::ActsInTerm { term, earlier, .. } => (RaftRule::TermsNeverGoBack, term < earlier),
            RaftAct::Votes { candidate, earlier, .. } => (RaftRule::OneVotePerTerm, candidate != earlier),
            RaftAct::Supports { theirs, own, .. } => (RaftRule::VotesGoToUpToDateLogs, theirs < own),
            RaftAct::Leads { ref voters, nodes, .. } => {
                (RaftRule::LeadersHaveAMajority, voters.len() < majority(nodes))
            }
            RaftAct::SharesTerm { first, .. } => (RaftRule::OneLeaderPerTerm, first != node),
            RaftAct::Accepts { previous, own } => (RaftRule::AppendsMatchTheLog, own != Some(previous.term)),
            RaftAct::ShowsLog { index, term, held } => {
                (RaftRule::AcknowledgedEntriesStay, EntryId { term: term.unwrap_or(held.term), index } < held)
            }
            RaftAct::Commits { ref holders, nodes, .. } => {
                (RaftRule::CommitsHaveAMajority, holders.len() < majority(nodes))
            }
            RaftAct::Counts { index, own, .. } => (RaftRule::CommitsAreOfTheLeadersTerm, index < own),
            RaftAct::Follows { index, confirmed } => (RaftRule::CommitsAreConfirmed, index > confirmed),
        };
        is_broken.then_some(rule)
    }

    /// Describes how the act breaks its rule, without a final full stop. `name` formats a node.
    pub fn sentence(&self, node: usize, name: &dyn Fn(usize) -> String) -> String {
        let name_or_itself = |other: usize| if other == node { "itself".to_owned() } else { name(other) };
        let list_others = |nodes: &[usize]| {
            let names: Vec<String> = nodes.iter().filter(|other| **other != node).map(|other| name(*other)).collect();
            if names.is_empty() { "no other node".to_owned() } else { format!("only {}", names.join(" and ")) }
        };
        let predicate = match *self {
            RaftAct::ActsInTerm { term, obeys, earlier } => {
                let verb = if obeys { "accepts" } else { "sends" };
                format!("{verb} a message of term {term}, although it has already been in term {earlier}")
            }
            RaftAct::Votes { term, candidate, earlier } => format!(
                "votes for {} in term {term}, although it has already voted for {} in that term",
                name_or_itself(candidate),
                name_or_itself(earlier)
            ),
            RaftAct::Supports { candidate, theirs, own } => {
                format!("votes for {}, whose log ends at {theirs}, although it has stored {own}", name(candidate))
            }
            RaftAct::Leads { term, ref voters, .. } if voters.len() == 1 => {
                format!("acts as the leader of term {term}, but has received no vote in that term")
            }
            RaftAct::Leads { term, ref voters, nodes } => format!(
                "acts as the leader of term {term} among {nodes} nodes, but has received a vote in that term from {}",
                list_others(voters)
            ),
            RaftAct::SharesTerm { term, first } => {
                format!("acts as the leader of term {term}, in which {} has already acted as the leader", name(first))
            }
            RaftAct::Accepts { previous, own } => {
                let reason = match own {
                    Some(term) => format!("its own entry at that index is of term {term}"),
                    None => "it has accepted no message or snapshot with that entry".to_owned(),
                };
                format!("accepts a message whose previous entry is {previous}, although {reason}")
            }
            RaftAct::ShowsLog { index, term, held } => {
                let term = term.map(|term| format!(" of term {term}")).unwrap_or_default();
                format!(
                    "has a log that ends at index {index}{term}, although it has stored {held} and no leader has replaced it"
                )
            }
            RaftAct::Commits { index, term, ref holders, nodes } => format!(
                "commits index {index} as the leader of term {term} among {nodes} nodes, but {} had stored and acknowledged it in that term",
                list_others(holders)
            ),
            RaftAct::Counts { index, term, .. } => format!(
                "commits index {index}, an entry of an older term, before a majority has acknowledged an entry of its own \
                 term {term}"
            ),
            RaftAct::Follows { index, confirmed } => {
                format!(
                    "commits index {index}, but the messages of leaders allow it to commit only up to index {confirmed}"
                )
            }
        };
        format!("{} {predicate}", name(node))
    }
}
