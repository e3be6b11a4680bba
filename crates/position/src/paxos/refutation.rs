//! Why a position cannot occur.

use super::cluster::{Cluster, PROMISE, PROPOSAL, Value, cells};
use super::numbering::Rank;
use crate::answer::{Cell, Finding};
use consensus_engine::internal::english::{and, form, number};
use consensus_engine::protocol::NodeSet;
use std::collections::BTreeSet;

/// An argument.
pub struct Refutation {
    /// The end of "This state cannot occur:".
    pub claim: String,
    pub steps: Vec<Finding>,
    /// Whether it uses that the numbers between two ballots are limited.
    pub depends_on_numbers: bool,
}

/// Returns the simplest of the arguments that need no search.
pub fn by_rule(cluster: &Cluster<'_>) -> Option<Refutation> {
    let proposals = cluster.proposals();
    let pairs = || {
        let below = |upper: (Rank, Value)| proposals.iter().rev().filter(move |lower| lower.0 < upper.0);
        let pairs = proposals.iter().flat_map(move |upper| below(*upper).map(move |lower| (*lower, *upper)));
        pairs.filter(|(lower, upper)| lower.1 != upper.1)
    };
    (proposals.windows(2).find(|pair| pair[0].0 == pair[1].0).map(|pair| two_values(cluster, pair[0], pair[1])))
        .or_else(|| proposals.iter().find_map(|proposal| too_few_promises(cluster, *proposal)))
        .or_else(|| pairs().find_map(|(lower, upper)| always_reported(cluster, lower, upper)))
        .or_else(|| proposals.iter().find_map(|proposal| never_reported(cluster, *proposal)))
        .or_else(|| too_many_values(cluster))
        .or_else(|| proposals.iter().find_map(|lower| one_majority_left(cluster, *lower)))
        .or_else(|| pairs().find_map(|(lower, upper)| no_ballot_between(cluster, lower, upper)))
}

/// Returns the argument for a position that only the search refutes.
pub fn by_search(cluster: &Cluster<'_>) -> Refutation {
    let mut steps: Vec<Finding> = cluster.proposals().into_iter().filter_map(|upper| need(cluster, upper)).collect();
    steps.push(Finding::says(
        "A proposal that is reported in this way needs a ballot and a majority of promises of its own, and its acceptor \
         reports it to every later ballot. A search of all such ballots found none that explain every row.",
    ));
    Refutation { claim: "no order of ballots explains all accepted values".to_owned(), steps, depends_on_numbers: true }
}

/// Says which report a proposal needs, if the typed rows alone would have forced another value on it.
pub fn need(cluster: &Cluster<'_>, (ballot, value): (Rank, Value)) -> Option<Finding> {
    let members = cluster.may_have_promised(ballot);
    let mut reporters = NodeSet::default();
    for (rank, other) in cluster.proposals().into_iter().rev().filter(|(rank, _)| *rank < ballot) {
        let holders = cluster.holders(rank).intersection(members);
        if other == value && !holders.is_empty() {
            return None;
        }
        reporters = reporters.union(holders);
        if members.difference(reporters).len() < cluster.majority() {
            let (upper, lower, value) = (cluster.ballot(ballot), cluster.ballot(rank), cluster.values[value]);
            let absent = cluster.all().difference(members);
            let text = format!(
                "{}very majority that promised ballot {upper} includes {}, and {}. So ballot {upper} could propose \
                 {value} only if another acceptor reported {value} from a ballot between {lower} and {upper}.",
                if absent.is_empty() { "E".to_owned() } else { format!("{}, so e", promises(cluster, absent)) },
                cluster.or(reporters),
                reports(cluster, reporters, ballot),
            );
            let cells = [cells(reporters.union(cluster.holders(ballot)), PROPOSAL), cells(absent, PROMISE)].concat();
            return Some(step(text, cells));
        }
    }
    None
}

