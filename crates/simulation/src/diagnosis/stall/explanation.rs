//! Writes the text about a stall. Settings appear under their names in a scenario file.
//!
//! The text has to stay steady while a run plays, so it has rounded figures, and no counters.

mod faults;
mod observations;

use super::Progress;
use super::faults::Fault;
use super::finding::Finding;
use super::repair::split_off_timeouts;
use super::root_cause::RootCause;
use super::trial::horizon_us;
use crate::diagnosis::{Cause, Diagnosis};
use crate::english::capitalized;
use crate::scenario::Action;
use crate::simulation::World;
use consensus_protocols::protocol::growing_timeouts::MAX_FACTOR;
use consensus_protocols::protocol::{Problem, TimingModel};

/// The description of a stall, in four parts. A part that does not apply is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// What has stalled.
    pub title: String,
    /// The faults that make a difference.
    pub reason: String,
    /// What is going on in the run.
    pub waiting: String,
    /// What would end the stall.
    pub ending: String,
    /// The part of `ending` that does more than name the repairs.
    pub outlook: String,
}

impl Explanation {
    /// Explains a run that cannot make progress. `finding` has the repairs, if they were tried.
    pub(super) fn proven(world: &World, proof: &Diagnosis, finding: Option<&Finding>) -> Explanation {
        let mut remedy = Fault::active(world);
        remedy.retain(|fault| matches!(&fault.actions(world)[..], [Action::Step(verb)] if proof.change.contains(verb)));
        let effect = match proof.kind {
            Cause::NoQuorum | Cause::LostDisk => "restore a quorum",
            _ => "remove this obstacle",
        };
        let promise = capitalized(&format!("{} would {effect}", faults::removal(world, &remedy, "and")));
        let has_failed = !remedy.is_empty() && finding.is_some_and(|finding| finding.repairs.is_empty());
        let ending = match finding {
            Some(finding) if finding.repairs.iter().any(|repair| repair.faults != remedy) => repairs(world, finding),
            _ if remedy.is_empty() => String::new(),
            _ if has_failed => format!("{promise}, but that was not enough when it was tried."),
            _ => format!("{promise}."),
        };
        let outlook = if has_failed { ending.clone() } else { String::new() };
        let title = title(world, Progress::Stalled, &RootCause::NoFault);
        Explanation { title, reason: proof.why.clone(), waiting: String::new(), ending, outlook }
    }

    /// Explains the result of the experiments.
    pub(super) fn found(world: &World, finding: &Finding, cause: &RootCause) -> Explanation {
        let blamed = &finding.blamed;
        let is_paced_by_rounds =
            finding.progress == Progress::Slow && world.scenario().protocol.timing == TimingModel::Synchronous;
        let reason = match observations::obstacle(world, cause) {
            Some(obstacle) if blamed.iter().all(|fault| *fault == Fault::Cuts) => obstacle,
            Some(obstacle) => sentences([faults::describe(world, blamed), obstacle]),
            None if !blamed.is_empty() || finding.progress == Progress::Recovering => faults::describe(world, blamed),
            None if is_paced_by_rounds => String::new(),
            None if finding.evidence.latency_us.is_some() => {
                "No repair was found that makes it much faster.".to_owned()
            }
            None if world.scenario().variant == "correct" => unconfirmed_cause(world),
            None => "No repair was found. This variant skips one of the protocol’s rules.".to_owned(),
        };
        let reason = sentences([reason, capped_timeouts(world, finding)]);
        // A long standstill matters more than the speed after it.
        let stands_still = finding.is_long_wait() && finding.next_commit_at(world).is_some();
        let shown = if stands_still { Progress::Recovering } else { finding.progress };
        let title = if finding.is_almost_stalled() {
            capitalized(&format!("{} has almost stalled.", subject(world)))
        } else {
            title(world, shown, cause)
        };
        let agreement = if finding.logs_agree { "Committed logs still agree." } else { "" };
        let outlook = outlook(world, finding);
        Explanation {
            title,
            reason,
            waiting: sentences([observations::describe(world, finding, cause), agreement.to_owned()]),
            ending: sentences([outlook.clone(), repairs(world, finding)]),
            outlook,
        }
    }

