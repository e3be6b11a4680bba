//! The headline is the text above the nodes: a title, a sentence or two about the state of the run, and suggestions
//! for what to try next.
//!
//! It is built in two steps. `Summary::of` selects [claims](consensus_views::claims), which are statements about the run in a
//! form that tests can verify, and [`Headline::of`] renders them as text. The submodules handle each kind of run.

mod ben_or;
pub mod brief;
mod broadcast;
mod byzantine;
mod change;
mod decision;
mod faults;
mod floodset;
mod leaderless;
mod limits;
mod log;
mod network;
mod next_fault;
mod paxos;
pub mod program;
mod stall;
pub(crate) mod suggestion;
pub mod summary;
pub mod words;

pub use suggestion::{Suggestion, Try};
pub use summary::Fact;

use crate::details;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::diagnosis::stall::{Progress, Stall, is_beyond_experiments};
use consensus_simulation::diagnosis::{Cause, Diagnosis};
use consensus_simulation::simulation::{EndReason, World};
use consensus_views::claims::{BroadcastClaim, Claim, LogClaim, NetworkClaim, NodeClaim, Verdict};
use consensus_views::perspective::Perspective;
use consensus_views::protocols::logs::Logs;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::cluster::Cluster;
use consensus_views::state::names::name_commands;
use consensus_views::state::violation::{self, BrokenGuarantee};
use consensus_views::state::{origin, run};
use faults::Faults;
use summary::{Situation, Summary};

/// The rendered text and the suggestions for one moment of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    pub title: String,
    /// The sentences under the title; the first one is bold.
    pub lead: (String, String),
    /// Key figures, shown in large type under the title.
    pub facts: Vec<Fact>,
    /// The main suggestion for what to try next.
    pub suggestion: Option<Suggestion>,
    /// An alternative suggestion.
    pub second: Option<Suggestion>,
    /// The name of the violated guarantee, and the index of the event that violated it.
    pub broken: Option<(&'static str, u32)>,
    /// The cause of a stall, in a few words that do not change while it lasts.
    pub stalled: Option<&'static str>,
    /// The text that a screen reader announces whenever it changes. Counters that change with every delivery are
    /// omitted.
    pub announcement: String,
    /// The claims from which the text was rendered.
    pub summary: Summary,
}

impl Headline {
    /// Returns the headline of the current moment.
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
        let render = |claims: &[Claim]| {
            claims.iter().map(|claim| claim.sentence(session.scenario().protocol)).collect::<Vec<_>>().join(" ")
        };
        let is_counter = |claim: &Claim| {
            matches!(claim, Claim::Broadcast(BroadcastClaim::Delivered { .. }) | Claim::Log(LogClaim::Committed(_)))
        };
        let stall_diagnosis = match &summary.stall {
            Some(stall) if stall.progress == Progress::Slow && run::is_log(session.world()) => None,
            Some(stall) => Some(&stall.diagnosis),
            None => diagnosis.filter(|diagnosis| is_beyond_experiments(session.world(), diagnosis)),
        };

        Headline {
            title: render(&summary.title),
            lead: (render(summary.stress.as_slice()), render(&summary.body)),
            facts: summary.facts.clone(),
            suggestion: summary.suggestions.first().cloned(),
            second: summary.suggestions.get(1).cloned(),
            broken: broken.map(|guarantee| (guarantee.name, guarantee.event)),
            stalled: stall_diagnosis.map(|diagnosis| diagnosis.cause),
            announcement: match broken {
                Some(guarantee) => render(&[Verdict::Violated(guarantee.name).into()]),
                None if summary.title.iter().any(is_counter) => String::new(),
                None => render(&summary.title),
            },
            summary,
        }
    }
}

