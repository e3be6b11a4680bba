//! Selects which snapshots of a run become the panels of its storyboard, a figure that shows the run's turning points.
//!
//! A snapshot scores points for each fact that it shows and its two neighbours do not. The snapshot with the lowest
//! score is removed repeatedly, until few enough remain.
//!
//! For example, if three consecutive snapshots have the leaders n0, n1 and n0, only the middle one shows that n1 ever
//! led, so it scores highly. If they differ only in the length of their logs, it scores nothing.

use super::snapshot::{Row, Snapshot};
use super::turning_points;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_views::protocols::broadcast::held_back;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::cluster::Status;
use consensus_views::state::run;
use std::collections::BTreeSet;
use std::rc::Rc;

const MIN_PANELS: usize = 2;
const MAX_PANELS: usize = 6;
/// A snapshot that is not a turning point is kept only if there are at most this many panels.
const MAX_PANELS_WITH_DETAILS: usize = 4;
/// The minimum score of a turning point.
const TURNING_POINT_SCORE: usize = 6;
/// A caption with more faults than this is hard to read.
const MAX_FAULTS_PER_CAPTION: usize = 4;
/// The score for splitting such a caption, for each fault above the limit.
const EXCESS_FAULT_SCORE: usize = 3;

/// Something that a snapshot shows.
#[derive(PartialEq)]
enum Fact {
    Leaders(NodeSet),
    Stalled,
    /// Honest nodes hold different commands from a Byzantine node.
    Equivocation,
    /// A value is accepted in this ballot.
    Accepted(u64),
    NewestBallot {
        ballot: u64,
        has_value: bool,
    },
    /// The values or the estimates of all nodes.
    Values(Vec<Row>),
    /// Some node has received a broadcast that it cannot deliver yet.
    HoldsBack,
    Unavailable(NodeId, Status),
    Slow(NodeId),
    Network {
        sides: Vec<NodeSet>,
        cut_links: Vec<(NodeId, NodeId)>,
        leaders: NodeSet,
    },
    /// Some node has an entry, and no fault is in effect.
    FaultFree,
}

impl Fact {
    /// Returns the weight of the fact. One that reaches [`TURNING_POINT_SCORE`] justifies a panel by itself.
    fn score(&self) -> usize {
        match self {
            Fact::Leaders(_) => 10,
            Fact::Stalled | Fact::Equivocation => 8,
            Fact::Accepted(_) => 6,
            Fact::HoldsBack => 4,
            Fact::Unavailable(..) | Fact::Slow(_) | Fact::Network { .. } => 3,
            Fact::NewestBallot { .. } | Fact::Values(_) | Fact::FaultFree => 2,
        }
    }
}

/// The parts of a snapshot that count towards its score.
struct Summary {
    facts: Vec<Fact>,
    /// The commands in its logs, with their indices.
    commands: BTreeSet<(u64, Rc<str>)>,
    /// The number of faults so far.
    faults: usize,
}

