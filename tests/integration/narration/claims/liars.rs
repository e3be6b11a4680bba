//! Checks the headline's claims about Byzantine nodes (`liars`), which tell different things to two audiences of honest
//! nodes.

use crate::claims::Checked;
use crate::claims::future::Future;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::Verb;
use consensus_views::claims::LiarClaim;
use test_support::ensure;
use test_support::visitor::Moment;

pub fn check(claim: &LiarClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let (liars, n) = (world.byzantine_nodes(), witness.all.len());
    let tolerates_byzantine = world.scenario().protocol.tolerates_byzantine_faults();
    let need = test_support::witness::quorum(world);
    match *claim {
        LiarClaim::Lie(nodes) => ensure!(nodes == liars && world.now() >= world.byzantine_config().from_us),
        LiarClaim::Audiences([first, second]) => {
            ensure!(first.is_disjoint(second) && first.union(second) == witness.all.difference(liars))
        }
        LiarClaim::CannotFork { quorum } => {
            ensure!(quorum == need && 2 * quorum - n > liars.len());
            let mut future = Future::of(moment);
            for (liar, value) in liars.iter().flat_map(|liar| [(liar, "one"), (liar, "two")]) {
                future.perform(Verb::Propose { node: liar, value: value.to_owned() });
            }
            ensure!(future.later().session.world().monitor().violated().is_none());
        }
        LiarClaim::Replaced { liar, by } => {
            let epoch = |node: NodeId| {
                world
                    .leaderships()
                    .iter()
                    .filter(|leadership| leadership.node == node)
                    .map(|leadership| leadership.epoch)
                    .min()
            };
            let now = world.leadership(by).map(|leadership| leadership.epoch);
            ensure!(liars.contains(liar) && !liars.contains(by) && epoch(liar).is_some() && epoch(liar) < now);
        }
        LiarClaim::TwoQuorums([first, second]) => {
            ensure!(first.len() >= need && second.len() >= need && first.intersection(second).is_subset(liars));
            ensure!(first.union(second).is_subset(witness.up));
            let is_connected =
                |side: NodeSet| side.iter().all(|one| side.iter().all(|other| !world.network().blocked(one, other)));
            ensure!(is_connected(first) && is_connected(second))
        }
        LiarClaim::NeedsLiar { honest, quorum } => {
            let up = witness.up.intersection(world.members());
            ensure!(quorum == need && honest == up.difference(liars).len() && honest < need);
            ensure!(
                world.byzantine_config().audiences.iter().all(|side| side.union(liars).intersection(up).len() < need)
            )
        }
        LiarClaim::OutsideModel(_) | LiarClaim::Unpromised => ensure!(!tolerates_byzantine || 3 * liars.len() >= n),
        _ => panic!("{claim:?} has no check"),
    }
    Ok(())
}
