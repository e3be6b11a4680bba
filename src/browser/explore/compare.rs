//! The Compare screen. It plays the same faults in several runs, for example one per protocol, and draws the runs on a
//! shared time axis. A dot plot beside each run shows how its total stall time varies with the random seed.
//!
//! [`Comparing`] runs the simulations and fills in a [`Comparison`], which has one [`Bar`] of results per row. A
//! *stall* is an interval without commits. A run *misses* a fault that targets the leader if it has no leader at that
//! time.

use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::show_pane;
use crate::browser::play::actions::planning::plan_run;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::play::planning::use_planning;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::route::Pane;
use consensus_engine::comparison::ComparisonError;
use consensus_narration::command;
use consensus_presentation::compare::{
    Bar, Comparing, Comparison, Fault, FaultChoice, FaultChoiceError, Kind, Mark, headline, missed_fault,
    missed_faults, omitted_faults, row_order, run_conditions, words,
};
use consensus_presentation::network_panel;
use consensus_protocols::protocol::growing_timeouts;
use yew::prelude::*;

/// The time budget for simulation per frame.
const SLICE_MS: f64 = 12.0;
/// The number of events simulated between two checks of that budget.
const EVENTS_PER_BATCH: u32 = 500;

/// The maximum width of a timeline, in pixels. A narrow window gets a shorter axis, so that the text keeps its size.
const MAX_WIDTH: f64 = 620.0;
const HEIGHT: f64 = 62.0;
const BAR_TOP: f64 = 18.0;
const BAR_HEIGHT: f64 = 22.0;
const MIN_PROGRESS_WIDTH: f64 = 2.0;
/// The width of a label such as "adversary", which is left out if the next band would overprint it.
const BAND_LABEL_WIDTH: f64 = 80.0;
/// The lower end of the vertical line that marks a fault or a violation.
const MARKER_BOTTOM: f64 = BAR_TOP + BAR_HEIGHT + 4.0;
const FAULT_ROW_HEIGHT: f64 = 26.0;
// The offsets of a fault's label and bar from the top of its row.
const LABEL_BASELINE: f64 = 13.0;
const FAULT_BAR_TOP: f64 = 17.0;

const DOT_PLOT_WIDTH: f64 = 260.0;
const DOT_PLOT_MARGIN: f64 = 6.0;
const DOT_AXIS_Y: f64 = HEIGHT - 15.0;
const LOWEST_DOT_Y: f64 = DOT_AXIS_Y - 5.0;
/// A dot's radius as a fraction of its height in a stack. It is below one half, so that dots do not touch.
const DOT_RADIUS: f64 = 0.45;
const MAX_DOT_HEIGHT: f64 = 9.0;
/// The minimum length of the dot plot's axis.
const MIN_AXIS_US: u64 = 6_000_000;
const BIN_US: u64 = 200_000;
const SECOND_US: u64 = 1_000_000;

/// Renders a comparison of runs. Uses the default fault unless `fault` is available for this `kind`.
pub(crate) fn screen(cx: &AppContext, run: &Run, kind: Kind, fault: Option<FaultChoice>) -> Html {
    let offered = FaultChoice::offered(&run.session().recording(), kind);
    let fault = fault.filter(|fault| offered.contains(fault)).unwrap_or(offered[0]);
    let fault_tab = |choice: FaultChoice| {
        let choose =
            cx.on_with(choice, |cx, choice| cx.update(|state: &mut ScreenState| state.layout.fault = Some(choice)));
        tab(words::choice(choice), choice == fault, choose)
    };
    html! {
        <section class="compare" aria-labelledby="compare-title">
            { comparison_tabs(cx, run, Pane::Compare(kind), Some(fault)) }
            <p class="tabs"><span class="soft">{ words::CHOICES }</span>{ for offered.into_iter().map(fault_tab) }</p>
            // A new key remounts the component, which restarts the simulations.
            <>{ for [html! { <PlannedRuns key={format!("{} {}", kind.id(), fault.id())} {kind} {fault} /> }] }</>
        </section>
    }
}

