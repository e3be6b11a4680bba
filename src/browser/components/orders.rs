//! Broadcasts: the messages that each node has delivered, and lines that join the same message in neighbouring rows.

use super::symbols::value;
use consensus_engine::protocol::NodeId;
use consensus_presentation::colour::COLOURS;
use consensus_presentation::protocols::broadcast::orders::{Join, Orders};
use consensus_presentation::protocols::broadcast::words;
use yew::prelude::*;

/// Returns what a node has delivered, and the note on what it holds back. The lines reach down to the next row.
pub fn beside(orders: &Orders, node: NodeId, held_back: Option<String>) -> Html {
    let held_back = held_back.map(|note| html! { <p class="held-back">{ note }</p> });
    let sequence = &orders.sequences[node.index()];
    if sequence.is_out_of_sight() {
        let behind = || html! { <p class="out-of-sight">{ words::behind(sequence) }</p> };
        return html! { <div class="list">{ held_back.unwrap_or_else(behind) }</div> };
    }
    let columns = sequence.messages.len();
    // All lines of a colour are one path. One unit is a column, and the middle of a message is the middle of its column.
    let mut lines = vec![String::new(); COLOURS as usize];
    for Join { from, to, colour } in &sequence.joins {
        let (from, to) = (*from as f64 + 0.5, *to as f64 + 0.5);
        lines[usize::from(*colour)] += &format!("M{from} 0C{from} .6 {to} .4 {to} 1");
    }
    let path = |(colour, d): (usize, String)| html! { <path class={format!("own-{colour}")} {d} /> };
    let paths = lines.into_iter().enumerate().filter(|(_, d)| !d.is_empty()).map(path);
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

/// Whether the orders differ.
pub fn notes(orders: &Orders) -> Html {
    html! {
        <div class="lane notes">
            if let Some(order) = words::order(orders) {
                <p class="legend"><b>{ order }</b>{ " " }<span class="about-joins">{ words::CROSSED }</span></p>
            }
        </div>
    }
}
