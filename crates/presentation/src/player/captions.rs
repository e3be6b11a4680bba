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

/// The caption that a reader sees, whether it belongs to a time or to a [story](super::story).
#[derive(Clone, Copy)]
pub(super) struct ShownCaption<'a> {
    /// Its number, from 1. It is 0 before the first caption.
    pub number: usize,
    pub count: usize,
    pub text: &'a str,
}

/// The captions of a run.
pub(super) struct Captions {
    /// The run for which they were written.
    recording: Recording,
    /// In the order of their times.
    list: Vec<Caption>,
}

impl Player {
    /// Gives the current run these captions. They also apply when that run is opened again. Captions with the same
    /// time are joined.
    pub fn set_captions(&mut self, mut list: Vec<Caption>) {
        list.compact_sort_by_key(|caption| caption.at_us);
        list.dedup_by(|later, earlier| {
            let is_simultaneous = later.at_us == earlier.at_us;
            if is_simultaneous {
                earlier.text = format!("{} {}", earlier.text, later.text);
            }
            is_simultaneous
        });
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

    /// Returns whether an author's captions, of either kind, replace the generated text.
    pub fn has_captions(&self) -> bool {
        self.shown_caption().is_some()
    }

    /// Pauses, and goes to the author's last caption, or else to the outcome of lanes. Any other run stays.
    pub fn show_last_stop(&mut self) {
        if let Some(last) = self.captions().last() {
            self.show_caption_at(last.at_us);
        } else if self.story().is_some() || self.lanes.is_some() {
            self.last_stop();
        }
    }

    pub(super) fn shown_caption(&self) -> Option<ShownCaption<'_>> {
        let count = self.captions().len();
        if count == 0 {
            return self.story_caption();
        }
        let text = self.caption().map_or("", |caption| &caption.text);
        Some(ShownCaption { number: self.reached_captions(), count, text })
    }

    /// Replaces the generated text by a caption and its number.
    pub(super) fn show_authors_caption(
        &self,
        ShownCaption { number, count, text }: ShownCaption<'_>,
        headline: &mut Headline,
    ) {
        let scenario = self.session.scenario();
        let number = if number > 0 && count > 1 { format!("{number}/{count}") } else { String::new() };
        let headings = [self.story().map_or("", |story| &story.caption), &scenario.title];
        let heading = headings.into_iter().find(|heading| !heading.is_empty()).unwrap_or(scenario.protocol.title);
        *headline = Headline {
            heading: heading.to_owned(),
            title: number,
            detail: text.to_owned(),
            broken: headline.broken,
            ..Headline::default()
        };
    }
}
