//! Chooses the buttons below the headline: the repairs of a stall, or else the next thing worth trying.

mod broadcast;
mod decision;
mod suggestion;
mod tour;

pub use suggestion::{Suggestion, Try};

use super::words;
use consensus_protocols::protocol::{LivenessCondition, Problem};
use consensus_simulation::account::{Change, Observation, Sentence};
use consensus_simulation::diagnosis::stall::{Progress, Stall};
use consensus_simulation::scenario::{Action, Model, Verb};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::protocols::picture::Picture;
use consensus_views::setup::{self, by_hand::is_played_by_hand};
use consensus_views::state::safety::rests_on_bounds;
use consensus_views::state::violation::BrokenGuarantee;
use consensus_views::state::{origin, run};

/// Returns the suggestions, the best one first.
pub(super) fn choose(
    world: &World,
    picture: &Picture,
    status: &[Sentence],
    broken: Option<&BrokenGuarantee>,
    stall: Option<&Stall>,
) -> Vec<Suggestion> {
    if let Some(guarantee) = broken {
        return after_violation(world, guarantee);
    }
    let awaits_timer = status.iter().any(|sentence| matches!(sentence, Sentence::Observation(Observation::Timers(_))));
    let next_timer = if awaits_timer { Suggestion::next_timer(world) } else { None };
    if is_played_by_hand(world) {
        return Vec::from_iter(next_timer);
    }
    if origin::is_javascript(world.scenario().protocol) {
        return Suggestion::heal(world).into_iter().chain(Suggestion::restart(world)).collect();
    }

    let mut suggestions = Vec::from_iter(decision::rival(world));
    match stall.filter(|stall| stall.progress != Progress::Unknown) {
        // The tested repairs already include the end of a disruption that matters.
        Some(stall) if !stall.repairs.is_empty() => return [suggestions, repairs(world, stall)].concat(),
        Some(stall) if stall.diagnosis.stuck => {
            suggestions.extend(Suggestion::remedy(&stall.diagnosis).or_else(|| before_last_crash(world)));
            return suggestions;
        }
        _ => {}
    }
    let next = next_experiments(world, picture);
    let remedy = stall.and_then(|stall| Suggestion::remedy(&stall.diagnosis));
    // Without a script, a remedy continues the run. At the end of a script, the next experiment matters more.
    if next.is_empty() || world.ended().is_some() {
        suggestions.extend(next_timer.or(remedy));
    }
    suggestions.extend(next);
    add_network_step(world, &mut suggestions);
    suggestions
}

/// Suggests what to try in a run that makes progress.
fn next_experiments(world: &World, picture: &Picture) -> Vec<Suggestion> {
    let repair = Suggestion::heal(world).or(Suggestion::resume(world));
    match run::problem(world) {
        Problem::Broadcast => broadcast::suggestions(world),
        Problem::Consensus => decision::suggestions(world, picture),
        Problem::Replication if follows_script(world) => Vec::new(),
        Problem::Replication if !world.byzantine_nodes().is_empty() => {
            Vec::from_iter(repair.or(Suggestion::restart(world)))
        }
        Problem::Replication if world.scenario().protocol.is_leaderless_log() => {
            synchronous_run(world).into_iter().chain(next_fault(world)).collect()
        }
        Problem::Replication => repair.into_iter().chain(tour::suggestions(world)).collect(),
    }
}

/// Returns whether a script is still delivering the messages, so that an intervention would break its later steps.
fn follows_script(world: &World) -> bool {
    world.network().manual() && !world.network().adversarial() && world.scripted() && world.interventions().is_empty()
}

/// Suggests the repairs that have worked in a copy. Replays take the place of all interventions but the first.
fn repairs(world: &World, stall: &Stall) -> Vec<Suggestion> {
    let mut suggestions = Vec::from_iter(stall.repairs.iter().filter_map(|repair| Suggestion::repair(world, repair)));
    suggestions.dedup();
    let (replays, mut suggestions): (Vec<_>, Vec<_>) =
        suggestions.into_iter().partition(|suggestion| matches!(suggestion.what, Try::Replay(_)));
    suggestions.truncate(if replays.is_empty() { 2 } else { 1 });
    suggestions.extend(replays);

    // No adversary can stall the randomised log.
    let has_leader = run::is_log(world) && !world.scenario().protocol.is_leaderless_log();
    let is_outwaited =
        stall.progress == Progress::Stalled && stall.repairs[0].experiment.changes == [Change::StopAdversary];
    if has_leader && is_outwaited && suggestions.len() == 1 {
        suggestions.push(Suggestion::new(words::OPEN_RANDOMISED_LOG, Try::Open("ben-or-log-adversary")));
    }
    suggestions
}

