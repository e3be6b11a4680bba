//! Analyses the Raft logs that a user entered (a *position*): whether they can occur, who can be elected, and which
//! entries are *safe*, meaning that every future leader has them.
//!
//! The model is Figure 2 of the paper, without no-ops, in which an AppendEntries may carry part of the leader's log.
//!
//! - `cluster` adds assumptions to the input, and `history` represents a run term by term.
//! - `non_voters` finds elections that cannot have been won, and `past` searches for a history.
//! - `future` finds the possible future leaders, and `safety` the entries that they all have.
//! - `script` turns a history into a simulated run.
//! - `words` writes the explanations, and checks the invariants of single logs and pairs.

mod cluster;
mod future;
pub mod history;
mod non_voters;
mod past;
mod safety;
pub mod script;
mod words;

use crate::answer::{Answer, Effort, Facts, Finding};
use crate::position::{Leader, Logs, MAX_NODES, Term};
use cluster::{ANY_TERM, Cluster};
use consensus_simulation::english::{count, number};
use consensus_simulation::sorting::CompactSort;
use future::Future;
use history::{Leadership, Log};
use non_voters::Election;
use past::Past;
use safety::Leaders;
use script::Script;
use words::Context;

const NO_FACTS: Facts = Facts::Raft { electable: None, safe: None };

/// Whether some history leads to the logs, with the evidence.
enum Verdict {
    Possible(Vec<Leadership>),
    Impossible(Finding),
    GaveUp,
}

/// Decides whether the logs can occur, and explains the result.
pub fn answer(input: &Logs, effort: Effort) -> Answer {
    let cluster = &Cluster::of(input);
    let context = Context { input, cluster, script: None };
    let subject = if cluster.known().count() == 1 { "This log" } else { "These logs" };
    let broken = words::broken_rules(context);
    let mut answer = if broken.is_empty() { search(context, subject, effort) } else { impossible(subject, broken) };
    answer.assumptions = words::assumptions(context, answer.possible == Some(true));
    answer
}

/// Returns only whether some logs can occur, or `None` if the search gives up. It plays no run, so it is much quicker.
pub fn can_occur(input: &Logs, effort: Effort) -> Option<bool> {
    let context = Context { input, cluster: &Cluster::of(input), script: None };
    if !words::broken_rules(context).is_empty() {
        return Some(false);
    }
    match decide(context, effort) {
        Verdict::Possible(_) => Some(true),
        Verdict::Impossible(_) => Some(false),
        Verdict::GaveUp => None,
    }
}

/// Searches for a history of logs that satisfy the basic invariants. `subject` is "This log" or "These logs".
fn search(context: Context<'_>, subject: &str, effort: Effort) -> Answer {
    // Exam questions often assume that no term later than those shown has begun, so try that case first.
    let latest_shown = context.cluster.latest_shown();
    let mut verdict = decide(Context { cluster: &context.cluster.with_max_term(latest_shown), ..context }, effort);
    let mut refutation = None;
    let allows_later_terms = context.cluster.latest() == ANY_TERM;
    if allows_later_terms {
        verdict = match verdict {
            Verdict::Impossible(argument) => {
                let text = format!(
                    "If term {latest_shown} is the latest, {} cannot occur. {}",
                    subject.to_lowercase(),
                    argument.text
                );
                refutation = Some(Finding { text, ..argument });
                decide(context, effort)
            }
            Verdict::GaveUp if effort == Effort::Full => decide(context, effort),
            other => other,
        };
    }

    match verdict {
        Verdict::Possible(history) => {
            let mut answer = Answer::new(Some(true), format!("{subject} can occur."), NO_FACTS);
            if let Some(refutation) = refutation {
                answer.headline = format!("{subject} can occur, but only after term {latest_shown}.");
                answer.findings = vec![words::later_leaders(context, &history), refutation];
            }
            if context.cluster.known().count() == 1 {
                answer
                    .findings
                    .push(Finding::new("It has no hole, and its terms never decrease. A log may skip terms."));
            }
            add_witness_and_future(context, &history, &mut answer);
            answer
        }
        Verdict::Impossible(argument) => {
            let mut answer = impossible(subject, vec![argument]);
            explain_decisive_assumptions(context, subject, &mut answer);
            answer
        }
        Verdict::GaveUp => {
            let mut answer = Answer::new(None, "The search gave up.", NO_FACTS);
            answer
                .findings
                .push(Finding::new("It has found no run that leads here, but it has not tried all of them."));
            answer.findings.extend(refutation);
            answer
        }
    }
}

/// Tries to refute the logs by counting votes, which is cheap, and otherwise searches for a history.
fn decide(context: Context<'_>, effort: Effort) -> Verdict {
    if let Some(election) = Election::lost(context.cluster) {
        return Verdict::Impossible(words::lost_election(context, &election));
    }
    match past::find(context.cluster, effort) {
        Past::Found(history) => Verdict::Possible(history),
        Past::Impossible(term) => Verdict::Impossible(words::no_order_of_leaders(context, term)),
        Past::GaveUp => Verdict::GaveUp,
    }
}

