//! The link to this run at this moment, and the HTML that embeds the run or its exercise.

use super::dialog::Dialog;
use crate::actions::{names_lesson, use_actions};
use crate::{courses, dom, single_file};
use consensus_presentation::learning::course::Course;
use consensus_presentation::site::dialog as words;
use gloo::utils::window;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns the dialog. `link` may be the reason why there is none. `playing`: whether the run goes on when the dialog closes.
pub fn share(link: &Result<String, String>, playing: bool, course: Option<&Course>) -> Html {
    let (title, note) = match dom::parameter("practice") {
        Some(_) => (words::SHARE_QUESTION, words::QUESTION_NOTE),
        None => (words::SHARE, words::SHARE_NOTE),
    };
    html! {
        <Dialog key="share" {title}>
            {
                match link {
                    Ok(link) => html! {
                        <>
                            <CopyField label={note} text={address(link)} {playing} />
                            if let Some(query) = exercise(course) {
                                <p>{ words::EXERCISE_NOTE }</p>
                                { embeddings(&format!("?{query}"), &format!("&{query}")) }
                            } else if dom::parameter("challenge").is_none() && !link.is_empty() {
                                { embeddings(link, link) }
                            }
                        </>
                    },
                    Err(sentence) => html! { <p class="refused" role="alert">{ sentence }</p> },
                }
            }
            { super::figure::opener() }
        </Dialog>
    }
}

/// Returns the parameters that open the present question, step of a lesson or challenge, if the site has it. They name no student.
fn exercise(course: Option<&Course>) -> Option<String> {
    let names: &[&str] = match course {
        _ if dom::parameter("practice").is_some() => &["practice", "seed"],
        Some(Course::Lesson(progress)) if courses::site_has_lesson(&progress.lesson) => &["lesson", "step"],
        Some(Course::Challenge(attempt)) if courses::site_has_challenge(&attempt.challenge) => &["challenge"],
        _ => return None,
    };
    dom::parameter(names[0])?;
    let part = |name: &&str| Some(format!("{name}={}", dom::escaped_parameter(name)?));
    Some(["lessons"].iter().chain(names).filter_map(part).collect::<Vec<_>>().join("&"))
}

/// Returns the fields with the element for `link`, and with the frame whose address ends in `end`.
fn embeddings(link: &str, end: &str) -> Html {
    html! {
        <>
            if let Some(text) = element(link) {
                <CopyField label={words::ELEMENT_NOTE} {text} />
            }
            <CopyField label={words::EMBED_NOTE} text={frame(end)} />
        </>
    }
}

/// Returns the address of the page with `link` at its end. It names the challenge to which the run belongs, but no lesson:
/// that would open with a run of its own. From a frame, it leads to the whole page.
fn address(link: &str) -> String {
    let href = single_file::public_address();
    let href = href.replace(&format!("{}&", dom::EMBEDDED), "").replace(&format!("&{}", dom::EMBEDDED), "");
    let end = if names_lesson() { ['?', '#'].as_slice() } else { &['#'] };
    format!("{}{link}", href.split(end).next().unwrap_or_default())
}

/// Returns the HTML that shows the run as `<consensus-playground>`, or `None` if the page is not part of a site with `embed.js`.
fn element(link: &str) -> Option<String> {
    let href = single_file::public_address();
    let (folder, file) = href.split(['?', '#']).next()?.rsplit_once('/')?;
    let element = format!(r#"<consensus-playground link="{}"></consensus-playground>"#, link.replace('&', "&amp;"));
    let hosted = folder.starts_with("http") && matches!(file, "" | "index.html");
    hosted.then(|| format!(r#"<script src="{folder}/embed.js"></script>{element}"#))
}

/// Returns the HTML that shows the run in a plain frame.
fn frame(link: &str) -> String {
    let href = single_file::public_address();
    let page = href.split(['?', '#']).next().unwrap_or_default();
    // Notes cannot reach into a folder of this computer, but the file can lie beside them.
    let page = if page.starts_with("file:") { &dom::file_name() } else { page };
    format!(r#"<iframe src="{page}?view=embed{link}" width="100%" height="640"></iframe>"#)
}

/// Returns the address of `link` in a field, with a button that copies it.
pub fn link_field(label: &'static str, link: &str) -> Html {
    html! { <CopyField {label} text={address(link)} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyFieldProps {
    label: &'static str,
    text: String,
    /// Whether the run goes on when the field is gone.
    #[prop_or_default]
    playing: bool,
}

/// A text, and a button that copies it.
#[component]
fn CopyField(CopyFieldProps { label, text, playing }: &CopyFieldProps) -> Html {
    let actions = use_actions();
    use_effect_with((), {
        let playing = *playing;
        move |()| {
            move || {
                if playing {
                    actions.playback.play();
                }
            }
        }
    });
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
                <p class="soft">{ words::LINK_FROM_DISK }</p>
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
