//! Chooses what the two summary lines above the nodes show over time. Each line describes a *wave*: a set of messages
//! of one kind about one subject, such as a broadcast.
//!
//! Waves pass faster than anyone can read, so a line keeps its wave for a minimum time. Other kinds of message that
//! move in the meantime are listed by name only. All times in this file are real time, not simulated time.
//!
//! A wave is *past* shortly after its last message has arrived, and its line then says so. It *expires* later, which
//! clears the line.

use super::labels::{KindLabel, WaveLabels, WaveLine};
use super::{Priority, Wave};
use crate::scene::Scene;
use crate::traffic::{FrameState, Traffic};

/// The minimum time for which a line keeps a wave during playback, ms.
const READING_MS: f64 = 1200.0;
/// The shorter minimum that applies if the next wave is of the same kind, so that only the fields change, ms.
const FIELD_READING_MS: f64 = 600.0;
/// The time without a message in flight after which a wave is shown as past, ms. It bridges the gap between two
/// heartbeats, so that their line does not blink.
const PAST_MS: f64 = 200.0;
/// The time without a message in flight after which a wave is removed, ms.
const EXPIRY_MS: f64 = 3000.0;
/// The time for which a message that has arrived still counts for the route of its wave, ms. Without it, "n2 → all"
/// would shrink with every arrival.
const MEMORY_MS: f64 = 2500.0;

/// The state of a wave at the time `at`, ms.
struct Sample {
    at: f64,
    wave: Wave,
}

/// A wave that is being shown.
struct Slot {
    /// The time at which it appeared, ms.
    since: f64,
    /// Recent snapshots of the wave with their times, the oldest first.
    samples: Vec<Sample>,
}

impl Slot {
    fn new(wave: &Wave, now: f64) -> Slot {
        Slot { since: now, samples: vec![Sample { at: now, wave: wave.clone() }] }
    }

    fn latest(&self) -> &Sample {
        self.samples.last().expect("a slot has a sample")
    }

    fn wave(&self) -> &Wave {
        &self.latest().wave
    }

    fn record(&mut self, wave: &Wave, now: f64) {
        self.samples.retain(|sample| now - sample.at < MEMORY_MS && sample.wave != *wave);
        self.samples.push(Sample { at: now, wave: wave.clone() });
    }

    fn is_past(&self, now: f64) -> bool {
        now - self.latest().at >= PAST_MS
    }

    /// Records the current state of this slot's wave, or switches to the next wave of the same kind.
    fn advance(&mut self, waves: &[Wave], now: f64) {
        if let Some(wave) = waves.iter().find(|wave| wave.key == self.wave().key) {
            self.record(wave, now);
        }
        let Some(successor) = waves.iter().find(|wave| wave.kind == self.wave().kind) else { return };
        let reading_ms = if successor.priority == Priority::News { FIELD_READING_MS } else { READING_MS };
        let is_finished = self.is_past(now) && now - self.since >= reading_ms;
        // If heartbeats and new entries use the same kind of message, as in Raft, entries replace a heartbeat at once.
        let is_superseded = successor.priority == Priority::News && self.wave().priority != Priority::News;
        if is_finished || is_superseded {
            *self = Slot::new(successor, now);
        }
    }

    /// Returns whether `successor` may take over this slot.
    fn can_be_replaced_by(&self, successor: &Wave, now: f64) -> bool {
        // A smaller priority is more important: new information, then routine messages, then those in an inbox.
        let matters_more = self.wave().priority < successor.priority && !self.is_past(now);
        !matters_more && now - self.since >= READING_MS
    }

    /// Returns the text for the wave, merged over its recent snapshots.
    fn line(&self, scene: &Scene<'_>, now: f64) -> WaveLine {
        let mut wave = self.wave().clone();
        for sample in &self.samples {
            wave.include(&sample.wave);
        }
        WaveLine::new(&wave, scene, self.is_past(now))
    }

    fn kind_label(&self, now: f64) -> KindLabel {
        let wave = self.wave();
        KindLabel { sign: wave.sign.clone(), name: wave.kind.name, is_past: self.is_past(now) }
    }
}

