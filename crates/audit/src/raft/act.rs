//! The rules of the audit, and the acts that break them.

use consensus_simulation::properties::local_rules::raft::{EntryId, RaftAct, RaftRule};

/// A rule that the audit checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rule {
    /// The playground's own protocols are held to it, too.
    Local(RaftRule),
    EntriesComeFromLeaders,
    OneCommandPerEntry,
}

impl Rule {
    pub fn name(self) -> &'static str {
        match self {
            Rule::Local(rule) => rule.name(),
            Rule::EntriesComeFromLeaders => "Entries come from leaders",
            Rule::OneCommandPerEntry => "One command per entry",
        }
    }
}

/// What a node has done that breaks a rule.
#[derive(Clone)]
pub(super) enum Act {
    Local(RaftRule, RaftAct),
    /// It refuses entries after `previous`, which it has acknowledged to the leader of `term`.
    Refuses {
        previous: EntryId,
        term: i64,
    },
    /// It asks for votes with a log that ends at `last`, but has received the entries of that term only up to `offered`.
    Invents {
        last: EntryId,
        offered: Option<i64>,
    },
    /// It sends `entry` with another command than an earlier message.
    Rewrites {
        entry: EntryId,
    },
}

impl Act {
    /// Subtracts `shift` from its terms, so that they are those of the program.
    pub fn lower_terms(&mut self, shift: i64) {
        let terms = match self {
            Act::Local(_, act) => match act {
                RaftAct::ActsInTerm { term, earlier, .. } => vec![term, earlier],
                RaftAct::Votes { term, .. }
                | RaftAct::Leads { term, .. }
                | RaftAct::SharesTerm { term, .. }
                | RaftAct::Commits { term, .. }
                | RaftAct::Counts { term, .. } => vec![term],
                RaftAct::Supports { theirs, own, .. } => vec![&mut theirs.term, &mut own.term],
                RaftAct::Accepts { previous, own } => own.iter_mut().chain([&mut previous.term]).collect(),
                RaftAct::ShowsLog { term, held, .. } => term.iter_mut().chain([&mut held.term]).collect(),
                RaftAct::Follows { .. } => Vec::new(),
            },
            Act::Refuses { previous, term } => vec![&mut previous.term, term],
            Act::Invents { last: entry, .. } | Act::Rewrites { entry } => vec![&mut entry.term],
        };
        terms.into_iter().for_each(|term| *term -= shift);
    }
}

/// An act that breaks a rule, and the earlier events that prove it.
#[derive(Clone)]
pub(super) struct Breach {
    pub act: Act,
    pub event: usize,
    pub evidence: Vec<usize>,
    /// The events at which the node may have lost entries or a vote.
    pub shorter: Option<usize>,
    pub restart: Option<usize>,
}
