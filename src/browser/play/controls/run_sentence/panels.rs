//! The panels in which the user picks a protocol, a cluster size or a network model. Each choice starts a new run,
//! or changes the lanes.

use crate::browser::navigation::actions::{close_overlay, notify, open_overlay};
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::{Overlay, ScreenState};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom::{self, use_first_focus};
use crate::browser::play::actions::changes::start_changed;
use crate::browser::play::actions::lanes::{choose, compare};
use crate::browser::play::actions::run::send_command;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::play::controls::network;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::glossary::Terms;
use crate::route::{Destination, Page};
use consensus_narration::command::input;
use consensus_presentation::lanes::{self, Comparison, SetupChoice};
use consensus_presentation::map;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Model, Scenario};
use consensus_views::labels::dialog;
use consensus_views::network::NetworkStatus;
use consensus_views::protocols;
use consensus_views::setup::{self, words};
use consensus_views::state::origin::is_javascript;
use consensus_workbench as workbench;
use yew::prelude::*;

/// The cluster sizes that the user can choose from.
const CLUSTER_SIZES: [u8; 9] = [1, 2, 3, 4, 5, 7, 9, 15, 25];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PanelProps {
    pub title: &'static str,
    /// Whether the panel links to the overview map of protocols and network models.
    #[prop_or_default]
    pub links_to_map: bool,
    pub children: Html,
}

/// Renders a panel that takes the focus when it mounts and closes on Escape. Give each panel its own key, so that
/// switching panels mounts a new one and moves the focus.
#[component]
pub(super) fn Panel(PanelProps { title, links_to_map, children }: &PanelProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let node = use_node_ref();
    use_first_focus(&node);
    let onkeydown = cx.handler(|cx, event: KeyboardEvent| {
        if event.key() == "Escape" {
            close_overlay(cx);
        }
    });
    let settings = cx.on(|cx| open_overlay(cx, Overlay::Settings));
    html! {
        <section class="panel" role="dialog" aria-label={*title} ref={node} {onkeydown}>
            <div class="head">
                <h2>{ *title }</h2>
                if *links_to_map {
                    <button type="button" class="link" id="map"
                        onclick={cx.on(|cx| navigate(cx, Page::MAP))}>
                        { map::words::OPEN }
                    </button>
                }
                if !run.has_lanes() {
                    <button type="button" class="link" id="settings" onclick={settings}>{ words::MORE }</button>
                }
                <button type="button" class="icon" aria-label={dialog::CLOSE} onclick={cx.on(close_overlay)}>
                    { "×" }
                </button>
            </div>
            { children.clone() }
        </section>
    }
}

fn card(cx: &AppContext, run: &Run, id: String, choice: SetupChoice, content: Html) -> Html {
    let is_chosen = choice.holds(&run.scenario, run.side_by_side());
    html! {
        <button type="button" class="card" {id} aria-pressed={is_chosen.to_string()} onclick={cx.on_with(choice, choose)}>
            { content }
        </button>
    }
}

/// Renders the buttons that show runs side by side.
pub(crate) fn comparisons(cx: &AppContext, offered: &[Comparison]) -> Html {
    html! {
        <p class="comparisons">
            <b>{ lanes::words::TITLE }</b>
            for &comparison in offered {
                <button type="button" class="tool" id={format!("lanes-{}", comparison.id())}
                    onclick={cx.on_with(comparison, compare)}>{ lanes::words::comparison(comparison) }</button>
            }
        </p>
    }
}

