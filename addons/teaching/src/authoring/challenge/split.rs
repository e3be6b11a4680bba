//! Splits a lecturer's run into the two parts of a challenge. Everything before the takeover, the point at which
//! students take control, becomes the scenario. The moves after it, such as crashes, become the solution.
//!
//! A run has two sources of actions: the scenario's *script*, and the lecturer's live *interventions*. A *move* is an
//! action that students can perform too. If the lecturer crashes n0 at 1 s and n1 at 3 s, a takeover at 2 s puts the
//! first crash into the script (the *setup*), and makes the second the solution.
//!
//! Under the manual scheduler, a person picks every event, so steps have an order but no times.

use super::allowed::is_move;
use super::{ChallengeError, words};
use consensus_engine::learning::solution;
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Action, Intervention, Recording, Scenario, Scheduler, Step, Stop, Verb, bounds};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::interventions;

/// The range of time for which the run is simulated after the last move. Within it, the time that the lecturer watched
/// decides.
const MIN_FOLLOW_UP_US: u64 = 10_000_000;
const MAX_FOLLOW_UP_US: u64 = 60_000_000;

/// The maximum number of events after the last move. It bounds the cost of marking, which replays each student's run.
const MAX_FOLLOW_UP_EVENTS: u32 = 50_000;

/// The maximum length of the lecturer's run. The editor, each student and the marking replay it many times.
const MAX_RUN_EVENTS: u32 = 100_000;

/// A run that has been split at the takeover.
pub(super) struct SplitRun {
    pub scenario: Scenario,
    /// The moves after the takeover, without those that have no effect.
    pub solution: Vec<Step>,
    /// The number of events of the lecturer's run after which students take over.
    pub takeover: u32,
}

/// A moment at which students can take over.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Takeover {
    /// The number of events before it.
    pub event: u32,
    /// The label in the editor's menu.
    pub words: String,
}

/// Returns the takeover points to offer: the start of the run, the event that the lecturer `marked`, and the point
/// before each move.
pub fn takeovers(run: &Recording, marked: u32) -> Vec<Takeover> {
    let Ok(mut world) = Session::initial_world(run.clone()) else { return Vec::new() };
    let mut events: Vec<u32> = run.interventions.iter().map(|intervention| intervention.event as u32).collect();
    events.extend([0, marked]);
    events.compact_sort();
    events.dedup();

    let is_manual = run.scenario.network.scheduler == Scheduler::Manual;
    let mut takeovers = Vec::new();
    for event in events {
        step_to(&mut world, event);
        let at_us = if is_manual { None } else { Some(world.now()) };
        let next_move = run.interventions.iter().find(|intervention| intervention.event as u32 == event);
        let move_label = next_move.map(|intervention| interventions::action(&intervention.action));
        takeovers.push(Takeover { event, words: words::takeover(event, at_us, move_label) });
    }
    number_duplicates(&takeovers)
}

/// Appends a suffix such as "(2 of 3)" to labels that occur more than once.
fn number_duplicates(moments: &[Takeover]) -> Vec<Takeover> {
    let mut numbered = moments.to_vec();
    for (index, moment) in numbered.iter_mut().enumerate() {
        let count_in = |others: &[Takeover]| others.iter().filter(|other| other.words == moment.words).count();
        let total = count_in(moments);
        if total > 1 {
            let ordinal = count_in(&moments[..=index]);
            moment.words += &format!(" ({ordinal} of {total})");
        }
    }
    numbered
}

