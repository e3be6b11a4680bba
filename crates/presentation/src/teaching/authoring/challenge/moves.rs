//! Divides a lecturer's run at the moment at which students take over: into a scenario, and the moves of a solution.

use super::allowed::is_move;
use super::words;
use consensus_engine::learning::solution;
use consensus_engine::scenario::{Action, Intervention, Recording, Scenario, Scheduler, Step, Stop, Verb, bounds};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_stage::interventions;

/// The time for which the run is followed after the last move, even if the lecturer has not watched it, µs.
const FOLLOWED_US: u64 = 10_000_000;

/// The greatest number of events for which it is followed. Each student's run is replayed for its mark.
const FOLLOWED_EVENTS: u32 = 50_000;

/// A run that has been divided.
pub(super) struct Played {
    pub scenario: Scenario,
    /// Each step has an effect.
    pub solution: Vec<Step>,
    /// The number of events of the lecturer's run after which students take over.
    pub takeover: u32,
}

/// A moment at which students can take over.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Takeover {
    /// The number of events before it.
    pub event: u32,
    pub words: String,
}

/// Returns the moments that the editor offers: the beginning, the `marked` one, and that before each move.
pub fn takeovers(run: &Recording, marked: u32) -> Vec<Takeover> {
    let Ok(mut world) = Session::start(run.clone()) else { return Vec::new() };
    let moves = run.interventions.iter().map(|done| (done.event as u32, Some(&done.action)));
    let mut moments: Vec<_> = moves.chain([(0, None), (marked, None)]).collect();
    moments.sort_by_key(|(event, _)| *event);
    moments.dedup_by_key(|(event, _)| *event);
    let moment = |(event, before): (u32, Option<&Action>)| {
        step_to(&mut world, event);
        let at_us = (run.scenario.network.scheduler != Scheduler::Manual).then(|| world.now());
        Takeover { event, words: words::takeover(event, at_us, before.map(interventions::action)) }
    };
    numbered(&moments.into_iter().map(moment).collect::<Vec<_>>())
}

/// Numbers the moments that have the same words.
fn numbered(moments: &[Takeover]) -> Vec<Takeover> {
    let number = |(place, own): (usize, &Takeover)| {
        let equal = |moments: &[Takeover]| moments.iter().filter(|other| other.words == own.words).count();
        match equal(moments) {
            1 => own.clone(),
            all => {
                Takeover { event: own.event, words: format!("{} ({} of {all})", own.words, equal(&moments[..=place])) }
            }
        }
    };
    moments.iter().enumerate().map(number).collect()
}

/// Divides a run. Where the lecturer has made no move, the faults of the script are the solution. An error is one sentence.
pub(super) fn divide(run: &Recording, takeover: Option<u32>) -> Result<Played, String> {
    let takeover = takeover.map_or_else(|| first_move(run), Ok)?;
    let before = run.interventions.partition_point(|change| change.event < takeover.into());
    let (mut world, manual) = (Session::start(run.clone())?, run.scenario.network.scheduler == Scheduler::Manual);
    let scene = own_steps(&mut world, run, before)?;
    step_to(&mut world, takeover);
    // Its texts describe what the students are to bring about.
    let mut scenario = Scenario { title: String::new(), watch: String::new(), ..run.scenario.clone() };
    scenario.script = with_times(&scenario.script, manual);
    let rest = scenario.script.split_off(world.next_step());
    // On a student's own instance, a step of the scene may find nothing to do.
    scenario.script.extend(scene.into_iter().map(|step| Step { optional: true, ..step }));
    scenario.script.sort_by_key(|step| step.at_us);
    if !manual {
        // Files give whole milliseconds, and all that the lecturer has prepared must have happened by then.
        let last = scenario.script.last().and_then(|step| step.at_us).unwrap_or(0);
        scenario.opens_at_us = Some((world.now() / 1000).max(last.div_ceil(1000)) * 1000);
    }
    let rest = rest.into_iter().filter(|step| !run.interventions.iter().any(|done| done.overrides(&step.verb)));
    let (mut steps, stays): (Vec<Step>, Vec<Step>) = rest
        .partition(|step| is_move(&step.verb) && (manual || before == run.interventions.len() && is_fault(&step.verb)));
    let opens = scenario.opens_at_us.unwrap_or(0);
    let later = |step: Step| Step { at_us: step.at_us.map(|at| at.max(opens)), ..step };
    if !manual {
        scenario.script.extend(stays.into_iter().map(later));
    }
    scenario.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
    steps.extend(own_steps(&mut world, run, usize::MAX)?);
    if let Some(step) = steps.iter().find(|step| !is_move(&step.verb)) {
        return Err(words::no_student_can(&interventions::verb(&step.verb)));
    }
    for step in &mut steps {
        step.at_us = if manual { None } else { step.at_us.map(|at| at.max(opens + 1)) };
    }
    step_to(&mut world, run.cursor.map_or(u32::MAX, |cursor| cursor as u32));
    let solution = follow(&mut scenario, steps, world.now())?;
    if solution.is_empty() {
        return Err(words::NO_MOVE.to_owned());
    }
    Ok(Played { scenario: scenario.checked()?, solution, takeover })
}

