//! Keeps the columns of the stage from shrinking while a run goes on: more of them would bring back the long name that has
//! just left.

use consensus_presentation::stage::layout::Content;
use yew::prelude::*;

/// The width of the widest name so far, and what it was found for.
#[derive(Default)]
struct Widest {
    width: f64,
    /// The width of the stage, and whether entries show their terms.
    stage: (f64, bool),
    names: Vec<String>,
}

/// Returns the width of the widest name that a stage of this width has shown in the present run.
#[hook]
pub fn use_name_width(content: &Content<'_>, stage_width: f64) -> f64 {
    let last = use_mut_ref(Widest::default);
    let (mut last, names, stage) = (last.borrow_mut(), content.names(), (stage_width, content.shows_terms()));
    let goes_on = last.stage == stage && last.names.iter().any(|name| names.contains(&name.as_str()));
    let width = content.name_width().max(if goes_on { last.width } else { 0.0 });
    *last = Widest { width, stage, names: names.into_iter().map(str::to_owned).collect() };
    width
}
