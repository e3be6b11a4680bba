//! The summary of a run that decides one value, as far as it is the same for all protocols.

use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use crate::claims::decision::{DecisionClaim, DuelClaim};
use crate::state::{run, violation};
use consensus_engine::diagnosis::{Cause, Diagnosis};
use consensus_engine::protocol::{NodeId, NodeSet, TimingModel};
use consensus_engine::scenario::{Action, Verb};
use consensus_engine::simulation::{EventKind, World};

/// Returns the summary of a run in which no protocol has anything particular to tell.
pub(crate) fn summary(situation: Situation<'_>) -> Summary {
    let undecided = || Summary::titled(undecided(situation.world)).saying([DecisionClaim::Goal]);
    decided(situation).unwrap_or_else(|| undecided().saying_faults(situation))
}

/// Returns the claim about a run in which no node knows a decision.
pub(super) fn undecided(world: &World) -> DecisionClaim {
    if world.frontier() == 0 { DecisionClaim::Undecided } else { DecisionClaim::Forgotten }
}

/// Returns who has decided and what becomes of the others, if a node has decided.
pub(crate) fn decided(situation: Situation<'_>) -> Option<Summary> {
    let Situation { world, cluster } = situation;
    let all = NodeId::all(cluster.nodes.len());
    let decision = |node: NodeId| world.application(node).delivered.get(0).map(|delivery| delivery.command.value);
    let first = all.clone().find_map(decision)?;
    let deciders: NodeSet = all.filter(|node| decision(*node) == Some(first)).collect();
    let (value, n) = (world.values().show(first), cluster.nodes.len());
    let is_final = situation.is_safe().then_some(DecisionClaim::Final);
    if deciders.len() == n && n > 1 {
        return Some(Summary::titled(DecisionClaim::Unanimous { all: n, value }).saying(is_final));
    }
    let running = run::running(situation.world);
    let undecided = running.iter().filter(|node| decision(*node).is_none());
    let (apart, near): (NodeSet, NodeSet) =
        undecided.partition(|node| situation.reached(*node, running).is_disjoint(deciders));
    // A synchronous protocol decides by the clock, and tells no node about it.
    let tells = world.scenario().protocol.timing != TimingModel::Synchronous;
    let will_learn =
        situation.is_safe() && tells && !near.is_empty() && !world.network().manual() && world.ended().is_none();
    let is_apart = tells && !apart.is_empty();
    let summary = Summary::titled(DecisionClaim::Decided { deciders, value })
        .saying(is_final)
        .saying(will_learn.then_some(DecisionClaim::WillLearn(near)))
        .saying(is_apart.then_some(DecisionClaim::Apart(apart)))
        .saying(situation.absences());
    Some(if is_apart { summary.suggesting(Suggestion::heal(world)) } else { summary })
}

/// Sums up a duel of proposers with which a run or its script ends. At any other moment, `summary` stays as it is. So it does
/// for an adversary, whose headline sums up the run already.
pub(super) fn sum_up_duel(situation: Situation<'_>, diagnosis: Option<&Diagnosis>, summary: Summary) -> Summary {
    let world = situation.world;
    let rests = world.network().manual() && world.interventions().is_empty() && world.only_manual_steps_left();
    let is_over = (rests || world.ended().is_some()) && !world.network().adversarial() && world.frontier() == 0;
    let Some(duel) = diagnosis.filter(|cause| is_over && cause.kind == Cause::Duel) else { return summary };
    Summary::titled(DecisionClaim::Undecided)
        .stressing(Some(DuelClaim::Preempt(duel.nodes)))
        .saying([DuelClaim::Livelock])
        .saying_faults(situation)
        .suggesting(Suggestion::remedy(duel))
        .suggesting(summary.suggestions)
}

/// Returns the summary of a run in which every proposer has crashed and no other node has a value to go on with.
pub(super) fn without_proposers(situation: Situation<'_>) -> Option<Summary> {
    let world = situation.world;
    let proposers = proposers(world);
    let all_down = !proposers.is_empty() && proposers.is_subset(situation.cluster.crashed());
    if !all_down || world.frontier() > 0 || world.scenario().clients.is_some() || world.in_flight().next().is_some() {
        return None;
    }
    let idle = |node: NodeId| {
        let untouched =
            || !world.trace().events.iter().any(|event| event.node == node && event.kind == EventKind::Arrive);
        !world.writing(node) && !world.paused(node) && (world.timers(node).next().is_none() || untouched())
    };
    let node = run::taking_part(situation.world)
        .iter()
        .max_by_key(|node| situation.reached(*node, run::running(situation.world)).len());
    let is_within_model = violation::outside_model(world).is_none();
    let propose = if is_within_model { node.map(|node| Suggestion::propose(world, node)) } else { None };
    let summary = Summary::titled(DecisionClaim::ProposersDown(proposers)).saying([DecisionClaim::Goal]);
    world.up().iter().all(idle).then(|| summary.suggesting(propose))
}

/// Returns the nodes to which the script or the visitor proposes a value.
fn proposers(world: &World) -> NodeSet {
    let done = world.interventions().iter().filter_map(|intervention| match &intervention.action {
        Action::Step(verb) => Some(verb),
        _ => None,
    });
    let verbs = world.scenario().script.iter().map(|step| &step.verb).chain(done);
    let nodes = verbs.filter_map(|verb| match verb {
        Verb::Propose { node, .. } | Verb::ProposeOnce { node, .. } => Some(*node),
        _ => None,
    });
    // A role, such as "leader", can stand for any node.
    let all = NodeSet::all(world.scenario().nodes.into());
    let named = |node: NodeId| if node.0 < world.scenario().nodes { NodeSet::of(node) } else { all };
    nodes.map(named).fold(NodeSet::default(), NodeSet::union)
}
