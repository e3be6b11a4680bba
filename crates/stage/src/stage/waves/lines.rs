//! The two lines above the stage that name the current waves. Waves pass faster than anyone can read, so a line keeps its
//! wave for a while. Any other kind of message that moves meanwhile is listed by its name alone.

use super::labels::{KindLabel, WaveLabels, WaveLine};
use super::{Priority, Wave};
use crate::stage::scene::Scene;
use crate::stage::traffic::{Telling, Traffic};

/// The least time for which a line keeps a wave while the run plays, ms.
const READING_MS: f64 = 1200.0;
/// The same for a wave that has arrived while the next one of its kind is in flight. Only the fields change then.
const FIELD_READING_MS: f64 = 600.0;
/// The time without a message in flight after which a wave is shown as past, and after which it is removed, ms. The first
/// bridges the gap between two heartbeats, so that their line does not blink.
const PAST_MS: f64 = 200.0;
const EXPIRY_MS: f64 = 3000.0;
/// The time for which a message that has arrived still counts for the route of its wave, ms. Without it, "n2 → all" would
/// shrink with every arrival.
const MEMORY_MS: f64 = 2500.0;

/// A wave that is being shown.
struct Slot {
    /// The time at which it appeared, ms.
    since: f64,
    /// The wave as it was seen recently, each with the time, the latest one last.
    samples: Vec<(f64, Wave)>,
}

impl Slot {
    fn new(wave: &Wave, now: f64) -> Slot {
        Slot { since: now, samples: vec![(now, wave.clone())] }
    }

    fn latest(&self) -> &(f64, Wave) {
        self.samples.last().expect("a slot has a sample")
    }

    fn wave(&self) -> &Wave {
        &self.latest().1
    }

    fn record(&mut self, wave: &Wave, now: f64) {
        self.samples.retain(|(at, earlier)| now - at < MEMORY_MS && earlier != wave);
        self.samples.push((now, wave.clone()));
    }

    fn is_past(&self, now: f64) -> bool {
        now - self.latest().0 >= PAST_MS
    }

    /// Records the current state of its wave, or moves on to the next wave of the same kind.
    fn follow(&mut self, waves: &[Wave], now: f64) {
        if let Some(wave) = waves.iter().find(|wave| wave.key == self.wave().key) {
            self.record(wave, now);
        }
        let Some(successor) = waves.iter().find(|wave| wave.kind == self.wave().kind) else { return };
        let reading_ms = if successor.priority == Priority::News { FIELD_READING_MS } else { READING_MS };
        let is_finished = self.is_past(now) && now - self.since >= reading_ms;
        // Where a heartbeat and an entry have one name, as in Raft, the entry replaces the heartbeat at once.
        let is_superseded = successor.priority == Priority::News && self.wave().priority != Priority::News;
        if is_finished || is_superseded {
            *self = Slot::new(successor, now);
        }
    }

    fn yields_to(&self, successor: &Wave, now: f64) -> bool {
        let matters_more = self.wave().priority < successor.priority && !self.is_past(now);
        !matters_more && now - self.since >= READING_MS
    }

    fn line(&self, scene: &Scene<'_>, now: f64) -> WaveLine {
        let mut wave = self.wave().clone();
        self.samples.iter().for_each(|(_, earlier)| wave.include(earlier));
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
    /// Returns the labels at the real time `now`, ms. While the run is paused or narrated, they depend only on the scene.
    pub fn update(&mut self, scene: &Scene<'_>, telling: Telling<'_>, traffic: &Traffic, now: f64) -> WaveLabels {
        let (scenario, events) = (scene.session.scenario(), scene.session.world().events());
        let run = (scenario.protocol.id, scenario.nodes, scene.session.branch());
        if traffic.still || scene.perspective.is_some() || run != self.run || events < self.events {
            *self = WaveLines::default();
        }
        (self.run, self.events) = (run, events);
        let waves = Wave::all(scene, telling, traffic);
        for slot in &mut self.slots {
            slot.take_if(|slot| now - slot.latest().0 >= EXPIRY_MS);
            if let Some(slot) = slot {
                slot.follow(&waves, now);
            }
        }
        let wanted = choose(&waves, traffic.still);
        for wave in &wanted {
            if let Some(index) = self.free_slot(wave, &wanted, now) {
                self.slots[index] = Some(Slot::new(wave, now));
            }
        }
        self.update_other_kinds(&waves, now);
        if let Some(pointed) = Wave::pointed(scene, telling, traffic) {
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
        let shown = |index: usize| self.slots[index].as_ref().map(Slot::wave);
        if (0..2).filter_map(shown).any(|own| own.key == wave.key) {
            return None;
        }
        let is_wanted = |index: usize| shown(index).is_some_and(|own| wanted.iter().any(|other| other.key == own.key));
        let order = if wave.kind.reply { [1, 0] } else { [0, 1] };
        let mut candidates: Vec<usize> = order.into_iter().filter(|index| !is_wanted(*index)).collect();
        // A name stays on its line.
        if let Some(same) = candidates.iter().find(|index| shown(**index).is_some_and(|own| own.kind == wave.kind)) {
            candidates = vec![*same];
        }
        candidates.into_iter().find(|index| self.slots[*index].as_ref().is_none_or(|slot| slot.yields_to(wave, now)))
    }
}

/// Returns the first wave, and the next one of another kind. While the run plays, a less important wave is left out, because
/// it would occupy the line that the replies to the first one are about to need.
fn choose(waves: &[Wave], is_still: bool) -> Vec<&Wave> {
    let Some((first, others)) = waves.split_first() else { return Vec::new() };
    let other_kind = others.iter().find(|wave| wave.kind != first.kind);
    let second =
        if is_still { other_kind.or(others.first()) } else { other_kind.filter(|own| own.priority == first.priority) };
    // In a still picture, the older wave stands above the newer one.
    second.into_iter().chain([first]).collect()
}
