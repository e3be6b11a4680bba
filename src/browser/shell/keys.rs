//! The keyboard shortcuts, and the dialog that lists them and can disable them.

use crate::browser::navigation::state::{Overlay, Screen};
use crate::browser::platform::dom;
use crate::browser::play::actions::run::Actions;
use crate::browser::widgets::dialog::Dialog;
use crate::route::{Page, Pane};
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
    // Leave keys to text inputs, menus and dialogs. The timeline slider (`#scrub`) is handled below.
    if !target_is_in(event, "#scrub")
        && target_is_in(event, "input:not([type=checkbox]), select, textarea, dialog, .popover")
    {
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
        let awaits_answer = progress.awaits_answer();
        let next_step = || actions.next_step(progress.lesson.clone(), progress.step);
        let previous_step = || actions.open_step(progress.lesson.clone(), progress.step - 1);
        match event.key().as_str() {
            "PageDown" => return next_step(),
            "ArrowRight" if awaits_answer => return next_step(),
            "PageUp" if progress.step > 0 => return previous_step(),
            "ArrowLeft" if progress.step > 0 && awaits_answer => return previous_step(),
            _ if awaits_answer => return,
            _ => {}
        }
    }

    let is_slide_key = matches!(state.screen, Screen::Slide(_)) && SLIDE_KEYS.contains(&event.key().as_str());
    if state.has_run() || is_slide_key {
        handle_playback_key(actions, event, state.lecture_mode);
    }
}

/// Handles the shortcuts that control a run or a presentation.
fn handle_playback_key(actions: &Actions, event: &KeyboardEvent, is_presenting: bool) {
    let playback = &actions.playback;
    // On the timeline slider, the arrow keys move by one event instead of one beat.
    let moves_by_event = target_is_in(event, "#scrub") && !event.shift_key() && !is_presenting;
    match event.key().as_str() {
        " " if target_is_in(event, "button, a, [type=checkbox], [role=button], [role=tab]") => return,
        "ArrowLeft" | "ArrowRight" if target_is_in(event, "[role=tablist]") => return,
        " " => playback.change(Player::toggle),
        "ArrowRight" if moves_by_event => playback.change(Player::step),
        "ArrowLeft" if moves_by_event => playback.change(Player::back),
        "ArrowRight" => actions.next_beat(),
        "ArrowLeft" => actions.previous_beat(),
        // Outside a presentation, these keys keep their default behaviour if the page can scroll.
        "PageDown" if is_presenting || !page_is_scrollable() => actions.next_beat(),
        "PageUp" if is_presenting || !page_is_scrollable() => actions.previous_beat(),
        "." => playback.change(Player::step),
        "," => playback.change(Player::back),
        "Home" => playback.change(Player::home),
        "End" => playback.change(Player::end),
        "c" => {
            if let Some(node) = playback.view().cluster.leaders().first().map(|leader| leader.id) {
                actions.perform(Verb::Crash { node });
            }
        }
        "l" => playback.change(|player| player.run_until(Goal::Leader)),
        "z" => actions.undo(),
        "p" => actions.update(|state| state.lecture_mode = !is_presenting),
        "?" => actions.open(Overlay::Keys),
        "Escape" => {
            actions.set_details(None);
            actions.select(None);
        }
        _ => return,
    }
    event.prevent_default();
}

/// Returns whether the key was pressed within an element that matches `selector`.
fn target_is_in(event: &KeyboardEvent, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(selector).ok().flatten().is_some())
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
