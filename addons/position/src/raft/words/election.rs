//! Explains why a user's Raft logs are impossible because the leader of some term cannot have been elected.
//!
//! The argument counts the nodes that cannot have voted for that leader. Given the logs `1 2`, `1 2` and `1 3` (each
//! number is an entry's term), the leader of term 3 was elected with the log `1`. If term 3 is the latest, the other
//! two nodes were already more up to date, which leaves only its own vote.

use super::{Context, describe_log, last_entry};
use crate::answer::{Cell, Finding};
use crate::position::Term;
use crate::raft::cluster::{ANY_TERM, entries_before};
use crate::raft::history::{Leadership, last_term, last_term_and_index};
use crate::raft::non_voters::{Election, NonVoter, leader_lacks};
use consensus_simulation::english::{and, form, number, or};
use consensus_simulation::sorting::CompactSort;

/// Explains an election in which too many nodes cannot have voted for the leader.
pub(crate) fn lost_election(context: Context<'_>, election: &Election<'_>) -> Finding {
    let term = election.term;
    let cluster = context.cluster;
    let mut finding = describe_candidate(context, term, election.log);
    let mut behind = Vec::new();
    let mut unchanged = Vec::new();
    let mut branches = Vec::new();
    let mut sentences = Vec::new();
    for non_voter in &election.non_voters {
        match *non_voter {
            // The node has never reached the term.
            NonVoter::Behind(node) => behind.push(node),
            // The node already had its final log, which is more up to date than the candidate's.
            NonVoter::Unchanged(node) => unchanged.push(node),
            // Some node must have had this more up-to-date log, because its last entry still exists.
            NonVoter::Holder(log) => branches.push(log),
            NonVoter::LaterLeader(later, log) => {
                finding.cells.extend(context.cells(&[log, &[later]].concat()));
                sentences.push(format!(
                    "The node that later led term {later} refused: it already had {}, which no leader in between \
                     could have given it.",
                    describe_log(log)
                ));
            }
        }
    }
    if !unchanged.is_empty() {
        let logs = || unchanged.iter().filter_map(|&row| Some((row, cluster.logs[row].as_deref()?)));
        finding.cells.extend(logs().map(|(row, log)| Cell { row, column: log.len() - 1 }));
        let logs: Vec<_> = logs().map(|(_, log)| log).collect();
        sentences.insert(0, explain_rejections(context, election, &unchanged, &logs));
    }
    if !behind.is_empty() {
        let have = form(behind.len(), "has", "have");
        sentences.insert(
            0,
            format!("{} {have} never reached term {term}, and so did not vote in it.", context.names(&behind)),
        );
    }
    if !branches.is_empty() {
        finding.cells.extend(branches.iter().flat_map(|log| context.cells(log)));
        let follows_other_reasons = !sentences.is_empty();
        sentences.push(explain_branches(context, election, &branches, follows_other_reasons));
    }
    let votes_left = match cluster.size() - election.non_voters.len() {
        0 => "no vote".into(),
        1 => "only its own vote".into(),
        votes_left => format!("at most {} votes", number(votes_left)),
    };
    finding.text = format!("{} {} That leaves {votes_left}.", finding.text, sentences.join(" "));
    finding
}

/// Explains that each of `branches`, which are divergent logs, was on some node that rejected the candidate.
fn explain_branches(
    context: Context<'_>,
    election: &Election<'_>,
    branches: &[&[Term]],
    follows_other_reasons: bool,
) -> String {
    let entries =
        and(branches.iter().map(|log| format!("{} of {}", last_entry(log), context.names(&context.holders(log)))));
    let other = if follows_other_reasons { "other " } else { "" };
    let why = explain_more_up_to_date(branches, election.log);
    match branches.len() {
        1 => format!(
            "Some {other}node already held {entries}, or that entry would not exist now. It was more up to date \
                 ({why}), and refused."
        ),
        count => format!(
            "Some {other}nodes already held {entries}, or these entries would not exist now. No log can hold two \
                 of them, so {} nodes were more up to date ({why}), and refused.",
            number(count)
        ),
    }
}

/// Explains why `nodes`, which already had the more up-to-date `logs`, rejected the candidate.
fn explain_rejections(context: Context<'_>, election: &Election<'_>, nodes: &[usize], logs: &[&[Term]]) -> String {
    let term = election.term;
    let count = nodes.len();
    let pronoun = form(count, "It", "They");
    let entry = form(count, "that entry", "those entries");
    let no_source = if nodes.iter().all(|&node| context.cluster.max_terms[node] == term) {
        format!("the leader of term {term} did not have {entry}")
    } else {
        format!("no leader from term {term} on had {entry}")
    };
    format!(
        "{} refused, because {} already more up to date ({}), as the election restriction demands. \
         {pronoun} cannot have voted first and got {} afterwards: a voter rejects the \
         leaders of earlier terms, and {no_source}.",
        context.names(nodes),
        form(count, "its log was", "their logs were"),
        explain_more_up_to_date(logs, election.log),
        form(count, "its last entry", "their last entries"),
    )
}

