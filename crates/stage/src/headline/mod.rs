//! The headline: what is going on, in a title and a sentence or two, and what to try next. It is a `Summary` made of
//! [claims](crate::claims) before it is text.

mod ben_or;
mod broadcast;
mod decision;
mod faults;
mod floodset;
mod leaderless;
mod liars;
mod log;
mod network;
mod paxos;
#[doc(hidden)]
pub mod program;
mod stall;
pub(crate) mod suggestion;
#[doc(hidden)]
pub mod summary;
pub mod words;

pub use crate::released::account::Account;
pub use suggestion::{Suggestion, Try};
pub use summary::Fact;

use crate::claims::{BroadcastClaim, LogClaim, NetworkClaim, NodeClaim, Statement, Verdict};
use crate::details;
use crate::perspective::Perspective;
use crate::protocols::logs::Logs;
use crate::protocols::picture::Picture;
use crate::state::cluster::Cluster;
use crate::state::names::name_commands;
use crate::state::violation::{self, BrokenGuarantee};
use crate::state::{origin, run};
use consensus_engine::diagnosis::{Cause, Diagnosis};
use consensus_engine::internal::stall::Stall;
use consensus_engine::protocol::NodeId;
use consensus_engine::session::Session;
use consensus_engine::simulation::EndReason;
use faults::Faults;
use summary::{Situation, Summary};

/// The headline.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    pub title: String,
    /// The sentences under the title; the first one is bold.
    pub lead: (String, String),
    /// Large numbers and values under the title, for a run that speaks for itself.
    pub facts: Vec<Fact>,
    /// The one thing to try next.
    pub suggestion: Option<Suggestion>,
    /// Another thing to try.
    pub second: Option<Suggestion>,
    /// The guarantee that is violated, and the event that did it.
    pub broken: Option<(&'static str, u32)>,
    /// The cause of a stall, in a few words that do not change while it lasts.
    pub stalled: Option<&'static str>,
    /// What a screen reader is told when it changes. It leaves out what changes with every delivery.
    pub announcement: String,
    /// The claims behind these words.
    pub account: Account,
}

impl Headline {
    /// Returns the headline of the present moment.
    pub fn of(
        session: &Session,
        perspective: &Perspective<'_>,
        cluster: &Cluster,
        logs: &Logs,
        picture: &Picture,
        diagnosis: Option<&Diagnosis>,
        broken: Option<&BrokenGuarantee>,
    ) -> Headline {
        let summary = Summary::of(session, perspective, cluster, logs, picture, diagnosis, broken);
        let say = |claims: &[Statement]| {
            claims.iter().map(|claim| claim.sentence(session.scenario().protocol)).collect::<Vec<_>>().join(" ")
        };
        let restless = |claim: &Statement| {
            matches!(
                claim,
                Statement::Broadcast(BroadcastClaim::Delivered { .. }) | Statement::Log(LogClaim::Committed(_))
            )
        };
        Headline {
            title: say(&summary.title),
            lead: (say(summary.stress.as_slice()), say(&summary.body)),
            facts: summary.facts.clone(),
            suggestion: summary.suggestions.first().cloned(),
            second: summary.suggestions.get(1).cloned(),
            broken: broken.map(|guarantee| (guarantee.name, guarantee.event)),
            stalled: summary.stall.as_ref().map(|stall| &stall.diagnosis).or(diagnosis).map(|found| found.cause),
            announcement: match broken {
                Some(guarantee) => say(&[Verdict::Violated(guarantee.name).into()]),
                None if summary.title.iter().any(restless) => String::new(),
                None => say(&summary.title),
            },
            account: summary.into(),
        }
    }
}

impl Summary {
    /// Returns the claims and the suggestions of the present moment.
    pub fn of(
        session: &Session,
        perspective: &Perspective<'_>,
        cluster: &Cluster,
        logs: &Logs,
        picture: &Picture,
        diagnosis: Option<&Diagnosis>,
        broken: Option<&BrokenGuarantee>,
    ) -> Summary {
        let world = session.world();
        let situation = Situation { world, cluster };
        match (perspective.viewer(), broken, world.ended()) {
            (Some(viewer), ..) => knowledge(situation, viewer),
            (_, None, _) if world.failure().is_some() => Summary::titled(Verdict::Failed)
                .saying(world.failure().map(|failure| Verdict::Because(failure.sentence))),
            (_, Some(guarantee), _) => violated(situation, guarantee),
            (.., Some(EndReason::Unmet(why))) => {
                let goal = world.scenario().protocol.source().and_then(|_| consensus_workbench::unmet_goal(world));
                Summary::titled(Verdict::Unmet).saying([Verdict::Because(goal.unwrap_or_else(|| why.clone()))])
            }
            _ if origin::is_script(world.scenario().protocol) => program::summary(situation, picture),
            _ => network::with_hindsight(session.head(), ongoing(situation, logs, picture, diagnosis)),
        }
    }
}

