//! Everything that is needed rarely: branches, goals, the look-ahead, colours and keys.

use super::dialog::Dialog;
use super::licences::Licences;
use crate::actions::Actions;
use crate::dom;
use crate::route::Pane;
use crate::state::{LookaheadStatus, Making, Overlay, Screen, State, Theme};
use consensus_engine::protocol::Problem;
use consensus_position::internal::Position;
use consensus_presentation::compare::Kind;
use consensus_presentation::details::Details;
use consensus_presentation::labels::dialog as words;
use consensus_presentation::player::goal::{GOALS, Goal};
use consensus_presentation::{details, setup, timeline};
use yew::prelude::*;

const THEMES: [Theme; 3] = [Theme::System, Theme::Light, Theme::Dark];

/// Opens the present moment of the run as a position, or says why it has none.
fn edit_state(actions: &Actions) {
    actions.close();
    match actions.playback.read(|session, _| Position::of_run(session.world())) {
        Ok(position) => actions.edit_position(position.to_string()),
        Err(sentence) => actions.refuse(sentence),
    }
}

/// Returns the dialog.
pub fn more(actions: &Actions, state: &State) -> Html {
    let problem = state.scenario.protocol.problem;
    let open = |id: &'static str, name: &'static str, overlay: Overlay| {
        html! { <li><button type="button" {id} onclick={actions.on_with(overlay, Actions::open)}>{ name }</button></li> }
    };
    let messages = actions.on(|actions| actions.details(Some(Details::Messages)));
    let compare = |kind: &Kind| {
        let onclick = actions.on_with(Pane::Compare(*kind), Actions::show);
        html! { <li><button type="button" id="compare" {onclick}>{ consensus_presentation::compare::words::OPEN }</button></li> }
    };
    let clients = actions.on(|actions| actions.show(Pane::Clients));
    let network_step = actions.playback.read(|session, _| setup::network_step(session.world()));
    let making = actions.on(|actions| actions.set_making(Some(Making::default())));
    let diagram = actions.on(|actions| actions.show(Pane::Diagram));
    let beside = |name: &'static str, own: Details| {
        html! { <li class="phone"><button type="button" onclick={actions.on_with(Some(own), Actions::details)}>{ name }</button></li> }
    };
    let until = |goal: Goal| {
        let onclick = actions.on_with(goal, |actions, goal| {
            actions.close();
            actions.playback.change(|player| player.run_until(goal));
        });
        html! { <li><button type="button" {onclick}>{ timeline::words::goal(goal, problem) }</button></li> }
    };
    // A single value leaves nothing more to confirm.
    let offered = |goal: &Goal| problem != Problem::Consensus || !matches!(goal, Goal::Delivered(more) if *more > 1);
    let on_theme = actions.handler(|actions, event: Event| {
        let place: Option<usize> = dom::value(&event).parse().ok();
        if let Some(theme) = place.and_then(|place| THEMES.get(place)) {
            actions.update(|state| state.theme = *theme);
        }
    });
    let on_lookahead = actions.handler(|actions, event: Event| {
        let on = dom::checked(&event);
        actions.update(|state| state.lookahead = on.then_some(LookaheadStatus::Waiting));
    });
    let option = |(place, name): (usize, &'static str)| {
        html! { <option value={place.to_string()} selected={THEMES[place] == state.theme}>{ name }</option> }
    };
    html! {
        <Dialog key="more" title={words::MORE}>
            <ul class="action-list">
                if let Some(undo) = super::changes::undo_without_run_line(actions, state, "") {
                    <li class="phone">{ undo }</li>
                }
                <li class="phone"><button type="button" onclick={diagram}>{ timeline::words::DIAGRAM }</button></li>
                { beside(timeline::words::PROPERTIES, Details::Properties) }
                { beside(timeline::words::EVENTS, Details::Events) }
                <li><button type="button" id="clients" onclick={clients}>{ timeline::words::CLIENTS }</button></li>
                { open("check", timeline::words::CHECK, Overlay::Check) }
                { for Kind::of(&state.scenario).first().map(compare) }
                // The answers to a position would solve the tasks of a lesson or a challenge.
                if state.activity().is_none() && Position::suits(state.scenario.protocol.id) {
                    <li><button type="button" id="edit-state" onclick={actions.on(edit_state)}>{ crate::places::words::EDIT_STATE }</button></li>
                }
                { open("all-settings", setup::words::MORE, Overlay::Settings) }
                { open("partition", details::words::PARTITION, Overlay::Partition) }
                if let Some(verb) = network_step && state.activity().is_none() {
                    <li>{ super::network::step_button(actions, &verb, None, "") }</li>
                }
                <li><button type="button" id="messages" onclick={messages}>{ details::words::MESSAGES }</button></li>
                if state.view.clock.branches.len() > 1 {
                    { open("branches", timeline::words::TREE, Overlay::Branches) }
                }
                if matches!(state.screen, Screen::Run) {
                    <li><button type="button" id="making" onclick={making}>{ crate::places::words::MAKE }</button></li>
                }
                { open("keys", words::KEYS, Overlay::Keys) }
                if let Some(button) = super::liars::explained_button(actions, "lie") && matches!(state.screen, Screen::Run) {
                    <li>{ button }</li>
                }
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
            <Licences />
        </Dialog>
    }
}
