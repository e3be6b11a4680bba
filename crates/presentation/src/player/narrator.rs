//! Narrates a run step by step, and animates the events in between.
//!
//! A *beat* is one narrated step, and a *story* is the sequence of beats from a given event on. A *folded* beat sums up
//! repetitions, such as several failed elections. The visitor usually steps through the story, but after some
//! interventions, such as crashing the leader, it advances automatically.
//!
//! A beat is animated in three phases: its events are played, its messages move, and it rests to be read. A lecture
//! slide can pick some of the beats as its *stops*, and then skips the others. The *cursor* is the number of events
//! executed so far.

use super::Player;
use super::pace::SLOW;
use consensus_narration::beats::latest::is_after_action_by_hand;
use consensus_narration::beats::{Beat, BeatClaim, Fault, Story};
use consensus_simulation::simulation::EventKind;
use consensus_views::state::origin::is_authored;
use consensus_views::state::run;
use serde::{Deserialize, Serialize};

/// The real time in which the events of a folded beat are played, ms.
const FOLD_MS: f64 = 1400.0;
/// The real time in which the events of any other beat are played, ms.
const APPROACH_MS: f64 = 600.0;
/// The real time in which the messages of a beat move to their displayed positions, ms.
const TRAVEL_MS: f64 = 500.0;
/// The base time for which an automatic narration shows a beat, ms.
const READING_MS: f64 = 1200.0;
/// The additional time for each word of the beat, ms.
const WORD_MS: f64 = 130.0;
/// The maximum number of beats in an automatic narration.
const MAX_AUTOMATIC_BEATS: usize = 20;
/// The real time in which a run is narrated from its start to its first commit, ms.
const FIRST_ELECTION_MS: f64 = 13_000.0;
/// A healed partition is narrated only if the old leader's entries are removed within this many beats.
const MAX_HEALING_BEATS: usize = 6;
/// The number of events whose beats are computed at once, when the story goes back before its start.
const LOOKBACK_EVENTS: u32 = 2000;
/// The longest uneventful time that [`Player::next_beat`] skips to reach the end of a run, µs.
const MAX_IDLE_US: u64 = 2_000_000;

/// Identifies the current beat. The event number alone does not, because beats depend on where their story begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeatBookmark {
    /// The event at which the story originally began.
    origin: u32,
    /// The event to which stepping back has extended the story.
    start: u32,
    /// The number of beats up to the current one.
    reached: usize,
}

/// A story, the current beat in it, and the state of that beat's animation.
#[derive(Clone)]
pub(crate) struct Narrator {
    story: Story,
    /// The event at which the story began, before any beats were prepended.
    origin: u32,
    /// The number of beats up to the current one, or up to the one that is being approached.
    reached: usize,
    motion: Motion,
    /// The time since the motion began, ms.
    elapsed_ms: f64,
    /// Whether the story advances automatically during playback.
    automatic: bool,
    /// The maximum number of beats to narrate automatically.
    limit: usize,
    /// For the narration of a first election, the factor by which it is sped up.
    haste: Option<f64>,
}

/// The phase of a beat's animation.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Motion {
    /// The events before the beat are being played, from this time on, µs.
    Approach(f64),
    /// The beat's messages are moving.
    Travel,
    /// The animation has finished, and the beat can be read.
    Rest,
}

impl Narrator {
    fn new(story: Story) -> Narrator {
        let origin = story.start();
        Narrator {
            story,
            origin,
            reached: 0,
            motion: Motion::Rest,
            elapsed_ms: 0.0,
            automatic: false,
            limit: MAX_AUTOMATIC_BEATS,
            haste: None,
        }
    }

    pub(crate) fn is_automatic(&self) -> bool {
        self.automatic
    }

    fn current_beat(&self) -> Option<&Beat> {
        self.story.known()[..self.reached].last()
    }

