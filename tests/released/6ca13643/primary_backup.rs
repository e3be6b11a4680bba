//! Primary–backup replication in one file: the protocol, a simulated run, randomised tests and a model check.
//!
//! ```sh
//! cargo run --release -p consensus-engine --example primary_backup
//! ```
//!
//! Node 0 is the primary. It appends every command to its log and sends it to the other nodes, the backups. A command
//! is committed once it is on every disk. Then all nodes deliver it, and the primary replies to the client. There is no
//! failover: while any node is down, nothing is committed.
//!
//! `docs/adding-a-protocol.md` builds this file step by step.

use consensus_engine::checker::answer::{self, Answer};
use consensus_engine::checker::cluster::{ClusterBounds, Question};
use consensus_engine::checker::{self, Order};
use consensus_engine::erased::AnyProtocol;
use consensus_engine::fields;
use consensus_engine::protocol::*;
use consensus_engine::scenario::{Model, Scenario, Step, Verb, default_scenario};
use consensus_engine::session::Session;
use consensus_engine::swarm;

const PRIMARY: NodeId = NodeId(0);

/// A node's persistent state: its log. The first command is at position 1.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    log: Vec<Command>,
}

impl Stable for Disk {
    type Write = Command;

    fn apply(&mut self, command: &Command) {
        self.log.push(*command);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PrimaryBackupMessage {
    /// The primary's log has `command` at `position`.
    Append { position: u64, command: Command },
    /// The sender has the log up to `position` on its disk.
    Ack { position: u64 },
    /// Everything up to `position` is committed.
    Commit { position: u64 },
}

use PrimaryBackupMessage::{Ack, Append, Commit};

impl Message for PrimaryBackupMessage {
    const KINDS: &'static [MessageKind] = &[
        MessageKind::new("Append", "APP"),
        MessageKind::new("Ack", "ack").reply(),
        MessageKind::new("Commit", "COM").heartbeat(),
    ];

    fn kind(&self) -> u8 {
        match self {
            Append { .. } => 0,
            Ack { .. } => 1,
            Commit { .. } => 2,
        }
    }

    fn data(&self) -> Fields {
        match self {
            Append { position, command } => fields!["position": position, "command": command],
            Ack { position } | Commit { position } => fields!["position": position],
        }
    }

    fn contents(&self) -> Contents {
        match *self {
            Append { position, command } => Contents::new(Purpose::Store).commands([(position, command)]),
            Ack { position } => Contents::new(Purpose::Stored).stored(position),
            Commit { position } => Contents::new(Purpose::Alive).confirmed(position),
        }
    }
}

/// The primary's timer for retransmitting messages that may have been lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Repeat;

impl Timer for Repeat {
    const ALL: &'static [(Self, &'static str)] = &[(Repeat, "Repeat")];
}

/// The deliberate bugs that a scenario can enable. Each breaks one rule of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    SendBeforePersist,
}

const VARIANTS: [Variant<Broken>; 1] = [Variant {
    broken: Broken::SendBeforePersist,
    id: "send-before-persist",
    code: "PB1",
    title: "Sent before it is on the disk",
    rule: "The primary writes a command to its disk before it sends the command to a backup.",
    source: "docs/adding-a-protocol.md",
    breaks: "Total order",
}];

/// The pseudocode that the page shows. A handler calls `ctx.report` with one of these constants to highlight its line.
pub mod rule {
    consensus_engine::pseudocode! {
        source: "docs/adding-a-protocol.md";
        [Assumption] {
            "n nodes": "n0 is the primary; a node that crashes restarts with its disk";
        }
        [Durable] {
            "log = []": "the commands, from position 1";
        }
        [Volatile] {
            "delivered = 0": "the last position that I have delivered";
            "acked[]": "primary: how much of the log each node has on its disk";
        }
        [Message] {
            "Append(position, command)": "the primary’s log has this command there";
            "Ack(position)": "I have the log up to there on my disk";
            "Commit(position)": "everything up to there is committed";
        }
        Core, "On a client’s command", "§3" {
            "if I am a backup: redirect the client; stop"
                REDIRECT: "I am a backup";
            "if log has the command: answer once delivered; stop"
                KNOWN: "I have {0} already";
            "append the command to log; acked[me] ← its position"
            "write log to the disk; then send Append to all backups"
                APPEND: "{0} gets position {1}";
                SEND_FIRST in "send-before-persist": "skipped: {0} leaves before it is on my disk";
        }
        Core, "On Append(position, command)", "§2" {
            "if position is the next one:"
            "  append command to log; write it to the disk"
                STORE: "position {0} is the next one";
            "send Ack(length of log)"
                ACKNOWLEDGE: "I have {0} commands";
        }
        Core, "On Ack(position) from a backup b", "§2" {
            "acked[b] ← max(acked[b], position)"
                COUNT: "{0} has the log up to {1}";
            "if min(acked) > delivered:"
            "  send Commit(min(acked)); handle it, too"
                COMMIT: "every node has position {0}";
        }
        Core, "On Commit(position)", "§2" {
            "deliver log up to position; delivered ← position"
                DELIVER: "the log is committed up to {0}";
        }
        Detail, "On a start, and when the primary’s timer fires", "" {
            "read log from the disk; primary: acked[me] ← its length"
                START: "I have {0} commands";
            "send each backup the first command that it lacks"
            "if it lacks none: send Commit"
                REPEAT: "a message may have been lost";
        }
    }
}

