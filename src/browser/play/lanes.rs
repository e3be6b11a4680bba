//! Runs side by side. Each *lane* has a line with its name, its latest beat, its faults and its count, and the stage of
//! its run below that.

pub(crate) mod curves;
pub(crate) mod dialog;
pub(crate) mod header;
mod strip;

use super::actions::lanes::activate_lane;
use super::description::describe_clicked;
use super::run::{Lane, Run, use_run};
use super::stage::{Stage, StageProps};
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::{AppContext, use_app_context};
use consensus_presentation::lanes::words;
use consensus_presentation::view::LaneView;
use consensus_stage::detail::Detail;
use std::rc::Rc;
use yew::prelude::*;

/// The number of rows that fit below each other in a laptop's window.
const MAX_STACKED_ROWS: usize = 12;

#[derive(PartialEq, Properties)]
pub(crate) struct LanesProps {
    /// Whether a lane's name opens its menu.
    pub has_menus: bool,
}

/// Renders all lanes.
#[component]
pub(crate) fn Lanes(&LanesProps { has_menus }: &LanesProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let lanes = &run.view.lanes;
    let rows: usize = lanes.iter().map(|lane| lane.view.cluster.nodes.len()).sum();
    let class = classes!("lanes", format!("of-{}", lanes.len()), (rows > MAX_STACKED_ROWS).then_some("tall"));
    html! {
        <ol {class} aria-label={words::TITLE}>
            { for lanes.iter().enumerate().filter_map(|(index, view)| lane(&cx, &run, index, view, has_menus)) }
        </ol>
    }
}

/// Returns `None` if the player is ahead of the view, and no longer has this lane.
fn lane(cx: &AppContext, outer: &Run, index: usize, lane: &LaneView, has_menu: bool) -> Option<Html> {
    let player = outer.lane(index)?;
    let scenario = Rc::new(player.session().scenario().clone());
    if usize::from(scenario.nodes) != lane.view.cluster.nodes.len() {
        return None;
    }
    let run =
        Run { player: Rc::new(player.snapshot()), view: lane.view.clone(), scenario, options: outer.options.clone() };
    let stage =
        StageProps { is_inactive: !lane.is_active, ..StageProps::of(&run, Detail::of_lane(&lane.view.cluster)) };
    let name_id = Lane(Some(index)).element_id("name");
    html! {
        <li key={index} class="run-lane" data-hash={lane.view.hash.clone()}
            onpointerdown={cx.on_with(index, activate_lane)} onfocusin={cx.on_with(index, activate_lane)}>
            <div class="lane-head" onclick={cx.handler(|cx, event| _ = describe_clicked(cx, &event))}>
                <h2>
                    { curves::key(index) }
                    if has_menu {
                        <button type="button" class="menu" id={name_id} title={words::LANE_MENU} aria-haspopup="dialog"
                            onclick={cx.on_with(Overlay::Lane(index), open_overlay)}>{ &lane.name }</button>
                    } else {
                        <span id={name_id}>{ &lane.name }</span>
                    }
                </h2>
                <p class={classes!("lane-beat", lane.view.broken.is_some().then_some("alarm"))} title={lane.beat.clone()}>{ &lane.beat }</p>
                { strip::render(lane, curves::span(&outer.view.lanes)) }
                <b class="lane-count">{ &lane.count }</b>
            </div>
            <ContextProvider<Lane> context={Lane(Some(index))}>
                <ContextProvider<Run> context={run}><Stage ..stage /></ContextProvider<Run>>
            </ContextProvider<Lane>>
        </li>
    }
    .into()
}
