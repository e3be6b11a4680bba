//! The keyboard shortcuts, and the dialog that lists them and can disable them.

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

/// Installs the shortcuts. The arrow keys and Page Up/Down, which presentation remotes send, move between beats (the
/// narrated steps of a run). In a lesson, Page Up/Down move between its steps instead, as do the arrow keys while a
/// question awaits an answer.
#[hook]
pub fn use_keys(actions: &Actions, embed: bool) {
    let actions = actions.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&document(), "keydown", options, move |event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                handle_key(&actions, event, embed);
            }
        });
        move || drop(listener)
    });
}

fn handle_key(actions: &Actions, event: &KeyboardEvent, embed: bool) {
    let state = actions.state();
    if !state.shortcuts_enabled || state.overlay.is_some() {
        return;
    }
    if event.ctrl_key() || event.alt_key() || event.meta_key() || event.default_prevented() {
        return;
    }
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let target_is_in =
        |selector: &str| target.as_ref().is_some_and(|target| target.closest(selector).ok().flatten().is_some());
    // Leave keys to text inputs, menus and dialogs. The timeline slider (`#scrub`) is handled below.
    if !target_is_in("#scrub") && target_is_in("input:not([type=checkbox]), select, textarea, dialog, .popover") {
        return;
    }
    if event.key() == "/" && !embed {
        event.prevent_default();
        return actions.navigate(Page::Search(String::new()));
    }
    // Characters typed right after "/" can arrive before the search box has the focus.
    if matches!(state.screen, Screen::Page(Page::Search(_))) && event.key().trim().chars().count() == 1 {
        return dom::focus(dom::find(".search input"));
    }
    if let Some(progress) = state.lesson()
        && state.layout.pane == Pane::Stage
    {
        let awaits_answer = progress.asks();
        match event.key().as_str() {
            "PageDown" => return actions.next_step(progress.lesson.clone(), progress.step),
            "ArrowRight" if awaits_answer => return actions.next_step(progress.lesson.clone(), progress.step),
            "PageUp" | "ArrowLeft" if progress.step > 0 && (awaits_answer || event.key() == "PageUp") => {
                return actions.open_step(progress.lesson.clone(), progress.step - 1);
            }
            _ if awaits_answer => return,
            _ => {}
        }
    }
    let is_slide_key = matches!(state.screen, Screen::Slide(_)) && SLIDE_KEYS.contains(&event.key().as_str());
    if !state.has_run() && !is_slide_key {
        return;
    }
    let playback = &actions.playback;
    let is_presenting = state.lecture_mode;
    match (event.key().as_str(), event.shift_key()) {
        (" ", _) if target_is_in("button, a, [type=checkbox], [role=button], [role=tab]") => return,
        ("ArrowLeft" | "ArrowRight", _) if target_is_in("[role=tablist]") => return,
        (" ", _) => playback.change(Player::toggle),
        ("ArrowRight", false) if target_is_in("#scrub") && !is_presenting => playback.change(Player::step),
        ("ArrowLeft", false) if target_is_in("#scrub") && !is_presenting => playback.change(Player::back),
        ("ArrowRight", _) => actions.next_beat(),
        ("ArrowLeft", _) => actions.previous_beat(),
        // Outside a presentation, these keys keep their default behaviour if the page can scroll.
        ("PageDown", _) if is_presenting || !page_is_scrollable() => actions.next_beat(),
        ("PageUp", _) if is_presenting || !page_is_scrollable() => actions.previous_beat(),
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
        ("p", _) => actions.update(|state| state.lecture_mode = !is_presenting),
        ("?", _) => actions.open(Overlay::Keys),
        ("Escape", _) => {
            actions.set_details(None);
            actions.select(None);
        }
        _ => return,
    }
    event.prevent_default();
}

/// Returns whether the page is longer than the window.
fn page_is_scrollable() -> bool {
    let page = document_element();
    page.scroll_height() > page.client_height()
}

/// Renders the dialog that lists the shortcuts, with a checkbox for whether they are `enabled`.
pub fn keys(actions: &Actions, enabled: bool) -> Html {
    let onchange =
        actions.handler(|actions, event| actions.update(|state| state.shortcuts_enabled = dom::checked(&event)));
    let key = |(keys, effect): &(&'static str, &'static str)| {
        html! { <div><dt>{ *keys }</dt><dd>{ *effect }</dd></div> }
    };
    html! {
        <Dialog key="keys" title={words::KEYS}>
            <dl class="keys">{ for words::KEY_LIST.iter().chain([&("/", "search")]).map(key) }</dl>
            <label class="check">
                <input type="checkbox" checked={enabled} {onchange} />
                { words::KEYS_ON }
            </label>
        </Dialog>
    }
}
