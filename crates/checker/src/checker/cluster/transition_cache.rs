//! Interns the parts of a search's states, and memoises the protocol's handlers. A handler is a function of the node
//! and its input, so it runs once for each such pair, however many cluster states contain the pair.
//!
//! The interned parts are *members* (a node's state, disk and timers), *envelopes* (addressed messages) and *histories*
//! (the past that safety properties read). Each has a `u32` id, and one fingerprint (`print`) for each permutation of
//! the interchangeable nodes.

mod fingerprints;
mod logs;
mod timers;
mod transitions;

use super::bounds::{Channels, ClusterBounds, EnabledReductions};
use super::checked_properties::CheckedProperties;
pub(crate) use super::event::{Envelope, NodeEvent, Transition};
use super::history_events::HistoryEvent;
use super::history_variables::HistoryVariables;
use super::node_step::{Member, RecordedFacts};
use super::symmetry::{self, ClusterPermutation};
use consensus_protocols::erased::handlers::ErasedProtocol;
use consensus_protocols::erased::table::{Index, Table};
use consensus_protocols::fingerprint;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::history::Entry;

/// Packs two ids into one key for an [`Index`].
#[inline]
fn pair_key(first: u32, second: u32) -> u64 {
    (u64::from(first) << 32) | u64::from(second)
}

/// The settings, interned values and handler results that all states of a search share.
pub struct TransitionCache {
    /// The handlers of the protocol.
    pub handlers: Box<dyn ErasedProtocol>,
    /// The properties to check.
    pub checked: CheckedProperties,
    /// The bounds of the search.
    pub(crate) bounds: ClusterBounds,
    /// The reductions of the search.
    pub(crate) reductions: EnabledReductions,
    /// How channels behave.
    pub(crate) channels: Channels,
    /// Whether all nodes take the rounds of the synchronous model together.
    pub(crate) lockstep: bool,
    /// Whether nodes send *shortcuts*: messages, such as rejections, that only repeat what the receiver can learn from
    /// other messages in flight. They are needed if those others were lost before the search, or if their sender may
    /// lose its disk.
    pub(crate) sends_shortcuts: bool,
    /// Whether the search begins with a message of a node to itself whose delivery has several results.
    pub(crate) begins_with_own_message: bool,
    /// The highest epoch that a node may reach.
    pub(crate) last_epoch: u64,
    /// Whether a step was skipped because it would exceed `last_epoch`.
    pub bounded: bool,
    /// Whether a node has handled a message to itself at once. With a slow disk, another message could have come first.
    pub(crate) handled_own_message: bool,
    protocol_restarts: bool,
    facts: RecordedFacts,
    members: Table<Member>,
    /// The permutations of interchangeable nodes; the first one is the identity.
    permutations: Vec<ClusterPermutation>,
    /// One row per member, with a fingerprint per permutation. Fingerprints depend on content, and never on ids.
    member_prints: Vec<u64>,
    envelopes: Table<Envelope>,
    envelope_prints: Vec<u64>,
    history_prints: Vec<u64>,
    history_events: Table<(NodeId, Vec<HistoryEvent>)>,
    histories: Table<HistoryVariables>,
    transitions: Vec<Box<[Transition]>>,
    /// Maps (member, event) to an index in `transitions`.
    transition_index: Index,
    /// Maps (history, events) to an index in `history_updates`.
    history_update_index: Index,
    /// The id of the resulting history, and the bit mask of the properties that the events violate.
    history_updates: Vec<(u32, u64)>,
    /// The logs of members, if Log Matching is checked. An entry is `None` if a snapshot has replaced it.
    logs: Table<Vec<Option<Entry>>>,
    /// The id of each member's log.
    member_logs: Vec<u32>,
    /// Maps a pair of logs to 1 if they satisfy Log Matching, and otherwise to 0.
    log_matches: Index,
}