/// Splits `run` after `takeover` events, by default before the first move. If the lecturer made no move after that
/// point, the script's remaining faults become the solution.
pub(super) fn split_run(run: &Recording, takeover: Option<u32>) -> Result<SplitRun, ChallengeError> {
    if run.cursor > Some(MAX_RUN_EVENTS.into()) {
        return Err(ChallengeError::LongRun { max_events: MAX_RUN_EVENTS });
    }
    let takeover = match takeover {
        Some(event) => event,
        None => first_move(run)?,
    };
    let setup_count = run.interventions.partition_point(|intervention| intervention.event < takeover.into());
    let mut world = Session::initial_world(run.clone())?;
    let is_manual = run.scenario.network.scheduler == Scheduler::Manual;
    let mut setup_steps = interventions_as_steps(&mut world, run, setup_count)?;
    step_to(&mut world, takeover);
    // Students cannot switch off TCP, so their moves need links without it from the start.
    if run.interventions[setup_count..].iter().any(|later| later.action == Action::Step(Verb::DisableTcp)) {
        setup_steps.push(Step { at_us: Some(world.now()), verb: Verb::DisableTcp, optional: false });
    }

    // Build the scenario. Drop its title and description, which would reveal what students must bring about.
    let mut scenario = Scenario { title: String::new(), watch: String::new(), ..run.scenario.clone() };
    scenario.script = with_explicit_times(&scenario.script, is_manual);
    let mut remaining_script = scenario.script.split_off(world.next_step());
    add_setup(&mut scenario, setup_steps, world.now());

    remaining_script.retain(|step| !run.interventions.iter().any(|intervention| intervention.overrides(&step.verb)));
    let lecturer_has_moves = setup_count < run.interventions.len();
    let mut steps = divide_script(&mut scenario, remaining_script, lecturer_has_moves);
    scenario.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));

    // Complete the solution with the lecturer's moves.
    steps.extend(interventions_as_steps(&mut world, run, usize::MAX)?);
    steps.retain(|step| step.verb != Verb::DisableTcp);
    if let Some(step) = steps.iter().find(|step| !is_move(&step.verb)) {
        return Err(ChallengeError::UnavailableMove { verb: step.verb.clone() });
    }
    // Students can act only after the opening time.
    let opens_at_us = scenario.opens_at_us.unwrap_or(0);
    for step in &mut steps {
        step.at_us = if is_manual { None } else { step.at_us.map(|at| at.max(opens_at_us + 1)) };
    }

    step_to(&mut world, run.cursor.map_or(u32::MAX, |cursor| cursor as u32));
    let solution = replay_and_set_end(&mut scenario, steps, world.now())?;
    if solution.is_empty() {
        return Err(ChallengeError::NoMoves);
    }
    Ok(SplitRun { scenario: scenario.checked()?, solution, takeover })
}

/// Adds the lecturer's moves from before the takeover to the script, and sets the time at which the scenario opens.
fn add_setup(scenario: &mut Scenario, setup_steps: Vec<Step>, takeover_us: u64) {
    // A student's personal instance has another seed, so a setup step may have no effect there.
    scenario.script.extend(setup_steps.into_iter().map(|step| Step { optional: true, ..step }));
    scenario.script.compact_sort_by_key(|step| step.at_us);
    if scenario.network.scheduler != Scheduler::Manual {
        // Files store whole milliseconds, and the whole setup must have happened by the opening time.
        let last_step_us = scenario.script.last().and_then(|step| step.at_us).unwrap_or(0);
        let opens_at_ms = (takeover_us / 1000).max(last_step_us.div_ceil(1000));
        scenario.opens_at_us = Some(opens_at_ms * 1000);
    }
}

/// Divides the script steps after the takeover: returns the steps that students must perform, and appends the steps
/// that still happen automatically to `scenario`.
fn divide_script(scenario: &mut Scenario, mut script: Vec<Step>, lecturer_has_moves: bool) -> Vec<Step> {
    // Under the manual scheduler, nothing happens automatically.
    if scenario.network.scheduler == Scheduler::Manual {
        script.retain(|step| is_move(&step.verb));
        return script;
    }

    let opens_at_us = scenario.opens_at_us.unwrap_or(0);
    let mut solution = Vec::new();
    for step in script {
        if !lecturer_has_moves && is_fault(&step.verb) {
            solution.push(step);
        } else {
            let at_us = step.at_us.map(|at| at.max(opens_at_us));
            scenario.script.push(Step { at_us, ..step });
        }
    }
    solution
}

fn step_to(world: &mut World, event: u32) {
    while world.events() < event && world.step() {}
}

fn is_fault(verb: &Verb) -> bool {
    is_move(verb) && !verb.is_proposal()
}

/// Returns the number of events before the lecturer's first move, or else before the script's first fault. An
/// intervention that students cannot make belongs to the setup, as does everything before it.
fn first_move(run: &Recording) -> Result<u32, ChallengeError> {
    let is_setup_only =
        |intervention: &Intervention| matches!(&intervention.action, Action::Step(verb) if !is_move(verb));
    let setup_count = run.interventions.iter().rposition(is_setup_only).map_or(0, |last| last + 1);
    if let Some(first) = run.interventions.get(setup_count) {
        return Ok(first.event as u32);
    }
    let fault = run.scenario.script.iter().position(|step| is_fault(&step.verb)).ok_or(ChallengeError::NoMoves)?;
    let mut world = Session::initial_world(run.clone())?;
    let mut before = 0;
    while world.next_step() <= fault {
        before = world.events();
        if !world.step() {
            break;
        }
    }
    Ok(before)
}

