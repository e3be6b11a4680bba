//! The words for the votes of an election in which votes can change.

use super::{NAMED, Words};
use crate::beats::claim::{Merit, Vote};
use crate::beats::item::Note;
use crate::beats::template::Blanks;
use crate::english::{count, upper};
use consensus_engine::protocol::{NodeId, NodeSet};
use indexmap::IndexMap;

impl Words<'_> {
    pub(super) fn votes(&self, votes: &[Vote]) -> (String, String) {
        let Some(voting) = &self.narration().voting else { return Default::default() };
        let why = |merit: Merit| format!(", {}", voting.merits[merit as usize]);
        let others = || votes.iter().filter(|vote| !vote.is_for_itself());
        let chosen: NodeSet = others().map(|vote| vote.candidate).collect();
        let name = match others().next() {
            Some(vote) if chosen.len() == 1 => clause(others().map(|vote| vote.from).collect(), Some(vote.candidate)),
            Some(_) => "the votes differ".to_owned(),
            None => clause(votes.iter().map(|vote| vote.from).collect(), None),
        };
        // Nodes with the same candidate and the same reason share a sentence. Those that vote for themselves come last.
        let mut alike: IndexMap<(Option<NodeId>, Option<Merit>), NodeSet> = IndexMap::new();
        for vote in others().chain(votes.iter().filter(|vote| vote.is_for_itself())) {
            let candidate = Some(vote.candidate).filter(|node| *node != vote.from);
            alike.entry((candidate, vote.merit)).or_default().insert(vote.from);
        }
        let sentence = |((candidate, merit), from): (&(Option<NodeId>, Option<Merit>), &NodeSet)| {
            format!("{}{}.", upper(&clause(*from, *candidate)), merit.map(why).unwrap_or_default())
        };
        let mut sentences: Vec<String> = alike.iter().map(sentence).collect();
        if sentences.len() > NAMED + 1 {
            let candidates: NodeSet = votes.iter().map(|vote| vote.candidate).collect();
            sentences = vec![format!("The votes go to {}.", count(candidates.len(), "candidate", "candidates"))];
        }
        sentences.push(self.vote_changes(false));
        if chosen.is_empty() {
            sentences.push(
                "A node that looks for a leader votes for itself until it hears of a better candidate.".to_owned(),
            );
            sentences.extend((votes.len() > 1).then(|| self.stage_shows(&format!("of {}", votes[0].from))));
        } else if votes.iter().all(|vote| vote.merit != Some(Merit::FewerLosses)) {
            sentences.push(voting.order.to_owned());
        }
        sentences.push(self.losses());
        (name, sentences.join(" "))
    }

    /// Says why nodes have withdrawn the votes that earlier beats have told. `with_merits` adds why they prefer their candidate.
    pub(super) fn vote_changes(&self, with_merits: bool) -> String {
        let Some(voting) = &self.narration().voting else { return String::new() };
        // Nodes with the same former candidate and the same reason share a sentence. `None` stands for the node itself.
        let mut alike = IndexMap::new();
        let mut merits: IndexMap<(NodeId, Merit), NodeSet> = IndexMap::new();
        for note in self.notes {
            let Note::VoteChanged { vote, former, reason } = note else { continue };
            let former = Some(*former).filter(|former| *former != vote.from);
            let (nodes, _) =
                alike.entry((former, reason.rule, &reason.operands)).or_insert((NodeSet::default(), reason));
            nodes.insert(vote.from);
            if let Some(merit) = vote.merit {
                merits.entry((vote.candidate, merit)).or_default().insert(vote.from);
            }
        }
        let mut sentences = Vec::new();
        for ((former, ..), (from, reason)) in alike.into_iter().take(NAMED) {
            let blanks = Blanks { to: candidate(from, former), ..Blanks::of(from) };
            let why = self.reason(&Some(reason.clone()), from, None);
            sentences.push(format!("{}, but {why}.", upper(&blanks.fill("{from} had voted for {to}"))));
        }
        if with_merits {
            for ((chosen, merit), from) in merits.into_iter().take(NAMED) {
                sentences.push(format!("Now {}, {}.", clause(from, Some(chosen)), voting.merits[merit as usize]));
            }
        }
        sentences.join(" ")
    }
}

/// Returns the label of the message that carries a vote.
pub(super) fn label(vote: &Vote) -> String {
    clause(NodeSet::of(vote.from), Some(vote.candidate).filter(|node| *node != vote.from))
}

/// Says that some nodes vote for another node, or else for themselves.
fn clause(from: NodeSet, chosen: Option<NodeId>) -> String {
    Blanks { from, to: candidate(from, chosen), ..Blanks::default() }.fill("{from} vote{s} for {to}")
}

/// Names the node for which some nodes vote. Without one, each votes for itself.
fn candidate(voters: NodeSet, chosen: Option<NodeId>) -> String {
    let own = if voters.len() == 1 { "itself" } else { "themselves" };
    chosen.map_or(own.to_owned(), |node| node.to_string())
}
