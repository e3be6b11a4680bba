//! The dialog that replaces the code in the protocol editor with a template, an earlier version or a file.

use crate::browser::library::exercises::{CATALOGUE, CatalogueEntry};
use crate::browser::library::saved_code::Work;
use crate::browser::navigation::actions::close_overlay;
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::context::AppContext;
use crate::browser::widgets::dialog::Dialog;
use crate::browser::widgets::file::OpenBytes;
use crate::browser::workbench::actions::replace_draft;
use crate::browser::workbench::model::{Trust, Workbench};
use crate::browser::workbench::state::set_editor_note;
use crate::browser::workbench::words;
use consensus_simulation::scenario::bounds;
use consensus_teaching::submission;
use std::fmt::Display;
use yew::prelude::*;

/// Closes the dialog and replaces the draft with `code`, or shows the error below the editor.
fn load_code(cx: &AppContext, code: Result<String, impl Display>, trust: Trust) {
    close_overlay(cx);
    match code {
        Ok(code) => replace_draft(cx, &code, trust),
        Err(error) => set_editor_note(cx, Some(&error.to_string())),
    }
}

fn card(title: &str, description: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="card" {onclick}><b>{ title }</b><span>{ description }</span></button> }
}

/// Renders a card for the exercise's starter code, for each template and for each saved version.
pub(crate) fn dialog(cx: &AppContext, bench: &Workbench) -> Html {
    let task = &bench.task;
    let Work { earlier, pass, .. } = Work::of(&bench.task.key);
    let load_on_click = |code: String, trust| {
        cx.on_with((code, trust), |cx, (code, trust)| {
            close_overlay(cx);
            replace_draft(cx, &code, trust);
        })
    };
    let template_card = |template: &'static CatalogueEntry| {
        let cx = cx.clone();
        let onclick = move |_| {
            let (cx, visit) = (cx.clone(), cx.get::<ScreenState>().visit);
            yew::platform::spawn_local(async move {
                let code = template.load().await;
                // Ignore the result if the user navigated away during the download.
                if cx.get::<ScreenState>().visit == visit {
                    load_code(&cx, code, Trust::Trusted);
                }
            });
        };
        card(&template.title, &template.summary, Callback::from(onclick))
    };

    // Saved versions and files may hold anyone's code, so they do not run until the user asks.
    let version_card =
        |title: &str, code: String| card(title, &words::outline(&code), load_on_click(code, Trust::Untrusted));
    let mut versions = Vec::new();
    if let Some(pass) = pass {
        versions.push(version_card(words::PASSED_VERSION, pass.code));
    }
    for version in earlier {
        versions.push(version_card(&words::version(version.at), version.code));
    }
    let open = cx.handler(|cx, bytes: Vec<u8>| load_code(cx, submission::code(&bytes), Trust::Untrusted));

    let starter_trust = if task.is_built_in { Trust::Trusted } else { Trust::Untrusted };
    let (starter_title, starter_description) = words::STARTER;
    html! {
        <Dialog key="templates" title={words::START_FROM}>
            <div class="templates">
                <div class="cards">
                    if task.exercise.is_some() {
                        { card(starter_title, starter_description,
                            load_on_click(task.starter.clone(), starter_trust)) }
                    }
                    { for CATALOGUE.templates.iter().map(template_card) }
                </div>
                if !versions.is_empty() {
                    <h3>{ words::EARLIER }</h3>
                    <div class="cards">{ for versions }</div>
                }
                <p>
                    <OpenBytes label={words::OPEN_CODE} accept=".js,.mjs,.txt,.json"
                        max_bytes={bounds::FILE_BYTES} {open} />
                </p>
            </div>
        </Dialog>
    }
}
