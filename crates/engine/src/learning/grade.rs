//! Whether a recording meets a challenge, and if not, why.

use super::challenge::{Challenge, Solution, Twin};
use super::claim::{Claim, ClaimVerdict, INCONCLUSIVE};
use crate::comparison;
use crate::evaluation::{Evaluation, actual, is_unknown};
use crate::session::{Session, describe};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Condition, Recording, Scenario, Verb};
use consensus_simulation::simulation::{Event, EventKind, MessageRecord, Options, World};
use serde::Serialize;
use std::ptr;

/// The result of a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Grade {
    /// Whether the challenge is met.
    pub met: bool,
    /// Why it is not; empty if it is.
    pub reasons: Vec<Reason>,
    /// The number of interventions.
    pub interventions: usize,
}

/// A reason why a challenge is not met.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// The reason.
    pub sentence: String,
    /// The event that shows it, if there is one.
    pub event: Option<u32>,
}

impl Grade {
    /// Returns whether this is the grade of a claim or a run on which a search has given up.
    pub fn is_inconclusive(&self) -> bool {
        matches!(&self.reasons[..], [reason] if reason.sentence.starts_with(INCONCLUSIVE))
    }

    fn of(interventions: usize, reasons: Vec<Reason>) -> Grade {
        Grade { met: reasons.is_empty(), reasons, interventions }
    }

    fn refused(sentence: String) -> Grade {
        Grade::of(0, vec![Reason { sentence, event: None }])
    }
}

impl From<ClaimVerdict> for Grade {
    fn from(verdict: ClaimVerdict) -> Grade {
        if verdict.met { Grade::of(0, Vec::new()) } else { Grade::refused(verdict.sentence) }
    }
}

/// Replays `recording` and judges it.
pub fn grade(challenge: &Challenge, recording: &Recording) -> Grade {
    if let Some(field) = difference(&challenge.scenario, &recording.scenario) {
        let title = &challenge.title;
        return Grade::refused(format!("The run does not belong to the challenge “{title}”: {field} differs."));
    }
    let mut world = match Session::start(recording.clone()) {
        Ok(world) => world,
        Err(sentence) => return Grade::refused(format!("The run cannot be replayed: {sentence}.")),
    };
    let parts = match &challenge.goal {
        Condition::All(parts) => parts.clone(),
        goal => vec![goal.clone()],
    };
    let mut goal: Vec<_> = parts.iter().map(|part| (part, Evaluation::before(part.clone(), &world))).collect();
    while recording.cursor.is_none_or(|cursor| u64::from(world.events()) < cursor) {
        for (part, evaluation) in &mut goal {
            if part.looks_back() {
                evaluation.holds(&world);
            }
        }
        if !world.step() {
            break;
        }
    }
    let mut reasons: Vec<Reason> = refusal(challenge, &world)
        .into_iter()
        .chain(late(challenge, &world))
        .chain(challenge.apart_us.and_then(|least| too_close(least, recording, &world)))
        .chain(challenge.twin.as_ref().and_then(|twin| difference_to(twin, &world)))
        .collect();
    let broken = world.ledger().broken().iter().filter(|broken| challenge.keep.contains(&broken.assumption));
    reasons.extend(broken.map(|broken| Reason {
        sentence: format!("An assumption is broken ({}): {}", broken.by, broken.assumption.sentence()),
        event: Some(broken.event),
    }));
    if let Some(missing) = goal.iter_mut().position(|(_, evaluation)| !evaluation.holds(&world)) {
        let is_open = reasons.is_empty() && is_unknown(&challenge.goal, &world);
        let verdict = if is_open {
            format!("{INCONCLUSIVE}: the goal may or may not be reached.")
        } else {
            "The goal is not reached.".to_owned()
        };
        let mut sentence = format!("{verdict} {}", shortfall(&parts[missing], &world));
        if matches!(challenge.solution, Solution::Impossible { .. }) {
            sentence += " The submission does not claim that the challenge is impossible.";
        }
        reasons.push(Reason { sentence, event: world.events().checked_sub(1) });
    }
    Grade::of(world.interventions().len(), reasons)
}

/// Says what `goal` requires and what has happened instead, in one or two sentences.
pub fn shortfall(goal: &Condition, world: &World) -> String {
    let (wanted, instead) = (goal.in_words(), actual(goal, world));
    match goal {
        // The clause names the goal.
        Condition::Lasting { .. } if !is_unknown(goal, world) => instead[..1].to_uppercase() + &instead[1..] + ".",
        _ if goal.looks_back() || goal.moment().is_some() => format!("It requires that {wanted}, but {instead}."),
        _ => format!("It requires that {wanted}. When the run stops at {} ms, {instead}.", world.now() / 1000),
    }
}

/// Returns whether `recording` is a run of the challenge.
pub fn belongs(challenge: &Challenge, recording: &Recording) -> bool {
    difference(&challenge.scenario, &recording.scenario).is_none()
}

/// Judges the claim that a challenge is impossible: the checker searches for a run that reaches the goal. An error is one
/// sentence.
pub fn grade_claim(challenge: &Challenge, threads: usize) -> Result<Grade, String> {
    if challenge.handout {
        return Ok(ClaimVerdict::failed("A students’ copy cannot judge a claim. Mark it with the full file.").into());
    }
    let Some(claim) = Claim::of(challenge)? else {
        return Ok(Grade::refused("The challenge is possible.".to_owned()));
    };
    claim.examine(&challenge.scenario, threads).map(Grade::from)
}

