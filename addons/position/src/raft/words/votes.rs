//! Explains which nodes can win the next election given a user's Raft logs, and who would vote for them.

use super::Context;
use super::election::explain_more_up_to_date;
use crate::answer::{Answer, Cell, Finding};
use crate::raft::future::Future;
use crate::raft::history::{Log, last_term_and_index};
use consensus_simulation::english::{capitalized, count, form, number};
use consensus_simulation::sorting::CompactSort;
use std::cmp::Reverse;

const IS_DOWN: &str = "cannot vote or stand while it is down";

/// The votes that a node would get if it campaigned now.
struct Tally {
    /// The nodes that vote for it, including itself.
    voters: Vec<usize>,
    /// The running nodes whose vote depends on an unknown log.
    undecided: Vec<usize>,
    /// Whether it wins, unless that depends on an unknown log.
    wins: Option<bool>,
}

/// Adds a remark on each node's chances to `answer`. Returns the electable nodes, or `None` if they depend on an
/// unknown log.
pub(crate) fn describe_votes(context: Context<'_>, now: &Future, answer: &mut Answer) -> Option<Vec<usize>> {
    let cluster = context.cluster;
    let tallies: Vec<Tally> = (0..cluster.size()).map(|node| tally(context, node)).collect();
    answer.remarks = tallies.iter().enumerate().map(|(node, tally)| remark(context, now, node, tally)).collect();
    let electable: Vec<usize> = (0..cluster.size()).filter(|&node| tallies[node].wins == Some(true)).collect();
    let is_settled = tallies.iter().all(|tally| tally.wins.is_some());
    let election_rule = format!(
        "A candidate needs {}, including its own. A node refuses if its own log ends in a later term, or in the same \
         term and is longer (the election restriction).",
        context.describe_majority()
    );
    let up = context.input.nodes.iter().filter(|node| !node.down).count();
    if is_settled {
        answer.headline += &format!(" {} can be elected.", capitalized(&format_node_count(electable.len())));
    }
    if !electable.is_empty() {
        let text =
            format!("{} can win the next election. {election_rule}{}", context.names(&electable), ranking(context));
        answer.findings.push(Finding::new(text));
    } else if is_settled {
        let are = if up <= 1 { "is" } else { "are" };
        answer.findings.push(Finding::new(format!(
            "A candidate needs {}, and {} {are} up.",
            context.describe_majority(),
            format_node_count(up)
        )));
    }
    is_settled.then_some(electable)
}

/// Returns a sentence that sorts the known logs, unless they are all equally up to date.
fn ranking(context: Context<'_>) -> String {
    let mut logs: Vec<(usize, &Log)> = context.cluster.known().collect();
    logs.compact_sort_by_key(|(_, log)| Reverse(last_term_and_index(log)));
    let join_tied =
        |same: &[(usize, &Log)]| Vec::from_iter(same.iter().map(|(node, _)| context.name(*node))).join(" = ");
    let ranks: Vec<String> = logs.chunk_by(|(_, one), (_, other)| one == other).map(join_tied).collect();
    if ranks.len() > 1 { format!(" From the most up to date down: {}.", ranks.join(" > ")) } else { String::new() }
}

/// Returns "no node", "one node" or "two nodes".
fn format_node_count(count: usize) -> String {
    format!("{} {}", number(count), if count <= 1 { "node" } else { "nodes" })
}

fn tally(context: Context<'_>, candidate: usize) -> Tally {
    let logs = &context.cluster.logs;
    let majority = context.cluster.majority();
    let votes = |node: usize| match (&logs[node], &logs[candidate]) {
        _ if context.input.nodes[node].down => Some(false),
        _ if node == candidate => Some(true),
        (Some(voter_log), Some(candidate)) => Some(last_term_and_index(voter_log) <= last_term_and_index(candidate)),
        _ => None,
    };
    let nodes_voting = |vote: Option<bool>| (0..logs.len()).filter(|&node| votes(node) == vote).collect::<Vec<_>>();
    let voters = nodes_voting(Some(true));
    let undecided = nodes_voting(None);
    let loses = context.input.nodes[candidate].down || voters.len() + undecided.len() < majority;
    let wins = if loses {
        Some(false)
    } else if voters.len() >= majority {
        Some(true)
    } else {
        None
    };
    Tally { voters, undecided, wins }
}

fn describe_support(context: Context<'_>, voters: &[usize]) -> String {
    let vote_count = voters.len();
    if vote_count == context.cluster.size() && vote_count > 2 {
        format!("all {} vote for it", number(vote_count))
    } else {
        format!("{} vote for it", context.names(voters))
    }
}

/// Says how many of the `undecided` nodes, whose logs are unknown, must vote for a candidate.
fn describe_missing_votes(context: Context<'_>, missing: usize, undecided: &[usize]) -> String {
    let others = context.names(undecided);
    if missing == undecided.len() {
        format!("open: it needs the {} of {others}", form(missing, "vote", "votes"))
    } else {
        format!("open: it needs {} from among {others}", count(missing, "more vote", "more votes"))
    }
}

/// Writes the remark beside a node's log, with a run that elects the node if it can win.
fn remark(context: Context<'_>, now: &Future, node: usize, Tally { voters, undecided, wins }: &Tally) -> Finding {
    let cluster = context.cluster;
    let Some(log) = &cluster.logs[node] else {
        return Finding::new(if context.input.nodes[node].down { IS_DOWN } else { "open: it depends on this log" });
    };
    let running = cluster.known().filter(|&(other, _)| !context.input.nodes[other].down);
    let (ahead, logs): (Vec<usize>, Vec<&Log>) =
        running.filter(|(_, voter_log)| last_term_and_index(voter_log) > last_term_and_index(log)).unzip();
    let logs: Vec<&[_]> = logs.into_iter().map(Log::as_slice).collect();

    let text = match wins {
        _ if context.input.nodes[node].down => IS_DOWN.into(),
        Some(true) => format!("can be elected: {}", describe_support(context, voters)),
        Some(false) if ahead.is_empty() => "cannot be elected: too few nodes are up".into(),
        Some(false) => {
            format!(
                "cannot be elected: {} {} ({})",
                context.names(&ahead),
                form(ahead.len(), "refuses", "refuse"),
                explain_more_up_to_date(&logs, log)
            )
        }
        None => describe_missing_votes(context, cluster.majority() - voters.len(), undecided),
    };
    let proof = if *wins == Some(true) {
        let mut future = now.clone();
        future.elect(node, 0, Vec::new());
        context.proof("can be elected", &format!("{} is elected", context.name(node)), &future)
    } else {
        None
    };
    let cells = ahead.iter().zip(&logs).map(|(&row, log)| Cell { row, column: log.len() - 1 }).collect();
    Finding { text, cells, proof }
}
