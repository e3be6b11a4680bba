//! Runs several tests in one process as MIT's tester does, and returns what the process prints.
//!
//! A killed node runs on with its own copy of the disk. Its new requests and its replies reach no node, but it still gets
//! the requests that were on their way, and the replies to its own. Every line can be printed late.

use super::node::{self, Args, Disk, Mistake, Node, Reply, ReplyTerm};
use consensus_simulation::simulation::Random;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The shortest election timeout, in ticks.
const TIMEOUT: u64 = 30;

/// How a program behaves and logs.
#[derive(Clone, Copy, Debug)]
pub struct Style {
    pub mistake: Option<Mistake>,
    pub reply_term: ReplyTerm,
    /// Whether lines have a call, a life and a cluster.
    pub has_identities: bool,
    pub logs_starts: bool,
    pub logs_crashes: bool,
    /// Whether `go test -v` prints its lines, and whether the tester does.
    pub is_verbose: bool,
    pub has_headings: bool,
    /// For how many ticks a killed node keeps its timers.
    pub lingers: u64,
    /// The longest delay of a thread, and how many of a hundred steps suffer one.
    pub longest_delay: u64,
    pub delays: u64,
    pub batch: usize,
    /// Whether nodes make a snapshot of each entry that they apply.
    pub compacts: bool,
}

impl Style {
    pub fn random(random: &mut Random) -> Style {
        let mut pick = |count: u64| random.below(count) as usize;
        Style {
            mistake: None,
            reply_term: [ReplyTerm::Current, ReplyTerm::Old, ReplyTerm::Unset][pick(3)],
            has_identities: pick(4) == 0,
            logs_starts: pick(4) > 0,
            logs_crashes: pick(2) == 0,
            is_verbose: pick(2) == 0,
            has_headings: pick(3) > 0,
            lingers: [0, 60, 2000][pick(3)],
            longest_delay: [3, TIMEOUT, 3 * TIMEOUT][pick(3)],
            delays: [1, 5, 20][pick(3)],
            batch: [1, 3, 100][pick(3)],
            compacts: pick(3) == 0,
        }
    }
}

