//! The Compare screen: the charts of all protocols, and the buttons that show runs side by side.

use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::layout::show_pane;
use crate::browser::play::controls::run_sentence::comparisons;
use crate::route::Pane;
use consensus_narration::command;
use consensus_presentation::lanes::{Comparison, words};
use consensus_presentation::network_panel;
use yew::prelude::*;

/// Renders the `chart` of the `selected` pane, which does not depend on the faults of the run.
pub(crate) fn chart(cx: &AppContext, selected: Pane, chart: Html) -> Html {
    let tabs = [(command::words::CHART, Pane::Costs), (network_panel::chart_words::SWEEP_TAB, Pane::Delays)];
    let tabs = tabs.map(|(name, pane)| tab(name, pane == selected, cx.on_with(pane, show_pane)));
    html! {
        <section class="compare">
            { comparisons(cx, &Comparison::ALL) }
            <p class="tabs"><span class="soft">{ words::CHARTS }</span>{ for tabs }</p>
            { chart }
            <p class="foot">
                <button type="button" class="link" onclick={cx.on_with(Pane::Stage, show_pane)}>{ words::BACK }</button>
            </p>
        </section>
    }
}

pub(super) fn tab(name: &'static str, chosen: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="tab" aria-pressed={chosen.to_string()} {onclick}>{ name }</button> }
}
