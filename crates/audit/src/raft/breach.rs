//! Puts a broken rule into words.

use super::act::{Act, Breach, Rule};
use super::auditor::Auditor;
use crate::Finding;
use crate::class::Class;
use consensus_simulation::properties::local_rules::raft::RaftRule;

impl Auditor<'_> {
    /// Returns the breach of the current event.
    pub(super) fn breach(&self, act: Act, evidence: &[usize]) -> Box<Breach> {
        let first = evidence.iter().min();
        let restart = self.nodes[self.me].interrupted.filter(|restart| first.is_some_and(|first| first < restart));
        let shorter = self.held().and_then(|held| held.shorter);
        Box::new(Breach { act, event: self.event, evidence: evidence.to_vec(), shorter, restart })
    }

    pub(super) fn finding(&self, Breach { mut act, event, mut evidence, shorter, restart }: Breach) -> Finding {
        use RaftRule::*;
        act.lower_terms(self.log.conventions.term_shift);
        let (rule, mut sentence) = self.words(&act);
        if !self.log.nodes[self.me].starts_with(char::is_alphabetic) {
            sentence[..1].make_ascii_uppercase();
        }
        let rests_on_log = matches!(rule, Rule::Local(AcknowledgedEntriesStay | VotesGoToUpToDateLogs));
        let shorter = shorter.filter(|_| rests_on_log);
        if rests_on_log {
            sentence += &self.where_entries_went(shorter, restart);
        }
        let may_have_restarted = self.stretch.lines_up_to(event).any(|line| line.may_follow_restart);
        let keeps_running = restart.is_none() && self.survey.shows_lives && !may_have_restarted;
        match rule {
            Rule::Local(CommitsHaveAMajority) => sentence += " A reply acknowledges only what its own request covers.",
            Rule::Local(CommitsAreConfirmed)
                if self.log.message(event).is_some_and(|own| own.agrees == Some(false)) =>
            {
                sentence += " A request that it refuses confirms nothing.";
            }
            Rule::Local(OneVotePerTerm) if keeps_running => {
                sentence += " It has not restarted in between. A common cause is to clear votedFor when stepping down \
                             within a term; clear it only when the term grows.";
            }
            _ => {}
        }
        let scenario = match rule {
            Rule::Local(TermsNeverGoBack) => "raft-entries-before-term",
            Rule::Local(OneVotePerTerm | OneLeaderPerTerm) if keeps_running => "raft-election",
            Rule::Local(OneVotePerTerm | OneLeaderPerTerm) => "raft-volatile-term-and-vote",
            Rule::Local(VotesGoToUpToDateLogs) => "raft-vote-ignores-log",
            Rule::Local(LeadersHaveAMajority) => "raft-split-brain",
            Rule::Local(AppendsMatchTheLog) | Rule::EntriesComeFromLeaders | Rule::OneCommandPerEntry => {
                "raft-figure-7"
            }
            Rule::Local(AcknowledgedEntriesStay) if restart > shorter => "raft-acknowledge-before-fsync",
            Rule::Local(AcknowledgedEntriesStay) => "raft-truncate-unconditionally",
            Rule::Local(CommitsHaveAMajority) => "raft-count-old-answers",
            Rule::Local(CommitsAreOfTheLeadersTerm) => "raft-commit-older-term",
            Rule::Local(CommitsAreConfirmed) => "raft-commit-to-log-length",
        };
        evidence.extend(restart.into_iter().chain(shorter));
        evidence.retain(|earlier| *earlier < event);
        evidence.sort_unstable();
        evidence.dedup();
        Finding { event, rule: rule.name(), sentence, evidence, scenario }
    }

    fn words(&self, act: &Act) -> (Rule, String) {
        let name = self.log.name(self.me);
        match act {
            Act::Local(rule, act) => (Rule::Local(*rule), act.sentence(self.me, &|node| self.log.name(node)) + "."),
            Act::Refuses { previous, term } => (
                Rule::Local(RaftRule::AcknowledgedEntriesStay),
                format!(
                    "{name} refuses a message whose previous entry is {previous}, although it has acknowledged that entry \
                     to the leader of term {term}."
                ),
            ),
            Act::Invents { last, offered } => {
                let received = match offered {
                    Some(index) => format!("the entries of that term only up to index {index}"),
                    None => "no entry of that term".to_owned(),
                };
                let sentence = format!(
                    "{name} has a log that ends at {last}, although it has not led that term and has accepted {received}. \
                     A common cause is to append entries that the log already has."
                );
                (Rule::EntriesComeFromLeaders, sentence)
            }
            Act::Rewrites { entry } => (
                Rule::OneCommandPerEntry,
                format!(
                    "{name} sends an entry with {entry}, although an earlier message has another command in that entry."
                ),
            ),
        }
    }

    /// Names the events at which entries may have gone. The log shows only that they are gone.
    fn where_entries_went(&self, shorter: Option<usize>, restart: Option<usize>) -> String {
        let is_snapshot =
            shorter.and_then(|event| self.log.message(event)).is_some_and(|own| own.class == Class::Snapshot);
        let cut = match is_snapshot {
            true => "by discarding those after the snapshot",
            false => "by truncating its log at the shorter AppendEntries",
        };
        let named = |(event, how): (Option<usize>, _)| Some(format!("{how} ({})", self.log.location(event?)));
        let places = Vec::from_iter([(shorter, cut), (restart, "at its restart")].into_iter().filter_map(named));
        if places.is_empty() { String::new() } else { format!(" It may have lost entries {}.", places.join(", or ")) }
    }
}
