//! Adds Byzantine nodes ("liars" in the settings) to a randomly generated scenario, if its protocol tolerates them.
//!
//! A Byzantine node equivocates by running as two twins, each of which talks to a different part of the cluster.

use super::faults::MS;
use consensus_protocols::protocol::SettingValue;
use consensus_protocols::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE, tolerable};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::Random;

/// A separate random stream, so that these settings do not affect the scenario's other draws.
const RANDOM_STREAM: u64 = 0x4c69_6172_7300;

/// Adds the maximum tolerated number of Byzantine nodes to four scenarios in five. They start to equivocate before
/// `healed_at` µs, when the temporary faults end, and never stop.
pub(super) fn add(scenario: &mut Scenario, healed_at: u64, seed: u64) {
    let nodes = u64::from(scenario.nodes);
    let mut random = Random::stream(seed, RANDOM_STREAM);
    let count = tolerable(nodes as usize) as u64;
    if !scenario.protocol.tolerates_byzantine_faults() || count == 0 || random.below(5) == 0 {
        return;
    }
    // Favour node 0: as the first primary, it can do the most harm.
    let first_byzantine = zero_or_below(&mut random, nodes);
    // A bit mask of the nodes that hear the second twin. 0 selects the upper half of the honest nodes.
    let second_twin_peers = zero_or_below(&mut random, 1 << nodes);
    let start_ms = zero_or_below(&mut random, healed_at / MS);
    let settings = [
        (LIARS.name, count),
        (FIRST_LIAR.name, first_byzantine),
        (SECOND_FACE.name, second_twin_peers),
        (LIE_FROM_MS.name, start_ms),
    ];
    scenario.settings.extend(settings.map(|(name, value)| (name, SettingValue::Integer(value))));
}

/// Returns 0 half of the time, and otherwise a random number below `bound`. Always makes two draws.
fn zero_or_below(random: &mut Random, bound: u64) -> u64 {
    random.below(2) * random.below(bound)
}