    /// Explains the delays of the FLP scheduler, or those of a broadcast.
    pub(super) fn untested(world: &World, progress: Progress, cause: &RootCause) -> Explanation {
        let reason = if world.network().adversarial() {
            "The adversary chooses the order of all messages and timeouts, and has so far prevented every new delivery."
                .to_owned()
        } else {
            let mut delays = Fault::active(world);
            delays.retain(|fault| matches!(fault, Fault::Adversary | Fault::Loss | Fault::Lateness));
            faults::describe(world, if *cause == RootCause::Adversary { &[Fault::Adversary] } else { &delays })
        };
        Explanation {
            title: title(world, progress, cause),
            reason,
            waiting: String::new(),
            ending: String::new(),
            outlook: String::new(),
        }
    }

    /// Returns the sentences below the title as one text.
    pub fn text(&self) -> String {
        sentences([&self.reason, &self.waiting, &self.ending].map(String::clone))
    }
}

/// Says that growing timeouts have reached their limit, if they are still too short.
fn capped_timeouts(world: &World, finding: &Finding) -> String {
    let are_too_short = finding.evidence.has_too_short_timeout(world);
    if !are_too_short || world.has_unbounded_adversary() || world.cluster().max_timeout_factor() < MAX_FACTOR {
        return String::new();
    }
    format!("Timeouts have stopped growing at the simulator’s limit of {MAX_FACTOR} times their setting.")
}

/// Names the run's only fault, for a stall that no experiment has explained.
fn unconfirmed_cause(world: &World) -> String {
    match &Fault::active(world)[..] {
        only @ [_] => format!(
            "{} That is the only fault, but no experiment has confirmed it as the cause.",
            faults::describe(world, only)
        ),
        _ => "The cause was not found.".to_owned(),
    }
}

/// Returns the noun phrase for what is held up.
fn subject(world: &World) -> &'static str {
    match world.scenario().protocol.problem {
        Problem::Replication => "the log",
        Problem::Consensus => "the decision",
        Problem::Broadcast => "delivery",
    }
}

fn title(world: &World, progress: Progress, cause: &RootCause) -> String {
    let subject = subject(world);
    capitalized(&match (progress, cause) {
        (Progress::Stalled, RootCause::Adversary) => format!("an adversary stalls {subject}."),
        (Progress::Stalled, RootCause::Unstable) => format!("the network is unstable, and {subject} stalls."),
        (Progress::Stalled, RootCause::OldLeader { .. }) => {
            format!("{subject} stalls: the {} has no quorum.", world.scenario().protocol.leader_word())
        }
        (Progress::Stalled, RootCause::OutdatedCandidates { .. }) => format!("{subject} stalls: no candidate can win."),
        (Progress::Stalled, _) => format!("{subject} stalls."),
        (_, RootCause::Adversary) => format!("an adversary slows {subject} down."),
        (Progress::Recovering, RootCause::Unstable) => format!("the network is unstable, and holds up {subject}."),
        (_, RootCause::Unstable) => format!("the network is unstable, and slows {subject} down."),
        (Progress::Slow, _) => format!("{subject} is slow, but not stalled."),
        (Progress::Recovering, _) => format!("{subject} is held up for now."),
        (Progress::Unknown, _) => format!("{subject} is held up."),
    })
}

