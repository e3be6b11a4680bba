//! A depth-first search for a Raft history that leads to the given logs. It works backwards, undoing one term at a
//! time, and tracks the set of logs that each node may have had. Logs are identified by their ids in [`PossibleLogs`].
//!
//! To undo a term, it branches on the leader, the leader's log and the voters. It need not branch on replication: a
//! follower with a prefix of the leader's log may have had any log that an AppendEntries turns into that prefix. A
//! *hidden* leader is one that the input neither names nor shows an entry of.
//!
//! A [`Period`] is either one term that must have had a leader, or a range of terms that left no trace. Logs with
//! entries of terms 1 and 4 have the periods 1, 2–3 and 4. A *branch* is a known log prefix that conflicts with the
//! other branches, so each needs a node of its own.
//!
//! The recursive methods return `Ok(())` at a dead end. A history that is found ends the recursion as
//! `Err(Stop::Found)`.

use super::periods::Period;
use super::possible_logs::{EMPTY, PossibleLogs};
use super::reconstruct::{Step, reconstruct};
use super::set::LogSet;
use crate::position::MAX_NODES;
use crate::raft::cluster::{Cluster, entries_before};
use crate::raft::history::{Leadership, last_term};

/// The logs that each node may have.
type State = [LogSet; MAX_NODES];

/// The budget that creating a state uses. Comparing two states uses 1.
const STATE_COST: u64 = 20;

/// Why a search ends early.
pub(super) enum Stop {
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
    elected_with: Option<usize>,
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

/// A possible leader of a term, with its logs at the start and at the end of the term.
#[derive(Clone, Copy)]
struct LeaderChoice {
    leader: usize,
    elected_with: usize,
    log: usize,
}

pub(super) struct Search<'a> {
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
    pub(super) fn new(cluster: &'a Cluster, periods: &'a [Period], possible: &'a PossibleLogs, work_left: u64) -> Self {
        let facts = periods.iter().map(|period| PeriodFacts::of(period, cluster, possible)).collect();
        let visits = periods.iter().map(|_| Vec::new()).collect();
        let path = Vec::new();
        let min_periods_left = periods.len();
        Search { cluster, periods, possible, facts, visits, path, work_left, min_periods_left, is_inconclusive: false }
    }

    /// Tries all histories with at most `hidden_leaders` hidden leaders. Returns `Ok` if none leads to the logs.
    pub(super) fn run(&mut self, hidden_leaders: usize) -> Result<(), Stop> {
        let mut state = State::default();
        for (node, final_log) in self.cluster.logs.iter().enumerate() {
            state[node] = match final_log {
                Some(log) => LogSet::of(self.possible.id_of(log)),
                None => self.possible.matching(|log| last_term(log) <= self.cluster.max_terms[node]),
            };
        }
        self.visits.iter_mut().for_each(Vec::clear);
        self.undo_periods(self.periods.len(), hidden_leaders, &state)
    }

