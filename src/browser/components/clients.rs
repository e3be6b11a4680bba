//! The Clients screen: a timeline of each client's operations, and whether that history is linearizable. The history
//! comes from the current run, from a file that the user opens, or from a built-in example.

use super::file::{Files, OpenFiles};
use super::headline::notice_line;
use super::history_check::{HistoryCheck, HistoryOptions};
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

// All lengths are in pixels.
const ROW_HEIGHT: f64 = 84.0;
/// The height of the bar that represents an operation.
const BAR_HEIGHT: f64 = 36.0;
const MIN_BAR_WIDTH: f64 = 12.0;
const TOP_MARGIN: f64 = 30.0;
const RIGHT_MARGIN: f64 = 30.0;
const MIN_TIMELINE_WIDTH: f64 = 200.0;
const NAME_COLUMN_WIDTH: f64 = 108.0;
const NAME_HEIGHT: f64 = 20.0;
/// Below this width, a client's name appears above its row instead of beside it.
const NARROW_WIDTH: f64 = 640.0;
/// The preferred width of an operation in a run, including the gap after it.
const OPERATION_WIDTH: f64 = 110.0;
/// The minimum width of one time step in a history file.
const MIN_STEP_WIDTH: f64 = 56.0;
const CHAR_WIDTH: f64 = 8.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ClientsProps {
    /// The number of events so far. It only triggers a render.
    pub event: u32,
    /// The simulated time being shown, in microseconds.
    pub now: u64,
    /// The history that is open instead of the run.
    #[prop_or_default]
    pub opened: Option<Rc<JudgedHistory>>,
    /// The text of the file from which `opened` was read, or `None` for the built-in example.
    #[prop_or_default]
    pub file: Option<Rc<str>>,
    pub notice: Option<Notice>,
}

