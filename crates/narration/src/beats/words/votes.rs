//! Writes the narration for an election like Zab's, in which nodes change their votes. A [`Merit`] is the reason why a
//! voter prefers a candidate to itself.

use super::{MAX_NAMED, Narrator};
use crate::beats::claim::{Merit, Vote};
use crate::beats::item::Note;
use crate::beats::template::Placeholders;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_views::english::{count, upper};
use consensus_views::protocols::narration::Voting;
use indexmap::IndexMap;

impl Narrator<'_> {
    /// Returns the title and the text for votes that are narrated together.
    pub(super) fn votes(&self, votes: &[Vote]) -> (String, String) {
        let Some(voting) = &self.narration().voting else { return Default::default() };
        let mut sentences = vote_sentences(votes, voting);
        sentences.push(self.withdrawn_votes());
        if votes.iter().all(Vote::is_for_itself) {
            sentences.push(
                "A node that looks for a leader votes for itself until it hears of a better candidate.".to_owned(),
            );
            if votes.len() > 1 {
                sentences.push(self.stage_shows(&format!("of {}", votes[0].from)));
            }
        } else if votes.iter().all(|vote| vote.merit != Some(Merit::FewerLosses)) {
            sentences.push(voting.order.to_owned());
        }
        sentences.push(self.loss_remark());
        (title(votes), sentences.join(" "))
    }

    /// Explains why nodes withdrew votes that were narrated earlier.
    pub(super) fn withdrawn_votes(&self) -> String {
        // Nodes with the same former candidate and the same reason share a sentence. `None` stands for the node itself.
        let mut groups = IndexMap::new();
        for note in self.notes {
            let Note::VoteChanged { vote, former, reason } = note else { continue };
            let former = Some(*former).filter(|former| *former != vote.from);
            let (nodes, _) =
                groups.entry((former, reason.rule, &reason.operands)).or_insert((NodeSet::default(), reason));
            nodes.insert(vote.from);
        }
        let mut sentences = Vec::new();
        for ((former, ..), (from, reason)) in groups.into_iter().take(MAX_NAMED) {
            let placeholders = Placeholders { to: candidate_name(from, former), ..Placeholders::of(from) };
            let why = self.reason(&Some(reason.clone()), from, None);
            sentences.push(format!("{}, but {why}.", upper(&placeholders.fill("{from} had voted for {to}"))));
        }
        sentences.join(" ")
    }

    /// Explains why the nodes that changed their votes prefer their new candidates.
    pub(super) fn new_votes(&self) -> String {
        let Some(voting) = &self.narration().voting else { return String::new() };
        let mut merits: IndexMap<(NodeId, Merit), NodeSet> = IndexMap::new();
        for note in self.notes {
            if let Note::VoteChanged { vote, .. } = note
                && let Some(merit) = vote.merit
            {
                merits.entry((vote.candidate, merit)).or_default().insert(vote.from);
            }
        }

        let mut sentences = Vec::new();
        for ((chosen, merit), voters) in merits.into_iter().take(MAX_NAMED) {
            sentences.push(format!("Now {}, {}.", vote_clause(voters, Some(chosen)), voting.merits[merit as usize]));
        }
        sentences.join(" ")
    }
}

/// Sums up `votes` in a few words. Nodes that vote for themselves are left out, unless all do.
fn title(votes: &[Vote]) -> String {
    let for_others: Vec<&Vote> = votes.iter().filter(|vote| !vote.is_for_itself()).collect();
    let Some(first) = for_others.first() else {
        return vote_clause(votes.iter().map(|vote| vote.from).collect(), None);
    };
    if for_others.iter().any(|vote| vote.candidate != first.candidate) {
        return "the votes differ".to_owned();
    }
    vote_clause(for_others.iter().map(|vote| vote.from).collect(), Some(first.candidate))
}

/// Returns a sentence for each group of nodes with the same candidate and reason, or a count if there are too many.
fn vote_sentences(votes: &[Vote], voting: &Voting) -> Vec<String> {
    // The nodes that vote for themselves come last, with `None` as their candidate.
    let mut groups: IndexMap<(Option<NodeId>, Option<Merit>), NodeSet> = IndexMap::new();
    for vote in votes.iter().filter(|vote| !vote.is_for_itself()) {
        groups.entry((Some(vote.candidate), vote.merit)).or_default().insert(vote.from);
    }
    for vote in votes.iter().filter(|vote| vote.is_for_itself()) {
        groups.entry((None, vote.merit)).or_default().insert(vote.from);
    }
    if groups.len() > MAX_NAMED + 1 {
        let candidates: NodeSet = votes.iter().map(|vote| vote.candidate).collect();
        return vec![format!("The votes go to {}.", count(candidates.len(), "candidate", "candidates"))];
    }

    let mut sentences = Vec::new();
    for ((candidate, merit), voters) in groups {
        let reason = merit.map(|merit| format!(", {}", voting.merits[merit as usize])).unwrap_or_default();
        sentences.push(format!("{}{reason}.", upper(&vote_clause(voters, candidate))));
    }
    sentences
}

/// Returns the label of the message that carries a vote.
pub(super) fn label(vote: &Vote) -> String {
    vote_clause(NodeSet::of(vote.from), Some(vote.candidate).filter(|node| *node != vote.from))
}

/// Returns a clause such as "n1 and n2 vote for n0". If `chosen` is `None`, each node votes for itself.
fn vote_clause(from: NodeSet, chosen: Option<NodeId>) -> String {
    Placeholders { from, to: candidate_name(from, chosen), ..Placeholders::default() }.fill("{from} vote{s} for {to}")
}

/// Returns the name of the `chosen` node, or "itself" or "themselves" if it is `None`.
fn candidate_name(voters: NodeSet, chosen: Option<NodeId>) -> String {
    let reflexive = if voters.len() == 1 { "itself" } else { "themselves" };
    chosen.map_or(reflexive.to_owned(), |node| node.to_string())
}
