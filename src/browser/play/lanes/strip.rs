//! A lane's small timeline: its outages, and a mark for each fault that it has had or missed.

use consensus_presentation::lanes::{Mark, MarkKind};
use consensus_presentation::timeline::words;
use consensus_presentation::view::LaneView;
use consensus_simulation::account::Outage;
use yew::prelude::*;

/// The y coordinate of the time axis, px.
const AXIS_Y: &str = "10";

/// Renders the timeline from zero to `span_us`. The lane's menu has the same facts as text.
pub(super) fn render(lane: &LaneView, span_us: u64) -> Html {
    let x = |at_us: u64| format!("{:.2}%", 100.0 * at_us as f64 / span_us as f64);
    let outage = |outage: &Outage| {
        html! {
            <line class="no-commit" x1={x(outage.from)} x2={x(outage.to)} y1={AXIS_Y} y2={AXIS_Y}
                data-description={words::outage_description(*outage)} />
        }
    };
    let mark = |Mark { at_us, kind, text }: &Mark| {
        let (class, d) = match kind {
            MarkKind::Fault => ("got", "M0 -6l6 6-6 6-6-6z"),
            MarkKind::Missed => ("missed", "M0 -6l6 6-6 6-6-6z"),
            MarkKind::Repair => ("repair", "M-1 -7h2v14h-2z"),
        };
        html! {
            <svg x={x(*at_us)} y={AXIS_Y} data-description={text.clone()}>
                <title>{ text }</title><circle class="target" r="11" /><path {class} {d} />
            </svg>
        }
    };
    html! {
        <svg class="lane-strip" aria-hidden="true">
            <line class="ground" x2="100%" y1={AXIS_Y} y2={AXIS_Y} />
            <line class="elapsed" x2={x(lane.view.clock.now)} y1={AXIS_Y} y2={AXIS_Y} />
            <>{ for lane.outages.iter().map(outage) }</>
            <>{ for lane.marks.iter().map(mark) }</>
        </svg>
    }
}
