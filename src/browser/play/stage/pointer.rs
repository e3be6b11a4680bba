//! Handles the pointer on the *stage*, the view of the nodes. Links and moving messages are drawn on a canvas, so they
//! are found by hit testing.

use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::menu;
use crate::browser::play::actions::run::perform;
use crate::browser::play::actions::screens::resume_playback;
use crate::browser::play::canvas::{Press, Shared};
use crate::browser::play::description::describe_clicked;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::glossary::closest;
use consensus_simulation::scenario::Verb;
use consensus_views::geometry::{Point, Rect};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The elements that handle the pointer themselves.
const CONTROLS: &str = "button, .node, .tray, [data-description], .list";
/// The size of the area around the pointer that a menu leaves uncovered, px.
const TARGET_SIZE: f64 = 32.0;

/// The handlers of the stage's pointer events.
#[derive(Clone)]
pub(super) struct PointerHandlers {
    pub cx: AppContext,
    pub shared: Rc<Shared>,
    /// The element that layout coordinates are relative to.
    pub rows: NodeRef,
    /// Whether the user is asked to click a node. Nothing else responds then.
    pub is_picking_node: bool,
}

impl PointerHandlers {
    /// Returns a handler that notes what is under the pointer. A message has moved on by the time of the click.
    pub(super) fn on_press(&self) -> Callback<PointerEvent> {
        let handlers = self.clone();
        Callback::from(move |event: PointerEvent| {
            let press = handlers.position_on_canvas(&event).map(|at| Press {
                at,
                target: handlers.shared.target_at(at),
                can_drag: event.pointer_type() == "mouse" && event.button() == 0 && handlers.shared.is_among_nodes(at),
            });
            handlers.shared.pointer.borrow_mut().press = press;
        })
    }

    /// Returns a handler that completes a drag.
    pub(super) fn on_release(&self) -> Callback<PointerEvent> {
        let PointerHandlers { cx, shared, .. } = self.clone();
        Callback::from(move |_| {
            let Some(side) = shared.dragged_side() else { return };
            shared.pointer.borrow_mut().press = None;
            perform(&cx, Verb::Partition { groups: vec![side] });
            resume_playback(&cx);
        })
    }

    /// Returns a handler that describes the clicked entry or client, or opens a menu.
    pub(super) fn on_click(&self) -> Callback<MouseEvent> {
        let handlers = self.clone();
        Callback::from(move |event: MouseEvent| {
            let PointerHandlers { cx, shared, .. } = &handlers;
            let press = shared.pointer.borrow_mut().press.take();
            if describe_clicked(cx, &event) {
                return;
            }
            if let Some(target) = press.and_then(|press| press.target) {
                let at = Point { x: event.client_x().into(), y: event.client_y().into() };
                return menu::open(cx, target, Rect::around(at, TARGET_SIZE, TARGET_SIZE));
            }
            // Touch screens cannot hover, so a tap shows the fields of a message that has arrived.
            handlers.hover(Some(&event));
        })
    }

    pub(super) fn on_move(&self) -> Callback<PointerEvent> {
        let handlers = self.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() == 0 {
                handlers.shared.pointer.borrow_mut().press = None;
            }
            handlers.hover(Some(&event));
            // The drag may end outside the stage.
            if let Some(rows) = handlers.rows.cast::<Element>().filter(|_| handlers.shared.dragged_side().is_some()) {
                let _ = rows.set_pointer_capture(event.pointer_id());
            }
        })
    }

    pub(super) fn on_leave(&self) -> Callback<PointerEvent> {
        let handlers = self.clone();
        Callback::from(move |_| handlers.hover(None))
    }

    fn hover(&self, event: Option<&MouseEvent>) {
        let on_canvas = event.and_then(|event| self.position_on_canvas(event));
        let target = on_canvas.and_then(|at| self.shared.target_at(at));
        self.shared.point_at(event.and_then(|event| self.position(event)), target);
        if let Some(rows) = self.rows.cast::<Element>() {
            dom::set_style(&rows, "cursor", if target.is_some() { "pointer" } else { "" });
        }
        Playback::of(&self.cx).repaint();
    }

    /// Returns the position of the pointer, unless something other than the canvas is to handle it.
    fn position_on_canvas(&self, event: &MouseEvent) -> Option<Point> {
        let is_taken = self.is_picking_node || closest(event, CONTROLS).is_some();
        if is_taken { None } else { self.position(event) }
    }

    fn position(&self, event: &MouseEvent) -> Option<Point> {
        let bounds = self.rows.cast::<Element>()?.get_bounding_client_rect();
        Some(Point { x: f64::from(event.client_x()) - bounds.x(), y: f64::from(event.client_y()) - bounds.y() })
    }
}
