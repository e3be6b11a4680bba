//! The row of a node.

use super::place::use_place;
use crate::actions::use_actions;
use crate::dom;
use crate::state::Tool;
use consensus_engine::protocol::NodeId;
use consensus_presentation::details::Details;
use consensus_presentation::geometry::Rect;
use consensus_presentation::stage::cluster::{Node, Status};
use consensus_presentation::stage::layout::{RoleKind, RoleLine};
use consensus_presentation::stage::words;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct RowProps {
    pub node: Node,
    pub area: Rect,
    pub role: Vec<RoleLine>,
    pub inbox: Html,
    /// The node in words, for screen readers.
    pub name: String,
    pub tool: Option<Tool>,
    pub focusable: bool,
    pub on_focusable: UseStateSetter<NodeId>,
    pub nodes: usize,
    /// Whether the state of the node is open beside the stage.
    pub open: bool,
    /// Whether the learner bets on the node.
    pub bet: bool,
    /// Whether it is the right answer to a question.
    pub right: bool,
    /// Whether it has committed another command than another node.
    pub disagrees: bool,
    /// What the node has to do with the liars, for screen readers.
    pub hears: Option<String>,
    pub children: Html,
}

#[derive(Clone, PartialEq, Properties)]
pub struct FaceProps {
    pub node: Node,
    pub area: Rect,
    pub role: Vec<RoleLine>,
    pub children: Html,
}

/// The row of a liar's second face. The node's button is in the row above.
#[component]
pub fn SecondFace(FaceProps { node, area, role, children }: &FaceProps) -> Html {
    let place = use_place(*area);
    html! {
        <li class={classes!("lane", "second-face", look(node.status))} ref={place}>
            <span class="node" aria-hidden="true">{ node.id.to_string() }</span>
            <span class="role">{ for role.iter().map(line) }</span>
            { children.clone() }
        </li>
    }
}

fn look(status: Status) -> &'static str {
    match status {
        Status::Leads => "leads",
        Status::Asks | Status::Recovers => "asks",
        Status::Crashed => "down",
        Status::NotStarted => "early",
        Status::Paused => "paused",
        Status::Follows => "follows",
    }
}

fn line(line: &RoleLine) -> Html {
    match line.kind {
        RoleKind::Status => html! { <b>{ &line.text }</b> },
        kind => html! { <small class={(kind == RoleKind::Bet).then_some("own-bet")}>{ &line.text }</small> },
    }
}

/// Moves the focus to a node.
pub fn focus_node(node: NodeId) {
    dom::focus(dom::find(&format!("#node-{}", node.0)));
}

/// The row.
#[component]
pub fn Row(properties: &RowProps) -> Html {
    let (actions, place) = (use_actions(), use_place(properties.area));
    let RowProps { node, name, tool, nodes, .. } = properties;
    let (id, tool, nodes) = (node.id, *tool, *nodes);
    let onclick = {
        let (on_focusable, open) = (properties.on_focusable.clone(), properties.open);
        move |_: MouseEvent| {
            on_focusable.set(id);
            match tool {
                Some(tool) => actions.use_tool(tool, id),
                None => actions.details((!open).then_some(Details::Node(id))),
            }
        }
    };
    let onkeydown = {
        let on_focusable = properties.on_focusable.clone();
        move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowDown" => (id.index() + 1) % nodes,
                "ArrowUp" => (id.index() + nodes - 1) % nodes,
                _ => return,
            };
            event.prevent_default();
            on_focusable.set(NodeId(next as u8));
            focus_node(NodeId(next as u8));
        }
    };
    let label = [Some(name.clone()), properties.hears.clone()].into_iter().flatten().collect::<Vec<_>>().join(", ");
    let reaches = node.reaches.map(words::reaches);
    html! {
        <li class={classes!("lane", look(node.status), properties.bet.then_some("bet"), properties.right.then_some("right-node"), properties.disagrees.then_some("disagrees"))} ref={place}>
            <button type="button" class="node" id={format!("node-{}", id.0)} aria-label={label} title={reaches}
                tabindex={if properties.focusable { "0" } else { "-1" }} aria-expanded={properties.open.to_string()}
                {onclick} {onkeydown}>{ id.to_string() }</button>
            <span class="role" aria-hidden="true">{ for properties.role.iter().map(line) }</span>
            { properties.inbox.clone() }
            { properties.children.clone() }
        </li>
    }
}