#[derive(Clone, Debug)]
pub struct Config {
    nodes: usize,
    repeat: (u64, u64),
    broken: Option<Broken>,
}

/// The in-memory state of one node, which a crash erases.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PrimaryBackup {
    me: NodeId,
    log: Vec<Command>,
    /// At the primary: how much of the log each node has on its disk.
    acked: Vec<u64>,
    delivered: u64,
}

impl PrimaryBackup {
    fn send_to_backups(&self, message: &PrimaryBackupMessage, ctx: &mut Context<Self>) {
        for backup in NodeId::all(self.acked.len()).filter(|node| *node != self.me) {
            ctx.send(backup, message.clone());
        }
    }

    fn append(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        self.log.push(command);
        let position = self.log.len() as u64;
        let message = Append { position, command };
        if config.broken == Some(Broken::SendBeforePersist) {
            ctx.report(rule::SEND_FIRST, command);
            self.send_to_backups(&message, ctx);
            ctx.persist(command);
        } else {
            ctx.report(rule::APPEND, (command, position));
            ctx.persist(command);
            self.send_to_backups(&message, ctx);
        }
        self.acked[self.me.index()] = position;
        self.commit(ctx);
    }

    /// Commits and delivers the commands that every node has stored.
    fn commit(&mut self, ctx: &mut Context<Self>) {
        let position = self.acked.iter().copied().min().unwrap_or(0);
        if position > self.delivered {
            ctx.report(rule::COMMIT, position);
            self.send_to_backups(&Commit { position }, ctx);
            self.deliver(position, ctx);
        }
    }

    fn deliver(&mut self, position: u64, ctx: &mut Context<Self>) {
        ctx.report(rule::DELIVER, position);
        // A backup that has lost its disk may receive a commit position beyond the end of its log.
        while self.delivered < position.min(self.log.len() as u64) {
            let command = self.log[self.delivered as usize];
            self.delivered += 1;
            ctx.deliver(self.delivered, command);
        }
    }
}

