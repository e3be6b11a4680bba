//! The dialog that replaces the code in the protocol editor with a template, an earlier version or a file.

use crate::browser::library::exercises::{CATALOGUE, CatalogueEntry};
use crate::browser::library::saved_code::Work;
use crate::browser::play::actions::run::Actions;
use crate::browser::widgets::dialog::Dialog;
use crate::browser::widgets::file::OpenBytes;
use crate::browser::workbench::model::{Trust, Workbench};
use crate::browser::workbench::words;
use consensus_engine::scenario::bounds;
use consensus_workbench::submission;
use std::fmt::Display;
use yew::prelude::*;

/// Closes the dialog and replaces the draft with `code`, or shows the error below the editor.
fn load_code(actions: &Actions, code: Result<String, impl Display>, trust: Trust) {
    actions.close();
    match code {
        Ok(code) => actions.replace_draft(&code, trust),
        Err(error) => actions.set_editor_note(Some(&error.to_string())),
    }
}

fn card(title: &str, description: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="card" {onclick}><b>{ title }</b><span>{ description }</span></button> }
}

/// Renders a card for the exercise's starter code, for each template and for each saved version.
pub fn dialog(actions: &Actions, bench: &Workbench) -> Html {
    let task = &bench.task;
    let Work { earlier, pass, .. } = Work::of(&bench.task.key);
    let load_on_click = |code: String, trust| {
        actions.on_with((code, trust), |actions, (code, trust)| {
            actions.close();
            actions.replace_draft(&code, trust);
        })
    };
    let template_card = |template: &'static CatalogueEntry| {
        let actions = actions.clone();
        let onclick = move |_| {
            let (actions, visit) = (actions.clone(), actions.state().visit);
            yew::platform::spawn_local(async move {
                let code = template.load().await;
                // Ignore the result if the user navigated away during the download.
                if actions.state().visit == visit {
                    load_code(&actions, code, Trust::Trusted);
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
    let open =
        actions.handler(|actions, bytes: Vec<u8>| load_code(actions, submission::try_code(&bytes), Trust::Untrusted));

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
