//! The dialog with other code to start from: templates, earlier versions, and a file.

use crate::actions::Actions;
use crate::components::dialog::Dialog;
use crate::components::file::OpenBytes;
use crate::workbench::catalogue::{CATALOGUE, Listed};
use crate::workbench::drafts::Work;
use crate::workbench::model::Workbench;
use crate::workbench::words;
use consensus_engine::scenario::bounds;
use consensus_workbench::submission;
use yew::prelude::*;

/// Replaces the draft, or says below the editor why there is no code. `runs`: whether the code may run unasked.
fn choose(actions: &Actions, code: Result<String, String>, runs: bool) {
    actions.close();
    code.map_or_else(|sentence| actions.say(Some(&sentence)), |code| actions.replace_draft(&code, runs));
}

fn card(title: &str, about: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="card" {onclick}><b>{ title }</b><span>{ about }</span></button> }
}

/// Returns the dialog.
pub fn dialog(actions: &Actions, bench: &Workbench) -> Html {
    let (task, Work { earlier, pass, .. }) = (&bench.task, Work::of(&bench.task.key));
    let take = |code, runs| actions.on_with((code, runs), |actions, (code, runs)| choose(actions, Ok(code), runs));
    let template = |template: &'static Listed| {
        let actions = actions.clone();
        let onclick = move |_| {
            let (actions, visit) = (actions.clone(), actions.state().visit);
            yew::platform::spawn_local(async move {
                let code = template.load().await;
                if actions.state().visit == visit {
                    choose(&actions, code, true);
                }
            });
        };
        card(&template.title, &template.summary, Callback::from(onclick))
    };
    let passed = pass.map(|pass| (words::PASSED_VERSION.to_owned(), pass.code));
    let versions =
        passed.into_iter().chain(earlier.into_iter().map(|version| (words::version(version.at), version.code)));
    let versions: Vec<Html> =
        versions.map(|(title, code)| card(&title, &words::outline(&code), take(code, false))).collect();
    let open = actions.handler(|actions, bytes: Vec<u8>| choose(actions, submission::code(&bytes), false));
    html! {
        <Dialog key="templates" title={words::START_FROM}>
            <div class="templates">
                <div class="cards">
                    if task.exercise.is_some() {
                        { card(words::STARTER.0, words::STARTER.1, take(task.starter.clone(), task.ours)) }
                    }
                    { for CATALOGUE.templates.iter().map(template) }
                </div>
                if !versions.is_empty() {
                    <h3>{ words::EARLIER }</h3>
                    <div class="cards">{ for versions }</div>
                }
                <p><OpenBytes label={words::OPEN_CODE} accept=".js,.mjs,.txt,.json" most={bounds::FILE_BYTES} {open} /></p>
            </div>
        </Dialog>
    }
}