/// Renders the verdict, the controls for opening a history file, and the timeline.
#[component]
pub fn Clients(ClientsProps { now, opened, file, notice, .. }: &ClientsProps) -> Html {
    let actions = use_actions();
    let container = use_node_ref();
    let (width, _) = dom::use_size(&container);
    let last_conflict = use_mut_ref(LastConflict::default);
    let max_operations = (width / OPERATION_WIDTH).max(3.0) as usize;
    let run_view;
    let mut incidents = Vec::new();
    let (view, (title, lead)) = match opened {
        Some(history) => (&history.clients, words::verdict_on_file(history)),
        None => {
            (run_view, incidents) = actions.playback.read(|session, _| {
                View::with_incidents(session, *now, max_operations, &mut last_conflict.borrow_mut())
            });
            (&run_view, words::verdict(&run_view))
        }
    };
    let is_example = opened.is_some() && file.is_none();
    // The text of the most recently opened file.
    let file = use_mut_ref(|| file.clone());
    let options = use_mut_ref(Options::default);
    // The checker's input (the file with its options) while a check is running.
    let pending_check = use_state(|| None::<Rc<str>>);
    // Set while the chosen file has no verdict. It hides the previous file's verdict, which would be misleading.
    let is_stale = use_state_eq(|| false);
    let conflict = match &view.answers {
        Answers::Impossible(conflict) => conflict.as_ref(),
        _ => None,
    };
    let show_example = {
        let (actions, pending_check, file, options) =
            (actions.clone(), pending_check.setter(), file.clone(), options.clone());
        let is_stale = is_stale.setter();
        move |_| {
            is_stale.set(false);
            file.take();
            options.take();
            pending_check.set(None);
            actions.navigate(Page::Histories);
        }
    };
    let start_check = {
        let (file, options, pending_check) = (file.clone(), options.clone(), pending_check.setter());
        Callback::from(move |()| {
            pending_check
                .set(file.borrow().as_ref().map(|text| history_file::with_options(text, &options.borrow()).into()));
        })
    };
    let open = {
        let (actions, file, start_check, is_stale) =
            (actions.clone(), file.clone(), start_check.clone(), is_stale.setter());
        Callback::from(move |files: Files| {
            is_stale.set(true);
            file.take();
            match files.and_then(|mut files| Ok(history_file::try_text(files.remove(0).1)?)) {
                Ok(text) => {
                    file.replace(Some(text.into()));
                    start_check.emit(());
                }
                Err(error) => actions.show_error(error),
            }
        })
    };
    let change = {
        let options = options.clone();
        start_check.reform(move |changed| drop(options.replace(changed)))
    };
    let done = {
        let (actions, pending_check, file) = (actions.clone(), pending_check.setter(), file.clone());
        let is_stale = is_stale.setter();
        Callback::from(move |result: Option<Result<JudgedHistory, String>>| {
            pending_check.set(None);
            is_stale.set(!matches!(result, Some(Ok(_))));
            match result {
                Some(Ok(history)) => actions.visit_screen(Screen::History(Rc::new(history), file.borrow().clone())),
                Some(Err(message)) => actions.show_error(message),
                None => {}
            }
        })
    };
    let back = actions.on(|actions| {
        actions.navigate(Route { layout: Layout { pane: Pane::Clients, ..Layout::default() }, ..Route::default() })
    });
    html! {
        <>
            <section class={classes!("headline", is_stale.then_some("without-verdict"))} aria-label={act::LABEL}>
                <p class="run verdict">{ words::origin(view, is_example) }</p>
                <h1>{ if *is_stale { words::NO_VERDICT.to_owned() } else { title } }</h1>
                <p class="lead verdict">{ lead }</p>
                <div class="try">
                    if opened.is_some() {
                        <button type="button" class="link" id="back-to-run" onclick={back}>{ words::BACK }</button>
                    }
                    <OpenFiles class="link" multiple=false
                        label={if opened.is_some() && !is_example { words::OPEN_ANOTHER } else { words::OPEN }}
                        accept={history_file::ENDINGS} max_bytes={history_file::LARGEST} {open} />
                    if !is_example || *is_stale {
                        <button type="button" class="link" id="example" onclick={show_example}>
                            { words::SHOW_EXAMPLE }
                        </button>
                    }
                    if let Some(notice) = notice {
                        { notice_line(&actions, notice) }
                    }
                </div>
                if file.borrow().is_some() {
                    <HistoryOptions {change} />
                }
                if let Some(text) = &*pending_check {
                    <HistoryCheck text={text.clone()} {done} />
                }
            </section>
            <div class="operations" ref={container}>
                <div class="scrolls" tabindex={opened.is_some().then_some("0")} role="group" aria-label={words::LABEL}>
                    { timeline(view, conflict, &incidents, width) }
                </div>
                <ol class="hidden" aria-label={words::LIST}>
                    { for view.operations.iter().map(|operation| html! { <li>{ words::line(operation) }</li> }) }
                    { for incidents.iter().map(|incident| html! { <li>{ words::incident(incident) }</li> }) }
                </ol>
            </div>
            { legend(&incidents) }
            if let Some(conflict) = conflict.filter(|conflict| conflict.order.len() > 1) {
                { best_linearization(conflict) }
            }
            if opened.is_none() {
                <p class="curtain">
                    { words::curtain(view.nodes) }
                    <button type="button" id="show-nodes"
                        onclick={actions.on(|actions| actions.show_pane(Pane::Stage))}>
                        { words::NODES }
                    </button>
                </p>
            }
            if is_example {
                <p class="soft">{ words::EXAMPLE_NOTE }</p>
                <pre class="example" tabindex="0">{ words::EXAMPLE }</pre>
            }
        </>
    }
}

/// The location of an operation's bar in the timeline.
#[derive(Clone, Copy)]
struct BarBounds {
    left: f64,
    right: f64,
    top: f64,
}

