//! The root component: holds the state, lays out the page, and keeps the URL, title and theme in sync with the state.
//!
//! The *stage* is the picture of the nodes, the *headline* is the text above it, and a *beat* is one narrated step of a
//! run. An *activity* is a lesson or a challenge, and the *workbench* is the editor for JavaScript protocols.

use crate::actions::{Actions, use_activity};
use crate::components::{
    announcer, authoring_bar, beats, branches, challenge, check, clients, command, compare, deck, details, figure,
    focus, glossary, header, headline, help, keys, lesson, lookahead, map, more, network_links, pages, partition,
    playback_bar, printed, run, settings, share, spacetime, stage, workbench,
};
use crate::parts::Part;
use crate::playback::Playback;
use crate::route::{Destination, Layout, Page, Pane};
use crate::state::{
    Activity, LessonProgress, LookaheadStatus, Overlay, Screen, State, SuspendedRun, Theme, Tool, WorkbenchStatus,
};
use crate::{address, dom, panic_panel, sections, storage};
use consensus_engine::protocol::Problem;
use consensus_presentation::deck::internal::{may_still_ask, words::BROKEN_VARIANT};
use consensus_presentation::learning::course::Wanted;
use consensus_presentation::player::Player;
use consensus_presentation::player::goal::RunUntil;
use consensus_presentation::protocols::faces::Faces;
use consensus_presentation::protocols::work::OpenWork;
use consensus_presentation::{labels, timeline};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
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
    if crate::courses::is_custom() {
        Part::Lessons.load().await;
    }
    if !address::embedded() && crate::actions::stored_authoring_state().is_some() {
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
    crate::host::use_host(&actions, embed);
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
    use_effect_with((layout.details, layout.perspective, state.visit), {
        let playback = actions.playback.clone();
        move |&(details, perspective, _)| {
            playback.set_options(|options| {
                options.details = details;
                options.perspective = perspective;
            });
        }
    });

    let class = classes!(
        "page",
        embed.then_some("embed"),
        shows_workbench(&state).then_some("benched"),
        state.lecture_mode.then_some("lecture"),
        (state.activity().and_then(Activity::asks_for) == Some(Wanted::Moment)).then_some("searched"),
        layout.details.map(|_| "with-details"),
    );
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
                if shows_single_run && !state.activity().is_some_and(Activity::asks) {
                    { playback_bar::bar(&actions, &state, embed) }
                }
                { announcements }
                <glossary::OpenEntry />
                { state.overlay.as_ref().map(|overlay| dialog(&actions, &state, overlay)).unwrap_or_default() }
            </div>
        </ContextProvider<Actions>>
    }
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
        authoring: crate::actions::stored_authoring_state(),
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

fn shows_workbench(state: &State) -> bool {
    state.bench != WorkbenchStatus::Closed && state.layout.pane == Pane::Stage
}

/// Renders the stage with the markings of the open lesson or challenge.
fn stage_pane(actions: &Actions, state: &State) -> Html {
    let view = &state.view;
    let problem = state.scenario.protocol.problem;
    let work = actions.playback.read(|session, _| OpenWork::of(session.world(), view.cluster.perspective));
    let twins = actions.playback.read(|session, _| Faces::of(session.world(), &view.cluster, &view.logs));
    let wanted_answer = state.activity().and_then(Activity::asks_for);
    let tool = if wanted_answer == Some(Wanted::Node) { Some(Tool::Bet) } else { state.tool };
    let shows_violation = problem == Problem::Replication || (shows_workbench(state) && problem == Problem::Consensus);
    html! {
        <stage::Stage {work} {twins} {problem} {tool}
            evidence={stage::evidence(actions, state)}
            commands={actions.playback.query(Player::commands)}
            cluster={view.cluster.clone()} logs={view.logs.clone()} picture={view.picture.clone()}
            details={state.layout.details}
            predicted_nodes={state.lesson().map(LessonProgress::bets).unwrap_or_default()}
            asks_for_command={wanted_answer == Some(Wanted::Command)}
            solved={matches!(state.activity(), Some(Activity::Challenge(attempt)) if attempt.met())}
            correct_nodes={state.right_answer.as_ref().map(|answer| answer.nodes()).unwrap_or_default()}
            violation={if shows_violation { view.broken.clone() } else { None }} />
    }
}

