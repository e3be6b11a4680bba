//! Converts the state in a practice question to a *position*: a description of a cluster, such as its Raft logs, that
//! the playground can draw and analyse.
//!
//! `rows` always has one item for each node, in order. `None` means that the question does not show that node's state.

use consensus_position::{
    Acceptor, AcceptorState, Acceptors, Ballot, Diagram, Entry, Event, Logs, MAX_TERM, Position, Process, Promised,
    Proposal, Server, Term,
};
use consensus_protocols::protocol::{LogEntry, NodeId};

/// Pairs each row with the name of its node: `n0`, `n1` and so on.
fn with_node_names<T>(rows: impl Iterator<Item = T>) -> impl Iterator<Item = (String, T)> {
    rows.zip(0..).map(|(row, node)| (NodeId(node).to_string(), row))
}

/// Converts the engine's epoch number to a Raft term, or returns `None` if it exceeds [`MAX_TERM`].
pub(super) fn term(epoch: u64) -> Option<Term> {
    Term::try_from(epoch).ok().filter(|term| *term <= MAX_TERM)
}

/// Converts simulated Raft logs, keeping only the term of each entry. Returns `None` if a term exceeds [`MAX_TERM`].
pub(super) fn logs<'a>(rows: impl Iterator<Item = Option<&'a [LogEntry]>>) -> Option<Logs> {
    let mut terms_by_node = Vec::new();
    for row in rows {
        let terms = match row {
            Some(log) => Some(log.iter().map(|entry| term(entry.epoch)).collect::<Option<Vec<Term>>>()?),
            None => None,
        };
        terms_by_node.push(terms);
    }
    Some(logs_from_terms(terms_by_node.into_iter()))
}

/// Builds Raft logs from the terms of their entries.
pub(crate) fn logs_from_terms(rows: impl Iterator<Item = Option<Vec<Term>>>) -> Logs {
    let entries = |terms: Vec<Term>| terms.into_iter().map(Entry::of).map(Some).collect();
    let nodes =
        with_node_names(rows).map(|(name, terms)| Server { name, log: terms.map(entries), ..Server::default() });
    Logs { nodes: nodes.collect(), ..Logs::default() }
}

/// Builds the state of a Paxos acceptor from its promised ballot and its last accepted ballot and value.
/// `promised` is `None` if the promise is unknown, and 0 if the acceptor has promised nothing.
pub(crate) fn acceptor(promised: Option<u64>, accepted: Option<(u64, String)>) -> AcceptorState {
    let ballot = |number: u64| Ballot { round: number as u32, proposer: None };
    AcceptorState {
        history: Vec::new(),
        promised: match promised {
            None => Promised::Unknown,
            Some(0) => Promised::Nothing,
            Some(number) => Promised::Ballot(ballot(number)),
        },
        accepted: accepted.map(|(number, value)| Proposal { ballot: ballot(number), value }),
    }
}

/// Builds a Paxos position from the state of each acceptor.
pub(crate) fn acceptors(rows: impl Iterator<Item = Option<AcceptorState>>) -> Position {
    let nodes = with_node_names(rows).map(|(name, state)| Acceptor { name, state, down: false });
    Position::Paxos(Acceptors { nodes: nodes.collect() })
}

/// Builds a broadcast position, which is a space–time diagram, from the events of each node.
pub(crate) fn diagram(rows: impl Iterator<Item = Vec<Event>>) -> Position {
    Position::Broadcast(Diagram {
        nodes: with_node_names(rows).map(|(name, events)| Process::with_explicit_deliveries(name, events)).collect(),
    })
}
