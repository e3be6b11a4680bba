//! Describes what was measured in a run, and what the state of its nodes shows.

use super::{between, duration, range, rounded, sentence, sentences};
use crate::diagnosis::stall::evidence::{Elections, Evidence, Timeout, has_overgrown_timeouts, setting_of};
use crate::diagnosis::stall::faults::Fault;
use crate::diagnosis::stall::finding::Finding;
use crate::diagnosis::stall::root_cause::{RootCause, UnavailablePrimaries};
use crate::diagnosis::stall::{Progress, leaders};
use crate::diagnosis::{byzantine, has_or_have, names, newest_leader, timeouts};
use crate::english::{self, form};
use crate::scenario::Model;
use crate::simulation::{EventKind, Lapse, LapseCause, TimingAssumption, World};
use consensus_protocols::protocol::known_settings::{CHECK_QUORUM, PRE_VOTE};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};

/// Describes the round trip beside the timeout, and what becomes of the leaders.
pub(crate) fn describe(world: &World, finding: &Finding, cause: &RootCause) -> String {
    if obstacle(world, cause).is_some() {
        return String::new();
    }
    let evidence = &finding.evidence;
    let blamed = &finding.blamed[..];
    let has_retransmissions = world.network().in_order() && blamed.contains(&Fault::Loss);
    let is_about_time = blamed.is_empty() || blamed.iter().any(Fault::is_delay) || has_retransmissions;
    let mut timing = Vec::new();
    if blamed == [Fault::SlowDisks] {
        // The round trip does not include the writes.
        let breach =
            world.timing_breaches().into_iter().find(|breach| breach.assumption == TimingAssumption::FastDisks);
        if evidence.timeout.is_some() {
            timing.extend(breach.map(|breach| breach.why));
        }
    } else if is_about_time && !world.has_unbounded_adversary() {
        // An adversary delays only the messages that matter, so its typical round trip would say nothing.
        // Nor is any round trip typical if only the heavy tail of asynchronous delays holds the run up.
        let is_erratic = world.network().config().model == Model::Asynchronous
            && !world.network().in_order()
            && blamed.iter().all(Fault::is_timeout);
        if !is_erratic {
            timing.extend(evidence.round_trip_us.map(|us| format!("a round trip takes about {}", rounded(us))));
        }
        timing.extend(evidence.timeout.map(|timeout| describe_timeout(world, timeout)));
    }
    let awaits_election =
        finding.progress == Progress::Recovering && blamed.iter().all(|fault| matches!(fault, Fault::Crashed(_)));
    if awaits_election && let Some(late_election) = late_election(world, evidence) {
        return sentences([late_election, sentence(timing)]);
    }
    let is_log = world.scenario().protocol.problem == Problem::Replication;
    let leadership = if is_log { leadership(world, finding.progress, evidence) } else { None };
    sentences([sentence(timing), leadership.unwrap_or_default()])
}

/// Names the setting from which a timeout comes, or says that it has grown.
fn describe_timeout(world: &World, timeout: Timeout) -> String {
    let is_exact = world.network().config().model != Model::Asynchronous || world.has_exact_timers();
    let caveat = if is_exact { "" } else { " on timers that fire early or late" };
    if world.scenario().protocol.timing == TimingModel::Synchronous {
        let (_, max_us) = timeout.measured_us;
        return format!("a round lasts {}{caveat}", duration(max_us - max_us % 1000));
    }
    let (min_us, max_us) = timeout.in_force_us(world);
    if let Some((name, _)) = setting_of(world, max_us) {
        return format!("{name} is {}{caveat}", range(min_us, max_us));
    }
    let verb = if max_us > timeouts::longest_us(world) { "has grown to" } else { "is" };
    format!("the timeout {verb} {}{caveat}", between(min_us, max_us))
}

fn leadership(world: &World, progress: Progress, evidence: &Evidence) -> Option<String> {
    let protocol = world.scenario().protocol;
    let leader = protocol.leader_word();
    let epoch = protocol.epoch_word();
    if protocol.timing == TimingModel::Synchronous {
        let rounds = english::count(world.tolerated_faults()? + 1, "round", "rounds");
        return Some(format!("The log grows only at the end of an epoch of {rounds}."));
    }
    if progress == Progress::Stalled && evidence.has_idle_leader {
        let mut isolated = world.running().difference(leaders::available(world)).iter();
        if let Some(old) = isolated.find(|node| world.leadership(*node).is_some()) {
            return Some(format!(
                "{old} still leads without a quorum, and no command reaches a {leader} that has one."
            ));
        }
    }
    if let Some(node) = evidence.steady_leader.filter(|node| world.leadership(*node).is_some()) {
        return Some(match progress {
            Progress::Stalled => format!("{node} still acts as the {leader}, but commits nothing."),
            _ => format!("{node} stays the {leader}."),
        });
    }
    let max_timeout_us = evidence.timeout.map(|timeout| timeout.in_force_us(world).1);
    let are_answers_too_late =
        evidence.round_trip_us.zip(max_timeout_us).is_some_and(|(round_trip, timeout)| round_trip > timeout);
    Some(match Elections::of(world)? {
        Elections::NoNewEpoch => format!("No {leader} has taken office, and no new {epoch} has begun."),
        Elections::NoWinner if evidence.are_requests_rejected => {
            format!("No new {epoch} has produced a {leader}: nearly all answers are rejections.")
        }
        Elections::NoWinner => format!("No new {epoch} has produced a working {leader}."),
        Elections::RareWinners if are_answers_too_late => {
            "Most candidates time out before their votes return.".to_owned()
        }
        Elections::RareWinners => format!("Hardly any {epoch} has produced a {leader}."),
        Elections::LeadersDeposed(2..) if progress == Progress::Stalled && evidence.has_leader_changes => {
            format!("One {leader} after another loses office before it commits a command.")
        }
        Elections::LeadersDeposed(_) => format!("A new {leader} has lost office before it could commit a command."),
    })
}

