//! The data types of a *scenario*, which defines a reproducible run: the protocol, the network, the workload and a
//! script of requests and faults. All numbers are integers within [`bounds`].
//!
//! Δ is the bound on message delays, and GST (global stabilisation time) is the time from which that bound holds.
//!
//! Times are virtual microseconds and probabilities are parts per million. Fields that the network model does not use
//! are 0. Files and links have their own format, in `parse.rs` and `write.rs`.

use super::condition::Condition;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue};

pub(crate) use super::bounds;
pub use super::node_name::{FOLLOWER, LEADER};

/// One reproducible run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The title that is shown to the user. It can be empty.
    pub title: String,
    /// What to watch in the run, and why it matters. It can be empty.
    pub watch: String,
    /// The protocol that every node runs.
    pub protocol: &'static AnyProtocol,
    /// `correct`, or the id of a deliberately broken variant of the protocol, or [an alias](Scenario::hide_variant) of
    /// that id.
    pub variant: &'static str,
    /// The number of nodes, 1 to 25.
    pub nodes: u8,
    /// The source of all randomness.
    pub seed: u64,
    /// The explicit settings, in the order in which the protocol declares them. All others have their defaults. A
    /// [list](consensus_protocols::protocol::ProtocolModel::lists) has one entry for each item.
    pub settings: Vec<(&'static str, SettingValue)>,
    /// The network: delays, losses and clocks.
    pub network: Network,
    /// The duration of disk writes.
    pub disk: Disk,
    /// The clients, if there are any.
    pub clients: Option<Clients>,
    /// The requests, faults and checks to perform, in order.
    pub script: Vec<Step>,
    /// The time at which the web page starts showing the run, or `None` for the beginning.
    pub opens_at_us: Option<u64>,
    /// When the run ends.
    pub stop: Stop,
}

/// The network model: what a protocol can rely on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Model {
    /// All delays are at most Δ, and protocols know Δ.
    Synchronous,
    /// From GST on all delays are at most Δ. Protocols know neither (Dwork, Lynch and Stockmeyer 1988).
    PartiallySynchronous,
    /// Delays are finite but have no bound.
    Asynchronous,
}

/// What picks the next delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scheduler {
    /// Delays are drawn at random from the scenario's seed.
    Random,
    /// The user or the script delivers each message and fires each timer.
    Manual,
    /// An adversary picks, to keep the run undecided. Asynchronous model only.
    Adversary,
}

/// The ordering guarantee of each directed network link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Links {
    /// Messages can overtake each other and can be lost.
    #[default]
    AnyOrder,
    /// Messages arrive as over TCP. `crates/simulation/src/simulation/connections.rs` states the rules.
    InOrder,
}

/// The network: delays, losses and clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Network {
    /// The timing guarantees that the network gives.
    pub model: Model,
    /// The minimum delay of a message, µs; at most `delta_us` if there is a Δ.
    pub min_us: u64,
    /// Δ in µs; 0 in the asynchronous model, which has none.
    pub delta_us: u64,
    /// GST in µs; 0 if the model has none.
    pub gst_us: u64,
    /// ρ: the rates of clocks are within 1 ± ρ, in parts per million. Partially synchronous model only.
    pub drift_ppm: u32,
    /// The probability that a message is lost; before GST only, if the model has one.
    pub loss_ppm: u32,
    /// The probability that a message arrives twice; before GST only, if the model has one.
    pub duplication_ppm: u32,
    /// What picks the next delivery.
    pub scheduler: Scheduler,
    /// Whether links keep the order of messages.
    pub links: Links,
}

/// The duration of disk writes, µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The duration of the fastest write.
    pub min_us: u64,
    /// The duration of the slowest write.
    pub max_us: u64,
}

impl Network {
    /// Creates an asynchronous network that neither loses nor duplicates messages.
    pub fn asynchronous(min_us: u64, scheduler: Scheduler) -> Network {
        Network {
            model: Model::Asynchronous,
            min_us,
            delta_us: 0,
            gst_us: 0,
            drift_ppm: 0,
            loss_ppm: 0,
            duplication_ppm: 0,
            scheduler,
            links: Links::AnyOrder,
        }
    }
}

impl Default for Disk {
    fn default() -> Self {
        Disk { min_us: 100, max_us: 500 }
    }
}

/// The replicated state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StateMachine {
    /// An append-only list of values.
    Log,
    /// One register: read, write, compare-and-swap.
    Register,
    /// A register for each key: get, put, compare-and-swap.
    Kv,
}

