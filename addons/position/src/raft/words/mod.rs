//! Writes the English explanations for the analysis of a position (the Raft logs that a user entered). This file has
//! the context and the formatting helpers that the submodules share.

mod assumptions;
mod chosen;
mod election;
mod leader;
mod rules;
mod safety;
mod votes;

pub(crate) use assumptions::assumptions;
pub(crate) use election::{later_leaders, lost_election, no_order_of_leaders};
pub(crate) use leader::describe_leader;
pub(crate) use rules::broken_rules;
pub(crate) use safety::{describe_safety, describe_safety_with_unknown_logs, safe_while_down};
pub(crate) use votes::describe_votes;

use super::cluster::Cluster;
use super::future::Future;
use super::script::Script;
use crate::answer::{Cell, Proof};
use crate::position::{Logs, Term};
use consensus_simulation::english::{and, number};
use std::ops::Range;

/// The user's input together with the solver's view of it.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub input: &'a Logs,
    pub cluster: &'a Cluster,
    /// The run that reaches the position, once there is one.
    pub script: Option<&'a Script>,
}

impl<'a> Context<'a> {
    fn name(self, node: usize) -> &'a str {
        &self.input.nodes[node].name
    }

    /// Returns a node's log, which is empty if it is unknown.
    fn log(self, node: usize) -> &'a [Term] {
        self.cluster.logs[node].as_deref().unwrap_or_default()
    }

    /// Returns the given leader and its term, if it is up and no node has seen a later term.
    fn current_leader(self) -> Option<(usize, Term)> {
        self.cluster.leader.filter(|&(node, term)| term == self.cluster.latest() && !self.input.nodes[node].down)
    }

    /// Lists the names of nodes, as in "n0, n1 and n3".
    fn names(self, nodes: &[usize]) -> String {
        and(nodes.iter().map(|&node| self.name(node)))
    }

    /// Builds a run that demonstrates `future`. `words` is the phrase that links to it.
    fn proof(self, words: &str, title: &str, future: &Future) -> Option<Proof> {
        Some(Proof { words: words.into(), run: self.script?.then(&future.terms, title).ok()? })
    }

    /// Returns a phrase such as "three of the five votes".
    fn describe_majority(self) -> String {
        match self.cluster.size() {
            2 => "both votes".into(),
            size => format!("{} of the {} votes", number(self.cluster.majority()), number(size)),
        }
    }

    /// Returns the nodes that are known to have the last entry of `log`.
    fn holders(self, log: &[Term]) -> Vec<usize> {
        self.cluster.known().filter(|(_, node_log)| node_log.starts_with(log)).map(|(node, _)| node).collect()
    }

    /// Returns the cells with the last entry of `log`.
    fn cells(self, log: &[Term]) -> Vec<Cell> {
        self.holders(log).into_iter().map(|row| Cell { row, column: log.len() - 1 }).collect()
    }
}

/// Returns "the log 1 1 2", or "an empty log".
fn describe_log(log: &[Term]) -> String {
    let terms: Vec<String> = log.iter().map(Term::to_string).collect();
    if log.is_empty() { "an empty log".into() } else { format!("the log {}", terms.join(" ")) }
}

/// Returns the last entry of a log as in "entry 3 (term 2)".
fn last_entry(log: &[Term]) -> String {
    format!("entry {} (term {})", log.len(), log[log.len() - 1])
}

/// Formats a range of zero-based offsets as log indexes, as in "entries 3 to 5".
fn entries(columns: Range<usize>) -> String {
    match columns.len() {
        0 | 1 => format!("entry {}", columns.end),
        2 => format!("entries {} and {}", columns.start + 1, columns.end),
        _ => format!("entries {} to {}", columns.start + 1, columns.end),
    }
}
