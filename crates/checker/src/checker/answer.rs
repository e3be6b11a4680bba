//! Searches a cluster model and returns the answer.

use super::cluster::stages::AfterGoals;
use super::cluster::{Channels, ClusterModel, ClusterStep, Counterexample, Origin, Question};
use super::{Bounds, Model, Order, Path, Progress, PropertyKind, Search, StopReason};
use consensus_simulation::scenario::Scenario;
use internal::AskError;

/// Receives the progress of a search.
pub type Watch<'a> = &'a (dyn Fn(Progress) + Sync);

/// The first word of the error of a search that reached a bound on the way to a goal.
pub const INCONCLUSIVE: &str = "inconclusive";

/// The answer to a question about a scenario.
#[derive(Clone, Debug)]
pub struct Answer {
    /// The scenario.
    pub scenario: Scenario,
    /// The event of a run at which the search began; `None` if it began at the start of the scenario.
    pub from: Option<u32>,
    /// What clients may ask for, by the numbers of the commands.
    pub proposals: Vec<String>,
    /// The question.
    pub question: Question,
    /// How far the search went, and why it stopped.
    pub progress: Progress,
    /// Whether steps into epochs beyond the bound were left out.
    pub epochs_left_out: bool,
    /// The number of commands at the end of the script that were left out.
    pub commands_left_out: usize,
    /// The properties that were judged.
    pub judged: Vec<&'static str>,
    /// What a search must see, so that it is not vacuous, each with the number of states that show it.
    pub seen: Vec<(&'static str, u64)>,
    /// The reductions that were used.
    pub reductions: Vec<&'static str>,
    /// Those of them without a proof. With one of them, a search without a violation proves nothing.
    pub heuristics: Vec<&'static str>,
    /// The first counterexample.
    pub counterexample: Option<Counterexample>,
}

/// Searches everything that may happen from the start of `scenario`, on up to `threads` threads. An error is one
/// sentence.
pub fn ask(
    scenario: &Scenario,
    question: &Question,
    order: Order,
    bounds: Bounds,
    threads: usize,
) -> Result<Answer, String> {
    ask_from(Origin::Start(scenario), question, order, bounds, threads)
}

/// Searches everything that may happen from `origin` on.
pub fn ask_from(
    origin: Origin<'_>,
    question: &Question,
    order: Order,
    bounds: Bounds,
    threads: usize,
) -> Result<Answer, String> {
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
) -> Result<Answer, String> {
    internal::ask(origin, question, order, bounds, threads, watch).map_err(|error| match error {
        AskError::Refused(sentence) | AskError::Inconclusive(sentence) => sentence,
    })
}

/// What the playground's other crates need. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    use super::*;

