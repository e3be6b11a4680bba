//! The button that downloads the whole playground as a single HTML file, for offline use.

use super::single_file;
use consensus_views::labels::dialog as words;
use yew::prelude::*;

/// Renders the button, and a status line with the download's progress or error.
#[component]
pub(crate) fn Download() -> Html {
    let status = use_state(|| words::SINGLE_FILE_NOTE.to_owned());
    let onclick = {
        let status = status.clone();
        move |_| {
            let status = status.clone();
            status.set(words::SINGLE_FILE_LOADING.to_owned());
            yew::platform::spawn_local(async move {
                let error = single_file::save().await.err();
                status.set(error.map_or_else(|| words::SINGLE_FILE_NOTE.to_owned(), |error| error.to_string()));
            });
        }
    };
    html! {
        <p class="row">
            <span><button type="button" class="link" {onclick}>{ words::SINGLE_FILE }</button></span>
            <span class="soft" role="status">{ &*status }</span>
        </p>
    }
}
