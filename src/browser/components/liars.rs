//! Making the leader lie, and choosing who hears which of its faces.

use super::dialog::Dialog;
use crate::actions::{Actions, use_actions};
use crate::state::Overlay;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_presentation::internal::controls::words::byzantine_note;
use consensus_presentation::setup::liars;
use yew::prelude::*;

/// Returns the button that makes the leader lie or, once there is a liar, opens the dialog. Most protocols have none,
/// and neither has a lesson without a liar.
pub fn button(actions: &Actions, id: &'static str, class: &'static str) -> Option<Html> {
    let scenario = actions.playback.scenario();
    let has_liars = scenario.setup().has_liars();
    (liars::are_possible(&scenario) && (has_liars || actions.state().lesson().is_none())).then(|| html! {
        if has_liars {
            <button type="button" {id} {class} aria-haspopup="dialog"
                onclick={actions.on(|actions| actions.open(Overlay::Faces))}>{ liars::TITLE }</button>
        } else {
            <button type="button" {id} {class} onclick={actions.on(Actions::make_leader_lie)}>{ liars::make_lie(scenario.protocol) }</button>
        }
    })
}

/// Returns [`button`] for a list of actions, with an explanation of the fault.
pub fn explained_button(actions: &Actions, id: &'static str) -> Option<Html> {
    let button = button(actions, id, "")?;
    let note = actions.playback.read(|session, _| byzantine_note(session.scenario().protocol));
    Some(html! { <>{ button }<p class="byzantine-note">{ note }</p></> })
}

/// The dialog.
#[component]
pub fn Faces() -> Html {
    let actions = use_actions();
    let audiences = actions.playback.read(|session, _| session.world().liars().audiences);
    let second = use_state(|| audiences[1]);
    let row = |node: NodeId| {
        let option = |(face, name): (usize, &'static str)| {
            let (second, checked) = (second.clone(), usize::from(second.contains(node)) == face);
            let chosen = if face == 0 { second.difference(NodeSet::of(node)) } else { second.union(NodeSet::of(node)) };
            let onchange = move |_| second.set(chosen);
            html! { <label><input type="radio" name={format!("face-{}", node.0)} {checked} {onchange} /><span>{ name }</span></label> }
        };
        html! { <fieldset><legend>{ liars::hears(node) }</legend>{ for liars::FACES.into_iter().enumerate().map(option) }</fieldset> }
    };
    let (honest, chosen) = (audiences[0].union(audiences[1]), *second);
    let apply = actions.on_with(Some(chosen), Actions::choose_faces);
    html! {
        <Dialog title={liars::TITLE}>
            <p class="soft">{ liars::NOTE }</p>
            <div class={classes!("groups", (honest.len() > 7).then_some("many"))}>{ for honest.iter().map(row) }</div>
            <div class="foot">
                if chosen.is_empty() {
                    <p class="soft">{ liars::ONE_FACE }</p>
                }
                <button type="button" class="link" onclick={actions.on(|actions| actions.choose_faces(None))}>{ liars::STOP }</button>
                <button type="button" class="button" disabled={chosen.is_empty()}
                    onclick={apply}>{ liars::APPLY }</button>
            </div>
        </Dialog>
    }
}
