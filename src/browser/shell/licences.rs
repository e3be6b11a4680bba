//! Shows the licence notices inline, because the single-file build and sandboxed frames cannot link to a separate file.

use crate::browser::library::courses::{self, LoadError};
use consensus_views::labels::dialog as words;
use yew::prelude::*;

const FILE: &str = "licences.txt";

/// Renders a button that fetches and shows the notices, or hides them again.
#[component]
pub(crate) fn Licences() -> Html {
    let fetched = use_state(|| None::<Result<AttrValue, LoadError>>);
    let (notices, status) = match &*fetched {
        Some(Ok(notices)) => (Some(notices), words::LICENCES_NOTE.to_owned()),
        Some(Err(error)) => (None, error.to_string()),
        None => (None, words::LICENCES_NOTE.to_owned()),
    };
    let is_open = notices.is_some();
    let onclick = {
        let fetched = fetched.clone();
        move |_| {
            if is_open {
                return fetched.set(None);
            }
            let fetched = fetched.clone();
            yew::platform::spawn_local(async move {
                fetched.set(Some(courses::fetch(FILE).await.map(AttrValue::from)));
            });
        }
    };
    html! {
        <>
            <p class="row">
                <span>
                    <button type="button" class="link" aria-expanded={is_open.to_string()} {onclick}>
                        { words::LICENCES }
                    </button>
                </span>
                <span class="soft" role="status">{ status }</span>
            </p>
            if let Some(notices) = notices {
                <pre class="licences" role="region" aria-label={words::LICENCES} tabindex="0" translate="no">
                    { notices }
                </pre>
            }
        </>
    }
}
