//! Stabilises the width of the log columns on the stage (the picture of the nodes).
//!
//! Columns are as wide as the visible command names. If they shrank when a long name scrolled out of view, more columns
//! would fit, the name would reappear, and the layout would oscillate. So they only grow during a run.

use consensus_stage::layout::{Content, NameWidths};
use yew::prelude::*;

/// The result of the previous render, and the inputs that it depends on.
#[derive(Default)]
struct Measurement {
    widths: NameWidths,
    stage_width: f64,
    shows_terms: bool,
    names: Vec<String>,
}

/// Returns what the command names have needed since the run or the layout last changed.
#[hook]
pub fn use_name_widths(content: &Content<'_>, stage_width: f64) -> NameWidths {
    let previous = use_mut_ref(Measurement::default);
    let mut previous = previous.borrow_mut();
    let names = content.names();
    let shows_terms = content.shows_terms();
    let is_same_layout = previous.stage_width == stage_width && previous.shows_terms == shows_terms;
    // Assume that the run is the same if one of the previous commands is still visible.
    let is_same_run = previous.names.iter().any(|name| names.contains(&name.as_str()));
    let mut content = *content;
    if is_same_run && is_same_layout {
        content.earlier_names = previous.widths;
    }
    content.earlier_names.has_long_names = is_same_run && previous.widths.has_long_names;
    let widths = content.name_widths();
    let names = names.into_iter().map(str::to_owned).collect();
    *previous = Measurement { widths, stage_width, shows_terms, names };
    widths
}
