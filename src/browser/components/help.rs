//! Help in a challenge or with the tasks of a lesson: dead ends, hints in steps, and the solution.

use super::glossary::Explained;
use crate::actions::Actions;
use crate::state::Activity;
use consensus_presentation::learning::help::{Move, Offer, moves};
use consensus_presentation::learning::refusal::refusal;
use consensus_presentation::learning::words;
use consensus_presentation::player::Player;
use consensus_presentation::view::View;
use yew::prelude::*;

/// The virtual time between two searches for a dead end while the run plays, µs. A search can replay the run.
const SEARCH_US: u64 = 100_000;

/// What the page has to say about a learner's attempt.
#[derive(Clone, Default, PartialEq)]
pub struct Notes {
    /// Why the attempt can no longer succeed, if that is certain.
    pub dead_end: Option<String>,
    /// Why a node refused what the learner has just delivered.
    pub refusal: Option<String>,
}

/// Returns the notes on the present attempt.
#[hook]
pub fn use_notes(actions: &Actions, activity: Option<&Activity>, view: &View) -> Notes {
    let moment = if view.clock.playing {
        Err(actions.playback.read(|_, shown| shown) / SEARCH_US)
    } else {
        Ok(view.hash.clone())
    };
    let activity = activity.filter(|activity| activity.help().is_some()).cloned();
    let found = use_memo((activity, view.held.clone(), view.held_after, moment), |(activity, held, ..)| {
        let Some(activity) = activity else { return Notes::default() };
        let dead_end = actions.playback.read(|session, _| activity.dead_end(session.world(), held));
        Notes { dead_end, refusal: actions.playback.read(|session, _| refusal(session)) }
    });
    (*found).clone()
}

/// Returns the reason for the last refusal.
pub fn refused(notes: &Notes) -> Html {
    html! { <div>{ for notes.refusal.iter().map(|refusal| html! { <p class="refusal">{ refusal }</p> }) }</div> }
}

/// Returns the hints that the learner has taken.
pub fn hints(activity: &Activity, lang: Option<String>) -> Html {
    html! {
        <div>
            if !activity.hints().is_empty() {
                <ol class="hints" aria-label={words::HINTS}>
                    { for activity.hints().iter().map(|hint| html! { <li lang={lang.clone()}><Explained text={hint.clone()} /></li> }) }
                </ol>
            }
        </div>
    }
}

/// Returns the button for the next help.
pub fn offer(actions: &Actions, activity: &Activity) -> Html {
    let Some(offer) = activity.offer() else { return html! {} };
    let label = match offer {
        Offer::FirstHint => words::HINT,
        Offer::NextHint => words::NEXT_HINT,
        Offer::Solution => words::SHOW_SOLUTION,
    };
    html! { <button type="button" class="link" id="help" onclick={actions.on_with(activity.clone(), |actions, own| actions.take_help(&own))}>{ label }</button> }
}

/// Returns a button that begins the attempt again. `urgent`: it is the thing to do now.
pub fn again(actions: &Actions, activity: &Activity, urgent: bool) -> Html {
    let (class, label) = match (activity.helped().watching, urgent) {
        (true, _) => ("button", words::TRY_YOURSELF),
        (false, true) => ("button", words::TRY_AGAIN),
        (false, false) => ("link", words::AGAIN),
    };
    let (actions, activity) = (actions.clone(), activity.clone());
    let onclick = crate::dom::unless_repeated(move || actions.try_again(&activity));
    html! { <button type="button" {class} id="again" {onclick}>{ label }</button> }
}

/// Returns the steps of the solution that is playing.
pub fn solution(actions: &Actions) -> Html {
    let (moves, now, end) =
        actions.playback.read(|session, _| (moves(session), session.world().events(), session.head().events()));
    let manual = actions.playback.read(|session, _| session.world().network().manual());
    let current = moves.iter().rposition(|step| step.event < now);
    let step = |(number, Move { text, event }): (usize, &Move)| {
        // By hand, a step lasts until the next one.
        let after = if manual { moves.get(number + 1).map_or(end, |next| next.event) } else { event + 1 };
        let playback = actions.playback.clone();
        html! {
            <li aria-current={(current == Some(number)).then_some("step")}>
                <button type="button" onclick={move |_| playback.seek(after)}>{ text }</button>
            </li>
        }
    };
    html! { <ol class="moves" aria-label={words::SOLUTION}>{ for moves.iter().enumerate().map(step) }</ol> }
}

/// Returns a button that goes to the end of the solution.
pub fn skip(actions: &Actions) -> Html {
    let onclick = actions.on(|actions| actions.playback.change(Player::end));
    html! { <button type="button" class="link" {onclick}>{ words::HURRY }</button> }
}
