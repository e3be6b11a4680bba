//! Predicts client requests by simulating a copy of the run slightly ahead of playback. A request first appears in the
//! trace when it reaches its node, but the page animates it travelling there before that.

use consensus_engine::session::Session;
use consensus_simulation::simulation::{EventKind, Values, World};
use consensus_views::colour;

pub(crate) use consensus_stage::scene::Request;

/// How many of the latest client operations are searched for the one that a request belongs to.
const MAX_SEARCHED_OPERATIONS: usize = 100;

/// A copy of the run that is slightly ahead of playback, and the upcoming requests found in it.
#[derive(Default)]
pub(crate) struct Ahead {
    world: Option<World>,
    /// The session's branch at the last update.
    branch: usize,
    /// The session's number of interventions at the last update.
    intervention_count: usize,
    /// The session's number of executed events at the last update.
    cursor: u32,
    requests: Vec<Request>,
}

impl Ahead {
    /// Advances the copy to the time `until` (µs). Takes a fresh copy first if the session has changed or jumped.
    pub(crate) fn follow(&mut self, session: &Session, until: u64) {
        let cursor = session.world().events();
        let intervention_count = session.interventions().len();
        let is_same_run = session.branch() == self.branch && intervention_count == self.intervention_count;
        let covers_cursor = self.world.as_ref().is_some_and(|world| (self.cursor..=world.events()).contains(&cursor));
        if !is_same_run || !covers_cursor {
            self.world = Some(session.world().clone());
            self.requests.clear();
        }
        self.branch = session.branch();
        self.intervention_count = intervention_count;
        self.cursor = cursor;
        let Some(world) = &mut self.world else { return };
        while world.next_at().is_some_and(|at| at <= until) && world.step() {
            self.requests.extend(request(world));
        }
        let now = session.world().now();
        self.requests.retain(|request| request.at > now);
    }

    /// Returns the table of value names, including those of the upcoming requests.
    pub(crate) fn values(&self) -> Option<&Values> {
        self.world.as_ref().map(World::values)
    }

    /// Returns the commands on their way from their clients.
    pub(crate) fn requests(&self) -> &[Request] {
        &self.requests
    }
}

/// Returns the command that has arrived at a node in the last event.
fn request(world: &World) -> Option<Request> {
    let event = world.trace().events.last()?;
    if event.kind != EventKind::Ask || event.is_unheard_request() {
        return None;
    }
    let client = event.data;
    let mut operations = world.clients().history().iter().rev().take(MAX_SEARCHED_OPERATIONS);
    let command = operations.find(|operation| operation.command.client.0 == client)?.command;
    let name = colour::name(command, world.values());
    let colour = colour::colour(command, world.values());
    Some(Request { node: event.node, command, name, colour, at: event.at })
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::Verb;
    use consensus_views::setup;

    #[test]
    fn requests_are_known_before_they_arrive() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        let mut ahead = Ahead::default();
        let (mut announced, mut arrived) = (Vec::new(), Vec::new());
        for shown in (0..2_000_000).step_by(1000) {
            session.advance(shown);
            ahead.follow(&session, shown + 11_000);
            announced.extend(ahead.requests().iter().map(|request| request.command));
            arrived.extend(session.world().clients().history().last().map(|operation| operation.command));
        }
        arrived.dedup();
        assert!(arrived.len() > 5);
        assert!(arrived.iter().all(|command| announced.contains(command)));
    }

    #[test]
    fn a_change_of_the_run_is_noticed() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let mut ahead = Ahead::default();
        ahead.follow(&session, session.world().now() + 500_000);
        let node = ahead.requests()[0].node;
        session.perform(Verb::Crash { node });
        ahead.follow(&session, session.world().now() + 1);
        assert!(ahead.requests().is_empty(), "the copy begins again");
    }
}
