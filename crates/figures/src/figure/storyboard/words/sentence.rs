//! Writes the caption under a panel of a storyboard (a run as a series of panels). The caption is one sentence, with a
//! clause for each change since the previous panel.

use super::clause::{clause, committed_user_commands};
use crate::figure::storyboard::{Change, Panel};
use consensus_protocols::protocol::Problem;
use consensus_views::english::{count, upper};
use consensus_views::protocols::picture::Picture;

/// Above this many clauses, routine changes are omitted.
const MAX_CLAUSES_WITH_ROUTINE: usize = 4;
/// Above this many clauses, new entries and commits are omitted too.
const MAX_CLAUSES_WITH_PROGRESS: usize = 6;
/// Above this many clauses, the middle ones are replaced by their number.
const MAX_CLAUSES: usize = 7;

/// Returns the changes of `panel`, without the less important ones if there are too many.
fn notable_changes(panel: &Panel) -> Vec<&Change> {
    let mut changes: Vec<&Change> = panel.changes.iter().collect();
    // Omit "delivers several messages" if there is something more specific to say about deliveries.
    let is_filler = |change: &&Change| {
        matches!(change, Change::Gain { values, .. } if values.is_empty())
            && matches!(panel.snapshot.picture, Picture::Orders(_))
    };
    if changes.iter().any(|change| matches!(change, Change::Among { .. } | Change::Lack { .. })) {
        changes.retain(|change| !is_filler(change));
    }

    let is_first = panel.follows.is_none();
    let commits_user_command = |change: &&Change| match change {
        Change::Committed(range) => !committed_user_commands(range, &panel.snapshot).is_empty(),
        _ => false,
    };
    let commits_are_routine = !changes.iter().any(commits_user_command);

    // The picture already shows these changes. Omit each kind completely, since a partial list would mislead.
    if changes.len() > MAX_CLAUSES_WITH_ROUTINE {
        changes.retain(|change| !matches!(change, Change::Round(_) | Change::StepDown(_)));
        if is_first {
            changes.retain(|change| !matches!(change, Change::NoWinner(_)));
        }
    }
    if changes.len() > MAX_CLAUSES_WITH_ROUTINE {
        changes.retain(|change| !matches!(change, Change::CatchUp(_)));
    }
    if changes.len() > MAX_CLAUSES_WITH_PROGRESS {
        changes.retain(|change| !matches!(change, Change::Gain { .. }));
    }
    if changes.len() > MAX_CLAUSES_WITH_PROGRESS && commits_are_routine {
        changes.retain(|change| !matches!(change, Change::Committed(_)));
    }
    changes
}

/// Returns the caption of `panel`.
pub(crate) fn sentence(panel: &Panel) -> String {
    let changes = notable_changes(panel);
    let mut clauses: Vec<String> = changes.iter().map(|change| clause(change, &panel.snapshot)).collect();
    if clauses.len() > MAX_CLAUSES {
        let middle = MAX_CLAUSES / 2..clauses.len() - MAX_CLAUSES / 2;
        let more = format!("{} follow", count(middle.len(), "change", "other changes"));
        clauses.splice(middle, [more]);
    }
    match clauses[..] {
        [] if matches!(panel.snapshot.picture, Picture::Knowledge(_)) && panel.follows.is_some() => {
            "No node learns a new value.".to_owned()
        }
        [] if panel.follows.is_some() => {
            let progress = match panel.snapshot.world.scenario().protocol.problem {
                Problem::Replication => "new entry",
                Problem::Consensus => "decision",
                Problem::Broadcast => "delivery",
            };
            format!("No fault and no {progress} has followed.")
        }
        [] => "This is the start.".to_owned(),
        _ => format!("{}.", upper(&clauses.join("; "))),
    }
}
