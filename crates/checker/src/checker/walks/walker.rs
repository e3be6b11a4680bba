//! The cluster of one walk: it takes steps as a simulated run would, and judges each of them.

use super::observed::{AS_IN_A_RUN, Event, LocalRule, Node, Observed};
use super::plan::Setting;
use super::step::{Action, MessageName, Path, Step};
use crate::checker::cluster::Envelope;
use crate::checker::cluster::checked_properties::CheckedProperties;
use crate::checker::cluster::history_variables::HistoryVariables;
use crate::checker::cluster::node_step::{self, Member, RecordedFacts, StepRequest, StepResult};
use crate::checker::cluster::trace_step::{TraceAction, TraceStep};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::handlers::{ErasedProtocol, Input};
use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::Name;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::log_matching;
use consensus_simulation::scenario::StateMachine;
use consensus_simulation::simulation::{FIRST_ONE_SHOT, Random, Values, World};
use std::collections::BTreeMap;

/// A run writes all that waits after its first write together, so a crash can only come before the first or the second.
const MOST_WRITES_BEFORE_A_CUT: u32 = 1;

/// A message that was sent to another node.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sent {
    pub name: MessageName,
    pub envelope: Envelope,
    pub delivered: bool,
}

/// A promise or a local rule that a step has broken.
#[derive(Clone, Debug)]
pub(super) struct Breach {
    pub name: &'static str,
    /// The sentence of a local rule.
    pub why: Option<String>,
}

/// Answers choices as a run does, and remembers the answers of one step.
#[derive(Clone)]
struct Choices {
    random: Random,
    answers: Vec<(u32, u32)>,
}

impl Chooser for Choices {
    fn choose(&mut self, bound: u32) -> u32 {
        let answer = self.random.choose(bound);
        self.answers.push((answer, bound));
        answer
    }
}

/// The nodes, the messages and the history of a walk.
pub(super) struct Walker {
    protocol: &'static AnyProtocol,
    handlers: Box<dyn ErasedProtocol>,
    /// Its commands are those that clients have asked for so far.
    checked: CheckedProperties,
    recorded: RecordedFacts,
    rules: Vec<Box<dyn LocalRule>>,
    members: Vec<Member>,
    /// By node: its log. An entry is `None` if its position is empty or a snapshot has replaced it.
    logs: Vec<Vec<Option<Entry>>>,
    /// All messages, in the order in which they were sent.
    sent: Vec<Sent>,
    history: HistoryVariables,
    values: Values,
    choices: Choices,
    restarted: BTreeMap<(NodeId, u32), u32>,
    /// If a crash cut the last step short: how many writes were done by then.
    writes_before_cut: Option<u32>,
    breaches: Vec<Breach>,
    /// Whether a step has not come to an end. No other step follows it.
    stuck: bool,
}

impl Walker {
    /// Starts the nodes of `path`, and takes none of its steps.
    pub fn start(setting: &Setting, path: &Path) -> Walker {
        let (protocol, nodes) = (setting.scenario.protocol, usize::from(path.nodes));
        let mut handlers = setting.handlers(path.nodes);
        let disk = handlers.empty_disk();
        let checked = CheckedProperties {
            nodes,
            problem: protocol.problem,
            commands: Vec::new(),
            at: Vec::new(),
            done: Vec::new(),
            judged: setting.judged.clone(),
            chosen: false,
        };
        let mut walker = Walker {
            protocol,
            handlers,
            recorded: RecordedFacts { proposals: true, acceptances: true, ..RecordedFacts::of(&checked) },
            history: HistoryVariables::new(&checked),
            checked,
            rules: setting.plan.rules(),
            members: NodeId::all(nodes).map(|node| Member::down(node, disk)).collect(),
            logs: vec![Vec::new(); nodes],
            sent: Vec::new(),
            values: Values::default(),
            choices: Choices { random: World::choices(path.seed), answers: Vec::new() },
            restarted: BTreeMap::new(),
            writes_before_cut: None,
            breaches: Vec::new(),
            stuck: false,
        };
        for node in NodeId::all(nodes) {
            if walker.breaches.is_empty() {
                walker.run(0, node, Event::Start, None);
            }
        }
        walker
    }

    pub fn members(&self) -> &[Member] {
        &self.members
    }

    pub fn sent(&self) -> &[Sent] {
        &self.sent
    }

    pub fn summary(&self, node: NodeId) -> NodeSummary {
        self.members[node.index()].state.map_or_else(NodeSummary::default, |state| self.handlers.summary(state))
    }

    /// Returns the values that clients have asked for.
    pub fn proposals(&self) -> Vec<String> {
        self.checked.commands.iter().map(|command| self.values.show(command.value)).collect()
    }