/// A workload: clients that send one operation after the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Clients {
    /// The number of clients.
    pub count: u16,
    /// The number of operations of each client.
    pub operations: u32,
    /// The state machine that the operations are applied to.
    pub state_machine: StateMachine,
    /// The pause between a reply and the next operation, µs.
    pub think_us: u64,
    /// The time without a reply after which a client tries another node, µs.
    pub timeout_us: u64,
    /// Whether partitions and cuts apply to clients. Each client is located at the node that it contacts first.
    pub partitioned: bool,
    /// Whether a client tries every node before it tries one again, unless it is redirected.
    pub asks_all: bool,
}

/// One step of the script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The time, µs. Without one, the step follows as soon as the step before it is done. Times never decrease along a
    /// script.
    pub at_us: Option<u64>,
    /// What the step does.
    pub verb: Verb,
    /// Whether the run continues if the action is impossible.
    pub optional: bool,
}

/// An action in a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verb {
    /// A client sends `value` to `node`. Without an answer it tries other nodes.
    Propose { node: NodeId, value: String },
    /// A client sends `value` to `node`, once.
    ProposeOnce { node: NodeId, value: String },
    /// `node` crashes.
    Crash { node: NodeId },
    /// `node` restarts, with its disk or with an empty one.
    Restart { node: NodeId, disk_lost: bool },
    /// `node` does nothing until it is resumed. Its messages wait.
    Pause { node: NodeId },
    /// `node` continues.
    Resume { node: NodeId },
    /// Only nodes of the same group reach each other. Groups are disjoint and not empty. The nodes that no group names
    /// form another group.
    Partition { groups: Vec<NodeSet> },
    /// Every partition and every cut ends.
    Heal,
    /// Messages from `from` to `to` are lost.
    Cut { from: NodeId, to: NodeId },
    /// The cut from `from` to `to` ends.
    Join { from: NodeId, to: NodeId },
    /// Messages are lost.
    Drop { pattern: Pattern, count: Count },
    /// Messages arrive twice.
    Duplicate { pattern: Pattern, count: Count },
    /// Messages arrive later.
    Delay { pattern: Pattern, count: Count, by_us: u64 },
    /// All messages from and to `node` take longer; 0 removes the slowdown.
    Slow { node: NodeId, by_us: u64 },
    /// All messages from `from` to `to` take longer; 0 removes the slowdown.
    SlowLink { from: NodeId, to: NodeId, by_us: u64 },
    /// The clock of `node` jumps by `by_us` and then runs faster by `ppm`, or slower if it is negative.
    Skew { node: NodeId, by_us: i64, ppm: i32 },
    /// Messages arrive now. Manual scheduler only.
    Deliver { pattern: Pattern, count: Count },
    /// A timer of `node` fires now. `timer` is its index in the protocol's `Timer::ALL`. Under the random
    /// scheduler, firing early is a fault of the node's clock.
    Fire { node: NodeId, timer: u8 },
    /// Messages are delivered until none is in flight, without firing any timer. Manual scheduler only.
    Settle,
    /// The run fails if the condition does not hold. Scripts only.
    Expect { condition: Condition },
    /// Messages that are sent from now on can be late. Where the model has a Δ, the network is unstable until
    /// [`Verb::Stabilize`]. Random scheduler only.
    Destabilize(Lateness),
    /// Messages are on time again, those in flight as well. In the partially synchronous model this is GST. Random
    /// scheduler only.
    Stabilize,
    /// An adversary withholds the messages that could lead to progress, for as long as the model allows, and loses
    /// none. Random scheduler only.
    StartAdversary,
    /// The adversary releases all messages.
    StopAdversary,
    /// In-order links keep their order, but are no longer connections: a lost message stays lost, a duplicate arrives,
    /// and a cut blocks one direction.
    DisableTcp,
    /// New messages take a given time instead of a random one. This is no fault, because Δ still limits the delay.
    FixDelay(FixedDelay),
    /// The clients, the timers and the script wait, and so does each message until the user delivers it. Not in scripts.
    Suspend,
    /// A run that the user delivers by hand continues by itself. Not in scripts.
    HandBack,
}

/// The delay of the messages on some links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FixedDelay {
    /// The sender, or `None` for all.
    pub from: Option<NodeId>,
    /// The receiver, or `None` for all.
    pub to: Option<NodeId>,
    /// The delay, µs. Zero makes it random again.
    pub us: u64,
}

impl FixedDelay {
    /// Returns whether this delay applies to a link. `None` stands for all nodes.
    pub(crate) fn covers(self, from: Option<NodeId>, to: Option<NodeId>) -> bool {
        (self.from.is_none() || self.from == from) && (self.to.is_none() || self.to == to)
    }
}

/// How many messages are late, and how long they take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lateness {
    /// The probability that a message is late.
    pub share_ppm: u32,
    /// The minimum delay of a late message, µs.
    pub min_us: u64,
    /// The maximum delay of a late message, µs; at least `min_us`.
    pub max_us: u64,
}

