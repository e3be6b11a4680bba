//! Lists the steps that the user's JavaScript protocol executed, like a debugger's trace. The current step also shows
//! the node's variables, and clicking a step seeks to it.

use crate::browser::platform::context::use_app_context;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::use_run;
use crate::browser::widgets::symbols::value;
use crate::browser::workbench::reports::follow_stage;
use consensus_narration::details::node::Variable;
use consensus_narration::details::words::CHANGED;
use consensus_workbench::steps::{Step, StepDetail, Steps};
use consensus_workbench::words;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Renders the steps around the current one, and tells the code editor which handler ran last.
#[component]
pub(crate) fn StepList() -> Html {
    let cx = use_app_context();
    let run = use_run();
    let list = use_node_ref();
    let playback = Playback::of(&cx);
    let (steps, details) = Steps::with_details(run.session());
    let steps = Rc::new(steps);
    use_effect({
        let (list, steps) = (list.clone(), steps.clone());
        move || {
            follow_stage(&cx, &steps);
            if let Some(list) = list.cast::<Element>() {
                scroll_to_current(&list);
            }
        }
    });
    let row = |(index, (step, detail)): (usize, (&Step, &StepDetail))| {
        let playback = playback.clone();
        let event = step.event;
        let is_current = steps.present == Some(index);
        let is_future = steps.present.is_none_or(|current| index > current);
        let class = classes!(
            step.fails.then_some("fails"),
            is_future.then_some("to-come"),
            step.number.is_none().then_some("part")
        );
        let log_lines = step
            .logs
            .iter()
            .map(|line| html! { <p class="logged" translate="no"><i>{ words::LOGGED }</i>{ line }</p> });
        html! {
            <li key={event} {class}>
                <button type="button" aria-current={is_current.then_some("step")}
                    onclick={move |_| playback.seek(event + 1)}>
                    <span class="number">{ step.number }</span>
                    <span>
                        { &step.text }
                        { for step.commands.iter().map(|label| html! { <>{ " " }{ value(label, "confirmed") }</> }) }
                        if step.fails {
                            <span class="hidden">{ words::WENT_WRONG }</span>
                        }
                    </span>
                    <code translate="no">{ step.handler.as_deref() }</code>
                    <span class="time">{ detail.time.as_deref() }</span>
                </button>
                if !detail.message.is_empty() {
                    <p class="message" translate="no"><i>{ words::MESSAGE }</i>{ detail.message.join(", ") }</p>
                }
                if let Some(changes) = &detail.changes {
                    <p class="changes">{ changes }</p>
                }
                { for log_lines }
                if is_current && !run.view.clock.playing {
                    { variables(words::MEMORY, &steps.memory) }
                    { variables(words::DISK, &steps.disk) }
                }
            </li>
        }
    };
    html! {
        <ol class="bench-steps" aria-label={words::STEPS} ref={list}>
            { for steps.rows.iter().zip(&details).enumerate().map(row) }
        </ol>
    }
}

fn variables(title: &'static str, variables: &[Variable]) -> Html {
    html! {
        if !variables.is_empty() {
            <p class="state" translate="no"><i>{ title }</i>{ for variables.iter().map(variable) }</p>
        }
    }
}

fn variable(variable: &Variable) -> Html {
    html! {
        <span class={variable.changed.then_some("changed")}>
            { " " }{ words::variable(variable) }
            if variable.changed {
                <span class="hidden">{ CHANGED }</span>
            }
        </span>
    }
}

/// Scrolls the list just enough to show the current step, without scrolling the page.
fn scroll_to_current(list: &Element) {
    let current = list.query_selector("[aria-current]").ok().flatten();
    let row = current.and_then(|current| current.closest("li").ok().flatten());
    let Some(row) = row.and_then(|row| row.dyn_into::<HtmlElement>().ok()) else { return };
    let min_scroll = row.offset_top() + row.offset_height() - list.client_height();
    let max_scroll = row.offset_top();
    list.set_scroll_top(list.scroll_top().max(min_scroll).min(max_scroll));
}
