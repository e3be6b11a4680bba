//! Analyses the acceptor states of single-decree Paxos (L. Lamport, *Paxos Made Simple*, 2001, §2.2): whether they can
//! occur, whether a value is chosen, and what can happen next.
//!
//! # Model
//! The input has one row for every acceptor, and a quorum is a majority. There can be any number of separate proposers,
//! and each ballot belongs to one of them. Messages can be lost or delayed, but disks are never lost. An acceptor can
//! accept a ballot that it has not promised, and rejects every ballot below one that it has promised or accepted. A
//! promise below the accepted ballot is the last Prepare that the acceptor answered. If a row lists an acceptor's
//! messages, that list is complete.
//!
//! # Modules
//! - `numbering` and `cluster` convert the input to numbers.
//! - `search` finds a `history` that leads to the state, and `refutation` explains why none exists.
//! - `chosen` decides whether a value is chosen, and `future` what can happen next.
//! - `script` turns a history into a simulated run.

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
use cluster::{Cluster, PROMISE, SPARE_BALLOTS, cells};
use consensus_simulation::english::{and, form, number};
use future::Future;
use history::History;
use refutation::Refutation;
use search::{Budget, GaveUp, Goal, search};

/// Decides whether the acceptor states can occur, and explains the result.
pub(crate) fn answer(acceptors: &Acceptors, effort: Effort) -> Answer {
    let cluster = Cluster::of(acceptors);
    let budget = Budget::new(effort);
    let answer = match refutation::by_rule(&cluster) {
        Some(refutation) => Ok(impossible_answer(&cluster, refutation, &budget)),
        None => Chosen::decide(&cluster, &budget).map(|verdict| match verdict {
            Some((chosen, history)) => possible_answer(&cluster, chosen, &history, &budget),
            None => impossible_answer(&cluster, refutation::by_search(&cluster), &budget),
        }),
    };
    // Discard a partial answer of a quick search, so that the caller retries with full effort.
    let mut answer = match answer {
        Ok(answer) if effort == Effort::Full || !budget.is_spent() => answer,
        _ => Answer::new(None, "The search gave up before it found an answer.", Facts::Paxos { chosen: None }),
    };
    let general = format!(
        "The rows are all the acceptors, and none has lost its disk. Ballots are {}, and a new ballot is above every \
         promise.",
        cluster.numbering.describe()
    );
    answer.assumptions.insert_str(0, &general);
    if !cluster.rows_with_history().is_empty() {
        let lists_prepares = cluster.rows.iter().any(|row| row.all_promised.is_some());
        let listed = if lists_prepares { "Prepare and Accept" } else { "Accept" };
        answer.assumptions += &format!(" A history lists every {listed} that reached its acceptor.");
    }
    answer.findings.splice(0..0, describe_rejections(acceptors));
    answer
}

/// Lists the messages in the input that their acceptors reject.
fn describe_rejections(acceptors: &Acceptors) -> Option<Finding> {
    let clauses = acceptors.nodes.iter().filter_map(|node| {
        let rejected = and(node.state.as_ref()?.rejected_requests().map(Request::to_string));
        (!rejected.is_empty()).then(|| format!("{} refuses {rejected}", node.name))
    });
    let clauses = and(clauses);
    let rule = "An acceptor that has seen a ballot promises only higher ones, and accepts no lower one";
    (!clauses.is_empty()).then(|| Finding::new(format!("{rule}, so {clauses}.")))
}

fn possible_answer(cluster: &Cluster<'_>, chosen: Chosen, history: &History, budget: &Budget) -> Answer {
    let lagging = cluster.lagging_promises();
    let condition = if lagging.is_empty() { "" } else { " if accepting does not raise the promise" };
    let headline = format!("This state can occur{condition}, {}.", chosen.clause(cluster));
    let facts = Facts::Paxos { chosen: chosen.value().map(|value| cluster.values[value].to_owned()) };
    let mut answer = Answer::new(Some(true), headline, facts);
    if !lagging.is_empty() {
        let text = format!(
            "{} {} accepted a ballot above {} promise. Paxos Made Simple allows that. Where accepting also raises the \
             promise, as in many courses and in the run shown here, this state cannot occur.",
            cluster.names(lagging),
            form(lagging.len(), "has", "have"),
            form(lagging.len(), "its", "their"),
        );
        answer.findings.push(Finding { text, cells: cells(lagging, PROMISE), proof: None });
    }
    // For `Earlier` (chosen, but no longer visible in the rows), `chosen.findings` explains the required reports.
    if !matches!(chosen, Chosen::Earlier(_)) {
        answer.findings.extend(
            cluster.proposals().into_iter().filter_map(|upper| refutation::explain_required_report(cluster, upper)),
        );
    }
    answer.findings.extend(explain_history(cluster, history));
    answer.findings.extend(chosen.findings(cluster, history));
    // `spread` inserts unused ballots between the given ones. Tell the user if that changes the verdict.
    if matches!(chosen, Chosen::Earlier(_))
        && let Ok(Some((Chosen::Perhaps(_), spread))) = Chosen::decide(&cluster.spread(), budget)
    {
        answer.findings.extend(explain_ballot_shortage(cluster, &spread, "no value would have to be chosen"));
    }
    match (Future { cluster, chosen, history, budget }).findings() {
        Ok((findings, details)) => {
            answer.findings.extend(findings);
            answer.details = details;
        }
        Err(GaveUp) => answer.findings.push(Finding::new("The search for what can happen next gave up.")),
    }
    answer.witness = script::reach(cluster, history, "A run that leads to the typed acceptors");
    answer
}

