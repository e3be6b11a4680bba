//! Why the leader of a term cannot have been elected.

use super::{Board, a_log, last_entry};
use crate::answer::{Cell, Finding};
use crate::position::Term;
use crate::raft::cluster::{ANY_TERM, before};
use crate::raft::history::{Leadership, end};
use crate::raft::refusers::{Election, Refuser, lacks};
use consensus_engine::internal::english::{and, form, number, or};

/// Tells an election with too many refusers.
pub fn lost_election(board: Board<'_>, election: &Election<'_>) -> Finding {
    let (term, cluster) = (election.term, board.cluster);
    let mut finding = needs_votes(board, term, election.log);
    let (mut behind, mut unchanged, mut branches, mut sentences) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for refuser in &election.refusers {
        match *refuser {
            Refuser::Behind(node) => behind.push(node),
            Refuser::Unchanged(node) => unchanged.push(node),
            Refuser::Holder(log) => branches.push(log),
            Refuser::LaterLeader(later, log) => {
                finding.cells.extend(board.cells(&[log, &[later]].concat()));
                sentences.push(format!(
                    "The node that later led term {later} refused: it already had {}, which no leader in between could have given it.",
                    a_log(log)
                ));
            }
        }
    }
    if !unchanged.is_empty() {
        let logs = || unchanged.iter().filter_map(|&row| Some((row, cluster.logs[row].as_deref()?)));
        finding.cells.extend(logs().map(|(row, log)| Cell { row, column: log.len() - 1 }));
        let is_last = unchanged.iter().all(|&node| cluster.bounds[node] == term);
        let (n, logs): (_, Vec<_>) = (unchanged.len(), logs().map(|(_, log)| log).collect());
        let (it, entry) = (form(n, "It", "They"), form(n, "that entry", "those entries"));
        let sentence = format!(
            "{} refused, because {} already more up to date ({}), as the election restriction demands. \
             {it} cannot have voted first and got {} afterwards: a voter rejects the \
             leaders of earlier terms, and {}.",
            board.names(&unchanged),
            form(n, "its log was", "their logs were"),
            comparison(&logs, election.log),
            form(n, "its last entry", "their last entries"),
            match is_last {
                true => format!("the leader of term {term} did not have {entry}"),
                false => format!("no leader from term {term} on had {entry}"),
            }
        );
        sentences.insert(0, sentence);
    }
    if !behind.is_empty() {
        let have = form(behind.len(), "has", "have");
        sentences.insert(
            0,
            format!("{} {have} never reached term {term}, and so did not vote in it.", board.names(&behind)),
        );
    }
    if !branches.is_empty() {
        finding.cells.extend(branches.iter().flat_map(|log| board.cells(log)));
        let entries =
            and(branches.iter().map(|log| format!("{} of {}", last_entry(log), board.names(&board.holders(log)))));
        let other = if sentences.is_empty() { "" } else { "other " };
        let why = comparison(&branches, election.log);
        sentences.push(match branches.len() {
            1 => format!("Some {other}node already held {entries}, or that entry would not exist now. It was more up to date ({why}), and refused."),
            n => format!(
                "Some {other}nodes already held {entries}, or these entries would not exist now. No log can hold two of them, so {} nodes were \
                 more up to date ({why}), and refused.",
                number(n)
            ),
        });
    }
    let left = match cluster.size() - election.refusers.len() {
        0 => "no vote".into(),
        1 => "only its own vote".into(),
        left => format!("at most {} votes", number(left)),
    };
    finding.text = format!("{} {} That leaves {left}.", finding.text, sentences.join(" "));
    finding
}

