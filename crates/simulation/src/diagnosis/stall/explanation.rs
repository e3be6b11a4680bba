//! Turns the root cause of a stall into the English text that the user sees.
//!
//! The text must not change while the cause lasts, so it omits counters, the current election's epoch (term, ballot or
//! view) and the current candidate. GST is the global stabilisation time, after which delays are at most Δ.

use super::leaders;
use super::remaining_fault::RemainingFault;
use super::root_cause::{RootCause, UnavailablePrimaries};
use crate::diagnosis::{Cause, Diagnosis, byzantine, has_or_have, is_or_are, names, timeouts};
use crate::english::capitalized;
use crate::scenario::{Verb, bounds};
use crate::simulation::World;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::known_settings::CHECK_QUORUM;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem, TimingModel};

const HEALING_ADVICE: &str = "Healing the network would end the stall.";

/// The description of a stall, in four parts. A part that does not apply is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Explanation {
    /// What has stalled.
    pub title: String,
    /// The root cause.
    pub reason: String,
    /// Who waits for what.
    pub waiting: String,
    /// What would end the stall, or why its remedy may not be enough.
    pub ending: String,
}

impl Explanation {
    /// Explains `cause`, with a warning if another fault would remain after its remedy.
    pub(super) fn of(world: &World, cause: &RootCause) -> Explanation {
        let mut explanation = Explanation::of_single_fault(world, cause);
        let remedy = super::remedy(world, cause);
        if let Some(repairs) = describe_repairs(&remedy)
            && let Some(fault) = RemainingFault::after(world, &remedy)
        {
            explanation.ending = format!("{repairs} may not be enough, because {}.", fault_clause(fault));
        }
        explanation
    }

    /// Explains a stall as if `cause` were the only fault of the run.
    fn of_single_fault(world: &World, cause: &RootCause) -> Explanation {
        let protocol = world.scenario().protocol;
        match *cause {
            RootCause::Blocked(ref diagnosis) | RootCause::Diagnosed(ref diagnosis) => diagnosed(protocol, diagnosis),
            RootCause::Adversary => adversary(protocol),
            RootCause::Unstable => unstable(world),
            RootCause::UnavailablePrimaries(ref skipped) => unavailable_primaries(world, skipped),
            RootCause::OldLeader { leader, followers, rejected } => old_leader(world, leader, followers, rejected),
            RootCause::OutdatedCandidates { candidates, voters } => outdated_candidates(protocol, candidates, voters),
            RootCause::Byzantine(_) => Explanation {
                title: stall_title(protocol, "too few nodes are honest"),
                reason: byzantine::reason(world),
                waiting: "The honest nodes wait for matching answers from a quorum.".to_owned(),
                ending: String::new(),
            },
            RootCause::Slowed(nodes) => Explanation {
                title: stall_title(protocol, "messages are slow"),
                reason: format!("The messages of {} are slowed down.", names(nodes)),
                waiting: format!("{}.", waiting_clause(protocol)),
                ending: "Removing the slowdown would end the stall.".to_owned(),
            },
            RootCause::PartialCuts => partial_cuts(world),
            RootCause::UnboundedDelays => Explanation {
                title: stall_title(protocol, "messages and timers are late"),
                reason: "In an asynchronous network, any message or timer can be late.".to_owned(),
                waiting: format!("{}.", waiting_clause(protocol)),
                ending: "The stall ends when enough messages happen to be on time.".to_owned(),
            },
            RootCause::NoFault => no_fault(world),
        }
    }

