//! Actions with which a lecturer adds, reorders and previews the *parts* of a draft: the steps of a lesson or the
//! slides of a deck.

use crate::browser::learn::actions::deck::{show_slide, store_deck};
use crate::browser::learn::actions::lessons::open_step;
use crate::browser::library::courses;
use crate::browser::library::drafts::{self, Key, edit_draft};
use crate::browser::library::state::load_course;
use crate::browser::navigation::actions::{open_overlay, report_error, set_notice, show_error};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::planning::{defer, plan_run};
use crate::browser::play::actions::screens::{show_run, visit_with};
use crate::browser::play::playback::Playback;
use consensus_engine::learning::Lesson;
use consensus_teaching::authoring::steps::questions::Offer;
use consensus_teaching::authoring::steps::{LessonStepError, lesson, slide, texts};
use consensus_teaching::authoring::{Draft, Kind};
use consensus_teaching::deck::{Entry, SlideLocation};
use serde_json::Value;
use std::rc::Rc;

/// Opens a dialog with suggested questions about the current event, or shows why a lesson cannot use this run.
pub(crate) fn ask_here(cx: &AppContext) {
    if Playback::of(cx).query(|player| player.side_by_side().is_some()) {
        return show_error(cx, consensus_presentation::lanes::words::NO_QUESTION);
    }
    if let Some(planning) = plan_run(cx, |player| Offer::at(player.session(), player.shown())) {
        return defer(cx, planning, ask_here);
    }
    Playback::of(cx).pause();
    let offer = match Playback::of(cx).read(Offer::at) {
        Ok(offer) => offer,
        Err(error) => return show_error(cx, error),
    };
    // A lesson file cannot act or stop between events with the same timestamp, so its run may differ slightly from
    // the lecturer's. Show the run and the event that students will see.
    if let Some(recording) = offer.realigned.clone() {
        let open = || {
            Playback::of(cx).change(|player| player.open(recording))?;
            show_run(cx);
            Ok(())
        };
        report_error(cx, visit_with(cx, open));
    }
    Playback::of(cx).change(|player| {
        for _ in 0..offer.late_by {
            player.step();
        }
    });
    set_notice(cx, None);
    open_overlay(cx, Overlay::Ask(Rc::new(offer)));
}

/// Adds a slide that begins at the current moment.
pub(crate) fn add_slide(cx: &AppContext) {
    if let Some(planning) = plan_run(cx, |player| slide::new(player.session(), player.shown())) {
        return defer(cx, planning, add_slide);
    }
    Playback::of(cx).pause();
    let slide = Playback::of(cx).query(|player| match player.side_by_side() {
        Some(_) => slide::of_lanes(player),
        None => slide::new(player.session(), player.shown()),
    });
    report_error(cx, slide.map(|slide| add_part(cx, Kind::Slides, drafts::latest(Kind::Slides), slide)));
}

/// Adds a step or a slide to `draft`, or to a new draft for `None`, and opens the dialog for editing its text.
pub(crate) fn add_part(cx: &AppContext, kind: Kind, draft: Option<Key>, part: Value) {
    let Some(key) = draft else {
        let file = if kind == Kind::Lesson { lesson::new(part, dom::random_seed()) } else { slide::deck(part) };
        let key = drafts::add(Draft::new(kind, file));
        return open_overlay(cx, Overlay::Added(key, 0));
    };

    let add = if kind == Kind::Lesson { lesson::add } else { slide::add };
    let mut index = 0;
    edit_draft(key, None, |draft| index = add(&mut draft.file, part));
    open_overlay(cx, Overlay::Added(key, index));
}

/// Reorders the steps or slides of a draft. `order` lists their indices; those not listed are removed.
pub(crate) fn arrange_parts(key: Key, order: &[usize]) -> Result<(), LessonStepError> {
    let Some(Draft { kind, file, .. }) = drafts::read(key) else { return Ok(()) };
    let file = if kind == Kind::Lesson { lesson::arranged(&file, order)? } else { slide::arranged(&file, order) };
    edit_draft(key, None, |draft| draft.file = file);
    Ok(())
}

/// Previews a step or a slide as students will see it. Fails if the draft is invalid.
pub(crate) async fn show_part(cx: &AppContext, key: Key, index: usize) -> Result<(), ActionError> {
    let Some(draft) = drafts::read(key) else { return Ok(()) };
    let find_error = if draft.kind == Kind::Lesson { texts::lesson_mistake } else { texts::deck_mistake };
    if let Some(message) = find_error(&draft.file) {
        return Err(ActionError::DraftText { message });
    }
    let text = draft.text()?;
    // Make this the most recent draft: if several share a name, the link back to the editor picks that one.
    drafts::move_to_front(key);
    if draft.kind == Kind::Lesson {
        let lesson = Rc::new(Lesson::from_json(&text)?);
        courses::store_file(&text);
        open_step(cx, lesson, index);
        // Load the course, because a step may link to its challenges.
        let _ = load_course(cx).await;
    } else if let Some(deck) = courses::read_deck(&text, "").await? {
        store_deck(&text);
        show_slide(cx, SlideLocation { deck, slide: index, entry: Entry::Beginning });
    }
    Ok(())
}
