//! The partition of the network: each node belongs to one group.

use super::dialog::Dialog;
use crate::actions::use_actions;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::Verb;
use consensus_engine::simulation::letters;
use consensus_presentation::details::words;
use consensus_presentation::network::cuts;
use consensus_presentation::stage::cluster::{Cluster, Node};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct PartitionProps {
    pub cluster: Rc<Cluster>,
}

/// The dialog.
#[component]
pub fn Partition(PartitionProps { cluster }: &PartitionProps) -> Html {
    let actions = use_actions();
    let groups = use_state(|| match actions.playback.read(|session, _| cuts::groups(session.world())) {
        present if present.len() > 1 => numbered(&present, cluster),
        _ => proposal(cluster),
    });
    // Nodes that were cut off one by one can need more groups than the dialog usually offers.
    let offered = *use_state(|| groups.iter().map(|group| group + 1).fold(words::GROUPS.len(), usize::max));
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
                { for (0..offered).map(option) }
            </fieldset>
        }
    };
    let whole = sets(&groups).len() < 2;
    let apply = {
        let groups = groups.clone();
        move |_| {
            actions.close();
            actions.perform(Verb::Partition { groups: sets(&groups) });
        }
    };
    html! {
        <Dialog title={words::PARTITION}>
            <p class="soft">{ words::PARTITION_NOTE }</p>
            <div class={classes!("groups", (cluster.nodes.len() > 7).then_some("many"))}>
                { for cluster.nodes.iter().map(row) }
            </div>
            <div class="foot">
                if whole {
                    <p class="soft">{ words::ONE_GROUP }</p>
                }
                <button type="button" class="button" disabled={whole} onclick={apply}>{ words::APPLY }</button>
            </div>
        </Dialog>
    }
}

/// Returns the place of each node's group among `groups`.
fn numbered(groups: &[NodeSet], cluster: &Cluster) -> Vec<usize> {
    cluster.nodes.iter().map(|node| groups.iter().position(|group| group.contains(node.id)).unwrap_or(0)).collect()
}

/// Returns the group of each node: the leader is in the largest minority, which shows most.
fn proposal(cluster: &Cluster) -> Vec<usize> {
    let n = cluster.nodes.len();
    let leader = cluster.leaders().first().map_or(0, |leader| leader.id.index());
    let minority = n.div_ceil(2) - 1;
    (0..n).map(|node| usize::from((node + n - leader) % n >= minority.max(1))).collect()
}

/// Returns the groups that are not empty.
fn sets(groups: &[usize]) -> Vec<NodeSet> {
    let members = |group| NodeId::all(groups.len()).filter(|node| groups[node.index()] == group).collect();
    (0..groups.len().max(words::GROUPS.len())).map(members).filter(|set: &NodeSet| !set.is_empty()).collect()
}
