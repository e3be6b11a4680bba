//! What the states of a search share: nodes, messages and histories by number, and the result of every step so far. A
//! handler is a function of node and input, so it runs once for each pair, however many states the pair occurs in.

use super::bounds::{Channels, ClusterBounds, EnabledReductions, UNCOUNTED};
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

/// Nodes, messages and histories by number, and the results of steps.
pub struct TransitionCache {
    /// The handlers of the protocol.
    pub handlers: Box<dyn ErasedProtocol>,
    /// The properties that are judged.
    pub checked: CheckedProperties,
    /// The bounds of the search.
    pub bounds: ClusterBounds,
    /// The reductions of the search.
    pub reductions: EnabledReductions,
    /// How channels behave.
    pub channels: Channels,
    /// Whether all nodes take the rounds of the synchronous model together.
    pub lockstep: bool,
    /// Whether shortcuts are sent: messages that repeat what other messages, in flight for ever, also say. They are
    /// needed if such messages were lost before the search, or if a node that sent them may lose its disk.
    pub sends_shortcuts: bool,
    /// Whether the search begins with a message of a node to itself whose delivery has several results.
    pub begins_with_own_message: bool,
    /// The highest epoch that a node may reach.
    pub last_epoch: u64,
    /// Whether a step into a later epoch was left out.
    pub bounded: bool,
    /// Whether a node has handled a message to itself at once. With a slow disk, another message could have come first.
    pub(crate) handled_own_message: bool,
    protocol_restarts: bool,
    facts: RecordedFacts,
    members: Table<Member>,
    /// The permutations of interchangeable nodes; the first one is the identity.
    permutations: Vec<ClusterPermutation>,
    /// By member and permutation: its fingerprint, which does not depend on the numbers of its parts.
    member_prints: Vec<u64>,
    envelopes: Table<Envelope>,
    envelope_prints: Vec<u64>,
    history_prints: Vec<u64>,
    history_events: Table<(NodeId, Vec<HistoryEvent>)>,
    histories: Table<HistoryVariables>,
    transitions: Vec<Box<[Transition]>>,
    /// From (member, event) to the number of the transitions.
    known: Index,
    /// From (history, events) to the index in `judged`.
    recorded: Index,
    /// The history after the events, and their marks.
    judged: Vec<(u32, u64)>,
    /// The logs of members, if Log Matching is judged. An entry is `None` if a snapshot has replaced it.
    logs: Table<Vec<Option<Entry>>>,
    /// By member: the number of its log.
    member_logs: Vec<u32>,
    /// From a pair of logs to whether they match.
    matched: Index,
}

