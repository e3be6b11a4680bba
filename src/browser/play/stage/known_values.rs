//! The FloodSet table beside the nodes. Each round has a column with the values that each node knows. Arrows trace the
//! *hidden* value: the one that was relayed through the most nodes instead of arriving straight from its proposer.

use crate::browser::widgets::symbols::{decision, value};
use consensus_protocols::protocol::NodeId;
use consensus_views::protocols::floodset::known_values::{Knowledge, Round, Step};
use consensus_views::protocols::floodset::words;
use consensus_views::protocols::words::DECIDES;
use yew::prelude::*;

/// Renders the header row: the round numbers and the decision column.
pub(super) fn headings(knowledge: &Knowledge) -> Html {
    let heading = |round: &Round| {
        html! { <div class="attempt" key={round.number}><b>{ words::round(round.number, round.over) }</b></div> }
    };
    html! {
        <div class="lane headings">
            <div class="attempts knowledge heads">
                { for knowledge.rounds.iter().map(heading) }
                <div class="decision"><b>{ DECIDES }</b></div>
            </div>
        </div>
    }
}

/// Renders the row beside `node`: the values that it knew in each round, and its decision.
pub(super) fn node_row(knowledge: &Knowledge, node: NodeId) -> Html {
    let round = |round: &Round| {
        let known_flags = round.known[node.index()].iter().flatten();
        let cells = known_flags.enumerate().map(|(index, is_known)| {
            if *is_known {
                known_value(knowledge, node, round.number, index)
            } else {
                html! { <span class="fact" aria-hidden="true"></span> }
            }
        });
        html! {
            <div class="attempt facts" key={round.number}>
                { for cells }
                if round.behind.contains(node) {
                    <span class="soft not-begun">{ words::NOT_BEGUN }</span>
                }
            </div>
        }
    };
    html! {
        <div class="attempts knowledge">
            { for knowledge.rounds.iter().map(round) }
            { decision(&knowledge.decisions[node.index()]) }
        </div>
    }
}

/// Renders the value at `index`, which `node` knows in `round`. On the hidden value's path, the cell also draws the
/// lines of outgoing arrows and the tip of the incoming one, if the round at the arrow's other end is visible.
fn known_value(knowledge: &Knowledge, node: NodeId, round: u64, index: usize) -> Html {
    let on_path = knowledge.on_path(node, round, index);
    let relay_steps: &[Step] = match &knowledge.hidden {
        Some((_, steps)) if on_path => steps,
        _ => &[],
    };
    let outgoing = relay_steps.iter().filter(|step| step.from == node && step.round == round + 1);
    let incoming = relay_steps.iter().find(|step| step.to == node && step.round == round);
    let is_visible = |number: u64| knowledge.rounds.iter().any(|shown| shown.number == number);
    html! {
        <span class={classes!("fact", "known", on_path.then_some("on-path"))}>
            { value(&knowledge.values[index], "confirmed") }
            { for outgoing.filter(|step| is_visible(step.round)).map(relay_arrow) }
            if let Some(step) = incoming && is_visible(step.round - 1) {
                <i class={if step.rows < 0 { "tip up" } else { "tip" }} aria-hidden="true"></i>
            }
        </span>
    }
}

/// Renders notes on the nodes whose value arrived too late for round 1, and on those that restarted the rounds.
pub(super) fn notes(knowledge: &Knowledge) -> Html {
    let Knowledge { too_late, began_again, .. } = *knowledge;
    html! {
        if !too_late.is_empty() || !began_again.is_empty() {
            <div class="lane notes">
                if !too_late.is_empty() {
                    <p class="legend">{ words::missed_the_start(too_late) }</p>
                }
                if !began_again.is_empty() {
                    <p class="legend">{ words::began_again(began_again) }</p>
                }
            </div>
        }
    }
}

/// Draws one hop of the hidden value, from the sender's cell to the receiver's cell in the next column. The SVG's
/// units are one column horizontally and one row vertically.
fn relay_arrow(step: &Step) -> Html {
    // The line runs vertically to the row boundary, along it to the next column, and vertically to the receiver.
    let direction = f64::from(step.rows.signum());
    let start_y = 0.28 * direction;
    let boundary_y = 0.5 * direction;
    let end_y = f64::from(step.rows) - 0.4 * direction;
    let corner_height = 0.1 * direction;
    let d = format!(
        "M0 {start_y}V{:.2}Q0 {boundary_y} .05 {boundary_y}H.95Q1 {boundary_y} 1 {:.2}V{end_y:.2}",
        boundary_y - corner_height,
        boundary_y + corner_height
    );
    html! { <i class="way" aria-hidden="true"><svg viewBox="0 0 1 1" preserveAspectRatio="none"><path {d} /></svg></i> }
}
