//! Copies a run for an experiment, changes what no script step can change, and measures what happens in the copy.

use super::World;
use super::stability::UNKNOWN_TIME;
use crate::scenario::{Action, Disk, Pattern, Scenario, Step, Stop, Verb};
use crate::simulation::disks::Disks;
use crate::simulation::script::{Attempt, Interventions, MessageFault};
use crate::simulation::types::{Options, Stream};
use consensus_protocols::protocol::{NodeId, SettingsError};
use std::sync::Arc;

/// The maximum length of the measured [`Arrival`]s.
const MAX_SAMPLES: usize = 8000;

/// A message between two nodes that was sent after the last fault.
#[derive(Clone, Copy)]
pub(crate) struct Arrival {
    pub from: NodeId,
    pub to: NodeId,
    pub delay_us: u64,
}

impl World {
    /// Returns a copy in which no further fault or repair happens. It has no end, no trace and no property checks.
    pub(crate) fn fork(&self) -> World {
        let mut script = self.remaining_steps();
        script.retain(|step| step.verb.is_proposal());
        let stop = Stop { at_us: None, events: None, quiescent: false };

        let mut copy = self.clone();
        copy.scenario = Arc::new(Scenario { script, stop, ..Scenario::clone(&self.scenario) });
        copy.script.next = 0;
        copy.interventions = Interventions::completed(Arc::default());
        copy.options = Options { trace: false, properties: false };
        copy.ended = None;
        copy.is_out_of_memory = false;
        // The run may have used up the engine's limit on events.
        copy.events = self.scenario.nodes.into();
        copy.byzantine.cancel_if_pending();
        if copy.is_unstable() {
            copy.set_gst(UNKNOWN_TIME);
        }
        copy
    }

    /// Returns a copy without a trace that has executed the faults of its script, or else `max_events` further events.
    pub(crate) fn after_faults(&self, max_events: u32) -> World {
        let mut copy = self.clone();
        copy.options = Options { trace: false, properties: false };
        let limit = copy.events.saturating_add(max_events);
        while !copy.network.manual() && copy.has_node_faults_ahead() && copy.events < limit && copy.step() {}
        copy
    }

    /// Returns the steps that are still to come as optional steps with times, without the expectations.
    pub(crate) fn remaining_steps(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        let mut at = self.now;
        for step in &self.scenario.script[self.script.next..] {
            at = step.at_us.unwrap_or(at).max(at);
            if !matches!(step.verb, Verb::Expect { .. }) && !self.is_overridden(&step.verb) {
                steps.push(Step { at_us: Some(at), verb: step.verb.clone(), optional: true });
            }
        }
        steps
    }

    /// Returns what the script and the user have tried to do so far.
    pub(crate) fn attempts(&self) -> impl Iterator<Item = &Attempt> {
        self.script.attempts.iter()
    }

    /// Returns when a fault last began or ended, in µs. What happens to single messages does not count.
    pub(crate) fn faults_changed_at(&self) -> u64 {
        let byzantine_from = if self.byzantine_nodes().is_empty() { 0 } else { self.byzantine_config().from_us };
        self.disturbances.changed_at.max(self.stabilized_at().unwrap_or(0)).max(byzantine_from)
    }

    /// Returns how often a new command has been delivered; see [`World::last_new_delivery_at`].
    pub(crate) fn new_deliveries(&self) -> u64 {
        self.progress.new_deliveries
    }

    /// Returns the `drop` and `delay` steps that apply to future messages.
    pub(crate) fn message_rules(&self) -> impl Iterator<Item = MessageRule> {
        self.script.rules.iter().filter_map(|rule| match rule.fault {
            MessageFault::Drop => Some(MessageRule { pattern: rule.pattern, delay_us: None }),
            MessageFault::Delay(us) => Some(MessageRule { pattern: rule.pattern, delay_us: Some(us) }),
            MessageFault::Duplicate => None,
        })
    }

    /// Executes an action without recording it as an intervention.
    pub(crate) fn apply(&mut self, action: &Action) {
        self.intervene(action);
    }

    pub(crate) fn remove_message_rule(&mut self, pattern: Pattern) {
        self.script.rules.retain(|rule| rule.pattern != pattern);
    }

    /// Makes messages timely. Unlike a `stabilize` step, this does not end their loss.
    pub(crate) fn remove_lateness(&mut self) {
        self.network.loses_after_gst = self.is_unstable();
        if let Some(verb) = self.step_to_usual_delays() {
            self.apply(&Action::Step(verb));
        } else if let Some(usual) = &mut self.network.lateness {
            // Removing it altogether would also make the timers inexact.
            usual.share_ppm = 0;
        }
    }

    pub(crate) fn remove_loss(&mut self) {
        self.network.config.loss_ppm = 0;
    }

    pub(crate) fn use_default_disks(&mut self) {
        let wiped = self.wiped();
        Arc::make_mut(&mut self.scenario).disk = Disk::default();
        self.disks = Disks::new(&self.scenario);
        wiped.iter().for_each(|node| self.disks.note_wiped(node));
    }

    /// Gives the running nodes other settings. Timers that are already armed keep their durations.
    pub(crate) fn reconfigure(&mut self, change: impl FnOnce(&mut Scenario)) -> Result<(), SettingsError> {
        change(Arc::make_mut(&mut self.scenario));
        self.cluster.reconfigure(&self.scenario.setup())
    }

    /// Draws all further delays, timeouts and coins from `seed`.
    pub(crate) fn reseed(&mut self, seed: u64) {
        self.network.random = Stream::Network.of(seed);
        self.timer_random = Stream::Timers.of(seed);
        self.choose_random = World::choices(seed);
    }

    pub(crate) fn start_measuring(&mut self) {
        self.measurements = Some(Vec::new());
    }

    pub(crate) fn take_measurements(&mut self) -> Vec<Arrival> {
        self.measurements.take().unwrap_or_default()
    }

    #[inline(always)]
    pub(super) fn measure_arrival(&mut self, slot: u32) {
        let Some(measurements) = &mut self.measurements else { return };
        let flight = &self.traffic[slot];
        let is_relevant = flight.from != flight.to && flight.sent_at > self.disturbances.changed_at;
        if is_relevant && measurements.len() < MAX_SAMPLES {
            measurements.push(Arrival { from: flight.from, to: flight.to, delay_us: self.now - flight.sent_at });
        }
    }
}

/// A script step that drops or delays the messages that match a pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MessageRule {
    pub pattern: Pattern,
    /// The added delay, or `None` if the messages are dropped.
    pub delay_us: Option<u64>,
}
