//! FloodSet: consensus in f + 1 rounds of the synchronous model.
//!
//! # What it solves
//! Consensus with crash-stop failures (N. Lynch, *Distributed Algorithms*, 1996, §6.2.1). Every process keeps a set W
//! of the values it knows of, at first its own; for f + 1 rounds it sends W to all and adds what it receives. Among
//! f + 1 rounds there is one without a crash. After it, all sets are equal and stay equal. `deliver(1, command)` is the
//! decision.
//!
//! # Model
//! Synchronous: messages take at most Δ, steps (with their disk writes) at most Δ, clocks are perfect, all nodes start
//! at the same moment, and at most *f* of the *n* nodes crash and stay down; any f < n is possible. **Safety rests on
//! all of these.** In other models, Δ is unknown, and the setting `round_ms` says what the nodes assume. A message that
//! takes longer is ignored, two nodes may end with different sets, and Agreement breaks. The report then lists the
//! assumption that did not hold.
//!
//! # Rounds
//! A round lasts 2Δ + 1 µs: one Δ for the step, one for the message, and a microsecond so that even the slowest message
//! arrives before the round ends. Rounds are counted by timers alone, from the start of the node. Before round 1, a
//! node waits for the length of one round, during which clients may propose.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Flood` | `instance, round, W` | a round begins and W is not empty; sent to all other nodes | W is added to the receiver's set, unless the receiver is in a later round |
//!
//! # On the disk
//! The number of rounds that the node has begun. A restarted node finds it there and takes no further part, because the
//! model is crash-stop. The write comes after the first message of a broadcast and before the others. So a process can
//! crash, as in the book, after it has sent only some of its messages.
//!
//! # Deviations from the book
//! 1. A node decides the smallest value of W. In the book, it decides the only value of W, or a default v₀ if there are
//!    several. That default need not have been proposed, which would violate *Validity* as the playground checks it
//!    (Cachin et al., UC2). Values are numbered as they first appear in the run, so the smallest is the earliest.
//! 2. Not every node has an input. A proposal that arrives after round 1 has begun waits for the next instance, which
//!    starts if W is still empty after f + 1 rounds.
//! 3. A node with an empty W sends no message. In the synchronous model, silence has the same meaning.
//! 4. In other models, a message of a later round is added at once, and a message of an earlier round is ignored.
//!
//! Modules: [`message`] defines the message, [`stable`] the disk, [`config`] the settings and metadata, and [`variant`]
//! the broken variants.

pub mod config;
pub mod message;
pub mod pseudocode;
pub mod stable;
pub mod variant;

pub use super::flooding::Round;

use crate::protocol::{
    Command, Context, Datum, Fact, FaultModel, FieldValue, Inspect, LeaderModel, LogEntry, NodeId, NodeRole, NodeSet,
    NodeSummary, Protocol, ProtocolInfo, ProtocolModel, Pseudocode, Reductions, Setup, TimerPurpose, Value, Variable,
    Wait,
};
use crate::protocols::flooding::{Rounds, Set};
use config::Config;
use message::Flood;
use pseudocode as rule;
use stable::Disk;
use variant::Broken;

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FloodSet {
    rounds: Rounds,
    /// The first proposal that a client has sent to this node.
    input: Option<Command>,
    /// The set W of known values, in ascending order and without duplicates.
    w: Vec<Command>,
    /// The size of W at the beginning of the round.
    initial_len: usize,
    decided: Option<Command>,
}

impl FloodSet {
    /// Adds a value to W.
    fn add(&mut self, command: Command) {
        let index = self.w.partition_point(|known| known.value < command.value);
        match self.w.get_mut(index) {
            // Two clients may have proposed one value: all nodes keep the command of the same client.
            Some(known) if known.value == command.value => *known = (*known).min(command),
            _ => self.w.insert(index, command),
        }
    }

    /// Begins the next round, and sends W to all other nodes (§6.2.1).
    fn begin_round(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.rounds.begin(config.round_us, ctx);
        if self.rounds.round == 1
            && let Some(input) = self.input
        {
            self.add(input);
        }
        self.initial_len = self.w.len();
        let own_only = config.broken == Some(Broken::OwnOnly);
        let w = if own_only { self.input.into_iter().collect() } else { self.w.clone() };
        let own_value = self.input.map(|input| input.value);
        let knows_other_values = self.w.iter().any(|known| Some(known.value) != own_value);
        if knows_other_values {
            ctx.report(if own_only { rule::OWN_ONLY } else { rule::PASS_ON }, (Set(&self.w), self.input));
        }
        if w.is_empty() {
            return ctx.report(rule::NOTHING_TO_SEND, self.rounds.round);
        }
        ctx.report(rule::FLOOD, (self.rounds.round, Set(&w)));
        self.rounds.flood(&Flood { instance: self.rounds.instance, round: self.rounds.round, w }, ctx);
    }

    /// Reports the end of the current round, and returns whether it was the last round of the instance.
    fn check_last_round(&self, config: &Config, ctx: &mut Context<Self>) -> bool {
        let is_last = self.rounds.round == config.rounds;
        if is_last && config.broken == Some(Broken::OneRoundLess) {
            ctx.report(rule::ROUND_TOO_FEW, self.rounds.round);
        } else if self.rounds.round > 0 {
            ctx.report(rule::ROUND_OVER, (self.rounds.round, config.rounds));
        }
        if is_last {
            return true;
        }
        let learned_nothing = self.rounds.round > 0 && self.w.len() == self.initial_len && !self.w.is_empty();
        if !learned_nothing {
            return false;
        }
        let stops_early = config.broken == Some(Broken::FirstQuietRound);
        ctx.report(if stops_early { rule::STOP_WHEN_QUIET } else { rule::QUIET_ROUND }, self.rounds.round);
        stops_early
    }

