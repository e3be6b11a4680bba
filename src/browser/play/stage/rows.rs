//! Renders the rows of all nodes, each with its inbox and its log. A Byzantine node is simulated by two twins
//! (`TwinStates`), and has a row for each.

use super::inbox::{Inbox, Tray};
use super::logs::{List, Table};
use super::row::{Row, TwinRow};
use crate::browser::navigation::state::Tool;
use consensus_protocols::protocol::NodeId;
use consensus_stage::evidence::Evidence;
use consensus_stage::inboxes::Inboxes;
use consensus_stage::layout::{self, Board};
use consensus_stage::words;
use consensus_views::protocols::broadcast::held_back::HeldBack;
use consensus_views::protocols::logs::Logs;
use consensus_views::protocols::twins::TwinStates;
use consensus_views::state::cluster::{Cluster, Status};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct RowsProps {
    pub board: Rc<Board>,
    pub cluster: Rc<Cluster>,
    pub logs: Rc<Logs>,
    pub twins: Option<TwinStates>,
    pub evidence: Option<Rc<Evidence>>,
    pub inboxes: Inboxes,
    /// Protocol-specific content for each row, indexed by node. `None` if the rows show logs.
    pub pictures: Option<Vec<Html>>,
    pub highlights: Highlights,
    pub tool: Option<Tool>,
    pub table: Rc<Table>,
    /// The messages that the nodes of a broadcast hold back.
    pub held_back: Vec<HeldBack>,
    /// Whether a leader's next entry shows how many nodes store it.
    pub counts_replicas: bool,
    /// Whether playback is running.
    pub playing: bool,
    /// Whether the learner answers a question by a click on a command.
    pub asks_for_command: bool,
    /// Opens the inbox of a node, or closes the open one.
    pub on_open: UseStateSetter<Option<NodeId>>,
}

/// The nodes whose rows are highlighted.
#[derive(PartialEq)]
pub(super) struct Highlights {
    /// The node whose menu is open.
    pub with_menu: Option<NodeId>,
    /// The nodes that the learner picked as a prediction.
    pub predicted_nodes: Vec<NodeId>,
    /// The nodes that are the correct answer to a question.
    pub correct: Vec<NodeId>,
}

/// Renders the rows. The Tab key stops at one node, and the arrow keys move to the others.
#[component]
pub(super) fn Rows(props: &RowsProps) -> Html {
    let RowsProps { board, cluster, logs, twins, pictures, highlights, tool, playing, table, .. } = props;
    let tab_stop = use_state_eq(|| NodeId(0));
    // The protocol's word for an epoch, such as "term". Protocol-specific content labels its own epochs.
    let epoch_word = if pictures.is_none() { cluster.epoch_word } else { "" };
    let holders = if props.counts_replicas { &logs.holders[..] } else { &[] };
    let sides = Vec::from_iter(cluster.sides.iter().map(|side| side.nodes));
    let node_row = |row: &layout::Row| {
        let id = row.node;
        let node = &cluster.nodes[row.node.index()];
        // Omit countdowns during playback, or a screen reader would announce the focused node again on every tick.
        let name = match &props.evidence {
            Some(evidence) => evidence.describe(node, |fact| !(*playing && fact.counts_down())),
            None => words::node(node, epoch_word),
        };
        let held_back = props.held_back.iter().find(|held| held.node == id).map(|held| held.description.clone());
        html! {
            <Row key={id.0} node={node.clone()} area={row.area} disc={row.disc} role={row.role.clone()}
                inbox={inbox(props, row)} parked={row.parked.clone()} sides={sides.clone()}
                {name} tool={*tool} node_count={cluster.nodes.len()}
                is_tab_stop={*tab_stop == id} set_tab_stop={tab_stop.setter()}
                twin_description={twins.as_ref().map(|twins| words::hears(twins.heard_by(id), false))}
                is_spare={cluster.is_spare(id)}
                has_menu={highlights.with_menu == Some(id)}
                is_predicted={highlights.predicted_nodes.contains(&id)} is_correct={highlights.correct.contains(&id)}>
                if let Some(pictures) = pictures {
                    { pictures[id.index()].clone() }
                } else {
                    <List list={logs.lists[id.index()].clone()} table={table.clone()}
                        holders={holders.iter().find(|holders| holders.leader == id).copied()}
                        asked={props.asks_for_command && node.status != Status::Crashed}
                        {held_back} />
                }
            </Row>
        }
    };
    let twin_row = |id: NodeId| {
        let row = board.second_twins.iter().find(|row| row.node == id)?;
        let twin = twins.as_ref()?.second_of(id)?;
        Some(html! {
            <TwinRow key={format!("second-{id}")} node={twin.node.clone()} area={row.area} disc={row.disc}
                role={row.role.clone()}>
                <List list={twin.list.clone()} table={table.clone()} twin=1 />
            </TwinRow>
        })
    };
    let rows = board.rows.iter().flat_map(|row| std::iter::once(node_row(row)).chain(twin_row(row.node)));
    html! { <ol class="rows">{ for rows }</ol> }
}

/// Renders a row's pending messages as cards and, if the inbox is open, as a full list (the tray).
fn inbox(RowsProps { board, inboxes, on_open, .. }: &RowsProps, row: &layout::Row) -> Html {
    let messages = || inboxes.of(row.node).cloned().collect::<Vec<_>>();
    let tray = board.tray.filter(|(node, _)| *node == row.node).map(|(_, area)| area);
    let by_hand = inboxes.by_hand;
    let row_top = row.area.y;
    html! {
        <>
            if !row.inbox.cards.is_empty() {
                <Inbox inbox={row.inbox.clone()} messages={messages()} {by_hand} {row_top} open={tray.is_some()}
                    on_open={on_open.clone()} />
            }
            if let Some(area) = tray {
                <Tray {area} messages={messages()} {by_hand} {row_top} on_open={on_open.clone()} />
            }
        </>
    }
}
