//! The details panel beside the stage (the picture of the nodes). It shows one of: a node, a message, all messages,
//! the checked properties, the event log or the pseudocode.

use super::algorithm::Algorithm;
use super::events::{self, first_visible_row, scroll_to_present};
use super::inspector::inspector;
use super::{messages, properties as guarantees};
use crate::browser::platform::dom;
use crate::browser::play::actions::run::use_actions;
use crate::browser::play::lookahead::LatestReport;
use consensus_presentation::details::messages::Messages;
use consensus_presentation::details::{Details as Opened, node, properties, words};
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

/// The gap between the nodes and the panel when it is a bottom sheet, in pixels.
const SHEET_GAP: f64 = 4.0;

#[derive(Clone, PartialEq, Properties)]
pub struct DetailsProps {
    /// Which content the panel shows.
    pub opened: Opened,
    pub properties: Rc<properties::Properties>,
    pub node: Option<Rc<node::NodeDetail>>,
    pub messages: Rc<Messages>,
    pub log: Rc<Log>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    /// The model checker's report on how each possible next step affects the decision.
    pub lookahead: LatestReport,
    /// The hash of the trace up to the cursor.
    pub hash: String,
    pub playing: bool,
}

impl DetailsProps {
    /// Copies the data that the panel needs from `view`.
    pub fn new(opened: Opened, view: &View, lookahead: LatestReport) -> DetailsProps {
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

/// Renders the panel with its title and close button.
#[component]
pub fn Details(props: &DetailsProps) -> Html {
    let actions = use_actions();
    let DetailsProps { opened, log, cluster, .. } = props;
    // Keep the current event's row (`log.present`) in view in the event list.
    let previous_row = use_mut_ref(|| None);
    use_effect_with((*opened, log.cursor, log.present, log.searched.is_some()), {
        let (log, playback) = (log.clone(), actions.playback.clone());
        move |_| scroll_to_present(&log, previous_row.replace(log.present), playback.playing())
    });
    let panel = use_node_ref();
    use_scroll_stage_into_view(&panel, *opened);
    use_close_when_empty(props);
    let onscroll = {
        let playback = actions.playback.clone();
        let shows_events = *opened == Opened::Events;
        let rows = log.rows;
        move |event: Event| {
            if shows_events {
                let top = first_visible_row(&event.target_unchecked_into::<Element>(), rows);
                playback.set_options(|options| options.top = top);
            }
        }
    };
    let (title, body) = match opened {
        Opened::Node(id) => {
            let node = &cluster.nodes[id.index().min(cluster.nodes.len() - 1)];
            let node_log = &props.logs.lists[node.id.index()];
            (id.to_string(), inspector(&actions, node, cluster, node_log, props.node.as_deref()))
        }
        Opened::Message(_) | Opened::Messages => {
            let is_single = matches!(opened, Opened::Message(_));
            let body = messages::list(&actions, &props.messages, &props.lookahead, is_single);
            let title = match (is_single, &props.messages.lines[..]) {
                (true, [line]) => line.sentence.clone(),
                (true, _) => words::ARRIVED.to_owned(),
                (false, _) => words::MESSAGES.to_owned(),
            };
            (title, body)
        }
        Opened::Properties => (words::PROPERTIES.to_owned(), guarantees::list(&actions.playback, &props.properties)),
        Opened::Events => (words::EVENTS.to_owned(), events::list(&actions.playback, log)),
        Opened::Algorithm(node) => (
            consensus_presentation::algorithm::words::TITLE.to_owned(),
            html! {
                <Algorithm node={*node} nodes={cluster.nodes.len()} hash={props.hash.clone()} playing={props.playing} />
            },
        ),
    };
    let search = (*opened == Opened::Events).then(|| events::search(&actions.playback, log));
    let onkeydown = actions.handler(|actions, event: KeyboardEvent| {
        if event.key() == "Escape" {
            actions.set_details(None);
        }
    });
    html! {
        <aside class="details" aria-labelledby="details-title" ref={panel} {onkeydown}>
            <div class="head">
                <h2 id="details-title">{ title }</h2>
                <button type="button" class="icon" id="close-details" aria-label={dialog::CLOSE}
                    onclick={actions.on(|actions| actions.set_details(None))}>{ "×" }</button>
            </div>
            { for search }
            <div class="body" id="details-body" tabindex="0" role="region" aria-labelledby="details-title" {onscroll}>
                { body }
            </div>
        </aside>
    }
}

/// Keeps the nodes visible in a narrow window, where the panel is a bottom sheet. Scrolls them above the sheet when it
/// opens, and restores the scroll position when it closes.
#[hook]
fn use_scroll_stage_into_view(panel: &NodeRef, opened: Opened) {
    let panel = panel.clone();
    let scroll_before = use_mut_ref(|| None::<f64>);
    use_effect_with((), {
        let scroll_before = scroll_before.clone();
        let restore_scroll = move || {
            if let Some(y) = scroll_before.take() {
                window().scroll_to_with_x_and_y(0.0, y);
            }
        };
        move |()| restore_scroll
    });
    use_effect_with(opened, move |_| {
        let scroll = move || {
            let (Some(panel), Some(rows)) = (panel.cast::<Element>(), dom::find::<Element>(".board")) else { return };
            let (sheet, rows) = (panel.get_bounding_client_rect(), rows.get_bounding_client_rect());
            let is_bottom_sheet = sheet.left() < rows.right();
            if is_bottom_sheet {
                scroll_before.borrow_mut().get_or_insert(window().scroll_y().unwrap_or_default());
                let overlap = (rows.bottom() + SHEET_GAP - sheet.top()).max(0.0);
                window().scroll_by_with_x_and_y(0.0, overlap.min(rows.top()));
            }
        };
        // Wait until the layout has made space for the sheet.
        let timer = Timeout::new(0, scroll);
        move || drop(timer)
    });
}

/// Closes the message panel once the user has delivered its last message and it has nothing else to show.
#[hook]
fn use_close_when_empty(props: &DetailsProps) {
    let actions = use_actions();
    let last_nonempty_panel = use_mut_ref(|| None);
    let DetailsProps { opened, messages, playing, lookahead, .. } = props;
    let is_manual_delivery = messages.inboxes;
    let is_idle = is_manual_delivery && !playing && lookahead.is_none();
    use_effect_with((*opened, messages.lines.is_empty(), is_idle), move |&(opened, is_empty, is_idle)| {
        if !is_empty {
            last_nonempty_panel.replace(Some(opened));
        } else if is_idle && last_nonempty_panel.take() == Some(opened) {
            actions.set_details(None);
        }
    });
}