/// Says why a log that no present fault holds up is without a leader for so long, if the run shows that.
fn late_election(world: &World, evidence: &Evidence) -> Option<String> {
    if newest_leader(world).is_some() {
        return None;
    }
    let leader_word = world.scenario().protocol.leader_word();
    if has_overgrown_timeouts(world, evidence) {
        return Some(format!("The timeouts grew earlier and never shrink, so a lost {leader_word} is replaced late."));
    }
    let leadership = world.leaderships().last()?;
    let ended_at = leadership.to?;
    let events = &world.trace().events;
    let mut at_end =
        events.from(events.partition_point(|event| event.at < ended_at)).take_while(|event| event.at == ended_at);
    let message = at_end.find(|event| event.node == leadership.node).filter(|event| event.kind == EventKind::Arrive)?;
    if world.cluster().summary(leadership.node)?.epoch <= leadership.epoch {
        return None;
    }
    let epoch = world.scenario().protocol.epoch_word();
    let mut text = format!(
        "There is no {leader_word}: a higher {epoch} from {} made {} step down.",
        message.peer, leadership.node
    );
    let was_cut = |lapse: &Lapse| lapse.cause == LapseCause::Cut && lapse.to.is_some_and(|to| to > leadership.from);
    if world.flag(PRE_VOTE) == Some(false) && world.lapses(world.now()).iter().any(was_cut) {
        text += &format!(" With {PRE_VOTE}, a node would not raise its {epoch} while it is cut off.");
    }
    Some(text)
}

/// Describes an obstacle that can be read off the state of the nodes.
pub(crate) fn obstacle(world: &World, cause: &RootCause) -> Option<String> {
    match *cause {
        RootCause::UnavailablePrimaries(ref skipped) => Some(unavailable_primaries(world, skipped)),
        RootCause::OldLeader { leader, followers, rejected } => Some(old_leader(world, leader, followers, rejected)),
        RootCause::OutdatedCandidates { candidates, voters } => Some(format!(
            "Only {} {} a quorum, but {} {} {} requests for votes.",
            names(candidates),
            form(candidates.len(), "reaches", "reach"),
            names(voters),
            form(voters.len(), "has a newer log, and rejects", "have newer logs, and reject"),
            form(candidates.len(), "its", "their"),
        )),
        RootCause::Byzantine(_) => Some(byzantine::reason(world)),
        RootCause::Diagnosed(ref diagnosis) if !diagnosis.why.is_empty() => Some(diagnosis.why.clone()),
        _ => pending_configuration(world),
    }
}

/// Describes an uncommitted change of members that leaves no quorum.
fn pending_configuration(world: &World) -> Option<String> {
    let members =
        world.uncommitted_configurations().into_iter().find(|members| !world.has_connected_quorum_of(*members))?;
    let effect = match world.members().difference(members).iter().next() {
        Some(node) => format!("removal of {node} already applies, so its vote does not count"),
        None => format!("change of members already applies, so a quorum of {} is needed", names(members)),
    };
    Some(format!("The uncommitted {effect}."))
}

fn unavailable_primaries(world: &World, skipped: &UnavailablePrimaries) -> String {
    let UnavailablePrimaries { first_view, primaries, successor } = *skipped;
    let successor_view = first_view + primaries.len() as u64;
    let role = match primaries.len() {
        1 => format!("the primary of view {first_view}"),
        2 => format!("the primaries of views {first_view} and {}", successor_view - 1),
        _ => format!("the primaries of views {first_view} to {}", successor_view - 1),
    };
    let state = if primaries.is_disjoint(world.up()) {
        format!("{} crashed", has_or_have(primaries))
    } else {
        "cannot take part".to_owned()
    };
    format!(
        "No primary reaches a quorum, and {}, {role}, {state}. {successor} is next, in view {successor_view}.",
        names(primaries)
    )
}

fn old_leader(world: &World, leader: NodeId, followers: NodeSet, rejected: NodeSet) -> String {
    let protocol = world.scenario().protocol;
    let count = followers.len();
    let effect = if rejected.is_empty() {
        format!("{} no reason to replace it", form(count, "it sees", "they see"))
    } else {
        format!("{} the pre-votes of {}", form(count, "it rejects", "they reject"), names(rejected))
    };
    let design = match world.flag(CHECK_QUORUM) {
        Some(false) => format!("Without {CHECK_QUORUM}, it does not step down."),
        _ => protocol.model().deaf_leader.unwrap_or_default().to_owned(),
    };
    let hear = form(count, "hears", "hear");
    sentences([
        format!("{} still {hear} the old {} {leader}, so {effect}.", names(followers), protocol.leader_word()),
        format!("Cut links keep {leader} from a quorum."),
        design,
    ])
}
