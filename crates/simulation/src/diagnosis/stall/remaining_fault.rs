//! Checks whether another fault would keep a run stalled after the suggested remedy, a list of script actions
//! ([`Verb`]s). The explanation of a stall promises progress only if no such fault remains.

use super::{has_partial_cuts, leaders, slowed_nodes};
use crate::diagnosis::quorum;
use crate::scenario::Verb;
use crate::simulation::{TimingAssumption, TooManyLiars, World};
use consensus_protocols::protocol::{NodeSet, Problem};

/// A fault that can keep a run stalled after a remedy.
#[derive(Clone, Copy)]
pub(super) enum RemainingFault {
    TooFewVoters,
    TooFewHonest,
    CutLinks,
    /// An adversary withholds messages.
    Adversary,
    /// The network has not reached its global stabilisation time (GST).
    Unstable,
    Slowed(NodeSet),
    /// The scenario violates this timing assumption.
    Timing(TimingAssumption),
    HeldMessages,
    /// A script step such as `drop` or `delay` still applies to future messages.
    MessageRules,
    MembershipChange,
    /// No running node is asked to propose a value.
    AbsentProposers,
    /// The run uses a deliberately broken variant of the protocol.
    BrokenVariant,
}

impl RemainingFault {
    /// Returns a fault that remains after the steps of `remedy`, or `None` if the protocol must then make progress.
    pub fn after(world: &World, remedy: &[Verb]) -> Option<RemainingFault> {
        let revived = revived_by(remedy);
        let running = world.running().union(revived);
        let voters = leaders::participants(world).union(revived).difference(quorum::learners(world));
        if voters.len() < world.quorum() {
            return Some(RemainingFault::TooFewVoters);
        }
        // This is a prediction, so a Byzantine node counts even if it has not misbehaved yet.
        let honest_voters = voters.difference(world.byzantine_config().nodes);
        if TooManyLiars::of(world.scenario()).is_some() || honest_voters.len() < world.quorum() {
            return Some(RemainingFault::TooFewHonest);
        }
        if !remedy.contains(&Verb::Heal) && cuts_can_stall(world, running, honest_voters) {
            return Some(RemainingFault::CutLinks);
        }
        if let Some(delay) = remaining_delay(world, remedy, running) {
            return Some(delay);
        }
        if world.clients().waiting_commands().any(|(command, _)| command.value.membership().is_some()) {
            return Some(RemainingFault::MembershipChange);
        }
        if world.scenario().protocol.problem == Problem::Consensus && proposers(world).is_disjoint(running) {
            return Some(RemainingFault::AbsentProposers);
        }
        (world.scenario().variant != "correct").then_some(RemainingFault::BrokenVariant)
    }
}

/// Returns the nodes that `remedy` restarts or resumes.
fn revived_by(remedy: &[Verb]) -> NodeSet {
    let revived = remedy.iter().filter_map(|verb| match *verb {
        Verb::Restart { node, .. } | Verb::Resume { node } => Some(node),
        _ => None,
    });
    revived.collect()
}

/// Returns the nodes that a client is asking to propose a value, or that the script asks at any time.
fn proposers(world: &World) -> NodeSet {
    let scripted = world.scenario().script.iter().filter_map(|step| match step.verb {
        Verb::Propose { node, .. } => Some(node),
        _ => None,
    });
    world.clients().waiting_commands().map(|(_, node)| node).chain(scripted).collect()
}

/// Returns whether the cuts between the `running` nodes can prevent progress.
fn cuts_can_stall(world: &World, running: NodeSet, voters: NodeSet) -> bool {
    if has_partial_cuts(world, running) {
        return true;
    }
    // The clients of a log find the side with a quorum. Other clients stay with one node, which can be on any side.
    if world.scenario().protocol.problem == Problem::Replication {
        world.largest_neighborhood(voters).len() < world.quorum()
    } else {
        world.largest_neighborhood(running) != running
    }
}

/// Finds a reason why messages between the `running` nodes can still miss their timeouts after `remedy`.
fn remaining_delay(world: &World, remedy: &[Verb], running: NodeSet) -> Option<RemainingFault> {
    // A manual scheduler ignores delays, and a single node sends no message over the network.
    if world.network().manual() || world.scenario().nodes == 1 {
        return None;
    }
    if world.has_active_adversary() && !remedy.contains(&Verb::StopAdversary) {
        return Some(RemainingFault::Adversary);
    }
    if world.is_unstable() && !remedy.contains(&Verb::Stabilize) {
        return Some(RemainingFault::Unstable);
    }
    let slowed = slowed_nodes(world, running);
    if !super::speed_up(world, slowed).iter().all(|step| remedy.contains(step)) {
        return Some(RemainingFault::Slowed(slowed));
    }
    if world.in_flight().any(|(_, flight)| flight.held && !world.is_withheld(flight.id)) {
        return Some(RemainingFault::HeldMessages);
    }
    if world.has_message_rules() {
        return Some(RemainingFault::MessageRules);
    }
    world.timing_breaches().first().map(|breach| RemainingFault::Timing(breach.assumption))
}
