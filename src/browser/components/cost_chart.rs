//! The cost of one command in each protocol, as a table with bars.

use crate::actions::use_actions;
use crate::dom;
use consensus_engine::erased::AnyProtocol;
use consensus_presentation::internal::command::{chart, words};
use consensus_presentation::setup::Family;
use yew::prelude::*;

/// The time for the engine between two frames, ms.
const SLICE_MS: f64 = 8.0;

/// A protocol, and its figures if its command has got a reply.
type Row = (&'static AnyProtocol, Option<[u32; 3]>);

/// The chart, for as many nodes as the run has.
#[component]
pub fn CostChart() -> Html {
    let (actions, render) = (use_actions(), use_force_update());
    let (own, nodes) = actions.playback.read(|session, _| (session.scenario().protocol, session.scenario().nodes));
    let nodes = nodes.clamp(chart::NODES.0, chart::NODES.1);
    let playback = actions.playback.clone();
    use_effect_with((), move |()| playback.pause());
    let rows = use_mut_ref(Vec::<Row>::new);
    let measure_next = {
        let rows = rows.clone();
        move || {
            let Some(protocol) = chart::protocols().nth(rows.borrow().len()) else { return false };
            let figures = chart::measure(protocol, nodes).map(|cost| [cost.delays, cost.messages, cost.writes]);
            rows.borrow_mut().push((protocol, figures));
            true
        }
    };
    dom::use_slices(SLICE_MS, measure_next, move || render.force_update());
    let rows = rows.borrow();
    let bar = |figures: Option<[u32; 3]>, column: usize| {
        let Some(figure) = figures.map(|figures| figures[column]) else { return html! { <td>{ "–" }</td> } };
        let most = rows.iter().filter_map(|(_, figures)| Some((*figures)?[column])).fold(1, u32::max);
        html! {
            <td>
                <span>{ figure }</span>
                <svg viewBox={format!("0 0 {most} 1")} preserveAspectRatio="none" aria-hidden="true">
                    <rect width={figure.to_string()} height="1" />
                </svg>
            </td>
        }
    };
    let group = |family: Family| {
        let members: Vec<&Row> = rows.iter().filter(|(protocol, _)| Family::of(protocol) == family).collect();
        (!members.is_empty()).then(|| {
            html! {
                <tbody>
                    <tr><th class="soft" scope="rowgroup" colspan="4">{ family.title() }</th></tr>
                    for (protocol, figures) in members {
                        <tr aria-current={(*protocol == own).then_some("true")}>
                            <th scope="row" translate="no">{ protocol.title }</th>
                            { for (0..3).map(|column| bar(*figures, column)) }
                        </tr>
                    }
                </tbody>
            }
        })
    };
    html! {
        <section class="cost-chart" aria-labelledby="cost-chart">
            <h1 id="cost-chart" tabindex="-1">{ words::chart_title(nodes) }</h1>
            <table>
                <thead><tr>{ for words::COLUMNS.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                { for Family::all().filter_map(group) }
            </table>
            <p class="soft">{ words::CHART_NOTE }</p>
        </section>
    }
}
