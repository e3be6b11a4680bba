//! The summary of a broadcast.

use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::words;
use crate::claims::{BroadcastClaim, OrderClaim, Statement};
use crate::interventions;
use crate::protocols::broadcast::orders::Orders;
use crate::state::run;
use consensus_engine::diagnosis::{Cause, Diagnosis};
use consensus_engine::properties::{Assumption, Name};
use consensus_engine::protocol::{NodeId, NodeSet, Problem};
use consensus_engine::scenario::Verb;
use consensus_engine::simulation::{FIRST_ONE_SHOT, World};

/// Explains why a broadcast cannot go on without a change. Returns `None` if the diagnosis is not about a broadcast.
pub(super) fn blocked(situation: Situation<'_>, diagnosis: &Diagnosis) -> Option<Summary> {
    let world = situation.world;
    Some(match diagnosis.kind {
        Cause::NodeMissing => {
            let mut claims = OrderClaim::about(world).into_iter();
            Summary::titled(claims.next()?).saying(situation.absences()).saying(claims)
        }
        Cause::SequencerDown | Cause::SequencerPaused => {
            let crashed = diagnosis.kind == Cause::SequencerDown;
            Summary::titled(BroadcastClaim::SequencerStopped { sequencer: world.needed_node()?, crashed })
                .saying([BroadcastClaim::NoFailover])
        }
        Cause::SequencerCutOff => Summary::titled(BroadcastClaim::WithoutSequencer(diagnosis.nodes))
            .saying(can_go_on(situation, run::running(world).difference(diagnosis.nodes))),
        Cause::MissingMessage | Cause::NothingInFlight => {
            Summary::titled(BroadcastClaim::Stranded(diagnosis.nodes)).saying(situation.absences())
        }
        _ => return None,
    })
}

/// Describes a broadcast that can go on.
pub(super) fn summary(situation: Situation<'_>, orders: &Orders) -> Summary {
    let Situation { world, cluster } = situation;
    let running = run::running(situation.world);
    let heal = Suggestion::heal(world);
    let group = world.largest_group(running);
    if let Some(cut) = situation.partition() {
        return Summary::titled(cut)
            .stressing(behind(situation, orders))
            .saying(can_go_on(situation, group))
            .suggesting(heal);
    }
    if let Some(silence) = silence(situation) {
        let send = group.iter().next().map(|node| Suggestion::propose(world, node));
        return Summary::titled(silence)
            .saying(can_go_on(situation, group))
            .suggesting(send.or_else(|| Suggestion::restart(cluster.crashed())));
    }
    ordered(situation, orders).saying_faults(situation)
}

/// Returns how many messages are delivered, and whether in one order.
pub(super) fn title(situation: Situation<'_>, orders: &Orders) -> Statement {
    match (orders.total, orders.inversion.is_none()) {
        (0 | 1, _) => BroadcastClaim::Opening(situation.cluster.nodes.len()).into(),
        (messages, true) if !are_prefixes(situation.world) => OrderClaim::Skipped(messages).into(),
        (messages, one_order) => BroadcastClaim::Delivered { messages, one_order }.into(),
    }
}

/// Returns whether each node has delivered a prefix of one sequence.
fn are_prefixes(world: &World) -> bool {
    let sequence = |node| world.application(node).delivered.iter().filter(|own| own.applied).map(|own| own.command);
    let longest = run::nodes(world).max_by_key(|node| world.application(*node).applied).unwrap_or(NodeId(0));
    run::nodes(world).all(|node| sequence(node).zip(sequence(longest)).all(|(own, other)| own == other))
}

/// Tells in which orders the nodes have delivered.
fn ordered(situation: Situation<'_>, orders: &Orders) -> Summary {
    let Situation { world, cluster } = situation;
    let last = NodeId(world.scenario().nodes - 1);
    let inversion = orders.inversion.as_ref().map(|inversion| BroadcastClaim::Inversion {
        nodes: inversion.nodes,
        messages: inversion.messages.clone().map(|label| label.text.to_string()),
    });
    let protocol = world.scenario().protocol;
    let unpromised = (!protocol.promises.contains(&Name::TotalOrder.text())).then_some(BroadcastClaim::NoOrderPromised);
    let suggestion = match world.needed_node() {
        Some(node) => Suggestion::act(interventions::crash_the(protocol.leader_word()), [Verb::Crash { node }]),
        None => Suggestion::demonstration(world).unwrap_or_else(|| Suggestion::verb(Verb::Crash { node: last })),
    };
    let lacks_order = unpromised.is_some() && inversion.is_some();
    let total_order = lacks_order.then(|| Suggestion::new(words::NUMBER_THEM, Try::Protocol("sequencer")));
    let is_intact = cluster.crashed().is_empty() && world.started(last);
    Summary::titled(title(situation, orders))
        .saying(inversion)
        .saying(world.needed_node().map(BroadcastClaim::SequencerRule).or(unpromised))
        .saying(OrderClaim::about(world))
        .suggesting(is_intact.then_some(suggestion))
        .suggesting(total_order)
}

/// Returns the claim that a connected group goes on, where the protocol guarantees that.
fn can_go_on(situation: Situation<'_>, group: NodeSet) -> Option<BroadcastClaim> {
    let world = situation.world;
    // Without a sequencer, an ordering rule can hold a new message back behind one that a node outside the group has.
    let waits = group.iter().any(|node| !world.cluster().waits(node).is_empty());
    let forgot = world.ledger().is_broken(Assumption::StableStorage);
    let random = !world.network().manual() && world.network().config().loss_ppm == 0;
    (situation.correct() && !group.is_empty() && !forgot && random && (!waits || world.needed_node().is_some()))
        .then_some(BroadcastClaim::CanGoOn(group))
}

/// Returns the running node that has delivered least, if another one has delivered more.
fn behind(situation: Situation<'_>, orders: &Orders) -> Option<BroadcastClaim> {
    let delivered = |node: &NodeId| orders.sequences[node.index()].delivered;
    let running = run::running(situation.world);
    let (node, ahead) = (running.iter().min_by_key(delivered)?, running.iter().max_by_key(delivered)?);
    let (delivered, most) = (delivered(&node), delivered(&ahead));
    (delivered < most).then_some(BroadcastClaim::Behind { node, delivered, ahead, most })
}

/// Returns why no client broadcasts any more. Each client stays with one node, and waits until that has delivered its message.
pub(super) fn silence(situation: Situation<'_>) -> Option<BroadcastClaim> {
    let Situation { world, cluster } = situation;
    if run::problem(world) != Problem::Broadcast {
        return None;
    }
    let clients = world.scenario().clients?.count as usize;
    let senders: NodeSet = NodeId::all(cluster.nodes.len()).take(clients).collect();
    if !senders.is_empty() && senders.is_subset(cluster.crashed()) {
        return Some(BroadcastClaim::SendersDown(senders));
    }
    let waiting = run::pending_operations(world);
    let all_wait =
        clients > 0 && waiting.filter(|operation| operation.command.client.0 < FIRST_ONE_SHOT).count() == clients;
    let busy = |node| world.paused(node) || world.writing(node) || world.timers(node).next().is_some();
    // A client whose node was down tries again shortly after the restart.
    let rested = world.now() > world.stable_since() + RETRY_US;
    (all_wait && rested && world.in_flight().next().is_none() && !world.up().iter().any(busy))
        .then_some(BroadcastClaim::ClientsWait)
}

/// The time within which a client notices that its node is back, µs.
const RETRY_US: u64 = 100_000;
