//! Searches for a Paxos history that leads to a position (the acceptor states that the user entered).
//!
//! An acceptor takes part in ballots in ascending order, so every run can be sorted by ballot. The search goes from the
//! highest ballot down. Each proposal adds a *constraint* on the lower ballots: a majority of promises must report its
//! value as the highest, or report nothing. The constraint's *members* are the acceptors that could be in that
//! majority. It is met once a member accepts the value in a lower ballot. A member that accepts another value is
//! removed, and the constraint fails when fewer than a majority remain.
//!
//! The position may hide events: ballots that it does not mention, and acceptances that were overwritten later. The
//! search tries all of those that meet a constraint, cheapest history first. A *late* acceptance is one that happens
//! after the position, because its message was delayed.
//!
//! For example, blue in ballot 5 of three acceptors adds a constraint with the members S1, S2 and S3. If S1 has
//! accepted red in ballot 3, S2 and S3 remain, and are still a majority. If S2 has accepted red too, the constraint
//! fails. A [`Vote`] is one such step: a ballot, its value and its acceptors.

use super::cluster::{Cluster, SPARE_BALLOTS, Value, subsets};
use super::history::{History, Vote};
use super::numbering::Rank;
use crate::answer::Effort;
use consensus_protocols::protocol::{NodeId, NodeSet};
use std::cell::Cell;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// What a history must do, besides leading to the position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// Nothing else is required.
    Reach,
    /// No majority accepts a proposal.
    ChooseNothing,
    /// A new ballot can propose `value` after promises from a majority among `members`. Before that, `late` can accept
    /// older ballots.
    Propose { value: Value, members: NodeSet, late: Option<NodeId> },
    /// After the position, `late` accepts `value` from an older ballot.
    Accept { value: Value, late: NodeId },
}

/// The search has used up its steps.
#[derive(Clone, Copy, Debug)]
pub(super) struct GaveUp;

/// The steps that are left for all searches of one answer.
pub(super) struct Budget {
    steps_left: Cell<usize>,
}

impl Budget {
    pub(super) fn new(effort: Effort) -> Budget {
        let steps = match effort {
            Effort::Quick => 1_000_000,
            Effort::Full => 100_000_000,
        };
        Budget { steps_left: Cell::new(steps) }
    }

    pub(crate) fn is_spent(&self) -> bool {
        self.steps_left.get() == 0
    }

    fn spend(&self, steps: usize) -> Result<(), GaveUp> {
        self.steps_left.set(self.steps_left.get().saturating_sub(steps));
        if self.is_spent() { Err(GaveUp) } else { Ok(()) }
    }
}

/// The budget that creating one search state uses.
const STEPS_PER_STATE: usize = 8;

// Penalties for events that make a history harder to explain.
const HIDDEN_BALLOT_COST: usize = 8;
const HIDDEN_ACCEPTANCE_COST: usize = 2;
const FUTURE_PROMISES_COST: usize = 20;

/// One ballot of the position, or a range of unused ballots.
#[derive(Clone, Copy)]
struct BallotRange {
    first: Rank,
    last: Rank,
    /// The value that the position shows for this ballot, if any.
    value: Option<Value>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ConstraintKind {
    /// The promises come before the position.
    PastPromises,
    /// The promises can come after the position.
    FuturePromises,
    /// The late acceptor must accept the value.
    LateAcceptance,
}

#[derive(Clone, Copy)]
struct Constraint {
    kind: ConstraintKind,
    value: Value,
    members: NodeSet,
}

impl Constraint {
    fn implies(&self, other: &Constraint) -> bool {
        (self.kind, self.value) == (other.kind, other.value) && self.members.is_subset(other.members)
    }

