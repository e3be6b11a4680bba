//! Several runs with the same faults, one below the other on one clock, and how far one seed differs from the next.

use super::cost_chart::CostChart;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::route::Pane;
use consensus_presentation::compare::internal::{headline, missed_fault, missed_faults, row_order};
use consensus_presentation::compare::words;
use consensus_presentation::compare::{Bar, Comparing, Comparison, Fault, FaultChoice, Kind, Mark};
use consensus_presentation::internal::command;
use yew::prelude::*;

/// The time for the engine in each frame, ms, and the number of events between two looks at the clock.
const SLICE_MS: f64 = 12.0;
const EVENTS: u32 = 500;

/// The size of the drawing of a run. In a narrower window it is narrower, so that its text keeps its size.
const WIDTH: f64 = 620.0;
const HEIGHT: f64 = 62.0;
const BAR: (f64, f64) = (18.0, 22.0);
/// The height of a row of faults.
const ROW: f64 = 26.0;
/// The width of the drawing of all seeds, and the longest time in it, µs.
const SPREAD: f64 = 260.0;
const MOST_US: u64 = 6_000_000;
const STEP_US: u64 = 200_000;

/// Returns the screen. A `fault` that the comparison does not offer is passed over.
pub fn screen(actions: &Actions, kind: Kind, fault: Option<FaultChoice>) -> Html {
    let offered = FaultChoice::offered(&actions.playback.read(|session, _| session.recording()), kind);
    let fault = fault.filter(|fault| offered.contains(fault)).unwrap_or(offered[0]);
    let fault_tab = |own: FaultChoice| {
        let choose = actions.on_with(own, |actions, own| actions.update(|state| state.layout.fault = Some(own)));
        tab(words::choice(own), own == fault, choose)
    };
    html! {
        <section class="compare" aria-labelledby="compare-title">
            { kinds(actions, Pane::Compare(kind), Some(fault)) }
            <p class="tabs"><span class="soft">{ words::CHOICES }</span>{ for offered.into_iter().map(fault_tab) }</p>
            // Its key makes the runs start again.
            <>{ for [html! { <Runs key={format!("{} {}", kind.id(), fault.id())} {kind} {fault} /> }] }</>
        </section>
    }
}

/// Returns the screen with the cost of a command.
pub fn costs(actions: &Actions) -> Html {
    html! { <section class="compare">{ kinds(actions, Pane::Costs, None) }<CostChart />{ back(actions) }</section> }
}

/// Returns the tabs of all that can be compared. `fault` is the one that is shown.
fn kinds(actions: &Actions, shown: Pane, fault: Option<FaultChoice>) -> Html {
    let runs = Kind::of(&actions.playback.scenario()).into_iter().map(|kind| (words::kind(kind), Pane::Compare(kind)));
    let tabs = runs.chain([(command::words::CHART, Pane::Costs)]);
    let tabs = tabs.map(|(name, pane)| tab(name, pane == shown, actions.on_with((pane, fault), switch)));
    html! { <p class="tabs"><span class="soft">{ words::KINDS }</span>{ for tabs }</p> }
}

/// Shows another comparison. That of the networks has another default fault, so it is given the one that was shown.
fn switch(actions: &Actions, (pane, fault): (Pane, Option<FaultChoice>)) {
    if pane == Pane::Compare(Kind::Networks) {
        actions.update(|state| state.layout.fault = fault);
    }
    actions.show(pane);
}

fn tab(name: &'static str, chosen: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="tab" aria-pressed={chosen.to_string()} {onclick}>{ name }</button> }
}

fn back(actions: &Actions) -> Html {
    let onclick = actions.on_with(Pane::Stage, Actions::show);
    html! { <p class="foot"><button type="button" class="link" {onclick}>{ words::BACK }</button></p> }
}

#[derive(PartialEq, Properties)]
struct RunsProps {
    kind: Kind,
    fault: FaultChoice,
}

