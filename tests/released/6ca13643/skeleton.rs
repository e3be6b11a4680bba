//! A minimal protocol to copy as the starting point for a new one. Each node only sends `Hello` to the others.
//!
//! `docs/adding-a-protocol.md` explains how to extend and register it.

use consensus_engine::protocol::*;

/// A node's persistent state, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk;

impl Stable for Disk {
    type Write = ();

    fn apply(&mut self, _: &()) {}
}

/// The messages that nodes send to each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SkeletonMessage {
    Hello,
}

impl Message for SkeletonMessage {
    const KINDS: &'static [MessageKind] = &[MessageKind::new("Hello", "HEL")];

    fn kind(&self) -> u8 {
        match self {
            SkeletonMessage::Hello => 0,
        }
    }

    fn contents(&self) -> Contents {
        Contents::new(Purpose::Alive)
    }
}

/// The timers that a node can set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SkeletonTimer {
    Repeat,
}

impl Timer for SkeletonTimer {
    const ALL: &'static [(Self, &'static str)] = &[(SkeletonTimer::Repeat, "Repeat")];
}

/// The in-memory state of one node, which a crash erases.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Skeleton;

impl Protocol for Skeleton {
    /// The number of nodes.
    type Config = usize;
    type Message = SkeletonMessage;
    type Timer = SkeletonTimer;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        id: "skeleton",
        title: "Skeleton",
        about: "Its nodes greet each other.",
        problem: Problem::Replication,
        timing: TimingModel::PartiallySynchronous,
        values: &[],
        liveness_condition: LivenessCondition::AllNodes,
        epoch_word: None,
        position_word: "position",
        leader_word: None,
        fifo_channels: false,
        promises: &["State Machine Safety"],
        variants: &[],
        settings: &[],
        restarts: true,
        liveness_bound: (10_000, 40),
    };

    fn configure(setup: &Setup<'_>) -> Result<usize, String> {
        Ok(setup.nodes)
    }

    fn start(nodes: &usize, me: NodeId, _: &Disk, ctx: &mut Context<Self>) -> Self {
        for other in NodeId::all(*nodes).filter(|node| *node != me) {
            ctx.send(other, SkeletonMessage::Hello);
        }
        Skeleton
    }

    fn on_message(&mut self, _: &usize, _: NodeId, _: SkeletonMessage, _: &mut Context<Self>) {}

    fn on_timer(&mut self, _: &usize, _: SkeletonTimer, _: &mut Context<Self>) {}

    fn on_request(&mut self, _: &usize, _: Command, _: &mut Context<Self>) {}
}

impl Inspect for Skeleton {}

impl Reductions for Skeleton {}

/// Runs three nodes for a second.
pub fn main() -> Result<(), Box<dyn std::error::Error>> {
    use consensus_engine::{erased::AnyProtocol, scenario, session::Session};

    let scenario =
        scenario::default_scenario(AnyProtocol::of::<Skeleton>(), scenario::Model::PartiallySynchronous, 3, 1);
    let mut session = Session::try_new(scenario)?;
    session.play(1_000_000, u32::MAX);
    println!("{} messages were sent", session.head().trace().messages.len());
    Ok(())
}
