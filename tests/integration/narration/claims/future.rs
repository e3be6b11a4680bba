//! Continues a copy of a run, to check claims about what will happen.

use consensus_engine::session::Session;
use consensus_simulation::scenario::{Action, Recording, Verb};
use test_support::visitor::Moment;
use test_support::witness::{Delivered, Witness};

/// How long to run to check that something does not happen, µs.
const NEVER_US: u64 = 3_000_000;
/// How long to wait for something that must happen, µs.
const EVENTUALLY_US: u64 = 600_000_000;
const MAX_EVENTS: u32 = 200_000;

pub(super) struct Future {
    pub session: Session,
    pub witness: Witness,
    /// The number of deliveries before the moment.
    before: usize,
}

impl Future {
    pub(super) fn of(moment: &Moment<'_>) -> Future {
        let cursor = Some(moment.world.events().into());
        let mut session = Session::open(Recording { cursor, ..moment.session.recording() }).unwrap();
        session.prolong(moment.world.now() + EVENTUALLY_US);
        Future { session, witness: moment.witness.clone(), before: moment.witness.deliveries.len() }
    }

    pub(super) fn act(&mut self, action: Action) -> bool {
        let done = self.session.act(action);
        if done {
            self.witness.observe(self.session.world());
        }
        done
    }

    pub(super) fn perform(&mut self, verb: Verb) -> bool {
        self.act(Action::Step(verb))
    }

    /// Lets an unstable network stabilise, and stops an adversary.
    pub(super) fn stabilized(mut self) -> Future {
        let world = self.session.world();
        let (unstable, held_up) = (world.is_unstable(), world.has_active_adversary());
        if !world.network().manual() {
            _ = unstable && self.perform(Verb::Stabilize);
            _ = held_up && self.perform(Verb::StopAdversary);
        }
        self
    }

    /// Removes the slowdown of every node.
    pub(super) fn at_full_speed(mut self) -> Future {
        let all = self.witness.all;
        for node in all.iter() {
            if self.session.world().network().slowness(node, node) > 0 {
                self.perform(Verb::Slow { node, by_us: 0 });
            }
        }
        self
    }

    /// Returns the deliveries since the moment.
    pub(super) fn new_deliveries(&self) -> &[Delivered] {
        &self.witness.deliveries[self.before..]
    }

    fn run(&mut self, us: u64, mut found: impl FnMut(&Future) -> bool) -> bool {
        let until = self.session.world().now() + us;
        for _ in 0..MAX_EVENTS {
            if found(self) {
                return true;
            }
            if self.session.next_at().is_none_or(|at| at > until) || !self.session.step() {
                break;
            }
            self.witness.observe(self.session.world());
        }
        false
    }

    pub(super) fn eventually(&mut self, wanted: impl FnMut(&Future) -> bool) -> bool {
        self.run(EVENTUALLY_US, wanted)
    }

    /// Continues the run for `NEVER_US`.
    pub(super) fn later(mut self) -> Future {
        self.run(NEVER_US, |_| false);
        self
    }
}