struct Life {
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

/// What a thread does next. The numbers are lives.
enum Step {
    Send(Call),
    Receive(Call, usize),
    Handle(Call, usize),
    Answer(Call, usize, Reply),
    Return(Call, Reply),
    Hear(Call, Reply),
    Apply(usize, i64),
}

struct Tester {
    style: Style,
    random: Random,
    now: u64,
    lives: Vec<Life>,
    /// The living life of each node of the present test, and whether the node is connected.
    living: Vec<Option<usize>>,
    is_connected: Vec<bool>,
    /// The size of each cluster so far.
    sizes: Vec<usize>,
    /// How many of a hundred messages are lost.
    losses: u64,
    steps: BTreeMap<(u64, usize), Step>,
    serial: usize,
    lines: Vec<String>,
}

pub fn run(style: Style, tests: usize, random: Random) -> Vec<String> {
    let (lives, living, is_connected, sizes, lines) = Default::default();
    let steps = BTreeMap::new();
    let mut tester =
        Tester { style, random, now: 0, lives, living, is_connected, sizes, losses: 0, steps, serial: 0, lines };
    (0..tests).for_each(|_| tester.test());
    tester.lines
}

impl Tester {
    fn test(&mut self) {
        let size = [3, 3, 5][self.random.below(3) as usize];
        self.sizes.push(size);
        self.lines.extend(self.style.is_verbose.then(|| "=== RUN   TestSomething".to_owned()));
        (self.living, self.is_connected) = (vec![None; size], vec![true; size]);
        self.losses = [0, 10][self.random.below(2) as usize];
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
                self.disturb();
            }
            self.tick();
        }
        (0..size).for_each(|name| self.kill(name));
    }

    fn disturb(&mut self) {
        let leader = self.living.iter().position(|life| life.is_some_and(|life| self.lives[life].node.leads));
        let any = self.random.below(self.living.len() as u64) as usize;
        let name = leader.filter(|_| self.random.below(2) == 0).unwrap_or(any);
        match self.random.below(6) {
            0 => self.is_connected[name] = false,
            1 => self.is_connected.fill(true),
            2 => self.kill(name),
            3 => self.living[name].into_iter().for_each(|life| self.lives[life].node.compact()),
            _ => {
                let name = self.living.iter().position(Option::is_none).unwrap_or(name);
                self.kill(name);
                let is_its_own = |life: &&Life| life.name == name;
                let disk = self.lives.iter().rfind(is_its_own).map(|life| life.saved.clone());
                self.start(name, disk.unwrap_or_default(), "restart");
            }
        }
    }

    fn start(&mut self, name: usize, disk: Disk, kind: &str) {
        let node = Node::new(name, self.living.len(), disk, self.style.mistake, self.style.reply_term);
        let (cluster, deadline, applied) = (self.sizes.len() - 1, self.deadline(), node.commit);
        self.living[name] = Some(self.lives.len());
        self.lives.push(Life { node, name, cluster, killed_at: None, saved: Disk::default(), deadline, applied });
        if self.style.logs_starts || self.style.has_identities {
            self.print(self.lives.len() - 1, json!({"kind": kind, "node": name}));
        }
    }

    fn kill(&mut self, name: usize) {
        let Some(life) = self.living[name].take() else { return };
        (self.lives[life].killed_at, self.lives[life].saved) = (Some(self.now), self.lives[life].node.disk.clone());
        if self.style.logs_crashes && self.style.logs_starts {
            self.print(life, json!({"kind": "crash", "node": name}));
        }
    }

    fn deadline(&mut self) -> u64 {
        self.now + self.random.within(TIMEOUT, 2 * TIMEOUT)
    }

    fn tick(&mut self) {
        self.now += 1;
        for life in 0..self.lives.len() {
            let Life { name, cluster, killed_at, deadline, .. } = self.lives[life];
            let peers = (0..self.sizes[cluster]).filter(|peer| *peer != name);
            if killed_at.is_some_and(|time| self.now > time + self.style.lingers) {
                continue;
            }
            if self.lives[life].node.leads {
                let proposes = killed_at.is_none() && self.random.below(12) == 0;
                if proposes {
                    self.lives[life].node.propose(self.random.below(1000));
                }
                let is_due = proposes || deadline <= self.now;
                for peer in peers.filter(|_| is_due) {
                    self.call(life, peer, self.lives[life].node.replicate(peer, self.style.batch));
                    self.lives[life].deadline = self.now + TIMEOUT / 3;
                }
            } else if deadline <= self.now {
                let args = self.lives[life].node.stand();
                peers.for_each(|peer| self.call(life, peer, args.clone()));
                self.lives[life].deadline = self.deadline();
            }
        }
        while let Some(step) = self.steps.first_entry().filter(|step| step.key().0 <= self.now) {
            let step = step.remove();
            self.take(step);
        }
    }

    fn call(&mut self, caller: usize, to: usize, args: Args) {
        self.later(0, Step::Send(Call { number: self.serial + 1, caller, to, args }));
    }

    fn later(&mut self, latency: u64, step: Step) {
        let is_delayed = self.random.below(100) < self.style.delays;
        let delay = if is_delayed { self.random.below(self.style.longest_delay) } else { 0 };
        self.serial += 1;
        self.steps.insert((self.now + latency + delay, self.serial), step);
    }

    /// Returns whether the network carries a message between a life and a node.
    fn carries(&mut self, life: usize, peer: usize) -> bool {
        let Life { name, killed_at, .. } = self.lives[life];
        killed_at.is_none()
            && self.is_connected[name]
            && self.is_connected[peer]
            && self.random.below(100) >= self.losses
    }

    fn take(&mut self, step: Step) {
        let latency = self.random.below(3);
        match step {
            Step::Send(call) => {
                self.print_message(call.caller, "send", &call, None);
                if self.carries(call.caller, call.to)
                    && let Some(callee) = self.living[call.to]
                {
                    self.later(latency, Step::Receive(call, callee));
                }
            }
            Step::Receive(call, callee) => {
                self.print_message(callee, "receive", &call, None);
                self.later(0, Step::Handle(call, callee));
            }
            Step::Handle(call, callee) => {
                let from = self.lives[call.caller].name;
                let reply = self.lives[callee].node.handle(from, &call.args);
                if reply.1 {
                    self.lives[callee].deadline = self.deadline();
                }
                self.apply(callee);
                self.later(0, Step::Answer(call, callee, reply));
            }
            Step::Answer(call, callee, reply) => {
                self.print_message(callee, "send", &call, Some(reply));
                if self.carries(callee, self.lives[call.caller].name) {
                    let is_reordered = self.losses > 0 && self.random.below(10) == 0;
                    let latency = if is_reordered { self.random.below(4 * TIMEOUT) } else { latency };
                    self.later(latency, Step::Return(call, reply));
                }
            }
            Step::Return(call, reply) => {
                self.print_message(call.caller, "receive", &call, Some(reply));
                self.later(0, Step::Hear(call, reply));
            }
            Step::Hear(call, reply) => {
                let life = &mut self.lives[call.caller];
                let has_led = life.node.leads;
                life.node.hear(call.to, &call.args, reply);
                if life.node.leads != has_led {
                    life.deadline = self.now + u64::from(has_led) * TIMEOUT;
                }
                self.apply(call.caller);
            }
            Step::Apply(life, commit) => {
                while self.lives[life].applied < commit {
                    self.lives[life].applied += 1;
                    let Life { name, applied, .. } = self.lives[life];
                    self.print(life, json!({"kind": "commit", "node": name, "index": applied}));
                }
                if self.style.compacts {
                    self.lives[life].node.compact();
                }
            }
        }
    }

    fn apply(&mut self, life: usize) {
        if self.lives[life].node.commit > self.lives[life].applied {
            self.later(0, Step::Apply(life, self.lives[life].node.commit));
        }
    }

    fn print_message(&mut self, life: usize, kind: &str, call: &Call, reply: Option<Reply>) {
        let (caller, (name, fields)) = (self.lives[call.caller].name, node::describe(&call.args, reply));
        let (from, to) = if reply.is_some() { (call.to, caller) } else { (caller, call.to) };
        let mut line = json!({"kind": kind, "from": from, "to": to, "type": name, "fields": fields});
        if self.style.has_identities {
            line["call"] = call.number.into();
        }
        self.print(life, line);
    }

    fn print(&mut self, life: usize, mut line: Value) {
        if self.style.has_identities {
            (line["life"], line["cluster"]) = (life.into(), self.lives[life].cluster.into());
        }
        self.lines.push(line.to_string());
    }
}
