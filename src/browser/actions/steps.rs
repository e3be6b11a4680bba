//! What a lecturer does with the steps of a lesson and the slides of a deck.

use super::Actions;
use crate::drafts::{self, Key};
use crate::state::Overlay;
use crate::{courses, dom};
use consensus_engine::learning::Lesson;
use consensus_presentation::authoring::steps::questions::Offer;
use consensus_presentation::authoring::steps::{lesson, slide, texts};
use consensus_presentation::authoring::{Draft, Kind};
use consensus_presentation::deck::Entry;
use consensus_presentation::deck::internal::Place;
use serde_json::Value;
use std::rc::Rc;

impl Actions {
    /// Offers questions about the present moment, or says why a lesson cannot hold this run.
    pub fn ask_here(&self) {
        self.playback.pause();
        match self.playback.read(Offer::at) {
            Ok(offer) => {
                if let Some(recording) = offer.realigned.clone() {
                    self.report(
                        self.visit(|| self.playback.change(|player| player.open(recording)).map(|()| self.show_run())),
                    );
                }
                self.playback.change(|player| (0..offer.late_by).for_each(|_| player.step()));
                self.notice(None);
                self.open(Overlay::Ask(Rc::new(offer)));
            }
            Err(sentence) => self.refuse(sentence),
        }
    }

    /// Adds a slide that begins at the present moment.
    pub fn add_slide(&self) {
        self.playback.pause();
        let slide = self.playback.read(slide::new);
        self.report(slide.map(|slide| self.add_part(Kind::Slides, drafts::latest(Kind::Slides), slide)));
    }

    /// Adds a step or a slide to a draft, or else to a new one, and opens its words.
    pub fn add_part(&self, kind: Kind, draft: Option<Key>, part: Value) {
        let mut place = 0;
        let key = match (draft, kind) {
            (None, Kind::Lesson) => drafts::add(Draft::new(kind, lesson::new(part, dom::random_seed()))),
            (None, _) => drafts::add(Draft::new(kind, slide::deck(part))),
            (Some(key), _) => {
                let add = if kind == Kind::Lesson { lesson::add } else { slide::add };
                self.edit_draft(key, None, |draft| place = add(&mut draft.file, part));
                key
            }
        };
        self.open(Overlay::Added(key, place));
    }

    /// Keeps the steps or slides at these places, in this order. An error is one sentence.
    pub fn arrange_parts(&self, key: Key, order: &[usize]) -> Result<(), String> {
        let Some(Draft { kind, file, .. }) = drafts::read(key) else { return Ok(()) };
        let file = if kind == Kind::Lesson { lesson::arranged(&file, order)? } else { slide::arranged(&file, order) };
        self.edit_draft(key, None, |draft| draft.file = file);
        Ok(())
    }

    /// Shows a step or a slide as students see it. An error is one sentence.
    pub async fn show_part(&self, key: Key, place: usize) -> Result<(), String> {
        let Some(draft) = drafts::read(key) else { return Ok(()) };
        let mistake = if draft.kind == Kind::Lesson { texts::lesson_mistake } else { texts::deck_mistake };
        mistake(&draft.file).map_or(Ok(()), Err)?;
        let text = draft.text()?;
        // Of several drafts with one name, the way back leads to the latest.
        drafts::keep(key);
        if draft.kind == Kind::Lesson {
            let lesson = Rc::new(Lesson::from_json(&text)?);
            courses::keep_file(&text);
            self.open_step(lesson, place);
            // A step can offer challenges of the playground.
            let _ = self.course().await;
        } else if let Some(deck) = courses::read_deck(&text, "").await? {
            self.keep_deck(&text);
            self.show_slide(Place { deck, slide: place, entry: Entry::Beginning });
        }
        Ok(())
    }
}