    fn is_met(&self, value: Value, acceptors: NodeSet, late: NodeSet) -> bool {
        let counted = match self.kind {
            ConstraintKind::PastPromises => acceptors,
            ConstraintKind::FuturePromises => acceptors.union(late),
            ConstraintKind::LateAcceptance => late,
        };
        self.value == value && !self.members.is_disjoint(counted)
    }
}

/// A search state: the higher ballots are decided, and the lower ones must meet `constraints`.
#[derive(Clone)]
struct State {
    /// The index of the ballot range to decide next.
    range: usize,
    /// The number of ballots in that range that already have a vote.
    used: Rank,
    /// The acceptor that must still accept a lower ballot late, if any. It cannot have taken part in any ballot above
    /// that one before the position.
    late: NodeSet,
    constraints: Vec<Constraint>,
    cost: usize,
    /// The index of the parent state, and the vote that led here. The vote provisionally has the first ballot of its
    /// range.
    parent: Option<(usize, Option<Vote>)>,
}

impl State {
    /// Returns the state in which no ballot is decided, and only the goal constrains the history.
    fn initial(cluster: &Cluster<'_>, goal: Goal) -> State {
        let (constraint, late) = match goal {
            Goal::Reach | Goal::ChooseNothing => (None, None),
            Goal::Propose { value, members, late } => {
                (Some(Constraint { kind: ConstraintKind::FuturePromises, value, members }), late)
            }
            Goal::Accept { value, late } => {
                (Some(Constraint { kind: ConstraintKind::LateAcceptance, value, members: cluster.all() }), Some(late))
            }
        };
        let late = NodeSet::from_iter(late);
        let constraints = Vec::from_iter(constraint);
        State { range: 0, used: 0, late, constraints, cost: 0, parent: None }
    }

    fn count_met(&self, value: Value, acceptors: NodeSet, late: NodeSet) -> usize {
        self.constraints.iter().filter(|constraint| constraint.is_met(value, acceptors, late)).count()
    }

    /// Returns whether a vote would meet fewer constraints without any one of its `hidden` or late acceptors.
    fn is_minimal(&self, vote: Vote, hidden: NodeSet) -> bool {
        let Vote { value, acceptors, .. } = vote;
        let late = NodeSet::from_iter(vote.late);
        let met = self.count_met(value, acceptors, late);
        if hidden.iter().any(|node| self.count_met(value, acceptors.difference(NodeSet::of(node)), late) >= met) {
            return false;
        }
        late.is_empty() || self.count_met(value, acceptors, NodeSet::default()) < met
    }

    /// Returns whether every solution for `other` also solves this state. Both must be at the same range.
    fn subsumes(&self, other: &State) -> bool {
        let is_implied =
            |required: &Constraint| other.constraints.iter().any(|constraint| constraint.implies(required));
        self.late == other.late && self.used <= other.used && self.constraints.iter().all(is_implied)
    }
}

/// A state that waits to be expanded. The lowest cost goes first, then the most progress, then the oldest state.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Queued {
    cost: Reverse<usize>,
    range: usize,
    index: Reverse<usize>,
}

impl Queued {
    fn new(state: &State, index: usize) -> Queued {
        Queued { cost: Reverse(state.cost), range: state.range, index: Reverse(index) }
    }
}

/// Returns the simplest history that leads to the position and reaches the goal, or `None` if there is none.
pub(super) fn search(cluster: &Cluster<'_>, goal: Goal, budget: &Budget) -> Result<Option<History>, GaveUp> {
    if cluster.proposals_sharing_ballot().is_some() {
        return Ok(None);
    }
    let search = Search { cluster, goal, ranges: ranges(cluster) };
    let mut states = vec![State::initial(cluster, goal)];
    let mut queue = BinaryHeap::from([Queued::new(&states[0], 0)]);
    let mut expanded: Vec<Vec<usize>> = vec![Vec::new(); search.ranges.len()];
    while let Some(Queued { range, index: Reverse(index), .. }) = queue.pop() {
        let state = &states[index];
        let Some(visited) = expanded.get_mut(range) else {
            // All ranges are decided.
            if state.late.is_empty() {
                return Ok(Some(search.history(&states, index)));
            }
            continue;
        };
        let subsumed_by = visited.iter().position(|other| states[*other].subsumes(state));
        let comparisons = subsumed_by.unwrap_or(visited.len());
        budget.spend(1 + comparisons)?;
        if subsumed_by.is_none() {
            visited.push(index);
            for next in search.successors(state, index, budget)? {
                queue.push(Queued::new(&next, states.len()));
                states.push(next);
            }
        }
    }
    Ok(None)
}

