//! The legend below the nodes' rows, which explains the styles of log entries and the message icons in view. The
//! Details switch is at its end.

use super::inbox::message_icon;
use super::positioning::Placed;
use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::show_everything;
use consensus_simulation::scenario::Scenario;
use consensus_stage::layout::{Entry, Legend, Sample};
use consensus_stage::signs::Sign;
use consensus_stage::words;
use std::rc::Rc;
use yew::prelude::*;

/// How long an entry stays in the legend after its symbol has disappeared. This prevents flicker during playback.
const LINGER_MS: f64 = 8000.0;

/// The legend entries that a run has recently needed.
#[derive(Default)]
pub(super) struct RecentEntries {
    /// Each with the wall-clock time when it was last needed, in milliseconds.
    entries: Vec<(Entry, f64)>,
    scenario: Option<Rc<Scenario>>,
}

impl RecentEntries {
    /// Drops the expired entries and returns the rest. A pause or another scenario expires them all.
    pub(super) fn entries(&mut self, playing: bool, scenario: &Rc<Scenario>) -> Vec<Entry> {
        let now = dom::now();
        let is_same_run = self.scenario.replace(scenario.clone()).is_some_and(|earlier| earlier == *scenario);
        self.entries.retain(|(_, last_needed)| playing && is_same_run && now - last_needed < LINGER_MS);
        self.entries.iter().map(|(entry, _)| entry.clone()).collect()
    }

    /// Records the entries that `legend` needs now.
    pub(super) fn record(&mut self, legend: &Legend) {
        let now = dom::now();
        self.entries.retain(|(entry, _)| !legend.needed.contains(entry));
        self.entries.extend(legend.needed.iter().map(|entry| (entry.clone(), now)));
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct LegendViewProps {
    pub legend: Legend,
    /// Whether the Details switch is on.
    pub is_detailed: bool,
}

/// Renders each entry at the coordinates that the layout computed.
#[component]
pub(super) fn LegendView(LegendViewProps { legend, is_detailed }: &LegendViewProps) -> Html {
    let cx = use_app_context();
    html! {
        <footer class="key">
            <>for (area, entry) in &legend.entries {
                <Placed key={entry.words.as_str()} area={*area}>{ render_entry(entry) }</Placed>
            }</>
            <button type="button" class="tool" id="show-details" aria-pressed={is_detailed.to_string()}
                onclick={cx.on_with(!is_detailed, show_everything)}>{ words::DETAILS }</button>
        </footer>
    }
}

fn render_entry(Entry { sample, words, .. }: &Entry) -> Html {
    let cell = |class: &'static str| html! { <span class={classes!("cell", class)}></span> };
    let (sample, title) = match *sample {
        Sample::Caption => {
            return html! { <b title={(words == words::CAPTION).then_some(words::TOTAL_ORDER)}>{ words }</b> };
        }
        Sample::Committed => (cell("sample confirmed"), None),
        Sample::Unheard => (cell("sample unheard"), None),
        Sample::Chosen => (cell("sample waiting chosen"), None),
        Sample::Uncommitted => (cell("sample waiting"), None),
        Sample::Replaced => (cell("sample waiting replaced"), None),
        Sample::NoOp => (cell("begins"), Some(words::NO_COMMAND)),
        Sample::Again => (cell("sample again"), None),
        Sample::Lost => (cell("lost"), None),
        Sample::SlowLink => (cell("link-sample slow"), None),
        Sample::CutLink => (cell("link-sample cut"), None),
        Sample::Held => (cell("link-sample held"), None),
        Sample::Timer => (cell("timer-sample"), None),
        Sample::Parked => (cell("sample parked"), None),
        Sample::Sign(glyph) => (message_icon(&Sign::bare(glyph)), None),
        _ => (html! {}, None),
    };
    html! { <>{ sample }<span {title}>{ words }</span></> }
}
