//! Moves the clock of the lanes: continuously, by events, and by the beats of any lane. Times are in µs.

use super::{Lane, Player};
use consensus_narration::beats::{Beat, Story};
use consensus_views::setup::steps_with_times;

/// The real time in which playback reaches the next beat, ms.
const APPROACH_MS: f64 = 600.0;
/// The number of events before the cursor at which a lane's story begins.
const LOOKBACK_EVENTS: u32 = 2000;
/// The real time for which a slide plays on after the last step of its scripts, s.
const OUTCOME_S: f64 = 12.0;

/// A time at which playback stops.
#[derive(Clone, Copy)]
pub(super) struct Destination {
    at_us: u64,
    /// The speed on the way there, in virtual seconds per second.
    speed: f64,
}

impl Lane {
    fn move_to(&mut self, at_us: u64) {
        let session = &mut self.player.session;
        if at_us < session.world().now() {
            session.seek_time(at_us);
        }
        session.advance(at_us);
        // An event happens later than predicted if the one that was due is deferred or skipped.
        if session.world().now() > at_us {
            session.back();
        }
        self.player.shown = at_us as f64;
    }

    fn story(&mut self) -> &mut Story {
        let session = &self.player.session;
        let start = session.world().events().saturating_sub(LOOKBACK_EVENTS).max(session.scenario().nodes.into());
        self.story.get_or_insert_with(|| Story::new(session, start..u32::MAX))
    }

    /// Returns the times of the story's beats, up to the first one after `now_us`.
    fn beat_times(&mut self, now_us: u64) -> Vec<u64> {
        let story = self.story();
        let mut times = Vec::new();
        while times.last().is_none_or(|last| *last <= now_us)
            && let Some(end) = story.get(times.len()).map(|beat| beat.events.end)
        {
            times.push(story.time(end.saturating_sub(1)));
        }
        times
    }

    /// Returns the last beat of the story that has happened, if the visitor steps through it.
    pub(super) fn stepped_beat(&self) -> Option<&Beat> {
        let cursor = self.player.session.world().events();
        self.story.as_ref()?.known().iter().rfind(|beat| beat.events.end <= cursor)
    }

    fn last_event_before(&self, at_us: u64) -> Option<u64> {
        let world = self.player.session.world();
        let mut times = (0..world.events() as usize).rev().map(|event| world.trace().events[event].at);
        times.find(|at| *at < at_us)
    }
}

impl Player {
    fn each_lane(&mut self) -> impl Iterator<Item = &mut Lane> {
        self.lanes.iter_mut().flat_map(|lanes| &mut lanes.lanes)
    }

    /// Brings every lane to the displayed time, and gives it the state of playback.
    pub(in crate::player) fn synchronize_lanes(&mut self) {
        let (at_us, playing, speed) = (self.shown(), self.playing, self.speed);
        for lane in self.each_lane() {
            lane.move_to(at_us);
            lane.player.playing = playing;
            lane.player.speed = speed;
        }
    }

    /// Pauses, and goes to a time, or to the end of the lanes if that is earlier.
    pub(in crate::player) fn show_lanes_at(&mut self, at_us: u64) {
        self.playing = false;
        self.shown = at_us.min(self.end_of_lanes()) as f64;
        self.set_destination(None);
        self.each_lane().for_each(|lane| lane.story = None);
        self.synchronize_lanes();
    }

    /// Returns the time at which the last lane stops.
    pub(in crate::player) fn end_of_lanes(&mut self) -> u64 {
        self.each_lane().filter_map(|lane| lane.plan.scenario.stop.at_us).max().unwrap_or(0)
    }

    /// Returns the latest time that has been simulated.
    pub(in crate::player) fn head_of_lanes(&mut self) -> u64 {
        self.each_lane().map(|lane| lane.player.session.head().now()).max().unwrap_or(0)
    }

    fn set_destination(&mut self, destination: Option<Destination>) {
        self.lanes.iter_mut().for_each(|lanes| lanes.destination = destination);
    }