/// Renders a `chart` of all protocols, which does not depend on the faults of the run.
pub(crate) fn chart(cx: &AppContext, run: &Run, pane: Pane, chart: Html) -> Html {
    html! {
        <section class="compare">
            { comparison_tabs(cx, run, pane, None) }{ chart }{ back_button(cx) }
        </section>
    }
}

/// Renders a tab for each kind of comparison. `fault` is the currently selected fault.
fn comparison_tabs(cx: &AppContext, run: &Run, selected: Pane, fault: Option<FaultChoice>) -> Html {
    let runs = Kind::of(run.session().scenario()).into_iter().map(|kind| (words::kind(kind), Pane::Compare(kind)));
    let tabs =
        runs.chain([(command::words::CHART, Pane::Costs), (network_panel::chart_words::SWEEP_TAB, Pane::Delays)]);
    let tabs = tabs.map(|(name, pane)| tab(name, pane == selected, cx.on_with((pane, fault), switch)));
    html! { <p class="tabs"><span class="soft">{ words::KINDS }</span>{ for tabs }</p> }
}

/// Switches to another comparison. The network comparison has a different default fault, so pass on the current one.
fn switch(cx: &AppContext, (pane, fault): (Pane, Option<FaultChoice>)) {
    if pane == Pane::Compare(Kind::Networks) {
        cx.update(|state: &mut ScreenState| state.layout.fault = fault);
    }
    show_pane(cx, pane);
}

pub(super) fn tab(name: &'static str, chosen: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="tab" aria-pressed={chosen.to_string()} {onclick}>{ name }</button> }
}

fn back_button(cx: &AppContext) -> Html {
    let onclick = cx.on_with(Pane::Stage, show_pane);
    html! { <p class="foot"><button type="button" class="link" {onclick}>{ words::BACK }</button></p> }
}

