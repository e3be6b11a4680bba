//! The random parameters of one timed run: which faults and requests the adversary (the fuzzer) injects, and how often.
//!
//! Each run omits some of the faults that the exercise allows, because one kind of fault often masks another. For
//! example, a node that crashes all the time never gets a long log.

use crate::adversary::budget::{Fault, FaultBudget};
use crate::adversary::draw::{Chance, KindSet};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::Random;

/// A run with more commands than this has no long outage and ends as early as it can. It would be too slow otherwise.
pub(crate) const FEW_COMMANDS: u64 = 8;

/// The minimum duration of a long outage.
pub(crate) const LONG_OUTAGE_MS: u64 = 4_000;

/// An action of the adversary: a fault, a repair or a burst of requests.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Move {
    /// Clients send commands.
    Request,
    /// One earlier fault is repaired.
    Recover,
    Crash,
    /// A node crashes, and restarts at once.
    Reboot,
    /// All running nodes crash, and restart at once.
    RebootAll,
    Pause,
    Partition,
    /// One or all links of a node fail in one direction.
    Cut,
    /// In-flight messages from one node are dropped.
    DropMessages,
}

impl Move {
    /// Returns the moves that the exercise allows, with their relative frequencies.
    fn weights(budget: &FaultBudget) -> impl Iterator<Item = (Move, usize)> {
        let restarts = budget.allows(Fault::Crash) && budget.restarts();
        let all = [
            (Move::Request, 8, budget.requests > 0),
            (Move::Recover, 4, true),
            (Move::Crash, 4, budget.allows(Fault::Crash)),
            (Move::Reboot, 3, restarts),
            (Move::RebootAll, 1, restarts),
            (Move::Pause, 1, budget.allows(Fault::Pause)),
            (Move::Partition, 5, budget.allows(Fault::Partition)),
            (Move::Cut, 3, budget.allows(Fault::Cut)),
            (Move::DropMessages, 3, budget.allows(Fault::Drop)),
        ];
        all.into_iter().filter_map(|(kind, weight, is_allowed)| is_allowed.then_some((kind, weight)))
    }

    /// Returns whether the move counts towards the exercise's limit on faults.
    pub(crate) fn is_fault(self) -> bool {
        !matches!(self, Move::Request | Move::Recover)
    }
}

/// The parameters of one run. A run that branches from another draws new ones.
#[derive(Clone)]
pub(crate) struct Profile {
    /// The number of moves to make.
    pub moves: u64,
    /// The moves to draw from, each repeated according to its weight.
    pub choices: Vec<Move>,
    /// The maximum number of client commands.
    pub commands: u64,
    /// If set, all commands of a broadcast protocol go to this node.
    pub sender: Option<NodeId>,
    /// Whether a fault lasts for many seconds.
    pub has_long_outage: bool,
    /// Whether the run continues to its deadline even if nothing is pending.
    pub runs_to_deadline: bool,
    /// The probability that a node crashes between the effects of a handler.
    pub crash_in_write: Chance,
    /// The message kinds to which `loss`, `delay` and `duplication` apply.
    pub affected_kinds: KindSet,
    pub loss: Chance,
    pub delay: Chance,
    pub duplication: Chance,
    /// Whether the copy of a message arrives much later than the original.
    pub delays_copies: bool,
}

impl Profile {
    /// Draws a profile for a cluster of size `nodes`. With `is_small`, it has only a few moves and commands.
    pub(crate) fn draw(budget: &FaultBudget, nodes: u8, is_small: bool, random: &mut Random) -> Profile {
        // Commands make a run slow, so only 1 run in 16 gets many, and 4 in 16 get a medium number.
        let commands = match random.below(16) {
            _ if is_small => random.within(1, 3),
            0 => random.within(budget.requests / 3, budget.requests),
            1..=4 => random.within(4, FEW_COMMANDS),
            _ => random.within(1, 4),
        };

        let mut choices = Vec::new();
        for (kind, weight) in Move::weights(budget) {
            // A factor of 0 disables the fault for this run.
            let factor = if kind.is_fault() { random.one_of(&[0, 1, 1, 2]) } else { random.one_of(&[1, 1, 2]) };
            choices.extend(std::iter::repeat_n(kind, weight * factor));
        }

        let affected_kinds = KindSet::draw(random, budget.description.kinds.len());
        // In sixteenths. The rates are higher if only one message kind is affected.
        let fault_rates = if affected_kinds == KindSet::ALL { [0, 0, 0, 1, 2, 4] } else { [0, 0, 0, 4, 8, 12] };
        // A `stays` condition applies after the deadline, so more runs must get that far.
        let full_length_chance = if budget.stays.is_some() { Chance::in_16(4) } else { Chance::in_16(1) };
        let has_few_commands = commands <= FEW_COMMANDS;
        Profile {
            moves: if is_small { random.within(2, 4) } else { random.within(2, 12) },
            choices,
            commands: commands.min(budget.requests),
            sender: if Chance::in_16(5).occurs(random) { Some(NodeId(random.below(nodes.into()) as u8)) } else { None },
            has_long_outage: has_few_commands && budget.until_ms > LONG_OUTAGE_MS && Chance::in_16(2).occurs(random),
            runs_to_deadline: has_few_commands && full_length_chance.occurs(random),
            crash_in_write: Chance::draw_if(random, budget.allows(Fault::Crash), &[0, 0, 4]),
            affected_kinds,
            loss: Chance::draw_if(random, budget.allows(Fault::Drop), &fault_rates),
            delay: Chance::draw_if(random, budget.allows(Fault::Delay), &fault_rates),
            duplication: Chance::draw_if(random, budget.allows(Fault::Duplicate), &fault_rates),
            delays_copies: budget.allows(Fault::Delay) && Chance::in_16(12).occurs(random),
        }
    }
}
