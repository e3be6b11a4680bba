//! Places the tiles and the segments of stripes along the rows. All rows share one scale, so equal logs look equal.

use super::content::Content;
use super::sizes::Sizes;
use consensus_simulation::sorting::CompactSort;
use consensus_views::protocols::logs::STRIPES_PER_COLUMN;
use consensus_views::protocols::logs::overview::{Overview, Segment, UNCOMMITTED_PARTS};

/// The maximum fraction of the space for stripes that the bands before the commit line take.
const MAX_BANDS_SHARE: f64 = 0.3;

/// The horizontal extent of a tile or a segment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    pub first: u64,
    pub last: u64,
    pub left: f64,
    pub width: f64,
    pub part: Part,
    /// Whether it is a tile of the width [`Sizes::wide_column`].
    pub is_wide: bool,
}

/// What a span shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The column with this number.
    Tile(usize),
    /// The segment with this number.
    Segment(usize),
}

/// Returns the spans of all log indexes, from left to right. `width` includes the gap after the last one.
pub(super) fn spans(content: &Content<'_>, overview: &Overview, sizes: &Sizes, width: f64) -> Vec<Span> {
    let tile_span = |(number, (&index, is_wide)): (usize, (&u64, bool))| {
        let width = if is_wide { sizes.wide_column } else { sizes.column };
        Span { first: index, last: index, left: 0.0, width, part: Part::Tile(number), is_wide }
    };
    let mut spans = Vec::from_iter(content.logs.columns.iter().zip(content.wide_columns()).enumerate().map(tile_span));
    let tiles_width: f64 = spans.iter().map(|span| span.width + sizes.gap).sum();
    let free = (width - tiles_width - overview.segments.len() as f64 * sizes.gap).max(0.0);
    let tile = sizes.column + sizes.gap;
    let max_stripe = tile / STRIPES_PER_COLUMN as f64;
    let is_uncommitted = |segment: &Segment| segment.first > overview.committed;
    let total = |wanted: &dyn Fn(&Segment) -> bool| {
        overview.segments.iter().filter(|segment| wanted(segment)).map(|segment| segment.length()).sum::<u64>() as f64
    };

    // However many entries pile up after the commit line, the committed log keeps most of the space.
    let uncommitted = total(&is_uncommitted);
    let uncommitted_width = (uncommitted * max_stripe).min(free / UNCOMMITTED_PARTS as f64);
    let band_count = overview.segments.iter().filter(|segment| segment.is_band && !is_uncommitted(segment)).count();
    let bands_width = if band_count == 0 { 0.0 } else { tile.min(MAX_BANDS_SHARE * free) };
    let stripes = total(&|segment| !segment.is_band && !is_uncommitted(segment));
    let stripe = ((free - bands_width) / overview.reserved_stripes.max(1) as f64)
        .min((free - bands_width - uncommitted_width) / stripes.max(1.0))
        .min(max_stripe);

    spans.extend(overview.segments.iter().enumerate().map(|(number, segment)| {
        let width = match segment.length() as f64 {
            length if let Some(shared) = overview.shared_length => (width - sizes.gap) * length / shared as f64,
            length if is_uncommitted(segment) => uncommitted_width * length / uncommitted,
            _ if segment.is_band => bands_width / band_count as f64,
            length => stripe * length,
        };
        Span { first: segment.first, last: segment.last, left: 0.0, width, part: Part::Segment(number), is_wide: false }
    }));
    spans.compact_sort_by_key(|span| span.first);
    let mut left = sizes.list();
    for span in &mut spans {
        span.left = left;
        left += span.width + sizes.gap;
    }
    spans
}

/// Returns the x coordinate of the boundary between `index` and the next index.
pub(super) fn boundary_after(spans: &[Span], index: u64, sizes: &Sizes) -> f64 {
    match spans.iter().rfind(|span| span.first <= index) {
        None => sizes.list() - sizes.gap / 2.0,
        Some(span) if span.last <= index => span.left + span.width + sizes.gap / 2.0,
        Some(span) => span.left + span.width * (index + 1 - span.first) as f64 / (span.last + 1 - span.first) as f64,
    }
}
