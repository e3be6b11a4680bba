//! Turns a violation of Raft's rules into a [`Finding`]: an explanation for the user, the logged events that prove it,
//! and a scenario of the playground that shows why the rule matters.

use super::act::{Act, Rule, Violation};
use super::auditor::Auditor;
use crate::Finding;
use crate::class::Class;
use consensus_simulation::properties::local_rules::raft::RaftRule;

impl Auditor<'_> {
    /// Builds a violation at the current event, and notes where the node may have lost state.
    pub(super) fn violation(&self, act: Act, evidence: &[usize]) -> Box<Violation> {
        let first = evidence.iter().min();
        let restart = self.nodes[self.me].last_restart.filter(|restart| first.is_some_and(|first| first < restart));
        let shorter_request = self.log_bound().and_then(|log_bound| log_bound.shorter_request);
        Box::new(Violation { act, event: self.event, evidence: evidence.to_vec(), shorter_request, restart })
    }

    /// Explains a violation, and adds its likely cause. A node can lose entries at two events: a `restart`, and a
    /// `shorter_request`, which is an AppendEntries or a snapshot that ends before the node's last entry.
    pub(super) fn finding(
        &self,
        Violation { mut act, event, mut evidence, shorter_request, restart }: Violation,
    ) -> Finding {
        use RaftRule::*;
        // The audit counts terms from 1. Report them as the program numbers them.
        act.lower_terms(self.log.conventions.term_shift);
        let (rule, mut sentence) = self.describe(&act);
        // The sentence begins with the node's name. Capitalise "node 1", but not a name such as "n1".
        if !self.log.nodes[self.me].starts_with(char::is_alphabetic) {
            sentence[..1].make_ascii_uppercase();
        }

        let depends_on_log = matches!(rule, Rule::Local(AcknowledgedEntriesStay | VotesGoToUpToDateLogs));
        let shorter_request = if depends_on_log { shorter_request } else { None };
        if depends_on_log {
            sentence += &self.describe_entry_loss(shorter_request, restart);
        }

        let may_have_restarted = self.segment.lines_up_to(event).any(|line| line.may_follow_restart);
        let has_not_restarted = restart.is_none() && self.survey.logs_restarts && !may_have_restarted;
        match rule {
            Rule::Local(CommitsHaveAMajority) => sentence += " A reply acknowledges only what its own request covers.",
            Rule::Local(CommitsAreConfirmed)
                if self.log.message(event).is_some_and(|message| message.success == Some(false)) =>
            {
                sentence += " A request that it refuses confirms nothing.";
            }
            Rule::Local(OneVotePerTerm) if has_not_restarted => {
                sentence += " It has not restarted in between. A common cause is to clear votedFor when stepping down \
                             within a term; clear it only when the term grows.";
            }
            _ => {}
        }

        let scenario = match rule {
            Rule::Local(TermsNeverGoBack) => "raft-entries-before-term",
            Rule::Local(OneVotePerTerm | OneLeaderPerTerm) if has_not_restarted => "raft-election",
            Rule::Local(OneVotePerTerm | OneLeaderPerTerm) => "raft-volatile-term-and-vote",
            Rule::Local(VotesGoToUpToDateLogs) => "raft-vote-ignores-log",
            Rule::Local(LeadersHaveAMajority) => "raft-split-brain",
            Rule::Local(AppendsMatchTheLog) | Rule::EntriesComeFromLeaders | Rule::OneCommandPerEntry => {
                "raft-figure-7"
            }
            // Of the two possible causes, illustrate the later one.
            Rule::Local(AcknowledgedEntriesStay) if restart > shorter_request => "raft-acknowledge-before-fsync",
            Rule::Local(AcknowledgedEntriesStay) => "raft-truncate-unconditionally",
            Rule::Local(CommitsHaveAMajority) => "raft-count-old-answers",
            Rule::Local(CommitsAreOfTheLeadersTerm) => "raft-commit-older-term",
            Rule::Local(CommitsAreConfirmed) => "raft-commit-to-log-length",
        };

        evidence.extend(restart.into_iter().chain(shorter_request));
        evidence.retain(|earlier| *earlier < event);
        evidence.sort_unstable();
        evidence.dedup();
        Finding { event, rule: rule.name(), sentence, evidence, scenario }
    }

    fn describe(&self, act: &Act) -> (Rule, String) {
        let name = self.log.name(self.me);
        match act {
            Act::Local(rule, act) => (Rule::Local(*rule), act.sentence(self.me, &|node| self.log.name(node)) + "."),
            Act::RejectsAcknowledged { previous, term } => (
                Rule::Local(RaftRule::AcknowledgedEntriesStay),
                format!(
                    "{name} refuses a message whose previous entry is {previous}, although it has acknowledged \
                     that entry to the leader of term {term}."
                ),
            ),
            Act::InventsEntry { last, max_stored } => {
                let received = match max_stored {
                    Some(index) => format!("the entries of that term only up to index {index}"),
                    None => "no entry of that term".to_owned(),
                };
                let sentence = format!(
                    "{name} has a log that ends at {last}, although it has not led that term and has accepted \
                     {received}. A common cause is to append entries that the log already has."
                );
                (Rule::EntriesComeFromLeaders, sentence)
            }
            Act::ChangesCommand { entry } => (
                Rule::OneCommandPerEntry,
                format!(
                    "{name} sends an entry with {entry}, although an earlier message has another command in that entry."
                ),
            ),
        }
    }

    /// Describes where the node may have lost entries. The log proves only that they are missing, not when they were
    /// lost.
    fn describe_entry_loss(&self, shorter_request: Option<usize>, restart: Option<usize>) -> String {
        let is_snapshot = shorter_request
            .and_then(|event| self.log.message(event))
            .is_some_and(|message| message.class == Class::Snapshot);
        let truncation = if is_snapshot {
            "by discarding those after the snapshot"
        } else {
            "by truncating its log at the shorter AppendEntries"
        };

        let mut causes = Vec::new();
        if let Some(event) = shorter_request {
            causes.push(format!("{truncation} ({})", self.log.location(event)));
        }
        if let Some(event) = restart {
            causes.push(format!("at its restart ({})", self.log.location(event)));
        }
        if causes.is_empty() { String::new() } else { format!(" It may have lost entries {}.", causes.join(", or ")) }
    }
}
