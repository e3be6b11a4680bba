//! One run of a trial, and what is wrong with it.

use crate::goal::unmet_goal;
use consensus_engine::erased::program::NO_FAILURE;
use consensus_engine::properties::Status;
use consensus_engine::scenario::{Recording, Scenario};
use consensus_engine::session::Session;
use consensus_engine::simulation::{EndReason, World};

/// Stands for an `expect` step or a goal where a verdict names a property.
pub const GOAL: &str = "Goal";
/// Stands for a step of a script that the program has made impossible.
pub const SCRIPT: &str = "Script";
/// Stands for a bound on events or work.
pub const EFFORT: &str = "Effort";

/// What is wrong with a run.
#[derive(Clone)]
pub struct Finding {
    /// The property, or the name that stands for another kind of failure.
    pub property: &'static str,
    pub sentence: String,
    pub line: Option<u32>,
    /// The run. It has no cursor if the failure shows only at its end.
    pub recording: Recording,
    /// The number of events up to the failure.
    pub events: u32,
}

/// A run that is played event by event.
pub struct Attempt {
    pub world: World,
    recording: Recording,
    /// The run fails if it needs this many events.
    most_events: u64,
    /// The run pauses before this step of its script.
    pause_at: Option<usize>,
}

impl Attempt {
    /// Begins a run, which pauses before the step `pause_at` of its script.
    pub fn new(mut recording: Recording, most_events: u64, pause_at: Option<usize>) -> Result<Attempt, String> {
        let stop = &mut recording.scenario.stop;
        stop.events = Some(stop.max_events().min(most_events));
        Ok(Attempt { world: Session::start(recording.clone())?, recording, most_events, pause_at })
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.recording.scenario
    }

    /// Executes one event. Returns `false` if the run is over.
    pub fn step(&mut self) -> bool {
        if self.world.monitor().violated().is_some() {
            return false;
        }
        let Some(step) = self.pause_at else { return self.world.step() };
        // Only the next event shows whether the steps before `step` are done.
        let mut next = self.world.clone();
        let stepped = next.step();
        next.next_step() <= step && {
            self.world = next;
            stepped
        }
    }

    /// Judges a run that is over.
    pub fn finding(&self) -> Option<Finding> {
        let world = &self.world;
        let violated = |liveness: bool| {
            world.owed_properties().into_iter().find_map(|property| match property.status {
                Status::Violated { why, .. } if property.liveness == liveness => {
                    Some(self.found(property.name, format!("{} is violated: {why}", property.name)))
                }
                _ => None,
            })
        };
        if let Some(finding) = violated(false) {
            return Some(finding);
        }
        if let Some(failure) = world.failure() {
            return Some(Finding { line: failure.line, ..self.found(NO_FAILURE, failure.sentence) });
        }
        if u64::from(world.events()) >= self.most_events {
            let (most, ms) = (self.most_events, world.now() / 1000);
            let sentence = format!(
                "The run reaches its limit of {most} events after {ms} ms; send fewer messages, or wait longer"
            );
            return Some(self.found(EFFORT, sentence));
        }
        // The number of the step means nothing to a student.
        let reason = |sentence: &str| sentence.split_once(": ").map_or(sentence, |(_, reason)| reason).to_owned();
        violated(true).or_else(|| match world.ended()? {
            EndReason::Unmet(_) => Some(self.found(GOAL, unmet_goal(world)?)),
            EndReason::Refused(why) => Some(self.found(SCRIPT, format!("The run cannot go on: {}", reason(why)))),
            _ => None,
        })
    }

    /// Returns a finding about the run up to its present event.
    pub fn found(&self, property: &'static str, sentence: String) -> Finding {
        let events = self.world.events();
        let cursor = (self.world.ended().is_none() || self.world.failure().is_some()).then_some(events.into());
        Finding {
            property,
            sentence,
            line: None,
            recording: Recording { cursor, left_at_us: None, ..self.recording.clone() },
            events,
        }
    }
}
