//! Draws a scenario's SVG thumbnail: a row for each node with its log entries, a line at each network partition, and a
//! "≠" badge if a property is violated. All lengths are in pixels.

use crate::browser::widgets::symbols::colour_class;
use consensus_figures::thumbnail::{Cell, Row, Thumbnail};
use yew::prelude::*;

const WIDTH: f64 = 132.0;
const HEIGHT: f64 = 76.0;
/// The top and bottom margins combined.
const VERTICAL_MARGIN: f64 = 2.0;
/// The x coordinate of the first log entry.
const LOG_LEFT: f64 = 20.0;
/// The maximum distance between the tops of adjacent rows.
const MAX_ROW_PITCH: f64 = 20.0;
const CELL_GAP: f64 = 3.0;
/// The extra space between two rows that a partition separates.
const PARTITION_GAP: f64 = 5.0;
const MAX_CELL_WIDTH: f64 = 30.0;
const MAX_CELL_HEIGHT: f64 = 14.0;
const MAX_NODE_RADIUS: f64 = 4.5;
/// The space reserved for the violation badge.
const BADGE_WIDTH: f64 = 34.0;
const BADGE_CENTRE_X: f64 = WIDTH - 16.0;

/// Renders the thumbnail, or an empty placeholder while it is still being computed.
pub(super) fn thumbnail(picture: Option<&Thumbnail>) -> Html {
    html! {
        <svg class="thumbnail" width={WIDTH.to_string()} height={HEIGHT.to_string()}
            viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            { for picture.map(draw) }
        </svg>
    }
}

fn draw(picture: &Thumbnail) -> Html {
    // The rows share the height that the partition lines (cuts) leave, and are centred vertically.
    let row_count = picture.rows.len() as f64;
    let cut_count = picture.cuts.len() as f64;
    let pitch = ((HEIGHT - VERTICAL_MARGIN - cut_count * PARTITION_GAP) / row_count).min(MAX_ROW_PITCH);
    let top = (HEIGHT - pitch * row_count - cut_count * PARTITION_GAP) / 2.0;
    let row_top = |row: usize| {
        let cuts_above = picture.cuts.iter().filter(|cut| **cut <= row).count();
        top + row as f64 * pitch + cuts_above as f64 * PARTITION_GAP
    };

    // Size the cells so that the longest log fits.
    let max_log_length = picture.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0).max(1);
    let badge_width = if picture.violated { BADGE_WIDTH } else { 0.0 };
    let log_width = WIDTH - LOG_LEFT - badge_width;
    let cell_width = (log_width / max_log_length as f64 - CELL_GAP).min(MAX_CELL_WIDTH);
    html! {
        <>
            { for picture.rows.iter().enumerate().map(|(index, row)| draw_row(row, row_top(index), pitch, cell_width)) }
            { for picture.cuts.iter().map(|cut| {
                let y = row_top(*cut) - (PARTITION_GAP + CELL_GAP) / 2.0;
                html! { <path class="wall" d={format!("M0 {y:.1}H{WIDTH}")} /> }
            }) }
            if picture.violated {
                <g class="differ" transform={format!("translate({} {})", BADGE_CENTRE_X, HEIGHT / 2.0)}>
                    <circle r="13" /><path d="M-6 -3h12M-6 3h12M3 -7l-6 14" />
                </g>
            }
        </>
    }
}

/// Draws a node, as a hexagon if it is a leader and otherwise as a circle, followed by its log.
fn draw_row(row: &Row, y: f64, pitch: f64, cell_width: f64) -> Html {
    let height = (pitch - CELL_GAP).min(MAX_CELL_HEIGHT);
    let centre_y = y + height / 2.0;
    let radius = (height / 2.0).min(MAX_NODE_RADIUS);
    let cell = |(column, cell): (usize, &Option<Cell>)| {
        let cell = (*cell)?;
        let colour = colour_class(cell.colour);
        let class = classes!(colour, (!cell.confirmed).then_some("open"), (!row.up).then_some("off"));
        let x = LOG_LEFT + column as f64 * (cell_width + CELL_GAP);
        Some(html! {
            <rect {class} x={x.to_string()} y={format!("{y:.1}")} width={cell_width.to_string()}
                height={format!("{height:.1}")} rx="3" />
        })
    };
    html! {
        <>
            if row.leads {
                <path class="lead" d={format!("M6 {:.1}l5.5 3v6l-5.5 3-5.5-3v-6z", centre_y - 6.0)} />
            } else {
                <circle class={if row.up { "up" } else { "down" }} cx="6" cy={format!("{centre_y:.1}")}
                    r={radius.to_string()} />
            }
            { for row.cells.iter().enumerate().filter_map(cell) }
        </>
    }
}
