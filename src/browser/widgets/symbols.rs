//! Small visual elements that the protocols' views share: coloured values, icons and quorum counters.

use consensus_views::colour::Label;
use yew::prelude::*;

/// Renders the last column of a row: what the node has decided.
pub(crate) fn decision(decided: &Option<Label>) -> Html {
    html! {
        <div class="decision">
            if let Some(decided) = decided {
                { value(decided, "confirmed") }
            }
        </div>
    }
}

/// Renders a value in its colour. The CSS `class` shows whether it is decided.
pub(crate) fn value(label: &Label, class: &'static str) -> Html {
    html! { <span class={classes!("value", format!("own-{}", label.colour), class)}>{ label.text.to_string() }</span> }
}

/// Returns the CSS class for a command's colour. `None` stands for a no-op, which has a class of its own.
pub(crate) fn colour_class(colour: Option<u8>) -> String {
    colour.map_or_else(|| "begins".to_owned(), |colour| format!("own-{colour}"))
}

/// An icon for a kind of message or reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A tick, for a positive reply.
    Yes,
    /// A cross, for a rejection.
    No,
    /// A question mark, for a request.
    Ask,
    /// A tick that acknowledges a stored entry.
    Stored,
    /// An arrowhead, for any other message.
    Plain,
}

/// Draws an icon. Screen readers skip it, so the caller must provide visible or hidden text.
pub(crate) fn mark(mark: Mark) -> Html {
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

/// Renders progress towards a quorum as `need` dots, of which the first `have` are filled.
pub(crate) fn quorum_dots(have: usize, need: usize) -> Html {
    let dot = |i: usize| html! { <i class={classes!((i >= have).then_some("lacks"))}></i> };
    html! {
        <span class="count-of" aria-hidden="true">{ for (0..need).map(dot) }</span>
    }
}
