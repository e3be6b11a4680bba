//! Checks the headline's claims about single-value consensus: the decision, Paxos ballots, and the rounds of FloodSet
//! and Ben-Or.

use crate::claims::Checked;
use crate::claims::future::Future;
use crate::claims::network::exceeds_delta;
use crate::claims::nodes::size;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Model, Scheduler};
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use consensus_views::claims::decision::DuelClaim;
use consensus_views::claims::rounds::Hider;
use consensus_views::claims::{DecisionClaim, PaxosClaim, RoundClaim};
use std::collections::BTreeSet;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{self, Variables, Witness, linked, transmissions};

fn decision(world: &World, node: NodeId) -> Option<String> {
    world.application(node).values().next().map(|value| world.values().show(value))
}

fn has_lost_messages(world: &World) -> bool {
    transmissions(world)
        .any(|transmission| matches!(transmission.status, MessageStatus::Lost | MessageStatus::LostAtOnce))
}

pub(super) fn check(claim: &DecisionClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let deciders_of = |value: &String| {
        witness.all.iter().filter(|node| decision(world, *node).as_ref() == Some(value)).collect::<NodeSet>()
    };
    let undecided = |node: NodeId| decision(world, node).is_none();
    match *claim {
        DecisionClaim::Undecided => ensure!(witness.deliveries.is_empty()),
        DecisionClaim::Forgotten => ensure!(!witness.deliveries.is_empty() && witness.all.iter().all(undecided)),
        DecisionClaim::Goal => ensure!(world.scenario().protocol.promises.contains(&"Validity")),
        DecisionClaim::Decided { deciders, ref value } => ensure!(deciders == deciders_of(value)),
        DecisionClaim::Unanimous { all, ref value } => {
            ensure!(all > 1 && all == witness.all.len() && deciders_of(value) == witness.all)
        }
        DecisionClaim::Final => {
            let future = Future::of(moment).later();
            ensure!(
                future
                    .witness
                    .deliveries
                    .iter()
                    .all(|delivery| delivery.command.value == witness.deliveries[0].command.value)
            );
        }
        DecisionClaim::WillLearn(nodes) => {
            ensure!(nodes.iter().all(undecided));
            let all_know = |future: &Future| nodes.iter().all(|node| decision(future.session.world(), node).is_some());
            ensure!(Future::of(moment).stabilized().eventually(all_know));
        }
        DecisionClaim::Apart(nodes) => {
            let alone = |node| witness.running().iter().all(|other| undecided(other) || !linked(world, node, other));
            ensure!(nodes.iter().all(|node| witness.running().contains(node) && undecided(node) && alone(node)));
        }
        DecisionClaim::ProposersDown(nodes) => {
            let future = Future::of(moment).stabilized().later();
            let events = future.session.world().trace().events.iter();
            let asked: NodeSet = events.filter(|event| event.kind == EventKind::Ask).map(|event| event.node).collect();
            ensure!(asked == nodes && nodes.is_disjoint(witness.up) && future.witness.deliveries.is_empty());
        }
        DecisionClaim::Starved => {
            ensure!(witness.crashed.is_empty() && !has_lost_messages(world) && witness.deliveries.is_empty())
        }
        DecisionClaim::Strategy => ensure!(world.network().config().scheduler == Scheduler::Adversary),
        DecisionClaim::Abandoned { ballots } => {
            let begun: BTreeSet<u64> =
                witness.states.iter().map(|(_, state)| number(state, "ballot")).filter(|ballot| *ballot > 0).collect();
            ensure!(world.ended().is_some() && ballots == begun.len());
        }
    }
    Ok(())
}

fn number(state: &Variables, name: &str) -> u64 {
    state.get(name).and_then(|digits| digits.parse().ok()).unwrap_or(0)
}

/// Returns the value that was proposed in a ballot, with its proposer.
fn proposed(world: &World, ballot: u64) -> Option<(NodeId, String)> {
    let all = world.monitor().snapshot().proposed;
    let (.., node, command) = all.iter().find(|proposal| proposal.1 == ballot)?;
    Some((*node, world.values().show(command.value)))
}

/// Returns what each acceptor had accepted when it promised a ballot: the earlier ballot, or 0, and its value.
fn promises(witness: &Witness, ballot: u64) -> Vec<(NodeId, u64, &str)> {
    let promise = |node: NodeId| {
        let (_, state) =
            witness.states.iter().find(|(owner, state)| *owner == node && number(state, "maxBal") == ballot)?;
        let accepted = number(state, "maxVBal");
        // Where the proposer is a quorum by itself, it promises and accepts in one step.
        (accepted < ballot || witness.all.len() == 1).then(|| (node, accepted % ballot, state["maxVal"].as_str()))
    };
    witness.all.iter().filter_map(promise).collect()
}

pub(super) fn duel(claim: &DuelClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    match *claim {
        DuelClaim::Preempt(rivals) => {
            let kinds = world.scenario().protocol.message_kinds();
            let prepares = world.trace().messages.iter().filter(|sent| kinds[usize::from(sent.kind)].name == "Prepare");
            let proposers: NodeSet = prepares.map(|sent| sent.from).collect();
            ensure!(rivals.len() > 1 && rivals.is_subset(proposers) && witness.deliveries.is_empty());
        }
        DuelClaim::Livelock => ensure!(world.monitor().violated().is_none() && witness.deliveries.is_empty()),
    }
    Ok(())
}

