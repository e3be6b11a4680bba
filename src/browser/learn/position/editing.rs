//! Connects the editor for *positions* (cluster states that the user types) to Yew. The editor's state survives
//! navigating to another screen, and its text is mirrored in the URL.

use crate::browser::navigation::router::save_to_history;
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::route::Page;
use consensus_position::edit::Spot;
use consensus_position::editor::Editor;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How long editing must pause before the URL is updated. Browsers limit the rate of such updates.
const URL_DEBOUNCE_MS: u32 = 300;

thread_local! {
    /// The editor's state. Input events change it directly, so fast typing does not have to wait for a render.
    static EDITOR: RefCell<Editor> = RefCell::default();
}

/// What gets the focus after the next render.
#[derive(Clone, Copy)]
pub(super) enum Focus {
    Selection,
    Choices,
    Text,
}

/// A handle with a snapshot of the editor for rendering, and methods that change the live editor.
#[derive(Clone)]
pub(super) struct Editing {
    pub snapshot: Rc<Editor>,
    cx: AppContext,
    rerender: UseForceUpdateHandle,
    focus: Rc<RefCell<Option<Focus>>>,
}

impl Editing {
    /// Changes the editor. The focus moves if `change` returns a target for it.
    pub(super) fn change(&self, change: impl FnOnce(&mut Editor) -> Option<Focus>) {
        if let Some(focus) = EDITOR.with_borrow_mut(change) {
            self.focus.replace(Some(focus));
        }
        sync_app_state(&self.cx);
        self.rerender.force_update();
    }

    /// Returns a listener that changes the editor, and leaves the focus alone.
    pub(super) fn on<E: 'static>(&self, change: impl Fn(&mut Editor, E) + 'static) -> Callback<E> {
        self.on_focusing(move |editor, event| {
            change(editor, event);
            None
        })
    }

    /// Returns a listener that calls [`Editing::change`].
    pub(super) fn on_focusing<E: 'static>(
        &self,
        change: impl Fn(&mut Editor, E) -> Option<Focus> + 'static,
    ) -> Callback<E> {
        let editing = self.clone();
        Callback::from(move |event| editing.change(|editor| change(editor, event)))
    }
}

/// Returns the DOM ID of the button for a node or a cell.
pub(super) fn button_id(spot: Spot) -> String {
    format!("spot-{}-{}", spot.row, spot.column.map_or(0, |column| column + 1))
}

/// Copies the editor's text to the application state, from which the URL is built.
fn sync_app_state(cx: &AppContext) {
    let (typed, is_valid) = EDITOR.with_borrow(|editor| (editor.text_for_address(), editor.current().is_some()));
    cx.update(|state: &mut ScreenState| {
        if let Screen::Page(Page::Position { text, asks }) = &mut state.screen {
            *text = Some(typed);
            // A question that does not parse opens in the editor. Leave question mode, so that the editor does not
            // disappear when the error is fixed.
            *asks &= is_valid;
        }
    });
}

/// Returns a handle to the editor. The first render loads `text`, if given; otherwise the previous contents remain.
#[hook]
pub fn use_editing(text: Option<&str>) -> Editing {
    let cx = use_app_context();
    let rerender = use_force_update();
    let focus = use_mut_ref(|| None);
    use_memo((), |()| {
        if let Some(text) = text {
            EDITOR.with_borrow_mut(|editor| editor.open(text));
        }
    });
    let editing = Editing { snapshot: Rc::new(EDITOR.with_borrow(Editor::clone)), cx: cx.clone(), rerender, focus };
    use_effect_with(cx.clone(), |cx| {
        sync_app_state(cx);
        save_to_history(cx);
    });
    use_effect_with(editing.snapshot.draft().text.clone(), |_| {
        let timer = Timeout::new(URL_DEBOUNCE_MS, move || save_to_history(&cx));
        move || drop(timer)
    });
    let focus = editing.focus.clone();
    use_effect(move || {
        let selector = match (focus.take(), EDITOR.with_borrow(Editor::spot)) {
            (Some(Focus::Selection), Some(spot)) => format!("#{}", button_id(spot)),
            (Some(Focus::Choices), _) => ".position-choices button".to_owned(),
            (Some(Focus::Text), _) => "#position-text".to_owned(),
            _ => return,
        };
        dom::focus(dom::find(&selector));
    });
    editing
}
