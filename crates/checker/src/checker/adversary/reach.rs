//! The decisions of majorities that run by themselves. Each can be reached, since a run shows it. There may be others.

use super::{Configuration, Decision, FlpAdversary, MOST_NODES, Planner, StepOutcome, Undecided, adopt, majorities};
use crate::checker::cluster::transition_cache::TransitionCache;
use crate::checker::cluster::{Envelope, NodeEvent};
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;

/// The configuration of a run, and the steps from it.
pub struct ReachByMajorities {
    cache: TransitionCache,
    config: Configuration,
    frontier: u64,
}

/// A next step of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// A message with this digest arrives.
    Deliver { from: NodeId, to: NodeId, digest: u64 },
    /// The timer of the node fires.
    Fire(NodeId, u8),
}

impl ReachByMajorities {
    /// Begins at the present configuration of `world`. Returns `None` if the protocol cannot be searched.
    pub fn of(scenario: &Scenario, world: &World) -> Option<ReachByMajorities> {
        let mut cache = FlpAdversary::new(scenario).fresh_cache()?;
        let config = adopt(&mut cache, world)?;
        Some(ReachByMajorities { cache, config, frontier: world.frontier() })
    }

    /// Returns up to two decisions that can be reached now.
    pub fn now(&mut self) -> Vec<Decision> {
        let config = self.config.clone();
        self.from(&config)
    }

    /// Returns whether a decision for which `wanted` holds can be reached now.
    pub fn reaches(&mut self, wanted: impl Fn(Command) -> bool) -> bool {
        self.try_to_reach(wanted) == Some(true)
    }

    /// Does the same as [`reaches`](Self::reaches), but returns `None` in place of `false` if a majority was left out or cut
    /// short.
    #[doc(hidden)]
    pub fn try_to_reach(&mut self, wanted: impl Fn(Command) -> bool) -> Option<bool> {
        let config = self.config.clone();
        let mut is_complete = config.members.len() <= MOST_NODES;
        for majority in majorities(config.members.len()) {
            match self.plan(|planner| planner.run_majority(&config, majority)) {
                Ok((_, command)) if wanted(command) => return Some(true),
                result => is_complete &= result != Err(Undecided::CutShort),
            }
        }
        is_complete.then_some(false)
    }

    /// Returns up to two decisions that can be reached after a step. There are none if the step cannot be taken or has
    /// several results.
    pub fn after(&mut self, next: Next) -> Vec<Decision> {
        let (node, event) = match next {
            Next::Fire(node, timer) => (node, NodeEvent::Fire(timer)),
            Next::Deliver { from, to, digest } => {
                let is = |envelope: Envelope| {
                    (envelope.from, envelope.to) == (from, to)
                        && self.cache.handlers.digests(envelope.message).0 == digest
                };
                let mut envelopes = self.config.in_flight.iter().map(|message| message.envelope);
                let Some(envelope) = envelopes.find(|envelope| is(*self.cache.envelope(*envelope))) else {
                    return Vec::new();
                };
                (to, NodeEvent::Deliver(envelope))
            }
        };
        let config = self.config.clone();
        let StepOutcome { after, decided, is_random } = self.plan(|planner| planner.step(&config, node, event, false));
        match decided {
            _ if is_random => Vec::new(),
            Some(decision) => vec![decision],
            None => self.from(&after),
        }
    }

    fn from(&mut self, config: &Configuration) -> Vec<Decision> {
        let mut found = Vec::<Decision>::new();
        for majority in majorities(config.members.len()) {
            let decided = self.plan(|planner| planner.run_majority(config, majority)).ok();
            // Two clients may ask for the same value.
            let what = |(epoch, command): Decision| (epoch, command.value);
            if decided.is_some_and(|decision| found.iter().all(|known| what(*known) != what(decision))) {
                found.extend(decided);
            }
            if found.len() > 1 {
                break;
            }
        }
        found
    }

    fn plan<T>(&mut self, act: impl FnOnce(&mut Planner<'_>) -> T) -> T {
        let ReachByMajorities { cache, frontier, .. } = self;
        act(&mut Planner { cache, differing: Vec::new(), steps: 0, frontier: *frontier, overdue: false })
    }
}
