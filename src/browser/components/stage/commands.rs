//! The state of each node, and the client whose command is followed.

use super::place::Placed;
use consensus_presentation::internal::command::client::Client;
use consensus_presentation::internal::command::{CommandView, words};
use consensus_presentation::stage::layout::{Board, ClientBox, StateBox};
use yew::prelude::*;

/// Returns the states and the client. A screen reader gets each state in full.
pub fn all(board: &Board, commands: &CommandView) -> Html {
    let colour = commands.cost.as_ref().map(|(client, _)| format!("own-{}", client.colour));
    let state = |placed: &StateBox| {
        let state = commands.states.get(placed.node.index())?.as_ref()?;
        let class = classes!(
            "node-state",
            colour.clone(),
            placed.is_large.then_some("large"),
            state.is_updated.then_some("updated"),
            state.differs_from.map(|_| "apart"),
        );
        let full = words::state(placed.node, state);
        Some(html! {
            <Placed {class} area={placed.area}>
                <p aria-hidden="true" title={full.clone()} translate="no">{ placed.lines.join("\n") }</p>
                <span class="hidden">{ full }</span>
            </Placed>
        })
    };
    html! {
        <>
            <>{ for board.states.iter().filter_map(state) }</>
            if let Some((placed, own)) = board.client.as_ref().zip(commands.client.as_ref()) {
                { client(placed, own) }
            }
        </>
    }
}

fn client(placed: &ClientBox, client: &Client) -> Html {
    let colour = format!("own-{}", client.colour);
    let status = if client.reply.is_some() { Some("answered") } else { client.is_stranded.then_some("stranded") };
    html! {
        <>
            <Placed class={classes!("client-name", colour)} area={placed.area}>{ words::client(client) }</Placed>
            <Placed class={classes!("client-arrow", status)} area={placed.arrow} />
            if let Some((area, [request, reply])) = &placed.words {
                <Placed class={classes!("client-words", status)} area={*area}><p translate="no">{ request }</p><p>{ reply }</p></Placed>
            }
        </>
    }
}
