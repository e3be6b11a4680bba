//! Interns the parts of a search's states, and memoises the protocol's handlers. A handler is a function of the node
//! and its input, so it runs once for each such pair, however many cluster states contain the pair.
//!
//! The interned parts are *members* (a node's state, disk and timers), *envelopes* (addressed messages) and *histories*
//! (the past that safety properties read). Each has a `u32` id, and one fingerprint (`print`) for each permutation of
//! the interchangeable nodes.

use super::bounds::{Channels, ClusterBounds, EnabledReductions, TIMER_KINDS, UNCOUNTED};
use super::checked_properties::CheckedProperties;
pub use super::event::{Envelope, NodeEvent, Transition};
use super::history_events::HistoryEvent;
use super::history_variables::HistoryVariables;
use super::node_step::{self, ArmedTimer, Member, RecordedFacts, StepRequest};
use super::symmetry::{self, ClusterPermutation};
use super::used_budget::UsedBudget;
use consensus_protocols::erased::handlers::{ErasedProtocol, HandlerOptions, Input};
use consensus_protocols::erased::table::{Index, Table};
use consensus_protocols::fingerprint::{self, Fingerprinter};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Name;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::log_matching;
use std::hash::Hasher;

/// The width of each timer's counter in [`Member::fired`].
const FIRED_BITS: u32 = 4;
const FIRED_MASK: u32 = (1 << FIRED_BITS) - 1;

/// An arbitrary constant that separates the fingerprints of a [`UsedBudget`] from those of a state's other parts.
const BUDGET_SALT: u64 = 0x5bd1_e995_0000_0000;

/// Packs two ids into one key for an [`Index`].
#[inline]
fn pair_key(first: u32, second: u32) -> u64 {
    u64::from(first) << 32 | u64::from(second)
}

/// The settings, interned values and handler results that all states of a search share.
pub struct TransitionCache {
    /// The handlers of the protocol.
    pub handlers: Box<dyn ErasedProtocol>,
    /// The properties to check.
    pub checked: CheckedProperties,
    /// The bounds of the search.
    pub bounds: ClusterBounds,
    /// The reductions of the search.
    pub reductions: EnabledReductions,
    /// How channels behave.
    pub channels: Channels,
    /// Whether all nodes take the rounds of the synchronous model together.
    pub lockstep: bool,
    /// Whether nodes send *shortcuts*: messages, such as rejections, that only repeat what the receiver can learn from
    /// other messages in flight. They are needed if those others were lost before the search, or if their sender may
    /// lose its disk.
    pub sends_shortcuts: bool,
    /// Whether the search begins with a message of a node to itself whose delivery has several results.
    pub begins_with_own_message: bool,
    /// The highest epoch that a node may reach.
    pub last_epoch: u64,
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
        let may_forget_epoch =
            |node| bounds.crashes_at(node) && (checked.problem == Problem::Consensus || bounds.fires_at(node));
        let sends_shortcuts =
            !reductions.normal || bounds.lost_disks > 0 && NodeId::all(checked.nodes).any(may_forget_epoch);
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
    pub fn member(&self, id: u32) -> &Member {
        self.members.get(id)
    }

    /// Returns the fingerprints of a node, one per permutation.
    #[inline]
    pub fn member_prints(&self, id: u32) -> &[u64] {
        self.row(&self.member_prints, id)
    }

    /// Returns the envelope with this id.
    #[inline]
    pub fn envelope(&self, id: u32) -> &Envelope {
        self.envelopes.get(id)
    }

    /// Returns the fingerprint of a message under a permutation.
    #[inline]
    pub fn envelope_print(&self, id: u32, permutation: usize) -> u64 {
        self.envelope_prints[id as usize * self.permutations.len() + permutation]
    }

    /// Returns the fingerprints of a message, one per permutation.
    #[inline]
    pub fn envelope_prints(&self, id: u32) -> &[u64] {
        self.row(&self.envelope_prints, id)
    }

