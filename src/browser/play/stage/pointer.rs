//! Handles clicks and hovering on the *stage*, the view of the nodes. Messages in flight are drawn on a canvas, so they
//! are found by hit testing.

use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::canvas::Shared;
use crate::browser::play::description::describe_clicked;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::glossary::closest;
use consensus_narration::details::Details;
use consensus_views::geometry::Point;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The handlers of the stage's pointer events.
#[derive(Clone)]
pub struct PointerHandlers {
    pub cx: AppContext,
    pub shared: Rc<Shared>,
    /// The element that layout coordinates are relative to.
    pub rows: NodeRef,
}

impl PointerHandlers {
    /// Returns a handler that describes the clicked entry or client, or opens the clicked message. Messages do not open
    /// while the user is picking a node.
    pub fn on_click(&self, is_picking_node: bool) -> Callback<MouseEvent> {
        let handlers = self.clone();
        Callback::from(move |event: MouseEvent| {
            let PointerHandlers { cx, shared, .. } = &handlers;
            if describe_clicked(cx, &event) {
                return;
            }
            if let Some(id) = handlers.position(&event).and_then(|point| shared.hit(point))
                && !is_picking_node
                && closest(&event, "button, .tray").is_none()
            {
                Playback::of(cx).pause();
                return set_details(cx, Some(Details::Message(id)));
            }
            // Touch screens cannot hover, so a tap shows the fields of a message whose details are no longer available.
            handlers.hover(handlers.position(&event));
        })
    }

    pub fn on_move(&self) -> Callback<PointerEvent> {
        let handlers = self.clone();
        Callback::from(move |event: PointerEvent| handlers.hover(handlers.position(&event)))
    }

    pub fn on_leave(&self) -> Callback<PointerEvent> {
        let handlers = self.clone();
        Callback::from(move |_| handlers.hover(None))
    }

    fn hover(&self, point: Option<Point>) {
        self.shared.point_at(point);
        Playback::of(&self.cx).repaint();
    }

    fn position(&self, event: &MouseEvent) -> Option<Point> {
        let bounds = self.rows.cast::<Element>()?.get_bounding_client_rect();
        Some(Point { x: f64::from(event.client_x()) - bounds.x(), y: f64::from(event.client_y()) - bounds.y() })
    }
}