/// Explains an impossible election that counting votes does not refute, but the exhaustive search does.
pub(crate) fn no_order_of_leaders(context: Context<'_>, term: Term) -> Finding {
    let cluster = context.cluster;
    let Some(log) = cluster.elected_with(term) else {
        return Finding::new(format!(
            "Whatever its log was, the leader of term {term} cannot have had the votes of a majority."
        ));
    };
    let mut finding = describe_candidate(context, term, log);
    let older = cluster.known().map(|(node, node_log)| (node, entries_before(node_log, term)));
    let (ahead, logs): (Vec<usize>, Vec<&[Term]>) =
        older.filter(|(_, node_log)| last_term_and_index(node_log) > last_term_and_index(log)).unzip();
    finding.cells.extend(ahead.iter().zip(&logs).map(|(&row, log)| Cell { row, column: log.len() - 1 }));

    // The nodes that are not ahead fall short of a majority by this many votes.
    let late_receivers = (ahead.len() + cluster.majority()).saturating_sub(cluster.size());
    let senders = describe_possible_senders(context, term, &logs);
    finding.text += &match late_receivers {
        0 => " Whichever node it was, and whichever nodes voted for it, the later leaders cannot have turned their \
              logs into these."
            .into(),
        _ => format!(
            " {} have older entries that make a log more up to date ({}). So at least {} of them must have got those \
             entries after the election, from {senders}. The search has tried every order of later leaders. None of \
             them both wins its elections and ends in these logs.",
            context.names(&ahead),
            explain_more_up_to_date(&logs, log),
            number(late_receivers)
        ),
    };
    finding
}

/// Describes the leaders after `term` that may have sent the last entry of one of `logs`.
fn describe_possible_senders(context: Context<'_>, term: Term, logs: &[&[Term]]) -> String {
    let cluster = context.cluster;
    let may_have_sent = |&later: &Term| logs.iter().any(|log| !leader_lacks(cluster, later, log));
    let senders: Vec<String> =
        (term + 1..=cluster.latest_shown()).filter(may_have_sent).map(|later| later.to_string()).collect();
    if cluster.latest() == ANY_TERM || senders.is_empty() {
        "a later leader".into()
    } else {
        format!("a leader of term {}", or(senders))
    }
}

/// Explains that the history needs leaders after all terms that the position shows.
pub(crate) fn later_leaders(context: Context<'_>, history: &[Leadership]) -> Finding {
    let latest_shown = context.cluster.latest_shown();
    let later = history.iter().filter(|term| term.term > latest_shown);
    let leaders = later.map(|term| format!("{} leads term {}", context.name(term.leader), term.term));
    Finding::new(format!(
        "A later leader must have passed on older entries without leaving one of its own. In the run shown, {}.",
        and(leaders)
    ))
}

/// Describes the leader of `term`, the log with which it was elected, and how many votes it needed.
fn describe_candidate(context: Context<'_>, term: Term, log: &[Term]) -> Finding {
    let cluster = context.cluster;
    let votes = context.describe_majority();
    let written = cluster.longest_prefix_ending_in(term);
    // Only a later leader can have overwritten this one's entries.
    let could_lead = |&node: &usize| match (&cluster.logs[node], written) {
        (Some(node_log), Some(written)) => node_log.starts_with(written),
        _ => true,
    };
    let leaders: Vec<usize> =
        (0..cluster.size()).filter(|node| cluster.max_terms[*node] > term || could_lead(node)).collect();
    let named = cluster.leader.filter(|&(_, leader_term)| leader_term == term).map(|(node, _)| node);
    let who = match (named, &leaders[..]) {
        (Some(node), _) | (None, &[node]) => format!("{} was elected in term {term}", context.name(node)),
        _ => format!("The leader of term {term} was elected"),
    };
    let since = if written.is_some() {
        format!(", since term {term} begins at index {}", log.len() + 1)
    } else {
        String::new()
    };
    let cells = if written.is_some() { context.cells(&[log, &[term]].concat()) } else { Vec::new() };
    Finding { cells, ..Finding::new(format!("{who} with {}{since}. It needed {votes}.", describe_log(log))) }
}

/// Explains why each of `logs` is more up to date than the candidate's log.
pub(crate) fn explain_more_up_to_date(logs: &[&[Term]], candidate: &[Term]) -> String {
    if candidate.is_empty() {
        return "any entry beats an empty log".into();
    }
    let (candidate_term, _) = last_term_and_index(candidate);
    let last_terms = logs.iter().map(|log| last_term(log));
    if last_terms.clone().all(|term| term == candidate_term) {
        return "the same last term, and longer".into();
    }
    let mut later: Vec<Term> = last_terms.filter(|&term| term > candidate_term).collect();
    if later.len() < logs.len() {
        return "a later last term, or the same one and longer".into();
    }
    later.compact_sort();
    later.dedup();
    format!("last term {} against {candidate_term}", or(later.iter().map(Term::to_string)))
}
