//! Steers a search through a list of goals before the main search begins. A *goal* is a condition on the nodes, such as
//! "some node leads" or "node 2 has an entry".
//!
//! Each *stage* is a breadth-first search for one goal. The next stage starts only from the states that meet this goal
//! at the smallest depth. This makes deep states reachable: two stages of ten steps cost about twice as much as a
//! search of ten steps, and far less than one of twenty.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::goal::Goal;
use super::state::State;
use super::transition_cache::TransitionCache;
use crate::checker::model::{Model, ModelProperty, Steps};
use crate::checker::visited::Visited;
use crate::checker::{Bounds, StopReason};

/// Returns whether `state` meets `goal`.
fn is_met(goal: &Goal, cache: &TransitionCache, state: &State) -> bool {
    let summary_if_running =
        |id: &u32| cache.member(*id).state.map(|state| (cache.member(*id).node, cache.handlers.summary(state)));
    let nodes: Vec<_> = state.members.iter().filter_map(summary_if_running).collect();
    goal.conditions.iter().all(|condition| nodes.iter().any(|(node, summary)| condition.is_met(*node, summary)))
}

/// A state that meets a goal, and the steps to it.
#[derive(Clone, Debug)]
pub struct GoalState {
    /// The state in which the goal holds.
    pub state: State,
    /// The steps from an initial state.
    pub steps: Vec<ClusterStep>,
}

/// The combined results of the stages so far.
#[derive(Clone, Debug, Default)]
pub struct StageResults {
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

/// A node in the search tree of a stage.
struct Visit {
    state: State,
    /// The index of the parent visit or, for a root, its index among the stage's initial states.
    parent: usize,
    /// The step from the parent; `None` for a root.
    step: Option<ClusterStep>,
}

/// Returns the steps to `visits[index]`, including those of earlier stages, followed by `last_step`.
fn path_to(
    starts: &[GoalState],
    visits: &[Visit],
    mut index: usize,
    last_step: Option<ClusterStep>,
) -> Vec<ClusterStep> {
    let mut steps: Vec<ClusterStep> = last_step.into_iter().collect();
    while let Some(step) = visits[index].step {
        steps.push(step);
        index = visits[index].parent;
    }
    steps.reverse();
    starts[visits[index].parent].steps.iter().copied().chain(steps).collect()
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
    pub fn stages(&self, goals: &[Goal], safety_count: usize, bounds: Bounds) -> StageResults {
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
        let starts = std::mem::take(&mut results.reached);
        let violation_mask: u64 = ((1 << safety_count) - 1) | self.failure;
        let root = |(parent, reached): (usize, &GoalState)| Visit { state: reached.state.clone(), parent, step: None };
        let mut visits: Vec<Visit> = starts.iter().enumerate().map(root).collect();
        let mut seen = Visited::default();
        for visit in &visits {
            seen.insert(visit.state.print);
        }
        let mut level = 0..visits.len();
        let mut depth = starts.first().map_or(0, |reached| reached.steps.len()) as u64;
        let earlier_states = results.unique - starts.len() as u64;
        let mut visit_bytes = 0;
        while !level.is_empty() && results.broken.is_none() {
            for index in level.clone() {
                let state = &visits[index].state;
                if is_met(goal, &self.cache(), state) {
                    let steps = path_to(&starts, &visits, index, None);
                    results.reached.push(GoalState { state: state.clone(), steps });
                }
            }
            depth += 1;
            if !results.reached.is_empty() || results.ended.is_some() {
                break;
            }
            for index in level.clone() {
                let states = earlier_states + visits.len() as u64;
                results.ended = hit_bound(bounds, depth, states, seen.bytes() + visit_bytes);
                if results.ended.is_some() {
                    break;
                }
                for (step, after, marks) in self.steps(&visits[index].state) {
                    results.generated += 1;
                    let is_new = seen.insert(after.print);
                    let state_marks = if is_new { self.marks(&after) } else { 0 };
                    let violated = (marks | state_marks) & violation_mask;
                    if violated != 0 {
                        let property = violated.trailing_zeros() as usize;
                        results.broken.get_or_insert_with(|| (property, path_to(&starts, &visits, index, Some(step))));
                    }
                    if is_new {
                        visit_bytes += (self.bytes(&after) + size_of::<Visit>()) as u64;
                        visits.push(Visit { state: after, parent: index, step: Some(step) });
                    }
                }
            }
            level = level.end..visits.len();
        }
        results.unique += (visits.len() - starts.len()) as u64;
    }
}

/// A cluster model whose initial states are those that meet the last goal.
pub struct AfterGoals<'a> {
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
