//! Executes one step of one node for the model checker, and enumerates its possible results.
//!
//! A step runs the handler for an input, and optionally those for the messages that the node sends to itself. There is
//! a result for each combination of random choices and each crash point. A *crash point* lies before any disk write
//! that follows a send or another write. States, disks and messages are ids that the [`ErasedProtocol`] assigns.

use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use super::history_events::HistoryEvent;
use consensus_protocols::erased::handlers::{ErasedProtocol, HandlerOptions, Input, NumberedEffect};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Name;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::{leader_append_only, leader_completeness, one_value_per_ballot};
use std::collections::VecDeque;

/// Everything that a search tracks about one node: its state, disk and timers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    /// The id of the node.
    pub node: NodeId,
    /// The id of its volatile state; `None` while it is down.
    pub state: Option<u32>,
    /// The id of its disk contents.
    pub disk: u32,
    /// The armed timers, in the order in which they were armed if that matters, else by kind.
    pub timers: Vec<ArmedTimer>,
    /// How often each timer has fired, four bits per kind.
    pub fired: u32,
}

impl Member {
    /// Returns a node that has not started.
    pub(crate) fn down(node: NodeId, disk: u32) -> Member {
        Member { node, state: None, disk, timers: Vec::new(), fired: 0 }
    }
}

/// A timer that has been set and has not fired yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ArmedTimer {
    /// The timer's kind, as an index into the protocol's timers.
    pub timer: u8,
    /// The minimum and maximum duration; zeros if timers may fire in any order.
    pub range: (u64, u64),
}

/// One possible result of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepResult {
    /// The node after the step.
    pub member: Member,
    /// The messages that it sent and has not handled itself, as `(receiver, message id)`.
    pub sent: Vec<(NodeId, u32)>,
    /// The events to record for the property checks.
    pub history_events: Vec<HistoryEvent>,
    /// The random choices, as `(result, number of alternatives)`.
    pub answers: Vec<(u32, u32)>,
    /// If a crash interrupted the step, the number of disk writes completed before it.
    pub cut: Option<u32>,
}

/// What happens in a step, and how it is executed.
#[derive(Clone, Copy, Debug)]
pub struct StepRequest {
    /// The input of the first handler.
    pub input: Input,
    /// Whether the disk was lost.
    pub lost: bool,
    /// The index of the crash point at which the node crashes, if any.
    pub cut: Option<u32>,
    /// Whether the node restarts at once after a crash.
    pub restart: bool,
    /// Whether the messages that it sends to itself arrive in the same step.
    pub own_messages: bool,
    /// The reductions that are applied while a handler runs.
    pub options: HandlerOptions,
    /// Whether the order in which timers were armed matters.
    pub timer_order: bool,
    /// The kinds of facts to record.
    pub recorded: RecordedFacts,
}

/// Selects the kinds of facts that a step records as history events.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecordedFacts {
    /// Requests of clients.
    pub requests: bool,
    /// Commits, with the log.
    pub commits: bool,
    /// Logs of leaders.
    pub leader_logs: bool,
    /// Proposals of a value in a ballot.
    pub proposals: bool,
    /// Acceptances of a proposal.
    pub acceptances: bool,
    /// Promises to ignore lower ballots.
    pub promises: bool,
    /// Deletions in a leader's log.
    pub deletions: bool,
    /// Broadcasts of primaries.
    pub broadcasts: bool,
}

impl RecordedFacts {
    /// Selects the facts that the checked properties need.
    pub(crate) fn of(checked: &CheckedProperties) -> RecordedFacts {
        let ballots = checked.judges(Name::P2c) || checked.judges_any(one_value_per_ballot::NAMES);
        RecordedFacts {
            requests: checked.problem == Problem::Broadcast,
            commits: checked.judges_any(leader_completeness::NAMES)
                || checked.judges_any(PRIMARY_ORDER)
                || checked.judges(Name::PrefixConsistency),
            leader_logs: checked.judges_any(leader_completeness::NAMES),
            proposals: ballots,
            acceptances: ballots || checked.chosen,
            promises: checked.judges(Name::PromisesNeverDecrease),
            deletions: checked.judges(Name::LeaderAppendOnly),
            broadcasts: checked.judges_any(PRIMARY_ORDER),
        }
    }
}