/// Says how the run goes on if nothing changes.
fn outlook(world: &World, finding: &Finding) -> String {
    // The experiments leave out a GST that is still to come.
    if let Some(gst) = world.stabilizes_at()
        && gst <= world.now() + horizon_us(world)
        && finding.blamed.iter().any(|fault| matches!(fault, Fault::Lateness | Fault::Loss | Fault::Adversary))
    {
        return format!("GST comes at {}.", time(gst));
    }
    let pace = |conjunction: &str, latency_us: u64| {
        if finding.evidence.has_even_latency {
            format!(", {conjunction} about {} each", rounded(latency_us))
        } else {
            String::new()
        }
    };
    match (finding.progress, finding.next_commit_at(world), finding.evidence.latency_us) {
        (Progress::Recovering, Some(at), _) => {
            let event =
                if world.scenario().protocol.problem == Problem::Consensus { "decision" } else { "next commit" };
            let limit = if finding.evidence.outlasts_adversary {
                "the simulator’s adversary gives up waiting, and "
            } else {
                ""
            };
            format!("If nothing changes, {limit}the {event} comes at {}.", time(at))
        }
        (Progress::Slow, Some(at), Some(latency_us)) if finding.is_long_wait() => {
            format!("If nothing changes, commits resume at {}{}.", time(at), pace("and then take", latency_us))
        }
        (Progress::Slow, _, Some(latency_us)) => {
            format!("If nothing changes, commands still commit{}.", pace("in", latency_us))
        }
        (Progress::Slow, _, None) => "If nothing changes, hardly any command commits.".to_owned(),
        _ => String::new(),
    }
}

/// Names the repairs that have worked.
fn repairs(world: &World, finding: &Finding) -> String {
    let effect = match finding.progress {
        Progress::Stalled => "end the stall",
        Progress::Recovering => "shorten the wait",
        _ => "speed the log up",
    };
    if finding.repairs.is_empty() {
        return String::new();
    }
    let (repairs, timeouts) = split_off_timeouts(&finding.repairs);
    // Several repairs always remove one fault each.
    let conjunction = if repairs.len() > 1 { "or" } else { "and" };
    let removed: Vec<Fault> = repairs.iter().flat_map(|repair| repair.faults.clone()).collect();
    let timeouts: Vec<Fault> = timeouts.iter().flat_map(|repair| repair.faults.clone()).collect();
    let alternative = (!timeouts.is_empty()).then(|| format!("So would {}.", faults::removal(world, &timeouts, "or")));
    sentences([
        capitalized(&format!("{} would {effect}.", faults::removal(world, &removed, conjunction))),
        alternative.unwrap_or_default(),
    ])
}

fn sentences<const N: usize>(parts: [String; N]) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Joins clauses into a sentence, or returns an empty text if there are none.
fn sentence(mut clauses: Vec<String>) -> String {
    let Some(last) = clauses.pop() else { return String::new() };
    let text = if clauses.is_empty() { format!("{last}.") } else { format!("{}, and {last}.", clauses.join(", ")) };
    // The names of nodes and settings are case-sensitive.
    let starts_with_word = text.split(' ').next().is_some_and(|word| word.chars().all(char::is_alphabetic));
    if starts_with_word { capitalized(&text) } else { text }
}

/// Formats a measured duration with two significant digits if it begins with 1 or 2, and otherwise with one.
fn rounded(us: u64) -> String {
    let magnitude = 10_u64.pow(us.max(10).ilog10());
    let step = if us < 3 * magnitude { magnitude / 10 } else { magnitude };
    duration((us + step / 2) / step * step)
}

/// Formats a moment of the run, as in "3.2 s".
fn time(at_us: u64) -> String {
    let tenths = (at_us + 50_000) / 100_000;
    format!("{}.{} s", tenths / 10, tenths % 10)
}

fn duration(us: u64) -> String {
    range(us, us)
}

/// Formats a range of durations for use after "to", as in "between 1 and 2 s".
fn between(min_us: u64, max_us: u64) -> String {
    if min_us == max_us { duration(max_us) } else { format!("between {}", range(min_us, max_us).replace("to", "and")) }
}

/// Formats a range of durations, as in "150 to 300 ms" or "1 to 1.6 s".
fn range(min_us: u64, max_us: u64) -> String {
    let (unit_us, unit) =
        if max_us < 1_000_000 || !min_us.is_multiple_of(100_000) { (1000, "ms") } else { (1_000_000, "s") };
    let number = |us: u64| {
        let decimal = format!("{}.{:03}", us / unit_us, us % unit_us * 1000 / unit_us);
        decimal.trim_end_matches('0').trim_end_matches('.').to_owned()
    };
    if min_us == max_us {
        format!("{} {unit}", number(max_us))
    } else {
        format!("{} to {} {unit}", number(min_us), number(max_us))
    }
}
