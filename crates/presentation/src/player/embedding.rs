//! Presents a run as a figure in course notes: its heading, the moment at which it starts, and its outcome.

use super::Player;
use consensus_engine::session::Session;
use consensus_narration::headline::Headline;
use consensus_narration::moment;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::Recording;
use consensus_simulation::simulation::World;
use consensus_views::setup::restart;

/// The time after the last fault within which a run shows its outcome, µs.
const OUTCOME_US: u64 = 2_000_000;
const MAX_OUTCOME_EVENTS: u32 = 50_000;

/// Returns `headline` under the author's `heading`. Without one, only replaces the invitation to break a run that has
/// faults of its own.
pub fn figure_headline(player: &Player, headline: &Headline, heading: Option<&str>) -> Headline {
    let scenario = player.session.scenario();
    let mut figure = headline.clone();
    let has_faults = has_steps_left(&player.session) || restart::has_faults(scenario);
    match heading {
        Some(heading) => figure.set_heading(heading),
        None if figure.is_introduction && figure.heading.is_empty() && has_faults => {
            figure.title = format!("{}: see what happens next.", scenario.protocol.title);
        }
        None => {}
    }
    figure
}

fn has_steps_left(session: &Session) -> bool {
    let world = session.world();
    world.next_step() < world.scenario().script.len() || world.interventions().len() < session.interventions().len()
}

/// Returns the run at the moment before its author's first action or its first fault, with all that follows. A run
/// with neither, and a scenario that an author has written, begin where they open.
pub fn before_first_action(player: &Player) -> Result<Recording, SettingsError> {
    if let Some(at_us) = player.before_first_fault_in_lanes() {
        return Ok(Recording { left_at_us: Some(at_us), ..player.recording() });
    }
    let recording = player.session.recording();
    let first_action = recording.interventions.first().map(|intervention| intervention.event as u32);
    let is_as_authored = restart::is_authored(&recording.scenario) && first_action.is_none();
    let before_fault_us = if is_as_authored { None } else { restart::before_first_fault(player.session.head()) };
    let mut session = Session::open(Recording { cursor: Some(0), ..recording })?;
    session.start_nodes();
    match (before_fault_us, first_action) {
        (Some(at_us), _) => session.advance(at_us),
        (None, Some(event)) => session.seek(event),
        (None, None) => moment::open(&mut session),
    }
    if let Some(event) = first_action
        && event < session.world().events()
    {
        session.seek(event);
    }
    Ok(session.recording())
}

/// Plays a copy of the run until its last fault has had its effect, or until a guarantee is violated. Returns `None` if
/// nothing follows, or if the scenario's author has chosen this moment, whose figure shows the whole scenario anyway.
pub fn outcome(player: &Player) -> Option<Session> {
    let mut session = player.session.clone();
    let scenario = session.scenario();
    let is_at_opening = scenario.opens_at_us.is_some_and(|at_us| session.world().now() <= at_us);
    let is_as_authored = restart::is_authored(scenario) && is_at_opening && session.interventions().is_empty();
    // Each event of the FLP scheduler is expensive, and its run has no outcome.
    if is_as_authored || session.world().network().adversarial() {
        return None;
    }
    let is_violated = |world: &World| world.monitor().violated().is_some();
    let mut last_step_us = session.world().now();
    for _ in 0..MAX_OUTCOME_EVENTS {
        let has_steps = has_steps_left(&session);
        let is_due = session.next_at().is_some_and(|at_us| has_steps || at_us <= last_step_us + OUTCOME_US);
        if !is_due || (!has_steps && is_violated(session.world())) || !session.step() {
            break;
        }
        if has_steps {
            last_step_us = session.world().now();
        }
    }
    (session.world().events() > player.session.world().events()).then_some(session)
}
