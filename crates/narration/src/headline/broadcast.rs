//! Builds the headline (the text above the nodes) for a broadcast protocol: what the nodes have delivered, whether
//! their delivery orders agree, and what blocks further deliveries.

use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::words;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_simulation::diagnosis::{Cause, Diagnosis};
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::{FIRST_ONE_SHOT, World};
use consensus_views::claims::{BroadcastClaim, Claim, OrderClaim};
use consensus_views::interventions;
use consensus_views::protocols::broadcast::counterexample::{Counterexample, Order};
use consensus_views::protocols::broadcast::orders::Orders;
use consensus_views::state::run;
use std::collections::BTreeSet;

/// The time within which a client notices that its node has restarted, µs.
const CLIENT_RETRY_US: u64 = 100_000;

/// Explains why a broadcast is blocked. Returns `None` if the cause is not specific to broadcasts.
pub(super) fn blocked(situation: Situation<'_>, diagnosis: &Diagnosis) -> Option<Summary> {
    let world = situation.world;
    Some(match diagnosis.kind {
        Cause::NodeMissing => {
            let mut claims = OrderClaim::about(world).into_iter();
            Summary::titled(claims.next()?).with_body(situation.unavailable_nodes()).with_body(claims)
        }
        Cause::SequencerDown | Cause::SequencerPaused => {
            let crashed = diagnosis.kind == Cause::SequencerDown;
            Summary::titled(BroadcastClaim::SequencerStopped { sequencer: world.needed_node()?, crashed })
                .with_body([BroadcastClaim::NoFailover])
        }
        Cause::SequencerCutOff => Summary::titled(BroadcastClaim::WithoutSequencer(diagnosis.nodes))
            .with_body(progress_claim(situation, run::running(world).difference(diagnosis.nodes))),
        Cause::MissingMessage | Cause::NothingInFlight => {
            Summary::titled(BroadcastClaim::Stranded(diagnosis.nodes)).with_body(situation.unavailable_nodes())
        }
        _ => return None,
    })
}

/// Summarises a broadcast that is not stalled.
pub(super) fn summary(situation: Situation<'_>, orders: &Orders) -> Summary {
    let Situation { world, cluster } = situation;
    let running = run::running(situation.world);
    let heal = Suggestion::heal(world);
    let group = world.largest_group(running);
    if let Some(cut) = situation.partition() {
        return Summary::titled(cut)
            .with_emphasis(lagging_node(situation, orders))
            .with_body(progress_claim(situation, group))
            .with_suggestions(heal);
    }
    if let Some(reason) = why_clients_are_idle(situation) {
        let send = group.iter().next().map(|node| Suggestion::propose(world, node));
        return Summary::titled(reason)
            .with_body(progress_claim(situation, group))
            .with_suggestions(send.or_else(|| Suggestion::restart(cluster.crashed())));
    }
    order_summary(situation, orders).with_faults(situation)
}

/// Returns a title that says how many messages have been delivered, and whether all nodes agree on their order.
pub(super) fn title(situation: Situation<'_>, orders: &Orders) -> Claim {
    match (orders.total, orders.inversion.is_none()) {
        (0 | 1, _) => BroadcastClaim::Opening(situation.cluster.nodes.len()).into(),
        (messages, true) if !deliveries_are_prefixes(situation.world) => OrderClaim::Skipped(messages).into(),
        (messages, one_order) => BroadcastClaim::Delivered { messages, one_order }.into(),
    }
}

/// Returns whether each node has delivered a prefix of one sequence.
fn deliveries_are_prefixes(world: &World) -> bool {
    let sequence = |node| {
        let deliveries = world.application(node).delivered.iter();
        deliveries.filter(|delivery| delivery.applied).map(|delivery| delivery.command)
    };
    let furthest_node = run::nodes(world).max_by_key(|node| world.application(*node).applied).unwrap_or(NodeId(0));
    run::nodes(world)
        .all(|node| sequence(node).zip(sequence(furthest_node)).all(|(actual, expected)| actual == expected))
}

