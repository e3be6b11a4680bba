//! Builds the headline (the text above the nodes) for single-decree Paxos. An `Attempt` is one proposer's ballot.

use super::suggestion::{Suggestion, Try};
use super::summary::{Fact, Situation, Summary};
use super::{decision, words};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Action, Scheduler, Verb};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::claims::limit::LimitClaim;
use consensus_views::claims::{DecisionClaim, NodeClaim, PaxosClaim};
use consensus_views::protocols::paxos::attempts::{Attempt, Attempts};

/// The broken variant whose proposers ignore previously accepted values.
const OWN_VALUE_VARIANT: &str = "own-value";

/// The scenario in which an adversary prevents every decision.
const ADVERSARY_SCENARIO: &str = "paxos-adversary";

/// How many events must remain before the run's event limit, so that a ballot has room to finish.
const DECISION_EVENTS: u64 = 500;

/// Summarises the ballot that chose the value, or else the latest ballot. `faultless` means that no node has crashed
/// and no message was lost.
pub(crate) fn summary(situation: Situation<'_>, attempts: &Attempts, faultless: bool) -> Summary {
    let Situation { world, cluster } = situation;
    let try_own_value = suggest_own_value(situation, attempts);
    if let Some(decided) = decision::decided(situation) {
        // After a decision, suggest the next scenario: an adversary that prevents decisions or, if the visitor had to take
        // over from one, Ben-Or, whose coin tosses defeat it.
        let (label, name) = match world.scenario().network.scheduler {
            Scheduler::Adversary if !world.network().adversarial() => (words::WITH_COINS, "ben-or-coin"),
            _ => (words::NEVER, ADVERSARY_SCENARIO),
        };
        let adopting = attempts.shown().find(|attempt| attempt.chosen && attempt.adopted_other_value());
        let why = adopting.or(attempts.chosen()).and_then(|chosen| value_origin(situation, chosen));
        return decided
            .with_emphasis(why)
            .with_suggestions([try_own_value.unwrap_or(Suggestion::new(label, Try::Open(name)))]);
    }
    let has_rivals = decision::proposers(world).len() > 1 || world.scenario().clients.is_some();
    if world.network().adversarial() && faultless && has_rivals {
        return starved(world, attempts);
    }
    let Some(attempt) = attempts.chosen().or(attempts.shown().last()) else {
        let try_adversary =
            (!world.network().manual()).then(|| Suggestion::new(words::NEVER, Try::Open(ADVERSARY_SCENARIO)));
        return decision::summary(situation).with_suggestions(try_adversary);
    };

    let proposer = attempt.proposer;
    let has_chosen_value = attempt.chosen && attempt.proposes.is_some();
    let was_ever_decided = world.max_delivered_index() > 0;
    if cluster.crashed().contains(proposer) && !has_chosen_value && !was_ever_decided {
        return proposer_crashed(situation, proposer);
    }

    let suggestion = try_own_value.or_else(|| heal_or_crash(situation, proposer));
    ballot_summary(situation, attempt).with_faults(situation).with_suggestions(suggestion)
}

/// Describes the phase of a ballot: collecting promises, collecting acceptances, or chosen.
fn ballot_summary(situation: Situation<'_>, attempt: &Attempt) -> Summary {
    let Attempt { proposer, ballot, .. } = *attempt;
    let Some(proposed) = &attempt.proposes else {
        return Summary::titled(PaxosClaim::Prepares { proposer, ballot })
            .with_emphasis(own_ballots(situation, attempt))
            .with_body([PaxosClaim::PromiseRule(situation.quorum())]);
    };

    let value = proposed.text.to_string();
    if attempt.chosen {
        return Summary::titled(PaxosClaim::Chosen { ballot, value: value.clone() })
            .with_body(situation.is_safe().then_some(PaxosClaim::Binding { ballot, value }));
    }
    if let Some(wanted) = &attempt.wanted
        && attempt.adopted_other_value()
        && situation.is_correct_protocol()
    {
        return Summary::titled(PaxosClaim::Yields { proposer, ballot, wanted: wanted.text.to_string(), value })
            .with_body(value_origin(situation, attempt));
    }

    let explanation = ignored_value(situation, attempt).unwrap_or(PaxosClaim::AcceptRule(situation.quorum()));
    Summary::titled(PaxosClaim::Proposes { proposer, ballot, value }).with_body([explanation])
}

/// Explains the number of a run's first ballot, unless the scenario assigns the numbers itself.
fn own_ballots(situation: Situation<'_>, attempt: &Attempt) -> Option<LimitClaim> {
    let scenario = situation.world.scenario();
    let has_assigned_ballots = scenario.settings.iter().any(|(name, _)| scenario.protocol.model().is_list(name));
    let Attempt { proposer, ballot, number, .. } = *attempt;
    let needs_explanation = number == 1 && ballot > 1 && !has_assigned_ballots && situation.is_correct_protocol();
    needs_explanation.then_some(LimitClaim::OwnBallots { proposer, ballot, nodes: scenario.nodes.into() })
}

