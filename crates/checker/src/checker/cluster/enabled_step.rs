//! Applies one node's transition to a cluster state. Most steps lead to a state that the search has already visited, so
//! the successor's fingerprint (`print`) is computed incrementally, and the state is built only if it is new.
//!
//! Members (a node's state, disk and timers), envelopes and histories are ids in the [`TransitionCache`].
//!
//! A fingerprint is the sum of the hashes of a state's parts, so a step subtracts the parts that it removes and adds
//! the new ones. There is one sum per permutation of the interchangeable nodes. Taking the smallest gives symmetric
//! states the same fingerprint.

use super::bounds::Channels;
use super::state::{self, InFlight, State, add, subtract};
use super::transition_cache::{NodeEvent, Transition, TransitionCache};
use super::used_budget::UsedBudget;

/// A step that is enabled in the state `before`.
pub(crate) struct EnabledStep<'a> {
    cache: &'a TransitionCache,
    before: &'a State,
    /// The node that takes the step.
    node: usize,
    /// The member id of the node before the step.
    member: u32,
    transition: &'a Transition,
    /// The index in `before.in_flight` of the delivered message, if delivery removes it.
    consumed: Option<usize>,
    /// The history after the step.
    history: u32,
    /// The crashes and requests so far, including this step.
    used: UsedBudget,
    /// The bit mask of the properties that the step violates.
    pub marks: u64,
}

impl<'a> EnabledStep<'a> {
    /// Returns the step in which `transition` follows `event` at `node`, unless it lies beyond the bounds.
    #[inline]
    pub(crate) fn new(
        cache: &'a TransitionCache,
        before: &'a State,
        node: usize,
        event: NodeEvent,
        transition: &'a Transition,
    ) -> Option<Self> {
        let (history, marks) = cache.recorded(before.history, transition.history_events)?;
        let mut used = before.used;
        if transition.crashes {
            if used.crashes() >= cache.bounds.crashes {
                return None;
            }
            used.crash();
        }
        let mut consumed = None;
        match event {
            NodeEvent::Ask(command) => used.ask(command),
            NodeEvent::Wipe => used.lose_disk(),
            // In a `Set` network, a delivered message stays in flight so that it can arrive again. The exception
            // is a self-addressed message that has priority over all other events.
            NodeEvent::Deliver(envelope)
                if cache.channels != Channels::Set || cache.must_be_delivered_first(envelope) =>
            {
                consumed = before.in_flight.iter().position(|other| *other == envelope);
            }
            _ => {}
        }
        let member = before.members.as_slice()[node];
        Some(EnabledStep { cache, before, node, member, transition, consumed, history, used, marks })
    }

    /// Returns whether the step changes nothing but a count of timeouts or crashes.
    #[inline]
    pub(crate) fn is_idle(&self) -> bool {
        if !self.transition.idle || self.consumed.is_some() || self.history != self.before.history {
            return false;
        }
        for &envelope in &self.transition.envelopes {
            if self.adds_message(envelope) {
                return false;
            }
        }
        true
    }

    /// Returns whether a message that the node sends is added to those in flight.
    #[inline]
    fn adds_message(&self, envelope: u32) -> bool {
        let EnabledStep { cache, before, .. } = *self;
        if cache.channels == Channels::Set {
            let index = before.in_flight.iter().position(|other| *other == envelope);
            if index.is_some() && index != self.consumed {
                return false;
            }
        }
        let to = cache.envelope(envelope).to.index();
        let receiver = if to == self.node { self.transition.member } else { before.members.as_slice()[to] };
        !(cache.drops_obsolete() && cache.is_obsolete(receiver, envelope))
    }

    /// Calls `visit` with the index and the id of each message that the step consumes or makes obsolete, in descending
    /// order of index.
    #[inline]
    fn for_each_removed(&self, mut visit: impl FnMut(usize, u32)) {
        let EnabledStep { cache, before, node, consumed, .. } = *self;
        let member = self.transition.member;
        let may_be_obsolete = cache.drops_obsolete() && member != self.member;
        let in_flight = before.in_flight.as_slice();
        if !may_be_obsolete {
            if let Some(index) = consumed {
                visit(index, in_flight[index]);
            }
            return;
        }
        // The scan for messages to this node is a separate inner loop, which is fast because it calls no protocol code.
        let mut end = in_flight.len();
        while let Some(index) =
            in_flight[..end].iter().rposition(|envelope| cache.envelope(*envelope).to.index() == node)
        {
            if Some(index) == consumed || cache.is_obsolete(member, in_flight[index]) {
                visit(index, in_flight[index]);
            }
            end = index;
        }
    }

    /// Returns the messages in flight after the step.
    #[inline]
    fn in_flight(&self) -> InFlight {
        let mut in_flight = self.before.in_flight.clone();
        self.for_each_removed(|index, _| _ = in_flight.remove(index));
        for &envelope in &self.transition.envelopes {
            if self.adds_message(envelope) {
                state::send(self.cache, &mut in_flight, envelope);
            }
        }
        in_flight
    }

    /// Returns the fingerprint of the state after the step: the minimum over all node permutations. `prints` holds the
    /// [`State::summed_prints`] before the step, and `sums` is scratch space of the same length.
    pub(crate) fn print(&self, prints: &[u64], sums: &mut [u64]) -> u64 {
        let EnabledStep { cache, before, transition, history, used, .. } = *self;
        let (old, new) = (cache.member_prints(self.member), cache.member_prints(transition.member));
        // Slicing to equal lengths lets the compiler remove bounds checks from the loops below.
        let (prints, sums) = (&prints[..old.len()], &mut sums[..old.len()]);
        for index in 0..sums.len() {
            sums[index] = prints[index].wrapping_sub(old[index]).wrapping_add(new[index]);
        }
        if history != before.history {
            subtract(sums, cache.history_prints(before.history));
            add(sums, cache.history_prints(history));
        }
        if used != before.used {
            cache.combine_used_prints(sums, before.used, u64::wrapping_sub);
            cache.combine_used_prints(sums, used, u64::wrapping_add);
        }
        // The hash of a FIFO queue depends on the order of its messages, so it is computed from scratch.
        if cache.channels == Channels::Queues {
            state::add_queues(cache, sums, &self.in_flight());
        } else {
            self.for_each_removed(|_, envelope| subtract(sums, cache.envelope_prints(envelope)));
            for &envelope in &transition.envelopes {
                if self.adds_message(envelope) {
                    add(sums, cache.envelope_prints(envelope));
                }
            }
        }
        sums.iter().fold(u64::MAX, |lowest, sum| lowest.min(*sum))
    }

    /// Returns the state after the step, whose fingerprint is `print`.
    #[inline]
    pub(crate) fn build(&self, print: u64) -> State {
        let mut members = self.before.members.clone();
        members[self.node] = self.transition.member;
        State { print, members, history: self.history, used: self.used, in_flight: self.in_flight() }
    }
}
