//! The logs of Raft: whether they can occur, who can be elected, and which entries are safe.
//!
//! The model is Figure 2 of the paper, without no-ops, in which an AppendEntries may carry part of the leader's log.
//!
//! - `cluster`: the position with its assumptions; `history`: a run, term by term; `script`: a history as a run of the engine;
//! - `refusers`: the elections that cannot have been won; `past`: the search for a history;
//! - `future`: who can lead later; `safety`: what follows for the entries;
//! - `words`: the sentences, and the rules that one log or two can break.

mod cluster;
mod future;
pub mod history;
mod past;
mod refusers;
mod safety;
pub mod script;
mod words;

use crate::answer::{Answer, Effort, Facts, Finding};
use crate::position::{Leader, Logs, MAX_NODES};
use cluster::{ANY_TERM, Cluster};
use consensus_engine::internal::english::{count, number};
use future::Future;
use history::{Leadership, Log};
use past::Past;
use refusers::Election;
use safety::Leaders;
use script::Script;
use words::Board;

const NOTHING: Facts = Facts::Raft { electable: None, safe: None };

/// Whether a history ends in some logs, with the evidence.
enum Verdict {
    Possible(Vec<Leadership>),
    Impossible(Finding),
    GaveUp,
}

/// Answers some logs.
pub fn answer(typed: &Logs, effort: Effort) -> Answer {
    let cluster = &Cluster::of(typed);
    let board = Board { typed, cluster, script: None };
    let (subject, broken) =
        (if cluster.known().count() == 1 { "This log" } else { "These logs" }, words::broken_rules(board));
    let mut answer = if broken.is_empty() { search(board, subject, effort) } else { impossible(subject, broken) };
    answer.assumptions = words::assumptions(board, answer.possible == Some(true));
    answer
}

/// Returns only whether some logs can occur, or `None` if the search gives up. It plays no run, so it is much quicker.
pub fn can_occur(typed: &Logs, effort: Effort) -> Option<bool> {
    let board = Board { typed, cluster: &Cluster::of(typed), script: None };
    if !words::broken_rules(board).is_empty() {
        return Some(false);
    }
    match decide(board, effort) {
        Verdict::Possible(_) => Some(true),
        Verdict::Impossible(_) => Some(false),
        Verdict::GaveUp => None,
    }
}

/// Answers logs that break no rule at a glance.
fn search(board: Board<'_>, subject: &str, effort: Effort) -> Answer {
    // An exam often means that no later term has begun, so that case is decided first.
    let shown = board.cluster.latest_shown();
    let (verdict, objection) = match decide(Board { cluster: &board.cluster.until(shown), ..board }, effort) {
        Verdict::Impossible(objection) if board.cluster.latest() == ANY_TERM => {
            (decide(board, effort), Some(objection))
        }
        Verdict::GaveUp if board.cluster.latest() == ANY_TERM && effort == Effort::Full => {
            (decide(board, effort), None)
        }
        verdict => (verdict, None),
    };
    let objection = objection.map(|objection| Finding {
        text: format!("If term {shown} is the latest, {} cannot occur. {}", subject.to_lowercase(), objection.text),
        ..objection
    });
    match verdict {
        Verdict::Possible(history) => {
            let mut answer = Answer::new(Some(true), format!("{subject} can occur."), NOTHING);
            if let Some(objection) = objection {
                answer.headline = format!("{subject} can occur, but only after term {shown}.");
                answer.findings = vec![words::later_leaders(board, &history), objection];
            }
            if board.cluster.known().count() == 1 {
                answer
                    .findings
                    .push(Finding::says("It has no hole, and its terms never decrease. A log may skip terms."));
            }
            look_ahead(board, &history, &mut answer);
            answer
        }
        Verdict::Impossible(argument) => {
            let mut answer = impossible(subject, vec![argument]);
            tell_ways_out(board, subject, &mut answer);
            answer
        }
        Verdict::GaveUp => {
            let mut answer = Answer::new(None, "The search gave up.", NOTHING);
            answer
                .findings
                .push(Finding::says("It has found no run that leads here, but it has not tried all of them."));
            answer.findings.extend(objection);
            answer
        }
    }
}

fn decide(board: Board<'_>, effort: Effort) -> Verdict {
    if let Some(election) = Election::lost(board.cluster) {
        return Verdict::Impossible(words::lost_election(board, &election));
    }
    match past::find(board.cluster, effort) {
        Past::Found(history) => Verdict::Possible(history),
        Past::Impossible(term) => Verdict::Impossible(words::no_order_of_leaders(board, term)),
        Past::GaveUp => Verdict::GaveUp,
    }
}

