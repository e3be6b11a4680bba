//! The keys of the page, and the dialog that lists them and can switch them off.

use super::dialog::Dialog;
use crate::actions::Actions;
use crate::dom;
use crate::route::{Page, Pane};
use crate::state::{Overlay, Screen};
use consensus_engine::scenario::Verb;
use consensus_presentation::labels::dialog as words;
use consensus_presentation::player::Player;
use consensus_presentation::player::goal::Goal;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, document_element};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// The keys that also work on a slide without a run.
const SLIDE_KEYS: [&str; 6] = ["ArrowRight", "ArrowLeft", "PageDown", "PageUp", "p", "?"];

/// Reacts to keys. The arrow keys and a clicker go from one beat to the next. In a lesson, a clicker goes from step to step,
/// and so do the arrow keys while time stands still.
#[hook]
pub fn use_keys(actions: &Actions, embed: bool) {
    let actions = actions.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&document(), "keydown", options, move |event| {
            event.dyn_ref().into_iter().for_each(|event| handle(&actions, event, embed));
        });
        move || drop(listener)
    });
}

fn handle(actions: &Actions, event: &KeyboardEvent, embed: bool) {
    let state = actions.state();
    if !state.keys || state.overlay.is_some() {
        return;
    }
    if event.ctrl_key() || event.alt_key() || event.meta_key() || event.default_prevented() {
        return;
    }
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let inside =
        |selector: &str| target.as_ref().is_some_and(|target| target.closest(selector).ok().flatten().is_some());
    if !inside("#scrub") && inside("input:not([type=checkbox]), select, textarea, dialog, .popover") {
        return;
    }
    if event.key() == "/" && !embed {
        event.prevent_default();
        return actions.go(Page::Search(String::new()));
    }
    // Letters that follow "/" quickly arrive before the field has the focus.
    if matches!(state.screen, Screen::Page(Page::Search(_))) && event.key().trim().chars().count() == 1 {
        return dom::focus(dom::find(".search input"));
    }
    if let Some(progress) = state.lesson()
        && state.layout.pane == Pane::Stage
    {
        let asks = progress.asks();
        match event.key().as_str() {
            "PageDown" => return actions.next_step(progress.lesson.clone(), progress.step),
            "ArrowRight" if asks => return actions.next_step(progress.lesson.clone(), progress.step),
            "PageUp" | "ArrowLeft" if progress.step > 0 && (asks || event.key() == "PageUp") => {
                return actions.open_step(progress.lesson.clone(), progress.step - 1);
            }
            _ if asks => return,
            _ => {}
        }
    }
    let turns_slide = matches!(state.screen, Screen::Slide(_)) && SLIDE_KEYS.contains(&event.key().as_str());
    if !state.has_run() && !turns_slide {
        return;
    }
    let (playback, lecture) = (&actions.playback, state.lecture);
    match (event.key().as_str(), event.shift_key()) {
        (" ", _) if inside("button, a, [type=checkbox], [role=button], [role=tab]") => return,
        ("ArrowLeft" | "ArrowRight", _) if inside("[role=tablist]") => return,
        (" ", _) => playback.change(Player::toggle),
        ("ArrowRight", false) if inside("#scrub") && !lecture => playback.change(Player::step),
        ("ArrowLeft", false) if inside("#scrub") && !lecture => playback.change(Player::back),
        ("ArrowRight", _) => actions.next_beat(),
        ("ArrowLeft", _) => actions.previous_beat(),
        // Where the page is longer than the window, these keys scroll it.
        ("PageDown", _) if lecture || !scrolls() => actions.next_beat(),
        ("PageUp", _) if lecture || !scrolls() => actions.previous_beat(),
        (".", _) => playback.change(Player::step),
        (",", _) => playback.change(Player::back),
        ("Home", _) => playback.change(Player::home),
        ("End", _) => playback.change(Player::end),
        ("c", _) => {
            if let Some(node) = playback.view().cluster.leaders().first().map(|leader| leader.id) {
                actions.perform(Verb::Crash { node });
            }
        }
        ("l", _) => playback.change(|player| player.run_until(Goal::Leader)),
        ("z", _) => actions.undo(),
        ("p", _) => actions.update(|state| state.lecture = !lecture),
        ("?", _) => actions.open(Overlay::Keys),
        ("Escape", _) => {
            actions.details(None);
            actions.select(None);
        }
        _ => return,
    }
    event.prevent_default();
}

/// Returns whether the page is longer than the window.
fn scrolls() -> bool {
    let page = document_element();
    page.scroll_height() > page.client_height()
}

/// Returns the dialog. `on`: the page reacts to keys.
pub fn keys(actions: &Actions, on: bool) -> Html {
    let onchange = actions.handler(|actions, event| actions.update(|state| state.keys = dom::checked(&event)));
    let key = |(keys, effect): &(&'static str, &'static str)| {
        html! { <div><dt>{ *keys }</dt><dd>{ *effect }</dd></div> }
    };
    html! {
        <Dialog key="keys" title={words::KEYS}>
            <dl class="keys">{ for words::KEY_LIST.iter().chain([&("/", "search")]).map(key) }</dl>
            <label class="check">
                <input type="checkbox" checked={on} {onchange} />
                { words::KEYS_ON }
            </label>
        </Dialog>
    }
}
