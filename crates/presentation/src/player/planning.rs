//! Prepares an operation that needs a long simulation in small steps, so that it does not freeze the page.
//!
//! [`Planning`] repeats a *dry run* of the operation, on copies and within a [budget], and does the denied work between
//! the attempts. The real operation is then fast, provided that the planning still exists.

use super::Player;
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::budget::{self, SharedWork};

const MAX_SHORT_RUN_EVENTS: u32 = 10_000;
/// The time for which a dry run may simulate, ms.
const DRY_RUN_MS: f64 = 40.0;
/// For open-ended work: the ratio of the time between two dry runs to the duration of a dry run.
const WORK_PER_DRY_RUN: f64 = 4.0;

/// The work that one operation needs.
pub struct Planning {
    /// Returns the real time, ms.
    clock: fn() -> f64,
    dry_run: Box<dyn Fn()>,
    /// The work that the last dry run was denied.
    current: SharedWork,
    /// The earlier work, whose results the operation needs too.
    finished: Vec<SharedWork>,
    next_dry_run_at: f64,
    is_done: bool,
}

impl Planning {
    /// Starts to plan for `dry_run`, which must have no side effects. Returns `None` if it needs no long simulation.
    pub fn start(clock: fn() -> f64, dry_run: impl Fn() + 'static) -> Option<Planning> {
        let (current, next_dry_run_at) = attempt(clock, &dry_run)?;
        let dry_run = Box::new(dry_run);
        Some(Planning { clock, dry_run, current, finished: Vec::new(), next_dry_run_at, is_done: false })
    }

    /// Does one step of the work, and repeats the dry run if that is due. Returns false once all work is done.
    pub fn advance(&mut self) -> bool {
        let is_open_ended = self.current.borrow().is_open_ended();
        if self.current.borrow_mut().step() && (!is_open_ended || (self.clock)() < self.next_dry_run_at) {
            return true;
        }
        let Some((next, next_dry_run_at)) = attempt(self.clock, &self.dry_run) else {
            self.is_done = true;
            return false;
        };
        let previous = std::mem::replace(&mut self.current, next);
        if !is_open_ended {
            self.finished.push(previous);
        }
        self.next_dry_run_at = next_dry_run_at;
        true
    }

    /// Returns whether all work is done.
    pub fn is_done(&self) -> bool {
        self.is_done
    }

    /// Returns the number of events that the current work has reached.
    pub fn events(&self) -> u32 {
        self.current.borrow().events()
    }

    /// Returns the number of events that the current work has to reach, if that is known.
    pub fn total_events(&self) -> Option<u32> {
        self.current.borrow().total_events()
    }
}

impl Player {
    /// Returns whether a replay of this run, or of one of its lanes, takes long enough to need planning.
    pub fn is_slow_to_replay(&self) -> bool {
        let mut lanes = (0..).map_while(|index| self.lane(index));
        self.session.scenario().network.scheduler == Scheduler::Adversary
            || self.session.head().events() > MAX_SHORT_RUN_EVENTS
            || lanes.any(Player::is_slow_to_replay)
    }
}

/// Makes a dry run. If it is interrupted, returns the denied work and the time at which to try again.
fn attempt(clock: fn() -> f64, dry_run: &dyn Fn()) -> Option<(SharedWork, f64)> {
    let started = clock();
    let denied = budget::with_budget(move || clock() - started < DRY_RUN_MS, dry_run)?;
    let now = clock();
    Some((denied, now + (now - started) * WORK_PER_DRY_RUN))
}
