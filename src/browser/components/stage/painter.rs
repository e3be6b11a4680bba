//! Connects the stage to the painter of its canvas, which runs in each frame, outside Yew.

use crate::actions::use_actions;
use crate::canvas::{Flights, Shared, Surface};
use consensus_presentation::stage::inboxes::Inboxes;
use consensus_presentation::stage::layout::Board;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

/// Paints what moves for as long as the canvas is there. Returns the messages that wait, and whether time passes.
#[hook]
pub fn use_painter(canvas: &NodeRef, shared: &Rc<Shared>) -> UseStateHandle<(Inboxes, bool)> {
    let (playback, canvas, shared) = (use_actions().playback, canvas.clone(), shared.clone());
    let waiting = use_state_eq(|| (Inboxes::default(), false));
    let setter = waiting.setter();
    use_effect_with((), move |()| {
        let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
        let painter =
            surface.map(|surface| Flights::new(surface, shared, Callback::from(move |inboxes| setter.set(inboxes))));
        let id = painter.map(|painter| playback.attach(Box::new(painter)));
        move || id.into_iter().for_each(|id| playback.detach(id))
    });
    waiting
}

/// Passes the gutter to the painter whenever it changes. Once the stage `is_measured`, the player gets its number of columns.
#[hook]
pub fn use_gutter(shared: &Rc<Shared>, board: &Board, is_measured: bool) {
    let (playback, shared) = (use_actions().playback, shared.clone());
    use_effect_with((board.gutter.clone(), is_measured.then_some(board.sizes.columns)), move |(gutter, columns)| {
        shared.gutter.replace(gutter.clone());
        playback.set_options(|options| options.columns = columns.unwrap_or(options.columns));
        playback.repaint();
    });
}
