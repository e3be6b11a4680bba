//! Tracks the messages in flight, and counts the sent, delivered and dropped messages of each kind.
//!
//! A message's *id* is unique and increases in sending order. Its *slot* is where the cluster stores its payload, and
//! is reused afterwards. A *held* message has no scheduled arrival, and waits for the user or the script to deliver it.

use super::network::InFlight;
use super::types::MessageCounts;
use crate::scenario::{Count, Pattern, Scheduler};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::NodeId;
use std::ops::{Index, IndexMut};

/// Identifies a message even after its slot has been reused. Handles sort in sending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct MessageHandle {
    pub id: u32,
    pub slot: u32,
}

/// The messages in flight, indexed by the slot in which the cluster keeps their contents.
#[derive(Clone)]
pub(super) struct Traffic {
    slots: Vec<InFlight>,
    /// The number of messages in flight.
    len: u32,
    /// The messages in flight that are held or have been. Under a manual scheduler, these are all messages between two
    /// nodes.
    once_held: PersistentMap<MessageHandle>,
    next_id: u32,
    counts: Vec<MessageCounts>,
}

impl Traffic {
    /// Creates the traffic of a protocol with `kinds` kinds of message.
    pub(super) fn new(kinds: usize) -> Self {
        let counts = vec![MessageCounts::default(); kinds];
        Traffic { slots: Vec::new(), len: 0, once_held: PersistentMap::default(), next_id: 0, counts }
    }

    /// Returns the number of messages in flight.
    pub(super) fn len(&self) -> usize {
        self.len as usize
    }

    /// Returns the number of slots, including the free ones.
    pub(crate) fn slots(&self) -> usize {
        self.slots.len()
    }

    /// Returns the id that the next message will get.
    pub(crate) fn next_id(&self) -> u32 {
        self.next_id
    }

    /// Assigns an id to a message.
    pub(crate) fn assign_id(&mut self) -> u32 {
        self.next_id += 1;
        self.next_id - 1
    }

    /// Returns the counts, by kind.
    pub(super) fn counts(&self) -> &[MessageCounts] {
        &self.counts
    }

    pub(crate) fn counts_mut(&mut self, kind: u8) -> &mut MessageCounts {
        &mut self.counts[usize::from(kind)]
    }

    /// Puts a message in flight.
    #[inline]
    pub(super) fn insert(&mut self, slot: u32, flight: InFlight) {
        // Slots can be filled out of order, because a message that waits for a disk write already has one.
        while self.slots.len() <= slot as usize {
            self.slots.push(InFlight { live: false, ..flight });
        }
        self[slot] = flight;
        self.len += 1;
        if flight.held {
            self.once_held.insert(MessageHandle { id: flight.id, slot }, ());
        }
    }

    /// Takes the message in `slot` out of flight.
    #[inline(always)]
    pub(super) fn remove(&mut self, slot: u32) {
        self[slot].live = false;
        self.len -= 1;
        if !self.once_held.is_empty() {
            self.forget_hold(slot);
        }
    }

    #[inline(never)]
    fn forget_hold(&mut self, slot: u32) {
        self.once_held.remove(&MessageHandle { id: self[slot].id, slot });
    }

    /// Makes the message in `slot` wait for a manual delivery.
    pub(crate) fn hold(&mut self, slot: u32) {
        let flight = &mut self.slots[slot as usize];
        flight.held = true;
        // No queue entry has the sequence number 0, so this cancels the scheduled arrival.
        flight.seq = 0;
        self.once_held.insert(MessageHandle { id: flight.id, slot }, ());
    }

    /// Holds all messages except those that a node sent to itself. They can be delivered from `now` on.
    pub(crate) fn hold_all(&mut self, now: u64) {
        for slot in 0..self.slots.len() as u32 {
            let flight = &mut self[slot];
            if flight.live && flight.from != flight.to {
                flight.arrives_at = now;
                self.hold(slot);
            }
        }
    }

    /// Returns the messages in flight with their slots, in no particular order.
    pub(super) fn in_flight(&self) -> impl Iterator<Item = (u32, &InFlight)> {
        (0..).zip(&self.slots).filter(|(_, flight)| flight.live)
    }

