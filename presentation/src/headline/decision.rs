//! The account of a run that decides one value, as far as it is the same for all protocols.

use super::account::{Account, Situation};
use super::suggestion::Suggestion;
use crate::claims::{DecisionClaim, Verdict};
use crate::english;
use crate::state::violation;
use consensus_engine::diagnosis::{Cause, Diagnosis};
use consensus_engine::protocol::{NodeId, NodeSet, TimingModel};
use consensus_engine::scenario::{Action, Verb};
use consensus_engine::simulation::{EventKind, World};

/// What a duel means in a run that has broken no guarantee.
const LIVELOCK: &str = "This livelock costs progress, but not safety";

/// Returns the account of a run in which no protocol has anything particular to tell.
pub(crate) fn account(situation: Situation<'_>) -> Account {
    decided(situation).unwrap_or_else(|| {
        let title = if situation.world.frontier() == 0 { DecisionClaim::Undecided } else { DecisionClaim::Forgotten };
        Account::titled(title).saying([DecisionClaim::Goal]).saying(situation.absences()).saying(situation.cut())
    })
}

/// Returns who has decided and what becomes of the others, if a node has decided.
pub(crate) fn decided(situation: Situation<'_>) -> Option<Account> {
    let Situation { world, cluster } = situation;
    let all = NodeId::all(cluster.nodes.len());
    let decision = |node: NodeId| world.application(node).delivered.get(0).map(|delivery| delivery.command.value);
    let first = all.clone().find_map(decision)?;
    let deciders: NodeSet = all.filter(|node| decision(*node) == Some(first)).collect();
    let (value, n) = (world.values().show(first), cluster.nodes.len());
    let sound = situation.correct() && violation::outside_model(world).is_none();
    if deciders.len() == n && n > 1 {
        return Some(
            Account::titled(DecisionClaim::Unanimous { all: n, value }).saying(sound.then_some(DecisionClaim::Final)),
        );
    }
    let account =
        Account::titled(DecisionClaim::Decided { deciders, value }).saying(sound.then_some(DecisionClaim::Final));
    let running = situation.running();
    let (near, apart): (Vec<NodeId>, Vec<NodeId>) = (running.iter().filter(|node| decision(*node).is_none()))
        .partition(|node| situation.reached(*node, running).0 & deciders.0 != 0);
    // A synchronous protocol decides by the clock, and tells no node about it.
    let tells = world.scenario().protocol.timing != TimingModel::Synchronous;
    let will_learn = sound && tells && !near.is_empty() && !world.network().manual() && world.ended().is_none();
    let is_apart = tells && !apart.is_empty();
    let account = account
        .saying(will_learn.then(|| DecisionClaim::WillLearn(near.into_iter().collect())))
        .saying(is_apart.then(|| DecisionClaim::Apart(apart.into_iter().collect())))
        .saying(situation.absences());
    Some(account.suggesting((is_apart && !world.network().whole()).then(|| Suggestion::verb(Verb::Heal))))
}

/// Sums up a duel of proposers with which a run or its script ends. At any other moment, `account` stays as it is. So it does
/// for an adversary, whose account is a summary already.
pub(super) fn sum_up_duel(situation: Situation<'_>, diagnosis: Option<&Diagnosis>, account: Account) -> Account {
    let world = situation.world;
    let rests = world.network().manual() && world.interventions().is_empty() && world.only_manual_steps_left();
    let is_over = (rests || world.ended().is_some()) && !world.network().adversarial() && world.frontier() == 0;
    let Some(duel) = diagnosis.filter(|it| is_over && it.kind == Cause::Duel) else { return account };
    // The last ballot may still be open.
    let why = format!(
        "{} preempt each other: they take turns, and each new ballot interrupts the one before it.",
        english::nodes(duel.nodes)
    );
    Account::titled(DecisionClaim::Undecided)
        .stressing(Some(Verdict::Because(why)))
        .saying([Verdict::Because(LIVELOCK.to_owned())])
        .saying(situation.absences())
        .saying(situation.cut())
        .suggesting(Suggestion::remedy(duel))
        .suggesting(account.suggestions)
}

/// Returns the account of a run in which every proposer has crashed and no other node has a value to go on with.
pub(super) fn without_proposers(situation: Situation<'_>) -> Option<Account> {
    let world = situation.world;
    let proposers = proposers(world);
    let all_down = !proposers.is_empty() && proposers.0 & !situation.cluster.crashed().0 == 0;
    if !all_down || world.frontier() > 0 || world.scenario().clients.is_some() || world.in_flight().next().is_some() {
        return None;
    }
    let idle = |node: NodeId| {
        let untouched = || !world.trace().events.iter().any(|it| it.node == node && it.kind == EventKind::Arrive);
        !world.writing(node) && !world.paused(node) && (world.timers(node).next().is_none() || untouched())
    };
    let node = situation.taking_part().iter().max_by_key(|node| situation.reached(*node, situation.running()).len());
    world.up().iter().all(idle).then(|| {
        Account::titled(DecisionClaim::ProposersDown(proposers)).saying([DecisionClaim::Goal]).suggesting(
            node.filter(|_| violation::outside_model(world).is_none()).map(|node| Suggestion::propose(world, node)),
        )
    })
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
    let all: NodeSet = NodeId::all(world.scenario().nodes.into()).collect();
    nodes.fold(NodeSet::default(), |set, node| {
        NodeSet(set.0 | if node.0 < world.scenario().nodes { 1 << node.0 } else { all.0 })
    })
}
