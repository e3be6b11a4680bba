//! Checks the queues and tallies that a leaderless total order broadcast shows beside each node's log.

use crate::claims::Checked;
use consensus_protocols::protocol::{NodeSet, Wait};
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::EventKind;
use consensus_views::protocols::work::{OpenWork, Tally};
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::is_named;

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
