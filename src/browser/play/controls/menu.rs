//! The pop-up with the actions on a node, a link or a message.

use super::{byzantine, command};
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::dom;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::menu::{OpenMenu, Opened, close};
use crate::browser::play::actions::run::intervene_together;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::glossary::closest;
use consensus_narration::details::Details;
use consensus_presentation::controls::menu::{Choice, Effect, Menu, Target};
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Rect;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, document_element, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;
use yewdux::use_store_value;

const POPUP: &str = "#actions";
/// The gap between the pop-up and its target, and between it and the edge of the window, px.
const GAP: f64 = 8.0;
/// The smallest width at which the pop-up still opens to the right of its target, px.
const MIN_WIDTH: f64 = 190.0;

fn choose(cx: &AppContext, effect: Effect) {
    match effect {
        Effect::Act(actions) => {
            close(cx);
            intervene_together(cx, &actions);
        }
        Effect::Open(target) => {
            // The clicked button is about to disappear.
            dom::focus(dom::find(POPUP));
            cx.update(|menu: &mut OpenMenu| menu.0.iter_mut().for_each(|opened| opened.target = target));
        }
        Effect::Inspect(details) => {
            close(cx);
            // A message would be gone before it is read.
            if !matches!(details, Details::Node(_)) {
                Playback::of(cx).pause();
            }
            set_details(cx, Some(details));
        }
    }
}

/// Renders the pop-up if a menu is open, and closes one whose target has gone.
#[component]
pub(crate) fn MenuPopup() -> Html {
    let cx = use_app_context();
    let run = use_run();
    let visit = use_store_value::<ScreenState>().visit;
    let opened = use_store_value::<OpenMenu>().0.clone();
    let current = opened.as_ref().filter(|opened| opened.visit == visit);
    let menu = current.and_then(|opened| Menu::of(&run, opened.target, &run.options.task_verbs));
    use_effect_with(opened.is_some() && menu.is_none(), move |is_outdated| {
        if *is_outdated {
            close(&cx);
        }
    });
    html! {
        if let Some((opened, menu)) = opened.zip(menu) {
            <Popup {opened} {menu} />
        }
    }
}

#[derive(PartialEq, Properties)]
struct PopupProps {
    opened: Opened,
    menu: Menu,
}

#[component]
fn Popup(PopupProps { opened, menu }: &PopupProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let element = use_node_ref();
    use_effect_with((opened.anchor, menu.clone()), {
        let element = element.clone();
        move |&(anchor, _)| {
            let place_popup = move || element.cast::<Element>().iter().for_each(|popup| place(popup, anchor));
            place_popup();
            let listener = EventListener::new(&window(), "resize", move |_| place_popup());
            move || drop(listener)
        }
    });
    use_effect_with(opened.anchor, {
        let (cx, element, opener) = (cx.clone(), element.clone(), opened.opener.clone());
        move |_| {
            // If a button had the focus, pressing Enter twice would crash the node.
            dom::focus(element.cast());
            let listeners = [close_on_click(&cx), close_on_key(&cx, opener)];
            move || drop(listeners)
        }
    });

    let button = |Choice { label, effect }: &Choice| {
        let class = match effect {
            Effect::Open(Target::Message(_)) => Some("opens long"),
            Effect::Open(_) => Some("opens"),
            Effect::Act(_) | Effect::Inspect(_) => None,
        };
        let key = format!("{effect:?}");
        html! { <button type="button" {key} {class} onclick={cx.on_with(effect.clone(), choose)}>{ label }</button> }
    };
    let byzantine = if let Target::MoreOf(node) = opened.target { byzantine_button(&cx, &run, node) } else { None };
    html! {
        <div id="actions" class="popover" role="dialog" aria-labelledby="actions-title" tabindex="-1" ref={element}>
            <h2 id="actions-title">{ &menu.title }</h2>
            if let Some(note) = &menu.note {
                <p>{ note }</p>
            }
            <div class="options">{ for menu.choices.iter().map(button) }</div>
            if let Some(button) = byzantine {
                <div class="action-list" onclick={cx.on(close)}>{ button }</div>
            }
            if let Some(node) = menu.recipient {
                { command::field(&run, Some(node)) }
            }
        </div>
    }
}

