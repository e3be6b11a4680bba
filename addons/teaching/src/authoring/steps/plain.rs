//! Creates and resizes plain slides, which show definitions or a table instead of a simulated run. The functions work
//! on a slide's JSON.

use crate::authoring::files::{Fields, PlainFile};
use consensus_engine::learning::PlainSlide;
use serde_json::{Value, json};

pub const ADD_PLAIN_SLIDE: &str = "Add a slide without a run";

/// A dimension of a plain slide that the lecturer can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    Definitions,
    Rows,
    Columns,
}

/// Returns a slide that has only a caption.
pub fn new_plain_slide() -> Value {
    json!({ "caption": "Definitions" })
}

impl Extent {
    pub fn label(self) -> &'static str {
        match self {
            Extent::Definitions => "Definitions",
            Extent::Rows => "Rows of the table",
            Extent::Columns => "Columns",
        }
    }

    /// Returns the allowed sizes. A size of 0 means that the slide has no definitions or no table.
    pub fn choices(self) -> Vec<usize> {
        match self {
            Extent::Definitions => [0].into_iter().chain(PlainSlide::DEFINITIONS).collect(),
            Extent::Rows => [0].into_iter().chain(PlainSlide::ROWS).collect(),
            Extent::Columns => PlainSlide::COLUMNS.collect(),
        }
    }

    /// Returns the current size of `slide` in this dimension.
    pub fn of(self, slide: &Value) -> usize {
        let PlainFile { definitions, table } = PlainFile::read(slide);
        match self {
            Extent::Definitions => definitions.len(),
            Extent::Rows => table.len(),
            Extent::Columns => table.first().map_or(0, Vec::len),
        }
    }

    /// Returns a copy of `slide` with this dimension set to `size`, by appending empty items or dropping the last ones.
    pub fn resized(self, slide: &Value, size: usize) -> Value {
        let columns = Extent::Columns.of(slide).max(*PlainSlide::COLUMNS.start());
        let mut resized = slide.clone();
        PlainFile::edit(&mut resized, |PlainFile { definitions, table }| match self {
            Extent::Definitions => definitions.resize(size, json!({ "term": "", "text": "" })),
            Extent::Rows => table.resize(size, vec![String::new(); columns]),
            Extent::Columns => table.iter_mut().for_each(|row| row.resize(size, String::new())),
        });
        resized
    }
}
