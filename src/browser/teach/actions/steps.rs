//! Actions with which a lecturer adds, reorders and previews the *parts* of a draft: the steps of a lesson or the
//! slides of a deck.

use crate::browser::library::courses;
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::dom;
use crate::browser::play::actions::run::Actions;
use consensus_engine::learning::Lesson;
use consensus_presentation::authoring::steps::questions::Offer;
use consensus_presentation::authoring::steps::{LessonStepError, lesson, slide, texts};
use consensus_presentation::authoring::{Draft, Kind};
use consensus_presentation::deck::Entry;
use consensus_presentation::deck::internal::Place;
use serde_json::Value;
use std::rc::Rc;

impl Actions {
    /// Opens a dialog with suggested questions about the current event, or shows why a lesson cannot use this run.
    pub fn ask_here(&self) {
        if let Some(planning) = self.plan(|player| Offer::try_at(player.session(), player.shown())) {
            return self.defer(planning, Actions::ask_here);
        }
        self.playback.pause();
        let offer = match self.playback.read(Offer::try_at) {
            Ok(offer) => offer,
            Err(error) => return self.show_error(error),
        };
        // A lesson file cannot act or stop between events with the same timestamp, so its run may differ slightly from
        // the lecturer's. Show the run and the event that students will see.
        if let Some(recording) = offer.realigned.clone() {
            let open = || {
                self.playback.change(|player| player.try_open(recording))?;
                self.show_run();
                Ok(())
            };
            self.report_error(self.visit(open));
        }
        self.playback.change(|player| {
            for _ in 0..offer.late_by {
                player.step();
            }
        });
        self.set_notice(None);
        self.open(Overlay::Ask(Rc::new(offer)));
    }

    /// Adds a slide that begins at the current moment.
    pub fn add_slide(&self) {
        if let Some(planning) = self.plan(|player| slide::try_new(player.session(), player.shown())) {
            return self.defer(planning, Actions::add_slide);
        }
        self.playback.pause();
        let slide = self.playback.read(slide::try_new);
        self.report_error(slide.map(|slide| self.add_part(Kind::Slides, drafts::latest(Kind::Slides), slide)));
    }

    /// Adds a step or a slide to `draft`, or to a new draft for `None`, and opens the dialog for editing its text.
    pub fn add_part(&self, kind: Kind, draft: Option<Key>, part: Value) {
        let Some(key) = draft else {
            let file = if kind == Kind::Lesson { lesson::new(part, dom::random_seed()) } else { slide::deck(part) };
            let key = drafts::add(Draft::new(kind, file));
            return self.open(Overlay::Added(key, 0));
        };

        let add = if kind == Kind::Lesson { lesson::add } else { slide::add };
        let mut index = 0;
        self.edit_draft(key, None, |draft| index = add(&mut draft.file, part));
        self.open(Overlay::Added(key, index));
    }

    /// Reorders the steps or slides of a draft. `order` lists their indices; those not listed are removed.
    pub fn arrange_parts(&self, key: Key, order: &[usize]) -> Result<(), LessonStepError> {
        let Some(Draft { kind, file, .. }) = drafts::read(key) else { return Ok(()) };
        let file =
            if kind == Kind::Lesson { lesson::try_arranged(&file, order)? } else { slide::arranged(&file, order) };
        self.edit_draft(key, None, |draft| draft.file = file);
        Ok(())
    }

    /// Previews a step or a slide as students will see it. Fails if the draft is invalid.
    pub async fn show_part(&self, key: Key, index: usize) -> Result<(), ActionError> {
        let Some(draft) = drafts::read(key) else { return Ok(()) };
        let find_error = if draft.kind == Kind::Lesson { texts::lesson_mistake } else { texts::deck_mistake };
        if let Some(message) = find_error(&draft.file) {
            return Err(ActionError::DraftText { message });
        }
        let text = draft.try_text()?;
        // Make this the most recent draft: if several share a name, the link back to the editor picks that one.
        drafts::move_to_front(key);
        if draft.kind == Kind::Lesson {
            let lesson = Rc::new(Lesson::try_from_json(&text)?);
            courses::store_file(&text);
            self.open_step(lesson, index);
            // Load the course, because a step may link to its challenges.
            let _ = self.course().await;
        } else if let Some(deck) = courses::read_deck(&text, "").await? {
            self.store_deck(&text);
            self.show_slide(Place { deck, slide: index, entry: Entry::Beginning });
        }
        Ok(())
    }
}
