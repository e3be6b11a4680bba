//! Whether a value is chosen: whether a majority has accepted it in one ballot, now or earlier.

use super::cluster::{Cluster, PROPOSAL, Value, cells};
use super::history::{History, Vote};
use super::numbering::Rank;
use super::refutation::{accepted, need};
use super::script;
use super::search::{Budget, GaveUp, Goal, search};
use crate::answer::{Finding, Proof};
use consensus_engine::internal::english::{and, form};
use consensus_engine::protocol::NodeSet;

/// What all runs that lead to a position have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chosen {
    /// A majority shows this proposal.
    Now(Rank, Value),
    /// The value is chosen in every run, although the rows do not show it.
    Earlier(Value),
    /// The value is chosen in some runs and not in others.
    Perhaps(Value),
    No,
}

impl Chosen {
    /// Returns the verdict with a history that shows it, or `None` if the position cannot occur. Where possible, that history
    /// chooses nothing.
    pub fn decide(cluster: &Cluster<'_>, budget: &Budget) -> Result<Option<(Chosen, History)>, GaveUp> {
        let proposals = cluster.proposals();
        let held = proposals.iter().find(|(rank, _)| cluster.holders(*rank).len() >= cluster.majority());
        let value = proposals.last().map_or(cluster.other_value(), |(_, value)| *value);
        let chosen = match held {
            Some((rank, value)) => Chosen::Now(*rank, *value),
            None if possible_choosers(cluster).1.len() < cluster.majority() => Chosen::No,
            None => match search(cluster, Goal::ChooseNothing, budget)? {
                Some(history) => return Ok(Some((Chosen::Perhaps(value), history))),
                None => Chosen::Earlier(value),
            },
        };
        Ok(search(cluster, Goal::Reach, budget)?.map(|history| (chosen, history)))
    }

    /// Returns the value that is certain to have been chosen.
    pub fn value(self) -> Option<Value> {
        match self {
            Chosen::Now(_, value) | Chosen::Earlier(value) => Some(value),
            Chosen::Perhaps(_) | Chosen::No => None,
        }
    }

    /// Returns the verdict as a clause that follows "This state can occur,".
    pub fn clause(self, cluster: &Cluster<'_>) -> String {
        match self {
            Chosen::Now(_, value) => format!("and {} is chosen", cluster.values[value]),
            Chosen::Earlier(value) => format!("and {} must have been chosen", cluster.values[value]),
            Chosen::Perhaps(_) => "but it does not show whether a value is chosen".to_owned(),
            Chosen::No => "and no value is chosen yet".to_owned(),
        }
    }

    /// Returns the argument for the verdict.
    pub fn findings(self, cluster: &Cluster<'_>, history: &History) -> Vec<Finding> {
        match self {
            Chosen::Now(rank, value) => {
                let text = format!(
                    "{}. That is {} in one ballot, so {} is chosen, even if no node knows it yet.",
                    accepted(cluster, (rank, value)),
                    cluster.a_majority(),
                    cluster.values[value],
                );
                vec![Finding { text, cells: cells(cluster.holders(rank), PROPOSAL), proof: None }]
            }
            Chosen::Earlier(value) => {
                let own = cluster.proposals().into_iter().filter(|(_, own)| *own == value);
                let needs = own.filter_map(|proposal| need(cluster, proposal));
                let vote = history.votes.iter().find(|vote| vote.acceptors.len() >= cluster.majority());
                let conclusion = vote.map(|vote| {
                    Finding::says(format!(
                        "So in every run that leads here, a majority has accepted {} in one ballot, as {} do in ballot \
                         {} of this run. A value stays chosen when its acceptors move on to later ballots.",
                        cluster.values[value],
                        cluster.and(vote.acceptors),
                        cluster.ballot(vote.ballot),
                    ))
                });
                [no_majority_now(cluster)].into_iter().chain(needs).chain(conclusion).collect()
            }
            Chosen::Perhaps(value) => vec![no_majority_now(cluster), perhaps(cluster, history, value)],
            Chosen::No => [no_majority_now(cluster)].into_iter().chain(none_earlier(cluster)).collect(),
        }
    }
}

/// Returns the highest typed proposal whose value differs from that of the highest of all.
fn last_rival(cluster: &Cluster<'_>) -> Option<(Rank, Value)> {
    let (_, value) = cluster.highest(cluster.all())?;
    cluster.proposals().into_iter().rfind(|(_, other)| *other != value)
}