fn before_last_crash(world: &World) -> Option<Suggestion> {
    let (crash, _) = world.account().faults().rfind(|(_, fault)| fault.kind == EventKind::Crash)?;
    Some(Suggestion::new(words::BEFORE_CRASH, Try::Seek(crash)))
}

fn after_violation(world: &World, guarantee: &BrokenGuarantee) -> Vec<Suggestion> {
    let mut suggestions = Vec::new();
    // If no two nodes disagree yet, the rest of the script shows the effect of the violation.
    if guarantee.disagreement.is_none() && world.scripted() {
        suggestions.push(Suggestion::new(words::PLAY_ON, Try::Play));
    }
    if origin::is_broken_variant(world.scenario()) {
        suggestions.push(Suggestion::new(words::RESTORE, Try::RestoreRule));
    }
    suggestions.push(equivocation(world).unwrap_or(Suggestion::new(words::SEE_HOW, Try::Explain(guarantee.event))));
    suggestions.extend(synchronous_run(world));
    suggestions
        .extend(world.too_many_byzantine().map(|_| Suggestion::new(words::OPEN_PBFT, Try::Open("pbft-lying-primary"))));
    suggestions.truncate(2);
    suggestions
}

/// Suggests going back to the request of the earlier of two conflicting commands, but not to before a node became
/// Byzantine. Returns `None` if no node is Byzantine.
fn equivocation(world: &World) -> Option<Suggestion> {
    if world.byzantine_nodes().is_empty() {
        return None;
    }
    let commands = world.account().disagreement()?.map(|applied| applied.command);
    let request = world.clients().history().iter().find(|operation| commands.contains(&operation.command))?;
    let (_, event) = request.invoked;
    Some(Suggestion::new(words::SHOW_EQUIVOCATION, Try::Seek(event.max(setup::byzantine::honest_events(world)))))
}

/// Suggests a synchronous scenario, if the log's safety requires synchrony and this run has another network model.
fn synchronous_run(world: &World) -> Option<Suggestion> {
    let scenario = world.scenario();
    let lacks_synchrony = rests_on_bounds(scenario.protocol) && scenario.network.model != Model::Synchronous;
    (lacks_synchrony && scenario.protocol.is_leaderless_log())
        .then(|| Suggestion::new(words::OPEN_SYNCHRONOUS_RUN, Try::Open("floodset-log-last-survivor")))
}

/// Suggests the first of these that applies: repair a cut or a pause, crash a spare node, or restart the crashed ones.
/// A protocol that never has a spare node gets one crash, which stalls it.
fn next_fault(world: &World) -> Option<Suggestion> {
    if let Some(repair) = Suggestion::heal(world).or(Suggestion::resume(world)) {
        return Some(repair);
    }
    let protocol = world.scenario().protocol;
    let node_count = usize::from(world.scenario().nodes);
    let suggests_crash = if protocol.liveness_condition == LivenessCondition::AllNodes {
        node_count > 1 && run::crashed(world).is_empty()
    } else {
        let min_running = world.tolerated_faults().map_or(0, |faults| node_count - faults);
        world.running().len() > min_running.max(world.quorum())
    };
    if suggests_crash && let Some(node) = world.running().iter().last() {
        return Some(Suggestion::verb(Verb::Crash { node }));
    }
    if protocol.restarts { Suggestion::restart(world) } else { None }
}

/// Adds the step that ends the network's disruption, or that starts one in a run that has had no fault.
fn add_network_step(world: &World, suggestions: &mut Vec<Suggestion>) {
    let Some(step) = setup::network_step(world) else { return };
    let is_suggested = |suggestion: &Suggestion| suggestion.what == Try::Act(vec![Action::Step(step.clone())]);
    let is_disrupted = !world.network().manual() && (world.has_unbounded_adversary() || world.is_unstable());
    // A decision is final, whatever the network does afterwards.
    let matters = !run::has_decided(world);
    if is_disrupted && !suggestions.iter().any(is_suggested) {
        let after_rival = usize::from(decision::rival(world).is_some());
        suggestions.insert(if matters { after_rival } else { suggestions.len() }, Suggestion::verb(step));
    } else if !is_disrupted && matters && !suggestions.is_empty() && is_undisturbed(world) {
        suggestions.push(Suggestion::verb(step));
    }
    suggestions.truncate(2);
}

/// Returns whether a run has had no fault, other than late messages that have ended.
fn is_undisturbed(world: &World) -> bool {
    use EventKind::{Destabilize, Stabilize, StartAdversary, StopAdversary};
    let mut kinds = world.account().faults().map(|(_, fault)| fault.kind);
    kinds.all(|kind| matches!(kind, Destabilize | Stabilize | StartAdversary | StopAdversary))
        && world.lapse_cause(world.now()).is_none()
}
