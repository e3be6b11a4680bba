//! Counterexamples: the steps that a search has found, and the run that takes them.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::manual_run::{self, CounterexampleRun};
use super::start::{Origin, Question};
use super::state::State;
use super::trace_step::TraceStep;
use super::{as_scenario, continued_run, synchronous_run};
use crate::checker::minimize::minimize;
use crate::checker::model::{Model, ModelProperty, Steps};
use crate::checker::{Bounds, Order, Search};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario;

/// A counterexample.
#[derive(Clone, Debug)]
pub struct Counterexample {
    /// The violated property.
    pub property: &'static str,
    /// The steps.
    pub trace: Vec<TraceStep>,
    /// The run that takes these steps, or one sentence that says why there is none.
    pub run: Result<CounterexampleRun, String>,
}

impl ClusterModel {
    /// Takes `steps` from `start` until one has a mark of `wanted`. Returns their number, or `None` if no step has such
    /// a mark or one cannot be taken.
    pub fn walk(&self, start: &State, steps: &[ClusterStep], wanted: u64) -> Option<usize> {
        let mut state = start.clone();
        for (at, step) in steps.iter().enumerate() {
            let (after, marks) = self.apply(&state, *step)?;
            if (marks | self.judge(&after)) & wanted != 0 {
                return Some(at + 1);
            }
            state = after;
        }
        None
    }

    /// Describes the steps from `start` on.
    pub fn trace(&self, start: &State, steps: &[ClusterStep], value: &dyn Fn(Value) -> String) -> Vec<TraceStep> {
        let mut state = start.clone();
        let mut trace = Vec::with_capacity(steps.len());
        for step in steps {
            let Some((after, _)) = self.apply(&state, *step) else { break };
            trace.push(self.describe(&state, *step, value));
            state = after;
        }
        trace
    }

    /// Returns the counterexample to the property with this index, whose `steps` begin in the initial state.
    pub fn counterexample(
        &self,
        origin: Origin<'_>,
        question: &Question,
        property: usize,
        steps: &[ClusterStep],
    ) -> Counterexample {
        let start = &self.starts()[0];
        let steps = minimize(steps, |steps| self.walk(start, steps, 1 << property));
        let values = origin.values();
        let value = |value| values.show(value);
        let mut trace = self.trace(start, &steps, &value);
        let name = self.properties()[property].name;
        if self.cache().checked.chosen {
            match with_learners(origin, question, &trace, name, &value) {
                Ok(more) => trace = more,
                Err(sentence) => return Counterexample { property: name, trace, run: Err(sentence) },
            }
        }
        let restarts_at_once = self.cache().restarts_at_once();
        let value = |command: u8| origin.proposals().nth(command.into()).map(str::to_owned);
        let run = match origin {
            Origin::Start(scenario) if scenario.network.model == scenario::Model::Synchronous => {
                synchronous_run::of(scenario, &trace)
            }
            Origin::Start(scenario) => manual_run::of(scenario, &trace, restarts_at_once),
            Origin::Run(world) => continued_run::of(world, &trace, restarts_at_once, &value),
        };
        let run = run.and_then(|run| {
            let same = run.violated.iter().any(|violated| violated.name == name);
            if same { Ok(run) } else { Err(format!("the run of these steps does not violate {name}")) }
        });
        let run = run.map(|mut run| {
            if let Origin::Run(world) = origin {
                run.file = as_scenario::of(world, origin, &trace, restarts_at_once, name);
            }
            run
        });
        Counterexample { property: name, trace, run }
    }
}

/// A model in which only messages that serve learning are delivered.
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

/// Takes the same steps in a model with learners. Where two values are chosen, it goes on until two learners have
/// learned different ones.
fn with_learners(
    origin: Origin<'_>,
    question: &Question,
    trace: &[TraceStep],
    name: &str,
    value: &dyn Fn(Value) -> String,
) -> Result<Vec<TraceStep>, String> {
    let mut question = Question { only: Name::of(name).into_iter().collect(), ..question.clone() };
    question.reductions.learners = false;
    let model = ClusterModel::of(origin, &question)?;
    let property = model.properties().iter().position(|property| property.name == name).unwrap_or(0);
    let mut state = model.starts()[0].clone();
    let mut all = Vec::with_capacity(trace.len());
    for trace_step in trace {
        let (step, after, marks) = model.follow(&state, trace_step).ok_or("with learners the steps cannot be taken")?;
        all.push(model.describe(&state, step, value));
        state = after;
        if (marks | model.judge(&state)) >> property & 1 != 0 {
            return Ok(all);
        }
    }
    let bounds = Bounds { states: 1_000_000, ..Bounds::NONE };
    let mut search = Search::new(LearningModel { model: &model, start: state.clone() }, Order::Breadth, bounds);
    search.run(u64::MAX);
    let path = search.path(property).ok_or("two values are chosen, and no learner learns both")?;
    let steps: Vec<ClusterStep> = path.steps.iter().map(|(step, _)| *step).collect();
    all.extend(model.trace(&state, &steps, value));
    Ok(all)
}
