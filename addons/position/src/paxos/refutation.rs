//! Explains why a set of Paxos acceptor states (a *position*, with one row per acceptor) cannot occur.
//!
//! Each rule recognises one kind of contradiction and writes a short proof. A proposal is a pair of ballot rank and
//! value. Its *holders* are the acceptors known to have accepted it, and they *report* it in later promises.
//!
//! Most rules rest on one fact: a proposer needs promises from a majority, and must adopt the highest report. If two of
//! three acceptors hold red from ballot 1 (`lower`), every majority reports red, so no acceptor can hold blue from
//! ballot 2 (`upper`).

use super::cluster::{Cluster, PROMISE, PROPOSAL, Value, cells};
use super::numbering::Rank;
use crate::answer::{Cell, Finding};
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::english::{and, form, number};
use std::collections::BTreeSet;

/// A proof that a position cannot occur.
pub(crate) struct Refutation {
    /// The text that follows "This state cannot occur:".
    pub claim: String,
    pub steps: Vec<Finding>,
    /// Whether the proof relies on there being too few unused ballot numbers between two given ones.
    pub depends_on_numbers: bool,
}

/// Tries the rules that need no search, simplest first, and returns the first refutation.
pub(crate) fn by_rule(cluster: &Cluster<'_>) -> Option<Refutation> {
    if let Some([first, second]) = cluster.proposals_sharing_ballot() {
        return Some(two_values(cluster, first, second));
    }
    let proposals = cluster.proposals();
    let conflicts = conflicting_pairs(&proposals);
    proposals
        .iter()
        .find_map(|proposal| too_few_promises(cluster, *proposal))
        .or_else(|| conflicts.iter().find_map(|&[lower, upper]| always_reported(cluster, lower, upper)))
        .or_else(|| proposals.iter().find_map(|proposal| never_reported(cluster, *proposal)))
        .or_else(|| too_many_values(cluster))
        .or_else(|| proposals.iter().find_map(|lower| one_majority_left(cluster, *lower)))
        .or_else(|| conflicts.iter().find_map(|&[lower, upper]| no_ballot_between(cluster, lower, upper)))
}

/// Returns all pairs of a lower and a higher proposal with different values.
fn conflicting_pairs(proposals: &[(Rank, Value)]) -> Vec<[(Rank, Value); 2]> {
    let mut pairs = Vec::new();
    for &(upper_rank, upper_value) in proposals {
        for &(lower_rank, lower_value) in proposals.iter().rev() {
            if lower_rank < upper_rank && lower_value != upper_value {
                pairs.push([(lower_rank, lower_value), (upper_rank, upper_value)]);
            }
        }
    }
    pairs
}

/// Returns the argument for a position that only the search refutes.
pub(crate) fn by_search(cluster: &Cluster<'_>) -> Refutation {
    let mut steps: Vec<Finding> =
        cluster.proposals().into_iter().filter_map(|upper| explain_required_report(cluster, upper)).collect();
    steps.push(Finding::new(
        "A proposal that is reported in this way needs a ballot and a majority of promises of its own, and its \
         acceptor reports it to every later ballot. A search of all such ballots found none that explain every row.",
    ));
    Refutation { claim: "no order of ballots explains all accepted values".to_owned(), steps, depends_on_numbers: true }
}

/// Explains which unseen report a proposal requires, if the known reports would have forced a different value.
pub(crate) fn explain_required_report(cluster: &Cluster<'_>, (ballot, value): (Rank, Value)) -> Option<Finding> {
    let promisers = cluster.may_have_promised(ballot);
    let mut reporters = NodeSet::default();
    for (rank, other) in cluster.proposals().into_iter().rev().filter(|(rank, _)| *rank < ballot) {
        let holders = cluster.holders(rank).intersection(promisers);
        if other == value && !holders.is_empty() {
            return None;
        }
        reporters = reporters.union(holders);
        if promisers.difference(reporters).len() < cluster.majority() {
            let upper = cluster.ballot(ballot);
            let lower = cluster.ballot(rank);
            let value = cluster.values[value];
            let non_promisers = cluster.all().difference(promisers);
            let every = if non_promisers.is_empty() {
                "Every".to_owned()
            } else {
                format!("{}, so every", describe_promises(cluster, non_promisers))
            };
            let text = format!(
                "{every} majority that promised ballot {upper} includes {}, and {}. So ballot {upper} could propose \
                 {value} only if another acceptor reported {value} from a ballot between {lower} and {upper}.",
                cluster.names_with_or(reporters),
                describe_reports(cluster, reporters, ballot),
            );
            let cells =
                [cells(reporters.union(cluster.holders(ballot)), PROPOSAL), cells(non_promisers, PROMISE)].concat();
            return Some(step(text, cells));
        }
    }
    None
}

