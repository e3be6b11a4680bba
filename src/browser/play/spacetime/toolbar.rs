//! The toolbar above the space–time diagram, for choosing the axis, zooming, and explaining or exporting the view.

use super::logical_clocks;
use super::viewport::ViewportChange;
use crate::browser::navigation::state::{Notice, ScreenState};
use crate::browser::platform::context::use_app_context;
use crate::browser::play::actions::layout::show_pane;
use crate::browser::play::figure::Opener;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::notice::notice_line;
use crate::route::Pane;
use consensus_figures::figure::Request;
use consensus_figures::spacetime::axis::{self, Axis};
use consensus_figures::spacetime::clocks::ClockKind;
use consensus_figures::spacetime::words;
use consensus_narration::details;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct ToolbarProps {
    pub axis: Axis,
    /// Whether the diagram is zoomed out so far that it shows each leader's time in office as a block.
    pub is_overview: bool,
    /// Whether the diagram scrolls along with playback.
    pub follows: bool,
    /// The selected event.
    pub selected: Option<u32>,
    pub clocks: Option<ClockKind>,
    pub notice: Option<Notice>,
    /// Describes the visible range as a figure to export.
    pub figure: Callback<(), Request>,
    pub on_change: Callback<ViewportChange>,
    pub on_select_last: Callback<MouseEvent>,
}

/// Renders the buttons, the current notice and the menu of logical clocks.
#[component]
pub(super) fn Toolbar(props: &ToolbarProps) -> Html {
    let ToolbarProps { is_overview, follows, selected, clocks, notice, figure, on_change, on_select_last, .. } = props;
    let cx = use_app_context();
    let click = |change: ViewportChange| on_change.reform(move |_: MouseEvent| change);
    let axis_button = |axis: Axis| {
        // Logical clocks label individual events, which the rounds axis does not show.
        let disabled = axis == Axis::Rounds && clocks.is_some();
        html! {
            <button type="button" aria-pressed={(props.axis == axis).to_string()} {disabled}
                onclick={click(ViewportChange::Axis(axis))}>
                { axis.name() }
            </button>
        }
    };
    let icon_button = |label: &'static str, symbol: &'static str, change: ViewportChange| {
        html! {
            <button type="button" class="icon" aria-label={label} title={label} onclick={click(change)}>
                { symbol }
            </button>
        }
    };
    let seek_button = selected.map(|event| {
        let playback = Playback::of(&cx);
        html! {
            <button type="button" class="link" aria-label={details::words::jump_to(words::GO, event)}
                onclick={move |_| playback.seek(event + 1)}>{ words::GO }</button>
        }
    });
    let notice = notice.as_ref().map(|notice| notice_line(&cx, notice));
    let show_clocks = cx.handler(|cx, kind| cx.update(|state: &mut ScreenState| state.layout.clocks = kind));
    html! {
        <div class="history-tools">
            <div class="try">
                <button type="button" class="button" id="back-to-now"
                    onclick={cx.on(|cx| show_pane(cx, Pane::Stage))}>{ words::BACK }</button>
                <span class="axes" role="group" aria-label={axis::LABEL}>{ for Axis::ALL.map(axis_button) }</span>
                <button type="button" class="link" id="far" onclick={click(ViewportChange::ToggleOverview)}>
                    { if *is_overview { words::NEAR } else { words::FAR } }
                </button>
                if !follows && !is_overview {
                    <button type="button" class="link" id="follow" onclick={click(ViewportChange::Follow)}>
                        { words::FOLLOW }
                    </button>
                }
                { for seek_button }
                if *is_overview {
                    <span class="soft">{ words::BLOCK }</span>
                } else {
                    <button type="button" class="link" id="what-led-here" onclick={on_select_last}>
                        { words::WHY }
                    </button>
                }
                <Opener request={figure.clone()} />
                <span class="zoom">
                    if props.axis == Axis::Rounds {
                        { icon_button(axis::EARLIER, "‹", ViewportChange::Earlier) }
                        { icon_button(axis::LATER, "›", ViewportChange::Later) }
                    } else {
                        { icon_button(words::ZOOM_OUT, "−", ViewportChange::ZoomOut) }
                        { icon_button(words::ZOOM_IN, "+", ViewportChange::ZoomIn) }
                    }
                </span>
                { for notice }
            </div>
            { logical_clocks::menu(*clocks, show_clocks) }
        </div>
    }
}