pub(super) fn protocol_panel(cx: &AppContext, run: &Run) -> Html {
    let scenario = &run.scenario;
    let protocol = |info: &'static AnyProtocol| {
        let content = html! {
            <><b translate="no">{ info.title }</b><span>{ info.about }{ " " }{ protocols::view(info).in_practice }</span></>
        };
        card(cx, run, format!("protocol-{}", info.id), SetupChoice::Protocol(info), content)
    };
    let group = |title: &str, members: Vec<&'static AnyProtocol>| {
        html! {
            if !members.is_empty() {
                <div class={format!("of-{}", members.len())}>
                    <h3>{ title }</h3><div class="cards">{ for members.into_iter().map(protocol) }</div>
                </div>
            }
        }
    };
    let is_featured = |protocol: &AnyProtocol| setup::FEATURED.iter().any(|(_, ids)| ids.contains(&protocol.id));
    let featured =
        setup::FEATURED.map(|(title, ids)| group(title, ids.iter().filter_map(|id| registry::find(id)).collect()));
    let others = setup::Family::all()
        .map(|family| group(family.title(), family.protocols().filter(|protocol| !is_featured(protocol)).collect()));
    html! {
        <Panel key="protocols" title={words::PROTOCOLS} links_to_map=true>
            { comparisons(cx, &[Comparison::Logs, Comparison::Orders, Comparison::Rule]) }
            <div class="families">{ for featured }</div>
            <details id="other-protocols" open={!is_featured(scenario.protocol)}>
                <summary>{ words::OTHER_PROTOCOLS }</summary>
                <div class="families">
                    { for others }
                    <div class="of-1">
                        <h3>{ workbench::words::YOURS }</h3>
                        <div class="cards">
                            <button type="button" class="card" id="protocol-own"
                                aria-pressed={is_javascript(scenario.protocol).to_string()}
                                onclick={cx.on(|cx| navigate(cx, workbench_destination(cx)))}>
                                <b>{ workbench::words::WRITE }</b><span>{ workbench::words::ABOUT }</span>
                            </button>
                        </div>
                    </div>
                </div>
            </details>
            <Terms text={registry::ALL.iter().map(|info| info.about).collect::<Vec<_>>().join(" ")} />
        </Panel>
    }
}

/// Returns the destination of the workbench, where users write their own protocol. An open exercise stays open.
fn workbench_destination(cx: &AppContext) -> Destination {
    match cx.get::<ScreenState>().screen.destination() {
        open @ Destination::Workbench(_) => open,
        _ => Destination::Workbench(String::new()),
    }
}

pub(super) fn size_panel(cx: &AppContext, run: &Run) -> Html {
    let scenario: &Scenario = run.lane(0).unwrap_or(run).session().scenario();
    let size_card = |nodes: u8| {
        let content = html! { <><b>{ nodes }</b><span>{ words::survived_crashes(scenario, nodes) }</span></> };
        card(cx, run, format!("nodes-{nodes}"), SetupChoice::Nodes(nodes), content)
    };
    let reseed = cx
        .on_with(scenario.clone(), |cx, current| start_or_report(cx, Scenario { seed: dom::random_seed(), ..current }));
    html! {
        <Panel key="nodes" title={words::NODES}>
            <div class="cards numbers">{ for CLUSTER_SIZES.map(size_card) }</div>
            if !run.has_lanes() {
                <p class="foot">
                    if let Some(command) = input::addition(run.world()) {
                        <button type="button" class="link" id="add-node" onclick={cx.on_with(command, add_node)}>
                            { words::ADD_NODE }
                        </button>
                    }
                    <button type="button" class="link" id="another" onclick={reseed}>{ words::AGAIN }</button>
                </p>
            }
        </Panel>
    }
}

/// Sends the command that adds a node. A run without a spare node is first replaced by one that has it.
fn add_node(cx: &AppContext, command: String) {
    close_overlay(cx);
    if let Err(error) = send_command(cx, &command, None)
        && let Some(larger) = input::with_spare_node(&Playback::of(cx).scenario(), &error)
    {
        start_changed(cx, move |_| larger.clone());
        if let Err(error) = send_command(cx, &command, None) {
            notify(cx, error.to_string());
        }
    }
}

pub(super) fn model_panel(cx: &AppContext, run: &Run, status: Option<&NetworkStatus>) -> Html {
    let model_card = |model: Model| {
        let [summary, promises @ ..] = words::promises(model);
        let line =
            |(name, text): (&'static str, &'static str)| html! { <span class="promise"><i>{ name }</i>{ text }</span> };
        let content = html! {
            <>
                <b>{ consensus_views::english::upper(words::model(model)) }</b>
                <span>{ summary }</span>
                <network::ModelPicture {model} />
                { for words::PROMISE_NAMES.into_iter().zip(promises).map(line) }
            </>
        };
        card(cx, run, format!("network-{}", model as u8), SetupChoice::Model(model), content)
    };
    let descriptions =
        setup::MODELS.map(|model| format!("{} {}", words::model(model), words::promises(model).join(" ")));
    html! {
        <Panel key="models" title={words::MODELS} links_to_map=true>
            { comparisons(cx, &[Comparison::Networks, Comparison::Slow]) }
            <div class="cards three">{ for setup::MODELS.map(model_card) }</div>
            <Terms text={descriptions.join(" ")} />
            <p class="soft foot">{ words::DOTS }</p>
            { for status.map(|status| network::details(cx, status)) }
        </Panel>
    }
}
