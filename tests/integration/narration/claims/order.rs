//! Checks the headline's claims about leaderless total order broadcasts, and the queues and tallies shown beside each
//! node's log.

use crate::claims::Checked;
use crate::claims::broadcast::{are_prefixes, deliverers, one_order};
use crate::claims::future::Future;
use consensus_protocols::protocol::{NodeId, NodeSet, Wait};
use consensus_simulation::scenario::{Model, Verb};
use consensus_simulation::simulation::EventKind;
use consensus_views::claims::OrderClaim;
use consensus_views::protocols::broadcast::counterexample::{Counterexample, Order};
use consensus_views::protocols::work::{OpenWork, Tally};
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{distinct, is_named};

/// Lets the messages in flight arrive, has `node` broadcast, and returns the nodes that deliver its message.
fn deliverers_of_a_new_message(moment: &Moment<'_>, node: NodeId) -> NodeSet {
    let mut future = Future::of(moment).stabilized().later();
    let is_sent = future.perform(Verb::Propose { node, value: "probe".to_owned() });
    let probe = future.session.world().clients().history().last().map(|operation| operation.command);
    match probe {
        Some(probe) if is_sent => deliverers(&future.later(), probe),
        _ => NodeSet::default(),
    }
}

/// Checks that both nodes have delivered the two messages in opposite orders, and how the messages are related.
fn lacks(
    Counterexample { order, messages, reference, deliveries, .. }: &Counterexample,
    moment: &Moment<'_>,
) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let delivered = |(node, index): (NodeId, u64)| {
        world
            .application(node)
            .delivered
            .iter()
            .find(|delivery| delivery.position == index)
            .map(|delivery| delivery.command)
    };
    let [Some(second), Some(first), Some(also_first), Some(also_second)] = deliveries.map(delivered) else {
        return Err("a marked delivery is missing".to_owned());
    };
    ensure!(
        (first, second) == (also_first, also_second) && deliveries[0] < deliveries[1] && deliveries[2] < deliveries[3]
    );
    ensure!(is_named(world, first, &messages[0]) && is_named(world, second, &messages[1]));
    // A sender is the first node to deliver its message.
    let sender =
        |command| witness.deliveries.iter().find(|delivery| delivery.command == command).map(|delivery| delivery.node);
    ensure!(*order == Order::Total || sender(second) == Some(*reference));
    ensure!(*order == Order::Total || (*order == Order::Fifo) == (sender(first) == sender(second)));
    Ok(())
}

