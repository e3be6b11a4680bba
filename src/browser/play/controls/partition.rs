//! The dialog in which the user partitions the network by assigning each node to a group.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::platform::context::use_app_context;
use crate::browser::play::actions::run::perform;
use crate::browser::play::run::use_run;
use crate::browser::widgets::dialog::Dialog;
use consensus_narration::details::words;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::letters;
use consensus_views::network::cuts;
use consensus_views::state::cluster::{Cluster, Node};
use std::rc::Rc;
use yew::prelude::*;

/// Larger clusters get a more compact layout.
const MAX_NODES_IN_WIDE_LAYOUT: usize = 7;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PartitionProps {
    pub cluster: Rc<Cluster>,
}

/// Renders a row of radio buttons per node, preset to the current partition or else to a suggested one.
#[component]
pub(crate) fn Partition(PartitionProps { cluster }: &PartitionProps) -> Html {
    let cx = use_app_context();
    let run = use_run();
    let groups = use_state(|| match cuts::groups(run.world()) {
        current if current.len() > 1 => group_indices(&current, cluster),
        // A leader in the minority is the most instructive case.
        _ => minority_around(cluster.leaders().first().map_or(NodeId(0), |leader| leader.id), cluster.nodes.len()),
    });
    // Nodes that were cut off one by one can need more groups than the dialog usually offers.
    let group_count = *use_state(|| groups.iter().map(|group| group + 1).fold(words::GROUPS.len(), usize::max));
    let row = |node: &Node| {
        let id = node.id;
        let option = |group: usize| {
            let groups = groups.clone();
            let checked = groups[id.index()] == group;
            let onchange = move |_| {
                let mut next = (*groups).clone();
                next[id.index()] = group;
                groups.set(next);
            };
            html! {
                <label>
                    <input type="radio" name={format!("group-{}", id.0)} {checked} {onchange} />
                    <span>{ letters(group as u32).to_uppercase() }</span>
                </label>
            }
        };
        html! {
            <fieldset>
                <legend>{ words::group_of(id) }</legend>
                { for (0..group_count).map(option) }
            </fieldset>
        }
    };
    let is_single_group = node_sets(&groups).len() < 2;
    let apply = {
        let groups = groups.clone();
        move |_| {
            close_overlay(&cx);
            perform(&cx, Verb::Partition { groups: node_sets(&groups) });
        }
    };
    html! {
        <Dialog title={words::PARTITION}>
            <p class="soft">{ words::PARTITION_NOTE }</p>
            <div class={classes!("groups", (cluster.nodes.len() > MAX_NODES_IN_WIDE_LAYOUT).then_some("many"))}>
                { for cluster.nodes.iter().map(row) }
            </div>
            <div class="foot">
                if is_single_group {
                    <p class="soft">{ words::ONE_GROUP }</p>
                }
                <button type="button" class="button" disabled={is_single_group} onclick={apply}>
                    { words::APPLY }
                </button>
            </div>
        </Dialog>
    }
}

/// Returns, for each node, the index of its group in `groups`.
fn group_indices(groups: &[NodeSet], cluster: &Cluster) -> Vec<usize> {
    cluster.nodes.iter().map(|node| groups.iter().position(|group| group.contains(node.id)).unwrap_or(0)).collect()
}

/// Returns a group index per node that puts `first` into the largest possible minority.
pub(crate) fn minority_around(first: NodeId, node_count: usize) -> Vec<usize> {
    let minority_size = (node_count.div_ceil(2) - 1).max(1);
    let offset = |node: usize| (node + node_count - first.index()) % node_count;
    (0..node_count).map(|node| usize::from(offset(node) >= minority_size)).collect()
}

/// Converts a group index per node into one set per non-empty group.
pub(crate) fn node_sets(groups: &[usize]) -> Vec<NodeSet> {
    let members = |group| NodeId::all(groups.len()).filter(|node| groups[node.index()] == group).collect();
    (0..groups.len().max(words::GROUPS.len())).map(members).filter(|set: &NodeSet| !set.is_empty()).collect()
}
