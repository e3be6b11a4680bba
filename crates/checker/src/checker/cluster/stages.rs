//! A search by stages. Before the actual search, it reaches one goal after the other. A goal is a condition on the
//! nodes, not on the path: "some node leads", "node 2 has an entry". The next stage begins in all states that meet the
//! goal first, on the shortest paths to it, and in no others. This brings distant states within reach: two stages of
//! ten steps each cost twice a search of ten steps.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::goal::Goal;
use super::state::State;
use super::transition_cache::TransitionCache;
use crate::checker::model::{Model, ModelProperty, Steps};
use crate::checker::visited::Visited;
use crate::checker::{Bounds, StopReason};

/// Returns whether `state` meets `goal`.
fn is_met(goal: &Goal, cache: &TransitionCache, state: &State) -> bool {
    let up = |id: &u32| cache.member(*id).state.map(|state| (cache.member(*id).node, cache.handlers.summary(state)));
    let nodes: Vec<_> = state.members.iter().filter_map(up).collect();
    goal.conditions.iter().all(|condition| nodes.iter().any(|(node, summary)| condition.is_met(*node, summary)))
}

/// A state that meets a goal, and the steps to it.
#[derive(Clone, Debug)]
pub struct GoalState {
    /// The state.
    pub state: State,
    /// The steps from an initial state.
    pub steps: Vec<ClusterStep>,
}

/// The progress of the stages.
#[derive(Clone, Debug, Default)]
pub struct StageResults {
    /// The states in which the next stage begins; empty if a goal was not reached.
    pub reached: Vec<GoalState>,
    /// The number of distinct states.
    pub unique: u64,
    /// The number of steps.
    pub generated: u64,
    /// A property that was violated before the last goal was reached, and the steps to the violation.
    pub broken: Option<(usize, Vec<ClusterStep>)>,
    /// The text of the goal that was not reached.
    pub missed: String,
    /// The bound that ended the search for it.
    pub ended: Option<StopReason>,
}

/// A visited state: the index of the state before it, and the step from there. Of a first state, the index of its
/// start.
struct Visit {
    state: State,
    from: usize,
    step: Option<ClusterStep>,
}

impl ClusterModel {
    /// Reaches one goal after the other, within `bounds`. The first `judged` properties are promises.
    pub fn stages(&self, goals: &[Goal], judged: usize, bounds: Bounds) -> StageResults {
        let start = |state: &State| GoalState { state: state.clone(), steps: Vec::new() };
        let mut stages = StageResults { reached: self.starts().iter().map(start).collect(), ..StageResults::default() };
        stages.unique = stages.reached.len() as u64;
        for goal in goals {
            self.stage(goal, judged, bounds, &mut stages);
            if stages.reached.is_empty() {
                goal.text().clone_into(&mut stages.missed);
                break;
            }
        }
        stages
    }

    fn stage(&self, goal: &Goal, judged: usize, bounds: Bounds, stages: &mut StageResults) {
        let starts = std::mem::take(&mut stages.reached);
        let way = |visits: &[Visit], mut at: usize, last: Option<ClusterStep>| -> Vec<ClusterStep> {
            let mut steps: Vec<ClusterStep> = last.into_iter().collect();
            while let Some(step) = visits[at].step {
                steps.push(step);
                at = visits[at].from;
            }
            steps.reverse();
            starts[visits[at].from].steps.iter().copied().chain(steps).collect()
        };
        let begin = |(from, reached): (usize, &GoalState)| Visit { state: reached.state.clone(), from, step: None };
        let mut visits: Vec<Visit> = starts.iter().enumerate().map(begin).collect();
        let mut seen = Visited::default();
        for visit in &visits {
            seen.insert(visit.state.print);
        }
        let mut level = 0..visits.len();
        let mut depth = starts.first().map_or(0, |reached| reached.steps.len()) as u64;
        let (before, mut taken) = (stages.unique - starts.len() as u64, 0);
        while !level.is_empty() && stages.broken.is_none() {
            let met = |at: &usize| is_met(goal, &self.cache(), &visits[*at].state);
            let there = level.clone().filter(met);
            let reached = |at: usize| GoalState { state: visits[at].state.clone(), steps: way(&visits, at, None) };
            stages.reached = there.map(reached).collect();
            depth += 1;
            if !stages.reached.is_empty() || stages.ended.is_some() {
                break;
            }
            for at in level.clone() {
                let limits = [
                    (depth >= u64::from(bounds.depth), StopReason::Depth),
                    (before + visits.len() as u64 >= bounds.states, StopReason::States),
                    (seen.bytes() + taken > bounds.bytes, StopReason::Bytes),
                ];
                stages.ended = limits.into_iter().find_map(|(reached, reason)| reached.then_some(reason));
                if stages.ended.is_some() {
                    break;
                }
                for (step, after, marks) in self.steps(&visits[at].state) {
                    stages.generated += 1;
                    let new = seen.insert(after.print);
                    let marks = marks | if new { self.marks(&after) } else { 0 };
                    let violated = marks & (((1 << judged) - 1) | self.failure);
                    if violated != 0 {
                        let property = violated.trailing_zeros() as usize;
                        stages.broken.get_or_insert_with(|| (property, way(&visits, at, Some(step))));
                    }
                    if new {
                        taken += (self.bytes(&after) + size_of::<Visit>()) as u64;
                        visits.push(Visit { state: after, from: at, step: Some(step) });
                    }
                }
            }
            level = level.end..visits.len();
        }
        stages.unique += (visits.len() - starts.len()) as u64;
    }
}

/// The model from the states that meet the last goal on.
pub struct AfterGoals<'a> {
    /// The whole model.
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
