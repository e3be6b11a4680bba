//! Actions for the two kinds of [`Activity`]: opening them, taking answers and hints, and grading the result.
//!
//! A *lesson* is a sequence of steps, each with a text, a question or tasks about a run. A *challenge* asks the learner
//! to steer a run to a goal. The learner's [`Record`] stores what has been passed.

mod bookmark;
mod versions;

use super::challenge::drafted_challenges;
use super::navigation::OpenScreen;
use super::{ActionError, Actions};
use crate::courses::{self, Course, LoadError};
use crate::route::{Destination, Page, Route};
use crate::state::{Activity, LessonProgress, Notice, Screen, State};
use crate::{address, dom, learner, results};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::grade::{belongs, grade};
use consensus_engine::learning::internal::Stamp;
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::learning::{Challenge, Lesson, rescue};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Condition, Scheduler, link};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_presentation::homework::{student_of, words::internal::CHANGED};
use consensus_presentation::learning::course::Attempt;
use consensus_presentation::learning::help::{Helped, Offer};
use consensus_presentation::learning::right_answer::RightAnswer;
use consensus_presentation::player::Player;
use consensus_presentation::record::Record;
use consensus_presentation::record::internal::{end, next_page, pass};
use consensus_presentation::{headline, learning};
use serde_json::json;
use std::rc::Rc;
use yew::prelude::*;

/// The playback speed for challenges, as an index into [`consensus_presentation::player::SPEEDS`]. It is fast because
/// some challenges take seconds of simulated time.
const CHALLENGE_SPEED: usize = 6;

impl Actions {
    /// Returns the page's course, loading it on first use.
    pub async fn course(&self) -> Result<Rc<Course>, LoadError> {
        if let Some(Ok(course)) = &self.state().course {
            return Ok(course.clone());
        }
        let course = courses::load().await.map(Rc::new);
        self.update(|state| {
            // Keep a course that the user opened from a file while this one was loading.
            if !matches!(state.course, Some(Ok(_))) {
                state.course = Some(course.clone());
            }
        });
        course
    }

    /// Loads the lesson or challenge of a route, from the course or from the file opened in this tab, and returns a
    /// closure that opens it. `has_step_parameter` is whether the URL explicitly asks for a step.
    pub(super) async fn load_activity(
        &self,
        route: &Route,
        has_step_parameter: bool,
    ) -> Result<OpenScreen, ActionError> {
        let actions = self.clone();
        let link = route.fragment();
        if let Destination::Lesson(id, step) | Destination::ReleasedStep(id, step) = &route.destination {
            let lesson = self.find_lesson(id).await?;
            let requested_step =
                (has_step_parameter || *step > 0).then_some(step + route.destination.added_steps(lesson.steps.len()));
            return Ok(Box::new(move || actions.begin_lesson(lesson, requested_step)));
        }
        let (course, not_found_error) = self.course_or_empty().await;
        let challenge = match &route.destination {
            Destination::Challenge(id) => courses::find_challenge(&course, id)
                .await?
                .or_else(|| drafted_challenges().find(|draft| draft.id == *id)),
            _ => None,
        };
        Ok(match (challenge, route.run.is_some()) {
            (Some(challenge), true) => Box::new(move || actions.resume_challenge(challenge, &link)),
            (Some(challenge), false) => Box::new(move || actions.set_challenge(challenge)),
            // The challenge may have been a local file of the link's author. Show the run without it.
            (None, true) => {
                Box::new(move || actions.open_link(&link, Screen::Run).map(|()| actions.show_error(not_found_error)))
            }
            (None, false) => return Err(not_found_error),
        })
    }

    /// Loads a lesson, if possible without waiting for the whole course.
    async fn find_lesson(&self, id: &str) -> Result<Rc<Lesson>, ActionError> {
        if self.state().course.is_none()
            && let Some(lesson) = courses::find_shipped_lesson(id).await
        {
            return Ok(lesson);
        }
        let (course, not_found_error) = self.course_or_empty().await;
        courses::find_lesson(&course, id).await?.ok_or(not_found_error)
    }

    /// Returns the course, which is empty if it cannot be loaded, and the error message for an item that it lacks.
    async fn course_or_empty(&self) -> (Rc<Course>, ActionError) {
        match self.course().await {
            Ok(course) => (course, ActionError::NotInCourse),
            Err(error) => (Rc::default(), error.into()),
        }
    }

    /// Shows a lesson at the requested step, or where the learner left off.
    pub(super) fn begin_lesson(&self, lesson: Rc<Lesson>, requested_step: Option<usize>) -> Result<(), ActionError> {
        let step = bookmark::initial_step(&lesson, requested_step);
        self.set_step(lesson, step)
    }

