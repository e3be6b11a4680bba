//! A depth-first search for a Raft history that leads to the given logs. It works backwards, undoing one term at a
//! time, and tracks the set of logs that each node may have had. Logs are identified by their ids in [`PossibleLogs`].
//!
//! To undo a term, it branches on the leader, the leader's log and the voters. It need not branch on replication: a
//! follower with a prefix of the leader's log may have had any log that an AppendEntries turns into that prefix. A
//! *hidden* leader is one that the input neither names nor shows an entry of.

use super::periods::Period;
use super::possible_logs::{EMPTY, PossibleLogs};
use super::reconstruct::{Step, reconstruct};
use super::set::LogSet;
use crate::position::MAX_NODES;
use crate::raft::cluster::{Cluster, entries_before};
use crate::raft::history::{Leadership, last_term_and_index};

/// The logs that each node may have.
type State = [LogSet; MAX_NODES];

/// The budget that creating a state uses. Comparing two states uses 1.
const STATE_COST: u64 = 20;

/// Why a search ends early.
pub enum Stop {
    Found(Vec<Leadership>),
    OutOfWork,
}

/// What the search needs to know about a period.
struct PeriodFacts {
    /// The logs that can exist before it.
    earlier: LogSet,
    /// For each divergent branch that must exist at the end of the period, the logs that contain it.
    branches: Vec<LogSet>,
    /// The log with which the leader was elected, if an entry of its term survives.
    base: Option<usize>,
    /// The logs that the leader can end with.
    final_logs: LogSet,
    /// The nodes that may have seen it, the likeliest leader first.
    nodes: Vec<usize>,
    /// The log of each node before it, if every entry arrived in its own term.
    likely_logs: Vec<usize>,
}

/// An explored state, with the numbers of terms and hidden leaders that were still available.
struct Visit {
    state: State,
    terms: usize,
    hidden_leaders: usize,
}

pub struct Search<'a> {
    cluster: &'a Cluster,
    periods: &'a [Period],
    possible: &'a PossibleLogs,
    facts: Vec<PeriodFacts>,
    visits: Vec<Vec<Visit>>,
    /// The terms that have been undone, the latest first.
    path: Vec<Step>,
    work_left: u64,
    /// The minimum number of periods left to undo so far, which shows where the search got stuck.
    pub min_periods_left: usize,
    /// Whether a history failed validation. Its states may have pruned a valid one, so an exhausted search proves
    /// nothing.
    pub is_inconclusive: bool,
}

impl<'a> Search<'a> {
    pub fn new(cluster: &'a Cluster, periods: &'a [Period], possible: &'a PossibleLogs, work_left: u64) -> Self {
        let facts = periods.iter().map(|period| PeriodFacts::of(period, cluster, possible)).collect();
        let visits = periods.iter().map(|_| Vec::new()).collect();
        let path = Vec::new();
        let min_periods_left = periods.len();
        Search { cluster, periods, possible, facts, visits, path, work_left, min_periods_left, is_inconclusive: false }
    }

    /// Tries all histories with at most `hidden_leaders` hidden leaders. Returns `Ok` if none leads to the logs.
    pub fn run(&mut self, hidden_leaders: usize) -> Result<(), Stop> {
        let mut state = State::default();
        for (set, (log, &max_term)) in state.iter_mut().zip(self.cluster.logs.iter().zip(&self.cluster.max_terms)) {
            let any = || self.possible.matching(|log| last_term_and_index(log).0 <= max_term);
            *set = log.as_ref().map_or_else(any, |log| LogSet::of(self.possible.id_of(log)));
        }
        self.visits.iter_mut().for_each(Vec::clear);
        self.undo_periods(self.periods.len(), hidden_leaders, &state)
    }

