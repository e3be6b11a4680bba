//! The first phase of a timed random run, in which the adversary (the fuzzer) injects faults. It alternates between
//! waiting and making a *move*: a fault, a repair or a burst of client requests.
//!
//! For example: wait until a node becomes leader, crash it, wait 100 ms, restart it. The `FaultBudget` holds the
//! exercise's limits, and the `Profile` holds the probabilities and counts that were drawn for this run.

use super::message_faults::MessageFaults;
use super::profile::{LONG_OUTAGE_MS, Move, Profile};
use crate::adversary::budget::FaultBudget;
use crate::adversary::draw::Chance;
use crate::adversary::handler_summary::{HandlerSummary, Impact};
use crate::adversary::run::{MS, Run};
use consensus_protocols::protocol::{NodeId, NodeSet, SettingsError};
use consensus_simulation::simulation::Random;

/// The maximum duration of an ordinary wait.
const MAX_WAIT_MS: u64 = 1_500;
/// The cluster counts as quiet after this long without a change.
const QUIET_MS: u64 = 900;
/// The maximum duration of a short wait.
const SHORT_WAIT_MS: u64 = 150;

/// What can end a wait early.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Trigger {
    None,
    /// A handler runs at the given node, or at any node if `None`. The more it changes, the more likely the wait ends.
    Handler(Option<NodeId>),
    /// Nothing changes for [`QUIET_MS`].
    Quiet,
}

/// A pause between two moves, which lasts until `until_us` unless its trigger ends it earlier.
#[derive(Clone, Copy)]
struct Wait {
    trigger: Trigger,
    until_us: u64,
}

/// A timed run during fault injection.
#[derive(Clone)]
pub(crate) struct FaultPhase {
    pub run: Run,
    pub(super) profile: Profile,
    pub(super) random: Random,
    message_faults: MessageFaults,
    wait: Option<Wait>,
    /// The number of moves made so far.
    moves: u64,
    /// The last handler that changed something or ended a wait.
    pub(super) last_active: Option<HandlerSummary>,
    /// The time of the last change, or the start of the current wait if that is later.
    quiet_since_us: u64,
    /// The node that was most recently restarted, resumed or reconnected.
    pub(super) recovering: Option<NodeId>,
    /// The target of the latest partition or link failure, until the network is healed.
    pub(super) cut_off: Option<NodeId>,
    /// The nodes that the adversary has ever crashed.
    pub(super) crashed: NodeSet,
    /// The nodes that the adversary has ever paused.
    pub(super) paused: NodeSet,
    /// Whether the adversary has ever cut a link or partitioned the network.
    pub(super) has_cut: bool,
}

impl FaultPhase {
    /// Starts a run from scratch. With `is_small`, it has only a few moves and commands.
    pub(crate) fn new(budget: &FaultBudget, is_small: bool, mut random: Random) -> Result<FaultPhase, SettingsError> {
        let mut scenario = budget.draw_scenario(&mut random);
        // Most runs use a reliable network, so that all faults are explicit steps of the script.
        if scenario.network.gst_us > 0 && Chance::in_16(12).occurs(&mut random) {
            let network = &mut scenario.network;
            network.gst_us = 0;
            network.loss_ppm = 0;
            network.duplication_ppm = 0;
        }
        let mut phase = FaultPhase {
            profile: Profile::draw(budget, scenario.nodes, is_small, &mut random),
            run: Run::new(scenario, &budget.scenario.script)?,
            random,
            message_faults: MessageFaults::default(),
            wait: None,
            moves: 0,
            last_active: None,
            quiet_since_us: 0,
            recovering: None,
            cut_off: None,
            crashed: NodeSet::default(),
            paused: NodeSet::default(),
            has_cut: false,
        };
        phase.draw_wait(budget);
        Ok(phase)
    }

    /// Returns a copy of this run that continues for a few more moves with new random parameters.
    pub(crate) fn branch(&self, budget: &FaultBudget, mut random: Random) -> FaultPhase {
        let is_small = true;
        let mut profile = Profile::draw(budget, self.run.size(), is_small, &mut random);
        profile.moves = self.moves + random.within(0, 4);
        profile.commands = (self.run.commands + random.within(0, 2)).max(1).min(budget.requests);
        FaultPhase { profile, random, wait: None, ..self.clone() }
    }

