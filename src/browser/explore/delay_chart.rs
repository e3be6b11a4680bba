//! "How slow is too slow?": the commands that each replicated log commits at several delays, as a chart and a table.

use super::compare::tab;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::show_network;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::play::playback::Playback;
use consensus_presentation::network_panel::sweep::{DELAYS_MS, Group, Outcome, Series, Sweep};
use consensus_presentation::network_panel::{chart_words, words};
use consensus_views::geometry::px;
use yew::prelude::*;

const SLICE_MS: f64 = 30.0;
const EVENTS_PER_BATCH: u32 = 500;

/// The geometry of the chart, in pixels. Counts have a logarithmic scale, with rows for 0 and "unsafe" below it.
const LEFT: f64 = 54.0;
const DECADE_HEIGHT: f64 = 80.0;
const ONE_Y: f64 = 250.0;
const ZERO_Y: f64 = 280.0;
const UNSAFE_Y: f64 = 310.0;
const HEIGHT: f64 = 360.0;
/// The points of one delay are side by side, in this share of its column, so that each can be clicked.
const POINTS_SHARE: f64 = 0.7;

/// The marker of each protocol, as a path around the origin.
const MARKERS: [&str; 7] = [
    "M-4-4h8v8h-8z",
    "M-4.5 0a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0",
    "M0-5l5 9h-10z",
    "M0-5.5l5.5 5.5-5.5 5.5-5.5-5.5z",
    "M-5-4h10l-10 8h10z",
    "M-5-1.5h3.5v-3.5h3v3.5h3.5v3h-3.5v3.5h-3v-3.5h-3.5z",
    "M0 5l5-9h-10z",
];

#[component]
pub(crate) fn DelayChart() -> Html {
    let cx = &use_app_context();
    let render = use_force_update();
    let playback = Playback::of(cx);
    use_effect_with((), move |()| playback.pause());
    let area = use_node_ref();
    let (width, _) = dom::use_size(&area);
    let shown_group = use_state(|| Group::FixedTimeouts);
    let sweep = use_mut_ref(Sweep::default);
    let advance = {
        let sweep = sweep.clone();
        move || sweep.borrow_mut().advance(EVENTS_PER_BATCH)
    };
    dom::use_slices(SLICE_MS, advance, move || render.force_update());

    let sweep = sweep.borrow();
    let by_protocol = sweep.series.chunk_by(|one, next| one.protocol == next.protocol).enumerate();
    let lines: Vec<Line<'_>> =
        by_protocol.flat_map(|(style, group)| group.iter().map(move |series| Line { series, style })).collect();
    let plotted: Vec<Line<'_>> = lines.iter().copied().filter(|line| line.series.group() == *shown_group).collect();
    let group_tab = |group: Group| {
        let setter = shown_group.setter();
        tab(chart_words::group(group), group == *shown_group, Callback::from(move |_| setter.set(group)))
    };
    let is_busy = sweep.series.iter().any(|series| series.outcomes.len() < DELAYS_MS.len());
    html! {
        <section class="delay-chart" aria-labelledby="delay-chart" aria-busy={is_busy.to_string()}>
            <h1 id="delay-chart" tabindex="-1">{ chart_words::SWEEP }</h1>
            <p class="lead">{ chart_words::SWEEP_LEAD }</p>
            <div ref={area}>
                <p class="tabs">{ for Group::ALL.map(group_tab) }</p>
                <p class="soft">{ chart_words::sweep_timeout() }</p>
                { plot(cx, &plotted, width.max(LEFT)) }
            </div>
            <table aria-label={chart_words::sweep_axis()}>
                <thead>
                    <tr>
                        <th scope="col">{ chart_words::LONGEST_DELAY }</th>
                        for ms in DELAYS_MS {
                            <th scope="col">{ words::duration(ms * 1000) }</th>
                        }
                    </tr>
                </thead>
                <tbody>{ for lines.iter().map(|line| line.row(cx)) }</tbody>
            </table>
            <p class="soft">{ chart_words::SWEEP_NOTE }</p>
        </section>
    }
}

fn y(outcome: Outcome) -> f64 {
    match outcome {
        Outcome::Unsafe { .. } => UNSAFE_Y,
        Outcome::Committed(0) => ZERO_Y,
        Outcome::Committed(commands) => ONE_Y - DECADE_HEIGHT * (commands as f64).log10(),
    }
}

