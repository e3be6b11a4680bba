//! The world: the state of a run at one instant, and the step to the next event.
//!
//! Each part of the state has the methods that need only that part. The submodules have what involves several parts.

mod adversary;
mod connections;
mod effects;
mod expectations;
mod faults;
mod init;
mod lapses;
mod liveness;
mod lying;
mod manual;
mod membership;
mod obligations;
mod queries;
mod quiescence;
mod requests;
mod roles;
mod stability;
mod timing;
mod verbs;
mod withholding;

pub use adversary::{Adversary, Pick};
pub use lying::{NoHonestQuorum, TooManyLiars};
pub(crate) use obligations::Obligation;
pub use timing::{TimingAssumption, TimingBreach};

use super::application::Applications;
use super::chosen::ChosenEntries;
use super::clients::Clients;
use super::disks::Disks;
use super::network::Network;
use super::nodes::Nodes;
use super::progress::{Disturbances, ProgressTracker};
use super::queue::{Due, Entry, Queue};
use super::random::Random;
use super::script::{Interventions, Script};
use super::step_notes::StepNotes;
use super::trace::{Event, EventKind, Milestone, MilestoneKind, Trace};
use super::traffic::Traffic;
use super::types::{EndReason, Options};
use super::values::Values;
use crate::properties::{Assumption, AssumptionLedger, Moment, Monitor, Observation};
use crate::scenario::{Action, Condition, Intervention, Model, Scenario, Step};
use adversary::AdversaryScheduler;
use consensus_protocols::erased::cluster::{Cluster, Input};
use consensus_protocols::protocol::pseudocode::AppliedRule;
use consensus_protocols::protocol::*;
use lapses::Lapses;
use lying::Lying;
use membership::Configuration;
use quiescence::QuiescenceCheck;
use std::sync::Arc;
use withholding::Withholding;

/// Returns whether a condition holds. Conditions also speak of the diagnosis, which this module does not know.
pub type Judge = fn(&Condition, &World) -> bool;

/// The state of a run after some number of events. Clones share everything that grows with the run.
#[derive(Clone)]
pub struct World {
    // The run and its position.
    pub(super) scenario: Arc<Scenario>,
    options: Options,
    now: u64,
    events: u32,
    queue: Queue,
    ended: Option<EndReason>,

    // The nodes.
    /// The protocol's state on each node.
    cluster: Box<dyn Cluster>,
    nodes: Nodes,
    disks: Disks,
    applications: Applications,
    configuration: Configuration,
    timer_random: Random,
    choose_random: Random,
    /// Whether the protocol is a program, whose handlers can fail.
    can_fail: bool,
    /// An empty list that is reused for the effects of handlers.
    scratch: Vec<Effect>,

    // Their environment.
    network: Network,
    pub(super) traffic: Traffic,
    clients: Clients,
    values: Values,

    // The sources of faults.
    script: Script,
    interventions: Interventions,
    lying: Lying,
    scheduler: AdversaryScheduler,
    withholding: Withholding,

    // What is recorded and judged.
    trace: Trace,
    pub(crate) notes: StepNotes,
    /// Recorded only together with the trace.
    chosen: ChosenEntries,
    monitor: Monitor,
    /// Whether a promised property was violated.
    violated: bool,
    ledger: AssumptionLedger,
    lapses: Lapses,
    progress: ProgressTracker,
    disturbances: Disturbances,
    quiescence_check: QuiescenceCheck,
    /// Judges `expect` steps.
    judge: Option<Judge>,
}

impl World {
    fn break_assumption(&mut self, assumption: Assumption, by: &str) {
        self.ledger.broke(assumption, self.events.saturating_sub(1), self.now, || by.to_owned());
    }

    /// Executes exactly one event. Returns false if the run has ended.
    pub fn step(&mut self) -> bool {
        let before = self.events;
        while self.events == before && self.ended.is_none() {
            if self.at_event_limit() {
                self.end(EndReason::Events);
            } else if self.interventions.is_due(self.events) {
                let (interventions, index) = (self.interventions.all().clone(), self.interventions.advance());
                self.end_settling();
                self.intervene(&interventions[index].action);
            } else if let Some(follow_up) = self.script.follow_ups.pop_front() {
                self.do_follow_up(follow_up);
            } else if let Some(node) = self.to_start() {
                self.boot(node, false, self.events);
            } else {
                self.advance();
            }
        }
        self.events > before
    }

    /// Executes exactly one event, and returns the rules that its handler reported. Returns `None` if the run has ended.
    pub fn step_reporting(&mut self) -> Option<Vec<AppliedRule>> {
        self.notes.start();
        let stepped = self.step();
        let applied = self.notes.finish();
        if stepped { applied } else { None }
    }

    /// Returns the ids and contents of the messages that were sent in the last [`World::step_reporting`], those that were
    /// lost at once included. Copies that the network makes are left out.
    pub fn sent_contents(&self) -> &[(u32, Contents)] {
        &self.notes.sent_contents
    }

    /// Whether the run has reached its event limit.
    fn at_event_limit(&self) -> bool {
        u64::from(self.events) >= self.scenario.stop.max_events()
    }

    /// Whether an action can still change the run. After any other end, an action lets it go on.
    #[doc(hidden)]
    pub fn accepts_actions(&self) -> bool {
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
            self.disturbances.note_gst(self.network.config().gst_us);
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
        if !self.scheduler.has_adversary() || !self.network.adversarial() {
            return false;
        }
        let now = self.now;
        let free = step.is_none_or(|at| at > now) && due.is_none_or(|at| at > now) && !self.is_writing();
        free && self.scenario.stop.at_us.is_none_or(|stop| now < stop)
    }

