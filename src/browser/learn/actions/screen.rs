//! Puts a lesson or a challenge on the screen.

use crate::browser::learn::state::LearnState;
use crate::browser::navigation::state::{Activity, Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::show_run_on;
use crate::browser::play::playback::Playback;
use consensus_engine::session::Session;
use consensus_teaching::learning::help::Helped;

/// Replaces the state of the open lesson or challenge. Does nothing on other screens.
pub(crate) fn set_activity(cx: &AppContext, activity: Activity) {
    cx.update(|state: &mut ScreenState| {
        if let Screen::Activity(current) = &mut state.screen {
            *current = activity;
        }
    });
}

/// Shows a lesson or a challenge, and makes the player watch for the conditions that complete it.
pub(crate) fn show_activity(cx: &AppContext, activity: Activity) {
    Playback::of(cx).change(|player| player.watch(activity.awaited()));
    let destination = Screen::Activity(activity.clone()).destination();
    let helped = activity.helped();
    cx.update(|state: &mut ScreenState| {
        // Restore the hints that were revealed before the learner switched to another screen.
        let revealed = match &cx.get::<LearnState>().hints {
            Some((hinted, count)) if *hinted == destination => *count,
            _ => 0,
        };
        state.screen = Screen::Activity(activity.with_help(Helped { hints: revealed.max(helped.hints), ..helped }));
    });
    Playback::of(cx).publish();
}

/// Shows the run of a session in a lesson or a challenge.
pub(crate) fn show_session(cx: &AppContext, session: Session, activity: Activity) {
    Playback::of(cx).change(|player| player.take(session));
    show_run_on(cx, Screen::Run);
    show_activity(cx, activity);
}
