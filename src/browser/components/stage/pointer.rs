//! What the pointer does on the stage. The moving messages are on a canvas, so the stage finds them by their positions.

use crate::actions::Actions;
use crate::canvas::Shared;
use consensus_presentation::details::Details;
use consensus_presentation::geometry::Point;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The handlers of the stage's pointer events.
#[derive(Clone)]
pub struct Pointer {
    pub actions: Actions,
    pub shared: Rc<Shared>,
    /// The element to which the positions of the layout refer.
    pub rows: NodeRef,
}

impl Pointer {
    /// Explains the command or opens the message that is clicked. While the visitor `chooses_node`, messages ignore clicks.
    pub fn on_click(&self, chooses_node: bool) -> Callback<MouseEvent> {
        let pointer = self.clone();
        Callback::from(move |event: MouseEvent| {
            let Pointer { actions, shared, .. } = &pointer;
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let closest = |selector: &str| target.as_ref().and_then(|target| target.closest(selector).ok()?);
            if let Some(position) = closest(".cell").and_then(|cell| cell.get_attribute("data-position")?.parse().ok())
            {
                return actions.explain_command(position);
            }
            if let Some(id) = pointer.position(&event).and_then(|at| shared.hit(at))
                && !chooses_node
                && closest("button, .tray").is_none()
            {
                actions.playback.pause();
                return actions.details(Some(Details::Message(id)));
            }
            // A finger cannot point, so a tap shows the fields of a message that has no details any more.
            pointer.point_at(pointer.position(&event));
        })
    }

    pub fn on_move(&self) -> Callback<PointerEvent> {
        let pointer = self.clone();
        Callback::from(move |event: PointerEvent| pointer.point_at(pointer.position(&event)))
    }

    pub fn on_leave(&self) -> Callback<PointerEvent> {
        let pointer = self.clone();
        Callback::from(move |_| pointer.point_at(None))
    }

    fn point_at(&self, at: Option<Point>) {
        self.shared.point_at(at);
        self.actions.playback.repaint();
    }

    fn position(&self, event: &MouseEvent) -> Option<Point> {
        let edge = self.rows.cast::<Element>()?.get_bounding_client_rect();
        Some(Point { x: f64::from(event.client_x()) - edge.x(), y: f64::from(event.client_y()) - edge.y() })
    }
}
