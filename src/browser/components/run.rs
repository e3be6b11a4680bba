//! Shows the run's configuration as a sentence, such as "Raft on 5 nodes over a partially synchronous network." The
//! protocol, the node count and the network model are buttons, each of which opens a panel of alternatives.

use super::glossary::{Explained, Terms};
use super::network;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::route::{Destination, Page};
use crate::state::Overlay;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{Model, Scenario};
use consensus_presentation::internal::{is_about_clocks, is_about_delays};
use consensus_presentation::labels::dialog;
use consensus_presentation::network::{NetworkStatus, Outlook, Timing, words as network_words};
use consensus_presentation::setup::{self, words};
use consensus_presentation::timeline::clock::Clock;
use consensus_presentation::{map, workbench};
use std::rc::Rc;
use yew::prelude::*;

/// The cluster sizes that the user can choose from.
const CLUSTER_SIZES: [u8; 9] = [1, 2, 3, 4, 5, 7, 9, 15, 25];

#[derive(Clone, PartialEq, Properties)]
pub struct RunSentenceProps {
    pub scenario: Rc<Scenario>,
    pub overlay: Option<Overlay>,
    /// The playback clock. If it is `None`, the network status is omitted.
    #[prop_or_default]
    pub clock: Option<Rc<Clock>>,
    /// Whether the page shows the global state, rather than what a single node knows.
    #[prop_or(true)]
    pub shows_global_state: bool,
}

