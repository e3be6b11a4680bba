//! What the clients see: their operations over time, and whether one copy of the data could have answered like this.

use super::file::OpenFiles;
use super::headline::notice_line;
use super::judging::{HistoryOptions, Judging};
use crate::actions::use_actions;
use crate::dom;
use crate::route::{Layout, Page, Pane, Route};
use crate::state::{Notice, Screen};
use consensus_engine::properties::linearizable::Options;
use consensus_presentation::clients::history_file::{self, JudgedHistory};
use consensus_presentation::clients::words;
use consensus_presentation::clients::{Answers, Clients as View, Conflict, LastConflict, Operation, Outcome};
use consensus_presentation::geometry::px;
use consensus_presentation::internal::Incident;
use consensus_presentation::labels::act;
use std::rc::Rc;
use yew::prelude::*;

/// The height of a row, and of an operation in it. Its words stand above it, or in it if there is room.
const ROW: f64 = 84.0;
const BAR: f64 = 36.0;
const TOP: f64 = 30.0;
/// The space for the names of the clients. In a narrow window they stand above their rows.
const NAMES: f64 = 108.0;
const NAME: f64 = 20.0;
const NARROW: f64 = 640.0;
/// The width that an operation in a run should have with the pause after it, and that of a step in a file at least.
const OPERATION: f64 = 110.0;
const STEP: f64 = 56.0;
/// The width of a letter.
const LETTER: f64 = 8.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ClientsProps {
    /// The number of events so far, and the moment that the page shows, µs.
    pub event: u32,
    pub now: u64,
    /// The history that is open instead of the run.
    #[prop_or_default]
    pub opened: Option<Rc<JudgedHistory>>,
    /// The text of its file. The example has none.
    #[prop_or_default]
    pub file: Option<Rc<str>>,
    pub notice: Option<Notice>,
}