fn impossible(subject: &str, findings: Vec<Finding>) -> Answer {
    let mut at_fault: Vec<_> = findings.iter().flat_map(|finding| finding.cells.clone()).collect();
    at_fault.compact_sort();
    at_fault.dedup();
    Answer { findings, at_fault, ..Answer::new(Some(false), format!("{subject} cannot occur."), NO_FACTS) }
}

/// Tells the user if impossible logs could occur with later terms or in a larger cluster.
fn explain_decisive_assumptions(context: Context<'_>, subject: &str, answer: &mut Answer) {
    let cluster = context.cluster;
    let is_possible =
        |other: &Cluster| Election::lost(other).is_none() && matches!(past::find(other, Effort::Quick), Past::Found(_));
    let findings = &mut answer.findings;
    let mut later = cluster.clone();
    let is_assumed = |node: usize| {
        context.input.nodes[node].term.is_none() && cluster.leader.is_none_or(|(leader, _)| leader != node)
    };
    for node in (0..cluster.size()).filter(|&node| is_assumed(node)) {
        later.max_terms[node] = ANY_TERM;
    }
    if later != *cluster && is_possible(&later) {
        let latest = cluster.latest();
        findings.push(Finding::new(format!(
            "This assumes that term {latest} is the latest. A later leader could have passed on older entries."
        )));
    }
    let mut sizes = (cluster.size() + 1..=MAX_NODES).filter(|size| size % 2 == 1);
    if let Some(size) = sizes.find(|&size| is_possible(&cluster.enlarged(size))) {
        let more = count(size - cluster.size(), "more node", "more nodes");
        findings.push(Finding::new(format!(
            "In a cluster of {}, with {more} to vote, the same logs could occur.",
            number(size)
        )));
        answer.headline = format!("{subject} cannot occur in a cluster of {}.", number(cluster.size()));
    }
}

/// Adds the run of a history, and what can happen after it.
fn add_witness_and_future(context: Context<'_>, history: &[Leadership], answer: &mut Answer) {
    let input = context.input;
    let cluster = context.cluster;
    let leader = cluster.leader.map(|(node, term)| Leader { node, term: Some(term) });
    let script = Script::reach(&Logs { leader, ..input.clone() }, history).ok();
    answer.witness = script.as_ref().map(Script::run);
    let context = Context { script: script.as_ref(), ..context };
    // A single row is nearly always meant as one log of a larger cluster.
    if cluster.size() == 1 {
        let electable = Some(if input.nodes[0].down { Vec::new() } else { vec![0] });
        answer.facts = Facts::Raft { electable, safe: cluster.logs[0].as_ref().map(Vec::len) };
        answer.findings.push(Finding::new("Add the other nodes to see who can be elected, and what is safe."));
        return;
    }

    let mut logs = vec![Log::new(); cluster.size()];
    for term in history {
        term.apply(&mut logs);
    }
    let last_led = history.last().map_or(0, |last| last.term);
    let latest = script.iter().flat_map(Script::terms).fold(last_led, Ord::max);
    let now = Future::new(logs, latest, input.nodes.iter().map(|node| node.down).collect());
    let electable = words::describe_votes(context, &now, answer);
    let safe = if cluster.logs.contains(&None) {
        words::describe_safety_with_unknown_logs(context, answer)
    } else {
        Some(add_safety(context, &now, last_led, answer))
    };
    words::describe_leader(context, &now, answer);
    answer.facts = Facts::Raft { electable, safe };
}

/// Explains which entries are safe when all logs are known, and returns their number. `last_led` is the last term that
/// had a leader.
fn add_safety(context: Context<'_>, now: &Future, last_led: Term, answer: &mut Answer) -> usize {
    let Context { input, cluster, .. } = context;
    let mut starts = vec![now.clone()];
    // A deposed leader can still make its own log more up to date.
    if let Some((leader, term)) = cluster.leader
        && term < last_led
        && !input.nodes[leader].down
    {
        let mut after_append = now.clone();
        after_append.add(Leadership { term, leader, voters: Vec::new(), appended: 1, copies: Vec::new() });
        starts.push(after_append);
    }
    let leaders = Leaders::after(&starts);
    words::describe_safety(context, &leaders, answer);
    // A current leader that the running nodes would not elect can still overwrite them.
    if cluster.leader.is_none_or(|(leader, _)| input.nodes[leader].down || !now.needs_restart(leader)) {
        let running = Leaders::after(&Vec::from_iter(starts.iter().map(Future::without_restarts)));
        if running.safe().len() > leaders.safe().len() {
            answer.findings.push(words::safe_while_down(context, running.safe()));
        }
    }
    leaders.safe().len()
}