    /// Returns the messages in flight that satisfy `wanted`, with their slots, in sending order.
    pub(crate) fn oldest_first(&self, wanted: impl Fn(&InFlight) -> bool) -> impl Iterator<Item = (u32, &InFlight)> {
        let wanted = self.in_flight().filter(|(_, flight)| wanted(flight));
        let mut messages: Vec<MessageHandle> =
            wanted.map(|(slot, flight)| MessageHandle { id: flight.id, slot }).collect();
        messages.sort_unstable();
        messages.into_iter().map(|MessageHandle { slot, .. }| (slot, &self[slot]))
    }

    /// Returns whether `slot` still holds message `id`.
    pub(super) fn contains(&self, id: u32, slot: u32) -> bool {
        let flight = &self[slot];
        flight.live && flight.id == id
    }

    /// Returns whether the queue entry `seq` is the arrival of the message in `slot`, and not a cancelled one.
    #[inline]
    pub(super) fn arrives_with(&self, slot: u32, seq: u64) -> bool {
        let flight = &self[slot];
        flight.live && flight.seq == seq
    }

    /// Returns the slot of message `id`, if it is in flight between two nodes.
    pub(super) fn find(&self, id: u32) -> Option<u32> {
        if let Some((handle, ())) = self.once_held.from(MessageHandle { id, slot: 0 }).next()
            && handle.id == id
        {
            return Some(handle.slot);
        }
        let is_match = |(_, flight): &(u32, &InFlight)| flight.id == id && flight.from != flight.to;
        self.in_flight().find(is_match).map(|(slot, _)| slot)
    }

    /// Returns the slot of the oldest message that waits for a manual delivery.
    pub(crate) fn oldest_held(&self) -> Option<u32> {
        self.once_held.iter().map(|(handle, ())| handle.slot).find(|slot| self[*slot].held)
    }

    /// Returns the id and slot of each message between two nodes that matches `pattern`, ignoring `pattern.skip`.
    pub(crate) fn all_matching(&self, pattern: Pattern) -> impl Iterator<Item = MessageHandle> {
        let matches =
            self.in_flight().filter(move |(_, flight)| flight.from != flight.to && matches_pattern(pattern, flight));
        matches.map(|(slot, flight)| MessageHandle { id: flight.id, slot })
    }

    /// Returns the ids and slots of the `count` oldest matching messages, after skipping `pattern.skip` of them.
    pub(crate) fn oldest_matching(&self, pattern: Pattern, count: Count, scheduler: Scheduler) -> Vec<MessageHandle> {
        let skip = pattern.skip as usize;
        let count = match count {
            Count::Number(number) => number as usize,
            Count::All => usize::MAX,
        };
        if scheduler == Scheduler::Random {
            let mut messages = Vec::from_iter(self.all_matching(pattern));
            messages.sort_unstable();
            return messages.into_iter().skip(skip).take(count).collect();
        }
        let messages = self.once_held.iter().map(|(handle, ())| *handle);
        messages.filter(|handle| matches_pattern(pattern, &self[handle.slot])).skip(skip).take(count).collect()
    }

    /// Returns the messages in flight from one node to another, in the order in which they were sent.
    pub(crate) fn on_link(&self, from: NodeId, to: NodeId) -> Vec<MessageHandle> {
        let messages = self.oldest_first(|flight| (flight.from, flight.to) == (from, to));
        messages.map(|(slot, flight)| MessageHandle { id: flight.id, slot }).collect()
    }
}

impl Index<u32> for Traffic {
    type Output = InFlight;

    #[inline]
    fn index(&self, slot: u32) -> &InFlight {
        &self.slots[slot as usize]
    }
}

impl IndexMut<u32> for Traffic {
    #[inline]
    fn index_mut(&mut self, slot: u32) -> &mut InFlight {
        &mut self.slots[slot as usize]
    }
}

/// Returns whether a message has the sender, receiver and kind that `pattern` specifies.
pub(super) fn matches_pattern(pattern: Pattern, flight: &InFlight) -> bool {
    pattern.from.is_none_or(|from| from == flight.from)
        && pattern.to.is_none_or(|to| to == flight.to)
        && pattern.kind.is_none_or(|kind| kind == flight.kind)
}
