//! Checks the headline's claims about broadcasts against the recorded deliveries, or by continuing the run.

use crate::claims::Checked;
use crate::claims::future::Future;
use consensus_protocols::protocol::{Command, LeaderModel, NodeId, NodeSet};
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::{EventKind, FIRST_ONE_SHOT};
use consensus_views::claims::BroadcastClaim;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{self, Witness, is_named, linked};

/// Returns whether all nodes have delivered their common messages in one order.
pub(super) fn one_order(witness: &Witness) -> bool {
    let orders: Vec<Vec<Command>> = witness.all.iter().map(|node| witness.order(node)).collect();
    let common = |own: &[Command], other: &[Command]| {
        own.iter().copied().filter(|command| other.contains(command)).collect::<Vec<_>>()
    };
    orders.iter().all(|one| orders.iter().all(|other| common(one, other) == common(other, one)))
}

/// Returns whether each node's delivery sequence is a prefix of every longer one.
pub(super) fn are_prefixes(witness: &Witness) -> bool {
    let orders: Vec<Vec<Command>> = witness.all.iter().map(|node| witness.order(node)).collect();
    orders.iter().all(|one| orders.iter().all(|other| one.starts_with(other) || other.starts_with(one)))
}

/// Broadcasts a test message from `node` in a stabilised copy of the run. Returns the copy and the message.
fn probe(moment: &Moment<'_>, node: NodeId) -> Option<(Future, Command)> {
    let mut future = Future::of(moment).stabilized();
    future.perform(Verb::Propose { node, value: "probe".to_owned() }).then_some(())?;
    let command = future.session.world().clients().history().last()?.command;
    Some((future, command))
}

pub(super) fn deliverers(future: &Future, command: Command) -> NodeSet {
    future
        .new_deliveries()
        .iter()
        .filter(|delivery| delivery.command == command)
        .map(|delivery| delivery.node)
        .collect()
}

pub(super) fn check(claim: &BroadcastClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let total = witness::distinct(witness.all.iter().flat_map(|node| witness.list(node))).len();
    let is_never_delivered =
        |node| probe(moment, node).is_none_or(|(future, command)| deliverers(&future.later(), command).is_empty());
    let clients_are_silent = || {
        let future = Future::of(moment).stabilized().later();
        let mut later = future.session.world().trace().events.iter().skip(world.events() as usize);
        !later.any(|event| event.kind == EventKind::Ask && event.aux & 2 == 0 && event.data < FIRST_ONE_SHOT)
    };
    match *claim {
        BroadcastClaim::Opening(nodes) => ensure!(nodes == witness.all.len() && total < 2),
        BroadcastClaim::Delivered { messages, one_order: same } => {
            ensure!(messages == total && same == one_order(witness) && same == are_prefixes(witness))
        }
        BroadcastClaim::Inversion { nodes, ref messages } => {
            let index_of =
                |node, name: &str| witness.order(node).iter().position(|command| is_named(world, *command, name));
            let [one, other] = nodes.map(|node| (index_of(node, &messages[0]), index_of(node, &messages[1])));
            ensure!(one.0.is_some() && one.0 < one.1 && other.1.is_some() && other.1 < other.0);
        }
        BroadcastClaim::NoOrderPromised => ensure!(!["sequencer", "lamport"].contains(&world.scenario().protocol.id)),
        BroadcastClaim::NoFailover => ensure!(world.scenario().protocol.model().leadership == LeaderModel::Fixed),
        BroadcastClaim::SequencerRule(node) => {
            ensure!(world.cluster().summary(node).is_some_and(|summary| summary.leads))
        }
        BroadcastClaim::SequencerStopped { sequencer, crashed } => {
            ensure!(if crashed { witness.down() } else { witness.paused }.contains(sequencer));
            ensure!(witness.running().iter().next().is_none_or(is_never_delivered));
        }
        BroadcastClaim::WithoutSequencer(nodes) => {
            ensure!(nodes.iter().all(|node| !linked(world, node, world.needed_node().unwrap())));
            let node = nodes.iter().next().ok_or("no node")?;
            ensure!(
                probe(moment, node)
                    .is_none_or(|(future, command)| !deliverers(&future.later(), command).contains(node))
            );
        }
        BroadcastClaim::CanGoOn(nodes) => {
            let sender = nodes.iter().nth(world.events() as usize % nodes.len()).unwrap();
            let Some((mut future, command)) = probe(moment, sender) else { return Ok(()) };
            ensure!(future.eventually(|future| nodes.is_subset(deliverers(future, command))), "not from {sender}");
        }
        BroadcastClaim::Behind { node, delivered, ahead, max } => {
            ensure!(delivered < max && (delivered, max) == (witness.list(node).len(), witness.list(ahead).len()));
        }
        BroadcastClaim::SendersDown(nodes) => ensure!(nodes.is_disjoint(witness.up) && clients_are_silent()),
        BroadcastClaim::ClientsWait => ensure!(clients_are_silent()),
        BroadcastClaim::Stranded(nodes) => {
            let future = Future::of(moment).later();
            let lacks = |node| {
                let delivered_by_node = future.witness.order(node);
                !world.cluster().waits(node).is_empty()
                    || witness.deliveries.iter().any(|delivery| !delivered_by_node.contains(&delivery.command))
            };
            ensure!(nodes.iter().all(lacks));
        }
    }
    Ok(())
}
