//! One step of one node: its handler with every answer to its choices, the messages that it sends to itself, and every
//! point at which a crash may cut it short.

use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use super::history_events::HistoryEvent;
use consensus_protocols::erased::handlers::{ErasedProtocol, HandlerOptions, Input, NumberedEffect};
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Name;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::{leader_append_only, leader_completeness, one_value_per_ballot};

/// One node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    /// Its id.
    pub node: NodeId,
    /// The number of its state; `None` while it is down.
    pub state: Option<u32>,
    /// The number of its disk.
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

/// An armed timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ArmedTimer {
    /// Its kind.
    pub timer: u8,
    /// The shortest and the longest wait; 0 if the order does not matter.
    pub range: (u64, u64),
}

/// The result of a step, before its parts have numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepResult {
    /// The node after the step.
    pub member: Member,
    /// The messages that it sent and has not handled itself, each after its receiver.
    pub sent: Vec<(NodeId, u32)>,
    /// The events that some property needs to know.
    pub history_events: Vec<HistoryEvent>,
    /// The answers to its choices, each with the number of alternatives.
    pub answers: Vec<(u32, u32)>,
    /// If a crash cut it short: how many writes were done by then.
    pub cut: Option<u32>,
}

/// What happens in a step, and how it is executed.
#[derive(Clone, Copy, Debug)]
pub struct StepRequest {
    /// The input of the first handler.
    pub input: Input,
    /// Whether the disk was lost.
    pub lost: bool,
    /// Crash before this write, of those that follow another effect, counted from 0.
    pub cut: Option<u32>,
    /// Whether the node restarts at once after a crash.
    pub restart: bool,
    /// Whether the messages that it sends to itself arrive in the same step.
    pub own_messages: bool,
    /// The reductions that are applied while a handler runs.
    pub options: HandlerOptions,
    /// Whether the order in which timers were armed matters.
    pub timer_order: bool,
    /// The facts that some property needs to know.
    pub recorded: RecordedFacts,
}

/// The facts that some property needs to know.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecordedFacts {
    /// Requests of clients.
    pub requests: bool,
    /// Commits, with the log.
    pub commits: bool,
    /// Logs of leaders.
    pub leader_logs: bool,
    /// Proposals.
    pub proposals: bool,
    /// Acceptances.
    pub acceptances: bool,
    /// Promises.
    pub promises: bool,
    /// Deletions in a leader's log.
    pub deletions: bool,
    /// Broadcasts of primaries.
    pub broadcasts: bool,
}

