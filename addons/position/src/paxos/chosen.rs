//! Decides from the states of Paxos acceptors whether a value is chosen, and explains why.
//!
//! A value is chosen once a majority has accepted it in one ballot. The given states (the *position*, with one row per
//! acceptor) may no longer show this, because acceptors overwrite their proposals.
//!
//! For example, of three acceptors, S1 shows red from ballot 1, S2 red from ballot 2, and S3 nothing. Red is chosen
//! only if S2 had also accepted ballot 1, which its row does not reveal. A [`History`] is one possible past: it has a
//! [`Vote`] for each ballot, with the acceptors of that ballot. A [`Rank`] is a ballot as an integer.

use super::cluster::{Cluster, PROPOSAL, Value, cells};
use super::history::{History, Vote};
use super::numbering::Rank;
use super::refutation::{describe_acceptance, explain_required_report};
use super::script;
use super::search::{Budget, GaveUp, Goal, search};
use crate::answer::{Finding, Proof};
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::english::{and, form};
use consensus_simulation::sorting::CompactSort;

/// Whether a value is chosen, considering all runs that lead to the position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Chosen {
    /// A majority shows this proposal.
    Now(Rank, Value),
    /// The value is chosen in every run, although the rows do not show it.
    Earlier(Value),
    /// The value is chosen in some runs and not in others.
    Perhaps(Value),
    /// No run has chosen a value.
    No,
}

impl Chosen {
    /// Returns the verdict with a history that shows it, or `None` if the position cannot occur. Where possible, that
    /// history chooses nothing.
    pub(crate) fn decide(cluster: &Cluster<'_>, budget: &Budget) -> Result<Option<(Chosen, History)>, GaveUp> {
        let proposals = cluster.proposals();
        let on_majority = proposals.iter().find(|(rank, _)| cluster.holders(*rank).len() >= cluster.majority());
        let value = proposals.last().map_or(cluster.fresh_value(), |(_, value)| *value);
        let chosen = match on_majority {
            Some((rank, value)) => Chosen::Now(*rank, *value),
            None if possible_choosers(cluster).acceptors.len() < cluster.majority() => Chosen::No,
            None => match search(cluster, Goal::ChooseNothing, budget)? {
                Some(history) => return Ok(Some((Chosen::Perhaps(value), history))),
                None => Chosen::Earlier(value),
            },
        };
        Ok(search(cluster, Goal::Reach, budget)?.map(|history| (chosen, history)))
    }

    /// Returns the value that is certain to have been chosen.
    pub(super) fn value(self) -> Option<Value> {
        match self {
            Chosen::Now(_, value) | Chosen::Earlier(value) => Some(value),
            Chosen::Perhaps(_) | Chosen::No => None,
        }
    }

    /// Returns the verdict as a clause that follows "This state can occur,".
    pub(crate) fn clause(self, cluster: &Cluster<'_>) -> String {
        match self {
            Chosen::Now(_, value) => format!("and {} is chosen", cluster.values[value]),
            Chosen::Earlier(value) => format!("and {} must have been chosen", cluster.values[value]),
            Chosen::Perhaps(_) => "but it does not show whether a value is chosen".to_owned(),
            Chosen::No => "and no value is chosen yet".to_owned(),
        }
    }

    /// Returns the argument for the verdict.
    pub(crate) fn findings(self, cluster: &Cluster<'_>, history: &History) -> Vec<Finding> {
        match self {
            Chosen::Now(rank, value) => {
                let text = format!(
                    "{}. That is {} in one ballot, so {} is chosen, even if no node knows it yet.",
                    describe_acceptance(cluster, (rank, value)),
                    cluster.describe_majority(),
                    cluster.values[value],
                );
                vec![Finding { text, cells: cells(cluster.holders(rank), PROPOSAL), proof: None }]
            }
            Chosen::Earlier(value) => {
                let proposals = cluster.proposals().into_iter().filter(|(_, proposed)| *proposed == value);
                let required_reports = proposals.filter_map(|proposal| explain_required_report(cluster, proposal));
                let vote = history.votes.iter().find(|vote| vote.acceptors.len() >= cluster.majority());
                let conclusion = vote.map(|vote| {
                    Finding::new(format!(
                        "So in every run that leads here, a majority has accepted {} in one ballot, as {} do in ballot \
                         {} of this run. A value stays chosen when its acceptors move on to later ballots.",
                        cluster.values[value],
                        cluster.names(vote.acceptors),
                        cluster.ballot(vote.ballot),
                    ))
                });
                [no_majority_now(cluster)].into_iter().chain(required_reports).chain(conclusion).collect()
            }
            Chosen::Perhaps(value) => vec![no_majority_now(cluster), explain_possible_choice(cluster, history, value)],
            Chosen::No => [no_majority_now(cluster)].into_iter().chain(no_majority_earlier(cluster)).collect(),
        }
    }
}

/// Returns the highest given proposal whose value differs from that of the highest proposal overall.
fn last_conflicting_proposal(cluster: &Cluster<'_>) -> Option<(Rank, Value)> {
    let (_, value) = cluster.highest(cluster.all())?;
    cluster.proposals().into_iter().rfind(|(_, other)| *other != value)
}

