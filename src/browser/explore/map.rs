//! The Map screen: a table of protocol families against network models. Each cell (a [`Square`]) plots the progress of
//! a simulated run. Clicking it opens the relevant theorem and the results for many seeds.
//!
//! A square covers a family of protocols, and the table plots only the first of them. The dialog has a [`Cell`] for
//! each protocol of the family. A [`Trial`] configures that protocol's runs: the network, the crash and any adversary.

use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::widgets::dialog::Dialog;
use crate::route::Page;
use consensus_presentation::map::{
    self, Cell, Column, Outcome, Results, Row, SAMPLES, Section, Square, Trial, Verdict, table_words,
};
use consensus_views::geometry::px;
use std::rc::Rc;
use yew::prelude::*;

/// The time budget for simulation per frame.
const SLICE_MS: f64 = 24.0;
// The size of a plot, in SVG units.
const WIDTH: f64 = 96.0;
const HEIGHT: f64 = 46.0;
const TOP_MARGIN: f64 = 3.0;
/// The SVG path of a fork, appended to the curve of a run whose nodes disagree.
const FORK_PATH: &str = "l20-14m-20 14l20 3";

/// Renders the screen. `crash` selects whether one node crashes in each run.
pub(crate) fn page(cx: &AppContext, crash: bool) -> Html {
    let crash_button = |(with_crash, name): (bool, &'static str)| {
        html! {
            <button type="button" class="tool" aria-pressed={(with_crash == crash).to_string()}
                onclick={cx.on_with(Page::Map { crash: with_crash }, navigate)}>{ name }</button>
        }
    };
    html! {
        <section class="pairs" aria-labelledby="map-title">
            <h1 id="map-title">{ table_words::TITLE }</h1>
            <div class="above">
                <p class="lead">{ table_words::LEAD }</p>
                <p role="group" aria-label={table_words::FAULTS}>
                    { for [(false, table_words::NO_CRASH), (true, table_words::ONE_CRASH)].map(crash_button) }
                </p>
            </div>
            // A new key remounts the table, which restarts its simulations.
            <div>{ for [html! { <Table key={crash.to_string()} {crash} /> }] }</div>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct TableProps {
    crash: bool,
}

/// Simulates the squares one by one between frames, and renders the table with the results so far.
#[component]
fn Table(&TableProps { crash }: &TableProps) -> Html {
    let cx = use_app_context();
    let squares = use_memo((), |()| {
        let of_row = |row: Row| Column::ALL.into_iter().filter_map(move |column| row.square(column, crash));
        Row::all().flat_map(of_row).collect::<Vec<_>>()
    });
    let outcomes = use_mut_ref(Vec::new);
    let update = use_force_update();
    let advance = {
        let (squares, outcomes) = (squares.clone(), outcomes.clone());
        move || {
            let Some(square) = squares.get(outcomes.borrow().len()) else { return false };
            outcomes.borrow_mut().push(square.outcome());
            true
        }
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let outcomes = outcomes.borrow();
    // `outcomes[i]` belongs to `squares[i]`, and is missing until that square has been simulated.
    let outcome_of = |square: Square| {
        let index = squares.iter().position(|candidate| *candidate == square)?;
        outcomes.get(index)?.as_ref()
    };
    let cell = |square: Option<Square>| {
        html! {
            <td>
                if let Some(square) = square {
                    { button(&cx, square, outcome_of(square)) }
                } else {
                    <span class="absent">{ table_words::NOT_MODELLED }</span>
                }
            </td>
        }
    };
    let row = |row: Row| {
        html! {
            <tr class="row">
                <th scope="row">
                    <span translate="no">{ table_words::row(row) }</span>{ " " }<small>{ table_words::assumption(row) }</small>
                </th>
                { for Column::ALL.map(|column| cell(row.square(column, crash))) }
            </tr>
        }
    };
    let section = |section: Section| {
        html! {
            <tbody>
                if section != Section::TotalOrder {
                    <tr class="group"><th scope="rowgroup" colspan="6">{ table_words::section(section) }</th></tr>
                }
                { for Row::all().filter(|row| row.section() == section).map(row) }
                if section == Section::TotalOrder {
                    <tr class="group"><td class="key" colspan="6">{ table_words::KEY }</td></tr>
                }
            </tbody>
        }
    };
    let column = |[name, short, note]: [&'static str; 3]| {
        html! {
            <th scope="col">
                <span class="long">{ name }{ " " }<small>{ note }</small></span>
                <span class="short" aria-hidden="true">{ short }</span>
            </th>
        }
    };
    html! {
        <table aria-labelledby="map-title" aria-busy={(outcomes.len() < squares.len()).to_string()}>
            <thead>
                <tr>
                    <th scope="col"><span class="hidden">{ map::words::PROTOCOL }</span></th>
                    { for Column::ALL.map(table_words::column).map(column) }
                </tr>
            </thead>
            { for Section::ALL.map(section) }
        </table>
    }
}

/// Renders a square as a button with its plot and verdict. It is blank while there is no `outcome`.
fn button(cx: &AppContext, square: Square, outcome: Option<&Outcome>) -> Html {
    // `Promised` and `Observed` runs both made progress, but theory guarantees that only for `Promised`.
    let class = outcome.map(|outcome| match outcome.verdict {
        Verdict::Promised => "promised",
        Verdict::Observed => "observed",
        Verdict::Stalls => "stalled",
        Verdict::Diverges => "diverged",
    });
    let content = |outcome: &Outcome| {
        let [symbol, label, caveat] = table_words::verdict(square, outcome.verdict);
        let mut line = curve_path(&outcome.curve, outcome.top);
        if outcome.verdict == Verdict::Diverges {
            line += FORK_PATH;
        }
        html! {
            <>
                { plot(square.trial(square.row.first), html! { <path class="rise" d={line} /> }) }
                <span class="verdict">
                    <b><span aria-hidden="true">{ symbol }</span>{ " " }{ label }</b>{ " " }<small>{ caveat }</small>
                </span>
            </>
        }
    };
    html! {
        <button type="button" class={classes!("pair", class)}
            id={format!("pair-{}-{}", square.row.first.id, square.column as u8)}
            aria-haspopup="dialog" onclick={cx.on_with(Overlay::Square(square), open_overlay)}>
            <span class="hidden">{ format!("{}. {}. ", table_words::row(square.row), table_words::situation(square)) }</span>
            { for outcome.map(content) }
        </button>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct TheoremProps {
    pub square: Square,
}

/// Renders a square's dialog: the theorem and, for each protocol, the results of all seeds and an example to watch.
#[component]
pub(crate) fn Theorem(&TheoremProps { square }: &TheoremProps) -> Html {
    let cx = use_app_context();
    let runs = use_mut_ref(|| square.all_runs());
    let update = use_force_update();
    let advance = {
        let runs = runs.clone();
        move || runs.borrow_mut().advance()
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let guarantee_of = |protocol| map::words::promise_of(square.trial(protocol));
    // If all protocols give the same guarantee, state it only once.
    let first_guarantee = guarantee_of(square.row.first);
    let is_common = square.row.protocols().all(|protocol| guarantee_of(protocol) == first_guarantee);
    let common_guarantee = is_common.then_some(first_guarantee);
    let protocol = |(cell, results): &(Cell, Option<Rc<Results>>)| {
        let guarantee = if is_common { None } else { Some(guarantee_of(cell.protocol)) };
        protocol_results(&cx, square, cell, results.as_deref(), guarantee)
    };
    let cells = &runs.borrow().cells;
    html! {
        <Dialog title={table_words::situation(square)}>
            <h3>{ table_words::THEORY }</h3>
            <p><b>{ common_guarantee.clone() }</b>{ " " }{ table_words::theorem(square) }</p>
            <h3>{ table_words::runs() }</h3>
            <ul class="trials">{ for cells.iter().map(protocol) }</ul>
            <p class="soft">{ table_words::limits() }</p>
        </Dialog>
    }
}

/// Renders one protocol's curves for all seeds, its failure counts, and a button that opens an example run.
fn protocol_results(
    cx: &AppContext,
    square: Square,
    cell: &Cell,
    results: Option<&Results>,
    guarantee: Option<String>,
) -> Html {
    let trial = square.trial(cell.protocol);
    let cx = cx.clone();
    let curves = results.iter().flat_map(|results| &results.runs).map(|run| curve_path(&run.curve, cell.max()));
    html! {
        <li id={format!("runs-{}", cell.protocol.id)}>
            { plot(trial, html! { <path class="seeds" d={curves.collect::<String>()} /> }) }
            <div>
                <p>
                    <b translate="no">{ cell.protocol.title }</b>
                    { " " }
                    { guarantee }
                </p>
                <p class="results">
                    if let Some(results) = results {
                        { for failure_counts(results) }
                    } else {
                        <span class="soft">{ map::words::RUNNING }</span>
                    }
                    <button type="button" class="link" onclick={move |_| start_or_report(&cx, trial.example())}>
                        { map::words::point_of(trial) }
                        <span class="hidden">{ format!(": {}", cell.protocol.title) }</span>
                    </button>
                </p>
            </div>
        </li>
    }
}

/// Renders the number of safety violations and of stalls. Each kind of failure has its own colour and symbol.
fn failure_counts(results: &Results) -> [Html; 2] {
    let count = |(text, has_failures): (String, bool), class: &'static str, symbol: &'static str| {
        html! {
            <span class={has_failures.then_some(class)}>
                <span aria-hidden="true">{ if has_failures { symbol } else { "✓ " } }</span>{ text }{ " " }
            </span>
        }
    };
    let [violations, stalls] = map::words::results(results);
    [count(violations, "alarm", "✗ "), count(stalls, "stall", "‖ ")]
}

/// Returns the SVG path of a progress curve, scaled so that `max_progress` reaches the top.
fn curve_path(curve: &[u64], max_progress: u64) -> String {
    let point = |(step, progress): (usize, &u64)| {
        let x = WIDTH * step as f64 / SAMPLES as f64;
        let y = HEIGHT - (HEIGHT - TOP_MARGIN) * *progress as f64 / max_progress as f64;
        format!("{}{x:.1} {y:.1}", if step == 0 { 'M' } else { 'L' })
    };
    curve.iter().enumerate().map(point).collect()
}

/// Draws `curves` on a time axis, shading the interval of network delays and marking the crash.
fn plot(trial: Trial, curves: Html) -> Html {
    let x = |at: u64| WIDTH * at.min(trial.span()) as f64 / trial.span() as f64;
    html! {
        <svg class="plot" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            if let Some((from, to)) = trial.delayed().map(|(from, to)| (x(from), x(to))) {
                <rect class="stretch" x={px(from)} y="0" width={px(to - from)} height={px(HEIGHT)} />
            }
            <path class="ground" d={format!("M0 {HEIGHT}H{WIDTH}")} />
            { curves }
            if let Some(at) = trial.cell().crash_at() {
                <path class="fault" d={format!("M{:.1} {}l6 6m0-6l-6 6", x(at) - 3.0, HEIGHT - 3.0)} />
            }
        </svg>
    }
}