/// Renders the sentence and, below it, the panel that is open.
#[component]
pub fn RunSentence(RunSentenceProps { scenario, overlay, clock, shows_global_state }: &RunSentenceProps) -> Html {
    let actions = use_actions();
    let menu_button = |id: &'static str, text: String, hint: &'static str, panel: Overlay| {
        let is_open = overlay.as_ref() == Some(&panel);
        let onclick = if is_open { actions.on(Actions::close) } else { actions.on_with(panel, Actions::open) };
        // Keep browsers from translating protocol names such as "Raft".
        let translate = (id == "protocol").then_some("no");
        html! {
            <button type="button" {id} class="menu" title={hint} {translate} aria-expanded={is_open.to_string()}
                {onclick}>
                { text }
            </button>
        }
    };
    let title = scenario.protocol.title;
    let title = if scenario.variant == "correct" { title.to_owned() } else { words::without_rule(title) };
    let model = scenario.network.model;
    let (status, timing, outlook, lapse) = actions.playback.read(|session, shown| {
        let world = session.world();
        let timing = Timing::of(session.world(), shown);
        let status = if clock.is_some() && *shows_global_state { NetworkStatus::of(world, shown) } else { None };
        (status, timing, Outlook::of(world, timing), world.lapse_cause(shown))
    });
    let (delays, clocks) =
        actions.playback.read(|session, _| (is_about_delays(session.world()), is_about_clocks(session.world())));
    let [article, adjective, ending] = network_words::name(model, if delays { timing } else { Timing::Kept });
    let hint = if matches!(timing, Timing::Ended { .. }) { words::MODELS } else { words::promises(model)[1] };
    html! {
        <>
            <div class="run-line">
                <p class="run" aria-label={words::LABEL}>
                    { menu_button("protocol", title, words::PROTOCOLS, Overlay::Protocols) }{ words::ON }
                    { menu_button("nodes", words::nodes(scenario.nodes), words::NODES, Overlay::Nodes) }
                    { words::OVER }
                    { article }
                    { menu_button("network", adjective.to_owned(), hint, Overlay::Models) }{ words::NETWORK }{ ending }
                    if !scenario.watch.is_empty() {
                        { " " }{ menu_button("story", words::about(&scenario.title), words::STORY, Overlay::Story) }
                    }
                </p>
                <div class="run-side">
                    if let Some(status) = status.as_ref() && (delays || clocks) {
                        { network::status(status, lapse, network::Indicators { delays, clocks }) }
                    }
                    if clock.is_some() {
                        { super::changes::buttons(&actions) }
                    }
                </div>
            </div>
            if let Some((warning, note)) = network_words::note(scenario.protocol, timing, outlook) {
                <p class={classes!("outside", warning.map(|_| "unsafe"))} id="outside">
                    if let Some(warning) = warning {
                        <b><span aria-hidden="true">{ "!" }</span>{ warning }</b>{ " " }
                    }
                    { note }
                </p>
            }
            {
                match overlay {
                    Some(Overlay::Protocols) => protocol_panel(&actions, scenario),
                    Some(Overlay::Nodes) => size_panel(&actions, scenario),
                    Some(Overlay::Models) => model_panel(&actions, scenario, status.as_ref()),
                    Some(Overlay::Story) => html! {
                        <Panel key="story" title={words::STORY}>
                            <p class="lead"><Explained text={scenario.watch.clone()} /></p>
                        </Panel>
                    },
                    _ => html! {},
                }
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PanelProps {
    title: &'static str,
    /// Whether the panel links to the overview map of protocols and network models.
    #[prop_or_default]
    links_to_map: bool,
    children: Html,
}

/// Renders a panel that takes the focus when it mounts and closes on Escape. Give each panel its own key, so that
/// switching panels mounts a new one and moves the focus.
#[component]
fn Panel(PanelProps { title, links_to_map, children }: &PanelProps) -> Html {
    let actions = use_actions();
    let node = use_node_ref();
    super::focus::use_first_focus(&node);
    let onkeydown = actions.handler(|actions, event: KeyboardEvent| {
        if event.key() == "Escape" {
            actions.close();
        }
    });
    let settings = actions.on(|actions| actions.open(Overlay::Settings));
    html! {
        <section class="panel" role="dialog" aria-label={*title} ref={node} {onkeydown}>
            <div class="head">
                <h2>{ *title }</h2>
                if *links_to_map {
                    <button type="button" class="link" id="map"
                        onclick={actions.on(|actions| actions.navigate(Page::MAP))}>
                        { map::words::OPEN }
                    </button>
                }
                <button type="button" class="link" id="settings" onclick={settings}>{ words::MORE }</button>
                <button type="button" class="icon" aria-label={dialog::CLOSE} onclick={actions.on(Actions::close)}>
                    { "×" }
                </button>
            </div>
            { children.clone() }
        </section>
    }
}

/// Renders an option that applies `change` to the scenario and starts a new run.
fn card(
    actions: &Actions,
    id: String,
    chosen: bool,
    change: impl Fn(&Scenario) -> Scenario + 'static,
    content: Html,
) -> Html {
    let actions = actions.clone();
    let onclick = move |_| actions.start_changed(&change);
    html! {
        <button type="button" class="card" {id} aria-pressed={chosen.to_string()} {onclick}>{ content }</button>
    }
}

fn protocol_panel(actions: &Actions, scenario: &Scenario) -> Html {
    let protocol = |info: &'static AnyProtocol| {
        let change_scenario = move |scenario: &Scenario| setup::first_run(scenario, info);
        let content = html! { <><b translate="no">{ info.title }</b><span>{ info.about }</span></> };
        card(actions, format!("protocol-{}", info.id), info.id == scenario.protocol.id, change_scenario, content)
    };
    let group = |family: setup::Family| {
        let class = format!("of-{}", family.protocols().count());
        html! {
            <div {class}>
                <h3>{ family.title() }</h3><div class="cards">{ for family.protocols().map(protocol) }</div>
            </div>
        }
    };
    html! {
        <Panel key="protocols" title={words::PROTOCOLS} links_to_map=true>
            <div class="families">
                { for setup::Family::all().map(group) }
                <div class="of-1">
                    <h3>{ workbench::words::YOURS }</h3>
                    <div class="cards">
                        <button type="button" class="card" id="protocol-own"
                            aria-pressed={workbench::is_script(scenario.protocol).to_string()}
                            onclick={actions.on(|actions| actions.navigate(workbench_destination(actions)))}>
                            <b>{ workbench::words::WRITE }</b><span>{ workbench::words::ABOUT }</span>
                        </button>
                    </div>
                </div>
            </div>
            <Terms text={registry::ALL.iter().map(|info| info.about).collect::<Vec<_>>().join(" ")} />
        </Panel>
    }
}

/// Returns the destination of the workbench, where users write their own protocol. An open exercise stays open.
fn workbench_destination(actions: &Actions) -> Destination {
    match actions.state().screen.destination() {
        open @ Destination::Workbench(_) => open,
        _ => Destination::Workbench(String::new()),
    }
}

fn size_panel(actions: &Actions, scenario: &Scenario) -> Html {
    let size_card = |nodes: u8| {
        let change_scenario = move |scenario: &Scenario| setup::resized(scenario, nodes);
        card(actions, format!("nodes-{nodes}"), nodes == scenario.nodes, change_scenario, html! { <b>{ nodes }</b> })
    };
    let reseed = actions.on_with(scenario.clone(), |actions, current| {
        actions.start_or_report(Scenario { seed: dom::random_seed(), ..current })
    });
    html! {
        <Panel key="nodes" title={words::NODES}>
            <div class="cards numbers">{ for CLUSTER_SIZES.map(size_card) }</div>
            <p class="foot">
                <button type="button" class="link" id="another" onclick={reseed}>{ words::AGAIN }</button>
            </p>
        </Panel>
    }
}

fn model_panel(actions: &Actions, scenario: &Scenario, status: Option<&NetworkStatus>) -> Html {
    let model = |model: Model| {
        let [summary, promises @ ..] = words::promises(model);
        let change_scenario = move |scenario: &Scenario| setup::with_model(scenario, model);
        let line =
            |(name, text): (&'static str, &'static str)| html! { <span class="promise"><i>{ name }</i>{ text }</span> };
        let content = html! {
            <>
                <b>{ consensus_presentation::english::upper(words::model(model)) }</b>
                <span>{ summary }</span>
                <network::ModelPicture {model} />
                { for words::PROMISE_NAMES.into_iter().zip(promises).map(line) }
            </>
        };
        card(actions, format!("network-{}", model as u8), model == scenario.network.model, change_scenario, content)
    };
    let descriptions =
        setup::MODELS.map(|model| format!("{} {}", words::model(model), words::promises(model).join(" ")));
    html! {
        <Panel key="models" title={words::MODELS} links_to_map=true>
            <div class="cards three">{ for setup::MODELS.map(model) }</div>
            <Terms text={descriptions.join(" ")} />
            <p class="soft foot">{ words::DOTS }</p>
            { for status.map(|status| network::details(actions, status)) }
        </Panel>
    }
}
