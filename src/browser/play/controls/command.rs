//! The input for sending a client command to the cluster, and the line that shows the command's cost in message
//! delays, messages and disk writes.

use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::{set_details, show_pane};
use crate::browser::play::actions::run::send_command;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::field::{Content, TextField};
use crate::route::Pane;
use consensus_narration::command::{CommandView, input, words};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::sorting::CompactSort;
use std::cmp::Reverse;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
struct FieldProps {
    /// The node that gets the command; `None` leaves the choice to the client.
    node: Option<NodeId>,
    /// The command that an empty field sends.
    example: String,
    /// If the network is partitioned, a node on each side. The first one is the default.
    sides: Vec<NodeId>,
}

/// Renders the command input. It sends to `node`, or lets the simulated client choose if that is `None`.
pub(crate) fn field(run: &Run, node: Option<NodeId>) -> Html {
    let mut sides: Vec<NodeId> = Vec::new();
    if node.is_none() && run.view.cluster.divided() {
        let mut by_size = Vec::from_iter(&run.view.cluster.sides);
        by_size.compact_sort_by_key(|side| Reverse(side.up));
        // Two buttons fit. Each node's menu has the same field.
        sides.extend(by_size.iter().filter_map(|side| input::target_among(run.world(), side.nodes)).take(2));
    }
    html! { <Field {node} {sides} example={input::example(run.world())} /> }
}

#[component]
fn Field(FieldProps { node, example, sides }: &FieldProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let text = use_state(String::new);
    let error = use_state(|| None::<input::CommandError>);
    let node = node.or(sides.first().copied());
    let send = {
        let cx = cx.clone();
        let text = text.clone();
        let error = error.setter();
        Callback::from(move |node: Option<NodeId>| {
            let outcome = send_command(&cx, &text, node);
            if outcome.is_ok() {
                text.set(String::new());
                // On a phone, the keyboard and a side panel would hide the command's effect.
                if dom::media_matches("(max-width: 640px)") {
                    if let Some(field) = dom::find::<web_sys::HtmlElement>(".command :focus") {
                        let _ = field.blur();
                    }
                    set_details(&cx, None);
                }
            }
            error.set(outcome.err());
        })
    };
    let onsubmit = send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        node
    });
    let side_button = |&side: &NodeId| {
        let onclick = (Some(side) != node).then(|| send.reform(move |_: MouseEvent| Some(side)));
        let kind = if onclick.is_some() { "button" } else { "submit" };
        html! { <button type={kind} aria-label={words::send_to(side)} {onclick}>{ words::to_side(side) }</button> }
    };
    let label = if sides.is_empty() { words::FIELD } else { words::SEND };
    let larger_run = error.as_ref().and_then(|error| input::with_spare_node(run.session().scenario(), error));
    let offer = larger_run.map(|scenario| {
        let onclick = cx.on_with((scenario, error.setter()), |cx, (scenario, error)| {
            error.set(None);
            start_or_report(cx, scenario);
            dom::focus_when_rendered(".command input".to_owned());
        });
        html! { <button type="button" class="link" {onclick}>{ words::WITH_SPARE_NODE }</button> }
    });
    // The hint would cover the effect of a command that has just been sent.
    let shows_hint = error.is_none() && (!text.is_empty() || run.world().interventions().is_empty());
    let value = (*text).clone();
    let message = error.as_ref().map(|error| AttrValue::from(error.to_string()));
    let on_change = move |typed| {
        text.set(typed);
        error.set(None);
    };
    html! {
        <form class="command" {onsubmit}>
            <TextField {label} content={Content::Code} placeholder={example.clone()} {value}
                error={message} {on_change}>
                { offer }
                if shows_hint {
                    <small class="syntax">{ words::HINT }</small>
                }
            </TextField>
            if sides.is_empty() {
                <button type="submit">{ node.map_or_else(|| words::SEND.to_owned(), words::send_to) }</button>
            } else {
                { for sides.iter().map(side_button) }
            }
        </form>
    }
}

/// Renders what has become of each of the user's commands, if several were under way together.
pub(crate) fn fates(run: &Run) -> Html {
    let fates = words::fates(&run.commands(), run.world());
    html! {
        if !fates.is_empty() {
            <ul class="command-fates" aria-label={words::FATES}>
                for (name, fate) in fates {
                    <li><b translate="no">{ name }</b>{ " " }{ fate }</li>
                }
            </ul>
        }
    }
}

/// Renders the cost of the user's last command. Outside an embed, adds a button that compares all protocols.
pub(crate) fn cost(cx: &AppContext, commands: &CommandView, embed: bool) -> Html {
    let Some((client, cost)) = &commands.cost else { return html! {} };
    let (subject, metrics) = words::cost(client, *cost);
    let compare = cx.on(|cx| {
        show_pane(cx, Pane::Costs);
        dom::focus_when_rendered("#cost-chart".to_owned());
    });
    html! {
        <section class="command-cost" aria-label={words::COST}>
            <span class="soft">{ subject }</span>
            for (number, unit) in metrics {
                <span><b>{ number }</b>{ " " }{ unit }</span>
            }
            if let Some(note) = words::cost_note(client, *cost) {
                <span class="soft">{ note }</span>
            }
            if !embed {
                <button type="button" class="link" onclick={compare}>{ words::COMPARE }</button>
            }
        </section>
    }
}