impl RecordedFacts {
    /// Returns the facts that the judged properties need.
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

/// Answers choices from a list, and enumerates all lists.
#[derive(Default)]
struct ChoiceEnumerator {
    /// Each answer with the number of alternatives.
    given: Vec<(u32, u32)>,
    at: usize,
}

impl Chooser for ChoiceEnumerator {
    fn choose(&mut self, bound: u32) -> u32 {
        if self.at == self.given.len() {
            self.given.push((0, bound));
        }
        self.at += 1;
        self.given[self.at - 1].0
    }
}

impl ChoiceEnumerator {
    /// Goes to the next list. Returns `false` if there is none.
    fn next(&mut self) -> bool {
        self.at = 0;
        while let Some((answer, bound)) = self.given.pop() {
            if answer + 1 < bound {
                self.given.push((answer + 1, bound));
                return true;
            }
        }
        false
    }
}

/// Returns every result of `run` on `member`, first without and then with crashes that cut it short.
pub fn all(handlers: &mut dyn ErasedProtocol, member: &Member, request: StepRequest, cuts: bool) -> Vec<StepResult> {
    outcomes(handlers, member, request, cuts).results
}

/// The results of a step.
#[derive(Default)]
pub(super) struct Outcomes {
    pub results: Vec<StepResult>,
    /// Whether the node handled a message to itself within the step.
    pub handled_own_message: bool,
}

/// Does the same as [`all`], and tells whether the reduction `own-messages` had an effect.
pub(super) fn outcomes(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    cuts: bool,
) -> Outcomes {
    let mut results = Outcomes::default();
    let mut most = collect(handlers, member, request, &mut results);
    let mut cut = 0;
    while cuts && cut < most {
        most = most.max(collect(handlers, member, StepRequest { cut: Some(cut), ..request }, &mut results));
        cut += 1;
    }
    results
}

/// Adds the results of all answers. Returns the largest number of points at which a crash may come.
fn collect(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    Outcomes { results, handled_own_message }: &mut Outcomes,
) -> u32 {
    let mut answers = ChoiceEnumerator::default();
    let mut most = 0;
    loop {
        let mut step = StepExecution { most_choices: MOST_CHOICES, ..StepExecution::new(member, request, &[]) };
        step.run(handlers, &mut answers);
        most = most.max(step.cuts);
        *handled_own_message |= step.handled_own_message;
        if request.cut.is_none() || step.cut.is_some() {
            let result = step.result(answers.given.clone());
            let same = |other: &StepResult| {
                (&other.member, &other.sent, &other.history_events)
                    == (&result.member, &result.sent, &result.history_events)
                    && other.cut.is_some() == result.cut.is_some()
            };
            if !results.iter().any(same) {
                results.push(result);
            }
        }
        if !answers.next() {
            return most;
        }
    }
}

/// Returns the one result of `request` in which `chooser` answers the choices; it does not list the answers. `compacted` is
/// a log with the entries that a snapshot may have replaced at the node. Returns `None` if the node keeps sending messages
/// to itself, as a quorum of one does in a protocol that goes from round to round.
pub(crate) fn once(
    handlers: &mut dyn ErasedProtocol,
    member: &Member,
    request: StepRequest,
    chooser: &mut dyn Chooser,
    compacted: &[Entry],
) -> Option<StepResult> {
    let mut step = StepExecution::new(member, request, compacted);
    step.run(handlers, chooser);
    step.own.is_empty().then(|| step.result(Vec::new()))
}

/// The highest number of its own messages that a node handles in one step.
const MOST_OWN_MESSAGES: u32 = 1024;

/// The number of choices after which it handles none of them any more, where every answer is tried.
const MOST_CHOICES: u32 = 8;

/// Counts down the choices that a step may make.
struct Countdown<'a> {
    chooser: &'a mut dyn Chooser,
    left: &'a mut u32,
}

impl Chooser for Countdown<'_> {
    fn choose(&mut self, bound: u32) -> u32 {
        *self.left = self.left.saturating_sub(1);
        self.chooser.choose(bound)
    }
}

