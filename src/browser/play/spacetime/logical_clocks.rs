//! The controls for logical clocks in the space–time diagram: a menu that selects Lamport or vector clocks, and a
//! description of the selected event's timestamps.

use crate::browser::platform::dom;
use crate::browser::play::playback::use_playback;
use crate::browser::play::run::use_run;
use consensus_figures::spacetime::clock_words as words;
use consensus_figures::spacetime::clocks::{ClockKind, first_counted};
use yew::prelude::*;

/// Renders the menu of clock kinds. `None` hides the clocks.
pub(super) fn menu(selected: Option<ClockKind>, on_select: Callback<Option<ClockKind>>) -> Html {
    let onchange =
        on_select.reform(|event: Event| words::CHOICES.get(dom::selected_index(&event)).and_then(|(_, kind)| *kind));
    let option = |(name, kind)| html! { <option selected={kind == selected}>{ name }</option> };
    html! {
        <span class="clock-menu">
            <label for="logical-clocks">{ words::LABEL }</label>
            <select id="logical-clocks" {onchange}>{ for words::CHOICES.map(option) }</select>
        </span>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ReadingProps {
    /// The selected event.
    pub event: Option<u32>,
    /// Receives the event to select next.
    pub choose: Callback<u32>,
}

#[derive(Clone, Copy, PartialEq)]
enum Direction {
    Backward,
    Forward,
}

/// Describes the selected event's timestamps, with buttons for the previous and next event that the clocks count.
#[component]
pub(super) fn Reading(ReadingProps { event, choose }: &ReadingProps) -> Html {
    let run = use_run();
    let playback = use_playback();
    let text = use_memo((*event, run.scenario.clone(), run.session().interventions().to_vec()), |(event, ..)| {
        event.and_then(|event| words::reading(run.session(), event))
    });
    // An event without a description counts as no selection.
    let event = if text.is_some() { *event } else { None };
    let button = |label: &'static str, direction: Direction| {
        let (playback, choose) = (playback.clone(), choose.clone());
        let onclick = move |_| {
            let neighbour = playback.read(|session, _| {
                let trace = session.head().trace();
                match event {
                    Some(event) if direction == Direction::Forward => {
                        first_counted(trace, event + 1..session.head().events())
                    }
                    _ => {
                        // Without a selection, both buttons search backwards from the current event.
                        let end = event.unwrap_or(session.world().events());
                        first_counted(trace, (0..end).rev())
                    }
                }
            });
            if let Some(event) = neighbour {
                choose.emit(event);
            }
        };
        html! { <button type="button" class="link" {onclick}>{ label }</button> }
    };
    html! {
        <div class="clock-reading">
            { button(words::PREVIOUS, Direction::Backward) }
            { button(words::NEXT, Direction::Forward) }
            <p role="status">{ text.as_deref().unwrap_or(words::CHOOSE) }</p>
        </div>
    }
}