    /// Returns whether an automatic narration should continue. After a fault, it ends once a leader is elected,
    /// and shows a folded beat only if something new follows it.
    fn should_continue(&mut self) -> bool {
        if self.haste.is_some() {
            return self.reached < self.limit;
        }
        let leader_elected = self.current_beat().is_some_and(|beat| matches!(beat.claim, BeatClaim::Leads { .. }));
        let is_new = |beat: &Beat| {
            !beat.repeats && !matches!(beat.claim, BeatClaim::Folded(_) | BeatClaim::Violated { .. } | BeatClaim::Ended)
        };
        let next_is_folded = self.story.get(self.reached).is_some_and(|beat| beat.folded);
        let next_unfolded = if next_is_folded { self.reached + 1 } else { self.reached };
        !leader_elected && self.reached < self.limit && self.story.get(next_unfolded).is_some_and(is_new)
    }

    /// Returns whether the next beat is the end of the run, after a long time in which nothing is delivered and no node
    /// is elected. `now` is in µs.
    fn ends_after_idle_time(&mut self, now: u64) -> bool {
        let Some(last) = self.story.get(self.reached).filter(|beat| beat.claim == BeatClaim::Ended) else {
            return false;
        };
        let events = last.events.clone();
        self.story.time(events.end.saturating_sub(1)) > now + MAX_IDLE_US
            && !self.story.has_milestone_from(events.start)
    }

    fn begin(&mut self, motion: Motion) {
        self.motion = motion;
        self.elapsed_ms = 0.0;
    }

    fn is_approaching(&self) -> bool {
        matches!(self.motion, Motion::Approach(_))
    }
}

impl Player {
    /// Returns the beats narrated so far, ending with the current one. There are none from a single node's perspective,
    /// where they would reveal what that node cannot know.
    pub fn narrated_beats(&self) -> &[Beat] {
        if self.options.perspective.is_some() {
            return &[];
        }
        let Some(narrator) = &self.narrator else { return &[] };
        let count = if narrator.is_approaching() { narrator.reached - 1 } else { narrator.reached };
        &narrator.story.known()[..count]
    }

    /// Returns the displayed beat, or `None` in continuous playback and while the events before a beat are played.
    pub fn beat(&self) -> Option<&Beat> {
        if self.narrator.as_ref()?.is_approaching() {
            return None;
        }
        self.narrated_beats().last()
    }

    /// Returns the progress of the current beat's message animation, from 0 to 1.
    pub fn beat_progress(&self) -> f64 {
        let travelling = self.narrator.as_ref().filter(|narrator| narrator.motion == Motion::Travel);
        travelling.map_or(1.0, |narrator| (narrator.elapsed_ms / TRAVEL_MS).min(1.0))
    }

    /// Begins to play up to the next beat; [`Player::pause`] goes there at once. Returns false, and pauses, if there is
    /// none. If only a long time of retransmissions or heartbeats is left, the story ends here, and the headline sums
    /// up the run.
    pub fn next_beat(&mut self) -> bool {
        if !self.captions().is_empty() {
            return self.play_to_next_caption();
        }
        if self.lanes.is_some() {
            return self.next_beat_in_lanes();
        }
        self.pause();
        let mut narrator = self.take_narrator();
        // Under a manual scheduler, the time between two events means nothing.
        let world = self.session.world();
        if !world.network().manual() && narrator.ends_after_idle_time(world.now()) {
            return false;
        }
        self.narrator = Some(narrator);
        self.begin_next(|_| true)
    }

    /// Starts playing up to the next beat if `wanted` accepts it. Otherwise pauses and returns false.
    pub(super) fn begin_next(&mut self, wanted: fn(&Beat) -> bool) -> bool {
        self.pause();
        let cursor = self.session.world().events();
        let mut narrator = self.take_narrator();
        narrator.automatic = false;
        if !narrator.story.get(narrator.reached).is_some_and(wanted) {
            // Drop the story if the run has been played beyond the last stop of a slide.
            if narrator.current_beat().is_none_or(|beat| beat.events.end >= cursor) {
                self.narrator = Some(narrator);
            }
            return false;
        }
        narrator.reached += 1;
        narrator.begin(Motion::Approach(self.shown));
        self.narrator = Some(narrator);
        self.playing = true;
        self.slide.presented = true;
        self.last_frame = None;
        true
    }