    /// Decides the smallest value of W, unless W is empty.
    fn decide(&mut self, ctx: &mut Context<Self>) {
        self.decided = self.w.first().copied();
        if let Some(command) = self.decided {
            ctx.report(rule::DECIDE, (command, Set(&self.w)));
            ctx.deliver(1, command);
        }
    }
}

impl Protocol for FloodSet {
    type Config = Config;
    type Message = Flood;
    type Timer = Round;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel =
        ProtocolModel::new(FaultModel::CrashStop, LeaderModel::None).with_phases(&[("flooding", &["Flood"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &Disk, ctx: &mut Context<Self>) -> Self {
        let rounds = Rounds::start(me, config.n, config.round_us, stable, ctx);
        if rounds.stopped {
            ctx.report(rule::STOPPED, ());
        } else {
            ctx.report(rule::START, config.round_us / 1000);
        }
        FloodSet { rounds, input: None, w: Vec::new(), initial_len: 0, decided: None }
    }

    fn on_message(&mut self, _: &Config, from: NodeId, message: Flood, ctx: &mut Context<Self>) {
        if self.rounds.stopped {
            return ctx.report(rule::STOPPED, ());
        }
        let is_current_round = (message.instance, message.round) == (self.rounds.instance, self.rounds.round);
        if self.rounds.is_over(message.instance, message.round) || (is_current_round && self.decided.is_some()) {
            ctx.report(rule::LATE, (message.round, from));
            ctx.observe(Fact::Late);
        } else if self.decided.is_none() && message.instance == self.rounds.instance {
            self.rounds.heard.insert(from);
            for command in message.w {
                self.add(command);
            }
            ctx.report(rule::MERGE, (from, Set(&self.w)));
        } else {
            ctx.report(rule::OTHER_ROUNDS, ());
        }
    }

    fn on_timer(&mut self, config: &Config, _: Round, ctx: &mut Context<Self>) {
        if self.check_last_round(config, ctx) {
            self.decide(ctx);
            if self.decided.is_some() {
                return;
            }
            ctx.report(rule::BEGIN_AGAIN, ());
            self.rounds.end_instance();
        }
        self.begin_round(config, ctx);
    }

    fn on_request(&mut self, _: &Config, command: Command, ctx: &mut Context<Self>) {
        if self.rounds.stopped {
            ctx.report(rule::STOPPED, ());
            ctx.redirect(command, None);
        } else if self.decided.is_none() && self.input.is_none() {
            ctx.report(rule::INPUT, command);
            self.input = Some(command);
        } else {
            ctx.report(rule::SECOND_INPUT, ());
        }
    }
}

impl Inspect for FloodSet {
    fn summary(&self, _: &Config) -> NodeSummary {
        let role = match self.decided {
            _ if self.rounds.stopped => "stopped",
            Some(_) => "decided",
            None if self.w.is_empty() => "waiting",
            None => "flooding",
        };
        NodeSummary {
            role,
            leads: false,
            epoch: u64::from(self.rounds.round),
            first: 1,
            last: u64::from(!self.w.is_empty()),
            committed: u64::from(self.decided.is_some()),
            leader: None,
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        if self.rounds.stopped { NodeRole::Stopped } else { NodeRole::Peer }
    }

    fn timer_purpose(&self, _: &Config, _: Round) -> TimerPurpose {
        TimerPurpose::RoundEnd
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![
            ("proposal", self.input.map(|command| command.value).into()),
            ("instance", Datum::Number(self.rounds.instance.into())),
            ("round", Datum::Number(self.rounds.round.into())),
            ("W", Datum::Values(self.w.iter().map(|command| command.value).collect())),
            ("decided", self.decided.map(|command| command.value).into()),
        ]
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        let command = *self.w.first()?;
        (index == 1).then_some(LogEntry { epoch: u64::from(self.rounds.round), command })
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let show = |command: Option<Command>| FieldValue::from(command).show(value);
        vec![
            Variable::durable("begun", self.rounds.begun),
            Variable::volatile("proposal", show(self.input)),
            Variable::volatile("instance", self.rounds.instance),
            Variable::volatile("round", self.rounds.round),
            Variable::volatile("W", super::epoch_log::set(&self.w, value)),
            Variable::volatile("heard", format!("{:?}", self.rounds.heard)),
            Variable::volatile("decided", show(self.decided)),
        ]
    }

    /// Returns the nodes whose sets are missing in this round. In round 1, nodes without a proposal send none.
    fn waits(&self, _: &Config) -> Vec<Wait> {
        if self.rounds.round < 2 || self.w.is_empty() || self.rounds.stopped || self.decided.is_some() {
            return Vec::new();
        }
        let mut have = self.rounds.heard;
        have.insert(self.rounds.me);
        vec![Wait::Quorum { what: "sets", epoch: u64::from(self.rounds.round), have, need: usize::from(self.rounds.n) }]
    }
}

impl Reductions for FloodSet {}

/// Returns the node's current round and the nodes whose sets have arrived in it, or `None` if the node has not
/// begun round 1, knows no value, or has decided.
pub fn open_round(node: &FloodSet) -> Option<(u32, NodeSet)> {
    let is_open = node.rounds.round > 0 && !node.w.is_empty() && node.decided.is_none();
    is_open.then_some((node.rounds.round, node.rounds.heard))
}