/// Enumerates all sequences of random choices depth-first, one per execution of the step.
#[derive(Default)]
struct ChoiceEnumerator {
    /// The current sequence, as `(result, number of alternatives)`.
    sequence: Vec<(u32, u32)>,
    /// The index of the next choice in the sequence.
    cursor: usize,
}

impl Chooser for ChoiceEnumerator {
    fn choose(&mut self, bound: u32) -> u32 {
        if self.cursor == self.sequence.len() {
            self.sequence.push((0, bound));
        }
        self.cursor += 1;
        self.sequence[self.cursor - 1].0
    }
}

impl ChoiceEnumerator {
    /// Moves to the next sequence. Returns `false` if there is none.
    fn advance(&mut self) -> bool {
        self.cursor = 0;
        while let Some((answer, bound)) = self.sequence.pop() {
            if answer + 1 < bound {
                self.sequence.push((answer + 1, bound));
                return true;
            }
        }
        false
    }
}

/// Returns every result of `request` at `member`. If `with_crashes` is set, the results that a crash interrupts follow.
pub fn all(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    with_crashes: bool,
) -> Vec<StepResult> {
    outcomes(handlers, member, request, with_crashes).results
}

/// The results of a step.
#[derive(Default)]
pub(super) struct Outcomes {
    pub results: Vec<StepResult>,
    /// Whether the node handled a message to itself within the step.
    pub handled_own_message: bool,
}

/// Works like [`all`], and also reports whether the reduction `own-messages` had an effect.
pub(super) fn outcomes(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    with_crashes: bool,
) -> Outcomes {
    let mut outcomes = Outcomes::default();
    let mut crash_points = collect_results(handlers, member, request, &mut outcomes);
    let mut crash_point = 0;
    while with_crashes && crash_point < crash_points {
        let interrupted = StepRequest { cut: Some(crash_point), ..request };
        crash_points = crash_points.max(collect_results(handlers, member, interrupted, &mut outcomes));
        crash_point += 1;
    }
    outcomes
}

/// Adds the distinct results of all sequences of random choices. Returns the maximum number of crash points in any.
fn collect_results(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    Outcomes { results, handled_own_message }: &mut Outcomes,
) -> u32 {
    let mut choices = ChoiceEnumerator::default();
    let mut max_crash_points = 0;
    loop {
        let mut step = StepExecution { choices_left: MAX_CHOICES, ..StepExecution::new(member, request, &[]) };
        step.run(handlers, &mut choices);
        max_crash_points = max_crash_points.max(step.crash_points);
        *handled_own_message |= step.handled_own_message;
        if request.cut.is_none() || step.cut.is_some() {
            let result = step.result(choices.sequence.clone());
            let is_duplicate = |other: &StepResult| {
                (&other.member, &other.sent, &other.history_events)
                    == (&result.member, &result.sent, &result.history_events)
                    && other.cut.is_some() == result.cut.is_some()
            };
            if !results.iter().any(is_duplicate) {
                results.push(result);
            }
        }
        if !choices.advance() {
            return max_crash_points;
        }
    }
}

/// Executes `request` once, with random choices from `chooser`, which the result does not list. `compacted` supplies
/// the log entries that a snapshot has replaced at the node.
///
/// Returns `None` if the node keeps sending messages to itself, as a quorum of one does in a round-based protocol.
pub(crate) fn execute_once(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    chooser: &mut dyn Chooser,
    compacted: &[Entry],
) -> Option<StepResult> {
    let mut step = StepExecution::new(member, request, compacted);
    step.run(handlers, chooser);
    if step.own_messages.is_empty() { Some(step.result(Vec::new())) } else { None }
}

/// The maximum number of self-addressed messages that a node handles in one step.
const MAX_OWN_MESSAGES: u32 = 1024;

