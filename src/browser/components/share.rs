//! The link to what the page shows, and the HTML that embeds its run or its exercise.

use super::dialog::Dialog;
use crate::actions::{Actions, use_actions};
use crate::places::words as page_words;
use crate::route::{Destination, Page, Route};
use crate::state::{Activity, Screen};
use crate::{address, courses};
use consensus_presentation::labels::dialog as words;
use consensus_presentation::learning::words as learning_words;
use gloo::utils::window;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ShareProps {
    /// Whether the run goes on when the dialog closes.
    pub playing: bool,
}

/// The dialog.
#[component]
pub fn Share(&ShareProps { playing }: &ShareProps) -> Html {
    let actions = use_actions();
    let state = actions.state();
    let (own, visit) = (actions.clone(), state.visit);
    use_effect_with((), move |()| {
        move || {
            if playing && own.state().visit == visit {
                own.playback.play();
            }
        }
    });
    let of_run = (words::SHARE, words::SHARE_NOTE);
    // Another page can open an exercise only if the site has it.
    let ((title, note), is_exercise) = match &state.screen {
        Screen::Practice(_) => ((words::SHARE_QUESTION, words::QUESTION_NOTE), true),
        Screen::Activity(Activity::Lesson(own)) if courses::site_has_lesson(&own.lesson) => {
            (page_words::SHARE_STEP, true)
        }
        Screen::Activity(Activity::Challenge(own)) => (of_run, courses::site_has_challenge(&own.challenge)),
        _ if state.has_run() => (of_run, false),
        _ => (page_words::SHARE_PAGE, false),
    };
    let is_position = matches!(state.screen, Screen::Page(Page::Position { .. }));
    let run = || actions.link().map(|link| Route::of_link(&link));
    let shown = if state.lesson().is_some() && !is_exercise { run() } else { actions.shown_route() };
    html! {
        <Dialog key="share" {title}>
            { match shown {
                Ok(route) => html! {
                    <>
                        { link_field(note, &route) }
                        if let (Some(_), true, Ok(run)) = (state.lesson(), is_exercise && state.has_run(), run()) {
                            { link_field(page_words::RUN_ALONE, &run) }
                        }
                        if is_exercise && matches!(route.destination, Destination::Challenge(_)) {
                            { link_field(page_words::FROM_THE_BEGINNING, &route.destination.clone().into()) }
                        }
                        if is_exercise {
                            <p>{ words::EXERCISE_NOTE }</p>
                            { embeddings(&Route::from(route.destination).print(&address::context(|name, _| name == "lessons"))) }
                        } else if is_position || route.run.is_some() && !matches!(route.destination, Destination::Challenge(_)) {
                            { embeddings(&route.fragment()) }
                        }
                    </>
                },
                Err(sentence) => html! { <p class="refused" role="alert">{ sentence }</p> },
            } }
            if state.has_run() {
                { super::figure::opener() }
            }
        </Dialog>
    }
}

/// Returns the dialog with the link that a student hands in for a challenge.
pub fn hand_in(actions: &Actions) -> Html {
    html! {
        <Dialog key="hand-in" title={learning_words::HAND_IN_TITLE}>
            { match actions.shown_route() {
                Ok(route) => answer_field(learning_words::HAND_IN_NOTE, &route),
                Err(sentence) => html! { <p class="refused" role="alert">{ sentence }</p> },
            } }
        </Dialog>
    }
}

