//! Actions that start a run and intervene in it. The *cursor* is the event that is shown.

use super::changes::{go_back, replay, start_changed, waits_for_replay};
use super::layout::{explain_event, see_as, select_tool};
use super::planning::change_when_planned;
use super::screens::{resume_playback, show_run, start_or_report};
use crate::browser::navigation::actions::{notify, report_error, set_notice, show_error};
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::Tool;
use crate::browser::platform::context::AppContext;
use crate::browser::platform::dom;
use crate::browser::play::actions::menu;
use crate::browser::play::playback::Playback;
use crate::browser::play::run::RunHandlers;
use crate::route::{Destination, Filter, Page};
use consensus_engine::learning::Challenge;
use consensus_narration::command;
use consensus_narration::details::arrival;
use consensus_narration::headline::{self, Try};
use consensus_presentation::controls::menu::SLOW_US;
use consensus_presentation::player::changes::{Outcome, act_together, begin_stall_replay, restart_with};
use consensus_presentation::player::{Player, take_over};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{self, Scenario, Scheduler, Verb, library};
use consensus_views::network::cuts;
use consensus_views::{labels, setup};

const NO_EFFECT: &str = "That has no effect at this moment.";

/// Executes one step of the scenario script language at the cursor. Shows a notice if it has no effect.
pub(crate) fn perform(cx: &AppContext, verb: Verb) {
    intervene(cx, scenario::Action::Step(verb));
}

/// Executes an intervention at the cursor. Shows a notice if it has no effect.
pub(crate) fn intervene(cx: &AppContext, action: scenario::Action) {
    intervene_together(cx, &[action]);
}

/// Executes interventions at the cursor as one undo step. Shows a notice if they are forbidden or have no effect.
pub(crate) fn intervene_together(cx: &AppContext, steps: &[scenario::Action]) {
    let later_steps = steps.to_vec();
    if waits_for_replay(cx, move |cx| intervene_together(cx, &later_steps)) {
        return;
    }
    let outcome = Playback::of(cx).change(|player| act_together(player, steps));
    let has_changed = outcome == Outcome::Changed;
    report_outcome(cx, outcome);
    if !has_changed {
        return;
    }
    advance_to_pending_message(cx);
    // Dropping a message seems to do nothing if it is retransmitted, so tell the user.
    if let [scenario::Action::DropMessage { id }] = steps
        && Playback::of(cx).read(|session, _| arrival::is_retransmitted(session.world(), *id))
    {
        notify(cx, arrival::RETRANSMISSION_NOTICE.to_owned());
    }
}

/// Shows why a change was not made, or else clears the notice.
pub(crate) fn report_outcome(cx: &AppContext, outcome: Outcome) {
    match outcome {
        Outcome::Changed => set_notice(cx, None),
        Outcome::NoEffect => report_no_effect(cx),
        Outcome::Forbidden(reason) => show_error(cx, consensus_teaching::learning::words::refused(&reason)),
    }
}

/// Runs until the next message is pending, if the user delivers messages manually. A node may have to finish a disk
/// write before it replies.
fn advance_to_pending_message(cx: &AppContext) {
    let scheduler = Playback::of(cx).read(|session, _| session.world().network().config().scheduler);
    match scheduler {
        _ if Playback::of(cx).query(Player::is_story) => {}
        // `rest` skips to that point without an animation.
        Scheduler::Manual if dom::reduced_motion() => Playback::of(cx).change(Player::rest),
        Scheduler::Manual | Scheduler::Adversary => resume_playback(cx),
        Scheduler::Random => {}
    }
}

fn report_no_effect(cx: &AppContext) {
    let has_ended = !Playback::of(cx).read(|session, _| session.world().accepts_actions());
    let reason = if has_ended { labels::ENDED } else { NO_EFFECT };
    show_error(cx, reason);
}

