//! The controls and text for beats, the narrated steps of a run: the Back and Next buttons, the list of earlier beats
//! and the description of the current one.

use super::actions::run::Actions;
use crate::browser::learn::deck;
use consensus_presentation::beats::words;
use yew::prelude::*;

/// The maximum number of earlier beats that [`trail`] lists.
const MAX_TRAIL_BEATS: usize = 6;

/// Renders the button that goes to the previous beat.
pub fn back(actions: &Actions) -> Html {
    let onclick = actions.on(Actions::previous_beat);
    html! {
        <button type="button" class="beat-step" id="previous-beat" aria-label={words::BACK_BEAT}
            title={words::BACK_BEAT} {onclick}>
            { arrow("M10 2 4 8l6 6") }<span>{ words::BACK }</span>
        </button>
    }
}

/// Renders the button that plays up to the next beat.
pub fn next(actions: &Actions) -> Html {
    let onclick = actions.on(Actions::next_beat);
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
pub fn trail(actions: &Actions) -> Html {
    actions.playback.query(|player| {
        let Some((_, earlier)) = player.narrated_beats().split_last() else { return html! {} };
        // List the newest beat first. The style sheet reverses the order and clips the oldest ones.
        let names = earlier.iter().rev().take(MAX_TRAIL_BEATS).map(|beat| html! { <li>{ beat.name.clone() }</li> });
        html! { <ol class="trail" reversed=true aria-label={words::TRAIL}>{ for names }</ol> }
    })
}

/// Renders the current beat for a screen without a headline. Before a slide's first beat, renders its caption.
pub fn line(actions: &Actions) -> Html {
    let [title_lang, text_lang] = deck::languages(actions);
    actions.playback.query(|player| {
        let (title, text) = match (player.narrated_beats().last(), player.narration()) {
            (Some(beat), _) => (beat.title(), beat.details().to_owned()),
            (None, Some(slide)) if player.shows_caption() => (slide.caption.clone(), slide.text.clone()),
            _ => Default::default(),
        };
        let (title, text) = deck::with_slide_title(actions, player, title, text);
        if title.is_empty() {
            return html! {};
        }
        html! {
            <p class="beat" id="beat">
                <b lang={title_lang}>{ title }</b>{ " " }<span lang={text_lang}>{ text }</span>
            </p>
        }
    })
}
