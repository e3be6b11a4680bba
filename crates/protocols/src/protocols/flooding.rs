//! The rounds of the synchronous model, which FloodSet and its log share.
//!
//! Rounds are counted by timers alone, from the start of the node. A node is idle during an initial round 0. A node
//! that restarts takes no further part, if its disk shows that it has run before. Restarts are outside the fault model.

use crate::protocol::pseudocode::Operand;
use crate::protocol::{Command, Context, NodeId, NodeSet, Protocol, Setting, Setup, Stable, Timer};

/// The length of a round, if it is not derived from Δ.
pub const ROUND_MS: Setting = Setting::integer("round_ms", 100, 1..=60_000)
    .about("Length of a round if Δ is unknown. In the synchronous model, a round lasts 2Δ unless this is set.");

/// Returns the length of a round in microseconds.
pub fn round_us(setup: &Setup<'_>) -> u64 {
    let is_explicit = setup.given.iter().any(|(name, _)| *name == ROUND_MS.name);
    match setup.delta {
        // A step and a message each take at most Δ. The extra microsecond lets the last message arrive before the round
        // ends.
        Some(delta) if !is_explicit => 2 * delta + 1,
        _ => setup.us(ROUND_MS.name),
    }
}

/// FloodSet's set W of known values, as the operand of a reported rule.
pub(super) struct Set<'a>(pub &'a [Command]);

impl From<Set<'_>> for Operand {
    fn from(set: Set<'_>) -> Operand {
        Operand::Values(set.0.iter().map(|command| command.value).collect())
    }
}

/// The only timer: a round is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Round;

impl Timer for Round {
    const ALL: &'static [(Self, &'static str)] = &[(Round, "Round")];
}

/// The data that survives a crash. In the crash-stop model, a restarted node only learns that it must not take part.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The number of rounds that the node has begun, including the idle round 0. It is 0 if the node has never run.
    pub begun: u32,
}

/// One write: the number of rounds that have begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Begun(pub u32);

impl Stable for Disk {
    type Write = Begun;

    fn apply(&mut self, write: &Begun) {
        self.begun = write.0;
    }
}

/// A node's progress through the rounds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Rounds {
    pub me: NodeId,
    /// The cluster size.
    pub n: u8,
    /// The number of rounds that the node has begun, including the idle round 0.
    pub begun: u32,
    /// Whether the node has restarted. It then takes no part.
    pub stopped: bool,
    /// The current consensus instance, from 0. Each instance takes f + 1 rounds.
    pub instance: u32,
    /// The round within the instance, from 1 to f + 1, or 0 before the first round.
    pub round: u32,
    /// The nodes whose set of this round has arrived.
    pub heard: NodeSet,
}

impl Rounds {
    /// Starts the wait before the first round, unless the node has run before.
    pub(super) fn start<P>(me: NodeId, n: u8, round_us: u64, disk: &Disk, ctx: &mut Context<P>) -> Rounds
    where
        P: Protocol<Timer = Round, Stable = Disk>,
    {
        let stopped = disk.begun > 0;
        if !stopped {
            ctx.set_timer(Round, round_us, round_us);
            ctx.persist(Begun(1));
        }
        Rounds { me, n, begun: disk.begun.max(1), stopped, instance: 0, round: 0, heard: NodeSet::default() }
    }

    /// Begins the next round. The timer is set before any write, so the round ends on time however long the disk takes.
    pub(crate) fn begin<P: Protocol<Timer = Round>>(&mut self, round_us: u64, ctx: &mut Context<P>) {
        self.round += 1;
        self.begun += 1;
        self.heard = NodeSet::default();
        ctx.set_timer(Round, round_us, round_us);
    }

    /// Makes the next round the first one of the next instance.
    pub(crate) fn end_instance(&mut self) {
        self.instance += 1;
        self.round = 0;
    }

    /// Returns whether this round of this instance is over.
    pub(crate) fn is_over(&self, instance: u32, round: u32) -> bool {
        (instance, round) < (self.instance, self.round)
    }

    /// Sends `message` to all others. A write comes between the first message and the rest, so that a node can crash, as in
    /// the textbook, after it has reached only some nodes.
    pub(crate) fn flood<P: Protocol<Stable = Disk>>(&self, message: &P::Message, ctx: &mut Context<P>) {
        for i in 1..self.n {
            ctx.send(NodeId((self.me.0 + i) % self.n), message.clone());
            if i == 1 {
                ctx.persist(Begun(self.begun));
            }
        }
    }
}
