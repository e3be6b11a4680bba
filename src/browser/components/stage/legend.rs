//! The legend below the rows.

use super::inbox::sign;
use super::place::Placed;
use crate::dom;
use consensus_presentation::internal::EntryKey;
use consensus_presentation::stage::layout::{Entry, Legend, Sample};
use consensus_presentation::stage::signs::Sign;
use consensus_presentation::stage::words;
use yew::prelude::*;

/// For how long an entry outlasts what it explains while time passes, ms. The legend would flicker otherwise.
const LINGERS_MS: f64 = 8000.0;

/// The entries that the legend has needed, each with the time at which it last did.
#[derive(Default)]
pub struct Earlier(Vec<(Entry, f64)>);

impl Earlier {
    /// Returns the entries that were needed a moment ago. A run that stands still has none.
    pub fn entries(&mut self, playing: bool) -> Vec<Entry> {
        let now = dom::now();
        self.0.retain(|(_, at)| playing && now - at < LINGERS_MS);
        self.0.iter().map(|(entry, _)| entry.clone()).collect()
    }

    pub fn note(&mut self, legend: &Legend) {
        let now = dom::now();
        self.0.retain(|(entry, _)| !legend.needed.contains(entry));
        self.0.extend(legend.needed.iter().map(|entry| (entry.clone(), now)));
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct KeyProps {
    pub legend: Legend,
}

/// The legend.
#[component]
pub fn Key(KeyProps { legend }: &KeyProps) -> Html {
    html! {
        <footer class="key">
            for (area, item) in &legend.entries {
                <Placed key={item.words.as_str()} area={*area}>{ entry(item) }</Placed>
            }
        </footer>
    }
}

fn entry(Entry { sample, words, .. }: &Entry) -> Html {
    let cell = |class: &'static str| html! { <span class={classes!("cell", class)}></span> };
    let condition = EntryKey::condition(words);
    let (sample, title) = match *sample {
        Sample::Caption => {
            return html! { <b title={(words == words::CAPTION).then_some(words::TOTAL_ORDER)}>{ words }</b> };
        }
        Sample::Committed => (cell("sample confirmed"), condition),
        Sample::Unheard => (cell("sample unheard"), condition),
        Sample::Uncommitted => (cell("sample waiting"), condition),
        Sample::Replaced => (cell("sample waiting replaced"), None),
        Sample::NoOp => (cell("begins"), Some(words::NO_COMMAND)),
        Sample::Again => (cell("sample again"), None),
        Sample::Lost => (cell("lost"), None),
        Sample::Sign(glyph) => (sign(&Sign::bare(glyph)), None),
        _ => (html! {}, None),
    };
    html! { <>{ sample }<span {title}>{ words }</span></> }
}
