//! Which entries are safe, and how the others can be lost.

use super::chosen::describe_chosen;
use super::{Board, last_entry};
use crate::answer::{Answer, Cell, Finding};
use crate::position::Term;
use crate::raft::cluster::ANY_TERM;
use crate::raft::future::Future;
use crate::raft::history::{Leadership, end, shared};
use crate::raft::safety::{Leaders, safe_despite_unknown_logs};
use consensus_engine::internal::english::{and, capitalized, form};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// Tells what is safe and what can be lost, where all logs are known.
pub fn tell_losses(board: Board<'_>, leaders: &Leaders, answer: &mut Answer) {
    let safe = leaders.safe();
    // The entries after one that is lost go with it.
    let mut firsts = BTreeSet::new();
    for (row, log) in board.cluster.known() {
        let kept = shared(log, safe);
        answer.at_risk.extend((kept..log.len()).map(|column| Cell { row, column }));
        firsts.extend(log.get(..=kept));
    }
    if !safe.is_empty() {
        let text = format!(
            "{}: every later leader has {}. {}",
            are_safe(safe),
            form(safe.len(), "it", "them"),
            why_safe(board, safe)
        );
        answer.findings.push(Finding { cells: board.cells(safe), ..Finding::says(text) });
        answer.findings.push(describe_chosen(board, safe));
    } else if !firsts.is_empty() {
        answer.findings.push(Finding::says("No entry is safe."));
    }
    let mut groups: BTreeMap<(usize, bool), Vec<&[Term]>> = BTreeMap::new();
    for &first in &firsts {
        let place = leaders.first_without(first, board.sitting_leader().map(|(node, _)| node));
        let place = place.expect("some leader lacks an entry that is not safe");
        groups.entry((place, leaders.most_of(first) < first.len())).or_default().push(first);
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(_, entries)| Reverse(entries.iter().map(|first| board.holders(first).len()).max()));
    for ((place, is_doomed), entries) in groups {
        let (leader, before) = &leaders.0[place];
        answer.findings.push(loss(board, &entries, is_doomed, *leader, before));
    }
    let logs = board.cluster.known().map(|(_, log)| log);
    let doomed: BTreeSet<&[Term]> = logs.filter_map(|log| log.get(..=leaders.most_of(log))).collect();
    let untold: Vec<&[Term]> = doomed.difference(&firsts).copied().collect();
    if !untold.is_empty() {
        let (what, cells, them) = describe(board, &untold);
        answer.findings.push(Finding { cells, ..Finding::says(never_committed(&what, them)) });
    }
    if answer.at_risk.iter().any(|cell| cell.column < leaders.most_of(board.log(cell.row))) {
        let which = if doomed.is_empty() { "Each entry" } else { "Each other entry" };
        let text = format!("{which} that can be lost can also be committed, because a node with it can become leader.");
        answer.findings.push(Finding::says(text));
    }
}

/// Tells of entries that only a restart puts at risk.
pub fn safe_while_down(board: Board<'_>, kept: &[Term]) -> Finding {
    let down: Vec<usize> = (0..board.cluster.size()).filter(|&node| board.typed.nodes[node].down).collect();
    let text = format!(
        "As long as {} {} down, the log up to {} cannot be lost: every leader that the running nodes can elect has it.",
        board.names(&down),
        form(down.len(), "stays", "stay"),
        last_entry(kept)
    );
    Finding { cells: board.cells(kept), ..Finding::says(text) }
}

fn never_committed(what: &str, them: &str) -> String {
    format!("{what} can never be committed, because no node can be elected while it has {them}.")
}

/// Returns the words for some entries and all after them, their cells, and their pronoun.
fn describe(board: Board<'_>, entries: &[&[Term]]) -> (String, Vec<Cell>, &'static str) {
    let (mut parts, mut cells) = (Vec::new(), Vec::new());
    let mut is_one = entries.len() == 1;
    for first in entries {
        let holders = || board.cluster.known().filter(|(_, log)| log.starts_with(first));
        cells.extend(
            holders().flat_map(|(row, log)| (first.len() - 1..log.len()).map(move |column| Cell { row, column })),
        );
        let (is_last, names) = (holders().all(|(_, log)| log == first), board.names(&board.holders(first)));
        is_one &= is_last;
        parts.push(match is_last {
            true => format!("{} of {names}", last_entry(first)),
            false => format!("the entries of {names} from index {} on", first.len()),
        });
    }
    (capitalized(&and(parts)), cells, if is_one { "it" } else { "them" })
}

/// Tells what is safe although some logs are unknown, and returns the number of those entries if no other entry can be safe.
pub fn tell_safe_despite_unknown_logs(board: Board<'_>, answer: &mut Answer) -> Option<usize> {
    let cluster = board.cluster;
    let (latest, unknown) = (cluster.latest_shown(), cluster.size() - cluster.known().count());
    let bounded = cluster.until(latest);
    let safe = safe_despite_unknown_logs(&bounded);
    if safe.is_empty() {
        let text = "To see which entries are safe, fill in the unknown logs.";
        answer.findings.extend((unknown < cluster.size()).then(|| Finding::says(text)));
        return None;
    }
    let condition =
        if cluster.latest() == ANY_TERM { format!(", if term {latest} is the latest") } else { String::new() };
    let text = format!(
        "{} whatever the unknown logs hold{condition}. A majority ({}) has {}, and no log without it can be more up to date.",
        are_safe(safe),
        board.names(&board.holders(safe)),
        last_entry(safe)
    );
    answer.findings.push(Finding { cells: board.cells(safe), ..Finding::says(text) });
    answer.findings.push(describe_chosen(board, safe));
    // A majority that ends with the safe entries elects one of its own.
    let is_all = cluster.known().filter(|(_, log)| end(log) <= end(safe)).count() >= cluster.majority();
    let is_all = is_all && cluster.known().any(|(_, log)| log == safe);
    if !is_all {
        answer.findings.push(Finding::says("To see whether later entries are safe too, fill in the unknown logs."));
    }
    (is_all && condition.is_empty()).then_some(safe.len())
}

