//! Follows a run, and repeats the experiments only when its faults change or their result expires.

use super::finding::Finding;
use super::{MAX_UNEXPLAINED_US, Stall, failover_us, is_overdue, is_testable};
use crate::account::Change;
use crate::diagnosis::unavailable_nodes;
use crate::scenario::{Intervention, bounds};
use crate::simulation::World;
use crate::simulation::budget::{self, Work};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// Caches the experiments on one run and its branches.
#[derive(Default)]
pub struct StallWatch {
    known: Option<(Rc<Origin>, Rc<Finding>)>,
    job: Option<Job>,
}

/// Experiments that are under way.
struct Job {
    origin: Origin,
    experiments: Pin<Box<dyn Future<Output = Finding>>>,
}

/// Identifies the state of a run from which experiments began.
struct Origin {
    events: u32,
    now: u64,
    next_step: usize,
    faults_changed_at: u64,
    interventions: Vec<Intervention>,
    is_blocked: bool,
}

impl Origin {
    fn of(world: &World) -> Origin {
        Origin {
            events: world.events(),
            now: world.now(),
            next_step: world.next_step(),
            faults_changed_at: world.faults_changed_at(),
            interventions: world.interventions().to_vec(),
            is_blocked: unavailable_nodes(world).is_some(),
        }
    }

    /// Returns whether `world` has developed from this state without any change from outside.
    fn leads_to(&self, world: &World) -> bool {
        self.events <= world.events()
            && self.next_step == world.next_step()
            && self.faults_changed_at == world.faults_changed_at()
            && self.interventions == world.interventions()
            && self.is_blocked == unavailable_nodes(world).is_some()
    }
}

/// A copy keeps the last result, but not the unfinished experiments.
impl Clone for StallWatch {
    fn clone(&self) -> StallWatch {
        StallWatch { known: self.known.clone(), job: None }
    }
}

impl StallWatch {
    /// Works on the experiments that `world` needs, until they are finished or `has_time` returns false.
    pub fn advance(&mut self, world: &World, has_time: &dyn Fn() -> bool) {
        self.known.take_if(|(origin, _)| !origin.leads_to(world));
        self.job.take_if(|job| !job.origin.leads_to(world));
        if !is_testable(world) || !is_suspicious(world) {
            *self = StallWatch::default();
            return;
        }
        while !self.is_current(world) {
            let mut job = self.job.take().unwrap_or_else(|| self.start(world));
            match job.experiments.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                Poll::Ready(finding) => self.known = Some((Rc::new(job.origin), Rc::new(finding))),
                Poll::Pending => self.job = Some(job),
            }
            if self.is_busy() && !has_time() {
                return;
            }
        }
        self.job = None;
    }

    fn start(&self, world: &World) -> Job {
        let earlier = self.known.as_ref().map(|(_, finding)| finding.clone());
        Job { origin: Origin::of(world), experiments: Box::pin(Finding::of(world.clone(), earlier)) }
    }

    fn is_current(&self, world: &World) -> bool {
        let Some((origin, finding)) = &self.known else { return false };
        (origin.events == world.events() && origin.now == world.now()) || finding.is_current(world)
    }

    /// Returns whether [`StallWatch::advance`] has run out of time, and has to be called again.
    pub fn is_busy(&self) -> bool {
        self.job.is_some()
    }

    /// Works like [`Stall::of`]. While the watch is busy, returns only what is known so far.
    pub fn stall(&mut self, world: &World) -> Option<Stall> {
        if !self.is_busy() {
            self.finish(world);
        }
        let known = self.known.as_ref().filter(|(origin, _)| origin.leads_to(world));
        Stall::explain(world, known.map(|(_, finding)| &**finding))
    }

    /// Does all the experiments that `world` needs, unless the [budget] interrupts them.
    fn finish(&mut self, world: &World) {
        if let Some(prepared) = budget::find(|work: &Experiments| work.is_done_for(world).then(|| work.watch.clone())) {
            *self = prepared;
        }
        let earlier = self.clone();
        self.advance(world, &|| budget::allows(|| Experiments { watch: earlier.clone(), world: world.clone() }));
    }
}

/// The experiments on one moment of a run, after their budget has interrupted them.
struct Experiments {
    watch: StallWatch,
    world: World,
}

impl Experiments {
    fn is_done_for(&self, world: &World) -> bool {
        let moment = |world: &World| (world.events(), world.now(), world.trace().hash());
        moment(&self.world) == moment(world) && self.world.scenario() == world.scenario() && !self.watch.is_busy()
    }
}

impl Work for Experiments {
    fn step(&mut self) -> bool {
        self.watch.advance(&self.world, &|| false);
        self.watch.is_busy()
    }

    fn events(&self) -> u32 {
        self.world.events()
    }
}

/// Returns whether anything could be wrong with a run. A few late messages are normal in the asynchronous model.
fn is_suspicious(world: &World) -> bool {
    let is_mostly_late = world.network().lateness().is_some_and(|lateness| 2 * lateness.share_ppm >= bounds::MILLION);
    world.is_unstable()
        || is_mostly_late
        || Change::removals(world).iter().any(|change| *change != Change::EndLateness)
        || is_overdue(world)
        || failover_us(world) > MAX_UNEXPLAINED_US
        || !world.timing_breaches().is_empty()
}
