//! Lays out a screen that shows a run: a header, and below it one *pane*, such as the space–time diagram.
//!
//! The *stage* is the picture of the nodes, the *headline* is the text above it, and a *beat* is one narrated step of a
//! run. An *activity* is a lesson or a challenge, and the *workbench* is the editor for JavaScript protocols.

use crate::browser::explore::{clients, compare};
use crate::browser::learn::{challenge, deck, help, lesson};
use crate::browser::navigation::state::{Activity, LessonProgress, State, Tool, WorkbenchStatus};
use crate::browser::play::actions::run::Actions;
use crate::browser::play::controls::{command, run_sentence};
use crate::browser::play::{beats, headline, lookahead, printed, spacetime, stage};
use crate::browser::workbench::screen;
use crate::route::Pane;
use consensus_engine::protocol::Problem;
use consensus_presentation::deck::internal::{may_still_ask, words::BROKEN_VARIANT};
use consensus_presentation::labels;
use consensus_presentation::learning::course::Wanted;
use consensus_presentation::player::Player;
use consensus_presentation::protocols::faces::TwinStates;
use consensus_presentation::protocols::work::OpenWork;
use yew::prelude::*;

/// Renders a screen that shows a run: the headline or the activity's text, followed by the selected pane.
pub(super) fn run_screen(actions: &Actions, state: &State, embed: bool, notes: help::Notes) -> Html {
    let view = &state.view;
    let pane = state.layout.pane;
    let activity = state.activity();
    let in_workbench = shows_workbench(state);
    let problem = state.scenario.protocol.problem;
    let by_hand = delivers_manually(state);
    let commands = actions.playback.query(Player::commands);
    let field = command_field(actions, state, embed);
    let shows_lesson_summary = activity.is_some_and(Activity::shows_summary);

    let main = match pane {
        _ if shows_lesson_summary => html! {},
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
    let header = if in_workbench {
        html! {}
    } else if pane != Pane::Stage {
        beats::line(actions)
    } else if let Some(activity) = activity {
        activity_header(actions, state, activity, notes)
    } else {
        playground_header(actions, state, embed, field)
    };

    let shows_run_settings = state.has_run() && !embed && activity.is_none() && pane != Pane::Clients;
    html! {
        <>
            if shows_run_settings {
                <run_sentence::RunSentence scenario={state.scenario.clone()} overlay={state.overlay.clone()}
                    clock={view.clock.clone()} shows_global_state={state.layout.perspective.is_none()} />
            }
            { header }
            { if in_workbench { screen::screen(actions, state, main, by_hand) } else { main } }
            if pane == Pane::Stage && activity.is_none() && !in_workbench {
                { command::cost(actions, &commands, embed) }
            }
            if state.has_run() && pane == Pane::Stage {
                { printed::rows() }
            }
        </>
    }
}

pub(super) fn shows_workbench(state: &State) -> bool {
    state.bench != WorkbenchStatus::Closed && state.layout.pane == Pane::Stage
}

/// Returns whether the user delivers each message, rather than the network or the scenario's script.
fn delivers_manually(state: &State) -> bool {
    let cluster = &state.view.cluster;
    cluster.manual && cluster.sends && !cluster.scripted
}

/// Renders the input for client commands. It is hidden in an embedded page, and once a guarantee is violated.
fn command_field(actions: &Actions, state: &State, embed: bool) -> Html {
    if embed || state.view.headline.broken.is_some() {
        return html! {};
    }
    match state.scenario.protocol.problem {
        Problem::Consensus => command::single_decision_note(),
        _ => command::field(actions, None),
    }
}

/// Renders the text of a lesson step or a challenge, followed by the current beat and any notice.
fn activity_header(actions: &Actions, state: &State, activity: &Activity, notes: help::Notes) -> Html {
    let view = &state.view;
    let by_hand = delivers_manually(state);
    html! {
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
    }
}

/// Renders the headline with its controls and the command input `field`.
fn playground_header(actions: &Actions, state: &State, embed: bool, field: Html) -> Html {
    let view = &state.view;
    let by_hand = delivers_manually(state);
    html! {
        <>
            { beats::trail(actions) }
            <headline::Headline headline={deck::headline(actions, state)} notice={state.notice.clone()}
                tool={state.tool} controls={headline::controls(actions, state)}
                changed={actions.can_undo(state) || state.authoring.is_some()} {embed}
                paused_hash={(!view.clock.playing).then(|| view.hash.clone())} {by_hand} {field} />
            { lookahead::line(&state.lookahead) }
            { broken_rule(actions, state) }
        </>
    }
}

/// Renders the stage with the markings of the open lesson or challenge.
fn stage_pane(actions: &Actions, state: &State) -> Html {
    let view = &state.view;
    let problem = state.scenario.protocol.problem;
    // `work` is what the nodes have not delivered yet. `twins` are the two copies that simulate a Byzantine node.
    let work = actions.playback.read(|session, _| OpenWork::of(session.world(), view.cluster.perspective));
    let twins = actions.playback.read(|session, _| TwinStates::of(session.world(), &view.cluster, &view.logs));
    let wanted_answer = state.activity().and_then(Activity::asks_for);
    // With `Tool::Bet`, a click on a node answers the lesson's question.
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

/// Renders the rule that a deliberately broken protocol variant omits, and its source. The rule often gives away the
/// answer to a slide's question, so a narrated slide hides it until its end or until a guarantee is violated.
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