/// Returns the typed ballot that the most rows can have accepted and that can have chosen a value, with those rows. All proposals
/// from a chosen one on have the same value, so it lies above the last rival. A ballot that is not typed has no further rows.
fn possible_choosers(cluster: &Cluster<'_>) -> (Option<Rank>, NodeSet) {
    let rival = last_rival(cluster).map_or(0, |(rank, _)| rank);
    let typed = cluster.proposals().into_iter().rev().map(|(rank, _)| rank).filter(|rank| *rank > rival);
    let choosers = typed.map(|rank| (Some(rank), cluster.holders(rank).union(cluster.may_have_accepted(rank))));
    choosers.max_by_key(|(_, rows)| rows.len()).unwrap_or((None, cluster.unknown()))
}

fn no_majority_now(cluster: &Cluster<'_>) -> Finding {
    let holders = |value: &Value| cluster.select(|row| row.accepted.is_some_and(|(_, own)| own == *value));
    let rule = format!("A value is chosen only when {} accepts it in the same ballot", cluster.a_majority());
    let Some(value) = (0..cluster.other_value()).find(|value| holders(value).len() >= cluster.majority()) else {
        return Finding::says(format!("{rule}, and the rows show no such majority."));
    };
    let is_held = |proposal: &(Rank, Value)| cluster.rows.iter().any(|row| row.accepted == Some(*proposal));
    let proposals = cluster.proposals().into_iter().filter(|(_, own)| *own == value).filter(is_held);
    let ballots = and(proposals.map(|(rank, _)| cluster.ballot(rank).to_string()));
    let (rows, name) = (holders(&value), cluster.values[value]);
    let text = format!("{} hold {name}, but from different ballots ({ballots}). {rule}.", cluster.and(rows));
    Finding { text, cells: cells(rows, PROPOSAL), proof: None }
}

/// Says how a value can have been chosen, with a run in which it is.
fn perhaps(cluster: &Cluster<'_>, history: &History, value: Value) -> Finding {
    let (typed, choosers) = possible_choosers(cluster);
    let ballot = typed.unwrap_or(cluster.ballots().last().map_or(1, |last| last + 1));
    let mut history = history.clone();
    let mut acceptors =
        history.votes.iter().find(|vote| vote.ballot == ballot).map_or_else(NodeSet::default, |vote| vote.acceptors);
    let missing = cluster.majority() - acceptors.len();
    acceptors.extend(choosers.difference(acceptors).iter().take(missing));
    history.votes.retain(|vote| vote.ballot != ballot);
    history.votes.push(Vote { ballot, value, acceptors, late: None });
    history.votes.sort_by_key(|vote| vote.ballot);

    let unseen = acceptors.difference(cluster.holders(ballot));
    let (name, words) = (cluster.values[value], "may have been chosen");
    let mut text = match typed {
        Some(_) => format!(
            "Still, {name} {words}: {} may {}have accepted it in ballot {} too{}.",
            cluster.and(unseen),
            form(unseen.len(), "", "each "),
            cluster.ballot(ballot),
            if unseen.is_subset(cluster.unknown()) { "" } else { ", since an acceptor keeps only its last proposal" },
        ),
        None => format!("Still, any value {words}, because the unknown rows are a majority."),
    };
    if typed.is_some() && cluster.unknown().len() >= cluster.majority() {
        text += " The unknown rows are a majority, so they may also have chosen another value.";
    }
    let run = script::reach(cluster, &history, &format!("A run in which {name} has been chosen"));
    Finding { text, cells: cells(unseen, PROPOSAL), proof: run.map(|run| Proof { words: words.to_owned(), run }) }
}

/// Says why no majority can have accepted a proposal that it has since replaced.
fn none_earlier(cluster: &Cluster<'_>) -> Option<Finding> {
    let (rows, (last, _)) = (possible_choosers(cluster).1, cluster.highest(cluster.all())?);
    let text = match last_rival(cluster) {
        _ if !cluster.histories().is_empty() => format!(
            "No such majority existed earlier: a history shows every proposal that its acceptor has accepted{}.",
            if cluster.may_have_accepted(0).is_empty() { "" } else { ", and the other rows cannot complete one" },
        ),
        None => format!("No such majority existed earlier: only {} could have accepted anything.", cluster.and(rows)),
        Some((rival, _)) => format!(
            "No such majority existed earlier. Once a value is chosen, every later ballot proposes it, but ballots {0} and \
             {1} differ, so no ballot up to {0} chose a value. Only {2} could have accepted a ballot above {0}.",
            cluster.ballot(rival),
            cluster.ballot(last),
            cluster.and(rows),
        ),
    };
    Some(Finding::says(text))
}
