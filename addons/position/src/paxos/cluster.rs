//! The states of Paxos acceptors in the numeric form that the solver uses, with queries about what each acceptor may
//! have promised or accepted.
//!
//! Each acceptor is one row of the user's input. Ballots are replaced by their ranks, and values by indexes.
//! A *rank* is a ballot's one-based index among all possible ballots, so 0 means "no ballot". An acceptor keeps only
//! its last proposal: a row that shows ballot 5 may also have accepted ballot 3, unless its full history is given.

use super::numbering::{Numbering, Rank};
use crate::answer::Cell;
use crate::position::{Acceptor, Acceptors, Ballot, Promised, Proposal, Request};
use consensus_protocols::protocol::{NodeId, NodeSet, majority};
use consensus_simulation::english::{and, number, or};
use consensus_simulation::sorting::CompactSort;
use std::collections::BTreeSet;

/// An index into [`Cluster::values`].
pub(super) type Value = usize;

/// The table column that shows an acceptor's promise.
pub(crate) const PROMISE: usize = 0;
/// The table column that shows an acceptor's accepted proposal.
pub(crate) const PROPOSAL: usize = 1;

/// More unused ballots than any history needs.
pub(crate) const SPARE_BALLOTS: Rank = 1000;

/// One acceptor.
#[derive(Clone, Debug, Default)]
pub(super) struct Row {
    pub is_known: bool,
    /// Its promise, or 0 for none, if that is known.
    pub promised: Option<Rank>,
    pub accepted: Option<(Rank, Value)>,
    /// All proposals that it has accepted, if its history is given.
    pub all_accepted: Option<Vec<(Rank, Value)>>,
    /// All ballots that it has promised, if its history is given and includes the Prepare messages.
    pub all_promised: Option<Vec<Rank>>,
}

impl Row {
    /// Converts an acceptor, and adds its new values to `values`.
    fn new<'a>(node: &'a Acceptor, numbering: &Numbering, values: &mut Vec<&'a str>) -> Row {
        let Some(state) = &node.state else { return Row::default() };
        let promised = match state.promised {
            Promised::Unknown => None,
            Promised::Nothing => Some(0),
            Promised::Ballot(ballot) => Some(numbering.rank(ballot)),
        };
        let mut to_numbers =
            |proposal: &'a Proposal| (numbering.rank(proposal.ballot), intern(values, &proposal.value));
        let accepted = state.accepted.as_ref().map(&mut to_numbers);
        let mut row = Row { is_known: true, promised, accepted, ..Row::default() };
        if state.history.is_empty() {
            return row;
        }

        row.all_accepted = Some(state.granted_requests().filter_map(Request::proposal).map(to_numbers).collect());
        if promised.is_some() {
            let prepares = state.granted_requests().filter(|request| request.proposal().is_none());
            row.all_promised = Some(prepares.map(|request| numbering.rank(request.ballot())).collect());
        }
        row
    }

    /// Returns the proposals that it is known to have accepted, in ascending order.
    pub(super) fn proposals(&self) -> &[(Rank, Value)] {
        self.all_accepted.as_deref().unwrap_or(self.accepted.as_slice())
    }

    /// Returns the ballots that it is known to have promised, in ascending order.
    pub(super) fn promises(&self) -> &[Rank] {
        let last = if self.promised == Some(0) { &[] } else { self.promised.as_slice() };
        self.all_promised.as_deref().unwrap_or(last)
    }
}

/// All acceptors.
#[derive(Clone)]
pub(super) struct Cluster<'a> {
    pub input: &'a Acceptors,
    pub numbering: Numbering,
    pub rows: Vec<Row>,
    /// The given values, followed by one fresh value that represents all others.
    pub values: Vec<&'a str>,
}

impl<'a> Cluster<'a> {
    pub(super) fn of(input: &'a Acceptors) -> Cluster<'a> {
        let numbering = Numbering::of(input);
        let mut values: Vec<&str> = Vec::new();
        let rows = input.nodes.iter().map(|node| Row::new(node, &numbering, &mut values)).collect();
        values.push(unused_value(&values));
        Cluster { input, numbering, rows, values }
    }

    /// Returns a copy with all ranks multiplied by [`SPARE_BALLOTS`], which leaves unused ballots between the given
    /// ones.
    pub(crate) fn spread(&self) -> Cluster<'a> {
        let spread = |row: &Row| Row {
            promised: row.promised.map(|rank| rank * SPARE_BALLOTS),
            accepted: row.accepted.map(|(rank, value)| (rank * SPARE_BALLOTS, value)),
            all_accepted: row
                .all_accepted
                .as_ref()
                .map(|all| all.iter().map(|(rank, value)| (rank * SPARE_BALLOTS, *value)).collect()),
            all_promised: row.all_promised.as_ref().map(|all| all.iter().map(|rank| rank * SPARE_BALLOTS).collect()),
            is_known: row.is_known,
        };
        Cluster { rows: self.rows.iter().map(spread).collect(), ..self.clone() }
    }

