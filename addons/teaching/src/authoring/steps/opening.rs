//! Converts a lecturer's interactive run to what a lesson step stores: a scenario whose script repeats the lecturer's
//! interventions, and the time at which the step opens.
//!
//! Several events can share a timestamp (an instant), and a step can only open after all of them.
//!
//! Suppose that the lecturer pauses between two events at 50 ms. If the second comes from the script, postponing it by
//! 1 µs lets the step open between them. Otherwise the step opens one event late, which `late_by` reports.

use super::LessonStepError;
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Action, Intervention, Recording, Scenario, Scheduler, Verb, bounds};
use consensus_simulation::simulation::{Event, World};
use serde_json::{Value, json};

/// The maximum time and number of events for which a step's run continues after the cursor and the last intervention.
const LOOKAHEAD_US: u64 = 10_000_000;
const LOOKAHEAD_EVENTS: u32 = 20_000;
/// The lower event limit under the adversary scheduler, whose events take much longer to compute.
const ADVERSARY_LOOKAHEAD_EVENTS: u32 = 200;

/// A run at the moment at which a step opens.
pub(super) struct Opening {
    /// The run, with its cursor at the opening.
    pub session: Session,
    pub at_us: u64,
    /// The number of events between the requested point and the actual opening.
    pub late_by: u32,
}

impl Opening {
    /// Creates an opening at the cursor of `session`. `shown_us` is the time that the page displays. Fails if a script
    /// cannot repeat the interventions.
    pub(super) fn of(session: &Session, shown_us: u64) -> Result<Opening, LessonStepError> {
        for intervention in session.interventions() {
            match intervention.action {
                Action::TakeOver { .. } | Action::Step(Verb::Suspend | Verb::HandBack) => {
                    return Err(LessonStepError::SchedulerChanged);
                }
                Action::HoldMessage { .. } | Action::ReleaseMessage { .. } => return Err(LessonStepError::MessageHeld),
                Action::DeliverMessage { .. } if session.scenario().network.scheduler == Scheduler::Random => {
                    return Err(LessonStepError::MessageDeliveredEarly);
                }
                _ => {}
            }
        }
        let mut scenario =
            Session::as_scenario(truncated_recording(session)).map_err(|_| LessonStepError::NotRepeatable)?;
        if !session.interventions().is_empty() {
            // The title and description apply to the run without the interventions.
            (scenario.title, scenario.watch) = Default::default();
        }
        Opening::after(scenario, session.world().events(), shown_us)
    }

    /// Opens `scenario` after `events` events, or as soon afterwards as a timestamp can express.
    pub(super) fn after(scenario: Scenario, events: u32, shown_us: u64) -> Result<Opening, LessonStepError> {
        // The first events start the nodes.
        let events = events.max(scenario.nodes.into());
        let direct = Opening::at_instant(scenario, events, shown_us)?;
        if direct.late_by == 0 {
            return Ok(direct);
        }
        // Try to split the instant by postponing the rest of the script. This must not change the order of events.
        if let Some(scenario) = postpone_script(&direct.session.at(events))
            && let Ok(postponed) = Opening::at_instant(scenario, events, shown_us)
            && postponed.late_by == 0
            && have_same_events(postponed.world(), direct.world())
        {
            return Ok(postponed);
        }
        Ok(direct)
    }

    /// Opens the run after all events of the instant that it reaches with `events` events.
    fn at_instant(scenario: Scenario, events: u32, shown_us: u64) -> Result<Opening, LessonStepError> {
        let mut session = Session::try_new(scenario.checked()?)?;
        session.seek(events);
        let instant = session.world().now();
        session.advance(instant);
        let now = session.world().now();
        let next = session.next_at();
        // Prefer a whole millisecond, if there is one between this instant and the next event.
        let is_between = |at: &u64| now == instant && *at >= now && next.is_none_or(|next| *at < next);
        let displayed_rounded_down = shown_us / 1000 * 1000;
        let instant_rounded_up = instant.next_multiple_of(1000);
        let rounded_us = [displayed_rounded_down, instant_rounded_up].into_iter().find(is_between);
        let late_by = session.world().events().saturating_sub(events);
        Ok(Opening { session, at_us: rounded_us.unwrap_or(instant), late_by })
    }

    /// Returns the run at the moment at which it opens.
    pub(super) fn world(&self) -> &World {
        self.session.world()
    }