fn step_to(world: &mut World, event: u32) {
    while world.events() < event && world.step() {}
}

fn is_fault(verb: &Verb) -> bool {
    is_move(verb) && !matches!(verb, Verb::Propose { .. } | Verb::ProposeOnce { .. })
}

/// Returns the number of events before the lecturer's first move, or else before the first fault of the script. What no
/// student can do, and all before it, sets the scene.
fn first_move(run: &Recording) -> Result<u32, String> {
    let sets_scene = |done: &Intervention| matches!(&done.action, Action::Step(verb) if !is_move(verb));
    let scene = run.interventions.iter().rposition(sets_scene).map_or(0, |last| last + 1);
    if let Some(first) = run.interventions.get(scene) {
        return Ok(first.event as u32);
    }
    let fault = run.scenario.script.iter().position(|step| is_fault(&step.verb)).ok_or(words::NO_MOVE)?;
    let (mut world, mut before) = (Session::start(run.clone())?, 0);
    while world.next_step() <= fault {
        before = world.events();
        if !world.step() {
            break;
        }
    }
    Ok(before)
}

/// Returns the number of events before each step of the script, from its first fault on.
pub(super) fn before_steps(run: &Recording) -> Vec<u32> {
    let (Ok(first), Ok(mut world)) = (first_move(run), Session::start(run.clone())) else { return Vec::new() };
    step_to(&mut world, first);
    let mut moments = Vec::new();
    while world.scripted() {
        let (events, step) = (world.events(), world.next_step());
        if !world.step() {
            break;
        }
        moments.extend((world.next_step() > step).then_some(events));
    }
    moments
}

/// Returns a script in which each step has its time, so that steps can be taken out. By hand, steps need none.
fn with_times(script: &[Step], manual: bool) -> Vec<Step> {
    let mut at_us = (!manual).then_some(0);
    let timed = |step: &Step| {
        at_us = if manual { step.at_us } else { step.at_us.or(at_us) };
        Step { at_us, ..step.clone() }
    };
    script.iter().map(timed).collect()
}

/// Returns the first `count` interventions that `world` has yet to see as steps, and moves it on to the last of them.
fn own_steps(world: &mut World, run: &Recording, count: usize) -> Result<Vec<Step>, String> {
    let (mut steps, manual) = (Vec::new(), run.scenario.network.scheduler == Scheduler::Manual);
    for intervention in run.interventions.iter().skip(world.interventions().len()).take(count) {
        step_to(world, intervention.event as u32);
        let action = match intervention.action {
            Action::HoldMessage { id } => Action::DelayMessage { id, by_us: held_us(world, id, &run.interventions) },
            Action::ReleaseMessage { .. } => continue,
            ref other => other.clone(),
        };
        let verb = action.as_verb(world).ok_or_else(|| words::no_step(&interventions::action(&intervention.action)))?;
        // A step at a whole millisecond would come before the other events of its instant.
        let at_us = (!manual).then(|| world.now() + u64::from(world.now().is_multiple_of(1000)));
        steps.push(Step { at_us, verb, optional: false });
    }
    Ok(steps)
}

/// Returns for how long a message is held from `world` on, in whole milliseconds, µs.
fn held_us(world: &World, id: u32, done: &[Intervention]) -> u64 {
    let releases =
        |change: &&Intervention| change.event > world.events().into() && change.action == Action::ReleaseMessage { id };
    let Some(release) = done.iter().find(releases) else { return bounds::DELAY_MS * 1000 };
    let mut then = world.clone();
    step_to(&mut then, release.event as u32);
    (then.now() - world.now()).div_ceil(1000).clamp(1, bounds::DELAY_MS) * 1000
}

/// Plays the steps, and returns those that have an effect. A run in real time then ends late enough for a student who needs
/// twice as long as the lecturer. `watched_us`: the time up to which the lecturer has seen it.
fn follow(scenario: &mut Scenario, mut steps: Vec<Step>, watched_us: u64) -> Result<Vec<Step>, String> {
    let timed = scenario.network.scheduler == Scheduler::Random;
    if timed {
        scenario.stop = Stop { at_us: Some(bounds::AT_MS * 1000), events: None, quiescent: false };
    }
    let mut session = Session::new(scenario.clone())?;
    steps.retain_mut(|step| {
        step.optional = false;
        solution::play(&mut session, std::slice::from_ref(step)).is_ok()
    });
    if timed {
        let (opens, last) = (scenario.opens_at_us.unwrap_or(0), session.world().now());
        let wanted = watched_us.min(last + 6 * FOLLOWED_US).max(last + FOLLOWED_US);
        let goes_on = session.play(wanted, FOLLOWED_EVENTS);
        let end = if goes_on { session.world().now().min(wanted) } else { wanted };
        let end = (2 * end).saturating_sub(opens).max(last + 1);
        scenario.stop.at_us = Some(end.div_ceil(1_000_000).min(bounds::AT_MS / 1000) * 1_000_000);
    }
    Ok(steps)
}
