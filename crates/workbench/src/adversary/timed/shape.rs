//! The shape of a timed run. Each run leaves out some of what the exercise allows, because one kind of fault often hides
//! another: a node that crashes all the time never gets a long log.

use crate::adversary::draw::{Kinds, Odds};
use crate::adversary::powers::{Fault, Powers};
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::Random;

/// Runs with more commands than these have neither a long absence nor a quiet ending, which would take too long.
pub const FEW_COMMANDS: u64 = 8;

/// The shortest long absence.
pub const LONG_MS: u64 = 4_000;

/// A move.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Move {
    /// Clients send commands.
    Request,
    /// A fault ends.
    Recover,
    Crash,
    /// A node crashes, and restarts at once.
    Bounce,
    /// All nodes do.
    Blackout,
    Pause,
    Partition,
    Cut,
    /// Messages of a node that are under way do not arrive.
    Lose,
}

impl Move {
    /// Returns the moves that the exercise allows, and how often each is made.
    pub fn weights(powers: &Powers) -> impl Iterator<Item = (Move, usize)> {
        let restarts = powers.allows(Fault::Crash) && powers.restarts();
        let all = [
            (Move::Request, 8, powers.requests > 0),
            (Move::Recover, 4, true),
            (Move::Crash, 4, powers.allows(Fault::Crash)),
            (Move::Bounce, 3, restarts),
            (Move::Blackout, 1, restarts),
            (Move::Pause, 1, powers.allows(Fault::Pause)),
            (Move::Partition, 5, powers.allows(Fault::Partition)),
            (Move::Cut, 3, powers.allows(Fault::Cut)),
            (Move::Lose, 3, powers.allows(Fault::Drop)),
        ];
        all.into_iter().filter_map(|(next, weight, is_allowed)| is_allowed.then_some((next, weight)))
    }

    /// Returns whether it counts as a fault.
    pub fn is_fault(self) -> bool {
        !matches!(self, Move::Request | Move::Recover)
    }
}

/// The habits of the adversary in one run, or in one branch of it.
#[derive(Clone)]
pub struct Shape {
    pub moves: u64,
    /// Each move as often as it has weight.
    pub choices: Vec<Move>,
    pub commands: u64,
    /// The node that gets all commands of a broadcast.
    pub sender: Option<NodeId>,
    /// Whether a fault lasts for many seconds.
    pub has_long_absence: bool,
    /// Whether the run is watched until its deadline and beyond, although nothing is pending.
    pub has_quiet_ending: bool,
    /// That a node crashes between the effects of a handler.
    pub torn_handlers: Odds,
    /// The kinds of messages that are lost, late or duplicated.
    pub troubled: Kinds,
    pub loss: Odds,
    pub lateness: Odds,
    pub duplication: Odds,
    /// Whether the copy of a message arrives much later than the original.
    pub delays_copies: bool,
}

impl Shape {
    /// Draws a shape for `nodes` nodes. A small one has a few moves and commands.
    pub fn draw(powers: &Powers, nodes: u8, is_small: bool, random: &mut Random) -> Shape {
        let commands = match random.below(16) {
            _ if is_small => random.within(1, 3),
            0 => random.within(powers.requests / 3, powers.requests),
            1..=4 => random.within(4, FEW_COMMANDS),
            _ => random.within(1, 4),
        };
        let mut choices = Vec::new();
        for (next, weight) in Move::weights(powers) {
            let factor = if next.is_fault() { random.one_of(&[0, 1, 1, 2]) } else { random.one_of(&[1, 1, 2]) };
            choices.extend(std::iter::repeat_n(next, weight * factor));
        }
        let troubled = Kinds::draw(random, powers.description.kinds.len());
        let noise = if troubled == Kinds::ALL { [0, 0, 0, 1, 2, 4] } else { [0, 0, 0, 4, 8, 12] };
        let is_light = commands <= FEW_COMMANDS;
        Shape {
            moves: if is_small { random.within(2, 4) } else { random.within(2, 12) },
            choices,
            commands: commands.min(powers.requests),
            sender: Odds(5).hit(random).then(|| NodeId(random.below(nodes.into()) as u8)),
            has_long_absence: is_light && powers.until_ms > LONG_MS && Odds(2).hit(random),
            has_quiet_ending: is_light && Odds(if powers.stays.is_some() { 4 } else { 1 }).hit(random),
            torn_handlers: Odds::among(random, powers.allows(Fault::Crash), &[0, 0, 4]),
            troubled,
            loss: Odds::among(random, powers.allows(Fault::Drop), &noise),
            lateness: Odds::among(random, powers.allows(Fault::Delay), &noise),
            duplication: Odds::among(random, powers.allows(Fault::Duplicate), &noise),
            delays_copies: powers.allows(Fault::Delay) && Odds(12).hit(random),
        }
    }
}
