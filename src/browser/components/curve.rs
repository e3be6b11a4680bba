//! The story of the run as a curve: how many commands were committed over time. It is also the scrubber.

use crate::actions::use_actions;
use crate::dom;
use consensus_presentation::geometry::px;
use consensus_presentation::timeline::curve::{Mark, MarkKind, Story};
use consensus_presentation::timeline::words;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

const HEIGHT: f64 = 62.0;
/// The height of the time axis. Its marks reach 7 px up and down, and the labels stay outside that band.
const GROUND: f64 = 36.0;
const TOP: f64 = 18.0;
/// The height of a step while there are few.
const STEP: f64 = 2.2;
/// The width of a letter in a wide font, as a part of the font's size. It keeps the labels apart.
const LETTER: f64 = 0.6;

#[derive(Clone, PartialEq, Properties)]
pub struct CurveProps {
    pub story: Rc<Story>,
    /// The number of events so far.
    pub events: u32,
}

/// The curve.
#[component]
pub fn Curve(CurveProps { story, events }: &CurveProps) -> Html {
    let playback = use_actions().playback;
    let field = use_node_ref();
    let (width, _) = dom::use_size(&field);
    // The font is larger on a projector, where the curve has another width, too.
    let letter = *use_memo(width, |_| field.cast::<Element>().map_or(0.0, |field| LETTER * dom::font_size(&field)));
    let width = width.max(100.0);
    let x = |at: u64| at as f64 / story.span as f64 * width;
    let most = story.steps.last().map_or(0, |(_, count)| *count).max(1) as f64;
    let y = |count: u64| GROUND - count as f64 * STEP.min((GROUND - TOP) / most);
    let mut rise = format!("M0 {GROUND}");
    for (at, count) in &story.steps {
        rise += &format!("H{:.1}V{:.1}", x(*at), y(*count));
    }
    rise += &format!("H{:.1}", x(story.head));
    let count = match story.still_since {
        Some(since) => words::nothing_for(story.now.saturating_sub(since)),
        None => words::count(story.problem, story.count),
    };
    let cursor = x(story.now);
    // The number stands on the side of the cursor that has room, or else above a shorter cursor.
    let (length, beside) = (letter * count.len() as f64, (y(story.count) - 6.0).clamp(11.0, GROUND - 15.0));
    let (anchor, label_x, label_y, top) = match cursor {
        left if left + 12.0 + length <= width => ("start", cursor + 10.0, beside, 2.0),
        right if right - 10.0 >= length => ("end", cursor - 10.0, beside, 2.0),
        _ => ("start", (cursor - length / 2.0).min(width - length).max(0.0), TOP - 6.0, TOP),
    };
    let oninput = {
        let playback = playback.clone();
        move |event: InputEvent| {
            if let Ok(at) = dom::value(&event).parse::<u64>() {
                playback.change(|player| player.seek_time(at * 1000));
            }
        }
    };
    // The event and whether the run played when a finger touched the curve.
    let before = use_mut_ref(|| (0, false));
    let onpointerdown = {
        let (playback, before, event) = (playback.clone(), before.clone(), *events);
        move |_| *before.borrow_mut() = (event, playback.playing())
    };
    // The finger scrolls the page instead.
    let onpointercancel = move |_| {
        let (event, played) = *before.borrow();
        playback.seek(event);
        if played {
            playback.play();
        }
    };
    html! {
        <div class="story" ref={field}>
            <svg viewBox={format!("0 0 {width:.0} {HEIGHT}")} aria-hidden="true">
                { for story.stretches.iter().map(|stretch| html! {
                    <rect class="stretch" x={px(x(stretch.from))} y="2" width={px(x(stretch.to) - x(stretch.from))} height={px(GROUND - 2.0)} />
                }) }
                if let Some(gst) = story.gst {
                    <path class="gst" d={format!("M{:.1} {top}V{}", x(gst), GROUND + 6.0)} />
                }
                <path class="ground" d={format!("M0 {GROUND}H{width:.1}")} />
                <path class="rise" d={rise} />
                if let Some(since) = story.still_since {
                    <path class="flat" d={format!("M{:.1} {:.1}H{cursor:.1}", x(since), y(story.count))} />
                }
                { marks(story, width, letter, x) }
                <path class="now" d={format!("M{cursor:.1} {top}V{GROUND}")} />
                <circle class="now" cx={px(cursor)} cy={px(GROUND)} r="5.5" />
                <text class={classes!("count", anchor)} x={px(label_x)} y={px(label_y)}>{ &count }</text>
            </svg>
            <input id="scrub" type="range" min="0" max={(story.span / 1000).to_string()} step="1"
                value={(story.now / 1000).to_string()} aria-label={words::SCRUB}
                aria-valuetext={format!("{}, {count}", words::at(story.now, *events))} {oninput}
                {onpointerdown} {onpointercancel} />
        </div>
    }
}

