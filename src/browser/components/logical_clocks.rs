//! The logical clocks of the space–time diagram: the choice of their kind, and the line about the chosen event.

use crate::actions::use_actions;
use crate::dom;
use consensus_engine::scenario::{Intervention, Scenario};
use consensus_presentation::spacetime::clock_words as words;
use consensus_presentation::spacetime::clocks::{ClockKind, first_counted};
use yew::prelude::*;

/// Returns the menu of the kinds of clocks.
pub fn menu(shown: Option<ClockKind>, show: Callback<Option<ClockKind>>) -> Html {
    let onchange = show.reform(|event: Event| words::CHOICES.get(dom::chosen(&event)).and_then(|(_, kind)| *kind));
    let option = |(name, kind)| html! { <option selected={kind == shown}>{ name }</option> };
    html! {
        <span class="clock-menu">
            <label for="logical-clocks">{ words::LABEL }</label>
            <select id="logical-clocks" {onchange}>{ for words::CHOICES.map(option) }</select>
        </span>
    }
}

#[derive(PartialEq, Properties)]
pub struct ReadingProps {
    pub event: Option<u32>,
    /// The run, which tells when the same number stands for another event.
    pub run: Run,
    pub choose: Callback<u32>,
}

/// The scenario and the interventions, which determine a run.
pub type Run = (Scenario, Vec<Intervention>);

/// The clocks of the chosen event in words, and the buttons that choose its neighbours.
#[component]
pub fn Reading(ReadingProps { event, run, choose }: &ReadingProps) -> Html {
    let playback = use_actions().playback;
    let text = use_memo((*event, run.clone()), |(event, _)| {
        event.and_then(|event| playback.read(|session, _| words::reading(session, event)))
    });
    let event = text.as_ref().as_ref().and(*event);
    let button = |label: &'static str, forward: bool| {
        let (playback, choose) = (playback.clone(), choose.clone());
        let onclick = move |_| {
            let found = playback.read(|session, _| {
                let trace = session.head().trace();
                match event {
                    Some(event) if forward => first_counted(trace, event + 1..session.head().events()),
                    _ => first_counted(trace, (0..event.unwrap_or(session.world().events())).rev()),
                }
            });
            found.into_iter().for_each(|event| choose.emit(event));
        };
        html! { <button type="button" class="link" {onclick}>{ label }</button> }
    };
    html! {
        <div class="clock-reading">
            { button(words::PREVIOUS, false) }
            { button(words::NEXT, true) }
            <p role="status">{ text.as_deref().unwrap_or(words::CHOOSE) }</p>
        </div>
    }
}
