//! The acceptors of single-decree Paxos (L. Lamport, *Paxos Made Simple*, 2001, §2.2).
//!
//! # Model
//! The rows are all acceptors, and a quorum is a majority. Proposers are apart from them and any number, and each ballot
//! belongs to one. Messages can be lost or delayed, and disks are never lost. An acceptor can accept a ballot that it has not
//! promised, and refuses every ballot below one that it has promised or accepted. A promise below the accepted ballot is the last
//! Prepare that the acceptor answered. A typed history is complete: its acceptor has promised and accepted nothing else.
//!
//! The files: `numbering` and `cluster` the position in numbers · `search` and `history` how it came about · `refutation`
//! why it cannot occur · `chosen` whether a value is chosen · `future` what can follow · `script` the runs.

mod chosen;
mod cluster;
mod future;
mod history;
mod numbering;
mod refutation;
mod script;
mod search;

use crate::answer::{Answer, Effort, Facts, Finding};
use crate::position::{Acceptors, MAX_NODES, Request};
use chosen::Chosen;
use cluster::{Cluster, PLENTY, PROMISE, cells};
use consensus_engine::internal::english::{and, form, number};
use future::Future;
use history::History;
use refutation::Refutation;
use search::{Budget, GaveUp, Goal, search};

/// Answers the states of some acceptors.
pub fn answer(acceptors: &Acceptors, effort: Effort) -> Answer {
    let (cluster, budget) = (Cluster::of(acceptors), Budget::new(effort));
    let answer = match refutation::by_rule(&cluster) {
        Some(refutation) => Ok(impossible(&cluster, refutation, &budget)),
        None => Chosen::decide(&cluster, &budget).map(|verdict| match verdict {
            Some((chosen, history)) => possible(&cluster, chosen, &history, &budget),
            None => impossible(&cluster, refutation::by_search(&cluster), &budget),
        }),
    };
    // A quick answer is complete or missing, so that the caller knows when to try harder.
    let mut answer = answer.ok().filter(|_| effort == Effort::Full || !budget.is_spent()).unwrap_or_else(|| {
        Answer::new(None, "The search gave up before it found an answer.", Facts::Paxos { chosen: None })
    });
    let general = format!(
        "The rows are all the acceptors, and none has lost its disk. Ballots are {}, and a new ballot is above every promise.",
        cluster.numbering.describe()
    );
    answer.assumptions.insert_str(0, &general);
    if !cluster.histories().is_empty() {
        let is_whole = cluster.rows.iter().any(|row| row.all_promised.is_some());
        let listed = if is_whole { "Prepare and Accept" } else { "Accept" };
        answer.assumptions += &format!(" A history lists every {listed} that reached its acceptor.");
    }
    answer.findings.splice(0..0, refusals(acceptors));
    answer
}

/// Says which messages of the histories have no effect.
fn refusals(acceptors: &Acceptors) -> Option<Finding> {
    let clauses = acceptors.nodes.iter().filter_map(|node| {
        let refused = and(node.state.as_ref()?.requests(false).map(Request::to_string));
        (!refused.is_empty()).then(|| format!("{} refuses {refused}", node.name))
    });
    let clauses = and(clauses);
    let rule = "An acceptor that has seen a ballot promises only higher ones, and accepts no lower one";
    (!clauses.is_empty()).then(|| Finding::says(format!("{rule}, so {clauses}.")))
}

fn possible(cluster: &Cluster<'_>, chosen: Chosen, history: &History, budget: &Budget) -> Answer {
    let lagging = cluster.lagging_promises();
    let condition = if lagging.is_empty() { "" } else { " if accepting does not raise the promise" };
    let headline = format!("This state can occur{condition}, {}.", chosen.clause(cluster));
    let facts = Facts::Paxos { chosen: chosen.value().map(|value| cluster.values[value].to_owned()) };
    let mut answer = Answer::new(Some(true), headline, facts);
    if !lagging.is_empty() {
        let text = format!(
            "{} {} accepted a ballot above {} promise. Paxos Made Simple allows that. Where accepting also raises the \
             promise, as in many courses and in the run shown here, this state cannot occur.",
            cluster.and(lagging),
            form(lagging.len(), "has", "have"),
            form(lagging.len(), "its", "their"),
        );
        answer.findings.push(Finding { text, cells: cells(lagging, PROMISE), proof: None });
    }
    if !matches!(chosen, Chosen::Earlier(_)) {
        answer.findings.extend(cluster.proposals().into_iter().filter_map(|upper| refutation::need(cluster, upper)));
    }
    answer.findings.extend(surprises(cluster, history));
    answer.findings.extend(chosen.findings(cluster, history));
    if matches!(chosen, Chosen::Earlier(_))
        && let Ok(Some((Chosen::Perhaps(_), spread))) = Chosen::decide(&cluster.spread(), budget)
    {
        answer.findings.extend(missing_numbers(cluster, &spread, "no value would have to be chosen"));
    }
    match (Future { cluster, chosen, history, budget }).findings() {
        Ok((findings, details)) => {
            answer.findings.extend(findings);
            answer.details = details;
        }
        Err(GaveUp) => answer.findings.push(Finding::says("The search for what can happen next gave up.")),
    }
    answer.witness = script::reach(cluster, history, "A run that leads to the typed acceptors");
    answer
}

