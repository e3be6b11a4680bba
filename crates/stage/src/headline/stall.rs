//! The summary of a stalled run: who waits for what, the root cause, and what would end it. It makes no claim that changes
//! while the cause lasts.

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
            .stressing(quote(world, &stall.explanation.reason))
            .saying(quote(world, &stall.explanation.waiting))
            .saying(violation::outside_model(world).map(Verdict::OutsideModel)),
    };
    let names_liars = matches!(stall.cause, RootCause::Byzantine(_)) || world.lying().is_empty();
    let summary = summary
        .saying((!names_liars).then(|| LiarClaim::Lie(world.lying())))
        .saying(quote(world, &stall.explanation.ending))
        .suggesting(way_out(situation, &stall))
        .suggesting(unstoppable_log(world, &stall.cause));
    Summary { stall: Some(stall), ..summary }
}

/// Passes on a sentence of the engine, unless it is empty.
fn quote(world: &World, sentence: &str) -> Option<Verdict> {
    (!sentence.is_empty()).then(|| Verdict::Because(name_commands(sentence, world)))
}

/// Explains why nothing can be delivered without a change.
fn blocked(situation: Situation<'_>, diagnosis: &Diagnosis) -> Summary {
    let world = situation.world;
    if let Some(summary) = broadcast::blocked(situation, diagnosis) {
        return summary;
    }
    let taking_part = run::taking_part(world);
    // Where all send to all, it is not enough that one node reaches a quorum.
    let is_torn = origin::commits_all_to_all(world.scenario().protocol)
        && world.largest_neighborhood(taking_part).len() >= world.quorum();
    if diagnosis.kind != Cause::NoQuorum || is_torn {
        return Summary::titled(Verdict::Stuck(diagnosis.kind)).saying(quote(world, &diagnosis.why));
    }
    Summary::titled(NodeClaim::NoQuorum)
        .stressing(Some(NodeClaim::TooFew { taking_part: taking_part.len(), quorum: situation.quorum() }))
        .saying_faults(situation)
        .saying((!taking_part.is_empty()).then_some(StallClaim::AwaitQuorum(taking_part)))
        .saying(diagnosis.change.is_empty().then_some(NodeClaim::Irrecoverable))
}

/// Returns the change that ends a stall, or else a repair that can help.
fn way_out(situation: Situation<'_>, stall: &Stall) -> Option<Suggestion> {
    let world = situation.world;
    if let Some(remedy) = Suggestion::remedy(&stall.diagnosis) {
        return Some(remedy);
    }
    if stall.diagnosis.stuck {
        let (crash, _) = Faults::of(world).last_crash()?;
        return Some(Suggestion::new(words::BEFORE_CRASH, Try::Seek(crash)));
    }
    Suggestion::heal(world).or(Suggestion::resume(world)).or(Suggestion::restart(situation.cluster.crashed()))
}

/// Returns the way to the randomised log, for a log that an adversary stalls.
fn unstoppable_log(world: &World, cause: &RootCause) -> Option<Suggestion> {
    let has_leader = run::is_log(world) && !world.scenario().protocol.is_leaderless_log();
    (has_leader && *cause == RootCause::Adversary)
        .then(|| Suggestion::new(words::UNSTOPPABLE, Try::Open("ben-or-log-adversary")))
}
