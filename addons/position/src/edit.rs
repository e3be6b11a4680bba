//! Applies edits to a position: Raft logs or Paxos acceptor states that the user has entered. The edits come from the
//! board, a grid with one row per node.

use crate::{
    Acceptor, AcceptorState, Acceptors, Ballot, Entry, Leader, Logs, Mistake, Position, Promised, Proposal, Server,
    Term,
};
use thiserror::Error;

/// A selected cell, or a whole node if `column` is `None`. The column after a log's last entry is the slot for a new
/// entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    pub row: usize,
    pub column: Option<usize>,
}

/// A change at a [`Spot`]. An edit that does not apply to the spot has no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Adds a row at the end.
    AddNode,
    RemoveNode,
    /// Empties all rows, and keeps only their names.
    Clear,
    ToggleUnknown,
    ToggleDown,
    ToggleLeader,
    CurrentTerm(Option<Term>),
    /// Adds an entry with the term of the last one.
    Append,
    /// Sets the term of the selected entry.
    Term(Term),
    /// Replaces the selected entry with a gap in the log.
    Hole,
    RemoveEntry,
    Promise(Promised),
    Accept(Option<Ballot>),
    Value(String),
}

/// Why an edit is rejected.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum EditError {
    /// The edit would leave a gap at the end of a log.
    #[error("A log cannot end in a hole. Add the entry after it first.")]
    HoleAtEnd,
    /// The parser rejects the edited position, for example because it is too large.
    #[error("{}", .0.message)]
    Invalid(Mistake),
}

/// The values that the board offers for a proposal.
pub(super) const VALUES: [&str; 4] = ["red", "blue", "green", "orange"];

impl Edit {
    /// Returns the edited position, or an error if it would be invalid.
    pub fn apply(&self, position: &Position, spot: Spot) -> Result<Position, EditError> {
        let mut changed = position.clone();
        match &mut changed {
            Position::Raft(logs) => self.change_logs(logs, spot)?,
            Position::Paxos(acceptors) => self.change_acceptors(acceptors, spot),
            Position::Broadcast(_) => {}
        }
        // Print and reparse the result, because the parser enforces the size limits.
        Position::read(&changed.to_string()).map_err(EditError::Invalid)
    }

