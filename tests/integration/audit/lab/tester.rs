//! Runs several tests in one process as MIT's tester does, and returns what the process prints.
//!
//! A killed node keeps running with its own copy of the disk. Its outgoing messages are dropped, but it still receives
//! requests that were in flight, and replies to its earlier requests. Any line can be printed late.

use super::node::{self, Args, Disk, Mistake, Node, Reply, ReplyTerm};
use consensus_simulation::simulation::Random;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The shortest election timeout, in ticks.
const TIMEOUT: u64 = 30;

/// How a program behaves and logs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Style {
    pub mistake: Option<Mistake>,
    pub reply_term: ReplyTerm,
    /// Whether lines carry the ids `call`, `life` (the node's incarnation) and `cluster`.
    pub has_identities: bool,
    pub logs_starts: bool,
    pub logs_crashes: bool,
    /// Whether `go test -v` prints its lines, and whether the tester does.
    pub is_verbose: bool,
    pub has_headings: bool,
    /// For how many ticks a killed node keeps its timers.
    pub linger_ticks: u64,
    /// The maximum delay of a thread in ticks, and the percentage of steps that are delayed.
    pub max_delay: u64,
    pub delay_percent: u64,
    pub batch: usize,
    /// Whether nodes make a snapshot of each entry that they apply.
    pub compacts: bool,
}

impl Style {
    pub(super) fn random(random: &mut Random) -> Style {
        let mut pick = |count: u64| random.below(count) as usize;
        Style {
            mistake: None,
            reply_term: [ReplyTerm::Current, ReplyTerm::Old, ReplyTerm::Unset][pick(3)],
            has_identities: pick(4) == 0,
            logs_starts: pick(4) > 0,
            logs_crashes: pick(2) == 0,
            is_verbose: pick(2) == 0,
            has_headings: pick(3) > 0,
            linger_ticks: [0, 60, 2000][pick(3)],
            max_delay: [3, TIMEOUT, 3 * TIMEOUT][pick(3)],
            delay_percent: [1, 5, 20][pick(3)],
            batch: [1, 3, 100][pick(3)],
            compacts: pick(3) == 0,
        }
    }
}

/// One incarnation of a node. Each restart creates a new one.
struct Instance {
    node: Node,
    name: usize,
    cluster: usize,
    /// When it was killed, and its disk at that time.
    killed_at: Option<u64>,
    saved: Disk,
    deadline: u64,
    applied: i64,
}

#[derive(Clone)]
struct Call {
    number: usize,
    caller: usize,
    to: usize,
    args: Args,
}

/// The next step of a thread. Each `usize` is an index into `Tester::instances`.
enum Step {
    Send(Call),
    Receive(Call, usize),
    Handle(Call, usize),
    SendReply(Call, usize, Reply),
    ReceiveReply(Call, Reply),
    HandleReply(Call, Reply),
    Apply(usize, i64),
}

struct Tester {
    style: Style,
    random: Random,
    now: u64,
    instances: Vec<Instance>,
    /// For each node of the current test: its running instance, and whether it is connected.
    running: Vec<Option<usize>>,
    is_connected: Vec<bool>,
    /// The size of each cluster so far.
    sizes: Vec<usize>,
    /// The percentage of messages that are lost.
    loss_percent: u64,
    steps: BTreeMap<(u64, usize), Step>,
    serial: usize,
    lines: Vec<String>,
}

pub(super) fn run(style: Style, tests: usize, random: Random) -> Vec<String> {
    let (instances, running, is_connected, sizes, lines) = Default::default();
    let steps = BTreeMap::new();
    let mut tester = Tester {
        style,
        random,
        now: 0,
        instances,
        running,
        is_connected,
        sizes,
        loss_percent: 0,
        steps,
        serial: 0,
        lines,
    };
    (0..tests).for_each(|_| tester.test());
    tester.lines
}