/// Explains the ballots of a history that change the value, and the acceptances that the rows do not show.
fn surprises(cluster: &Cluster<'_>, history: &History) -> Option<Finding> {
    let mut sentences = Vec::new();
    for (index, vote) in history.votes.iter().enumerate() {
        let (ballot, value) = (cluster.ballot(vote.ballot), cluster.values[vote.value]);
        if let Some(before) = history.votes[..index].last().filter(|before| before.value != vote.value) {
            let quorum = history.quorum(cluster, vote)?;
            let report = match history.report(quorum, vote.ballot) {
                Some(report) => format!("whose highest report was {}", cluster.proposal(report)),
                None => "which had accepted nothing yet".to_owned(),
            };
            let (before, names) = (cluster.values[before.value], cluster.and(quorum));
            sentences.push(format!(
                "An earlier ballot proposed {before}, but ballot {ballot} was free to propose {value} if its promises came from \
                 {names}, {report}."
            ));
        }
        if cluster.holders(vote.ballot).is_empty() {
            let names = cluster.and(vote.acceptors);
            sentences.push(format!("{names} may have accepted {value} in ballot {ballot}, although no row shows it."));
        }
    }
    (!sentences.is_empty()).then(|| Finding::says(sentences.join(" ")))
}

fn impossible(cluster: &Cluster<'_>, refutation: Refutation, budget: &Budget) -> Answer {
    let Refutation { claim, steps, depends_on_numbers } = refutation;
    let headline = format!("This state cannot occur: {claim}.");
    let mut answer = Answer::new(Some(false), headline, Facts::Paxos { chosen: None });
    answer.at_fault = steps.iter().flat_map(|step| step.cells.iter().copied()).collect();
    answer.at_fault.sort_unstable();
    answer.at_fault.dedup();
    answer.findings = steps;
    let history = |cluster: &Cluster<'_>| search(cluster, Goal::Reach, budget).ok().flatten();
    if depends_on_numbers && let Some(spread) = history(&cluster.spread()) {
        answer.findings.extend(missing_numbers(cluster, &spread, "the state could occur"));
    }
    let silent = cluster.select(|row| row.promised == Some(0));
    let mut relaxed = cluster.clone();
    silent.iter().for_each(|node| relaxed.rows[node.index()].promised = None);
    if !silent.is_empty() && history(&relaxed).is_some() {
        let text = format!(
            "This depends on {} having promised nothing. If the question does not say so, type “promised ?”: the state can \
             then occur.",
            cluster.and(silent),
        );
        answer.findings.push(Finding { text, cells: cells(silent, PROMISE), proof: None });
    }
    // Clusters have an odd size, and an exercise may show only some of the rows.
    let nodes = (cluster.rows.len() + 1) | 1;
    if nodes <= MAX_NODES && history(&cluster.enlarged(nodes)).is_some() {
        answer.assumptions =
            format!(" In a cluster of {}, with ? for the other rows, the state can occur.", number(nodes));
    }
    answer
}

/// Says where the ballots of a history of [`Cluster::spread`] lack numbers in the cluster itself.
fn missing_numbers(cluster: &Cluster<'_>, spread: &History, consequence: &str) -> Option<Finding> {
    let typed = cluster.ballots();
    let mut gaps = [0].into_iter().chain(typed.iter().copied()).zip(typed.iter().copied());
    let (lower, upper) = gaps.find(|(lower, upper)| {
        let between = spread.votes.iter().filter(|vote| (lower * PLENTY + 1..upper * PLENTY).contains(&vote.ballot));
        between.count() as u64 >= upper - lower
    })?;
    let place = match lower {
        0 => format!("below {}", cluster.ballot(upper)),
        _ => format!("between {} and {}", cluster.ballot(lower), cluster.ballot(upper)),
    };
    Some(Finding::says(format!(
        "This depends on the numbers: with room for more ballots, for example {place}, {consequence}."
    )))
}
