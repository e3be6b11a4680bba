//! Renders the caption that names the messages in flight. A *wave* is a group of related
//! messages that share one caption.

use super::inbox::message_icon;
use super::positioning::use_available_space;
use consensus_stage::signs::{Glyph, Sign};
use consensus_stage::waves::{FittedLine, KindLabel, WaveLabels, WaveLine};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct WavesProps {
    pub labels: WaveLabels,
}

/// Renders the caption. It changes too often for a live region, so screen readers find it before the rows instead.
#[component]
pub(super) fn Waves(WavesProps { labels }: &WavesProps) -> Html {
    let element = use_node_ref();
    let space = use_available_space(&element);
    let fitted = space.map(|space| labels.fitted(space.width, space.font));
    let waves = labels.lines.iter().flatten().map(|line| format!("{} {}{}. ", line.name, line.route, line.details()));
    let description: String = waves.chain(labels.other_kinds.iter().map(|kind| format!("{}. ", kind.name))).collect();
    html! {
        <div class="waves" translate="no" ref={element}>
            <p class="hidden">{ description }</p>
            <div aria-hidden="true">{ fitted.as_ref().map(line) }</div>
        </div>
    }
}

fn line(line: &FittedLine) -> Html {
    line.wave.iter().map(wave).chain(line.other_kinds.iter().map(other_kind)).collect()
}

fn wave(line: &WaveLine) -> Html {
    html! {
        <p class={classes!("wave", line.is_past.then_some("past"), line.is_pointed.then_some("pointed"))}>
            { icon(&line.sign) }
            <span><b>{ line.name }</b>{ " " }<span class="route">{ &line.route }</span>{ line.details() }</span>
        </p>
    }
}

fn other_kind(kind: &KindLabel) -> Html {
    html! {
        <p class={classes!("wave", "other-kind", kind.is_past.then_some("past"))}>
            { icon(&kind.sign) }<b>{ kind.name }</b>
        </p>
    }
}

/// Renders a message's icon without the command's name, which would not fit.
fn icon(sign: &Sign) -> Html {
    let mut unnamed = sign.clone();
    unnamed.name = unnamed.name.map(|_| "".into());
    let is_uncommitted = unnamed.glyph == Glyph::Command && !unnamed.committed;
    html! {
        <span class={classes!("wave-sign", is_uncommitted.then_some("open"))} aria-hidden="true">
            { message_icon(&unnamed) }
        </span>
    }
}
