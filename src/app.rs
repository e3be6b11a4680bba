//! The root component: it holds the state and lays out the page.

use crate::actions::{
    Actions, names_course, names_deck, names_workbench, use_course, use_courses, use_deck, use_history, use_practice,
    use_workbench,
};
use crate::components::{
    beats, branches, challenge, check, clients, clock, compare, deck, details, figure, focus, glossary, headline, help,
    homework, keys, lesson, lessons, links, lookahead, more, partition, practice, printed, remember, run, scenarios,
    settings, share, spacetime, stage, top, workbench,
};
use crate::playback::Playback;
use crate::state::{Action, Bench, LookaheadStatus, Notice, Overlay, Screen, State, Theme, Tool};
use crate::{address, dom, panic_panel};
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::Scenario;
use consensus_engine::session::Session;
use consensus_presentation::learning::course::{Course, Wanted};
use consensus_presentation::player::Player;
use consensus_presentation::player::goal::RunUntil;
use consensus_presentation::setup;
use consensus_presentation::view::ViewOptions;
use consensus_presentation::{learning, site, timeline};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use std::rc::Rc;
use yew::prelude::*;

/// How the page opens.
#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    /// Shows the headline, the stage and the clock only, for a frame in another page.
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
    address::unescape();
    let embed = dom::embedded();
    let properties = AppProps { embed, autoplay: !embed && !dom::reduced_motion() };
    yew::Renderer::<App>::with_root_and_props(root, properties).render();
}

