//! The small picture of a scenario.

use super::symbols::colour_class;
use consensus_presentation::scenarios::thumbnail::{Cell, Row, Thumbnail};
use yew::prelude::*;

/// The size of the picture, and the place of the first command.
const WIDTH: f64 = 132.0;
const HEIGHT: f64 = 76.0;
const LIST: f64 = 20.0;
/// The largest distance between two rows, and the gaps between cells and at a cut.
const PITCH: f64 = 20.0;
const GAP: f64 = 3.0;
const CUT: f64 = 5.0;
/// The largest width of a command, and the space for the mark of a violation.
const WIDE: f64 = 30.0;
const MARK: f64 = 34.0;

/// Returns the picture, which is empty until it has been computed.
pub fn thumbnail(picture: Option<&Thumbnail>) -> Html {
    html! {
        <svg class="thumbnail" width={WIDTH.to_string()} height={HEIGHT.to_string()}
            viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            { for picture.map(draw) }
        </svg>
    }
}

fn draw(picture: &Thumbnail) -> Html {
    let (rows, cuts) = (picture.rows.len() as f64, picture.cuts.len() as f64);
    let pitch = ((HEIGHT - 2.0 - cuts * CUT) / rows).min(PITCH);
    let top = (HEIGHT - pitch * rows - cuts * CUT) / 2.0;
    let y = |row: usize| top + row as f64 * pitch + picture.cuts.iter().filter(|cut| **cut <= row).count() as f64 * CUT;
    let longest = picture.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0).max(1);
    let space = WIDTH - LIST - if picture.violated { MARK } else { 0.0 };
    let width = (space / longest as f64 - GAP).min(WIDE);
    html! {
        <>
            { for picture.rows.iter().enumerate().map(|(place, own)| row(own, y(place), pitch, width)) }
            { for picture.cuts.iter().map(|cut| {
                let y = y(*cut) - (CUT + GAP) / 2.0;
                html! { <path class="wall" d={format!("M0 {y:.1}H{WIDTH}")} /> }
            }) }
            if picture.violated {
                <g class="differ" transform={format!("translate({} {})", WIDTH - 16.0, HEIGHT / 2.0)}>
                    <circle r="13" /><path d="M-6 -3h12M-6 3h12M3 -7l-6 14" />
                </g>
            }
        </>
    }
}

fn row(row: &Row, y: f64, pitch: f64, width: f64) -> Html {
    let height = (pitch - GAP).min(14.0);
    let middle = y + height / 2.0;
    let radius = (height / 2.0).min(4.5);
    let cell = |(column, cell): (usize, &Option<Cell>)| {
        let cell = (*cell)?;
        let own = colour_class(cell.colour);
        let class = classes!(own, (!cell.confirmed).then_some("open"), (!row.up).then_some("off"));
        let x = LIST + column as f64 * (width + GAP);
        Some(html! {
            <rect {class} x={x.to_string()} y={format!("{y:.1}")} width={width.to_string()} height={format!("{height:.1}")}
                rx="3" />
        })
    };
    html! {
        <>
            if row.leads {
                <path class="lead" d={format!("M6 {:.1}l5.5 3v6l-5.5 3-5.5-3v-6z", middle - 6.0)} />
            } else {
                <circle class={if row.up { "up" } else { "down" }} cx="6" cy={format!("{middle:.1}")} r={radius.to_string()} />
            }
            { for row.cells.iter().enumerate().filter_map(cell) }
        </>
    }
}
