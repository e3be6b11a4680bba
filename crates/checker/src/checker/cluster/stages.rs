//! Steers a search through a list of goals before the main search begins. A *goal* is a condition on the nodes, such as
//! "some node leads" or "node 2 has an entry".
//!
//! Each *stage* is a breadth-first search for one goal. The next stage starts only from the states that meet this goal
//! at the smallest depth. This makes deep states reachable: two stages of ten steps cost about twice as much as a
//! search of ten steps, and far less than one of twenty.
//!
//! *Marks* are a bit mask of the properties that a state or step violates, and `print` is a state's fingerprint.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::goal::Goal;
use super::state::State;
use super::transition_cache::TransitionCache;
use crate::checker::model::{Model, ModelProperty, Steps};
use crate::checker::visited::Visited;
use crate::checker::{Bounds, StopReason};

/// Returns whether `state` meets `goal`.
fn is_met(goal: &Goal, cache: &TransitionCache, state: &State) -> bool {
    let mut nodes = Vec::new();
    for &id in &state.members {
        let member = cache.member(id);
        if let Some(node_state) = member.state {
            nodes.push((member.node, cache.handlers.summary(node_state)));
        }
    }
    goal.conditions.iter().all(|condition| nodes.iter().any(|(node, summary)| condition.is_met(*node, summary)))
}

/// A state that meets a goal, and the steps to it.
#[derive(Clone, Debug)]
pub(crate) struct GoalState {
    /// The state in which the goal holds.
    pub state: State,
    /// The steps from an initial state.
    pub steps: Vec<ClusterStep>,
}

/// The combined results of the stages so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct StageResults {
    /// The states in which the next stage begins; empty if a goal was not reached.
    pub reached: Vec<GoalState>,
    /// The number of distinct states.
    pub unique: u64,
    /// The number of steps generated.
    pub generated: u64,
    /// The index of a property that was violated before the last goal was reached, and the steps to the violation.
    pub broken: Option<(usize, Vec<ClusterStep>)>,
    /// The text of the goal that was not reached.
    pub missed: String,
    /// The bound that a stage has hit, if any.
    pub ended: Option<StopReason>,
}

impl StageResults {
    /// Returns the number of steps to the states that meet the latest goal.
    pub(crate) fn goal_depth(&self) -> u32 {
        self.reached.first().map_or(0, |reached| reached.steps.len() as u32)
    }

    /// Returns the number of distinct states other than `reached`, which the next search counts as its initial states.
    pub(crate) fn states_before_goal(&self) -> u64 {
        self.unique - self.reached.len() as u64
    }
}

/// A node in the search tree of a stage.
struct Visit {
    state: State,
    /// The index of the parent visit or, for a root, its index among the stage's initial states.
    parent: usize,
    /// The step from the parent; `None` for a root.
    step: Option<ClusterStep>,
}

/// The states that one stage has discovered, in breadth-first order.
struct SearchTree {
    starts: Vec<GoalState>,
    visits: Vec<Visit>,
    seen: Visited,
    visit_bytes: u64,
}

impl SearchTree {
    fn new(starts: Vec<GoalState>) -> Self {
        let mut visits = Vec::with_capacity(starts.len());
        let mut seen = Visited::default();
        for (index, start) in starts.iter().enumerate() {
            seen.insert(start.state.print);
            visits.push(Visit { state: start.state.clone(), parent: index, step: None });
        }
        SearchTree { starts, visits, seen, visit_bytes: 0 }
    }

    /// Returns the steps to `visits[index]`, including the steps of earlier stages.
    fn path_to(&self, mut index: usize) -> Vec<ClusterStep> {
        let mut steps = Vec::new();
        while let Some(step) = self.visits[index].step {
            steps.push(step);
            index = self.visits[index].parent;
        }
        steps.reverse();
        let start = &self.starts[self.visits[index].parent];
        start.steps.iter().copied().chain(steps).collect()
    }