/// Returns "Entries 1 to 3 are safe".
fn are_safe(safe: &[Term]) -> String {
    match safe.len() {
        1 => "Entry 1 is safe".into(),
        2 => "Entries 1 and 2 are safe".into(),
        last => format!("Entries 1 to {last} are safe"),
    }
}

fn why_safe(board: Board<'_>, safe: &[Term]) -> String {
    let others = || board.cluster.known().filter(|(_, log)| !log.starts_with(safe));
    let Some((best, best_log)) = others().max_by_key(|(_, log)| end(log)) else {
        return format!("Every log has {}, so no leader can overwrite it.", last_entry(safe));
    };
    let (holders, others): (_, Vec<usize>) = (board.holders(safe), others().map(|(node, _)| node).collect());
    let (lack, it) = (form(others.len(), "lacks", "lack"), form(others.len(), "it", "they"));
    let only =
        format!("Only {} {lack} {}, and without that entry {it} cannot win", board.names(&others), last_entry(safe));
    if end(best_log) < end(safe) {
        return format!(
            "{only}, because {} {} more up to date.",
            board.names(&holders),
            form(holders.len(), "is", "are")
        );
    }
    let ahead: Vec<usize> =
        board.cluster.known().filter(|(_, log)| end(log) > end(best_log)).map(|(node, _)| node).collect();
    format!(
        "{only}. {} {} more up to date even than {}, which leaves no majority, and no node that can be elected has an entry that would \
         change this.",
        board.names(&ahead),
        form(ahead.len(), "is", "are"),
        board.name(best)
    )
}

/// Tells how `leader` overwrites some entries, and all after them.
fn loss(board: Board<'_>, entries: &[&[Term]], is_doomed: bool, leader: usize, before: &Future) -> Finding {
    let is_lost = |log: &[Term]| entries.iter().any(|first| log.starts_with(first));
    let mut future = before.clone();
    let length = future.logs[leader].len() + 1;
    let followers = (0..future.logs.len())
        .filter(|&node| node != leader && (is_lost(&future.logs[node]) || !board.typed.nodes[node].down));
    let copies = followers.map(|node| (node, length)).collect();
    let sitting = board.sitting_leader().filter(|&(node, _)| node == leader && before.terms.is_empty());
    match sitting {
        Some((_, term)) => future.add(Leadership { term, leader, voters: Vec::new(), appended: 1, copies }),
        None => future.elect(leader, 1, copies),
    }

    let (what, cells, them) = describe(board, entries);
    let is_on_majority = entries.iter().any(|first| board.holders(first).len() >= board.cluster.majority());
    let trap = match is_on_majority {
        true => " A majority does not protect an entry from a log that ends in a later term.".to_owned(),
        false => {
            format!(" No majority has {them}, so {} not chosen.", if them == "it" { "it is" } else { "they are" })
        }
    };

    let (last, earlier) = future.terms.split_last().expect("the leader has been elected");
    let first: String = earlier.iter().map(|term| format!("{}. Then ", preparation(board, term))).collect();
    let takes_part = |node: &usize| future.terms.iter().any(|term| term.leader == *node || term.voters.contains(node));
    let restarted: Vec<usize> =
        (0..future.logs.len()).filter(|&node| board.typed.nodes[node].down).filter(takes_part).collect();
    let restart = match restarted.len() {
        0 => String::new(),
        n => format!(" if {} {}", board.names(&restarted), form(n, "restarts", "restart")),
    };
    let name = board.name(leader);
    let how = match sitting {
        Some(_) => format!("the leader {name} can overwrite {them}"),
        None => format!("{first}{name} can be elected by {}, and overwrite {them}", board.names(&last.voters)),
    };
    let (text, words) = match is_doomed {
        true => {
            (format!("{} For instance{restart}, {how}.", never_committed(&what, them)), format!("overwrite {them}"))
        }
        false => (format!("{what} can still be lost{restart}: {how}.{trap}"), "can still be lost".to_owned()),
    };
    Finding { text, cells, proof: board.proof(&words, &format!("{name} overwrites entries"), &future) }
}

/// Tells a term that makes a later election possible.
fn preparation(board: Board<'_>, term: &Leadership) -> String {
    let (leader, followers): (_, Vec<usize>) =
        (board.name(term.leader), term.copies.iter().map(|&(node, _)| node).collect());
    match term.copies.first() {
        None if term.voters.is_empty() => {
            format!("{leader}, which still leads term {}, can append an entry", term.term)
        }
        None => format!("{leader} can be elected, and append an entry"),
        Some((_, index)) => {
            format!("{leader} can be elected, and cut back {} to its own entry {index}", board.names(&followers))
        }
    }
}
