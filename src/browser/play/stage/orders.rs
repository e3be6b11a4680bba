//! Draws the delivery order of a broadcast protocol. Each node's row lists the messages it has delivered, and lines
//! connect the same message in adjacent rows. Lines cross where two nodes' orders differ.

use crate::browser::widgets::symbols::value;
use consensus_engine::protocol::NodeId;
use consensus_presentation::colour::COLOURS;
use consensus_presentation::protocols::broadcast::orders::{Join, Orders};
use consensus_presentation::protocols::broadcast::words;
use yew::prelude::*;

/// Renders a node's delivered messages, the lines to the next row, and a note on the messages that it holds back.
pub fn node_row(orders: &Orders, node: NodeId, held_back: Option<String>) -> Html {
    let held_back = held_back.map(|note| html! { <p class="held-back">{ note }</p> });
    let sequence = &orders.sequences[node.index()];
    if sequence.is_out_of_sight() {
        let lag_note = || html! { <p class="out-of-sight">{ words::behind(sequence) }</p> };
        return html! { <div class="list">{ held_back.unwrap_or_else(lag_note) }</div> };
    }
    let columns = sequence.messages.len();
    // Lines of the same colour share one SVG path. The x unit is one column, so adding 0.5 gives a message's centre.
    let mut path_by_colour = vec![String::new(); COLOURS as usize];
    for Join { from, to, colour } in &sequence.joins {
        let (from, to) = (*from as f64 + 0.5, *to as f64 + 0.5);
        path_by_colour[usize::from(*colour)] += &format!("M{from} 0C{from} .6 {to} .4 {to} 1");
    }
    let path = |(colour, path_data): (usize, String)| html! { <path class={format!("own-{colour}")} d={path_data} /> };
    let paths = path_by_colour.into_iter().enumerate().filter(|(_, path_data)| !path_data.is_empty()).map(path);
    html! {
        <div class="list">
        <ol class="sequence" aria-label={words::delivered(node)}>
            { for sequence.messages.iter().map(|message| match message {
                Some(message) => html! { <li class="cell-of">{ value(message, "confirmed") }</li> },
                None => html! { <li class="cell-of" aria-hidden="true"></li> },
            }) }
            if !sequence.joins.is_empty() {
                <li class="joins" aria-hidden="true">
                    <svg viewBox={format!("0 0 {columns} 1")} preserveAspectRatio="none">{ for paths }</svg>
                </li>
            }
        </ol>
        { held_back }
        </div>
    }
}

/// Renders the note below the rows that says whether the delivery orders differ.
pub fn notes(orders: &Orders) -> Html {
    html! {
        <div class="lane notes">
            if let Some(order) = words::order(orders) {
                <p class="legend"><b>{ order }</b>{ " " }<span class="about-joins">{ words::CROSSED }</span></p>
            }
        </div>
    }
}
