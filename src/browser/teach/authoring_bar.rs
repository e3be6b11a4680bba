//! The authoring bar. Above a run, it has the buttons with which a lecturer turns that run into a challenge, a lesson
//! step or a slide. While the lecturer previews a draft as a student, it links back to the editor.

use super::actions::challenge::{make_challenge, mark_takeover};
use super::actions::drafts::set_authoring;
use super::state::TeachState;
use super::steps;
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::sections;
use crate::browser::navigation::state::{Activity, Screen, ScreenState};
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::storage::use_storage;
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::link::Link;
use crate::route::Page;
use consensus_engine::session::Session;
use consensus_teaching::authoring::{Fields, Header, Kind, challenge, words};
use yew::prelude::*;
use yewdux::use_store_value;

/// Renders the authoring tools or the link to the editor, depending on the screen.
#[component]
pub(crate) fn AuthoringBar() -> Html {
    let cx = &use_app_context();
    let run = use_run();
    let teach = use_store_value::<TeachState>();
    let state = &*use_store_value::<ScreenState>();
    let (kind, name) = match &state.screen {
        Screen::Run if teach.authoring.is_some() => return tools(cx, &run, &teach, state),
        Screen::Activity(Activity::Lesson(progress)) => (Kind::Lesson, progress.lesson.id.clone()),
        Screen::Activity(Activity::Challenge(attempt)) => (Kind::Challenge, attempt.challenge.id.clone()),
        Screen::Identify(challenge) => (Kind::Challenge, challenge.id.clone()),
        Screen::Slide(location) => (Kind::Slides, location.deck.title.clone()),
        _ => return html! {},
    };
    html! { <EditorLink {kind} {name} /> }
}

fn tools(cx: &AppContext, run: &Run, teach: &TeachState, state: &ScreenState) -> Html {
    html! {
        <section class="making" aria-label={words::BAR}>
            { challenge_tools(cx, run, teach, state) }
            { steps::buttons(cx) }
            <Link class="link" to={Page::Material}>{ sections::words::MATERIAL }</Link>
            <button type="button" class="icon" aria-label={words::CLOSE_BAR}
                onclick={cx.on(|cx| set_authoring(cx, None))}>
                { "×" }
            </button>
        </section>
    }
}

/// Renders the buttons that mark the *takeover* (the event at which students take control) and create the challenge.
fn challenge_tools(cx: &AppContext, run: &Run, teach: &TeachState, state: &ScreenState) -> Html {
    let takeover = teach.authoring.and_then(|authoring| authoring.takeover_in(state.visit, run.session()));
    let takeover_label = takeover.map(|event| {
        let takeover_time = |session: &Session| match event.checked_sub(1) {
            Some(previous) => session.head().trace().events[previous as usize].at,
            None => 0,
        };
        // A run with manual delivery has no meaningful time.
        let is_timed = !run.view.cluster.manual;
        let time = is_timed.then(|| takeover_time(run.session()));
        challenge::words::marked(time)
    });
    let make_button = |id: &'static str, label: &'static str, key: Option<Key>| {
        html! {
            <button type="button" class="tool" {id} onclick={cx.on_with(key, make_challenge)}>
                { label }
            </button>
        }
    };
    html! {
        <>
            <span class="soft wide">{ challenge::words::FIRST_MOVE }</span>
            <button type="button" class="tool" id="takeover" aria-pressed={takeover_label.is_some().to_string()}
                title={challenge::words::MARK_NOTE}
                onclick={cx.on(mark_takeover)}>
                { takeover_label.unwrap_or_else(|| challenge::words::MARK.to_owned()) }
            </button>
            if let Some(key) = teach.authoring.and_then(|authoring| authoring.draft) {
                { make_button("replace-run", challenge::words::REPLACE, Some(key)) }
            } else {
                { make_button("make-challenge", challenge::words::MAKE, None) }
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct EditorLinkProps {
    kind: Kind,
    /// The title of a slide deck, or the id of a lesson or challenge.
    name: String,
}

/// Renders a link to the editor if a draft of this kind and name exists.
#[component]
fn EditorLink(EditorLinkProps { kind, name }: &EditorLinkProps) -> Html {
    use_storage();
    let name_of = |Header { id, title, .. }| if *kind == Kind::Slides { Some(title) } else { id };
    let matching_draft = drafts::all()
        .into_iter()
        .find(|(_, draft)| draft.kind == *kind && name_of(Header::read(&draft.file)).as_ref() == Some(name));
    html! {
        if let Some((key, _)) = matching_draft {
            <p class="making way-back">
                <span>{ words::AS_STUDENT }</span>
                <Link class="link" id="back-to-editor" to={Page::Draft(key.to_string())}>
                    { words::BACK_TO_EDITOR }
                </Link>
            </p>
        }
    }
}
