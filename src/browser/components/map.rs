//! The map: what each kind of protocol does in each network. A click on a square opens its theorem and its runs.

use super::dialog::Dialog;
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::route::Page;
use crate::state::Overlay;
use consensus_presentation::geometry::px;
use consensus_presentation::map::internal::{Column, Outcome, Row, Section, Square, Verdict, words};
use consensus_presentation::map::{self, Cell, Results, SAMPLES, Trial};
use std::rc::Rc;
use yew::prelude::*;

/// The time for the engine between two looks at the visitor's input, ms.
const SLICE_MS: f64 = 24.0;
/// The size of a curve.
const WIDTH: f64 = 96.0;
const HEIGHT: f64 = 46.0;

/// Returns the page.
pub fn page(actions: &Actions, crash: bool) -> Html {
    let choice = |(own, name): (bool, &'static str)| {
        html! {
            <button type="button" class="tool" aria-pressed={(own == crash).to_string()}
                onclick={actions.on_with(Page::Map { crash: own }, Actions::go)}>{ name }</button>
        }
    };
    html! {
        <section class="pairs" aria-labelledby="map-title">
            <h1 id="map-title">{ words::TITLE }</h1>
            <div class="above">
                <p class="lead">{ words::LEAD }</p>
                <p role="group" aria-label={words::FAULTS}>{ for [(false, words::NO_CRASH), (true, words::ONE_CRASH)].map(choice) }</p>
            </div>
            // Its key makes the table start again.
            <div>{ for [html! { <Table key={crash.to_string()} {crash} /> }] }</div>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct TableProps {
    crash: bool,
}

/// The table. Its squares fill in one after the other.
#[component]
fn Table(&TableProps { crash }: &TableProps) -> Html {
    let actions = use_actions();
    let squares = use_memo((), |()| {
        let of_row = |row: Row| Column::ALL.into_iter().filter_map(move |column| row.square(column, crash));
        Row::all().flat_map(of_row).collect::<Vec<_>>()
    });
    let outcomes = use_mut_ref(Vec::new);
    let update = use_force_update();
    let advance = {
        let (squares, outcomes) = (squares.clone(), outcomes.clone());
        move || {
            let next = squares.get(outcomes.borrow().len());
            outcomes.borrow_mut().extend(next.map(|square| square.outcome()));
            next.is_some()
        }
    };
    dom::use_slices(SLICE_MS, advance, move || update.force_update());
    let outcomes = outcomes.borrow();
    let cell = |square: Option<Square>| {
        let outcome = squares.iter().zip(outcomes.iter()).find(|(own, _)| Some(**own) == square);
        html! {
            <td>
                if let Some(square) = square {
                    { button(&actions, square, outcome.and_then(|(_, outcome)| outcome.as_ref())) }
                } else {
                    <span class="absent">{ words::NOT_MODELLED }</span>
                }
            </td>
        }
    };
    let row = |row: Row| {
        html! {
            <tr class="row">
                <th scope="row"><span translate="no">{ words::row(row) }</span>{ " " }<small>{ words::assumption(row) }</small></th>
                { for Column::ALL.map(|column| cell(row.square(column, crash))) }
            </tr>
        }
    };
    let section = |section: Section| {
        html! {
            <tbody>
                if section != Section::TotalOrder {
                    <tr class="group"><th scope="rowgroup" colspan="6">{ words::section(section) }</th></tr>
                }
                { for Row::all().filter(|own| own.section() == section).map(row) }
                if section == Section::TotalOrder {
                    <tr class="group"><td class="key" colspan="6">{ words::KEY }</td></tr>
                }
            </tbody>
        }
    };
    let column = |[name, short, note]: [&'static str; 3]| {
        html! { <th scope="col"><span class="long">{ name }{ " " }<small>{ note }</small></span><span class="short" aria-hidden="true">{ short }</span></th> }
    };
    html! {
        <table aria-labelledby="map-title" aria-busy={(outcomes.len() < squares.len()).to_string()}>
            <thead>
                <tr>
                    <th scope="col"><span class="hidden">{ map::words::PROTOCOL }</span></th>
                    { for Column::ALL.map(words::column).map(column) }
                </tr>
            </thead>
            { for Section::ALL.map(section) }
        </table>
    }
}

/// Returns a square: one curve and one word.
fn button(actions: &Actions, square: Square, outcome: Option<&Outcome>) -> Html {
    let class = outcome.map(|outcome| match outcome.verdict {
        Verdict::Promised => "promised",
        Verdict::Observed => "observed",
        Verdict::Stalls => "stalled",
        Verdict::Diverges => "diverged",
    });
    let content = |outcome: &Outcome| {
        let [sign, word, limit] = words::verdict(square, outcome.verdict);
        let mut line = path(&outcome.curve, outcome.top);
        if outcome.verdict == Verdict::Diverges {
            line += "l20-14m-20 14l20 3";
        }
        html! {
            <>
                { plot(square.trial(square.row.first), html! { <path class="rise" d={line} /> }) }
                <span class="verdict"><b><span aria-hidden="true">{ sign }</span>{ " " }{ word }</b>{ " " }<small>{ limit }</small></span>
            </>
        }
    };
    html! {
        <button type="button" class={classes!("pair", class)} id={format!("pair-{}-{}", square.row.first.id, square.column as u8)}
            aria-haspopup="dialog" onclick={actions.on_with(Overlay::Square(square), Actions::open)}>
            <span class="hidden">{ format!("{}. {}. ", words::row(square.row), words::situation(square)) }</span>
            { for outcome.map(content) }
        </button>
    }
}

#[derive(PartialEq, Properties)]
pub struct TheoremProps {
    pub square: Square,
}

/// The dialog of a square: its theorem, and for each of its protocols the runs of all seeds and one to watch.
#[component]
pub fn Theorem(&TheoremProps { square }: &TheoremProps) -> Html {
    let actions = use_actions();
    let runs = use_mut_ref(|| square.all_runs());
    let (update, advancing) = (use_force_update(), runs.clone());
    dom::use_slices(SLICE_MS, move || advancing.borrow_mut().advance(), move || update.force_update());
    let promise = |protocol| map::words::promise_of(square.trial(protocol));
    let shared =
        Some(promise(square.row.first)).filter(|first| square.row.protocols().all(|own| promise(own) == *first));
    // A stall must not look like a violation.
    let count = |((text, wrong), (class, sign)): ((String, bool), (&'static str, &'static str))| {
        html! { <span class={wrong.then_some(class)}><span aria-hidden="true">{ if wrong { sign } else { "✓ " } }</span>{ text }{ " " }</span> }
    };
    let protocol = |(cell, results): &(Cell, Option<Rc<Results>>)| {
        let (trial, actions) = (square.trial(cell.protocol), actions.clone());
        let curves = results.iter().flat_map(|results| &results.runs).map(|run| path(&run.curve, cell.most()));
        html! {
            <li id={format!("runs-{}", cell.protocol.id)}>
                { plot(trial, html! { <path class="seeds" d={curves.collect::<String>()} /> }) }
                <div>
                    <p><b translate="no">{ cell.protocol.title }</b>{ " " }{ shared.is_none().then(|| promise(cell.protocol)) }</p>
                    <p class="results">
                        if let Some(results) = results {
                            { for map::words::results(results).into_iter().zip([("alarm", "✗ "), ("stall", "‖ ")]).map(count) }
                        } else {
                            <span class="soft">{ map::words::RUNNING }</span>
                        }
                        <button type="button" class="link" onclick={move |_| actions.try_start(trial.example())}>
                            { map::words::point_of(trial) }<span class="hidden">{ format!(": {}", cell.protocol.title) }</span>
                        </button>
                    </p>
                </div>
            </li>
        }
    };
    let cells = &runs.borrow().cells;
    html! {
        <Dialog title={words::situation(square)}>
            <h3>{ words::THEORY }</h3>
            <p><b>{ shared.clone() }</b>{ " " }{ words::theorem(square) }</p>
            <h3>{ words::runs() }</h3>
            <ul class="trials">{ for cells.iter().map(protocol) }</ul>
            <p class="soft">{ words::limits() }</p>
        </Dialog>
    }
}

/// Returns the line of a curve that reaches the upper edge at `top`.
fn path(curve: &[u64], top: u64) -> String {
    let point = |(step, progress): (usize, &u64)| {
        let (x, y) = (WIDTH * step as f64 / SAMPLES as f64, HEIGHT - (HEIGHT - 3.0) * *progress as f64 / top as f64);
        format!("{}{x:.1} {y:.1}", if step == 0 { 'M' } else { 'L' })
    };
    curve.iter().enumerate().map(point).collect()
}

/// Returns a picture of curves, with the faults of their runs.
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
