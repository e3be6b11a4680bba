//! What a step changes in a cluster. Most steps lead to a known state, so the fingerprint of the state after a step is
//! computed without the state itself.

use super::bounds::Channels;
use super::state::{self, InFlight, PermutedPrint, State};
use super::transition_cache::{NodeEvent, Transition, TransitionCache};
use super::used_budget::UsedBudget;
use smallvec::SmallVec;

/// A step that can be taken.
pub struct EnabledStep<'a> {
    cache: &'a TransitionCache,
    before: &'a State,
    /// The node that takes the step.
    node: usize,
    transition: &'a Transition,
    /// The place of the delivered message if it is taken out.
    taken: Option<usize>,
    /// The history after the step.
    history: u32,
    /// The budget that is used after the step.
    used: UsedBudget,
    /// The properties that the step violates.
    pub marks: u64,
}

impl<'a> EnabledStep<'a> {
    /// Returns the step in which `transition` follows `event` at `node`, unless it lies beyond the bounds.
    #[inline(always)]
    pub fn new(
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
        let mut taken = None;
        match event {
            NodeEvent::Ask(command) => used.ask(command),
            NodeEvent::Wipe => used.lose_disk(),
            NodeEvent::Deliver(envelope) if cache.channels != Channels::Set || cache.is_own(envelope) => {
                taken = before.in_flight.iter().position(|other| *other == envelope);
            }
            _ => {}
        }
        Some(EnabledStep { cache, before, node, transition, taken, history, used, marks })
    }

    /// Returns whether the step changes nothing but a count of timeouts or crashes.
    #[inline(always)]
    pub fn is_idle(&self) -> bool {
        self.transition.idle
            && self.taken.is_none()
            && self.history == self.before.history
            && !self.transition.envelopes.iter().any(|envelope| self.adds(*envelope))
    }

    /// Returns whether a message that the node sends is added to those in flight.
    #[inline(always)]
    fn adds(&self, envelope: u32) -> bool {
        let EnabledStep { cache, before, .. } = *self;
        if cache.channels == Channels::Set {
            for (place, other) in before.in_flight.iter().enumerate() {
                if *other == envelope && Some(place) != self.taken {
                    return false;
                }
            }
        }
        let to = cache.envelope(envelope).to.index();
        let receiver = if to == self.node { self.transition.member } else { before.members[to] };
        !(cache.drops_obsolete() && cache.is_obsolete(receiver, envelope))
    }

    /// Calls `act` with the place of each message that is no longer in flight after the step, the last one first.
    #[inline(always)]
    fn for_each_removed(&self, mut act: impl FnMut(usize)) {
        let EnabledStep { cache, before, node, taken, .. } = *self;
        let member = self.transition.member;
        let may_be_obsolete = cache.drops_obsolete() && member != before.members[node];
        for (place, &envelope) in before.in_flight.iter().enumerate().rev() {
            let is_received = may_be_obsolete && cache.envelope(envelope).to.index() == node;
            if Some(place) == taken || is_received && cache.is_obsolete(member, envelope) {
                act(place);
            }
        }
    }

    /// Returns the messages in flight after the step.
    fn in_flight(&self) -> InFlight {
        let mut in_flight = InFlight::from_slice(&self.before.in_flight);
        self.for_each_removed(|place| _ = in_flight.remove(place));
        for &envelope in &self.transition.envelopes {
            if self.adds(envelope) {
                state::send(self.cache, &mut in_flight, envelope);
            }
        }
        in_flight
    }

    /// Returns the fingerprint of the state after the step. `prints` are those of the state before it, and `sums` is room
    /// for as many words.
    pub fn print(&self, prints: &[PermutedPrint], sums: &mut [u64]) -> u64 {
        let EnabledStep { cache, before, transition, history, used, .. } = *self;
        // Here `sums` become the fingerprints of the messages in flight.
        if cache.channels == Channels::Queues {
            let in_flight = self.in_flight();
            for (permutation, sum) in sums.iter_mut().enumerate() {
                *sum = state::in_flight_print(cache, &in_flight, permutation);
            }
        } else {
            for (permutation, sum) in sums.iter_mut().enumerate() {
                *sum = prints[permutation].in_flight;
            }
            self.for_each_removed(|place| {
                for (permutation, sum) in sums.iter_mut().enumerate() {
                    *sum = sum.wrapping_sub(cache.envelope_print(before.in_flight[place], permutation));
                }
            });
            for &envelope in &transition.envelopes {
                if self.adds(envelope) {
                    for (permutation, sum) in sums.iter_mut().enumerate() {
                        *sum = sum.wrapping_add(cache.envelope_print(envelope, permutation));
                    }
                }
            }
        }
        let member = before.members[self.node];
        let mut lowest = u64::MAX;
        for (permutation, &PermutedPrint { mut all, in_flight }) in prints.iter().enumerate() {
            let mut replace = |from: u64, to: u64| all = all.wrapping_sub(from).wrapping_add(to);
            replace(in_flight, sums[permutation]);
            replace(cache.member_print(member, permutation), cache.member_print(transition.member, permutation));
            if history != before.history {
                replace(cache.history_print(before.history, permutation), cache.history_print(history, permutation));
            }
            if used != before.used {
                replace(cache.used_print(before.used, permutation), cache.used_print(used, permutation));
            }
            lowest = lowest.min(all);
        }
        lowest
    }

    /// Returns the state after the step, whose fingerprint is `print`.
    pub fn build(&self, print: u64) -> State {
        let mut members = SmallVec::from_slice(&self.before.members);
        members[self.node] = self.transition.member;
        State { print, members, history: self.history, used: self.used, in_flight: self.in_flight() }
    }
}
