//! The part of a timed run that has faults: the adversary waits for a moment, makes a move, and waits again.

use super::noise::Noise;
use super::shape::{LONG_MS, Move, Shape};
use crate::adversary::draw::Odds;
use crate::adversary::moment::{Moment, Weight};
use crate::adversary::powers::Powers;
use crate::adversary::run::{MS, Run};
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::Random;

/// The longest wait for a moment, and the time without a change that counts as a lull.
const PATIENCE_MS: u64 = 1_500;
const LULL_MS: u64 = 900;
/// The longest of the short waits.
const SOON_MS: u64 = 150;

/// What ends the wait for the next move before its time.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cue {
    None,
    /// A handler at any node, or at this one. The more it changes, the more likely it ends the wait.
    Moment(Option<NodeId>),
    /// A time without changes.
    Lull,
}

/// A timed run while the adversary acts.
#[derive(Clone)]
pub struct Storm {
    pub run: Run,
    pub(super) shape: Shape,
    pub(super) random: Random,
    noise: Noise,
    /// The wait for the next move, and the time of its end, µs.
    wait: Option<(Cue, u64)>,
    moves: u64,
    /// The last handler that has changed something, and the time since which nothing has changed, µs.
    pub(super) last: Option<Moment>,
    quiet_since: u64,
    /// The node whose fault has ended last.
    pub(super) recovering: Option<NodeId>,
    /// A node whose links are cut at present.
    pub(super) cut_off: Option<NodeId>,
    /// The nodes that have crashed or were paused at some time, and whether a link was ever cut.
    pub(super) crashed: NodeSet,
    pub(super) paused: NodeSet,
    pub(super) has_cut: bool,
}

impl Storm {
    /// Begins a run. An error is one sentence.
    pub fn new(powers: &Powers, is_small: bool, mut random: Random) -> Result<Storm, String> {
        let mut scenario = powers.draw_scenario(&mut random);
        if scenario.network.gst_us > 0 && Odds(12).hit(&mut random) {
            let network = &mut scenario.network;
            (network.gst_us, network.loss_ppm, network.duplication_ppm) = (0, 0, 0);
        }
        let mut storm = Storm {
            shape: Shape::draw(powers, scenario.nodes, is_small, &mut random),
            run: Run::new(scenario, &powers.scenario.script)?,
            random,
            noise: Noise::default(),
            wait: None,
            moves: 0,
            last: None,
            quiet_since: 0,
            recovering: None,
            cut_off: None,
            crashed: NodeSet::default(),
            paused: NodeSet::default(),
            has_cut: false,
        };
        storm.draw_wait(powers);
        Ok(storm)
    }

    /// Returns a run with the same past, and with another shape from here on.
    pub fn branch(&self, powers: &Powers, mut random: Random) -> Storm {
        let mut shape = Shape::draw(powers, self.run.size(), true, &mut random);
        shape.moves = self.moves + random.within(0, 4);
        shape.commands = (self.run.commands + random.within(0, 2)).max(1).min(powers.requests);
        Storm { shape, random, wait: None, ..self.clone() }
    }

    /// Executes one event, or makes one decision. Returns `false` if the storm is over.
    pub fn step(&mut self, powers: &Powers) -> bool {
        let end_us = powers.until_ms * MS - 1;
        let has_time = self.run.now() + 2 < end_us && !self.run.is_long();
        let goes_on = self.run.finish_instant() || has_time && self.act(powers, end_us);
        if let Some(moment) = self.run.moment {
            self.react(moment, powers);
        }
        goes_on
    }

    fn act(&mut self, powers: &Powers, end_us: u64) -> bool {
        if let Some(action) = self.noise.next(&mut self.run, &self.shape, end_us, &mut self.random) {
            self.run.perform(&action);
        } else if let Some(action) = self.run.agenda.pop_front() {
            self.run.perform(&action);
        } else if let Some((cue, until_us)) = self.wait {
            let lull_us = if cue == Cue::Lull { self.quiet_since + LULL_MS * MS } else { u64::MAX };
            let waits = self.run.advance(until_us.min(end_us).min(lull_us));
            self.wait = self.wait.filter(|_| waits);
        } else if self.moves < self.shape.moves && !self.shape.choices.is_empty() {
            self.moves += 1;
            let next = self.random.one_of(&self.shape.choices);
            self.make(next, powers);
            self.draw_wait(powers);
        } else if self.run.commands < self.shape.commands.div_ceil(2) {
            self.make(Move::Request, powers);
        } else {
            return false;
        }
        true
    }

    /// Decides whether a handler is the moment for a move.
    fn react(&mut self, moment: Moment, powers: &Powers) {
        let node = moment.node;
        if moment.weight > Weight::Routine {
            (self.last, self.quiet_since) = (Some(moment), self.run.now());
        }
        if moment.is_divisible && self.run.may_tear(node, powers) && self.shape.torn_handlers.hit(&mut self.random) {
            let next = self.random.one_of(&[Move::Crash, Move::Bounce]);
            self.strike(next, node, powers);
        }
        if let Some((Cue::Moment(place), _)) = self.wait
            && place.is_none_or(|place| place == node)
            && Odds([1, 4, 8][moment.weight as usize]).hit(&mut self.random)
        {
            (self.last, self.wait) = (Some(moment), None);
        }
    }

    fn draw_wait(&mut self, powers: &Powers) {
        let patience_ms = PATIENCE_MS.min(powers.until_ms / 4).max(SOON_MS);
        let (random, now) = (&mut self.random, self.run.now());
        let is_absent = self.cut_off.is_some() || self.run.world.up().len() < self.run.size().into();
        let (cue, ms) = match random.below(16) {
            _ if self.shape.has_long_absence && is_absent && self.run.commands >= self.shape.commands.min(1) => {
                self.shape.has_long_absence = false;
                (Cue::None, random.within(LONG_MS, 2 * LONG_MS) << random.below(4))
            }
            0..=2 => (Cue::None, 0),
            // A second fault is worst while the nodes recover from the first.
            3..=8 => (Cue::Moment(self.recovering.filter(|_| random.below(2) == 0)), patience_ms),
            9..=10 => (Cue::None, random.within(1, SOON_MS)),
            11..=13 => (Cue::None, random.within(SOON_MS, patience_ms)),
            _ => (Cue::Lull, 2 * patience_ms),
        };
        (self.wait, self.quiet_since) = (Some((cue, now + ms * MS)), now);
    }
}