pub(super) fn check(claim: &OrderClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let is_lamport = world.scenario().protocol.id == "lamport";
    match *claim {
        OrderClaim::Timestamps | OrderClaim::WaitsForAll => ensure!(is_lamport),
        OrderClaim::StopsWithout(absent) => {
            ensure!(absent.is_disjoint(witness.running()));
            let sender = witness.running().iter().next();
            ensure!(sender.is_none_or(|node| deliverers_of_a_new_message(moment, node).is_empty()), "{claim:?}");
        }
        OrderClaim::Unheard { to, .. } => {
            ensure!(!deliverers_of_a_new_message(moment, to).contains(to), "{claim:?}")
        }
        OrderClaim::Flooding(rounds) => {
            let round = |node| world.cluster().data(node).iter().find(|(name, _)| *name == "round")?.1.number();
            ensure!(
                witness.all.iter().filter_map(round).all(|round| round <= rounds as u64) && rounds <= witness.all.len()
            );
        }
        OrderClaim::Voting => ensure!(world.scenario().protocol.id == "ben-or-log"),
        OrderClaim::GoesOn { nodes, held_up } => {
            let (mut future, node) = (Future::of(moment), nodes.iter().next().ok_or("no node")?);
            ensure!(held_up == world.has_unbounded_adversary());
            if future.perform(Verb::Propose { node, value: "probe".to_owned() }) {
                let probe = future.session.world().clients().history().last().ok_or("no command")?.command;
                ensure!(future.eventually(|future| nodes.is_subset(deliverers(future, probe))), "{claim:?}");
            }
        }
        OrderClaim::UnequalSets => {
            ensure!(world.scenario().protocol.id == "floodset-log" && witness.up == witness.all);
            ensure!(world.monitor().violated().is_some());
        }
        OrderClaim::Holds(order) | OrderClaim::Definition(order) => {
            let promised = match world.scenario().protocol.id {
                "fifo" => Some(Order::Fifo),
                "causal" => Some(Order::Causal),
                "sequencer" | "lamport" => Some(Order::Total),
                _ => None,
            };
            ensure!(order == promised && world.monitor().violated().is_none());
            ensure!(order != Some(Order::Total) || one_order(witness));
        }
        OrderClaim::OnlyAtCrashed { nodes, messages } => {
            let at_up_nodes = distinct(witness.up.iter().flat_map(|node| witness.list(node)));
            let at_crashed = distinct(nodes.iter().flat_map(|node| witness.list(node)));
            ensure!(nodes.is_disjoint(witness.up));
            ensure!(messages == at_crashed.iter().filter(|command| !at_up_nodes.contains(command)).count());
        }
        OrderClaim::NoReply => {
            let is = |text: &str, command| consensus_views::colour::name(command, world.values()) == text;
            let reply = world.clients().history().iter().find(|operation| is("4", operation.command));
            let (_, sent) = reply.ok_or("no reply")?.invoked;
            let sender = world.trace().events[sent as usize].node;
            let mut known = world.application(sender).delivered.iter().filter(|delivery| delivery.event < sent);
            ensure!(!known.any(|delivery| is("2+2?", delivery.command)));
        }
        OrderClaim::Lacks(ref counterexample) => lacks(counterexample, moment)?,
        OrderClaim::Skipped(messages) => {
            ensure!(messages == distinct(witness.all.iter().flat_map(|node| witness.list(node))).len());
            ensure!(one_order(witness) && !are_prefixes(witness));
        }
    }
    Ok(())
}

/// Checks that only nodes that are up show pending work, that their tallies are right, and that their queues hold no
/// delivered command.
pub(super) fn work(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let Some(open) = OpenWork::of(world, None) else { return Ok(()) };
    for (node, work) in witness.all.iter().zip(&open.nodes) {
        ensure!(witness.up.contains(node) || work.words().is_empty());
        ensure!(work.chips.is_empty() || !work.notes.is_empty(), "{node} does not say what it waits for");
        // The tally that a node waits for is among those that it shows.
        for wait in world.cluster().waits(node) {
            if let Wait::Quorum { have, need, .. } = wait {
                let is_shown = |tally: &Tally| (tally.heard, tally.have, tally.need) == (have, have.len(), need);
                ensure!(work.tallies.iter().any(is_shown), "{node}: {work:?}, {wait:?}");
            }
        }
        // In a round that a timer ends, the tally shows the senders of the messages that arrived since the node's last
        // timeout.
        for tally in work.tallies.iter().filter(|tally| !tally.waits) {
            let node_events =
                world.trace().events.iter().rev().filter(|event| event.node == node && event.runs_handler());
            let round = node_events.take_while(|event| event.kind != EventKind::Fire);
            let senders = round.filter(|event| event.kind == EventKind::Arrive).map(|event| event.peer);
            let arrived: NodeSet = senders.chain([node]).collect();
            ensure!(tally.heard.intersection(arrived) == tally.heard, "{node}: {tally:?}, {arrived:?}");
            let is_timely =
                world.scenario().network.model == Model::Synchronous && world.lapses(world.now()).is_empty();
            ensure!(!is_timely || tally.heard == arrived, "{node}: {tally:?}, {arrived:?}");
        }
        let delivered = &world.application(node).delivered;
        // Clients of the script can send the same text twice.
        let is_delivered = |name: &str| delivered.iter().any(|delivery| is_named(world, delivery.command, name));
        let sent = |name: &str| {
            world.clients().history().iter().filter(|operation| is_named(world, operation.command, name)).count()
        };
        ensure!(work.chips.iter().all(|chip| !is_delivered(&chip.name) || sent(&chip.name) > 1), "{node}: {work:?}");
    }
    Ok(())
}