/// The screen.
#[component]
pub fn Clients(ClientsProps { now, opened, file, notice, .. }: &ClientsProps) -> Html {
    let actions = use_actions();
    let field = use_node_ref();
    let (width, _) = dom::use_size(&field);
    let last = use_mut_ref(LastConflict::default);
    let space = (width / OPERATION).max(3.0) as usize;
    let of_run;
    let mut incidents = Vec::new();
    let (view, (title, lead)) = match opened {
        Some(history) => (&history.clients, words::verdict_on_file(history)),
        None => {
            (of_run, incidents) =
                actions.playback.read(|session, _| View::with_incidents(session, *now, space, &mut last.borrow_mut()));
            (&of_run, words::verdict(&of_run))
        }
    };
    // The text of the file that was opened last, and its options.
    let example = opened.is_some() && file.is_none();
    let file = use_mut_ref(|| file.clone());
    let options = use_mut_ref(Options::default);
    // The text and the options that are being judged.
    let judging = use_state(|| None::<Rc<str>>);
    // Whether a file has been chosen that has no verdict. The verdict on an earlier one would be taken for its own.
    let is_stale = use_state_eq(|| false);
    let conflict = match &view.answers {
        Answers::Impossible(conflict) => conflict.as_ref(),
        _ => None,
    };
    let show_example = {
        let (actions, judging, file, options) = (actions.clone(), judging.setter(), file.clone(), options.clone());
        let is_stale = is_stale.setter();
        move |_| {
            is_stale.set(false);
            file.take();
            options.take();
            judging.set(None);
            actions.go(Page::Histories);
        }
    };
    let judge = {
        let (file, options, judging) = (file.clone(), options.clone(), judging.setter());
        Callback::from(move |()| {
            judging.set(file.borrow().as_ref().map(|text| history_file::with_options(text, &options.borrow()).into()));
        })
    };
    let open = {
        let (actions, file, judge, is_stale) = (actions.clone(), file.clone(), judge.clone(), is_stale.setter());
        Callback::from(move |files: Result<Vec<(String, Vec<u8>)>, String>| {
            is_stale.set(true);
            file.take();
            match files.and_then(|mut files| history_file::text(files.remove(0).1)) {
                Ok(text) => {
                    file.replace(Some(text.into()));
                    judge.emit(());
                }
                Err(sentence) => actions.refuse(sentence),
            }
        })
    };
    let change = {
        let options = options.clone();
        judge.reform(move |changed| drop(options.replace(changed)))
    };
    let done = {
        let (actions, judging, file) = (actions.clone(), judging.setter(), file.clone());
        let is_stale = is_stale.setter();
        Callback::from(move |result: Option<Result<JudgedHistory, String>>| {
            judging.set(None);
            is_stale.set(!matches!(result, Some(Ok(_))));
            match result {
                Some(Ok(history)) => actions.visit_screen(Screen::History(Rc::new(history), file.borrow().clone())),
                Some(Err(sentence)) => actions.refuse(sentence),
                None => {}
            }
        })
    };
    let back = actions.on(|actions| {
        actions.go(Route { layout: Layout { pane: Pane::Clients, ..Layout::default() }, ..Route::default() })
    });
    html! {
        <>
            <section class={classes!("headline", is_stale.then_some("without-verdict"))} aria-label={act::LABEL}>
                <p class="run verdict">{ words::origin(view, example) }</p>
                <h1>{ if *is_stale { words::NO_VERDICT.to_owned() } else { title } }</h1>
                <p class="lead verdict">{ lead }</p>
                <div class="try">
                    if opened.is_some() {
                        <button type="button" class="link" id="back-to-run" onclick={back}>{ words::BACK }</button>
                    }
                    <OpenFiles class="link" several=false label={if opened.is_some() && !example { words::OPEN_ANOTHER } else { words::OPEN }}
                        accept={history_file::ENDINGS} most={history_file::LARGEST} {open} />
                    if !example || *is_stale {
                        <button type="button" class="link" id="example" onclick={show_example}>{ words::SHOW_EXAMPLE }</button>
                    }
                    if let Some(notice) = notice {
                        { notice_line(&actions, notice) }
                    }
                </div>
                if file.borrow().is_some() {
                    <HistoryOptions {change} />
                }
                if let Some(text) = &*judging {
                    <Judging text={text.clone()} {done} />
                }
            </section>
            <div class="operations" ref={field}>
                <div class="scrolls" tabindex={opened.is_some().then_some("0")} role="group" aria-label={words::LABEL}>
                    { drawing(view, conflict, &incidents, width) }
                </div>
                <ol class="hidden" aria-label={words::LIST}>
                    { for view.operations.iter().map(|operation| html! { <li>{ words::line(operation) }</li> }) }
                    { for incidents.iter().map(|incident| html! { <li>{ words::incident(incident) }</li> }) }
                </ol>
            </div>
            { legend(&incidents) }
            if let Some(conflict) = conflict.filter(|conflict| conflict.order.len() > 1) {
                { order(conflict) }
            }
            if opened.is_none() {
                <p class="curtain">
                    { words::curtain(view.nodes) }
                    <button type="button" id="show-nodes" onclick={actions.on(|actions| actions.show(Pane::Stage))}>{ words::NODES }</button>
                </p>
            }
            if example {
                <p class="soft">{ words::EXAMPLE_NOTE }</p>
                <pre class="example" tabindex="0">{ words::EXAMPLE }</pre>
            }
        </>
    }
}

