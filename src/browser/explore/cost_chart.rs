//! A bar chart of what one client command costs in each protocol: message delays, messages and disk writes.

use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::use_run;
use consensus_narration::command::{chart, words};
use consensus_protocols::erased::AnyProtocol;
use consensus_views::setup::Family;
use yew::prelude::*;

/// The time budget for simulation per frame.
const SLICE_MS: f64 = 8.0;

/// The number of costs per protocol: message delays, messages and disk writes, in this order.
const METRICS: usize = 3;

/// A protocol and its costs, or `None` if its command got no reply.
type Row = (&'static AnyProtocol, Option<[u32; METRICS]>);

/// Measures the protocols between frames at the current run's cluster size, and renders the results so far.
#[component]
pub(crate) fn CostChart() -> Html {
    let cx = use_app_context();
    let run = use_run();
    let render = use_force_update();
    let current_protocol = run.session().scenario().protocol;
    let (min_nodes, max_nodes) = chart::NODES;
    let nodes = run.session().scenario().nodes.clamp(min_nodes, max_nodes);
    let playback = Playback::of(&cx);
    use_effect_with((), move |()| playback.pause());
    let rows = use_mut_ref(Vec::<Row>::new);
    let measure_next = {
        let rows = rows.clone();
        move || {
            let Some(protocol) = chart::protocols().nth(rows.borrow().len()) else { return false };
            let costs = chart::measure(protocol, nodes).map(|cost| [cost.delays, cost.messages, cost.writes]);
            rows.borrow_mut().push((protocol, costs));
            true
        }
    };
    dom::use_slices(SLICE_MS, measure_next, move || render.force_update());
    let rows = rows.borrow();
    let bar = |costs: Option<[u32; METRICS]>, column: usize| {
        let Some(cost) = costs.map(|costs| costs[column]) else { return html! { <td>{ "–" }</td> } };
        let max_cost = rows.iter().filter_map(|(_, costs)| *costs).map(|costs| costs[column]).fold(1, u32::max);
        html! {
            <td>
                <span>{ cost }</span>
                <svg viewBox={format!("0 0 {max_cost} 1")} preserveAspectRatio="none" aria-hidden="true">
                    <rect width={cost.to_string()} height="1" />
                </svg>
            </td>
        }
    };
    let group = |family: Family| {
        let members: Vec<&Row> = rows.iter().filter(|(protocol, _)| Family::of(protocol) == family).collect();
        if members.is_empty() {
            return None;
        }
        Some(html! {
            <tbody>
                <tr><th class="soft" scope="rowgroup" colspan="4">{ family.title() }</th></tr>
                for (protocol, costs) in members {
                    <tr aria-current={(*protocol == current_protocol).then_some("true")}>
                        <th scope="row" translate="no">{ protocol.title }</th>
                        { for (0..METRICS).map(|column| bar(*costs, column)) }
                    </tr>
                }
            </tbody>
        })
    };
    html! {
        <section class="cost-chart" aria-labelledby="cost-chart">
            <h1 id="cost-chart" tabindex="-1">{ words::chart_title(nodes) }</h1>
            <table>
                <thead><tr>{ for words::COLUMNS.map(|heading| html! { <th scope="col">{ heading }</th> }) }</tr></thead>
                { for Family::all().filter_map(group) }
            </table>
            <p class="soft">{ words::CHART_NOTE }</p>
        </section>
    }
}
