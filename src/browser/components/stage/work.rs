//! The open work of the nodes, beside their lists.

use super::place::Placed;
use consensus_presentation::geometry::Rect;
use consensus_presentation::protocols::logs::Look;
use consensus_presentation::protocols::work::{Chip, OpenWork, Work};
use consensus_presentation::stage::layout::{Board, PlacedTally, WorkArea};
use consensus_presentation::stage::words;
use yew::prelude::*;

/// Returns the work of all nodes. A screen reader gets all of it, and not only what fits.
pub fn all(board: &Board, work: &OpenWork) -> Html {
    let of_node = |placed: &WorkArea| {
        let said = work.of_face(placed.node, placed.face).map(Work::words).unwrap_or_default();
        let face = if placed.face > 0 { format!(", {}", words::face(placed.face)) } else { String::new() };
        html! {
            <>
                <Placed class={if work.has_chips { "work" } else { "votes-of" }} area={placed.area}>
                    if !said.is_empty() {
                        <span class="hidden">{ format!("{}{face}, {}: {said}.", placed.node, work.title) }</span>
                    }
                </Placed>
                <>{ for placed.chips.iter().map(chip) }</>
                <>{ for placed.tallies.iter().map(tally) }</>
                if let Some((area, note)) = &placed.note {
                    <Placed class="work-note" area={*area}><span aria-hidden="true">{ note }</span></Placed>
                }
            </>
        }
    };
    board.work.iter().map(of_node).collect()
}

fn tally(tally: &PlacedTally) -> Html {
    let seat = |(node, heard): (usize, &bool)| html! { <i class={heard.then_some("heard")}>{ node }</i> };
    let class = classes!("work-tally", (tally.have >= tally.need).then_some("reached"), tally.tight.then_some("tight"));
    html! {
        <Placed {class} area={tally.area}>
            if let Some(count) = &tally.count {
                <b aria-hidden="true">{ count }</b>
            } else {
                <span class="seats" aria-hidden="true">{ for tally.seats.iter().enumerate().map(seat) }</span>
            }
            <span aria-hidden="true">{ &tally.label }</span>
        </Placed>
    }
}

fn chip((area, chip): &(Rect, Chip)) -> Html {
    let look = match chip.look {
        Look::Replaced => "out",
        Look::Waiting => "open",
        Look::Unheard => "plain",
        Look::Confirmed => "firm",
    };
    let coin = chip.is_tossed.then(|| html! { <i class="tossed"></i> });
    html! {
        <Placed class={classes!("work-chip", look, chip.colour.map(|colour| format!("own-{colour}")))} area={*area}>
            <span aria-hidden="true"><b>{ &chip.name }</b>{ " " }{ coin }{ &chip.detail }</span>
        </Placed>
    }
}
