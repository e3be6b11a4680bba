//! Draws a client history as SVG. Each client has a row, in which a bar spans each operation from its invocation to its
//! response. If the history is not linearizable, a line connects two operations that contradict each other.

use consensus_presentation::clients::incidents::Incident;
use consensus_presentation::clients::{Clients as View, Conflict, Operation, Outcome, words};
use consensus_views::geometry::px;
use yew::prelude::*;

// All lengths are in pixels.
const ROW_HEIGHT: f64 = 84.0;
/// The height of the bar that represents an operation.
const BAR_HEIGHT: f64 = 36.0;
const MIN_BAR_WIDTH: f64 = 12.0;
const TOP_MARGIN: f64 = 30.0;
const BOTTOM_MARGIN: f64 = 10.0;
const RIGHT_MARGIN: f64 = 30.0;
const MIN_TIMELINE_WIDTH: f64 = 200.0;
const NAME_COLUMN_WIDTH: f64 = 108.0;
const NAME_HEIGHT: f64 = 20.0;
/// Below this width, a client's name appears above its row instead of beside it.
const NARROW_WIDTH: f64 = 640.0;
/// The minimum width of one time step in a history file.
const MIN_STEP_WIDTH: f64 = 56.0;
/// The space after the last time step of a history file, including the right margin.
const FILE_END_PADDING: f64 = 40.0;
/// The distance from the middle of a line of text down to its baseline.
const BASELINE_OFFSET: f64 = 5.0;
const CHAR_WIDTH: f64 = 8.0;

/// The location of an operation's bar in the timeline.
#[derive(Clone, Copy)]
struct BarBounds {
    left: f64,
    right: f64,
    top: f64,
}

/// Maps times and rows to coordinates.
struct Layout<'a> {
    view: &'a View,
    is_narrow: bool,
    /// The x coordinate at which the time axis starts.
    left: f64,
    /// The space above each row for its client's name.
    name_height: f64,
    duration: f64,
    width: f64,
    height: f64,
}

impl<'a> Layout<'a> {
    fn new(view: &'a View, available_width: f64) -> Self {
        let is_narrow = available_width < NARROW_WIDTH;
        let (left, name_height) = if is_narrow { (2.0, NAME_HEIGHT) } else { (NAME_COLUMN_WIDTH, 0.0) };
        let duration = (view.until - view.from).max(1) as f64;
        let height = view.rows.len().max(1) as f64 * (ROW_HEIGHT + name_height) + BOTTOM_MARGIN;

        // A run is scaled to fit the window, whereas a history file may scroll horizontally.
        let mut width = available_width.max(MIN_TIMELINE_WIDTH);
        let is_file = view.now.is_none();
        if is_file {
            width = width.max(left + FILE_END_PADDING + duration * MIN_STEP_WIDTH);
        }
        Layout { view, is_narrow, left, name_height, duration, width, height }
    }

    fn x(&self, time: u64) -> f64 {
        let axis_width = self.width - self.left - RIGHT_MARGIN;
        self.left + time.saturating_sub(self.view.from) as f64 / self.duration * axis_width
    }

    fn bar_top(&self, row: usize) -> f64 {
        row as f64 * (ROW_HEIGHT + self.name_height) + TOP_MARGIN + self.name_height
    }

    /// Returns the location of an operation's bar. Without a response, the bar extends to the end of the history.
    fn bounds(&self, operation: &Operation) -> BarBounds {
        let history_end = self.view.now.unwrap_or(self.view.until);
        let left = self.x(operation.from);
        let right = self.x(operation.to.unwrap_or(history_end)).max(left + MIN_BAR_WIDTH);
        let row = self.view.rows.iter().position(|name| *name == operation.client).unwrap_or(0);
        BarBounds { left, right, top: self.bar_top(row) }
    }
}

