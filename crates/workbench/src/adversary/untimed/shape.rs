//! The shape of an untimed run.

use crate::adversary::draw::{Kinds, Odds};
use crate::adversary::powers::{Fault, Powers};
use consensus_engine::protocol::{Problem, Purpose};
use consensus_engine::simulation::Random;

/// The habits of the adversary in one run, or in one branch of it.
#[derive(Clone)]
pub struct Shape {
    /// The most commands that a node gets at once.
    pub burst: u64,
    /// That an episode ends when its actor reaches the next stage of its work.
    pub interruption: Odds,
    /// That a node crashes and restarts before an episode, or between the effects of a handler.
    pub bounces: Odds,
    pub torn_handlers: Odds,
    /// That another node of the group acts at the same time as the actor.
    pub rivalry: Odds,
    /// That withheld messages arrive, at each occasion.
    pub old_messages: Odds,
    /// Whether a copy of a message can be withheld.
    pub duplicates: bool,
    /// That a message of the `troubled` kinds is withheld within the group.
    pub lateness: Odds,
    pub troubled: Kinds,
    /// The kinds that the program declares as answers.
    pub replies: Kinds,
    /// The kinds that are withheld because they spread a decision, and whether they still reach the actor.
    pub spreading: Kinds,
    pub actors_learn: bool,
    /// Whether messages arrive in any order, or the oldest first.
    pub shuffles: bool,
    /// Whether the run goes on while disks write.
    pub overlaps_writes: bool,
}

impl Shape {
    /// Draws a shape.
    pub fn draw(powers: &Powers, random: &mut Random) -> Shape {
        let restarts = powers.allows(Fault::Crash) && powers.restarts();
        let duplicates = powers.allows(Fault::Duplicate) || powers.scenario.network.duplication_ppm > 0;
        let troubled = Kinds::draw(random, powers.description.kinds.len());
        Shape {
            burst: random.one_of(&[1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 3, 5, 16]),
            interruption: Odds(random.one_of(&[3, 6, 9])),
            bounces: Odds::among(random, restarts, &[0, 0, 0, 6, 16]),
            torn_handlers: Odds::among(random, restarts, &[0, 0, 0, 5]),
            rivalry: Odds(random.one_of(&[0, 0, 0, 0, 0, 0, 0, 6])),
            old_messages: Odds(random.one_of(&[0, 0, 3, 8])),
            duplicates,
            lateness: Odds(random.one_of(if troubled == Kinds::ALL {
                &[0, 0, 0, 0, 0, 2]
            } else {
                &[0, 0, 0, 0, 6, 16]
            })),
            troubled,
            replies: (0..)
                .zip(&powers.description.kinds)
                .filter(|(_, kind)| kind.reply)
                .map(|(number, _)| number)
                .collect(),
            spreading: if Odds(15).hit(random) { spreading_kinds(powers) } else { Kinds::NONE },
            actors_learn: Odds(8).hit(random),
            shuffles: Odds(8).hit(random),
            overlaps_writes: Odds(1).hit(random),
        }
    }
}

/// Returns the kinds of messages that spread the decision of a consensus. Little can go wrong once all nodes know it.
fn spreading_kinds(powers: &Powers) -> Kinds {
    let description = powers.description;
    let spreads =
        |kind: &u8| description.learning.contains(kind) || description.purposes[usize::from(*kind)] == Purpose::Confirm;
    (0..description.kinds.len() as u8).filter(|kind| powers.problem() == Problem::Consensus && spreads(kind)).collect()
}