/// The page.
#[component]
pub fn App(properties: &AppProps) -> Html {
    let playback = use_memo((), |()| opening());
    let state = use_reducer(|| first_state(&playback));
    let actions = Actions { playback: (*playback).clone(), state: state.dispatcher() };
    let page = use_node_ref();
    let (view, embed) = (&state.view, properties.embed);
    let problem = state.scenario.protocol.problem;

    use_run(&actions, properties.autoplay);
    // Until the lessons are here, the address names one of them.
    let awaits_course = state.courses.is_none() && names_course();
    let waits = state.bench == Bench::Waiting;
    let slide = state.deck.as_ref().and_then(|deck| deck.as_ref().ok());
    let awaits_deck = slide.is_none() && names_deck();
    let has_own_address =
        state.screen == Screen::Homework || state.course.as_ref().is_some_and(Course::has_own_address);
    use_address(&actions, &state, awaits_course || awaits_deck || has_own_address);
    use_course(&actions, &state);
    use_courses(&actions, &state);
    let notes = help::use_notes(&actions, state.course.as_ref(), view);
    use_history(&actions, &state);
    use_practice(&actions, &state);
    use_deck(&actions, &state);
    crate::host::use_host(&actions, &state, embed);
    use_workbench(&actions, &state);
    use_theme(state.theme, &actions.playback);
    use_goal_notice(&actions, view.clock.run_until, problem);
    // While a lesson asks, time stands still.
    headline::use_notice(&actions, &state.notice);
    // The steps of a scenario deliver its messages.
    let by_hand = view.cluster.manual && view.cluster.sends && !view.cluster.scripted;
    let asks = state.course.as_ref().is_some_and(Course::asks);
    let wanted = state.course.as_ref().and_then(Course::asks_for);
    let lesson = match &state.course {
        Some(Course::Lesson(progress)) if state.screen == Screen::Stage => Some(progress.clone()),
        _ => None,
    };
    let practises = matches!(state.screen, Screen::Practice(..) | Screen::Homework);
    keys::use_keys(&actions, state.keys && state.overlay.is_none() && !practises && !waits, state.lecture, lesson);
    focus::use_focus_recovery(&page);
    lookahead::use_lookahead(&actions, state.lookahead.is_some(), (view.clock.event, view.hash.clone()));
    use_effect_with((state.details, state.perspective), {
        let playback = actions.playback.clone();
        move |&(details, perspective)| {
            playback.set_options(|options| (options.details, options.perspective) = (details, perspective));
        }
    });

    let lookahead = state.lookahead.as_ref().and_then(LookaheadStatus::found);
    let tool = match &state.course {
        Some(course) if course.asks_for() == Some(Wanted::Node) => Some(Tool::Bet),
        _ => state.tool,
    };
    let bets = match &state.course {
        Some(Course::Lesson(progress)) => progress.bets(),
        _ => Vec::new(),
    };
    let asks_for_command = wanted == Some(Wanted::Command);
    let loading = (awaits_course || awaits_deck) && state.screen == Screen::Stage;
    let sums_up = state.screen == Screen::Stage && state.course.as_ref().is_some_and(Course::sums_up);
    let other = loading || sums_up || !matches!(state.screen, Screen::Stage | Screen::History | Screen::Clients);
    let runs = !other && state.opened.is_none() && !waits;
    let benched = state.bench != Bench::Closed && state.screen == Screen::Stage && state.course.is_none();
    let main = match state.screen {
        _ if loading && awaits_deck => {
            deck::missing(&actions, state.deck.as_ref().and_then(|deck| deck.as_ref().err()))
        }
        _ if loading => html! { <h1>{ learning::words::LOADING }</h1> },
        _ if sums_up => html! {},
        Screen::Remember => remember::page(&actions, &state.courses),
        Screen::Practice(kind, seed) => practice::screen(&actions, &state, kind, seed),
        Screen::Homework => html! {
            <>
                { for state.notice.iter().map(|notice| headline::notice_line(&actions, notice)) }
                { homework::screen(&actions, &state) }
            </>
        },
        Screen::Scenarios => html! {
            <>
                if let Some(notice) = &state.notice {
                    { headline::notice_line(&actions, notice) }
                }
                <scenarios::Scenarios />
            </>
        },
        Screen::Lessons => html! {
            <>
                if let Some(notice) = &state.notice {
                    { headline::notice_line(&actions, notice) }
                }
                { lessons::lessons(&actions, &state.courses, &state.marks, state.course.as_ref().and_then(Course::challenged)) }
            </>
        },
        Screen::Compare(kind) => html! { <compare::Compare key={format!("{kind:?}")} {kind} /> },
        Screen::Map => html! { <crate::components::map::Map /> },
        Screen::History => html! {
            <spacetime::History explained={state.explained} cluster={view.cluster.clone()} logs={view.logs.clone()} {problem}
                notice={state.notice.clone()} broken={view.broken.clone()} />
        },
        Screen::Clients => html! {
            <clients::Clients event={view.clock.event} now={view.story.now} opened={state.opened.clone()}
                notice={state.notice.clone()} />
        },
        Screen::Stage => html! {
            <stage::Stage cluster={view.cluster.clone()} logs={view.logs.clone()} picture={view.picture.clone()} {problem}
                tool={tool} details={state.details} {bets} {asks_for_command}
                broken={view.broken.clone().filter(|_| problem == Problem::Replication || benched && problem == Problem::Consensus)} />
        },
    };
    let main = if benched { workbench::screen(&actions, &state, main, by_hand) } else { main };
    html! {
        <ContextProvider<Actions> context={actions.clone()}>
            <div class={classes!("page", embed.then_some("embed"), benched.then_some("benched"), waits.then_some("without-run"), state.lecture.then_some("lecture"), (wanted == Some(Wanted::Moment)).then_some("searched"), state.details.map(|_| "with-details"))} ref={page}
                data-hash={view.hash.clone()} data-event={view.clock.event.to_string()}>
                if !embed {
                    { top::top(&actions, state.screen, state.course.as_ref()) }
                }
                { for slide.map(|place| deck::line(&actions, place)) }
                <main>
                    if runs && !embed && state.course.is_none() && state.screen != Screen::Clients {
                        <run::RunSentence scenario={state.scenario.clone()} overlay={state.overlay.clone()}
                            clock={view.clock.clone()} everything={state.perspective.is_none()} />
                    }
                    if state.screen == Screen::Stage && state.course.is_some() {
                        { course(&actions, &state, by_hand, notes) }
                        { beats::line(&actions) }
                        if let Some(notice) = &state.notice {
                            { headline::notice_line(&actions, notice) }
                        }
                    } else if state.screen == Screen::Stage && !loading && !benched {
                        { beats::trail(&actions) }
                        <headline::Headline headline={view.headline.clone()} notice={state.notice.clone()}
                            tool={state.tool} changed={view.clock.changes > 0} {embed}
                            rests_at={(!view.clock.playing).then(|| view.hash.clone())} {by_hand} />
                        { lookahead::line(&state.lookahead) }
                        { broken_rule(&state.scenario) }
                    } else if runs && !benched {
                        { beats::line(&actions) }
                    }
                    { main }
                    if runs && state.screen == Screen::Stage {
                        { printed::rows() }
                    }
                </main>
                if let Some(opened) = state.details {
                    <details::Details ..details::DetailsProps::new(opened, view, lookahead) />
                }
                if runs && !asks {
                    { clock::bar(&actions, &state, embed) }
                }
                <p class="hidden" role="status" aria-live="polite">{ announcement(&state) }</p>
                <glossary::OpenEntry />
                { dialog(&actions, &state) }
            </div>
        </ContextProvider<Actions>>
    }
}