/// Returns the number of events before each step of the script, from its first fault on.
pub(super) fn script_step_events(run: &Recording) -> Vec<u32> {
    let (Ok(first), Ok(mut world)) = (first_move(run), Session::initial_world(run.clone())) else { return Vec::new() };
    step_to(&mut world, first);
    let mut moments = Vec::new();
    while world.scripted() {
        let events = world.events();
        let step = world.next_step();
        if !world.step() {
            break;
        }
        if world.next_step() > step {
            moments.push(events);
        }
    }
    moments
}

/// Gives each step an explicit time, so that removing a step does not shift the following ones. Under the manual
/// scheduler, steps need no times.
fn with_explicit_times(script: &[Step], is_manual: bool) -> Vec<Step> {
    if is_manual {
        return script.to_vec();
    }
    let mut at_us = Some(0);
    let timed = |step: &Step| {
        at_us = step.at_us.or(at_us);
        Step { at_us, ..step.clone() }
    };
    script.iter().map(timed).collect()
}

/// Converts the next `count` interventions of `run` to script steps, and advances `world` to the last of them.
fn interventions_as_steps(world: &mut World, run: &Recording, count: usize) -> Result<Vec<Step>, ChallengeError> {
    let is_manual = run.scenario.network.scheduler == Scheduler::Manual;
    let mut steps = Vec::new();
    for intervention in run.interventions.iter().skip(world.interventions().len()).take(count) {
        step_to(world, intervention.event as u32);
        let action = match intervention.action {
            Action::HoldMessage { id } => Action::DelayMessage { id, by_us: held_us(world, id, &run.interventions) },
            Action::ReleaseMessage { .. } => continue,
            ref other => other.clone(),
        };
        let verb = action
            .as_verb(world)
            .ok_or_else(|| ChallengeError::UnscriptableMove { action: intervention.action.clone() })?;
        let at_us = if is_manual { None } else { Some(script_time_us(world.now())) };
        steps.push(Step { at_us, verb, optional: false });
    }
    Ok(steps)
}

/// Returns the time of the script step for a move at `now_us`. A step at a whole millisecond would run before the other
/// events at that time, so it is postponed by 1 µs.
fn script_time_us(now_us: u64) -> u64 {
    if now_us.is_multiple_of(1000) { now_us + 1 } else { now_us }
}

/// Returns the time from `world` until message `id` is released, in µs, rounded up to a whole millisecond.
fn held_us(world: &World, id: u32, interventions: &[Intervention]) -> u64 {
    let releases = |intervention: &&Intervention| {
        intervention.event > world.events().into() && intervention.action == Action::ReleaseMessage { id }
    };
    let Some(release) = interventions.iter().find(releases) else { return bounds::DELAY_MS * 1000 };
    let mut at_release = world.clone();
    step_to(&mut at_release, release.event as u32);
    (at_release.now() - world.now()).div_ceil(1000).clamp(1, bounds::DELAY_MS) * 1000
}

/// Replays `steps`, and returns those that have an effect. Under the random scheduler, also sets the scenario's end so
/// that students get twice the lecturer's time. `watched_us` is how far the lecturer watched the run.
fn replay_and_set_end(
    scenario: &mut Scenario,
    mut steps: Vec<Step>,
    watched_us: u64,
) -> Result<Vec<Step>, ChallengeError> {
    let is_timed = scenario.network.scheduler == Scheduler::Random;
    if is_timed {
        scenario.stop = Stop { at_us: Some(bounds::AT_MS * 1000), events: None, quiescent: false };
    }
    let mut session = Session::try_new(scenario.clone())?;
    steps.retain_mut(|step| {
        step.optional = false;
        solution::play(&mut session, std::slice::from_ref(step)).is_ok()
    });
    if is_timed {
        let opens_at_us = scenario.opens_at_us.unwrap_or(0);
        let last_move_us = session.world().now();
        let target_us = watched_us.clamp(last_move_us + MIN_FOLLOW_UP_US, last_move_us + MAX_FOLLOW_UP_US);
        let is_running = session.play(target_us, MAX_FOLLOW_UP_EVENTS);
        let lecturer_end_us = if is_running { session.world().now().min(target_us) } else { target_us };

        // Double the time after the opening: opening + 2 × (end − opening). Then round up to a whole second.
        let student_end_us = (2 * lecturer_end_us).saturating_sub(opens_at_us).max(last_move_us + 1);
        let end_seconds = student_end_us.div_ceil(1_000_000).min(bounds::AT_MS / 1000);
        scenario.stop.at_us = Some(end_seconds * 1_000_000);
    }
    Ok(steps)
}
