//! The dialog *Add a fault*, with the faults that have no place in the picture: those of the whole network, and those of
//! the algorithm.

use super::{byzantine, partition};
use crate::browser::navigation::actions::{close_overlay, open_overlay};
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::use_app_context;
use crate::browser::play::actions::changes::turn_dial;
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::run::perform;
use crate::browser::play::actions::screens::resume_playback;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::dialog::Dialog;
use consensus_narration::command::input::target_among;
use consensus_narration::details::Details;
use consensus_presentation::controls::{timing_faults, words as labels};
use consensus_presentation::network_panel::Turn;
use consensus_presentation::player::{dials, end_drag};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Verb;
use consensus_views::interventions;
use yew::prelude::*;

/// The share of messages that the dialog offers to lose. The Network panel has the other values.
const LOSS_PERCENT: u64 = 30;

#[component]
pub(crate) fn Faults() -> Html {
    let cx = &use_app_context();
    let run = &use_run();
    let fault_button = |(label, verb): (String, Verb)| {
        let onclick = cx.on_with(verb, |cx, verb| {
            perform(cx, verb);
            close_overlay(cx);
            resume_playback(cx);
        });
        // The key keeps Yew from reusing a focused button for a different action.
        html! { <li key={label.clone()}><button type="button" {onclick}>{ label }</button></li> }
    };
    let lose_messages = cx.on(|cx| {
        turn_dial(cx, Turn::Loss(LOSS_PERCENT));
        Playback::of(cx).change(end_drag);
        resume_playback(cx);
    });
    html! {
        <Dialog title={labels::ADD_FAULT}>
            <p class="soft">{ labels::FAULTS_IN_PICTURE }</p>
            <h3>{ labels::FAULTY_NETWORK }</h3>
            <ul class="action-list" id="fault-list">
                <>{ for network_faults(run).into_iter().map(fault_button) }</>
                if dials(run).loss.is_ok_and(|loss| loss.value < LOSS_PERCENT) {
                    <li><button type="button" onclick={lose_messages}>{ labels::lose(LOSS_PERCENT) }</button></li>
                }
                if run.view.cluster.nodes.len() > 2 {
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

/// Returns the faults of the network with their labels. The partition puts the leader into the minority, which is the
/// most instructive case, and which a finger cannot drag.
fn network_faults(run: &Run) -> Vec<(String, Verb)> {
    let node_count = run.view.cluster.nodes.len();
    let mut faults = Vec::new();
    if node_count > 1 {
        let leader = target_among(run.world(), run.world().up()).unwrap_or(NodeId(0));
        let groups = partition::node_sets(&partition::minority_around(leader, node_count));
        faults.push((labels::partition(groups[0]), Verb::Partition { groups }));
    }
    faults.extend(timing_faults(run.world()).into_iter().map(|verb| (interventions::verb(&verb), verb)));
    faults
}
