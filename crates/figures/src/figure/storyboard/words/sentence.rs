//! The sentence under a panel.

use super::clause::{among, clause};
use crate::figure::storyboard::{Change, Panel};
use consensus_stage::english::{count, upper};
use consensus_stage::protocols::picture::Picture;

/// The most clauses of a sentence with routine in it, and of any sentence.
const CLAUSES: (usize, usize) = (4, 7);

/// Returns the sentence under a panel. If it would be too long, routine goes first, and then the middle, which is marked.
pub fn sentence(panel: &Panel) -> String {
    let mut changes: Vec<&Change> = panel.changes.iter().collect();
    // That the usual clients' messages are delivered goes without saying, if there is anything else to say.
    let is_filler = |change: &&Change| {
        matches!(change, Change::Gain { values, .. } if values.is_empty())
            && matches!(panel.snapshot.picture, Picture::Orders(_))
    };
    if changes.iter().any(|change| matches!(change, Change::Among { .. } | Change::Lack { .. })) {
        changes.retain(|change| !is_filler(change));
    }
    // The panel shows these by itself. They go kind by kind, since half of a kind would mislead.
    let is_first = panel.follows.is_none();
    let names_command =
        |change: &&Change| matches!(change, Change::Committed(own) if !among(own, &panel.snapshot).is_empty());
    let commits_are_routine = !changes.iter().any(names_command);
    let routine: [&dyn Fn(&Change) -> bool; 4] = [
        &|change| {
            matches!(change, Change::Round(_) | Change::StepDown(_))
                || is_first && matches!(change, Change::NoWinner(_))
        },
        &|change| matches!(change, Change::CatchUp(_)),
        &|change| matches!(change, Change::Gain { .. }),
        &|change| commits_are_routine && matches!(change, Change::Committed(_)),
    ];
    for (kind, is_routine) in routine.iter().enumerate() {
        // Whether the log grows is worth one more clause.
        if changes.len() > CLAUSES.0 + kind / 2 * 2 {
            changes.retain(|change| !is_routine(change));
        }
    }
    let mut clauses: Vec<String> = changes.iter().map(|change| clause(change, &panel.snapshot)).collect();
    if clauses.len() > CLAUSES.1 {
        let middle = CLAUSES.1 / 2..clauses.len() - CLAUSES.1 / 2;
        let more = format!("{} follow", count(middle.len(), "change", "other changes"));
        clauses.splice(middle, [more]);
    }
    match clauses[..] {
        [] if matches!(panel.snapshot.picture, Picture::Knowledge(_)) && panel.follows.is_some() => {
            "No node learns a new value.".to_owned()
        }
        [] if panel.follows.is_some() => "No fault and no new entry has followed.".to_owned(),
        [] => "This is the start.".to_owned(),
        _ => format!("{}.", upper(&clauses.join("; "))),
    }
}
