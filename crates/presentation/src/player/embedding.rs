//! Presents a run as a figure in course notes: its heading, the moment at which it starts, and its outcome.

use super::Player;
use consensus_engine::session::Session;
use consensus_narration::headline::Headline;
use consensus_simulation::scenario::{Recording, link};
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

/// Returns a link to the moment just before the run's first fault, if it has one. The link keeps all faults.
pub fn link_before_first_fault(player: &Player) -> Option<String> {
    if let Some(at_us) = player.before_first_fault_in_lanes() {
        return link::try_encode(&Recording { left_at_us: Some(at_us), ..player.recording() }).ok();
    }
    let at_us = restart::before_first_fault(player.session.head())?;
    let mut session = Session::open(Recording { cursor: Some(0), ..player.session.recording() }).ok()?;
    session.advance(at_us);
    link::try_encode(&Recording { left_at_us: Some(at_us), ..session.recording() }).ok()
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
