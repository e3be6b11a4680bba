//! Writes the narration for an election like Zab's, in which nodes change their votes. A [`Merit`] is the reason why a
//! voter prefers a candidate to itself.

use super::{MAX_NAMED, Narrator};
use crate::beats::claim::{Merit, Vote};
use crate::beats::item::Note;
use crate::beats::template::Placeholders;
use crate::english::{count, upper};
use consensus_engine::protocol::{NodeId, NodeSet};
use indexmap::IndexMap;

impl Narrator<'_> {
    /// Returns the title and the text for votes that are narrated together.
    pub(super) fn votes(&self, votes: &[Vote]) -> (String, String) {
        let Some(voting) = &self.narration().voting else { return Default::default() };
        let why = |merit: Merit| format!(", {}", voting.merits[merit as usize]);
        let votes_for_others = || votes.iter().filter(|vote| !vote.is_for_itself());
        let chosen: NodeSet = votes_for_others().map(|vote| vote.candidate).collect();
        let name = match votes_for_others().next() {
            Some(vote) if chosen.len() == 1 => {
                vote_clause(votes_for_others().map(|vote| vote.from).collect(), Some(vote.candidate))
            }
            Some(_) => "the votes differ".to_owned(),
            None => vote_clause(votes.iter().map(|vote| vote.from).collect(), None),
        };
        // Nodes with the same candidate and the same reason share a sentence. Those that vote for themselves come last.
        let mut groups: IndexMap<(Option<NodeId>, Option<Merit>), NodeSet> = IndexMap::new();
        for vote in votes_for_others().chain(votes.iter().filter(|vote| vote.is_for_itself())) {
            let candidate = Some(vote.candidate).filter(|node| *node != vote.from);
            groups.entry((candidate, vote.merit)).or_default().insert(vote.from);
        }
        let sentence = |((candidate, merit), from): (&(Option<NodeId>, Option<Merit>), &NodeSet)| {
            format!("{}{}.", upper(&vote_clause(*from, *candidate)), merit.map(why).unwrap_or_default())
        };
        let mut sentences: Vec<String> = groups.iter().map(sentence).collect();
        if sentences.len() > MAX_NAMED + 1 {
            let candidates: NodeSet = votes.iter().map(|vote| vote.candidate).collect();
            sentences = vec![format!("The votes go to {}.", count(candidates.len(), "candidate", "candidates"))];
        }
        sentences.push(self.vote_changes(false));
        if chosen.is_empty() {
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
        (name, sentences.join(" "))
    }

    /// Explains why nodes withdrew votes that were narrated earlier. `with_merits` adds why they prefer the new
    /// candidate.
    pub(super) fn vote_changes(&self, with_merits: bool) -> String {
        let Some(voting) = &self.narration().voting else { return String::new() };
        // Nodes with the same former candidate and the same reason share a sentence. `None` stands for the node itself.
        let mut groups = IndexMap::new();
        let mut merits: IndexMap<(NodeId, Merit), NodeSet> = IndexMap::new();
        for note in self.notes {
            let Note::VoteChanged { vote, former, reason } = note else { continue };
            let former = Some(*former).filter(|former| *former != vote.from);
            let (nodes, _) =
                groups.entry((former, reason.rule, &reason.operands)).or_insert((NodeSet::default(), reason));
            nodes.insert(vote.from);
            if let Some(merit) = vote.merit {
                merits.entry((vote.candidate, merit)).or_default().insert(vote.from);
            }
        }
        let mut sentences = Vec::new();
        for ((former, ..), (from, reason)) in groups.into_iter().take(MAX_NAMED) {
            let placeholders = Placeholders { to: candidate_name(from, former), ..Placeholders::of(from) };
            let why = self.reason(&Some(reason.clone()), from, None);
            sentences.push(format!("{}, but {why}.", upper(&placeholders.fill("{from} had voted for {to}"))));
        }
        if with_merits {
            for ((chosen, merit), from) in merits.into_iter().take(MAX_NAMED) {
                sentences.push(format!("Now {}, {}.", vote_clause(from, Some(chosen)), voting.merits[merit as usize]));
            }
        }
        sentences.join(" ")
    }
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