/// Says which order holds, and names two deliveries that show which one does not.
fn order_summary(situation: Situation<'_>, orders: &Orders) -> Summary {
    let Situation { world, cluster } = situation;
    let last_node = NodeId(world.scenario().nodes - 1);
    let protocol = world.scenario().protocol;
    let promised = Order::promised_by(protocol);
    let counterexample = Counterexample::of(world);
    // A lost disk can break the promised order.
    let keeps_promise = world.monitor().violated().is_none() && !world.ledger().is_broken(Assumption::StableStorage);
    let title: Claim =
        if keeps_promise && orders.total > 1 { OrderClaim::Holds(promised).into() } else { title(situation, orders) };
    let ordering_rule: Option<Claim> = match world.needed_node() {
        Some(sequencer) => Some(BroadcastClaim::SequencerRule(sequencer).into()),
        None if promised == Some(Order::Total) || counterexample.is_some() => None,
        None => Some(OrderClaim::Definition(promised).into()),
    };
    let suggestion = match world.needed_node() {
        Some(node) => Suggestion::act(interventions::crash_the(protocol.leader_word()), [Verb::Crash { node }]),
        None => Suggestion::demonstration(world).unwrap_or_else(|| Suggestion::verb(Verb::Crash { node: last_node })),
    };
    let try_sequencer =
        counterexample.is_some().then(|| Suggestion::new(words::NUMBER_THEM, Try::Protocol("sequencer")));
    let all_nodes_up = cluster.crashed().is_empty() && world.started(last_node);
    Summary::titled(title)
        .with_emphasis(if keeps_promise { OrderClaim::no_reply(world) } else { None })
        .with_emphasis(counterexample.map(OrderClaim::Lacks))
        .with_emphasis(only_at_crashed(situation))
        .with_body(ordering_rule)
        .with_body(OrderClaim::about(world))
        .with_suggestions(all_nodes_up.then_some(suggestion))
        .with_suggestions(try_sequencer)
}

/// Returns the claim that the connected nodes in `group` keep delivering, if the protocol guarantees that.
fn progress_claim(situation: Situation<'_>, group: NodeSet) -> Option<BroadcastClaim> {
    let world = situation.world;
    if !situation.is_correct_protocol() || group.is_empty() {
        return None;
    }
    // Without a sequencer, a new message may have to wait for an earlier one that only a node outside the group has.
    let has_waiting_node = group.iter().any(|node| !world.cluster().waits(node).is_empty());
    let has_sequencer = world.needed_node().is_some();
    let may_block = has_waiting_node && !has_sequencer;
    let has_lost_disk = world.ledger().is_broken(Assumption::StableStorage);
    let delivers_reliably = !world.network().manual() && world.network().config().loss_ppm == 0;
    (delivers_reliably && !has_lost_disk && !may_block).then_some(BroadcastClaim::CanGoOn(group))
}

/// Counts the messages that only crashed nodes have delivered, if there are any.
fn only_at_crashed(situation: Situation<'_>) -> Option<OrderClaim> {
    let Situation { world, cluster } = situation;
    if cluster.crashed().is_empty() || world.up().is_empty() {
        return None;
    }
    let delivered = |node| world.application(node).delivered.iter().map(|delivery| delivery.command);
    let mut missing: BTreeSet<Command> = cluster.crashed().iter().flat_map(delivered).collect();
    for command in world.up().iter().flat_map(delivered) {
        missing.remove(&command);
    }
    let nodes = cluster.crashed().iter().filter(|node| delivered(*node).any(|command| missing.contains(&command)));
    (!missing.is_empty()).then(|| OrderClaim::OnlyAtCrashed { nodes: nodes.collect(), messages: missing.len() })
}

/// Names the running node with the fewest deliveries, if another running node has more.
fn lagging_node(situation: Situation<'_>, orders: &Orders) -> Option<BroadcastClaim> {
    let count = |node: &NodeId| orders.sequences[node.index()].delivered;
    let running = run::running(situation.world);
    let slowest = running.iter().min_by_key(count)?;
    let fastest = running.iter().max_by_key(count)?;
    if count(&slowest) == count(&fastest) {
        return None;
    }
    Some(BroadcastClaim::Behind { node: slowest, delivered: count(&slowest), ahead: fastest, max: count(&fastest) })
}

/// Explains why no client broadcasts any more, or returns `None` if one still can. Each client uses one fixed node,
/// and waits for that node to deliver its message before it sends the next.
pub(super) fn why_clients_are_idle(situation: Situation<'_>) -> Option<BroadcastClaim> {
    let Situation { world, cluster } = situation;
    if run::problem(world) != Problem::Broadcast {
        return None;
    }
    let clients = world.scenario().clients?.count as usize;
    let senders: NodeSet = NodeId::all(cluster.nodes.len()).take(clients).collect();
    if !senders.is_empty() && senders.is_subset(cluster.crashed()) {
        return Some(BroadcastClaim::SendersDown(senders));
    }
    // One-shot clients, which send a single command, do not count.
    let pending = run::pending_operations(world).filter(|operation| operation.command.client.0 < FIRST_ONE_SHOT);
    let all_clients_wait = clients > 0 && pending.count() == clients;
    // A client whose node was down tries again shortly after the restart.
    let may_retry = world.now() <= world.stable_since() + CLIENT_RETRY_US;
    if !all_clients_wait || may_retry {
        return None;
    }
    let is_busy = |node| world.paused(node) || world.writing(node) || world.timers(node).next().is_some();
    let is_quiescent = world.in_flight().next().is_none() && !world.up().iter().any(is_busy);
    is_quiescent.then_some(BroadcastClaim::ClientsWait)
}