impl TransitionCache {
    /// Creates an empty cache. `from_start` says whether the search begins at the start of a run.
    pub fn new(
        handlers: Box<dyn ErasedProtocol>,
        checked: CheckedProperties,
        bounds: ClusterBounds,
        reductions: EnabledReductions,
        from_start: bool,
    ) -> Self {
        let info = handlers.info();
        let facts = RecordedFacts::of(&checked);
        let channels = match (info.fifo_channels, reductions.set) {
            (true, _) => Channels::Queues,
            (false, true) => Channels::Set,
            (false, false) => Channels::Bag,
        };
        // A lost disk matters here only at a node that can start a ballot or term of its own.
        let may_start_epoch_and_crash =
            |node| bounds.crashes_at(node) && (checked.problem == Problem::Consensus || bounds.fires_at(node));
        let may_lose_epoch = bounds.lost_disks > 0 && NodeId::all(checked.nodes).any(may_start_epoch_and_crash);
        let sends_shortcuts = !reductions.normal || may_lose_epoch;

        let mut cache = TransitionCache {
            sends_shortcuts,
            begins_with_own_message: false,
            handlers,
            checked,
            bounds,
            reductions,
            channels,
            lockstep: false,
            last_epoch: u64::MAX,
            bounded: false,
            handled_own_message: false,
            protocol_restarts: info.restarts,
            facts,
            permutations: Vec::new(),
            members: Table::default(),
            member_prints: Vec::new(),
            envelopes: Table::default(),
            envelope_prints: Vec::new(),
            history_prints: Vec::new(),
            history_events: Table::default(),
            histories: Table::default(),
            transitions: vec![Box::new([])],
            transition_index: Index::default(),
            history_update_index: Index::default(),
            history_updates: Vec::new(),
            logs: Table::default(),
            member_logs: Vec::new(),
            log_matches: Index::default(),
        };
        // Reserve id 0 for the empty list of events.
        cache.history_events.put((NodeId(0), Vec::new()));
        let symmetry = if cache.reductions.symmetry { cache.handlers.symmetry() } else { None };
        cache.permutations = symmetry::permutations(symmetry, &cache.checked, &cache.bounds, from_start);
        cache
    }

    /// Returns the member with this id.
    #[inline]
    pub(crate) fn member(&self, id: u32) -> &Member {
        self.members.get(id)
    }

    /// Returns the envelope with this id.
    #[inline]
    pub fn envelope(&self, id: u32) -> &Envelope {
        self.envelopes.get(id)
    }

    /// Returns the sender and the receiver of the envelope with this id.
    #[inline]
    pub(super) fn link(&self, id: u32) -> (NodeId, NodeId) {
        let envelope = self.envelope(id);
        (envelope.from, envelope.to)
    }

    /// Returns whether a message can never change anything again at its receiver, which is `member`.
    #[inline]
    pub(crate) fn is_obsolete(&self, member: u32, envelope: u32) -> bool {
        let Envelope { from, to, message } = *self.envelope(envelope);
        match self.member(member).state {
            // A node that loses its disk may react to old messages again.
            Some(_) if self.bounds.lost_disks > 0 && self.bounds.crashes_at(to) => false,
            // Even a stale message may still provoke a shortcut, such as a rejection.
            Some(_) if self.sends_shortcuts && self.answered_by_shortcut(message) => false,
            Some(state) => self.reductions.normal && self.handlers.is_obsolete(state, from, message),
            // The receiver is down. It misses a synchronous round's messages, and otherwise needs a restart to get any.
            None => self.lockstep || !self.restarts(),
        }
    }

    fn answered_by_shortcut(&self, message: u32) -> bool {
        self.handlers.delivery_effect(message) == DeliveryEffect::AnsweredByShortcut
    }

    /// Returns whether messages that cannot change anything any more are dropped.
    #[inline]
    pub(crate) fn drops_obsolete(&self) -> bool {
        self.lockstep || (self.reductions.normal && self.channels != Channels::Bag)
    }

    /// Returns whether a message from a node to itself must be delivered before anything else happens.
    #[inline]
    pub fn must_be_delivered_first(&self, envelope: u32) -> bool {
        let Envelope { from, to, .. } = *self.envelope(envelope);
        self.begins_with_own_message && from == to
    }

    /// Returns whether the message `later` supersedes `earlier`, which is still in flight.
    #[inline]
    pub(crate) fn supersedes(&self, later: u32, earlier: u32) -> bool {
        let (later, earlier) = (self.envelope(later), self.envelope(earlier));
        self.reductions.latest
            && (later.from, later.to) == (earlier.from, earlier.to)
            && self.handlers.supersedes(later.message, earlier.message)
    }

    /// Returns the history with this id.
    pub fn history(&self, id: u32) -> &HistoryVariables {
        self.histories.get(id)
    }

    /// Returns the node permutation with this index.
    pub fn permutation(&self, permutation: usize) -> &NodePermutation {
        &self.permutations[permutation].nodes
    }

    /// Returns the number of permutations.
    #[inline]
    pub fn permutations(&self) -> usize {
        self.permutations.len()
    }

    /// Interns a history and returns its id.
    pub(crate) fn put_history(&mut self, history: HistoryVariables) -> u32 {
        let id = self.histories.put(history);
        let is_new = self.history_prints.len() == id as usize * self.permutations.len();
        if is_new {
            for permutation in &self.permutations {
                let print = fingerprint::of(&self.histories.get(id).renamed(&permutation.nodes));
                self.history_prints.push(fingerprint::scramble(print));
            }
        }
        id
    }

