//! The controls and text for beats, the narrated steps of a run: the Back and Next buttons, the list of earlier beats
//! and the description of the current one.

use super::run::{Run, RunHandlers};
use crate::browser::platform::context::AppContext;
use consensus_narration::beats::words;
use consensus_teaching::deck::shows_own_words;
use yew::prelude::*;

/// The maximum number of earlier beats that [`trail`] lists.
const MAX_TRAIL_BEATS: usize = 6;

/// Renders the button that goes to the previous beat.
pub(crate) fn back(cx: &AppContext) -> Html {
    let onclick = cx.on(|cx| (cx.get::<RunHandlers>().previous)(cx));
    html! {
        <button type="button" class="beat-step" id="previous-beat" aria-label={words::BACK_BEAT}
            title={words::BACK_BEAT} {onclick}>
            { arrow("M10 2 4 8l6 6") }<span>{ words::BACK }</span>
        </button>
    }
}

/// Renders the button that plays up to the next beat.
pub(crate) fn next(cx: &AppContext) -> Html {
    let onclick = cx.on(|cx| (cx.get::<RunHandlers>().next)(cx));
    html! {
        <button type="button" class="beat-step" id="next-beat" aria-label={words::NEXT_BEAT} title={words::NEXT_BEAT}
            {onclick}>
            <span>{ words::NEXT }</span>{ arrow("M6 2l6 6-6 6") }
        </button>
    }
}

fn arrow(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}

/// Renders the names of the beats before the current one. Later beats are omitted, so that students can predict them.
pub(crate) fn trail(run: &Run) -> Html {
    let Some((_, earlier)) = run.narrated_beats().split_last() else { return html! {} };
    // List the newest beat first. The style sheet reverses the order and clips the oldest ones.
    let names = earlier.iter().rev().take(MAX_TRAIL_BEATS).map(|beat| html! { <li>{ beat.name.clone() }</li> });
    html! { <ol class="trail" reversed=true aria-label={words::TRAIL}>{ for names }</ol> }
}

/// Renders the current beat for a screen without a headline. Before a slide's first beat, renders its caption.
pub(crate) fn line(run: &Run) -> Html {
    let [title_lang, text_lang] = run.options.languages.clone();
    let (title, text) = match (run.narrated_beats().last(), run.narration()) {
        (Some(beat), _) => (beat.title(), beat.details().to_owned()),
        (None, Some(slide)) if run.shows_caption() => (slide.caption.clone(), slide.text.clone()),
        _ => Default::default(),
    };
    let (title, text) = match run.options.title.clone() {
        None => (title, text),
        Some(given) if shows_own_words(run) => (given, text),
        Some(given) => (given, format!("{title} {text}")),
    };
    if title.is_empty() {
        return html! {};
    }
    html! {
        <p class="beat" id="beat">
            <b lang={title_lang}>{ title }</b>{ " " }<span lang={text_lang}>{ text }</span>
        </p>
    }
}
