//! The nodes of a program in a simulated run.

use crate::call::{self, Call, Code, Input, Reply};
use crate::command::{self, Show};
use crate::data::{Disk, Message, State};
use crate::handler::{self, Act, Budget, Handled, Sent};
use crate::names::intern;
use crate::reply::Outcome;
use crate::{interpreter, limits};
use consensus_engine::erased::cluster::{self, Cluster};
use consensus_engine::erased::program::ProgramFailure;
use consensus_engine::protocol::{
    Chooser, Contents, Effect, LogEntry, NodeId, NodeRole, NodeSummary, Problem, Quorum, Variable, Wait,
};
use consensus_engine::simulation::World;
use slab::Slab;
use std::collections::VecDeque;
use std::sync::Arc;

/// What a node's handler did in one event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Activity {
    /// The node.
    pub node: NodeId,
    /// The name of the handler: `start`, `onMessage`, `onTimer`, `onRequest` or `onRead`.
    pub handler: &'static str,
    /// The lines that it has logged.
    pub logs: Vec<String>,
}

/// Returns what happened in the last event of `world`, or `None` unless a program's handler ran in it. The world must keep a
/// trace.
pub fn activity(world: &World) -> Option<Activity> {
    world.trace().events.last().filter(|event| event.runs_handler())?;
    let (node, reply) = world.cluster().any().downcast_ref::<Nodes>()?.last.as_ref()?;
    let logs = reply.logs.iter().map(|line| command::with_values(line, &|value| world.values().show(value)));
    Some(Activity { node: *node, handler: reply.handler, logs: logs.collect() })
}

/// One node.
#[derive(Clone, Default)]
pub struct Member {
    /// `None` while it is down.
    pub state: Option<Arc<State>>,
    disk: Arc<Disk>,
    /// The disk after each pending write.
    writes: VecDeque<Arc<Disk>>,
    /// The number of its deliveries since it started.
    delivered: u64,
}

impl Member {
    /// Returns the disk after all pending writes.
    pub fn written_disk(&self) -> &Arc<Disk> {
        self.writes.back().unwrap_or(&self.disk)
    }
}

/// The nodes, and their messages in flight.
#[derive(Clone)]
pub struct Nodes {
    code: &'static Code,
    pub members: Vec<Member>,
    pub messages: Slab<Sent>,
    /// The last handler that ran.
    last: Option<(NodeId, Arc<Reply>)>,
    /// The fuel of all handlers so far.
    fuel: u64,
    failure: Option<ProgramFailure>,
}

impl Nodes {
    /// Creates `nodes` nodes, none of them started.
    pub fn new(code: &'static Code, nodes: usize) -> Nodes {
        Nodes {
            code,
            members: vec![Member::default(); nodes],
            messages: Slab::new(),
            last: None,
            fuel: 0,
            failure: None,
        }
    }

    fn state(&self, node: NodeId) -> Option<&State> {
        self.members[node.index()].state.as_deref()
    }

    fn message(&self, slot: u32) -> &Message {
        &self.messages[slot as usize].message
    }

    /// Names a limit of the whole run that is exceeded.
    fn exceeded_limit(&self) -> Option<String> {
        if self.fuel > limits::RUN_FUEL {
            return Some(
                "the run has used up its fuel; end it earlier, or keep states small and loops short".to_owned(),
            );
        }
        let most = limits::IN_FLIGHT;
        (self.messages.len() > most).then(|| {
            format!("more than {most} messages are in flight; look for a message that causes several others every time")
        })
    }

    fn effect(&mut self, node: NodeId, act: Act) -> Effect {
        let member = &mut self.members[node.index()];
        match act {
            Act::Send(to, sent) => {
                Effect::Send { to, kind: sent.message.kind, slot: self.messages.insert(sent) as u32 }
            }
            Act::Persist(disk) => {
                member.writes.push_back(disk);
                Effect::Persist
            }
            Act::Other(Effect::Deliver { command, .. }) if self.code.description.info.problem == Problem::Broadcast => {
                member.delivered += 1;
                Effect::Deliver { position: member.delivered, command }
            }
            Act::Other(effect) => effect,
        }
    }
}