    /// Undoes the earliest `periods_left` periods, latest first.
    fn undo_periods(&mut self, periods_left: usize, hidden_leaders: usize, state: &State) -> Result<(), Stop> {
        let nodes = &state[..self.cluster.size()];
        let can_hold = |period: usize| has_holders(&self.facts[period].branches, nodes, 0);
        if nodes.iter().any(|set| set.is_empty()) || !periods_left.checked_sub(1).is_none_or(can_hold) {
            return Ok(());
        }
        self.min_periods_left = self.min_periods_left.min(periods_left);
        if let Some(period) = periods_left.checked_sub(1) {
            return self.undo_terms(period, self.periods[period].terms(), hidden_leaders, state);
        }
        if let Some(history) = reconstruct(self.cluster, self.periods, self.possible, &self.path) {
            return Err(Stop::Found(history));
        }
        self.is_inconclusive = true;
        Ok(())
    }

    /// Undoes the first `terms` terms of a period, and all before them.
    fn undo_terms(&mut self, period: usize, terms: usize, hidden_leaders: usize, state: &State) -> Result<(), Stop> {
        let is_optional = !self.periods[period].has_leader();
        if terms > 0 && !self.record_visit(period, terms, hidden_leaders, state)? {
            return Ok(());
        }
        if terms == 0 || is_optional {
            self.undo_periods(period, hidden_leaders, &state.map(|set| set & self.facts[period].earlier))?;
        }
        if terms == 0 || (is_optional && hidden_leaders == 0) {
            return Ok(());
        }
        let hidden_leaders = hidden_leaders - usize::from(is_optional);
        for (leader, elected_with, log) in self.leader_choices(period, state) {
            self.path.push(Step { period, leader, elected_with, log, after: *state });
            for earlier in self.undo(period, leader, elected_with, log, state) {
                self.spend(STATE_COST)?;
                self.undo_terms(period, terms - 1, hidden_leaders, &earlier)?;
            }
            self.spend(STATE_COST)?;
            self.path.pop();
        }
        Ok(())
    }

    /// Records a state and returns `true`, unless an explored state subsumes it.
    fn record_visit(
        &mut self,
        period: usize,
        terms: usize,
        hidden_leaders: usize,
        state: &State,
    ) -> Result<bool, Stop> {
        let terms = terms.min(EFFECTIVELY_UNLIMITED);
        let hidden_leaders = hidden_leaders.min(EFFECTIVELY_UNLIMITED);
        let covers = |larger: &State, smaller: &State| {
            smaller.iter().zip(larger).all(|(smaller, larger)| smaller.is_subset(larger))
        };
        let visits = &mut self.visits[period];
        let found = visits.iter().rev().position(|seen| {
            seen.terms >= terms && seen.hidden_leaders >= hidden_leaders && covers(&seen.state, state)
        });
        let work = found.unwrap_or(visits.len());
        if found.is_none() {
            visits.push(Visit { state: *state, terms, hidden_leaders });
        }
        self.spend(work as u64)?;
        Ok(found.is_none())
    }

    /// Returns each possible leader of a term, with its logs at the term's beginning and at its end.
    fn leader_choices(&self, period: usize, state: &State) -> Vec<(usize, usize, usize)> {
        let facts = &self.facts[period];
        let Period { first, leader: named, .. } = self.periods[period];
        let mut leader_choices = Vec::new();
        for (rank, &leader) in facts.nodes.iter().enumerate() {
            // Nodes with the same possible logs are symmetric, so try only one. The input's leader is an exception.
            let is_unnamed = |node: usize| self.cluster.leader.is_none_or(|(named, _)| named != node);
            let is_equivalent =
                |&other: &usize| state[other] == state[leader] && is_unnamed(other) && is_unnamed(leader);
            let is_skipped = match named {
                Some(named) => named != leader,
                None => facts.nodes[..rank].iter().any(is_equivalent),
            };
            if is_skipped {
                continue;
            }
            for log in (state[leader] & facts.final_logs).iter() {
                let bases = match facts.base {
                    Some(base) => LogSet::of(base),
                    // The log ends in a vanished entry of this period, which this leader may have appended.
                    None if last_term_and_index(&self.possible.logs[log]).0 == first => {
                        let surviving_len = self.possible.logs[log].len() - 1;
                        let has_surviving_part = |&base: &usize| {
                            self.possible.has_vanished(base) || self.possible.logs[base].len() == surviving_len
                        };
                        self.possible.prefixes[log].iter().filter(has_surviving_part).collect()
                    }
                    None => LogSet::of(log),
                };
                leader_choices.extend(bases.iter().map(|base| (leader, base, log)));
            }
        }
        leader_choices.sort_by_key(|&(_, _, log)| self.possible.has_vanished(log));
        leader_choices
    }