    /// Goes to a step of a lesson.
    pub fn open_step(&self, lesson: Rc<Lesson>, step: usize) {
        self.report_error(self.visit(|| self.set_step(lesson, step)));
    }

    /// Shows a step of a lesson with its run. The run starts playing if the step has tasks.
    pub(super) fn set_step(&self, lesson: Rc<Lesson>, step: usize) -> Result<(), ActionError> {
        let activity = Activity::lesson(lesson.clone(), step);
        let is_next_step =
            self.state().lesson().is_some_and(|earlier| earlier.lesson.id == lesson.id && earlier.step + 1 == step);
        // A step without its own run continues the previous one. A learner who jumped here has no such run, and gets
        // the author's solution to the most recent tasks.
        let authors_run =
            || if is_next_step { None } else { (0..step).rev().find_map(|earlier| lesson.try_solved(earlier).ok()) };
        match lesson.try_open(step)?.or_else(authors_run) {
            Some(session) => self.show_session(session, activity),
            None => {
                self.set_screen(Screen::Activity(activity.clone()));
                self.show_activity(activity);
            }
        }
        match lesson.steps.get(step).map(|step| &step.exercise) {
            Some(Exercise::Question(question)) => {
                self.playback.change(|player| player.set_pace(&question.until));
                self.playback.change(Player::ask);
            }
            Some(Exercise::Tasks { .. }) => self.play(),
            _ => {}
        }
        bookmark::set(&lesson, step);
        Ok(())
    }

    /// Goes to the next step, or to the list of lessons after the last one.
    pub fn next_step(&self, lesson: Rc<Lesson>, step: usize) {
        // A quick click can arrive before `use_activity` has recorded the pass.
        self.record_pass();
        // An embedded lesson ignores saved progress, so that it skips no steps.
        let record = if address::embedded() { Record::default() } else { learner::record() };
        if let Some(next) = next_page(&record, &lesson, step) {
            return self.open_step(lesson, next);
        }
        self.end_lesson(&lesson);
        if self.has_embedded_item() {
            return self.notify(consensus_presentation::labels::host::END_OF_LESSON.to_owned());
        }
        self.navigate(Page::Lessons);
    }

    /// Records the current lesson step as passed, if the learner has passed it.
    fn record_pass(&self) {
        if let Some((id, step)) = passed_step(&self.state()) {
            learner::update(|record| pass(record, &id, &[step]));
        }
    }

    /// Records and announces that the learner has reached the end of a lesson, even if some steps were not passed.
    pub fn end_lesson(&self, lesson: &Lesson) {
        let done = learner::update(|record| end(record, lesson));
        bookmark::clear(lesson);
        results::announce(&json!({"kind": "lesson", "id": lesson.id, "done": done}));
    }

    /// Answers the question of the lesson, or a part of it.
    pub fn answer(&self, answer: Answer) {
        self.update(|state| {
            if let Screen::Activity(Activity::Lesson(progress)) = &mut state.screen {
                progress.answer(answer);
            }
        });
        // Record a correct answer now, because the learner may leave before the run reaches the verdict.
        if let Some(progress) = self.state().lesson()
            && progress.answered()
            && progress.will_be_right()
        {
            learner::update(|record| pass(record, &progress.lesson.id, &[progress.step]));
        }
    }

    /// Replaces the state of the open lesson or challenge. Does nothing on other screens.
    fn set_activity(&self, activity: Activity) {
        self.update(|state| {
            if let Screen::Activity(current) = &mut state.screen {
                *current = activity;
            }
        });
    }

    /// Replaces the state of the attempt at the open challenge.
    pub fn set_attempt(&self, attempt: Attempt) {
        self.set_activity(Activity::Challenge(attempt));
    }

    /// Goes to the beginning of a challenge. A personal one first asks for the student's ID.
    pub fn open_challenge(&self, challenge: Rc<Challenge>) {
        self.report_error(self.visit(|| self.set_challenge(challenge)));
    }