/// Refutes two different values in the same ballot.
fn two_values(cluster: &Cluster<'_>, first: (Rank, Value), second: (Rank, Value)) -> Refutation {
    let (first_rank, _) = first;
    let rows = cluster.select(|row| row.proposals().contains(&first) || row.proposals().contains(&second));
    let text = format!("{}, but {}.", describe_acceptance(cluster, first), describe_acceptance(cluster, second));
    let rule = "A ballot belongs to one proposer, which proposes only one value in it.";
    Refutation {
        claim: format!("ballot {} has two values", cluster.ballot(first_rank)),
        steps: vec![step(text, cells(rows, PROPOSAL)), Finding::new(rule)],
        depends_on_numbers: false,
    }
}

/// Refutes a proposal whose ballot cannot have been promised by a majority.
fn too_few_promises(cluster: &Cluster<'_>, proposal: (Rank, Value)) -> Option<Refutation> {
    let (proposal_rank, _) = proposal;
    let promisers = cluster.may_have_promised(proposal_rank);
    let ballot = cluster.ballot(proposal_rank);
    let non_promisers = cluster.all().difference(promisers);
    if promisers.len() >= cluster.majority() {
        return None;
    }
    let accepted = describe_acceptance(cluster, proposal);
    let majority = cluster.describe_majority();
    let first = format!("{accepted}. A proposer sends Accept only after {majority} has promised its ballot.");
    let rest =
        if promisers.is_empty() { "no acceptor".to_owned() } else { format!("only {}", cluster.names(promisers)) };
    let rule =
        if non_promisers.is_subset(cluster.rows_with_history()) { "So" } else { "A promise never decreases, so" };
    let second = format!(
        "But {}. {rule} {rest} could have promised ballot {ballot}.",
        describe_promises(cluster, non_promisers)
    );
    Some(Refutation {
        claim: format!("no majority has promised ballot {ballot}"),
        steps: vec![
            step(first, cells(cluster.holders(proposal_rank), PROPOSAL)),
            step(second, cells(non_promisers, PROMISE)),
        ],
        depends_on_numbers: false,
    })
}

/// Refutes `upper` if every later majority includes a holder of `lower`, which forces the value of `lower`.
fn always_reported(cluster: &Cluster<'_>, lower: (Rank, Value), upper: (Rank, Value)) -> Option<Refutation> {
    let (lower_rank, lower_value) = lower;
    let (upper_rank, _) = upper;
    let holders = cluster.holders(lower_rank);
    let mut non_promisers = cluster.all().difference(cluster.may_have_promised_from(lower_rank + 1));
    if cluster.all().difference(holders).len() < cluster.majority() {
        // The holders alone intersect every majority, so the proof need not mention any promises.
        non_promisers = NodeSet::default();
    }
    if cluster.all().difference(holders).difference(non_promisers).len() >= cluster.majority() {
        return None;
    }
    let reporters = holders.difference(non_promisers);
    let ballot = cluster.ballot(lower_rank);
    let value = cluster.values[lower_value];
    let mut first = describe_acceptance(cluster, lower);
    if holders.len() >= cluster.majority() {
        first += &format!(". That is {}, so {value} is chosen", cluster.describe_majority());
    }
    let mut steps = vec![step(first + ".", cells(holders, PROPOSAL))];
    steps.extend(explain_non_promisers(cluster, non_promisers, &format!("any ballot above {ballot}")));
    steps.push(Finding::new(format!(
        "Every later ballot needs promises from {}, which includes {}. That acceptor accepted {value} before it \
         promised, or it would have refused ballot {ballot}, so it reports {value}. A proposer must adopt the highest \
         report, so the next proposal after ballot {ballot} is {value}, and by induction so is every later one.",
        cluster.describe_majority(),
        cluster.names_with_or(reporters),
    )));
    steps.push(step(
        format!("But {}.", describe_acceptance(cluster, upper)),
        cells(cluster.holders(upper_rank), PROPOSAL),
    ));
    Some(Refutation { claim: could_not_propose(cluster, upper), steps, depends_on_numbers: false })
}

