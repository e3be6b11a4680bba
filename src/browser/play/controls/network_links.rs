//! The dialog for cutting, restoring and slowing the network links of one node.

use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::run::perform;
use crate::browser::play::run::Run;
use crate::browser::widgets::dialog::Dialog;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Verb;
use consensus_narration::details::words;
use consensus_views::state::cluster::Cluster;
use yew::prelude::*;

/// The delay that is added to a slow link, µs.
const SLOW_US: u64 = 200_000;

/// Renders a row for each direction of each link between `node` and another node.
pub fn links(cx: &AppContext, run: &Run, cluster: &Cluster, node: NodeId) -> Html {
    let button = |label: &'static str, name: &str, pressed: bool, verb: Verb| {
        html! {
            <button type="button" aria-pressed={pressed.to_string()} aria-label={format!("{label}: {name}")}
                onclick={cx.on_with(verb, perform)}>{ label }</button>
        }
    };
    let link = |(from, to): (NodeId, NodeId)| {
        let name = format!("{from} → {to}");
        let (is_cut, is_slow) = {
            let network = run.world().network();
            let is_slow = network.slow_links().iter().any(|&(sender, receiver, _)| sender == from && receiver == to);
            (network.blocked(from, to), is_slow)
        };
        let (label, verb) =
            if is_cut { (words::JOIN, Verb::Join { from, to }) } else { (words::CUT, Verb::Cut { from, to }) };
        // The button toggles: an added delay of zero restores the normal speed.
        let by_us = if is_slow { 0 } else { SLOW_US };
        html! {
            <li class="row">
                <span>{ &name }</span>
                <span class="action-list">
                    { button(label, &name, is_cut, verb) }
                    { button(words::SLOW_LINK, &name, is_slow, Verb::SlowLink { from, to, by_us }) }
                </span>
            </li>
        }
    };
    let in_order = run.world().network().in_order();
    let others = cluster.nodes.iter().map(|other| other.id).filter(|other| *other != node);
    html! {
        <Dialog key="links" title={words::links_of(node)}>
            <p class="soft">{ if in_order { words::CONNECTIONS_NOTE } else { words::LINKS_NOTE } }</p>
            <ul class="links">{ for others.flat_map(|other| [(node, other), (other, node)]).map(link) }</ul>
        </Dialog>
    }
}