impl Summary {
    fn of(snapshot: &Snapshot) -> Summary {
        let Snapshot { world, cluster, picture, stall, .. } = snapshot;
        let is_unavailable = |status| matches!(status, Status::Crashed | Status::Paused | Status::Recovers);
        let mut facts = Vec::new();
        for node in &cluster.nodes {
            if is_unavailable(node.status) {
                facts.push(Fact::Unavailable(node.id, node.status));
            }
            if node.slow_ms > 0 {
                facts.push(Fact::Slow(node.id));
            }
        }
        let leaders = snapshot.leaders();
        if cluster.divided() || !cluster.cuts.is_empty() {
            facts.push(Fact::Network { sides: snapshot.sides(), cut_links: cluster.cuts.clone(), leaders });
        }
        let has_entries = snapshot.entries().next().is_some();
        if has_entries && facts.is_empty() {
            facts.push(Fact::FaultFree);
        }
        if has_entries && !leaders.is_empty() {
            facts.push(Fact::Leaders(leaders));
        }
        if stall.is_some() {
            facts.push(Fact::Stalled);
        }
        if snapshot.equivocation().is_some() {
            facts.push(Fact::Equivocation);
        }
        let mut commands = BTreeSet::new();
        match picture {
            // A replicated log.
            Picture::Lists => {
                let honest = snapshot.entries().filter(|(node, ..)| !world.byzantine_nodes().contains(*node));
                commands.extend(honest.map(|(_, index, entry)| (index, entry.name.clone())));
            }
            // A broadcast.
            Picture::Orders(_) => {
                let holds_back = run::nodes(world).any(|node| held_back::note(world, node).is_some());
                if holds_back {
                    facts.push(Fact::HoldsBack);
                }
            }
            // Single-decree Paxos.
            Picture::Attempts(_) => {
                let ballot = snapshot.entries().map(|(.., entry)| entry.epoch).max();
                facts.extend(ballot.map(Fact::Accepted));
                let newest = snapshot.newest_epoch();
                if newest > 0 {
                    facts.push(Fact::NewestBallot { ballot: newest, has_value: ballot == Some(newest) });
                }
            }
            // FloodSet and Ben-Or.
            Picture::Knowledge(_) | Picture::Votes(_) if has_entries => facts.push(Fact::Values(snapshot.rows.clone())),
            Picture::Knowledge(_) | Picture::Votes(_) => {}
        }
        Summary { facts, commands, faults: world.account().faults().count() }
    }

    /// Scores the information that would be lost without this snapshot between `before` and `after`.
    fn score(&self, before: Option<&Summary>, after: &Summary) -> usize {
        let neighbours = || before.into_iter().chain([after]);
        let unique_facts = self.facts.iter().filter(|fact| neighbours().all(|other| !other.facts.contains(fact)));
        let has_unique_command =
            self.commands.iter().any(|command| neighbours().all(|other| !other.commands.contains(command)));
        let command_score = if has_unique_command { TURNING_POINT_SCORE } else { 0 };

        // Without this snapshot, one caption would have to list all faults between its neighbours.
        let faults_before = before.map_or(0, |before| before.faults);
        let excess_faults = (after.faults - faults_before).saturating_sub(MAX_FAULTS_PER_CAPTION);
        let splits_faults = faults_before < self.faults && self.faults < after.faults;
        let split_score = if splits_faults { EXCESS_FAULT_SCORE * excess_faults } else { 0 };
        unique_facts.map(Fact::score).sum::<usize>() + command_score + split_score
    }
}

/// Returns the indices of the snapshots that become panels. The last snapshot is always kept.
///
/// `fork` is the number of events after which an alternative ending diverges. That snapshot is kept too, and one panel
/// is reserved for the alternative ending.
pub(crate) fn choose(snapshots: &[Snapshot], fork: Option<u32>) -> Vec<usize> {
    let summaries: Vec<Summary> = snapshots.iter().map(Summary::of).collect();
    // A violation needs its own panel only if a fault follows it. Otherwise the last panel shows it equally well.
    let violation = snapshots.last().and_then(|last| {
        turning_points::violation(&last.world)
            .filter(|moment| last.world.account().faults().any(|(event, _)| event >= *moment))
    });
    let is_removable = |index: usize| ![fork, violation].contains(&Some(snapshots[index].world.events()));
    let mut kept: Vec<usize> = (0..snapshots.len()).collect();
    loop {
        let score = |slot: usize| {
            let before = slot.checked_sub(1).map(|previous| &summaries[kept[previous]]);
            let after = &summaries[kept[slot + 1]];
            summaries[kept[slot]].score(before, after)
        };
        // On a tie, remove the earlier snapshot, so that a panel shows a leader or a fault with all its consequences.
        let lowest = (0..kept.len() - 1).filter(|slot| is_removable(kept[*slot])).map(|slot| (score(slot), slot)).min();
        let Some((score, slot)) = lowest else { return kept };

        // The more the weakest snapshot shows, the more panels are allowed in order to keep it.
        let max_panels = match score {
            0 => MIN_PANELS,
            1..TURNING_POINT_SCORE => MAX_PANELS_WITH_DETAILS,
            _ => MAX_PANELS - usize::from(fork.is_some()),
        };
        if kept.len() <= max_panels {
            return kept;
        }
        kept.remove(slot);
    }
}