/// Refutes a proposal that requires an unseen report, if the input shows every acceptance.
fn never_reported(cluster: &Cluster<'_>, proposal: (Rank, Value)) -> Option<Refutation> {
    if !cluster.shows_all_acceptances() {
        return None;
    }
    let requirement = explain_required_report(cluster, proposal)?;
    let text = "The histories show no such report, and a proposer must adopt the highest one that it gets.";
    let steps = vec![requirement, Finding::new(text)];
    Some(Refutation { claim: could_not_propose(cluster, proposal), steps, depends_on_numbers: false })
}

/// Refutes a position with more different values than the acceptors can hold at once.
fn too_many_values(cluster: &Cluster<'_>) -> Option<Refutation> {
    let is_held =
        |value: &Value| cluster.rows.iter().any(|row| row.accepted.is_some_and(|(_, accepted)| accepted == *value));
    let values: Vec<&str> = (0..cluster.fresh_value()).filter(is_held).map(|value| cluster.values[value]).collect();
    let max_values = cluster.max_values();
    if values.len() <= max_values {
        return None;
    }
    let max_values = number(max_values);
    let rows = cluster.select(|row| row.accepted.is_some());
    let rule = format!(
        "A ballot can bring in a new value only if {} promises it without having accepted anything.",
        cluster.describe_majority()
    );
    let limit = format!(
        "Take the ballots in ascending order, up to the one after which {max_values} acceptors have accepted \
         something. At that point they hold at most {max_values} values. Every majority includes one of them, so \
         each later ballot hears of an accepted value and must adopt it."
    );
    let facts = format!("But the rows show {} values: {}.", number(values.len()), and(&values));
    Some(Refutation {
        claim: format!("{} acceptors can hold at most {max_values} different values", number(cluster.rows.len())),
        steps: vec![Finding::new(rule), Finding::new(limit), step(facts, cells(rows, PROPOSAL))],
        depends_on_numbers: false,
    })
}

/// Refutes two new values after `lower` if only one majority avoids the holders of `lower`.
fn one_majority_left(cluster: &Cluster<'_>, lower: (Rank, Value)) -> Option<Refutation> {
    let (lower_rank, lower_value) = lower;
    let later = cluster.proposals().into_iter().filter(|(rank, value)| *rank > lower_rank && *value != lower_value);
    let first = later.clone().next()?;
    let (first_rank, first_value) = first;
    let second = later.clone().find(|(_, value)| *value != first_value)?;
    let (second_rank, _) = second;

    let holders = cluster.holders(lower_rank);
    let promisers = cluster.may_have_promised_from(lower_rank + 1).difference(holders);
    if promisers.len() != cluster.majority() || !cluster.may_have_accepted_above(lower_rank).is_subset(promisers) {
        return None;
    }
    let ballot = cluster.ballot(lower_rank);
    let non_promisers = cluster.all().difference(promisers).difference(holders);
    let [old, one, other] = [lower, first, second].map(|(_, value)| cluster.values[value]);
    let rows = holders.union(cluster.holders(first_rank)).union(cluster.holders(second_rank));
    let facts = and([lower, first, second].map(|proposal| describe_acceptance(cluster, proposal)));
    let mut steps = vec![step(facts + ".", cells(rows, PROPOSAL))];
    steps.extend(explain_non_promisers(cluster, non_promisers, &format!("any ballot above {ballot}")));
    steps.push(Finding::new(format!(
        "Take the first ballot above {ballot} in which {one} was accepted, and the first in which {other} was. A \
         promise from {} would have reported {old} and forced another value on either, so both got their promises \
         from {}, the only other majority.",
        cluster.names_with_or(holders),
        cluster.names(promisers),
    )));
    steps.push(Finding::new(format!(
        "But {} accepted the earlier of these two proposals, and so reported a proposal above ballot {ballot} to the \
         later ballot. Its proposer had to adopt the highest report, and could not bring in a new value.",
        cluster.names_with_or(promisers),
    )));
    Some(Refutation {
        claim: format!("{one} and {other} cannot both have been proposed after {old}"),
        steps,
        depends_on_numbers: false,
    })
}

