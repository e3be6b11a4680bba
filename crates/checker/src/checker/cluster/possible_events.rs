//! Lists the events that the model checker tries in a state: deliveries, timeouts, client requests and faults.
//!
//! A *member* is a node's state, disk and timers, and an *envelope* is an addressed message. Both are ids in the
//! [`TransitionCache`].

use super::bounds::Channels;
use super::state::State;
use super::transition_cache::{NodeEvent, TransitionCache};
use consensus_protocols::protocol::NodeId;

/// An event that may happen.
#[derive(Clone, Copy)]
pub(super) struct PossibleEvent {
    /// The member id of the node before the event.
    pub member: u32,
    pub event: NodeEvent,
    /// The id of the event's transitions; 0 until they are looked up.
    pub transitions: u32,
}

impl PossibleEvent {
    fn new(member: u32, event: NodeEvent) -> Self {
        PossibleEvent { member, event, transitions: 0 }
    }
}

/// Appends every event that may happen in `state` to `out`. The content of the state determines the order.
#[inline]
pub(super) fn list(cache: &TransitionCache, state: &State, timer_kinds: u8, out: &mut Vec<PossibleEvent>) {
    if cache.begins_with_own_message
        && let Some(&envelope) = state.in_flight.iter().find(|envelope| cache.must_be_delivered_first(**envelope))
    {
        // This self-addressed message must be delivered before anything else happens.
        let member = state.members[cache.envelope(envelope).to.index()];
        out.push(PossibleEvent::new(member, NodeEvent::Deliver(envelope)));
        return;
    }

    let round = RoundProgress::new(cache, state);
    list_deliveries(cache, state, &round, out);
    for (node, &member) in NodeId::all(state.members.len()).zip(&state.members) {
        if round.allows_timeout(cache, member) {
            for timer in 0..timer_kinds {
                out.push(PossibleEvent::new(member, NodeEvent::Fire(timer)));
            }
        }
        for command in 0..cache.checked.commands.len() as u8 {
            if round.allows_requests() && may_request(cache, state, command, node) {
                out.push(PossibleEvent::new(member, NodeEvent::Ask(command)));
            }
        }
        list_faults(cache, state, node, out);
    }
}

#[inline]
fn list_deliveries(cache: &TransitionCache, state: &State, round: &RoundProgress, out: &mut Vec<PossibleEvent>) {
    let members = state.members.as_slice();
    let mut previous: Option<u32> = None;
    for &envelope in &state.in_flight {
        // A bag offers only one of several equal messages, and a queue only its first message. `in_flight` is sorted,
        // so comparing neighbours is enough.
        let is_skipped = match cache.channels {
            Channels::Set => false,
            Channels::Bag => previous == Some(envelope),
            Channels::Queues => previous.is_some_and(|previous| cache.link(previous) == cache.link(envelope)),
        };
        let to = cache.envelope(envelope).to;
        if !is_skipped && round.allows_delivery(to) {
            out.push(PossibleEvent::new(members[to.index()], NodeEvent::Deliver(envelope)));
        }
        previous = Some(envelope);
    }
}

/// Returns whether a client may send the command with this index to `node`.
#[inline]
fn may_request(cache: &TransitionCache, state: &State, command: u8, node: NodeId) -> bool {
    let index = usize::from(command);
    if !state.used.has_asked(command) {
        // The first attempt goes to the command's fixed target node, if it has one.
        return cache.checked.at[index].is_none_or(|target| target == node);
    }
    // A retry may go to any node, until the command has been delivered.
    state.used.retries() < cache.bounds.retries
        && !cache.history(state.history).has_delivered(cache.checked.commands[index])
}

#[inline]
fn list_faults(cache: &TransitionCache, state: &State, node: NodeId, out: &mut Vec<PossibleEvent>) {
    let member = state.members[node.index()];
    let may_crash = cache.can_crash() && cache.bounds.crashes_at(node);
    if may_crash && state.used.crashes() < cache.bounds.crashes {
        out.push(PossibleEvent::new(member, NodeEvent::Crash));
    }
    if may_crash && cache.restarts() && state.used.lost_disks() < cache.bounds.lost_disks {
        out.push(PossibleEvent::new(member, NodeEvent::Wipe));
    }
    // Needed even if a crash includes its restart: the node may have been down when the search began.
    if cache.restarts() && cache.member(member).state.is_none() {
        out.push(PossibleEvent::new(member, NodeEvent::Restart));
    }
}

/// The progress of the nodes through the rounds of the synchronous model. All timers of a round fire at one moment,
/// then all messages of the round arrive, and then the next round begins.
#[derive(Default)]
struct RoundProgress {
    /// Whether the model is synchronous. If not, every event is allowed.
    lockstep: bool,
    /// The lowest and the highest number of timeouts at the nodes that still take rounds. A node that is done, or that
    /// has restarted and takes no part, does not delay the others.
    min_fired: u32,
    max_fired: u32,
    /// Whether some node has begun the first round.
    begun: bool,
    /// The lowest node that has a message to receive. Delivering node by node loses no behaviour, because nodes send
    /// nothing before the next round.
    receiver: Option<NodeId>,
}

impl RoundProgress {
    fn new(cache: &TransitionCache, state: &State) -> RoundProgress {
        if !cache.lockstep {
            return RoundProgress::default();
        }
        let running = state.members.iter().map(|id| cache.member(*id)).filter(|member| member.state.is_some());
        let begun = running.clone().any(|member| member.fired > 0);

        let participants = running.filter(|member| !member.timers.is_empty() || cache.has_exhausted_timer(member));
        let timeout_counts = participants.map(|member| member.fired);
        let min_fired = timeout_counts.clone().min().unwrap_or(0);
        let max_fired = timeout_counts.max().unwrap_or(0);

        let receiver = state.in_flight.iter().map(|envelope| cache.envelope(*envelope).to).min();
        RoundProgress { lockstep: true, min_fired, max_fired, begun, receiver }
    }

    #[inline]
    fn allows_delivery(&self, to: NodeId) -> bool {
        // Each timeout begins a round, so equal counts mean that all nodes are in the same round.
        !self.lockstep || (self.min_fired == self.max_fired && self.receiver == Some(to))
    }

    #[inline]
    fn allows_timeout(&self, cache: &TransitionCache, member: u32) -> bool {
        if !self.lockstep {
            return true;
        }
        let is_round_starting = self.min_fired < self.max_fired;
        let is_round_over = self.receiver.is_none();
        cache.member(member).fired == self.min_fired && (is_round_starting || is_round_over)
    }

    #[inline]
    fn allows_requests(&self) -> bool {
        !self.lockstep || !self.begun
    }
}
