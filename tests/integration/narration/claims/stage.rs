//! Checks the stage (the picture of the nodes and their logs), the list of guarantees and the headline's verdict
//! against the run.

use crate::claims::Checked;
use consensus_protocols::protocol::{Command, LivenessCondition, NodeId, Problem};
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::protocols::twins::TwinStates;
use consensus_views::state::sides::{Ability, SideNote};
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::Witness;
use test_support::witness::{self, is_named};

/// Checks the note beside each side of a partition.
pub(super) fn sides(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, view, .. } = *moment;
    let protocol = world.scenario().protocol;
    let has_quorums = protocol.problem != Problem::Broadcast && !protocol.id.starts_with("floodset");
    for side in &view.cluster.sides {
        let Some(note) = SideNote::of(&view.cluster, side, protocol.problem) else { continue };
        let taking_part = witness.taking_part(world).intersection(side.nodes);
        let quorum = taking_part.iter().any(|node| witness.reached(world, node).len() >= witness::quorum(world));
        let leads = |node| world.cluster().summary(node).is_some_and(|summary| summary.leads);
        let has_sequencer = matches!(protocol.liveness_condition, LivenessCondition::Setting(_));
        let is_true = match note.ability {
            Ability::TooFew => has_quorums && note.of == witness::quorum(world) && note.have < note.of,
            Ability::Quorum => has_quorums && quorum,
            Ability::CanElect => has_quorums && quorum && !taking_part.iter().any(leads),
            Ability::NoQuorum => has_quorums && !quorum,
            Ability::Sequencer => has_sequencer && taking_part.iter().any(leads),
            Ability::NoSequencer => has_sequencer && !taking_part.iter().any(leads),
            Ability::Apart => !has_quorums && side.nodes != witness.all,
        };
        ensure!(is_true && note.have == taking_part.len(), "{note:?} beside {:?}", side.nodes);
    }
    Ok(())
}

/// Checks the style of each log cell, and the number of waiting commands on a stalled side.
pub(super) fn logs(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, view, .. } = *moment;
    let sound = world.scenario().variant == "correct" && view.broken.is_none() && world.too_many_byzantine().is_none();
    if world.scenario().protocol.problem != Problem::Replication || view.cluster.perspective.is_some() || !sound {
        return Ok(());
    }
    let committed = |position| {
        witness.deliveries.iter().find(|delivery| delivery.position == position).map(|delivery| delivery.command)
    };
    let twins = TwinStates::of(world, &view.cluster, &view.logs);
    let lists = view.logs.lists.iter().chain(twins.iter().flat_map(|twins| &twins.second).map(|twin| &twin.list));
    for (node, cell) in lists.flat_map(|log| log.cells.iter().flatten().map(|cell| (log.node, cell))) {
        let matches_cell = |command: Command| {
            command.is_noop() == cell.text.is_empty() && (command.is_noop() || is_named(world, command, &cell.text))
        };
        // A node commits first, and delivers when its disk has written.
        let has_committed =
            |node: NodeId| world.cluster().summary(node).is_some_and(|summary| summary.committed >= cell.position);
        let side = view.cluster.sides.iter().position(|side| side.nodes.contains(node)).unwrap();
        let is_after_line = view.logs.columns[view.logs.lines[side].after..].contains(&cell.position);
        let is_true = match cell.style {
            // The tests in `entries` check when an entry is chosen.
            EntryStyle::Unheard if is_after_line => committed(cell.position).is_none_or(matches_cell),
            EntryStyle::Confirmed | EntryStyle::Unheard => {
                committed(cell.position).map_or(witness.all.iter().any(has_committed), matches_cell)
            }
            EntryStyle::Replaced => committed(cell.position).is_some(),
            // The twins of a Byzantine node may disagree on what is committed, and a lone leader counts its copy before
            // it is durable.
            EntryStyle::Waiting => {
                !has_committed(node) || world.byzantine_nodes().contains(node) || world.writing(node)
            }
        };
        ensure!(is_true, "{node}: {cell:?}");
    }
    for (side, line) in view.cluster.sides.iter().zip(&view.logs.lines).filter(|(_, line)| line.stands_still) {
        // An entry does not count as waiting if another one is committed at its index.
        let summaries = || witness.up.iter().filter_map(|node| world.cluster().summary(node));
        let settled = summaries().map(|summary| summary.committed).max().unwrap_or(0).max(world.max_delivered_index());
        let undelivered = |commands: Vec<Command>| {
            witness::distinct(commands).iter().filter(|command| !witness.has_delivered(**command)).count()
        };
        let max_waiting = undelivered(side.nodes.iter().flat_map(|node| witness::log(world, node)).collect());
        let commands_at = |at| {
            side.nodes.iter().filter_map(move |node| world.cluster().log_entry(node, at)).map(|entry| entry.command)
        };
        let min_waiting = undelivered(
            (settled + 1..=summaries().map(|summary| summary.last).max().unwrap_or(0)).flat_map(commands_at).collect(),
        );
        ensure!(
            (min_waiting..=max_waiting).contains(&line.waiting),
            "{line:?} beside {:?}, not {min_waiting} to {max_waiting}",
            side.nodes
        );
    }
    Ok(())
}

pub(super) fn guarantees(moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, view, .. } = *moment;
    let problem = world.scenario().protocol.problem;
    let honest = || witness.up.iter().filter(|node| !world.byzantine_nodes().contains(*node));
    let correct = || honest().filter(|node| !witness.crashed.contains(*node) && world.members().contains(*node));
    for line in view.properties.lines.iter().filter(|line| line.status == "holds") {
        let holds = match (line.name, problem) {
            ("Agreement", Problem::Consensus) => {
                witness.deliveries.windows(2).all(|pair| pair[0].command.value == pair[1].command.value)
            }
            ("Agreement", _) => correct().all(|node| {
                let deliveries = witness.order(node);
                correct().all(|other| witness.order(other).iter().all(|command| deliveries.contains(command)))
            }),
            ("Termination", _) => correct().all(|node| !witness.order(node).is_empty()),
            ("Total order", _) => one_order(witness),
            _ => true,
        };
        ensure!(holds, "{} does not hold", line.name);
    }
    let is_correct_floodset = world.scenario().protocol.id == "floodset" && world.scenario().variant == "correct";
    if is_correct_floodset && let Some(broken) = &view.broken {
        ensure!(broken.outside.is_some(), "the correct FloodSet fails within its model");
        let is_panel_open = !view.properties.lines.is_empty();
        ensure!(!is_panel_open || view.properties.outside.is_some(), "the guarantees name no broken assumption");
    }
    Ok(())
}

/// Returns whether all nodes have delivered their common messages in one order.
fn one_order(witness: &Witness) -> bool {
    let orders: Vec<Vec<Command>> = witness.all.iter().map(|node| witness.order(node)).collect();
    let common = |own: &[Command], other: &[Command]| {
        own.iter().copied().filter(|command| other.contains(command)).collect::<Vec<_>>()
    };
    orders.iter().all(|one| orders.iter().all(|other| common(one, other) == common(other, one)))
}
