//! Actions that start, resume and finish a learner's [`Attempt`] at a *challenge*: steering a simulated run to a goal.
//!
//! A *link* is a run encoded as text. Students submit their solutions as links.
//!
//! In an attempt, `met()` says whether the challenge is solved, and `solved` holds the link to submit. Some goals are
//! impossible; the learner solves such a challenge by *claiming* so.

use super::versions;
use crate::browser::library::learner;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Activity, Notice, Screen};
use crate::browser::platform::{address, dom, results};
use crate::browser::play::actions::run::Actions;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::grade::{belongs, grade};
use consensus_engine::learning::internal::Stamp;
use consensus_engine::learning::{Challenge, rescue};
use consensus_engine::scenario::{Scheduler, link};
use consensus_presentation::homework::{student_of, words::internal::CHANGED};
use consensus_presentation::learning::course::Attempt;
use consensus_presentation::{headline, learning};
use serde_json::json;
use std::rc::Rc;

/// The playback speed for challenges, as an index into [`consensus_presentation::player::SPEEDS`]. It is fast because
/// some challenges take seconds of simulated time.
const CHALLENGE_SPEED: usize = 6;

impl Actions {
    /// Replaces the state of the attempt at the open challenge.
    pub fn set_attempt(&self, attempt: Attempt) {
        self.set_activity(Activity::Challenge(attempt));
    }

    /// Goes to the beginning of a challenge. A personal one first asks for the student's ID.
    pub fn open_challenge(&self, challenge: Rc<Challenge>) {
        self.report_error(self.visit(|| self.set_challenge(challenge)));
    }

    /// Shows a challenge at its beginning, without adding a history entry.
    pub fn set_challenge(&self, challenge: Rc<Challenge>) -> Result<(), ActionError> {
        let Some(challenge) = self.prepare_instance(challenge, address::student()) else { return Ok(()) };
        self.show_session(challenge.try_open()?, Activity::challenge(challenge.clone()));
        self.apply_rules(&challenge);
        if versions::is_outdated(&challenge) {
            self.notify(CHANGED.to_owned());
        }
        if challenge.scenario.network.scheduler == Scheduler::Manual {
            // Play until the first messages are waiting for manual delivery.
            self.playback.play();
        }
        Ok(())
    }

    /// Enforces the rules of a challenge, and speeds up playback unless the learner delivers the messages manually.
    pub fn apply_rules(&self, challenge: &Rc<Challenge>) {
        self.playback.change(|player| player.set_challenge(challenge.clone()));
        if challenge.scenario.network.scheduler != Scheduler::Manual {
            self.playback.change(|player| player.set_temporary_speed(CHALLENGE_SPEED));
        }
    }

    /// Opens a challenge with the run of a link. If the link is damaged, the challenge begins again; if the run belongs
    /// to another scenario, it opens without the challenge.
    pub fn resume_challenge(&self, challenge: Rc<Challenge>, link: &str) -> Result<(), ActionError> {
        let recording = match link::try_decode(link) {
            Ok((recording, _)) => recording,
            Err(error) => {
                self.set_challenge(challenge)?;
                self.show_error(error);
                return Ok(());
            }
        };
        let Some(challenge) = self.prepare_instance(challenge, student_of(&recording.scenario)) else { return Ok(()) };
        self.open_link(link, Screen::Run)?;
        // If the author has edited the challenge since the link was made, that may be why the run now fails.
        if versions::is_for_other_version(&challenge, link) && !grade(&challenge, &recording).met {
            self.notify(CHANGED.to_owned());
        }
        if belongs(&challenge, &recording) {
            self.apply_rules(&challenge);
            let mut attempt = Attempt::resume(challenge, &recording, link);
            // An attempt that is still in progress gets no verdict yet.
            let clock = self.playback.view().clock;
            // With manual delivery (`by_hand`), the learner can continue even if no event is scheduled.
            let has_ended = clock.over && !clock.by_hand;
            attempt.grade = attempt.grade.filter(|grade| grade.met || has_ended);
            self.show_activity(Activity::Challenge(attempt));
        }
        Ok(())
    }

    /// Returns whether a challenge has changed since the learner solved it.
    pub fn has_changed(&self, challenge: &Challenge) -> bool {
        versions::has_changed(challenge)
    }

    /// Goes to the run with which the learner has solved a challenge before.
    pub fn open_solved(&self, challenge: Rc<Challenge>, link: &str) {
        self.report_error(self.visit(|| self.resume_challenge(challenge, link)));
    }

    /// Shows the verdict on a challenge.
    pub fn finish_challenge(&self, mut attempt: Attempt) {
        self.playback.pause();
        // On a phone, the learner has scrolled down to the nodes.
        dom::scroll_to_top();
        if attempt.met() {
            // Close the details panel to make room for the verdict.
            self.set_details(None);
            // The stamp records in the link which version of the challenge was solved.
            let stamp = Stamp::of(&attempt.challenge);
            attempt.solved = self.link().ok().map(|link| match attempt.challenge.solution {
                Solution::Impossible { .. } => stamp.claim(&link),
                Solution::Steps(_) => stamp.solution(&link),
            });
            versions::record_solved(&attempt.challenge);
            learner::solve_challenge(&attempt.challenge, attempt.solved.as_deref());
        }
        self.set_attempt(attempt.clone());
        // Update the URL first: a SCORM package reads it when the result is announced.
        self.save_to_history();
        if attempt.met() {
            results::announce(&json!({"kind": "challenge", "id": attempt.challenge.id, "link": attempt.solved}));
        }
    }

    /// Reports whether a challenge can still be won. If not, rewinds to the last event at which it could.
    pub fn back_to_last_chance(&self, attempt: &Attempt) {
        let (recording, now) = self.playback.read(|session, _| (session.recording(), session.world().events()));
        let Some(event) = rescue::last_chance(&attempt.challenge, &recording) else { return };
        if event >= now.into() {
            return self.notify(learning::words::STILL_POSSIBLE.to_owned());
        }
        self.playback.seek(event as u32);
        self.set_attempt(Attempt { grade: None, ..attempt.clone() });
        self.set_notice(Some(Notice::Warning(learning::words::POSSIBLE_AGAIN.to_owned())));
    }

    /// Plays the steps that broke a protocol again, on the correct one.
    pub fn restore_rule(&self) {
        let recording = self.playback.read(|session, _| session.recording());
        // A violation caused by faults outside the protocol's fault model needs a different hint.
        let exceeds_fault_bound = self.playback.read(|session, _| session.world().too_many_liars().is_some());
        let is_outside_model =
            exceeds_fault_bound || self.playback.view().broken.is_some_and(|broken| broken.outside.is_some());
        match Challenge::try_on_correct_protocol(recording) {
            Ok(mut scenario) => {
                scenario.title = headline::words::RESTORED.to_owned();
                let hint = if is_outside_model {
                    headline::words::RESTORED_OUTSIDE
                } else {
                    headline::words::restored(scenario.protocol.problem)
                };
                scenario.watch = hint.to_owned();
                scenario.opens_at_us.get_or_insert(0);
                self.start_or_report(scenario);
            }
            Err(error) => self.show_error(error),
        }
    }
}