impl Summary {
    /// Returns the claims and the suggestions of the current moment.
    fn of(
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
        if let Some(viewer) = perspective.viewer() {
            return knowledge(situation, perspective, viewer);
        }
        if let Some(guarantee) = broken {
            return violated(situation, guarantee);
        }
        if let Some(failure) = world.failure() {
            return Summary::titled(Verdict::Failed).with_body([Verdict::Because(failure.sentence)]);
        }
        if let Some(EndReason::Unmet(why)) = world.ended() {
            let is_user_program = world.scenario().protocol.source().is_some();
            let goal = if is_user_program { consensus_engine::unmet_goal::unmet_goal(world) } else { None };
            return Summary::titled(Verdict::Unmet).with_body([Verdict::Because(goal.unwrap_or_else(|| why.clone()))]);
        }
        let is_javascript = origin::is_javascript(world.scenario().protocol);
        if is_javascript {
            return program::summary(situation, picture);
        }
        let stall = session.stall_watch().stall(world, diagnosis);
        let diagnosis = diagnosis.filter(|diagnosis| is_beyond_experiments(world, diagnosis));
        network::without_refuted_gst(session.head(), ongoing(situation, logs, picture, stall, diagnosis))
    }
}

/// Summarises what `viewer` knows about the other nodes.
fn knowledge(situation: Situation<'_>, perspective: &Perspective<'_>, viewer: NodeId) -> Summary {
    let others = situation.cluster.nodes.iter().filter(|node| node.id != viewer);
    let last_seen: Vec<_> = others.map(|node| (node.id, perspective.last_heard(node.id, node.last_seen))).collect();
    let meaning_of_silence = match network::model(situation.world) {
        Some(bounded @ NetworkClaim::Bounded { .. }) => Claim::from(bounded),
        _ => NodeClaim::CannotTell.into(),
    };
    let claims =
        if last_seen.is_empty() { Vec::new() } else { vec![NodeClaim::LastNews(last_seen).into(), meaning_of_silence] };
    Summary::titled(NodeClaim::Knows(viewer))
        .with_body(claims)
        .with_suggestions([Suggestion::new(details::words::SEE_ALL, Try::SeeAll)])
}

/// Explains how a guarantee was violated, and why that was possible.
fn violated(situation: Situation<'_>, guarantee: &BrokenGuarantee) -> Summary {
    let world = situation.world;
    let summary = match &guarantee.disagreement {
        Some(fork) => {
            let [(_, first_command), _] = &fork.sides;
            let client_was_answered = fork.was_answered && run::is_log(world);
            Summary::titled(Verdict::Disagree { position: fork.index, sides: fork.sides.clone() })
                .with_emphasis(Some(Verdict::Violated(guarantee.name)))
                .with_emphasis(leaderless::divergence_reason(world))
                .with_body(client_was_answered.then(|| Verdict::Answered(first_command.clone())))
        }
        None => Summary::titled(Verdict::Violated(guarantee.name))
            .with_body([Verdict::Because(name_commands(&guarantee.why, world))]),
    };
    let suggestions = suggestions_after_violation(world, guarantee);
    let summary = summary.with_body(guarantee.outside.map(Verdict::OutsideModel)).with_suggestions(suggestions);
    byzantine::add_byzantine_cause(world, summary)
}

fn suggestions_after_violation(world: &World, guarantee: &BrokenGuarantee) -> Vec<Suggestion> {
    let mut suggestions = Vec::new();
    // If no two nodes disagree yet, the rest of the script shows the effect of the violation.
    if guarantee.disagreement.is_none() && world.scripted() {
        suggestions.push(Suggestion::new(words::PLAY_ON, Try::Play));
    }
    if origin::is_broken_variant(world.scenario()) {
        suggestions.push(Suggestion::new(words::RESTORE, Try::RestoreRule));
    }
    let equivocation = guarantee.disagreement.as_ref().and_then(|fork| byzantine::rewind_to_equivocation(world, fork));
    suggestions.push(equivocation.unwrap_or(Suggestion::new(words::SEE_HOW, Try::Explain(guarantee.event))));
    suggestions.extend(leaderless::suggest_synchronous_run(world));
    suggestions
}

