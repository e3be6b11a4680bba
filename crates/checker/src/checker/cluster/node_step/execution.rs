//! Executes one step of one node once: runs its handlers, applies their effects in order, and records the events that
//! the safety properties need.
//!
//! The step may be told to crash at a *crash point*: just before a disk write that follows a send or another write.
//! *Own messages* are messages that the node sends to itself.

use super::{ArmedTimer, Member, StepRequest, StepResult};
use crate::checker::cluster::history_events::HistoryEvent;
use consensus_protocols::erased::handlers::{ErasedProtocol, Input, NumberedEffect};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::leader_append_only;
use std::collections::VecDeque;

/// The maximum number of self-addressed messages that a node handles in one step.
const MAX_OWN_MESSAGES: u32 = 1024;

/// Counts down the choices that a step may make.
struct CountingChooser<'a> {
    chooser: &'a mut dyn Chooser,
    left: &'a mut u32,
}

impl Chooser for CountingChooser<'_> {
    fn choose(&mut self, bound: u32) -> u32 {
        *self.left = self.left.saturating_sub(1);
        self.chooser.choose(bound)
    }
}

/// A step that is being executed.
pub(super) struct StepExecution<'a> {
    request: StepRequest,
    /// The log entries that a snapshot may have replaced at the node.
    compacted: &'a [Entry],
    member: Member,
    sent: Vec<(NodeId, u32)>,
    history_events: Vec<HistoryEvent>,
    /// The self-addressed messages that the node has not handled yet.
    pub own_messages: VecDeque<u32>,
    /// How many more self-addressed messages the step may handle.
    own_messages_left: u32,
    /// How many more random choices the step may make before it stops handling such messages.
    pub choices_left: u32,
    pub handled_own_message: bool,
    /// Whether the step has sent a message or written to disk, which a crash cannot undo.
    has_lasting_effect: bool,
    /// The number of writes so far.
    writes: u32,
    /// The number of crash points passed so far.
    pub crash_points: u32,
    /// `None` unless the node has crashed.
    pub writes_before_crash: Option<u32>,
}

impl<'a> StepExecution<'a> {
    pub(super) fn new(member: &Member, request: StepRequest, compacted: &'a [Entry]) -> Self {
        StepExecution {
            request,
            compacted,
            member: member.clone(),
            sent: Vec::new(),
            history_events: Vec::new(),
            own_messages: Default::default(),
            own_messages_left: MAX_OWN_MESSAGES,
            choices_left: u32::MAX,
            handled_own_message: false,
            has_lasting_effect: false,
            writes: 0,
            crash_points: 0,
            writes_before_crash: None,
        }
    }

    pub(super) fn run(&mut self, handlers: &mut dyn ErasedProtocol, chooser: &mut dyn Chooser) {
        if self.request.recorded.requests
            && let Input::Request(command) = self.request.input
        {
            self.history_events.push(HistoryEvent::Requested { command });
        }
        let is_disk_lost = self.request.lost;
        if is_disk_lost {
            self.history_events.push(HistoryEvent::DiskLost);
        }
        self.handle(handlers, chooser, self.request.input);
        while self.writes_before_crash.is_none()
            && let Some(message) = self.next_own_message()
        {
            self.handled_own_message = true;
            self.handle(handlers, chooser, Input::Message { from: self.member.node, message });
        }
        if self.writes_before_crash.is_some() {
            self.crash(handlers, chooser);
        }
    }

    fn next_own_message(&mut self) -> Option<u32> {
        if self.own_messages_left == 0 || self.choices_left == 0 {
            return None;
        }
        self.own_messages_left -= 1;
        self.own_messages.pop_front()
    }

    pub(super) fn result(self, answers: Vec<(u32, u32)>) -> StepResult {
        let StepExecution { member, mut sent, history_events, writes_before_crash, own_messages, .. } = self;
        // Unhandled self-addressed messages go through the network.
        sent.extend(own_messages.into_iter().map(|message| (member.node, message)));
        StepResult { member, sent, history_events, answers, cut: writes_before_crash }
    }

    /// Runs one handler and applies its effects. Stops early at the requested crash point.
    fn handle(&mut self, handlers: &mut dyn ErasedProtocol, chooser: &mut dyn Chooser, input: Input) {
        let node = self.member.node;
        let before = self.member.state.unwrap_or(0);
        // The epoch in which the node is the leader, if any. The handler's facts update it below.
        let mut led_epoch = None;
        if let Input::Start = input {
            self.history_events.push(HistoryEvent::Restarted);
        } else if let NodeSummary { leads: true, epoch, .. } = handlers.summary(before) {
            led_epoch = Some(epoch);
        }

        let mut effects = Vec::new();
        let chooser = &mut CountingChooser { chooser, left: &mut self.choices_left };
        let after = handlers.handle(self.request.options, node, before, self.member.disk, input, chooser, &mut effects);
        self.member.state = Some(after);

        for effect in effects {
            match effect {
                NumberedEffect::Persist(disk) => {
                    if self.has_lasting_effect && self.pass_crash_point() {
                        return;
                    }
                    self.member.disk = disk;
                    self.writes += 1;
                    self.has_lasting_effect = true;
                }
                NumberedEffect::Send { to, message } => self.send(to, message),
                NumberedEffect::Other(Effect::Observe(fact)) => {
                    led_epoch = led_epoch_after(fact, led_epoch);
                    self.observe(handlers, after, led_epoch, fact);
                }
                NumberedEffect::Other(effect) => self.execute(effect),
            }
        }
    }

