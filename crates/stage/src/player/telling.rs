//! Moves the run from beat to beat, and plays the events in between.

use super::Player;
use super::pace::SLOW;
use crate::beats::{Beat, BeatClaim, Fault, Story};
use crate::state::run;
use consensus_engine::simulation::EventKind;
use serde::{Deserialize, Serialize};

/// The time in which the events before a beat are played, ms: those of a fold, and others.
const FOLD_MS: f64 = 1400.0;
const APPROACH_MS: f64 = 600.0;
/// The time in which the messages of a beat travel to their places, ms.
const TRAVEL_MS: f64 = 500.0;
/// The time for which a beat stays in an election that tells itself: a base, and more for each word, ms.
const READING_MS: f64 = 1200.0;
const WORD_MS: f64 = 130.0;
/// The most beats of such an election.
const ELECTION_BEATS: usize = 20;
/// The most beats from a heal to the removal of the old leader's entries, if they are to tell themselves.
const HEALING_BEATS: usize = 6;
/// The number of events whose beats are computed at once, when the story goes back before its start.
const EARLIER_EVENTS: u32 = 2000;
/// The longest time without news that Next skips to reach the end of a run, µs.
const MAX_IDLE_US: u64 = 2_000_000;

/// Identifies the present beat of a run. The cursor alone does not, because beats depend on where their story begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeatBookmark {
    /// The event at which the story began, and the earlier one to which stepping back has extended it.
    origin: u32,
    start: u32,
    /// The number of beats up to the present one.
    reached: usize,
}

/// A story, and how far it has been told.
pub struct StoryCursor {
    story: Story,
    /// The event at which the story began, before any beats were prepended.
    origin: u32,
    /// The number of beats up to the present one, or up to the one that is being approached.
    reached: usize,
    motion: Motion,
    /// The time since the motion began, ms.
    passed: f64,
    /// Whether it goes on by itself while the run plays.
    automatic: bool,
    /// The most beats that it tells by itself.
    limit: usize,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Motion {
    /// The events before the beat are being played, from this time on, µs.
    Approach(f64),
    /// Its messages travel.
    Travel,
    Rest,
}

impl StoryCursor {
    fn new(story: Story) -> StoryCursor {
        let origin = story.start();
        StoryCursor {
            story,
            origin,
            reached: 0,
            motion: Motion::Rest,
            passed: 0.0,
            automatic: false,
            limit: ELECTION_BEATS,
        }
    }

    pub fn is_automatic(&self) -> bool {
        self.automatic
    }

    fn present(&self) -> Option<&Beat> {
        self.story.known()[..self.reached].last()
    }

    /// Returns whether an election that tells itself has a further beat. It has none if nothing comes of its repetitions.
    fn goes_on(&mut self) -> bool {
        let is_won = self.present().is_some_and(|beat| matches!(beat.claim, BeatClaim::Leads { .. }));
        let is_news = |beat: &Beat| {
            !beat.repeats && !matches!(beat.claim, BeatClaim::Folded(_) | BeatClaim::Violated { .. } | BeatClaim::Ended)
        };
        let folds = self.story.get(self.reached).is_some_and(|beat| beat.folded);
        !is_won && self.reached < self.limit && self.story.get(self.reached + usize::from(folds)).is_some_and(is_news)
    }

    /// Returns whether the next beat is the end of the run, after a long time in which nothing is delivered and no node is
    /// elected. `now` is in µs.
    fn ends_after_idle_time(&mut self, now: u64) -> bool {
        let Some(last) = self.story.get(self.reached).filter(|beat| beat.claim == BeatClaim::Ended) else {
            return false;
        };
        let events = last.events.clone();
        self.story.time(events.end.saturating_sub(1)) > now + MAX_IDLE_US
            && !self.story.has_milestone_from(events.start)
    }

    fn begin(&mut self, motion: Motion) {
        (self.motion, self.passed) = (motion, 0.0);
    }
}

impl Player {
    /// Returns the beats that have been told, the present one last. A node's own view has none: they tell what it cannot know.
    pub fn told(&self) -> &[Beat] {
        let (Some(telling), None) = (&self.telling, self.options.perspective) else { return &[] };
        &telling.story.known()[..telling.reached - usize::from(matches!(telling.motion, Motion::Approach(_)))]
    }

    /// Returns the beat that the stage shows; `None` in free play, and while the events before a beat are played.
    pub fn beat(&self) -> Option<&Beat> {
        self.telling.as_ref().filter(|telling| !matches!(telling.motion, Motion::Approach(_)))?;
        self.told().last()
    }

    /// Returns how far the messages of the present beat have travelled to their places, from 0 to 1.
    pub fn beat_progress(&self) -> f64 {
        let travelling = self.telling.as_ref().filter(|telling| telling.motion == Motion::Travel);
        travelling.map_or(1.0, |telling| (telling.passed / TRAVEL_MS).min(1.0))
    }

