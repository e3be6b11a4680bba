//! The screen for editing a draft (a lecturer's lesson, challenge, slides or course). It renders the common toolbar,
//! and below it the editor for that kind of draft.

use super::actions::drafts::{download_lecturer_copy, hand_out_draft};
use super::{challenge_editor, course, steps};
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::actions::{report_error, spawn_action};
use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::storage::Durability;
use crate::browser::widgets::field;
use crate::route::Page;
use consensus_teaching::authoring::{Draft, Kind, words};
use consensus_teaching::outline;
use yew::prelude::*;

/// Renders the editor for the draft whose `key` is in the URL, or an error if there is no such draft.
pub(crate) fn editor(cx: &AppContext, key: &str) -> Html {
    let Some((key, draft)) = key.parse().ok().and_then(|key| Some((key, drafts::read(key)?))) else {
        return html! { <section class="lessons"><h1 role="alert">{ words::NO_DRAFT }</h1></section> };
    };
    let content = match draft.kind {
        Kind::Challenge => html! { <challenge_editor::ChallengeEditor number={key} draft={draft.clone()} /> },
        Kind::Lesson => steps::lesson_editor(key, &draft.file),
        Kind::Slides => steps::slides_editor(cx, key, &draft.file),
        Kind::Course => html! { <course::Editor number={key} draft={std::rc::Rc::new(draft.clone())} /> },
    };
    html! { <section class="lessons draft">{ header(cx, key, &draft) }{ content }</section> }
}

/// Renders the draft's title and toolbar, with a warning if the browser cannot store the draft.
fn header(cx: &AppContext, key: Key, draft: &Draft) -> Html {
    let undo = move |_| drafts::change(key, |draft, history| history.undo(draft));
    let redo = move |_| drafts::change(key, |draft, history| history.redo(draft));
    let if_valid = |action: fn(&AppContext, Key)| {
        cx.on_with((key, action), |cx, (key, action)| {
            if field::check_fields() {
                action(cx, key);
            }
        })
    };
    let save = if_valid(|cx, key| report_error(cx, download_lecturer_copy(key).map(drop)));
    let hand_out = if_valid(|cx, key| spawn_action(cx, async move |cx| hand_out_draft(cx, key).await));
    let remove = cx.on_with(key, |cx, key| {
        drafts::remove(key);
        navigate(cx, Page::Material);
    });
    let history = drafts::history(key);
    html! {
        <>
            <p class="where"><b>{ words::kind(draft.kind) }</b></p>
            <h1>{ draft.title() }</h1>
            <p class="draft-tools">
                <button type="button" class="button" id="hand-out" onclick={hand_out}>
                    { outline::words::HAND_OUT }
                </button>
                <button type="button" class="tool" id="undo-draft" aria-disabled={(!history.can_undo()).to_string()}
                    onclick={undo}>
                    { words::UNDO }
                </button>
                <button type="button" class="tool" id="redo-draft" aria-disabled={(!history.can_redo()).to_string()}
                    onclick={redo}>
                    { words::REDO }
                </button>
                <button type="button" class="tool" id="save-draft" title={words::SAVE_NOTE} onclick={save}>
                    { words::SAVE }
                </button>
                <button type="button" class="tool" id="remove-draft" onclick={remove}>{ words::REMOVE }</button>
                { match drafts::durability(key) {
                    Durability::Stored => html! { <span class="soft">{ words::KEPT }</span> },
                    Durability::Evictable => html! { <b role="status">{ words::MAY_BE_DELETED }</b> },
                    Durability::InMemory => html! { <b class="alarm" role="alert">{ words::NOT_KEPT }</b> },
                } }
            </p>
        </>
    }
}