impl Verb {
    /// Returns whether the step makes some messages late, but not all.
    pub fn delays_only_some(&self) -> bool {
        matches!(self, Verb::Destabilize(lateness) if lateness.share_ppm < super::bounds::MILLION)
    }

    /// Returns whether this action cuts or restores links.
    pub fn changes_links(&self) -> bool {
        matches!(self, Verb::Partition { .. } | Verb::Heal | Verb::Cut { .. } | Verb::Join { .. })
    }

    /// Returns whether this action destabilises or stabilises the network.
    pub fn changes_stability(&self) -> bool {
        matches!(self, Verb::Destabilize(_) | Verb::Stabilize)
    }

    /// Returns whether this action only changes how the run is simulated, and so is no fault.
    pub fn changes_simulation(&self) -> bool {
        matches!(self, Verb::DisableTcp | Verb::FixDelay(_) | Verb::Suspend | Verb::HandBack)
    }

    /// Returns whether this action proposes a value.
    pub fn is_proposal(&self) -> bool {
        matches!(self, Verb::Propose { .. } | Verb::ProposeOnce { .. })
    }

    /// Returns whether this action starts or stops the adversary.
    pub fn changes_adversary(&self) -> bool {
        matches!(self, Verb::StartAdversary | Verb::StopAdversary)
    }

    /// Returns a copy with `map` applied to each node that the action targets, or the first error of `map`.
    pub fn map_nodes<E>(&self, map: impl Fn(NodeId) -> Result<NodeId, E>) -> Result<Verb, E> {
        let map_pattern = |pattern: &Pattern| {
            let from = pattern.from.map(&map).transpose()?;
            let to = pattern.to.map(&map).transpose()?;
            Ok(Pattern { from, to, ..*pattern })
        };
        let mut verb = self.clone();
        match &mut verb {
            Verb::Propose { node, .. }
            | Verb::ProposeOnce { node, .. }
            | Verb::Crash { node }
            | Verb::Restart { node, .. }
            | Verb::Pause { node }
            | Verb::Resume { node }
            | Verb::Slow { node, .. }
            | Verb::Skew { node, .. }
            | Verb::Fire { node, .. } => *node = map(*node)?,
            Verb::Cut { from, to } | Verb::Join { from, to } | Verb::SlowLink { from, to, .. } => {
                (*from, *to) = (map(*from)?, map(*to)?);
            }
            Verb::Partition { groups } => {
                for group in groups {
                    *group = group.iter().map(&map).collect::<Result<NodeSet, E>>()?;
                }
            }
            Verb::Drop { pattern, .. }
            | Verb::Duplicate { pattern, .. }
            | Verb::Delay { pattern, .. }
            | Verb::Deliver { pattern, .. } => *pattern = map_pattern(pattern)?,
            Verb::FixDelay(FixedDelay { from, to, .. }) => {
                *from = from.map(&map).transpose()?;
                *to = to.map(&map).transpose()?;
            }
            Verb::Heal | Verb::Settle | Verb::Expect { .. } | Verb::DisableTcp | Verb::Suspend | Verb::HandBack => {}
            Verb::Destabilize(_) | Verb::Stabilize | Verb::StartAdversary | Verb::StopAdversary => {}
        }
        Ok(verb)
    }
}

/// Selects the messages that match all given fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Pattern {
    /// The sender.
    pub from: Option<NodeId>,
    /// The receiver.
    pub to: Option<NodeId>,
    /// The kind: an index into the protocol's `Message::KINDS`.
    pub kind: Option<u8>,
    /// How many of the oldest matching messages to skip.
    pub skip: u32,
}

/// How many matching messages an action applies to, starting with the oldest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Count {
    /// This many.
    Number(u32),
    /// All messages in flight.
    All,
}

/// The limits that end a run, whichever is reached first. At least one is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Stop {
    /// The time limit, µs.
    pub at_us: Option<u64>,
    /// The event limit. [`bounds::EVENTS`] is the limit in any case.
    pub events: Option<u64>,
    /// Whether the run ends when it makes no more progress.
    pub quiescent: bool,
}

impl Stop {
    /// Returns the effective event limit, which never exceeds [`bounds::EVENTS`].
    pub fn max_events(&self) -> u64 {
        self.events.unwrap_or(bounds::EVENTS).min(bounds::EVENTS)
    }
}

impl Scenario {
    /// Returns the step that restores the usual delays. An asynchronous network in which some messages are late from the
    /// start returns to that state, because it has no GST.
    pub fn usual_delays(&self) -> Verb {
        if self.network.model != Model::Asynchronous {
            return Verb::Stabilize;
        }
        let mut at_start = self.script.iter().take_while(|step| matches!(step.at_us, None | Some(0)));
        at_start.find(|step| step.verb.delays_only_some()).map_or(Verb::Stabilize, |step| step.verb.clone())
    }
}
