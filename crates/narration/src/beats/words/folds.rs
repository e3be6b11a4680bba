//! Writes the narration for a [`Fold`], a summary of repetitive events such as "three more elections fail".
//!
//! The most important kind of repetition becomes the title, and the others follow: "Three more elections fail.
//! Meanwhile, two more commands are committed."

use super::Narrator;
use crate::beats::claim::Fold;
use crate::beats::{phrases, template};
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::simulation::{MessageRecord, MilestoneKind};
use consensus_views::english::{count, joined};
use consensus_views::protocols::narration::Succession;
use consensus_views::state::safety::rests_on_bounds;

impl Narrator<'_> {
    /// Returns the title and the text for a summary of repetitions.
    pub(super) fn fold(&self, fold: &Fold) -> (String, String) {
        let clauses = self.fold_clauses(fold);
        let mut text = format!("{}.", clauses[0]);
        // `ended` holds the ballots that began before the fold and fail within it. They are part of the count.
        let ended: Vec<String> = fold.ended.iter().filter_map(|ballot| self.epoch(*ballot)).collect();
        if !ended.is_empty() {
            text += &format!(" That counts {}.", joined(&ended));
        }
        if fold.last_is_open {
            text += " The last one fails a little later.";
        }
        if let [_, .., node] = fold.leaders[..] {
            text += &format!(" The last {} is {node}.", self.protocol.leader_word());
        }
        if clauses.len() > 1 {
            text += &format!(" Meanwhile, {}.", joined(&clauses[1..]));
        }

        let decision = self
            .world
            .trace()
            .milestones
            .iter()
            .find(|milestone| matches!(milestone.kind, MilestoneKind::Delivered { .. }));
        let is_undecided =
            fold.failed.last().is_some_and(|last| decision.is_none_or(|decision| decision.event > *last));
        text += match self.protocol.problem {
            Problem::Replication if fold.committed == 0 => " No command is committed in this time.",
            Problem::Consensus if is_undecided => " No node has decided yet.",
            _ => "",
        };
        (clauses[0].clone(), format!("{text} {}", self.duel(fold, is_undecided)))
    }

    /// Returns a clause for each kind of repetition in `fold`, most important first: "three more elections fail".
    fn fold_clauses(&self, fold: &Fold) -> Vec<String> {
        let clauses = [
            self.leaders_clause(&fold.leaders),
            self.failures_clause(fold),
            self.rounds_clause(fold.rounds),
            count_more(fold.committed, "command is committed", "commands are committed"),
            count_more(fold.broadcast, "message is broadcast", "messages are broadcast"),
        ];
        clauses.into_iter().flatten().collect()
    }

    fn leaders_clause(&self, leaders: &[NodeId]) -> Option<String> {
        let takes_turns = self.narration().succession == Succession::Views;
        let leader = self.protocol.leader_word();
        match *leaders {
            [node] if takes_turns => Some(format!("{node} takes its turn as the {leader}")),
            _ if takes_turns => count_more(leaders.len(), "view begins", "views begin"),
            [node] => Some(format!("{node} wins another election")),
            _ => count_more(leaders.len(), "election is won", "elections are won"),
        }
    }

    fn failures_clause(&self, fold: &Fold) -> Option<String> {
        let failures = fold.failed.len() + fold.ended.len();
        // The search for a pre-vote reads the whole trace.
        if failures == 0 {
            return None;
        }
        let is_pre_vote = |message: &MessageRecord| {
            Some(phrases::kind_name(self.protocol, message.kind)) == self.narration().pre_vote
                && fold.failed.first().is_none_or(|first_attempt| *first_attempt <= message.sent)
        };
        let (attempt, attempts) = match self.protocol.problem {
            // A node that fails in a pre-vote starts no election.
            Problem::Replication if self.world.trace().messages.iter().any(is_pre_vote) => {
                ("attempt to lead", "attempts to lead")
            }
            Problem::Replication => self.narration().succession.attempt(),
            _ => ("attempt", "attempts"),
        };
        let (singular, plural) =
            if fold.under_way { ("begins, and will fail", "begin, and will fail") } else { ("fails", "fail") };
        count_more(failures, &format!("{attempt} {singular}"), &format!("{attempts} {plural}"))
    }

    fn rounds_clause(&self, rounds: usize) -> Option<String> {
        match self.protocol.problem {
            // In a synchronous protocol, an epoch without commands sends no messages, so it is not counted.
            Problem::Replication if rests_on_bounds(self.protocol) => {
                count_more(rounds, "epoch with commands begins", "epochs with commands begin")
            }
            Problem::Replication => count_more(rounds, "epoch begins", "epochs begin"),
            _ => count_more(rounds, "round begins", "rounds begin"),
        }
    }

    /// Describes proposers that keep preempting each other, if `fold` has any.
    fn duel(&self, fold: &Fold, is_undecided: bool) -> String {
        let subject = match fold.preempted.len() {
            0 => return String::new(),
            all if all == fold.failed.len() => "each Accept is",
            _ => "most Accepts are",
        };
        let is_livelock = is_undecided && self.world.monitor().violated().is_none();
        let livelock = if is_livelock { "This livelock costs progress, but not safety." } else { "" };
        let rivals = template::nodes(fold.rivals);
        format!(
            "{rivals} preempt each other: {subject} refused, because a rival’s Prepare has begun a higher ballot. \
            {livelock}"
        )
    }
}

/// Returns a clause such as "two more rounds begin", or `None` if `amount` is 0.
fn count_more(amount: usize, singular: &str, plural: &str) -> Option<String> {
    (amount > 0).then(|| count(amount, &format!("more {singular}"), &format!("more {plural}")))
}
