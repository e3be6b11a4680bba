//! The beats of a run on the page: the buttons that move by them, and the story so far.

use crate::actions::Actions;
use consensus_presentation::beats::words;
use yew::prelude::*;

/// The number of beats that the trail names.
const TRAIL: usize = 6;

/// Returns the button that goes to the previous beat.
pub fn back(actions: &Actions) -> Html {
    let onclick = actions.on(Actions::previous_beat);
    html! {
        <button type="button" class="beat-step" id="previous-beat" aria-label={words::BACK_BEAT} title={words::BACK_BEAT} {onclick}>
            { arrow("M10 2 4 8l6 6") }<span>{ words::BACK }</span>
        </button>
    }
}

/// Returns the button that plays up to the next beat.
pub fn next(actions: &Actions) -> Html {
    let onclick = actions.on(Actions::next_beat);
    html! {
        <button type="button" class="beat-step" id="next-beat" aria-label={words::NEXT_BEAT} title={words::NEXT_BEAT} {onclick}>
            <span>{ words::NEXT }</span>{ arrow("M6 2l6 6-6 6") }
        </button>
    }
}

fn arrow(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}

/// Returns the names of the beats that lead to the present one. Those that follow are left out, so that a class can guess them.
pub fn trail(actions: &Actions) -> Html {
    actions.playback.query(|player| {
        let Some((_, earlier)) = player.told().split_last() else { return html! {} };
        // The newest one comes first: the style sheet turns the line round, and cuts off its old end.
        let names = earlier.iter().rev().take(TRAIL).map(|beat| html! { <li>{ beat.name.clone() }</li> });
        html! { <ol class="trail" reversed=true aria-label={words::TRAIL}>{ for names }</ol> }
    })
}

/// Returns the present beat, or the caption of a slide at its beginning, for a screen that has no headline.
pub fn line(actions: &Actions) -> Html {
    let [title_lang, text_lang] = super::deck::languages(actions);
    actions.playback.query(|player| {
        let (title, text) = match (player.told().last(), player.narration()) {
            (Some(beat), _) => (beat.title(), beat.details().to_owned()),
            (None, Some(slide)) if player.shows_caption() => (slide.caption.clone(), slide.text.clone()),
            _ => Default::default(),
        };
        let (title, text) = super::deck::titled(actions, player, title, text);
        if title.is_empty() {
            return html! {};
        }
        html! { <p class="beat" id="beat"><b lang={title_lang}>{ title }</b>{ " " }<span lang={text_lang}>{ text }</span></p> }
    })
}