/// The runs of a comparison. They fill in one after the other.
#[component]
fn Runs(&RunsProps { kind, fault }: &RunsProps) -> Html {
    let actions = use_actions();
    let comparing = use_mut_ref(|| {
        Comparing::new(fault.applied_to(actions.playback.read(|session, _| session.recording()))?, kind)
    });
    let comparison = use_state(|| None::<Comparison>);
    let section = use_node_ref();
    let width = dom::use_size(&section).0.clamp(WIDTH / 2.0, WIDTH);
    use_effect_with((), {
        let playback = actions.playback.clone();
        move |()| playback.pause()
    });
    dom::use_slices(
        SLICE_MS,
        {
            let comparing = comparing.clone();
            move || comparing.borrow_mut().as_mut().is_ok_and(|comparing| comparing.advance(EVENTS))
        },
        {
            let (comparing, comparison) = (comparing.clone(), comparison.clone());
            move || {
                let now = comparing.borrow().as_ref().ok().map(|comparing| comparing.comparison.clone());
                if *comparison != now {
                    comparison.set(now);
                }
            }
        },
    );
    let row = |comparison: &Comparison, place: usize| {
        let bar = &comparison.bars[place];
        let stalls =
            comparing.borrow().as_ref().map_or(Vec::new(), |runs| words::stalls(runs.stalls(place), comparison.span));
        let violated_at = comparing.borrow().as_ref().ok().and_then(|runs| runs.violated_at(place));
        let missed = comparing.borrow().as_ref().map_or(Vec::new(), |runs| missed_faults(runs, place));
        let violation = violated_at.and_then(|at| words::violation(bar, at));
        let stalls: Vec<_> = missed.iter().map(missed_fault).chain(violation).chain(stalls).collect();
        let (name, note) = words::bar(bar, kind);
        html! {
            <li key={name.clone()}>
                <div>
                    <button type="button" class="link" onclick={actions.on_with((*bar.scenario).clone(), Actions::try_start)}>{ name }</button>
                    <p class="soft">{ note }</p>
                </div>
                <div>
                    { run(comparison, bar, &missed, violated_at, width) }
                    for (when, reason) in stalls {
                        <p class="stalls"><b class="alarm">{ when }</b>{ " " }{ reason }</p>
                    }
                </div>
                { spread(bar) }
                <span class="hidden">{ words::described(bar) }</span>
            </li>
        }
    };
    let left_out = comparing.borrow().as_ref().map_or(Vec::new(), |runs| runs.left_out().to_vec());
    let error = comparing.borrow().as_ref().err().cloned();
    let ready = comparison.as_ref().filter(|comparison| comparison.bars.iter().all(|bar| !bar.still.is_empty()));
    let headline = comparing.borrow().as_ref().ok().filter(|_| ready.is_some()).map(|runs| headline(runs, kind));
    let order = comparing.borrow().as_ref().map_or(Vec::new(), |runs| row_order(runs, kind));
    html! {
        <div ref={section}>
            if let Some((comparison, (title, lead))) = ready.zip(headline) {
                <h1 id="compare-title">{ title }</h1>
                <p class="lead">{ lead }</p>
                <div class="legend soft">
                    <span>{ words::WATCH }</span>
                    <span><b>{ words::SOLID.0 }</b>{ " " }{ words::SOLID.1 }{ " " }<b class="alarm">{ words::DOTTED.0 }</b>{ " " }{ words::DOTTED.1 }</span>
                    <span><b>{ words::STILL }</b>{ " " }{ words::DOTS }</span>
                </div>
                <ol class="runs">
                    if !comparison.faults.is_empty() {
                        { faults(comparison, width) }
                    }
                    <>{ for order.into_iter().map(|place| row(comparison, place)) }</>
                    for protocol in left_out {
                        <li><p><b>{ protocol.title }</b></p><p class="soft">{ words::LEFT_OUT }</p></li>
                    }
                </ol>
            } else {
                <h1 id="compare-title" role={error.as_ref().map(|_| "alert")}>{ error.unwrap_or_else(|| words::WAIT.to_owned()) }</h1>
            }
            { back(&actions) }
        </div>
    }
}

