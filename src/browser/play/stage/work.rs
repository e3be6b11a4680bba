//! Renders each node's *open work*: what it is still processing and has not delivered yet. A *chip* is a small badge
//! for one pending item, and a *tally* shows the votes collected towards a quorum.

use super::positioning::Placed;
use consensus_presentation::geometry::Rect;
use consensus_presentation::protocols::logs::EntryStyle;
use consensus_presentation::protocols::work::{Chip, OpenWork, Work};
use consensus_presentation::stage::layout::{Board, PlacedTally, WorkArea};
use consensus_presentation::stage::words;
use yew::prelude::*;

/// Renders the open work of all nodes. Screen readers get a full description, including what does not fit on screen.
pub fn render(board: &Board, work: &OpenWork) -> Html {
    let node_work = |layout: &WorkArea| {
        let description = work.of_twin(layout.node, layout.face).map(Work::words).unwrap_or_default();
        // A Byzantine node is simulated by two twins (faces), each with its own work.
        let twin_suffix = if layout.face > 0 { format!(", {}", words::face(layout.face)) } else { String::new() };
        html! {
            <>
                <Placed class={if work.has_chips { "work" } else { "votes-of" }} area={layout.area}>
                    if !description.is_empty() {
                        <span class="hidden">
                            { format!("{}{twin_suffix}, {}: {description}.", layout.node, work.title) }
                        </span>
                    }
                </Placed>
                <>{ for layout.chips.iter().map(chip) }</>
                <>{ for layout.tallies.iter().map(tally) }</>
                if let Some((area, note)) = &layout.note {
                    <Placed class="work-note" area={*area}><span aria-hidden="true">{ note }</span></Placed>
                }
            </>
        }
    };
    board.work.iter().map(node_work).collect()
}

/// Renders a vote count, or else one marker per node that shows whether its vote has arrived.
fn tally(tally: &PlacedTally) -> Html {
    let voter = |(node, has_voted): (usize, &bool)| html! { <i class={has_voted.then_some("heard")}>{ node }</i> };
    let class = classes!("work-tally", (tally.have >= tally.need).then_some("reached"), tally.tight.then_some("tight"));
    html! {
        <Placed {class} area={tally.area}>
            if let Some(count) = &tally.count {
                <b aria-hidden="true">{ count }</b>
            } else {
                <span class="seats" aria-hidden="true">{ for tally.seats.iter().enumerate().map(voter) }</span>
            }
            <span aria-hidden="true">{ &tally.label }</span>
        </Placed>
    }
}

fn chip((area, chip): &(Rect, Chip)) -> Html {
    let style = match chip.look {
        EntryStyle::Replaced => "out",
        EntryStyle::Waiting => "open",
        EntryStyle::Unheard => "plain",
        EntryStyle::Confirmed => "firm",
    };
    let coin = chip.is_tossed.then(|| html! { <i class="tossed"></i> });
    html! {
        <Placed class={classes!("work-chip", style, chip.colour.map(|colour| format!("own-{colour}")))} area={*area}>
            <span aria-hidden="true"><b>{ &chip.name }</b>{ " " }{ coin }{ &chip.detail }</span>
        </Placed>
    }
}
