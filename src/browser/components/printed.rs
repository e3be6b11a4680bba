//! The figure that takes the place of the stage or the diagram on paper. A canvas is painted for the screen's size and
//! colours, and never in a frame that has not been in view.

use crate::actions::use_actions;
use crate::{address, print};
use consensus_presentation::figure::Request;
use gloo::events::EventListener;
use gloo::utils::window;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct PrintedProps {
    /// Returns the figure for the present moment.
    pub request: Callback<(), Request>,
}

/// Returns the rows for paper, or in a frame the best figure of its run. The title is the page's headline.
pub fn rows() -> Html {
    let request = Callback::from(|()| Request { title: Some(String::new()), ..Request::default() });
    html! { <Printed {request} /> }
}

/// The place of the figure. It is empty unless the page is being printed.
#[component]
pub fn Printed(PrintedProps { request }: &PrintedProps) -> Html {
    let (actions, place) = (use_actions(), use_node_ref());
    let playback = actions.playback.clone();
    let latest = use_mut_ref(|| request.clone());
    latest.replace(request.clone());
    use_effect_with(place.clone(), move |place| {
        let listeners = place.cast::<Element>().map(|place| {
            let filled = place.clone();
            // The browser prints as soon as the listeners have returned, so this cannot wait for a render.
            let before = EventListener::new(&window(), "beforeprint", move |_| {
                let request = latest.borrow().emit(());
                let is_run = actions.state().activity().is_none() && request.kind.is_none();
                let svg = playback.query(|player| {
                    if is_run && address::embedded() {
                        print::best_figure(player, request.title)
                    } else {
                        print::figure(player, request)
                    }
                });
                filled.set_inner_html(&svg.unwrap_or_default());
                // The headline has to be of the same moment.
                playback.publish();
            });
            (before, EventListener::new(&window(), "afterprint", move |_| place.set_inner_html("")))
        });
        move || drop(listeners)
    });
    html! { <div class="printed" ref={place}></div> }
}