    /// Adds the new successors of `visits[index]`, and records the first violation of a property in `safety_mask`.
    fn expand(&mut self, model: &ClusterModel, index: usize, safety_mask: u64, results: &mut StageResults) {
        for (step, after, step_marks) in model.steps(&self.visits[index].state) {
            results.generated += 1;
            let mut violated = step_marks & safety_mask;
            if self.seen.insert(after.print) {
                violated |= model.marks(&after) & safety_mask;
                results.unique += 1;
                self.visit_bytes += (model.bytes(&after) + size_of::<Visit>()) as u64;
                self.visits.push(Visit { state: after, parent: index, step: Some(step) });
            }

            if violated != 0 && results.broken.is_none() {
                let property = violated.trailing_zeros() as usize;
                let mut steps = self.path_to(index);
                steps.push(step);
                results.broken = Some((property, steps));
            }
        }
    }
}

/// Returns the first of `bounds` that a search of this size has hit.
fn hit_bound(bounds: Bounds, depth: u64, states: u64, bytes: u64) -> Option<StopReason> {
    if depth >= u64::from(bounds.depth) {
        Some(StopReason::Depth)
    } else if states >= bounds.states {
        Some(StopReason::States)
    } else if bytes > bounds.bytes {
        Some(StopReason::Bytes)
    } else {
        None
    }
}

impl ClusterModel {
    /// Reaches one goal after the other, within `bounds`. Stops early if a handler fails, or if one of the model's
    /// first `safety_count` properties is violated.
    pub(crate) fn stages(&self, goals: &[Goal], safety_count: usize, bounds: Bounds) -> StageResults {
        let start = |state: &State| GoalState { state: state.clone(), steps: Vec::new() };
        let mut results =
            StageResults { reached: self.starts().iter().map(start).collect(), ..StageResults::default() };
        results.unique = results.reached.len() as u64;
        for goal in goals {
            self.search_for_goal(goal, safety_count, bounds, &mut results);
            if results.reached.is_empty() {
                goal.text().clone_into(&mut results.missed);
                break;
            }
        }
        results
    }

    /// Searches breadth-first from `results.reached`, and replaces them with the nearest states that meet `goal`.
    fn search_for_goal(&self, goal: &Goal, safety_count: usize, bounds: Bounds, results: &mut StageResults) {
        let safety_mask: u64 = ((1 << safety_count) - 1) | self.failure_mark;
        let mut depth = u64::from(results.goal_depth());
        let mut tree = SearchTree::new(std::mem::take(&mut results.reached));
        let mut level = 0..tree.visits.len();

        while !level.is_empty() && results.broken.is_none() {
            for index in level.clone() {
                let state = &tree.visits[index].state;
                if is_met(goal, &self.cache(), state) {
                    results.reached.push(GoalState { state: state.clone(), steps: tree.path_to(index) });
                }
            }
            if !results.reached.is_empty() || results.ended.is_some() {
                return;
            }

            depth += 1;
            for index in level.clone() {
                results.ended = hit_bound(bounds, depth, results.unique, tree.seen.bytes() + tree.visit_bytes);
                if results.ended.is_some() {
                    break;
                }
                tree.expand(self, index, safety_mask, results);
            }
            level = level.end..tree.visits.len();
        }
    }
}

/// A cluster model whose initial states are those that meet the last goal.
pub(crate) struct AfterGoals<'a> {
    /// The model that supplies the steps and properties.
    pub model: &'a ClusterModel,
    /// The states that meet the last goal.
    pub starts: &'a [GoalState],
}

impl Model for AfterGoals<'_> {
    type State = State;
    type Action = ClusterStep;

    fn initial(&self) -> Vec<State> {
        self.starts.iter().map(|reached| reached.state.clone()).collect()
    }

    fn successors(&self, state: &State, steps: &mut impl Steps<Self>) {
        for (step, after, marks) in self.model.steps(state) {
            steps.marked(step, after, marks);
        }
    }

    fn properties(&self) -> Vec<ModelProperty> {
        self.model.properties()
    }

    fn judge(&self, state: &State) -> u64 {
        self.model.judge(state)
    }

    fn fingerprint(&self, state: &State) -> u64 {
        self.model.fingerprint(state)
    }

    fn bytes(&self, state: &State) -> usize {
        self.model.bytes(state)
    }
}
