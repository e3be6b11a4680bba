//! The menus that filter a list of scenarios or challenges by protocol and by topic.

use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::route::{Filter, Page};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Scenario;
use consensus_teaching::topics::{TOPICS, Topic, words};
use yew::prelude::*;

impl Filter {
    /// Returns whether an item with this scenario and these topics matches. An empty field matches everything.
    pub(crate) fn passes(&self, scenario: &Scenario, topics: impl FnOnce() -> Vec<&'static Topic>) -> bool {
        (self.protocol.is_empty() || self.protocol == scenario.protocol.id)
            && (self.topic.is_empty() || topics().iter().any(|topic| topic.id == self.topic))
    }
}

/// Renders both menus, and the number of matches (`shown` of `total`). A change navigates to `page(new_filter)`.
pub(crate) fn menus(cx: &AppContext, filter: &Filter, page: fn(Filter) -> Page, [shown, total]: [usize; 2]) -> Html {
    let menu =
        |label: &'static str, options: Vec<(&'static str, &'static str)>, field: fn(&mut Filter) -> &mut String| {
            let (cx, filter) = (cx.clone(), filter.clone());
            let selected_id = field(&mut filter.clone()).clone();
            let onchange = move |event: Event| {
                let mut new_filter = filter.clone();
                *field(&mut new_filter) = dom::value(&event);
                navigate(&cx, page(new_filter));
            };
            let option = |(id, title): (&'static str, &'static str)| {
                html! {
                    <option value={id} selected={id == selected_id}>{ title }</option>
                }
            };
            html! {
                <select aria-label={label} ~value={selected_id.as_str()} {onchange}>
                    { for options.into_iter().map(option) }
                </select>
            }
        };
    let protocols =
        [("", words::ALL_PROTOCOLS)].into_iter().chain(registry::ALL.iter().map(|info| (info.id, info.title)));
    let topics = [("", words::ALL_TOPICS)].into_iter().chain(TOPICS.iter().map(|topic| (topic.id, topic.title)));
    html! {
        <p class="marking">
            { menu(words::PROTOCOL, protocols.collect(), |filter| &mut filter.protocol) }
            { menu(words::TOPIC, topics.collect(), |filter| &mut filter.topic) }
            <span class="soft" role="status">
                { (*filter != Filter::default()).then(|| words::shown(shown, total)) }
            </span>
        </p>
    }
}
