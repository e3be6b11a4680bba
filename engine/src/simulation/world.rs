//! The world: the state of a run at one instant, and the step to the next event.

use super::application::Application;
use super::clients::Clients;
use super::network::{InFlight, Network};
use super::queue::{Due, Entry, Queue};
use super::random::Random;
use super::script::{FollowUp, Script};
use super::trace::{Event, EventKind, Milestone, MilestoneKind, Trace};
use super::types::{
    EndReason, Lapse, LeadershipInterval, MessageCounts, Node, Options, QuiescenceCheck, StepNotes, Withholding,
};
use super::values::Values;
use crate::erased::cluster::{Cluster, Input};
use crate::persistent_map::PersistentMap;
use crate::persistent_vec::PersistentVec;
use crate::properties::{Assumption, AssumptionLedger, Moment, Monitor, Observation};
use crate::protocol::pseudocode::AppliedRule;
use crate::protocol::*;
use crate::scenario::{Action, Condition, Intervention, Model, Scenario};
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

/// Returns whether a condition holds. Conditions also speak of the diagnosis, which this module does not know.
pub type Judge = fn(&Condition, &World) -> bool;

/// An event that an adversary picks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pick {
    /// The message with this id arrives.
    Deliver(u32),
    /// The timer of the node fires.
    Fire(NodeId, u8),
}

/// Picks what happens next in a run.
pub trait Adversary {
    /// Returns the next events, in this order; an empty plan if nothing is left to happen. The world asks for another
    /// plan when this one is done, or when an intervention has changed the run.
    ///
    /// The plan depends on `world` and on nothing else, so that a replay takes the same course.
    fn plan(&self, world: &World) -> Vec<Pick>;
}

/// The state of a run after some number of events. Clones share everything that grows with the run.
#[derive(Clone)]
pub struct World {
    pub(super) scenario: Arc<Scenario>,
    pub(super) options: Options,
    pub(super) cluster: Box<dyn Cluster>,
    pub(super) nodes: Vec<Node>,
    pub(super) applications: Vec<Application>,
    pub(super) network: Network,
    pub(super) in_flight: Vec<InFlight>,
    /// Messages that wait for a manual delivery, by id and slot. Some may have been delivered since.
    pub(super) held: PersistentMap<(u32, u32)>,
    pub(super) messages: u32,
    pub(super) queue: Queue,
    pub(super) now: u64,
    pub(super) events: u32,
    pub(super) timer_random: Random,
    pub(super) disk_random: Random,
    pub(super) choose_random: Random,
    pub(super) script: Script,
    /// The rest of actions that take several events, since each step executes one event.
    pub(super) follow_ups: VecDeque<FollowUp>,
    pub(super) clients: Clients,
    pub(super) values: Values,
    pub(super) trace: Trace,
    pub(super) monitor: Monitor,
    pub(super) ledger: AssumptionLedger,
    pub(super) lapses: PersistentVec<Lapse>,
    pub(super) leaderships: PersistentVec<LeadershipInterval>,
    pub(super) snapshots: PersistentVec<(SnapshotRef, Application)>,
    pub(super) message_counts: Vec<MessageCounts>,
    pub(super) interventions: Arc<Vec<Intervention>>,
    pub(super) intervened: usize,
    /// The time of the last disturbance. Progress is owed from then on.
    pub(super) stable_since: u64,
    /// The time of the last fault, intervention or client operation.
    pub(super) last_input_at: u64,
    pub(super) quiescence_check: QuiescenceCheck,
    /// The time of the last delivery or election.
    pub(super) progress_at: u64,
    /// The time of the last new command: the first delivery of a command in a log, and any delivery elsewhere.
    pub(crate) advanced_at: u64,
    /// The last three times at which a fault has happened or ended, the oldest first; 0 where there were fewer.
    pub(crate) last_faults: [u64; 3],
    /// The nodes that have lost a disk.
    pub(crate) wiped: NodeSet,
    /// The time until which timers are late because clocks were set back.
    pub(super) set_back_until: u64,
    /// The time at which the highest epoch began.
    pub(super) epoch_at: u64,
    /// The highest position that any node has delivered.
    pub(super) frontier: u64,
    pub(super) highest_epoch: u64,
    /// How many epochs have become the highest since the last delivery.
    pub(super) epochs_without_delivery: u64,
    /// The members by the last committed change of the membership, and the position of that change.
    pub(super) members: NodeSet,
    pub(super) members_position: u64,
    /// The liars of the scenario, and those that lie by now.
    pub(super) liars: liars::Liars,
    pub(super) lying: NodeSet,
    pub(super) no_honest_quorum: Option<super::NoHonestQuorum>,
    /// Picks the events under the adversary scheduler; all checkpoints of a run share it.
    pub(super) adversary: Option<Rc<dyn Adversary>>,
    /// The adversary of a `start-adversary` step.
    pub(super) withholding: Withholding,
    /// Judges `expect` steps.
    pub(super) judge: Option<Judge>,
    /// The next picks of the adversary.
    pub(super) plan: VecDeque<Pick>,
    pub(super) ended: Option<EndReason>,
    /// Whether the protocol is a program, whose handlers can fail.
    pub(super) can_fail: bool,
    /// Whether a promised property was violated.
    pub(super) violated: bool,
    /// An empty list that is reused for the effects of handlers.
    pub(super) scratch: Vec<Effect>,
    /// The rules that the handler has reported; only during [`World::step_reporting`].
    pub(super) applied: Option<Vec<AppliedRule>>,
    /// See [`World::sent_contents`].
    pub(super) sent_contents: Vec<(u32, Contents)>,
    /// What else the last [`World::step_reporting`] has done.
    pub(crate) notes: StepNotes,
}