/// Tells an election that only the search has refuted.
pub fn no_order_of_leaders(board: Board<'_>, term: Term) -> Finding {
    let cluster = board.cluster;
    let Some(log) = cluster.elected_with(term) else {
        return Finding::says(format!(
            "Whatever its log was, the leader of term {term} cannot have had the votes of a majority."
        ));
    };
    let mut finding = needs_votes(board, term, log);
    let older = cluster.known().map(|(node, own)| (node, before(own, term)));
    let (ahead, logs): (Vec<usize>, Vec<&[Term]>) = older.filter(|(_, own)| end(own) > end(log)).unzip();
    finding.cells.extend(ahead.iter().zip(&logs).map(|(&row, log)| Cell { row, column: log.len() - 1 }));
    let late = (ahead.len() + cluster.majority()).saturating_sub(cluster.size());
    let may_have_sent = |&later: &Term| logs.iter().any(|log| !lacks(cluster, later, log));
    let senders: Vec<String> =
        (term + 1..=cluster.latest_shown()).filter(may_have_sent).map(|later| later.to_string()).collect();
    let senders = match cluster.latest() {
        ANY_TERM => "a later leader".into(),
        _ if senders.is_empty() => "a later leader".into(),
        _ => format!("a leader of term {}", or(senders)),
    };
    finding.text += &match late {
        0 => " Whichever node it was, and whichever nodes voted for it, the later leaders cannot have turned their logs into these.".into(),
        _ => format!(
            " {} have older entries that make a log more up to date ({}). So at least {} of them must have got those entries after the \
             election, from {senders}. The search has tried every order of later leaders. None of them both wins its elections and ends in these logs.",
            board.names(&ahead),
            comparison(&logs, log),
            number(late)
        ),
    };
    finding
}

/// Says that the history needs leaders after all terms that the position shows.
pub fn later_leaders(board: Board<'_>, history: &[Leadership]) -> Finding {
    let shown = board.cluster.latest_shown();
    let later = history.iter().filter(|term| term.term > shown);
    let leaders = later.map(|term| format!("{} leads term {}", board.name(term.leader), term.term));
    Finding::says(format!(
        "A later leader must have passed on older entries without leaving one of its own. In the run shown, {}.",
        and(leaders)
    ))
}

/// Says what the position shows about the leader of a term, which was elected with `log`.
fn needs_votes(board: Board<'_>, term: Term, log: &[Term]) -> Finding {
    let cluster = board.cluster;
    let votes = board.majority();
    let written = cluster.written_in(term);
    // Only a later leader can have overwritten this one's entries.
    let could_lead = |&node: &usize| {
        cluster.logs[node].as_ref().is_none_or(|own| written.is_none_or(|written| own.starts_with(written)))
    };
    let leaders: Vec<usize> =
        (0..cluster.size()).filter(|node| cluster.bounds[*node] > term || could_lead(node)).collect();
    let named = cluster.leader.filter(|&(_, led)| led == term).map(|(node, _)| node);
    let who = match (named, &leaders[..]) {
        (Some(node), _) | (None, &[node]) => format!("{} was elected in term {term}", board.name(node)),
        _ => format!("The leader of term {term} was elected"),
    };
    let since = if written.is_some() {
        format!(", since term {term} begins at index {}", log.len() + 1)
    } else {
        String::new()
    };
    let cells = if written.is_some() { board.cells(&[log, &[term]].concat()) } else { Vec::new() };
    Finding { cells, ..Finding::says(format!("{who} with {}{since}. It needed {votes}.", a_log(log))) }
}

/// Says why each of some logs is more up to date than a candidate's.
pub fn comparison(logs: &[&[Term]], candidate: &[Term]) -> String {
    let own = end(candidate).0;
    let mut later: Vec<Term> = logs.iter().map(|log| end(log).0).filter(|&term| term > own).collect();
    let is_any_longer = later.len() < logs.len();
    later.sort();
    later.dedup();
    let later = format!("last term {} against {own}", or(later.iter().map(Term::to_string)));
    match (is_any_longer, logs.iter().all(|log| end(log).0 == own)) {
        _ if candidate.is_empty() => "any entry beats an empty log".into(),
        (_, true) => "the same last term, and longer".into(),
        (true, _) => "a later last term, or the same one and longer".into(),
        _ => later,
    }
}