/// Draws a row of operations for each client, with markers for crashes and retries.
pub(super) fn timeline(view: &View, conflict: Option<&Conflict>, incidents: &[Incident], available_width: f64) -> Html {
    let layout = Layout::new(view, available_width);
    let Layout { width, height, .. } = layout;
    html! {
        <svg width={px(width)} height={px(height)} viewBox={format!("0 0 {width:.1} {height:.1}")} aria-hidden="true">
            { for view.rows.iter().enumerate().map(|(row, name)| client_row(&layout, row, name)) }
            { incident_markers(&layout, incidents) }
            if let Some(conflict) = conflict {
                { conflict_connector(&layout, conflict) }
            }
            { for (0..view.operations.len()).map(|index| operation_bar(&layout, index, conflict)) }
        </svg>
    }
}

/// Draws a client's name, and the horizontal line behind its bars.
fn client_row(layout: &Layout<'_>, row: usize, name: &str) -> Html {
    let top = layout.bar_top(row);
    let middle = top + BAR_HEIGHT / 2.0;
    let above_captions = top - TOP_MARGIN + 4.0;
    let name_y = if layout.is_narrow { above_captions } else { middle + BASELINE_OFFSET };
    html! {
        <>
            <path class="ground" d={format!("M{:.0} {middle:.1}H{:.0}", layout.left, layout.width)} />
            <text class="client" x="0" y={px(name_y)}>{ words::client(name) }</text>
        </>
    }
}

fn operation_bar(layout: &Layout<'_>, index: usize, conflict: Option<&Conflict>) -> Html {
    let operations = &layout.view.operations;
    let operation = &operations[index];
    let bounds = layout.bounds(operation);
    // A caption above the bar may extend to the client's next operation.
    let next = operations[index + 1..].iter().find(|next| next.client == operation.client);
    let space_above = next.map_or(layout.width, |next| layout.x(next.from)) - bounds.left;
    let in_conflict = conflict.is_some_and(|conflict| conflict.pair.contains(&index));
    let label = match operation.outcome {
        Outcome::Unknown => words::waits(operation),
        _ => words::operation(operation),
    };
    html! {
        <g class={classes!(format!("own-{}", operation.colour), in_conflict.then_some("framed"))}>
            { shape(operation.outcome, bounds.left, bounds.right, bounds.top) }
            { caption(operation, label, bounds, space_above, in_conflict) }
        </g>
    }
}