/// Describes a run that has broken no guarantee.
///
/// A stall takes priority, then Byzantine nodes, and then normal progress.
fn ongoing(
    situation: Situation<'_>,
    logs: &Logs,
    picture: &Picture,
    stall: Option<Stall>,
    diagnosis: Option<&Diagnosis>,
) -> Summary {
    let world = situation.world;
    // Late messages are not to blame for a lack of progress while no node has anything to send.
    let is_idle =
        || broadcast::why_clients_are_idle(situation).is_some() || decision::without_proposers(situation).is_some();
    let summary = match stall {
        Some(stall) if stall.diagnosis.stuck || !is_idle() => {
            // The tested repairs already include the end of a disruption that matters.
            let is_tested = !stall.repairs.is_empty();
            let summary = stall::summary(situation, stall);
            if is_tested { summary } else { network::add_suggestion(world, summary) }
        }
        _ if !world.byzantine_nodes().is_empty() => byzantine::summary(situation, diagnosis),
        _ => {
            let summary = network::add_adversary_bound(world, progressing(situation, logs, picture, diagnosis));
            change::notice(situation, network::add_suggestion(world, summary))
        }
    };
    limits::add(world, summary)
}

/// Describes a run that has no stall with a lasting cause.
fn progressing(situation: Situation<'_>, logs: &Logs, picture: &Picture, diagnosis: Option<&Diagnosis>) -> Summary {
    let world = situation.world;
    let is_log = matches!(picture, Picture::Lists) && run::is_log(world);
    let mut summary = if let Picture::Orders(orders) = picture {
        broadcast::summary(situation, orders)
    } else if !is_log {
        single_decision(situation, picture, diagnosis)
    } else if world.scenario().protocol.is_leaderless_log() {
        leaderless::summary(situation)
    } else {
        log::summary(situation, logs)
    };

    // While the network is disrupted, that is the cause to report, and the caller suggests its remedy.
    if network::disruption(world).is_none()
        && let Some(diagnosis) = diagnosis
    {
        summary = add_diagnosis(world, summary, diagnosis);
    }
    // The summary of a log already covers the network, and after a decision the network no longer matters.
    if !is_log && !run::has_decided(world) {
        summary = add_network_status(situation, summary);
    }
    summary.with_body(violation::outside_model(world).map(Verdict::OutsideModel))
}

/// Adds the engine's explanation of slow progress, and its remedy if nothing else is suggested.
fn add_diagnosis(world: &World, mut summary: Summary, diagnosis: &Diagnosis) -> Summary {
    if !diagnosis.stuck && !run::has_decided(world) && needs_explanation(diagnosis.kind) {
        summary = summary.with_emphasis(Some(Verdict::Because(name_commands(&diagnosis.why, world))));
    }
    if summary.suggestions.is_empty() {
        summary = summary.with_suggestions(Suggestion::remedy(diagnosis));
    }
    summary
}

/// Adds what makes messages late or, in a run without faults, what the network model guarantees.
fn add_network_status(situation: Situation<'_>, summary: Summary) -> Summary {
    let world = situation.world;
    if let Some(disruption) = network::disruption(world) {
        return summary.with_emphasis(Some(disruption)).with_body(network::late_messages(world));
    }
    let is_fault_free = violation::outside_model(world).is_none()
        && situation.unavailable_nodes().is_empty()
        && situation.cut().is_none();
    if is_fault_free { summary.with_body(network::model(world)) } else { summary }
}

/// Summarises a run of a protocol that decides a single value.
fn single_decision(situation: Situation<'_>, picture: &Picture, diagnosis: Option<&Diagnosis>) -> Summary {
    if let Some(summary) = decision::without_proposers(situation) {
        return summary;
    }
    match picture {
        Picture::Attempts(attempts) => {
            let faultless = Faults::of(situation.world).no_crash_or_loss(situation.world);
            decision::explain_duel(situation, diagnosis, paxos::summary(situation, attempts, faultless))
        }
        Picture::Knowledge(known) => floodset::summary(situation, known),
        Picture::Votes(votes) => ben_or::summary(situation, votes),
        _ => decision::summary(situation).with_suggestions(next_fault::suggest(situation)),
    }
}

/// Returns whether a cause must be stated in text, because the picture of the nodes and links does not reveal it.
fn needs_explanation(cause: Cause) -> bool {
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
