//! The root component: holds the state, lays out the page, and keeps the URL, title and theme in sync with the state.
//!
//! An *activity* is a lesson or a challenge, and the *workbench* is the editor for JavaScript protocols.

use super::effects::{stored_theme, use_address, use_goal_notice, use_theme, use_title, use_view_options};
use super::run_view::{run_screen, shows_workbench};
use super::{announcer, focus, header, keys, more, pages, share};
use crate::browser::embed::host;
use crate::browser::explore::{check, map};
use crate::browser::learn::actions::activity::use_activity;
use crate::browser::learn::{deck, help};
use crate::browser::library::courses;
use crate::browser::navigation::state::{
    Activity, DeferredAction, LookaheadStatus, Overlay, Screen, State, SuspendedRun, WorkbenchStatus,
};
use crate::browser::platform::parts::Part;
use crate::browser::platform::{address, dom, panic_panel};
use crate::browser::play::actions::run::Actions;
use crate::browser::play::controls::{branches, byzantine, network_links, partition, playback_bar, settings};
use crate::browser::play::panels::details;
use crate::browser::play::playback::Playback;
use crate::browser::play::{figure, headline, lookahead, planning};
use crate::browser::teach::actions::drafts;
use crate::browser::teach::{authoring_bar, steps};
use crate::browser::widgets::glossary;
use crate::browser::workbench::screen;
use crate::route::{Destination, Layout};
use consensus_presentation::learning::course::Wanted;
use gloo::utils::document;
use std::rc::Rc;
use yew::prelude::*;

/// The start-up options of [`App`].
#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    /// Shows only the headline, the nodes and the playback controls, for use in an iframe.
    #[prop_or_default]
    pub embed: bool,
    /// Plays the run from the beginning.
    #[prop_or_default]
    pub autoplay: bool,
}

/// Renders the page into the element with the id `app`.
pub fn start() {
    let Some(root) = document().get_element_by_id("app") else { return };
    panic_panel::watch();
    address::restore_after_reload();
    yew::platform::spawn_local(async move {
        load_first_parts().await;
        let embed = address::embedded();
        let properties = AppProps { embed, autoplay: !embed && !dom::reduced_motion() };
        yew::Renderer::<App>::with_root_and_props(root, properties).render();
    });
}

/// Loads the parts of the split WebAssembly module that the first screen needs.
async fn load_first_parts() {
    Part::for_route(&address::read()).load().await;
    // The header needs more code to show a lecturer's course title or the authoring toolbar.
    if courses::is_custom() {
        Part::Lessons.load().await;
    }
    if !address::embedded() && drafts::stored_authoring_state().is_some() {
        Part::Rest.load().await;
    }
}

/// Loads the remaining WebAssembly in the background once the first screen has loaded. An embed omits the tools.
#[hook]
fn use_later_parts(screen: &Screen, embed: bool) {
    let part = if embed { Part::Embeds } else { Part::Rest };
    use_effect_with(matches!(screen, Screen::Loading(_, None)), move |is_loading| {
        if !is_loading {
            yew::platform::spawn_local(part.load());
        }
    });
}

/// Renders the whole playground, starting on the screen that the URL selects.
#[component]
pub fn App(properties: &AppProps) -> Html {
    let root = use_force_update();
    let actions = (*use_memo((), |()| initialise(root, properties.autoplay))).clone();
    let state = actions.state();
    let page = use_node_ref();
    let view = &state.view;
    let embed = properties.embed;
    let layout = state.layout;

    use_later_parts(&state.screen, embed);
    use_address(&actions, &state);
    use_title(&state);
    use_activity(&actions, &state);
    pages::use_course(&actions, &state);
    let notes = help::use_notes(&actions, state.activity(), view);
    let announcements = announcer::use_announcer(&actions, &state, &notes);
    host::use_host(&actions, embed);
    use_theme(state.theme, &actions.playback);
    use_goal_notice(&actions, view.clock.run_until, state.scenario.protocol.problem);
    headline::use_notice(&actions, &state.notice);
    keys::use_keys(&actions, embed);
    focus::use_focus(&page, &state, &notes);
    let shows_single_run = state.has_run() && !layout.pane.compares();
    lookahead::use_lookahead(
        &actions,
        shows_single_run && state.lookahead.is_some(),
        (view.clock.event, view.hash.clone()),
    );
    use_view_options(&actions, &state);

    let class = page_classes(&state, embed);
    let lookahead = state.lookahead.as_ref().and_then(LookaheadStatus::found);
    html! {
        <ContextProvider<Actions> context={actions.clone()}>
            <div {class} ref={page} data-hash={view.hash.clone()} data-event={view.clock.event.to_string()}>
                if !embed {
                    { header::bar(&actions, &state) }
                    { authoring_bar::bar(&actions, &state) }
                }
                if let Screen::Slide(location) = &state.screen {
                    { deck::navigation_bar(&actions, location) }
                }
                <main>
                    { pages::screen(&actions, &state).unwrap_or_else(|| run_screen(&actions, &state, embed, notes)) }
                </main>
                if let Some(opened) = layout.details {
                    <details::Details ..details::DetailsProps::new(opened, view, lookahead) />
                }
                // Hide the playback controls while a lesson waits for an answer.
                if shows_single_run && !state.activity().is_some_and(Activity::awaits_answer) {
                    { playback_bar::bar(&actions, &state, embed) }
                }
                if let Some(DeferredAction { job, resume }) = &state.deferred {
                    <aside class="deferred">
                        { planning::progress(job, resume.clone(), actions.on(Actions::cancel_planning)) }
                    </aside>
                }
                { announcements }
                <glossary::OpenEntry />
                { state.overlay.as_ref().map(|overlay| dialog(&actions, &state, overlay)).unwrap_or_default() }
            </div>
        </ContextProvider<Actions>>
    }
}

