//! Marks on each follower's row what its leader believes about its log, as in Raft's `matchIndex` and `nextIndex`.

use super::content::Content;
use super::row::Row;
use super::scale::{Span, boundary_after};
use super::sizes::Sizes;
use consensus_views::geometry::Rect;

/// The thickness of the line for `matchIndex`, and the size of the arrowhead for `nextIndex`, px.
const LINE: f64 = 3.0;
const ARROWHEAD: f64 = 10.0;

/// The two marks of one follower.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ProgressMarks {
    /// A line under the entries that are known to match the leader's.
    pub matched: Rect,
    /// An arrowhead under the index that the leader sends next.
    pub next: Rect,
}

/// Returns the marks, which only the Details switch shows.
pub(super) fn marks(content: &Content<'_>, rows: &[Row], spans: &[Span], sizes: &Sizes) -> Vec<ProgressMarks> {
    if !content.shows_progress() {
        return Vec::new();
    }
    let of_row = |row: &Row| {
        let progress = content.logs.progress.iter().find(|progress| progress.follower == row.node)?;
        let y = row.area.middle().y + (sizes.head + sizes.cell) / 2.0;
        let matched_width = boundary_after(spans, progress.match_index, sizes) - sizes.gap / 2.0 - sizes.list();
        let before_next = boundary_after(spans, progress.next_index.saturating_sub(1), sizes);
        Some(ProgressMarks {
            matched: Rect::new(sizes.list(), y + 1.0, matched_width.max(0.0), LINE),
            next: Rect::new(before_next + sizes.gap / 2.0, y - ARROWHEAD / 2.0, ARROWHEAD, ARROWHEAD),
        })
    };
    rows.iter().filter_map(of_row).collect()
}
