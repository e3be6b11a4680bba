//! The snapshots that become panels. A snapshot is worth what it shows and its two neighbours do not; the one that is worth
//! least goes first.

use super::snapshot::{Row, Snapshot};
use super::turns;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_stage::protocols::broadcast::held_back;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::cluster::Status;
use consensus_stage::state::run;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The most panels, the most that details may fill, and the fewest.
const PANELS: (usize, usize, usize) = (6, 4, 2);
/// The least worth of a turning point. Anything less is a detail.
const TURNING_POINT: usize = 6;
/// The most faults that one sentence tells well.
const FAULTS: usize = 4;

/// Something that a snapshot shows.
#[derive(PartialEq)]
enum Fact {
    Leaders(NodeSet),
    Stalled,
    /// Honest nodes hold different commands of a liar.
    Equivocation,
    /// A value is accepted in this ballot.
    Accepted(u64),
    /// The newest ballot, and whether it has a value.
    Ballot(u64, bool),
    /// The values or the estimates of all nodes.
    Values(Vec<Row>),
    HoldsBack,
    Absent(NodeId, Status),
    Slow(NodeId),
    /// The sides and the cut links, with the leaders among them.
    Network(Vec<NodeSet>, Vec<(NodeId, NodeId)>, NodeSet),
    /// The nodes hold something, and no fault is in effect.
    Calm,
}

impl Fact {
    fn worth(&self) -> usize {
        match self {
            Fact::Leaders(_) => 10,
            Fact::Stalled | Fact::Equivocation => 8,
            Fact::Accepted(_) => 6,
            Fact::HoldsBack => 4,
            Fact::Absent(..) | Fact::Slow(_) | Fact::Network(..) => 3,
            Fact::Ballot(..) | Fact::Values(_) | Fact::Calm => 2,
        }
    }
}

/// All that a snapshot shows.
struct Shown {
    facts: Vec<Fact>,
    /// The commands in its logs, with their positions.
    commands: BTreeSet<(u64, Rc<str>)>,
    /// The number of faults so far.
    faults: usize,
}

impl Shown {
    fn of(snapshot: &Snapshot) -> Shown {
        let Snapshot { world, cluster, picture, stall, .. } = snapshot;
        let absent = |status| matches!(status, Status::Crashed | Status::Paused | Status::Recovers);
        let mut facts = Vec::new();
        for node in &cluster.nodes {
            facts.extend(absent(node.status).then_some(Fact::Absent(node.id, node.status)));
            facts.extend((node.slow_ms > 0).then_some(Fact::Slow(node.id)));
        }
        let is_cut = cluster.divided() || !cluster.cuts.is_empty();
        facts.extend(is_cut.then(|| Fact::Network(snapshot.sides(), cluster.cuts.clone(), snapshot.leaders())));
        let has_entries = snapshot.entries().next().is_some();
        facts.extend((facts.is_empty() && has_entries).then_some(Fact::Calm));
        facts.extend(Some(snapshot.leaders()).filter(|nodes| !nodes.is_empty() && has_entries).map(Fact::Leaders));
        facts.extend(stall.as_ref().map(|_| Fact::Stalled));
        facts.extend(snapshot.equivocation().map(|_| Fact::Equivocation));
        let mut commands = BTreeSet::new();
        match picture {
            Picture::Lists => {
                let honest = snapshot.entries().filter(|(node, ..)| !world.lying().contains(*node));
                commands.extend(honest.map(|(_, place, entry)| (place, entry.name.clone())));
            }
            Picture::Orders(_) => {
                facts.extend(run::nodes(world).find_map(|node| held_back::note(world, node)).map(|_| Fact::HoldsBack));
            }
            Picture::Attempts(_) => {
                let ballot = snapshot.entries().map(|(.., entry)| entry.epoch).max();
                facts.extend(ballot.map(Fact::Accepted));
                let newest = snapshot.newest_epoch();
                facts.extend((newest > 0).then_some(Fact::Ballot(newest, ballot == Some(newest))));
            }
            Picture::Knowledge(_) | Picture::Votes(_) => {
                facts.extend(has_entries.then(|| Fact::Values(snapshot.rows.clone())));
            }
        }
        Shown { facts, commands, faults: run::faults(world).count() }
    }

    /// Returns what is lost if no panel stands between `before` and `after`.
    fn worth(&self, before: Option<&Shown>, after: &Shown) -> usize {
        let neighbours = || before.into_iter().chain([after]);
        let own = self.facts.iter().filter(|fact| neighbours().all(|other| !other.facts.contains(fact)));
        let has_own_command =
            self.commands.iter().any(|command| neighbours().all(|other| !other.commands.contains(command)));
        let faults = after.faults - before.map_or(0, |before| before.faults);
        let divides_faults = self.faults < after.faults && before.map_or(0, |before| before.faults) < self.faults;
        let crowding = if divides_faults { 3 * faults.saturating_sub(FAULTS) } else { 0 };
        own.map(Fact::worth).sum::<usize>() + if has_own_command { TURNING_POINT } else { 0 } + crowding
    }
}

/// Returns the indices of the snapshots that become panels. The last one always does. So does the one after `fork` events, and then one panel is left for the other ending.
pub fn choose(snapshots: &[Snapshot], fork: Option<u32>) -> Vec<usize> {
    let shown: Vec<Shown> = snapshots.iter().map(Shown::of).collect();
    // The last panel shows a violation as well as its own moment does, unless a fault has come between them.
    let violation = snapshots.last().and_then(|last| {
        turns::violation(&last.world).filter(|moment| run::faults(&last.world).any(|(event, _)| event >= *moment))
    });
    let is_free = |index: usize| ![fork, violation].contains(&Some(snapshots[index].world.events()));
    let mut kept: Vec<usize> = (0..snapshots.len()).collect();
    loop {
        let worth =
            |at: usize| shown[kept[at]].worth(at.checked_sub(1).map(|at| &shown[kept[at]]), &shown[kept[at + 1]]);
        // Of equals the earlier one goes, so that a panel shows its leader or its fault with all consequences.
        let least = (0..kept.len() - 1).filter(|at| is_free(kept[*at])).map(|at| (worth(at), at)).min();
        let Some((worth, at)) = least else { return kept };
        let room = match worth {
            0 => PANELS.2,
            1..TURNING_POINT => PANELS.1,
            _ => PANELS.0 - usize::from(fork.is_some()),
        };
        if kept.len() <= room {
            return kept;
        }
        kept.remove(at);
    }
}
