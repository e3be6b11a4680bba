//! Everything that is needed rarely: branches, goals, the look-ahead, colours and keys.

use super::dialog::Dialog;
use crate::actions::Actions;
use crate::goal::{GOALS, Goal};
use crate::state::{Action, LookaheadStatus, Overlay, Screen, State, Theme};
use crate::text::{clock, details, dialog as words, run};
use crate::views::Details;
use crate::views::compare::Kind;
use consensus_engine::protocol::Problem;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const THEMES: [Theme; 3] = [Theme::System, Theme::Light, Theme::Dark];

/// Returns the dialog.
pub fn more(actions: &Actions, state: &State) -> Html {
    let problem = state.scenario.protocol.problem;
    let open = |id: &'static str, name: &'static str, overlay: Overlay| {
        let actions = actions.clone();
        html! { <li><button type="button" {id} onclick={move |_| actions.open(overlay.clone())}>{ name }</button></li> }
    };
    let messages = actions.on(|actions| actions.details(Some(Details::Messages)));
    let compare = |kind: &Kind| {
        let (actions, kind) = (actions.clone(), *kind);
        let onclick = move |_| actions.show(Screen::Compare(kind));
        html! { <li><button type="button" id="compare" {onclick}>{ crate::text::compare::OPEN }</button></li> }
    };
    let clients = actions.on(|actions| actions.show(Screen::Clients));
    let undo = actions.on(|actions| {
        actions.close();
        actions.playback.undo();
    });
    let history = actions.on(|actions| actions.show(Screen::History));
    let beside = |name: &'static str, own: Details| {
        let actions = actions.clone();
        html! { <li class="phone"><button type="button" onclick={move |_| actions.details(Some(own))}>{ name }</button></li> }
    };
    let until = |goal: Goal| {
        let actions = actions.clone();
        let onclick = move |_| {
            actions.close();
            actions.playback.run_until(goal);
        };
        html! { <li><button type="button" {onclick}>{ clock::goal(goal, problem == Problem::Consensus) }</button></li> }
    };
    // A single value leaves nothing more to confirm.
    let offered = |goal: &Goal| problem != Problem::Consensus || !matches!(goal, Goal::Delivered(more) if *more > 1);
    let on_theme = {
        let actions = actions.clone();
        move |event: Event| {
            let place: Option<usize> = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok();
            if let Some(theme) = place.and_then(|place| THEMES.get(place)) {
                actions.dispatch(Action::Theme(*theme));
            }
        }
    };
    let on_lookahead = {
        let actions = actions.clone();
        move |event: Event| {
            let on = event.target_unchecked_into::<HtmlInputElement>().checked();
            actions.dispatch(Action::Lookahead(on.then_some(LookaheadStatus::Waiting)));
        }
    };
    let option = |(place, name): (usize, &'static str)| {
        html! { <option value={place.to_string()} selected={THEMES[place] == state.theme}>{ name }</option> }
    };
    html! {
        <Dialog key="more" title={words::MORE}>
            <ul class="action-list">
                if state.view.clock.changes > 0 {
                    <li class="phone"><button type="button" onclick={undo}>{ clock::UNDO }</button></li>
                }
                <li class="phone"><button type="button" onclick={history}>{ clock::HISTORY }</button></li>
                { beside(clock::PROPERTIES, Details::Properties) }
                { beside(clock::EVENTS, Details::Events) }
                <li><button type="button" id="clients" onclick={clients}>{ clock::CLIENTS }</button></li>
                { open("check", clock::CHECK, Overlay::Check) }
                { for Kind::of(&state.scenario).first().map(compare) }
                { open("all-settings", run::MORE, Overlay::Settings) }
                { open("partition", details::PARTITION, Overlay::Partition) }
                <li><button type="button" id="messages" onclick={messages}>{ details::MESSAGES }</button></li>
                if state.view.clock.branches.len() > 1 {
                    { open("branches", clock::TREE, Overlay::Branches) }
                }
                { open("keys", words::KEYS, Overlay::Keys) }
            </ul>
            <h3>{ words::UNTIL }</h3>
            <ul class="action-list">{ for GOALS.into_iter().filter(offered).map(until) }</ul>
            if problem != Problem::Broadcast {
                <label class="check">
                    <input type="checkbox" id="ahead" checked={state.lookahead.is_some()} onchange={on_lookahead} />{ words::LOOKAHEAD }
                </label>
            }
            <label class="row">
                <span>{ words::THEME }</span>
                <select id="theme" onchange={on_theme}>{ for words::THEMES.into_iter().enumerate().map(option) }</select>
            </label>
            <p class="row"><span>{ words::LANGUAGE }</span><span class="soft">{ words::TRANSLATION }</span></p>
        </Dialog>
    }
}