fn two_values(cluster: &Cluster<'_>, first: (Rank, Value), second: (Rank, Value)) -> Refutation {
    let rows = cluster.select(|row| row.proposals().contains(&first) || row.proposals().contains(&second));
    let text = format!("{}, but {}.", accepted(cluster, first), accepted(cluster, second));
    let rule = "A ballot belongs to one proposer, which proposes only one value in it.";
    Refutation {
        claim: format!("ballot {} has two values", cluster.ballot(first.0)),
        steps: vec![step(text, cells(rows, PROPOSAL)), Finding::says(rule)],
        depends_on_numbers: false,
    }
}

fn too_few_promises(cluster: &Cluster<'_>, proposal: (Rank, Value)) -> Option<Refutation> {
    let (members, ballot) = (cluster.may_have_promised(proposal.0), cluster.ballot(proposal.0));
    let absent = cluster.all().difference(members);
    (members.len() < cluster.majority()).then(|| {
        let (accepted, majority) = (accepted(cluster, proposal), cluster.a_majority());
        let first = format!("{accepted}. A proposer sends Accept only after {majority} has promised its ballot.");
        let rest = if members.is_empty() { "no acceptor".to_owned() } else { format!("only {}", cluster.and(members)) };
        let rule = if absent.is_subset(cluster.histories()) { "So" } else { "A promise never decreases, so" };
        let second = format!("But {}. {rule} {rest} could have promised ballot {ballot}.", promises(cluster, absent));
        Refutation {
            claim: format!("no majority has promised ballot {ballot}"),
            steps: vec![
                step(first, cells(cluster.holders(proposal.0), PROPOSAL)),
                step(second, cells(absent, PROMISE)),
            ],
            depends_on_numbers: false,
        }
    })
}

/// Every majority after `lower` includes one of its holders.
fn always_reported(cluster: &Cluster<'_>, lower: (Rank, Value), upper: (Rank, Value)) -> Option<Refutation> {
    let holders = cluster.holders(lower.0);
    let mut absent = cluster.all().difference(cluster.may_have_promised_from(lower.0 + 1));
    if cluster.all().difference(holders).len() < cluster.majority() {
        absent = NodeSet::default();
    }
    if cluster.all().difference(holders).difference(absent).len() >= cluster.majority() {
        return None;
    }
    let (reporters, ballot, value) = (holders.difference(absent), cluster.ballot(lower.0), cluster.values[lower.1]);
    let mut first = accepted(cluster, lower);
    if holders.len() >= cluster.majority() {
        first += &format!(". That is {}, so {value} is chosen", cluster.a_majority());
    }
    let mut steps = vec![step(first + ".", cells(holders, PROPOSAL))];
    steps.extend(left_out(cluster, absent, &format!("any ballot above {ballot}")));
    steps.push(Finding::says(format!(
        "Every later ballot needs promises from {}, which includes {}. That acceptor accepted {value} before it \
         promised, or it would have refused ballot {ballot}, so it reports {value}. A proposer must adopt the highest \
         report, so the next proposal after ballot {ballot} is {value}, and by induction so is every later one.",
        cluster.a_majority(),
        cluster.or(reporters),
    )));
    steps.push(step(format!("But {}.", accepted(cluster, upper)), cells(cluster.holders(upper.0), PROPOSAL)));
    Some(Refutation { claim: could_not_propose(cluster, upper), steps, depends_on_numbers: false })
}

/// The rows show all acceptances, and lack the report that `proposal` needs.
fn never_reported(cluster: &Cluster<'_>, proposal: (Rank, Value)) -> Option<Refutation> {
    let need = need(cluster, proposal).filter(|_| cluster.may_have_accepted(0).is_empty())?;
    let text = "The histories show no such report, and a proposer must adopt the highest one that it gets.";
    let steps = vec![need, Finding::says(text)];
    Some(Refutation { claim: could_not_propose(cluster, proposal), steps, depends_on_numbers: false })
}

