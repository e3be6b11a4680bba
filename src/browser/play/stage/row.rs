//! Renders one node's row: its button, its role, its inbox and its log.
//!
//! A Byzantine node is simulated by two *twins* that talk to different peers. The second twin gets an extra row.

use super::positioning::{Placed, use_row_area, use_slide};
use crate::browser::navigation::state::Tool;
use crate::browser::platform::context::use_app_context;
use crate::browser::platform::dom;
use crate::browser::play::actions::menu;
use crate::browser::play::actions::run::apply_tool;
use crate::browser::play::run::{Lane, use_lane};
use crate::browser::widgets::symbols::colour_class;
use consensus_presentation::controls::menu::Target;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_stage::layout::{Parked, RoleKind, RoleLine};
use consensus_stage::words;
use consensus_views::geometry::Rect;
use consensus_views::state::cluster::{Node, Status};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RowProps {
    pub node: Node,
    pub area: Rect,
    /// The box of the node's circle.
    pub disc: Rect,
    /// The sides of the network, which decide the order of the rows.
    pub sides: Vec<NodeSet>,
    pub role: Vec<RoleLine>,
    pub inbox: Html,
    /// The messages that the node holds back.
    pub parked: Vec<Parked>,
    /// The node's description for screen readers.
    pub name: String,
    /// The tool that a click applies to the node. Without one, a click opens the node's menu.
    pub tool: Option<Tool>,
    /// Whether the Tab key stops at this node. The arrow keys reach the others.
    pub is_tab_stop: bool,
    pub set_tab_stop: UseStateSetter<NodeId>,
    pub node_count: usize,
    /// Whether the node's menu is open.
    pub has_menu: bool,
    /// Whether the node is not a member of the cluster.
    pub is_spare: bool,
    /// Whether the learner picked this node as a prediction.
    pub is_predicted: bool,
    /// Whether this node is the correct answer to a question.
    pub is_correct: bool,
    /// Tells screen readers which twin this node receives messages from.
    pub twin_description: Option<String>,
    pub children: Html,
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct TwinRowProps {
    pub node: Node,
    pub area: Rect,
    /// The box of the node's circle.
    pub disc: Rect,
    pub role: Vec<RoleLine>,
    pub children: Html,
}

/// Renders the row of a Byzantine node's second twin. The node's button is in the row above, and gets its clicks.
#[component]
pub(super) fn TwinRow(TwinRowProps { node, area, disc, role, children }: &TwinRowProps) -> Html {
    let element = use_row_area(*area, *disc);
    let id = node.id;
    let lane = use_lane();
    let onclick = move |_: MouseEvent| {
        if let Some(button) = find_node(lane, id) {
            button.click();
        }
    };
    html! {
        <li class={classes!("lane", "second-face", status_class(node.status))} ref={element}>
            <span class="node" aria-hidden="true" {onclick}>{ node.id.to_string() }</span>
            <span class="role" data-name={node.id.to_string()}>{ for role.iter().map(role_line) }</span>
            { children.clone() }
        </li>
    }
}

fn status_class(status: Status) -> &'static str {
    match status {
        Status::Leads => "leads",
        Status::Asks | Status::Recovers => "asks",
        Status::Crashed => "down",
        Status::NotStarted => "early",
        Status::Paused => "paused",
        Status::Follows => "follows",
    }
}

fn role_line(line: &RoleLine) -> Html {
    match line.kind {
        RoleKind::Status => html! { <b>{ &line.text }</b> },
        kind => html! { <small class={(kind == RoleKind::Bet).then_some("own-bet")}>{ &line.text }</small> },
    }
}

/// Renders a message that is held back, or the empty slot for a missing one. Screen readers get a sentence instead.
fn parked_tile(Parked { area, name, is_missing, .. }: &Parked, row: Rect) -> Html {
    let class = classes!("parked", colour_class(name.colour), is_missing.then_some("missing"));
    html! {
        <Placed {class} area={Rect { y: area.y - row.y, ..*area }}>
            <span aria-hidden="true" translate="no">{ name.text.to_string() }</span>
        </Placed>
    }
}

fn element_id(lane: Lane, node: NodeId) -> String {
    lane.element_id(&format!("node-{}", node.0))
}

/// Returns the button of a node.
pub(super) fn find_node(lane: Lane, node: NodeId) -> Option<HtmlElement> {
    dom::find(&format!("#{}", element_id(lane, node)))
}

/// Clicks a tile or a segment of stripes in the log of `row`. `number` counts from the newest one, and wraps around.
fn describe_part(row: &NodeRef, number: u32) {
    let Some(Ok(parts)) = row.cast::<Element>().map(|row| row.query_selector_all(".cell, .stripes")) else { return };
    let part = number.checked_rem(parts.length()).and_then(|number| parts.item(parts.length() - 1 - number));
    if let Some(part) = part.and_then(|part| part.dyn_into::<HtmlElement>().ok()) {
        part.click();
    }
}

/// Renders a node's row, with the children as its log.
#[component]
pub(super) fn Row(props: &RowProps) -> Html {
    let cx = use_app_context();
    let element = use_row_area(props.area, props.disc);
    let slide = use_slide(&element, &props.sides, props.disc);
    let described_count = use_mut_ref(|| 0);
    let lane = use_lane();
    let RowProps { node, name, tool, node_count, .. } = props;
    let id = node.id;
    let tool = *tool;
    let node_count = *node_count;
    let onclick = {
        let set_tab_stop = props.set_tab_stop.clone();
        move |event: MouseEvent| {
            set_tab_stop.set(id);
            match tool {
                Some(tool) => apply_tool(&cx, tool, id),
                None => menu::open_at_button(&cx, Target::Node(id), &event),
            }
        }
    };
    let onkeydown = {
        let set_tab_stop = props.set_tab_stop.clone();
        let (element, described_count) = (element.clone(), described_count.clone());
        move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "e" if !event.ctrl_key() && !event.meta_key() && !event.alt_key() => {
                    return describe_part(&element, described_count.replace_with(|count| *count + 1));
                }
                "ArrowDown" => (id.index() + 1) % node_count,
                "ArrowUp" => (id.index() + node_count - 1) % node_count,
                _ => return,
            };
            event.prevent_default();
            set_tab_stop.set(NodeId(next as u8));
            dom::focus(find_node(lane, NodeId(next as u8)));
        }
    };
    let label = match &props.twin_description {
        Some(twin) => format!("{name}, {twin}"),
        None if props.is_spare => format!("{name}, {}", words::NOT_A_MEMBER),
        None => name.clone(),
    };
    let class = classes!(
        "lane",
        slide,
        status_class(node.status),
        node.is_leader_elect().then_some("leader-elect"),
        props.is_spare.then_some("spare"),
        props.is_predicted.then_some("bet"),
        props.is_correct.then_some("right-node")
    );
    let tooltip = node.reaches.map(words::reaches);
    html! {
        <li {class} ref={element}>
            <button type="button" class="node" id={element_id(lane, id)} aria-label={label} title={tooltip}
                tabindex={if props.is_tab_stop { "0" } else { "-1" }} aria-haspopup="dialog" aria-expanded={props.has_menu.to_string()}
                aria-describedby={props.is_tab_stop.then(|| lane.element_id("arrow-keys"))}
                {onclick} {onkeydown}>{ id.to_string() }</button>
            <span class="role" aria-hidden="true" data-name={id.to_string()}>{ for props.role.iter().map(role_line) }</span>
            { props.inbox.clone() }
            { props.children.clone() }
            <>{ for props.parked.iter().map(|tile| parked_tile(tile, props.area)) }</>
        </li>
    }
}
