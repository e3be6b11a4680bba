//! Selects the beats at which a slide or a shared story stops.

use super::beat::Beat;
use super::latest::{exact_beat, is_after_action_by_hand};
use super::story::Story;
use consensus_engine::learning::deck::Stop;
use consensus_engine::session::Session;

impl Story {
    /// Returns the story from `start` on, with only the beats at which a lecture slide `stops`. A stop's text, if any,
    /// replaces the beat's explanation.
    pub fn of_stops(session: &Session, start: u32, stops: &[Stop]) -> Story {
        let mut story = Story::new(session, start..u32::MAX);
        let mut chosen: Vec<Beat> = Vec::new();
        let mut copy = None;
        let mut next = 0;
        for stop in stops {
            while story.name_of(next).is_some_and(|name| name < (stop.event, stop.beat)) {
                next += 1;
            }
            let mut beat = story.get(next).cloned();
            if stop.beat == Stop::EXACT && stop.event > start {
                let copy = copy.get_or_insert_with(|| session.clone());
                copy.seek(stop.event);
                // The story's beats can join or reorder the steps of a user who delivers by hand.
                if is_after_action_by_hand(copy.world())
                    || beat.as_ref().is_none_or(|beat| beat.events.end != stop.event)
                {
                    beat = Some(exact_beat(copy, chosen.last().map_or(start, |last| last.events.end)));
                }
            }
            let Some(mut beat) = beat else { break };
            beat.repeats = false;
            if !stop.text.is_empty() {
                beat.own_words = true;
                beat.diagram_sentence = None;
                beat.sentence = format!("{} {}", beat.title(), stop.text);
            }
            // If several stops fall into one beat, only the first and those with a text count.
            let is_same_beat = |last: &Beat| (&last.events, &last.name) == (&beat.events, &beat.name);
            if beat.own_words || !chosen.last().is_some_and(is_same_beat) {
                chosen.push(beat);
            }
        }
        story.beats = chosen;
        story.is_complete = true;
        story
    }
}
