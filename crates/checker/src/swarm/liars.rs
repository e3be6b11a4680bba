//! Liars for the runs of a protocol that tolerates them.

use consensus_protocols::protocol::SettingValue;
use consensus_protocols::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE, tolerable};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::Random;

/// Adds as many liars as the protocol tolerates to most runs. They begin before `storm_ends`, µs, and never stop.
pub(super) fn add(scenario: &mut Scenario, storm_ends: u64, seed: u64) {
    let (nodes, mut random) = (u64::from(scenario.nodes), Random::stream(seed, 0x4c69_6172_7300));
    let count = tolerable(nodes as usize) as u64;
    if !scenario.protocol.tolerates_liars() || count == 0 || random.below(5) == 0 {
        return;
    }
    // The first primary is the liar that can do most harm.
    let first = random.below(2) * random.below(nodes);
    let drawn = [
        (LIARS.name, count),
        (FIRST_LIAR.name, first),
        (SECOND_FACE.name, random.below(2) * random.below(1 << nodes)),
        (LIE_FROM_MS.name, random.below(2) * random.below(storm_ends / 1000)),
    ];
    scenario.settings.extend(drawn.map(|(name, value)| (name, SettingValue::Integer(value))));
}
