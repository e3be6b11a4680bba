//! Searches backwards for a Raft history that leads to the given logs, or shows that none exists. The logs must already
//! satisfy the basic invariants, such as Log Matching.

mod periods;
mod possible_logs;
mod reconstruct;
mod search;
mod set;

use super::cluster::Cluster;
use super::history::Leadership;
use crate::answer::Effort;
use crate::position::Term;
use periods::Period;
use possible_logs::PossibleLogs;
use search::{Search, Stop};

/// The result of a search.
#[derive(Debug)]
pub(super) enum Past {
    Found(Vec<Leadership>),
    /// No history exists: whatever happened in later terms, this term cannot have had a leader.
    Impossible(Term),
    GaveUp,
}

/// The limits for iterative deepening on the number of leaders that left no entry. Fewer give a shorter history.
const HIDDEN_LEADER_LIMITS: [usize; 5] = [0, 1, 2, 3, usize::MAX];

/// Searches for a history. The first pass uses only entries that still exist; the second also allows vanished ones,
/// which have been overwritten in every known log.
pub(super) fn find(cluster: &Cluster, effort: Effort) -> Past {
    let budget = match effort {
        Effort::Quick => 400_000,
        Effort::Full => 100_000_000,
    };
    let periods = Period::all(cluster);
    let mut verdict = Past::GaveUp;
    for with_vanished in [false, true] {
        let Some(possible) = PossibleLogs::new(cluster, &periods, with_vanished) else { return Past::GaveUp };
        let mut search = Search::new(cluster, &periods, &possible, budget);
        verdict = match HIDDEN_LEADER_LIMITS.into_iter().try_for_each(|limit| search.run(limit)) {
            Err(Stop::Found(history)) => return Past::Found(history),
            Err(Stop::OutOfWork) => return Past::GaveUp,
            Ok(()) if search.is_inconclusive => Past::GaveUp,
            Ok(()) => {
                let stuck = periods[..search.min_periods_left].iter().rfind(|period| period.has_leader());
                Past::Impossible(stuck.map_or(0, |period| period.first))
            }
        };
    }
    verdict
}
