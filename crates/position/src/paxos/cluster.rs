//! The rows of a position in the form that the search and the arguments use.

use super::numbering::{Numbering, Rank};
use crate::answer::Cell;
use crate::position::{Acceptor, Acceptors, Ballot, Promised, Proposal, Request};
use consensus_engine::internal::english::{and, number, or};
use consensus_engine::protocol::{NodeId, NodeSet, majority};
use std::collections::BTreeSet;

/// An index into [`Cluster::values`].
pub type Value = usize;

/// The columns of a row's cells.
pub const PROMISE: usize = 0;
pub const PROPOSAL: usize = 1;

/// A number of unused ballots that no history exhausts.
pub const PLENTY: Rank = 1000;

/// One acceptor.
#[derive(Clone, Debug, Default)]
pub struct Row {
    pub is_known: bool,
    /// Its promise, or 0 for none, if that is known.
    pub promised: Option<Rank>,
    pub accepted: Option<(Rank, Value)>,
    /// All proposals that it has accepted, if its history is typed.
    pub all_accepted: Option<Vec<(Rank, Value)>>,
    /// All ballots that it has promised, if its history is typed with them.
    pub all_promised: Option<Vec<Rank>>,
}

impl Row {
    /// Returns the proposals that it is known to have accepted, in ascending order.
    pub fn proposals(&self) -> &[(Rank, Value)] {
        self.all_accepted.as_deref().unwrap_or(self.accepted.as_slice())
    }

    /// Returns the ballots that it is known to have promised, in ascending order.
    pub fn promises(&self) -> &[Rank] {
        let last = if self.promised == Some(0) { &[] } else { self.promised.as_slice() };
        self.all_promised.as_deref().unwrap_or(last)
    }
}

/// All acceptors.
#[derive(Clone)]
pub struct Cluster<'a> {
    pub typed: &'a Acceptors,
    pub numbering: Numbering,
    pub rows: Vec<Row>,
    /// The typed values, and then one that stands for every other value.
    pub values: Vec<&'a str>,
}