    /// Returns what the last step has broken: a failure of a handler, or else promises before local rules.
    pub fn breaches(&self) -> &[Breach] {
        &self.breaches
    }

    pub fn history(&self) -> &HistoryVariables {
        &self.history
    }

    /// Returns the index in [`Walker::sent`] of the message to `node` with this name.
    pub fn find(&self, node: NodeId, name: MessageName) -> Option<usize> {
        let first = self.sent.partition_point(|sent| sent.name.label < name.label);
        let mut of_step = self.sent[first..].iter().take_while(|sent| sent.name.label == name.label);
        Some(first + of_step.position(|sent| sent.name == name && sent.envelope.to == node)?)
    }

    /// Returns a message that can stand in for one that is no longer sent: the next on its link if links keep order, or
    /// else the newest of its kind on its link that has not arrived.
    pub fn substitute(&self, node: NodeId, name: MessageName) -> Option<MessageName> {
        if self.protocol.fifo_channels {
            return self.waiting(name.from, node).next().map(|(_, sent)| sent.name);
        }
        self.waiting(name.from, node).map(|(_, sent)| sent.name).rfind(|other| other.kind == name.kind)
    }

    /// Returns the messages of a link that have not arrived, with their indices.
    fn waiting(&self, from: NodeId, to: NodeId) -> impl DoubleEndedIterator<Item = (usize, &Sent)> {
        let waits = move |sent: &Sent| !sent.delivered && (sent.envelope.from, sent.envelope.to) == (from, to);
        self.sent.iter().enumerate().filter(move |(_, sent)| waits(sent))
    }

    /// Takes a step. Returns it without its cut if the handlers had no such point, or `None` if it cannot be taken.
    pub fn take(&mut self, setting: &Setting, step: Step) -> Option<Step> {
        let node = step.node;
        let event = match step.action {
            Action::Deliver(name) => {
                let index = self.find(node, name)?;
                if self.protocol.fifo_channels && self.waiting(name.from, node).next()?.0 != index {
                    return None;
                }
                self.sent[index].delivered = true;
                Event::Receive(self.sent[index].envelope)
            }
            Action::Fire(timer) => {
                let timers = &mut self.members[node.index()].timers;
                timers.remove(timers.iter().position(|armed| armed.timer == timer)?);
                Event::Fire(timer)
            }
            Action::Ask(special) => {
                // A run numbers clients and values in the same order.
                let number = self.checked.commands.len() as u32;
                let text =
                    special.map_or_else(|| format!("v{}", number + 1), |index| setting.special_values[index].clone());
                let value = self.values.parse(&text, StateMachine::Log, self.members.len());
                let command = Command { client: ClientId(FIRST_ONE_SHOT + number), serial: 1, value };
                self.checked.commands.push(command);
                Event::Request(command)
            }
            Action::Restart { disk_lost } => Event::Restart { disk_lost },
        };
        self.run(step.label, node, event, step.cut);
        (!self.stuck).then_some(Step { cut: self.writes_before_cut.and(step.cut), ..step })
    }

    /// Describes `step`, which was the last one taken.
    pub fn describe(&self, step: Step) -> TraceStep {
        let what = match step.action {
            Action::Deliver(name) => {
                let index = self.find(step.node, name).expect("a message that has arrived");
                let message = self.sent[index].envelope.message;
                let (digest, gist) = self.handlers.digests(message);
                let fields = self.handlers.message_fields(message, &|value| self.values.show(value));
                TraceAction::Deliver { from: name.from, kind: name.kind, digest, gist, fields }
            }
            Action::Fire(timer) => TraceAction::Fire(timer),
            Action::Ask(_) => TraceAction::Ask((self.checked.commands.len() - 1) as u8),
            Action::Restart { disk_lost: false } => TraceAction::Crash,
            Action::Restart { disk_lost: true } => TraceAction::Wipe,
        };
        TraceStep { node: step.node, what, answers: self.choices.answers.clone(), cut: self.writes_before_cut }
    }