    /// Begins to play up to the next beat; [`Player::pause`] goes there at once. Returns false, and pauses, if there is none.
    /// If only a long time of retransmissions or heartbeats is left, the story ends here, and the headline sums up the run.
    pub fn next_beat(&mut self) -> bool {
        self.pause();
        let mut telling = self.take_story();
        // Under a manual scheduler, the time between two events means nothing.
        let world = self.session.world();
        if !world.network().manual() && telling.ends_after_idle_time(world.now()) {
            return false;
        }
        self.telling = Some(telling);
        self.begin_next(|_| true)
    }

    /// Does the same as [`Player::next_beat`], if that beat is `wanted`.
    pub(super) fn begin_next(&mut self, wanted: fn(&Beat) -> bool) -> bool {
        self.pause();
        let cursor = self.session.world().events();
        let mut telling = self.take_story();
        telling.automatic = false;
        if !telling.story.get(telling.reached).is_some_and(wanted) {
            // The run may have been played beyond the last stop of a slide.
            self.telling = telling.present().is_none_or(|beat| beat.events.end >= cursor).then_some(telling);
            return false;
        }
        telling.reached += 1;
        telling.begin(Motion::Approach(self.shown));
        self.telling = Some(telling);
        (self.playing, self.slide.presented, self.last_frame) = (true, true, None);
        true
    }

    /// Takes the story that is being told, or else begins one at the cursor. That of a narrated slide has all its stops.
    /// While the visitor's command is under way, the story begins with that command, and so follows it.
    fn take_story(&mut self) -> StoryCursor {
        let cursor = self.session.world().events();
        self.telling.take().unwrap_or_else(|| {
            let Some(narration) = self.narration() else {
                let start = self.command_start().filter(|start| cursor - start < EARLIER_EVENTS).unwrap_or(cursor);
                let mut story = Story::new(&self.session, start..u32::MAX);
                let is_past = |beat: &Beat| beat.events.end < cursor;
                let reached =
                    (0..).take_while(|place| start < cursor && story.get(*place).is_some_and(is_past)).count();
                return StoryCursor { reached, ..StoryCursor::new(story) };
            };
            let story = Story::of_stops(&self.session, self.beginning(), &narration.stops);
            let earlier = story.known().partition_point(|beat| beat.events.end < cursor);
            let is_at_stop = story.known().get(earlier).is_some_and(|beat| beat.events.end == cursor);
            StoryCursor { reached: earlier + usize::from(is_at_stop), ..StoryCursor::new(story) }
        })
    }

    /// Pauses, and goes to the previous beat or to the [beginning](Player::beginning). Returns false if the cursor is there
    /// already, or before it.
    pub fn previous_beat(&mut self) -> bool {
        self.pause();
        let (cursor, beginning) = (self.session.world().events(), self.beginning());
        let mut telling = self.take_story();
        if telling.reached == 0 && cursor <= beginning {
            self.telling = Some(telling);
            return false;
        }
        while telling.story.start() > beginning && telling.reached <= 1 {
            let start = telling.story.start().saturating_sub(EARLIER_EVENTS).max(beginning);
            telling.reached += telling.story.prepend(&self.session, start);
        }
        // Where the cursor is at no beat, the previous beat is the last one before it.
        telling.reached -= usize::from(telling.present().is_some_and(|beat| beat.events.end >= cursor));
        telling.automatic = false;
        let event = telling.present().map_or(telling.story.start(), |beat| beat.events.end);
        self.navigate(|session| session.seek(event));
        if telling.reached == 0 {
            self.show_at(self.session.scenario().opens_at_us.unwrap_or(0));
        }
        (self.telling, self.slide.presented) = (Some(telling), true);
        true
    }

    /// Returns the bookmark of the last beat that has been told, if there is one.
    #[doc(hidden)]
    pub fn beat_bookmark(&self) -> Option<BeatBookmark> {
        let (telling, reached) = (self.telling.as_ref()?, self.told().len());
        (reached > 0).then_some(BeatBookmark { origin: telling.origin, start: telling.story.start(), reached })
    }

    /// Pauses, and shows the beat of a bookmark again. Does nothing unless that beat ends at the cursor.
    #[doc(hidden)]
    pub fn return_to_beat(&mut self, BeatBookmark { origin, start, reached }: BeatBookmark) {
        let cursor = self.session.world().events();
        let mut telling = StoryCursor::new(Story::new(&self.session, origin..u32::MAX));
        while telling.story.start() > start {
            telling.story.prepend(&self.session, telling.story.start().saturating_sub(EARLIER_EVENTS).max(start));
        }
        let beat = reached.checked_sub(1).and_then(|index| telling.story.get(index));
        if beat.is_some_and(|beat| beat.events.end == cursor) {
            self.pause();
            self.telling = Some(StoryCursor { reached, ..telling });
            self.slide.presented = true;
        }
    }

