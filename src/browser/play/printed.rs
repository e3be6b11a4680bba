//! Replaces the view of the simulation with an SVG figure during printing. The canvas cannot be printed: it is drawn
//! for the screen's size and colours, and stays blank in an iframe that has never been scrolled into view.

use super::playback::Playback;
use super::print;
use crate::browser::navigation::state::ScreenState;
use crate::browser::platform::address;
use crate::browser::platform::context::use_app_context;
use consensus_figures::figure::Request;
use gloo::events::EventListener;
use gloo::utils::window;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PrintedProps {
    /// Describes the figure to draw. Called when printing starts.
    pub request: Callback<(), Request>,
}

/// Renders the print version of the nodes' rows without a title, because the page's headline is printed above it. An
/// embedded run prints its author's figure in place of both.
pub(crate) fn rows() -> Html {
    let request = Callback::from(|()| Request { title: Some(String::new()), ..Request::default() });
    html! { <Printed {request} /> }
}

/// Renders the figure's container, which is empty except during printing.
#[component]
pub(crate) fn Printed(PrintedProps { request }: &PrintedProps) -> Html {
    let cx = use_app_context();
    let container = use_node_ref();
    let playback = Playback::of(&cx);
    let latest_request = use_mut_ref(|| request.clone());
    latest_request.replace(request.clone());
    use_effect_with(container.clone(), move |container| {
        let listeners = container.cast::<Element>().map(|container| {
            let target = container.clone();
            // The browser prints as soon as the listeners have returned, so this cannot wait for a render.
            let before_print = EventListener::new(&window(), "beforeprint", move |_| {
                let request = latest_request.borrow().emit(());
                let may_choose_figure = cx.get::<ScreenState>().screen.may_show_outcome() && request.kind.is_none();
                let svg = playback.query(|player| {
                    if may_choose_figure && address::embedded() {
                        print::embedded_figure(player, &cx.get())
                    } else {
                        print::figure(player, request)
                    }
                });
                target.set_inner_html(&svg.unwrap_or_default());
                // Update the headline, so that it describes the same moment as the figure.
                playback.publish();
            });
            let after_print = EventListener::new(&window(), "afterprint", move |_| container.set_inner_html(""));
            (before_print, after_print)
        });
        move || drop(listeners)
    });
    html! { <div class="printed" ref={container}></div> }
}
