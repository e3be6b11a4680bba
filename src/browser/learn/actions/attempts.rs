//! Actions that start, resume and finish a learner's [`Attempt`] at a *challenge*: steering a simulated run to a goal.
//!
//! A *link* is a run encoded as text. Students submit their solutions as links.
//!
//! In an attempt, `met()` says whether the challenge is solved, and `solved` holds the link to submit. Some goals are
//! impossible; the learner solves such a challenge by *claiming* so.

use super::homework::prepare_instance;
use super::screen::{set_activity, show_activity, show_session};
use super::{own_runs, versions};
use crate::browser::library::learner;
use crate::browser::navigation::actions::{notify, report_error, set_notice, show_error};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::{open_link, save_to_history};
use crate::browser::navigation::state::{Activity, Notice, Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::{address, dom, results};
use crate::browser::play::actions::layout::set_details;
use crate::browser::play::actions::screens::{run_link, visit_with};
use crate::browser::play::playback::Playback;
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::claim::ClaimVerdict;
use consensus_engine::learning::grade::{belongs, grade};
use consensus_engine::learning::{Challenge, Stamp, rescue};
use consensus_simulation::scenario::{Scheduler, link};
use consensus_teaching::class::claims;
use consensus_teaching::homework::words::CHANGED;
use consensus_teaching::homework::{Student, student_of};
use consensus_teaching::learning;
use consensus_teaching::learning::course::Attempt;
use serde_json::json;
use std::rc::Rc;

/// The playback speed for challenges, as an index into [`consensus_presentation::player::SPEEDS`]. It is fast because
/// some challenges take seconds of simulated time.
const CHALLENGE_SPEED: usize = 6;

/// Replaces the state of the attempt at the open challenge, and saves it for a reload or the back button.
pub(crate) fn set_attempt(cx: &AppContext, attempt: Attempt) {
    set_activity(cx, Activity::Challenge(attempt));
    record_moves(cx);
    save_to_history(cx);
}

/// Remembers the moves and the claim in the open challenge as the learner's, unless they are someone else's.
pub(crate) fn record_moves(cx: &AppContext) {
    if let Some(Activity::Challenge(attempt)) = cx.get::<ScreenState>().activity()
        && !attempt.is_foreign
        && !attempt.helped.watching
    {
        let recording = Playback::of(cx).read(|session, _| session.recording());
        own_runs::remember(&attempt.challenge, &recording, attempt.solved.as_deref().is_some_and(claims));
    }
}

/// Goes to the beginning of a challenge. A personal one first asks for the student's ID.
pub(crate) fn open_challenge(cx: &AppContext, challenge: Rc<Challenge>) {
    report_error(cx, visit_with(cx, || set_challenge(cx, challenge)));
}

/// Shows a challenge at its beginning, without adding a history entry.
pub(crate) fn set_challenge(cx: &AppContext, challenge: Rc<Challenge>) -> Result<(), ActionError> {
    let Some(challenge) = prepare_instance(cx, challenge, address::student()) else { return Ok(()) };
    show_session(cx, challenge.open()?, Activity::challenge(challenge.clone()));
    apply_rules(cx, &challenge);
    if versions::is_outdated(&challenge) {
        notify(cx, CHANGED.to_owned());
    }
    if challenge.scenario.network.scheduler == Scheduler::Manual {
        // Play until the first messages are waiting for manual delivery.
        Playback::of(cx).play();
    }
    Ok(())
}

/// Enforces the rules of a challenge, and speeds up playback unless the learner delivers the messages manually.
fn apply_rules(cx: &AppContext, challenge: &Rc<Challenge>) {
    Playback::of(cx).change(|player| player.set_challenge(challenge.clone()));
    if challenge.scenario.network.scheduler != Scheduler::Manual {
        Playback::of(cx).change(|player| player.set_temporary_speed(CHALLENGE_SPEED));
    }
}

/// Opens a challenge with the run of a link. If the link is damaged, the challenge begins again; if the run belongs
/// to another scenario, it opens without the challenge.
pub(crate) fn resume_challenge(cx: &AppContext, challenge: Rc<Challenge>, link: &str) -> Result<(), ActionError> {
    let recording = match link::decode(link) {
        Ok((recording, _)) => recording,
        Err(error) => {
            set_challenge(cx, challenge)?;
            show_error(cx, error);
            return Ok(());
        }
    };
    let Some(challenge) = prepare_instance(cx, challenge, student_of(&recording.scenario)) else { return Ok(()) };
    open_link(cx, link, Screen::Run)?;
    // If the author has edited the challenge since the link was made, that may be why the run now fails.
    if versions::is_for_other_version(&challenge, link) && !grade(&challenge, &recording).met {
        notify(cx, CHANGED.to_owned());
    }
    if belongs(&challenge, &recording) {
        apply_rules(cx, &challenge);
        let mut attempt = Attempt::resume(challenge, &recording, link);
        // An attempt that is still in progress gets no verdict yet.
        let clock = Playback::of(cx).view().clock;
        // With manual delivery (`by_hand`), the learner can continue even if no event is scheduled.
        let has_ended = clock.over && !clock.by_hand;
        attempt.grade = attempt.grade.filter(|grade| grade.met || has_ended);
        attempt.is_foreign = own_runs::is_foreign(&attempt.challenge, &recording, link);
        if claims(link) && !attempt.challenge.handout {
            resume_claim(&mut attempt, link);
        }
        show_activity(cx, Activity::Challenge(attempt));
    }
    Ok(())
}

/// Accepts the claim in `link` if it has already solved this version of the challenge. Otherwise has it examined.
fn resume_claim(attempt: &mut Attempt, link: &str) {
    let challenge = &attempt.challenge;
    let is_verified = own_runs::is_saved_solution(challenge, link) && versions::is_for_this_version(challenge, link);
    attempt.grade = is_verified.then(|| ClaimVerdict { met: true, sentence: String::new() }.into());
    attempt.claimed = !is_verified;
}

/// Returns whether a challenge has changed since the learner solved it.
pub(crate) fn has_changed(challenge: &Challenge) -> bool {
    versions::has_changed(challenge)
}

/// Goes to the run with which the learner has solved a challenge before.
pub(crate) fn open_solved(cx: &AppContext, challenge: Rc<Challenge>, link: &str) {
    report_error(cx, visit_with(cx, || resume_challenge(cx, challenge, link)));
}

/// Shows the verdict on a challenge.
pub(crate) fn finish_challenge(cx: &AppContext, mut attempt: Attempt) {
    Playback::of(cx).pause();
    // On a phone, the learner has scrolled down to the hints.
    dom::scroll_to_top();
    if attempt.met() {
        // Close the details panel to make room for the verdict.
        set_details(cx, None);
        // The stamp records in the link which version of the challenge was solved.
        let stamp = Stamp::of(&attempt.challenge);
        attempt.solved = run_link(cx).ok().map(|link| match attempt.challenge.solution {
            Solution::Impossible { .. } => stamp.claim(&link),
            Solution::Steps(_) => stamp.solution(&link),
        });
        if !attempt.is_foreign {
            versions::record_solved(&attempt.challenge);
            learner::solve_challenge(&attempt.challenge, attempt.solved.as_deref());
        }
    }
    // This updates the URL, which a SCORM package reads when the result is announced. The package also gets the result
    // of a foreign run, because the learning platform resumes a student's attempt from its link, in any browser.
    set_attempt(cx, attempt.clone());
    if attempt.met() {
        results::announce(&json!({"kind": "challenge", "id": attempt.challenge.id, "link": attempt.solved}));
    }
}

/// Reports whether a challenge can still be won. If not, rewinds to the last event at which it could.
pub(crate) fn back_to_last_chance(cx: &AppContext, attempt: &Attempt) {
    let (recording, now) = Playback::of(cx).read(|session, _| (session.recording(), session.world().events()));
    let Some(event) = rescue::last_chance(&attempt.challenge, &recording) else { return };
    if event >= now.into() {
        return notify(cx, learning::words::STILL_POSSIBLE.to_owned());
    }
    Playback::of(cx).seek(event as u32);
    set_attempt(cx, Attempt { grade: None, ..attempt.clone() });
    set_notice(cx, Some(Notice::Warning(learning::words::POSSIBLE_AGAIN.to_owned())));
}

/// Opens a student's instance of a personal challenge.
pub(crate) fn begin_as(cx: &AppContext, challenge: Rc<Challenge>, student: Student) {
    if let Some(instance) = prepare_instance(cx, challenge, Some(student)) {
        open_challenge(cx, instance);
    }
}

/// Records the student's claim that a challenge is impossible, without grading it. A handout has no solution, so
/// only the lecturer's copy can grade the claim.
pub(crate) fn claim_unjudged(cx: &AppContext, attempt: &Attempt) {
    Playback::of(cx).pause();
    // `solved` is the link to hand in. The stamp adds the claim and the challenge's version to it.
    let solved = run_link(cx).ok().map(|link| Stamp::of(&attempt.challenge).claim(&link));
    set_attempt(cx, Attempt { solved: solved.clone(), grade: None, ..attempt.clone() });
    results::announce(&json!({"kind": "claim", "id": attempt.challenge.id, "link": solved}));
}