    /// Runs the handlers of an event, and judges what they did.
    fn run(&mut self, label: u32, node: NodeId, event: Event, cut: Option<u32>) {
        let before = Node::of(&self.members[node.index()]);
        let result = if self.stuck { None } else { self.handle(node, event, cut) };
        let Some(StepResult { member, sent, history_events, cut, .. }) = result else {
            self.stuck = true;
            return;
        };
        let after = Node::of(&member);
        self.members[node.index()] = member;
        self.writes_before_cut = cut;
        let sent: Vec<Envelope> = sent.into_iter().map(|(to, message)| Envelope { from: node, to, message }).collect();
        self.send(label, &sent);
        self.breaches.clear();
        if after.state.is_some_and(|state| self.handlers.has_failed(state)) {
            return self.breaches.push(Breach { name: NO_FAILURE, why: None });
        }
        let mut marks =
            history_events.iter().fold(0, |all, event| all | self.history.record(&self.checked, node, event));
        if before != after && self.update_log(node) && self.checked.judges(Name::LogMatching) {
            marks |= self.checked.marks_if(!self.log_matches(node), &[Name::LogMatching]);
        }
        let violated = self.checked.judged.iter().enumerate().filter(|(bit, _)| marks >> bit & 1 == 1);
        self.breaches.extend(violated.map(|(_, name)| Breach { name: name.text(), why: None }));
        let mut observed = Observed {
            node,
            event,
            crashed: cut.is_some() || matches!(event, Event::Restart { .. }),
            before,
            after,
            sent: &sent,
            events: &history_events,
            protocol: self.protocol,
            handlers: &mut *self.handlers,
            members: &self.members,
            values: &self.values,
            restarted: &mut self.restarted,
        };
        for rule in &mut self.rules {
            self.breaches.extend(rule.judge(&mut observed).map(|why| Breach { name: rule.name(), why: Some(why) }));
        }
    }

    fn handle(&mut self, node: NodeId, event: Event, cut: Option<u32>) -> Option<StepResult> {
        let compacted = self.compacted(node);
        let member = &mut self.members[node.index()];
        let lost = event == Event::Restart { disk_lost: true };
        let input = match event {
            Event::Receive(Envelope { from, message, .. }) => Input::Message { from, message },
            Event::Fire(timer) => Input::Timer(timer),
            Event::Request(command) => Input::Request(command),
            Event::Start | Event::Restart { .. } => {
                member.timers.clear();
                Input::Start
            }
        };
        if lost {
            member.disk = self.handlers.replacement_disk(member.disk);
        }
        let request = StepRequest {
            input,
            lost,
            cut,
            restart: true,
            own_messages: true,
            options: AS_IN_A_RUN,
            timer_order: false,
            recorded: self.recorded,
        };
        self.choices.answers.clear();
        let unused = self.choices.clone();
        let result = node_step::once(&mut *self.handlers, member, request, &mut self.choices, &compacted)?;
        if result.cut.is_none_or(|writes| writes <= MOST_WRITES_BEFORE_A_CUT) {
            return Some(result);
        }
        self.choices = unused;
        let uncut = StepRequest { cut: None, ..request };
        node_step::once(&mut *self.handlers, member, uncut, &mut self.choices, &compacted)
    }

    /// Returns the entries that a snapshot of `node` may replace in its next step: the committed log, and then its own.
    fn compacted(&self, node: NodeId) -> Vec<Entry> {
        let committed = self.history.committed();
        let own = self.logs[node.index()].iter().skip(committed.len()).map_while(|entry| *entry);
        committed.iter().copied().chain(own).collect()
    }

    fn send(&mut self, label: u32, envelopes: &[Envelope]) {
        let first = self.sent.len();
        for &envelope in envelopes {
            let kind = self.handlers.kind(envelope.message);
            let alike =
                self.sent[first..].iter().filter(|sent| (sent.envelope.to, sent.name.kind) == (envelope.to, kind));
            let name = MessageName { label, from: envelope.from, kind, rank: alike.count() as u32 };
            self.sent.push(Sent { name, envelope, delivered: false });
        }
    }

    /// Reads the log of `node` again. Returns whether it has changed.
    fn update_log(&mut self, node: NodeId) -> bool {
        let Some(state) = self.members[node.index()].state else { return false };
        let entry = |position| self.handlers.log_entry(state, position).map(|entry| (entry.epoch, entry.command));
        let log: Vec<Option<Entry>> = (1..=self.handlers.summary(state).last).map(entry).collect();
        std::mem::replace(&mut self.logs[node.index()], log) != self.logs[node.index()]
    }

    /// Returns whether the log of `node` matches all others.
    fn log_matches(&self, node: NodeId) -> bool {
        self.logs.iter().all(|other| {
            let pairs = self.logs[node.index()].iter().zip(other).filter_map(|(own, other)| own.zip(*other));
            let (own, other): (Vec<Entry>, Vec<Entry>) = pairs.unzip();
            // The last position with equal epochs vouches for all before it.
            let last = own.iter().zip(&other).rposition(|((own, _), (other, _))| own == other);
            last.is_none_or(|last| log_matching::violation(&own[..], &other[..], last as u64 + 1).is_none())
        })
    }
}