    /// Returns the cluster with unknown rows added, up to `nodes` rows.
    pub(crate) fn enlarged(&self, nodes: usize) -> Cluster<'a> {
        let mut enlarged = self.clone();
        enlarged.rows.resize(nodes, Row::default());
        enlarged
    }

    /// Returns the value that represents all values that the input does not mention.
    pub(crate) fn fresh_value(&self) -> Value {
        self.values.len() - 1
    }

    pub(crate) fn majority(&self) -> usize {
        majority(self.rows.len())
    }

    /// Returns the maximum number of different values that the acceptors can hold at once.
    ///
    /// This is the size of the smallest set that intersects every majority: once that many acceptors have accepted
    /// something, every later ballot must adopt one of their values.
    pub(crate) fn max_values(&self) -> usize {
        self.rows.len() - self.majority() + 1
    }

    pub(super) fn all(&self) -> NodeSet {
        NodeSet::all(self.rows.len())
    }

    pub(super) fn up(&self) -> NodeSet {
        self.all().iter().filter(|node| self.input.nodes.get(node.index()).is_none_or(|input| !input.down)).collect()
    }

    pub(crate) fn select(&self, predicate: impl Fn(&Row) -> bool) -> NodeSet {
        self.all().iter().filter(|node| predicate(&self.rows[node.index()])).collect()
    }

    pub(crate) fn unknown(&self) -> NodeSet {
        self.select(|row| !row.is_known)
    }

    /// Returns the rows that show a proposal of `ballot`, as their last one or in their history.
    pub(super) fn holders(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.proposals().iter().any(|(rank, _)| *rank == ballot))
    }

    /// Returns the rows that show a promise of `ballot`.
    pub(crate) fn promisers(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.promises().contains(&ballot))
    }

    /// Returns the rows whose history is given.
    pub(crate) fn rows_with_history(&self) -> NodeSet {
        self.select(|row| row.all_accepted.is_some())
    }

    /// Returns the rows that may have promised `ballot`.
    pub(crate) fn may_have_promised(&self, ballot: Rank) -> NodeSet {
        let listed = self.select(|row| row.all_promised.is_some());
        self.may_have_promised_from(ballot).difference(listed).union(self.promisers(ballot))
    }

    /// Returns the rows that may have promised `ballot` or a higher one.
    pub(crate) fn may_have_promised_from(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.promised.is_none() || row.promises().last().is_some_and(|last| *last >= ballot))
    }

    /// Returns the rows that can promise `ballot`, in the past or in the future.
    pub(crate) fn may_ever_promise(&self, ballot: Rank) -> NodeSet {
        self.may_have_promised(ballot).union(self.may_still_accept(ballot))
    }

    /// Returns the rows that may have accepted a proposal of `ballot` without showing it.
    pub(crate) fn may_have_accepted(&self, ballot: Rank) -> NodeSet {
        self.may_have_accepted_above(ballot).difference(self.rows_with_history())
    }

    /// Returns whether the input shows every proposal that any acceptor has ever accepted.
    pub(crate) fn shows_all_acceptances(&self) -> bool {
        self.may_have_accepted(0).is_empty()
    }

    /// Returns the rows that may have accepted a proposal above `ballot`.
    pub(crate) fn may_have_accepted_above(&self, ballot: Rank) -> NodeSet {
        self.select(|row| !row.is_known || row.accepted.is_some_and(|(rank, _)| rank > ballot))
    }

    /// Returns the rows that can still accept a proposal of `ballot`.
    pub(crate) fn may_still_accept(&self, ballot: Rank) -> NodeSet {
        self.select(|row| row.promised.unwrap_or(0) <= ballot && row.accepted.is_none_or(|(rank, _)| rank < ballot))
    }

    /// Returns the rows whose promise is below their accepted ballot.
    pub(crate) fn lagging_promises(&self) -> NodeSet {
        self.select(|row| row.promised.zip(row.accepted).is_some_and(|(promised, (rank, _))| promised < rank))
    }

    /// Returns the given proposals, in ascending order.
    pub(super) fn proposals(&self) -> Vec<(Rank, Value)> {
        self.rows.iter().flat_map(Row::proposals).copied().collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns two given proposals with the same ballot but different values, which no run can produce.
    pub(crate) fn proposals_sharing_ballot(&self) -> Option<[(Rank, Value); 2]> {
        let proposals = self.proposals();
        let mut neighbours = proposals.windows(2).map(|pair| [pair[0], pair[1]]);
        neighbours.find(|[(first_rank, _), (second_rank, _)]| first_rank == second_rank)
    }

    /// Returns the highest given proposal of some rows.
    pub(crate) fn highest(&self, rows: NodeSet) -> Option<(Rank, Value)> {
        rows.iter().filter_map(|node| self.rows[node.index()].accepted).max()
    }

    /// Returns the given ballots, whether promised or accepted.
    pub(crate) fn ballots(&self) -> BTreeSet<Rank> {
        let accepted = self.rows.iter().flat_map(Row::proposals).map(|(rank, _)| rank);
        self.rows.iter().flat_map(Row::promises).chain(accepted).copied().collect()
    }

    /// Returns the minimal majorities among `members`, in lexicographic order.
    pub(crate) fn quorums(&self, members: NodeSet) -> Vec<NodeSet> {
        let mut quorums: Vec<NodeSet> = subsets(members).filter(|set| set.len() == self.majority()).collect();
        // Reversing the bit mask makes the first node the most significant.
        quorums.compact_sort_by_key(|quorum| std::cmp::Reverse(quorum.0.reverse_bits()));
        quorums
    }

    pub(crate) fn ballot(&self, rank: Rank) -> Ballot {
        self.numbering.ballot(rank)
    }

    pub(super) fn name(&self, node: NodeId) -> &'a str {
        &self.input.nodes[node.index()].name
    }

    /// Returns the names of rows as in "S1 and S2".
    pub(crate) fn names(&self, rows: NodeSet) -> String {
        and(rows.iter().map(|node| self.name(node)))
    }

    /// Returns the names of rows as in "S1 or S2".
    pub(crate) fn names_with_or(&self, rows: NodeSet) -> String {
        or(rows.iter().map(|node| self.name(node)))
    }

    /// Returns a proposal as in "red from ballot 3".
    pub(crate) fn describe_proposal(&self, (rank, value): (Rank, Value)) -> String {
        format!("{} from ballot {}", self.values[value], self.ballot(rank))
    }

    /// Returns a phrase such as "a majority (two of three)".
    pub(crate) fn describe_majority(&self) -> String {
        format!("a majority ({} of {})", number(self.majority()), number(self.rows.len()))
    }
}

