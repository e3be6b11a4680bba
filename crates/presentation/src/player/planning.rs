//! Prepares an operation on a run under the FLP scheduler in small steps, so that it does not freeze the page.
//!
//! That scheduler needs milliseconds to plan an event, but remembers its plans. [`Planning`] repeats a *dry run* of the
//! operation, on copies, and computes the missing plans between the attempts. The real operation is then fast.

use consensus_checker::checker::adversary::plans;
use consensus_simulation::simulation::World;

/// The time for which a dry run may compute plans itself, ms.
const DRY_RUN_MS: f64 = 40.0;
/// The ratio of the time spent planning between two dry runs to the duration of a dry run.
const PLANNING_PER_DRY_RUN: f64 = 4.0;

/// The computation of the plans that one operation needs.
pub struct Planning {
    /// Returns the real time, ms.
    clock: fn() -> f64,
    dry_run: Box<dyn Fn()>,
    /// The run that lacked a plan in the last dry run, and has been continued since.
    ahead: World,
    next_dry_run_at: f64,
    is_done: bool,
}

impl Planning {
    /// Starts to plan for `dry_run`, which must have no side effects. Returns `None` if no more plans are needed.
    pub fn start(clock: fn() -> f64, dry_run: impl Fn() + 'static) -> Option<Planning> {
        let (ahead, next_dry_run_at) = attempt(clock, &dry_run)?;
        Some(Planning { clock, dry_run: Box::new(dry_run), ahead, next_dry_run_at, is_done: false })
    }

    /// Plans one event, and repeats the dry run if that is due. Returns false once all plans are known.
    pub fn advance(&mut self) -> bool {
        if self.ahead.step() && (self.clock)() < self.next_dry_run_at {
            return true;
        }
        let Some((ahead, next_dry_run_at)) = attempt(self.clock, &self.dry_run) else {
            self.is_done = true;
            return false;
        };
        self.ahead = ahead;
        self.next_dry_run_at = next_dry_run_at;
        true
    }

    /// Returns whether all plans are known.
    pub fn is_done(&self) -> bool {
        self.is_done
    }

    /// Returns the number of events up to which the run is planned.
    pub fn events(&self) -> u32 {
        self.ahead.events()
    }
}

/// Makes a dry run. If it lacks a plan, returns the run that needs it and the time at which to try again.
fn attempt(clock: fn() -> f64, dry_run: &dyn Fn()) -> Option<(World, f64)> {
    let started = clock();
    let interrupted = plans::with_budget(move || clock() - started < DRY_RUN_MS, dry_run)?;
    let now = clock();
    Some((interrupted, now + (now - started) * PLANNING_PER_DRY_RUN))
}
