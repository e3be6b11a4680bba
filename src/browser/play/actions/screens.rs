//! Loads a run into the player, and shows it on the right screen.
//!
//! A *link* is a run encoded as text. All screens share one player, so the run of the main playground screen is
//! *suspended* (saved) while another screen is open. The *workbench* is the editor for protocols written in JavaScript.

use super::layout::apply_layout;
use super::planning::{defer, plan_for, plan_link};
use crate::browser::navigation::actions::{report_error, set_notice};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::{
    address_bar_route, current_route, open_link, open_screen, save_to_history, write_next_route,
};
use crate::browser::navigation::state::{Notice, Screen, ScreenState, WorkbenchStatus};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::{address, dom};
use crate::browser::play::playback::{self, Playback};
use crate::browser::play::state::{PlayState, SuspendedRun};
use crate::route::{Layout, Route};
use consensus_presentation::player::{Player, StartError, changes};
use consensus_simulation::scenario::{RecordingError, Scenario, Scheduler, json, link, program};
use consensus_views::state::origin::is_javascript;
use std::rc::Rc;

/// Starts a run in the playground.
pub(crate) fn start_in_playground(cx: &AppContext, scenario: &Scenario) -> Result<(), ActionError> {
    Playback::of(cx).change(|player| player.start(scenario))?;
    show_run_on(cx, Screen::Run);
    if !address::embedded() {
        resume_playback(cx);
        // Narrate a run whose messages all have the same delay, because its rounds pass too quickly to follow.
        Playback::of(cx).change(Player::tell_even_rounds);
    }
    Ok(())
}

/// Saves the playground's run if it is on screen, so that *Play* can return to it.
pub(crate) fn suspend_run(cx: &AppContext) {
    if matches!(cx.get::<ScreenState>().screen, Screen::Run) {
        let player = Some(Playback::of(cx).snapshot());
        let link = Playback::of(cx).query(Player::link).ok();
        let playing = Playback::of(cx).playing();
        cx.update(|play: &mut PlayState| play.suspended = SuspendedRun { player, link, playing, replaced: false });
    }
}

/// Returns whether a link leads back to the playground's own run from another screen.
pub(crate) fn leads_to_suspended_run(cx: &AppContext, link: &str) -> bool {
    let state = cx.get::<ScreenState>();
    !matches!(state.screen, Screen::Run) && cx.get::<PlayState>().suspended.link.as_deref() == Some(link)
}

/// Returns to the playground's suspended run, or to the default run if that cannot be restored.
pub(crate) fn resume_suspended_run(cx: &AppContext) {
    let SuspendedRun { player: suspended, playing, replaced, .. } = cx.get::<PlayState>().suspended.clone();
    // Reopening loses the run's branches, so do it only if the player has had another run since.
    if replaced {
        let restored = match suspended {
            Some(suspended) => Playback::of(cx).change(|player| player.reopen(&suspended)).is_ok(),
            None => false,
        };
        if !restored {
            Playback::of(cx).change(playback::open_first_run);
        }
    }
    show_run_on(cx, Screen::Run);
    Playback::of(cx).change(if playing { Player::play } else { Player::pause });
}

/// Opens a link or a scenario file in the playground, as soon as its run is planned.
pub(crate) fn open_link_when_planned(cx: &AppContext, text: &str) -> Result<(), ActionError> {
    let Some(planning) = plan_link(cx, text, |_| {}) else { return open_link(cx, text, Screen::Run) };
    let text = text.to_owned();
    defer(cx, planning, move |cx| report_error(cx, open_link(cx, &text, Screen::Run)));
    Ok(())
}

/// Opens a link or a scenario file that carries no program, or one that the user has agreed to run.
pub(crate) fn open_trusted_link(cx: &AppContext, text: &str, screen: Screen) -> Result<(), ActionError> {
    let warning = open_recording(cx, text)?;
    show_run_on(cx, screen);
    set_notice(cx, warning.map(|warning| Notice::Warning(warning.to_string())));
    apply_layout(cx, Route::of_link(text).layout);
    Ok(())
}

/// Loads the run of a link or a scenario file into the player. Returns the link decoder's warning, if any.
fn open_recording(cx: &AppContext, text: &str) -> Result<Option<link::Notice>, ActionError> {
    if json::resembles(text) {
        let scenario = Scenario::try_from_json(text)?;
        Playback::of(cx).change(|player| player.start(&scenario))?;
        return Ok(None);
    }
    let (recording, warning) = link::decode(text)?;
    Playback::of(cx).change(|player| player.open(recording))?;
    Ok(warning)
}

/// Shows the run that was just loaded into the player, staying on the current screen if that can show it.
pub(crate) fn show_run(cx: &AppContext) {
    show_run_on(cx, cx.get::<ScreenState>().screen.clone());
}

