//! The code column of the *workbench*, where users write a protocol in JavaScript. It shows the exercise's task and
//! hints above the editor. The editor holds either the user's draft or a read-only *guest* program from a link or file.

use crate::browser::library::saved_code;
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::download::save;
use crate::browser::platform::storage::{Durability, use_storage};
use crate::browser::widgets::link::Link;
use crate::browser::workbench::actions::{follow_stored_draft, replace_draft};
use crate::browser::workbench::model::{Note, Trust, Workbench};
use crate::browser::workbench::words;
use crate::route::{Destination, Page};
use consensus_workbench::Exercise;
use std::rc::Rc;
use yew::prelude::*;

/// The tab that shows the task. Tab `n` after it shows the `n`th hint.
const TASK_TAB: usize = 0;

/// A snapshot of the workbench. Every change creates a new one, so comparing pointers is enough.
pub(super) struct SharedWorkbench(pub Rc<Workbench>);

impl PartialEq for SharedWorkbench {
    fn eq(&self, other: &SharedWorkbench) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct CodeProps {
    pub bench: SharedWorkbench,
}

#[component]
pub(super) fn Code(CodeProps { bench: SharedWorkbench(bench) }: &CodeProps) -> Html {
    let cx = use_app_context();
    let storage_revision = use_storage();
    use_effect_with(storage_revision, {
        let cx = cx.clone();
        move |_| follow_stored_draft(&cx)
    });
    let editor = use_memo((), |()| Html::VRef(bench.editor.element()));
    // The exercise's key and its open tab. Only one tab is open at a time, to leave space for the code.
    let open_tab = use_state(|| None::<(String, usize)>);
    let key = &bench.task.key;
    let exercise = bench.task.exercise.as_ref();
    let download = {
        let name = format!("{}.js", exercise.map_or("protocol", |exercise| &exercise.id));
        let code = bench.code.clone();
        move |_| save(&name, &code)
    };
    let current_tab = open_tab.as_ref().filter(|(open_key, _)| open_key == key).map(|(_, tab)| *tab);
    let tab_button = |tab: usize| {
        let is_open = current_tab == Some(tab);
        let next = if is_open { None } else { Some((key.clone(), tab)) };
        let open_tab = open_tab.setter();
        html! {
            <button type="button" aria-expanded={is_open.to_string()} onclick={move |_| open_tab.set(next.clone())}>
                { if tab == TASK_TAB { words::TASK.to_owned() } else { words::hint(tab) } }
            </button>
        }
    };
    let title =
        if bench.guest.is_some() { words::THEIRS } else { exercise.map_or(words::YOURS, |exercise| &exercise.title) };
    html! {
        <section class="bench-code" aria-label={words::CODE}>
            <div class="head">
                <h2>{ title }</h2>
                <div class="links">
                    if bench.guest.is_some() {
                        { replace_button(&cx, words::COPY, &bench.code) }
                        <Link class="link" to={Destination::Workbench(key.clone())}>{ words::MY_DRAFT }</Link>
                    } else {
                        <Link class="link" to={Page::Exercises}>{ words::EXERCISES }</Link>
                        <button type="button" class="link"
                            onclick={cx.on(|cx| open_overlay(cx, Overlay::Templates))}>
                            { words::TEMPLATES }
                        </button>
                        <button type="button" class="link" onclick={download}>{ words::SAVE }</button>
                        { storage_warning(key) }
                    }
                </div>
            </div>
            if let Some(exercise) = exercise && bench.guest.is_none() {
                <div class="task">
                    <div class="toggles">{ for (0..=exercise.hints.len()).map(tab_button) }</div>
                    { for current_tab.map(|tab| tab_content(exercise, tab, bench.summary.shows_task)) }
                </div>
            }
            { (*editor).clone() }
            <div class="below">
                { status_note(&cx, bench) }
                <p class="leave">{ words::LEAVE }</p>
            </div>
        </section>
    }
}

/// Renders a button that replaces the user's draft with `code`.
fn replace_button(cx: &AppContext, label: &'static str, code: &str) -> Html {
    let onclick = cx.on_with(code.to_owned(), |cx, code| replace_draft(cx, &code, Trust::Untrusted));
    html! { <button type="button" class="link" {onclick}>{ label }</button> }
}

/// Renders a warning if the browser may lose the draft.
fn storage_warning(key: &str) -> Html {
    match saved_code::durability(key) {
        Durability::Stored => html! {},
        Durability::Evictable => html! { <small role="status">{ words::MAY_BE_DELETED }</small> },
        Durability::InMemory => html! { <small class="alarm" role="alert">{ words::NOT_KEPT }</small> },
    }
}

/// Renders the note below the editor.
fn status_note(cx: &AppContext, bench: &Workbench) -> Html {
    let note = match &bench.note {
        Some(Note::Text(text)) => html! { text },
        Some(Note::Replaced(previous_code)) => {
            html! { <>{ words::REPLACED }{ " " }{ replace_button(cx, words::RESTORE, previous_code) }</> }
        }
        None if bench.guest.is_some() => html! { words::READ_ONLY },
        None => html! { if saved_code::durability(&bench.task.key) == Durability::Stored { { words::KEPT } } },
    };
    html! { <p class="note" role="status">{ note }</p> }
}

/// Renders the task or a hint. Omits the first of the task's paragraphs if the header already shows it.
fn tab_content(exercise: &Exercise, tab: usize, intro_in_header: bool) -> Html {
    let text = tab.checked_sub(1).and_then(|hint| exercise.hints.get(hint)).unwrap_or(&exercise.task);
    let paragraphs: Vec<&str> = text.lines().filter(|line| !line.is_empty()).collect();
    let skipped = usize::from(tab == TASK_TAB && intro_in_header && paragraphs.len() > 1);
    html! {
        <div class="text" tabindex="0" key={tab}>
            { for paragraphs[skipped..].iter().map(|paragraph| html! { <p>{ *paragraph }</p> }) }
        </div>
    }
}
