//! Looks a moment ahead of the run. A command is drawn on its way from its client before its node has it.

use crate::colour;
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, Values, World};

pub use crate::stage::scene::Request;

/// A copy of the run that is a moment ahead of it.
#[derive(Default)]
pub struct Ahead {
    world: Option<World>,
    /// The branch, the number of its interventions, and the last event that the copy began with or has followed.
    origin: (usize, usize, u32),
    requests: Vec<Request>,
}

impl Ahead {
    /// Follows the run up to `until` µs.
    pub fn follow(&mut self, session: &Session, until: u64) {
        let (branch, events) = (session.branch(), session.world().events());
        let interventions = session.interventions().len();
        let (old_branch, old_interventions, old_events) = self.origin;
        let same = (branch, interventions) == (old_branch, old_interventions);
        let near = self.world.as_ref().is_some_and(|world| (old_events..=world.events()).contains(&events));
        if !same || !near {
            self.world = Some(session.world().clone());
            self.requests.clear();
        }
        self.origin = (branch, interventions, events);
        let Some(world) = &mut self.world else { return };
        while world.next_at().is_some_and(|at| at <= until) && world.step() {
            self.requests.extend(request(world));
        }
        let now = session.world().now();
        self.requests.retain(|request| request.at > now);
    }

    /// Returns the names of all values up to the commands on their way.
    pub fn values(&self) -> Option<&Values> {
        self.world.as_ref().map(World::values)
    }

    /// Returns the commands on their way from their clients.
    pub fn requests(&self) -> &[Request] {
        &self.requests
    }
}

/// Returns the command that has arrived at a node in the last event.
fn request(world: &World) -> Option<Request> {
    let event = world.trace().events.last().filter(|event| event.kind == EventKind::Ask && event.aux & 2 == 0)?;
    let mut operations = world.clients().history().iter().rev().take(100);
    let operation = operations.find(|operation| operation.command.client.0 == event.data)?;
    let (command, values) = (operation.command, world.values());
    let (name, colour) = (colour::name(command, values), colour::colour(command, values));
    Some(Request { node: event.node, command, name, colour, at: event.at })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::Verb;

    #[test]
    fn requests_are_known_before_they_arrive() {
        let mut session = Session::new(setup::opening()).unwrap();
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
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let mut ahead = Ahead::default();
        ahead.follow(&session, session.world().now() + 500_000);
        let node = ahead.requests()[0].node;
        session.perform(Verb::Crash { node });
        ahead.follow(&session, session.world().now() + 1);
        assert!(ahead.requests().is_empty(), "the copy begins again");
    }
}
