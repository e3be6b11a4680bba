//! The events of simulated clients: they send commands, wait for answers, and try other nodes.

use super::World;
use crate::properties::{Observation, Reply};
use crate::scenario::StateMachine;
use crate::simulation::application::FIRST_ONE_SHOT;
use crate::simulation::clients::*;
use crate::simulation::queue::Due;
use crate::simulation::trace::{Event, EventKind};
use crate::simulation::values::Op;
use consensus_protocols::erased::cluster::Input;
use consensus_protocols::protocol::*;

/// The delay after which a redirected client asks the other node, µs.
const REDIRECT_US: u64 = 1_000;

/// The delay after which a client tries the next node if this one is down or knows no leader, µs.
const NEXT_NODE_US: u64 = 50_000;

/// The number of last operations in which a compare-and-swap looks for its old value.
const RECENT_OPERATIONS: usize = 20;

/// Keys of the `kv` workload.
const KEYS: [&str; 3] = ["x", "y", "z"];

impl World {
    pub(super) fn start_clients(&mut self) {
        for client in 0..self.clients.regular.len() as u32 {
            let think = self.clients.draw_think_time();
            self.wake_client(client, think);
        }
    }

    fn wake_client(&mut self, id: u32, after: u64) {
        let seq = self.queue.add(self.now + after, Due::Client { client: id });
        self.clients.client_mut(id).seq = seq;
    }

    /// Executes a `propose` step: a new client sends `text` to `node`.
    pub(super) fn propose(&mut self, node: NodeId, text: &str, retries: bool) {
        let value = self.values.parse(text, self.clients.machine(), self.clients.nodes);
        let id = self.clients.add_one_shot(node, retries);
        self.begin(id, value);
        self.ask(id);
    }

    pub(super) fn client_wakes(&mut self, id: u32) {
        let Client { waiting, begun, tries, retries, asked, .. } = *self.clients.client(id).expect("a client");
        if waiting.is_none() {
            if begun < self.clients.operations() {
                let value = self.draw_operation(id, begun + 1);
                self.begin(id, value);
                self.ask(id);
            }
            return;
        }
        if self.clients.problem == Problem::Broadcast && !asked.is_empty() {
            // A broadcast is sent to its node once.
            return;
        }
        if !retries {
            return self.observe(&Observation::GaveUp { client: ClientId(id), serial: begun });
        }
        if self.clients.tries_other_nodes() && tries > 0 {
            self.clients.turn_to_next_node(id);
        }
        self.note_retry(id);
        self.ask(id);
    }

    fn begin(&mut self, id: u32, value: Value) {
        let command = self.clients.invoke(id, value, self.now, self.events);
        self.disturbances.note_operation(self.now);
        let operation = self.values.operation(value, self.clients.machine());
        self.observe(&Observation::Invoked { client: ClientId(id), serial: command.serial, operation });
    }

    /// Draws an operation for a client of the workload.
    fn draw_operation(&mut self, client: u32, serial: u32) -> Value {
        let allowed = self.scenario.protocol.values;
        if !allowed.is_empty() {
            let text = allowed[self.clients.random.below(allowed.len() as u64) as usize];
            return self.values.text(text);
        }
        let mine = self.values.add(Op::Numbered { client, serial });
        let random = &mut self.clients.random;
        let key = match self.clients.workload.map(|workload| workload.state_machine) {
            Some(StateMachine::Register) => None,
            Some(StateMachine::Kv) => {
                let key = random.one_of(&KEYS);
                Some(self.values.text(key))
            }
            _ => return mine,
        };
        let op = match self.clients.random.below(5) {
            0 | 1 => Op::Read(key),
            2 | 3 => Op::Write(key, mine),
            _ => {
                let old = self.written_before(key).unwrap_or(mine);
                Op::Cas(key, old, mine)
            }
        };
        self.values.add(op)
    }

    /// The value of a recent write to `key`, so that a compare-and-swap has a chance to succeed.
    fn written_before(&self, key: Option<Value>) -> Option<Value> {
        self.clients.history.iter().rev().take(RECENT_OPERATIONS).find_map(|operation| {
            match self.values.op(operation.command.value) {
                Some(Op::Write(k, v)) if *k == key => Some(*v),
                _ => None,
            }
        })
    }