    /// Tells the story of a slide again up to the first beat at the cursor.
    pub(super) fn resume_telling(&mut self) {
        let (cursor, beginning) = (self.session.world().events(), self.beginning());
        let mut telling = StoryCursor::new(match self.narration() {
            Some(narration) => Story::of_stops(&self.session, beginning, &narration.stops),
            None => Story::new(&self.session, beginning..u32::MAX),
        });
        while telling.present().map_or(beginning, |beat| beat.events.end) < cursor
            && telling.story.get(telling.reached).is_some_and(|beat| !beat.repeats)
        {
            telling.reached += 1;
        }
        self.telling = telling.present().is_some_and(|beat| beat.events.end == cursor).then_some(telling);
    }

    /// Begins to tell what follows the intervention in `event`: the election after the crash of a leader, or what becomes of
    /// the entries of an old leader after a heal.
    pub(super) fn tell_consequences(&mut self, event: u32) {
        let world = self.session.world();
        let is_free = self.watch.is_empty() && self.task.challenge.is_none() && !world.network().manual();
        let has_fallen = run::recent_leaderships(world).any(|led| led.to == Some(world.now()));
        let heals = world.trace().events.get(event as usize).is_some_and(|own| own.kind == EventKind::Heal)
            && run::recent_leaderships(world).filter(|led| led.to.is_none()).count() > 1;
        if !(is_free && (has_fallen || heals) && self.speed <= SLOW && run::is_log(world)) {
            return;
        }
        let mut story = Story::new(&self.session, event..u32::MAX);
        let deposes = |fault: &Fault| fault.led && fault.event.kind == EventKind::Crash;
        let crashes = |beat: &Beat| {
            beat.events.end == world.events()
                && matches!(&beat.claim, BeatClaim::Faults(all) if all.iter().any(deposes))
        };
        let removes = |beat: &Beat| matches!(beat.claim, BeatClaim::Removed { .. });
        let limit = if heals {
            (0..HEALING_BEATS).find(|place| story.get(*place).is_some_and(removes)).map(|place| place + 1)
        } else {
            story.get(0).is_some_and(crashes).then_some(ELECTION_BEATS)
        };
        if let Some(limit) = limit {
            self.telling = Some(StoryCursor { reached: 1, automatic: true, limit, ..StoryCursor::new(story) });
            self.end_narration_in_stall();
        }
    }

    /// Lets a playing run tell itself from the cursor on, if all its messages take equally long. Its rounds would otherwise be
    /// over before anybody has read a word.
    pub fn tell_even_rounds(&mut self) {
        let (scenario, world) = (self.session.scenario(), self.session.world());
        let is_even = scenario.network.min_us == scenario.network.delta_us && !world.network().manual();
        if self.playing && is_even && scenario.clients.is_none() && self.speed <= SLOW && self.next_beat() {
            self.telling.iter_mut().for_each(|telling| telling.automatic = true);
        }
    }

    /// Lets `passed` ms of the present motion pass.
    pub(super) fn advance_telling(&mut self, passed: f64) {
        let Some(telling) = &mut self.telling else { return };
        telling.passed += passed;
        let Some(beat) = telling.present() else { return self.stop() };
        match telling.motion {
            Motion::Approach(from) => {
                let to = telling.story.time(beat.events.end - 1) as f64;
                let part =
                    if to > from { telling.passed / if beat.folded { FOLD_MS } else { APPROACH_MS } } else { 1.0 };
                self.approach((part < 1.0).then_some(from + (to - from) * part));
            }
            Motion::Travel if telling.passed < TRAVEL_MS && !beat.messages.is_empty() => {}
            Motion::Travel => {
                telling.begin(Motion::Rest);
                self.playing = telling.automatic;
            }
            Motion::Rest if telling.passed < READING_MS + WORD_MS * beat.sentence.split(' ').count() as f64 => {}
            Motion::Rest => {
                if telling.goes_on() {
                    telling.reached += 1;
                    telling.begin(Motion::Approach(self.shown));
                } else {
                    self.telling = None;
                }
            }
        }
        self.end_narration_in_stall();
    }

    /// Goes at once to the beat that is being approached, with its messages in their places.
    pub(super) fn finish_motion(&mut self) {
        if self.telling.as_ref().is_some_and(|telling| matches!(telling.motion, Motion::Approach(_))) {
            self.approach(None);
        }
        if let Some(telling) = self.telling.as_mut().filter(|telling| telling.motion == Motion::Travel) {
            telling.begin(Motion::Rest);
        }
    }

    /// Plays the events before the beat up to a time, µs, or all of them.
    fn approach(&mut self, until: Option<f64>) {
        let Some(mut telling) = self.telling.take() else { return };
        let end = telling.present().map_or(0, |beat| beat.events.end);
        while self.session.world().events() < end {
            if until.is_some_and(|until| telling.story.time(self.session.world().events()) as f64 > until) {
                break;
            }
            // Time stops where a lesson or a challenge has waited for an event.
            if !self.session.step() || self.follow() && self.session.world().events() < end {
                return self.stop();
            }
        }
        self.shown = self.shown.max(until.unwrap_or(self.session.world().now() as f64));
        if until.is_none() {
            telling.begin(Motion::Travel);
        }
        self.telling = Some(telling);
    }
}