/// Returns the CSS classes of the root element.
fn page_classes(state: &State, embed: bool) -> Classes {
    let asks_for_moment = state.activity().and_then(Activity::asks_for) == Some(Wanted::Moment);
    classes!(
        "page",
        embed.then_some("embed"),
        shows_workbench(state).then_some("benched"),
        state.lecture_mode.then_some("lecture"),
        asks_for_moment.then_some("searched"),
        state.layout.details.map(|_| "with-details"),
    )
}

/// Creates the initial state, opens the screen in the URL, and returns the handle to both.
fn initialise(root: UseForceUpdateHandle, autoplay: bool) -> Actions {
    let playback = Playback::new();
    let route = address::read();
    let state = State {
        view: Rc::new(playback.view()),
        scenario: Rc::new(playback.scenario()),
        screen: Screen::Loading(route.clone(), None),
        visit: 0,
        layout: Layout::default(),
        suspended: SuspendedRun { playing: autoplay, ..SuspendedRun::default() },
        item: None,
        overlay: None,
        deferred: None,
        tool: None,
        notice: None,
        theme: stored_theme(),
        lecture_mode: address::parameter("view").as_deref() == Some("lecture")
            || matches!(route.destination, Destination::Deck(..)),
        shortcuts_enabled: true,
        lookahead: None,
        course: None,
        right_answer: None,
        practice_verdict: None,
        own_attempt: None,
        hints: None,
        authoring: drafts::stored_authoring_state(),
        bench: WorkbenchStatus::Closed,
        workbench: None,
    };
    let actions = Actions::new(playback, state, root);
    actions.show_route(route);
    if address::embedded() {
        actions.pin_embedded_item();
    }
    actions
}

/// Renders the open dialog.
fn dialog(actions: &Actions, state: &State, overlay: &Overlay) -> Html {
    let view = &state.view;
    match overlay {
        Overlay::Settings => html! { <settings::Settings scenario={state.scenario.clone()} /> },
        Overlay::Partition => html! { <partition::Partition cluster={view.cluster.clone()} /> },
        Overlay::Twins => html! { <byzantine::TwinsDialog /> },
        Overlay::Links(node) => network_links::links(actions, &view.cluster, *node),
        Overlay::Check => html! { <check::Check scenario={state.scenario.clone()} /> },
        Overlay::Branches => branches::branches(actions, &view.clock),
        Overlay::Share(playing) => html! { <share::Share playing={*playing} /> },
        Overlay::HandIn => share::hand_in(actions),
        Overlay::Figure(request) => html! { <figure::FigureDialog request={request.clone()} /> },
        Overlay::Ask(offer) => steps::ask(actions, offer),
        Overlay::Added(key, index) => steps::added(*key, *index),
        Overlay::Square(square) => html! { <map::Theorem square={*square} /> },
        Overlay::Keys => keys::keys(actions, state.shortcuts_enabled),
        Overlay::Templates => state.workbench.iter().map(|bench| screen::templates::dialog(actions, bench)).collect(),
        Overlay::More => more::more(actions, state),
        // These overlays are rendered by the components that open them.
        Overlay::PositionFigure | Overlay::PositionQuestion => html! {},
        Overlay::Protocols | Overlay::Nodes | Overlay::Models | Overlay::Story => html! {},
    }
}
