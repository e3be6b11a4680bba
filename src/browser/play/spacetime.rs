//! The space–time diagram screen. A canvas draws the run's history to the left of the *stage*, which has a row for each
//! node. Selecting an event explains what caused it, or how it committed a command.

mod logical_clocks;
mod pan_zoom;
mod selection;
mod toolbar;
mod viewport;

use super::canvas::Viewport;
use super::panels::algorithm::Reasons;
use super::playback::use_playback;
use super::printed::Printed;
use super::run::{Run, use_run};
use super::stage::Stage;
use crate::browser::navigation::state::Notice;
use consensus_figures::spacetime::clocks::ClockKind;
use consensus_figures::spacetime::{Summary, axis, clock_words, words};
use consensus_protocols::protocol::Problem;
use consensus_views::labels::act;
use consensus_views::protocols::logs::Logs;
use consensus_views::protocols::picture::Picture;
use consensus_views::protocols::twins::TwinStates;
use consensus_views::state::cluster::Cluster;
use consensus_views::state::violation::BrokenGuarantee;
use logical_clocks::Reading;
use pan_zoom::{PanZoom, use_pan_zoom};
use selection::{Explanation, Selection, use_selection};
use std::rc::Rc;
use toolbar::Toolbar;
use viewport::{ViewportChange, use_clocks, use_viewport, visible_figure};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SpacetimeDiagramProps {
    /// The event to select and explain when the diagram opens.
    pub explained: Option<u32>,
    pub clocks: Option<ClockKind>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    pub problem: Problem,
    pub notice: Option<Notice>,
    pub broken: Option<Rc<BrokenGuarantee>>,
}

/// Renders the headline, the toolbar and the diagram.
#[component]
pub(crate) fn SpacetimeDiagram(props: &SpacetimeDiagramProps) -> Html {
    let run = use_run();
    let SpacetimeDiagramProps { clocks, cluster, logs, problem, notice, .. } = props;
    let playback = use_playback();
    let canvas = use_node_ref();
    let viewport = use_viewport(&run, &canvas);
    let (selection, explanation) = use_selection(&viewport, props.explained);
    // The viewport is shared with the painter, so Yew does not notice when it changes.
    let rerender = use_force_update();
    let pan_zoom = use_memo((), |()| PanZoom::new(viewport.clone(), playback.clone()));
    use_pan_zoom(&pan_zoom, &canvas, selection.callback(Selection::select), rerender.clone());
    use_clocks(&viewport, &canvas, &selection, *clocks);

    let on_change = {
        let selection = selection.clone();
        Callback::from(move |change: ViewportChange| {
            selection.clear_round_selection();
            change.apply(&pan_zoom);
            rerender.force_update();
        })
    };
    let figure = {
        let (playback, viewport) = (playback.clone(), viewport.clone());
        Callback::from(move |()| playback.read(|session, shown| visible_figure(&viewport, session, shown)))
    };
    let (title, lead) = headline(&run, props, explanation.as_ref(), &viewport);
    let is_overview = viewport.is_zoomed_out();
    let selected = viewport.selected.get();
    let clock_reading = clocks.map(|_| {
        html! { <Reading event={selected}  choose={selection.callback(Selection::reveal)} /> }
    });
    let twins = TwinStates::of(run.world(), cluster, logs);
    let keyboard_help = if viewport.has_round_axis() { axis::KEYS } else { words::KEYS };
    let past = html! {
        <canvas ref={canvas} role="img" aria-label={words::LABEL} title={keyboard_help} tabindex="0"></canvas>
    };
    let is_general_lead = explanation.is_none() && !is_overview && clocks.is_none();
    html! {
        <>
            <section class="headline" id={explanation.as_ref().map(|_| "picked")} aria-label={act::LABEL}>
                <h1>{ title }</h1>
                <p class={classes!("lead", is_general_lead.then_some("general"))}>{ lead }</p>
                if let Some(explanation) = &*explanation {
                    <Reasons event={explanation.detail.number} />
                }
                <Toolbar axis={viewport.axis.get()} {is_overview} follows={viewport.fixed.get().is_none()} {selected}
                    clocks={*clocks} notice={notice.clone()} figure={figure.clone()} {on_change}
                    on_select_last={selection.callback(|selection, _| selection.select_last())} />
                { for clock_reading }
            </section>
            <Stage cluster={cluster.clone()} logs={logs.clone()} picture={Rc::new(Picture::Lists)} problem={*problem}
                overview={run.overview()} detail={run.detail(&run.view, "")} tool={None}
                violation={None} {twins} {past} />
            <Printed request={figure} />
        </>
    }
}

/// Returns the title above the diagram, and the sentences below it.
fn headline(
    run: &Run,
    SpacetimeDiagramProps { clocks, cluster, problem, broken, .. }: &SpacetimeDiagramProps,
    explanation: Option<&Explanation>,
    viewport: &Viewport,
) -> (String, String) {
    if let Some(kind) = *clocks {
        let lead = if *problem == Problem::Broadcast { axis::BROADCASTS } else { clock_words::WHAT_COUNTS };
        return (clock_words::title(kind, cluster.nodes.len()), lead.to_owned());
    }
    match explanation {
        Some(Explanation { confirmation: Some(confirmation), .. }) => words::confirmation(confirmation),
        Some(selected) if broken.as_ref().is_some_and(|broken| broken.event == selected.detail.number) => {
            words::violation(&selected.detail, selected.missing_rule)
        }
        Some(selected) => words::event(&selected.detail, cluster.nodes.len()),
        None if viewport.is_zoomed_out() => words::summary(&Summary::of(run.session())),
        None => {
            let (title, default_lead) = words::ROUNDS;
            let lead = if viewport.has_round_axis() { axis::ROUNDS } else { default_lead };
            (title.to_owned(), lead.to_owned())
        }
    }
}