    /// Takes the current story out of the player, or else creates one. A narrated slide's story consists of its stops.
    /// Any other story begins at the visitor's command if one is in progress, and otherwise at the current event.
    fn take_narrator(&mut self) -> Narrator {
        if let Some(narrator) = self.narrator.take() {
            return narrator;
        }
        let cursor = self.session.world().events();
        let is_past = |beat: &Beat| beat.events.end < cursor;
        if self.narration().is_some() {
            let story = self.story_from(self.beginning());
            let earlier = story.known().partition_point(is_past);
            let is_at_stop = story.known().get(earlier).is_some_and(|beat| beat.events.end == cursor);
            return Narrator { reached: earlier + usize::from(is_at_stop), ..Narrator::new(story) };
        }
        let start = self.command_start().filter(|start| cursor - start < LOOKBACK_EVENTS).unwrap_or(cursor);
        let mut story = Story::new(&self.session, start..u32::MAX);
        let mut reached = 0;
        while start < cursor && story.get(reached).is_some_and(is_past) {
            reached += 1;
        }
        Narrator { reached, ..Narrator::new(story) }
    }

    /// Pauses, and goes to the previous beat or to the [beginning](Player::beginning). Returns false if the cursor is
    /// there already, or before it.
    pub fn previous_beat(&mut self) -> bool {
        if !self.captions().is_empty() {
            return self.previous_caption();
        }
        if self.lanes.is_some() {
            return self.previous_beat_in_lanes();
        }
        self.pause();
        let cursor = self.session.world().events();
        let beginning = self.beginning();
        let mut narrator = self.take_narrator();
        if narrator.reached == 0 && cursor <= beginning {
            self.narrator = Some(narrator);
            return false;
        }

        // Extend the story backwards until it has a beat before the current one.
        while narrator.story.start() > beginning && narrator.reached <= 1 {
            let start = narrator.story.start().saturating_sub(LOOKBACK_EVENTS).max(beginning);
            narrator.reached += narrator.story.prepend(&self.session, start);
        }
        // If the run is already past the current beat, that beat is the one to go back to.
        if narrator.current_beat().is_some_and(|beat| beat.events.end >= cursor) {
            narrator.reached -= 1;
        }
        narrator.automatic = false;
        let event = narrator.current_beat().map_or(narrator.story.start(), |beat| beat.events.end);
        self.navigate(|session| session.seek(event));
        if narrator.reached == 0 {
            self.show_at(self.session.scenario().opens_at_us.unwrap_or(0));
        }
        self.narrator = Some(narrator);
        self.slide.presented = true;
        self.move_waiting_messages();
        true
    }

    /// At a stop after an action by hand, moves the messages to their receivers, where their author saw them wait.
    fn move_waiting_messages(&mut self) {
        if self.beat().is_some_and(|beat| beat.is_exact) && is_after_action_by_hand(self.session.world()) {
            let (now, resting) = (self.session.world().now() as f64, self.resting_time() as f64);
            self.shown = self.shown.max(now + (resting - now) * self.beat_progress());
        }
    }

    /// Returns the bookmark of the last narrated beat, if there is one.
    pub fn beat_bookmark(&self) -> Option<BeatBookmark> {
        let narrator = self.narrator.as_ref()?;
        let reached = self.narrated_beats().len();
        (reached > 0).then_some(BeatBookmark { origin: narrator.origin, start: narrator.story.start(), reached })
    }

    /// Pauses, and shows the beat of a bookmark again. Does nothing unless that beat ends at the cursor.
    pub fn return_to_beat(&mut self, BeatBookmark { origin, start, reached }: BeatBookmark) {
        let cursor = self.session.world().events();
        let mut narrator = Narrator::new(self.story_from(origin));
        while narrator.story.start() > start {
            narrator.story.prepend(&self.session, narrator.story.start().saturating_sub(LOOKBACK_EVENTS).max(start));
        }
        let beat = reached.checked_sub(1).and_then(|index| narrator.story.get(index));
        if beat.is_some_and(|beat| beat.events.end == cursor) {
            self.pause();
            self.narrator = Some(Narrator { reached, ..narrator });
            self.move_waiting_messages();
            self.slide.presented = true;
        }
    }