/// When choices are enumerated, a step stops handling self-addressed messages after this many choices, because each
/// choice multiplies the number of results.
const MAX_CHOICES: u32 = 8;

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
struct StepExecution<'a> {
    request: StepRequest,
    /// The log entries that a snapshot may have replaced at the node.
    compacted: &'a [Entry],
    member: Member,
    sent: Vec<(NodeId, u32)>,
    history_events: Vec<HistoryEvent>,
    /// The self-addressed messages that the node has not handled yet.
    own_messages: VecDeque<u32>,
    /// How many more self-addressed messages the step may handle.
    own_messages_left: u32,
    /// How many more random choices the step may make before it stops handling such messages.
    choices_left: u32,
    handled_own_message: bool,
    /// Whether the step has sent a message or written to disk, which a crash cannot undo.
    has_lasting_effect: bool,
    /// The number of writes so far.
    writes: u32,
    /// The number of crash points passed so far.
    crash_points: u32,
    /// Once the node has crashed, the number of writes completed before the crash.
    cut: Option<u32>,
}

impl<'a> StepExecution<'a> {
    fn new(member: &Member, request: StepRequest, compacted: &'a [Entry]) -> Self {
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
            cut: None,
        }
    }

    fn run(&mut self, handlers: &mut dyn ErasedProtocol, chooser: &mut dyn Chooser) {
        if self.request.recorded.requests
            && let Input::Request(command) = self.request.input
        {
            self.history_events.push(HistoryEvent::Requested { command });
        }
        if self.request.lost {
            self.history_events.push(HistoryEvent::DiskLost);
        }
        self.handle(handlers, chooser, self.request.input);
        while self.cut.is_none()
            && let Some(message) = self.next_own_message()
        {
            self.handled_own_message = true;
            self.handle(handlers, chooser, Input::Message { from: self.member.node, message });
        }
        if self.cut.is_some() {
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

    fn result(self, answers: Vec<(u32, u32)>) -> StepResult {
        let StepExecution { member, mut sent, history_events, cut, own_messages, .. } = self;
        // Unhandled self-addressed messages go through the network.
        sent.extend(own_messages.into_iter().map(|message| (member.node, message)));
        StepResult { member, sent, history_events, answers, cut }
    }

    /// Runs one handler and applies its effects. Stops early at the requested crash point.
    fn handle(&mut self, handlers: &mut dyn ErasedProtocol, chooser: &mut dyn Chooser, input: Input) {
        let node = self.member.node;
        if let Input::Start = input {
            self.history_events.push(HistoryEvent::Restarted);
        }
        let before = self.member.state.unwrap_or(0);
        let summary = if matches!(input, Input::Start) { None } else { Some(handlers.summary(before)) };
        // The epoch in which the node is the leader, if any. The handler's facts update it below.
        let mut led_epoch = summary.filter(|summary| summary.leads).map(|summary| summary.epoch);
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
                NumberedEffect::Send { to, message } => {
                    if to == node && self.request.own_messages {
                        self.own_messages.push_back(message);
                    } else {
                        self.sent.push((to, message));
                    }
                    self.has_lasting_effect = true;
                }
                NumberedEffect::Other(Effect::Observe(fact)) => {
                    match fact {
                        Fact::Leads { epoch } => led_epoch = Some(epoch),
                        Fact::StepsDown => led_epoch = None,
                        Fact::Epoch { epoch } => led_epoch = led_epoch.filter(|led_epoch| *led_epoch >= epoch),
                        _ => {}
                    }
                    self.observe(handlers, after, led_epoch, fact);
                }
                NumberedEffect::Other(effect) => self.execute(effect),
            }
        }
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
            self.cut = Some(self.writes);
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
            timers.insert(index, ArmedTimer { timer, range: (0, 0) });
        }
    }

    /// Records `fact` as a history event if a checked property needs it.
    fn observe(&mut self, handlers: &dyn ErasedProtocol, state: u32, led_epoch: Option<u64>, fact: Fact) {
        let recorded = self.request.recorded;
        let log_up_to = |last: u64| -> Vec<Entry> {
            let entry = |position| match handlers.log_entry(state, position) {
                Some(row) => Some((row.epoch, row.command)),
                None if position < handlers.summary(state).first => self.compacted.get(position as usize - 1).copied(),
                None => None,
            };
            (1..=last).map_while(entry).collect()
        };
        let event = match fact {
            Fact::Leads { epoch } if !handlers.lies(self.member.node) => {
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