    /// Shows a challenge at its beginning, without adding a history entry.
    pub(super) fn set_challenge(&self, challenge: Rc<Challenge>) -> Result<(), ActionError> {
        let Some(challenge) = self.instance_for(challenge, address::student()) else { return Ok(()) };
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
    fn apply_rules(&self, challenge: &Rc<Challenge>) {
        self.playback.change(|player| player.set_challenge(challenge.clone()));
        if challenge.scenario.network.scheduler != Scheduler::Manual {
            self.playback.change(|player| player.set_temporary_speed(CHALLENGE_SPEED));
        }
    }

    /// Opens a challenge with the run of a link. If the link is damaged, the challenge begins again; if the run belongs
    /// to
    /// another scenario, it opens without the challenge.
    fn resume_challenge(&self, challenge: Rc<Challenge>, link: &str) -> Result<(), ActionError> {
        let recording = match link::try_decode(link) {
            Ok((recording, _)) => recording,
            Err(error) => return self.set_challenge(challenge).map(|()| self.show_error(error)),
        };
        let Some(challenge) = self.instance_for(challenge, student_of(&recording.scenario)) else { return Ok(()) };
        self.open_link(link, Screen::Run)?;
        if versions::is_for_other_version(&challenge, link) && !grade(&challenge, &recording).met {
            self.notify(CHANGED.to_owned());
        }
        if belongs(&challenge, &recording) {
            self.apply_rules(&challenge);
            let mut attempt = Attempt::resume(challenge, &recording, link);
            // An attempt that is still in progress gets no verdict yet.
            let clock = self.playback.view().clock;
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

    /// Restarts a challenge or the tasks of a lesson, keeping the hints already revealed.
    pub fn try_again(&self, activity: &Activity) {
        let fresh = self.reopen(activity);
        self.set_activity(fresh.with_help(Helped { watching: false, ..activity.helped() }));
    }

    /// Opens a challenge or a step of a lesson at its beginning, and returns it.
    fn reopen(&self, activity: &Activity) -> Activity {
        match activity {
            Activity::Lesson(LessonProgress { lesson, step, .. }) => {
                self.open_step(lesson.clone(), *step);
                Activity::lesson(lesson.clone(), *step)
            }
            Activity::Challenge(Attempt { challenge, .. }) => {
                self.open_challenge(challenge.clone());
                Activity::challenge(challenge.clone())
            }
        }
    }

    /// Shows the next hint, or plays the solution after the last one.
    pub fn take_help(&self, activity: &Activity) {
        let helped = activity.helped();
        if activity.offer() != Some(Offer::Solution) {
            let helped = Helped { hints: helped.hints + 1, ..helped };
            self.update(|state| state.hints = Some((state.screen.destination(), helped.hints)));
            return self.set_activity(activity.clone().with_help(helped));
        }
        self.play_solution(activity);
    }

    /// Restarts an activity and plays the author's solution. Saves the link to the learner's own attempt first.
    fn play_solution(&self, activity: &Activity) {
        let helped = activity.helped();
        let solution = match activity.try_solution() {
            Ok(solution) => solution,
            Err(error) => return self.show_error(error),
        };
        let own_attempt = self.shown_route().ok().and_then(|route| route.run);
        self.update(|state| state.own_attempt = own_attempt);
        let watching = self.reopen(activity).with_help(Helped { watching: true, ..helped });
        self.show_activity(watching.clone());
        self.save_to_history();
        let Some(session) = solution else { return };
        let manual = session.world().network().manual();
        self.show_session(session, watching.clone());
        if !manual {
            self.playback.change(|player| player.set_pace(&Condition::All(watching.awaited())));
        }
        self.play();
    }

    /// Shows a lesson or a challenge, and makes the player watch for the conditions that complete it.
    pub(super) fn show_activity(&self, activity: Activity) {
        self.playback.change(|player| player.watch(activity.awaited()));
        let destination = Screen::Activity(activity.clone()).destination();
        let helped = activity.helped();
        self.update(|state| {
            // Restore the hints that were revealed before the learner switched to another screen.
            let revealed = match &state.hints {
                Some((hinted, count)) if *hinted == destination => *count,
                _ => 0,
            };
            state.screen = Screen::Activity(activity.with_help(Helped { hints: revealed.max(helped.hints), ..helped }));
        });
        self.playback.publish();
    }

    /// Shows the verdict on a challenge.
    pub fn finish_challenge(&self, mut attempt: Attempt) {
        self.playback.pause();
        // On a phone, the learner has scrolled down to the nodes.
        dom::scroll_to_top();
        if attempt.met() {
            // Close the details panel to make room for the verdict.
            self.set_details(None);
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
        let exceeds_fault_bound = self.playback.read(|session, _| session.world().too_many_liars().is_some());
        let is_outside_model =
            exceeds_fault_bound || self.playback.view().broken.is_some_and(|broken| broken.outside.is_some());
        match Challenge::try_on_correct_protocol(recording) {
            Ok(mut scenario) => {
                scenario.title = headline::words::RESTORED.to_owned();
                let usual_hint = headline::words::restored(scenario.protocol.problem);
                scenario.watch =
                    if is_outside_model { headline::words::RESTORED_OUTSIDE } else { usual_hint }.to_owned();
                scenario.opens_at_us.get_or_insert(0);
                self.start_or_report(scenario);
            }
            Err(error) => self.show_error(error),
        }
    }

    /// Answers the lesson's question with the command at `index` in the log of `node`.
    pub fn answer_with_command(&self, node: NodeId, index: u64) {
        let value = self.playback.read(|session, _| {
            let world = session.world();
            Some(world.values().show(world.cluster().log_entry(node, index)?.command.value))
        });
        if let Some(value) = value {
            self.answer(Answer::Command(value));
        }
    }

    /// Answers the lesson's question with the current event, and seeks to the correct one.
    pub fn answer_with_current_event(&self, progress: &LessonProgress) {
        let Some((progress, right)) = self.playback.read(|session, _| progress.pointed(session)) else { return };
        self.playback.seek(right);
        self.show_feedback(progress, Session::head);
    }

    /// Shows the feedback on an answer, and the correct answer if it was wrong. `world` selects the simulation state
    /// against which the answer was graded.
    fn show_feedback(&self, progress: LessonProgress, world: fn(&Session) -> &World) {
        let is_wrong = progress.feedback.as_ref().is_some_and(|reply| !reply.right);
        let question = if is_wrong { progress.question() } else { None };
        let right = self.playback.read(|session, _| RightAnswer::of(question?, world(session)));
        self.update(|state| state.right_answer = right);
        self.set_activity(Activity::Lesson(progress));
    }

    /// Grades the answer or the challenge, once the run has met the awaited conditions or has ended.
    fn grade_activity(&self, activity: &Activity) {
        match activity {
            Activity::Lesson(progress) => {
                let Some(progress) = self.playback.read(|session, _| progress.judged(session)) else { return };
                // On a phone, the learner may have scrolled down to the answers or to the nodes.
                dom::scroll_to_top();
                self.show_feedback(progress, Session::world);
            }
            Activity::Challenge(attempt) if attempt.open() => {
                let recording = self.playback.read(|session, _| session.recording());
                let grade = Some(grade(&attempt.challenge, &recording));
                self.finish_challenge(Attempt { grade, ..attempt.clone() });
            }
            Activity::Challenge(_) => {}
        }
    }
}

/// Returns the id of the open lesson and the index of its current step, if the learner has passed that step.
fn passed_step(state: &State) -> Option<(String, usize)> {
    let progress = state.lesson()?;
    let passes = match progress.exercise() {
        Exercise::Question(_) => progress.feedback.as_ref().is_some_and(|reply| reply.right),
        Exercise::Tasks { .. } => progress.finished(&state.view.held) && !progress.helped.watching,
        Exercise::Read | Exercise::Challenges(_) => !address::embedded(),
    };
    passes.then(|| (progress.lesson.id.clone(), progress.step))
}

/// Drives the open activity: resumes the run once a question is answered, records passed steps, and grades the activity
/// when its conditions are met.
#[hook]
pub fn use_activity(actions: &Actions, state: &State) {
    let answered = state.lesson().is_some_and(|progress| progress.answered() && progress.feedback.is_none());
    use_effect_with(answered, {
        let playback = actions.playback.clone();
        let activity = state.activity().cloned();
        move |answered| {
            if *answered && let Some(activity) = &activity {
                playback.change(|player| player.watch(activity.awaited()));
                if dom::reduced_motion() {
                    playback.change(Player::skip_until_conditions_hold)
                } else {
                    playback.play()
                }
            }
        }
    });
    use_effect_with(passed_step(state), {
        let actions = actions.clone();
        move |_| actions.record_pass()
    });
    // `held_after` counts interventions, so a challenge is graded again after each one, and also when the run ends.
    let all_conditions_met = !state.view.held.is_empty() && state.view.held.iter().all(|held| *held);
    let met_after = all_conditions_met.then_some(state.view.held_after);
    let has_ended = state.view.clock.over && !state.view.clock.by_hand;
    use_effect_with((met_after, has_ended), {
        let actions = actions.clone();
        let activity = state.activity().cloned();
        move |(met_after, has_ended)| {
            let Some(activity) = &activity else { return };
            let challenge_has_ended = *has_ended && matches!(activity, Activity::Challenge(_));
            if met_after.is_some() || challenge_has_ended {
                actions.grade_activity(activity);
            }
        }
    });
}