/// Returns the run that the page opens on, at a moment when it has a leader and some entries.
fn opening() -> Playback {
    let session = Session::new(setup::opening()).expect("the opening run is valid");
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let playback = Playback::new(session, options);
    playback.change(|player| player.run_to(setup::OPENING_US));
    playback.change(Player::introduce);
    playback
}

fn first_state(playback: &Playback) -> State {
    State {
        view: Rc::new(playback.view()),
        scenario: Rc::new(playback.scenario()),
        screen: Screen::Stage,
        explained: None,
        opened: None,
        details: None,
        overlay: None,
        tool: None,
        notice: None,
        perspective: None,
        theme: stored_theme(),
        lecture: dom::parameter("view").as_deref() == Some("lecture"),
        deck: None,
        keys: true,
        lookahead: None,
        course: None,
        courses: None,
        marks: None,
        homework: None,
        bench: Bench::Closed,
        bench_loaded: false,
    }
}

/// Connects the run with the state and with the address: a link in the address opens its run.
#[hook]
fn use_run(actions: &Actions, autoplay: bool) {
    let actions = actions.clone();
    use_effect_with((), move |()| {
        let state = actions.state.clone();
        actions.playback.subscribe(Callback::from(move |view| state.dispatch(Action::View(view))));
        let open_link = move |actions: &Actions| {
            let link = dom::hash();
            let linked = link.len() > 1;
            if linked {
                actions.open_link(&link);
            }
            linked
        };
        if !open_link(&actions) && autoplay && !names_workbench() {
            actions.playback.play();
        }
        actions.playback.publish();
        let listener = EventListener::new(&window(), "hashchange", move |change| {
            // The run of a challenge opens together with it.
            if !names_course() {
                address::restore(change);
                open_link(&actions);
                // The back button leads to a list of the page, too, and not only to the run beneath it.
                if !dom::screen_in_history().is_empty() {
                    actions.show_screen_in_history();
                }
            }
        });
        move || drop(listener)
    });
}

/// The time for which a run rests before it is kept in the address bar, ms.
const REST_MS: u32 = 150;

/// Keeps the run in the address bar whenever it rests or the visitor changes it, and when the visitor leaves.
#[hook]
fn use_address(actions: &Actions, state: &State, learning: bool) {
    let (playback, view) = (actions.playback.clone(), &state.view);
    let layout = address::follow(state);
    let rests = (!view.clock.playing && !learning).then_some((view.clock.event, view.cluster.perspective));
    let opened = use_mut_ref(|| false);
    let changes = if learning { 0 } else { view.clock.changes };
    use_effect_with((rests, changes, layout), {
        let playback = playback.clone();
        move |(rests, changes, layout)| {
            let rearranged = !learning && (layout.is_some() || dom::hash().contains('&'));
            // The opening run needs no link, and the run of a link has its own.
            let changed = opened.replace(true) && (rests.is_some() || *changes > 0 || rearranged);
            // While the visitor drags the present along the run, a change of the address would cost as much as a frame.
            let timer = changed.then(|| Timeout::new(REST_MS, move || address::remember(&playback)));
            move || drop(timer)
        }
    });
    use_effect_with(learning, move |learning| {
        let leave = move |_: &Event| address::remember(&playback);
        let listener = (!learning).then(|| EventListener::new(&window(), "pagehide", leave));
        move || drop(listener)
    });
}

