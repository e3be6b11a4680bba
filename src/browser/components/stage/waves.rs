//! The two lines above the rows that name the messages in flight.

use super::inbox::sign;
use super::place::use_space;
use consensus_presentation::internal::waves::WaveLine;
use consensus_presentation::stage::signs::Glyph;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct WavesProps {
    pub lines: [Option<WaveLine>; 2],
}

/// The lines. They change too often to be announced; a screen reader finds them at the start of the stage.
#[component]
pub fn Waves(WavesProps { lines }: &WavesProps) -> Html {
    let second = use_node_ref();
    // The first line grows for the message under the pointer, so the second one is measured.
    let room = use_space(&second);
    let fitted = |line: &WaveLine| room.map_or_else(|| line.clone(), |room| line.fitted(room.width, room.font));
    let [first_line, second_line] = lines.each_ref().map(|line| line.as_ref().map(fitted));
    html! {
        <div class="waves" translate="no">
            <div>{ for first_line.iter().map(wave) }</div>
            <div ref={second}>{ for second_line.iter().map(wave) }</div>
        </div>
    }
}

fn wave(line: &WaveLine) -> Html {
    let mut icon = line.sign.clone();
    // The fields name the command.
    icon.name = icon.name.map(|_| "".into());
    let is_open = icon.glyph == Glyph::Command && !icon.committed;
    html! {
        <p class={classes!("wave", line.is_past.then_some("past"), line.is_pointed.then_some("pointed"))}>
            <span class={classes!("wave-sign", is_open.then_some("open"))} aria-hidden="true">{ sign(&icon) }</span>
            <span><b>{ line.name }</b>{ " " }<span class="route">{ &line.route }</span>{ line.details() }</span>
        </p>
    }
}
