//! The list of a lecturer's drafts: the lessons, challenges, slides and courses stored in this browser.

use crate::browser::library::drafts::{self, Key};
use crate::browser::widgets::link::card;
use crate::route::Page;
use consensus_teaching::authoring::{Draft, words};
use yew::prelude::*;

/// Renders a link to each draft's editor, and a Restore button for each removed draft.
pub(super) fn list() -> Html {
    let draft_card =
        |(key, draft): (Key, Draft)| card(Page::Draft(key.to_string()).into(), draft.title(), words::kind(draft.kind));
    let removed_row = |(key, draft): (Key, Draft)| {
        // An empty edit stores the draft again, which restores it.
        let onclick = move |_| drafts::change(key, |_, _| {});
        html! {
            <p class="soft">
                { words::removed(draft.title()) }
                { " " }
                <button type="button" class="link" {onclick}>{ words::RESTORE }</button>
            </p>
        }
    };
    html! {
        <>
            <ul class="ways">{ for drafts::all().into_iter().map(draft_card) }</ul>
            { for drafts::removed().into_iter().map(removed_row) }
        </>
    }
}