impl Tester {
    fn test(&mut self) {
        let size = [3, 3, 5][self.random.below(3) as usize];
        self.sizes.push(size);
        self.lines.extend(self.style.is_verbose.then(|| "=== RUN   TestSomething".to_owned()));
        (self.running, self.is_connected) = (vec![None; size], vec![true; size]);
        self.loss_percent = [0, 10][self.random.below(2) as usize];
        for name in 0..size {
            self.start(name, Disk::default(), "start");
            if self.random.below(8) == 0 {
                self.tick();
            }
        }
        let (heading, faults) = (self.random.below(2) * self.random.below(2 * TIMEOUT), self.random.below(4));
        for tick in 0..self.random.within(300, 700) {
            self.lines
                .extend((tick == heading && self.style.has_headings).then(|| "Test (2B): something ...".to_owned()));
            if tick > 5 * TIMEOUT && self.random.below(60) < faults {
                self.inject_fault();
            }
            self.tick();
        }
        (0..size).for_each(|name| self.kill(name));
    }

    fn inject_fault(&mut self) {
        let leader = self
            .running
            .iter()
            .position(|instance| instance.is_some_and(|instance| self.instances[instance].node.leads));
        let any = self.random.below(self.running.len() as u64) as usize;
        let name = leader.filter(|_| self.random.below(2) == 0).unwrap_or(any);
        match self.random.below(6) {
            0 => self.is_connected[name] = false,
            1 => self.is_connected.fill(true),
            2 => self.kill(name),
            3 => self.running[name].into_iter().for_each(|instance| self.instances[instance].node.compact()),
            _ => {
                let name = self.running.iter().position(Option::is_none).unwrap_or(name);
                self.kill(name);
                let is_same_node = |instance: &&Instance| instance.name == name;
                let disk = self.instances.iter().rfind(is_same_node).map(|instance| instance.saved.clone());
                self.start(name, disk.unwrap_or_default(), "restart");
            }
        }
    }

    fn start(&mut self, name: usize, disk: Disk, kind: &str) {
        let node = Node::new(name, self.running.len(), disk, self.style.mistake, self.style.reply_term);
        let (cluster, deadline, applied) = (self.sizes.len() - 1, self.deadline(), node.commit);
        self.running[name] = Some(self.instances.len());
        self.instances.push(Instance {
            node,
            name,
            cluster,
            killed_at: None,
            saved: Disk::default(),
            deadline,
            applied,
        });
        if self.style.logs_starts || self.style.has_identities {
            self.print(self.instances.len() - 1, json!({"kind": kind, "node": name}));
        }
    }

    fn kill(&mut self, name: usize) {
        let Some(instance) = self.running[name].take() else { return };
        (self.instances[instance].killed_at, self.instances[instance].saved) =
            (Some(self.now), self.instances[instance].node.disk.clone());
        if self.style.logs_crashes && self.style.logs_starts {
            self.print(instance, json!({"kind": "crash", "node": name}));
        }
    }

    fn deadline(&mut self) -> u64 {
        self.now + self.random.within(TIMEOUT, 2 * TIMEOUT)
    }

    fn tick(&mut self) {
        self.now += 1;
        for instance in 0..self.instances.len() {
            let Instance { name, cluster, killed_at, deadline, .. } = self.instances[instance];
            let peers = (0..self.sizes[cluster]).filter(|peer| *peer != name);
            if killed_at.is_some_and(|time| self.now > time + self.style.linger_ticks) {
                continue;
            }
            if self.instances[instance].node.leads {
                let proposes = killed_at.is_none() && self.random.below(12) == 0;
                if proposes {
                    self.instances[instance].node.propose(self.random.below(1000));
                }
                let is_due = proposes || deadline <= self.now;
                for peer in peers.filter(|_| is_due) {
                    self.call(instance, peer, self.instances[instance].node.replicate(peer, self.style.batch));
                    self.instances[instance].deadline = self.now + TIMEOUT / 3;
                }
            } else if deadline <= self.now {
                let args = self.instances[instance].node.campaign();
                peers.for_each(|peer| self.call(instance, peer, args.clone()));
                self.instances[instance].deadline = self.deadline();
            }
        }
        while let Some(step) = self.steps.first_entry().filter(|step| step.key().0 <= self.now) {
            let step = step.remove();
            self.take(step);
        }
    }

