//! The switch *Take over*, and the buttons for a story that the visitor tells by hand.

use crate::browser::navigation::actions::{report_error, show_error};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom::ignore_double_click;
use crate::browser::play::actions::changes::{show_revision, waits_for_replay};
use crate::browser::play::actions::run::{intervene_together, perform, report_outcome};
use crate::browser::play::actions::screens::resume_playback;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::Run;
use consensus_presentation::controls::menu::{Choice, bulk_choices};
use consensus_presentation::controls::words;
use consensus_presentation::player::{changes, take_over};
use consensus_simulation::scenario::Verb;
use consensus_views::interventions::{HEAL, TAKE_OVER};
use yew::prelude::*;

pub(crate) fn switch(cx: &AppContext, run: &Run, id: &'static str) -> Html {
    let obstacle = take_over::obstacle(run);
    html! {
        <button type="button" class="tool take-over" {id} role="switch" aria-checked={take_over::is_on(run).to_string()}
            title={obstacle.unwrap_or(words::TAKE_OVER_HINT)} onclick={cx.on(toggle)}>{ TAKE_OVER }</button>
    }
}

pub(crate) fn toggle(cx: &AppContext) {
    if waits_for_replay(cx, toggle) {
        return;
    }
    let playback = Playback::of(cx);
    if let Some(obstacle) = playback.query(take_over::obstacle) {
        return show_error(cx, obstacle);
    }
    report_outcome(cx, playback.change(take_over::toggle));
    if !playback.query(take_over::is_on) {
        resume_playback(cx);
    }
}

fn start_blank(cx: &AppContext) {
    let started = Playback::of(cx).change(changes::start_blank);
    show_revision(cx);
    report_error(cx, started);
}

/// Renders the actions on all waiting messages. They stay in place while none waits, so that the next click finds them.
pub(crate) fn buttons(cx: &AppContext, run: &Run) -> Html {
    let is_idle = !run.world().in_flight().any(|(_, message)| message.held);
    let attributes = [("settle", "button"), ("deliver-round", "button second"), ("drop-all", "button second")];
    let button = |(choice, (id, class)): (Choice, (&'static str, &'static str))| {
        let (cx, actions) = (cx.clone(), choice.actions().to_vec());
        let onclick = move |_| intervene_together(&cx, &actions);
        html! { <button type="button" {id} {class} aria-disabled={is_idle.to_string()} {onclick}>{ choice.label }</button> }
    };
    let blank = cx.clone();
    html! {
        <>
            <>{ for bulk_choices().into_iter().zip(attributes).map(button) }</>
            if take_over::offers_blank(run) {
                <button type="button" class="button second" id="start-blank"
                    onclick={ignore_double_click(move || start_blank(&blank))}>{ words::START_BLANK }</button>
            }
        </>
    }
}

/// Renders the button that ends all partitions and cuts, which belong to no single node.
pub(crate) fn heal_button(cx: &AppContext) -> Html {
    let onclick = cx.on_with(Verb::Heal, perform);
    html! { <button type="button" class="button second" id="heal" {onclick}>{ HEAL }</button> }
}
