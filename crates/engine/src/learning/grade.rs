//! Grades a learner's attempt at a challenge. Replays the recorded run, checks that the learner's interventions
//! (crashes, dropped messages and so on) were allowed and that the goal was reached, and explains any failure.

use super::challenge::{Challenge, Solution};
use super::claim::{Claim, ClaimVerdict, INCONCLUSIVE};
use super::error::ClaimError;
use super::twin::{Difference, first_difference};
use crate::comparison::{self, ComparisonError};
use crate::evaluation::{Evaluation, actual, is_unknown};
use crate::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::scenario::{Condition, Recording, Scenario, Verb};
use consensus_simulation::simulation::{MessageRecord, Options, World};
use serde::Serialize;

/// The result of a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Grade {
    /// Whether the challenge is met.
    pub met: bool,
    /// The reasons for failure. Empty if the challenge is met.
    pub reasons: Vec<Reason>,
    /// The number of interventions.
    pub interventions: usize,
}

/// A reason why a challenge is not met.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// The explanation shown to the learner.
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

    fn failed(sentence: String) -> Grade {
        Grade::of(0, vec![Reason { sentence, event: None }])
    }
}

impl From<ClaimVerdict> for Grade {
    fn from(verdict: ClaimVerdict) -> Grade {
        if verdict.met { Grade::of(0, Vec::new()) } else { Grade::failed(verdict.sentence) }
    }
}

/// Replays `recording` and judges it.
pub fn grade(challenge: &Challenge, recording: &Recording) -> Grade {
    if has_scripted_moves(challenge, recording) {
        return Grade::failed(
            "This answer has its moves in a scenario’s script, where they cannot be checked against the challenge’s \
             rules. Make the moves in the challenge, and hand in the link from there."
                .to_owned(),
        );
    }
    if let Some(field) = differing_field(&challenge.scenario, &recording.scenario) {
        let title = &challenge.title;
        return Grade::failed(format!("The run does not belong to the challenge “{title}”: {field} differs."));
    }
    let mut world = match Session::initial_world(recording.clone()) {
        Ok(world) => world,
        Err(error) => return Grade::failed(format!("The run cannot be replayed: {error}.")),
    };

    let unmet_part = replay_and_find_unmet_part(challenge, recording, &mut world);
    let mut reasons = check_constraints(challenge, recording, &world);
    if let Some(unmet_part) = unmet_part {
        let is_inconclusive = reasons.is_empty() && is_unknown(&challenge.goal, &world);
        let verdict = if is_inconclusive {
            format!("{INCONCLUSIVE}: the goal may or may not be reached.")
        } else {
            "The goal is not reached.".to_owned()
        };
        let mut sentence = format!("{verdict} {}", shortfall(&unmet_part, &world));
        if matches!(challenge.solution, Solution::Impossible { .. }) {
            sentence += " The submission does not claim that the challenge is impossible.";
        }
        reasons.push(Reason { sentence, event: world.events().checked_sub(1) });
    }
    Grade::of(world.interventions().len(), reasons)
}

/// Returns whether `recording` is the challenge's scenario with additional script steps in place of interventions.
fn has_scripted_moves(challenge: &Challenge, recording: &Recording) -> bool {
    let wanted = &challenge.scenario;
    if !recording.interventions.is_empty() || recording.scenario.script.len() <= wanted.script.len() {
        return false;
    }
    let without_moves = Scenario { script: wanted.script.clone(), ..recording.scenario.clone() };
    differing_field(wanted, &without_moves).is_none()
}

/// Plays `world` to the end of `recording`, and returns the first part of the goal that does not hold there.
fn replay_and_find_unmet_part(challenge: &Challenge, recording: &Recording, world: &mut World) -> Option<Condition> {
    // Evaluate each part of a conjunction separately, so that the feedback can name the part that failed.
    let parts = match &challenge.goal {
        Condition::All(parts) => parts.clone(),
        goal => vec![goal.clone()],
    };
    let mut goal: Vec<_> = parts.iter().map(|part| (part, Evaluation::before(part.clone(), world))).collect();

    while recording.cursor.is_none_or(|cursor| u64::from(world.events()) < cursor) {
        for (part, evaluation) in &mut goal {
            // A temporal condition, such as "never", has to observe every state.
            if part.depends_on_history() {
                evaluation.holds(world);
            }
        }
        if !world.step() {
            break;
        }
    }

    let unmet = goal.iter_mut().position(|(_, evaluation)| !evaluation.holds(world))?;
    Some(parts[unmet].clone())
}

/// Returns a reason for each constraint of the challenge, other than its goal, that the replayed run violates.
fn check_constraints(challenge: &Challenge, recording: &Recording, world: &World) -> Vec<Reason> {
    let mut reasons: Vec<Reason> = Vec::new();
    reasons.extend(check_interventions(challenge, world));
    reasons.extend(check_message_delays(challenge, world));
    if let Some(min_difference_us) = challenge.apart_us {
        reasons.extend(check_stall_difference(min_difference_us, recording, world));
    }
    if let Some(twin) = &challenge.twin {
        let difference = first_difference(twin, recording, world);
        reasons.extend(difference.map(|Difference { sentence, event }| Reason { sentence, event }));
    }
    let breaches = world.ledger().broken().iter().filter(|breach| challenge.keep.contains(&breach.assumption));
    reasons.extend(breaches.map(|breach| Reason {
        sentence: format!("An assumption is broken ({}): {}", breach.by, breach.assumption.sentence()),
        event: Some(breach.event),
    }));
    reasons
}