    /// Returns the opening time in milliseconds, as a JSON integer if possible.
    pub(super) fn at_ms(&self) -> Value {
        if self.at_us.is_multiple_of(1000) { json!(self.at_us / 1000) } else { json!(self.at_us as f64 / 1000.0) }
    }

    /// Returns the JSON of a lesson step that shows this run with `text`.
    pub(super) fn step(&self, text: &str) -> Value {
        // The page draws the messages in flight as of the scenario's own opening time, so set that too.
        let scenario = Scenario { opens_at_us: Some(self.at_us / 1000 * 1000), ..self.session.scenario().clone() };
        json!({ "text": text, "scenario": scenario.to_value(), "opens_at_ms": self.at_ms() })
    }
}

/// Replays the run with each intervention moved after the other events of its instant, where a script can express it.
/// The cursor keeps its time. Returns `None` if a moved intervention has no effect, or under the manual scheduler.
pub(super) fn realigned(session: &Session) -> Option<Session> {
    let mut original = Session::initial_world(session.recording()).ok()?;
    if original.network().manual() {
        return None;
    }
    let mut moved = Session::try_new(session.scenario().clone()).ok()?;
    let (past, future) = session.interventions().split_at(session.world().interventions().len());
    replay_interventions(&mut original, &mut moved, past)?;
    moved.advance(session.world().now());
    let cursor = moved.world().events();
    replay_interventions(&mut original, &mut moved, future)?;
    moved.seek(cursor);
    Some(moved)
}

/// Performs each intervention in `moved`, after all events of the instant at which it happened in `original`. Returns
/// `None` if an intervention cannot be scripted or has no effect.
fn replay_interventions(original: &mut World, moved: &mut Session, interventions: &[Intervention]) -> Option<()> {
    for intervention in interventions {
        while u64::from(original.events()) < intervention.event && original.step() {}
        moved.advance(original.now());
        let verb = intervention.action.as_verb(original)?;
        if !moved.perform(verb) {
            return None;
        }
    }
    Some(())
}

fn lookahead_events(scenario: &Scenario) -> u32 {
    if scenario.network.scheduler == Scheduler::Adversary { ADVERSARY_LOOKAHEAD_EVENTS } else { LOOKAHEAD_EVENTS }
}

/// Returns the recording, cut off soon after the cursor, the interventions and the script. An interactive run would
/// otherwise last an hour.
fn truncated_recording(session: &Session) -> Recording {
    let mut recording = session.recording();
    let after_interventions = session.interventions().last().map_or(0, |last| last.event as u32 + 1);
    let last = after_interventions.max(session.world().events());
    let mut world = session.at(last);
    while world.events() < last && world.step() {}
    let scenario = &mut recording.scenario;
    let script_end_us = scenario.script.iter().filter_map(|step| step.at_us).max().unwrap_or(0);
    let lookahead_end_us = world.now().max(script_end_us) + LOOKAHEAD_US;
    let until = lookahead_end_us.next_multiple_of(1000).min(bounds::AT_MS * 1000);

    // Stop at the time limit or at the event limit, whichever the run reaches first.
    while let Some(next) = world.next_at() {
        if next > until {
            scenario.stop.at_us = Some(until);
            break;
        }
        if world.events() >= last + lookahead_events(scenario) {
            scenario.stop.events = Some(world.events().into());
            // An expectation that the run no longer reaches would count as missed.
            scenario.script.truncate(world.next_step());
            break;
        }
        world.step();
    }
    recording
}

/// Returns the scenario with its remaining script steps at least 1 µs in the future, or `None` if no step remains.
fn postpone_script(world: &World) -> Option<Scenario> {
    let mut scenario = Scenario::clone(world.scenario());
    let later = world.now() + 1;
    let (next, rest) = scenario.script.get_mut(world.next_step()..)?.split_first_mut()?;
    next.at_us = next.at_us.max(Some(later));
    for step in rest {
        step.at_us = step.at_us.map(|at| at.max(later));
    }
    Some(scenario)
}

/// Returns whether two runs have the same sequence of events within the lookahead, ignoring timestamps.
fn have_same_events(one: &World, other: &World) -> bool {
    let last = one.events() + lookahead_events(one.scenario());
    let events = |world: &World| {
        let mut world = world.clone();
        while world.events() < last && world.step() {}
        let untimed: Vec<Event> = world.trace().events.iter().map(|event| Event { at: 0, ..*event }).collect();
        (untimed, world.ended().map(|reason| reason.word()))
    };
    events(one) == events(other)
}
