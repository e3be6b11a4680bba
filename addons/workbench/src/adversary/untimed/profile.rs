//! The random parameters of one untimed run, in which the adversary (the fuzzer) schedules every event.
//!
//! Such a run is a series of *episodes*. In each, one node, the *actor*, drives the protocol within a *group* of nodes,
//! and messages to or from other nodes are withheld.

use crate::adversary::budget::{Fault, FaultBudget};
use crate::adversary::draw::{Chance, KindSet};
use consensus_protocols::protocol::{Problem, Purpose};
use consensus_simulation::simulation::Random;

/// The parameters of one run. A run that branches from another draws new ones.
#[derive(Clone)]
pub(crate) struct Profile {
    /// The maximum number of commands that a node gets at once.
    pub burst: u64,
    /// The probability that an episode ends when its actor completes a protocol phase, such as an election.
    pub interruption: Chance,
    /// The probability that a node crashes and restarts before an episode.
    pub reboot: Chance,
    /// The probability that a node crashes and restarts between the effects of a handler.
    pub crash_in_write: Chance,
    /// The probability that another node of the group acts at the same time as the actor.
    pub contention: Chance,
    /// The probability that withheld messages are delivered, at each opportunity.
    pub stale_delivery: Chance,
    /// Whether messages are duplicated on delivery, so that the copy can arrive later.
    pub duplicates: bool,
    /// The probability that a message of the `affected_kinds` is withheld even within the group.
    pub delay: Chance,
    pub affected_kinds: KindSet,
    /// The message kinds that the program declares as replies.
    pub replies: KindSet,
    /// The message kinds that are withheld because they announce a decision.
    pub hidden_kinds: KindSet,
    /// Whether the `hidden_kinds` still reach the actor.
    pub actors_learn: bool,
    /// Whether messages arrive in random order rather than oldest first.
    pub shuffles: bool,
    /// Whether other events can happen while a disk write is pending.
    pub overlaps_writes: bool,
}

impl Profile {
    /// Draws a profile. A value is repeated in a list to make it more likely, so most runs disable most faults.
    pub(crate) fn draw(budget: &FaultBudget, random: &mut Random) -> Profile {
        let restarts = budget.allows(Fault::Crash) && budget.restarts();
        let duplicates = budget.allows(Fault::Duplicate) || budget.scenario.network.duplication_ppm > 0;
        let affected_kinds = KindSet::draw(random, budget.description.kinds.len());
        let delay_rates = if affected_kinds == KindSet::ALL { [0, 0, 0, 0, 0, 2] } else { [0, 0, 0, 0, 6, 16] };
        let replies =
            (0..).zip(&budget.description.kinds).filter(|(_, kind)| kind.reply).map(|(index, _)| index).collect();
        Profile {
            burst: random.one_of(&[1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 3, 5, 16]),
            interruption: Chance::in_16(random.one_of(&[3, 6, 9])),
            reboot: Chance::draw_if(random, restarts, &[0, 0, 0, 6, 16]),
            crash_in_write: Chance::draw_if(random, restarts, &[0, 0, 0, 5]),
            contention: Chance::in_16(random.one_of(&[0, 0, 0, 0, 0, 0, 0, 6])),
            stale_delivery: Chance::in_16(random.one_of(&[0, 0, 3, 8])),
            duplicates,
            delay: Chance::in_16(random.one_of(&delay_rates)),
            affected_kinds,
            replies,
            hidden_kinds: if Chance::in_16(15).occurs(random) { decision_kinds(budget) } else { KindSet::NONE },
            actors_learn: Chance::HALF.occurs(random),
            shuffles: Chance::HALF.occurs(random),
            overlaps_writes: Chance::in_16(1).occurs(random),
        }
    }
}

/// Returns the message kinds that announce a consensus decision. Few bugs can show once all nodes know the decision.
fn decision_kinds(budget: &FaultBudget) -> KindSet {
    if budget.problem() != Problem::Consensus {
        return KindSet::NONE;
    }
    let description = budget.description;
    let announces_decision =
        |kind: &u8| description.learning.contains(kind) || description.purposes[usize::from(*kind)] == Purpose::Confirm;
    (0..description.kinds.len() as u8).filter(announces_decision).collect()
}