/// Divides all ballots into ranges, highest first.
fn ranges(cluster: &Cluster<'_>) -> Vec<BallotRange> {
    let mut ranges = Vec::new();
    let mut first = 1;
    let proposals = cluster.proposals();
    for rank in cluster.ballots() {
        if first < rank {
            ranges.push(BallotRange { first, last: rank - 1, value: None });
        }
        let value = proposals.iter().find(|(ballot, _)| *ballot == rank).map(|(_, value)| *value);
        ranges.push(BallotRange { first: rank, last: rank, value });
        first = rank + 1;
    }
    ranges.push(BallotRange { first, last: first + SPARE_BALLOTS, value: None });
    ranges.reverse();
    ranges
}

struct Search<'a> {
    cluster: &'a Cluster<'a>,
    goal: Goal,
    ranges: Vec<BallotRange>,
}

impl Search<'_> {
    /// Returns the states that result from skipping the current range or adding one vote to it.
    fn successors(&self, state: &State, index: usize, budget: &Budget) -> Result<Vec<State>, GaveUp> {
        let BallotRange { first, last, value: given_value } = self.ranges[state.range];
        let mut successors = Vec::new();
        if !state.late.is_subset(self.cluster.may_still_accept(first)) || self.has_too_many_values(state, last) {
            return Ok(successors);
        }
        let mut values = Vec::from_iter(given_value);
        if given_value.is_none() {
            successors.push(State { range: state.range + 1, used: 0, parent: Some((index, None)), ..state.clone() });
            let has_unused_ballot = first + state.used <= last;
            if has_unused_ballot {
                values.extend(state.constraints.iter().map(|constraint| constraint.value));
            }
            values.sort_unstable();
            values.dedup();
        }
        for value in values {
            self.try_votes(state, index, value, budget, &mut successors)?;
        }
        budget.spend(STEPS_PER_STATE * successors.len())?;
        Ok(successors)
    }

    /// Adds a successor for each useful set of acceptors that can accept `value` in the current range.
    fn try_votes(
        &self,
        state: &State,
        index: usize,
        value: Value,
        budget: &Budget,
        successors: &mut Vec<State>,
    ) -> Result<(), GaveUp> {
        let ballot = self.ranges[state.range].first;
        let holders = self.cluster.holders(ballot);
        let candidates = self.cluster.may_have_accepted(ballot).difference(state.late);
        let subset_count = 1 << candidates.len();
        budget.spend(subset_count)?;

        for hidden in subsets(candidates) {
            let acceptors = holders.union(hidden);
            if self.goal == Goal::ChooseNothing && acceptors.len() >= self.cluster.majority() {
                continue;
            }
            for late in subsets(state.late) {
                let vote = Vote { ballot, value, acceptors, late: late.iter().next() };
                if !acceptors.union(late).is_empty() && state.is_minimal(vote, hidden) {
                    self.apply_vote(state, index, vote, successors);
                }
            }
        }
        Ok(())
    }

    /// Returns whether the constraints and the given proposals up to `ballot` need more values than the acceptors can
    /// hold at once.
    fn has_too_many_values(&self, state: &State, ballot: Rank) -> bool {
        let cluster = self.cluster;
        let holders = cluster.select(|row| row.accepted.is_some_and(|(rank, _)| rank <= ballot));
        let held = holders.difference(state.late).iter().filter_map(|node| cluster.rows[node.index()].accepted);
        let values = held.map(|(_, value)| value).chain(state.constraints.iter().map(|constraint| constraint.value));
        let value_mask = values.fold(0_u32, |mask, value| mask | (1 << value));
        let distinct_values = value_mask.count_ones() as usize;
        holders.len() >= cluster.max_values() && distinct_values > cluster.max_values()
    }

    /// Adds the states that result from `vote` to `successors`, unless the vote makes a constraint fail.
    fn apply_vote(&self, state: &State, index: usize, vote: Vote, successors: &mut Vec<State>) {
        let cluster = self.cluster;
        let Vote { ballot, value, acceptors, .. } = vote;
        let late = NodeSet::from_iter(vote.late);
        let mut unmet: Vec<Constraint> = state.constraints.clone();
        unmet.retain(|constraint| !constraint.is_met(value, acceptors, late));
        for constraint in unmet.iter_mut().filter(|constraint| constraint.kind != ConstraintKind::LateAcceptance) {
            constraint.members = constraint.members.difference(acceptors);
            if constraint.members.len() < cluster.majority() {
                return;
            }
        }
        let is_given = self.ranges[state.range].value.is_some();
        let (range, used) = if is_given { (state.range + 1, 0) } else { (state.range, state.used + 1) };
        let ballot_cost = if is_given { 0 } else { HIDDEN_BALLOT_COST };
        let cost = state.cost + ballot_cost + self.hidden_acceptance_cost(vote);

        // The late acceptor either has no further late acceptance, or also accepts a lower ballot late.
        for late in subsets(late).map(|done| state.late.difference(done)) {
            let mut add_successor = |kind: ConstraintKind, members: NodeSet, cost: usize| {
                if members.len() >= cluster.majority() {
                    let constraints = unmet.iter().copied().chain([Constraint { kind, value, members }]).collect();
                    successors.push(State { range, used, late, constraints, cost, parent: Some((index, Some(vote))) });
                }
            };
            add_successor(ConstraintKind::PastPromises, cluster.may_have_promised(ballot).difference(late), cost);
            // A ballot that nobody has accepted yet can still collect its promises after the position.
            if acceptors.is_empty() {
                add_successor(
                    ConstraintKind::FuturePromises,
                    cluster.may_ever_promise(ballot),
                    cost + FUTURE_PROMISES_COST,
                );
            }
        }
    }

    /// Returns the penalty for the acceptances of a vote that the position does not show. An acceptor that is not known
    /// to end with the same value costs one more.
    fn hidden_acceptance_cost(&self, vote: Vote) -> usize {
        let hidden = vote.acceptors.difference(self.cluster.holders(vote.ballot));
        let same_value = self.cluster.select(|row| row.accepted.is_some_and(|(_, value)| value == vote.value));
        HIDDEN_ACCEPTANCE_COST * hidden.len() + hidden.difference(same_value).len()
    }

    /// Builds the history from the path to the final state `last`. Votes in the same range get ascending ballots.
    fn history(&self, states: &[State], last: usize) -> History {
        let cluster = self.cluster;
        let path = std::iter::successors(states[last].parent, |(index, _)| states[*index].parent);
        let mut votes: Vec<Vote> = Vec::new();
        for (parent, vote) in path.filter_map(|(index, vote)| Some((&states[index], vote?))) {
            let first = votes.last().map_or(0, |lower| lower.ballot + 1).max(vote.ballot);
            let last = self.ranges[parent.range].last - parent.used;
            let promisers = cluster.may_have_promised(first).difference(NodeSet::from_iter(vote.late));
            let proposers = if vote.acceptors.is_empty() { promisers } else { vote.acceptors };
            let ballot = cluster.numbering.pick(first..=last, |node| proposers.contains(node));
            votes.push(Vote { ballot, ..vote });
        }
        History { votes }
    }
}
