//! Help for a learner in a challenge or a lesson task: progressive hints, the solution, and detection of *dead ends*,
//! which are states from which the goal can no longer be reached.

use super::actions::activity::{reveal_next_help, try_again};
use crate::browser::navigation::state::Activity;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::Run;
use crate::browser::widgets::glossary::Explained;
use consensus_presentation::player::Player;
use consensus_presentation::view::View;
use consensus_teaching::learning::help::{Move, Offer, moves};
use consensus_teaching::learning::{rejection, words};
use yew::prelude::*;

/// The simulated time between checks for a dead end during playback. A check is costly, as it may replay the run.
const CHECK_INTERVAL_US: u64 = 100_000;

/// Identifies the state of the run for which the notes were computed. They are recomputed when it changes.
#[derive(PartialEq)]
enum CheckKey {
    Playing { interval: u64 },
    Paused { trace_hash: String },
}

/// Feedback on the learner's current attempt.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Notes {
    /// Why the attempt can no longer succeed, if that is certain.
    pub dead_end: Option<String>,
    /// Why a node rejected the message that the learner has just delivered.
    pub rejection: Option<String>,
}

/// Returns the memoised feedback on the current attempt.
#[hook]
pub fn use_notes(run: &Run, activity: Option<&Activity>, view: &View) -> Notes {
    let check_key = if view.clock.playing {
        CheckKey::Playing { interval: run.shown() / CHECK_INTERVAL_US }
    } else {
        CheckKey::Paused { trace_hash: view.hash.clone() }
    };
    let activity = activity.filter(|activity| activity.help().is_some()).cloned();
    let tasks_done = view.held.clone();
    let intervention_count = view.held_after;
    let notes = use_memo((activity, tasks_done, intervention_count, check_key), |(activity, tasks_done, ..)| {
        let Some(activity) = activity else { return Notes::default() };
        let dead_end = activity.dead_end(run.world(), tasks_done);
        Notes { dead_end, rejection: rejection::describe(run.session()) }
    });
    (*notes).clone()
}

/// Renders the reason why a node rejected the last message, if it did.
pub(crate) fn rejection(notes: &Notes) -> Html {
    html! { <div>{ for notes.rejection.iter().map(|reason| html! { <p class="refusal">{ reason }</p> }) }</div> }
}

/// Renders the hints revealed so far.
pub(crate) fn hints(activity: &Activity, lang: Option<String>) -> Html {
    let items =
        activity.hints().iter().map(|hint| html! { <li lang={lang.clone()}><Explained text={hint.clone()} /></li> });
    html! {
        <div>
            if !activity.hints().is_empty() {
                <ol class="hints" aria-label={words::HINTS}>
                    { for items }
                </ol>
            }
        </div>
    }
}

/// Renders the button that reveals the next hint or, after the last hint, the solution.
pub(crate) fn next_help_button(cx: &AppContext, activity: &Activity) -> Html {
    let Some(offer) = activity.offer() else { return html! {} };
    let label = match offer {
        Offer::FirstHint => words::HINT,
        Offer::NextHint => words::NEXT_HINT,
        Offer::Solution => words::SHOW_SOLUTION,
    };
    let onclick = cx.on_with(activity.clone(), |cx, activity| reveal_next_help(cx, &activity));
    html! { <button type="button" class="link" id="help" {onclick}>{ label }</button> }
}

/// How prominent a button is.
#[derive(Clone, Copy)]
pub(crate) enum Emphasis {
    /// The main action on the screen.
    Primary,
    Secondary,
}

/// Renders a button that restarts the attempt. While the learner watches the solution, it is always the main action.
pub(crate) fn restart_button(cx: &AppContext, activity: &Activity, emphasis: Emphasis) -> Html {
    let (class, label) = match emphasis {
        _ if activity.helped().watching => ("button", words::TRY_YOURSELF),
        Emphasis::Primary => ("button", words::TRY_AGAIN),
        Emphasis::Secondary => ("link", words::AGAIN),
    };
    let (cx, activity) = (cx.clone(), activity.clone());
    let onclick = dom::ignore_double_click(move || try_again(&cx, &activity));
    html! { <button type="button" {class} id="again" {onclick}>{ label }</button> }
}

/// Renders the steps of the solution that is playing.
pub(crate) fn solution(cx: &AppContext, run: &Run) -> Html {
    let moves = moves(run.session());
    let now = run.world().events();
    let end = run.session().head().events();
    let manual = run.world().network().manual();
    let current = moves.iter().rposition(|step| step.event < now);
    let step = |(index, Move { text, event }): (usize, &Move)| {
        // With manual delivery, a step includes all events up to the next step.
        let step_end = if manual { moves.get(index + 1).map_or(end, |next| next.event) } else { event + 1 };
        let playback = Playback::of(cx);
        html! {
            <li aria-current={(current == Some(index)).then_some("step")}>
                <button type="button" onclick={move |_| playback.seek(step_end)}>{ text }</button>
            </li>
        }
    };
    html! { <ol class="moves" aria-label={words::SOLUTION}>{ for moves.iter().enumerate().map(step) }</ol> }
}

/// Renders a button that goes to the end of the solution.
pub(crate) fn skip_button(cx: &AppContext) -> Html {
    let onclick = cx.on(|cx| Playback::of(cx).change(Player::end));
    html! { <button type="button" class="link" {onclick}>{ words::HURRY }</button> }
}