/// Returns the cells of some rows in one column.
pub(crate) fn cells(rows: NodeSet, column: usize) -> Vec<Cell> {
    rows.iter().map(|node| Cell { row: node.index(), column }).collect()
}

/// Returns all subsets of `set`, starting with the empty one.
pub(crate) fn subsets(set: NodeSet) -> impl Iterator<Item = NodeSet> {
    // `(subset - mask) & mask` is the next larger submask, and wraps around to 0 after the last.
    let next_subset = move |subset: &u32| Some(subset.wrapping_sub(set.0) & set.0).filter(|next| *next > 0);
    std::iter::successors(Some(0), next_subset).map(NodeSet)
}

/// Returns the index of `value` in `values`, and appends it if it is new.
fn intern<'a>(values: &mut Vec<&'a str>, value: &'a str) -> Value {
    if let Some(index) = values.iter().position(|known| *known == value) {
        return index;
    }
    values.push(value);
    values.len() - 1
}

/// Returns a value that is not given, but looks like the given ones.
fn unused_value(used: &[&str]) -> &'static str {
    let candidates = match used.first().map(|value| value.as_bytes()) {
        Some([b'A'..=b'Z']) => "X Y Z W V U T R",
        Some([b'a'..=b'z']) => "x y z w v u t r",
        _ => "red blue green yellow orange white black grey",
    };
    candidates.split(' ').find(|value| !used.contains(value)).unwrap_or("other")
}
