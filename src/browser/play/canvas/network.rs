//! Paints the links between the nodes in their states, and the nodes' timers. Each state has a shape of its own:
//!
//! | a lane that is | looks like |
//! |---|---|
//! | healthy | a thin line |
//! | slow | a pale pipe, which is darker and has an arrowhead if only this link was slowed down |
//! | lossy | a dotted line |
//! | cut | a stub that ends in a bar |
//! | held | a line with a double bar |

use super::{Palette, Surface, icons};
use consensus_protocols::protocol::NodeId;
use consensus_stage::layout::{Flow, Lane, Timer};
use consensus_stage::links::Delay;
use consensus_views::geometry::Point;
use std::f64::consts::{FRAC_PI_2, TAU};

// Sizes as multiples of the line width of a message's path.
const LANE_WIDTH: f64 = 0.55;
const LOSSY_WIDTH: f64 = 0.85;
const LOSSY_DASHES: [f64; 2] = [0.3, 2.2];
const PIPE_WIDTH: f64 = 3.0;
const SLOWED_PIPE_WIDTH: f64 = 4.6;
const BAR_WIDTH: f64 = 1.6;
/// How far a bar extends to the left and to the right of its lane. It must not reach the opposite one.
const BAR_EXTENT: [f64; 2] = [1.6, 4.4];
const BAR_SPACING: f64 = 2.6;
const ARROWHEAD_LENGTH: f64 = 5.0;
const TWIN_BAR_WIDTH: f64 = 5.0;
const HIGHLIGHT_WIDTH: f64 = 6.0;
const WALL_DASHES: [f64; 2] = [4.0, 4.0];
const SENDER_RADIUS: f64 = 1.5;
const TIMER_GAP: f64 = 1.7;
const TIMER_WIDTH: f64 = 1.3;
const OVERDUE_TIMER_WIDTH: f64 = 2.0;

const LANE_OPACITY: f64 = 0.42;
const UNUSED_OPACITY: f64 = 0.13;
const LOSSY_OPACITY: f64 = 0.8;
const PIPE_OPACITY: f64 = 0.2;
const SLOWED_PIPE_OPACITY: f64 = 0.42;
const HIGHLIGHT_OPACITY: f64 = 0.2;
const TIMER_OPACITY: f64 = 0.22;

/// How a group of lines is stroked.
struct Stroke<'a> {
    colour: &'a str,
    width: f64,
    opacity: f64,
}

/// Strokes lines as one path, which is faster, and keeps translucent ones from darkening where they cross.
fn stroke(surface: &Surface, Stroke { colour, width, opacity }: Stroke<'_>, lines: impl Iterator<Item = [Point; 2]>) {
    let mut lines = lines.peekable();
    if lines.peek().is_none() {
        return;
    }
    let ctx = &surface.ctx;
    ctx.set_stroke_style_str(colour);
    ctx.set_line_width(width);
    ctx.set_global_alpha(opacity);
    ctx.begin_path();
    lines.for_each(|[from, to]| surface.line(from, to));
    ctx.stroke();
}