/// Draws a row of operations for each client, with markers for crashes and retries.
fn timeline(view: &View, conflict: Option<&Conflict>, incidents: &[Incident], available_width: f64) -> Html {
    let narrow = available_width < NARROW_WIDTH;
    let (left, name_height) = if narrow { (2.0, NAME_HEIGHT) } else { (NAME_COLUMN_WIDTH, 0.0) };
    let steps = (view.until - view.from).max(1) as f64;
    // A run is scaled to fit the window, whereas a history file may scroll horizontally.
    let is_run = view.now.is_some();
    let width = if is_run { available_width } else { available_width.max(left + 40.0 + steps * MIN_STEP_WIDTH) };
    let width = width.max(MIN_TIMELINE_WIDTH);
    let x = |at: u64| left + at.saturating_sub(view.from) as f64 / steps * (width - left - RIGHT_MARGIN);
    let top = |row: usize| row as f64 * (ROW_HEIGHT + name_height) + TOP_MARGIN + name_height;
    let row_of = |operation: &Operation| view.rows.iter().position(|name| *name == operation.client).unwrap_or(0);
    let end = x(view.now.unwrap_or(view.until));
    let bounds_of = |operation: &Operation| {
        let left = x(operation.from);
        let right = operation.to.map_or(end, x).max(left + MIN_BAR_WIDTH);
        BarBounds { left, right, top: top(row_of(operation)) }
    };
    let name = |(row, name): (usize, &String)| {
        let y = if narrow { top(row) - TOP_MARGIN + 4.0 } else { top(row) + 23.0 };
        html! {
            <>
                <path class="ground" d={format!("M{left:.0} {:.1}H{width:.0}", top(row) + BAR_HEIGHT / 2.0)} />
                <text class="client" x="0" y={px(y)}>{ words::client(name) }</text>
            </>
        }
    };
    let bar = |(index, operation): (usize, &Operation)| {
        let bounds = bounds_of(operation);
        let next = view.operations[index + 1..].iter().find(|next| next.client == operation.client);
        let space_above = next.map_or(width, |next| x(next.from)) - bounds.left;
        let in_conflict = conflict.is_some_and(|conflict| conflict.pair.contains(&index));
        let label = match operation.outcome {
            Outcome::Unknown => words::waits(operation),
            _ => words::operation(operation),
        };
        html! { <g class={classes!(format!("own-{}", operation.colour), in_conflict.then_some("framed"))}>
            { shape(operation.outcome, bounds.left, bounds.right, bounds.top) }
            { caption(operation, label, bounds, space_above, in_conflict) }
        </g> }
    };
    let height = view.rows.len().max(1) as f64 * (ROW_HEIGHT + name_height) + 10.0;
    // Omit the label of a crash if it would overlap the previous one.
    let mut labelled_until = f64::MIN;
    let mark = |incident: &Incident| match incident {
        Incident::Crash { at, .. } => {
            let label = words::incident(incident);
            let label_width = label.len() as f64 * CHAR_WIDTH;
            let start = (x(*at) + 5.0).min(width - label_width);
            let is_labelled = start > labelled_until;
            if is_labelled {
                labelled_until = start + label_width;
            }
            html! {
                <g class="crash">
                    <path d={format!("M{:.1} 0V{:.1}", x(*at), height - 18.0)} />
                    if is_labelled {
                        <text x={px(start)} y={px(height - 4.0)}>{ label }</text>
                    }
                </g>
            }
        }
        Incident::Retry { at, client } => {
            let row = view.rows.iter().position(|name| name == client);
            row.map(|row| retry_marker(x(*at), top(row) + BAR_HEIGHT)).unwrap_or_default()
        }
        _ => html! {},
    };
    let marks: Html = incidents.iter().map(mark).collect();
    let connector = |conflict: &Conflict| {
        let bars = conflict.pair.map(|index| bounds_of(&view.operations[index]));
        conflict_connector(bars, conflict.apart, words::between(view, conflict), width)
    };
    html! {
        <svg width={px(width)} height={px(height)} viewBox={format!("0 0 {width:.1} {height:.1}")} aria-hidden="true">
            { for view.rows.iter().enumerate().map(name) }
            { marks }
            if let Some(conflict) = conflict {
                { connector(conflict) }
            }
            { for view.operations.iter().enumerate().map(bar) }
        </svg>
    }
}

/// Draws a triangle with its tip at `(x, y)`.
fn retry_marker(x: f64, y: f64) -> Html {
    html! { <path class="retry" d={format!("M{x:.1} {y:.1}l6 12h-12z")} /> }
}

/// Draws an operation's bar: solid if it succeeded, with a cross if it failed, and open-ended if it has no response.
fn shape(outcome: Outcome, from: f64, to: f64, y: f64) -> Html {
    let (width, bottom) = (to - from, y + BAR_HEIGHT);
    match outcome {
        Outcome::Confirmed => {
            html! { <rect class="confirmed" x={px(from)} y={px(y)} width={px(width)} height={px(BAR_HEIGHT)} rx="7" /> }
        }
        Outcome::Failed => {
            let (x, y_middle) = (to - 11.0_f64.min(width / 2.0), y + BAR_HEIGHT / 2.0);
            html! {
                <>
                    <rect class="failed" x={px(from)} y={px(y)} width={px(width)} height={px(BAR_HEIGHT)} rx="7" />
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
                        <text class="question" x={px(to + 8.0)} y={px(y + BAR_HEIGHT / 2.0 + 8.0)}>
                            { words::UNKNOWN }
                        </text>
                    }
                </>
            }
        }
    }
}

