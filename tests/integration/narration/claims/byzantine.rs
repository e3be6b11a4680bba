//! Checks the headline's claims about Byzantine nodes (`liars`), which tell different things to two audiences of honest
//! nodes.

use crate::claims::Checked;
use crate::claims::future::Future;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::Verb;
use consensus_views::claims::ByzantineClaim;
use test_support::ensure;
use test_support::visitor::Moment;

pub(super) fn check(claim: &ByzantineClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let (byzantine, n) = (world.byzantine_nodes(), witness.all.len());
    let tolerates_byzantine = world.scenario().protocol.tolerates_byzantine_faults();
    let need = test_support::witness::quorum(world);
    match *claim {
        ByzantineClaim::Equivocate(nodes) => {
            ensure!(nodes == byzantine && world.now() >= world.byzantine_config().from_us)
        }
        ByzantineClaim::Audiences([first, second]) => {
            ensure!(first.is_disjoint(second) && first.union(second) == witness.all.difference(byzantine))
        }
        ByzantineClaim::CannotFork { quorum } => {
            ensure!(quorum == need && 2 * quorum - n > byzantine.len());
            let mut future = Future::of(moment);
            for (byzantine_node, value) in
                byzantine.iter().flat_map(|byzantine_node| [(byzantine_node, "one"), (byzantine_node, "two")])
            {
                future.perform(Verb::Propose { node: byzantine_node, value: value.to_owned() });
            }
            ensure!(future.later().session.world().monitor().violated().is_none());
        }
        ByzantineClaim::Replaced { byzantine_node, by } => {
            let epoch = |node: NodeId| {
                world
                    .leaderships()
                    .iter()
                    .filter(|leadership| leadership.node == node)
                    .map(|leadership| leadership.epoch)
                    .min()
            };
            let now = world.leadership(by).map(|leadership| leadership.epoch);
            ensure!(
                byzantine.contains(byzantine_node)
                    && !byzantine.contains(by)
                    && epoch(byzantine_node).is_some()
                    && epoch(byzantine_node) < now
            );
        }
        ByzantineClaim::TwoQuorums([first, second]) => {
            ensure!(first.len() >= need && second.len() >= need && first.intersection(second).is_subset(byzantine));
            ensure!(first.union(second).is_subset(witness.up));
            let is_connected =
                |side: NodeSet| side.iter().all(|one| side.iter().all(|other| !world.network().blocked(one, other)));
            ensure!(is_connected(first) && is_connected(second))
        }
        ByzantineClaim::NeedsByzantineNode { honest, quorum } => {
            let up = witness.up.intersection(world.members());
            ensure!(quorum == need && honest == up.difference(byzantine).len() && honest < need);
            ensure!(
                world
                    .byzantine_config()
                    .audiences
                    .iter()
                    .all(|side| side.union(byzantine).intersection(up).len() < need)
            )
        }
        ByzantineClaim::OutsideModel(_) | ByzantineClaim::Unpromised => {
            ensure!(!tolerates_byzantine || 3 * byzantine.len() >= n)
        }
    }
    Ok(())
}