    /// Interns a member and returns its id.
    pub(crate) fn put_member(&mut self, member: Member) -> u32 {
        let id = self.members.put(member);
        let is_new = self.member_prints.len() == id as usize * self.permutations.len();
        if is_new {
            for index in 0..self.permutations.len() {
                let print = self.member_fingerprint(self.members.get(id), index);
                self.member_prints.push(print);
            }
            let log = self.log(self.members.get(id));
            self.member_logs.push(self.logs.put(log));
        }
        id
    }

    /// Interns an envelope and returns its id.
    pub(crate) fn put_envelope(&mut self, envelope: Envelope) -> u32 {
        let id = self.envelopes.put(envelope);
        let is_new = self.envelope_prints.len() == id as usize * self.permutations.len();
        if is_new {
            for index in 0..self.permutations.len() {
                let print = self.compute_envelope_fingerprint(envelope, index);
                self.envelope_prints.push(print);
            }
        }
        id
    }

    /// Returns the id of the list of transitions for `event` at `member`, if it is cached. Id 0 is the empty list.
    #[inline]
    pub(crate) fn transitions_of(&self, member: u32, event: NodeEvent) -> Option<u32> {
        self.transition_index.get(pair_key(member, event.code()))
    }

    /// Returns the list of transitions with this id.
    #[inline]
    pub(crate) fn transitions(&self, id: u32) -> &[Transition] {
        &self.transitions[id as usize]
    }

    /// Returns the id of the list of transitions for `event` at a member, and computes the list if it is not cached.
    pub fn find(&mut self, member_id: u32, event: NodeEvent) -> u32 {
        if let Some(known) = self.transitions_of(member_id, event) {
            return known;
        }
        let transitions = self.compute_transitions(member_id, event);
        let transitions_id = if transitions.is_empty() {
            0
        } else {
            self.transitions.push(transitions.into_boxed_slice());
            self.transitions.len() as u32 - 1
        };
        self.transition_index.add(pair_key(member_id, event.code()), transitions_id);
        transitions_id
    }

    /// Returns whether crashed nodes may restart.
    pub fn restarts(&self) -> bool {
        self.protocol_restarts || self.bounds.restarts
    }

    /// Returns whether a crash and the restart after it are one step.
    pub(crate) fn restarts_at_once(&self) -> bool {
        self.reductions.fused_restarts && self.restarts()
    }

    /// Returns whether the search explores crashes as explicit steps.
    pub(crate) fn can_crash(&self) -> bool {
        self.restarts() || !self.reductions.silent_crashes || self.lockstep
    }

    /// Returns the list of history events with this id.
    pub(crate) fn history_events(&self, id: u32) -> &[HistoryEvent] {
        let (_node, events) = self.history_events.get(id);
        events
    }

    /// Returns the cached result of [`record`](Self::record): the id of the new history, and the bit mask of the
    /// properties that the events violate.
    #[inline]
    pub(crate) fn recorded(&self, history: u32, history_events: u32) -> Option<(u32, u64)> {
        if history_events == 0 {
            return Some((history, 0));
        }
        let index = self.history_update_index.get(pair_key(history, history_events))?;
        Some(self.history_updates[index as usize])
    }

    /// Returns whether to record `event`. Ballot events are recorded only if a checked property needs them.
    pub(crate) fn records(&self, event: &HistoryEvent) -> bool {
        match event {
            HistoryEvent::Proposes { .. } => self.facts.proposals,
            HistoryEvent::Accepts { .. } => self.facts.acceptances,
            HistoryEvent::Promises { .. } => self.facts.promises,
            _ => true,
        }
    }

    /// Applies a list of events to a history, and caches the result.
    pub fn record(&mut self, history: u32, history_events: u32) {
        if self.recorded(history, history_events).is_some() {
            return;
        }
        let mut after = self.histories.get(history).clone();
        let (node, events) = self.history_events.get(history_events);
        let mut marks = 0;
        for event in events {
            marks |= after.record(&self.checked, *node, event);
        }

        let after = self.put_history(after);
        self.history_updates.push((after, marks));
        self.history_update_index.add(pair_key(history, history_events), self.history_updates.len() as u32 - 1);
    }

    /// Returns how many members, envelopes, histories and lists of transitions are cached.
    pub fn sizes(&self) -> [usize; 4] {
        [self.members.count(), self.envelopes.count(), self.histories.count(), self.transitions.len()]
    }
}
