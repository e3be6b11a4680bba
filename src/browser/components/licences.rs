//! The licence notices. They open in place, because a file on a disk and a sandboxed frame cannot link to them.

use crate::courses;
use consensus_presentation::labels::dialog as words;
use yew::prelude::*;

const FILE: &str = "licences.txt";

/// The button, and the notices while they are shown.
#[component]
pub fn Licences() -> Html {
    let shown = use_state(|| None::<Result<AttrValue, String>>);
    let (notices, status) = match &*shown {
        Some(Ok(notices)) => (Some(notices), words::LICENCES_NOTE),
        Some(Err(sentence)) => (None, sentence.as_str()),
        None => (None, words::LICENCES_NOTE),
    };
    let open = notices.is_some();
    let onclick = {
        let shown = shown.clone();
        move |_| {
            if open {
                return shown.set(None);
            }
            let shown = shown.clone();
            yew::platform::spawn_local(async move {
                shown.set(Some(courses::fetch(FILE).await.map(AttrValue::from)));
            });
        }
    };
    html! {
        <>
            <p class="row">
                <span><button type="button" class="link" aria-expanded={open.to_string()} {onclick}>{ words::LICENCES }</button></span>
                <span class="soft" role="status">{ status }</span>
            </p>
            if let Some(notices) = notices {
                <pre class="licences" role="region" aria-label={words::LICENCES} tabindex="0" translate="no">{ notices }</pre>
            }
        </>
    }
}
