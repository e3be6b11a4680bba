//! Builds the headline (the text above the nodes) for a stalled run: the faults that matter, what is going on,
//! and the repairs that have worked on a copy of the run.

use super::faults::Faults;
use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::{broadcast, words};
use consensus_simulation::diagnosis::stall::{Progress, Repair, RootCause, Stall};
use consensus_simulation::diagnosis::{Cause, Diagnosis};
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::World;
use consensus_views::claims::{ByzantineClaim, NodeClaim, StallClaim, Verdict};
use consensus_views::setup::setting_words::with_labels;
use consensus_views::state::names::name_commands;
use consensus_views::state::{origin, run, violation};

/// Explains a stall, and suggests the change that ends it.
pub(super) fn summary(situation: Situation<'_>, stall: Stall) -> Summary {
    let world = situation.world;
    let summary = match &stall.cause {
        RootCause::Blocked(diagnosis) => blocked(situation, diagnosis),
        cause => Summary::titled(StallClaim::Stalled { cause: cause.clone(), title: stall.explanation.title.clone() })
            .with_emphasis(quote(world, &stall.explanation.reason))
            .with_body(quote(world, &stall.explanation.waiting))
            .with_body(violation::outside_model(world).map(Verdict::OutsideModel)),
    };
    // Byzantine nodes matter if no repair works. A Byzantine root cause already names them.
    let mention_byzantine = !world.byzantine_nodes().is_empty()
        && stall.repairs.is_empty()
        && !matches!(stall.cause, RootCause::Byzantine(_));
    let ending =
        if has_button_for_each(&stall.repairs) { &stall.explanation.outlook } else { &stall.explanation.ending };
    let summary = summary
        .with_body(mention_byzantine.then(|| ByzantineClaim::Equivocate(world.byzantine_nodes())))
        .with_body(quote(world, ending))
        .with_suggestions(suggest_repairs(world, &stall))
        .with_suggestions(suggest_randomised_log(world, &stall));
    Summary { stall: Some(stall), ..summary }
}

/// Returns whether the buttons offer all repairs, so that the text need not name them. There are buttons for two
/// actions, or for one action and two replays.
fn has_button_for_each(repairs: &[Repair]) -> bool {
    let actions = repairs.iter().filter(|repair| !repair.actions.is_empty()).count();
    let replays = repairs.iter().filter(|repair| repair.actions.is_empty() && repair.replay.is_some()).count();
    actions + replays == repairs.len() && matches!((actions, replays), (0..=2, 0) | (0..=1, 0..=2))
}

/// Wraps a sentence from the engine's diagnosis in a claim, unless it is empty.
fn quote(world: &World, sentence: &str) -> Option<Verdict> {
    (!sentence.is_empty())
        .then(|| Verdict::Because(name_commands(&with_labels(sentence, world.scenario().protocol), world)))
}

/// Explains why nothing can be delivered until the visitor intervenes.
fn blocked(situation: Situation<'_>, diagnosis: &Diagnosis) -> Summary {
    let world = situation.world;
    if let Some(summary) = broadcast::blocked(situation, diagnosis) {
        return summary;
    }
    let taking_part = run::taking_part(world);
    // An all-to-all protocol can be blocked although one node reaches a quorum. "Too few nodes" would then be wrong.
    let quorum_lacks_links = origin::commits_all_to_all(world.scenario().protocol)
        && world.largest_neighborhood(taking_part).len() >= world.quorum();
    if diagnosis.kind != Cause::NoQuorum || quorum_lacks_links {
        return Summary::titled(Verdict::Stuck(diagnosis.kind)).with_body(quote(world, &diagnosis.why));
    }
    let cuts_matter = taking_part.len() >= world.quorum() || diagnosis.change.contains(&Verb::Heal);
    Summary::titled(NodeClaim::NoQuorum)
        .with_emphasis(Some(NodeClaim::TooFew { taking_part: taking_part.len(), quorum: situation.quorum() }))
        .with_body(if diagnosis.nodes.is_empty() { Vec::new() } else { situation.unavailable_nodes() })
        .with_body(if cuts_matter { situation.cut() } else { None })
        .with_body((!taking_part.is_empty()).then_some(StallClaim::AwaitQuorum(taking_part)))
        .with_body(diagnosis.change.is_empty().then_some(NodeClaim::Irrecoverable))
}

/// Suggests the repairs that have worked. A proof has its own remedy, or else suggests going back to before a fatal crash.
fn suggest_repairs(world: &World, stall: &Stall) -> Vec<Suggestion> {
    let mut suggestions: Vec<Suggestion> =
        stall.repairs.iter().filter_map(|repair| Suggestion::repair(world, repair)).collect();
    suggestions.dedup();
    if suggestions.is_empty() {
        suggestions.extend(Suggestion::remedy(&stall.diagnosis));
    }
    if suggestions.is_empty() && stall.diagnosis.stuck {
        let crash = Faults::of(world).last_crash();
        suggestions.extend(crash.map(|crash| Suggestion::new(words::BEFORE_CRASH, Try::Seek(crash))));
    }

    suggestions
}

/// Suggests the randomised Ben-Or log, which no adversary can stall, if an adversary has stalled a leader-based log.
fn suggest_randomised_log(world: &World, stall: &Stall) -> Option<Suggestion> {
    let has_leader = run::is_log(world) && !world.scenario().protocol.is_leaderless_log();
    if !has_leader || stall.cause != RootCause::Adversary || stall.progress != Progress::Stalled {
        return None;
    }
    Some(Suggestion::new(words::OPEN_RANDOMISED_LOG, Try::Open("ben-or-log-adversary")))
}
