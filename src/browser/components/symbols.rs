//! The small parts that the stage and all pictures share: values, marks and counts.

use consensus_presentation::colour::Label;
use yew::prelude::*;

/// Returns the last column of a row: what the node has decided.
pub fn decision(decided: &Option<Label>) -> Html {
    html! {
        <div class="decision">
            if let Some(decided) = decided {
                { value(decided, "confirmed") }
            }
        </div>
    }
}

/// Returns a value in its colour. `class` says whether it is decided.
pub fn value(label: &Label, class: &'static str) -> Html {
    html! { <span class={classes!("value", format!("own-{}", label.colour), class)}>{ label.text.to_string() }</span> }
}

/// Returns the class that gives a command its colour. A no-op has none.
pub fn colour_class(colour: Option<u8>) -> String {
    colour.map_or_else(|| "begins".to_owned(), |colour| format!("own-{colour}"))
}

/// A mark with a meaning of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Yes,
    No,
    Ask,
    Stored,
    Plain,
}

/// Returns a mark. What it means is said beside it, or as hidden text.
pub fn mark(mark: Mark) -> Html {
    let (class, shape) = match mark {
        Mark::Yes => ("mark yes", html! { <><circle r="11" /><path d="M-5 0l3.5 4L5-4" /></> }),
        Mark::Ask => (
            "mark yes",
            html! { <><circle r="11" /><path d="M-3.5-3.5c0-4 7-4 7 0c0 2.5-3.5 2.5-3.5 5.5m0 4v.1" /></> },
        ),
        Mark::Stored => ("mark stored", html! { <><circle r="10" /><path d="M-5 0l3.5 4L5-4" /></> }),
        Mark::Plain => ("mark other", html! { <polygon points="-5,-5 6,0 -5,5" /> }),
        Mark::No => (
            "mark no",
            html! { <><rect x="-10" y="-10" width="20" height="20" rx="3" /><path d="M-4.5-4.5l9 9m0-9l-9 9" /></> },
        ),
    };
    html! { <svg {class} viewBox="-12 -12 24 24" aria-hidden="true">{ shape }</svg> }
}

/// Returns how many there are of those that are needed: filled dots and empty places.
pub fn count_of(have: usize, need: usize) -> Html {
    let dot = |i: usize| html! { <i class={classes!((i >= have).then_some("lacks"))}></i> };
    html! {
        <span class="count-of" aria-hidden="true">{ for (0..need).map(dot) }</span>
    }
}
