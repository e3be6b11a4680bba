//! The rules of Raft that the audit checks in a message log, and the data that describes a violation.

use consensus_simulation::properties::local_rules::raft::{EntryId, RaftAct, RaftRule};

/// A rule that the audit checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rule {
    /// A rule about a single node, which the simulator also checks in its own Raft.
    Local(RaftRule),
    EntriesComeFromLeaders,
    OneCommandPerEntry,
}

impl Rule {
    pub(super) fn name(self) -> &'static str {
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
    /// The node rejects the entries after `previous`, although it has acknowledged `previous` to the leader of `term`.
    RejectsAcknowledged {
        previous: EntryId,
        term: i64,
    },
    /// The node campaigns with a log that ends at `last`, but has accepted that term's entries only up to `max_stored`.
    InventsEntry {
        last: EntryId,
        max_stored: Option<i64>,
    },
    /// The node sends `entry` with a different command than an earlier message did.
    ChangesCommand {
        entry: EntryId,
    },
}

impl Act {
    /// Subtracts `shift` from all terms. This restores the numbering of a program that counts terms from 0.
    pub(crate) fn lower_terms(&mut self, shift: i64) {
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
            Act::RejectsAcknowledged { previous, term } => vec![&mut previous.term, term],
            Act::InventsEntry { last: entry, .. } | Act::ChangesCommand { entry } => vec![&mut entry.term],
        };
        for term in terms {
            *term -= shift;
        }
    }
}

/// An act that breaks a rule, and the earlier events that prove it.
#[derive(Clone)]
pub(super) struct Violation {
    pub act: Act,
    pub event: usize,
    pub evidence: Vec<usize>,
    /// The receipt of a request at which the node may have wrongly truncated its log.
    pub shorter_request: Option<usize>,
    /// The crash or restart at which the node may have lost entries or a vote.
    pub restart: Option<usize>,
}