/// Renders a screen that shows a run: the headline or the activity's text, followed by the selected pane.
fn run_screen(actions: &Actions, state: &State, embed: bool, notes: help::Notes) -> Html {
    let view = &state.view;
    let pane = state.layout.pane;
    let activity = state.activity();
    let in_workbench = shows_workbench(state);
    let problem = state.scenario.protocol.problem;
    // With manual delivery, the user delivers the messages unless the scenario's script does.
    let by_hand = view.cluster.manual && view.cluster.sends && !view.cluster.scripted;
    let commands = actions.playback.query(Player::commands);
    let field = match problem {
        _ if embed || view.headline.broken.is_some() => html! {},
        Problem::Consensus => command::single_decision_note(),
        _ => command::field(actions, None),
    };
    let main = match pane {
        _ if activity.is_some_and(Activity::sums_up) => html! {},
        Pane::Compare(kind) => return compare::screen(actions, kind, state.layout.fault),
        Pane::Costs => return compare::costs(actions),
        Pane::Diagram => html! {
            <spacetime::SpacetimeDiagram explained={state.layout.explained} clocks={state.layout.clocks}
                cluster={view.cluster.clone()} logs={view.logs.clone()} {problem}
                notice={state.notice.clone()} broken={view.broken.clone()}
                branch={actions.playback.read(|session, _| session.branch())} />
        },
        Pane::Clients => {
            html! { <clients::Clients event={view.clock.event} now={view.story.now} notice={state.notice.clone()} /> }
        }
        Pane::Stage => stage_pane(actions, state),
    };
    let header = match activity {
        _ if in_workbench => html! {},
        _ if pane != Pane::Stage => beats::line(actions),
        Some(activity) => html! {
            <>
                { match activity {
                    Activity::Lesson(progress) => lesson::lesson(actions, progress, state, by_hand, &notes),
                    Activity::Challenge(attempt) => html! {
                        <challenge::Challenge attempt={attempt.clone()} tool={state.tool} event={view.clock.event}
                            playing={view.clock.playing} {by_hand} {notes} />
                    },
                } }
                { beats::line(actions) }
                { for state.notice.iter().map(|notice| headline::notice_line(actions, notice)) }
            </>
        },
        None => html! {
            <>
                { beats::trail(actions) }
                <headline::Headline headline={deck::headline(actions, state)} notice={state.notice.clone()}
                    tool={state.tool} controls={headline::controls(actions, state)}
                    changed={actions.can_undo(state) || state.authoring.is_some()} {embed}
                    paused_hash={(!view.clock.playing).then(|| view.hash.clone())} {by_hand} {field} />
                { lookahead::line(&state.lookahead) }
                { broken_rule(actions, state) }
            </>
        },
    };
    html! {
        <>
            if state.has_run() && !embed && activity.is_none() && pane != Pane::Clients {
                <run::RunSentence scenario={state.scenario.clone()} overlay={state.overlay.clone()}
                    clock={view.clock.clone()} shows_global_state={state.layout.perspective.is_none()} />
            }
            { header }
            { if in_workbench { workbench::screen(actions, state, main, by_hand) } else { main } }
            if pane == Pane::Stage && activity.is_none() && !in_workbench {
                { command::cost(actions, &commands, embed) }
            }
            if state.has_run() && pane == Pane::Stage {
                { printed::rows() }
            }
        </>
    }
}

/// Changes less than this far apart are written to the URL together, this long after the last one.
const URL_DEBOUNCE_MS: u32 = 150;

/// Navigates when the URL changes, and saves the run in the URL when it is paused or changed, or the user leaves.
#[hook]
fn use_address(actions: &Actions, state: &State) {
    let actions = actions.clone();
    let clock = &state.view.clock;
    let has_rendered = use_mut_ref(|| false);
    let changed_at = use_mut_ref(|| f64::NEG_INFINITY);
    let paused_at = (!clock.playing)
        .then(|| (clock.event, clock.now, actions.playback.query(|player| player.narrated_beats().len())));
    let answer = state.lesson().map(|progress| (progress.answer.clone(), progress.feedback.is_some()));
    let progress = state.activity().map(|activity| (state.visit, activity.helped(), answer));
    use_effect_with((paused_at, clock.changes, state.layout, progress), {
        let actions = actions.clone();
        move |&(paused_at, changes, layout, ref progress)| {
            let layout_changed = layout != address::read().layout;
            // On the first render, the URL already describes the run.
            let is_first_render = !has_rendered.replace(true);
            let needs_saving = paused_at.is_some() || changes > 0 || layout_changed || progress.is_some();
            let mut timer = None;
            if needs_saving && !is_first_render {
                // Debounce while the user drags the timeline: writing the URL costs as much as rendering a frame.
                if dom::now() - changed_at.replace(dom::now()) < f64::from(URL_DEBOUNCE_MS) {
                    timer = Some(Timeout::new(URL_DEBOUNCE_MS, move || actions.save_to_history()));
                } else {
                    actions.save_to_history();
                }
            }
            move || drop(timer)
        }
    });
    use_effect_with((), move |()| {
        let navigator = actions.clone();
        let on_navigate = address::listen(move |route| navigator.show_route(route));
        let on_leave = EventListener::new(&window(), "pagehide", move |_| actions.save_to_history());
        move || drop((on_navigate, on_leave))
    });
}