/// Says what `goal` requires and what has happened instead, in one or two sentences.
pub fn shortfall(goal: &Condition, world: &World) -> String {
    let wanted = goal.in_words();
    let instead = actual(goal, world);
    match goal {
        // This description already states the goal, so it only needs a capital letter and a full stop.
        Condition::Lasting { .. } if !is_unknown(goal, world) => instead[..1].to_uppercase() + &instead[1..] + ".",
        _ if goal.depends_on_history() || goal.is_at_ms() => format!("It requires that {wanted}, but {instead}."),
        _ => format!("It requires that {wanted}. When the run stops at {} ms, {instead}.", world.now() / 1000),
    }
}

/// Returns whether `recording` is a run of the challenge.
pub fn belongs(challenge: &Challenge, recording: &Recording) -> bool {
    differing_field(&challenge.scenario, &recording.scenario).is_none()
}

/// Grades the claim that a challenge is impossible, by letting the model checker search for a run that reaches the
/// goal.
pub fn grade_claim(challenge: &Challenge, threads: usize) -> Result<Grade, ClaimError> {
    if challenge.handout {
        return Ok(ClaimVerdict::failed("A students’ copy cannot judge a claim. Mark it with the full file.").into());
    }
    let Some(claim) = Claim::of(challenge)? else {
        return Ok(Grade::failed("The challenge is possible.".to_owned()));
    };
    claim.examine(&challenge.scenario, threads).map(Grade::from)
}

/// Names a field in which the two scenarios differ. Ignores descriptive text, the opening time, a later stop time, and
/// whether the variant is hidden.
///
/// These fields do not affect the events, so they are overwritten with the wanted values before comparing.
fn differing_field(wanted: &Scenario, submitted: &Scenario) -> Option<String> {
    let mut submitted = Scenario {
        title: wanted.title.clone(),
        watch: wanted.watch.clone(),
        opens_at_us: wanted.opens_at_us,
        ..submitted.clone()
    };
    if submitted.variant_id() == wanted.variant_id() {
        submitted.variant = wanted.variant;
    }
    if submitted.stop.at_us > wanted.stop.at_us && wanted.stop.at_us.is_some() {
        submitted.stop.at_us = wanted.stop.at_us;
    }
    if submitted == *wanted {
        return None;
    }
    let (wanted, submitted) = (wanted.to_value(), submitted.to_value());
    let fields = wanted.as_object().into_iter().chain(submitted.as_object()).flat_map(|fields| fields.keys());
    let field = fields.into_iter().find(|field| wanted.get(field) != submitted.get(field));
    Some(field.map_or("a setting".to_owned(), |field| format!("the field “{field}”")))
}

/// Reports the first intervention that the challenge does not allow.
fn check_interventions(challenge: &Challenge, world: &World) -> Option<Reason> {
    let interventions = world.interventions();
    let first_allowed = u64::from(challenge.first_move());
    interventions.iter().enumerate().find_map(|(index, intervention)| {
        let cause = if intervention.event < first_allowed {
            challenge.too_early()
        } else {
            challenge.rejection(&intervention.action, &interventions[..index])?
        };
        let sentence = format!("Intervention {} does not count: {cause}.", index + 1);
        Some(Reason { sentence, event: u32::try_from(intervention.event).ok() })
    })
}

/// Replays the learner's faults on all majority-based log protocols, and measures each one's longest stall. Reports a
/// failure if the best and the worst protocol differ by less than `min_difference_us`.
fn check_stall_difference(min_difference_us: u64, recording: &Recording, world: &World) -> Option<Reason> {
    let measured = comparison::with_faults(recording.clone()).and_then(|mut scenario| {
        scenario.stop.at_us = Some(world.now());
        scenario.stop.quiescent = false;
        comparison::protocols().map(|protocol| Ok((longest_stall_us(&scenario, protocol)?, protocol.title))).collect()
    });
    let stalls: Vec<(u64, &str)> = match measured {
        Ok(stalls) => stalls,
        Err(error) => return Some(Reason { sentence: format!("{error}."), event: None }),
    };
    let &(shortest_us, fastest) = stalls.iter().min()?;
    let &(longest_us, slowest) = stalls.iter().max()?;
    if longest_us - shortest_us >= min_difference_us {
        return None;
    }
    Some(Reason {
        sentence: format!(
            "They are too close together: {fastest} stands still for {} ms, and {slowest} for {} ms.",
            shortest_us / 1000,
            longest_us / 1000
        ),
        event: None,
    })
}

/// Returns the longest time without a commit when `protocol` runs `scenario`. For speed, the run keeps no checkpoints,
/// and checks properties only if the script has `expect` steps.
fn longest_stall_us(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<u64, ComparisonError> {
    let properties = scenario.script.iter().any(|step| matches!(step.verb, Verb::Expect { .. }));
    let scenario = comparison::on_protocol(scenario, protocol)?;
    let mut world = Session::with(scenario, Vec::new(), Options { trace: true, properties })?.world().clone();
    while world.step() {}
    Ok(comparison::standstill(&world))
}

/// Reports the first message that was in flight for longer than the challenge allows.
fn check_message_delays(challenge: &Challenge, world: &World) -> Option<Reason> {
    let max_delay_us = challenge.limits.late_us?;
    let trace = world.trace();
    trace.messages.iter().find_map(|message| {
        let ended = (message.ended != MessageRecord::IN_FLIGHT).then_some(message.ended);
        let until = ended.map_or(world.now(), |event| trace.events[event as usize].at);
        let delay_us = until.saturating_sub(trace.events[message.sent as usize].at);
        if delay_us <= max_delay_us || message.from == message.to {
            return None;
        }
        Some(Reason {
            sentence: format!(
                "A message from {} to {} was in flight for {} ms; at most {} ms are allowed.",
                message.from,
                message.to,
                delay_us / 1000,
                max_delay_us / 1000
            ),
            event: ended.or(Some(message.sent)),
        })
    })
}
