//! Plays a run with its author's *captions*: texts that each belong to a time, at which playback stops. They replace
//! the generated text until the reader changes the run.

use super::Player;
use consensus_narration::headline::Headline;
use consensus_simulation::scenario::Recording;
use consensus_simulation::sorting::CompactSort;
use std::rc::Rc;

/// What an author says about one moment of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub at_us: u64,
    pub text: String,
}

/// The captions of a run.
pub(super) struct Captions {
    /// The run for which they were written.
    recording: Recording,
    /// In the order of their times.
    list: Vec<Caption>,
}

impl Player {
    /// Gives the current run these captions. They also apply when that run is opened again.
    pub fn set_captions(&mut self, mut list: Vec<Caption>) {
        list.compact_sort_by_key(|caption| caption.at_us);
        self.captions = Some(Rc::new(Captions { recording: self.recording(), list }));
    }

    /// Returns the author's captions. There are none if the run has been changed, or while one node's knowledge is shown.
    pub fn captions(&self) -> &[Caption] {
        match &self.captions {
            Some(captions) if self.options.perspective.is_none() && self.has_run_of(&captions.recording) => {
                &captions.list
            }
            _ => &[],
        }
    }

    /// Returns the latest caption whose time has come.
    pub fn caption(&self) -> Option<&Caption> {
        self.captions()[..self.reached_captions()].last()
    }

    /// Returns the number of captions whose time has come.
    fn reached_captions(&self) -> usize {
        self.captions().partition_point(|caption| caption.at_us <= self.shown())
    }

    /// Returns the time at which playback stops next, µs.
    pub(super) fn next_caption_us(&self) -> Option<u64> {
        Some(self.captions().get(self.reached_captions())?.at_us)
    }

    /// Stops playback if it has reached the caption at `at_us`, or if the run has ended before that time.
    pub(super) fn stop_at_caption(&mut self, at_us: u64) {
        if self.shown() >= at_us || (!self.playing && self.lanes.is_none() && self.session.next_at().is_none()) {
            self.playing = false;
            self.heads_for_caption = false;
            // Under a manual scheduler, the last event may have been later than predicted.
            if self.session.world().now() > at_us {
                self.jump_to_time(at_us);
            }
            self.shown = at_us as f64;
        }
    }

    /// Begins to play up to the next caption; [`Player::pause`] goes there at once. Returns false if there is none.
    pub(super) fn play_to_next_caption(&mut self) -> bool {
        self.pause();
        let has_next = self.next_caption_us().is_some();
        if has_next {
            self.play();
            self.heads_for_caption = true;
        }
        has_next
    }

    /// Skips the rest of the way to the next caption, if the reader has asked for that one.
    pub(super) fn finish_way_to_caption(&mut self) {
        let is_on_way = std::mem::take(&mut self.heads_for_caption) && self.playing;
        if let Some(at_us) = self.next_caption_us()
            && is_on_way
        {
            self.show_caption_at(at_us);
        }
    }

    /// Pauses, and goes to the last caption before the displayed time. Returns false if there is none.
    pub(super) fn previous_caption(&mut self) -> bool {
        self.playing = false;
        let earlier = self.captions().iter().map(|caption| caption.at_us).rfind(|at_us| *at_us < self.shown());
        earlier.inspect(|at_us| self.show_caption_at(*at_us)).is_some()
    }

    pub(super) fn show_caption_at(&mut self, at_us: u64) {
        self.jump_to_time(at_us);
        self.shown = self.shown.max(at_us as f64);
    }

    /// Replaces the generated text by the latest caption and its number.
    pub(super) fn show_authors_caption(&self, headline: &mut Headline) {
        let captions = self.captions();
        let scenario = self.session.scenario();
        let reached = self.reached_captions();
        let text = self.caption().map_or("", |caption| &caption.text);
        let number =
            if reached > 0 && captions.len() > 1 { format!("{reached}/{}", captions.len()) } else { String::new() };
        let heading = if scenario.title.is_empty() { scenario.protocol.title } else { &scenario.title };
        *headline = Headline {
            heading: heading.to_owned(),
            title: number,
            detail: text.to_owned(),
            broken: headline.broken,
            ..Headline::default()
        };
    }
}
