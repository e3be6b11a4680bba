//! The keyboard shortcuts, and the dialog that lists them and can disable them.

use crate::browser::learn::actions::deck::{next_beat, previous_beat};
use crate::browser::learn::actions::lessons::{next_step, open_step};
use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::{Overlay, Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::platform::preferences::{self, Preferences};
use crate::browser::play::actions::changes::undo_change;
use crate::browser::play::actions::layout::{select_tool, set_details};
use crate::browser::play::actions::run::perform;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::dialog::Dialog;
use crate::route::{Page, Pane};
use consensus_presentation::player::Player;
use consensus_presentation::player::goal::Goal;
use consensus_simulation::scenario::Verb;
use consensus_views::labels::dialog as words;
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
pub fn use_keys(cx: &AppContext, embed: bool) {
    let cx = cx.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&document(), "keydown", options, move |event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                handle_key(&cx, event, embed);
            }
        });
        move || drop(listener)
    });
}

fn handle_key(cx: &AppContext, event: &KeyboardEvent, embed: bool) {
    let state = cx.get::<ScreenState>();
    if !cx.get::<Preferences>().shortcuts_enabled || state.overlay.is_some() {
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
        return navigate(cx, Page::Search(String::new()));
    }
    // Characters typed right after "/" can arrive before the search box has the focus.
    if matches!(state.screen, Screen::Page(Page::Search(_))) && event.key().trim().chars().count() == 1 {
        return dom::focus(dom::find(".search input"));
    }

    if let Some(progress) = state.lesson()
        && state.layout.pane == Pane::Stage
    {
        let awaits_answer = progress.awaits_answer();
        let next_step = || next_step(cx, progress.lesson.clone(), progress.step);
        let previous_step = || open_step(cx, progress.lesson.clone(), progress.step - 1);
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
        handle_playback_key(cx, event, state.lecture_mode);
    }
}

/// Handles the shortcuts that control a run or a presentation.
fn handle_playback_key(cx: &AppContext, event: &KeyboardEvent, is_presenting: bool) {
    let playback = &Playback::of(cx);
    // On the timeline slider, the arrow keys move by one event instead of one beat.
    let moves_by_event = target_is_in(event, "#scrub") && !event.shift_key() && !is_presenting;
    match event.key().as_str() {
        " " if target_is_in(event, "button, a, [type=checkbox], [role=button], [role=tab]") => return,
        "ArrowLeft" | "ArrowRight" if target_is_in(event, "[role=tablist]") => return,
        " " => playback.change(Player::toggle),
        "ArrowRight" if moves_by_event => playback.change(Player::step),
        "ArrowLeft" if moves_by_event => playback.change(Player::back),
        "ArrowRight" => next_beat(cx),
        "ArrowLeft" => previous_beat(cx),
        // Outside a presentation, these keys keep their default behaviour if the page can scroll.
        "PageDown" if is_presenting || !page_is_scrollable() => next_beat(cx),
        "PageUp" if is_presenting || !page_is_scrollable() => previous_beat(cx),
        "." => playback.change(Player::step),
        "," => playback.change(Player::back),
        "Home" => playback.change(Player::home),
        "End" => playback.change(Player::end),
        "c" => {
            let view = playback.view();
            let shown = view.lanes.iter().find(|lane| lane.is_active).map_or(&view, |lane| &lane.view);
            if let Some(node) = shown.cluster.leaders().first().map(|leader| leader.id) {
                perform(cx, Verb::Crash { node });
            }
        }
        "l" => playback.change(|player| player.run_until(Goal::Leader)),
        "z" => undo_change(cx),
        "p" => cx.update(|state: &mut ScreenState| state.lecture_mode = !is_presenting),
        "?" => open_overlay(cx, Overlay::Keys),
        "Escape" => {
            set_details(cx, None);
            select_tool(cx, None);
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
pub(super) fn keys(cx: &AppContext, enabled: bool) -> Html {
    let onchange = cx.handler(|cx, event| {
        preferences::change(cx, |preferences| preferences.shortcuts_enabled = dom::checked(&event))
    });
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
