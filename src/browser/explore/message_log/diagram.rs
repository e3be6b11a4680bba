//! Draws the space–time diagram beside the events of an audited message log. Time runs downwards.

use consensus_audit::Kind;
use consensus_audit::message_log::{Arrow, Diagram, HEAD, Opened};
use consensus_views::geometry::px;
use yew::prelude::*;

/// The gap between an arrow's tip and the centre of its event, in pixels.
const TIP_GAP: f64 = 5.0;
const CROSS_PATH: &str = "m-4-4l8 8m0-8l-8 8";
const ARROWHEAD_PATH: &str = "m-8-4l8 4-8 4";

/// Draws a vertical line for each node, a dot for each event and an arrow for each message.
pub(super) fn diagram_svg(opened: &Opened, diagram: &Diagram, events: &[usize], faulty_event: Option<usize>) -> Html {
    let height = diagram.row * events.len() as f64;
    // The nodes' names are in a header above y = 0.
    let total_height = height + HEAD;
    let is_local = |event: usize| !matches!(opened.log.event(event).kind, Kind::Send | Kind::Receive);
    html! {
        <svg width={px(diagram.width)} height={px(total_height)}
            viewBox={format!("0 -{HEAD} {} {}", diagram.width, total_height)}
            aria-hidden="true">
            for (x, name) in &diagram.lanes {
                <text x={px(*x)} y="-10">{ name }</text>
                <path class="lane" d={format!("M{} 0V{height}", px(*x))} />
            }
            <g>{ for diagram.arrows.iter().map(arrow) }</g>
            for (event, point) in events.iter().zip(&diagram.points) {
                <circle cx={px(point.x)} cy={px(point.y)} r={if faulty_event == Some(*event) { "8" } else { "4.5" }}
                    class={classes!((faulty_event == Some(*event)).then_some("faulty"),
                        is_local(*event).then_some("local"))} />
            }
        </svg>
    }
}

/// Draws a message along the x axis, and rotates it towards its receiver. A lost message ends in a cross.
fn arrow(Arrow { from, to, is_whole, is_lost }: &Arrow) -> Html {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let angle = dy.atan2(dx).to_degrees();
    let length = dx.hypot(dy) - TIP_GAP;
    let tip = if *is_lost { CROSS_PATH } else { ARROWHEAD_PATH };
    html! {
        <g transform={format!("translate({} {}) rotate({})", px(from.x), px(from.y), px(angle))}>
            <path class={(!is_whole).then_some("partial")} d={format!("M0 0H{}", px(length))} />
            <path d={format!("M{} 0{tip}", px(length))} />
        </g>
    }
}