/// Renders the button that configures a Byzantine node or, if there is none, makes the leader Byzantine.
fn byzantine_button(cx: &AppContext, run: &Run, node: NodeId) -> Option<Html> {
    let world = run.world();
    let has_byzantine_nodes = world.scenario().setup().has_byzantine_nodes();
    let is_eligible =
        if has_byzantine_nodes { world.byzantine_nodes().contains(node) } else { world.leadership(node).is_some() };
    if is_eligible && run.options.node_offers_byzantine {
        byzantine::explained_button(cx, run, "lie-node")
    } else {
        None
    }
}

/// Puts the pop-up to the right of `anchor`, or else to its left. It stays within the window, and off the logs if it
/// can.
fn place(popup: &Element, anchor: Rect) {
    let root = document_element();
    let (window_width, window_height) = (f64::from(root.client_width()), f64::from(root.client_height()));
    let space_on_left = anchor.x - 2.0 * GAP;
    let logs = dom::find::<Element>(".rows :is(.list, .attempts)").map(|logs| logs.get_bounding_client_rect().x());
    let can_spare_logs = |logs: &f64| space_on_left.max(logs - anchor.right() - 2.0 * GAP) >= MIN_WIDTH;
    let space_on_right = logs.filter(can_spare_logs).unwrap_or(window_width) - anchor.right() - 2.0 * GAP;
    let is_on_right = space_on_right >= MIN_WIDTH.min(space_on_left);
    let space = if is_on_right { space_on_right } else { space_on_left };
    dom::set_style(popup, "max-width", &format!("{:.0}px", space.max(MIN_WIDTH)));

    let size = popup.get_bounding_client_rect();
    let left = if is_on_right { anchor.right() + GAP } else { anchor.x - GAP - size.width() };
    let left = left.min(window_width - size.width() - GAP).max(GAP);
    let top = anchor.y.min(window_height - size.height() - GAP).max(GAP);
    dom::set_style(popup, "left", &format!("{left:.0}px"));
    dom::set_style(popup, "top", &format!("{top:.0}px"));
}

/// Closes the pop-up at a click outside it.
fn close_on_click(cx: &AppContext) -> EventListener {
    let cx = cx.clone();
    EventListener::new_with_options(&document(), "click", EventListenerOptions::run_in_capture_phase(), move |event| {
        if closest(event, POPUP).is_some() {
            return;
        }
        // The ring is full of links, and a click that only dismisses one menu must not open the next. The play button
        // already does what closing would.
        let is_on_picture = closest(event, ".stage").is_some() && closest(event, "button").is_none();
        let resumes = closest(event, ".play").is_some() && cx.get::<OpenMenu>().0.iter().any(|menu| menu.was_playing);
        if is_on_picture || resumes || closest(event, ".node[aria-expanded=true]").is_some() {
            event.stop_propagation();
        }
        close(&cx);
    })
}

/// Closes the pop-up at the Escape key, and keeps the Tab key within it.
fn close_on_key(cx: &AppContext, opener: Option<Element>) -> EventListener {
    let cx = cx.clone();
    let options = EventListenerOptions { phase: gloo::events::EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        let step = match event.key().as_str() {
            "Escape" => {
                // Close only the pop-up, not an open panel too.
                event.stop_propagation();
                dom::focus(opener.clone().and_then(|opener| opener.dyn_into().ok()));
                return close(&cx);
            }
            "Tab" if event.shift_key() => -1,
            "ArrowUp" => -1,
            "Tab" | "ArrowDown" => 1,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        move_focus(step);
    })
}

/// Focuses the next or, for a `step` of -1, the previous control of the pop-up.
fn move_focus(step: i32) {
    let Ok(controls) = document().query_selector_all(&format!("{POPUP} :is(button, input)")) else { return };
    let count = controls.length() as i32;
    let focused = document().active_element();
    let current = (0..count).find(|index| controls.item(*index as u32).as_ref() == focused.as_deref());
    let next = current.map_or(step.min(0), |index| index + step).rem_euclid(count.max(1));
    dom::focus(controls.item(next as u32).and_then(|control| control.dyn_into::<HtmlElement>().ok()));
}
