//! What kind of protocol a run has: a built-in one, a broken variant, or a program that a visitor has written.

use consensus_engine::erased::AnyProtocol;
use consensus_engine::erased::program::JAVASCRIPT;
use consensus_engine::properties::Assumption;
use consensus_engine::protocol::liars::Liars;
use consensus_engine::protocol::{Problem, ProtocolInfo};
use consensus_engine::scenario::Scenario;
use consensus_engine::simulation::World;

/// The id of the variant that keeps all rules.
pub const CORRECT: &str = "correct";

/// Returns whether a scenario runs a variant that leaves out a rule.
pub fn is_broken_variant(scenario: &Scenario) -> bool {
    scenario.variant != CORRECT
}

/// Returns the rule that the variant of a scenario leaves out, in a sentence.
pub fn missing_rule(scenario: &Scenario) -> Option<&'static str> {
    scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant).map(|variant| variant.rule)
}

/// Returns whether a protocol is a log that commits by messages from all nodes to all, and not by one node's count.
pub fn commits_all_to_all(protocol: &AnyProtocol) -> bool {
    protocol.is_leaderless_log() || protocol.problem == Problem::Replication && protocol.model().all_to_all
}

/// Returns whether the entries of a log are chosen before a node commits them. A program does not state its condition for that.
pub fn has_chosen_step(protocol: &AnyProtocol) -> bool {
    protocol.problem == Problem::Replication && !protocol.is_leaderless_log() && !is_script(protocol)
}

/// Returns whether a protocol was written in JavaScript.
pub fn is_script(protocol: &ProtocolInfo) -> bool {
    protocol.id == JAVASCRIPT
}

/// Returns whether the protocol of a run is known to be correct: it is one of ours, with all its rules, and has no more
/// liars than it tolerates.
pub fn is_correct_built_in(scenario: &Scenario) -> bool {
    let tolerated = scenario.protocol.tolerated_liars(scenario.nodes.into());
    let has_few_liars = Liars::read(&scenario.setup()).is_ok_and(|liars| liars.nodes.len() <= tolerated);
    !is_broken_variant(scenario) && !is_script(scenario.protocol) && has_few_liars
}

/// Returns whether a chosen entry is sure to stay: the protocol is correct, and no node has lost its disk.
pub fn keeps_chosen_entries(world: &World) -> bool {
    is_correct_built_in(world.scenario()) && !world.ledger().is_broken(Assumption::StableStorage)
}

/// Returns whether the protocol may have no leaders at all: it is a leaderless log, or it was written in JavaScript and none of its
/// nodes has led.
pub fn may_be_leaderless(world: &World) -> bool {
    let protocol = world.scenario().protocol;
    protocol.is_leaderless_log() || is_script(protocol) && world.leaderships().is_empty()
}
