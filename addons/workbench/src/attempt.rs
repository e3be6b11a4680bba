//! Executes one scripted run of a student's program, and checks it for failures: a safety violation, a failing handler,
//! missing progress, an unmet goal or too many events.

use crate::cluster::Nodes;
use crate::rules::AnyRule;
use consensus_engine::missing_progress::missing_progress;
use consensus_engine::session::Session;
use consensus_engine::unmet_goal::unmet_goal;
use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::properties::Status;
use consensus_simulation::properties::local_rules::Rule;
use consensus_simulation::scenario::Recording;
use consensus_simulation::simulation::{EndReason, World};

/// The property name that a verdict reports for an unmet goal or `expect` step.
pub(crate) const GOAL: &str = "Goal";
/// The property name that a verdict reports if the program makes a step of the script impossible.
pub(crate) const SCRIPT: &str = "Script";
/// The property name that a verdict reports if the program exceeds the limit on events or computation.
pub(crate) const EFFORT: &str = "Effort";

/// The category of a failure, which determines how its run can be shrunk.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FailureKind {
    /// The last step violates safety or a rule of the exercise, or its handler fails. Timing is irrelevant.
    Safety,
    /// A liveness property is not satisfied by its deadline.
    Progress,
    /// An unmet goal, an impossible script step or an exceeded limit.
    Other,
}

/// Returns whether a run has violated safety or a rule of the exercise, or a handler has failed.
pub(crate) fn is_unsafe(world: &World) -> bool {
    world.monitor().violated().is_some()
        || world.failure().is_some()
        || Nodes::of(world).is_some_and(|nodes| nodes.rule_violation.is_some())
}

/// The property or rule that an unsafe run has violated.
pub(crate) struct Violation {
    pub property: &'static str,
    pub sentence: String,
    /// The source line at which a handler failed.
    pub line: Option<u32>,
}

/// Returns the reason why a run is unsafe, or `None` if it is safe.
pub(crate) fn violation(world: &World) -> Option<Violation> {
    // A Raft rule pinpoints the bug, so it takes precedence over a property that the same event violates.
    let rule_violation = Nodes::of(world).and_then(|nodes| nodes.rule_violation.as_deref());
    let breaks_raft_rule = rule_violation.is_some_and(|broken| matches!(broken.rule, AnyRule::Engine(Rule::Raft(_))));
    if !breaks_raft_rule {
        for property in world.required_properties() {
            if !property.liveness
                && let Status::Violated { why, .. } = property.status
            {
                let sentence = format!("{} is violated: {why}", property.name);
                return Some(Violation { property: property.name, sentence, line: None });
            }
        }
    }

    if let Some(failure) = world.failure() {
        return Some(Violation { property: NO_FAILURE, sentence: failure.sentence, line: failure.line });
    }
    let (property, sentence) = world.broken_rule()?;
    Some(Violation { property, sentence, line: None })
}

/// A failure, with the run that reproduces it.
#[derive(Clone)]
pub(crate) struct Finding {
    pub kind: FailureKind,
    /// The name of the property or rule, or one of [`NO_FAILURE`], [`GOAL`], [`SCRIPT`] and [`EFFORT`].
    pub property: &'static str,
    pub sentence: String,
    pub line: Option<u32>,
    /// The failing run. Its cursor points to the failure, unless the failure shows only at the end.
    pub recording: Recording,
    /// The number of events up to the failure.
    pub events: u32,
}

/// A run that is played event by event.
pub(crate) struct Attempt {
    pub world: World,
    recording: Recording,
    /// The run fails if it needs this many events.
    pub max_events: u64,
    /// The run pauses before this step of its script.
    pause_at: Option<usize>,
}

impl Attempt {
    /// Begins a run, which pauses before the step `pause_at` of its script.
    pub(crate) fn new(
        mut recording: Recording,
        max_events: u64,
        pause_at: Option<usize>,
    ) -> Result<Attempt, SettingsError> {
        let stop = &mut recording.scenario.stop;
        stop.events = Some(stop.max_events().min(max_events));
        Ok(Attempt { world: Session::initial_world(recording.clone())?, recording, max_events, pause_at })
    }

    /// Executes a whole run, and returns its failure, if any.
    pub(crate) fn finish(recording: Recording, max_events: u64) -> Option<Finding> {
        let mut attempt = Attempt::new(recording, max_events, None).ok()?;
        while attempt.step() {}
        attempt.finding()
    }

    /// Executes one event. Returns `false` if the run is over.
    pub(crate) fn step(&mut self) -> bool {
        if is_unsafe(&self.world) {
            return false;
        }
        let Some(step) = self.pause_at else { return self.world.step() };
        // Try the next event on a copy: there is no other way to tell whether it would execute the script step `step`.
        let mut next = self.world.clone();
        let stepped = next.step();
        if next.next_step() > step {
            return false;
        }
        self.world = next;
        stepped
    }

    /// Checks a finished run, and returns its failure, if any.
    pub(crate) fn finding(&self) -> Option<Finding> {
        let world = &self.world;
        if let Some(Violation { property, sentence, line }) = violation(world) {
            return Some(Finding { kind: FailureKind::Safety, line, ..self.new_finding(property, sentence) });
        }
        if u64::from(world.events()) >= self.max_events {
            let max = self.max_events;
            let ms = world.now() / 1000;
            let sentence =
                format!("The run reaches its limit of {max} events after {ms} ms; send fewer messages, or wait longer");
            return Some(self.new_finding(EFFORT, sentence));
        }

        if let Some((property, sentence)) = missing_progress(world) {
            return Some(Finding { kind: FailureKind::Progress, ..self.new_finding(property, sentence) });
        }
        match world.ended()? {
            EndReason::Unmet(_) => Some(self.new_finding(GOAL, unmet_goal(world)?)),
            // Report only the reason, because the index of the step means nothing to a student.
            EndReason::Rejected(_) => {
                Some(self.new_finding(SCRIPT, format!("The run cannot go on: {}", world.failed_step()?.reason)))
            }
            _ => None,
        }
    }

    /// Returns the name of a property whose check gave up without a result, if any.
    pub(crate) fn inconclusive(&self) -> Option<&'static str> {
        Some(self.world.required_properties().into_iter().find(|property| property.is_inconclusive())?.name)
    }

    /// Creates a finding of kind [`FailureKind::Other`] at the current event.
    pub(crate) fn new_finding(&self, property: &'static str, sentence: String) -> Finding {
        let events = self.world.events();
        // The cursor is the event at which a replay opens. A run that has simply reached its end needs none.
        let needs_cursor = self.world.ended().is_none() || self.world.failure().is_some();
        let cursor = needs_cursor.then_some(events.into());
        Finding {
            kind: FailureKind::Other,
            property,
            sentence,
            line: None,
            recording: Recording { cursor, left_at_us: None, ..self.recording.clone() },
            events,
        }
    }
}
