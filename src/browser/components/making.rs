//! The lecturer's tools above a run, and the way back from the students' view of a draft.

use super::link::Link;
use crate::actions::Actions;
use crate::drafts::{self, Key};
use crate::route::Page;
use crate::state::{Activity, Screen, State};
use consensus_engine::session::Session;
use consensus_presentation::authoring::internal::{Fields, Header};
use consensus_presentation::authoring::{Kind, challenge, words};
use yew::prelude::*;

/// Returns the bar.
pub fn bar(actions: &Actions, state: &State) -> Html {
    let (kind, name) = match &state.screen {
        Screen::Run if state.making.is_some() => return tools(actions, state),
        Screen::Activity(Activity::Lesson(progress)) => (Kind::Lesson, progress.lesson.id.clone()),
        Screen::Activity(Activity::Challenge(attempt)) => (Kind::Challenge, attempt.challenge.id.clone()),
        Screen::Identify(challenge) => (Kind::Challenge, challenge.id.clone()),
        Screen::Slide(place) => (Kind::Slides, place.deck.title.clone()),
        _ => return html! {},
    };
    html! { <WayBack {kind} {name} /> }
}

fn tools(actions: &Actions, state: &State) -> Html {
    html! {
        <section class="making" aria-label={words::BAR}>
            { challenge_tools(actions, state) }
            { super::steps::buttons(actions) }
            <Link class="link" to={Page::Material}>{ crate::places::words::MATERIAL }</Link>
            <button type="button" class="icon" aria-label={words::CLOSE_BAR} onclick={actions.on(|actions| actions.set_making(None))}>{ "×" }</button>
        </section>
    }
}

fn challenge_tools(actions: &Actions, state: &State) -> Html {
    let marked = actions.takeover().map(|event| {
        let at =
            |session: &Session| event.checked_sub(1).map_or(0, |last| session.head().trace().events[last as usize].at);
        challenge::words::marked((!state.view.cluster.manual).then(|| actions.playback.read(|session, _| at(session))))
    });
    let make = |id: &'static str, label: &'static str, key: Option<Key>| {
        html! { <button type="button" class="tool" {id} onclick={actions.on_with(key, Actions::make_challenge)}>{ label }</button> }
    };
    html! {
        <>
            <span class="soft wide">{ challenge::words::FIRST_MOVE }</span>
            <button type="button" class="tool" id="takeover" aria-pressed={marked.is_some().to_string()} title={challenge::words::MARK_NOTE}
                onclick={actions.on(Actions::mark_takeover)}>{ marked.unwrap_or_else(|| challenge::words::MARK.to_owned()) }</button>
            if let Some(key) = state.making.and_then(|making| making.draft) {
                { make("replace-run", challenge::words::REPLACE, Some(key)) }
            } else {
                { make("make-challenge", challenge::words::MAKE, None) }
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct WayBackProps {
    kind: Kind,
    /// The title of a deck, or the id of another file.
    name: String,
}

/// The link to the editor, if what the page shows is a draft.
#[component]
fn WayBack(WayBackProps { kind, name }: &WayBackProps) -> Html {
    let name_of = |Header { id, title, .. }| if *kind == Kind::Slides { Some(title) } else { id };
    let own = drafts::all()
        .into_iter()
        .find(|(_, draft)| draft.kind == *kind && name_of(Header::read(&draft.file)).as_ref() == Some(name));
    html! {
        if let Some((key, _)) = own {
            <p class="making way-back">
                <span>{ words::AS_STUDENT }</span>
                <Link class="link" id="back-to-editor" to={Page::Draft(key.to_string())}>{ words::BACK_TO_EDITOR }</Link>
            </p>
        }
    }
}
