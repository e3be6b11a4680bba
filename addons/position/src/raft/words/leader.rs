//! Explains what the leader in a user's Raft logs can commit, and how it repairs its followers' logs.

use super::{Context, describe_log, entries, last_entry};
use crate::answer::{Answer, Cell, Detail, Finding};
use crate::position::Term;
use crate::raft::cluster::entries_before;
use crate::raft::future::Future;
use crate::raft::history::{Leadership, common_prefix_len};

/// Adds the leader's next actions to `answer`, if there is a current leader and its log is known.
pub(crate) fn describe_leader(context: Context<'_>, now: &Future, answer: &mut Answer) {
    let Some((leader, term)) = context.current_leader().filter(|&(node, _)| context.cluster.logs[node].is_some())
    else {
        return;
    };
    let name = context.name(leader);
    let log = context.log(leader);
    answer.findings.extend(commit_rule(context, leader, term).map(Finding::new));
    // Followers with identical logs share one explanation.
    let mut groups: Vec<(&[Term], Vec<usize>)> = Vec::new();
    for (node, follower_log) in context.cluster.known().filter(|(_, follower_log)| *follower_log != log) {
        match groups.iter_mut().find(|(group_log, _)| group_log == follower_log) {
            Some((_, nodes)) => nodes.push(node),
            None => groups.push((follower_log, vec![node])),
        }
    }
    if groups.is_empty() {
        return;
    }
    let lags = |&node: &usize| !context.input.nodes[node].down && !now.logs[node].starts_with(log);
    let copies: Vec<_> = (0..now.logs.len()).filter(lags).map(|node| (node, log.len())).collect();
    let mut future = now.clone();
    future.add(Leadership { term, leader, voters: Vec::new(), appended: 0, copies });
    let text = format!(
        "{name} has {}, and repairs each log that it can reach. It lowers the follower's nextIndex until an \
         AppendEntries passes the consistency check, and sends its entries from there.",
        describe_log(log)
    );
    let mut findings = vec![Finding {
        proof: context.proof("repairs", &format!("{name} repairs the logs"), &future),
        ..Finding::new(text)
    }];
    findings.extend(groups.iter().map(|(follower_log, nodes)| describe_repair(context, log, follower_log, nodes)));
    answer.details.push(Detail { title: format!("How {name} repairs the logs"), findings });
}

/// Explains how far the leader may advance commitIndex (§5.4.2), unless that depends on an unknown log.
fn commit_rule(context: Context<'_>, leader: usize, term: Term) -> Option<String> {
    let cluster = context.cluster;
    let name = context.name(leader);
    let log = context.log(leader);
    let unknown = cluster.size() - cluster.known().count();
    if log.is_empty() {
        return None;
    }
    let own_term_prefixes = || (entries_before(log, term).len() + 1..=log.len()).map(|length| &log[..length]);
    let longest_on_majority = |extra_copies: usize| {
        own_term_prefixes().rfind(|prefix| context.holders(prefix).len() + extra_copies >= cluster.majority())
    };
    let committable = longest_on_majority(0);
    if committable != longest_on_majority(unknown) {
        return None;
    }
    Some(match committable {
        Some(prefix) => format!(
            "{name} can commit up to index {} once a majority has acknowledged {}, because that entry is from its \
             own term.",
            prefix.len(),
            last_entry(prefix)
        ),
        None => format!(
            "{name} cannot advance its commitIndex yet: that takes an entry of its own term {term} on a majority. \
             Copies of older entries do not count."
        ),
    })
}

/// Describes how the leader brings `nodes`, which all have `follower_log`, in line with its `log`.
fn describe_repair(context: Context<'_>, log: &[Term], follower_log: &[Term], nodes: &[usize]) -> Finding {
    let kept = common_prefix_len(log, follower_log);
    let extra = entries(kept..follower_log.len());
    let missing = entries(kept..log.len());
    let matches = match kept {
        0 => "the logs share no entry".to_owned(),
        _ => format!("the logs match up to index {kept}"),
    };
    let succeeds = format!("so AppendEntries succeeds with nextIndex {}", kept + 1);
    let explanation = match (kept < follower_log.len(), kept < log.len()) {
        (true, true) => {
            format!("{matches}, {succeeds}. The follower deletes {extra}, and gets the leader's {missing}.")
        }
        (true, false) => format!(
            "{matches}. The follower keeps its {extra} until the leader sends a new entry for index {}.",
            kept + 1
        ),
        (false, _) => format!("{matches}, {succeeds}. The follower gets {missing}."),
    };
    let cells =
        nodes.iter().flat_map(|&row| (kept..follower_log.len()).map(move |column| Cell { row, column })).collect();
    Finding { cells, ..Finding::new(format!("{}: {explanation}", context.names(nodes))) }
}
