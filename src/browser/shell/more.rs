//! The *More* dialog, a menu of rarely used features: further panels, running until a goal, the look-ahead search, the
//! colour theme and the keyboard shortcuts.

use super::licences::Licences;
use crate::browser::navigation::sections;
use crate::browser::navigation::state::{Authoring, LookaheadStatus, Overlay, Screen, State, Theme};
use crate::browser::platform::dom;
use crate::browser::play::actions::run::Actions;
use crate::browser::play::controls::{byzantine, changes, network};
use crate::browser::widgets::dialog::Dialog;
use crate::route::Pane;
use consensus_engine::protocol::Problem;
use consensus_position::internal::Position;
use consensus_presentation::compare::Kind;
use consensus_presentation::details::{self, Details};
use consensus_presentation::labels::dialog as words;
use consensus_presentation::player::goal::{GOALS, Goal};
use consensus_presentation::{setup, timeline};
use yew::prelude::*;

const THEMES: [Theme; 3] = [Theme::System, Theme::Light, Theme::Dark];

/// Opens the run's current state in the editor for positions (states that a user can type), or shows why it cannot.
fn edit_state(actions: &Actions) {
    actions.close();
    match actions.playback.read(|session, _| Position::capture(session.world())) {
        Ok(position) => actions.edit_position(position.to_string()),
        Err(error) => actions.show_error(error),
    }
}

/// Renders the dialog.
pub fn more(actions: &Actions, state: &State) -> Html {
    let problem = state.scenario.protocol.problem;
    let on_lookahead = actions.handler(|actions, event: Event| {
        let is_enabled = dom::checked(&event);
        actions.update(|state| state.lookahead = is_enabled.then_some(LookaheadStatus::Waiting));
    });
    html! {
        <Dialog key="more" title={words::MORE}>
            { feature_list(actions, state) }
            <h3>{ words::UNTIL }</h3>
            { goal_list(actions, problem) }
            if problem != Problem::Broadcast {
                <label class="check">
                    <input type="checkbox" id="ahead" checked={state.lookahead.is_some()} onchange={on_lookahead} />
                    { words::LOOKAHEAD }
                </label>
            }
            { theme_menu(actions, state) }
            <p class="row"><span>{ words::LANGUAGE }</span><span class="soft">{ words::TRANSLATION }</span></p>
            <Licences />
        </Dialog>
    }
}

/// Renders the buttons that open panels and tools. Items with the class `phone` appear only on narrow screens.
fn feature_list(actions: &Actions, state: &State) -> Html {
    let overlay_item = |id: &'static str, name: &'static str, overlay: Overlay| {
        html! {
            <li><button type="button" {id} onclick={actions.on_with(overlay, Actions::open)}>{ name }</button></li>
        }
    };
    let show_messages = actions.on(|actions| actions.set_details(Some(Details::Messages)));
    let compare_item = |kind: &Kind| {
        let onclick = actions.on_with(Pane::Compare(*kind), Actions::show_pane);
        html! {
            <li>
                <button type="button" id="compare" {onclick}>{ consensus_presentation::compare::words::OPEN }</button>
            </li>
        }
    };
    let show_clients = actions.on(|actions| actions.show_pane(Pane::Clients));
    let network_step = actions.playback.read(|session, _| setup::network_step(session.world()));
    let start_authoring = actions.on(|actions| actions.set_authoring(Some(Authoring::default())));
    let show_diagram = actions.on(|actions| actions.show_pane(Pane::Diagram));
    let panel_item = |name: &'static str, panel: Details| {
        html! {
            <li class="phone">
                <button type="button" onclick={actions.on_with(Some(panel), Actions::set_details)}>{ name }</button>
            </li>
        }
    };

    html! {
        <ul class="action-list">
            if let Some(undo) = changes::undo_without_run_line(actions, state, "") {
                <li class="phone">{ undo }</li>
            }
            <li class="phone">
                <button type="button" onclick={show_diagram}>{ timeline::words::DIAGRAM }</button>
            </li>
            { panel_item(timeline::words::PROPERTIES, Details::Properties) }
            { panel_item(timeline::words::EVENTS, Details::Events) }
            <li><button type="button" id="clients" onclick={show_clients}>{ timeline::words::CLIENTS }</button></li>
            { overlay_item("check", timeline::words::CHECK, Overlay::Check) }
            { for Kind::of(&state.scenario).first().map(compare_item) }
            // The position editor's analysis would give away the solution of a lesson or challenge.
            if state.activity().is_none() && Position::supports_protocol(state.scenario.protocol.id) {
                <li>
                    <button type="button" id="edit-state" onclick={actions.on(edit_state)}>
                        { sections::words::EDIT_STATE }
                    </button>
                </li>
            }
            { overlay_item("all-settings", setup::words::MORE, Overlay::Settings) }
            { overlay_item("partition", details::words::PARTITION, Overlay::Partition) }
            if let Some(verb) = network_step && state.activity().is_none() {
                <li>{ network::step_button(actions, &verb, None, "") }</li>
            }
            <li>
                <button type="button" id="messages" onclick={show_messages}>{ details::words::MESSAGES }</button>
            </li>
            if state.view.clock.branches.len() > 1 {
                { overlay_item("branches", timeline::words::TREE, Overlay::Branches) }
            }
            if matches!(state.screen, Screen::Run) {
                <li>
                    <button type="button" id="making" onclick={start_authoring}>
                        { sections::words::MAKE }
                    </button>
                </li>
            }
            { overlay_item("keys", words::KEYS, Overlay::Keys) }
            if let Some(button) = byzantine::explained_button(actions, "lie")
                && matches!(state.screen, Screen::Run) {
                <li>{ button }</li>
            }
        </ul>
    }
}

/// Renders the buttons that run the simulation until it reaches a goal.
fn goal_list(actions: &Actions, problem: Problem) -> Html {
    let goal_item = |goal: Goal| {
        let onclick = actions.on_with(goal, |actions, goal| {
            actions.close();
            actions.playback.change(|player| player.run_until(goal));
        });
        html! { <li><button type="button" {onclick}>{ timeline::words::goal(goal, problem) }</button></li> }
    };
    // Single-value consensus decides once, so it can never reach a goal of several deliveries.
    let is_offered =
        |goal: &Goal| problem != Problem::Consensus || !matches!(goal, Goal::Delivered(count) if *count > 1);

    html! {
        <ul class="action-list">{ for GOALS.into_iter().filter(is_offered).map(goal_item) }</ul>
    }
}

/// Renders the menu of colour themes.
fn theme_menu(actions: &Actions, state: &State) -> Html {
    let on_theme = actions.handler(|actions, event: Event| {
        let index: Option<usize> = dom::value(&event).parse().ok();
        if let Some(theme) = index.and_then(|index| THEMES.get(index)) {
            actions.update(|state| state.theme = *theme);
        }
    });
    let theme_option = |(index, name): (usize, &'static str)| {
        html! { <option value={index.to_string()} selected={THEMES[index] == state.theme}>{ name }</option> }
    };

    html! {
        <label class="row">
            <span>{ words::THEME }</span>
            <select id="theme" onchange={on_theme}>
                { for words::THEMES.into_iter().enumerate().map(theme_option) }
            </select>
        </label>
    }
}