/// Names the field in which the scenario of a recording differs from that of the challenge. Texts for people and the
/// opening moment do not count, and the run can go on for longer.
fn difference(wanted: &Scenario, given: &Scenario) -> Option<String> {
    let mut given = Scenario {
        title: wanted.title.clone(),
        watch: wanted.watch.clone(),
        opens_at_us: wanted.opens_at_us,
        ..given.clone()
    };
    if given.stop.at_us > wanted.stop.at_us && wanted.stop.at_us.is_some() {
        given.stop.at_us = wanted.stop.at_us;
    }
    if given == *wanted {
        return None;
    }
    let (wanted, given) = (wanted.to_value(), given.to_value());
    let fields = wanted.as_object().into_iter().chain(given.as_object()).flat_map(|fields| fields.keys());
    let field = fields.into_iter().find(|field| wanted.get(field) != given.get(field));
    Some(field.map_or("a setting".to_owned(), |field| format!("the field “{field}”")))
}

/// Returns the first intervention that the challenge does not allow.
fn refusal(challenge: &Challenge, world: &World) -> Option<Reason> {
    let (done, first) = (world.interventions(), u64::from(challenge.first_move()));
    done.iter().enumerate().find_map(|(number, intervention)| {
        let early = (intervention.event < first).then(|| challenge.too_early());
        let sentence = early.or_else(|| challenge.refuses(&intervention.action, &done[..number]))?;
        let sentence = format!("Intervention {} does not count: {sentence}.", number + 1);
        Some(Reason { sentence, event: u32::try_from(intervention.event).ok() })
    })
}

/// Returns the first event by which a node can tell its run from the other one.
fn difference_to(twin: &Twin, world: &World) -> Option<Reason> {
    let mut other = Session::start(Recording::new(twin.scenario.clone())).ok()?;
    while other.next_at().is_some_and(|at| at <= world.now()) && other.step() {}
    let (here, there) = (noticed_by(twin.node, world), noticed_by(twin.node, &other));
    let looks = |(_, event): &(u32, Event)| (event.at, event.kind, event.peer, event.aux);
    let same = here.iter().zip(&there).take_while(|(one, other)| looks(one) == looks(other)).count();
    let (first, run, places) = match (here.get(same), there.get(same)) {
        (Some(here), there) if there.is_none_or(|there| here.1.at <= there.1.at) => (here, world, "here and not there"),
        (_, there) => (there?, &other, "there and not here"),
    };
    let (node, at, what) = (twin.node, first.1.at / 1000, describe(run, &first.1));
    Some(Reason {
        sentence: format!("{node} can tell this run from the other one: at {at} ms, {what} {places}."),
        event: ptr::eq(run, world).then_some(first.0),
    })
}

/// Lets the same faults hit all protocols that replicate a log. Returns a reason if the longest and the shortest standstill
/// differ by less than `least` µs.
fn too_close(least: u64, recording: &Recording, world: &World) -> Option<Reason> {
    let faults = comparison::with_faults(recording.clone()).and_then(|mut scenario| {
        (scenario.stop.at_us, scenario.stop.quiescent) = (Some(world.now()), false);
        comparison::protocols().map(|protocol| Ok((standstill(&scenario, protocol)?, protocol.title))).collect()
    });
    let stands: Vec<(u64, &str)> = match faults {
        Ok(stands) => stands,
        Err(sentence) => return Some(Reason { sentence: format!("{sentence}."), event: None }),
    };
    let (&(short, first), &(long, last)) = stands.iter().min().zip(stands.iter().max())?;
    (long - short < least).then(|| Reason {
        sentence: format!(
            "They are too close together: {first} stands still for {} ms, and {last} for {} ms.",
            short / 1000,
            long / 1000
        ),
        event: None,
    })
}

/// Returns the longest standstill of `protocol` in `scenario`, µs. The run keeps no checkpoints, and judges properties only for
/// the `expect` steps of its script.
fn standstill(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<u64, String> {
    let properties = scenario.script.iter().any(|step| matches!(step.verb, Verb::Expect { .. }));
    let scenario = comparison::on_protocol(scenario, protocol)?;
    let mut world = Session::with(scenario, Vec::new(), Options { trace: true, properties })?.world().clone();
    while world.step() {}
    Ok(comparison::standstill(&world))
}

/// Returns the events that `node` notices, with their numbers.
fn noticed_by(node: NodeId, world: &World) -> Vec<(u32, Event)> {
    let notices = |kind| {
        matches!(kind, EventKind::Start | EventKind::Arrive | EventKind::Fire | EventKind::Ask | EventKind::Write)
    };
    let events = (0..).zip(world.trace().events.iter().copied());
    events.filter(|(_, event)| event.node == node && notices(event.kind)).collect()
}

/// Returns the first message that was in flight for longer than the challenge allows.
fn late(challenge: &Challenge, world: &World) -> Option<Reason> {
    let most = challenge.limits.late_us?;
    let trace = world.trace();
    trace.messages.iter().find_map(|message| {
        let ended = (message.ended != MessageRecord::IN_FLIGHT).then_some(message.ended);
        let until = ended.map_or(world.now(), |event| trace.events[event as usize].at);
        let for_us = until.saturating_sub(trace.events[message.sent as usize].at);
        (for_us > most && message.from != message.to).then(|| Reason {
            sentence: format!(
                "A message from {} to {} was in flight for {} ms; at most {} ms are allowed.",
                message.from,
                message.to,
                for_us / 1000,
                most / 1000
            ),
            event: ended.or(Some(message.sent)),
        })
    })
}