    #[inline]
    fn row<'a>(&self, prints: &'a [u64], id: u32) -> &'a [u64] {
        &prints[id as usize * self.permutations.len()..][..self.permutations.len()]
    }

    /// Returns whether a message can never change anything again at its receiver, which is `member`.
    #[inline]
    pub fn is_obsolete(&self, member: u32, envelope: u32) -> bool {
        let Envelope { from, to, message } = *self.envelope(envelope);
        match self.member(member).state {
            // A node that loses its disk may react to old messages again.
            Some(_) if self.bounds.lost_disks > 0 && self.bounds.crashes_at(to) => false,
            Some(_) if self.sends_shortcuts && self.answered_by_shortcut(message) => false,
            Some(state) => self.reductions.normal && self.handlers.is_obsolete(state, from, message),
            None => self.lockstep || !self.restarts(),
        }
    }

    fn answered_by_shortcut(&self, message: u32) -> bool {
        self.handlers.delivery_effect(message) == DeliveryEffect::AnsweredByShortcut
    }

    /// Returns whether messages that cannot change anything any more are dropped.
    #[inline]
    pub fn drops_obsolete(&self) -> bool {
        self.lockstep || self.reductions.normal && self.channels != Channels::Bag
    }

    /// Returns whether a message from a node to itself must be delivered before anything else happens.
    #[inline]
    pub fn is_own(&self, envelope: u32) -> bool {
        let Envelope { from, to, .. } = *self.envelope(envelope);
        self.begins_with_own_message && from == to
    }

    /// Returns whether the message `later` supersedes `earlier`, which is still in flight.
    #[inline]
    pub fn supersedes(&self, later: u32, earlier: u32) -> bool {
        let (later, earlier) = (self.envelope(later), self.envelope(earlier));
        self.reductions.latest
            && (later.from, later.to) == (earlier.from, earlier.to)
            && self.handlers.supersedes(later.message, earlier.message)
    }

    /// Returns the history with this id.
    pub fn history(&self, id: u32) -> &HistoryVariables {
        self.histories.get(id)
    }

    /// Returns the fingerprints of a history, one per permutation.
    #[inline]
    pub fn history_prints(&self, id: u32) -> &[u64] {
        self.row(&self.history_prints, id)
    }

    /// Combines `sums` with the fingerprints of the budget used so far, one per permutation.
    #[inline]
    pub fn combine_used_prints(&self, sums: &mut [u64], used: UsedBudget, combine: impl Fn(u64, u64) -> u64) {
        let hash = |UsedBudget(used)| fingerprint::scramble(u64::from(used) ^ BUDGET_SALT);
        let unpermuted = hash(used);
        for (sum, permutation) in sums.iter_mut().zip(&self.permutations) {
            let permuted = || hash(used.permuted(|requests| permutation.commands(requests)));
            *sum = combine(*sum, if permutation.moves_commands { permuted() } else { unpermuted });
        }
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
    pub fn put_history(&mut self, history: HistoryVariables) -> u32 {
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
    pub fn put_member(&mut self, member: Member) -> u32 {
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

    fn log(&self, member: &Member) -> Vec<Option<Entry>> {
        let Some(state) = member.state else { return Vec::new() };
        if !self.checked.judges(Name::LogMatching) {
            return Vec::new();
        }
        let entry = |position| self.handlers.log_entry(state, position).map(|row| (row.epoch, row.command));
        (1..=self.handlers.summary(state).last).map(entry).collect()
    }

    /// Hashes `member` under the permutation with this index. Index 0 is the identity.
    fn member_fingerprint(&self, member: &Member, index: usize) -> u64 {
        let nodes = &self.permutations[index].nodes;
        let node = nodes.node(member.node);
        let permutation = (index > 0).then_some(nodes);
        let mut hasher = Fingerprinter::default();
        hasher.write_u64(u64::from(node.0) << 32 | u64::from(member.fired));
        hasher.write_u64(member.state.map_or(0, |state| self.handlers.state_print(state, permutation)));
        hasher.write_u64(self.handlers.disk_print(member.disk, permutation));
        for ArmedTimer { timer, range: (min, max) } in &member.timers {
            hasher.write_u64(u64::from(*timer) + 1);
            hasher.write_u64(*min);
            hasher.write_u64(*max);
        }
        hasher.finish()
    }

    /// Interns an envelope and returns its id.
    pub fn put_envelope(&mut self, envelope: Envelope) -> u32 {
        let id = self.envelopes.put(envelope);
        let is_new = self.envelope_prints.len() == id as usize * self.permutations.len();
        if is_new {
            for (index, ClusterPermutation { nodes: permutation, .. }) in self.permutations.iter().enumerate() {
                let link =
                    u64::from(permutation.node(envelope.from).0) << 8 | u64::from(permutation.node(envelope.to).0);
                let print = self.handlers.message_print(envelope.message, (index > 0).then_some(permutation));
                self.envelope_prints.push(fingerprint::scramble(print ^ link << 40));
            }
        }
        id
    }

    /// Returns the id of the list of transitions for `event` at `member`, if it is cached. Id 0 is the empty list.
    #[inline]
    pub fn transitions_of(&self, member: u32, event: NodeEvent) -> Option<u32> {
        self.transition_index.get(pair_key(member, event.code()))
    }

    /// Returns the list of transitions with this id.
    #[inline]
    pub fn transitions(&self, id: u32) -> &[Transition] {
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

    fn compute_transitions(&mut self, member_id: u32, event: NodeEvent) -> Vec<Transition> {
        let mut member = self.members.get(member_id).clone();
        let is_up = member.state.is_some();
        let input = match event {
            NodeEvent::Restart if is_up => return Vec::new(),
            NodeEvent::Restart => Input::Start,
            _ if !is_up => return Vec::new(),
            NodeEvent::Deliver(envelope) => {
                let Envelope { from, message, .. } = *self.envelope(envelope);
                Input::Message { from, message }
            }
            NodeEvent::Fire(timer) => {
                if !self.may_fire(&member, timer) {
                    return Vec::new();
                }
                member.timers.retain(|armed| armed.timer != timer);
                if self.bounds.of_timer(timer, Some(member.node)) < UNCOUNTED {
                    member.fired += 1 << (FIRED_BITS * u32::from(timer));
                }
                Input::Timer(timer)
            }
            NodeEvent::Ask(command) => Input::Request(self.checked.commands[usize::from(command)]),
            NodeEvent::Crash => {
                member.state = None;
                member.timers = Vec::new();
                if !self.restarts_at_once() {
                    let down = self.put_member(member);
                    return vec![Transition { crashes: true, ..Transition::without_effects(down) }];
                }
                Input::Start
            }
            NodeEvent::Wipe => {
                member.timers.clear();
                member.disk = self.handlers.replacement_disk(member.disk);
                Input::Start
            }
        };
        let request = StepRequest {
            input,
            lost: event == NodeEvent::Wipe,
            cut: None,
            restart: self.restarts_at_once(),
            own_messages: self.reductions.own_messages,
            options: HandlerOptions {
                omit_learning: self.checked.chosen,
                canonicalize: self.reductions.normal,
                send_shortcuts: self.sends_shortcuts,
            },
            timer_order: self.reductions.timer_order,
            recorded: self.facts,
        };
        // If crashed nodes never restart and messages may be lost, interrupting a handler adds no new behaviour.
        let with_crashes = self.bounds.crashes_at(member.node)
            && self.can_crash()
            && !matches!(event, NodeEvent::Crash | NodeEvent::Wipe);
        let outcomes = node_step::outcomes(&mut *self.handlers, &member, request, with_crashes);
        self.handled_own_message |= outcomes.handled_own_message;
        outcomes.results.into_iter().filter_map(|result| self.intern_result(member_id, event, result)).collect()
    }

    /// Returns whether crashed nodes may restart.
    pub fn restarts(&self) -> bool {
        self.protocol_restarts || self.bounds.restarts
    }

    /// Returns whether a crash and the restart after it are one step.
    pub fn restarts_at_once(&self) -> bool {
        self.reductions.fused_restarts && self.restarts()
    }

    /// Returns one more than the highest timer kind that may fire, or 0 if none may.
    pub fn timers(&self) -> u8 {
        let fires = |node: NodeId, timer| self.bounds.of_timer(timer, Some(node)) > 0;
        let fires_anywhere = |timer: &u8| NodeId::all(self.checked.nodes).any(|node| fires(node, *timer));
        (0..TIMER_KINDS).rev().find(fires_anywhere).map_or(0, |last| last + 1)
    }

    /// Returns whether the search explores crashes as explicit steps.
    pub fn can_crash(&self) -> bool {
        self.restarts() || !self.reductions.silent_crashes || self.lockstep
    }

    /// Returns whether `timer` is armed, is within its bound, and need not wait for a timer that was armed earlier.
    fn may_fire(&self, member: &Member, timer: u8) -> bool {
        let Some(index) = member.timers.iter().position(|armed| armed.timer == timer) else { return false };
        let (min_duration, _) = member.timers[index].range;
        let may_be_next =
            !self.reductions.timer_order || member.timers[..index].iter().all(|earlier| earlier.range.1 > min_duration);
        may_be_next && self.has_timeouts_left(member, timer)
    }

    /// Returns whether the bound lets the timer fire again.
    fn has_timeouts_left(&self, member: &Member, timer: u8) -> bool {
        let fired = (member.fired >> (FIRED_BITS * u32::from(timer))) & FIRED_MASK;
        fired < u32::from(self.bounds.of_timer(timer, Some(member.node)))
    }

    /// Returns whether some timer has fired as often as the bound allows.
    pub fn has_exhausted_timer(&self, member: &Member) -> bool {
        (0..self.timers()).any(|timer| !self.has_timeouts_left(member, timer))
    }

    /// Disarms the timers that can never fire again.
    pub fn disarm(&self, member: &mut Member) {
        if self.reductions.normal {
            let before = member.clone();
            member.timers.retain(|armed| self.has_timeouts_left(&before, armed.timer));
        }
    }

    /// Converts a step's result to a transition. Returns `None` if it changes nothing or exceeds the epoch bound.
    fn intern_result(&mut self, member_id: u32, event: NodeEvent, result: node_step::StepResult) -> Option<Transition> {
        let node_step::StepResult { mut member, sent, history_events, answers, cut } = result;
        if member.state.is_some_and(|state| self.handlers.summary(state).epoch > self.last_epoch) {
            self.bounded = true;
            return None;
        }
        let node = member.node;
        let before = self.members.get(member_id);
        // Compare using the old timeout counts. With the new counts, a timer that has just fired for the last time
        // would be disarmed, and the node would appear to have changed.
        let mut uncounted = Member { fired: before.fired, ..member.clone() };
        self.disarm(&mut uncounted);
        let unchanged_but_for_counts = uncounted == *before;
        self.disarm(&mut member);
        let envelopes = self.intern_sent(node, sent);
        let history_events =
            if history_events.is_empty() { 0 } else { self.history_events.put((node, history_events)) };
        let member = self.put_member(member);
        let crashes = matches!(event, NodeEvent::Crash | NodeEvent::Wipe) || cut.is_some();
        let has_effects = !envelopes.is_empty() || history_events != 0;
        let is_skippable_timeout = matches!(event, NodeEvent::Fire(_)) && self.reductions.idle_timeouts;
        let idle = unchanged_but_for_counts && (is_skippable_timeout || crashes || member == member_id);
        // Removing a message from its channel changes the cluster's state, even if the node ignores the message.
        let consumes_message = matches!(event, NodeEvent::Deliver(_)) && self.channels != Channels::Set;
        if !has_effects && !consumes_message && (member == member_id || idle) {
            return None;
        }
        Some(Transition {
            member,
            envelopes: envelopes.into(),
            history_events,
            crashes,
            idle,
            answers: answers.into(),
            cut,
        })
    }

    /// Interns the messages that `from` has sent. With [`Channels::Set`], sorts them by fingerprint and drops repeats.
    fn intern_sent(&mut self, from: NodeId, sent: Vec<(NodeId, u32)>) -> Vec<u32> {
        let mut envelopes: Vec<u32> = Vec::with_capacity(sent.len());
        for (to, message) in sent {
            let envelope = self.put_envelope(Envelope { from, to, message });
            if self.channels != Channels::Set {
                envelopes.push(envelope);
                continue;
            }
            let print = self.envelope_print(envelope, 0);
            if let Err(index) = envelopes.binary_search_by_key(&print, |other| self.envelope_print(*other, 0)) {
                envelopes.insert(index, envelope);
            }
        }
        envelopes
    }

    /// Returns the list of history events with this id.
    pub fn history_events(&self, id: u32) -> &[HistoryEvent] {
        &self.history_events.get(id).1
    }

    /// Returns the cached result of [`record`](Self::record): the id of the new history, and the bit mask of the
    /// properties that the events violate.
    #[inline]
    pub fn recorded(&self, history: u32, history_events: u32) -> Option<(u32, u64)> {
        if history_events == 0 {
            return Some((history, 0));
        }
        let index = self.history_update_index.get(pair_key(history, history_events))?;
        Some(self.history_updates[index as usize])
    }

    /// Returns whether to record `event`. Ballot events are recorded only if a checked property needs them.
    pub fn records(&self, event: &HistoryEvent) -> bool {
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
        let marks = events.iter().fold(0, |marks, event| marks | after.record(&self.checked, *node, event));
        let after = self.put_history(after);
        self.history_updates.push((after, marks));
        self.history_update_index.add(pair_key(history, history_events), self.history_updates.len() as u32 - 1);
    }

    /// Returns whether the logs of two members satisfy Log Matching, or `None` if they have not been compared yet.
    #[inline]
    pub fn matched(&self, one: u32, other: u32) -> Option<bool> {
        let (one, other) = (self.member_logs[one as usize], self.member_logs[other as usize]);
        if one == other {
            return Some(true);
        }
        self.log_matches.get(pair_key(one, other)).map(|matches| matches == 1)
    }

    /// Checks Log Matching on the entries that both members still hold, and caches the result.
    pub fn find_match(&mut self, one: u32, other: u32) -> bool {
        if let Some(known) = self.matched(one, other) {
            return known;
        }
        let (one, other) = (self.member_logs[one as usize], self.member_logs[other as usize]);
        let pairs = self.logs.get(one).iter().zip(self.logs.get(other)).filter_map(|(a, b)| a.zip(*b));
        let (a, b): (Vec<Entry>, Vec<Entry>) = pairs.unzip();
        let matches = (1..=a.len() as u64).all(|position| log_matching::violation(&a[..], &b[..], position).is_none());
        self.log_matches.add(pair_key(one, other), u32::from(matches));
        matches
    }

    /// Returns how many members, envelopes, histories and lists of transitions are cached.
    pub fn sizes(&self) -> [usize; 4] {
        [self.members.count(), self.envelopes.count(), self.histories.count(), self.transitions.len()]
    }
}
