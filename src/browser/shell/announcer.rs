//! The ARIA live region that announces beats (narrated steps of a run), verdicts and notices to screen readers.

use crate::browser::learn::help::Notes;
use crate::browser::learn::state::LearnState;
use crate::browser::library::state::CourseState;
use crate::browser::navigation::state::{Activity, Notice, Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::Run;
use consensus_presentation::player::{Announcement, Announcer};
use yew::prelude::*;

/// How long a line must stay in the region. Browsers report changes to a screen reader only a few times per second.
const MIN_LINE_LIFETIME_MS: f64 = 1000.0;

/// The lines of the region on one screen.
#[derive(Default)]
struct Region {
    /// Identifies the current visit to a screen. The region is cleared when it changes.
    visit: Option<u32>,
    announcer: Announcer,
    /// Each line with the time at which it was added, ms.
    lines: Vec<(f64, Html)>,
    /// The number of lines ever added, which gives each line a unique key.
    lines_added: usize,
}

/// Renders the live region. Each line is a new element, so that a repeated text is announced again.
#[hook]
pub fn use_announcer(
    cx: &AppContext,
    run: &Run,
    library: &CourseState,
    learn: &LearnState,
    state: &ScreenState,
    notes: &Notes,
) -> Html {
    let region = use_mut_ref(Region::default);
    let region = &mut *region.borrow_mut();
    let is_new_screen = region.visit != Some(state.visit);
    if is_new_screen {
        region.visit = Some(state.visit);
        region.announcer = Announcer::new(state.activity().is_none());
        region.lines.clear();
    }
    // After an action, the page renders before `run.view` is updated.
    let fresh_view = (state.has_run() && Playback::of(cx).is_stale()).then(|| Playback::of(cx).view());
    let view = fresh_view.as_ref().unwrap_or(&run.view);
    let verdicts = verdicts(learn, state, &view.held, notes);
    let announcements = region.announcer.news(state.has_run().then_some((run, view)), verdicts);
    // A host page may load many embeds at once. Only the focused one announces its initial screen.
    if !announcements.is_empty() && (!is_new_screen || dom::may_take_focus()) {
        let now = dom::now();
        region.lines.retain(|(added, _)| now - added < MIN_LINE_LIFETIME_MS);
        let part = |Announcement { text, by_author, .. }| {
            let lang = if by_author { language(library, state) } else { None };
            html! { <><span {lang}>{ text }</span>{ " " }</> }
        };
        // Yew inserts siblings in reverse, so put all parts into one element to have them read in order.
        region.lines_added += 1;
        region.lines.push((now, html! { <p key={region.lines_added}>{ for announcements.into_iter().map(part) }</p> }));
    }
    html! {
        <div class="hidden" id="announcements" role="log" aria-live="polite">
            { for region.lines.iter().map(|(_, line)| line.clone()) }
        </div>
    }
}

/// Returns the feedback on the user's work. Error and warning notices are omitted, because their `alert` role
/// already announces them.
fn verdicts(learn: &LearnState, state: &ScreenState, tasks_done: &[bool], notes: &Notes) -> Vec<Announcement> {
    let mut announcements =
        Vec::from_iter(notes.rejection.iter().chain(&learn.practice_verdict).map(Announcement::new));
    if let Some(activity) = state.activity() {
        announcements.extend(activity.verdicts(tasks_done, learn.right_answer.as_ref(), notes.dead_end.as_deref()));
    }
    if let Some(Notice::Done(message)) = &state.notice {
        announcements.push(Announcement::new(message));
    }
    announcements
}

/// Returns the language of the current lesson, challenge or slide deck, if it declares one.
fn language(library: &CourseState, state: &ScreenState) -> Option<String> {
    match &state.screen {
        Screen::Activity(Activity::Lesson(progress)) => library.language_of(&progress.lesson.id),
        Screen::Activity(Activity::Challenge(attempt)) => library.language_of(&attempt.challenge.id),
        Screen::Slide(location) => location.deck.language.clone(),
        _ => None,
    }
}
