//! The invisible range input that lies on a timeline, and seeks in the run.

use crate::browser::platform::dom;
use crate::browser::play::playback::use_playback;
use consensus_presentation::player::Player;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The state of playback when the pointer went down on the slider.
#[derive(Clone, Copy, Default)]
struct BeforeDrag {
    event: u32,
    shown_us: u64,
    was_playing: bool,
}

#[derive(PartialEq, Properties)]
pub(crate) struct SliderProps {
    pub now_us: u64,
    pub span_us: u64,
    /// The value for screen readers.
    pub text: String,
}

#[component]
pub(crate) fn Slider(SliderProps { now_us, span_us, text }: &SliderProps) -> Html {
    let playback = use_playback();
    let oninput = {
        let playback = playback.clone();
        move |event: InputEvent| {
            if let Ok(time_ms) = dom::value(&event).parse::<u64>() {
                playback.change(|player| player.seek_time(time_ms * 1000));
                // The axis extends beyond the last event. If the run did not move there, nothing is rendered again.
                let shown_ms = playback.query(Player::shown) / 1000;
                event.target_unchecked_into::<HtmlInputElement>().set_value(&shown_ms.to_string());
            }
        }
    };
    let before_drag = use_mut_ref(BeforeDrag::default);
    let onpointerdown = {
        let (playback, before_drag) = (playback.clone(), before_drag.clone());
        move |_| {
            let (event, shown_us) = playback.read(|session, shown_us| (session.world().events(), shown_us));
            *before_drag.borrow_mut() = BeforeDrag { event, shown_us, was_playing: playback.playing() };
        }
    };
    // The browser cancels the pointer when a touch turns into scrolling. Undo the accidental seek.
    let onpointercancel = move |_| {
        let BeforeDrag { event, shown_us, was_playing } = *before_drag.borrow();
        playback.change(|player| match player.side_by_side() {
            Some(_) => player.seek_time(shown_us),
            None => player.seek(event),
        });
        if was_playing {
            playback.play();
        }
    };
    html! {
        <input id="scrub" type="range" min="0" max={(span_us / 1000).to_string()} step="1"
            value={(now_us / 1000).to_string()} aria-label={consensus_presentation::timeline::words::SCRUB}
            aria-valuetext={text.clone()} {oninput} {onpointerdown} {onpointercancel} />
    }
}