    /// Plays the lanes for `elapsed_ms` of real time, but not beyond the time `limit`.
    pub(in crate::player) fn advance_lanes(&mut self, elapsed_ms: f64, limit: f64) {
        let destination = self.lanes.as_ref().and_then(|lanes| lanes.destination);
        if destination.is_none() {
            self.each_lane().for_each(|lane| lane.story = None);
        }
        let Destination { at_us, speed } =
            destination.unwrap_or(Destination { at_us: self.end_of_lanes(), speed: self.speed });
        self.shown = (self.shown + elapsed_ms * 1000.0 * speed).min(limit).min(at_us as f64);
        if self.shown() >= at_us {
            self.playing = false;
            self.set_destination(None);
        }
        while self.watch.is_waiting()
            && self.session.next_at().is_some_and(|next| next <= self.shown as u64)
            && self.session.step()
        {
            if self.observe_event() {
                self.playing = false;
                self.shown = self.session.world().now() as f64;
            }
        }
        self.synchronize_lanes();
    }

    /// Skips the rest of the way to the stop that the visitor has asked for.
    pub(in crate::player) fn finish_way_in_lanes(&mut self) {
        if let Some(destination) = self.lanes.as_mut().and_then(|lanes| lanes.destination.take()) {
            self.shown = destination.at_us as f64;
            self.synchronize_lanes();
        }
    }

    fn play_to(&mut self, destination: Destination) {
        self.play();
        self.set_destination(Some(destination));
    }

    /// Begins to play up to the next beat of any lane. Returns false if there is none.
    pub(in crate::player) fn next_beat_in_lanes(&mut self) -> bool {
        self.pause();
        let now_us = self.shown();
        let times = self.each_lane().flat_map(|lane| lane.beat_times(now_us));
        let Some(at_us) = times.filter(|at_us| *at_us > now_us).min() else { return false };
        self.play_to(Destination { at_us, speed: (at_us - now_us) as f64 / 1000.0 / APPROACH_MS });
        true
    }

    /// Pauses, and goes to the previous beat of any lane, or to the beginning of a slide. Returns false if there is none.
    pub(in crate::player) fn previous_beat_in_lanes(&mut self) -> bool {
        self.pause();
        let now_us = self.shown();
        if self.slide.presented {
            let begins_at_us = self.lanes.as_ref().map_or(0, |lanes| lanes.begins_at_us).min(now_us);
            self.show_lanes_at(begins_at_us);
            return begins_at_us < now_us;
        }
        // A story begins only a limited number of events before the cursor.
        for lane in self.each_lane() {
            if lane.beat_times(now_us).first().is_none_or(|first| *first >= now_us) {
                lane.story = None;
            }
        }
        let times = self.each_lane().flat_map(|lane| lane.beat_times(now_us));
        self.shown = times.filter(|at_us| *at_us < now_us).max().unwrap_or(0) as f64;
        self.synchronize_lanes();
        now_us > 0
    }

    /// Begins to play up to the only stop of a slide, at which the last fault has had its effect. Returns false if that
    /// has passed.
    pub(in crate::player) fn play_to_outcome_of_lanes(&mut self) -> bool {
        self.pause();
        self.slide.presented = true;
        let Some(lanes) = &self.lanes else { return false };
        let steps = lanes.lanes.iter().flat_map(|lane| steps_with_times(&lane.plan.scenario.script));
        let last_step_us = steps.map(|(at_us, _)| at_us).fold(lanes.begins_at_us, u64::max);
        let outcome_us = (OUTCOME_S * 1e6 * crate::player::SPEEDS[lanes.speed_index()]) as u64;
        let at_us = (last_step_us + outcome_us).min(self.end_of_lanes());
        let is_ahead = at_us > self.shown();
        if is_ahead {
            self.play_to(Destination { at_us, speed: self.speed });
        }
        is_ahead
    }

    /// Goes to the next event of any lane.
    pub(in crate::player) fn step_in_lanes(&mut self) {
        let next_us = self.each_lane().filter_map(|lane| lane.player.session.next_at()).min();
        self.show_lanes_at(next_us.unwrap_or(self.shown()));
    }

    /// Goes to the previous event of any lane.
    pub(in crate::player) fn step_back_in_lanes(&mut self) {
        let now_us = self.shown();
        let previous_us = self.each_lane().filter_map(|lane| lane.last_event_before(now_us)).max();
        self.show_lanes_at(previous_us.unwrap_or(0));
    }
}