impl Protocol for PrimaryBackup {
    type Config = Config;
    type Message = PrimaryBackupMessage;
    type Timer = Repeat;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        id: "primary-backup",
        title: "Primary–backup",
        about: "A fixed primary orders the commands, and answers once every backup has them.",
        problem: Problem::Replication,
        timing: TimingModel::Asynchronous,
        values: &[],
        liveness_condition: LivenessCondition::AllNodes,
        epoch_word: None,
        position_word: "position",
        leader_word: Some("primary"),
        fifo_channels: false,
        promises: &[
            "Validity",
            "Agreement",
            "No duplication",
            "No creation",
            "Total order",
            "State Machine Safety",
            "Linearizability",
        ],
        variants: &descriptions(&VARIANTS),
        settings: &[Setting::timeout("repeat_ms", (100, 150), 1..=60_000)
            .about("Time after which the primary repeats unanswered messages.")],
        restarts: true,
        liveness_bound: (5_000, 20),
    };
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Fixed)
        .with_phases(&[("replication", &["Append", "Ack"]), ("commit", &["Commit"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Ok(Config { nodes: setup.nodes, repeat: setup.timeout_us("repeat_ms"), broken: setup.broken(&VARIANTS)? })
    }

    fn start(config: &Config, me: NodeId, disk: &Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = PrimaryBackup { me, log: disk.log.clone(), acked: vec![0; config.nodes], delivered: 0 };
        ctx.report(rule::START, node.log.len());
        if me == PRIMARY {
            ctx.observe(Fact::Leads { epoch: 0 });
            node.acked[me.index()] = node.log.len() as u64;
            node.commit(ctx);
            ctx.set_timer(Repeat, config.repeat.0, config.repeat.1);
        }
        node
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if self.me != PRIMARY {
            ctx.report(rule::REDIRECT, ());
            return ctx.redirect(command, Some(PRIMARY));
        }
        let Some(index) = self.log.iter().position(|known| *known == command) else {
            return self.append(config, command, ctx);
        };
        ctx.report(rule::KNOWN, command);
        // The client has retried. Reply now if the command is delivered; otherwise its delivery sends the reply.
        if (index as u64) < self.delivered {
            ctx.reply(command);
        }
    }

    fn on_message(&mut self, _: &Config, from: NodeId, message: PrimaryBackupMessage, ctx: &mut Context<Self>) {
        match message {
            Append { position, command } => {
                if position == self.log.len() as u64 + 1 {
                    ctx.report(rule::STORE, position);
                    self.log.push(command);
                    ctx.persist(command);
                }
                ctx.report(rule::ACKNOWLEDGE, self.log.len());
                ctx.send(from, Ack { position: self.log.len() as u64 });
            }
            Ack { position } => {
                ctx.report(rule::COUNT, (from, position));
                let acked = &mut self.acked[from.index()];
                *acked = position.max(*acked);
                self.commit(ctx);
            }
            Commit { position } => self.deliver(position, ctx),
        }
    }

    fn on_timer(&mut self, config: &Config, _: Repeat, ctx: &mut Context<Self>) {
        ctx.report(rule::REPEAT, ());
        for backup in NodeId::all(config.nodes).filter(|node| *node != self.me) {
            let acked = self.acked[backup.index()];
            let message = match self.log.get(acked as usize) {
                Some(command) => Append { position: acked + 1, command: *command },
                None => Commit { position: self.delivered },
            };
            ctx.send(backup, message);
        }
        ctx.set_timer(Repeat, config.repeat.0, config.repeat.1);
    }
}

impl Inspect for PrimaryBackup {
    fn summary(&self, _: &Config) -> NodeSummary {
        NodeSummary {
            role: if self.me == PRIMARY { "primary" } else { "backup" },
            leads: self.me == PRIMARY,
            epoch: 0,
            first: 1,
            last: self.log.len() as u64,
            committed: self.delivered,
            leader: Some(PRIMARY),
        }
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let variable = |name, durable, field: FieldValue| Variable { name, value: field.show(value), durable };
        let mut variables = vec![
            variable("log", true, FieldValue::list(&self.log)),
            variable("delivered", false, self.delivered.into()),
        ];
        if self.me == PRIMARY {
            variables.push(variable("acked[]", false, FieldValue::list(&self.acked)));
        }
        variables
    }

    fn log_entry(&self, position: u64) -> Option<LogEntry> {
        let command = *self.log.get(position.checked_sub(1)? as usize)?;
        Some(LogEntry { epoch: 0, command })
    }

    fn holders(&self, config: &Config, position: u64) -> Option<Quorum> {
        let open = self.me == PRIMARY && self.delivered < position && position <= self.log.len() as u64;
        let has = |node: &NodeId| self.acked[node.index()] >= position;
        open.then(|| Quorum {
            have: NodeId::all(config.nodes).filter(has).collect(),
            need: config.nodes,
            suffices: true,
        })
    }
}

impl Reductions for PrimaryBackup {}

/// Runs a cluster of three nodes with three clients for two seconds.
pub fn run() -> Result<Session, Box<dyn std::error::Error>> {
    let protocol = AnyProtocol::of::<PrimaryBackup>();
    let mut session = Session::try_new(default_scenario(protocol, Model::PartiallySynchronous, 3, 7))?;
    session.play(2_000_000, u32::MAX);
    Ok(session)
}

/// Runs random scenarios and returns the seeds of those that violate a promised property.
pub fn swarm(seeds: std::ops::Range<u64>) -> Result<Vec<u64>, Box<dyn std::error::Error>> {
    let protocol = AnyProtocol::of::<PrimaryBackup>();
    let mut failed = Vec::new();
    for seed in seeds {
        if swarm::examine(&swarm::generate(protocol, "correct", seed))?.result.failure.is_some() {
            failed.push(seed);
        }
    }
    Ok(failed)
}

/// Searches all runs in which two clients send one request each, and one node crashes and restarts.
pub fn check(variant: &'static str) -> Result<Answer, Box<dyn std::error::Error>> {
    let protocol = AnyProtocol::of::<PrimaryBackup>();
    let propose = |value: &str| Step {
        at_us: None,
        verb: Verb::Propose { node: PRIMARY, value: value.to_owned() },
        optional: false,
    };
    let scenario = Scenario {
        variant,
        clients: None,
        script: vec![propose("a"), propose("b")],
        ..default_scenario(protocol, Model::PartiallySynchronous, 3, 1)
    };
    let question = Question { bounds: ClusterBounds { crashes: 1, ..ClusterBounds::default() }, ..Question::default() };
    Ok(answer::try_ask(&scenario, &question, Order::Breadth, checker::Bounds::NONE, 1)?)
}

pub fn main() -> Result<(), Box<dyn std::error::Error>> {
    let session = run()?;
    for node in NodeId::all(3) {
        println!("{node} has delivered {} commands", session.world().application(node).position);
    }
    println!("seeds that violate a property: {:?}", swarm(1..101)?);
    println!("\n{}", check("send-before-persist")?.text());
    println!("{}", check("correct")?.text());
    Ok(())
}
