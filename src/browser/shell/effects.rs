//! The root component's hooks that keep the URL, the title, the colour scheme and the player in sync with the state.

use crate::browser::library::state::CourseState;
use crate::browser::navigation::actions::notify;
use crate::browser::navigation::router::{save_to_history, show_route};
use crate::browser::navigation::sections;
use crate::browser::navigation::state::{Activity, Overlay, Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::preferences::Theme;
use crate::browser::platform::{address, dom};
use crate::browser::play::playback::Playback;
use crate::browser::play::run::Run;
use crate::route::Page;
use consensus_presentation::player::goal::RunUntil;
use consensus_presentation::timeline;
use consensus_protocols::protocol::Problem;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use std::cell::RefCell;
use yew::prelude::*;

/// Changes less than this far apart are written to the URL together, this long after the last one.
const URL_DEBOUNCE_MS: u32 = 150;

/// Navigates when the URL changes, and saves the run in the URL when it is paused or changed, or the user leaves.
#[hook]
pub(super) fn use_address(cx: &AppContext, run: &Run, state: &ScreenState) {
    let cx = cx.clone();
    let clock = &run.view.clock;
    let has_rendered = use_mut_ref(|| false);
    let changed_at = use_mut_ref(|| f64::NEG_INFINITY);

    // The effect runs again whenever one of these values changes. The Share dialog's own pause does not count.
    let paused_at = if clock.playing || state.overlay == Some(Overlay::Share(true)) {
        None
    } else {
        let beat_count = run.narrated_beats().len();
        Some((clock.event, clock.now, beat_count))
    };
    let answer = state.lesson().map(|progress| (progress.answer.clone(), progress.feedback.is_some()));
    let progress = state.activity().map(|activity| (state.visit, activity.helped(), answer));
    let revised_scenario = run.is_revised().then(|| run.scenario.clone());
    use_effect_with((paused_at, clock.changes, state.layout, progress, revised_scenario), {
        let cx = cx.clone();
        move |&(paused_at, changes, layout, ref progress, ref revised_scenario)| {
            let layout_changed = layout != address::read().layout;
            // On the first render, the URL already describes the run.
            let is_first_render = !has_rendered.replace(true);
            // Playback alone does not update the URL. A pause, an intervention (counted by `changes`), a new layout, or
            // progress in a lesson or challenge does.
            let is_changed = changes > 0 || revised_scenario.is_some();
            let needs_saving = paused_at.is_some() || is_changed || layout_changed || progress.is_some();
            let timer = if needs_saving && !is_first_render { save_debounced(cx, &changed_at) } else { None };
            move || drop(timer)
        }
    });
    use_effect_with((), move |()| {
        let navigator = cx.clone();
        let on_navigate = address::listen(move |route| show_route(&navigator, route));
        let on_leave =
            EventListener::new(&window(), "pagehide", move |_| address::save_on_leaving(|| save_to_history(&cx)));
        move || drop((on_navigate, on_leave))
    });
}

/// Saves the run in the URL now or, if the previous change was very recent, returns a timer that will. Writing the URL
/// costs as much as rendering a frame, which is too slow while the user drags the timeline.
fn save_debounced(cx: AppContext, changed_at: &RefCell<f64>) -> Option<Timeout> {
    let now = dom::now();
    let previous_change = changed_at.replace(now);
    if now - previous_change < f64::from(URL_DEBOUNCE_MS) {
        return Some(Timeout::new(URL_DEBOUNCE_MS, move || save_to_history(&cx)));
    }
    save_to_history(&cx);
    None
}

/// Sets the document title, which also labels the history entry, to the name of the screen.
#[hook]
pub(super) fn use_title(library: &CourseState, state: &ScreenState) {
    let default_title = use_memo((), |()| document().title());
    let title = document_title(library, state, library.course_title().unwrap_or(&default_title));
    let dependencies = (state.visit, state.layout.pane, library.course_title().map(str::to_owned));
    use_effect_with(dependencies, move |_| document().set_title(&title));
}

fn document_title(library: &CourseState, state: &ScreenState, site_title: &str) -> String {
    match &state.screen {
        Screen::Page(Page::Lessons) if library.course_title().is_some() => site_title.to_owned(),
        Screen::Slide(location) => location.deck.title.clone(),
        Screen::Activity(Activity::Lesson(progress)) => format!("{} – {site_title}", progress.lesson.title),
        Screen::Activity(Activity::Challenge(attempt)) => format!("{} – {site_title}", attempt.challenge.title),
        _ => match sections::feature_of(state) {
            Some(feature) => format!("{} – {site_title}", feature.title),
            None => site_title.to_owned(),
        },
    }
}

/// Applies the colour scheme, and repaints the canvases, which cache colours from the style sheet.
#[hook]
pub(super) fn use_theme(theme: Theme, playback: &Playback) {
    let playback = playback.clone();
    use_effect_with(theme, move |theme| {
        dom::set_root_attribute("data-theme", theme.name());
        playback.reload_colours();
        let media_query = window().match_media("(prefers-color-scheme: dark)").ok().flatten();
        let listener = media_query
            .map(|media_query| EventListener::new(&media_query, "change", move |_| playback.reload_colours()));
        move || drop(listener)
    });
}

/// Shows a notice when a "run until" request reaches or misses its goal.
#[hook]
pub(super) fn use_goal_notice(cx: &AppContext, run_until: Option<RunUntil>, problem: Problem) {
    let cx = cx.clone();
    use_effect_with(run_until, move |run_until| {
        if let Some(RunUntil::Reached(goal) | RunUntil::Missed(goal)) = *run_until {
            let is_reached = matches!(run_until, Some(RunUntil::Reached(_)));
            notify(&cx, timeline::words::run_until(goal, problem, is_reached));
        }
    });
}

/// Tells the player which side panel and node perspective its views must describe.
#[hook]
pub(super) fn use_view_options(cx: &AppContext, state: &ScreenState) {
    use_effect_with((state.layout.details, state.layout.perspective, state.visit), {
        let playback = Playback::of(cx);
        move |&(details, perspective, _)| {
            playback.set_options(|options| {
                options.details = details;
                options.perspective = perspective;
            });
        }
    });
    use_effect_with(state.task_text(), {
        let playback = Playback::of(cx);
        move |text| playback.change(|player| player.set_task_text(text.clone()))
    });
}