/// Refutes `upper` if the consecutive ballots from `lower` on have other values, and every later majority includes one
/// of their holders.
fn no_ballot_between(cluster: &Cluster<'_>, lower: (Rank, Value), upper: (Rank, Value)) -> Option<Refutation> {
    let (lower_rank, _) = lower;
    let (upper_rank, upper_value) = upper;
    let proposals = cluster.proposals();
    let is_taken = |rank: &Rank| proposals.iter().any(|(ballot, value)| ballot == rank && *value != upper_value);
    let first = (lower_rank..upper_rank).find(|rank| !is_taken(rank)).unwrap_or(upper_rank);
    let promisers = cluster.may_have_promised_from(first);
    let holders = cluster.select(|row| row.accepted.is_some_and(|(rank, _)| (lower_rank..first).contains(&rank)));
    if promisers.difference(holders).len() >= cluster.majority() {
        return None;
    }
    let from = cluster.ballot(lower_rank);
    let to = cluster.ballot(first);
    let value = cluster.values[upper_value];
    let taken = and((lower_rank..first).map(|rank| cluster.ballot(rank).to_string()));
    let reporters = holders.intersection(promisers);
    let opening = format!(
        "{}. Ballots {taken} proposed other values, so the first ballot above {from} that proposed {value} is {to}{}.",
        describe_acceptance(cluster, upper),
        if first < upper_rank { " or a higher one" } else { "" },
    );
    let mut steps = vec![step(opening, cells(cluster.holders(upper_rank).union(holders), PROPOSAL))];
    steps.extend(explain_non_promisers(cluster, cluster.all().difference(promisers), "that ballot"));
    steps.push(Finding::new(format!(
        "That ballot needed promises from {}, which includes {}, and {}. So the highest report was of ballot {from} \
         or later, it was not {value}, and the proposer had to adopt it.",
        cluster.describe_majority(),
        cluster.names_with_or(reporters),
        describe_reports(cluster, reporters, first),
    )));
    Some(Refutation { claim: could_not_propose(cluster, upper), steps, depends_on_numbers: true })
}

fn step(text: String, cells: Vec<Cell>) -> Finding {
    Finding { text, cells, proof: None }
}

fn could_not_propose(cluster: &Cluster<'_>, (ballot, value): (Rank, Value)) -> String {
    format!("ballot {} could not have proposed {}", cluster.ballot(ballot), cluster.values[value])
}

/// Explains that the promises of `non_promisers` are too low for `ballots`, unless it is empty.
fn explain_non_promisers(cluster: &Cluster<'_>, non_promisers: NodeSet, ballots: &str) -> Option<Finding> {
    let subject = form(non_promisers.len(), "it has", "they have");
    let text = format!("{}, so {subject} not promised {ballots}.", describe_promises(cluster, non_promisers));
    (!non_promisers.is_empty()).then(|| step(text, cells(non_promisers, PROMISE)))
}

/// Returns a clause such as "S1 and S2 have accepted red in ballot 3".
pub(crate) fn describe_acceptance(cluster: &Cluster<'_>, proposal: (Rank, Value)) -> String {
    let (proposal_rank, proposal_value) = proposal;
    let rows = cluster.select(|row| row.proposals().contains(&proposal));
    let have = form(rows.len(), "has", "have");
    let value = cluster.values[proposal_value];
    format!("{} {have} accepted {value} in ballot {}", cluster.names(rows), cluster.ballot(proposal_rank))
}

/// Returns a clause such as "S1 reports red from ballot 3 and S2 reports blue from ballot 4", for the promises of
/// `ballot`.
fn describe_reports(cluster: &Cluster<'_>, rows: NodeSet, ballot: Rank) -> String {
    and(cluster.proposals().into_iter().filter_map(|proposal| {
        let holders = cluster
            .select(|row| row.proposals().iter().rfind(|(rank, _)| *rank < ballot) == Some(&proposal))
            .intersection(rows);
        let report = form(holders.len(), "reports", "report");
        (!holders.is_empty())
            .then(|| format!("{} {report} {}", cluster.names(holders), cluster.describe_proposal(proposal)))
    }))
}

/// Returns a clause such as "S1 has promised only ballot 2 and S2 has promised nothing".
fn describe_promises(cluster: &Cluster<'_>, rows: NodeSet) -> String {
    let lists: BTreeSet<&[Rank]> = rows.iter().map(|node| cluster.rows[node.index()].promises()).collect();
    and(lists.into_iter().map(|ranks| {
        let promisers = cluster.select(|row| row.promises() == ranks).intersection(rows);
        let ballots = and(ranks.iter().map(|rank| cluster.ballot(*rank).to_string()));
        let what = match ranks.len() {
            0 => "nothing".to_owned(),
            count => format!("only {} {ballots}", form(count, "ballot", "ballots")),
        };
        format!("{} {} promised {what}", cluster.names(promisers), form(promisers.len(), "has", "have"))
    }))
}
