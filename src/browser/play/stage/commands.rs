//! Renders the contents of each node's state machine, and the clients.

use super::positioning::Placed;
use consensus_narration::command::{CommandView, words};
use consensus_protocols::protocol::NodeId;
use consensus_stage::layout::{Board, ClientBox, StateBox};
use yew::prelude::*;

/// Renders the states and the clients. A state may be abbreviated or omitted on screen, but screen readers get its
/// full text.
pub(super) fn render(board: &Board, commands: &CommandView) -> Html {
    let colour = commands.cost.as_ref().map(|(client, _)| format!("own-{}", client.colour));
    let render_state = |layout: &StateBox| {
        let state = commands.states.get(layout.node.index())?.as_ref()?;
        let class = classes!(
            "node-state",
            colour.clone(),
            layout.is_large.then_some("large"),
            state.is_updated.then_some("updated"),
            state.differs_from.map(|_| "apart"),
        );
        Some(html! {
            <Placed {class} area={layout.area}>
                <p aria-hidden="true" title={words::state(layout.node, state)} translate="no">{ layout.lines.join("\n") }</p>
            </Placed>
        })
    };
    let states = NodeId::all(commands.states.len()).zip(&commands.states);
    let state_descriptions = states.filter_map(|(node, state)| Some(words::state(node, state.as_ref()?)));
    let descriptions = words::describe_clients(commands);
    let description_of =
        |client: &ClientBox| descriptions.iter().find(|(id, _)| *id == client.id).map(|(_, text)| text.clone());
    html! {
        <>
            <>{ for board.states.iter().filter_map(render_state) }</>
            <>for client in board.workload.iter().chain(&board.client) {
                <Client client={client.clone()} description={description_of(client)} />
            }</>
            <>for description in state_descriptions.chain(descriptions.iter().map(|(_, text)| text.clone())) {
                <p class="hidden">{ description }</p>
            }</>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ClientProps {
    client: ClientBox,
    description: Option<String>,
}

/// Renders a client's name, its command, and the state of that command. Screen readers get a sentence instead.
#[component]
fn Client(ClientProps { client, description }: &ClientProps) -> Html {
    let class =
        classes!("client-words", client.is_stacked.then_some("stacked"), client.is_held_up.then_some("held-up"));
    html! {
        <>
            <Placed class={classes!("client-name", format!("own-{}", client.colour))} area={client.area}>
                <span aria-hidden="true" data-description={description.clone()}>{ &client.name }</span>
            </Placed>
            if let Some((area, [command, state])) = &client.words {
                <Placed {class} area={*area}>
                    <p aria-hidden="true" translate="no">{ command }</p><p aria-hidden="true">{ state }</p>
                </Placed>
            }
        </>
    }
}