impl World {
    pub(super) fn break_assumption(&mut self, assumption: Assumption, by: &str) {
        self.ledger.broke(assumption, self.events.saturating_sub(1), self.now, || by.to_owned());
    }

    /// Executes exactly one event. Returns false if the run has ended.
    pub fn step(&mut self) -> bool {
        let before = self.events;
        while self.events == before && self.ended.is_none() {
            if self.at_event_limit() {
                self.end(EndReason::Events);
            } else if self.is_intervention_due() {
                let interventions = self.interventions.clone();
                self.intervened += 1;
                self.end_settling();
                self.intervene(&interventions[self.intervened - 1].action);
            } else if let Some(follow_up) = self.follow_ups.pop_front() {
                self.do_follow_up(follow_up);
            } else if let Some(node) = self.to_start() {
                self.boot(node, false, self.events);
            } else {
                self.advance();
            }
        }
        self.events > before
    }

    fn is_intervention_due(&self) -> bool {
        self.interventions.get(self.intervened).is_some_and(|next| next.event <= u64::from(self.events))
    }

    /// Executes exactly one event, and returns the rules that its handler reported. Returns `None` if the run has ended.
    pub fn step_reporting(&mut self) -> Option<Vec<AppliedRule>> {
        self.applied = Some(Vec::new());
        self.sent_contents.clear();
        self.notes = StepNotes::default();
        let stepped = self.step();
        let applied = self.applied.take();
        if stepped { applied } else { None }
    }

    /// Returns the ids and contents of the messages that were sent in the last [`World::step_reporting`], those that were
    /// lost at once included. Copies that the network makes are left out.
    pub fn sent_contents(&self) -> &[(u32, Contents)] {
        &self.sent_contents
    }

    /// Whether the run has reached its event limit.
    fn at_event_limit(&self) -> bool {
        u64::from(self.events) >= self.scenario.stop.max_events()
    }

    /// Whether an action can still change the run. After any other end, an action lets it go on.
    pub(crate) fn accepts_actions(&self) -> bool {
        !self.at_event_limit() && self.failure().is_none()
    }

    /// The next node to start. All nodes start before any other event.
    fn to_start(&self) -> Option<NodeId> {
        (self.script.started < self.nodes.len()).then_some(NodeId(self.script.started as u8))
    }

    fn end(&mut self, ended: EndReason) {
        if ended == EndReason::Time {
            self.now = self.scenario.stop.at_us.unwrap_or(self.now).max(self.now);
        }
        self.ended = Some(self.end_with_expectations(ended));
    }

    pub(super) fn refuse(&mut self, sentence: String) {
        self.ended = Some(EndReason::Refused(sentence));
    }

    /// Moves on to what is due next, in the script or in the queue, and executes it. That need not be an event.
    fn advance(&mut self) {
        let due = self.next_due();
        let step = self.script_due(due);
        if self.adversary_picks(step, due) && self.follow_adversary() {
            return;
        }
        let at = match (step, due) {
            (Some(step), Some(due)) => step.min(due),
            (Some(at), None) | (None, Some(at)) => at,
            (None, None) if self.scenario.stop.quiescent => return self.end(EndReason::Quiescent),
            (None, None) if self.scenario.stop.at_us.is_some() => return self.end(EndReason::Time),
            (None, None) => return self.end(EndReason::Idle),
        };
        if self.scenario.stop.at_us.is_some_and(|stop| at > stop) {
            return self.end(EndReason::Time);
        }
        if step.is_none() && self.scenario.stop.quiescent && self.quiescent(at) {
            return self.end(EndReason::Quiescent);
        }
        if self.now < self.network.config().gst_us && at >= self.network.config().gst_us {
            self.stable_since = self.stable_since.max(self.network.config().gst_us);
        }
        self.now = self.now.max(at);
        let others_first = || self.step_follows_others() && due.is_some_and(|due| due <= at);
        if step == Some(at) && !others_first() {
            self.script_step();
        } else {
            let entry = self.queue.pop().expect("the entry that was peeked at");
            self.process(entry);
        }
    }

