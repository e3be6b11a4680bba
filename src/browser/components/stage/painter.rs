//! Connects the stage to the painter of its canvas, which runs in each frame, outside Yew.

use crate::actions::use_actions;
use crate::canvas::{Flights, Report, Shared, Surface};
use consensus_presentation::stage::layout::Board;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

/// Paints what moves for as long as the canvas is there. Returns the painter's last report.
#[hook]
pub fn use_painter(canvas: &NodeRef, shared: &Rc<Shared>) -> UseStateHandle<Report> {
    let (playback, canvas, shared) = (use_actions().playback, canvas.clone(), shared.clone());
    let report = use_state_eq(Report::default);
    let setter = report.setter();
    use_effect_with((), move |()| {
        let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
        let painter =
            surface.map(|surface| Flights::new(surface, shared, Callback::from(move |report| setter.set(report))));
        let id = painter.map(|painter| playback.attach(Box::new(painter)));
        move || id.into_iter().for_each(|id| playback.detach(id))
    });
    report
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
