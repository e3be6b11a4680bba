//! Suggests what to try with a protocol that decides a single value.

use super::{Suggestion, Try, follows_script, next_fault, words};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};
use consensus_simulation::scenario::{Action, Scheduler, Verb};
use consensus_simulation::simulation::World;
use consensus_views::protocols::floodset::known_values::Knowledge;
use consensus_views::protocols::paxos::attempts::Attempts;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::origin::is_correct_built_in;
use consensus_views::state::run;
use consensus_views::state::violation::outside_model;

/// The scenario in which an adversary prevents every decision.
const ADVERSARY_SCENARIO: &str = "paxos-adversary";
/// How many events must remain before the run's event limit, so that a ballot has room to finish.
const DECISION_EVENTS: u64 = 500;

pub(super) fn suggestions(world: &World, picture: &Picture) -> Vec<Suggestion> {
    Vec::from_iter(match picture {
        Picture::Attempts(attempts) => new_proposer(world).or_else(|| paxos(world, attempts)),
        Picture::Knowledge(knowledge) => floodset(world, knowledge),
        Picture::Votes(_) => Some(Suggestion::new(words::TOSS_AGAIN, Try::NextSeed)),
        _ if follows_script(world) => None,
        _ => next_fault(world),
    })
}

fn paxos(world: &World, attempts: &Attempts) -> Option<Suggestion> {
    let insist = insist_on_own_value(world, attempts);
    let never = Suggestion::new(words::NEVER, Try::Open(ADVERSARY_SCENARIO));
    if run::has_decided(world) {
        // A visitor who had to take over from the adversary gets Ben-Or, whose coin tosses defeat it.
        let has_taken_over =
            world.scenario().network.scheduler == Scheduler::Adversary && !world.network().adversarial();
        let next = if has_taken_over { Suggestion::new(words::WITH_COINS, Try::Open("ben-or-coin")) } else { never };
        return insist.or(Some(next));
    }
    if world.network().adversarial() && (proposers(world).len() > 1 || world.scenario().clients.is_some()) {
        return finish(world, attempts);
    }
    let Some(attempt) = attempts.chosen().or(attempts.shown().last()) else {
        return (!world.network().manual()).then_some(never);
    };
    let crash = run::crashed(world).is_empty().then(|| Suggestion::verb(Verb::Crash { node: attempt.proposer }));
    insist.or(Suggestion::heal(world)).or(crash)
}

/// Suggests replaying, with the broken variant, a ballot whose proposer had to give up its own value.
fn insist_on_own_value(world: &World, attempts: &Attempts) -> Option<Suggestion> {
    if !is_correct_built_in(world.scenario()) {
        return None;
    }
    let attempt = attempts.shown().find(|attempt| attempt.adopted_other_value())?;
    let label = words::insist(attempt.proposer, &attempt.wanted.as_ref()?.text);
    Some(Suggestion::new(label, Try::BreakRule("own-value", attempt.began)))
}

/// Suggests taking over from the adversary: one node starts a ballot, and all messages arrive before the next ballot.
fn finish(world: &World, attempts: &Attempts) -> Option<Suggestion> {
    let node = world.up().iter().find(|node| attempts.wants[node.index()].is_some())?;
    let steps = [Verb::Fire { node, timer: 0 }, Verb::Settle].map(Action::Step);
    let actions = std::iter::once(Action::TakeOver { seed: 1 }).chain(steps).collect();
    let latest_start = world.scenario().stop.max_events().saturating_sub(DECISION_EVENTS);
    let event = latest_start.min(world.events().into()) as u32;
    let label = if event < world.events() { words::GO_BACK_AND_FINISH } else { words::FINISH };
    Some(Suggestion::new(label, Try::ActAt(event, actions)))
}

/// Suggests the scenario in which crashes hide a value or, once they have, the variant that stops a round too early.
fn floodset(world: &World, knowledge: &Knowledge) -> Option<Suggestion> {
    let hidden = knowledge.concealment.as_ref();
    let is_hidden_by_crashes =
        hidden.is_some_and(|hidden| hidden.late.is_empty() && hidden.lost.is_empty() && !hidden.crashed.is_empty());
    let is_safe = is_correct_built_in(world.scenario()) && outside_model(world).is_none();
    if run::has_decided(world) && is_hidden_by_crashes && is_safe {
        return Some(Suggestion::new(words::STOP_EARLIER, Try::BreakRule("one-round-less", 0)));
    }
    (run::has_decided(world) || run::crashed(world).is_empty())
        .then(|| Suggestion::new(words::HIDE, Try::Open("floodset-rounds")))
}

/// Suggests that the best-connected node proposes, if every proposer has crashed before a decision.
fn new_proposer(world: &World) -> Option<Suggestion> {
    let proposers = proposers(world);
    let are_down = !proposers.is_empty() && proposers.is_subset(run::crashed(world));
    if !are_down || run::has_decided(world) || world.scenario().clients.is_some() {
        return None;
    }
    let reach = |node: &NodeId| world.network().neighbors(*node, world.running()).len();
    Some(Suggestion::propose(world, world.voters().iter().max_by_key(reach)?))
}

/// Suggests a second proposer if an adversary has only one to work with, and so can only delay the decision.
pub(super) fn rival(world: &World) -> Option<Suggestion> {
    let protocol = world.scenario().protocol;
    let has_ballots = protocol.problem == Problem::Consensus && protocol.timing == TimingModel::PartiallySynchronous;
    let has_adversary = world.has_unbounded_adversary() && (!world.network().manual() || world.network().adversarial());
    if !has_ballots || !has_adversary || run::has_decided(world) || !world.can_progress() {
        return None;
    }
    let proposers = proposers(world);
    let is_lone = proposers.len() == 1 && proposers.is_subset(world.running()) && world.scenario().clients.is_none();
    let rival = world.voters().difference(proposers).iter().last().filter(|_| is_lone)?;
    Some(Suggestion::propose(world, rival))
}

/// Returns the nodes to which the script or the visitor proposes a value.
fn proposers(world: &World) -> NodeSet {
    let visitor_verbs = world.interventions().iter().filter_map(|intervention| match &intervention.action {
        Action::Step(verb) => Some(verb),
        _ => None,
    });
    let verbs = world.scenario().script.iter().map(|step| &step.verb).chain(visitor_verbs);
    let nodes = verbs.filter_map(|verb| match verb {
        Verb::Propose { node, .. } | Verb::ProposeOnce { node, .. } => Some(*node),
        _ => None,
    });
    // An id outside the cluster denotes a role, such as "leader", which any node may have.
    let all = NodeSet::all(world.scenario().nodes.into());
    let possible_nodes = |node: NodeId| if node.0 < world.scenario().nodes { NodeSet::of(node) } else { all };
    nodes.map(possible_nodes).fold(NodeSet::default(), NodeSet::union)
}