/// Draws a vertical line for each crash, and a triangle for each retry.
fn incident_markers(layout: &Layout<'_>, incidents: &[Incident]) -> Html {
    const LABEL_INDENT: f64 = 5.0;
    let line_bottom = layout.height - 18.0;
    let label_baseline = layout.height - 4.0;
    // Omit the label of a crash if it would overlap the previous one.
    let mut labelled_until = f64::MIN;
    let mark = |incident: &Incident| match incident {
        Incident::Crash { at, .. } => {
            let label = words::incident(incident);
            let label_width = label.len() as f64 * CHAR_WIDTH;
            let start = (layout.x(*at) + LABEL_INDENT).min(layout.width - label_width);
            let is_labelled = start > labelled_until;
            if is_labelled {
                labelled_until = start + label_width;
            }
            html! {
                <g class="crash">
                    <path d={format!("M{:.1} 0V{:.1}", layout.x(*at), line_bottom)} />
                    if is_labelled {
                        <text x={px(start)} y={px(label_baseline)}>{ label }</text>
                    }
                </g>
            }
        }
        Incident::Retry { at, client } => {
            let row = layout.view.rows.iter().position(|name| name == client);
            row.map(|row| retry_marker(layout.x(*at), layout.bar_top(row) + BAR_HEIGHT)).unwrap_or_default()
        }
    };
    incidents.iter().map(mark).collect()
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
            // The cross is 8 px wide. Its centre is near the right end, or in the middle of a short bar.
            let (x, y_middle) = (to - 11.0_f64.min(width / 2.0), y + BAR_HEIGHT / 2.0);
            html! {
                <>
                    <rect class="failed" x={px(from)} y={px(y)} width={px(width)} height={px(BAR_HEIGHT)} rx="7" />
                    <path class="failed" d={format!("M{:.1} {:.1}l8 8m0-8l-8 8", x - 4.0, y_middle - 4.0)} />
                </>
            }
        }
        // `Asked` is a recent request. `Unknown` is overdue: it may take effect later or never, and gets a question
        // mark.
        Outcome::Asked | Outcome::Unknown => {
            // The outline is open on the right. Its left corners have the same 7 px radius as the other bars.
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
    const TOTAL_PADDING: f64 = 16.0;
    const LEFT_PADDING: f64 = 9.0;
    const GAP_ABOVE_BAR: f64 = 7.0;
    const GAP_AFTER_LABEL: f64 = 6.0;
    const GAP_AFTER_SHORT_LABEL: f64 = 4.0;

    let width_of = |text: &str| text.chars().count() as f64 * CHAR_WIDTH;
    let cross_width = if operation.outcome == Outcome::Failed { 18.0 } else { 0.0 };
    let space_inside = bar.right - bar.left - TOTAL_PADDING - cross_width;
    let short_label = words::short(operation);
    // Leave space for the connector, which ends at the corner of the bar.
    let indent = if in_conflict { 7.0 } else { 0.0 };
    let inside = (bar.left + LEFT_PADDING, bar.top + BAR_HEIGHT / 2.0 + BASELINE_OFFSET);
    let above = (bar.left + indent, bar.top - GAP_ABOVE_BAR);
    let ((x, y), text) = if width_of(&label) <= space_inside {
        (inside, label)
    } else if width_of(&label) <= space_above - GAP_AFTER_LABEL {
        (above, label)
    } else if width_of(short_label) <= space_inside {
        (inside, short_label.to_owned())
    } else if width_of(short_label) <= space_above - GAP_AFTER_SHORT_LABEL {
        (above, short_label.to_owned())
    } else {
        return html! {};
    };
    html! { <text x={px(x)} y={px(y)}>{ text }</text> }
}

/// Draws a labelled line between two conflicting operations.
fn conflict_connector(layout: &Layout<'_>, conflict: &Conflict) -> Html {
    // The horizontal part of the line runs between two rows, at one of these distances from the first bar.
    const BEND_BELOW: f64 = 13.0;
    const BEND_ABOVE: f64 = ROW_HEIGHT - BAR_HEIGHT - BEND_BELOW;
    const LABEL_GAP: f64 = 10.0;
    const MIN_LABEL_X: f64 = 4.0;

    let [first, second] = conflict.pair.map(|index| layout.bounds(&layout.view.operations[index]));
    // The operations are `apart` if the first returned before the second was invoked.
    let start_x = if conflict.apart { first.right - 1.0 } else { (first.left + first.right) / 2.0 };
    let end_x = second.left + 1.0;
    // The line leaves each bar on the side that faces the other, or below if both are in the same row.
    let goes_up = second.top < first.top;
    let goes_down = second.top > first.top;
    let start_y = if goes_up { first.top } else { first.top + BAR_HEIGHT };
    let end_y = if goes_down { second.top } else { second.top + BAR_HEIGHT };
    let bend_y = if goes_up { start_y - BEND_ABOVE } else { start_y + BEND_BELOW };

    let message = words::between(layout.view, conflict);
    let label_width = message.chars().count() as f64 * CHAR_WIDTH;
    let right_of_line = start_x.max(end_x) + LABEL_GAP;
    let left_of_line = (start_x.min(end_x) - label_width - LABEL_GAP).max(MIN_LABEL_X);
    let x = if right_of_line + label_width < layout.width { right_of_line } else { left_of_line };
    html! {
        <g class="between">
            <path d={format!("M{start_x:.1} {start_y:.1}V{bend_y:.1}H{end_x:.1}V{end_y:.1}")} />
            <text x={px(x)} y={px(bend_y + BASELINE_OFFSET)}>{ message }</text>
        </g>
    }
}

/// Renders the legend of the bars, and of those markers that occur in `incidents`.
pub(super) fn legend(incidents: &[Incident]) -> Html {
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
