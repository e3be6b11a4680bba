//! Draws a run's round trips over time against its timeout, on a logarithmic scale.

use crate::browser::platform::dom;
use crate::browser::play::run::use_run;
use consensus_presentation::network_panel::chart::{Sample, TimingChart};
use consensus_presentation::network_panel::{chart_words, words};
use consensus_views::geometry::px;

use yew::prelude::*;

/// The room for the labels of the axes, in pixels.
const LEFT: f64 = 54.0;
const TOP: f64 = 7.0;
const BOTTOM: f64 = 18.0;
/// The powers of ten, in µs, that the scale always covers: 10 ms to 1 s.
const MIN_DECADES: (u32, u32) = (4, 6);
/// Shorter durations are drawn as this one, µs.
const FLOOR_US: u64 = 1000;
const LABEL_HEIGHT: f64 = 15.0;

#[derive(PartialEq, Properties)]
pub(super) struct ChartProps {
    pub chart: TimingChart,
}

#[component]
pub(super) fn Chart(ChartProps { chart }: &ChartProps) -> Html {
    let run = use_run();
    let area = use_node_ref();
    let (width, height) = dom::use_size(&area);
    let story = &run.view.story;

    let timeouts = chart.timeouts.iter().flat_map(|timeout| [timeout.min, timeout.max]);
    let durations = chart.samples.iter().map(|sample| sample.duration).chain(timeouts);
    let (lowest, highest) = durations
        .map(|us| us.max(FLOOR_US).ilog10())
        .fold(MIN_DECADES, |(lowest, highest), decade| (lowest.min(decade), highest.max(decade + 1)));
    let decade_height = (height - TOP - BOTTOM).max(1.0) / f64::from(highest - lowest);
    let x = |at: u64| LEFT + (width - LEFT).max(0.0) * at as f64 / story.span as f64;
    let y = |us: u64| TOP + (f64::from(highest) - (us.max(FLOOR_US) as f64).log10()) * decade_height;

    let ends = chart.timeouts.iter().skip(1).map(|timeout| timeout.from).chain([story.span]);
    let band: String = chart
        .timeouts
        .iter()
        .zip(ends)
        .map(|(timeout, to)| {
            format!("M{0:.1} {1:.1}H{2:.1}V{3:.1}H{0:.1}z", x(timeout.from), y(timeout.min), x(to), y(timeout.max))
        })
        .collect();
    let marks = |exceeds_timeout: bool, shape: &str| -> String {
        let samples = chart.samples.iter().filter(|sample| sample.exceeds_timeout == exceeds_timeout);
        samples.map(|&Sample { at, duration, .. }| format!("M{:.1} {:.1}{shape}", x(at), y(duration))).collect()
    };
    let ticks =
        (lowest..=highest).step_by((LABEL_HEIGHT / decade_height).ceil() as usize).map(|decade| 10_u64.pow(decade));
    html! {
        <figure class="timing-chart">
            <div ref={area}>
                <svg aria-hidden="true">
                    for us in ticks {
                        <g>
                            <path class="grid" d={format!("M{LEFT} {:.1}H{width}", y(us))} />
                            <text x={px(LEFT - 5.0)} y={px(y(us) + 4.0)} text-anchor="end">{ words::duration(us) }</text>
                        </g>
                    }
                    <path class="timeout" d={band} />
                    <path class="in-time" d={marks(false, "h0")} />
                    <path class="over-time" d={marks(true, "m-2-2l4 4m0-4l-4 4")} />
                    <text x={px(LEFT)} y={px(height - 3.0)}>{ "0 s" }</text>
                    <text x={px(width)} y={px(height - 3.0)} text-anchor="end">{ words::duration(story.span) }</text>
                </svg>
            </div>
            <figcaption>
                <p class="of-samples">{ chart_words::recent_samples(chart) }</p>
                if let Some(timeout) = chart_words::present_timeout(chart, &run.scenario) {
                    <p class="of-timeout">{ timeout }</p>
                }
            </figcaption>
        </figure>
    }
}
