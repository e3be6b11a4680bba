//! Turns a path to a violation into a counterexample: minimises its steps, describes them, and replays them in the
//! simulator to confirm the violation.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::error::ReplayError;
use super::manual_run::{self, CounterexampleRun};
use super::start::{Origin, Question, runs_in_rounds};
use super::state::State;
use super::trace_step::TraceStep;
use super::{continued_run, scenario_export, synchronous_run};
use crate::checker::minimize::minimize;
use crate::checker::model::{Model, ModelProperty, Steps};
use crate::checker::{Bounds, Order, Search};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Name;

/// The state limit of the search for the steps in which learners learn the chosen values.
const MAX_LEARNING_STATES: u64 = 1_000_000;

/// A sequence of steps that violates a property.
#[derive(Clone, Debug)]
pub struct Counterexample {
    /// The violated property.
    pub property: &'static str,
    /// The steps that lead to the violation.
    pub trace: Vec<TraceStep>,
    /// The simulated run that takes these steps, or the reason why they could not be replayed.
    pub run: Result<CounterexampleRun, String>,
}

impl ClusterModel {
    /// Takes `steps` from `start` until a property in the bit mask `wanted` is violated. Returns the number of steps
    /// taken, or `None` if there is no such violation or a step is not enabled.
    fn walk(&self, start: &State, steps: &[ClusterStep], wanted: u64) -> Option<usize> {
        let mut state = start.clone();
        for (index, step) in steps.iter().enumerate() {
            let (after, marks) = self.apply(&state, *step)?;
            if (marks | self.judge(&after)) & wanted != 0 {
                return Some(index + 1);
            }
            state = after;
        }
        None
    }

    /// Converts `steps`, taken from `start`, to a trace that does not depend on this model's ids.
    pub fn trace(
        &self,
        start: &State,
        steps: &[ClusterStep],
        format_value: &dyn Fn(Value) -> String,
    ) -> Vec<TraceStep> {
        let mut state = start.clone();
        let mut trace = Vec::with_capacity(steps.len());
        for step in steps {
            let Some((after, _)) = self.apply(&state, *step) else { break };
            trace.push(self.describe(&state, *step, format_value));
            state = after;
        }
        trace
    }

    /// Builds a counterexample from `steps`, which lead from the initial state to a violation of the property with
    /// index `property`.
    pub(crate) fn counterexample(
        &self,
        origin: Origin<'_>,
        question: &Question,
        property: usize,
        steps: &[ClusterStep],
    ) -> Counterexample {
        let start = &self.starts()[0];
        let steps = minimize(steps, |steps| self.walk(start, steps, 1 << property));
        let values = origin.values();
        let format_value = |value| values.show(value);
        let mut trace = self.trace(start, &steps, &format_value);
        let name = self.properties()[property].name;

        let omitted_learning = self.cache().checked.chosen;
        if omitted_learning {
            match add_learning_steps(origin, question, &trace, name, &format_value) {
                Ok(extended) => trace = extended,
                Err(error) => return Counterexample { property: name, trace, run: Err(error.to_string()) },
            }
        }

        let restarts_at_once = self.cache().restarts_at_once();
        let run = replay_violation(origin, &trace, restarts_at_once, name);
        Counterexample { property: name, trace, run: run.map_err(|error| error.to_string()) }
    }
}

/// Replays `trace` in the simulator, and confirms that it violates `property` there too.
fn replay_violation(
    origin: Origin<'_>,
    trace: &[TraceStep],
    restarts_at_once: bool,
    property: &'static str,
) -> Result<CounterexampleRun, ReplayError> {
    let mut run = match origin {
        Origin::Start(scenario) if runs_in_rounds(scenario) => synchronous_run::build(scenario, trace)?,
        Origin::Start(scenario) => manual_run::of(scenario, trace, restarts_at_once)?,
        Origin::Run(world) => continued_run::build(world, trace, restarts_at_once, origin.proposals().collect())?,
    };
    if !run.violated.iter().any(|violated| violated.name == property) {
        return Err(ReplayError::NotViolated { property });
    }
    if let Origin::Run(world) = origin {
        run.file = scenario_export::build(world, origin, trace, restarts_at_once, property);
    }
    Ok(run)
}

/// A restriction of `model` to the delivery of messages that only inform learners.
struct LearningModel<'a> {
    model: &'a ClusterModel,
    start: State,
}

impl Model for LearningModel<'_> {
    type State = State;
    type Action = ClusterStep;

    fn initial(&self) -> Vec<State> {
        vec![self.start.clone()]
    }

    fn successors(&self, state: &State, steps: &mut impl Steps<Self>) {
        for (step, after, marks) in self.model.steps(state) {
            if self.model.serves_learning_only(step) {
                steps.marked(step, after, marks);
            }
        }
    }

    fn properties(&self) -> Vec<ModelProperty> {
        self.model.properties()
    }

    fn judge(&self, _state: &State) -> u64 {
        0
    }

    fn fingerprint(&self, state: &State) -> u64 {
        state.print
    }
}

/// Completes a trace that was found with the `learners` reduction, which stops as soon as two values are chosen.
/// Repeats the steps without the reduction, and continues until two learners have learned different values.
fn add_learning_steps(
    origin: Origin<'_>,
    question: &Question,
    trace: &[TraceStep],
    name: &str,
    format_value: &dyn Fn(Value) -> String,
) -> Result<Vec<TraceStep>, ReplayError> {
    let mut question = Question { only: Name::of(name).into_iter().collect(), ..question.clone() };
    question.reductions.learners = false;
    let model = ClusterModel::of(origin, &question)?;
    let property = model.properties().iter().position(|property| property.name == name).unwrap_or(0);

    let mut state = model.starts()[0].clone();
    let mut extended = Vec::with_capacity(trace.len());
    for trace_step in trace {
        let (step, after, marks) = model.follow(&state, trace_step).ok_or(ReplayError::StepNotEnabled)?;
        extended.push(model.describe(&state, step, format_value));
        state = after;
        if (marks | model.judge(&state)) & (1 << property) != 0 {
            return Ok(extended);
        }
    }

    let bounds = Bounds { states: MAX_LEARNING_STATES, ..Bounds::NONE };
    let mut search = Search::new(LearningModel { model: &model, start: state.clone() }, Order::Breadth, bounds);
    search.run(u64::MAX);
    let path = search.path(property).ok_or(ReplayError::NotLearned)?;
    let steps: Vec<ClusterStep> = path.steps.iter().map(|(step, _)| *step).collect();
    extended.extend(model.trace(&state, &steps, format_value));
    Ok(extended)
}
