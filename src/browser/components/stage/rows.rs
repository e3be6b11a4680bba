//! The rows of all nodes, each with its inbox and its list.

use super::inbox::{Inbox, Tray};
use super::row::{Row, SecondFace};
use crate::components::logs::List;
use crate::state::Tool;
use consensus_engine::protocol::NodeId;
use consensus_presentation::internal::EntryKey;
use consensus_presentation::protocols::faces::Faces;
use consensus_presentation::stage::cluster::{Cluster, Status};
use consensus_presentation::stage::evidence::Evidence;
use consensus_presentation::stage::inboxes::Inboxes;
use consensus_presentation::stage::layout::{self, Board};
use consensus_presentation::stage::logs::Logs;
use consensus_presentation::stage::words;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RowsProps {
    pub board: Rc<Board>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    pub faces: Option<Faces>,
    pub evidence: Option<Rc<Evidence>>,
    pub inboxes: Inboxes,
    /// Each node's part of the protocol's picture, by its number; `None` if the rows show lists.
    pub pictures: Option<Vec<Html>>,
    pub marked: Marked,
    pub tool: Option<Tool>,
    /// Whether each entry shows its term.
    pub terms: bool,
    /// Whether time passes.
    pub playing: bool,
    /// Whether new entries are animated.
    pub animates: bool,
    /// Whether the learner answers a question by a click on a command.
    pub asks_for_command: bool,
    /// Opens the inbox of a node, or closes the open one.
    pub on_open: UseStateSetter<Option<NodeId>>,
}

/// The nodes whose rows stand out.
#[derive(PartialEq)]
pub struct Marked {
    /// The node whose state is open beside the stage.
    pub inspected: Option<NodeId>,
    /// The nodes that the learner bets on, and those that are the right answer.
    pub bets: Vec<NodeId>,
    pub right: Vec<NodeId>,
    /// The nodes that have committed different commands.
    pub disagreeing: Vec<NodeId>,
}

/// The rows. The tab key stops at one node, and the arrow keys move to the others.
#[component]
pub fn Rows(props: &RowsProps) -> Html {
    let RowsProps { board, cluster, logs, faces, pictures, marked, tool, terms, playing, asks_for_command, .. } = props;
    let focusable = use_state_eq(|| NodeId(0));
    // The pictures number the epochs themselves.
    let epoch_word = if pictures.is_none() { cluster.epoch_word } else { "" };
    let terms = terms.then_some(epoch_word);
    let columns: Rc<[u64]> = logs.columns.as_slice().into();
    let entry_key = EntryKey::of(cluster);
    let committed_columns = logs.lines.iter().map(|line| line.after).max().unwrap_or(0);
    let first_face = |row: &layout::Row| {
        let (id, node) = (row.node, &cluster.nodes[row.node.index()]);
        // A screen reader would read the name of the focused node again with each millisecond.
        let name = match &props.evidence {
            Some(evidence) => evidence.describe(node, |fact| !(*playing && fact.counts_down())),
            None => words::node(node, epoch_word),
        };
        html! {
            <Row key={id.0} node={node.clone()} area={row.area} role={row.role.clone()} inbox={inbox(props, row)}
                {name} tool={*tool} nodes={cluster.nodes.len()}
                focusable={*focusable == id} on_focusable={focusable.setter()}
                hears={faces.as_ref().map(|faces| words::hears(faces.heard_by(id), false))}
                open={marked.inspected == Some(id)} disagrees={marked.disagreeing.contains(&id)}
                bet={marked.bets.contains(&id)} right={marked.right.contains(&id)}>
                if let Some(pictures) = pictures {
                    { pictures[id.index()].clone() }
                } else {
                    <List list={logs.lists[id.index()].clone()} columns={columns.clone()} {terms} {entry_key} {committed_columns} animates={props.animates}
                        holders={logs.holders.iter().find(|holders| holders.leader == id).copied()}
                        asked={*asks_for_command && node.status != Status::Crashed} />
                }
            </Row>
        }
    };
    let second_face = |id: NodeId| {
        let row = board.second_faces.iter().find(|row| row.node == id)?;
        let face = faces.as_ref()?.second_of(id)?;
        Some(html! {
            <SecondFace key={format!("second-{id}")} node={face.node.clone()} area={row.area} role={row.role.clone()}>
                <List list={face.list.clone()} columns={columns.clone()} {terms} {entry_key} {committed_columns} animates={props.animates}
                    holders={None} second_face=true />
            </SecondFace>
        })
    };
    let rows = board.rows.iter().flat_map(|row| std::iter::once(first_face(row)).chain(second_face(row.node)));
    html! { <ol class="rows">{ for rows }</ol> }
}

/// Returns the cards of the messages that wait in a row, and their list if it is open.
fn inbox(RowsProps { board, inboxes, on_open, .. }: &RowsProps, row: &layout::Row) -> Html {
    let messages = || inboxes.of(row.node).cloned().collect::<Vec<_>>();
    let tray = board.tray.filter(|(node, _)| *node == row.node).map(|(_, area)| area);
    let (by_hand, top) = (inboxes.by_hand, row.area.y);
    html! {
        <>
            if !row.inbox.cards.is_empty() {
                <Inbox inbox={row.inbox.clone()} messages={messages()} {by_hand} {top} open={tray.is_some()}
                    on_open={on_open.clone()} />
            }
            if let Some(area) = tray {
                <Tray {area} messages={messages()} {by_hand} {top} on_open={on_open.clone()} />
            }
        </>
    }
}