    /// Whether the adversary picks the next event. It does if nothing else is due at this instant.
    fn adversary_picks(&self, step: Option<u64>, due: Option<u64>) -> bool {
        if self.adversary.is_none() || !self.network.adversarial() {
            return false;
        }
        let now = self.now;
        let free = step.is_none_or(|at| at > now) && due.is_none_or(|at| at > now) && !self.is_writing();
        free && self.scenario.stop.at_us.is_none_or(|stop| now < stop)
    }

    /// Removes stale entries from the front of the queue, and returns the time of the next entry, µs.
    #[inline]
    pub(super) fn next_due(&mut self) -> Option<u64> {
        loop {
            let entry = self.queue.peek()?;
            let live = match entry.due {
                Due::Arrival { slot } => {
                    let flight = &self.in_flight[slot as usize];
                    flight.live && flight.seq == entry.seq
                }
                Due::Written { node } => self.nodes[usize::from(node)].writing == Some(entry.seq),
                _ if entry.seq < self.script.ignored_below => false,
                Due::Client { client } => self.clients.expects(client, entry.seq),
                Due::Timer { node, timer } => self.timer_due(entry, node, timer),
            };
            if live {
                return Some(entry.at);
            }
            self.queue.pop();
        }
    }

    /// Whether the timer fires now. If it was armed again for a later time, moves its entry there.
    fn timer_due(&mut self, entry: Entry, node: u8, timer: u8) -> bool {
        let armed = &mut self.nodes[usize::from(node)].timers[usize::from(timer)];
        if armed.queued != entry.seq {
            return false;
        }
        // A clock that was set back or slowed down makes the timer fire later.
        if armed.on && armed.seq == entry.seq && armed.at <= entry.at {
            return true;
        }
        armed.queued = 0;
        if armed.on {
            self.arm(NodeId(node), timer);
        }
        false
    }

    /// Adds an entry for the timer to the queue, unless an earlier one is there.
    pub(super) fn arm(&mut self, node: NodeId, timer: u8) {
        if self.network.manual() {
            return;
        }
        let armed = &mut self.nodes[node.index()].timers[usize::from(timer)];
        if armed.queued == 0 || armed.queued_at > armed.at {
            (armed.queued, armed.queued_at) = (armed.seq, armed.at);
            self.queue.push(armed.at, armed.seq, Due::Timer { node: node.0, timer });
        }
    }

    /// The earliest possible time of the next event, µs. `None` if the run has ended or only a manual step can
    /// continue it. The call has no visible effect.
    pub fn next_at(&mut self) -> Option<u64> {
        if self.ended.is_some() || self.at_event_limit() {
            return None;
        }
        if self.is_intervention_due() || !self.follow_ups.is_empty() || self.to_start().is_some() {
            return Some(self.now);
        }
        let due = self.next_due();
        if self.adversary_picks(self.script_due(due), due) {
            return Some(self.now);
        }
        let at = self.script_due(due).into_iter().chain(due).min()?.max(self.now);
        self.scenario.stop.at_us.is_none_or(|stop| at <= stop).then_some(at)
    }

    fn process(&mut self, entry: Entry) {
        match entry.due {
            Due::Arrival { slot } => {
                let to = self.in_flight[slot as usize].to;
                if self.nodes[to.index()].paused {
                    self.check_delay(slot);
                    self.nodes[to.index()].inbox.push(entry);
                } else if let Some(breaks_at) = self.waits_for_connection(slot) {
                    self.schedule(slot, breaks_at);
                } else {
                    self.arrive(slot);
                }
            }
            Due::Timer { node, .. } | Due::Written { node } if self.nodes[usize::from(node)].paused => {
                self.nodes[usize::from(node)].inbox.push(entry)
            }
            Due::Timer { node, timer } => self.fire(NodeId(node), timer),
            Due::Written { node } => self.written(NodeId(node)),
            Due::Client { client } => self.client_wakes(client),
        }
    }