/// The acceptors that may have accepted one ballot.
struct Choosers {
    /// `None` if the position shows no proposal.
    ballot: Option<Rank>,
    acceptors: NodeSet,
}

/// Returns the given ballot that comes closest to choosing a value, and the acceptors that may have accepted it.
///
/// All proposals after a chosen one have the same value, so only ballots above the last conflicting proposal count.
/// Ballots that the position does not mention cannot have more acceptors.
fn possible_choosers(cluster: &Cluster<'_>) -> Choosers {
    let conflicting = last_conflicting_proposal(cluster).map_or(0, |(rank, _)| rank);
    let ballots = cluster.proposals().into_iter().rev().map(|(rank, _)| rank).filter(|rank| *rank > conflicting);
    let candidates = ballots.map(|rank| Choosers {
        ballot: Some(rank),
        acceptors: cluster.holders(rank).union(cluster.may_have_accepted(rank)),
    });
    let largest = candidates.max_by_key(|choosers| choosers.acceptors.len());
    largest.unwrap_or(Choosers { ballot: None, acceptors: cluster.unknown() })
}

/// Explains that no majority currently holds a proposal from one ballot.
fn no_majority_now(cluster: &Cluster<'_>) -> Finding {
    let holders =
        |value: &Value| cluster.select(|row| row.accepted.is_some_and(|(_, accepted_value)| accepted_value == *value));
    let rule = format!("A value is chosen only when {} accepts it in the same ballot", cluster.describe_majority());
    let Some(value) = (0..cluster.fresh_value()).find(|value| holders(value).len() >= cluster.majority()) else {
        return Finding::new(format!("{rule}, and the rows show no such majority."));
    };
    let is_held = |proposal: &(Rank, Value)| cluster.rows.iter().any(|row| row.accepted == Some(*proposal));
    let proposals =
        cluster.proposals().into_iter().filter(|(_, accepted_value)| *accepted_value == value).filter(is_held);
    let ballots = and(proposals.map(|(rank, _)| cluster.ballot(rank).to_string()));
    let rows = holders(&value);
    let name = cluster.values[value];
    let text = format!("{} hold {name}, but from different ballots ({ballots}). {rule}.", cluster.names(rows));
    Finding { text, cells: cells(rows, PROPOSAL), proof: None }
}

/// Explains how `value` may have been chosen, with a run in which it is.
fn explain_possible_choice(cluster: &Cluster<'_>, history: &History, value: Value) -> Finding {
    let Choosers { ballot: given_ballot, acceptors: choosers } = possible_choosers(cluster);
    let ballot = given_ballot.unwrap_or(cluster.ballots().last().map_or(1, |last| last + 1));
    // Extend the history so that a majority accepts this ballot.
    let mut history = history.clone();
    let mut acceptors =
        history.votes.iter().find(|vote| vote.ballot == ballot).map_or_else(NodeSet::default, |vote| vote.acceptors);
    let missing = cluster.majority() - acceptors.len();
    acceptors.extend(choosers.difference(acceptors).iter().take(missing));
    history.votes.retain(|vote| vote.ballot != ballot);
    history.votes.push(Vote { ballot, value, acceptors, late: None });
    history.votes.compact_sort_by_key(|vote| vote.ballot);

    let unseen = acceptors.difference(cluster.holders(ballot));
    let name = cluster.values[value];
    let link_text = "may have been chosen";
    let mut text = match given_ballot {
        Some(_) => format!(
            "Still, {name} {link_text}: {} may {}have accepted it in ballot {} too{}.",
            cluster.names(unseen),
            form(unseen.len(), "", "each "),
            cluster.ballot(ballot),
            if unseen.is_subset(cluster.unknown()) { "" } else { ", since an acceptor keeps only its last proposal" },
        ),
        None => format!("Still, any value {link_text}, because the unknown rows are a majority."),
    };
    if given_ballot.is_some() && cluster.unknown().len() >= cluster.majority() {
        text += " The unknown rows are a majority, so they may also have chosen another value.";
    }
    let run = script::reach(cluster, &history, &format!("A run in which {name} has been chosen"));
    Finding { text, cells: cells(unseen, PROPOSAL), proof: run.map(|run| Proof { words: link_text.to_owned(), run }) }
}

/// Explains why no majority may have accepted a proposal that it has since replaced.
fn no_majority_earlier(cluster: &Cluster<'_>) -> Option<Finding> {
    let rows = possible_choosers(cluster).acceptors;
    let (last, _) = cluster.highest(cluster.all())?;
    let text = match last_conflicting_proposal(cluster) {
        _ if !cluster.rows_with_history().is_empty() => format!(
            "No such majority existed earlier: a history shows every proposal that its acceptor has accepted{}.",
            if cluster.shows_all_acceptances() { "" } else { ", and the other rows cannot complete one" },
        ),
        None => format!("No such majority existed earlier: only {} could have accepted anything.", cluster.names(rows)),
        Some((conflicting, _)) => format!(
            "No such majority existed earlier. Once a value is chosen, every later ballot proposes it, but ballots \
             {0} and {1} differ, so no ballot up to {0} chose a value. Only {2} could have accepted a ballot above \
             {0}.",
            cluster.ballot(conflicting),
            cluster.ballot(last),
            cluster.names(rows),
        ),
    };
    Some(Finding::new(text))
}