    /// Returns the author's stops if there are any, and otherwise all beats from the event `start` on.
    fn story_from(&self, start: u32) -> Story {
        match self.narration() {
            Some(narration) => Story::of_stops(&self.session, self.beginning(), &narration.stops),
            None => Story::new(&self.session, start..u32::MAX),
        }
    }

    /// Rebuilds the story of a slide up to the first beat that ends at the current event, if there is one.
    pub(super) fn resume_narration(&mut self) {
        if self.lanes.is_some() {
            return;
        }
        let cursor = self.session.world().events();
        let beginning = self.beginning();
        let mut narrator = Narrator::new(self.story_from(beginning));
        while narrator.current_beat().map_or(beginning, |beat| beat.events.end) < cursor
            && narrator.story.get(narrator.reached).is_some_and(|beat| !beat.repeats)
        {
            narrator.reached += 1;
        }
        self.narrator = narrator.current_beat().is_some_and(|beat| beat.events.end == cursor).then_some(narrator);
    }

    /// Starts an automatic narration of what follows the intervention in `event`: the election after a leader's crash,
    /// or the removal of an old leader's entries after a partition heals.
    pub(super) fn narrate_consequences(&mut self, event: u32) {
        let world = self.session.world();
        let is_free_play = self.watch.is_empty() && self.task.challenge.is_none() && !world.network().manual();
        if !is_free_play || self.speed > SLOW || !run::is_log(world) {
            return;
        }
        let lost_leader = run::recent_leaderships(world).any(|leadership| leadership.to == Some(world.now()));
        let is_heal = world.trace().events.get(event as usize).is_some_and(|event| event.kind == EventKind::Heal);
        let heals_split_brain =
            is_heal && run::recent_leaderships(world).filter(|leadership| leadership.to.is_none()).count() > 1;
        if !lost_leader && !heals_split_brain {
            return;
        }
        let mut story = Story::new(&self.session, event..u32::MAX);
        let limit = if heals_split_brain {
            beats_until_removal(&mut story)
        } else if story.get(0).is_some_and(|beat| beat.events.end == world.events() && reports_leader_crash(beat)) {
            Some(MAX_AUTOMATIC_BEATS)
        } else {
            None
        };
        if let Some(limit) = limit {
            self.narrator = Some(Narrator { reached: 1, automatic: true, limit, ..Narrator::new(story) });
        }
    }

    /// Starts an automatic narration up to the first commit, if the run is one of the page's own and opens at time zero.
    pub fn narrate_first_election(&mut self) {
        let world = self.session.world();
        let scenario = world.scenario();
        let opens_at_election = scenario.opens_at_us == Some(0) && run::is_log(world) && !is_authored(scenario);
        if !opens_at_election || world.network().manual() || self.speed > SLOW {
            return;
        }
        let mut story = Story::new(&self.session, world.events()..u32::MAX);
        let is_commit = |beat: &Beat| matches!(beat.claim, BeatClaim::Committed { .. });
        let Some(index) = (0..MAX_AUTOMATIC_BEATS).find(|index| story.get(*index).is_some_and(is_commit)) else {
            return;
        };
        let limit = index + 1;
        let haste = (limit as f64 * (APPROACH_MS + TRAVEL_MS + READING_MS) / FIRST_ELECTION_MS).max(1.0);
        let motion = Motion::Approach(self.shown);
        self.narrator =
            Some(Narrator { reached: 1, motion, automatic: true, limit, haste: Some(haste), ..Narrator::new(story) });
    }