    fn send(&mut self, to: NodeId, message: u32) {
        if to == self.member.node && self.request.own_messages {
            self.own_messages.push_back(message);
        } else {
            self.sent.push((to, message));
        }
        self.has_lasting_effect = true;
    }

    /// Executes an effect on a timer or on the application. Answers to clients do not matter to a search.
    fn execute(&mut self, effect: Effect) {
        match effect {
            Effect::SetTimer { timer, min, max } => self.arm(timer, (min, max)),
            Effect::CancelTimer(timer) => self.member.timers.retain(|armed| armed.timer != timer),
            Effect::Deliver { position, command } | Effect::DeliverUnchecked { position, command } => {
                let deduplicated = matches!(effect, Effect::Deliver { .. });
                self.history_events.push(HistoryEvent::Delivered { position, command, deduplicated });
            }
            Effect::InstallSnapshot(SnapshotRef { position, .. }) => {
                self.history_events.push(HistoryEvent::Installed { position })
            }
            Effect::Redirect { .. } | Effect::Reply(_) | Effect::Answer(_) | Effect::TakeSnapshot(_) => {}
            Effect::Persist | Effect::Send { .. } | Effect::Observe(_) => unreachable!("`handle` executes these"),
        }
    }

    /// Counts a crash point. Returns whether the node crashes at it.
    fn pass_crash_point(&mut self) -> bool {
        let crashes_here = self.request.cut == Some(self.crash_points);
        self.crash_points += 1;
        if crashes_here {
            self.writes_before_crash = Some(self.writes);
        }
        crashes_here
    }

    fn crash(&mut self, handlers: &mut dyn ErasedProtocol, chooser: &mut dyn Chooser) {
        self.own_messages.clear();
        self.member.state = None;
        self.member.timers.clear();
        if self.request.restart {
            // The restart is not interrupted, because that would be a second crash.
            self.has_lasting_effect = false;
            self.request.cut = None;
            self.handle(handlers, chooser, Input::Start);
            while let Some(message) = self.next_own_message() {
                self.handle(handlers, chooser, Input::Message { from: self.member.node, message });
            }
        }
    }

    fn arm(&mut self, timer: u8, range: (u64, u64)) {
        let timers = &mut self.member.timers;
        timers.retain(|armed| armed.timer != timer);
        if self.request.timer_order {
            timers.push(ArmedTimer { timer, range });
        } else {
            let index = timers.partition_point(|armed| armed.timer < timer);
            timers.insert(index, ArmedTimer::unordered(timer));
        }
    }

    /// Returns the log of `state` up to the index `last` or the first gap, including compacted entries.
    fn log_prefix(&self, handlers: &dyn ErasedProtocol, state: u32, last: u64) -> Vec<Entry> {
        let entry_at = |index| match handlers.log_entry(state, index) {
            Some(entry) => Some((entry.epoch, entry.command)),
            None if index < handlers.summary(state).first => self.compacted.get(index as usize - 1).copied(),
            None => None,
        };
        (1..=last).map_while(entry_at).collect()
    }

    /// Records `fact` as a history event if a checked property needs it.
    fn observe(&mut self, handlers: &dyn ErasedProtocol, state: u32, led_epoch: Option<u64>, fact: Fact) {
        let recorded = self.request.recorded;
        let log_up_to = |last| self.log_prefix(handlers, state, last);
        let event = match fact {
            // A Byzantine node (one that `lies`) may claim any epoch, so only honest leaders are recorded.
            Fact::Leads { epoch } if !handlers.is_byzantine(self.member.node) => {
                let last = handlers.summary(state).last;
                let log = if recorded.leader_logs { log_up_to(last) } else { Vec::new() };
                HistoryEvent::Leads { epoch, log }
            }
            Fact::Commits { position } if recorded.commits => {
                HistoryEvent::Commits { epoch: handlers.summary(state).epoch, log: log_up_to(position) }
            }
            Fact::Appends { position, epoch, command } if recorded.broadcasts && led_epoch == Some(epoch) => {
                HistoryEvent::Broadcasts { epoch, command, log: log_up_to(position - 1) }
            }
            Fact::Proposes { position, ballot, command } if recorded.proposals => {
                HistoryEvent::Proposes { position, ballot, command }
            }
            Fact::Accepts { position, ballot, command } if recorded.acceptances => {
                HistoryEvent::Accepts { position, ballot, command }
            }
            Fact::Epoch { epoch } if recorded.promises => HistoryEvent::Promises { ballot: epoch },
            Fact::Truncates { .. } if recorded.deletions && leader_append_only::is_violated(led_epoch) => {
                HistoryEvent::LeaderTruncates
            }
            _ => return,
        };
        self.history_events.push(event);
    }
}

/// Returns the epoch that a node leads after reporting `fact`, given the epoch that it led before.
fn led_epoch_after(fact: Fact, led_epoch: Option<u64>) -> Option<u64> {
    match fact {
        Fact::Leads { epoch } => Some(epoch),
        Fact::StepsDown => None,
        Fact::Epoch { epoch } => led_epoch.filter(|led_epoch| *led_epoch >= epoch),
        _ => led_epoch,
    }
}