/// A step that is being executed.
struct StepExecution<'a> {
    request: StepRequest,
    /// See [`once`].
    compacted: &'a [Entry],
    member: Member,
    sent: Vec<(NodeId, u32)>,
    history_events: Vec<HistoryEvent>,
    /// The messages to itself that it has not handled yet.
    own: std::collections::VecDeque<u32>,
    /// How many more of them it may handle, and after how many more choices it handles none.
    most_own: u32,
    most_choices: u32,
    handled_own_message: bool,
    /// Whether it has had an effect that remains after a crash.
    visible: bool,
    /// The number of writes so far.
    writes: u32,
    /// The number of points so far at which a crash may come.
    cuts: u32,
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
            own: Default::default(),
            most_own: MOST_OWN_MESSAGES,
            most_choices: u32::MAX,
            handled_own_message: false,
            visible: false,
            writes: 0,
            cuts: 0,
            cut: None,
        }
    }

    fn run(&mut self, handlers: &mut dyn ErasedProtocol, answers: &mut dyn Chooser) {
        if self.request.recorded.requests
            && let Input::Request(command) = self.request.input
        {
            self.history_events.push(HistoryEvent::Requested { command });
        }
        if self.request.lost {
            self.history_events.push(HistoryEvent::DiskLost);
        }
        self.handle(handlers, answers, self.request.input);
        while self.cut.is_none()
            && let Some(message) = self.next_own()
        {
            self.handled_own_message = true;
            self.handle(handlers, answers, Input::Message { from: self.member.node, message });
        }
        if self.cut.is_some() {
            self.crash(handlers, answers);
        }
    }

    fn next_own(&mut self) -> Option<u32> {
        if self.most_own == 0 || self.most_choices == 0 {
            return None;
        }
        self.most_own -= 1;
        self.own.pop_front()
    }

    fn result(self, answers: Vec<(u32, u32)>) -> StepResult {
        let StepExecution { member, mut sent, history_events, cut, own, .. } = self;
        // The messages to itself that are left travel like any others.
        sent.extend(own.into_iter().map(|message| (member.node, message)));
        StepResult { member, sent, history_events, answers, cut }
    }

    /// Runs one handler and carries out its effects, up to the crash.
    fn handle(&mut self, handlers: &mut dyn ErasedProtocol, answers: &mut dyn Chooser, input: Input) {
        let node = self.member.node;
        if let Input::Start = input {
            self.history_events.push(HistoryEvent::Restarted);
        }
        let before = self.member.state.unwrap_or(0);
        let view = (!matches!(input, Input::Start)).then(|| handlers.summary(before));
        // The epoch that it leads after each fact.
        let mut leads = view.filter(|view| view.leads).map(|view| view.epoch);
        let mut effects = Vec::new();
        let answers = &mut Countdown { chooser: answers, left: &mut self.most_choices };
        let after = handlers.handle(self.request.options, node, before, self.member.disk, input, answers, &mut effects);
        self.member.state = Some(after);
        for effect in effects {
            match effect {
                NumberedEffect::Persist(disk) => {
                    if self.visible && self.reaches_cut() {
                        return;
                    }
                    self.member.disk = disk;
                    self.writes += 1;
                    self.visible = true;
                }
                NumberedEffect::Send { to, message } => {
                    if to == node && self.request.own_messages {
                        self.own.push_back(message);
                    } else {
                        self.sent.push((to, message));
                    }
                    self.visible = true;
                }
                NumberedEffect::Other(Effect::Observe(fact)) => {
                    match fact {
                        Fact::Leads { epoch } => leads = Some(epoch),
                        Fact::StepsDown => leads = None,
                        Fact::Epoch { epoch } => leads = leads.filter(|leads| *leads >= epoch),
                        _ => {}
                    }
                    self.observe(handlers, after, leads, fact);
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

    /// Passes a write that follows another effect. Returns whether the crash comes here.
    fn reaches_cut(&mut self) -> bool {
        let here = self.request.cut == Some(self.cuts);
        self.cuts += 1;
        if here {
            self.cut = Some(self.writes);
        }
        here
    }

    fn crash(&mut self, handlers: &mut dyn ErasedProtocol, answers: &mut dyn Chooser) {
        self.own.clear();
        self.member.state = None;
        self.member.timers.clear();
        if self.request.restart {
            // A crash during the restart is another crash.
            self.visible = false;
            self.request.cut = None;
            self.handle(handlers, answers, Input::Start);
            while let Some(message) = self.next_own() {
                self.handle(handlers, answers, Input::Message { from: self.member.node, message });
            }
        }
    }

    fn arm(&mut self, timer: u8, range: (u64, u64)) {
        let timers = &mut self.member.timers;
        timers.retain(|armed| armed.timer != timer);
        if self.request.timer_order {
            timers.push(ArmedTimer { timer, range });
        } else {
            let at = timers.partition_point(|armed| armed.timer < timer);
            timers.insert(at, ArmedTimer { timer, range: (0, 0) });
        }
    }

    fn observe(&mut self, handlers: &dyn ErasedProtocol, state: u32, leads: Option<u64>, fact: Fact) {
        let recorded = self.request.recorded;
        let log = |needed: bool, last: u64| {
            let entry = |position| match handlers.log_entry(state, position) {
                Some(row) => Some((row.epoch, row.command)),
                None if position < handlers.summary(state).first => self.compacted.get(position as usize - 1).copied(),
                None => None,
            };
            (1..=if needed { last } else { 0 }).map_while(entry).collect()
        };
        let event = match fact {
            Fact::Leads { epoch } if !handlers.lies(self.member.node) => {
                HistoryEvent::Leads { epoch, log: log(recorded.leader_logs, handlers.summary(state).last) }
            }
            Fact::Commits { position } if recorded.commits => {
                HistoryEvent::Commits { epoch: handlers.summary(state).epoch, log: log(true, position) }
            }
            Fact::Appends { position, epoch, command } if recorded.broadcasts && leads == Some(epoch) => {
                HistoryEvent::Broadcasts { epoch, command, log: log(true, position - 1) }
            }
            Fact::Proposes { position, ballot, command } if recorded.proposals => {
                HistoryEvent::Proposes { position, ballot, command }
            }
            Fact::Accepts { position, ballot, command } if recorded.acceptances => {
                HistoryEvent::Accepts { position, ballot, command }
            }
            Fact::Epoch { epoch } if recorded.promises => HistoryEvent::Promises { ballot: epoch },
            Fact::Truncates { .. } if recorded.deletions && leader_append_only::is_violated(leads) => {
                HistoryEvent::LeaderTruncates
            }
            _ => return,
        };
        self.history_events.push(event);
    }
}