    /// Removes stale entries from the front of the queue, and returns the time of the next entry, µs.
    #[inline]
    fn next_due(&mut self) -> Option<u64> {
        loop {
            let entry = self.queue.peek()?;
            let live = match entry.due {
                Due::Arrival { slot } => {
                    let flight = &self.traffic[slot];
                    flight.live && flight.seq == entry.seq
                }
                Due::Written { node } => self.nodes[NodeId(node)].disk.expects(entry.seq),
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
        let armed = &mut self.nodes[NodeId(node)].timers[usize::from(timer)];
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
    fn arm(&mut self, node: NodeId, timer: u8) {
        if self.network.manual() {
            return;
        }
        let armed = &mut self.nodes[node].timers[usize::from(timer)];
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
        if self.interventions.is_due(self.events) || !self.script.follow_ups.is_empty() || self.to_start().is_some() {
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
                let to = self.traffic[slot].to;
                if self.nodes[to].paused {
                    self.check_delay(slot);
                    self.nodes[to].inbox.push(entry);
                } else if let Some(breaks_at) = self.waits_for_connection(slot) {
                    self.schedule(slot, breaks_at);
                } else {
                    self.arrive(slot);
                }
            }
            Due::Timer { node, .. } | Due::Written { node } if self.nodes[NodeId(node)].paused => {
                self.nodes[NodeId(node)].inbox.push(entry)
            }
            Due::Timer { node, timer } => self.fire(NodeId(node), timer),
            Due::Written { node } => self.written(NodeId(node)),
            Due::Client { client } => self.client_wakes(client),
        }
    }

    /// Records an event and returns its number.
    fn event(&mut self, what: EventKind, node: NodeId, peer: NodeId, aux: u8, data: u32, cause: u32) -> u32 {
        let number = self.events;
        self.events += 1;
        if self.options.trace {
            self.trace.record(Event { at: self.now, cause: cause.min(number), data, kind: what, node, peer, aux });
        }
        number
    }

    fn mark(&mut self, node: NodeId, kind: MilestoneKind) {
        if self.options.trace {
            self.trace.milestones.push(Milestone { event: self.events.saturating_sub(1), node, kind });
        }
    }

    /// Passes an observation to the properties, and marks the first violation.
    #[inline]
    fn observe(&mut self, observation: &Observation) {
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

    /// Counts what `node` has accepted towards choosing entries.
    #[inline]
    fn count_acceptances(&mut self, node: NodeId) {
        if self.options.trace {
            self.chosen.count_acceptances(&*self.cluster, node, self.progress.frontier);
        }
    }

    /// Starts `node` with the state on its disk.
    fn boot(&mut self, node: NodeId, again: bool, cause: u32) {
        let event = self.event(EventKind::Start, node, node, u8::from(again), 0, cause);
        if !again {
            self.script.started += 1;
        }
        self.nodes[node].up = true;
        self.run(node, Input::Start, event);
    }

    /// Runs a handler and executes its effects.
    fn run(&mut self, node: NodeId, input: Input, event: u32) {
        let mut effects = std::mem::take(&mut self.scratch);
        let local = match self.network.config().model {
            // There are no clocks: the local time only increases.
            Model::Asynchronous => u64::from(event),
            _ => self.nodes[node].clock.local(self.now),
        };
        self.let_liars_lie();
        let chooser = &mut self.choose_random;
        match &mut self.notes.applied {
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
        // Where the log is only in memory, a node accepts in its handler. Elsewhere it accepts when its disk has written.
        if self.scenario.protocol.liveness_condition == LivenessCondition::RecoveredMajority {
            self.count_acceptances(node);
        }
        for effect in &effects {
            if !self.options.properties && matches!(effect, Effect::Observe(fact) if !fact.is_about_leader()) {
                continue;
            }
            let disk = &mut self.nodes[node].disk;
            if disk.is_writing() {
                disk.outbox.push((*effect, event));
            } else {
                self.execute(node, effect, event);
            }
        }
        effects.clear();
        self.scratch = effects;
        if self.can_fail
            && let Some(failure) = self.failure()
        {
            self.ended = Some(EndReason::Refused(failure.sentence));
        }
        if self.withholding.is_active() {
            self.release_outdated(node);
        }
    }

    /// Executes `action` now, as the last one of `interventions`. Returns false if it has no effect, and then nothing
    /// has changed. Only for the timeline.
    pub(super) fn act(&mut self, action: &Action, interventions: &Arc<Vec<Intervention>>) -> bool {
        self.end_settling();
        let before = (self.events, self.script.unfinished());
        let unchanged = self.clone();
        self.intervene(action);
        let began = (self.events, self.script.unfinished()) != before;
        self.interventions = Interventions::completed(interventions.clone());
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

    /// Adds a step to the script. A run that has ended for lack of events goes on.
    #[doc(hidden)]
    pub fn append_step(&mut self, step: Step) {
        Arc::make_mut(&mut self.scenario).script.push(step);
        self.ended.take_if(|ended| *ended == EndReason::Idle);
    }

    /// Replaces the interventions that are not executed yet. Only for the timeline.
    pub(super) fn set_interventions(&mut self, interventions: Arc<Vec<Intervention>>) {
        self.interventions.replace(interventions);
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
