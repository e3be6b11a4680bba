//! Shows the run's configuration as a sentence, such as "Raft on 5 nodes over a partially synchronous network." The
//! protocol, the node count and the network model are buttons, each of which opens a panel of alternatives.

mod panels;

pub(crate) use panels::comparisons;

use super::{changes, network, take_over};
use crate::browser::navigation::actions::{close_overlay, open_overlay};
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::glossary::Explained;
use consensus_presentation::player::changes::unrepeated_faults;
use consensus_simulation::scenario::Scenario;
use consensus_views::network::subjects::{is_about_clocks, is_about_delays};
use consensus_views::network::{NetworkStatus, Outlook, Timing, words as network_words};
use consensus_views::setup::words;
use consensus_views::state::origin::is_javascript;
use panels::{Panel, model_panel, protocol_panel, size_panel};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RunSentenceProps {
    pub overlay: Option<Overlay>,

    /// Whether the page shows the global state, rather than what a single node knows.
    pub shows_global_state: bool,
    pub is_network_open: bool,
    /// Whether the switch *Take over* and the button of the Network panel belong in this line.
    pub has_run_buttons: bool,
}

/// Names the protocol and the network model, for an embedded run.
pub(crate) fn caption(scenario: &Scenario) -> Html {
    let [_, adjective, _] = network_words::name(scenario.network.model, Timing::Kept);
    html! { <p class="run-caption"><span translate="no">{ protocol_title(scenario) }</span>{ ", " }{ adjective }</p> }
}

fn protocol_title(scenario: &Scenario) -> String {
    let name = scenario.protocol.title;
    if scenario.variant == "correct" { name.to_owned() } else { words::without_rule(name) }
}

/// Renders the note on what the protocol still guarantees. A phone has one line, and leaves out the explanation.
fn guarantees(note: network_words::Note) -> Html {
    let network_words::Note { warning, explanation, unpromised_progress, .. } = note;
    let class = classes!("outside", warning.map(|_| "unsafe"), unpromised_progress.map(|_| "unpromised"));
    html! {
        <p {class} id="outside">
            if let Some(warning) = warning {
                <b><span aria-hidden="true">{ "!" }</span>{ warning }</b>{ " " }
            }
            <span>{ explanation }</span>
            if let Some(sentence) = unpromised_progress {
                { " " }{ sentence }
            }
        </p>
    }
}

/// Renders the sentence and, below it, the panel that is open.
#[component]
pub(crate) fn RunSentence(props: &RunSentenceProps) -> Html {
    let RunSentenceProps { overlay, shows_global_state, is_network_open, has_run_buttons } = props;
    let cx = use_app_context();
    let run = use_run();
    let scenario = &run.scenario;
    let menu = |id, text, hint, panel| menu_button(&cx, overlay.as_ref(), id, text, hint, panel);
    let title = protocol_title(scenario);

    // Whether the network model's delay bound holds: always so far (`Kept`), not now, again, or never again (`Ended`).
    let timing = Timing::of(run.world(), run.shown());
    let status = if *shows_global_state { NetworkStatus::of(run.world(), run.shown()) } else { None };
    let remaining_guarantees = Outlook::of(run.world(), timing);
    // The fault that currently suspends the delay bound, if any.
    let lapse = run.world().lapse_cause(run.shown());
    let indicators = network::Indicators { delays: is_about_delays(run.world()), clocks: is_about_clocks(run.world()) };

    // The sentence says whether the delay bound currently holds only if delays matter to this run.
    let described_timing = if indicators.delays { timing } else { Timing::Kept };
    let model = scenario.network.model;
    let [article, adjective, ending] = network_words::name(model, described_timing);
    let [_summary, first_promise, ..] = words::promises(model);
    let hint = if matches!(timing, Timing::Ended { .. }) { words::MODELS } else { first_promise };

    let note = network_words::note_parts(scenario.protocol, timing, remaining_guarantees);
    html! {
        <>
            <div class="run-line">
                <p class="run" aria-label={words::LABEL}>
                    { menu("protocol", title, words::PROTOCOLS, Overlay::Protocols) }
                    <span class="filler">{ words::ON }</span>
                    { menu("nodes", words::nodes(scenario.nodes), words::NODES, Overlay::Nodes) }
                    <span class="filler">{ words::OVER }{ article }</span>
                    { menu("network", adjective.to_owned(), hint, Overlay::Models) }
                    <span class="filler">{ words::NETWORK }</span>
                    <span class="ending">{ ending }</span>
                    // `watch` is the author's description of what to look for in the run.
                    if !scenario.watch.is_empty() {
                        { " " }{ menu("story", words::ABOUT.to_owned(), words::STORY, Overlay::Story) }
                    }
                </p>
                <div class="run-side">
                    if let Some(status) = status.as_ref() && (indicators.delays || indicators.clocks) {
                        { network::status(status, lapse, indicators) }
                    }
                    { changes::buttons(&cx, &run) }
                    if *shows_global_state && !is_javascript(scenario.protocol) {
                        if *has_run_buttons {
                            { take_over::switch(&cx, &run, "take-over") }
                            { network::panel_button(&cx, *is_network_open, "tool") }
                        } else {
                            // Only a phone shows this one, because its playback bar is full.
                            { take_over::switch(&cx, &run, "take-over-top") }
                        }
                    }
                </div>
            </div>
            { note.map(guarantees) }
            // An open Network panel lists them beside its dials.
            if !is_network_open && let Some(faults) = unrepeated_faults(&run) {
                <p class="outside" id="unrepeated" role="status">{ faults }</p>
            }
            { open_panel(&cx, &run, overlay.as_ref(), status.as_ref()) }
        </>
    }
}

/// Renders a word of the sentence, which opens or closes `panel`. `open` is the current overlay.
pub(crate) fn menu_button(
    cx: &AppContext,
    open: Option<&Overlay>,
    id: &'static str,
    text: String,
    hint: &'static str,
    panel: Overlay,
) -> Html {
    let is_open = open == Some(&panel);
    let onclick = if is_open { cx.on(close_overlay) } else { cx.on_with(panel, open_overlay) };
    // Keep browsers from translating protocol names such as "Raft".
    let translate = (id == "protocol").then_some("no");
    html! {
        <button type="button" {id} class="menu" title={hint} {translate} aria-expanded={is_open.to_string()} {onclick}>
            { text }
        </button>
    }
}

/// Renders the panel of the menu that is open.
pub(crate) fn open_panel(cx: &AppContext, run: &Run, open: Option<&Overlay>, status: Option<&NetworkStatus>) -> Html {
    match open {
        Some(Overlay::Protocols) => protocol_panel(cx, run),
        Some(Overlay::Nodes) => size_panel(cx, run),
        Some(Overlay::Models) => model_panel(cx, run, status),
        Some(Overlay::Story) => html! {
            <Panel key="story" title={words::STORY}>
                <p class="lead"><Explained text={run.scenario.watch.clone()} /></p>
            </Panel>
        },
        _ => html! {},
    }
}