    /// Why a question has no answer, with one sentence.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum AskError {
        /// The question does not fit the scenario, or no state meets one of its goals.
        Refused(String),
        /// The search has reached a bound before one of its goals.
        Inconclusive(String),
    }

    /// Does the same as [`ask_watched`], and tells its errors apart.
    pub fn ask(
        origin: Origin<'_>,
        question: &Question,
        order: Order,
        bounds: Bounds,
        threads: usize,
        watch: Watch<'_>,
    ) -> Result<Answer, AskError> {
        let model = ClusterModel::of(origin, question).map_err(AskError::Refused)?;
        if !question.bounds.goals.is_empty() {
            return by_way_of_goals(origin, question, &model, order, bounds, threads, watch);
        }
        let mut search = Search::new(model, order, bounds);
        run(&mut search, origin, threads, watch);
        Ok(answer(origin, question, &search))
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn run<M>(search: &mut Search<M>, origin: Origin<'_>, threads: usize, watch: Watch<'_>)
where
    M: Model<State: Send, Action: Send> + Send + Sync,
{
    if origin.scenario().protocol.source().is_some() {
        // The interpreter of a program belongs to this thread.
        return watch(search.run(u64::MAX));
    }
    search.run_watched(threads, u64::MAX, watch);
}

#[cfg(target_arch = "wasm32")]
fn run<M: Model>(search: &mut Search<M>, _: Origin<'_>, _: usize, watch: Watch<'_>) {
    watch(search.run(u64::MAX));
}

/// Reaches the goals of `question` first, and searches everything that may happen from there on.
fn by_way_of_goals(
    origin: Origin<'_>,
    question: &Question,
    model: &ClusterModel,
    order: Order,
    bounds: Bounds,
    threads: usize,
    watch: Watch<'_>,
) -> Result<Answer, AskError> {
    let judged = model.cache().checked.judged.len();
    let stages = model.stages(&question.bounds.goals, judged, bounds);
    if stages.broken.is_none() && stages.reached.is_empty() {
        return Err(match stages.ended.map(StopReason::bound) {
            Some(bound) => AskError::Inconclusive(format!(
                "{INCONCLUSIVE}: {bound} was reached before a state was found in which {}",
                stages.missed
            )),
            None => AskError::Refused(format!("within the bounds no state was found in which {}", stages.missed)),
        });
    }
    let steps = stages.reached.first().map_or(0, |reached| reached.steps.len() as u32);
    let left = Bounds {
        states: bounds.states.saturating_sub(stages.unique - stages.reached.len() as u64),
        depth: bounds.depth.saturating_sub(steps),
        ..bounds
    };
    let mut search = Search::new(AfterGoals { model, starts: &stages.reached }, order, left);
    run(&mut search, origin, threads, watch);
    let found = search.broken().and_then(|property| {
        let (trail, path) = (search.trail(property)?, search.path(property)?);
        let before = &stages.reached[*trail.first()? as usize].steps;
        Some((property, before.iter().copied().chain(steps_of(&path)).collect()))
    });
    let mut progress = search.progress();
    progress.unique += stages.unique - stages.reached.len() as u64;
    progress.generated += stages.generated;
    progress.depth += steps;
    if progress.ended == Some(StopReason::Exhausted) {
        // A stage that has reached a bound passes on only some of the states that meet its goal.
        progress.ended = stages.ended.or(progress.ended);
    }
    if let Some((_, steps)) = &stages.broken {
        (progress.depth, progress.ended) = (steps.len() as u32 + 1, Some(StopReason::Found));
    }
    Ok(answer_of(origin, question, model, progress, search.counts(), stages.broken.or(found)))
}

fn steps_of<M: Model<Action = ClusterStep>>(path: &Path<M>) -> Vec<ClusterStep> {
    path.steps.iter().map(|(step, _)| *step).collect()
}

/// Returns the answer of `search` so far.
pub fn answer(origin: Origin<'_>, question: &Question, search: &Search<ClusterModel>) -> Answer {
    let found = search.broken().and_then(|property| Some((property, steps_of(&search.path(property)?))));
    answer_of(origin, question, search.model(), search.progress(), search.counts(), found)
}

fn answer_of(
    origin: Origin<'_>,
    question: &Question,
    model: &ClusterModel,
    progress: Progress,
    counts: &[u64],
    found: Option<(usize, Vec<ClusterStep>)>,
) -> Answer {
    let counterexample = found.map(|(property, steps)| model.counterexample(origin, question, property, &steps));
    let properties = model.properties();
    let of = |kind| properties.iter().zip(counts).filter(move |(property, _)| property.kind == kind);
    Answer {
        scenario: origin.scenario().clone(),
        from: if let Origin::Run(world) = origin { Some(world.events()) } else { None },
        proposals: origin.proposals().map(str::to_owned).collect(),
        question: Question { bounds: model.cache().bounds.clone(), ..question.clone() },
        progress,
        // If the search has stopped early, threads may have computed steps that do not count.
        epochs_left_out: model.cache().bounded && progress.ended == Some(StopReason::Exhausted),
        commands_left_out: origin.proposals().count() - model.cache().checked.commands.len(),
        judged: of(PropertyKind::Always).map(|(property, _)| property.name).collect(),
        seen: of(PropertyKind::Sometimes).map(|(property, count)| (property.name, *count)).collect(),
        reductions: reductions(model),
        heuristics: heuristics(model),
        counterexample,
    }
}

/// Describes the reductions that a model uses.
fn reductions(model: &ClusterModel) -> Vec<&'static str> {
    let cache = model.cache();
    let used = cache.reductions;
    let channels = match cache.channels {
        Channels::Set => "messages in flight form a set",
        Channels::Queues => "links keep the order of messages and lose none",
        Channels::Bag if cache.lockstep => "all nodes take each round together",
        Channels::Bag => "every message arrives at most once",
    };
    let all = [
        (true, channels),
        (used.own_messages, "a node handles a message to itself in the step that sends it"),
        (cache.restarts_at_once(), "a crash and the following restart are one step"),
        (!cache.can_crash(), "a crash without a restart needs no step"),
        (used.idle_timeouts, "a timeout that changes nothing needs no step"),
        (cache.checked.chosen, "a value counts as decided as soon as it is chosen"),
        (used.latest && cache.channels == Channels::Queues, "a newer message replaces an older one of the same kind"),
        (used.normal, "nodes forget data that they will never read"),
        (cache.permutations() > 1, "states that differ only in the names of interchangeable nodes count as one"),
        (used.timer_order, "timers of a node fire in the order of their durations"),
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
