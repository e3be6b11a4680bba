//! The ways in which a figure of the rows can become narrower, so that its smallest letters keep 7 pt in a width of 160 mm.

/// The greatest width of a drawing whose figure is legible at 160 mm.
pub const LEGIBLE_WIDTH: i32 = 684;
/// The numbers of columns that are tried, from the default on.
pub const COLUMNS: [u64; 5] = [12, 9, 7, 5, 3];

/// The room for the messages in flight. They are listed below the rows in any case.
#[derive(Clone, Copy, PartialEq)]
pub enum Gutter {
    Wide,
    Narrow,
    None,
}

/// How much room the parts of a figure get.
#[derive(Clone, Copy)]
pub struct Fit {
    /// The space beside a node, in entries of a log.
    pub columns: u64,
    pub gutter: Gutter,
    /// See [`Table::is_tight`](super::table::Table::is_tight).
    pub is_tight: bool,
}

impl Fit {
    /// Returns the fit of a figure that may be as wide as it needs.
    pub fn loose(columns: u64) -> Fit {
        Fit { columns, gutter: Gutter::Wide, is_tight: false }
    }

    /// Returns the fits to try, from the one that shows most. Columns that are `dispensable` go before the messages do.
    pub fn all(dispensable: impl Fn(u64) -> bool) -> Vec<Fit> {
        let (kept, further) = COLUMNS.split_at(1 + COLUMNS[1..].iter().take_while(|own| dispensable(**own)).count());
        let tight = |gutter: Gutter| move |&columns: &u64| Fit { columns, gutter, is_tight: true };
        let wide = kept.iter().take(2).map(tight(Gutter::Wide));
        let narrow = kept.iter().take(4).map(tight(Gutter::Narrow));
        let none = kept.iter().chain(further).map(tight(Gutter::None));
        [Fit::loose(COLUMNS[0])].into_iter().chain(wide).chain(narrow).chain(none).collect()
    }
}
