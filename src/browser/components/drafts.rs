//! The list of a lecturer's drafts.

use super::link::card;
use crate::actions::Actions;
use crate::drafts::{self, Key};
use crate::route::Page;
use consensus_presentation::authoring::{Draft, words};
use yew::prelude::*;

/// Returns the drafts, and those that can be brought back.
pub fn list(actions: &Actions) -> Html {
    let open =
        |(key, draft): (Key, Draft)| card(Page::Draft(key.to_string()).into(), draft.title(), words::kind(draft.kind));
    let restore = |(key, draft): (Key, Draft)| {
        let onclick = actions.on_with(key, |actions, key| actions.change_draft(key, |_, _| {}));
        html! { <p class="soft">{ words::removed(draft.title()) }{ " " }<button type="button" class="link" {onclick}>{ words::RESTORE }</button></p> }
    };
    html! {
        <>
            <ul class="ways">{ for drafts::all().into_iter().map(open) }</ul>
            { for drafts::removed().into_iter().map(restore) }
        </>
    }
}
