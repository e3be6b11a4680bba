//! The live region through which a screen reader hears beats, verdicts and notices.

use super::help::Notes;
use crate::actions::Actions;
use crate::dom;
use crate::state::{Activity, Notice, Screen, State};
use consensus_presentation::player::internal::{Announcement, Announcer};
use yew::prelude::*;

/// The time for which a line stays at least, ms. A browser reports changes to a screen reader only a few times per second.
const STAYS_MS: f64 = 1000.0;

/// The lines of the region on one screen.
#[derive(Default)]
struct Region {
    visit: Option<u32>,
    announcer: Announcer,
    /// Each line with the time at which it was added, ms.
    lines: Vec<(f64, Html)>,
    added: usize,
}

/// Returns the region. Each line is a new element in it, so one that equals the last is read, too.
#[hook]
pub fn use_announcer(actions: &Actions, state: &State, notes: &Notes) -> Html {
    let region = use_mut_ref(Region::default);
    let region = &mut *region.borrow_mut();
    let opens = region.visit.replace(state.visit) != Some(state.visit);
    if opens {
        region.announcer = Announcer::new(state.activity().is_none());
        region.lines.clear();
    }
    // An action renders the page before the view of its result is published.
    let fresh = (state.has_run() && actions.playback.is_stale()).then(|| actions.playback.view());
    let view = fresh.as_ref().unwrap_or(&state.view);
    let verdicts = verdicts(state, &view.held, notes);
    let news =
        actions.playback.query(|player| region.announcer.news(state.has_run().then_some((player, view)), verdicts));
    // Course notes open many frames, while their reader is elsewhere.
    if !news.is_empty() && (!opens || dom::may_take_focus()) {
        let now = dom::now();
        region.lines.retain(|(added, _)| now - added < STAYS_MS);
        let part = |Announcement { text, by_author, .. }| {
            html! { <><span lang={language(actions, state).filter(|_| by_author)}>{ text }</span>{ " " }</> }
        };
        // Yew inserts siblings from the last to the first, so what belongs together is one line.
        region.added += 1;
        region.lines.push((now, html! { <p key={region.added}>{ for news.into_iter().map(part) }</p> }));
    }
    html! {
        <div class="hidden" id="announcements" role="log" aria-live="polite">
            { for region.lines.iter().map(|(_, line)| line.clone()) }
        </div>
    }
}

/// Returns what the screen says about the visitor's work. A refusal and a warning are alerts, which are read by themselves.
fn verdicts(state: &State, held: &[bool], notes: &Notes) -> Vec<Announcement> {
    let of_activity =
        |activity: &Activity| activity.verdicts(held, state.right_answer.as_ref(), notes.dead_end.as_deref());
    let mut all = Vec::from_iter(notes.refusal.iter().chain(&state.practice_verdict).map(Announcement::new));
    all.extend(state.activity().map(of_activity).unwrap_or_default());
    if let Some(Notice::Done(sentence)) = &state.notice {
        all.push(Announcement::new(sentence));
    }
    all
}

/// Returns the language of the present lesson, challenge or deck, if it declares one.
fn language(actions: &Actions, state: &State) -> Option<String> {
    match &state.screen {
        Screen::Activity(Activity::Lesson(progress)) => actions.language(&progress.lesson.id),
        Screen::Activity(Activity::Challenge(attempt)) => actions.language(&attempt.challenge.id),
        Screen::Slide(place) => place.deck.language.clone(),
        _ => None,
    }
}
