//! The bar that shows how long a node still waits before it times out.

use crate::geometry::Rect;
use crate::stage::words;
use crate::text;

/// The time for which a countdown has its full length, µs.
const FULL_US: f64 = 300_000.0;
/// The gap between a countdown and its node or its inbox, px.
const GAP: f64 = 12.0;

/// The time that a node still waits before it times out.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Countdown {
    pub bar: Rect,
    pub words: String,
    pub area: Rect,
}

impl Countdown {
    /// Returns the countdown to the left of a node, or else of its inbox, if the row has room for the words.
    pub(super) fn new(disc: Rect, inbox: Option<Rect>, font: f64, left_us: u64) -> Option<Countdown> {
        let (words, full) = (words::asks_in(left_us / 1000), text::width(&words::asks_in(300), font, false));
        let (width, height) = (full.max(text::width(&words, font, false)), text::LINE * font + 8.0);
        let before = |next: Rect| Rect::new(next.x - GAP - width, disc.middle().y - height / 2.0, width, height);
        let is_free = |area: &Rect| area.x >= 0.0 && inbox.is_none_or(|inbox| !inbox.meets(*area));
        let area = [disc].into_iter().chain(inbox).map(before).find(is_free)?;
        let length = (left_us as f64 / FULL_US * full).clamp(3.0, full);
        let bar = Rect::new(area.right() - length, area.bottom() - 6.0, length, 6.0);
        (height <= disc.height).then_some(Countdown { bar, words, area })
    }
}
