//! The pop-up that says what a clicked part of the picture is: an entry, a stripe, a client or an outage.

use super::actions::layout::explain_event;
use super::playback::Playback;
use super::run::use_run;
use crate::browser::platform::context::{AppContext, store, use_app_context};
use crate::browser::widgets::glossary::{closest, position_popup};
use consensus_figures::spacetime;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_stage::descriptions;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use yewdux::use_store_value;

/// The store of the pop-up.
#[derive(Clone, Default)]
struct OpenDescription(Option<Description>);

store!(OpenDescription, OpenDescription::default());

#[derive(Clone, PartialEq)]
struct Description {
    text: String,
    /// The element that was clicked.
    anchor: Element,
    /// The event that committed the entry, which the space–time diagram can explain.
    commit_event: Option<u32>,
}

/// Pauses the run and describes the part of the picture that was clicked. Returns `false` if there is none.
///
/// An element describes itself with the attribute `data-description`. The entries of a log are looked up.
pub(crate) fn describe_clicked(cx: &AppContext, event: &MouseEvent) -> bool {
    let Some(anchor) = closest(event, "[data-description], .list > .cell, .stripes") else { return false };
    let playback = Playback::of(cx);
    let (text, commit_event) = match clicked_entry(&anchor, event) {
        None => (anchor.get_attribute("data-description"), None),
        Some((node, twin, index)) => {
            let text = playback.change(|player| player.describe_entry(node, twin, index));
            let is_committed = anchor.matches(".stripes, .confirmed, .unheard").unwrap_or(false);
            let commit_event = playback.read(|session, _| spacetime::confirmed_at(session, index));
            // The diagram shows a single run.
            let has_diagram = playback.query(|player| player.side_by_side().is_none());
            (text, if is_committed && has_diagram { commit_event } else { None })
        }
    };
    let Some(text) = text else { return false };
    playback.pause();
    cx.update(|open: &mut OpenDescription| open.0 = Some(Description { text, anchor, commit_event }));
    true
}

/// Returns the node, the twin and the log index of the entry under the pointer, in a tile or a segment of stripes.
fn clicked_entry(element: &Element, event: &MouseEvent) -> Option<(NodeId, usize, u64)> {
    let number = |element: &Element, name: &str| element.get_attribute(name)?.parse::<u64>().ok();
    let list = element.parent_element()?;
    let index = number(element, "data-index").or_else(|| {
        let count = number(element, "data-count")?;
        let bounds = element.get_bounding_client_rect();
        let offset = (f64::from(event.client_x()) - bounds.left()) / bounds.width() * count as f64;
        Some(number(element, "data-first")? + (offset as u64).min(count - 1))
    })?;
    Some((NodeId(number(&list, "data-node")? as u8), number(&list, "data-twin")? as usize, index))
}

/// Renders the pop-up while the run is paused. A click or a key elsewhere closes it.
#[component]
pub(crate) fn DescriptionPopup() -> Html {
    let cx = use_app_context();
    let run = use_run();
    let open = use_store_value::<OpenDescription>();
    let description = if run.view.clock.playing { None } else { open.0.clone() };
    let popup = use_node_ref();
    use_effect_with(description.clone(), {
        let (cx, popup) = (cx.clone(), popup.clone());
        move |description| {
            let listeners = description.as_ref().zip(popup.cast::<Element>()).map(|(description, popup)| {
                position_popup(&popup, &description.anchor);
                ["click", "keydown", "scroll"].map(|name| close_on(&cx, name))
            });
            move || drop(listeners)
        }
    });
    let is_broadcast = run.scenario.protocol.problem == Problem::Broadcast;
    let link = if is_broadcast { descriptions::SEE_DELIVERY } else { descriptions::SEE_COMMIT };
    html! {
        <div id="description" class="open-entry" aria-live="polite" ref={popup}>
            if let Some(Description { text, commit_event, .. }) = description {
                <p>
                    { text }
                    if let Some(event) = commit_event {
                        { " " }
                        <button type="button" class="link" onclick={cx.on_with(event, show_in_diagram)}>{ link }</button>
                    }
                </p>
            }
        </div>
    }
}

fn show_in_diagram(cx: &AppContext, event: u32) {
    close(cx);
    explain_event(cx, event);
}

fn close(cx: &AppContext) {
    cx.update(|open: &mut OpenDescription| open.0 = None);
}

/// Closes the pop-up at each event of this name, unless the event operates the pop-up or moves the focus towards it.
fn close_on(cx: &AppContext, name: &'static str) -> EventListener {
    let cx = cx.clone();
    EventListener::new_with_options(&document(), name, EventListenerOptions::run_in_capture_phase(), move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
        if key == "Escape" {
            // Close only the pop-up, not an open panel too.
            event.stop_propagation();
        } else if matches!(key.as_str(), "Tab" | "Shift") || closest(event, "#description").is_some() {
            return;
        }
        close(&cx);
    })
}