    /// Starts an automatic narration of a playing run if all its messages have the same delay. Its rounds would
    /// otherwise be over too quickly to read about.
    pub fn tell_even_rounds(&mut self) {
        let scenario = self.session.scenario();
        let has_fixed_delay =
            scenario.network.min_us == scenario.network.delta_us && !self.session.world().network().manual();
        if !self.playing || !has_fixed_delay || scenario.clients.is_some() || self.speed > SLOW {
            return;
        }
        if self.next_beat()
            && let Some(narrator) = &mut self.narrator
        {
            narrator.automatic = true;
        }
    }

    /// Advances the current beat's animation by `elapsed_ms` of real time.
    pub(super) fn advance_narration(&mut self, elapsed_ms: f64) {
        let Some(narrator) = &mut self.narrator else { return };
        narrator.elapsed_ms += elapsed_ms * narrator.haste.filter(|_| narrator.automatic).unwrap_or(1.0);
        let Some(beat) = narrator.current_beat() else { return self.stop() };
        match narrator.motion {
            Motion::Approach(from) => {
                let to = narrator.story.time(beat.events.end - 1) as f64;
                let duration_ms = if beat.folded { FOLD_MS } else { APPROACH_MS };
                let fraction = if to > from { narrator.elapsed_ms / duration_ms } else { 1.0 };
                let until = if fraction < 1.0 { Some(from + (to - from) * fraction) } else { None };
                self.approach(until);
            }
            Motion::Travel => {
                if narrator.elapsed_ms >= TRAVEL_MS || (beat.messages.is_empty() && !beat.is_exact) {
                    narrator.begin(Motion::Rest);
                    self.playing = narrator.automatic;
                }
                self.move_waiting_messages();
            }
            Motion::Rest if narrator.elapsed_ms < narrator.haste.map_or(reading_time_ms(beat), |_| READING_MS) => {}
            Motion::Rest => {
                if narrator.should_continue() {
                    narrator.reached += 1;
                    narrator.begin(Motion::Approach(self.shown));
                } else {
                    self.narrator = None;
                }
            }
        }
    }

    /// Skips the rest of the current beat's animation.
    pub(super) fn finish_motion(&mut self) {
        if self.narrator.as_ref().is_some_and(Narrator::is_approaching) {
            self.approach(None);
        }
        if let Some(narrator) = self.narrator.as_mut().filter(|narrator| narrator.motion == Motion::Travel) {
            narrator.begin(Motion::Rest);
        }
        self.move_waiting_messages();
    }

    /// Executes the events that lead to the current beat: up to the time `until` (µs), or all of them for `None`.
    fn approach(&mut self, until: Option<f64>) {
        let Some(mut narrator) = self.narrator.take() else { return };
        let end = narrator.current_beat().map_or(0, |beat| beat.events.end);
        while self.session.world().events() < end {
            if until.is_some_and(|until| narrator.story.time(self.session.world().events()) as f64 > until) {
                break;
            }
            // Stop early at an event that a lesson or a challenge was waiting for.
            if !self.session.step() || (self.observe_event() && self.session.world().events() < end) {
                return self.stop();
            }
        }
        self.shown = self.shown.max(until.unwrap_or(self.session.world().now() as f64));
        if until.is_none() {
            narrator.begin(Motion::Travel);
        }
        self.narrator = Some(narrator);
    }
}

fn reading_time_ms(beat: &Beat) -> f64 {
    READING_MS + WORD_MS * beat.sentence.split(' ').count() as f64
}

fn reports_leader_crash(beat: &Beat) -> bool {
    let is_leader_crash = |fault: &Fault| fault.led && fault.event.kind == EventKind::Crash;
    matches!(&beat.claim, BeatClaim::Faults(faults) if faults.iter().any(is_leader_crash))
}

/// Returns the number of beats up to and including the first removal of log entries, if that removal comes soon.
fn beats_until_removal(story: &mut Story) -> Option<usize> {
    let reports_removal = |beat: &Beat| matches!(beat.claim, BeatClaim::Removed { .. });
    let index = (0..MAX_HEALING_BEATS).find(|index| story.get(*index).is_some_and(reports_removal))?;
    Some(index + 1)
}
