//! Builds the parts of the headline (the text above the nodes) that all single-value consensus protocols share: who
//! has decided, who will learn the decision, and why there is none yet.

use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use consensus_protocols::protocol::{NodeId, NodeSet, TimingModel};
use consensus_simulation::diagnosis::{Cause, Diagnosis};
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::claims::decision::{DecisionClaim, DuelClaim};
use consensus_views::state::{run, violation};

/// Returns the generic summary, for a moment about which there is nothing protocol-specific to say.
pub(crate) fn summary(situation: Situation<'_>) -> Summary {
    if let Some(summary) = decided(situation) {
        return summary;
    }
    Summary::titled(undecided(situation.world)).with_body([DecisionClaim::Goal]).with_faults(situation)
}

/// Returns the claim about a run in which no node knows a decision.
pub(super) fn undecided(world: &World) -> DecisionClaim {
    let was_ever_decided = world.max_delivered_index() > 0;
    if was_ever_decided { DecisionClaim::Forgotten } else { DecisionClaim::Undecided }
}

/// Summarises which nodes have decided and whether the others can learn the value. Returns `None` if none has decided.
pub(crate) fn decided(situation: Situation<'_>) -> Option<Summary> {
    let Situation { world, cluster } = situation;
    let all = NodeId::all(cluster.nodes.len());
    let decision = |node: NodeId| world.application(node).delivered.get(0).map(|delivery| delivery.command.value);
    let decided_value = all.clone().find_map(decision)?;
    let deciders: NodeSet = all.filter(|node| decision(*node) == Some(decided_value)).collect();
    let value = world.values().show(decided_value);
    let node_count = cluster.nodes.len();
    let finality = situation.is_safe().then_some(DecisionClaim::Final);
    if deciders.len() == node_count && node_count > 1 {
        return Some(Summary::titled(DecisionClaim::Unanimous { all: node_count, value }).with_body(finality));
    }

    let mut summary = Summary::titled(DecisionClaim::Decided { deciders, value }).with_body(finality);
    // In a synchronous protocol, each node decides when its last round ends, and does not announce the decision.
    if world.scenario().protocol.timing != TimingModel::Synchronous {
        let undecided = run::running(world).iter().filter(|node| decision(*node).is_none()).collect();
        summary = add_learners(situation, summary, deciders, undecided);
    }
    Some(summary.with_body(situation.unavailable_nodes()))
}

/// Adds which of the `undecided` nodes will learn the value from the `deciders`, and which are cut off from them.
fn add_learners(situation: Situation<'_>, mut summary: Summary, deciders: NodeSet, undecided: NodeSet) -> Summary {
    let world = situation.world;
    let running = run::running(world);
    let (cut_off, connected): (NodeSet, NodeSet) =
        undecided.iter().partition(|node| situation.reachable(*node, running).is_disjoint(deciders));

    let keeps_running = !world.network().manual() && world.ended().is_none();
    if !connected.is_empty() && keeps_running && situation.is_safe() {
        summary = summary.with_body([DecisionClaim::WillLearn(connected)]);
    }
    if !cut_off.is_empty() {
        summary = summary.with_body([DecisionClaim::Apart(cut_off)]).with_suggestions(Suggestion::heal(world));
    }
    summary
}

/// Replaces `summary` with an explanation of the livelock if the run or its script ends with duelling proposers.
/// A run under the adversarial scheduler keeps `summary`, which already explains why there is no decision.
pub(super) fn explain_duel(situation: Situation<'_>, diagnosis: Option<&Diagnosis>, summary: Summary) -> Summary {
    let world = situation.world;
    let script_is_done = world.network().manual() && world.interventions().is_empty() && world.only_manual_steps_left();
    let is_over = script_is_done || world.ended().is_some();
    let was_ever_decided = world.max_delivered_index() > 0;
    if !is_over || was_ever_decided || world.network().adversarial() {
        return summary;
    }
    let Some(duel) = diagnosis.filter(|diagnosis| diagnosis.kind == Cause::Duel) else { return summary };
    Summary::titled(DecisionClaim::Undecided)
        .with_emphasis(Some(DuelClaim::Preempt(duel.nodes)))
        .with_body([DuelClaim::Livelock])
        .with_faults(situation)
        .with_suggestions(Suggestion::remedy(duel))
        .with_suggestions(summary.suggestions)
}

/// Summarises a run in which every proposer has crashed and the other nodes are idle. Returns `None` for other runs.
pub(super) fn without_proposers(situation: Situation<'_>) -> Option<Summary> {
    let world = situation.world;
    let proposers = proposers(world);
    let all_down = !proposers.is_empty() && proposers.is_subset(situation.cluster.crashed());
    let was_ever_decided = world.max_delivered_index() > 0;
    if !all_down || was_ever_decided || world.scenario().clients.is_some() || world.in_flight().next().is_some() {
        return None;
    }
    if !world.up().iter().all(|node| is_idle(world, node)) {
        return None;
    }
    let summary = Summary::titled(DecisionClaim::ProposersDown(proposers)).with_body([DecisionClaim::Goal]);
    if violation::outside_model(world).is_some() {
        return Some(summary);
    }
    let running = run::running(world);
    let best_connected = run::taking_part(world).iter().max_by_key(|node| situation.reachable(*node, running).len());
    Some(summary.with_suggestions(best_connected.map(|node| Suggestion::propose(world, node))))
}

/// Returns whether `node` has no pending work. Its timers count only once it has received a message.
fn is_idle(world: &World, node: NodeId) -> bool {
    if world.writing(node) || world.paused(node) {
        return false;
    }
    if world.timers(node).next().is_none() {
        return true;
    }
    !world.trace().events.iter().any(|event| event.node == node && event.kind == EventKind::Arrive)
}

/// Returns the nodes to which the script or the visitor proposes a value.
pub(super) fn proposers(world: &World) -> NodeSet {
    let visitor_verbs = world.interventions().iter().filter_map(|intervention| match &intervention.action {
        Action::Step(verb) => Some(verb),
        _ => None,
    });
    let verbs = world.scenario().script.iter().map(|step| &step.verb).chain(visitor_verbs);
    let nodes = verbs.filter_map(|verb| match verb {
        Verb::Propose { node, .. } | Verb::ProposeOnce { node, .. } => Some(*node),
        _ => None,
    });
    // An id outside the cluster denotes a role, such as "leader", which any node may have.
    let all = NodeSet::all(world.scenario().nodes.into());
    let possible_nodes = |node: NodeId| if node.0 < world.scenario().nodes { NodeSet::of(node) } else { all };
    nodes.map(possible_nodes).fold(NodeSet::default(), NodeSet::union)
}