    /// Returns the sentences below the title as one text.
    pub fn text(&self) -> String {
        let parts = [&self.reason, &self.waiting, &self.ending].map(String::as_str);
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

/// Returns the repairs in `change` as the subject of a sentence, or `None` if there is no repair.
fn describe_repairs(change: &[Verb]) -> Option<String> {
    let (mut restarted, mut resumed) = (NodeSet::default(), NodeSet::default());
    let mut repairs = Vec::new();
    for verb in change {
        match *verb {
            Verb::Heal => repairs.push("healing the network".to_owned()),
            Verb::Stabilize => repairs.push("a stable network".to_owned()),
            Verb::StopAdversary => repairs.push("stopping the adversary".to_owned()),
            Verb::Slow { .. } | Verb::SlowLink { .. } => repairs.push("removing the slowdown".to_owned()),
            Verb::Restart { node, .. } => _ = restarted.insert(node),
            Verb::Resume { node } => _ = resumed.insert(node),
            _ => {}
        }
    }
    repairs.dedup();
    for (action, nodes) in [("resuming", resumed), ("restarting", restarted)] {
        if !nodes.is_empty() {
            repairs.push(format!("{action} {}", names(nodes)));
        }
    }
    (!repairs.is_empty()).then(|| capitalized(&repairs.join(" and ")))
}

/// Returns the noun phrase for what has stalled.
fn stalled_subject(protocol: &AnyProtocol) -> &'static str {
    match protocol.problem {
        Problem::Replication => "the log",
        Problem::Consensus => "the decision",
        Problem::Broadcast => "delivery",
    }
}

/// Returns a title such as "The log stalls: messages are slow."
fn stall_title(protocol: &AnyProtocol, cause: &str) -> String {
    capitalized(&format!("{} stalls: {cause}.", stalled_subject(protocol)))
}

/// Returns whether the nodes give up a leader or a ballot after a timeout.
fn uses_timeouts(protocol: &AnyProtocol) -> bool {
    protocol.timing == TimingModel::PartiallySynchronous
}

/// Returns who waits for what while messages are late, as a clause.
fn waiting_clause(protocol: &AnyProtocol) -> String {
    match (protocol.problem, protocol.liveness_condition) {
        (Problem::Replication, _) if uses_timeouts(protocol) => {
            format!("The nodes wait for a stable {}", protocol.leader_word())
        }
        (Problem::Consensus, _) if uses_timeouts(protocol) => "The proposers wait for answers from a quorum".to_owned(),
        (Problem::Replication | Problem::Consensus, _) => "Each node waits for the votes of a quorum".to_owned(),
        (Problem::Broadcast, LivenessCondition::Setting(_)) => "The nodes wait for the sequencer’s numbers".to_owned(),
        (Problem::Broadcast, LivenessCondition::AllNodes) => "Each node waits to hear from every other one".to_owned(),
        (Problem::Broadcast, _) => "Each node waits for the messages of the others".to_owned(),
    }
}

fn format_range_ms(low: u64, high: u64) -> String {
    if low == high { format!("{low} ms") } else { format!("{low} to {high} ms") }
}

/// Builds an explanation around the text of an existing diagnosis.
fn diagnosed(protocol: &AnyProtocol, diagnosis: &Diagnosis) -> Explanation {
    let outcome = match diagnosis.kind {
        Cause::NoQuorum | Cause::LostDisk => "restore a quorum".to_owned(),
        _ => format!("let {} go on", stalled_subject(protocol)),
    };
    Explanation {
        title: capitalized(&format!("{} stalls.", stalled_subject(protocol))),
        reason: diagnosis.why.clone(),
        waiting: String::new(),
        ending: describe_repairs(&diagnosis.change)
            .map(|repairs| format!("{repairs} would {outcome}."))
            .unwrap_or_default(),
    }
}

/// Describes a remaining fault in a clause that can follow "because".
fn fault_clause(fault: RemainingFault) -> String {
    match fault {
        RemainingFault::TooFewVoters => "too few nodes can vote".to_owned(),
        RemainingFault::TooFewHonest => "too few running nodes are honest".to_owned(),
        RemainingFault::CutLinks => "some links are cut".to_owned(),
        RemainingFault::Adversary => "an adversary delays messages".to_owned(),
        RemainingFault::Unstable => "the network is unstable".to_owned(),
        RemainingFault::Slowed(nodes) => format!("messages of {} are slowed down", names(nodes)),
        RemainingFault::Timing(assumption) => assumption.breach().to_owned(),
        RemainingFault::HeldMessages => "some messages are held".to_owned(),
        RemainingFault::MessageRules => "the script interferes with further messages".to_owned(),
        RemainingFault::MembershipChange => "a change of membership is pending".to_owned(),
        RemainingFault::AbsentProposers => "no running node is asked to propose a value".to_owned(),
        RemainingFault::BrokenVariant => "this variant skips a rule".to_owned(),
    }
}

fn adversary(protocol: &AnyProtocol) -> Explanation {
    let subject = stalled_subject(protocol);
    let waiting = waiting_clause(protocol);
    if protocol.model().randomised {
        return Explanation {
            title: format!("An adversary slows {subject} down."),
            reason: "The adversary delays every message, but it cannot predict the coins.".to_owned(),
            waiting: format!("{waiting}, which arrive in the end."),
            ending: "Stopping the adversary would restore the usual speed.".to_owned(),
        };
    }
    let reason = if uses_timeouts(protocol) {
        let (leader, epoch) = (protocol.leader_word(), protocol.epoch_word());
        format!("The adversary delays each {leader}’s messages until the others time out and start a new {epoch}.")
    } else {
        "The adversary delays every message, but must deliver it in the end.".to_owned()
    };
    Explanation {
        title: format!("An adversary stalls {subject}."),
        reason,
        waiting: format!("{waiting}."),
        ending: "Stopping the adversary would end the stall.".to_owned(),
    }
}

/// Explains a stall before GST. If every message is late, the text compares the delays with the timeout or with Δ.
fn unstable(world: &World) -> Explanation {
    let protocol = world.scenario().protocol;
    let network = world.network();
    let subject = stalled_subject(protocol);
    let waiting = waiting_clause(protocol);
    let epoch = protocol.epoch_word();
    let with_reason = |reason: String| Explanation {
        title: format!("The network is unstable, and holds up {subject}."),
        reason,
        waiting: format!("{waiting}."),
        ending: "This ends when the network stabilises (GST).".to_owned(),
    };

    let lateness_of_all_messages = network.lateness().filter(|lateness| lateness.share_ppm == bounds::MILLION);
    let Some(lateness) = lateness_of_all_messages else {
        let outcome = if network.config().loss_ppm > 0 { "late or lost" } else { "late" };
        let effect =
            if uses_timeouts(protocol) { format!(", and a timeout starts a new {epoch}") } else { String::new() };
        return with_reason(format!("Before GST, any message can be {outcome}{effect}."));
    };
    let delays = format_range_ms(lateness.min_us / 1000, lateness.max_us / 1000);

    let exceeded_timeout = timeouts::longest(world).filter(|timeout| timeout.high_ms * 1000 < lateness.min_us);
    let timeout = match exceeded_timeout {
        Some(timeout) if uses_timeouts(protocol) => format_range_ms(timeout.low_ms, timeout.high_ms),
        _ => {
            return with_reason(format!(
                "Messages take {delays}, although Δ is {} ms.",
                network.max_timely_delay_us() / 1000
            ));
        }
    };

    if protocol.model().has_fixed_vote_deadline {
        return Explanation {
            title: format!("The network is unstable, and {subject} stalls."),
            waiting: format!("{waiting}, but messages take {delays}, and the timeout is {timeout}."),
            ..with_reason("Votes arrive after the election timeout, so no candidate wins.".to_owned())
        };
    }
    // Without such a deadline, an election can still succeed.
    Explanation {
        waiting: format!("{waiting}, but messages take {delays}, and the first timeout is {timeout}."),
        ..with_reason(format!("Whenever answers arrive after the timeout, the nodes start a new {epoch}."))
    }
}

fn unavailable_primaries(world: &World, skipped: &UnavailablePrimaries) -> Explanation {
    let UnavailablePrimaries { first_view, primaries, successor } = *skipped;
    let successor_view = first_view + primaries.len() as u64;
    let state = if primaries.is_disjoint(world.up()) {
        format!("{} crashed", has_or_have(primaries))
    } else if primaries.iter().all(|node| world.paused(node)) {
        format!("{} paused", is_or_are(primaries))
    } else if primaries.is_subset(world.running().intersection(world.recovered())) {
        "cannot reach a quorum".to_owned()
    } else {
        "cannot take part".to_owned()
    };
    let (subject, role) = match primaries.len() {
        1 => ("the next primary", format!("the primary of view {first_view}")),
        2 => ("the next primaries", format!("the primaries of views {first_view} and {}", successor_view - 1)),
        _ => ("the next primaries", format!("the primaries of views {first_view} to {}", successor_view - 1)),
    };
    Explanation {
        title: stall_title(world.scenario().protocol, &format!("{subject} {state}")),
        reason: format!("{}, {role}, {state}, so all must time out again.", names(primaries)),
        waiting: "The replicas wait for a new primary, and take turns in a fixed order.".to_owned(),
        ending: format!("{successor} can take over in view {successor_view}."),
    }
}

fn old_leader(world: &World, leader: NodeId, followers: NodeSet, rejected: NodeSet) -> Explanation {
    let protocol = world.scenario().protocol;
    let leader_word = protocol.leader_word();
    let (hear, they, verb_suffix) = if followers.len() == 1 { ("hears", "it", "s") } else { ("hear", "they", "") };
    let effect = if rejected.is_empty() {
        format!("{they} see{verb_suffix} no reason to replace it")
    } else {
        format!("{they} reject{verb_suffix} the pre-votes of {}", names(rejected))
    };
    let step_down_note = match world.flag(CHECK_QUORUM) {
        Some(false) => format!(" Without {CHECK_QUORUM}, it never steps down."),
        _ => protocol.model().deaf_leader.map(|note| format!(" {note}")).unwrap_or_default(),
    };
    Explanation {
        title: stall_title(protocol, &format!("the {leader_word} has no quorum")),
        reason: format!("{} still {hear} the old {leader_word} {leader}, so {effect}.", names(followers)),
        waiting: format!("{leader} waits for answers that the cut links stop.{step_down_note}"),
        ending: HEALING_ADVICE.to_owned(),
    }
}

fn outdated_candidates(protocol: &AnyProtocol, candidates: NodeSet, voters: NodeSet) -> Explanation {
    let (reach, its) = if candidates.len() == 1 { ("reaches", "its") } else { ("reach", "their") };
    let (logs, reject) = if voters.len() == 1 { ("has a newer log", "rejects") } else { ("have newer logs", "reject") };
    Explanation {
        title: stall_title(protocol, "no candidate can win"),
        reason: format!(
            "Only {} {reach} a quorum, but {} {logs}, and {reject} {its} requests for votes.",
            names(candidates),
            names(voters)
        ),
        waiting: format!("The nodes wait for a {}.", protocol.leader_word()),
        ending: HEALING_ADVICE.to_owned(),
    }
}

fn partial_cuts(world: &World) -> Explanation {
    let protocol = world.scenario().protocol;
    let (leader, epoch) = (protocol.leader_word(), protocol.epoch_word());
    let available = leaders::available(world);
    let quorum_note = match available.len() {
        count if count == 0 || available == world.running() => String::new(),
        1 => format!(", and only {} reaches a quorum", names(available)),
        _ => format!(", and only {} reach a quorum", names(available)),
    };
    Explanation {
        title: stall_title(protocol, "some links are cut"),
        reason: format!("Nodes that do not hear a {leader} keep calling for a new {epoch}."),
        waiting: format!("{}{quorum_note}.", waiting_clause(protocol)),
        ending: HEALING_ADVICE.to_owned(),
    }
}

fn no_fault(world: &World) -> Explanation {
    let waiting = if world.scenario().variant == "correct" {
        "The nodes wait for a timeout before they try again."
    } else {
        "This variant skips one of the protocol’s rules."
    };
    Explanation {
        title: capitalized(&format!("{} stalls.", stalled_subject(world.scenario().protocol))),
        reason: "A quorum is up and connected, but has not committed the commands that wait.".to_owned(),
        waiting: waiting.to_owned(),
        ending: String::new(),
    }
}
