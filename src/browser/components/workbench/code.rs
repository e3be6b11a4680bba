//! The column with the code: the task and its hints, and the visitor's draft or the program of a link.

use crate::actions::use_actions;
use crate::components::link::Link;
use crate::download::save;
use crate::route::{Destination, Page};
use crate::state::Overlay;
use crate::workbench::model::{Note, Workbench};
use crate::workbench::{drafts, words};
use consensus_workbench::Exercise;
use std::rc::Rc;
use yew::prelude::*;

/// The workbench as it was rendered. Each change makes another one.
pub struct Shown(pub Rc<Workbench>);

impl PartialEq for Shown {
    fn eq(&self, other: &Shown) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
pub struct CodeProps {
    pub bench: Shown,
}

#[component]
pub fn Code(CodeProps { bench: Shown(bench) }: &CodeProps) -> Html {
    let actions = use_actions();
    let editor = use_memo((), |()| Html::VRef(bench.editor.element()));
    // The key of the exercise, and which of its texts is open. One is open at a time, so that the code keeps its room.
    let open = use_state(|| None::<(String, usize)>);
    let (key, exercise) = (&bench.task.key, bench.task.exercise.as_ref());
    let replace = |label: &'static str, code: &str| {
        html! { <button type="button" class="link" onclick={actions.on_with(code.to_owned(), |actions, code| actions.replace_draft(&code, false))}>{ label }</button> }
    };
    let download = {
        let (name, code) = (format!("{}.js", exercise.map_or("protocol", |exercise| &exercise.id)), bench.code.clone());
        move |_| save(&name, &code)
    };
    let lost = bench.guest.is_none() && !drafts::lasts(key);
    let note = match &bench.note {
        Some(Note::Text(text)) => html! { text },
        Some(Note::Replaced(before)) => html! { <>{ words::REPLACED }{ " " }{ replace(words::RESTORE, before) }</> },
        None if bench.guest.is_some() => html! { words::READ_ONLY },
        None => html! { if !lost { { words::KEPT } } },
    };
    let shown = open.as_ref().filter(|(own, _)| own == key).map(|(_, place)| *place);
    let toggle = |place: usize| {
        let (open, next) = (open.setter(), (shown != Some(place)).then(|| (key.clone(), place)));
        html! {
            <button type="button" aria-expanded={(shown == Some(place)).to_string()} onclick={move |_| open.set(next.clone())}>
                { if place == 0 { words::TASK.to_owned() } else { words::hint(place) } }
            </button>
        }
    };
    html! {
        <section class="bench-code" aria-label={words::CODE}>
            <div class="head">
                <h2>{ if bench.guest.is_some() { words::THEIRS } else { exercise.map_or(words::YOURS, |exercise| &exercise.title) } }</h2>
                <div class="links">
                    if bench.guest.is_some() {
                        { replace(words::COPY, &bench.code) }
                        <Link class="link" to={Destination::Workbench(key.clone())}>{ words::MY_DRAFT }</Link>
                    } else {
                        <Link class="link" to={Page::Exercises}>{ words::EXERCISES }</Link>
                        <button type="button" class="link" onclick={actions.on(|actions| actions.open(Overlay::Templates))}>{ words::TEMPLATES }</button>
                        <button type="button" class="link" onclick={download}>{ words::SAVE }</button>
                    }
                </div>
            </div>
            if let Some(exercise) = exercise && bench.guest.is_none() {
                <div class="task">
                    <div class="toggles">{ for (0..=exercise.hints.len()).map(toggle) }</div>
                    { for shown.map(|place| text(exercise, place, bench.summary.introduces)) }
                </div>
            }
            { (*editor).clone() }
            <div class="below">
                <p class="note" role="status">{ note }if lost { { " " }{ words::NOT_KEPT } }</p>
                <p class="leave">{ words::LEAVE }</p>
            </div>
        </section>
    }
}

/// Returns the task, or a hint. `introduced`: whether the head shows the first paragraph of the task.
fn text(exercise: &Exercise, place: usize, introduced: bool) -> Html {
    let text = place.checked_sub(1).and_then(|hint| exercise.hints.get(hint)).unwrap_or(&exercise.task);
    let paragraphs: Vec<&str> = text.lines().filter(|line| !line.is_empty()).collect();
    let skipped = usize::from(place == 0 && introduced && paragraphs.len() > 1);
    html! { <div class="text" tabindex="0" key={place}>{ for paragraphs[skipped..].iter().map(|paragraph| html! { <p>{ *paragraph }</p> }) }</div> }
}