/// Suggests healing any cut links, or else crashing the proposer if no node is down yet.
fn heal_or_crash(situation: Situation<'_>, proposer: NodeId) -> Option<Suggestion> {
    if situation.cut().is_some() {
        Some(Suggestion::verb(Verb::Heal))
    } else if situation.cluster.crashed().is_empty() {
        Some(Suggestion::verb(Verb::Crash { node: proposer }))
    } else {
        None
    }
}

/// Summarises an undecided run whose latest proposer has crashed.
fn proposer_crashed(situation: Situation<'_>, proposer: NodeId) -> Summary {
    let also_crashed = situation.cluster.crashed().difference(NodeSet::of(proposer));
    Summary::titled(NodeClaim::Crashed(NodeSet::of(proposer)))
        .and_title(DecisionClaim::Undecided)
        .with_body([DecisionClaim::Goal])
        .with_body((!also_crashed.is_empty()).then_some(NodeClaim::Crashed(also_crashed)))
        .with_body(situation.cut())
}

/// Explains whether the proposer adopted its value from a promise or was free to choose it.
fn value_origin(situation: Situation<'_>, attempt: &Attempt) -> Option<PaxosClaim> {
    if !situation.is_correct_protocol() {
        return ignored_value(situation, attempt);
    }
    let Attempt { proposer, ballot, .. } = *attempt;
    let value = attempt.proposes.as_ref()?.text.to_string();
    Some(match attempt.because_of() {
        Some(acceptor) => PaxosClaim::Adopts { proposer, ballot, acceptor, value },
        None => PaxosClaim::Free { proposer, ballot, value },
    })
}

/// Names an accepted value that the proposer ignored, in the broken variant that does so.
fn ignored_value(situation: Situation<'_>, attempt: &Attempt) -> Option<PaxosClaim> {
    if situation.world.scenario().variant != OWN_VALUE_VARIANT {
        return None;
    }
    let Attempt { proposer, ballot, .. } = *attempt;
    let (acceptor, value) = attempt.ignored()?;
    Some(PaxosClaim::Overlooks { proposer, ballot, acceptor, value: value.text.to_string() })
}

/// Suggests replaying, with the broken variant, a ballot whose proposer had to give up its own value.
fn suggest_own_value(situation: Situation<'_>, attempts: &Attempts) -> Option<Suggestion> {
    if !situation.is_correct_protocol() {
        return None;
    }
    let attempt = attempts.shown().find(|attempt| attempt.adopted_other_value())?;
    let wanted = attempt.wanted.as_ref().map_or("its value", |value| &*value.text);
    let label = format!("Let {} insist on {wanted}", attempt.proposer);
    Some(Suggestion::new(label, Try::BreakRule(OWN_VALUE_VARIANT, attempt.began)))
}

/// Summarises a run in which an adversary prevents a decision without losing any message.
fn starved(world: &World, attempts: &Attempts) -> Summary {
    let arrived = world.trace().events.iter().filter(|event| event.kind == EventKind::Arrive);
    let arrived = arrived.filter(|event| event.node != event.peer).count();
    let mut facts = vec![Fact::Number(arrived, words::DELIVERED), Fact::Number(attempts.count, words::ATTEMPTS)];
    if attempts.possible.len() > 1 {
        let caption = if attempts.possible.len() == 2 { words::BOTH_POSSIBLE } else { words::POSSIBLE };
        facts.push(Fact::Values(attempts.possible.clone(), caption));
    }
    let why = match world.ended() {
        Some(_) => DecisionClaim::Abandoned { ballots: attempts.count },
        None => DecisionClaim::Strategy,
    };
    Summary { facts, ..Summary::titled(DecisionClaim::Starved) }
        .with_body([why])
        .with_suggestions(suggest_finishing(world, attempts))
}

/// Suggests taking over from the adversary: one node starts a ballot, and all messages arrive before the next ballot.
fn suggest_finishing(world: &World, attempts: &Attempts) -> Option<Suggestion> {
    let node = world.up().iter().find(|node| attempts.wants[node.index()].is_some())?;
    let steps = [Verb::Fire { node, timer: 0 }, Verb::Settle].map(Action::Step);
    let actions = std::iter::once(Action::TakeOver { seed: 1 }).chain(steps).collect();
    let latest_start = world.scenario().stop.max_events().saturating_sub(DECISION_EVENTS);
    let event = latest_start.min(world.events().into()) as u32;
    let label = if event < world.events() { words::GO_BACK_AND_FINISH } else { words::FINISH };
    Some(Suggestion::new(label, Try::ActAt(event, actions)))
}