fn too_many_values(cluster: &Cluster<'_>) -> Option<Refutation> {
    let is_held = |value: &Value| cluster.rows.iter().any(|row| row.accepted.is_some_and(|(_, own)| own == *value));
    let values: Vec<&str> = (0..cluster.other_value()).filter(is_held).map(|value| cluster.values[value]).collect();
    let most = cluster.most_values();
    (values.len() > most).then(|| {
        let (most, rows) = (number(most), cluster.select(|row| row.accepted.is_some()));
        let rule = format!(
            "A ballot can bring in a new value only if {} promises it without having accepted anything.",
            cluster.a_majority()
        );
        let limit = format!(
            "Take the ballots in ascending order, up to the one after which {most} acceptors have accepted something. \
             At that point they hold at most {most} values. Every majority includes one of them, so each later ballot \
             hears of an accepted value and must adopt it."
        );
        let facts = format!("But the rows show {} values: {}.", number(values.len()), and(&values));
        Refutation {
            claim: format!("{} acceptors can hold at most {most} different values", number(cluster.rows.len())),
            steps: vec![Finding::says(rule), Finding::says(limit), step(facts, cells(rows, PROPOSAL))],
            depends_on_numbers: false,
        }
    })
}

/// Two new values follow `lower`, but only one majority avoids its holders.
fn one_majority_left(cluster: &Cluster<'_>, lower: (Rank, Value)) -> Option<Refutation> {
    let later = cluster.proposals().into_iter().filter(|(rank, value)| *rank > lower.0 && *value != lower.1);
    let first = later.clone().next()?;
    let second = later.clone().find(|(_, value)| *value != first.1)?;
    let holders = cluster.holders(lower.0);
    let members = cluster.may_have_promised_from(lower.0 + 1).difference(holders);
    if members.len() != cluster.majority() || !cluster.may_have_accepted_above(lower.0).is_subset(members) {
        return None;
    }
    let (ballot, absent) = (cluster.ballot(lower.0), cluster.all().difference(members).difference(holders));
    let [old, one, other] = [lower, first, second].map(|(_, value)| cluster.values[value]);
    let rows = holders.union(cluster.holders(first.0)).union(cluster.holders(second.0));
    let facts = and([lower, first, second].map(|proposal| accepted(cluster, proposal)));
    let mut steps = vec![step(facts + ".", cells(rows, PROPOSAL))];
    steps.extend(left_out(cluster, absent, &format!("any ballot above {ballot}")));
    steps.push(Finding::says(format!(
        "Take the first ballot above {ballot} in which {one} was accepted, and the first in which {other} was. A promise \
         from {} would have reported {old} and forced another value on either, so both got their promises from {}, \
         the only other majority.",
        cluster.or(holders),
        cluster.and(members),
    )));
    steps.push(Finding::says(format!(
        "But {} accepted the earlier of these two proposals, and so reported a proposal above ballot {ballot} to the \
         later ballot. Its proposer had to adopt the highest report, and could not bring in a new value.",
        cluster.or(members),
    )));
    Some(Refutation {
        claim: format!("{one} and {other} cannot both have been proposed after {old}"),
        steps,
        depends_on_numbers: false,
    })
}

