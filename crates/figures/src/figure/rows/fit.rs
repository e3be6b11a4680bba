//! Lists progressively narrower layouts for the figure that shows one row per node.
//!
//! The caller uses the first layout whose smallest font is still 7 pt when the figure is printed 160 mm wide.

/// The maximum width of a drawing that is legible at 160 mm, px.
pub(crate) const LEGIBLE_WIDTH: i32 = 684;
/// The numbers of log columns to try. The first is the default.
pub(super) const COLUMNS: [u64; 5] = [12, 9, 7, 5, 3];

/// The space to the left of the nodes in which messages in flight are drawn. They are always listed below the rows too.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Gutter {
    Wide,
    Narrow,
    None,
}

/// The parameters of one layout.
#[derive(Clone, Copy)]
pub(super) struct Fit {
    /// The space beside a node, in entries of a log.
    pub columns: u64,
    pub gutter: Gutter,
    /// Whether the columns are closer together than usual.
    pub is_tight: bool,
}

impl Fit {
    /// Returns the layout for a figure without a width limit.
    pub(crate) fn loose(columns: u64) -> Fit {
        Fit { columns, gutter: Gutter::Wide, is_tight: false }
    }

    /// Returns the layouts to try, the most detailed first.
    ///
    /// `is_enough` says whether a number of columns still shows every important entry. Fewer columns than that are
    /// tried only after the gutter has been removed.
    pub(super) fn all(is_enough: impl Fn(u64) -> bool) -> Vec<Fit> {
        let harmless_reductions = COLUMNS[1..].iter().take_while(|columns| is_enough(**columns)).count();
        let enough = &COLUMNS[..=harmless_reductions];
        let tight = |columns: u64, gutter: Gutter| Fit { columns, gutter, is_tight: true };

        // Give up columns once to keep a wide gutter, and up to three times to keep a narrow one.
        let mut layouts = vec![Fit::loose(COLUMNS[0])];
        layouts.extend(enough.iter().take(2).map(|&columns| tight(columns, Gutter::Wide)));
        layouts.extend(enough.iter().take(4).map(|&columns| tight(columns, Gutter::Narrow)));
        layouts.extend(COLUMNS.map(|columns| tight(columns, Gutter::None)));
        layouts
    }
}
