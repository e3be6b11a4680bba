//! Finds decisions that a run can still reach, by running each majority in isolation from the other nodes.
//!
//! This is much cheaper than an exhaustive search. Every decision found is reachable, but some may be missed.

use super::configuration::Configuration;
use super::majorities::{MAX_EXHAUSTIVE_NODES, Preference, quorums};
use super::simulator::{Simulator, StepOutcome, Undecided};
use super::{Decision, FlpAdversary};
use crate::checker::cluster::NodeEvent;
use crate::checker::cluster::transition_cache::TransitionCache;
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;

/// Finds the decisions that isolated majorities reach from one configuration of a run.
pub struct ReachByMajorities {
    cache: TransitionCache,
    config: Configuration,
    last_decided_index: u64,
    quorum_size: usize,
}

/// A step that the run may take next.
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
        let config = Configuration::from_world(&mut cache, world)?;
        let nodes = config.members.len();
        // A protocol without quorums can also decide in a group of any other size.
        let quorum_size = scenario.protocol.quorum(nodes, &scenario.settings).unwrap_or(majority(nodes));
        Some(ReachByMajorities { cache, config, quorum_size, last_decided_index: world.max_delivered_index() })
    }

    /// Returns up to two decisions that can be reached now.
    pub fn now(&mut self) -> Vec<Decision> {
        let config = self.config.clone();
        self.reachable_decisions(&config)
    }

    /// Returns whether a `wanted` command can be decided, or `None` if a majority was skipped or hit its step limit.
    pub fn reaches(&mut self, wanted: impl Fn(Command) -> bool) -> Option<bool> {
        let config = self.config.clone();
        let mut is_complete = config.members.len() <= MAX_EXHAUSTIVE_NODES;
        for majority in quorums(config.members.len(), self.quorum_size) {
            match self.simulator().run_majority(&config, majority) {
                Ok((_, command)) if wanted(command) => return Some(true),
                Err(Undecided::StepLimit) => is_complete = false,
                Ok(_) | Err(Undecided::Stalled) => {}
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
                let Some(envelope) = self.find_envelope(from, to, digest) else { return Vec::new() };
                (to, NodeEvent::Deliver(envelope))
            }
        };
        let config = self.config.clone();
        let StepOutcome { after, decided, is_random } = self.simulator().step(&config, node, event, Preference::First);
        if is_random {
            return Vec::new();
        }
        match decided {
            Some(decision) => vec![decision],
            None => self.reachable_decisions(&after),
        }
    }

    /// Returns up to two different decisions that isolated majorities reach from `config`.
    fn reachable_decisions(&mut self, config: &Configuration) -> Vec<Decision> {
        // Compare values rather than commands, because two clients may request the same value.
        let key = |(epoch, command): Decision| (epoch, command.value);
        let mut found = Vec::<Decision>::new();
        for majority in quorums(config.members.len(), self.quorum_size) {
            let Ok(decision) = self.simulator().run_majority(config, majority) else { continue };
            if found.iter().all(|known| key(*known) != key(decision)) {
                found.push(decision);
            }
            if found.len() > 1 {
                break;
            }
        }
        found
    }

    /// Returns the id of the oldest message in flight with this sender, receiver and digest.
    fn find_envelope(&self, from: NodeId, to: NodeId, wanted_digest: u64) -> Option<u32> {
        self.config.in_flight.iter().map(|message| message.envelope).find(|id| {
            let envelope = self.cache.envelope(*id);
            if (envelope.from, envelope.to) != (from, to) {
                return false;
            }
            let (digest, _) = self.cache.handlers.digests(envelope.message);
            digest == wanted_digest
        })
    }

    fn simulator(&mut self) -> Simulator<'_> {
        Simulator::new(&mut self.cache, self.last_decided_index)
    }
}
