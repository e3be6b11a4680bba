//! Who can win the next election, and by whose votes.

use super::Board;
use super::election::comparison;
use crate::answer::{Answer, Cell, Finding};
use crate::raft::future::Future;
use crate::raft::history::{Log, end};
use consensus_engine::internal::english::{capitalized, count, form, number};
use std::cmp::Reverse;

const IS_DOWN: &str = "cannot vote or stand while it is down";

/// What a node can expect of an election now.
struct Prospect {
    /// The nodes that vote for it, including itself.
    voters: Vec<usize>,
    /// The running nodes whose vote depends on an unknown log.
    undecided: Vec<usize>,
    /// Whether it wins, unless that depends on an unknown log.
    wins: Option<bool>,
}

/// Adds the remarks, and returns the nodes that can be elected, unless that depends on an unknown log.
pub fn tell_votes(board: Board<'_>, now: &Future, answer: &mut Answer) -> Option<Vec<usize>> {
    let cluster = board.cluster;
    let prospects: Vec<Prospect> = (0..cluster.size()).map(|node| prospect(board, node)).collect();
    answer.remarks = prospects.iter().enumerate().map(|(node, prospect)| remark(board, now, node, prospect)).collect();
    let electable: Vec<usize> = (0..cluster.size()).filter(|&node| prospects[node].wins == Some(true)).collect();
    let is_settled = prospects.iter().all(|prospect| prospect.wins.is_some());
    let needs = format!(
        "A candidate needs {}, including its own. A node refuses if its own log ends in a later term, or in the same term \
         and is longer (the election restriction).",
        board.majority()
    );
    let up = board.typed.nodes.iter().filter(|node| !node.down).count();
    if is_settled {
        answer.headline += &format!(" {} can be elected.", capitalized(&nodes(electable.len())));
    }
    if !electable.is_empty() {
        let text = format!("{} can win the next election. {needs}{}", board.names(&electable), ranking(board));
        answer.findings.push(Finding::says(text));
    } else if is_settled {
        let are = form(up.max(1), "is", "are");
        answer.findings.push(Finding::says(format!(
            "A candidate needs {}, and {} {are} up.",
            board.majority(),
            nodes(up)
        )));
    }
    is_settled.then_some(electable)
}

/// Returns a sentence that sorts the known logs, unless they are all equally up to date.
fn ranking(board: Board<'_>) -> String {
    let mut logs: Vec<(usize, &Log)> = board.cluster.known().collect();
    logs.sort_by_key(|(_, log)| Reverse(end(log)));
    let equal = |same: &[(usize, &Log)]| Vec::from_iter(same.iter().map(|(node, _)| board.name(*node))).join(" = ");
    let ranks: Vec<String> = logs.chunk_by(|one, other| one.1 == other.1).map(equal).collect();
    if ranks.len() > 1 { format!(" From the most up to date down: {}.", ranks.join(" > ")) } else { String::new() }
}

/// Returns "no node", "one node" or "two nodes".
fn nodes(n: usize) -> String {
    format!("{} {}", number(n), form(n.max(1), "node", "nodes"))
}

fn prospect(board: Board<'_>, candidate: usize) -> Prospect {
    let (logs, majority) = (&board.cluster.logs, board.cluster.majority());
    let votes = |node: usize| match (&logs[node], &logs[candidate]) {
        _ if board.typed.nodes[node].down => Some(false),
        _ if node == candidate => Some(true),
        (Some(own), Some(candidate)) => Some(end(own) <= end(candidate)),
        _ => None,
    };
    let nodes = |vote: Option<bool>| (0..logs.len()).filter(|&node| votes(node) == vote).collect::<Vec<_>>();
    let (voters, undecided) = (nodes(Some(true)), nodes(None));
    let loses = board.typed.nodes[candidate].down || voters.len() + undecided.len() < majority;
    Prospect { wins: if loses { Some(false) } else { (voters.len() >= majority).then_some(true) }, voters, undecided }
}

fn remark(board: Board<'_>, now: &Future, node: usize, Prospect { voters, undecided, wins }: &Prospect) -> Finding {
    let (cluster, n) = (board.cluster, voters.len());
    let Some(log) = &cluster.logs[node] else {
        return Finding::says(if board.typed.nodes[node].down { IS_DOWN } else { "open: it depends on this log" });
    };
    let running = cluster.known().filter(|&(other, _)| !board.typed.nodes[other].down);
    let (ahead, logs): (Vec<usize>, Vec<&Log>) = running.filter(|(_, own)| end(own) > end(log)).unzip();
    let logs: Vec<&[_]> = logs.into_iter().map(Log::as_slice).collect();
    let for_it = match n {
        _ if n == cluster.size() && n > 2 => format!("all {} vote for it", number(n)),
        _ => format!("{} vote for it", board.names(voters)),
    };
    let text = match wins {
        _ if board.typed.nodes[node].down => IS_DOWN.into(),
        Some(true) => format!("can be elected: {for_it}"),
        Some(false) if ahead.is_empty() => "cannot be elected: too few nodes are up".into(),
        Some(false) => {
            format!(
                "cannot be elected: {} {} ({})",
                board.names(&ahead),
                form(ahead.len(), "refuses", "refuse"),
                comparison(&logs, log)
            )
        }
        None => {
            let (missing, others) = (cluster.majority() - n, board.names(undecided));
            match missing == undecided.len() {
                true => format!("open: it needs the {} of {others}", form(missing, "vote", "votes")),
                false => format!("open: it needs {} from among {others}", count(missing, "more vote", "more votes")),
            }
        }
    };
    let proof = || {
        let mut future = now.clone();
        future.elect(node, 0, Vec::new());
        board.proof("can be elected", &format!("{} is elected", board.name(node)), &future)
    };
    let cells = ahead.iter().zip(&logs).map(|(&row, log)| Cell { row, column: log.len() - 1 }).collect();
    Finding { text, cells, proof: (*wins == Some(true)).then(proof).flatten() }
}
