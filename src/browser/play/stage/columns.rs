//! Stabilises the width of the log columns on the stage (the picture of the nodes).
//!
//! Columns are as wide as the longest visible command name. If they shrank when that name scrolled out of view, more
//! columns would fit, the name would reappear, and the layout would oscillate. So they only grow during a run.

use consensus_stage::layout::Content;
use yew::prelude::*;

/// The result of the previous render, and the inputs that it depends on.
#[derive(Default)]
struct Measurement {
    name_width: f64,
    has_long_names: bool,
    stage_width: f64,
    shows_terms: bool,
    names: Vec<String>,
}

/// Returns the width of the widest command name shown since the run or the layout last changed, and whether a name
/// was long.
#[hook]
pub fn use_name_width(content: &Content<'_>, stage_width: f64) -> (f64, bool) {
    let previous = use_mut_ref(Measurement::default);
    let mut previous = previous.borrow_mut();
    let names = content.names();
    let shows_terms = content.shows_terms();
    let is_same_layout = previous.stage_width == stage_width && previous.shows_terms == shows_terms;
    // Assume that the run is the same if one of the previous commands is still visible.
    let is_same_run = previous.names.iter().any(|name| names.contains(&name.as_str()));
    let min_width = if is_same_layout && is_same_run { previous.name_width } else { 0.0 };
    let name_width = content.name_width().max(min_width);
    let names = names.into_iter().map(str::to_owned).collect();
    let has_long_names = content.has_long_names() || (is_same_run && previous.has_long_names);
    *previous = Measurement { name_width, has_long_names, stage_width, shows_terms, names };
    (name_width, has_long_names)
}
