//! The diagram: the run before the present moment, in the same rows as on the stage. A canvas shows it. Buttons zoom, and
//! explain how a command was committed or what led to an event.

mod selection;
mod toolbar;
mod viewport;

use super::algorithm::Reasons;
use super::logical_clocks::Reading;
use super::pan_zoom::{PanZoom, use_pan_zoom};
use super::printed::Printed;
use super::stage::Stage;
use crate::actions::use_actions;
use crate::canvas::Viewport;
use crate::playback::Playback;
use crate::state::Notice;
use consensus_engine::protocol::Problem;
use consensus_presentation::internal::axis;
use consensus_presentation::labels::act;
use consensus_presentation::protocols::faces::Faces;
use consensus_presentation::protocols::picture::Picture;
use consensus_presentation::spacetime::clocks::ClockKind;
use consensus_presentation::spacetime::{Summary, clock_words, words};
use consensus_presentation::stage::cluster::Cluster;
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::stage::violation::BrokenGuarantee;
use selection::{Explained, Selection, use_selection};
use std::rc::Rc;
use toolbar::Toolbar;
use viewport::{Change, use_clocks, use_viewport, visible_stretch};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SpacetimeDiagramProps {
    /// The event that is explained at first.
    pub explained: Option<u32>,
    pub clocks: Option<ClockKind>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    pub problem: Problem,
    pub notice: Option<Notice>,
    pub broken: Option<Rc<BrokenGuarantee>>,
    /// The branch of the run. Another one can have other events after the present.
    pub branch: usize,
}

/// The screen.
#[component]
pub fn SpacetimeDiagram(props: &SpacetimeDiagramProps) -> Html {
    let SpacetimeDiagramProps { clocks, cluster, logs, problem, notice, .. } = props;
    let (playback, canvas) = (use_actions().playback, use_node_ref());
    let viewport = use_viewport(&canvas);
    let (selection, explained) = use_selection(&viewport, props.explained);
    // The viewport is shared with the painter, so Yew does not notice when it changes.
    let changed = use_force_update();
    let pan_zoom = use_memo((), |()| PanZoom::new(viewport.clone(), playback.clone()));
    use_pan_zoom(&pan_zoom, &canvas, selection.callback(Selection::select), changed.clone());
    use_clocks(&viewport, &canvas, &selection, *clocks);

    let on_change = {
        let selection = selection.clone();
        Callback::from(move |change: Change| {
            selection.leave_round();
            change.apply(&pan_zoom);
            changed.force_update();
        })
    };
    let figure = {
        let (playback, viewport) = (playback.clone(), viewport.clone());
        Callback::from(move |()| playback.read(|session, shown| visible_stretch(&viewport, session, shown)))
    };
    let (title, lead) = headline(props, explained.as_ref(), &viewport, &playback);
    let (far, selected) = (viewport.far(), viewport.selected.get());
    let reading = clocks.map(|_| {
        let run = playback.read(|session, _| (session.scenario().clone(), session.interventions().to_vec()));
        html! { <Reading event={selected} {run} choose={selection.callback(Selection::reveal)} /> }
    });
    let faces = playback.read(|session, _| Faces::of(session.world(), cluster, logs));
    let keys = if viewport.rounds() { axis::KEYS } else { words::KEYS };
    let past = html! { <canvas ref={canvas} role="img" aria-label={words::LABEL} title={keys} tabindex="0"></canvas> };
    html! {
        <>
            <section class="headline" id={explained.as_ref().map(|_| "picked")} aria-label={act::LABEL}>
                <h1>{ title }</h1>
                <p class={classes!("lead", (explained.is_none() && !far && clocks.is_none()).then_some("general"))}>{ lead }</p>
                if let Some(explained) = &*explained {
                    <Reasons event={explained.detail.number} />
                }
                <Toolbar axis={viewport.axis.get()} {far} follows={viewport.fixed.get().is_none()} {selected}
                    clocks={*clocks} notice={notice.clone()} figure={figure.clone()} {on_change}
                    on_select_last={selection.callback(|selection, _| selection.select_last())} />
                { for reading }
            </section>
            <Stage cluster={cluster.clone()} logs={logs.clone()} picture={Rc::new(Picture::Lists)} problem={*problem}
                tool={None} details={None} broken={None} {faces} {past} />
            <Printed request={figure} />
        </>
    }
}

/// Returns the title above the diagram, and the sentences below it.
fn headline(
    SpacetimeDiagramProps { clocks, cluster, problem, broken, .. }: &SpacetimeDiagramProps,
    explained: Option<&Explained>,
    viewport: &Viewport,
    playback: &Playback,
) -> (String, String) {
    if let Some(kind) = *clocks {
        let lead = if *problem == Problem::Broadcast { axis::BROADCASTS } else { clock_words::WHAT_COUNTS };
        return (clock_words::title(kind, cluster.nodes.len()), lead.to_owned());
    }
    match explained {
        Some(Explained { confirmation: Some(found), .. }) => words::confirmation(found),
        Some(found) if broken.as_ref().is_some_and(|broken| broken.event == found.detail.number) => {
            words::violation(&found.detail, found.missing)
        }
        Some(found) => words::event(&found.detail, cluster.nodes.len()),
        None if viewport.far() => words::summary(&playback.read(|session, _| Summary::of(session))),
        None => (words::ROUNDS.0.to_owned(), if viewport.rounds() { axis::ROUNDS } else { words::ROUNDS.1 }.to_owned()),
    }
}
