//! The Network panel: a chart of round trips against the timeout, and the dials for delay, timeout and loss.

mod chart;

use super::details::SidePanel;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::changes::turn_dial;
use crate::browser::play::actions::layout::show_pane;
use crate::browser::play::actions::run::follow_suggestion;
use crate::browser::play::controls::playback_bar::play_button;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::route::Pane;
use consensus_narration::headline::Try;
use consensus_presentation::network_panel::chart::TimingChart;
use consensus_presentation::network_panel::{Dial, Failover, Turn, Unavailable, chart_words, words};
use consensus_presentation::player::{self, changes, dials};
use consensus_protocols::protocol::growing_timeouts;
use consensus_simulation::scenario::{Action, Verb};
use consensus_views::interventions;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct NetworkPanelProps {
    pub embed: bool,
    /// Whether the visitor may replace the scenario.
    pub can_replay: bool,
}

#[component]
pub(crate) fn NetworkPanel(&NetworkPanelProps { embed, can_replay }: &NetworkPanelProps) -> Html {
    let cx = &use_app_context();
    let run = &use_run();
    let dials = if can_replay { dials(run) } else { dials(run).without_replays() };
    let chart = TimingChart::of(run.world(), run.view.story.span);
    let remark = chart_words::surviving_leader(&chart, run.world());
    html! {
        <SidePanel title={words::TITLE}>
            <div class="network-panel">
                // A sheet pushes the headline out of view, and covers the playback bar.
                <p class="network-verdict">
                    <span aria-hidden="true">{ run.view.headline.top_line() }</span>
                    { play_button(cx, run, "sheet-play") }
                </p>
                <chart::Chart {chart} />
                <div class="dials">
                    { slider(cx, "delay", words::DELAY, &dials.delay, Turn::Delay) }
                    if dials.timeout.is_ok() || dials.loss.is_ok() {
                        <p class="dial-note replay-note">{ words::REPLAYS }</p>
                    }
                    { slider(cx, "timeout", words::timeout(run.scenario.protocol), &dials.timeout, Turn::Timeout) }
                    if dials.timeout.is_ok() {
                        { growth(cx, dials.growth) }
                    }
                    { slider(cx, "loss", words::MESSAGES_LOST, &dials.loss, Turn::Loss) }
                </div>
                if can_replay {
                    { outcome(cx, run, remark, embed) }
                }
            </div>
        </SidePanel>
    }
}

fn end_drag<E>(cx: &AppContext) -> Callback<E> {
    cx.on_with((), |cx, ()| Playback::of(cx).change(player::end_drag))
}

/// Renders a dial, or the reason why it does not apply. A drag, or a series of keys, is one step of Undo.
fn slider(
    cx: &AppContext,
    name: &str,
    label: &'static str,
    dial: &Result<Dial, Unavailable>,
    turn: fn(u64) -> Turn,
) -> Html {
    let id = format!("dial-{name}");
    let dial = match dial {
        Ok(dial) => dial,
        Err(reason) => {
            return html! {
                <p class="dial-off" {id}><b>{ label }</b>{ " " }<span>{ words::unavailable(*reason) }</span></p>
            };
        }
    };
    let oninput = {
        let cx = cx.clone();
        let stops = dial.stops.clone();
        move |event: InputEvent| {
            if let Some(stop) = dom::value(&event).parse().ok().and_then(|index: usize| stops.get(index)) {
                turn_dial(&cx, turn(*stop));
            }
        }
    };
    let note_id = format!("{id}-note");
    html! {
        <>
            <div class="dial">
                <label for={id.clone()}>{ label }</label>
                <span aria-hidden="true">{ &dial.text }</span>
                <input type="range" {id} min="0" max={(dial.stops.len() - 1).to_string()}
                    value={dial.index().to_string()} aria-valuetext={dial.text.clone()}
                    aria-describedby={note_id.clone()} {oninput} onpointerdown={end_drag(cx)} onblur={end_drag(cx)} />
            </div>
            <p class="dial-note" id={note_id}>{ &dial.note }</p>
        </>
    }
}

fn growth(cx: &AppContext, growth: Result<bool, Unavailable>) -> Html {
    let onchange = cx.handler(|cx, event| {
        turn_dial(cx, Turn::Growth(dom::checked(&event)));
        Playback::of(cx).change(player::end_drag);
    });
    html! {
        <>
            <label class="growth">
                <input type="checkbox" id="dial-growth" checked={growth == Ok(true)} disabled={growth.is_err()}
                    {onchange} />
                { words::GROWTH }{ " " }<span class="dial-note">{ words::GROWTH_NOTE }</span>
            </label>
            if let Err(reason) = growth {
                <p class="dial-note">{ words::unavailable(reason) }</p>
            }
        </>
    }
}

/// Renders the progress of the run, what the last replay has changed, and a button to try what a failover costs.
fn outcome(cx: &AppContext, run: &Run, remark: Option<String>, embed: bool) -> Html {
    let protocol = run.scenario.protocol;
    let has_failovers = protocol.has_failover();
    let baseline = changes::baseline(run);
    let with_same_crash = baseline.as_deref().filter(|baseline| baseline.has_same_crash(run.world()));
    let leader = run.view.cluster.leaders().first().map(|leader| leader.id);
    let crash = leader.map(|node| {
        cx.on_with(Try::Act(vec![Action::Step(Verb::Crash { node })]), |cx, crash| follow_suggestion(cx, &crash))
    });
    html! {
        <div class="network-outcome" aria-busy={changes::is_replaying(run).to_string()}>
            if let Some(faults) = changes::unrepeated_faults(run) {
                <p role="status"><b>{ faults }</b></p>
            }
            <p id="dial-progress">{ words::progress(run.world(), &run.view.story) }</p>
            if has_failovers {
                <p class="crash-trial">
                    <button type="button" class="tool" id="dial-crash" aria-disabled={leader.is_none().to_string()}
                        onclick={crash}>{ interventions::crash_the(protocol.leader_word()) }</button>
                    if let Some(failover) = Failover::of(run.world()) {
                        <span id="failover">{ words::failover(failover, run.shown(), with_same_crash) }</span>
                    }
                </p>
            }
            if let Some(baseline) = &baseline {
                <p id="replay-result">{ chart_words::comparison(run.session(), run.shown(), baseline) }</p>
            }
            for sentence in remark.into_iter().chain(words::recovery(run.world())) {
                <p>{ sentence }</p>
            }
            if run.scenario.settings.contains(&growing_timeouts::ENABLED) {
                <p>{ words::GROWTH_IN_PRACTICE }</p>
            }
            if !embed {
                <button type="button" class="link" id="how-slow" onclick={cx.on_with(Pane::Delays, show_pane)}>
                    { words::SWEEP_LINK }
                </button>
            }
        </div>
    }
}
