//! The model checker's entry points: [`try_ask`] and its variants search all runs of a cluster for a violation.
//!
//! A [`Question`] gives the properties to check, the bounds on faults and the state-space reductions. It may also list
//! *goals*, conditions such as "some node leads" that must be reached before the main search begins. The [`Answer`]
//! holds the statistics of the search, and a counterexample if there is one.

use super::cluster::stages::{AfterGoals, StageResults};
use super::cluster::{
    Channels, ClusterModel, ClusterStep, Counterexample, ModelError, Origin, Question, SECOND_LEADER_COVERAGE,
};
use super::{Bounds, Model, Order, Path, Progress, PropertyKind, Search, StopReason};
use consensus_protocols::protocol::LeaderModel;
use consensus_simulation::scenario::Scenario;
use thiserror::Error;

/// Receives the progress of a search.
pub type Watch<'a> = &'a (dyn Fn(Progress) + Sync);

/// The prefix of the error message when a search hits a bound before it reaches a goal.
pub const INCONCLUSIVE: &str = "inconclusive";

/// The result of model checking a scenario.
#[derive(Clone, Debug)]
pub struct Answer {
    /// The scenario that was checked.
    pub scenario: Scenario,
    /// The event of a run at which the search began; `None` if it began at the start of the scenario.
    pub from: Option<u32>,
    /// The values that clients may request, by command index.
    pub proposals: Vec<String>,
    /// The question, with the bounds that the search actually used.
    pub question: Question,
    /// How far the search went, and why it stopped.
    pub progress: Progress,
    /// Whether steps into epochs beyond the bound were left out.
    pub epochs_left_out: bool,
    /// The number of commands at the end of the script that were left out.
    pub commands_left_out: usize,
    /// The names of the properties that were checked.
    pub judged: Vec<&'static str>,
    /// Coverage conditions such as "A value is decided", each with the number of states that meet it. They show that
    /// the search was not vacuous.
    pub seen: Vec<(&'static str, u64)>,
    /// The reductions that were used.
    pub reductions: Vec<&'static str>,
    /// The reductions in use that may skip real runs. If there are any, finding no violation proves nothing.
    pub heuristics: Vec<&'static str>,
    /// The first counterexample.
    pub counterexample: Option<Counterexample>,
}

/// Why a search produced no answer.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum AskError {
    /// The scenario cannot be checked with this question.
    #[error(transparent)]
    Model(#[from] ModelError),
    /// The search for a goal finished without finding a state that meets it.
    #[error("within the bounds no state was found in which {goal}")]
    GoalNotFound { goal: String },
    /// The search hit its bound on depth, states or memory before it reached a goal.
    #[error("{INCONCLUSIVE}: {} was reached before a state was found in which {goal}", .reason.bound())]
    Inconclusive { goal: String, reason: StopReason },
}

/// Searches all runs from the start of `scenario`, on up to `threads` threads.
pub fn try_ask(
    scenario: &Scenario,
    question: &Question,
    order: Order,
    bounds: Bounds,
    threads: usize,
) -> Result<Answer, AskError> {
    ask_from(Origin::Start(scenario), question, order, bounds, threads)
}

/// Works like [`try_ask`], but starts at `origin`, which may be the middle of a run.
pub fn ask_from(
    origin: Origin<'_>,
    question: &Question,
    order: Order,
    bounds: Bounds,
    threads: usize,
) -> Result<Answer, AskError> {
    ask_watched(origin, question, order, bounds, threads, &|_| ())
}

/// Does the same as [`ask_from`], and passes the progress of the search to `watch` many times a second.
pub fn ask_watched(
    origin: Origin<'_>,
    question: &Question,
    order: Order,
    bounds: Bounds,
    threads: usize,
    watch: Watch<'_>,
) -> Result<Answer, AskError> {
    let model = ClusterModel::of(origin, question)?;
    if !question.bounds.goals.is_empty() {
        return search_through_goals(origin, question, &model, order, bounds, threads, watch);
    }
    let mut search = Search::new(model, order, bounds);
    run_to_end(&mut search, origin, threads, watch);
    Ok(answer(origin, question, &search))
}

#[cfg(not(target_arch = "wasm32"))]
fn run_to_end<M>(search: &mut Search<M>, origin: Origin<'_>, threads: usize, watch: Watch<'_>)
where
    M: Model<State: Send, Action: Send> + Send + Sync,
{
    let is_user_program = origin.scenario().protocol.source().is_some();
    if is_user_program {
        // A user's protocol runs in an interpreter that is local to this thread.
        return watch(search.run(u64::MAX));
    }
    search.run_watched(threads, u64::MAX, watch);
}

#[cfg(target_arch = "wasm32")]
fn run_to_end<M: Model>(search: &mut Search<M>, _: Origin<'_>, _: usize, watch: Watch<'_>) {
    watch(search.run(u64::MAX));
}

/// Reaches the goals of `question` first, and then searches all runs from the states that meet the last goal.
fn search_through_goals(
    origin: Origin<'_>,
    question: &Question,
    model: &ClusterModel,
    order: Order,
    bounds: Bounds,
    threads: usize,
    watch: Watch<'_>,
) -> Result<Answer, AskError> {
    let property_count = model.cache().checked.judged.len();
    let stages = model.stages(&question.bounds.goals, property_count, bounds);
    // `stages` searches for each goal in turn, and stops early if it finds a violation (`broken`).
    let missed_a_goal = stages.broken.is_none() && stages.reached.is_empty();
    if missed_a_goal {
        let goal = stages.missed;
        return Err(match stages.ended {
            Some(reason) => AskError::Inconclusive { goal, reason },
            None => AskError::GoalNotFound { goal },
        });
    }

    let remaining_bounds = Bounds {
        states: bounds.states.saturating_sub(stages.states_before_goal()),
        depth: bounds.depth.saturating_sub(stages.goal_depth()),
        ..bounds
    };
    let mut search = Search::new(AfterGoals { model, starts: &stages.reached }, order, remaining_bounds);
    run_to_end(&mut search, origin, threads, watch);

    let violation = violation_after_goals(&search);
    let progress = combined_progress(&stages, search.progress());
    let violation_before_goals = stages.broken.clone();
    Ok(build_answer(origin, question, model, progress, search.counts(), violation_before_goals.or(violation)))
}

/// Returns the index of the property that `search` found violated, and all steps to the violation, including the steps
/// to the goals.
fn violation_after_goals(search: &Search<AfterGoals<'_>>) -> Option<(usize, Vec<ClusterStep>)> {
    let property = search.broken()?;
    // A trail begins with the index of its initial state.
    let start_index = *search.trail(property)?.first()? as usize;
    let mut steps = search.model().starts[start_index].steps.clone();
    steps.extend(steps_of(&search.path(property)?));
    Some((property, steps))
}

/// Adds the work of reaching the goals to the `progress` of the main search.
fn combined_progress(stages: &StageResults, mut progress: Progress) -> Progress {
    progress.unique += stages.states_before_goal();
    progress.generated += stages.generated;
    progress.depth += stages.goal_depth();
    if progress.ended == Some(StopReason::Exhausted) {
        // If the search for a goal hit a bound, it found only some of the states that meet the goal.
        progress.ended = stages.ended.or(progress.ended);
    }
    if let Some((_, steps)) = &stages.broken {
        progress.depth = steps.len() as u32 + 1;
        progress.ended = Some(StopReason::Found);
    }
    progress
}

fn steps_of<M: Model<Action = ClusterStep>>(path: &Path<M>) -> Vec<ClusterStep> {
    path.steps.iter().map(|(step, _)| *step).collect()
}

/// Returns the answer of `search` so far.
pub fn answer(origin: Origin<'_>, question: &Question, search: &Search<ClusterModel>) -> Answer {
    let violation = search.broken().and_then(|property| Some((property, steps_of(&search.path(property)?))));
    build_answer(origin, question, search.model(), search.progress(), search.counts(), violation)
}

/// Assembles the answer. `violation` is the index of the violated property, with the steps that violate it.
fn build_answer(
    origin: Origin<'_>,
    question: &Question,
    model: &ClusterModel,
    progress: Progress,
    counts: &[u64],
    violation: Option<(usize, Vec<ClusterStep>)>,
) -> Answer {
    let counterexample = violation.map(|(property, steps)| model.counterexample(origin, question, property, &steps));
    let properties = model.properties();
    let of_kind = |kind| properties.iter().zip(counts).filter(move |(property, _)| property.kind == kind);
    Answer {
        scenario: origin.scenario().clone(),
        from: if let Origin::Run(world) = origin { Some(world.events()) } else { None },
        proposals: origin.proposals().map(str::to_owned).collect(),
        question: Question { bounds: model.cache().bounds.clone(), ..question.clone() },
        progress,
        // After an early stop, the flag is unreliable: threads may have computed steps beyond the stopping point.
        epochs_left_out: model.cache().bounded && progress.ended == Some(StopReason::Exhausted),
        commands_left_out: origin.proposals().count() - model.cache().checked.commands.len(),
        judged: of_kind(PropertyKind::Always).map(|(property, _)| property.name).collect(),
        seen: of_kind(PropertyKind::Sometimes)
            .map(|(property, count)| (property.name, *count))
            .filter(|(name, _)| *name != SECOND_LEADER_COVERAGE || can_change_leader(origin.scenario()))
            .collect(),
        reductions: reductions(model),
        heuristics: heuristics(model),
        counterexample,
    }
}

fn can_change_leader(scenario: &Scenario) -> bool {
    scenario.protocol.leader_word.is_some() && scenario.protocol.model().leadership != LeaderModel::Fixed
}

/// Describes the reductions that a model uses.
fn reductions(model: &ClusterModel) -> Vec<&'static str> {
    let cache = model.cache();
    let enabled = cache.reductions;
    let channels = match cache.channels {
        Channels::Set => "messages in flight form a set",
        Channels::Queues => "links keep the order of messages and lose none",
        Channels::Bag if cache.lockstep => "all nodes take each round together",
        Channels::Bag => "every message arrives at most once",
    };
    let all = [
        (true, channels),
        (enabled.own_messages, "a node handles a message to itself in the step that sends it"),
        (cache.restarts_at_once(), "a crash and the following restart are one step"),
        (!cache.can_crash(), "a crash without a restart needs no step"),
        (enabled.idle_timeouts, "a timeout that changes nothing needs no step"),
        (cache.checked.chosen, "a value counts as decided as soon as it is chosen"),
        (
            enabled.latest && cache.channels == Channels::Queues,
            "a newer message replaces an older one of the same kind",
        ),
        (enabled.normal, "nodes forget data that they will never read"),
        (cache.permutations() > 1, "states that differ only in the names of interchangeable nodes count as one"),
        (enabled.timer_order, "timers of a node fire in the order of their durations"),
    ];
    all.into_iter().filter(|(used, _)| *used).map(|(_, name)| name).collect()
}

/// Returns the reductions that may have left out a real run, by their names in `--no-NAME`.
fn heuristics(model: &ClusterModel) -> Vec<&'static str> {
    let cache = model.cache();
    let latest = cache.reductions.latest && cache.channels == Channels::Queues;
    let all = [(latest, "latest"), (cache.handled_own_message, "own-messages")];
    all.into_iter().filter(|(used, _)| *used).map(|(_, name)| name).collect()
}
