//! Actions that add or change Byzantine nodes ("liars") in the current run.
//!
//! A Byzantine node equivocates by running as two twins ("faces"), each of which talks to a part of the cluster.

use super::run::Actions;
use consensus_engine::protocol::NodeSet;
use consensus_engine::scenario::Recording;
use consensus_presentation::setup::liars::{self, NoLeaderError};

impl Actions {
    /// Makes the leader Byzantine from the current event on, and plays.
    pub fn make_leader_byzantine(&self) {
        if let Some(planning) = self.plan(|player| liars::try_with_lying_leader(player.session())) {
            return self.defer(planning, Actions::make_leader_byzantine);
        }
        self.play_revised_run(self.playback.read(|session, _| liars::try_with_lying_leader(session)));
    }

    /// Rewinds to where the nodes became Byzantine, and plays with `audience` receiving the second twin's messages.
    /// `None` makes all nodes honest again.
    pub fn set_twin_audience(&self, audience: Option<NodeSet>) {
        if let Some(planning) = self.plan(move |player| liars::with_audience(player.session(), audience)) {
            return self.defer(planning, move |actions| actions.set_twin_audience(audience));
        }
        self.play_revised_run(Ok(self.playback.read(|session, _| liars::with_audience(session, audience))));
    }

    /// Closes any dialog, replaces the run with `recording` and plays it. Shows any error as a notice.
    pub fn play_revised_run(&self, recording: Result<Recording, NoLeaderError>) {
        self.close();
        let recording = match recording {
            Ok(recording) => recording,
            Err(error) => return self.show_error(error),
        };
        if let Err(error) = self.playback.change(|player| player.try_revise(recording)) {
            return self.show_error(error);
        }
        self.show_run();
        self.play();
    }
}