/// Returns the rows.
fn drawing(view: &View, conflict: Option<&Conflict>, incidents: &[Incident], space: f64) -> Html {
    let narrow = space < NARROW;
    let (left, above) = if narrow { (2.0, NAME) } else { (NAMES, 0.0) };
    let steps = (view.until - view.from).max(1) as f64;
    // A run always fits. A file can be wider than the window.
    let width = if view.now.is_some() { space } else { space.max(left + 40.0 + steps * STEP) }.max(200.0);
    let x = |at: u64| left + at.saturating_sub(view.from) as f64 / steps * (width - left - 30.0);
    let top = |row: usize| row as f64 * (ROW + above) + TOP + above;
    let row_of = |operation: &Operation| view.rows.iter().position(|name| *name == operation.client).unwrap_or(0);
    let end = x(view.now.unwrap_or(view.until));
    let span = |operation: &Operation| {
        let from = x(operation.from);
        (from, operation.to.map_or(end, x).max(from + 12.0))
    };
    let name = |(row, name): (usize, &String)| {
        let y = if narrow { top(row) - TOP + 4.0 } else { top(row) + 23.0 };
        html! {
            <>
                <path class="ground" d={format!("M{left:.0} {:.1}H{width:.0}", top(row) + BAR / 2.0)} />
                <text class="client" x="0" y={px(y)}>{ words::client(name) }</text>
            </>
        }
    };
    let bar = |(place, operation): (usize, &Operation)| {
        let (from, to) = span(operation);
        let row = row_of(operation);
        let next = view.operations[place + 1..].iter().find(|next| next.client == operation.client);
        let free = next.map_or(width, |next| x(next.from)) - from;
        let framed = conflict.is_some_and(|conflict| conflict.pair.contains(&place));
        let label = match operation.outcome {
            Outcome::Unknown => words::waits(operation),
            _ => words::operation(operation),
        };
        html! { <g class={classes!(format!("own-{}", operation.colour), framed.then_some("framed"))}>
            { shape(operation.outcome, from, to, top(row)) }
            { caption(operation, label, (from, to, free), top(row), framed) }
        </g> }
    };
    let height = view.rows.len().max(1) as f64 * (ROW + above) + 10.0;
    // Crashes that are close together share the place of one label.
    let mut labelled_until = f64::MIN;
    let mark = |incident: &Incident| match incident {
        Incident::Crash { at, .. } => {
            let label = words::incident(incident);
            let long = label.len() as f64 * LETTER;
            let start = (x(*at) + 5.0).min(width - long);
            let is_labelled = start > labelled_until;
            labelled_until = if is_labelled { start + long } else { labelled_until };
            html! {
                <g class="crash">
                    <path d={format!("M{:.1} 0V{:.1}", x(*at), height - 18.0)} />
                    if is_labelled {
                        <text x={px(start)} y={px(height - 4.0)}>{ label }</text>
                    }
                </g>
            }
        }
        Incident::Retry { at, client } => view
            .rows
            .iter()
            .position(|name| name == client)
            .map(|row| retry(x(*at), top(row) + BAR))
            .unwrap_or_default(),
        _ => html! {},
    };
    let marks: Html = incidents.iter().map(mark).collect();
    html! {
        <svg width={px(width)} height={px(height)} viewBox={format!("0 0 {width:.1} {height:.1}")} aria-hidden="true">
            { for view.rows.iter().enumerate().map(name) }
            { marks }
            if let Some(conflict) = conflict {
                { link(conflict.pair.map(|place| {
                    let operation = &view.operations[place];
                    (span(operation), top(row_of(operation)))
                }), conflict.apart, words::between(view, conflict), width) }
            }
            { for view.operations.iter().enumerate().map(bar) }
        </svg>
    }
}

/// Returns the sign of a retry: a triangle with its tip at this point.
fn retry(x: f64, y: f64) -> Html {
    html! { <path class="retry" d={format!("M{x:.1} {y:.1}l6 12h-12z")} /> }
}

/// Returns a box that is full, crossed out, or open at its end.
fn shape(outcome: Outcome, from: f64, to: f64, y: f64) -> Html {
    let (width, bottom) = (to - from, y + BAR);
    match outcome {
        Outcome::Confirmed => {
            html! { <rect class="confirmed" x={px(from)} y={px(y)} width={px(width)} height={px(BAR)} rx="7" /> }
        }
        Outcome::Failed => {
            let (x, y_middle) = (to - 11.0_f64.min(width / 2.0), y + BAR / 2.0);
            html! {
                <>
                    <rect class="failed" x={px(from)} y={px(y)} width={px(width)} height={px(BAR)} rx="7" />
                    <path class="failed" d={format!("M{:.1} {:.1}l8 8m0-8l-8 8", x - 4.0, y_middle - 4.0)} />
                </>
            }
        }
        Outcome::Asked | Outcome::Unknown => {
            let d = format!("M{to:.1} {y:.1}H{:.1}q-7 0-7 7V{:.1}q0 7 7 7H{to:.1}", from + 7.0, bottom - 7.0);
            html! {
                <>
                    <path class="unknown" {d} />
                    if outcome == Outcome::Unknown {
                        <text class="question" x={px(to + 8.0)} y={px(y + BAR / 2.0 + 8.0)}>{ words::UNKNOWN }</text>
                    }
                </>
            }
        }
    }
}