/// Sets the document title, which also labels the history entry, to the name of the screen.
#[hook]
fn use_title(state: &State) {
    let site_title = use_memo((), |()| document().title());
    let site_title = state.course_title().unwrap_or(&site_title).to_owned();
    use_effect_with((state.visit, state.layout.pane, state.course_title().map(str::to_owned)), {
        let screen_title = match &state.screen {
            Screen::Page(Page::Lessons) if state.course_title().is_some() => None,
            Screen::Slide(location) => Some(location.deck.title.clone()),
            Screen::Activity(Activity::Lesson(progress)) => Some(format!("{} – {site_title}", progress.lesson.title)),
            Screen::Activity(Activity::Challenge(attempt)) => {
                Some(format!("{} – {site_title}", attempt.challenge.title))
            }
            _ => sections::feature_of(state).map(|feature| format!("{} – {site_title}", feature.title)),
        };
        move |_| document().set_title(screen_title.as_ref().unwrap_or(&site_title))
    });
}

const THEME_KEY: &str = "theme";

fn stored_theme() -> Theme {
    match storage::read(THEME_KEY).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::System,
    }
}

/// Applies and saves the colour scheme, and repaints the canvases, which cache colours from the style sheet.
#[hook]
fn use_theme(theme: Theme, playback: &Playback) {
    let playback = playback.clone();
    use_effect_with(theme, move |theme| {
        let name = match theme {
            Theme::System => None,
            Theme::Light => Some("light"),
            Theme::Dark => Some("dark"),
        };
        dom::set_root_attribute("data-theme", name);
        // An iframe gets its scheme from the host page, which must not overwrite the user's saved choice.
        if !address::embedded() && storage::read(THEME_KEY).as_deref().unwrap_or_default() != name.unwrap_or_default() {
            storage::write(THEME_KEY, name.unwrap_or_default());
        }
        playback.reload_colours();
        let media_query = window().match_media("(prefers-color-scheme: dark)").ok().flatten();
        let listener = media_query
            .map(|media_query| EventListener::new(&media_query, "change", move |_| playback.reload_colours()));
        move || drop(listener)
    });
}

/// Shows a notice when a "run until" request reaches or misses its goal.
#[hook]
fn use_goal_notice(actions: &Actions, run_until: Option<RunUntil>, problem: Problem) {
    let actions = actions.clone();
    use_effect_with(run_until, move |run_until| match *run_until {
        Some(RunUntil::Reached(goal)) => actions.notify(timeline::words::run_until(goal, problem, true)),
        Some(RunUntil::Missed(goal)) => actions.notify(timeline::words::run_until(goal, problem, false)),
        Some(RunUntil::Running(_)) | None => {}
    });
}

/// Renders the rule that a deliberately broken protocol variant omits, and its source. The rule often gives away the
/// answer to a slide's question, so a narrated slide hides it until its last stop or until a guarantee is violated.
fn broken_rule(actions: &Actions, state: &State) -> Html {
    let scenario = &state.scenario;
    let Some(variant) = scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant) else {
        return html! {};
    };
    let is_withheld = state.view.headline.broken.is_none() && actions.playback.query(may_still_ask);
    html! {
        <p class="left-out" id="variant" aria-label={labels::RULE_LEFT_OUT}>
            if is_withheld {
                <b>{ BROKEN_VARIANT }</b>
            } else {
                <b>{ labels::LEFT_OUT }</b>{ variant.rule }{ " " }<cite>{ variant.source }</cite>
            }
        </p>
    }
}

/// Renders the open dialog.
fn dialog(actions: &Actions, state: &State, overlay: &Overlay) -> Html {
    let view = &state.view;
    match overlay {
        Overlay::Settings => html! { <settings::Settings scenario={state.scenario.clone()} /> },
        Overlay::Partition => html! { <partition::Partition cluster={view.cluster.clone()} /> },
        Overlay::Twins => html! { <crate::components::byzantine::TwinsDialog /> },
        Overlay::Links(node) => network_links::links(actions, &view.cluster, *node),
        Overlay::Check => html! { <check::Check scenario={state.scenario.clone()} /> },
        Overlay::Branches => branches::branches(actions, &view.clock),
        Overlay::Share(playing) => html! { <share::Share playing={*playing} /> },
        Overlay::HandIn => share::hand_in(actions),
        Overlay::Figure(request) => html! { <figure::FigureDialog request={request.clone()} /> },
        Overlay::Ask(offer) => crate::components::steps::ask(actions, offer),
        Overlay::Added(key, index) => crate::components::steps::added(*key, *index),
        Overlay::Square(square) => html! { <map::Theorem square={*square} /> },
        Overlay::Keys => keys::keys(actions, state.shortcuts_enabled),
        Overlay::Templates => {
            state.workbench.iter().map(|bench| workbench::templates::dialog(actions, bench)).collect()
        }
        Overlay::More => more::more(actions, state),
        // These overlays are rendered by the components that open them.
        Overlay::PositionFigure | Overlay::PositionQuestion => html! {},
        Overlay::Protocols | Overlay::Nodes | Overlay::Models | Overlay::Story => html! {},
    }
}
