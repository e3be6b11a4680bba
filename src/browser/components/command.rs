//! The input for sending a client command to the cluster, and the line that shows the command's cost in message
//! delays, messages and disk writes.

use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::route::Pane;
use consensus_engine::protocol::NodeId;
use consensus_presentation::internal::command::{CommandView, input, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
struct FieldProps {
    /// The node that gets the command; `None` leaves the choice to the client.
    node: Option<NodeId>,
    /// The command that an empty field sends.
    example: String,
}

/// Renders the command input. It sends to `node`, or lets the simulated client choose if that is `None`.
pub fn field(actions: &Actions, node: Option<NodeId>) -> Html {
    html! { <Field {node} example={actions.playback.read(|session, _| input::example(session.world()))} /> }
}

/// Renders the note that replaces the field for a protocol without commands, so that the buttons keep their positions.
pub fn single_decision_note() -> Html {
    html! { <p class="command single-decision">{ words::SINGLE_DECISION }</p> }
}

#[component]
fn Field(FieldProps { node, example }: &FieldProps) -> Html {
    let actions = use_actions();
    let field = use_node_ref();
    let node = *node;
    let onsubmit = {
        let field = field.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(field) = field.cast::<HtmlInputElement>()
                && actions.send(&field.value(), node)
            {
                field.set_value("");
                // On a phone, the keyboard and the details panel would hide the command's effect.
                if dom::media_matches("(max-width: 640px)") {
                    let _ = field.blur();
                    actions.set_details(None);
                }
            }
        }
    };
    html! {
        <form class="command" {onsubmit}>
            <label title={words::HINT}>
                <span>{ words::FIELD }</span>
                <input type="text" ref={field} placeholder={example.clone()} autocomplete="off" autocapitalize="none"
                    spellcheck="false" enterkeyhint="send" translate="no" />
            </label>
            <button type="submit">{ node.map_or_else(|| words::SEND.to_owned(), words::send_to) }</button>
        </form>
    }
}

/// Renders the cost of the user's last command. Outside an embed, adds a button that compares all protocols.
pub fn cost(actions: &Actions, commands: &CommandView, embed: bool) -> Html {
    let Some((client, cost)) = &commands.cost else { return html! {} };
    let (subject, metrics) = words::cost(client, *cost);
    let compare = actions.on(|actions| {
        actions.show_pane(Pane::Costs);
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