pub(super) fn paxos(claim: &PaxosClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let quorum = witness::quorum(world);
    let wanted = |node: NodeId, value: &String| {
        witness.states.iter().any(|(owner, state)| *owner == node && state["proposal"] == *value)
    };
    let proposes =
        |proposer: NodeId, ballot: u64, value: &String| proposed(world, ballot) == Some((proposer, value.clone()));
    match *claim {
        PaxosClaim::Prepares { proposer, ballot } => {
            ensure!(witness.states.iter().any(|(node, state)| *node == proposer && number(state, "ballot") == ballot));
            ensure!(proposed(world, ballot).is_none());
        }
        PaxosClaim::PromiseRule(quorum) | PaxosClaim::AcceptRule(quorum) => size(quorum, world)?,
        PaxosClaim::Proposes { proposer, ballot, ref value } => ensure!(proposes(proposer, ballot, value)),
        PaxosClaim::Yields { proposer, ballot, wanted: ref preferred, ref value } => {
            ensure!(preferred != value && wanted(proposer, preferred) && proposes(proposer, ballot, value));
        }
        PaxosClaim::Adopts { proposer, ballot, acceptor, ref value } => {
            let promises = promises(witness, ballot);
            let (_, highest, accepted_value) =
                *promises.iter().find(|promise| promise.0 == acceptor).ok_or("it has not promised")?;
            ensure!(highest > 0 && accepted_value == value && proposes(proposer, ballot, value));
            ensure!(promises.iter().filter(|promise| promise.1 <= highest).count() >= quorum);
        }
        PaxosClaim::Free { proposer, ballot, ref value } => {
            ensure!(proposes(proposer, ballot, value) && wanted(proposer, value));
            ensure!(promises(witness, ballot).iter().filter(|promise| promise.1 == 0).count() >= quorum);
        }
        PaxosClaim::Overlooks { proposer, ballot, acceptor, ref value } => {
            ensure!(
                promises(witness, ballot)
                    .iter()
                    .any(|promise| promise.0 == acceptor && promise.1 > 0 && promise.2 == value)
            );
            ensure!(proposed(world, ballot).is_some_and(|(node, other)| node == proposer && other != *value));
        }
        PaxosClaim::Chosen { ballot, ref value } => {
            let accepts = witness
                .states
                .iter()
                .filter(|(_, state)| number(state, "maxVBal") == ballot && state["maxVal"] == *value);
            ensure!(accepts.map(|(node, _)| *node).collect::<NodeSet>().len() >= quorum);
        }
        PaxosClaim::Binding { ballot, ref value } => {
            let future = Future::of(moment).later();
            let world = future.session.world();
            let all = world.monitor().snapshot().proposed;
            ensure!(all.iter().all(|proposal| proposal.1 < ballot || world.values().show(proposal.3.value) == *value));
        }
    }
    Ok(())
}

pub(super) fn rounds(claim: &RoundClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let highest = |name: &str| witness.states.iter().map(|(_, state)| number(state, name)).max().unwrap_or(0);
    let written = || witness.states.iter().filter(|(_, state)| !state.contains_key("writing"));
    let highest_written = || written().map(|(_, state)| number(state, "k")).max().unwrap_or(0);
    let states = |node: NodeId| witness.states.iter().filter(move |(owner, _)| *owner == node).map(|(_, state)| state);
    let knows = |state: &Variables, value: &str| state["W"].split(['{', '}', ',', ' ']).any(|part| part == value);
    match *claim {
        RoundClaim::Floods(round) => ensure!(witness.states.iter().any(|(_, state)| number(state, "round") == round)),
        RoundClaim::FloodRule => ensure!(world.scenario().variant == "correct"),
        RoundClaim::FloodGoal => {
            ensure!(world.network().config().model == Model::Synchronous);
            let future = Future::of(moment).later();
            let decided: BTreeSet<_> =
                future.witness.deliveries.iter().map(|delivery| delivery.command.value).collect();
            ensure!(decided.len() <= 1);
        }
        RoundClaim::Hidden { ref value, from, rounds, by } => {
            let instance = number(states(from).next_back().unwrap(), "instance");
            let mut early_states = states(from)
                .filter(|state| number(state, "instance") == instance && number(state, "round") <= rounds as u64);
            ensure!(early_states.all(|state| !knows(state, value)));
            let holders: NodeSet =
                witness.states.iter().filter(|(_, state)| knows(state, value)).map(|(node, _)| *node).collect();
            match by {
                Hider::Crashes(count) => ensure!(holders.intersection(witness.crashed).len() >= count),
                Hider::Lost => ensure!(has_lost_messages(world)),
                Hider::Late => {
                    let is_synchronous = world.network().config().model == Model::Synchronous;
                    ensure!(!is_synchronous || !world.ledger().is_clean() || exceeds_delta(world));
                }
            }
        }
        RoundClaim::Reports { round, zeros, ones } => {
            // A report leaves between the step that begins its round and the moment at which the disk is idle again.
            for (value, count) in [("0", zeros), ("1", ones)] {
                let reports = |state: &Variables| number(state, "k") == round && state["x"] == value;
                let began =
                    |node: &NodeId| states(*node).find(|state| number(state, "k") == round).is_some_and(reports);
                let sent = |node: &NodeId| states(*node).any(|state| reports(state) && !state.contains_key("writing"));
                let began = || witness.all.iter().filter(began);
                ensure!((began().filter(sent).count()..=began().count()).contains(&count));
            }
            ensure!(round >= highest_written());
        }
        RoundClaim::CoinRule { proposals } => ensure!(proposals == witness.all.len() - witness::quorum(world) + 1),
        RoundClaim::Took { rounds, coins } => {
            // A node tosses at most one coin for each round after its first.
            let later =
                |node| states(node).map(|state| number(state, "k")).filter(|k| *k > 1).collect::<BTreeSet<_>>().len();
            ensure!(
                (highest_written()..=highest("k")).contains(&rounds) && coins <= witness.all.iter().map(later).sum()
            );
        }
    }
    Ok(())
}