/// Explains the ballots of a history that change the value, and the acceptances that the rows do not show.
fn explain_history(cluster: &Cluster<'_>, history: &History) -> Option<Finding> {
    let mut sentences = Vec::new();
    for (index, vote) in history.votes.iter().enumerate() {
        let ballot = cluster.ballot(vote.ballot);
        let value = cluster.values[vote.value];
        if let Some(before) = history.votes[..index].last().filter(|before| before.value != vote.value) {
            let quorum = history.quorum(cluster, vote)?;
            let report = match history.report(quorum, vote.ballot) {
                Some(report) => format!("whose highest report was {}", cluster.describe_proposal(report)),
                None => "which had accepted nothing yet".to_owned(),
            };
            let before = cluster.values[before.value];
            let names = cluster.names(quorum);
            sentences.push(format!(
                "An earlier ballot proposed {before}, but ballot {ballot} was free to propose {value} if its \
                 promises came from {names}, {report}."
            ));
        }
        if cluster.holders(vote.ballot).is_empty() {
            let names = cluster.names(vote.acceptors);
            sentences.push(format!("{names} may have accepted {value} in ballot {ballot}, although no row shows it."));
        }
    }
    (!sentences.is_empty()).then(|| Finding::new(sentences.join(" ")))
}

/// Builds the answer for an impossible state, and names the assumptions without which it could occur.
fn impossible_answer(cluster: &Cluster<'_>, refutation: Refutation, budget: &Budget) -> Answer {
    let Refutation { claim, steps, depends_on_numbers } = refutation;
    let headline = format!("This state cannot occur: {claim}.");
    let mut answer = Answer::new(Some(false), headline, Facts::Paxos { chosen: None });
    answer.at_fault = steps.iter().flat_map(|step| step.cells.iter().copied()).collect();
    answer.at_fault.sort_unstable();
    answer.at_fault.dedup();
    answer.findings = steps;
    // Relax three assumptions in turn: the exact ballot numbers, "promised nothing", and the size of the cluster.
    let find_history = |cluster: &Cluster<'_>| search(cluster, Goal::Reach, budget).ok().flatten();
    if depends_on_numbers && let Some(spread) = find_history(&cluster.spread()) {
        answer.findings.extend(explain_ballot_shortage(cluster, &spread, "the state could occur"));
    }
    let without_promise = cluster.select(|row| row.promised == Some(0));
    let mut relaxed = cluster.clone();
    for node in without_promise.iter() {
        relaxed.rows[node.index()].promised = None;
    }
    if !without_promise.is_empty() && find_history(&relaxed).is_some() {
        let text = format!(
            "This depends on {} having promised nothing. If the question does not say so, type “promised ?”: the \
             state can then occur.",
            cluster.names(without_promise),
        );
        answer.findings.push(Finding { text, cells: cells(without_promise, PROMISE), proof: None });
    }
    // An exercise may show only some of the acceptors, so try the next larger odd cluster size.
    let nodes = cluster.rows.len().next_multiple_of(2) + 1;
    if nodes <= MAX_NODES && find_history(&cluster.enlarged(nodes)).is_some() {
        answer.assumptions =
            format!(" In a cluster of {}, with ? for the other rows, the state can occur.", number(nodes));
    }
    answer
}

/// Names two given ballots that have too few numbers between them for `spread`, a history that was found for
/// [`Cluster::spread`].
fn explain_ballot_shortage(cluster: &Cluster<'_>, spread: &History, consequence: &str) -> Option<Finding> {
    let ballots = cluster.ballots();
    let mut gaps = [0].into_iter().chain(ballots.iter().copied()).zip(ballots.iter().copied());
    let (lower, upper) = gaps.find(|(lower, upper)| {
        let spread_gap = lower * SPARE_BALLOTS + 1..upper * SPARE_BALLOTS;
        let needed = spread.votes.iter().filter(|vote| spread_gap.contains(&vote.ballot)).count() as u64;
        // Only `upper - lower - 1` ballots fit between the two.
        needed >= upper - lower
    })?;
    let range = match lower {
        0 => format!("below {}", cluster.ballot(upper)),
        _ => format!("between {} and {}", cluster.ballot(lower), cluster.ballot(upper)),
    };
    Some(Finding::new(format!(
        "This depends on the numbers: with room for more ballots, for example {range}, {consequence}."
    )))
}