    /// Returns the states before a term, one for each choice of voters, the likeliest first.
    fn undo(&self, period: usize, leader: usize, elected_with: usize, log: usize, after: &State) -> Vec<State> {
        let facts = &self.facts[period];
        let willing = self.possible.voters[elected_with];
        let mut state = *after;
        let mut votes_needed = self.cluster.majority() - 1;
        let mut undecided = Vec::new();
        for &node in facts.nodes.iter().filter(|&&node| node != leader) {
            // The longest prefix replaces the most logs.
            if let Some(received) = (after[node] & self.possible.prefixes[log]).last() {
                state[node] = state[node] | self.possible.replaced[received];
            }
            let allowed = if facts.base.is_some() { facts.earlier } else { facts.final_logs };
            state[node] = state[node] & allowed;
            if state[node].is_empty() {
                return Vec::new();
            } else if state[node].is_subset(&willing) {
                votes_needed = votes_needed.saturating_sub(1);
            } else if !(state[node] & willing).is_empty() {
                undecided.push(node);
            }
        }
        state[leader] = LogSet::of(elected_with);
        // Put the likely voters first, because subsets with low bits are tried first.
        undecided.sort_by_key(|&node| !(state[node] & willing).contains(facts.likely_logs[node]));
        let subsets = (0..1_u32 << undecided.len()).filter(|subset| subset.count_ones() as usize == votes_needed);
        let vote = |subset: u32| {
            let mut state = state;
            let voters = undecided.iter().enumerate().filter(|(bit, _)| subset >> bit & 1 == 1);
            for (_, &node) in voters {
                state[node] = state[node] & willing;
            }
            state
        };
        subsets.map(vote).collect()
    }

    fn spend(&mut self, work: u64) -> Result<(), Stop> {
        self.work_left = self.work_left.checked_sub(work).ok_or(Stop::OutOfWork)?;
        Ok(())
    }
}

/// With this many terms or leaders left, one more makes no difference.
const EFFECTIVELY_UNLIMITED: usize = 100;

/// Returns whether each branch can be assigned to a different node, excluding the nodes in the bit mask `taken`.
fn has_holders(branches: &[LogSet], nodes: &[LogSet], taken: u32) -> bool {
    let Some((&branch, others)) = branches.split_first() else { return true };
    let holds = |&node: &usize| taken >> node & 1 == 0 && !(nodes[node] & branch).is_empty();
    (0..nodes.len()).filter(holds).any(|node| has_holders(others, nodes, taken | 1 << node))
}

impl PeriodFacts {
    fn of(period: &Period, cluster: &Cluster, possible: &PossibleLogs) -> PeriodFacts {
        let written = cluster.written_in(period.first);
        let branches = cluster.branches_before(period.first.saturating_add(1));
        let mut nodes: Vec<usize> =
            (0..cluster.size()).filter(|&node| cluster.max_terms[node] >= period.last).collect();
        let has_all = |log: &Vec<_>| written.is_none_or(|written| log.starts_with(written));
        // Prefer nodes that still have all entries of the term, then nodes with unknown logs.
        nodes.sort_by_key(|&node| cluster.logs[node].as_ref().map_or(1, |log| if has_all(log) { 0 } else { 2 }));
        let likely_logs =
            |log: &Option<Vec<_>>| log.as_ref().map_or(EMPTY, |log| possible.id_of(entries_before(log, period.first)));
        PeriodFacts {
            earlier: possible.matching(|log| last_term_and_index(log).0 < period.first),
            branches: branches.iter().map(|branch| possible.matching(|log| log.starts_with(branch))).collect(),
            base: written.map(|written| possible.id_of(entries_before(written, period.first))),
            final_logs: possible.matching(|log| {
                last_term_and_index(log).0 <= period.first && log.starts_with(written.unwrap_or_default())
            }),
            nodes,
            likely_logs: cluster.logs.iter().map(likely_logs).collect(),
        }
    }
}
