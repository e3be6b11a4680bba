//! Liars in the present run.

use super::Actions;
use consensus_engine::protocol::NodeSet;
use consensus_engine::scenario::Recording;
use consensus_presentation::setup::liars;

impl Actions {
    /// Makes the leader two-faced from now on, and plays.
    pub fn make_leader_lie(&self) {
        self.play_from(self.playback.read(|session, _| liars::with_lying_leader(session)));
    }

    /// Goes back to where the liars began, and plays on with these nodes hearing the second face, or without liars.
    pub fn choose_faces(&self, second: Option<NodeSet>) {
        self.play_from(Ok(self.playback.read(|session, _| liars::with_audience(session, second))));
    }

    fn play_from(&self, recording: Result<Recording, String>) {
        self.close();
        let opened = recording.and_then(|recording| self.playback.change(|player| player.revise(recording)));
        self.report(opened.map(|()| {
            self.show_run();
            self.play();
        }));
    }
}
