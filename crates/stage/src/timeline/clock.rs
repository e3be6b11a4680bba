//! The time of the run, and its branches.

use crate::timeline::goal::RunUntil;
use crate::timeline::status::PlaybackStatus;
use crate::{interventions, timeline};
use consensus_engine::session::Session;
use consensus_engine::simulation::{Branch, EndReason};

pub use super::branch::BranchLine;

/// The clock.
#[derive(Clone, Debug, PartialEq)]
pub struct Clock {
    /// The moment that the page shows, µs.
    pub now: u64,
    /// The end of the computed part of the run, µs.
    pub head: u64,
    /// The number of events up to the cursor.
    pub event: u32,
    /// The number of computed events.
    pub events: u32,
    /// Whether the run is playing.
    pub playing: bool,
    /// Virtual seconds per second.
    pub speed: f64,
    /// Whether no further event happens without an intervention.
    pub over: bool,
    /// Whether the scheduler is manual, so that the run can go on all the same.
    pub by_hand: bool,
    /// The error that ended the run.
    pub refused: Option<String>,
    /// Whether time passes faster because nothing new is on its way.
    pub quiet: bool,
    /// The branches; the first is the original run.
    pub branches: Vec<BranchLine>,
    /// The number of the present branch.
    pub branch: usize,
    /// The number of interventions in the present branch.
    pub changes: usize,
    /// The last goal, and whether the run has reached it.
    pub run_until: Option<RunUntil>,
}

impl Clock {
    /// Returns the clock. `over`: no further event happens without an intervention.
    pub fn of(session: &Session, status: PlaybackStatus, over: bool) -> Clock {
        let (world, head) = (session.world(), session.head());
        let end = head.now().max(status.shown).max(1);
        let branches = session.branches();
        let line = |branch: &Branch| {
            let parent = branch.parent.and_then(|(parent, event)| Some((parent, event, branches.get(parent)?)));
            let left = parent.map(|(mut number, event, parent)| {
                // An intervention before the parent's own beginning belongs to the parent's parent.
                while let Some((older, began)) = branches[number].parent
                    && event <= began
                {
                    number = older;
                }
                let last = parent.head().trace().events.get((event as usize).saturating_sub(1));
                (number, last.map_or(0, |event| event.at))
            });
            let taken_back =
                parent.is_some_and(|(.., parent)| parent.interventions().len() > branch.interventions().len());
            let last_action = match branch.interventions().last() {
                Some(last) if !taken_back => interventions::action(&last.action),
                _ if taken_back => timeline::words::TAKEN_BACK.to_owned(),
                _ => String::new(),
            };
            BranchLine { left, until: branch.head().now(), last_action }
        };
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
                Some(EndReason::Refused(sentence) | EndReason::Unmet(sentence)) => Some(sentence.clone()),
                _ => None,
            },
            quiet: status.quiet,
            branches: branches.iter().map(line).collect(),
            branch: session.branch(),
            changes: branches[session.branch()].interventions().len(),
            run_until: status.run_until,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::protocol::NodeId;
    use consensus_engine::scenario::Verb;

    #[test]
    fn a_branch_belongs_to_the_branch_that_existed_at_its_beginning() {
        let mut session = Session::new(setup::opening()).unwrap();
        for (event, node) in [(100, 0), (80, 1), (120, 2), (90, 3), (50, 4)] {
            session.seek(event);
            assert!(session.perform(Verb::Pause { node: NodeId(node) }));
        }
        let status = PlaybackStatus::paused(session.world().now());
        let lines = Clock::of(&session, status, false).branches;
        let left: Vec<_> = lines.iter().map(|line| line.left.map(|(parent, _)| parent)).collect();
        // The first and the third intervention are at the head. The last one is at a time before the third branch began.
        assert_eq!(left, [None, Some(0), Some(1), Some(0)]);
    }
}