/// Tells what one node knows.
fn knowledge(situation: Situation<'_>, viewer: NodeId) -> Summary {
    let others = situation.cluster.nodes.iter().filter(|node| node.id != viewer);
    let news: Vec<_> = others.map(|node| (node.id, node.last_seen)).collect();
    let silence = match network::model(situation.world) {
        Some(bounded @ NetworkClaim::Bounded { .. }) => Statement::from(bounded),
        _ => NodeClaim::CannotTell.into(),
    };
    let claims = if news.is_empty() { Vec::new() } else { vec![NodeClaim::LastNews(news).into(), silence] };
    Summary::titled(NodeClaim::Knows(viewer))
        .saying(claims)
        .suggesting([Suggestion::new(details::words::SEE_ALL, Try::SeeAll)])
}

/// Tells how a guarantee was broken, and why that was possible.
fn violated(situation: Situation<'_>, guarantee: &BrokenGuarantee) -> Summary {
    let world = situation.world;
    let summary = match &guarantee.disagreement {
        Some(found) => {
            let told = found.told && run::is_log(world);
            Summary::titled(Verdict::Disagree { position: found.place, sides: found.sides.clone() })
                .stressing(Some(Verdict::Violated(guarantee.name)))
                .saying(told.then(|| Verdict::Answered(found.sides[0].1.clone())))
                .saying(leaderless::unequal_sets(world))
        }
        None => Summary::titled(Verdict::Violated(guarantee.name))
            .saying([Verdict::Because(name_commands(&guarantee.why, world))]),
    };
    // Before two nodes disagree, there is more to come.
    let play =
        (guarantee.disagreement.is_none() && world.scripted()).then(|| Suggestion::new(words::PLAY_ON, Try::Play));
    let restore =
        origin::is_broken_variant(world.scenario()).then(|| Suggestion::new(words::RESTORE, Try::RestoreRule));
    let explain = guarantee.disagreement.as_ref().and_then(|fork| liars::back_to_lie(world, fork));
    let explain = explain.unwrap_or(Suggestion::new(words::SEE_HOW, Try::Explain(guarantee.event)));
    let summary = summary
        .saying(guarantee.outside.map(Verdict::OutsideModel))
        .suggesting(play)
        .suggesting(restore)
        .suggesting([explain])
        .suggesting(leaderless::in_its_network(world));
    liars::blame(world, summary)
}

/// Describes a run that has broken no guarantee.
fn ongoing(situation: Situation<'_>, logs: &Logs, picture: &Picture, diagnosis: Option<&Diagnosis>) -> Summary {
    let world = situation.world;
    // Late messages hold up nothing while no node has anything to send.
    let is_idle = || broadcast::silence(situation).is_some() || decision::without_proposers(situation).is_some();
    match Stall::of(world, diagnosis) {
        Some(stall) if stall.diagnosis.stuck || !is_idle() => network::offer(world, stall::summary(situation, stall)),
        _ if !world.lying().is_empty() => liars::summary(situation, diagnosis),
        _ => network::offer(world, progressing(situation, logs, picture, diagnosis)),
    }
}

/// Describes a run that has no stall with a lasting cause.
fn progressing(situation: Situation<'_>, logs: &Logs, picture: &Picture, diagnosis: Option<&Diagnosis>) -> Summary {
    let world = situation.world;
    let (decided, trouble) = (run::has_decided(world), network::trouble(world));
    // While messages are late, the network is the cause, and its remedy is offered.
    let own_cause = if trouble.is_none() { diagnosis } else { None };
    let reason = own_cause.filter(|cause| !cause.stuck && !decided && is_hidden(cause.kind));
    let reason = reason.map(|cause| Verdict::Because(name_commands(&cause.why, world)));
    let outside = violation::outside_model(world).map(Verdict::OutsideModel);
    let explained = |summary: Summary| {
        let remedy = if summary.suggestions.is_empty() { own_cause.and_then(Suggestion::remedy) } else { None };
        summary.stressing(reason).suggesting(remedy)
    };
    let summary = match picture {
        Picture::Orders(orders) => broadcast::summary(situation, orders),
        Picture::Lists if run::is_log(world) => {
            let is_leaderless = world.scenario().protocol.is_leaderless_log();
            let summary = if is_leaderless { leaderless::summary(situation) } else { log::summary(situation, logs) };
            return explained(summary).saying(outside);
        }
        _ => decision::without_proposers(situation).unwrap_or_else(|| match picture {
            Picture::Attempts(attempts) => {
                let summary = paxos::summary(situation, attempts, Faults::of(world).harmless(world));
                decision::sum_up_duel(situation, diagnosis, summary)
            }
            Picture::Knowledge(known) => floodset::summary(situation, known),
            Picture::Votes(votes) => ben_or::summary(situation, votes),
            _ => decision::summary(situation),
        }),
    };
    let mut summary = explained(summary);
    if trouble.is_some() && !decided {
        summary = summary.stressing(trouble).saying(network::late(world));
    }
    let is_calm = !decided && outside.is_none() && situation.absences().is_empty() && situation.cut().is_none();
    summary.saying(outside).saying(if is_calm { network::model(world) } else { None })
}

/// Returns whether the cause of a stall shows neither in the roles of the nodes nor in the links between them.
fn is_hidden(cause: Cause) -> bool {
    matches!(
        cause,
        Cause::ShortTimeouts
            | Cause::SlowDisks
            | Cause::LostDisk
            | Cause::DeafLeader
            | Cause::ClientCutOff
            | Cause::LateMessages
            | Cause::RepeatedFaults
            | Cause::LeaderChanges
            | Cause::LongDelays
            | Cause::NoProgress
    )
}