/// Draws the chart. The table has the same results and actions for the keyboard and for screen readers.
fn plot(cx: &AppContext, lines: &[Line<'_>], width: f64) -> Html {
    let column_width = (width - LEFT) / DELAYS_MS.len() as f64;
    let middle = |column: usize| LEFT + (column as f64 + 0.5) * column_width;
    let offset = |index: usize| ((index as f64 + 0.5) / lines.len() as f64 - 0.5) * POINTS_SHARE * column_width;
    let ticks = [500, 100, 10, 1, 0].map(Outcome::Committed).into_iter().chain([Outcome::Unsafe { at_us: 0 }]);
    html! {
        <svg width="100%" height={px(HEIGHT)} aria-hidden="true">
            <text y="14">{ chart_words::sweep_axis() }</text>
            <text x={px(width)} y={px(HEIGHT - 4.0)} text-anchor="end">{ chart_words::LONGEST_DELAY }</text>
            for (column, ms) in DELAYS_MS.into_iter().enumerate() {
                <g>
                    <path class="column" d={format!("M{:.1} 24V{}", middle(column), UNSAFE_Y + 10.0)}
                        stroke-width={px(POINTS_SHARE * column_width + 8.0)} />
                    <text x={px(middle(column))} y={px(UNSAFE_Y + 26.0)} text-anchor="middle">
                        { words::duration(ms * 1000) }
                    </text>
                </g>
            }
            for tick in ticks {
                <g>
                    <path class="grid" d={format!("M{LEFT} {:.1}H{width}", y(tick))} />
                    <text x={px(LEFT - 5.0)} y={px(y(tick) + 4.0)} text-anchor="end">{ chart_words::outcome(tick) }</text>
                </g>
            }
            for (index, line) in lines.iter().enumerate() {
                { line.draw(cx, |column| middle(column) + offset(index)) }
            }
        </svg>
    }
}

/// A series with the index of its protocol's colour and marker.
#[derive(Clone, Copy)]
struct Line<'a> {
    series: &'a Series,
    style: usize,
}

impl Line<'_> {
    fn class(&self) -> Classes {
        classes!("series", format!("series-{}", self.style), self.series.has_growing_timeouts.then_some("grows"))
    }

    fn marker(&self) -> &'static str {
        MARKERS[self.style % MARKERS.len()]
    }

    fn open(&self, cx: &AppContext, column: usize) -> Callback<MouseEvent> {
        cx.on_with((self.series.clone(), column), |cx, (series, column)| {
            start_or_report(cx, series.scenario(column));
            show_network(cx, true);
        })
    }

    fn draw(&self, cx: &AppContext, x: impl Fn(usize) -> f64) -> Html {
        let outcomes = self.series.outcomes.iter().copied().enumerate();
        let points: Vec<String> =
            outcomes.clone().map(|(column, outcome)| format!("{:.1},{:.1}", x(column), y(outcome))).collect();
        html! {
            <g class={self.class()}>
                <polyline points={points.join(" ")} />
                for (column, outcome) in outcomes {
                    <path d={self.marker()} transform={format!("translate({})", points[column])}
                        onclick={self.open(cx, column)}>
                        <title>{ chart_words::point(self.series, DELAYS_MS[column], outcome) }</title>
                    </path>
                }
            </g>
        }
    }

    fn row(&self, cx: &AppContext) -> Html {
        let Series { protocol, has_growing_timeouts, outcomes } = self.series;
        html! {
            <tr class={has_growing_timeouts.then_some("grows")}>
                <th scope="row">
                    <svg class={self.class()} width="30" height="12" viewBox="-15 -6 30 12" aria-hidden="true">
                        <polyline points="-15,0 15,0" /><path d={self.marker()} />
                    </svg>
                    { if *has_growing_timeouts { words::WITH_GROWTH } else { protocol.title } }
                </th>
                for (column, ms) in DELAYS_MS.into_iter().enumerate() {
                    <td>
                        if let Some(outcome) = outcomes.get(column) {
                            <button type="button" class="link" aria-label={chart_words::point(self.series, ms, *outcome)}
                                onclick={self.open(cx, column)}>{ chart_words::outcome(*outcome) }</button>
                        }
                    </td>
                }
            </tr>
        }
    }
}