impl<'a> Cluster<'a> {
    pub fn of(typed: &'a Acceptors) -> Cluster<'a> {
        let numbering = Numbering::of(typed);
        let mut values: Vec<&str> = Vec::new();
        let row = |node: &'a Acceptor| {
            let Some(state) = &node.state else { return Row::default() };
            let promised = match state.promised {
                Promised::Unknown => None,
                Promised::Nothing => Some(0),
                Promised::Ballot(ballot) => Some(numbering.rank(ballot)),
            };
            let mut ranked = |proposal: &'a Proposal| {
                let value = values.iter().position(|value| *value == proposal.value).unwrap_or_else(|| {
                    values.push(&proposal.value);
                    values.len() - 1
                });
                (numbering.rank(proposal.ballot), value)
            };
            let (accepted, has_history) = (state.accepted.as_ref().map(&mut ranked), !state.history.is_empty());
            let all_accepted =
                has_history.then(|| state.requests(true).filter_map(Request::proposal).map(ranked).collect());
            let prepares = state.requests(true).filter(|request| request.proposal().is_none());
            let all_promised = (has_history && promised.is_some())
                .then(|| prepares.map(|request| numbering.rank(request.ballot())).collect());
            Row { is_known: true, promised, accepted, all_accepted, all_promised }
        };
        let rows = typed.nodes.iter().map(row).collect();
        values.push(unused_value(&values));
        Cluster { typed, numbering, rows, values }
    }

    /// Returns the cluster with [`PLENTY`] of unused ballots below each typed one.
    pub fn spread(&self) -> Cluster<'a> {
        let spread = |row: &Row| Row {
            promised: row.promised.map(|rank| rank * PLENTY),
            accepted: row.accepted.map(|(rank, value)| (rank * PLENTY, value)),
            all_accepted: row
                .all_accepted
                .as_ref()
                .map(|all| all.iter().map(|(rank, value)| (rank * PLENTY, *value)).collect()),
            all_promised: row.all_promised.as_ref().map(|all| all.iter().map(|rank| rank * PLENTY).collect()),
            is_known: row.is_known,
        };
        Cluster { rows: self.rows.iter().map(spread).collect(), ..self.clone() }
    }

    /// Returns the cluster with unknown rows added, up to `nodes` rows.
    pub fn enlarged(&self, nodes: usize) -> Cluster<'a> {
        let mut enlarged = self.clone();
        enlarged.rows.resize(nodes, Row::default());
        enlarged
    }

    /// Returns the value that stands for all that are not typed.
    pub fn other_value(&self) -> Value {
        self.values.len() - 1
    }

    pub fn majority(&self) -> usize {
        majority(self.rows.len())
    }

    /// Returns the fewest rows that meet every majority. Once that many have accepted something, every later ballot adopts a
    /// value that they hold then. So this is also the greatest number of values in a position.
    pub fn most_values(&self) -> usize {
        self.rows.len() - self.majority() + 1
    }

    pub fn all(&self) -> NodeSet {
        NodeSet::all(self.rows.len())
    }

    pub fn up(&self) -> NodeSet {
        self.all().iter().filter(|node| self.typed.nodes.get(node.index()).is_none_or(|typed| !typed.down)).collect()
    }

    pub fn select(&self, wanted: impl Fn(&Row) -> bool) -> NodeSet {
        self.all().iter().filter(|node| wanted(&self.rows[node.index()])).collect()
    }

    pub fn unknown(&self) -> NodeSet {
        self.select(|row| !row.is_known)
    }

    /// Returns the rows that show a proposal of `ballot`, as their last one or in their history.
    pub fn holders(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.proposals().iter().any(|(rank, _)| *rank == ballot))
    }

    /// Returns the rows that show a promise of `ballot`.
    pub fn promisers(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.promises().contains(&ballot))
    }

    /// Returns the rows whose history is typed.
    pub fn histories(&self) -> NodeSet {
        self.select(|row| row.all_accepted.is_some())
    }

    /// Returns the rows that can have promised `ballot`.
    pub fn may_have_promised(&self, ballot: Rank) -> NodeSet {
        let listed = self.select(|row| row.all_promised.is_some());
        self.may_have_promised_from(ballot).difference(listed).union(self.promisers(ballot))
    }

    /// Returns the rows that can have promised `ballot` or a higher one.
    pub fn may_have_promised_from(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.promised.is_none() || row.promises().last().is_some_and(|last| *last >= ballot))
    }

    /// Returns the rows that can promise `ballot`, in the past or in the future.
    pub fn may_ever_promise(&self, ballot: Rank) -> NodeSet {
        self.may_have_promised(ballot).union(self.may_still_accept(ballot))
    }

    /// Returns the rows that can have accepted a proposal of `ballot` without showing it.
    pub fn may_have_accepted(&self, ballot: Rank) -> NodeSet {
        self.may_have_accepted_above(ballot).difference(self.histories())
    }

    /// Returns the rows that can have accepted a proposal above `ballot`.
    pub fn may_have_accepted_above(&self, ballot: Rank) -> NodeSet {
        self.select(|row| !row.is_known || row.accepted.is_some_and(|(rank, _)| rank > ballot))
    }

    /// Returns the rows that can still accept a proposal of `ballot`.
    pub fn may_still_accept(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.promised.unwrap_or(0) <= ballot && row.accepted.is_none_or(|(rank, _)| rank < ballot))
    }

    /// Returns the rows whose promise is below their accepted ballot.
    pub fn lagging_promises(&self) -> NodeSet {
        self.select(|row| row.promised.zip(row.accepted).is_some_and(|(promised, (rank, _))| promised < rank))
    }

    /// Returns the typed proposals, in ascending order.
    pub fn proposals(&self) -> Vec<(Rank, Value)> {
        self.rows.iter().flat_map(Row::proposals).copied().collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns the highest typed proposal of some rows.
    pub fn highest(&self, rows: NodeSet) -> Option<(Rank, Value)> {
        rows.iter().filter_map(|node| self.rows[node.index()].accepted).max()
    }

    /// Returns the typed ballots, whether promised or accepted.
    pub fn ballots(&self) -> BTreeSet<Rank> {
        let accepted = self.rows.iter().flat_map(Row::proposals).map(|(rank, _)| rank);
        self.rows.iter().flat_map(Row::promises).chain(accepted).copied().collect()
    }

    /// Returns the smallest majorities among `members`, in the order of a dictionary.
    pub fn quorums(&self, members: NodeSet) -> Vec<NodeSet> {
        let mut quorums: Vec<NodeSet> = subsets(members).filter(|set| set.len() == self.majority()).collect();
        quorums.sort_by_key(|quorum| std::cmp::Reverse(quorum.0.reverse_bits()));
        quorums
    }

    pub fn ballot(&self, rank: Rank) -> Ballot {
        self.numbering.ballot(rank)
    }

    pub fn name(&self, node: NodeId) -> &'a str {
        &self.typed.nodes[node.index()].name
    }

    /// Returns the names of rows as in "S1 and S2".
    pub fn and(&self, rows: NodeSet) -> String {
        and(rows.iter().map(|node| self.name(node)))
    }

    /// Returns the names of rows as in "S1 or S2".
    pub fn or(&self, rows: NodeSet) -> String {
        or(rows.iter().map(|node| self.name(node)))
    }

    /// Returns a proposal as in "red from ballot 3".
    pub fn proposal(&self, (rank, value): (Rank, Value)) -> String {
        format!("{} from ballot {}", self.values[value], self.ballot(rank))
    }

    /// Returns the words "a majority (two of three)".
    pub fn a_majority(&self) -> String {
        format!("a majority ({} of {})", number(self.majority()), number(self.rows.len()))
    }
}

/// Returns the cells of some rows in one column.
pub fn cells(rows: NodeSet, column: usize) -> Vec<Cell> {
    rows.iter().map(|node| Cell { row: node.index(), column }).collect()
}

/// Returns all subsets, from the empty one on.
pub fn subsets(set: NodeSet) -> impl Iterator<Item = NodeSet> {
    std::iter::successors(Some(0), move |last: &u32| Some(last.wrapping_sub(set.0) & set.0).filter(|next| *next > 0))
        .map(NodeSet)
}

/// Returns a value that is not typed, but looks like the typed ones.
fn unused_value(typed: &[&str]) -> &'static str {
    let candidates = match typed.first().map(|value| value.as_bytes()) {
        Some([b'A'..=b'Z']) => "X Y Z W V U T R",
        Some([b'a'..=b'z']) => "x y z w v u t r",
        _ => "red blue green yellow orange white black grey",
    };
    candidates.split(' ').find(|value| !typed.contains(value)).unwrap_or("other")
}
