//! Renders the contents of each node's state machine, and the client whose command the user is following.

use super::positioning::Placed;
use consensus_presentation::internal::command::client::Client;
use consensus_presentation::internal::command::{CommandView, words};
use consensus_presentation::stage::layout::{Board, ClientBox, StateBox};
use yew::prelude::*;

/// Renders the states and the client. A state may be abbreviated on screen, but screen readers get its full text.
pub fn render(board: &Board, commands: &CommandView) -> Html {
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
        let full_text = words::state(layout.node, state);
        Some(html! {
            <Placed {class} area={layout.area}>
                <p aria-hidden="true" title={full_text.clone()} translate="no">{ layout.lines.join("\n") }</p>
                <span class="hidden">{ full_text }</span>
            </Placed>
        })
    };
    html! {
        <>
            <>{ for board.states.iter().filter_map(render_state) }</>
            if let Some((layout, client)) = board.client.as_ref().zip(commands.client.as_ref()) {
                { render_client(layout, client) }
            }
        </>
    }
}

/// Renders the client's name, its arrow, and the text of its request and the reply.
fn render_client(layout: &ClientBox, client: &Client) -> Html {
    let colour = format!("own-{}", client.colour);
    let status = if client.reply.is_some() { Some("answered") } else { client.is_stranded.then_some("stranded") };
    html! {
        <>
            <Placed class={classes!("client-name", colour)} area={layout.area}>{ words::client(client) }</Placed>
            <Placed class={classes!("client-arrow", status)} area={layout.arrow} />
            if let Some((area, [request, reply])) = &layout.words {
                <Placed class={classes!("client-words", status)} area={*area}>
                    <p translate="no">{ request }</p><p>{ reply }</p>
                </Placed>
            }
        </>
    }
}
