//! Renders each node's *open work*: what it is still processing and has not delivered yet. A *chip* is a small badge
//! for one pending item, and a *tally* shows the votes collected towards a quorum.

use super::positioning::Placed;
use consensus_stage::layout::{Board, PlacedTally, Row, WorkArea};
use consensus_stage::words;
use consensus_views::geometry::Rect;
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::protocols::work::{Chip, OpenWork, Work};
use yew::prelude::*;

/// Renders the open work of all nodes. Screen readers get a full description, including what is not drawn.
pub(super) fn render(board: &Board, work: &OpenWork) -> Html {
    let node_work = |layout: &WorkArea| {
        html! {
            <>
                <Placed class={if work.has_chips { "work" } else { "votes-of" }} area={layout.area} />
                <>{ for layout.chips.iter().map(chip) }</>
                <>{ for layout.tallies.iter().map(tally) }</>
                if let Some((area, note)) = &layout.note {
                    <Placed class="work-note" area={*area}><span aria-hidden="true">{ note }</span></Placed>
                }
            </>
        }
    };
    let describe = |row: &Row| {
        let description = work.of_twin(row.node, row.twin).map(Work::words).filter(|text| !text.is_empty())?;
        // A Byzantine node is simulated by two twins (faces), each with its own work.
        let twin_suffix = if row.twin > 0 { format!(", {}", words::twin(row.twin)) } else { String::new() };
        Some(format!("{}{twin_suffix}, {}: {description}. ", row.node, work.title))
    };
    let descriptions: String = board.rows.iter().chain(&board.second_twins).filter_map(describe).collect();
    html! { <><p class="hidden">{ descriptions }</p><>{ for board.work.iter().map(node_work) }</></> }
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
    let style = match chip.style {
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