    /// Undoes the earliest `periods_left` periods, latest first.
    fn undo_periods(&mut self, periods_left: usize, hidden_leaders: usize, state: &State) -> Result<(), Stop> {
        let nodes = &state[..self.cluster.size()];
        if nodes.iter().any(|set| set.is_empty()) {
            return Ok(());
        }
        if periods_left > 0 && !has_holders(&self.facts[periods_left - 1].branches, nodes, 0) {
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
    fn undo_terms(
        &mut self,
        period: usize,
        terms: usize,
        mut hidden_leaders: usize,
        state: &State,
    ) -> Result<(), Stop> {
        if terms == 0 {
            return self.leave_period(period, hidden_leaders, state);
        }
        if !self.record_visit(period, terms, hidden_leaders, state)? {
            return Ok(());
        }
        if !self.periods[period].has_leader() {
            // First try the remaining terms without a leader, and only then with a hidden leader.
            self.leave_period(period, hidden_leaders, state)?;
            if hidden_leaders == 0 {
                return Ok(());
            }
            hidden_leaders -= 1;
        }

        for choice in self.leader_choices(period, state) {
            let LeaderChoice { leader, elected_with, log } = choice;
            self.path.push(Step { period, leader, elected_with, log, after: *state });
            for earlier in self.states_before(period, choice, state) {
                self.spend(STATE_COST)?;
                self.undo_terms(period, terms - 1, hidden_leaders, &earlier)?;
            }
            self.spend(STATE_COST)?;
            self.path.pop();
        }
        Ok(())
    }

    /// Continues with the periods before `period`, keeping only the logs that can exist by then.
    fn leave_period(&mut self, period: usize, hidden_leaders: usize, state: &State) -> Result<(), Stop> {
        let earlier_state = state.map(|logs| logs & self.facts[period].earlier);
        self.undo_periods(period, hidden_leaders, &earlier_state)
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

    /// Returns the possible leaders of a term. Those that end with a vanished (later overwritten) entry come last.
    fn leader_choices(&self, period: usize, state: &State) -> Vec<LeaderChoice> {
        let facts = &self.facts[period];
        let mut choices = Vec::new();
        for (rank, &leader) in facts.nodes.iter().enumerate() {
            let is_skipped = match self.periods[period].leader {
                Some(named) => named != leader,
                None => facts.nodes[..rank].iter().any(|&tried| self.are_symmetric(tried, leader, state)),
            };
            if is_skipped {
                continue;
            }
            for log in (state[leader] & facts.final_logs).iter() {
                for elected_with in self.election_logs(period, log).iter() {
                    choices.push(LeaderChoice { leader, elected_with, log });
                }
            }
        }
        choices.sort_by_key(|choice| self.possible.has_vanished(choice.log));
        choices
    }

    /// Returns whether two nodes are interchangeable: they have the same possible logs, and neither leads in the input.
    fn are_symmetric(&self, one: usize, other: usize, state: &State) -> bool {
        state[one] == state[other] && self.cluster.leader.is_none_or(|(leader, _)| leader != one && leader != other)
    }

    /// Returns the logs with which a leader may have been elected, if it ends its term with `log`.
    fn election_logs(&self, period: usize, log: usize) -> LogSet {
        if let Some(elected_with) = self.facts[period].elected_with {
            return LogSet::of(elected_with);
        }
        if last_term(&self.possible.logs[log]) != self.periods[period].first {
            return LogSet::of(log);
        }
        // The log ends in a vanished entry of this period, which this leader may have appended.
        let surviving_len = self.possible.logs[log].len() - 1;
        let has_surviving_part =
            |&base: &usize| self.possible.has_vanished(base) || self.possible.logs[base].len() == surviving_len;
        self.possible.prefixes[log].iter().filter(has_surviving_part).collect()
    }

    /// Returns the states before a term, one for each choice of voters, the likeliest first.
    fn states_before(&self, period: usize, choice: LeaderChoice, after: &State) -> Vec<State> {
        let LeaderChoice { leader, elected_with, log } = choice;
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
            let allowed = if facts.elected_with.is_some() { facts.earlier } else { facts.final_logs };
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
        choose_voters(&state, &undecided, votes_needed, willing)
    }

    fn spend(&mut self, work: u64) -> Result<(), Stop> {
        self.work_left = self.work_left.checked_sub(work).ok_or(Stop::OutOfWork)?;
        Ok(())
    }
}

/// With this many terms or leaders left, one more makes no difference.
const EFFECTIVELY_UNLIMITED: usize = 100;

/// Returns one state for each way to pick `count` voters from `nodes`. A voter is restricted to the `willing` logs.
fn choose_voters(state: &State, nodes: &[usize], count: usize, willing: LogSet) -> Vec<State> {
    let mut states = Vec::new();
    for mask in (0..1_u32 << nodes.len()).filter(|mask| mask.count_ones() as usize == count) {
        let mut restricted = *state;
        for (bit, &node) in nodes.iter().enumerate() {
            if has_bit(mask, bit) {
                restricted[node] = state[node] & willing;
            }
        }
        states.push(restricted);
    }
    states
}

fn has_bit(mask: u32, bit: usize) -> bool {
    mask & (1 << bit) != 0
}

/// Returns whether each branch can be assigned to a different node, excluding the nodes in the bit mask `taken`.
fn has_holders(branches: &[LogSet], nodes: &[LogSet], taken: u32) -> bool {
    let Some((&branch, others)) = branches.split_first() else { return true };
    let holds = |&node: &usize| !has_bit(taken, node) && !(nodes[node] & branch).is_empty();
    (0..nodes.len()).filter(holds).any(|node| has_holders(others, nodes, taken | (1 << node)))
}

impl PeriodFacts {
    fn of(period: &Period, cluster: &Cluster, possible: &PossibleLogs) -> PeriodFacts {
        let written = cluster.longest_prefix_ending_in(period.first);
        let branches = cluster.branches_before(period.first.saturating_add(1));
        let mut nodes: Vec<usize> =
            (0..cluster.size()).filter(|&node| cluster.max_terms[node] >= period.last).collect();
        // Prefer nodes that still have all entries of the term, then nodes with unknown logs.
        nodes.sort_by_key(|&node| match &cluster.logs[node] {
            Some(log) if log.starts_with(written.unwrap_or_default()) => 0,
            None => 1,
            Some(_) => 2,
        });
        let likely_logs =
            |log: &Option<Vec<_>>| log.as_ref().map_or(EMPTY, |log| possible.id_of(entries_before(log, period.first)));
        PeriodFacts {
            earlier: possible.matching(|log| last_term(log) < period.first),
            branches: branches.iter().map(|branch| possible.matching(|log| log.starts_with(branch))).collect(),
            elected_with: written.map(|written| possible.id_of(entries_before(written, period.first))),
            final_logs: possible
                .matching(|log| last_term(log) <= period.first && log.starts_with(written.unwrap_or_default())),
            nodes,
            likely_logs: cluster.logs.iter().map(likely_logs).collect(),
        }
    }
}
