//! FloodSet: a column for each round with the values that each node knows, and the way of a value that was hidden.

use super::symbols::{decision, value};
use consensus_engine::protocol::NodeId;
use consensus_presentation::protocols::floodset::known_values::{Knowledge, Round, Step};
use consensus_presentation::protocols::floodset::words;
use consensus_presentation::protocols::words::DECIDES;
use yew::prelude::*;

/// The rounds.
pub fn headings(knowledge: &Knowledge) -> Html {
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

/// What a node has known.
pub fn beside(knowledge: &Knowledge, node: NodeId) -> Html {
    let steps = knowledge.hidden.as_ref().map_or(&[][..], |(_, steps)| steps);
    let shown = |round: u64| knowledge.rounds.iter().any(|known| known.number == round);
    let fact = |round: u64, i: usize, known: bool| {
        if !known {
            return html! { <span class="fact" aria-hidden="true"></span> };
        }
        let on_path = knowledge.on_path(node, round, i);
        let leaves = steps.iter().filter(|step| on_path && (step.from, step.round) == (node, round + 1));
        let arrives = steps.iter().find(|step| on_path && (step.to, step.round) == (node, round));
        html! {
            <span class={classes!("fact", "known", on_path.then_some("on-path"))}>
                { value(&knowledge.values[i], "confirmed") }
                { for leaves.filter(|step| shown(step.round)).map(way) }
                if let Some(step) = arrives.filter(|step| shown(step.round - 1)) {
                    <i class={if step.rows < 0 { "tip up" } else { "tip" }} aria-hidden="true"></i>
                }
            </span>
        }
    };
    let round = |round: &Round| {
        let known = round.known[node.index()].as_ref();
        html! {
            <div class="attempt facts" key={round.number}>
                { for known.into_iter().flatten().enumerate().map(|(i, known)| fact(round.number, i, *known)) }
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

/// Why a value or a round is not where a visitor would look for it.
pub fn notes(knowledge: &Knowledge) -> Html {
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

/// The way of the hidden value from a cell to the next column, some rows further down or up. One unit is the distance of two
/// columns, and that of two rows.
fn way(step: &Step) -> Html {
    let (down, to) = (f64::from(step.rows.signum()), f64::from(step.rows));
    let (start, turn, end) = (0.28 * down, 0.5 * down, to - 0.4 * down);
    let d = format!(
        "M0 {start}V{:.2}Q0 {turn} .05 {turn}H.95Q1 {turn} 1 {:.2}V{end:.2}",
        turn - 0.1 * down,
        turn + 0.1 * down
    );
    html! { <i class="way" aria-hidden="true"><svg viewBox="0 0 1 1" preserveAspectRatio="none"><path {d} /></svg></i> }
}