/// The numbers just above `lower` are taken by other values, and every majority after them includes one of their holders.
fn no_ballot_between(cluster: &Cluster<'_>, lower: (Rank, Value), upper: (Rank, Value)) -> Option<Refutation> {
    let proposals = cluster.proposals();
    let is_taken = |rank: &Rank| proposals.iter().any(|(own, value)| own == rank && *value != upper.1);
    let first = (lower.0..upper.0).find(|rank| !is_taken(rank)).unwrap_or(upper.0);
    let members = cluster.may_have_promised_from(first);
    let holders = cluster.select(|row| row.accepted.is_some_and(|(rank, _)| (lower.0..first).contains(&rank)));
    if members.difference(holders).len() >= cluster.majority() {
        return None;
    }
    let (from, to, value) = (cluster.ballot(lower.0), cluster.ballot(first), cluster.values[upper.1]);
    let taken = and((lower.0..first).map(|rank| cluster.ballot(rank).to_string()));
    let reporters = holders.intersection(members);
    let opening = format!(
        "{}. Ballots {taken} proposed other values, so the first ballot above {from} that proposed {value} is {to}{}.",
        accepted(cluster, upper),
        if first < upper.0 { " or a higher one" } else { "" },
    );
    let mut steps = vec![step(opening, cells(cluster.holders(upper.0).union(holders), PROPOSAL))];
    steps.extend(left_out(cluster, cluster.all().difference(members), "that ballot"));
    steps.push(Finding::says(format!(
        "That ballot needed promises from {}, which includes {}, and {}. So the highest report was of ballot {from} \
         or later, it was not {value}, and the proposer had to adopt it.",
        cluster.a_majority(),
        cluster.or(reporters),
        reports(cluster, reporters, first),
    )));
    Some(Refutation { claim: could_not_propose(cluster, upper), steps, depends_on_numbers: true })
}

fn step(text: String, cells: Vec<Cell>) -> Finding {
    Finding { text, cells, proof: None }
}

fn could_not_propose(cluster: &Cluster<'_>, (ballot, value): (Rank, Value)) -> String {
    format!("ballot {} could not have proposed {}", cluster.ballot(ballot), cluster.values[value])
}

/// Says that the promises of `absent` are too low for `ballots`, unless it is empty.
fn left_out(cluster: &Cluster<'_>, absent: NodeSet, ballots: &str) -> Option<Finding> {
    let subject = form(absent.len(), "it has", "they have");
    let text = format!("{}, so {subject} not promised {ballots}.", promises(cluster, absent));
    (!absent.is_empty()).then(|| step(text, cells(absent, PROMISE)))
}

/// Returns a clause such as "S1 and S2 have accepted red in ballot 3".
pub fn accepted(cluster: &Cluster<'_>, proposal: (Rank, Value)) -> String {
    let rows = cluster.select(|row| row.proposals().contains(&proposal));
    let (have, value) = (form(rows.len(), "has", "have"), cluster.values[proposal.1]);
    format!("{} {have} accepted {value} in ballot {}", cluster.and(rows), cluster.ballot(proposal.0))
}

/// Returns a clause such as "S1 reports red from ballot 3 and S2 reports blue from ballot 4", for the promises of `ballot`.
fn reports(cluster: &Cluster<'_>, rows: NodeSet, ballot: Rank) -> String {
    and(cluster.proposals().into_iter().filter_map(|proposal| {
        let holders = cluster
            .select(|row| row.proposals().iter().rfind(|(rank, _)| *rank < ballot) == Some(&proposal))
            .intersection(rows);
        let report = form(holders.len(), "reports", "report");
        (!holders.is_empty()).then(|| format!("{} {report} {}", cluster.and(holders), cluster.proposal(proposal)))
    }))
}

/// Returns a clause such as "S1 has promised only ballot 2 and S2 has promised nothing".
fn promises(cluster: &Cluster<'_>, rows: NodeSet) -> String {
    let lists: BTreeSet<&[Rank]> = rows.iter().map(|node| cluster.rows[node.index()].promises()).collect();
    and(lists.into_iter().map(|ranks| {
        let promisers = cluster.select(|row| row.promises() == ranks).intersection(rows);
        let ballots = and(ranks.iter().map(|rank| cluster.ballot(*rank).to_string()));
        let what = match ranks.len() {
            0 => "nothing".to_owned(),
            count => format!("only {} {ballots}", form(count, "ballot", "ballots")),
        };
        format!("{} {} promised {what}", cluster.and(promisers), form(promisers.len(), "has", "have"))
    }))
}
