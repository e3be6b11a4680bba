//! The controls for Byzantine faults. A Byzantine node (a *liar*) equivocates by running as two twins (*faces*), each
//! of which talks to a different group of honest nodes. The user can make the leader Byzantine and choose the groups.

use crate::browser::navigation::actions::open_overlay;
use crate::browser::navigation::state::Overlay;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::play::actions::byzantine::{make_leader_byzantine, set_twin_audience};
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::dialog::Dialog;
use consensus_presentation::controls::words::byzantine_note;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_views::setup::byzantine;
use yew::prelude::*;

/// With more honest nodes than this, the dialog uses two columns.
const MAX_SINGLE_COLUMN_NODES: usize = 7;

/// Renders a button that makes the leader Byzantine, or opens the dialog if a node already is. Returns `None` if the
/// scenario does not support Byzantine nodes, and in a lesson that has none.
pub(crate) fn button(cx: &AppContext, run: &Run, id: &'static str, class: &'static str) -> Option<Html> {
    let scenario = run.session().scenario();
    let has_byzantine_nodes = scenario.setup().has_byzantine_nodes();
    let is_allowed = has_byzantine_nodes || run.options.can_add_byzantine_node;
    if !byzantine::are_possible(scenario) || !is_allowed {
        return None;
    }
    Some(html! {
        if has_byzantine_nodes {
            <button type="button" {id} {class} aria-haspopup="dialog"
                onclick={cx.on(|cx| open_overlay(cx, Overlay::Twins))}>{ byzantine::TITLE }</button>
        } else {
            <button type="button" {id} {class} onclick={cx.on(make_leader_byzantine)}>
                { byzantine::make_byzantine(scenario.protocol) }
            </button>
        }
    })
}

/// Renders [`button`] for a list of actions, with an explanation of the fault.
pub(crate) fn explained_button(cx: &AppContext, run: &Run, id: &'static str) -> Option<Html> {
    let button = button(cx, run, id, "")?;
    let note = byzantine_note(run.session().scenario().protocol);
    Some(html! { <>{ button }<p class="byzantine-note">{ note }</p></> })
}

/// Renders the dialog that assigns each honest node to one of the two twins.
#[component]
pub(crate) fn TwinsDialog() -> Html {
    let cx = use_app_context();
    let run = use_run();
    let audiences = run.world().byzantine_config().audiences;
    // The nodes that talk to the second twin. All other honest nodes talk to the first.
    let second_group = use_state(|| audiences[1]);
    let row = |node: NodeId| {
        let option = |(twin, name): (usize, &'static str)| {
            let second_group = second_group.clone();
            let checked = usize::from(second_group.contains(node)) == twin;
            let chosen = if twin == 0 {
                second_group.difference(NodeSet::of(node))
            } else {
                second_group.union(NodeSet::of(node))
            };
            let onchange = move |_| second_group.set(chosen);
            html! {
                <label>
                    <input type="radio" name={format!("face-{}", node.0)} {checked} {onchange} /><span>{ name }</span>
                </label>
            }
        };
        html! {
            <fieldset>
                <legend>{ byzantine::hears(node) }</legend>{ for byzantine::TWINS.into_iter().enumerate().map(option) }
            </fieldset>
        }
    };
    let honest = audiences[0].union(audiences[1]);
    let chosen = *second_group;
    let apply = cx.on_with(Some(chosen), set_twin_audience);
    html! {
        <Dialog title={byzantine::TITLE}>
            <p class="soft">{ byzantine::NOTE }</p>
            <div class={classes!("groups", (honest.len() > MAX_SINGLE_COLUMN_NODES).then_some("many"))}>
                { for honest.iter().map(row) }
            </div>
            <div class="foot">
                if chosen.is_empty() {
                    <p class="soft">{ byzantine::ONLY_ONE_TWIN }</p>
                }
                <button type="button" class="link" onclick={cx.on(|cx| set_twin_audience(cx, None))}>
                    { byzantine::STOP }
                </button>
                <button type="button" class="button" disabled={chosen.is_empty()}
                    onclick={apply}>{ byzantine::APPLY }</button>
            </div>
        </Dialog>
    }
}