/// Chooses the waves for the two lines. Requests prefer the first line, and replies the second.
#[derive(Default)]
pub struct WaveLines {
    slots: [Option<Slot>; 2],
    /// The latest wave of each kind that has no line.
    other_kinds: Vec<Slot>,
    /// The run of the last update: its protocol, its number of nodes and its branch.
    run: (&'static str, u8, usize),
    /// The number of events at the last update.
    events: u32,
}

impl WaveLines {
    /// Returns the labels at the real time `now`, ms. While the run is paused or narrated, they depend only on the
    /// scene.
    pub fn update(
        &mut self,
        scene: &Scene<'_>,
        frame_state: FrameState<'_>,
        traffic: &Traffic,
        now: f64,
    ) -> WaveLabels {
        let scenario = scene.session.scenario();
        let events = scene.session.world().events();
        let run = (scenario.protocol.id, scenario.nodes, scene.session.branch());
        // Earlier waves are only kept while the global view of one run plays forwards.
        if traffic.still || scene.perspective.is_some() || run != self.run || events < self.events {
            *self = WaveLines::default();
        }
        self.run = run;
        self.events = events;
        let waves = Wave::all(scene, frame_state, traffic);
        for slot in &mut self.slots {
            slot.take_if(|slot| now - slot.latest().at >= EXPIRY_MS);
            if let Some(slot) = slot {
                slot.advance(&waves, now);
            }
        }
        let wanted = choose(&waves, traffic.still);
        for wave in &wanted {
            if let Some(index) = self.free_slot(wave, &wanted, now) {
                self.slots[index] = Some(Slot::new(wave, now));
            }
        }
        self.update_other_kinds(&waves, now);
        if let Some(pointed) = Wave::pointed(scene, frame_state, traffic) {
            return WaveLabels { lines: [Some(WaveLine::pointed(&pointed, scene)), None], other_kinds: Vec::new() };
        }
        WaveLabels {
            lines: self.slots.each_ref().map(|slot| Some(slot.as_ref()?.line(scene, now))),
            other_kinds: self.other_kinds.iter().map(|slot| slot.kind_label(now)).collect(),
        }
    }

    /// Lists the kinds of the moving messages that have no line, except for heartbeats.
    fn update_other_kinds(&mut self, waves: &[Wave], now: f64) {
        let has_line = |wave: &Wave| self.slots.iter().flatten().any(|slot| slot.wave().kind == wave.kind);
        // The most important wave of a kind is recorded last, so the label shows its sign.
        for wave in waves.iter().rev().filter(|wave| wave.needs_name() && !has_line(wave)) {
            match self.other_kinds.iter_mut().find(|slot| slot.wave().kind == wave.kind) {
                Some(slot) => slot.record(wave, now),
                None => self.other_kinds.push(Slot::new(wave, now)),
            }
        }
        let has_expired = |slot: &Slot| slot.is_past(now) && now - slot.since >= READING_MS;
        self.other_kinds.retain(|slot| !has_line(slot.wave()) && !has_expired(slot));
    }

    /// Returns the index of the line that `wave` can take, or `None` if it has a line already or must wait for one.
    fn free_slot(&self, wave: &Wave, wanted: &[&Wave], now: f64) -> Option<usize> {
        if self.slots.iter().flatten().any(|slot| slot.wave().key == wave.key) {
            return None;
        }

        let preference: [usize; 2] = if wave.kind.reply { [1, 0] } else { [0, 1] };
        let mut free_lines = Vec::new();
        for index in preference {
            let Some(slot) = &self.slots[index] else {
                free_lines.push(index);
                continue;
            };
            let is_still_wanted = wanted.iter().any(|other| other.key == slot.wave().key);
            if is_still_wanted {
                continue;
            }
            let is_free = slot.can_be_replaced_by(wave, now);
            if slot.wave().kind == wave.kind {
                // Keep a message kind on the line that already shows it, even if the wave has to wait.
                return is_free.then_some(index);
            }
            if is_free {
                free_lines.push(index);
            }
        }
        free_lines.first().copied()
    }
}

/// Returns up to two waves to show: the most important one, and preferably the next one of another kind. During
/// playback, a wave of lower priority is left out, because it would occupy the line that the replies to the first wave
/// are about to need.
fn choose(waves: &[Wave], is_still: bool) -> Vec<&Wave> {
    let Some((first, others)) = waves.split_first() else { return Vec::new() };
    let other_kind = others.iter().find(|wave| wave.kind != first.kind);
    let second = if is_still {
        other_kind.or(others.first())
    } else {
        other_kind.filter(|wave| wave.priority == first.priority)
    };
    // `waves` lists newer waves first. Reverse the two, so that a paused picture shows the older one on top.
    second.into_iter().chain([first]).collect()
}