    /// The client sends its operation to its target.
    fn ask(&mut self, id: u32) {
        let timeout = self.clients.timeout(id);
        let client = self.clients.client_mut(id);
        let index = client.waiting.expect("something to ask");
        client.tries += 1;
        client.tried.insert(client.target);
        let (node, again) = (client.target, client.tries > 1);
        let works = self.nodes[node].is_running();
        let there = works && self.clients.home(id).is_none_or(|home| !self.network.blocked(home, node));
        if there {
            self.clients.client_mut(id).asked.insert(node);
        }
        let command = self.clients.history[index as usize].command;
        let cause = self.clients.history[index as usize].invoked.1;
        self.wake_client(id, if works { timeout } else { NEXT_NODE_US.min(timeout) });
        let aux = if again { Event::REPEATED } else { 0 } | if there { 0 } else { Event::UNHEARD };
        let event = self.event(EventKind::Ask, node, node, aux, id, cause);
        self.notes.request = Some(command);
        if there {
            self.observe(&Observation::Request { node, command });
            let query = self.values.reads(command.value);
            self.run(node, if query { Input::Read(command) } else { Input::Request(command) }, event);
            let decided = self.clients.problem == Problem::Consensus
                && self.applications[node].position > 0
                && self.reaches_client(node, id);
            if decided && self.clients.client(id).is_some_and(|client| client.waiting == Some(index)) {
                self.answered(id, index, Reply::Done);
            }
        }
    }

    /// `node` redirects the client of `command` to another node.
    pub(super) fn redirect(&mut self, node: NodeId, command: Command, to: Option<NodeId>) {
        let id = command.client.0;
        let nodes = self.clients.nodes as u8;
        if !self.clients.tries_other_nodes()
            || self.clients.awaits(node, command).is_none()
            || !self.reaches_client(node, id)
        {
            return;
        }
        let client = self.clients.client_mut(id);
        if !client.retries || client.target != node {
            return;
        }
        client.tries = 0;
        match to {
            Some(leader) if leader != node => {
                client.target = leader;
                self.wake_client(id, REDIRECT_US);
            }
            _ => {
                client.target = NodeId((node.0 + 1) % nodes);
                self.wake_client(id, NEXT_NODE_US);
            }
        }
    }

    /// `node` has delivered `command`, and answers if the client waits for it.
    pub(super) fn answer(&mut self, node: NodeId, command: Command, reply: Reply) {
        let id = command.client.0;
        if self.clients.problem == Problem::Consensus {
            self.decided(node, reply);
        } else if let Some(index) = self.clients.awaits(node, command)
            && self.reaches_client(node, id)
        {
            self.answered(id, index, reply);
        }
    }

    /// Whether an answer of `node` reaches the client.
    fn reaches_client(&self, node: NodeId, id: u32) -> bool {
        self.clients.home(id).is_none_or(|home| !self.network.blocked(node, home))
    }

    /// All clients that proposed a value to `node` get the decision, even if another value was decided.
    fn decided(&mut self, node: NodeId, reply: Reply) {
        let clients = &self.clients;
        let regular = (0..).zip(&clients.regular);
        let one_shot = (FIRST_ONE_SHOT..).zip(clients.one_shot.iter());
        let asked = regular
            .chain(one_shot)
            .filter(|(id, client)| client.asked.contains(node) && self.reaches_client(node, *id));
        let waiting: Vec<(u32, u32)> = asked.filter_map(|(id, client)| Some((id, client.waiting?))).collect();
        for (id, index) in waiting {
            self.answered(id, index, reply);
        }
    }

    fn answered(&mut self, id: u32, index: u32, reply: Reply) {
        let command = self.clients.complete(id, index, (self.now, self.events.saturating_sub(1), reply));
        self.notes.note_answered(command);
        self.script.retries = None;
        self.observe(&Observation::Returned { client: ClientId(id), serial: command.serial, reply });
        if id < FIRST_ONE_SHOT {
            let think = self.clients.draw_think_time();
            self.wake_client(id, think);
        }
    }
}
