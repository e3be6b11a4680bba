//! Lays out a node's election timer: a label such as "times out in 144 ms" above a bar that shrinks as time passes.

use crate::words;
use consensus_views::geometry::Rect;
use consensus_views::text;

/// The remaining time at which the bar has its full length, µs.
const FULL_BAR_US: u64 = 300_000;
/// The dimensions of the bar, px.
const BAR_HEIGHT: f64 = 6.0;
const MIN_BAR_LENGTH: f64 = 3.0;
/// The height that the bar and its gap add below the label, px.
const BAR_SPACE: f64 = 8.0;
/// The gap between a countdown and its node or its inbox, px.
const GAP: f64 = 12.0;

/// The display of the time that remains until a node times out.
#[derive(Clone, Debug, PartialEq)]
pub struct Countdown {
    pub bar: Rect,
    /// The label above the bar.
    pub words: String,
    /// The bounding box of the label and the bar.
    pub area: Rect,
}

impl Countdown {
    /// Places the countdown to the left of the node's circle (`disc`), or else to the left of its inbox. Returns `None`
    /// if it does not fit.
    pub(super) fn new(disc: Rect, inbox: Option<Rect>, font: f64, remaining_us: u64) -> Option<Countdown> {
        let label = words::asks_in(remaining_us / 1000);
        // A full bar is as long as its label.
        let full_length = text::regular(font).width(&words::asks_in(FULL_BAR_US / 1000));
        let width = full_length.max(text::regular(font).width(&label));
        let height = text::LINE * font + BAR_SPACE;
        let left_of = |anchor: Rect| Rect::new(anchor.x - GAP - width, disc.middle().y - height / 2.0, width, height);
        let is_free = |area: &Rect| area.x >= 0.0 && inbox.is_none_or(|inbox| !inbox.meets(*area));
        let area = [disc].into_iter().chain(inbox).map(left_of).find(is_free)?;
        let length = (remaining_us as f64 / FULL_BAR_US as f64 * full_length).clamp(MIN_BAR_LENGTH, full_length);
        let bar = Rect::new(area.right() - length, area.bottom() - BAR_HEIGHT, length, BAR_HEIGHT);
        (height <= disc.height).then_some(Countdown { bar, words: label, area })
    }
}
