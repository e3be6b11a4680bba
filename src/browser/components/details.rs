//! What opens beside the stage: a node, a message, all messages, the guarantees, or the events.

use super::algorithm::Algorithm;
use super::events::{first_visible_row, scroll_to_present};
use super::inspector::inspector;
use super::lookahead::Found;
use super::{events, messages, properties as guarantees};
use crate::actions::use_actions;
use crate::dom;
use consensus_presentation::details::Details as Opened;
use consensus_presentation::details::messages::Messages;
use consensus_presentation::details::words;
use consensus_presentation::details::{node, properties};
use consensus_presentation::events::Log;
use consensus_presentation::labels::dialog;
use consensus_presentation::stage::cluster::Cluster;
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::view::View;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct DetailsProps {
    pub opened: Opened,
    pub properties: Rc<properties::Properties>,
    pub node: Option<Rc<node::NodeDetail>>,
    pub messages: Rc<Messages>,
    pub log: Rc<Log>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    /// What the look-ahead has found.
    pub lookahead: Found,
    /// The hash of the trace up to the cursor.
    pub hash: String,
    pub playing: bool,
}

impl DetailsProps {
    /// Returns the properties for what is open.
    pub fn new(opened: Opened, view: &View, lookahead: Found) -> DetailsProps {
        DetailsProps {
            opened,
            properties: view.properties.clone(),
            node: view.node.clone(),
            messages: view.messages.clone(),
            log: view.log.clone(),
            cluster: view.cluster.clone(),
            logs: view.logs.clone(),
            lookahead,
            hash: view.hash.clone(),
            playing: view.clock.playing,
        }
    }
}

/// The panel.
#[component]
pub fn Details(properties: &DetailsProps) -> Html {
    let actions = use_actions();
    let DetailsProps { opened, log, cluster, .. } = properties;
    let present = use_mut_ref(|| None);
    use_effect_with((*opened, log.cursor, log.present, log.searched.is_some()), {
        let (log, playback) = (log.clone(), actions.playback.clone());
        move |_| scroll_to_present(&log, present.replace(log.present), playback.playing())
    });
    let panel = use_node_ref();
    use_stage_in_sight(&panel, *opened);
    use_closing(properties);
    let onscroll = {
        let (playback, events, rows) = (actions.playback.clone(), *opened == Opened::Events, log.rows);
        move |event: Event| {
            if events {
                let top = first_visible_row(&event.target_unchecked_into::<Element>(), rows);
                playback.set_options(|options| options.top = top);
            }
        }
    };
    let (title, body) = match opened {
        Opened::Node(id) => {
            let node = &cluster.nodes[id.index().min(cluster.nodes.len() - 1)];
            (
                id.to_string(),
                inspector(&actions, node, cluster, &properties.logs.lists[node.id.index()], properties.node.as_deref()),
            )
        }
        Opened::Message(_) | Opened::Messages => {
            let one = matches!(opened, Opened::Message(_));
            let body = messages::list(&actions, &properties.messages, &properties.lookahead, one);
            let title = match (one, &properties.messages.lines[..]) {
                (true, [line]) => line.sentence.clone(),
                (true, _) => words::ARRIVED.to_owned(),
                (false, _) => words::MESSAGES.to_owned(),
            };
            (title, body)
        }
        Opened::Properties => {
            (words::PROPERTIES.to_owned(), guarantees::list(&actions.playback, &properties.properties))
        }
        Opened::Events => (words::EVENTS.to_owned(), events::list(&actions.playback, log)),
        Opened::Algorithm(node) => (
            consensus_presentation::algorithm::words::TITLE.to_owned(),
            html! { <Algorithm node={*node} nodes={cluster.nodes.len()} hash={properties.hash.clone()} playing={properties.playing} /> },
        ),
    };
    let search = (*opened == Opened::Events).then(|| events::search(&actions.playback, log));
    let onkeydown = actions.handler(|actions, event: KeyboardEvent| {
        if event.key() == "Escape" {
            actions.details(None);
        }
    });
    html! {
        <aside class="details" aria-labelledby="details-title" ref={panel} {onkeydown}>
            <div class="head">
                <h2 id="details-title">{ title }</h2>
                <button type="button" class="icon" id="close-details" aria-label={dialog::CLOSE}
                    onclick={actions.on(|actions| actions.details(None))}>{ "×" }</button>
            </div>
            { for search }
            <div class="body" id="details-body" tabindex="0" role="region" aria-labelledby="details-title" {onscroll}>
                { body }
            </div>
        </aside>
    }
}

/// In a narrow window the panel is a sheet at the bottom. Scrolls the page until the rows stand above it, and back when the
/// panel closes, so that the headline is in sight again.
#[hook]
fn use_stage_in_sight(panel: &NodeRef, opened: Opened) {
    let (panel, scroll_before) = (panel.clone(), use_mut_ref(|| None::<f64>));
    use_effect_with((), {
        let scroll_before = scroll_before.clone();
        move |()| move || scroll_before.take().into_iter().for_each(|y| window().scroll_to_with_x_and_y(0.0, y))
    });
    use_effect_with(opened, move |_| {
        let scroll = move || {
            let (Some(panel), Some(rows)) = (panel.cast::<Element>(), dom::find::<Element>(".board")) else { return };
            let (sheet, rows) = (panel.get_bounding_client_rect(), rows.get_bounding_client_rect());
            if sheet.left() < rows.right() {
                scroll_before.borrow_mut().get_or_insert(window().scroll_y().unwrap_or_default());
                window().scroll_by_with_x_and_y(0.0, (rows.bottom() + 4.0 - sheet.top()).max(0.0).min(rows.top()));
            }
        };
        // The page makes space for the sheet first.
        let timer = Timeout::new(0, scroll);
        move || drop(timer)
    });
}

/// Closes a panel of messages when the visitor has delivered the last of them, and nothing else is listed.
#[hook]
fn use_closing(properties: &DetailsProps) {
    let (actions, listed) = (use_actions(), use_mut_ref(|| None));
    let DetailsProps { opened, messages, playing, lookahead, .. } = properties;
    let rests = messages.inboxes && !playing && lookahead.is_none();
    use_effect_with((*opened, messages.lines.is_empty(), rests), move |&(opened, empty, rests)| {
        if !empty {
            listed.replace(Some(opened));
        } else if rests && listed.take() == Some(opened) {
            actions.details(None);
        }
    });
}