/// Shows the player's run. A JavaScript protocol opens in the workbench.
pub(crate) fn show_run_on(cx: &AppContext, screen: Screen) {
    let scenario = Rc::new(Playback::of(cx).scenario());
    // An iframe shows the run of a JavaScript protocol without the editor.
    let needs_workbench = is_javascript(scenario.protocol) && !address::embedded();

    // The side panel and the perspective may refer to a node that the new run does not have.
    Playback::of(cx).set_options(|options| {
        options.details = None;
        options.perspective = None;
    });
    open_screen(cx, screen.for_run(needs_workbench));
    if needs_workbench {
        cx.update(|state: &mut ScreenState| state.bench = WorkbenchStatus::Running);
    }
    cx.update(|play: &mut PlayState| {
        play.scenario = scenario;
        play.suspended.replaced = true;
    });
    Playback::of(cx).publish();
}

/// Calls `open` to switch screens, and updates the history so that the back button returns to the current screen in
/// its current state.
pub(crate) fn visit_with(cx: &AppContext, open: impl FnOnce() -> Result<(), ActionError>) -> Result<(), ActionError> {
    let previous = current_route(cx);
    save_to_history(cx);
    suspend_run(cx);
    open()?;
    write_next_route(&previous, &address_bar_route(cx));
    dom::scroll_to_top();
    Ok(())
}

/// Goes to a screen without a run.
pub(crate) fn visit_screen(cx: &AppContext, screen: Screen) {
    let _ = visit_with(cx, || {
        set_screen(cx, screen);
        Ok(())
    });
}

/// Pauses the run and switches to `screen`, without changing the history.
pub(crate) fn set_screen(cx: &AppContext, screen: Screen) {
    Playback::of(cx).pause();
    open_screen(cx, screen);
}

/// Returns the link to the run at this moment, with the user's perspective.
pub(crate) fn run_link(cx: &AppContext) -> Result<String, RecordingError> {
    Playback::of(cx).query(|player| link_of(player, cx.get::<ScreenState>().layout))
}

/// Returns the link to the moment that `player` shows. Of `layout`, it keeps only what affects the stage.
pub(crate) fn link_of(player: &Player, layout: Layout) -> Result<String, RecordingError> {
    Ok(Route { run: Some(player.link()?), layout: layout.of_stage(), ..Route::default() }.fragment())
}

/// Plays the run, unless the user prefers reduced motion.
pub(crate) fn resume_playback(cx: &AppContext) {
    if !dom::reduced_motion() {
        Playback::of(cx).play();
    }
}

/// Whether a run starts playing as soon as it opens.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Autoplay {
    On,
    Off,
}

/// Starts a run of `scenario`. On error, the current run is kept.
pub(crate) fn start_scenario(cx: &AppContext, scenario: Scenario) -> Result<(), ActionError> {
    let copy = scenario.clone();
    if let Some(planning) = plan_for(cx, &scenario, move |player| player.start(&copy)) {
        defer(cx, planning, move |cx| start_or_report(cx, scenario.clone()));
        return Ok(());
    }
    start_with(cx, |player| player.start(&scenario))
}

/// Starts a scenario from the settings dialog, and offers to replay the faults of the current run in it.
pub(crate) fn start_edited(cx: &AppContext, scenario: Scenario) -> Result<(), ActionError> {
    // The FLP scheduler must plan its run first, and has no faults to replay.
    if scenario.network.scheduler == Scheduler::Adversary {
        return start_scenario(cx, scenario);
    }
    start_with(cx, |player| changes::start_edited(player, &scenario))
}

/// Calls `start` to load a new run into the player, then shows and plays that run.
pub(crate) fn start_with(
    cx: &AppContext,
    start: impl FnOnce(&mut Player) -> Result<(), StartError>,
) -> Result<(), ActionError> {
    visit_with(cx, || {
        let shows_network = cx.get::<ScreenState>().layout.network;
        Playback::of(cx).change(start)?;
        show_run(cx);
        cx.update(|state: &mut ScreenState| state.layout.network = shows_network);
        Ok(())
    })?;
    resume_playback(cx);
    Ok(())
}

/// Starts a run of `scenario`, and shows any error as a notice.
pub(crate) fn start_or_report(cx: &AppContext, scenario: Scenario) {
    report_error(cx, start_scenario(cx, scenario));
}

/// Opens a scenario file or a file that contains a link. On error, the screen is unchanged.
pub(crate) fn open_run_file(cx: &AppContext, text: &str) -> Result<(), ActionError> {
    if link::in_file(text) || program::peek(text).is_some() {
        return visit_with(cx, || open_link_when_planned(cx, text));
    }
    start_scenario(cx, Scenario::try_from_json(text)?)
}