impl TransitionCache {
    /// Creates an empty cache. `fresh`: the search begins at the start of a run.
    pub fn new(
        handlers: Box<dyn ErasedProtocol>,
        checked: CheckedProperties,
        bounds: ClusterBounds,
        reductions: EnabledReductions,
        fresh: bool,
    ) -> Self {
        let info = handlers.info();
        let facts = RecordedFacts::of(&checked);
        let channels = match (info.fifo_channels, reductions.set) {
            (true, _) => Channels::Queues,
            (false, true) => Channels::Set,
            (false, false) => Channels::Bag,
        };
        // A node that begins no ballot or term of its own has none to forget.
        let forgets =
            |node| bounds.crashes_at(node) && (checked.problem == Problem::Consensus || bounds.fires_at(node));
        let sends_shortcuts = !reductions.normal || bounds.lost_disks > 0 && NodeId::all(checked.nodes).any(forgets);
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
            known: Index::default(),
            recorded: Index::default(),
            judged: Vec::new(),
            logs: Table::default(),
            member_logs: Vec::new(),
            matched: Index::default(),
        };
        cache.history_events.put((NodeId(0), Vec::new()));
        let symmetry = cache.handlers.symmetry().filter(|_| cache.reductions.symmetry);
        cache.permutations = symmetry::permutations(symmetry, &cache.checked, &cache.bounds, fresh);
        cache
    }

    /// Returns the node with this number.
    #[inline]
    pub fn member(&self, id: u32) -> &Member {
        self.members.get(id)
    }

    /// Returns the fingerprints of a node, one per permutation.
    #[inline]
    pub fn member_prints(&self, id: u32) -> &[u64] {
        self.row(&self.member_prints, id)
    }

    /// Returns the message with this number.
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
            // Without its disk a node forgets what it had outgrown.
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

    /// Returns the history with this number.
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
        let print = |UsedBudget(used)| fingerprint::scramble(u64::from(used) ^ 0x5bd1_e995_0000_0000);
        let unmoved = print(used);
        for (sum, permutation) in sums.iter_mut().zip(&self.permutations) {
            let moved = || print(used.permuted(|requests| permutation.commands(requests)));
            *sum = combine(*sum, if permutation.moves_commands { moved() } else { unmoved });
        }
    }

    /// Returns the permutation of nodes with this number.
    pub fn permutation(&self, permutation: usize) -> &NodePermutation {
        &self.permutations[permutation].nodes
    }

    /// Returns the number of permutations.
    #[inline]
    pub fn permutations(&self) -> usize {
        self.permutations.len()
    }

    /// Adds a history and returns its number.
    pub fn put_history(&mut self, history: HistoryVariables) -> u32 {
        let id = self.histories.put(history);
        if self.history_prints.len() == id as usize * self.permutations.len() {
            for permutation in &self.permutations {
                let print = fingerprint::of(&self.histories.get(id).renamed(&permutation.nodes));
                self.history_prints.push(fingerprint::scramble(print));
            }
        }
        id
    }

    /// Adds a node and returns its number.
    pub fn put_member(&mut self, member: Member) -> u32 {
        let id = self.members.put(member);
        if self.member_prints.len() == id as usize * self.permutations.len() {
            for at in 0..self.permutations.len() {
                let print = self.print_member(self.members.get(id), at);
                self.member_prints.push(print);
            }
            let log = self.log(self.members.get(id));
            self.member_logs.push(self.logs.put(log));
        }
        id
    }

    fn log(&self, member: &Member) -> Vec<Option<Entry>> {
        let Some(state) = member.state.filter(|_| self.checked.judges(Name::LogMatching)) else { return Vec::new() };
        let entry = |position| self.handlers.log_entry(state, position).map(|row| (row.epoch, row.command));
        (1..=self.handlers.summary(state).last).map(entry).collect()
    }

    fn print_member(&self, member: &Member, at: usize) -> u64 {
        let nodes = &self.permutations[at].nodes;
        let node = nodes.node(member.node);
        let permutation = (at > 0).then_some(nodes);
        let mut print = Fingerprinter::default();
        print.write_u64(u64::from(node.0) << 32 | u64::from(member.fired));
        print.write_u64(member.state.map_or(0, |state| self.handlers.state_print(state, permutation)));
        print.write_u64(self.handlers.disk_print(member.disk, permutation));
        for ArmedTimer { timer, range: (min, max) } in &member.timers {
            print.write_u64(u64::from(*timer) + 1);
            print.write_u64(*min);
            print.write_u64(*max);
        }
        print.finish()
    }

    /// Adds a message and returns its number.
    pub fn put_envelope(&mut self, envelope: Envelope) -> u32 {
        let id = self.envelopes.put(envelope);
        if self.envelope_prints.len() == id as usize * self.permutations.len() {
            for (at, ClusterPermutation { nodes: permutation, .. }) in self.permutations.iter().enumerate() {
                let link =
                    u64::from(permutation.node(envelope.from).0) << 8 | u64::from(permutation.node(envelope.to).0);
                let print = self.handlers.message_print(envelope.message, (at > 0).then_some(permutation));
                self.envelope_prints.push(fingerprint::scramble(print ^ link << 40));
            }
        }
        id
    }

    /// Returns the number of the transitions of `event` at `member` if they are known. The number 0 stands for no
    /// transition.
    #[inline]
    pub fn transitions_of(&self, member: u32, event: NodeEvent) -> Option<u32> {
        self.known.get(u64::from(member) << 32 | u64::from(event.code()))
    }

    /// Returns the transitions with this number.
    #[inline]
    pub fn transitions(&self, id: u32) -> &[Transition] {
        &self.transitions[id as usize]
    }

    /// Computes the transitions of `event` at a member unless they are known. Returns their number.
    pub fn find(&mut self, id: u32, event: NodeEvent) -> u32 {
        if let Some(known) = self.transitions_of(id, event) {
            return known;
        }
        let transitions = self.run(id, event);
        let number = if transitions.is_empty() {
            0
        } else {
            self.transitions.push(transitions.into_boxed_slice());
            self.transitions.len() as u32 - 1
        };
        self.known.add(u64::from(id) << 32 | u64::from(event.code()), number);
        number
    }

    fn run(&mut self, id: u32, event: NodeEvent) -> Vec<Transition> {
        let mut member = self.members.get(id).clone();
        let up = member.state.is_some();
        let input = match event {
            NodeEvent::Restart if up => return Vec::new(),
            NodeEvent::Restart => Input::Start,
            _ if !up => return Vec::new(),
            NodeEvent::Deliver(envelope) => {
                let Envelope { from, message, .. } = *self.envelope(envelope);
                Input::Message { from, message }
            }
            NodeEvent::Fire(timer) => {
                if !self.fires(&member, timer) {
                    return Vec::new();
                }
                member.timers.retain(|armed| armed.timer != timer);
                if self.bounds.of_timer(timer, Some(member.node)) < UNCOUNTED {
                    member.fired += 1 << (4 * u32::from(timer));
                }
                Input::Timer(timer)
            }
            NodeEvent::Ask(command) => Input::Request(self.checked.commands[usize::from(command)]),
            NodeEvent::Crash => {
                (member.state, member.timers) = (None, Vec::new());
                if !self.restarts_at_once() {
                    let down = self.put_member(member);
                    return vec![Transition { crashes: true, ..Transition::plain(down) }];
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
        // Where crashed nodes do not restart and messages may be lost, a handler that was cut short shows nothing that
        // the whole handler does not show.
        let cuts = self.bounds.crashes_at(member.node)
            && self.can_crash()
            && !matches!(event, NodeEvent::Crash | NodeEvent::Wipe);
        let outcomes = node_step::outcomes(&mut *self.handlers, &member, request, cuts);
        self.handled_own_message |= outcomes.handled_own_message;
        outcomes.results.into_iter().filter_map(|result| self.keep(id, event, result)).collect()
    }

    /// Returns whether crashed nodes may restart.
    pub fn restarts(&self) -> bool {
        self.protocol_restarts || self.bounds.restarts
    }

    /// Returns whether a crash and the restart after it are one step.
    pub fn restarts_at_once(&self) -> bool {
        self.reductions.fused_restarts && self.restarts()
    }

    /// Returns the number of kinds of timers up to the last one that may fire.
    pub fn timers(&self) -> u8 {
        let fires = |node: NodeId, timer| self.bounds.of_timer(timer, Some(node)) > 0;
        let any = |timer: &u8| NodeId::all(self.checked.nodes).any(|node| fires(node, *timer));
        (0..8).rev().find(any).map_or(0, |last| last + 1)
    }

    /// Returns whether crashes are steps.
    pub fn can_crash(&self) -> bool {
        self.restarts() || !self.reductions.silent_crashes || self.lockstep
    }

    fn fires(&self, member: &Member, timer: u8) -> bool {
        let Some(at) = member.timers.iter().position(|armed| armed.timer == timer) else { return false };
        let (min, _) = member.timers[at].range;
        let first = !self.reductions.timer_order || member.timers[..at].iter().all(|earlier| earlier.range.1 > min);
        first && self.has_left(member, timer)
    }

    /// Returns whether the bound lets the timer fire again.
    fn has_left(&self, member: &Member, timer: u8) -> bool {
        (member.fired >> (4 * u32::from(timer)) & 15) < u32::from(self.bounds.of_timer(timer, Some(member.node)))
    }

    /// Returns whether some timer has fired as often as the bound allows.
    pub fn has_exhausted_timer(&self, member: &Member) -> bool {
        (0..self.timers()).any(|timer| !self.has_left(member, timer))
    }

    /// Disarms the timers that can never fire again.
    pub fn disarm(&self, member: &mut Member) {
        if self.reductions.normal {
            let fired = member.clone();
            member.timers.retain(|armed| self.has_left(&fired, armed.timer));
        }
    }

    /// Gives the parts of a result their numbers. Returns `None` if nothing changed, or if it lies beyond the bounds.
    fn keep(&mut self, id: u32, event: NodeEvent, result: node_step::StepResult) -> Option<Transition> {
        let node_step::StepResult { mut member, sent, history_events, answers, cut } = result;
        if member.state.is_some_and(|state| self.handlers.summary(state).epoch > self.last_epoch) {
            self.bounded = true;
            return None;
        }
        let node = member.node;
        let before = self.members.get(id);
        // Compared with the old count of timeouts: with the new one, a timer that has fired for the last time is not
        // armed again.
        let mut uncounted = Member { fired: before.fired, ..member.clone() };
        self.disarm(&mut uncounted);
        let idle = uncounted == *before;
        self.disarm(&mut member);
        let mut envelopes: Vec<u32> = Vec::with_capacity(sent.len());
        for (to, message) in sent {
            let envelope = self.put_envelope(Envelope { from: node, to, message });
            if self.channels != Channels::Set {
                envelopes.push(envelope);
                continue;
            }
            let print = self.envelope_print(envelope, 0);
            let index = envelopes.binary_search_by_key(&print, |other| self.envelope_print(*other, 0));
            if let Err(index) = index {
                envelopes.insert(index, envelope);
            }
        }
        let history_events =
            if history_events.is_empty() { 0 } else { self.history_events.put((node, history_events)) };
        let member = self.put_member(member);
        let crashes = matches!(event, NodeEvent::Crash | NodeEvent::Wipe) || cut.is_some();
        let quiet = envelopes.is_empty() && history_events == 0;
        let count = matches!(event, NodeEvent::Fire(_)) && self.reductions.idle_timeouts;
        // A message that is taken out of a queue is gone, even if nothing else has changed.
        let taken = matches!(event, NodeEvent::Deliver(_)) && self.channels != Channels::Set;
        if quiet && !taken && (member == id || idle && (count || crashes)) {
            return None;
        }
        Some(Transition {
            member,
            envelopes: envelopes.into(),
            history_events,
            crashes,
            idle: idle && (count || crashes || member == id),
            answers: answers.into(),
            cut,
        })
    }

    /// Returns the events with this number.
    pub fn history_events(&self, id: u32) -> &[HistoryEvent] {
        &self.history_events.get(id).1
    }

    /// Returns the history after some events, if it is known, and the marks of these events.
    #[inline]
    pub fn recorded(&self, history: u32, history_events: u32) -> Option<(u32, u64)> {
        if history_events == 0 {
            return Some((history, 0));
        }
        self.recorded.get(u64::from(history) << 32 | u64::from(history_events)).map(|at| self.judged[at as usize])
    }

    /// Returns whether some property needs to know an event of a run's ballots.
    pub fn records(&self, event: &HistoryEvent) -> bool {
        match event {
            HistoryEvent::Proposes { .. } => self.facts.proposals,
            HistoryEvent::Accepts { .. } => self.facts.acceptances,
            HistoryEvent::Promises { .. } => self.facts.promises,
            _ => true,
        }
    }

    /// Computes the history after some events.
    pub fn record(&mut self, history: u32, history_events: u32) {
        if self.recorded(history, history_events).is_some() {
            return;
        }
        let mut after = self.histories.get(history).clone();
        let (node, list) = self.history_events.get(history_events);
        let marks = list.iter().fold(0, |marks, event| marks | after.record(&self.checked, *node, event));
        let after = self.put_history(after);
        self.judged.push((after, marks));
        self.recorded.add(u64::from(history) << 32 | u64::from(history_events), self.judged.len() as u32 - 1);
    }

    /// Returns whether the logs of two members match, if that is known.
    #[inline]
    pub fn matched(&self, one: u32, other: u32) -> Option<bool> {
        let (one, other) = (self.member_logs[one as usize], self.member_logs[other as usize]);
        if one == other {
            return Some(true);
        }
        self.matched.get(u64::from(one) << 32 | u64::from(other)).map(|known| known == 1)
    }

    /// Finds out whether the logs of two members match.
    pub fn find_match(&mut self, one: u32, other: u32) -> bool {
        if let Some(known) = self.matched(one, other) {
            return known;
        }
        let (one, other) = (self.member_logs[one as usize], self.member_logs[other as usize]);
        let pairs = self.logs.get(one).iter().zip(self.logs.get(other)).filter_map(|(a, b)| a.zip(*b));
        let (a, b): (Vec<Entry>, Vec<Entry>) = pairs.unzip();
        let matches = (1..=a.len() as u64).all(|position| log_matching::violation(&a[..], &b[..], position).is_none());
        self.matched.add(u64::from(one) << 32 | u64::from(other), u32::from(matches));
        matches
    }

    /// Returns the numbers of nodes, messages, histories, and pairs of node and event.
    pub fn sizes(&self) -> [usize; 4] {
        [self.members.count(), self.envelopes.count(), self.histories.count(), self.transitions.len()]
    }
}
