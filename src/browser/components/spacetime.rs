//! The history: what was before the present moment, in the same rows as on the stage. A canvas shows it; buttons zoom, and
//! explain how a command was confirmed or what led to an event.

use super::headline::notice_line;
use super::logical_clocks::{self, Reading};
use super::pan_zoom::{PanZoom, use_pan_zoom};
use super::stage::Stage;
use crate::actions::use_actions;
use crate::canvas;
use crate::canvas::{OPENING_US, STEP, Surface, Viewport};
use crate::route::Pane;
use crate::state::Notice;
use consensus_engine::protocol::Problem;
use consensus_engine::session::Session;
use consensus_presentation::details;
use consensus_presentation::events::detail::EventDetail;
use consensus_presentation::figure::{Kind, Moment, Request};
use consensus_presentation::internal::axis::{self, Axis};
use consensus_presentation::labels::act;
use consensus_presentation::protocols::faces::Faces;
use consensus_presentation::protocols::picture::Picture;
use consensus_presentation::spacetime::clocks::ClockKind;
use consensus_presentation::spacetime::{Confirmation, Summary};
use consensus_presentation::spacetime::{clock_words, words};
use consensus_presentation::stage::cluster::Cluster;
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::stage::violation::BrokenGuarantee;
use gloo::events::EventListener;
use gloo::utils::window;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

/// The width at first if each event is one step.
const OPENING_STEPS: u64 = 60 * STEP;
/// The length of a step that leaves room for a Lamport clock, and for a vector clock, pixels.
const LAMPORT_STEP: i32 = 24;
const VECTOR_STEP: i32 = 52;
/// The smallest width that shows the time of each leader, µs.
const FAR_US: u64 = 6_000_000;

