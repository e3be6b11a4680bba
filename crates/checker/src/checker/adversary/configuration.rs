//! A compact copy of a run's nodes and messages, on which the adversarial scheduler tries out steps.
//!
//! It refers to *members* (a node's state, disk and timers) and *envelopes* (addressed messages) by id.

use crate::checker::cluster::node_step::{ArmedTimer, Member};
use crate::checker::cluster::pending::{PendingMessage, pending};
use crate::checker::cluster::transition_cache::{Envelope, NodeEvent, TransitionCache};
use consensus_protocols::fingerprint;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::{Pick, World};

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct InFlightMessage {
    pub envelope: u32,
    /// Its id in the world, or `None` if it is self-addressed or the world has not sent it yet.
    pub id: Option<u32>,
}

/// The nodes and the messages in flight, as ids in the [`TransitionCache`].
#[derive(Clone, Debug)]
pub(super) struct Configuration {
    pub members: Vec<u32>,
    /// The oldest message first.
    pub in_flight: Vec<InFlightMessage>,
}

impl Configuration {
    /// Returns the present configuration of `world`. Effects that wait for a disk write count as done. Paused nodes
    /// take no steps, so their timers and the messages already sent to them are omitted.
    pub(crate) fn from_world(cache: &mut TransitionCache, world: &World) -> Option<Configuration> {
        let (mut messages, timers_by_node) = pending(world);
        messages.retain(|sent| sent.id.is_none() || !world.paused(sent.to));
        let slots: Vec<u32> = messages.iter().map(|sent| sent.slot).collect();
        let interned = cache.handlers.adopt(world.cluster(), &slots, cache.reductions.normal)?;

        let mut members = Vec::new();
        for (node, (state, disk)) in NodeId::all(timers_by_node.len()).zip(interned.nodes) {
            let mut timers = Vec::new();
            if !world.paused(node) {
                timers.extend(timers_by_node[node.index()].iter().copied().map(ArmedTimer::unordered));
            }
            members.push(cache.put_member(Member { node, state, disk, timers, fired: 0 }));
        }

        let mut in_flight = Vec::with_capacity(messages.len());
        for (PendingMessage { from, to, id, .. }, message) in messages.into_iter().zip(interned.messages) {
            let envelope = cache.put_envelope(Envelope { from, to, message });
            in_flight.push(InFlightMessage { envelope, id: if from == to { None } else { id } });
        }
        Some(Configuration { members, in_flight })
    }

    /// Converts an event to a scheduler's pick. Returns `None` for a message that the world has not sent yet.
    pub(crate) fn pick_for(&self, node: NodeId, event: NodeEvent) -> Option<Pick> {
        match event {
            NodeEvent::Fire(timer) => Some(Pick::Fire(node, timer)),
            NodeEvent::Deliver(envelope) => {
                let message = self.in_flight.iter().find(|message| message.envelope == envelope)?;
                message.id.map(Pick::Deliver)
            }
            _ => None,
        }
    }

    /// Returns a hash that ignores the order of the messages.
    pub(crate) fn fingerprint(&self, cache: &TransitionCache) -> u64 {
        // The cache holds a fingerprint for each permutation of the nodes. The first permutation is the identity.
        let members = self.members.iter().map(|member| cache.member_prints(*member)[0]);
        let envelopes = self.in_flight.iter().map(|message| cache.envelope_fingerprint(message.envelope, 0));
        members.chain(envelopes.map(fingerprint::scramble)).fold(0, u64::wrapping_add)
    }
}
