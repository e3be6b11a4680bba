//! The headline of Paxos.

use super::suggestion::{Suggestion, Try};
use super::summary::{Fact, Situation, Summary};
use super::{decision, words};
use crate::claims::{DecisionClaim, NodeClaim, PaxosClaim};
use crate::protocols::paxos::attempts::{Attempt, Attempts};
use consensus_engine::protocol::NodeSet;
use consensus_engine::scenario::{Action, Scheduler, Verb};
use consensus_engine::simulation::{EventKind, World};

/// The variant whose proposers do not repeat a value that was accepted before.
const OWN_VALUE: &str = "own-value";

/// The scenario in which an adversary prevents every decision.
const NO_DECISION: &str = "paxos-adversary";

/// The number of events that a decision gets before the run ends.
const DECISION_EVENTS: u64 = 500;

/// Tells about the last ballot, or the one that chose the value. `faultless`: no node has crashed and no message was lost.
pub(crate) fn summary(situation: Situation<'_>, attempts: &Attempts, faultless: bool) -> Summary {
    let Situation { world, cluster } = situation;
    let yielded = attempts.shown().find(|attempt| attempt.gave_up() && situation.correct());
    let insist = yielded.map(|attempt| Suggestion::new(insist(attempt), Try::BreakRule(OWN_VALUE, attempt.began)));
    if let Some(decided) = decision::decided(situation) {
        let (label, name) = match world.scenario().network.scheduler {
            Scheduler::Adversary => (words::WITH_COINS, "ben-or-coin"),
            Scheduler::Random | Scheduler::Manual => (words::NEVER, NO_DECISION),
        };
        let why = attempts.chosen().and_then(|chosen| reason(situation, chosen));
        return decided.stressing(why).suggesting([insist.unwrap_or(Suggestion::new(label, Try::Open(name)))]);
    }
    if world.network().adversarial() && faultless {
        return starved(world, attempts);
    }
    let Some(attempt) = attempts.chosen().or(attempts.shown().last()) else {
        let never = (!world.network().manual()).then(|| Suggestion::new(words::NEVER, Try::Open(NO_DECISION)));
        return decision::summary(situation).suggesting(never);
    };
    let Attempt { proposer, ballot, .. } = *attempt;
    let summary = match attempt.proposes.as_ref().map(|value| value.text.to_string()) {
        Some(value) if attempt.chosen => Summary::titled(PaxosClaim::Chosen { ballot, value: value.clone() })
            .saying(situation.is_safe().then_some(PaxosClaim::Binding { ballot, value })),
        _ if cluster.crashed().contains(proposer) && world.frontier() == 0 => {
            let others = cluster.crashed().difference(NodeSet::of(proposer));
            let crashed = NodeClaim::Crashed(NodeSet::of(proposer));
            let summary = Summary::titled(crashed).and(DecisionClaim::Undecided).saying([DecisionClaim::Goal]);
            return summary.saying((!others.is_empty()).then_some(NodeClaim::Crashed(others))).saying(situation.cut());
        }
        Some(value) => match &attempt.wanted {
            Some(wanted) if attempt.gave_up() && situation.correct() => {
                Summary::titled(PaxosClaim::Yields { proposer, ballot, wanted: wanted.text.to_string(), value })
                    .saying(reason(situation, attempt))
            }
            _ => Summary::titled(PaxosClaim::Proposes { proposer, ballot, value })
                .saying([overlooked(situation, attempt).unwrap_or(PaxosClaim::AcceptRule(situation.quorum()))]),
        },
        None => Summary::titled(PaxosClaim::Prepares { proposer, ballot })
            .saying([PaxosClaim::PromiseRule(situation.quorum())]),
    };
    let crash = cluster.crashed().is_empty().then(|| Suggestion::verb(Verb::Crash { node: proposer }));
    let heal = situation.cut().map(|_| Suggestion::verb(Verb::Heal));
    summary.saying_faults(situation).suggesting(insist.or(heal).or(crash))
}

/// Says why a ballot has its value.
fn reason(situation: Situation<'_>, attempt: &Attempt) -> Option<PaxosClaim> {
    if !situation.correct() {
        return overlooked(situation, attempt);
    }
    let Attempt { proposer, ballot, .. } = *attempt;
    let value = attempt.proposes.as_ref()?.text.to_string();
    Some(match attempt.because_of() {
        Some(acceptor) => PaxosClaim::Adopts { proposer, ballot, acceptor, value },
        None => PaxosClaim::Free { proposer, ballot, value },
    })
}

fn overlooked(situation: Situation<'_>, attempt: &Attempt) -> Option<PaxosClaim> {
    let (&Attempt { proposer, ballot, .. }, (acceptor, value)) = (attempt, attempt.ignored()?);
    let insists = situation.world.scenario().variant == OWN_VALUE;
    insists.then(|| PaxosClaim::Overlooks { proposer, ballot, acceptor, value: value.text.to_string() })
}

/// Returns the label of the button that lets a proposer ignore the value that it has heard of.
fn insist(attempt: &Attempt) -> String {
    let wanted = attempt.wanted.as_ref().map_or("its value", |value| &*value.text);
    format!("Let {} insist on {wanted}", attempt.proposer)
}

/// An adversary keeps the run from deciding.
fn starved(world: &World, attempts: &Attempts) -> Summary {
    let arrived = world.trace().events.iter().filter(|event| event.kind == EventKind::Arrive);
    let arrived = arrived.filter(|event| event.node != event.peer).count();
    let mut facts = vec![Fact::Number(arrived, words::DELIVERED), Fact::Number(attempts.count, words::ATTEMPTS)];
    if attempts.possible.len() > 1 {
        let words = if attempts.possible.len() == 2 { words::BOTH_POSSIBLE } else { words::POSSIBLE };
        facts.push(Fact::Values(attempts.possible.clone(), words));
    }
    let why = match world.ended() {
        Some(_) => DecisionClaim::Abandoned { ballots: attempts.count },
        None => DecisionClaim::Strategy,
    };
    Summary { facts, ..Summary::titled(DecisionClaim::Starved) }.saying([why]).suggesting(finish(world, attempts))
}

/// Returns the change that ends such a run: one node begins a ballot, and all messages arrive before any other does.
fn finish(world: &World, attempts: &Attempts) -> Option<Suggestion> {
    let node = world.up().iter().find(|node| attempts.wants[node.index()].is_some())?;
    let steps = [Verb::Fire { node, timer: 0 }, Verb::Settle].map(Action::Step);
    let actions = std::iter::once(Action::TakeOver { seed: 1 }).chain(steps).collect();
    let last = world.scenario().stop.max_events().saturating_sub(DECISION_EVENTS);
    let event = last.min(world.events().into()) as u32;
    let label = if event < world.events() { words::GO_BACK_AND_FINISH } else { words::FINISH };
    Some(Suggestion::new(label, Try::ActAt(event, actions)))
}
