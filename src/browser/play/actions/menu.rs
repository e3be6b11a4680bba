//! Opens and closes the menu of a node, a link or a message. The run stands still while one is open.

use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::context::{AppContext, store};
use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::glossary::closest;
use consensus_presentation::controls::menu::Target;
use consensus_views::geometry::Rect;
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use yewdux::use_store_value;

/// The store of the pop-up.
#[derive(Clone, Default)]
pub(crate) struct OpenMenu(pub Option<Opened>);

store!(OpenMenu, OpenMenu::default());

/// An open menu.
#[derive(Clone, PartialEq)]
pub(crate) struct Opened {
    pub target: Target,
    /// What was clicked, in the coordinates of the window.
    pub anchor: Rect,
    /// The element that had the focus.
    pub opener: Option<Element>,
    pub was_playing: bool,
    /// The [visit](ScreenState::visit) to which it belongs.
    pub visit: u32,
}

/// Pauses the run, and opens the menu of `target` beside `anchor`.
pub(crate) fn open(cx: &AppContext, target: Target, anchor: Rect) {
    close(cx);
    let playback = Playback::of(cx);
    let opener = document().active_element();
    let opened =
        Opened { target, anchor, opener, was_playing: playback.playing(), visit: cx.get::<ScreenState>().visit };
    playback.pause();
    cx.update(|menu: &mut OpenMenu| menu.0 = Some(opened));
}

/// Opens the menu of `target` beside the button that was clicked.
pub(crate) fn open_at_button(cx: &AppContext, target: Target, event: &MouseEvent) {
    let Some(button) = closest(event, "button") else { return };
    let bounds = button.get_bounding_client_rect();
    // Safari does not focus a button that is clicked.
    dom::focus(button.dyn_into().ok());
    open(cx, target, Rect::new(bounds.x(), bounds.y(), bounds.width(), bounds.height()));
}

/// Closes the menu, and lets the run play on if it was playing.
pub(crate) fn close(cx: &AppContext) {
    let Some(opened) = cx.get::<OpenMenu>().0.clone() else { return };
    cx.update(|menu: &mut OpenMenu| menu.0 = None);
    if opened.was_playing && opened.visit == cx.get::<ScreenState>().visit {
        Playback::of(cx).play();
    }
}

/// Returns the target of the open menu, and renders the component again when it changes.
#[hook]
pub fn use_target() -> Option<Target> {
    use_store_value::<OpenMenu>().0.as_ref().map(|opened| opened.target)
}
