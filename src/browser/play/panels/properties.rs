//! The panel that shows whether each safety and liveness property holds, and which of the protocol's assumptions the
//! run has broken. Each violation links to the event that caused it.

use crate::browser::play::playback::Playback;
use crate::browser::play::run::Run;
use consensus_narration::details::properties::{BrokenAssumption, Properties as PropertiesView, PropertyLine};
use consensus_narration::details::words;
use consensus_views::english;
use consensus_views::network::{self, Timing};
use consensus_views::state::origin::is_javascript;
use consensus_workbench as workbench;
use yew::prelude::*;

/// Renders the properties, followed by the broken assumptions.
pub(super) fn list(run: &Run, playback: &Playback, properties: &PropertiesView) -> Html {
    let jump_button = |name: &str, event: u32| {
        let playback = playback.clone();
        // Events are numbered from 0: the effect of event 5 is visible after 6 events.
        html! {
            <button type="button" class="link" aria-label={words::jump_to(name, event)}
                onclick={move |_| playback.seek(event + 1)}>{ words::jump(event) }</button>
        }
    };
    let problem = run.session().scenario().protocol.problem;
    let property_item = |line: &PropertyLine| {
        let (class, symbol) = match line.status {
            "holds" => ("holds", "✓"),
            "violated" => ("violated", "✕"),
            "pending" => ("pending", "…"),
            "stalled" => ("stalled", "!"),
            "not promised" if line.event.is_some() => ("open", "✕"),
            _ => ("open", "–"),
        };
        // `source` is the property's statement, optionally followed by a citation as its last sentence.
        let (statement, citation) = line.source.rsplit_once(". ").unwrap_or((line.source.trim_end_matches('.'), ""));
        let reason = if line.status == "holds" { None } else { line.why.as_ref() };
        html! {
            <li {class}>
                <span class="mark" aria-hidden="true">{ symbol }</span>
                <span>{ words::guarantee(line.name) }</span>
                <em>{ words::status(line, problem) }</em>
                if let Some(event) = line.event {
                    { jump_button(line.name, event) }
                }
                <p>{ statement }{ "." }<small>{ citation }</small></p>
                if let Some(reason) = reason {
                    <p><b>{ english::upper(reason) }</b></p>
                }
            </li>
        }
    };
    let assumption_item = |broken: &BrokenAssumption| {
        html! {
            <li>
                <span class="mark" aria-hidden="true">{ "✕ " }</span>
                <b>{ english::upper(broken.breach) }{ "." }</b>
                <p>{ words::ASSUMED }{ broken.sentence }</p>
                <p>
                    { english::upper(&words::broken_by(&broken.by, broken.at)) }
                    { " " }
                    { jump_button(broken.sentence, broken.event) }
                </p>
            </li>
        }
    };
    let timing = Timing::of(run.world(), run.shown());
    let (note, none_broken) = if is_javascript(run.session().scenario().protocol) {
        (workbench::words::PROPERTIES_NOTE, workbench::words::NONE_BROKEN)
    } else {
        (words::PROPERTIES_NOTE, words::NONE_BROKEN)
    };
    html! {
        <>
            <p class="soft">{ note }</p>
            if let Some(sentence) = network::words::timing(timing) {
                <p id="timing">{ sentence }</p>
            }
            if let Some(outside) = &properties.outside {
                <p><b>{ outside }</b></p>
            }
            <ul class="properties">{ for properties.lines.iter().map(property_item) }</ul>
            <h3>{ words::ASSUMPTIONS }</h3>
            if properties.broken.is_empty() && !matches!(timing, Timing::Ended { .. }) {
                <p class="soft">{ none_broken }</p>
            }
            <ul class="ledger">{ for properties.broken.iter().map(assumption_item) }</ul>
        </>
    }
}
