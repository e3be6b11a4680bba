//! Checks the headline's claims about nodes, links and quorums.

use crate::claims::Checked;
use crate::claims::future::Future;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::scenario::{Model, Verb};
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use consensus_views::claims::NodeClaim;
use consensus_views::claims::nodes::QuorumSize;
use consensus_views::perspective::LastSeen;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{self, Delivered, linked};

pub(super) fn check(claim: &NodeClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let taking_part = witness.taking_part(world);
    let has_quorum = || taking_part.iter().any(|node| witness.reached(world, node).len() >= witness::quorum(world));
    let are_disconnected = |one, other| world.network().blocked(one, other) && world.network().blocked(other, one);
    match *claim {
        NodeClaim::Crashed(nodes) => ensure!(!nodes.is_empty() && nodes.is_disjoint(witness.up)),
        NodeClaim::Paused(nodes) => ensure!(!nodes.is_empty() && nodes.is_subset(witness.paused)),
        NodeClaim::Recovering(nodes) => {
            ensure!(nodes.iter().all(|node| witness.crashed.contains(node) && world.cluster().recovering(node)));
        }
        NodeClaim::CutOff(node) => {
            ensure!(witness.all.iter().all(|other| other == node || are_disconnected(node, other)))
        }
        NodeClaim::Partitioned => {
            // Some proper subset of the nodes has no link to the rest.
            let separates = |set: &u32| {
                let inside = |node: &NodeId| NodeSet(*set).contains(*node);
                witness
                    .all
                    .iter()
                    .filter(inside)
                    .all(|one| witness.all.iter().all(|other| inside(&other) || are_disconnected(one, other)))
            };
            ensure!((1..witness.all.0).any(|set| separates(&set)));
        }
        NodeClaim::SomeCuts => {
            ensure!(witness.all.iter().any(|one| witness.all.iter().any(|other| !linked(world, one, other))))
        }
        NodeClaim::NoQuorum if world.scenario().protocol.problem == Problem::Replication => {
            ensure!(!has_quorum());
            commits_no_later_command(moment)?;
        }
        NodeClaim::NoQuorum => ensure!(!has_quorum() && witness.deliveries.is_empty()),
        NodeClaim::TooFew { taking_part: count, quorum } => {
            size(quorum, world)?;
            ensure!(count == taking_part.len() && !has_quorum());
        }
        NodeClaim::Irrecoverable => {
            let mut future = Future::of(moment).stabilized();
            future.perform(Verb::Heal);
            for node in witness.all.iter() {
                _ = witness.paused.contains(node) && future.perform(Verb::Resume { node });
                _ = !witness.up.contains(node) && future.perform(Verb::Restart { node, disk_lost: false });
            }
            let future = future.later();
            ensure!(future.witness.taking_part(future.session.world()).len() < witness::quorum(world));
        }
        NodeClaim::Spare(more) => ensure!(taking_part.len() == witness::quorum(world) + more),
        NodeClaim::Knows(viewer) => ensure!(moment.view.cluster.perspective == Some(viewer)),
        NodeClaim::LastNews(ref news) => {
            let viewer = moment.view.cluster.perspective.unwrap();
            let known = vector_clock(world, viewer);
            let age = |at: Option<u64>| at.map_or(LastSeen::Never, |at| LastSeen::Ago((world.now() - at) / 1000));
            for (node, heard) in news {
                ensure!(moment.view.cluster.nodes[node.index()].last_seen == age(known[node.index()]), "{node}");
                let messages =
                    world.trace().messages.iter().filter(|message| (message.from, message.to) == (*node, viewer));
                let arrived = messages.filter(|message| message.status == MessageStatus::Arrived);
                let last_arrival = arrived.map(|message| world.trace().events[message.ended as usize].at).max();
                ensure!(*heard == age(last_arrival), "{node}: {last_arrival:?}");
            }
        }
        NodeClaim::CannotTell => {
            use EventKind::*;
            let disturbed =
                !witness::times(world, &[Partition, Cut, Pause, Slow, Drop, Delay, Rule, Destabilize]).is_empty();
            ensure!(world.network().config().model != Model::Synchronous || disturbed || world.network().manual());
        }
    }
    Ok(())
}

/// Checks the stated sizes of the quorum and the cluster.
pub(super) fn size(size: QuorumSize, world: &World) -> Checked {
    ensure!(size == QuorumSize { need: witness::quorum(world), members: world.members().len() });
    Ok(())
}

/// Sends a command to every running node, and checks that only commands from before the moment are committed.
fn commits_no_later_command(moment: &Moment<'_>) -> Checked {
    let mut future = Future::of(moment);
    for node in moment.witness.running().iter() {
        future.perform(Verb::Propose { node, value: "later".to_owned() });
    }
    let history = moment.world.clients().history();
    for &Delivered { command, .. } in future.later().new_deliveries() {
        let is_earlier = history.iter().any(|operation| operation.command == command);
        ensure!(command.is_noop() || is_earlier, "{command:?} is committed");
    }
    Ok(())
}

/// Continues the run, and returns the first delivery of each command that is not yet in any log.
pub(super) fn fresh_commits(moment: &Moment<'_>) -> Vec<Delivered> {
    let logged: Vec<_> = moment.witness.all.iter().flat_map(|node| witness::log(moment.world, node)).collect();
    let mut fresh: Vec<Delivered> = Vec::new();
    for delivery in Future::of(moment).later().new_deliveries() {
        let command = delivery.command;
        let known = command.is_noop() || logged.contains(&command) || moment.witness.has_delivered(command);
        if !known && fresh.iter().all(|delivery| delivery.command != command) {
            fresh.push(*delivery);
        }
    }
    fresh
}

/// Returns the vector clock of a node, with times in place of counts.
fn vector_clock(world: &World, viewer: NodeId) -> Vec<Option<u64>> {
    let (trace, nodes) = (world.trace(), usize::from(world.scenario().nodes));
    let mut clocks = vec![vec![None; nodes]; nodes];
    let mut after: Vec<Vec<Option<u64>>> = Vec::new();
    for event in trace.events.iter() {
        let clock = &mut clocks[event.node.index()];
        if event.kind == EventKind::Arrive {
            let sent = &after[trace.messages[event.data as usize].sent as usize];
            clock.iter_mut().zip(sent).for_each(|(own, theirs)| *own = (*own).max(*theirs));
        }
        if event.kind.local() {
            clock[event.node.index()] = Some(event.at);
        }
        after.push(clock.clone());
    }
    clocks.swap_remove(viewer.index())
}
