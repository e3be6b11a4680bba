//! The buttons above the space–time diagram.

use super::viewport::Change;
use crate::actions::use_actions;
use crate::components::figure::Opener;
use crate::components::headline::notice_line;
use crate::components::logical_clocks;
use crate::route::Pane;
use crate::state::Notice;
use consensus_presentation::details;
use consensus_presentation::figure::Request;
use consensus_presentation::internal::axis::{self, Axis};
use consensus_presentation::spacetime::clocks::ClockKind;
use consensus_presentation::spacetime::words;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ToolbarProps {
    pub axis: Axis,
    /// Whether so much time is visible that leaders are shown as blocks.
    pub far: bool,
    /// Whether the diagram follows the present.
    pub follows: bool,
    /// The selected event.
    pub selected: Option<u32>,
    pub clocks: Option<ClockKind>,
    pub notice: Option<Notice>,
    /// Returns the figure of what is visible.
    pub figure: Callback<(), Request>,
    pub on_change: Callback<Change>,
    pub on_select_last: Callback<MouseEvent>,
}

/// The buttons, the notice, and the menu of logical clocks.
#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let ToolbarProps { far, follows, selected, clocks, notice, figure, on_change, on_select_last, .. } = props;
    let actions = use_actions();
    let click = |change: Change| on_change.reform(move |_: MouseEvent| change);
    let axis_button = |axis: Axis| {
        // The clocks need each event.
        let disabled = axis == Axis::Rounds && clocks.is_some();
        html! {
            <button type="button" aria-pressed={(props.axis == axis).to_string()} {disabled} onclick={click(Change::Axis(axis))}>
                { axis.name() }
            </button>
        }
    };
    let icon = |label: &'static str, symbol: &'static str, change: Change| {
        html! { <button type="button" class="icon" aria-label={label} title={label} onclick={click(change)}>{ symbol }</button> }
    };
    let go = selected.map(|event| {
        let playback = actions.playback.clone();
        html! {
            <button type="button" class="link" aria-label={details::words::jump_to(words::GO, event)}
                onclick={move |_| playback.seek(event + 1)}>{ words::GO }</button>
        }
    });
    let notice = notice.as_ref().map(|notice| notice_line(&actions, notice));
    let show_clocks = actions.handler(|actions, kind| actions.update(|state| state.layout.clocks = kind));
    html! {
        <div class="history-tools">
            <div class="try">
                <button type="button" class="button" id="back-to-now"
                    onclick={actions.on(|actions| actions.show(Pane::Stage))}>{ words::BACK }</button>
                <span class="axes" role="group" aria-label={axis::LABEL}>{ for Axis::ALL.map(axis_button) }</span>
                <button type="button" class="link" id="far" onclick={click(Change::ToggleFar)}>
                    { if *far { words::NEAR } else { words::FAR } }
                </button>
                if !follows && !far {
                    <button type="button" class="link" id="follow" onclick={click(Change::Follow)}>
                        { words::FOLLOW }
                    </button>
                }
                { for go }
                if *far {
                    <span class="soft">{ words::BLOCK }</span>
                } else {
                    <button type="button" class="link" id="what-led-here" onclick={on_select_last}>{ words::WHY }</button>
                }
                <Opener request={figure.clone()} />
                <span class="zoom">
                    if props.axis == Axis::Rounds {
                        { icon(axis::EARLIER, "‹", Change::Earlier) }
                        { icon(axis::LATER, "›", Change::Later) }
                    } else {
                        { icon(words::ZOOM_OUT, "−", Change::ZoomOut) }
                        { icon(words::ZOOM_IN, "+", Change::ZoomIn) }
                    }
                </span>
                { for notice }
            </div>
            { logical_clocks::menu(*clocks, show_clocks) }
        </div>
    }
}