const THEME: &str = "theme";

fn stored_theme() -> Theme {
    match dom::stored(THEME).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::System,
    }
}

/// Applies the colour scheme. Canvases read their colours from the style sheet, hence they are painted again.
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
        // The scheme of a frame is that of its host, and not the visitor's choice for the whole page.
        if !dom::embedded() && dom::stored(THEME).as_deref().unwrap_or_default() != name.unwrap_or_default() {
            dom::store(THEME, name.unwrap_or_default());
        }
        playback.reload_colours();
        let list = window().match_media("(prefers-color-scheme: dark)").ok().flatten();
        let listener = list.map(|list| EventListener::new(&list, "change", move |_| playback.reload_colours()));
        move || drop(listener)
    });
}

/// Says whether the run has reached the event up to which it was to be played.
#[hook]
fn use_goal_notice(actions: &Actions, run_until: Option<RunUntil>, problem: Problem) {
    let actions = actions.clone();
    use_effect_with(run_until, move |run_until| match *run_until {
        Some(RunUntil::Reached(goal)) => actions.notify(timeline::words::run_until(goal, problem, true)),
        Some(RunUntil::Missed(goal)) => actions.notify(timeline::words::run_until(goal, problem, false)),
        Some(RunUntil::Running(_)) | None => {}
    });
}

/// Returns the rule that a broken variant omits, and its source.
fn broken_rule(scenario: &Scenario) -> Html {
    let Some(variant) = scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant) else {
        return html! {};
    };
    html! {
        <p class="left-out" id="variant" aria-label={site::RULE_LEFT_OUT}>
            <b>{ site::LEFT_OUT }</b>{ variant.rule }{ " " }<cite>{ variant.source }</cite>
        </p>
    }
}

/// Returns the sentence for screen readers: the notice, or else what is new in the run.
fn announcement(state: &State) -> String {
    if let Some(Notice::Done(sentence) | Notice::Refused(sentence)) = &state.notice {
        return sentence.clone();
    }
    state.view.headline.announcement.clone()
}

/// Returns the head of the lesson or the challenge that the visitor is working on.
fn course(actions: &Actions, state: &State, by_hand: bool, notes: help::Notes) -> Html {
    match &state.course {
        Some(Course::Lesson(progress)) => lesson::lesson(actions, progress, state, by_hand, &notes),
        Some(Course::Challenge(attempt)) => html! {
            <challenge::Challenge attempt={attempt.clone()} tool={state.tool} event={state.view.clock.event} {by_hand} {notes} />
        },
        None => html! {},
    }
}

/// Returns the dialog that is open.
fn dialog(actions: &Actions, state: &State) -> Html {
    let view = &state.view;
    match &state.overlay {
        Some(Overlay::Settings) => html! { <settings::Settings scenario={state.scenario.clone()} /> },
        Some(Overlay::Partition) => html! { <partition::Partition cluster={view.cluster.clone()} /> },
        Some(Overlay::Links(node)) => links::links(actions, &view.cluster, *node),
        Some(Overlay::Check) => html! { <check::Check scenario={state.scenario.clone()} /> },
        Some(Overlay::Branches) => branches::branches(actions, &view.clock),
        Some(Overlay::Share(link, playing)) => share::share(link, *playing, state.course.as_ref()),
        Some(Overlay::Figure(request)) => html! { <figure::FigureDialog request={request.clone()} /> },
        Some(Overlay::Keys) => keys::keys(actions, state.keys),
        Some(Overlay::Glossary) => html! { <glossary::Glossary /> },
        Some(Overlay::More) => more::more(actions, state),
        Some(Overlay::Protocols | Overlay::Nodes | Overlay::Models | Overlay::Story) | None => html! {},
    }
}