    /// Executes one event, or makes one decision. Returns `false` if the phase is over.
    pub(crate) fn step(&mut self, budget: &FaultBudget) -> bool {
        let end_us = budget.until_ms * MS - 1;
        // `Run::perform` schedules an action up to 2 µs ahead.
        let has_time = self.run.now() + 2 < end_us && !self.run.is_too_long();
        let continues = self.run.step_if_due() || (has_time && self.act(budget, end_us));
        if let Some(handler) = self.run.last_handler {
            self.react(handler, budget);
        }
        continues
    }

    /// Performs a pending action, continues to wait, or makes the next move. Returns `false` if nothing is left to do.
    fn act(&mut self, budget: &FaultBudget, end_us: u64) -> bool {
        if let Some(action) = self.message_faults.next_fault(&mut self.run, &self.profile, end_us, &mut self.random) {
            self.run.perform(&action);
        } else if let Some(action) = self.run.queue.pop_front() {
            self.run.perform(&action);
        } else if let Some(Wait { trigger, until_us }) = self.wait {
            let quiet_us = if trigger == Trigger::Quiet { self.quiet_since_us + QUIET_MS * MS } else { u64::MAX };
            let stepped = self.run.advance(until_us.min(end_us).min(quiet_us));
            if !stepped {
                self.wait = None;
            }
        } else if self.moves < self.profile.moves && !self.profile.choices.is_empty() {
            self.moves += 1;
            let next = self.random.one_of(&self.profile.choices);
            self.make_move(next, budget);
            self.draw_wait(budget);
        } else if self.run.commands < self.profile.commands.div_ceil(2) {
            // The moves are used up. Send at least half of the planned commands, so that there is progress to check.
            self.make_move(Move::Request, budget);
        } else {
            return false;
        }
        true
    }

    /// Reacts to a handler that has just run: may crash its node during a disk write, and may end the current wait.
    fn react(&mut self, handler: HandlerSummary, budget: &FaultBudget) {
        let node = handler.node;
        if handler.impact > Impact::Routine {
            self.last_active = Some(handler);
            self.quiet_since_us = self.run.now();
        }
        if handler.is_interruptible
            && self.run.can_crash_in_write(node, budget)
            && self.profile.crash_in_write.occurs(&mut self.random)
        {
            let next = self.random.one_of(&[Move::Crash, Move::Reboot]);
            self.apply_move(next, node, budget);
        }
        let trigger_chance = match handler.impact {
            Impact::Routine => Chance::in_16(1),
            Impact::Change => Chance::in_16(4),
            Impact::Milestone => Chance::HALF,
        };
        if let Some(Wait { trigger: Trigger::Handler(watched), .. }) = self.wait
            && watched.is_none_or(|watched| watched == node)
            && trigger_chance.occurs(&mut self.random)
        {
            self.last_active = Some(handler);
            self.wait = None;
        }
    }

    /// Chooses how long to wait before the next move, and what may end the wait early.
    fn draw_wait(&mut self, budget: &FaultBudget) {
        let max_wait_ms = MAX_WAIT_MS.min(budget.until_ms / 4).max(SHORT_WAIT_MS);
        let random = &mut self.random;
        let now = self.run.now();
        let has_outage = self.cut_off.is_some() || self.run.world.up().len() < self.run.size().into();
        let has_sent_commands = self.run.commands >= self.profile.commands.min(1);

        // The width of each range is the probability of that kind of wait, in sixteenths.
        let (trigger, wait_ms) = match random.below(16) {
            _ if self.profile.has_long_outage && has_outage && has_sent_commands => {
                // Once per run, let an outage last 1 to 16 times `LONG_OUTAGE_MS`.
                self.profile.has_long_outage = false;
                (Trigger::None, random.within(LONG_OUTAGE_MS, 2 * LONG_OUTAGE_MS) << random.below(4))
            }
            0..=2 => (Trigger::None, 0),
            3..=8 => {
                // A second fault is most harmful while a node recovers from the first.
                let watches_recovery = self.recovering.is_some() && random.below(2) == 0;
                let watched = if watches_recovery { self.recovering } else { None };
                (Trigger::Handler(watched), max_wait_ms)
            }
            9..=10 => (Trigger::None, random.within(1, SHORT_WAIT_MS)),
            11..=13 => (Trigger::None, random.within(SHORT_WAIT_MS, max_wait_ms)),
            _ => (Trigger::Quiet, 2 * max_wait_ms),
        };
        self.wait = Some(Wait { trigger, until_us: now + wait_ms * MS });
        self.quiet_since_us = now;
    }
}