    /// Records an event and returns its number.
    pub(super) fn event(&mut self, what: EventKind, node: NodeId, peer: NodeId, aux: u8, data: u32, cause: u32) -> u32 {
        let number = self.events;
        self.events += 1;
        if self.options.trace {
            self.trace.record(Event { at: self.now, cause: cause.min(number), data, kind: what, node, peer, aux });
        }
        number
    }

    pub(super) fn mark(&mut self, node: NodeId, kind: MilestoneKind) {
        if self.options.trace {
            self.trace.milestones.push(Milestone { event: self.events.saturating_sub(1), node, kind });
        }
    }

    /// Passes an observation to the properties, and marks the first violation.
    #[inline]
    pub(super) fn observe(&mut self, observation: &Observation) {
        if !self.options.properties {
            return;
        }
        let moment = Moment { event: self.events.saturating_sub(1), at: self.now };
        self.monitor.observe(&moment, observation);
        if !self.violated
            && let Some(violation) = self.monitor.violated()
        {
            self.violated = true;
            let kind = MilestoneKind::Violated { property: violation.name };
            self.mark(NodeId(0), kind);
        }
    }

    /// Starts `node` with the state on its disk.
    pub(super) fn boot(&mut self, node: NodeId, again: bool, cause: u32) {
        let event = self.event(EventKind::Start, node, node, u8::from(again), 0, cause);
        if !again {
            self.script.started += 1;
        }
        self.nodes[node.index()].up = true;
        self.run(node, Input::Start, event);
    }

    /// Runs a handler and executes its effects.
    pub(super) fn run(&mut self, node: NodeId, input: Input, event: u32) {
        let mut effects = std::mem::take(&mut self.scratch);
        let local = match self.network.config().model {
            // There are no clocks: the local time only increases.
            Model::Asynchronous => u64::from(event),
            _ => self.nodes[node.index()].clock.local(self.now),
        };
        self.let_liars_lie();
        let chooser = &mut self.choose_random;
        match &mut self.applied {
            None => self.cluster.run(node, input, local, chooser, &mut effects),
            Some(applied) => {
                applied.extend(self.cluster.run_reporting(node, input, local, chooser, &mut effects));
                self.notes.effects.extend(&effects);
            }
        }
        // A liar that has just started has one face so far.
        if matches!(input, Input::Start) && self.lying.contains(node) {
            self.cluster.begin_to_lie(node);
        }
        for effect in &effects {
            if !self.options.properties && matches!(effect, Effect::Observe(fact) if !fact.is_about_leader()) {
                continue;
            }
            let state = &mut self.nodes[node.index()];
            if state.writing.is_none() {
                self.execute(node, effect, event);
            } else {
                state.outbox.push((*effect, event));
            }
        }
        effects.clear();
        self.scratch = effects;
        if self.can_fail
            && let Some(failure) = self.failure()
        {
            self.refuse(failure.sentence);
        }
        if self.withholding.active {
            self.release_outdated(node);
        }
    }

    /// Executes `action` now, as the last one of `interventions`. Returns false if it has no effect, and then nothing
    /// has changed. Only for the timeline.
    pub(super) fn act(&mut self, action: &Action, interventions: &Arc<Vec<Intervention>>) -> bool {
        self.end_settling();
        let before = (self.events, self.unfinished());
        let unchanged = self.clone();
        self.intervene(action);
        let began = (self.events, self.unfinished()) != before;
        self.interventions = interventions.clone();
        self.intervened = interventions.len();
        let done = began && (self.events > before.0 || self.step());
        if !done {
            *self = unchanged;
        }
        done
    }

    /// Whether steps of the script are still to come or under way.
    pub fn scripted(&self) -> bool {
        !self.script.done(&self.scenario)
    }

    /// The number of unfinished actions.
    fn unfinished(&self) -> usize {
        self.follow_ups.len() + self.script.under_way()
    }

    /// Replaces the interventions that are not executed yet. Only for the timeline.
    pub(super) fn set_interventions(&mut self, interventions: Arc<Vec<Intervention>>) {
        debug_assert!(self.intervened <= interventions.len());
        self.interventions = interventions;
    }

    /// Extends the time limit of the run to `at`, µs, if it has one. Only for the timeline.
    pub(super) fn prolong(&mut self, at: u64) {
        // Scenario files hold whole milliseconds.
        let at = at.next_multiple_of(1000);
        if self.scenario.stop.at_us.is_some_and(|stop| stop < at) {
            Arc::make_mut(&mut self.scenario).stop.at_us = Some(at);
        }
    }
}