/// The reason why the runs of a comparison could not be set up.
#[derive(Debug, thiserror::Error)]
enum SetupError {
    #[error(transparent)]
    Fault(#[from] FaultChoiceError),
    #[error(transparent)]
    Comparison(ComparisonError),
}

#[derive(PartialEq, Properties)]
struct RunsProps {
    kind: Kind,
    fault: FaultChoice,
    /// Whether timeouts grow, if the visitor can switch that here.
    #[prop_or_default]
    grows: Option<bool>,
}

/// Renders the comparison as soon as the run that it starts from is planned.
#[component]
fn PlannedRuns(&RunsProps { kind, fault, .. }: &RunsProps) -> Html {
    let cx = use_app_context();
    let plan = |_: &()| {
        plan_run(&cx, move |player| {
            fault.applied_to(player.session().recording()).map(|recording| Comparing::new(recording, kind))
        })
    };
    let progress = use_planning((), plan, cx.on(|cx| show_pane(cx, Pane::Stage)));
    let scenario = &use_run().scenario;
    let growth = use_state(|| scenario.settings.contains(&growing_timeouts::ENABLED));
    let can_grow = fault == FaultChoice::Adversary && scenario.protocol.settings.contains(&growing_timeouts::SETTING);
    let grows = can_grow.then_some(*growth);
    if let Some(progress) = progress {
        return progress;
    }
    html! {
        <>
            if let Some(checked) = grows {
                <label class="growth">
                    <input type="checkbox" id="compare-growth" {checked} onchange={move |_| growth.set(!checked)} />
                    { network_panel::words::GROWTH }
                </label>
            }
            <>{ for [html! { <Runs key={format!("{grows:?}")} {kind} {fault} {grows} /> }] }</>
        </>
    }
}

/// Simulates the runs of a comparison between frames, and renders the results so far.
#[component]
fn Runs(&RunsProps { kind, fault, grows }: &RunsProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let runner = use_mut_ref(|| {
        let mut recording = fault.applied_to(run.session().recording())?;
        if let Some(grows) = grows {
            network_panel::set_growth(&mut recording.scenario, grows);
        }
        Comparing::new(recording, kind).map_err(SetupError::Comparison)
    });
    let comparison = use_state(|| None::<Comparison>);
    let section = use_node_ref();
    let (available_width, _) = dom::use_size(&section);
    let width = available_width.clamp(MAX_WIDTH / 2.0, MAX_WIDTH);
    use_effect_with((), {
        let playback = Playback::of(&cx);
        move |()| playback.pause()
    });
    let advance = {
        let runner = runner.clone();
        move || runner.borrow_mut().as_mut().is_ok_and(|runner| runner.advance(EVENTS_PER_BATCH))
    };
    let publish = {
        let (runner, comparison) = (runner.clone(), comparison.clone());
        move || {
            let latest = runner.borrow().as_ref().ok().map(|runner| runner.comparison.clone());
            if *comparison != latest {
                comparison.set(latest);
            }
        }
    };
    dom::use_slices(SLICE_MS, advance, publish);

    let setup = runner.borrow();
    let error = setup.as_ref().err().map(ToString::to_string);
    // The comparison can be shown once every run has a stall time (`still`) for its first seed.
    let complete = comparison.as_ref().filter(|comparison| comparison.bars.iter().all(|bar| !bar.still.is_empty()));
    let content = match (&*setup, complete) {
        (Ok(runs), Some(comparison)) => Some((headline(runs, kind), rows(&cx, runs, comparison, kind, width))),
        _ => None,
    };
    html! {
        <div ref={section}>
            if let Some(((title, lead), rows)) = content {
                <h1 id="compare-title">{ title }</h1>
                <p class="lead">{ lead }</p>
                { legend() }
                { rows }
            } else {
                <h1 id="compare-title" role={error.as_ref().map(|_| "alert")}>
                    { error.unwrap_or_else(|| words::WAIT.to_owned()) }
                </h1>
            }
            { back_button(&cx) }
        </div>
    }
}

fn legend() -> Html {
    let (solid, solid_meaning) = words::SOLID;
    let (dotted, dotted_meaning) = words::DOTTED;
    html! {
        <div class="legend soft">
            <span>{ words::WATCH }</span>
            <span>
                <b>{ solid }</b>
                { " " }
                { solid_meaning }
                { " " }
                <b class="alarm">{ dotted }</b>
                { " " }
                { dotted_meaning }
            </span>
            <span><b>{ words::STILL }</b>{ " " }{ words::DOTS }</span>
        </div>
    }
}

/// Renders a row for the shared faults, one for each run, and one for each protocol that could not be compared.
fn rows(cx: &AppContext, runs: &Comparing, comparison: &Comparison, kind: Kind, width: f64) -> Html {
    let order = row_order(runs, kind);
    html! {
        <ol class="runs">
            if !comparison.faults.is_empty() {
                { faults(comparison, width) }
            }
            <>{ for order.into_iter().map(|index| run_row(cx, runs, comparison, kind, index, width)) }</>
            for protocol in runs.left_out() {
                <li><p><b>{ protocol.title }</b></p><p class="soft">{ words::LEFT_OUT }</p></li>
            }
        </ol>
    }
}

/// Renders one run: its name, its timeline with remarks, and its dot plot.
fn run_row(cx: &AppContext, runs: &Comparing, comparison: &Comparison, kind: Kind, index: usize, width: f64) -> Html {
    let bar = &comparison.bars[index];
    let stalls = words::stalls(runs.stalls(index), comparison.span);
    let violated_at = runs.violated_at(index);
    let missed = missed_faults(runs, index);
    let violation = violated_at.and_then(|at| words::violation(bar, at));
    let remarks: Vec<_> = missed.iter().map(missed_fault).chain(violation).chain(stalls).collect();
    let (name, note) = words::bar(bar, kind);
    html! {
        <li key={name.clone()}>
            <div>
                <button type="button" class="link"
                    onclick={cx.on_with((*bar.scenario).clone(), start_or_report)}>
                    { name }
                </button>
                <p class="soft">{ note }</p>
                <p class="soft">{ run_conditions(runs, index) }</p>
            </div>
            <div>
                { timeline(comparison, bar, &missed, violated_at, width) }
                if let Some(omitted) = omitted_faults(runs, index) {
                    <p class="stalls"><b>{ omitted }</b></p>
                }
                for (when, reason) in remarks {
                    <p class="stalls"><b class="alarm">{ when }</b>{ " " }{ reason }</p>
                }
            </div>
            { stall_dot_plot(bar, &comparison.bars) }
            <span class="hidden">{ words::described(bar) }</span>
        </li>
    }
}

/// Draws the faults that all runs share, as the top row on the same time axis.
fn faults(comparison: &Comparison, width: f64) -> Html {
    let marks = comparison.marks(width);
    let height = marks.iter().map(|mark| mark.row + 1).max().unwrap_or(0) as f64 * FAULT_ROW_HEIGHT;
    let mark = |Mark { row, line: (from, to), label, text: (label_x, _), .. }: Mark| {
        let top = row as f64 * FAULT_ROW_HEIGHT;
        let px = |length: f64| format!("{length:.1}");
        html! {
            <>
                <text x={px(label_x)} y={px(top + LABEL_BASELINE)}>{ label }</text>
                <rect class="lasts" x={px(from)} y={px(top + FAULT_BAR_TOP)} width={px(to - from)} height="5" />
            </>
        }
    };
    html! {
        <li class="faults">
            <div>
                <p><b>{ words::FAULTS }</b></p>
                <p class="soft">{ words::later_faults(comparison) }</p>
            </div>
            <svg viewBox={format!("0 0 {width} {height}")} aria-hidden="true">{ for marks.into_iter().map(mark) }</svg>
            <span class="hidden">{ words::faults_described(comparison) }</span>
        </li>
    }
}

/// Draws the timeline of a run: when it committed commands, when each fault began, when the network delayed messages,
/// and when a property was violated. The `missed` faults did not occur in this run and are omitted.
fn timeline(comparison: &Comparison, bar: &Bar, missed: &[Fault], violated_at: Option<u64>, axis_width: f64) -> Html {
    let x = |at: u64| format!("{:.1}", at as f64 / comparison.span as f64 * axis_width);
    let width = |from: u64, to: u64| x(to - from);

    // The run makes progress between its stalls (`gaps`): from the end of one to the start of the next.
    // A single commit between two stalls takes no time, but must be visible.
    let starts = std::iter::once(bar.begins).chain(bar.gaps.iter().map(|(_, to)| *to));
    let ends = bar.gaps.iter().map(|(from, _)| *from).chain([comparison.span]);
    let progress_intervals = starts.zip(ends).filter(|(from, to)| from <= to && *from < comparison.span);
    let min_progress_us = (MIN_PROGRESS_WIDTH / axis_width * comparison.span as f64) as u64;
    let middle = BAR_TOP + BAR_HEIGHT / 2.0;

    // Labels start slightly after their marker: about 4 px at the full width.
    let label_offset_us = comparison.span / 150;
    let onset = |fault: &Fault| html! { <path class="onset" d={format!("M{} 0V{MARKER_BOTTOM}", x(fault.from))} /> };
    let bands = bar.network_faults(comparison.span);
    let delay_band = |fault: &Fault| {
        let label_us = (BAND_LABEL_WIDTH / axis_width * comparison.span as f64) as u64;
        let has_room = !bands.iter().any(|next| next.from > fault.from && next.from < fault.from + label_us);
        html! {
            <>
                <rect class="trouble" x={x(fault.from)} y="0" width={width(fault.from, fault.to)}
                    height={HEIGHT.to_string()} />
                if has_room {
                    <text x={x(fault.from + label_offset_us)} y="13">{ words::fault(&fault.verb) }</text>
                }
            </>
        }
    };
    // Axis labels are left-aligned, so one in the last tenth would overflow.
    let last_labelled_second = (comparison.span - comparison.span / 10) / SECOND_US;
    let seconds = (0..=last_labelled_second).step_by(2).map(|second| {
        let at = second * SECOND_US;
        html! { <text class="second" x={x(at)} y={(HEIGHT - 2.0).to_string()}>{ words::seconds(at) }</text> }
    });
    let visible_faults =
        comparison.faults.iter().filter(|fault| fault.from < comparison.span && !missed.contains(fault));
    html! {
        <svg class="bar" viewBox={format!("0 0 {axis_width} {HEIGHT}")} aria-hidden="true">
            { for bands.iter().map(delay_band) }
            { for visible_faults.map(onset) }
            { for progress_intervals.map(|(from, to)| html! {
                <rect class="going" x={x(from)} y={BAR_TOP.to_string()} width={x((to - from).max(min_progress_us))}
                    height={BAR_HEIGHT.to_string()} rx="3" />
            }) }
            { for bar.gaps.iter().map(|(from, to)| html! {
                <path class="gap" d={format!("M{} {middle}H{}", x(*from), x(*to))} />
            }) }
            if let Some(at) = violated_at {
                <path class="onset" d={format!("M{} 0V{MARKER_BOTTOM}", x(at))} />
                <text x={x(at + label_offset_us)} y="13">{ words::VIOLATION }</text>
            }
            { for seconds }
        </svg>
    }
}

/// Draws a dot for each seed at its total stall time. The first seed, which the timeline shows, is highlighted.
fn stall_dot_plot(bar: &Bar, bars: &[Bar]) -> Html {
    // All rows share one axis, which grows in whole multiples until the longest stall fits.
    let scale = bars.iter().flat_map(|bar| &bar.still).max().map_or(1, |us| us.div_ceil(MIN_AXIS_US).max(1));
    let stall_times = &bar.still;
    let bin_of = |stall_us: &u64| stall_us / (scale * BIN_US);
    let x = |bin: u64| {
        bin as f64 / (MIN_AXIS_US / BIN_US) as f64 * (DOT_PLOT_WIDTH - 2.0 * DOT_PLOT_MARGIN) + DOT_PLOT_MARGIN
    };
    let dots_below = |run: usize| {
        let bin = bin_of(&stall_times[run]);
        stall_times[..run].iter().filter(|other| bin_of(other) == bin).count()
    };
    // Shrink the dots until the tallest stack fits.
    let tallest_stack = (0..stall_times.len()).map(dots_below).max().unwrap_or(0) + 1;
    let dot_height = (HEIGHT / tallest_stack as f64).min(MAX_DOT_HEIGHT);
    let dot = |(run, stall_us): (usize, &u64)| {
        let cx = x(bin_of(stall_us)).to_string();
        let cy = (LOWEST_DOT_Y - dots_below(run) as f64 * dot_height).to_string();
        html! { <circle class={(run == 0).then_some("this")} {cx} {cy} r={(dot_height * DOT_RADIUS).to_string()} /> }
    };
    let second = |second: u64| {
        html! {
            <text class="second" x={x(second * SECOND_US / BIN_US).to_string()} y={(HEIGHT - 2.0).to_string()}>
                { words::seconds(scale * second * SECOND_US) }
            </text>
        }
    };
    html! {
        <svg class="spread" viewBox={format!("0 -30 {DOT_PLOT_WIDTH} {:.0}", HEIGHT + 30.0)} aria-hidden="true">
            <path class="ground" d={format!("M0 {DOT_AXIS_Y}H{DOT_PLOT_WIDTH}")} />
            { for stall_times.iter().enumerate().map(dot) }
            { for [0, 2, 4].map(second) }
        </svg>
    }
}