/// Returns the marks, with as many labels as there is room for. `letter` is the width of one, px.
fn marks(story: &Story, width: f64, letter: f64, x: impl Fn(u64) -> f64) -> Html {
    let mut taken: Vec<(f64, f64)> = Vec::new();
    // Of labels that would overlap, the first one is shown.
    let mut label = |left: f64, text: &str, class: Option<&'static str>| {
        let right = left + letter * text.len() as f64;
        let fits = right <= width && taken.iter().all(|(from, to)| right + 3.0 <= *from || *to + 3.0 <= left);
        fits.then(|| {
            taken.push((left, right));
            html! { <text class={classes!("below", class)} x={px(left)} y={px(HEIGHT - 4.0)}>{ text }</text> }
        })
    };
    let length = |text: &str| letter * text.len() as f64;
    let mut shown = Vec::new();
    // Capitals are wide.
    let gst = |at| (x(at) - length(words::GST) / 2.0).min(width - length(words::GST) - letter).max(0.0);
    shown.extend(story.gst.and_then(|at| label(gst(at), &format!("{} ", words::GST), Some("strong"))));
    // The mark of a cut says more than the name of its stretch.
    let is_cut = |at: u64| story.marks.iter().any(|mark| (mark.at, mark.kind) == (at, MarkKind::Cut));
    for stretch in story.stretches.iter().rev().filter(|stretch| !is_cut(stretch.from)) {
        let text = words::stretch(stretch.kind);
        // It ends before the label of GST, even if the stretch is short.
        let latest = story.gst.map_or(width, gst) - length(text) - 4.0;
        shown.extend(label(x(stretch.from).min(latest).max(0.0), text, Some("network")));
    }
    // The last thing that has happened gets its label first, even if that has to move left.
    let (past, future) = story.marks.split_at(story.marks.partition_point(|mark| mark.at <= story.now));
    for mark in past.iter().rev().chain(future) {
        let text = words::mark(mark.kind, mark.node);
        shown.push(marker(mark, x(mark.at)));
        shown.extend(label((x(mark.at) - 5.0).min((width - length(&text)).floor().max(0.0)), &text, None));
    }
    html! { <>{ for shown }</> }
}

fn marker(mark: &Mark, x: f64) -> Html {
    let (class, d) = match mark.kind {
        MarkKind::Elected => ("elected", format!("M{x:.1} {}l6 3.5v7l-6 3.5-6-3.5v-7z", GROUND - 7.0)),
        MarkKind::Crashed => ("fault", format!("M{:.1} {}l10 10m0-10l-10 10", x - 5.0, GROUND - 5.0)),
        MarkKind::Restarted | MarkKind::Healed => ("fault mended", format!("M{x:.1} {}v10", GROUND - 5.0)),
        MarkKind::Cut => ("fault", format!("M{x:.1} {}v14", GROUND - 7.0)),
        MarkKind::Violated => ("fault", format!("M{:.1} {}h12m-12 6h12", x - 6.0, GROUND - 3.0)),
    };
    html! { <path {class} {d} /> }
}