impl Cluster for Nodes {
    fn run(
        &mut self,
        node: NodeId,
        input: cluster::Input,
        _now: u64,
        chooser: &mut dyn Chooser,
        out: &mut Vec<Effect>,
    ) {
        let member = &self.members[node.index()];
        let state = member.state.clone().unwrap_or_else(|| Arc::new(State::empty()));
        let sent;
        let (input, budget) = match input {
            cluster::Input::Start => (Input::Start(&member.disk), Budget::FULL),
            cluster::Input::Message { from, slot } => {
                sent = self.messages.remove(slot as usize);
                (Input::Message(&state, from, &sent.message), sent.budget)
            }
            cluster::Input::Timer(timer) => (Input::Timer(&state, timer), Budget::FULL),
            cluster::Input::Request(command) => (Input::Request(&state, command), Budget::FULL),
            cluster::Input::Read(command) => (Input::Read(&state, command), Budget::FULL),
        };
        let call = Call { nodes: self.members.len(), me: node, input };
        let before = call::work();
        let Handled { reply, mut result } = handler::run(self.code, call, member.written_disk(), budget, chooser);
        self.fuel += call::work().wrapping_sub(before);
        if let (Ok(_), Some(sentence)) = (&result, self.exceeded_limit()) {
            result = Err(handler::fails_in(node, &reply, interpreter::failure(sentence)));
        }
        self.last = Some((node, reply));
        let (state, acts) = result.unwrap_or_else(|failure| {
            self.failure = Some(failure);
            (state, Vec::new())
        });
        self.members[node.index()].state = Some(state);
        out.extend(acts.into_iter().map(|act| self.effect(node, act)));
    }

    fn written(&mut self, node: NodeId) {
        let member = &mut self.members[node.index()];
        member.disk = member.writes.pop_front().expect("a write under way");
    }

    fn crash(&mut self, node: NodeId) {
        let member = &mut self.members[node.index()];
        *member = Member { disk: member.disk.clone(), ..Member::default() };
    }

    fn wipe(&mut self, node: NodeId) {
        self.members[node.index()].disk = Arc::default();
    }

    fn duplicate(&mut self, slot: u32) -> u32 {
        self.messages.insert(self.messages[slot as usize].clone()) as u32
    }

    fn discard(&mut self, slot: u32) {
        self.messages.remove(slot as usize);
    }

    fn digest(&self, slot: u32) -> u64 {
        self.message(slot).json.print
    }

    fn message_fields(&self, slot: u32, value: Show<'_>) -> Vec<(&'static str, String)> {
        self.message(slot).fields(value)
    }

    fn message_contents(&self, _from: NodeId, slot: u32) -> Contents {
        let message = self.message(slot);
        let (purpose, _) = self.code.description.uses[usize::from(message.kind)];
        Contents::new(purpose)
            .epoch(message.epoch)
            .commands(command::all_in(&message.json.text).map(|command| (0, command)))
    }

    fn positive(&self, slot: u32) -> bool {
        self.message(slot).positive
    }

    fn summary(&self, node: NodeId) -> Option<NodeSummary> {
        Some(self.state(node)?.view.summary())
    }

    fn role(&self, node: NodeId) -> Option<NodeRole> {
        Some(self.state(node)?.view.kind)
    }

    fn log_entry(&self, node: NodeId, position: u64) -> Option<LogEntry> {
        self.state(node)?.view.entry(position)
    }

    fn on_disk(&self, node: NodeId, position: u64) -> Vec<LogEntry> {
        let call = Call { nodes: self.members.len(), me: node, input: Input::Start(&self.members[node.index()].disk) };
        let Outcome::Done(state, _) = &call.reply(self.code, &[]).outcome else { return Vec::new() };
        (position + 1..).map_while(|position| state.view.entry(position)).collect()
    }

    fn variables(&self, node: NodeId, value: Show<'_>) -> Vec<Variable> {
        let in_memory = self.state(node).map(|state| state.json.fields(value)).unwrap_or_default();
        let in_memory = in_memory.into_iter().map(|(name, value)| Variable { name, value, durable: false });
        // A key of the disk can have the name of a field of the state, and another value.
        let on_disk = self.members[node.index()].disk.fields(value).into_iter();
        let on_disk =
            on_disk.map(|(key, value)| Variable { name: intern(&format!("disk.{key}")), value, durable: true });
        in_memory.chain(on_disk).collect()
    }

    fn waits(&self, _node: NodeId) -> Vec<Wait> {
        Vec::new()
    }

    fn holders(&self, _node: NodeId, _position: u64) -> Option<Quorum> {
        None
    }

    fn recovering(&self, _node: NodeId) -> bool {
        false
    }

    fn failure(&self, value: Show<'_>) -> Option<ProgramFailure> {
        let ProgramFailure { sentence, line } = self.failure.as_ref()?;
        Some(ProgramFailure { sentence: command::with_values(sentence, value), line: *line })
    }

    fn boxed(&self) -> Box<dyn Cluster> {
        Box::new(self.clone())
    }

    fn any(&self) -> &dyn std::any::Any {
        self
    }
}
