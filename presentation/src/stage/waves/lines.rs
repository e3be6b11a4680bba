//! The two lines above the stage that name the current waves. Waves pass faster than anyone can read, so a line keeps its
//! wave for a while, and skips those that come and go meanwhile.

use super::{Priority, Wave};
use crate::stage::scene::Scene;
use crate::stage::signs::Sign;
use crate::stage::traffic::{Telling, Traffic};
use crate::stage::words;
use crate::text;

/// The least time for which a line keeps a wave while the run plays, ms.
const READING_MS: f64 = 1200.0;
/// The time without a message in flight after which a wave is shown as past, and after which it is removed, ms. The first
/// bridges the gap between two heartbeats, so that their line does not blink.
const PAST_MS: f64 = 200.0;
const EXPIRY_MS: f64 = 3000.0;
/// The time for which a message that has arrived still counts for the route of its wave, ms. Without it, "n2 → all" would
/// shrink with every arrival.
const MEMORY_MS: f64 = 2500.0;
/// The room for the sign and the gaps of a line, as a multiple of the font's size.
const MARGINS: f64 = 2.3;
/// The room for the message under the pointer, in lines. Wrapping leaves a part of its two lines empty.
const POINTED_LINES: f64 = 1.8;

/// The text of a line.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct WaveLine {
    pub sign: Sign,
    /// The paper's name for the messages.
    pub name: &'static str,
    pub route: String,
    pub fields: Vec<String>,
    /// Whether all of its messages have arrived or are lost.
    pub is_past: bool,
    /// Whether it is the message under the pointer, which has all its fields and takes both lines.
    pub is_pointed: bool,
    /// Shorter forms of the route, the longest first. Replies can do without one, because they return to the node that asked.
    short_routes: Vec<String>,
    /// Whether the first field is the epoch, and whether the last one is a remark and no field of the messages.
    has_epoch: bool,
    has_remark: bool,
}

impl WaveLine {
    fn new(wave: &Wave, scene: &Scene<'_>, is_past: bool) -> WaveLine {
        let mut fields = wave.fields();
        let epoch_word = scene.session.scenario().protocol.epoch_word;
        let has_epoch = epoch_word.zip(fields.first()).is_some_and(|(word, first)| first.starts_with(word));
        let drawn_receiver = if wave.receivers.len() > 1 { wave.drawn_receiver } else { None };
        let remark =
            if is_past { Some(words::EARLIER_WAVE.to_owned()) } else { drawn_receiver.map(words::only_arrows_to) };
        let has_remark = remark.is_some();
        fields.extend(remark);
        WaveLine {
            sign: wave.sign.clone(),
            name: wave.kind.name,
            route: wave.route(),
            fields,
            is_past,
            is_pointed: false,
            short_routes: if wave.kind.reply { vec![wave.destination(), String::new()] } else { Vec::new() },
            has_epoch,
            has_remark,
        }
    }

    /// Returns the line with as much text as fits into `width`. It gives up the remark, the epoch and the route of replies
    /// before it gives up its last field.
    pub fn fitted(&self, width: f64, font: f64) -> WaveLine {
        let lines = if self.is_pointed { POINTED_LINES } else { 1.0 };
        let room = lines * width - MARGINS * font - text::width(self.name, font, true);
        let fits = |line: &WaveLine| text::width(&format!("{}{}", line.route, line.details()), font, false) <= room;
        let with = |route: &str, fields: &[String]| WaveLine {
            route: route.to_owned(),
            fields: fields.to_vec(),
            ..self.clone()
        };
        let mut candidates = vec![self.clone()];
        for count in (0..=self.fields.len() - usize::from(self.has_remark)).rev() {
            let fields = &self.fields[..count];
            candidates.push(with(&self.route, fields));
            if !self.is_pointed {
                let essential = if self.has_epoch && count > 1 { &fields[1..] } else { fields };
                candidates
                    .extend([&self.route].into_iter().chain(&self.short_routes).map(|route| with(route, essential)));
            }
        }
        candidates.into_iter().find(fits).unwrap_or_else(|| with("", &[]))
    }

    /// Returns the fields as they follow the route, as in " · term 1 · A4 at index 12".
    pub fn details(&self) -> String {
        self.fields.iter().map(|field| format!(" · {field}")).collect()
    }
}

/// The wave that a line shows.
struct Slot {
    /// The time at which it took the line, ms.
    since: f64,
    /// The wave as it was seen recently, each with the time, the latest one last.
    samples: Vec<(f64, Wave)>,
}

impl Slot {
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

    fn yields_to(&self, successor: &Wave, now: f64) -> bool {
        let own = self.wave();
        match successor.priority {
            // Where a heartbeat and an entry have one name, as in Raft, only the fields change.
            Priority::News if own.priority != Priority::News && own.kind == successor.kind => true,
            priority if priority > own.priority && !self.is_past(now) => false,
            _ => now - self.since >= READING_MS,
        }
    }

    fn line(&self, scene: &Scene<'_>, now: f64) -> WaveLine {
        let mut wave = self.wave().clone();
        self.samples.iter().for_each(|(_, earlier)| wave.include(earlier));
        WaveLine::new(&wave, scene, self.is_past(now))
    }
}

/// Chooses the waves for the two lines. Requests prefer the first line, and replies the second.
#[derive(Default)]
pub struct WaveLines {
    slots: [Option<Slot>; 2],
    /// The run of the last update: its protocol, its number of nodes and its branch.
    run: (&'static str, u8, usize),
    /// The number of events at the last update.
    events: u32,
}

impl WaveLines {
    /// Returns the lines at the real time `now`, ms. While the run is paused or narrated, they depend only on the scene.
    pub fn update(
        &mut self,
        scene: &Scene<'_>,
        telling: Telling<'_>,
        traffic: &Traffic,
        now: f64,
    ) -> [Option<WaveLine>; 2] {
        let (scenario, events) = (scene.session.scenario(), scene.session.world().events());
        let run = (scenario.protocol.id, scenario.nodes, scene.session.branch());
        if traffic.still || scene.perspective.is_some() || run != self.run || events < self.events {
            self.slots = Default::default();
        }
        (self.run, self.events) = (run, events);
        let waves = Wave::all(scene, telling, traffic);
        for slot in &mut self.slots {
            slot.take_if(|slot| now - slot.latest().0 >= EXPIRY_MS);
            if let Some(slot) = slot
                && let Some(wave) = waves.iter().find(|wave| wave.key == slot.wave().key)
            {
                slot.record(wave, now);
            }
        }
        let wanted = choose(&waves, traffic.still);
        for wave in &wanted {
            if let Some(index) = self.free_slot(wave, &wanted, now) {
                self.slots[index] = Some(Slot { since: now, samples: vec![(now, Wave::clone(wave))] });
            }
        }
        if let Some(pointed) = Wave::pointed(scene, telling, traffic) {
            return [Some(WaveLine { is_pointed: true, ..WaveLine::new(&pointed, scene, false) }), None];
        }
        self.slots.each_ref().map(|slot| Some(slot.as_ref()?.line(scene, now)))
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