    fn call(&mut self, caller: usize, to: usize, args: Args) {
        self.schedule(0, Step::Send(Call { number: self.serial + 1, caller, to, args }));
    }

    fn schedule(&mut self, latency: u64, step: Step) {
        let is_delayed = self.random.below(100) < self.style.delay_percent;
        let delay = if is_delayed { self.random.below(self.style.max_delay) } else { 0 };
        self.serial += 1;
        self.steps.insert((self.now + latency + delay, self.serial), step);
    }

    /// Returns whether the network carries a message between an instance and a node.
    fn carries(&mut self, instance: usize, peer: usize) -> bool {
        let Instance { name, killed_at, .. } = self.instances[instance];
        killed_at.is_none()
            && self.is_connected[name]
            && self.is_connected[peer]
            && self.random.below(100) >= self.loss_percent
    }

    fn take(&mut self, step: Step) {
        let latency = self.random.below(3);
        match step {
            Step::Send(call) => {
                self.print_message(call.caller, "send", &call, None);
                if self.carries(call.caller, call.to)
                    && let Some(callee) = self.running[call.to]
                {
                    self.schedule(latency, Step::Receive(call, callee));
                }
            }
            Step::Receive(call, callee) => {
                self.print_message(callee, "receive", &call, None);
                self.schedule(0, Step::Handle(call, callee));
            }
            Step::Handle(call, callee) => {
                let from = self.instances[call.caller].name;
                let reply = self.instances[callee].node.handle(from, &call.args);
                if reply.1 {
                    self.instances[callee].deadline = self.deadline();
                }
                self.apply(callee);
                self.schedule(0, Step::SendReply(call, callee, reply));
            }
            Step::SendReply(call, callee, reply) => {
                self.print_message(callee, "send", &call, Some(reply));
                if self.carries(callee, self.instances[call.caller].name) {
                    let is_reordered = self.loss_percent > 0 && self.random.below(10) == 0;
                    let latency = if is_reordered { self.random.below(4 * TIMEOUT) } else { latency };
                    self.schedule(latency, Step::ReceiveReply(call, reply));
                }
            }
            Step::ReceiveReply(call, reply) => {
                self.print_message(call.caller, "receive", &call, Some(reply));
                self.schedule(0, Step::HandleReply(call, reply));
            }
            Step::HandleReply(call, reply) => {
                let instance = &mut self.instances[call.caller];
                let was_leader = instance.node.leads;
                instance.node.handle_reply(call.to, &call.args, reply);
                if instance.node.leads != was_leader {
                    instance.deadline = self.now + u64::from(was_leader) * TIMEOUT;
                }
                self.apply(call.caller);
            }
            Step::Apply(instance, commit) => {
                while self.instances[instance].applied < commit {
                    self.instances[instance].applied += 1;
                    let Instance { name, applied, .. } = self.instances[instance];
                    self.print(instance, json!({"kind": "commit", "node": name, "index": applied}));
                }
                if self.style.compacts {
                    self.instances[instance].node.compact();
                }
            }
        }
    }

    fn apply(&mut self, instance: usize) {
        if self.instances[instance].node.commit > self.instances[instance].applied {
            self.schedule(0, Step::Apply(instance, self.instances[instance].node.commit));
        }
    }

    fn print_message(&mut self, instance: usize, kind: &str, call: &Call, reply: Option<Reply>) {
        let (caller, (name, fields)) = (self.instances[call.caller].name, node::describe(&call.args, reply));
        let (from, to) = if reply.is_some() { (call.to, caller) } else { (caller, call.to) };
        let mut line = json!({"kind": kind, "from": from, "to": to, "type": name, "fields": fields});
        if self.style.has_identities {
            line["call"] = call.number.into();
        }
        self.print(instance, line);
    }

    fn print(&mut self, instance: usize, mut line: Value) {
        if self.style.has_identities {
            (line["life"], line["cluster"]) = (instance.into(), self.instances[instance].cluster.into());
        }
        self.lines.push(line.to_string());
    }
}
