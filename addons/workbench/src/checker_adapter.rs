//! Runs a JavaScript program in the model checker, by implementing [`ErasedProtocol`]. States, disks and messages are
//! interned, and the checker refers to them by `u32` ids. A *print* is a fingerprint, a 64-bit hash.

use crate::call::{Call, Code, Input};
use crate::cluster::Nodes;
use crate::command::ShowValue;
use crate::data::{Disk, State};
use crate::handler::{self, Budget, ResolvedEffect, Sent};
use consensus_protocols::erased::cluster::Cluster;
use consensus_protocols::erased::handlers::{self, Adopted, ErasedProtocol, HandlerOptions, NumberedEffect};
use consensus_protocols::erased::table::Table;
use consensus_protocols::protocol::{
    Chooser, DeliveryEffect, Interchangeable, LogEntry, NodeId, NodePermutation, NodeSummary, Problem, ProtocolInfo,
};
use std::sync::Arc;

/// The id of the state that a node enters when its handler fails.
const FAILED: u32 = 0;

/// A program with its interning tables. The only state-space reduction that it supports is to omit the messages that
/// the program marks as `learning`, which merely announce a decision.
pub(crate) struct Handlers {
    code: &'static Code,
    nodes: usize,
    states: Table<Arc<State>>,
    disks: Table<Arc<Disk>>,
    messages: Table<Sent>,
}

impl Handlers {
    /// Creates the tables for a cluster of size `nodes`. The first interned state is [`FAILED`].
    pub(crate) fn new(code: &'static Code, nodes: usize) -> Handlers {
        let mut states = Table::default();
        let mut failed = State::empty();
        failed.json.fingerprint = u64::MAX;
        states.put(Arc::new(failed));
        Handlers { code, nodes, states, disks: Table::default(), messages: Table::default() }
    }

    fn is_learning(&self, sent: &Sent) -> bool {
        self.code.description.learning.contains(&sent.message.kind)
    }
}

impl ErasedProtocol for Handlers {
    fn info(&self) -> &'static ProtocolInfo {
        &self.code.description.info
    }

    fn handle(
        &mut self,
        options: HandlerOptions,
        node: NodeId,
        state: u32,
        disk: u32,
        input: handlers::Input,
        chooser: &mut dyn Chooser,
        out: &mut Vec<NumberedEffect>,
    ) -> u32 {
        let before = self.states.get(state);
        let disk = self.disks.get(disk);
        // The budget limits self-addressed messages and random choices. A message carries the budget for its handler.
        let (input, budget) = match input {
            handlers::Input::Start => (Input::Start(disk), Budget::FULL),
            _ if state == FAILED => return FAILED,
            handlers::Input::Message { from, message } => {
                let sent = self.messages.get(message);
                (Input::Message(before, from, &sent.message), sent.budget)
            }
            handlers::Input::Timer(timer) => (Input::Timer(before, timer), Budget::FULL),
            handlers::Input::Request(command) => (Input::Request(before, command), Budget::FULL),
        };
        let call = Call { nodes: self.nodes, me: node, input };
        let Ok((after, effects)) = handler::run(self.code, call, disk, budget, chooser).result else { return FAILED };
        for effect in effects {
            out.push(match effect {
                ResolvedEffect::Send(_, sent) if options.omit_learning && self.is_learning(&sent) => continue,
                ResolvedEffect::Send(to, sent) => NumberedEffect::Send { to, message: self.messages.put(sent) },
                ResolvedEffect::Persist(disk) => NumberedEffect::Persist(self.disks.put(disk)),
                ResolvedEffect::Other(effect) => NumberedEffect::Other(effect),
            });
        }
        self.states.put(after)
    }

    fn can_fail(&self) -> bool {
        true
    }

    fn has_failed(&self, state: u32) -> bool {
        state == FAILED
    }

    fn empty_disk(&mut self) -> u32 {
        self.disks.put(Arc::default())
    }

    fn lost_disk(&mut self) -> u32 {
        self.empty_disk()
    }

    fn state_print(&self, state: u32, _names: Option<&NodePermutation>) -> u64 {
        self.states.fingerprint(state)
    }

    fn disk_print(&self, disk: u32, _names: Option<&NodePermutation>) -> u64 {
        self.disks.fingerprint(disk)
    }

    fn message_print(&self, message: u32, _names: Option<&NodePermutation>) -> u64 {
        self.messages.fingerprint(message)
    }

    fn symmetry(&self) -> Option<Interchangeable> {
        None
    }

    /// Returns the message's hash with and without its learner-only fields. A program declares no such fields.
    fn digests(&self, message: u32) -> (u64, u64) {
        let digest = self.messages.get(message).message.json.fingerprint;
        (digest, digest)
    }

    fn kind(&self, message: u32) -> u8 {
        self.messages.get(message).message.kind
    }

    fn learning_is_passive(&self) -> bool {
        let description = &self.code.description;
        description.info.problem == Problem::Consensus && !description.learning.is_empty()
    }

    fn serves_learning_only(&self, message: u32) -> bool {
        self.is_learning(self.messages.get(message))
    }

    fn is_obsolete(&self, _state: u32, _from: NodeId, _message: u32) -> bool {
        false
    }

    fn delivery_effect(&self, _message: u32) -> DeliveryEffect {
        DeliveryEffect::Essential
    }

    fn supersedes(&self, _later: u32, _earlier: u32) -> bool {
        false
    }

    fn summary(&self, state: u32) -> NodeSummary {
        self.states.get(state).view.summary()
    }

    fn commit_index(&self, state: u32) -> u64 {
        self.states.get(state).view.commit_index
    }

    fn log_entry(&self, state: u32, position: u64) -> Option<LogEntry> {
        self.states.get(state).view.entry(position)
    }

    fn message_fields(&self, message: u32, value: ShowValue<'_>) -> Vec<(&'static str, String)> {
        self.messages.get(message).message.fields(value)
    }

    fn sizes(&self) -> [usize; 3] {
        [self.states.count(), self.disks.count(), self.messages.count()]
    }

    /// Interns the nodes of a simulated run and its messages in `slots`, so that a search can start from that run.
    fn adopt(&mut self, cluster: &dyn Cluster, slots: &[u32], _canonicalize: bool) -> Option<Adopted> {
        let nodes = cluster.any().downcast_ref::<Nodes>()?;
        let mut adopted = Adopted::default();
        for member in &nodes.members {
            let state = member.state.clone().map(|state| self.states.put(state));
            adopted.nodes.push((state, self.disks.put(member.written_disk().clone())));
        }
        adopted.messages = slots.iter().map(|slot| self.messages.put(nodes.sent(*slot).clone())).collect();
        Some(adopted)
    }
}
