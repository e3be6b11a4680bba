//! Actions that add or change Byzantine nodes ("liars") in the current run.
//!
//! A Byzantine node equivocates by running as two twins ("faces"), each of which talks to a part of the cluster.

use super::planning::{defer, plan_run};
use super::screens::{resume_playback, show_run};
use crate::browser::navigation::actions::{close_overlay, show_error};
use crate::browser::platform::context::AppContext;
use crate::browser::play::playback::Playback;
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::scenario::Recording;
use consensus_views::setup::byzantine::{self, NoLeaderError};

/// Makes the leader Byzantine from the current event on, and plays.
pub(crate) fn make_leader_byzantine(cx: &AppContext) {
    if let Some(planning) = plan_run(cx, |player| byzantine::with_byzantine_leader(player.session())) {
        return defer(cx, planning, make_leader_byzantine);
    }
    play_revised_run(cx, Playback::of(cx).read(|session, _| byzantine::with_byzantine_leader(session)));
}

/// Rewinds to where the nodes became Byzantine, and plays with `audience` receiving the second twin's messages.
/// `None` makes all nodes honest again.
pub(crate) fn set_twin_audience(cx: &AppContext, audience: Option<NodeSet>) {
    if let Some(planning) = plan_run(cx, move |player| byzantine::with_audience(player.session(), audience)) {
        return defer(cx, planning, move |cx| set_twin_audience(cx, audience));
    }
    play_revised_run(cx, Ok(Playback::of(cx).read(|session, _| byzantine::with_audience(session, audience))));
}

/// Closes any dialog, replaces the run with `recording` and plays it. Shows any error as a notice.
fn play_revised_run(cx: &AppContext, recording: Result<Recording, NoLeaderError>) {
    close_overlay(cx);
    let recording = match recording {
        Ok(recording) => recording,
        Err(error) => return show_error(cx, error),
    };
    if let Err(error) = Playback::of(cx).change(|player| player.revise(recording)) {
        return show_error(cx, error);
    }
    show_run(cx);
    resume_playback(cx);
}
