//! The data for the playback controls: the displayed time, the speed and the list of branches.
//!
//! A run forks into a new *branch* when the user rewinds it and then intervenes, for example by crashing a node.

use crate::timeline;
use crate::timeline::goal::RunUntil;
use crate::timeline::status::PlaybackStatus;
use consensus_engine::session::Session;
use consensus_simulation::simulation::{Branch, EndReason};
use consensus_views::interventions;

pub use super::branch::BranchLine;

/// The state of the playback controls.
#[derive(Clone, Debug, PartialEq)]
pub struct Clock {
    /// The moment that the page shows, in µs.
    pub now: u64,
    /// The time up to which the run has been simulated, in µs.
    pub(crate) head: u64,
    /// The number of events up to the displayed moment.
    pub event: u32,
    /// The number of computed events.
    pub(crate) events: u32,
    /// Whether the run is playing.
    pub playing: bool,
    /// Simulated seconds per real second.
    pub speed: f64,
    /// Whether no further event happens without an intervention.
    pub over: bool,
    /// Whether the user delivers messages manually, and so can continue the run even if `over` is set.
    pub by_hand: bool,
    /// The error that ended the run.
    pub(crate) refused: Option<String>,
    /// Whether playback is fast-forwarding because no in-flight message carries new information.
    pub quiet: bool,
    /// The branches; the first is the original run.
    pub branches: Vec<BranchLine>,
    /// The index of the current branch.
    pub branch: usize,
    /// The number of interventions in the current branch.
    pub changes: usize,
    /// The most recent "run until" request and its outcome.
    pub run_until: Option<RunUntil>,
}

impl Clock {
    /// Reads the playback state of `session`. `over` says that no further event happens without an intervention.
    pub fn of(session: &Session, status: PlaybackStatus, over: bool) -> Clock {
        let world = session.world();
        let head = session.head();
        let end = head.now().max(status.shown).max(1);
        let branches = session.branches();
        Clock {
            now: status.shown,
            head: end,
            event: world.events(),
            events: head.events(),
            playing: status.playing,
            speed: status.speed,
            over: over && session.at_head(),
            by_hand: world.network().manual(),
            refused: match world.ended() {
                Some(EndReason::Rejected(message) | EndReason::Unmet(message)) => Some(message.clone()),
                _ => None,
            },
            quiet: status.quiet,
            branches: branches.iter().map(|branch| summarize(branch, branches)).collect(),
            branch: session.branch(),
            changes: branches[session.branch()].interventions().len(),
            run_until: status.run_until,
        }
    }
}

fn summarize(branch: &Branch, branches: &[Branch]) -> BranchLine {
    let parent = branch.parent.and_then(|(index, _)| branches.get(index));
    let is_undo = parent.is_some_and(|parent| parent.interventions().len() > branch.interventions().len());
    let last_action = if is_undo {
        timeline::words::TAKEN_BACK.to_owned()
    } else {
        branch
            .interventions()
            .last()
            .map_or_else(String::new, |last| interventions::action_in(branch.head().scenario(), &last.action))
    };
    BranchLine { left: fork_point(branch, branches), until: branch.head().now(), last_action }
}

/// Returns the index of the branch that `branch` forked from, and the time of the fork in µs.
///
/// If branch 1 forks from branch 0 at event 80, and the user rewinds it to event 50 and forks again, the new branch is
/// shown as a fork of branch 0.
fn fork_point(branch: &Branch, branches: &[Branch]) -> Option<(usize, u64)> {
    let (mut ancestor, fork_event) = branch.parent?;
    let parent_events = &branches.get(ancestor)?.head().trace().events;
    let last_shared_event = parent_events.get((fork_event as usize).saturating_sub(1));
    // A fork that precedes the parent's own fork is attached to an older ancestor.
    while let Some((older, ancestor_fork_event)) = branches[ancestor].parent
        && fork_event <= ancestor_fork_event
    {
        ancestor = older;
    }
    Some((ancestor, last_shared_event.map_or(0, |event| event.at)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_protocols::protocol::NodeId;
    use consensus_simulation::scenario::Verb;
    use consensus_views::setup;

    #[test]
    fn a_branch_belongs_to_the_branch_that_existed_at_its_beginning() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        for (event, node) in [(100, 0), (80, 1), (120, 2), (90, 3), (50, 4)] {
            session.seek(event);
            assert!(session.perform(Verb::Pause { node: NodeId(node) }));
        }
        let status = PlaybackStatus::paused(session.world().now());
        let lines = Clock::of(&session, status, false).branches;
        let left: Vec<_> = lines.iter().map(|line| line.left.map(|(parent, _)| parent)).collect();
        // The first and the third intervention are at the head. The last one is at a time before the third branch
        // began.
        assert_eq!(left, [None, Some(0), Some(1), Some(0)]);
    }
}