#[derive(Clone, PartialEq, Properties)]
pub struct HistoryProps {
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

/// The event that is explained, and how a command was confirmed in it.
#[derive(Clone, PartialEq)]
struct Explained {
    detail: EventDetail,
    confirmation: Option<Confirmation>,
    /// The rule that is missing in this run.
    missing: Option<&'static str>,
}

/// The screen.
#[component]
pub fn History(HistoryProps { explained, clocks, cluster, logs, problem, notice, broken, .. }: &HistoryProps) -> Html {
    let actions = use_actions();
    let playback = actions.playback.clone();
    let canvas = use_node_ref();
    let viewport = use_memo((), |()| {
        let clearest = playback.read(|session, _| Axis::clearest(session.scenario()));
        Rc::new(Viewport::new(clearest))
    });
    let selected = use_state(|| None::<Explained>);
    // Pan and zoom change the words above the diagram.
    let changed = use_force_update();
    use_effect_with((), {
        let (playback, canvas, viewport) = (playback.clone(), canvas.clone(), (*viewport).clone());
        move |()| {
            let stage = canvas.cast::<Element>().and_then(|canvas| canvas.closest(".stage").ok().flatten());
            let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
            let painter = surface.zip(stage).map(|(surface, stage)| canvas::SpaceTime::new(surface, stage, viewport));
            let id = painter.map(|painter| playback.attach(Box::new(painter)));
            let repaint = playback.clone();
            let resize = EventListener::new(&window(), "resize", move |_| repaint.repaint());
            move || {
                drop(resize);
                id.into_iter().for_each(|id| playback.detach(id));
            }
        }
    });
    let select = {
        let (playback, viewport, selected) = (playback.clone(), (*viewport).clone(), selected.setter());
        Callback::from(move |event: Option<u32>| {
            // The clocks take the place of the explanation.
            let explained = if viewport.clocks.get().is_none() { event } else { None };
            let found = explained.and_then(|event| playback.read(|session, _| explain(session, event)));
            viewport.selected.set(event);
            let quorum = found.as_ref().and_then(|found| found.detail.quorum.clone());
            viewport.quorum_events.replace(quorum.map(|(_, events)| events).unwrap_or_default());
            let confirmation = found.as_ref().and_then(|found| found.confirmation.as_ref());
            let confirmation = confirmation.filter(|_| !viewport.rounds());
            viewport.round.set(confirmation.map(|found| found.round));
            if let Some(found) = confirmation {
                // The round takes half of the width.
                let length = (found.to - found.from).max(10_000);
                viewport.axis.set(Axis::Time);
                viewport.width.set(length * 2);
                viewport.fixed.set(Some(found.from.saturating_sub(length / 2)));
            }
            selected.set(found);
            playback.repaint();
        })
    };
    use_effect_with(*explained, {
        let (select, viewport, playback) = (select.clone(), (*viewport).clone(), playback.clone());
        move |explained| {
            if explained.is_none() {
                return;
            }
            // The event may lie before the last rounds.
            viewport.axis.set(Axis::Time);
            select.emit(*explained);
            if viewport.round.get().is_none() {
                // What led to the event may lie far back: each event is one step.
                let events = playback.read(|session, _| u64::from(session.head().events()));
                viewport.axis.set(Axis::Events);
                viewport.width.set((events + 2).min(400) * STEP);
                viewport.fixed.set(Some((events + 2).saturating_sub(400) * STEP));
            }
        }
    });
    let pan_zoom = use_memo((), |()| PanZoom::new((*viewport).clone(), playback.clone()));
    use_pan_zoom(&pan_zoom, &canvas, select.clone(), changed.clone());
    let change = |change: fn(&PanZoom)| {
        let (pan_zoom, changed, select) = (pan_zoom.clone(), changed.clone(), select.clone());
        move |_: MouseEvent| {
            if pan_zoom.viewport.round.get().is_some() {
                select.emit(None);
            }
            change(&pan_zoom);
            changed.force_update();
        }
    };
    let choose_axis = |axis: Axis| {
        let (pan_zoom, changed, select) = (pan_zoom.clone(), changed.clone(), select.clone());
        let onclick = move |_| {
            if pan_zoom.viewport.round.get().is_some() {
                select.emit(None);
            }
            pan_zoom.viewport.axis.set(axis);
            pan_zoom.viewport.width.set(if axis == Axis::Events { OPENING_STEPS } else { OPENING_US });
            pan_zoom.follow();
            changed.force_update();
        };
        // The clocks need each event.
        let (disabled, pressed) = (axis == Axis::Rounds && clocks.is_some(), viewport.axis.get() == axis);
        html! { <button type="button" aria-pressed={pressed.to_string()} {disabled} {onclick}>{ axis.name() }</button> }
    };
    let axes = Axis::ALL.map(choose_axis);
    let zoom = change(|pan_zoom| {
        let (viewport, far) = (&pan_zoom.viewport, pan_zoom.viewport.far());
        let whole = pan_zoom.now().max(FAR_US) / 20 * 21;
        viewport.axis.set(Axis::Time);
        viewport.width.set(if far { OPENING_US } else { whole });
        viewport.fixed.set((!far).then_some(0));
        pan_zoom.repaint();
    });
    let choose = {
        let (playback, viewport, select) = (playback.clone(), (*viewport).clone(), select.clone());
        Callback::from(move |event: u32| {
            let at =
                playback.read(|session, _| session.head().trace().events.get(event as usize).map(|event| event.at));
            at.into_iter().for_each(|at| viewport.reveal(event, at));
            select.emit(Some(event));
        })
    };
    use_effect_with(*clocks, {
        let (viewport, canvas, select) = ((*viewport).clone(), canvas.clone(), select.clone());
        move |&kind| {
            if viewport.clocks.replace(kind) == kind {
                return;
            }
            if let Some(kind) = kind {
                make_space(&viewport, kind, canvas.cast::<Element>().map_or(0, |canvas| canvas.client_width()));
            }
            select.emit(kind.and(viewport.selected.get()));
        }
    });
    let show_clocks = actions.handler(|actions, kind| actions.update(|state| state.layout.clocks = kind));
    let select_last = {
        let (playback, select) = (playback.clone(), select.clone());
        move |_| select.emit(playback.read(|session, _| session.world().events().checked_sub(1)))
    };
    let icon = |label: &'static str, symbol: &'static str, act: fn(&PanZoom)| {
        html! {
            <button type="button" class="icon" aria-label={label} title={label} onclick={change(act)}>{ symbol }</button>
        }
    };
    let (rounds, far) = (viewport.rounds(), viewport.far());
    let (clocks, faces) = (*clocks, playback.read(|session, _| Faces::of(session.world(), cluster, logs)));
    let (title, lead) = match (&*selected, far) {
        _ if let Some(kind) = clocks => (
            clock_words::title(kind, cluster.nodes.len()),
            if *problem == Problem::Broadcast { axis::BROADCASTS } else { clock_words::WHAT_COUNTS }.to_owned(),
        ),
        (Some(Explained { confirmation: Some(found), .. }), _) => words::confirmation(found),
        (Some(found), _) if broken.as_ref().is_some_and(|broken| broken.event == found.detail.number) => {
            words::violation(&found.detail, found.missing)
        }
        (Some(found), _) => words::event(&found.detail, cluster.nodes.len()),
        (None, true) => words::summary(&playback.read(|session, _| Summary::of(session))),
        (None, false) => (words::ROUNDS.0.to_owned(), if rounds { axis::ROUNDS } else { words::ROUNDS.1 }.to_owned()),
    };
    let explained_event = selected.as_ref().map(|found| found.detail.number);
    let reading = clocks.map(|_| {
        let run = playback.read(|session, _| (session.scenario().clone(), session.interventions().to_vec()));
        html! { <Reading event={viewport.selected.get()} {run} {choose} /> }
    });
    let go = viewport.selected.get().map(|number| {
        let playback = playback.clone();
        html! {
            <button type="button" class="link" aria-label={details::words::jump_to(words::GO, number)}
                onclick={move |_| playback.seek(number + 1)}>{ words::GO }</button>
        }
    });
    let figure = {
        let (playback, viewport) = (playback.clone(), (*viewport).clone());
        Callback::from(move |()| playback.read(|session, shown| visible_stretch(&viewport, session, shown)))
    };
    let notice = notice.as_ref().map(|notice| notice_line(&actions, notice));
    html! {
        <>
            <section class="headline" id={selected.as_ref().map(|_| "picked")} aria-label={act::LABEL}>
                <h1>{ title }</h1>
                <p class={classes!("lead", (selected.is_none() && !far && clocks.is_none()).then_some("general"))}>{ lead }</p>
                if let Some(event) = explained_event {
                    <super::algorithm::Reasons {event} />
                }
                <div class="history-tools">
                    <div class="try">
                        <button type="button" class="button" id="back-to-now"
                            onclick={actions.on(|actions| actions.show(Pane::Stage))}>{ words::BACK }</button>
                        <span class="axes" role="group" aria-label={axis::LABEL}>{ for axes }</span>
                        <button type="button" class="link" id="far" onclick={zoom}>
                            { if far { words::NEAR } else { words::FAR } }
                        </button>
                        if viewport.fixed.get().is_some() && !far {
                            <button type="button" class="link" id="follow" onclick={change(PanZoom::follow)}>
                                { words::FOLLOW }
                            </button>
                        }
                        { for go }
                        if far {
                            <span class="soft">{ words::BLOCK }</span>
                        } else {
                            <button type="button" class="link" id="what-led-here" onclick={select_last}>{ words::WHY }</button>
                        }
                        <super::figure::Opener request={figure.clone()} />
                        <span class="zoom">
                            if rounds {
                                { icon(axis::EARLIER, "‹", PanZoom::earlier) }
                                { icon(axis::LATER, "›", PanZoom::later) }
                            } else {
                                { icon(words::ZOOM_OUT, "−", PanZoom::zoom_out) }
                                { icon(words::ZOOM_IN, "+", PanZoom::zoom_in) }
                            }
                        </span>
                        { for notice }
                    </div>
                    { logical_clocks::menu(clocks, show_clocks) }
                </div>
                { for reading }
            </section>
            <Stage cluster={cluster.clone()} logs={logs.clone()} picture={Rc::new(Picture::Lists)} problem={*problem} tool={None} details={None} broken={None} {faces}
                past={html! {
                    <canvas ref={canvas} role="img" aria-label={words::LABEL} title={if rounds { axis::KEYS } else { words::KEYS }} tabindex="0"></canvas>
                }} />
            <super::printed::Printed request={figure} />
        </>
    }
}

/// Gives each event a step that is long enough for its clock, on a canvas that is `pixels` wide.
fn make_space(viewport: &Viewport, kind: ClockKind, pixels: i32) {
    let step = if kind == ClockKind::Lamport { LAMPORT_STEP } else { VECTOR_STEP };
    let width = (pixels / step).max(5) as u64 * STEP;
    let browsed =
        if viewport.steps() { viewport.fixed.get().map(|from| from + viewport.width.get() / 2) } else { None };
    let middle = viewport.selected.get().map(|event| u64::from(event) * STEP).or(browsed);
    viewport.axis.set(Axis::Events);
    viewport.width.set(width);
    viewport.fixed.set(middle.map(|middle| middle.saturating_sub(width / 2)));
}

/// Returns the figure of the part of the run that is visible, as far as it has happened.
fn visible_stretch(viewport: &Viewport, session: &Session, shown: u64) -> Request {
    if viewport.rounds() {
        let to = Some(Moment::Event(session.world().events()));
        return Request { kind: Some(Kind::Spacetime), to, ..Request::default() };
    }
    let (steps, from) = (viewport.steps(), viewport.from.get());
    let (to, head) = (from + viewport.width.get(), session.head());
    let (from, to) = if steps {
        let end = (to / STEP).min(head.events().into()) as u32;
        (Moment::Event(((from / STEP) as u32).min(end).saturating_sub(1)), Moment::Event(end))
    } else {
        let end = to.min(head.now().max(shown));
        (Moment::Time(from.min(end)), Moment::Time(end))
    };
    Request { from: Some(from), to: Some(to), steps: steps.then_some(true), ..Request::default() }
}

fn explain(session: &Session, event: u32) -> Option<Explained> {
    let detail = EventDetail::of(session, event)?;
    let confirmation = Confirmation::of(session, &detail);
    let scenario = session.scenario();
    let missing =
        scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant).map(|variant| variant.rule);
    Some(Explained { detail, confirmation, missing })
}