/// Carries out the action that the headline suggests.
pub(crate) fn follow_suggestion(cx: &AppContext, suggestion: &Try) {
    match suggestion {
        Try::Act(steps) => intervene_together(cx, steps),
        // These actions apply at `event`, so rewind if playback has already passed it.
        Try::ActAt(event, steps) => {
            if Playback::of(cx).read(|session, _| session.world().events()) > *event {
                Playback::of(cx).seek(*event);
            }
            intervene_together(cx, steps);
        }
        Try::RestartWith(setting) => replay(cx, |player| restart_with(player, *setting)),
        Try::Replay(scenario) => replay(cx, |player| begin_stall_replay(player, scenario)),
        Try::Seek(event) => go_back(cx, *event),
        Try::Scenarios => navigate(cx, Page::Scenarios(Filter::default())),
        Try::Lesson(id) => navigate(cx, Destination::Lesson((*id).to_owned(), 0)),
        Try::Play => Playback::of(cx).play(),
        Try::SeeAll => see_as(cx, None),
        Try::BreakRule(variant, event) => break_rule(cx, variant, *event),
        Try::RestoreRule => restore_rule(cx),
        Try::Protocol(id) => {
            if let Some(info) = registry::find(id) {
                start_changed(cx, move |scenario| setup::chosen_run(scenario, info));
            }
        }
        Try::NextSeed => {
            let scenario = Playback::of(cx).scenario();
            start_or_report(cx, Scenario { seed: scenario.seed + 1, ..scenario });
        }
        Try::Open(name) => {
            if let Some(scenario) = library::shipped(name).and_then(|shipped| shipped.try_scenario().ok()) {
                start_or_report(cx, scenario);
            }
        }
        Try::Explain(event) => explain_event(cx, *event),
    }
    // Resume after a change to the current run, so that the user sees its effect.
    if matches!(suggestion, Try::Act(_) | Try::ActAt(..) | Try::BreakRule(..) | Try::RestartWith(_) | Try::Replay(_)) {
        resume_playback(cx);
    }
}

/// Goes to an event, and continues from there with another variant of the protocol.
fn break_rule(cx: &AppContext, variant: &'static str, event: u32) {
    let mut recording = Playback::of(cx).read(|session, _| session.recording());
    recording.scenario.variant = variant;
    recording.cursor = Some(event.into());
    // The hint on what to watch for describes the previous variant.
    recording.scenario.watch.clear();
    change_when_planned(
        cx,
        move |player| player.open(recording.clone()),
        |cx, opened| report_error(cx, opened.map(|()| show_run(cx))),
    );
}

/// Uses the selected tool on a node.
pub(crate) fn apply_tool(cx: &AppContext, tool: Tool, node: NodeId) {
    select_tool(cx, None);
    let verb = match tool {
        Tool::Pick => return (cx.get::<RunHandlers>().pick_node)(cx, node),
        Tool::Crash => Verb::Crash { node },
        Tool::Pause => Verb::Pause { node },
        // Each use adds to the node's delay.
        Tool::Slow => {
            let slow_ms = Playback::of(cx).view().cluster.nodes[node.index()].slow_ms;
            Verb::Slow { node, by_us: slow_ms * 1000 + SLOW_US }
        }
        Tool::Isolate => Playback::of(cx).read(|session, _| cuts::cut_off(session.world(), node)),
    };
    perform(cx, verb);
    resume_playback(cx);
}

/// Sends a typed command to `node`, or to the default node.
pub(crate) fn send_command(
    cx: &AppContext,
    typed: &str,
    node: Option<NodeId>,
) -> Result<(), command::input::CommandError> {
    let playback = Playback::of(cx);
    let proposal = playback.query(|player| take_over::proposal(player, typed, node))?;
    menu::close(cx);
    perform(cx, proposal);
    // A leader with a lease answers a read at once, and playing on would hide the answer.
    if playback.query(|player| player.commands().has_answer || player.is_story()) {
        playback.pause();
    } else {
        resume_playback(cx);
    }
    Ok(())
}

/// Plays the steps that broke a protocol again, on the correct one.
pub(crate) fn restore_rule(cx: &AppContext) {
    let recording = Playback::of(cx).read(|session, _| session.recording());
    // A violation caused by faults outside the protocol's fault model needs a different hint.
    let exceeds_fault_bound = Playback::of(cx).read(|session, _| session.world().too_many_byzantine().is_some());
    let is_outside_model =
        exceeds_fault_bound || Playback::of(cx).view().broken.is_some_and(|broken| broken.outside.is_some());
    match Challenge::on_correct_protocol(recording) {
        Ok(mut scenario) => {
            scenario.title = headline::words::RESTORED.to_owned();
            let hint = if is_outside_model {
                headline::words::RESTORED_OUTSIDE
            } else {
                headline::words::restored(scenario.protocol.problem)
            };
            scenario.watch = hint.to_owned();
            scenario.opens_at_us.get_or_insert(0);
            start_or_report(cx, scenario);
        }
        Err(error) => show_error(cx, error),
    }
}