/// Draws an operation's label inside its bar if it fits, or else above. Falls back to a short label, then to none.
fn caption(operation: &Operation, label: String, bar: BarBounds, space_above: f64, in_conflict: bool) -> Html {
    let width_of = |text: &str| text.chars().count() as f64 * CHAR_WIDTH;
    let cross_width = if operation.outcome == Outcome::Failed { 18.0 } else { 0.0 };
    let space_inside = bar.right - bar.left - 16.0 - cross_width;
    let short_label = words::short(operation);
    // Leave space for the connector, which ends at the corner of the bar.
    let indent = if in_conflict { 7.0 } else { 0.0 };
    let inside = (bar.left + 9.0, bar.top + BAR_HEIGHT / 2.0 + 5.0);
    let above = (bar.left + indent, bar.top - 7.0);
    let ((x, y), text) = if width_of(&label) <= space_inside {
        (inside, label)
    } else if width_of(&label) <= space_above - 6.0 {
        (above, label)
    } else if width_of(short_label) <= space_inside {
        (inside, short_label.to_owned())
    } else if width_of(short_label) <= space_above - 4.0 {
        (above, short_label.to_owned())
    } else {
        return html! {};
    };
    html! { <text x={px(x)} y={px(y)}>{ text }</text> }
}

/// Draws a labelled line between two conflicting operations. They are `sequential` if the first one returned before
/// the second one was invoked.
fn conflict_connector([first, second]: [BarBounds; 2], sequential: bool, message: String, width: f64) -> Html {
    let start_x = if sequential { first.right - 1.0 } else { (first.left + first.right) / 2.0 };
    let end_x = second.left + 1.0;
    // The line leaves each bar on the side that faces the other, or below if both are in the same row.
    let goes_up = second.top < first.top;
    let goes_down = second.top > first.top;
    let start_y = if goes_up { first.top } else { first.top + BAR_HEIGHT };
    let end_y = if goes_down { second.top } else { second.top + BAR_HEIGHT };
    // Its horizontal part runs between the rows.
    let bend_y = if goes_up { start_y - 35.0 } else { start_y + 13.0 };
    let label_width = message.chars().count() as f64 * CHAR_WIDTH;
    let right = start_x.max(end_x) + 10.0;
    let x = if right + label_width < width { right } else { (start_x.min(end_x) - label_width - 10.0).max(4.0) };
    html! {
        <g class="between">
            <path d={format!("M{start_x:.1} {start_y:.1}V{bend_y:.1}H{end_x:.1}V{end_y:.1}")} />
            <text x={px(x)} y={px(bend_y + 5.0)}>{ message }</text>
        </g>
    }
}

/// Renders the legend of the bars, and of those markers that occur in `incidents`.
fn legend(incidents: &[Incident]) -> Html {
    let item = |outcome: Outcome, width: u32, name: &'static str| {
        html! {
            <li class="own-0">
                <svg width={(width / 2).to_string()} height="20" viewBox={format!("-2 -2 {width} 40")}
                    aria-hidden="true">
                    { shape(outcome, 0.0, 60.0, 0.0) }
                </svg>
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
                <li><svg width="12" height="12" aria-hidden="true">{ retry_marker(6.0, 0.0) }</svg>{ words::RETRY }</li>
            }
            if incidents.iter().any(|incident| matches!(incident, Incident::Crash { .. })) {
                <li>
                    <svg class="crash" width="4" height="20" aria-hidden="true"><path d="M2 0V20" /></svg>
                    { words::CRASH }
                </li>
            }
        </ul>
    }
}

/// Renders the operations in a sequential order that explains every response except the last.
fn best_linearization(conflict: &Conflict) -> Html {
    let last = conflict.order.len() - 1;
    let item = |(index, operation): (usize, &Operation)| {
        let class =
            classes!("value", "confirmed", format!("own-{}", operation.colour), (index == last).then_some("wrong"));
        html! {
            <li>
                <span {class}>
                    { words::operation(operation) }
                </span>
                if index == last {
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
