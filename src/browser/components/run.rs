//! The run as a sentence with choices in it: "Raft on 5 nodes over a partially synchronous network."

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

/// The numbers of nodes on offer.
const NODES: [u8; 9] = [1, 2, 3, 4, 5, 7, 9, 15, 25];

#[derive(Clone, PartialEq, Properties)]
pub struct RunSentenceProps {
    pub scenario: Rc<Scenario>,
    pub overlay: Option<Overlay>,
    /// The moment that the page shows. Without it, the state of the network is left out.
    #[prop_or_default]
    pub clock: Option<Rc<Clock>>,
    /// Whether the page shows everything, and not the knowledge of one node.
    #[prop_or(true)]
    pub everything: bool,
}

/// The sentence, and below it the choice that is open.
#[component]
pub fn RunSentence(RunSentenceProps { scenario, overlay, clock, everything }: &RunSentenceProps) -> Html {
    let actions = use_actions();
    let choice = |id: &'static str, text: String, hint: &'static str, opens: Overlay| {
        let open = overlay.as_ref() == Some(&opens);
        let onclick = if open { actions.on(Actions::close) } else { actions.on_with(opens, Actions::open) };
        // A translator would turn Raft into a thing that floats.
        let translate = (id == "protocol").then_some("no");
        html! {
            <button type="button" {id} class="menu" title={hint} {translate} aria-expanded={open.to_string()} {onclick}>
                { text }
            </button>
        }
    };
    let title = scenario.protocol.title;
    let title = if scenario.variant == "correct" { title.to_owned() } else { words::without_rule(title) };
    let model = scenario.network.model;
    let (status, timing, outlook, lapse) = actions.playback.read(|session, shown| {
        let (world, timing) = (session.world(), Timing::of(session.world(), shown));
        let status = if clock.is_some() && *everything { NetworkStatus::of(world, shown) } else { None };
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
                    { choice("protocol", title, words::PROTOCOLS, Overlay::Protocols) }{ words::ON }
                    { choice("nodes", words::nodes(scenario.nodes), words::NODES, Overlay::Nodes) }{ words::OVER }{ article }
                    { choice("network", adjective.to_owned(), hint, Overlay::Models) }{ words::NETWORK }{ ending }
                    if !scenario.watch.is_empty() {
                        { " " }{ choice("story", words::about(&scenario.title), words::STORY, Overlay::Story) }
                    }
                </p>
                <div class="run-side">
                    if let Some(status) = status.as_ref() && (delays || clocks) {
                        { network::status(status, lapse, network::Shown { delays, clocks }) }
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
                    Some(Overlay::Protocols) => protocols(&actions, scenario),
                    Some(Overlay::Nodes) => nodes(&actions, scenario),
                    Some(Overlay::Models) => models(&actions, scenario, status.as_ref()),
                    Some(Overlay::Story) => html! {
                        <Panel key="story" title={words::STORY}><p class="lead"><Explained text={scenario.watch.clone()} /></p></Panel>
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
    /// Whether it leads to the map.
    #[prop_or_default]
    map: bool,
    children: Html,
}

/// The panel of a choice. It takes the focus; Escape closes it. Each has a key, so that the next one takes the focus, too.
#[component]
fn Panel(PanelProps { title, map, children }: &PanelProps) -> Html {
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
                if *map {
                    <button type="button" class="link" id="map" onclick={actions.on(|actions| actions.go(Page::MAP))}>
                        { map::words::OPEN }
                    </button>
                }
                <button type="button" class="link" id="settings" onclick={settings}>{ words::MORE }</button>
                <button type="button" class="icon" aria-label={dialog::CLOSE} onclick={actions.on(Actions::close)}>{ "×" }</button>
            </div>
            { children.clone() }
        </section>
    }
}

/// Returns a card of a choice.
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

fn protocols(actions: &Actions, scenario: &Scenario) -> Html {
    let protocol = |info: &'static AnyProtocol| {
        let next = move |scenario: &Scenario| setup::first_run(scenario, info);
        let content = html! { <><b translate="no">{ info.title }</b><span>{ info.about }</span></> };
        card(actions, format!("protocol-{}", info.id), info.id == scenario.protocol.id, next, content)
    };
    let group = |family: setup::Family| {
        let class = format!("of-{}", family.protocols().count());
        html! { <div {class}><h3>{ family.title() }</h3><div class="cards">{ for family.protocols().map(protocol) }</div></div> }
    };
    html! {
        <Panel key="protocols" title={words::PROTOCOLS} map=true>
            <div class="families">
                { for setup::Family::all().map(group) }
                <div class="of-1">
                    <h3>{ workbench::words::YOURS }</h3>
                    <div class="cards">
                        <button type="button" class="card" id="protocol-own" aria-pressed={workbench::is_script(scenario.protocol).to_string()}
                            onclick={actions.on(|actions| actions.go(own_protocol(actions)))}>
                            <b>{ workbench::words::WRITE }</b><span>{ workbench::words::ABOUT }</span>
                        </button>
                    </div>
                </div>
            </div>
            <Terms text={registry::ALL.iter().map(|info| info.about).collect::<Vec<_>>().join(" ")} />
        </Panel>
    }
}

/// Returns the workbench, with the exercise that is open.
fn own_protocol(actions: &Actions) -> Destination {
    match actions.state().screen.destination() {
        open @ Destination::Workbench(_) => open,
        _ => Destination::Workbench(String::new()),
    }
}

fn nodes(actions: &Actions, scenario: &Scenario) -> Html {
    let number = |nodes: u8| {
        let next = move |scenario: &Scenario| setup::resized(scenario, nodes);
        card(actions, format!("nodes-{nodes}"), nodes == scenario.nodes, next, html! { <b>{ nodes }</b> })
    };
    let again = actions
        .on_with(scenario.clone(), |actions, own| actions.try_start(Scenario { seed: dom::random_seed(), ..own }));
    html! {
        <Panel key="nodes" title={words::NODES}>
            <div class="cards numbers">{ for NODES.map(number) }</div>
            <p class="foot"><button type="button" class="link" id="another" onclick={again}>{ words::AGAIN }</button></p>
        </Panel>
    }
}

fn models(actions: &Actions, scenario: &Scenario, status: Option<&NetworkStatus>) -> Html {
    let model = |model: Model| {
        let [short, promises @ ..] = words::promises(model);
        let next = move |scenario: &Scenario| setup::with_model(scenario, model);
        let line =
            |(name, text): (&'static str, &'static str)| html! { <span class="promise"><i>{ name }</i>{ text }</span> };
        let content = html! {
            <>
                <b>{ consensus_presentation::english::upper(words::model(model)) }</b>
                <span>{ short }</span>
                <network::ModelPicture {model} />
                { for words::PROMISE_NAMES.into_iter().zip(promises).map(line) }
            </>
        };
        card(actions, format!("network-{}", model as u8), model == scenario.network.model, next, content)
    };
    html! {
        <Panel key="models" title={words::MODELS} map=true>
            <div class="cards three">{ for setup::MODELS.map(model) }</div>
            <Terms text={setup::MODELS.map(|model| format!("{} {}", words::model(model), words::promises(model).join(" "))).join(" ")} />
            <p class="soft foot">{ words::DOTS }</p>
            { for status.map(|status| network::details(actions, status)) }
        </Panel>
    }
}
