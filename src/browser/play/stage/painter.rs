//! Hooks that connect the *stage* (the view of the nodes) to the painter that animates messages on its canvas. The
//! painter runs on every frame, outside Yew.

use crate::browser::play::canvas::{MessagePainter, Report, Shared, Surface};
use crate::browser::play::playback::use_playback;
use consensus_presentation::controls::menu::Target;
use consensus_stage::layout::Board;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

/// Attaches the painter while the component is mounted. Returns its latest report, which includes the inboxes.
#[hook]
pub fn use_painter(canvas: &NodeRef, shared: &Rc<Shared>, lane: Option<usize>) -> UseStateHandle<Report> {
    let playback = use_playback();
    let canvas = canvas.clone();
    let shared = shared.clone();
    let report = use_state_eq(Report::default);
    let setter = report.setter();
    use_effect_with((), move |()| {
        let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
        let on_report = Callback::from(move |report| setter.set(report));
        let painter = surface.map(|surface| MessagePainter::new(surface, shared, on_report));
        let id = painter.map(|painter| playback.attach(Box::new(painter), lane));
        move || {
            if let Some(id) = id {
                playback.detach(id);
            }
        }
    });
    report
}

/// Keeps the painter informed of the *gutter*, the area in which messages travel. Once the stage has been measured,
/// also tells the player how many log columns fit.
#[hook]
pub fn use_gutter(shared: &Rc<Shared>, board: &Board, is_measured: bool) {
    let playback = use_playback();
    let shared = shared.clone();
    use_effect_with((board.gutter.clone(), is_measured.then_some(board.sizes.columns)), move |(gutter, columns)| {
        shared.gutter.replace(gutter.clone());
        playback.set_options(|options| options.columns = columns.unwrap_or(options.columns));
        playback.repaint();
    });
}

/// Keeps the painter informed of the target of the open menu, which it highlights.
#[hook]
pub fn use_menu_target(shared: &Rc<Shared>, target: Option<Target>) {
    let playback = use_playback();
    let shared = shared.clone();
    use_effect_with(target, move |target| {
        shared.pointer.borrow_mut().selected = *target;
        playback.repaint();
    });
}