    fn change_logs(&self, logs: &mut Logs, Spot { row, column }: Spot) -> Result<(), EditError> {
        let empty = |name| Server { name, log: Some(Vec::new()), ..Server::default() };
        let is_leader = logs.leader.is_some_and(|leader| leader.node == row);
        let node = &mut logs.nodes[row];
        match (self, column) {
            (Edit::AddNode, _) => {
                let name = next_name(logs.nodes.iter().map(|node| &*node.name).collect());
                logs.nodes.push(empty(name));
            }
            (Edit::RemoveNode, _) => {
                remove_row(&mut logs.nodes, row, |node| &mut node.name);
                logs.leader = match logs.leader {
                    Some(leader) if leader.node == row => None,
                    Some(leader) if leader.node > row => Some(Leader { node: leader.node - 1, ..leader }),
                    unchanged => unchanged,
                };
            }
            (Edit::Clear, _) => {
                *logs = Logs { nodes: logs.nodes.drain(..).map(|node| empty(node.name)).collect(), ..Logs::default() };
            }
            (Edit::ToggleUnknown, _) => node.log = if node.log.is_some() { None } else { Some(Vec::new()) },
            (Edit::ToggleDown, _) => node.down = !node.down,
            (Edit::ToggleLeader, _) if is_leader => logs.leader = None,
            (Edit::ToggleLeader, _) => logs.leader = Some(Leader { node: row, term: node.term.take() }),
            (Edit::CurrentTerm(term), _) if is_leader => {
                logs.leader = Some(Leader { node: row, term: *term });
                node.term = None;
            }
            (Edit::CurrentTerm(term), _) => node.term = *term,
            (Edit::Append, _) => {
                let log = node.log.get_or_insert_default();
                let last_term = log.iter().flatten().next_back().map_or(1, |entry| entry.term);
                log.push(Some(Entry::of(last_term)));
            }
            (Edit::Term(term), Some(column)) => {
                let log = node.log.get_or_insert_default();
                match log.get_mut(column) {
                    Some(entry) => entry.get_or_insert(Entry::of(*term)).term = *term,
                    None => log.push(Some(Entry::of(*term))),
                }
            }
            (Edit::Hole, Some(column)) => {
                let log = node.log.as_mut().filter(|log| column + 1 < log.len()).ok_or(EditError::HoleAtEnd)?;
                log[column] = None;
            }
            (Edit::RemoveEntry, Some(column)) => {
                if let Some(log) = node.log.as_mut().filter(|log| column < log.len()) {
                    log.remove(column);
                    // A log cannot end in a hole.
                    log.truncate(log.iter().rposition(Option::is_some).map_or(0, |last| last + 1));
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn change_acceptors(&self, acceptors: &mut Acceptors, Spot { row, .. }: Spot) {
        const EMPTY: AcceptorState = AcceptorState::new(Promised::Nothing, None);
        let node = &mut acceptors.nodes[row];
        if let (Edit::Promise(_) | Edit::Accept(_) | Edit::Value(_), Some(state)) = (self, &mut node.state) {
            // The message history that the user typed no longer explains the edited state.
            state.history.clear();
        }
        match self {
            Edit::AddNode => {
                let name = next_name(acceptors.nodes.iter().map(|node| &*node.name).collect());
                acceptors.nodes.push(Acceptor { name, state: Some(EMPTY), down: false });
            }
            Edit::RemoveNode => remove_row(&mut acceptors.nodes, row, |node| &mut node.name),
            Edit::Clear => {
                for node in &mut acceptors.nodes {
                    node.state = Some(EMPTY);
                    node.down = false;
                }
            }
            Edit::ToggleUnknown => node.state = if node.state.is_some() { None } else { Some(EMPTY) },
            Edit::ToggleDown => node.down = !node.down,
            Edit::Promise(promised) => node.state.get_or_insert(EMPTY).promised = *promised,
            Edit::Accept(ballot) => {
                let previous = node.state.as_ref().and_then(|state| state.accepted.clone());
                // A ballot has only one value, so prefer the value that another acceptor has accepted in it.
                let template = proposals(acceptors).find(|other| Some(other.ballot) == *ballot).cloned().or(previous);
                let value = template.map_or_else(|| VALUES[0].to_owned(), |template| template.value);
                let state = acceptors.nodes[row].state.get_or_insert(EMPTY);
                state.accepted = ballot.map(|ballot| Proposal { ballot, value });
                if let (Some(ballot), Promised::Nothing) = (ballot, state.promised) {
                    state.promised = Promised::Ballot(*ballot);
                }
            }
            Edit::Value(value) => {
                if let Some(proposal) = node.state.as_mut().and_then(|state| state.accepted.as_mut()) {
                    proposal.value.clone_from(value);
                }
            }
            _ => {}
        }
    }
}

/// Returns the accepted proposals, row by row.
pub(super) fn proposals(acceptors: &Acceptors) -> impl Iterator<Item = &Proposal> {
    acceptors.nodes.iter().filter_map(|node| node.state.as_ref()?.accepted.as_ref())
}

/// Removes a row, unless it is the only one. If the rows are named n0, n1, …, renumbers them to close the gap.
fn remove_row<T>(rows: &mut Vec<T>, row: usize, name: fn(&mut T) -> &mut String) {
    let is_numbered = rows.iter_mut().enumerate().all(|(index, node)| *name(node) == format!("n{index}"));
    if rows.len() > 1 {
        rows.remove(row);
    }
    if is_numbered {
        rows.iter_mut().enumerate().for_each(|(index, node)| *name(node) = format!("n{index}"));
    }
}

/// Returns an unused name that continues the sequence: S4 after S3, and (d) after (c).
fn next_name(names: Vec<&str>) -> String {
    let last = names.last().copied().unwrap_or_default();
    let stem = last.trim_end_matches(|character: char| character.is_ascii_digit());
    let by_number = last[stem.len()..].parse::<u16>().ok().map(|number| format!("{stem}{}", u32::from(number) + 1));
    let by_letter = match last.trim_matches(['(', ')']).as_bytes() {
        [letter @ (b'a'..=b'y' | b'A'..=b'Y')] => {
            Some(last.replace(char::from(*letter), &char::from(letter + 1).to_string()))
        }
        _ => None,
    };
    let numbered = (names.len()..=2 * names.len()).map(|number| format!("n{number}"));
    by_number.into_iter().chain(by_letter).chain(numbered).find(|name| !names.contains(&&**name)).unwrap_or_default()
}