/// Returns the words of an operation: in its box, or above it, or only the most important one.
fn caption(operation: &Operation, label: String, (from, to, free): (f64, f64, f64), y: f64, framed: bool) -> Html {
    let wide = |text: &str| text.chars().count() as f64 * LETTER;
    let (inside, mark) = (to - from - 16.0, if operation.outcome == Outcome::Failed { 18.0 } else { 0.0 });
    let short = words::short(operation);
    let middle = y + BAR / 2.0 + 5.0;
    // A line to the corner of the box passes beside the words.
    let beside = from + if framed { 7.0 } else { 0.0 };
    let (x, y, text) = if wide(&label) <= inside - mark {
        (from + 9.0, middle, label)
    } else if wide(&label) <= free - 6.0 {
        (beside, y - 7.0, label)
    } else if wide(short) <= inside - mark {
        (from + 9.0, middle, short.to_owned())
    } else if wide(short) <= free - 4.0 {
        (beside, y - 7.0, short.to_owned())
    } else {
        return html! {};
    };
    html! { <text x={px(x)} y={px(y)}>{ text }</text> }
}

/// Returns the line between two operations in conflict, with a sentence.
fn link(pair: [((f64, f64), f64); 2], apart: bool, sentence: String, width: f64) -> Html {
    let [((from, to), first), ((next, _), second)] = pair;
    let down = second > first;
    // The line leaves the box on the side of the other one, and runs between the rows.
    let (start, goal) = (if apart { to - 1.0 } else { (from + to) / 2.0 }, next + 1.0);
    let (leaves, arrives) = if first == second {
        (first + BAR, second + BAR)
    } else if down {
        (first + BAR, second)
    } else {
        (first, second + BAR)
    };
    let between = if down || first == second { leaves + 13.0 } else { leaves - 35.0 };
    let long = sentence.chars().count() as f64 * LETTER;
    let right = start.max(goal) + 10.0;
    let x = if right + long < width { right } else { (start.min(goal) - long - 10.0).max(4.0) };
    html! {
        <g class="between">
            <path d={format!("M{start:.1} {leaves:.1}V{between:.1}H{goal:.1}V{arrives:.1}")} />
            <text x={px(x)} y={px(between + 5.0)}>{ sentence }</text>
        </g>
    }
}

/// Returns what the shapes mean.
fn legend(incidents: &[Incident]) -> Html {
    let item = |outcome: Outcome, width: u32, name: &'static str| {
        html! {
            <li class="own-0">
                <svg width={(width / 2).to_string()} height="20" viewBox={format!("-2 -2 {width} 40")} aria-hidden="true">{ shape(outcome, 0.0, 60.0, 0.0) }</svg>
                { name }
            </li>
        }
    };
    html! {
        <ul class="shapes">
            { item(Outcome::Confirmed, 64, words::CONFIRMED) }
            { item(Outcome::Failed, 64, words::FAILED) }
            { item(Outcome::Unknown, 84, words::NO_ANSWER) }
            if incidents.iter().any(|incident| matches!(incident, Incident::Retry { .. })) {
                <li><svg width="12" height="12" aria-hidden="true">{ retry(6.0, 0.0) }</svg>{ words::RETRY }</li>
            }
            if incidents.iter().any(|incident| matches!(incident, Incident::Crash { .. })) {
                <li><svg class="crash" width="4" height="20" aria-hidden="true"><path d="M2 0V20" /></svg>{ words::CRASH }</li>
            }
        </ul>
    }
}

/// Returns the operations in the order that explains most answers.
fn order(conflict: &Conflict) -> Html {
    let last = conflict.order.len() - 1;
    let item = |(place, operation): (usize, &Operation)| {
        html! {
            <li>
                <span class={classes!("value", "confirmed", format!("own-{}", operation.colour), (place == last).then_some("wrong"))}>
                    { words::operation(operation) }
                </span>
                if place == last {
                    <b class="alarm">{ words::DOES_NOT_FIT }</b>
                } else {
                    <span aria-hidden="true">{ "→" }</span>
                }
            </li>
        }
    };
    html! {
        <section class="one-order">
            <h2>{ words::ORDER.0 }<small class="soft">{ words::ORDER.1 }</small></h2>
            <ol>{ for conflict.order.iter().enumerate().map(item) }</ol>
        </section>
    }
}