/// Returns the HTML that shows an address as `<consensus-playground>` and in a plain frame. `link` begins with `?` or `#`.
fn embeddings(link: &str) -> Html {
    let page = address::public_page();
    let (folder, file) = page.rsplit_once('/').unwrap_or_default();
    let element = format!(r#"<consensus-playground link="{}"></consensus-playground>"#, link.replace('&', "&amp;"));
    // Notes cannot reach into a folder of this computer, but the file can lie beside them.
    let is_local = page.starts_with("file:");
    let source = if is_local { file } else { &page };
    let frame = format!(
        r#"<iframe src="{source}?view=embed{}" width="100%" height="640" title="Consensus playground"></iframe>"#,
        link.replacen('?', "&", 1)
    );
    // Only a site has `embed.js`.
    let is_site =
        folder.starts_with("http") && (address::is_hosted() || address::on_disk()) && matches!(file, "" | "index.html");
    if !is_site {
        let label = if is_local { page_words::FRAME_FROM_DISK } else { page_words::FRAME };
        return html! { <CopyField {label} text={frame} /> };
    }
    html! {
        <>
            <CopyField label={words::ELEMENT_NOTE} text={format!(r#"<script src="{folder}/embed.js"></script>{element}"#)} />
            <CopyField label={words::EMBED_NOTE} text={frame} />
        </>
    }
}

/// Returns the HTML that shows a file of the visitor's as `<consensus-playground>`, with the file inside.
pub fn file_embedding(label: &'static str, json: &str) -> Html {
    let page = address::public_page();
    let site =
        page.rsplit_once('/').filter(|(folder, file)| folder.starts_with("http") && matches!(*file, "" | "index.html"));
    let folder = site.map_or("playground", |(folder, _)| folder);
    // The field has one line. These signs occur only in the file's texts, where HTML or Markdown would act on them.
    let line = json.lines().map(str::trim).collect::<String>();
    let json = "'&<>`*".chars().fold(line, |json, sign| json.replace(sign, &format!("\\u{:04x}", u32::from(sign))));
    let element = format!("<consensus-playground json='{json}'></consensus-playground>");
    html! {
        <>
            <CopyField {label} text={format!(r#"<script src="{folder}/embed.js"></script>{element}"#)} />
            if site.is_none() {
                <p class="soft">{ consensus_presentation::homework::words::EMBED_FOLDER }</p>
            }
        </>
    }
}

/// Returns the address of a route in a field, with a button that copies it.
pub fn link_field(label: &'static str, route: &Route) -> Html {
    html! { <CopyField {label} text={address::public(route)} /> }
}

/// Does the same as [`link_field`] for a link that a student hands in.
pub fn answer_field(label: &'static str, route: &Route) -> Html {
    html! { <CopyField {label} text={address::public(route)} from_disk={learning_words::HAND_IN_FROM_DISK} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyFieldProps {
    label: &'static str,
    text: String,
    /// The note below the address of a file.
    #[prop_or(words::LINK_FROM_DISK)]
    from_disk: &'static str,
}

/// A text, and a button that copies it.
#[component]
fn CopyField(CopyFieldProps { label, text, from_disk }: &CopyFieldProps) -> Html {
    let status = use_state(|| "");
    let field = use_node_ref();
    let copy = {
        let (text, status, field) = (text.clone(), status.clone(), field.clone());
        move |_| {
            let (text, status, field) = (text.clone(), status.clone(), field.clone());
            yew::platform::spawn_local(async move {
                let copied = copy_to_clipboard(&text).await;
                if let (false, Some(field)) = (copied, field.cast::<HtmlInputElement>()) {
                    field.select();
                }
                status.set(if copied { words::COPIED } else { words::COPY_BY_HAND });
            });
        }
    };
    html! {
        <>
            <div class="copy">
                <label>
                    <span class="soft">{ *label }</span>
                    <input readonly=true value={text.clone()} ref={field} />
                </label>
                <button type="button" class="button" onclick={copy}>{ words::COPY }</button>
            </div>
            if text.starts_with("file:") {
                <p class="soft">{ *from_disk }</p>
            }
            <p class="soft" role="status">{ *status }</p>
        </>
    }
}

/// Copies a text; returns false if the browser refuses. Frames and insecure pages have no clipboard.
async fn copy_to_clipboard(text: &str) -> bool {
    let navigator = window().navigator();
    let available = js_sys::Reflect::has(&navigator, &"clipboard".into()).unwrap_or(false);
    available && JsFuture::from(navigator.clipboard().write_text(text)).await.is_ok()
}
