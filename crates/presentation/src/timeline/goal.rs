//! The stop conditions of "run until", which plays a run until, for example, a leader is elected.

use consensus_engine::session::Session;
use consensus_simulation::properties::Status;
use consensus_simulation::simulation::World;

/// A condition at which playback stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A node becomes leader.
    Leader,
    /// This many more log entries are delivered, or the value is decided.
    Delivered(u64),
    /// A promised property is violated.
    Violated,
    /// The run is stalled.
    Stalled,
}

/// The goals that the user can choose from.
pub const GOALS: [Goal; 5] = [Goal::Leader, Goal::Delivered(1), Goal::Delivered(10), Goal::Violated, Goal::Stalled];

/// The progress of a run towards a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunUntil {
    Running(Goal),
    Reached(Goal),
    /// The run ended first, or the goal is too far away.
    Missed(Goal),
}

/// The number of events between two checks for a stall. A check costs more than simulating an event.
const DIAGNOSIS_INTERVAL: u32 = 16;

/// The number of events between two checks of liveness properties, which time alone can violate.
const LIVENESS_INTERVAL: u32 = 256;

impl Goal {
    /// Returns whether the last event has reached the goal. `frontier` is the highest log index that any node had
    /// delivered when playback towards the goal began.
    ///
    /// Call it after every event. It runs the expensive check, [`Goal::holds`], only at intervals, so it can report a
    /// stall or a liveness violation some events late.
    pub(crate) fn reached(self, session: &Session, frontier: u64) -> bool {
        let world = session.world();
        match self {
            Goal::Delivered(more) => world.max_delivered_index() >= frontier + more,
            Goal::Leader => {
                world.account().victories().last().is_some_and(|victory| victory.event + 1 == world.events())
            }
            Goal::Violated => {
                let check_liveness = world.events().is_multiple_of(LIVENESS_INTERVAL);
                just_violated(world) || (check_liveness && self.holds(session))
            }
            Goal::Stalled => world.events().is_multiple_of(DIAGNOSIS_INTERVAL) && self.holds(session),
        }
    }

    /// Returns whether the current state meets the goal. Goals that describe an event rather than a state never do.
    pub(crate) fn holds(self, session: &Session) -> bool {
        match self {
            Goal::Violated => {
                session.properties().iter().any(|property| matches!(property.status, Status::Violated { .. }))
            }
            Goal::Stalled => session.diagnosis().is_some(),
            Goal::Leader | Goal::Delivered(_) => false,
        }
    }
}

/// Returns whether the last event has violated a property.
pub(crate) fn just_violated(world: &World) -> bool {
    world.account().violation().is_some_and(|(event, _)| event + 1 == world.events())
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::library;
    use consensus_views::setup;

    fn until(session: &mut Session, goal: Goal) -> bool {
        let from = session.world().max_delivered_index();
        while session.step() {
            if goal.reached(session, from) {
                return true;
            }
        }
        goal.holds(session)
    }

    #[test]
    fn a_run_reaches_each_goal() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        assert!(until(&mut session, Goal::Leader));
        assert!(
            session.world().leaderships().last().is_some_and(|leadership| leadership.from == session.world().now())
        );
        let before = session.world().max_delivered_index();
        assert!(until(&mut session, Goal::Delivered(10)));
        assert_eq!(session.world().max_delivered_index(), before + 10);

        let mut stalled =
            Session::try_new(library::shipped("raft-no-quorum").unwrap().try_scenario().unwrap()).unwrap();
        assert!(until(&mut stalled, Goal::Stalled));
        assert!(!until(&mut stalled, Goal::Violated), "the run ends before");

        let mut broken =
            Session::try_new(library::bug("raft", "vote-ignores-log").unwrap().try_scenario().unwrap()).unwrap();
        assert!(until(&mut broken, Goal::Violated));
        assert!(Goal::Violated.holds(&broken));
    }

    #[test]
    fn every_broken_variant_violates_a_property_or_stalls() {
        for bug in library::BUGS {
            let scenario = bug.try_scenario().unwrap();
            let mut session = Session::try_new(scenario.clone()).unwrap();
            for _ in 0..scenario.nodes {
                session.step();
            }
            let holds = |property: &consensus_simulation::properties::Property| {
                !matches!(property.status, Status::Violated { .. } | Status::Stalled { .. })
            };
            assert!(session.properties().iter().all(holds), "{}: nothing is violated at the start", bug.stem);
            // A liveness property without a bound is never violated: the run stalls.
            let stuck = || until(&mut Session::try_new(scenario).unwrap(), Goal::Stalled);
            assert!(until(&mut session, Goal::Violated) || stuck(), "{}", bug.stem);
        }
    }
}
