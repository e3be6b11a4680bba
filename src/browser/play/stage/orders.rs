//! Draws the lines that connect the same message of a broadcast in adjacent rows. They cross where two nodes' orders
//! differ.

use consensus_stage::layout::{Part, Span};
use consensus_views::geometry::px;
use consensus_views::protocols::broadcast::orders::Join;
use yew::prelude::*;

/// Renders the lines from a row's tiles to the next row.
pub(super) fn joins(joins: &[Join], spans: &[Span]) -> Html {
    let Some((first, last)) = spans.first().zip(spans.last()) else { return html! {} };
    let centre = |column: usize| {
        let span = spans.iter().find(|span| span.part == Part::Tile(column))?;
        Some(px(span.left + span.width / 2.0 - first.left))
    };
    let path = |join: &Join| {
        let (from, to) = (centre(join.from)?, centre(join.to)?);
        Some(
            html! { <path class={format!("own-{}", join.colour)} d={format!("M{from} 0C{from} .6 {to} .4 {to} 1")} /> },
        )
    };
    let width = px(last.left + last.width - first.left);
    html! {
        <li class="joins" aria-hidden="true">
            <svg viewBox={format!("0 0 {width} 1")} {width} preserveAspectRatio="none">
                { for joins.iter().filter_map(path) }
            </svg>
        </li>
    }
}