fn impossible(subject: &str, findings: Vec<Finding>) -> Answer {
    let mut at_fault: Vec<_> = findings.iter().flat_map(|finding| finding.cells.clone()).collect();
    at_fault.sort();
    at_fault.dedup();
    Answer { findings, at_fault, ..Answer::new(Some(false), format!("{subject} cannot occur."), NOTHING) }
}

/// Says which assumptions the verdict "impossible" hangs on.
fn tell_ways_out(board: Board<'_>, subject: &str, answer: &mut Answer) {
    let cluster = board.cluster;
    let is_possible =
        |other: &Cluster| Election::lost(other).is_none() && matches!(past::find(other, Effort::Quick), Past::Found(_));
    let findings = &mut answer.findings;
    let mut later = cluster.clone();
    let is_assumed =
        |node: usize| board.typed.nodes[node].term.is_none() && cluster.leader.is_none_or(|(leader, _)| leader != node);
    (0..cluster.size()).filter(|&node| is_assumed(node)).for_each(|node| later.bounds[node] = ANY_TERM);
    if later != *cluster && is_possible(&later) {
        let latest = cluster.latest();
        findings.push(Finding::says(format!(
            "This assumes that term {latest} is the latest. A later leader could have passed on older entries."
        )));
    }
    let mut sizes = (cluster.size() + 1..=MAX_NODES).filter(|size| size % 2 == 1);
    if let Some(size) = sizes.find(|&size| is_possible(&cluster.enlarged(size))) {
        let more = count(size - cluster.size(), "more node", "more nodes");
        findings.push(Finding::says(format!(
            "In a cluster of {}, with {more} to vote, the same logs could occur.",
            number(size)
        )));
        answer.headline = format!("{subject} cannot occur in a cluster of {}.", number(cluster.size()));
    }
}

/// Adds the run of a history, and what can happen after it.
fn look_ahead(board: Board<'_>, history: &[Leadership], answer: &mut Answer) {
    let (typed, cluster) = (board.typed, board.cluster);
    let leader = cluster.leader.map(|(node, term)| Leader { node, term: Some(term) });
    let script = Script::reach(&Logs { leader, ..typed.clone() }, history).ok();
    answer.witness = script.as_ref().map(Script::run);
    let board = Board { script: script.as_ref(), ..board };
    // A single row is nearly always meant as one log of a larger cluster.
    if cluster.size() == 1 {
        let electable = Some(if typed.nodes[0].down { Vec::new() } else { vec![0] });
        answer.facts = Facts::Raft { electable, safe: cluster.logs[0].as_ref().map(Vec::len) };
        return answer.findings.push(Finding::says("Add the other nodes to see who can be elected, and what is safe."));
    }

    let mut logs = vec![Log::new(); cluster.size()];
    history.iter().for_each(|term| term.apply(&mut logs));
    let last_led = history.last().map_or(0, |last| last.term);
    let latest = script.iter().flat_map(Script::terms).fold(last_led, Ord::max);
    let now = Future::new(logs, latest, typed.nodes.iter().map(|node| node.down).collect());
    let electable = words::tell_votes(board, &now, answer);
    let safe = if cluster.logs.contains(&None) {
        words::tell_safe_despite_unknown_logs(board, answer)
    } else {
        let mut starts = vec![now.clone()];
        // A deposed leader can still make its own log more up to date.
        if let Some((leader, term)) =
            cluster.leader.filter(|&(leader, term)| term < last_led && !typed.nodes[leader].down)
        {
            starts.push(now.clone());
            starts[1].add(Leadership { term, leader, voters: Vec::new(), appended: 1, copies: Vec::new() });
        }
        let leaders = Leaders::after(&starts);
        words::tell_losses(board, &leaders, answer);
        // A sitting leader that the running nodes would not elect can still overwrite them.
        if cluster.leader.is_none_or(|(leader, _)| typed.nodes[leader].down || !now.restarts(leader)) {
            let running = Leaders::after(&Vec::from_iter(starts.iter().map(Future::without_restarts)));
            if running.safe().len() > leaders.safe().len() {
                answer.findings.push(words::safe_while_down(board, running.safe()));
            }
        }
        Some(leaders.safe().len())
    };
    words::tell_leader(board, &now, answer);
    answer.facts = Facts::Raft { electable, safe };
}
