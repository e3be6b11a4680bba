//! Builds the headline (the text above the nodes) for a stalled run: who waits for what, the root cause, and what
//! would end the stall. The text stays the same for as long as the cause does.

use super::faults::Faults;
use super::suggestion::{Suggestion, Try};
use super::summary::{Situation, Summary};
use super::{broadcast, words};
use crate::claims::{LiarClaim, NodeClaim, StallClaim, Verdict};
use crate::state::names::name_commands;
use crate::state::{origin, run, violation};
use consensus_engine::diagnosis::{Cause, Diagnosis};
use consensus_engine::internal::stall::{RootCause, Stall};
use consensus_engine::simulation::World;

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
    // A Byzantine root cause already names those nodes.
    let mention_byzantine = !world.byzantine_nodes().is_empty() && !matches!(stall.cause, RootCause::Byzantine(_));
    let summary = summary
        .with_body(mention_byzantine.then(|| LiarClaim::Lie(world.byzantine_nodes())))
        .with_body(quote(world, &stall.explanation.ending))
        .with_suggestions(suggest_remedy(situation, &stall))
        .with_suggestions(suggest_randomised_log(world, &stall.cause));
    Summary { stall: Some(stall), ..summary }
}

/// Wraps a sentence from the engine's diagnosis in a claim, unless it is empty.
fn quote(world: &World, sentence: &str) -> Option<Verdict> {
    (!sentence.is_empty()).then(|| Verdict::Because(name_commands(sentence, world)))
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
    Summary::titled(NodeClaim::NoQuorum)
        .with_emphasis(Some(NodeClaim::TooFew { taking_part: taking_part.len(), quorum: situation.quorum() }))
        .with_faults(situation)
        .with_body((!taking_part.is_empty()).then_some(StallClaim::AwaitQuorum(taking_part)))
        .with_body(diagnosis.change.is_empty().then_some(NodeClaim::Irrecoverable))
}

/// Suggests the diagnosed remedy. Without one, suggests going back to before a fatal crash, or a general repair.
fn suggest_remedy(situation: Situation<'_>, stall: &Stall) -> Option<Suggestion> {
    let world = situation.world;
    if let Some(remedy) = Suggestion::remedy(&stall.diagnosis) {
        return Some(remedy);
    }
    if stall.diagnosis.stuck {
        let crash = Faults::of(world).last_crash()?;
        return Some(Suggestion::new(words::BEFORE_CRASH, Try::Seek(crash)));
    }
    Suggestion::heal(world).or(Suggestion::resume(world)).or(Suggestion::restart(situation.cluster.crashed()))
}

/// Suggests the randomised Ben-Or log, which no adversary can stall, if an adversary has stalled a leader-based log.
fn suggest_randomised_log(world: &World, cause: &RootCause) -> Option<Suggestion> {
    let has_leader = run::is_log(world) && !world.scenario().protocol.is_leaderless_log();
    if !has_leader || *cause != RootCause::Adversary {
        return None;
    }
    Some(Suggestion::new(words::OPEN_RANDOMISED_LOG, Try::Open("ben-or-log-adversary")))
}