/// Paints the lanes, their bars, the senders' dots of a column and the bars between twins.
pub(super) fn paint_links(surface: &Surface, palette: &Palette, flow: &Flow, unit: f64) {
    let soft = |width: f64, opacity: f64| Stroke { colour: &palette.soft, width: width * unit, opacity };
    let alarm = |width: f64, opacity: f64| Stroke { colour: &palette.no, width: width * unit, opacity };
    let ends = |lane: &Lane| [lane.arc.at(0.0), lane.arc.at(lane.cut_at.unwrap_or(1.0))];
    let open = || flow.lanes.iter().filter(|lane| !lane.state.is_cut);
    let used = || open().filter(|lane| !lane.is_unused);
    let delayed = |delay: Delay| used().filter(move |lane| lane.state.delay == delay);

    stroke(surface, alarm(TWIN_BAR_WIDTH, 1.0), flow.twins.iter().copied());
    stroke(surface, soft(LANE_WIDTH, UNUSED_OPACITY), open().filter(|lane| lane.is_unused).map(ends));
    stroke(surface, alarm(PIPE_WIDTH, PIPE_OPACITY), delayed(Delay::Unstable).map(ends));
    stroke(surface, alarm(SLOWED_PIPE_WIDTH, SLOWED_PIPE_OPACITY), delayed(Delay::Slowed).map(ends));
    stroke(
        surface,
        soft(LANE_WIDTH, LANE_OPACITY),
        delayed(Delay::Timely).filter(|lane| !lane.state.is_lossy).map(ends),
    );
    surface.dash(&LOSSY_DASHES.map(|length| length * unit));
    stroke(surface, alarm(LOSSY_WIDTH, LOSSY_OPACITY), used().filter(|lane| lane.state.is_lossy).map(ends));
    surface.dash(&[]);
    stroke(surface, soft(1.0, 1.0), open().filter(|lane| lane.has_card).map(ends));
    stroke(surface, alarm(1.0, 1.0), flow.lanes.iter().filter(|lane| lane.state.is_cut).map(ends));

    let cut_bars = flow.lanes.iter().filter_map(|lane| Some(bar(lane, lane.cut_at?, unit)));
    stroke(surface, alarm(BAR_WIDTH, 1.0), cut_bars);
    let double_bar = |(lane, at): (&Lane, f64)| {
        [at, at + BAR_SPACING * unit / lane.arc.length()].map(|fraction| bar(lane, fraction, unit))
    };
    let held = flow.lanes.iter().filter_map(|lane| Some((lane, lane.held_at?)));
    stroke(surface, alarm(BAR_WIDTH, 1.0), held.flat_map(double_bar));

    // Where no movement shows the direction, an arrowhead does.
    let ctx = &surface.ctx;
    ctx.set_global_alpha(1.0);
    let with_card: Vec<&Lane> = open().filter(|lane| lane.has_card).collect();
    for (colour, lanes) in [(&palette.soft, with_card), (&palette.no, delayed(Delay::Slowed).collect())] {
        ctx.set_fill_style_str(colour);
        ctx.begin_path();
        for Lane { arc, .. } in lanes {
            icons::arrowhead(surface, arc.at(1.0), arc.direction(1.0), ARROWHEAD_LENGTH * unit);
        }
        ctx.fill();
    }
    ctx.set_fill_style_str(&palette.soft);
    for dot in &flow.senders {
        surface.circle(dot.x, dot.y, SENDER_RADIUS * unit);
        ctx.fill();
    }
}

/// Paints a broad band behind both lanes of the link between two nodes.
pub(super) fn highlight_link(surface: &Surface, palette: &Palette, flow: &Flow, ends: [NodeId; 2], unit: f64) {
    let lanes = flow.lanes.iter().filter(|lane| ends.contains(&lane.from) && ends.contains(&lane.to));
    let band = Stroke { colour: &palette.ink, width: HIGHLIGHT_WIDTH * unit, opacity: HIGHLIGHT_OPACITY };
    stroke(surface, band, lanes.map(|lane| [lane.arc.at(0.0), lane.arc.at(1.0)]));
}

/// Paints the line along which the user is about to partition the nodes.
pub(super) fn paint_wall(surface: &Surface, palette: &Palette, ends: [Point; 2], unit: f64) {
    surface.dash(&WALL_DASHES.map(|length| length * unit));
    stroke(surface, Stroke { colour: &palette.no, width: BAR_WIDTH * unit, opacity: 1.0 }, [ends].into_iter());
    surface.dash(&[]);
}

/// Returns the ends of a bar across a lane.
fn bar(lane: &Lane, fraction: f64, unit: f64) -> [Point; 2] {
    let middle = lane.arc.at(fraction);
    let direction = lane.arc.direction(fraction);
    let [left, right] = BAR_EXTENT;
    [-left * unit, right * unit]
        .map(|offset| Point { x: middle.x - offset * direction.y, y: middle.y + offset * direction.x })
}

/// Paints each timer as an arc around its node, which begins at the top.
pub(super) fn paint_timers(surface: &Surface, palette: &Palette, timers: &[Timer], unit: f64) {
    let ctx = &surface.ctx;
    ctx.set_stroke_style_str(&palette.vote);
    ctx.set_line_cap("butt");
    for &Timer { disc, fraction, is_overdue, .. } in timers {
        ctx.set_global_alpha(if is_overdue { 1.0 } else { TIMER_OPACITY });
        ctx.set_line_width(unit * if is_overdue { OVERDUE_TIMER_WIDTH } else { TIMER_WIDTH });
        ctx.begin_path();
        let Point { x, y } = disc.middle();
        let _ = ctx.arc(x, y, disc.width / 2.0 + TIMER_GAP * unit, -FRAC_PI_2, fraction * TAU - FRAC_PI_2);
        ctx.stroke();
    }
    ctx.set_global_alpha(1.0);
}
