//! The dialog *Add a fault*, in which one click causes any kind of fault, and the actions that a single node offers.

use super::{byzantine, partition};
use crate::browser::navigation::actions::{close_overlay, open_overlay};
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::play::actions::changes::turn_dial;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::run::{SLOW_US, intervene_together};
use crate::browser::play::actions::screens::resume_playback;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::dialog::Dialog;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Action as Intervention, Verb};
use consensus_narration::command::input::target_among;
use consensus_narration::details::{Details, words};
use consensus_player::controls::{timing_faults, words as labels};
use consensus_player::network_panel::Turn;
use consensus_player::player::internal::{dials, end_drag};
use consensus_views::interventions;
use consensus_views::network::{self, cuts};
use consensus_views::state::cluster::{Cluster, Node, Status};
use yew::prelude::*;

/// The share of messages that the dialog offers to lose. The Network panel has the other values.
const LOSS_PERCENT: u64 = 30;

/// Renders the dialog. The leader is preselected, because its faults are the most instructive.
#[component]
pub fn Faults() -> Html {
    let cx = &use_app_context();
    let run = &use_run();
    let cluster = &run.view.cluster;
    let chosen = use_state(|| target_among(run.world(), run.world().up()).unwrap_or(NodeId(0)));
    let node_choice = |&Node { id, .. }: &Node| {
        let setter = chosen.setter();
        html! {
            <label>
                <input type="radio" name="faulty-node" checked={id == *chosen} onchange={move |_| setter.set(id)} />
                <span>{ id.to_string() }</span>
            </label>
        }
    };
    let action = |action| {
        action_button(cx, action, |cx| {
            close_overlay(cx);
            resume_playback(cx);
        })
    };
    let lose_messages = cx.on(|cx| {
        turn_dial(cx, Turn::Loss(LOSS_PERCENT));
        Playback::of(cx).change(end_drag);
        resume_playback(cx);
    });
    let node = cluster.nodes.get(chosen.index()).unwrap_or(&cluster.nodes[0]);
    html! {
        <Dialog title={labels::ADD_FAULT}>
            <fieldset class="faulty-node">
                <legend>{ labels::FAULTY_NODE }</legend>
                { for cluster.nodes.iter().map(node_choice) }
            </fieldset>
            <ul class="action-list">{ for node_actions(run, node, cluster).into_iter().map(action) }</ul>
            <h3>{ labels::FAULTY_NETWORK }</h3>
            <ul class="action-list">
                <>{ for network_actions(run, node.id).into_iter().map(action) }</>
                if dials(run).loss.is_ok_and(|loss| loss.value < LOSS_PERCENT) {
                    <li><button type="button" onclick={lose_messages}>{ labels::lose(LOSS_PERCENT) }</button></li>
                }
                if cluster.nodes.len() > 2 {
                    <li>
                        <button type="button" onclick={cx.on_with(Overlay::Partition, open_overlay)}>
                            { labels::OTHER_PARTITION }
                        </button>
                    </li>
                }
                if let Some(button) = byzantine::explained_button(cx, run, "lie-fault") {
                    <li>{ button }</li>
                }
            </ul>
            if !run.scenario.protocol.variants.is_empty() {
                <h3>{ labels::FAULTY_ALGORITHM }</h3>
                <p class="action-list">
                    <button type="button" onclick={cx.on_with(Some(Details::Algorithm(None)), set_details)}>
                        { labels::STRIKE_OUT }
                    </button>
                </p>
            }
        </Dialog>
    }
}

/// Renders a list item whose button performs the steps, and then calls `afterwards`.
pub fn action_button(cx: &AppContext, (label, verbs): (String, Vec<Verb>), afterwards: fn(&AppContext)) -> Html {
    let onclick = cx.on_with((verbs, afterwards), |cx, (verbs, afterwards)| {
        intervene_together(cx, &Vec::from_iter(verbs.into_iter().map(Intervention::Step)));
        afterwards(cx);
    });
    // The key keeps Yew from reusing a focused button for a different action.
    html! { <li key={label.clone()}><button type="button" {onclick}>{ label }</button></li> }
}

/// Returns the faults of the network. A partition puts `node` into the minority, and a faulty link begins there.
fn network_actions(run: &Run, node: NodeId) -> Vec<(String, Vec<Verb>)> {
    let node_count = run.view.cluster.nodes.len();
    let mut actions = Vec::new();
    let mut verbs = timing_faults(run.world());
    if node_count > 1 {
        let groups = partition::node_sets(&partition::minority_around(node, node_count));
        actions.push((labels::partition(groups[0]), vec![Verb::Partition { groups }]));
        let to = NodeId(((node.index() + 1) % node_count) as u8);
        verbs.extend([Verb::Cut { from: node, to }, Verb::SlowLink { from: node, to, by_us: SLOW_US }]);
    }
    actions.extend(verbs.into_iter().map(|verb| (interventions::verb(&verb), vec![verb])));
    actions
}

/// Returns the actions that are currently allowed on `node`, each as a label and the scenario steps that it performs.
pub fn node_actions(run: &Run, node: &Node, cluster: &Cluster) -> Vec<(String, Vec<Verb>)> {
    let id = node.id;
    let mut verbs = Vec::new();
    let mut add = |label: &str, verb: Verb| verbs.push((label.to_owned(), vec![verb]));
    match node.status {
        Status::Crashed => {
            add(words::RESTART, Verb::Restart { node: id, disk_lost: false });
            add(words::RESTART_LOST, Verb::Restart { node: id, disk_lost: true });
        }
        Status::NotStarted => {}
        _ => {
            add(words::CRASH, Verb::Crash { node: id });
            match node.status {
                Status::Paused => add(words::RESUME, Verb::Resume { node: id }),
                _ => add(words::PAUSE, Verb::Pause { node: id }),
            }
            add(words::SKEW, Verb::Skew { node: id, by_us: SLOW_US as i64, ppm: 0 });
        }
    }

    let shares_partition = cluster.side(id).nodes.len() > 1;
    if shares_partition {
        add(words::ISOLATE, cuts::cut_off(run.world(), id));
    } else if cluster.sides.len() > 2 || !cluster.cuts.is_empty() {
        // With only two partitions and no cut links, Heal has the same effect as Reconnect.
        let steps = cuts::reconnect(run.world(), id);
        verbs.push((network::words::RECONNECT.to_owned(), steps));
    }
    let mut add = |label: &str, verb: Verb| verbs.push((label.to_owned(), vec![verb]));
    if cluster.divided() || !cluster.cuts.is_empty() {
        add(interventions::HEAL, Verb::Heal);
    }
    add(words::SLOW, Verb::Slow { node: id, by_us: node.slow_ms * 1000 + SLOW_US });
    if node.slow_ms > 0 {
        add(words::FAST, Verb::Slow { node: id, by_us: 0 });
    }
    // With manual scheduling, the user also decides when each timer fires.
    if cluster.manual {
        {
            let (world, names) = (run.world(), run.session().scenario().protocol.timers());
            for (timer, ..) in world.timers(id) {
                let name = names.get(usize::from(timer)).unwrap_or(&"");
                add(&words::fire(name), Verb::Fire { node: id, timer });
            }
        };
    }
    let allowed = |verb: &Verb| run.allows(&Intervention::Step(verb.clone()));
    verbs.retain(|(_, steps)| !steps.is_empty() && steps.iter().all(allowed));
    verbs
}