/// What happened to all runs, above them and on their clock.
fn faults(comparison: &Comparison, width: f64) -> Html {
    let marks = comparison.marks(width);
    let height = marks.iter().map(|mark| mark.row + 1).max().unwrap_or(0) as f64 * ROW;
    let mark = |Mark { row, line: (from, to), label, text, .. }: Mark| {
        let (top, px) = (row as f64 * ROW, |length: f64| format!("{length:.1}"));
        html! {
            <>
                <text x={px(text.0)} y={px(top + 13.0)}>{ label }</text>
                <rect class="lasts" x={px(from)} y={px(top + 17.0)} width={px(to - from)} height="5" />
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

/// The drawing of a run: when commands were committed, when the faults began, when its network made messages late, and when
/// it violated a guarantee. The `missed` faults did not happen in it.
fn run(comparison: &Comparison, bar: &Bar, missed: &[Fault], violated_at: Option<u64>, axis: f64) -> Html {
    let x = |at: u64| format!("{:.1}", at as f64 / comparison.span as f64 * axis);
    let width = |from: u64, to: u64| x(to - from);
    let starts = std::iter::once(bar.begins).chain(bar.gaps.iter().map(|(_, to)| *to));
    let ends = bar.gaps.iter().map(|(from, _)| *from).chain([comparison.span]);
    let going = starts.zip(ends).filter(|(from, to)| from < to);
    let middle = BAR.0 + BAR.1 / 2.0;
    let onset =
        |fault: &Fault| html! { <path class="onset" d={format!("M{} 0V{}", x(fault.from), BAR.0 + BAR.1 + 4.0)} /> };
    let late = |fault: &Fault| {
        html! {
            <>
                <rect class="trouble" x={x(fault.from)} y="0" width={width(fault.from, fault.to)} height={HEIGHT.to_string()} />
                <text x={x(fault.from + comparison.span / 150)} y="13">{ words::fault(&fault.verb) }</text>
            </>
        }
    };
    // A label begins at its second, so one near the end would leave the picture.
    let seconds = (0..=(comparison.span - comparison.span / 10) / 1_000_000).step_by(2).map(|second| {
        let at = second * 1_000_000;
        html! { <text class="second" x={x(at)} y={(HEIGHT - 2.0).to_string()}>{ words::seconds(at) }</text> }
    });
    html! {
        <svg class="bar" viewBox={format!("0 0 {axis} {HEIGHT}")} aria-hidden="true">
            { for bar.network_faults(comparison.span).iter().map(late) }
            { for comparison.faults.iter().filter(|fault| fault.from < comparison.span && !missed.contains(fault)).map(onset) }
            { for going.map(|(from, to)| html! {
                <rect class="going" x={x(from)} y={BAR.0.to_string()} width={width(from, to)} height={BAR.1.to_string()} rx="3" />
            }) }
            { for bar.gaps.iter().map(|(from, to)| html! {
                <path class="gap" d={format!("M{} {middle}H{}", x(*from), x(*to))} />
            }) }
            if let Some(at) = violated_at {
                <path class="onset" d={format!("M{} 0V{}", x(at), BAR.0 + BAR.1 + 4.0)} />
                <text x={x(at + comparison.span / 150)} y="13">{ words::VIOLATION }</text>
            }
            { for seconds }
        </svg>
    }
}

/// The drawing of all seeds: a dot for each, by the time for which it stood still.
fn spread(bar: &Bar) -> Html {
    let place = |still: &u64| (*still).min(MOST_US) / STEP_US;
    let x = |column: u64| column as f64 / (MOST_US / STEP_US) as f64 * (SPREAD - 12.0) + 6.0;
    let below = |run: usize| bar.still[..run].iter().filter(|other| place(other) == place(&bar.still[run])).count();
    // The highest column must fit.
    let highest = (0..bar.still.len()).map(below).max().unwrap_or(0) + 1;
    let dot_height = (HEIGHT / highest as f64).min(9.0);
    let dot = |(run, still): (usize, &u64)| {
        let (cx, cy) = (x(place(still)).to_string(), (HEIGHT - 20.0 - below(run) as f64 * dot_height).to_string());
        html! { <circle class={(run == 0).then_some("this")} {cx} {cy} r={(dot_height * 0.45).to_string()} /> }
    };
    let second = |second: u64| {
        html! { <text class="second" x={x(second * 1_000_000 / STEP_US).to_string()} y={(HEIGHT - 2.0).to_string()}>{ words::seconds(second * 1_000_000) }</text> }
    };
    html! {
        <svg class="spread" viewBox={format!("0 -30 {SPREAD} {:.0}", HEIGHT + 30.0)} aria-hidden="true">
            <path class="ground" d={format!("M0 {}H{SPREAD}", HEIGHT - 15.0)} />
            { for bar.still.iter().enumerate().map(dot) }
            { for [0, 2, 4].map(second) }
        </svg>
    }
}
