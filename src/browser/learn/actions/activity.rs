//! Actions for the two kinds of [`Activity`]: loading them, giving hints, and grading the result.
//!
//! A *lesson* is a sequence of steps, each with a text, a question or tasks about a run. A *challenge* asks the learner
//! to steer a run to a goal. This file has what both share; `lessons` and `attempts` have the rest.
//!
//! An activity *awaits* conditions on the run, such as "a leader is elected". The player checks them during playback,
//! and `view.held` has a flag for each that says whether it has been met. Once all are met, the activity is graded.
//! [`Helped`] records how many hints are revealed, and whether the learner is `watching` the author's solution.

use crate::browser::library::courses::{self, Course, LoadError};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Activity, LessonProgress, Screen, State};
use crate::browser::platform::{address, dom};
use crate::browser::play::actions::run::Actions;
use crate::browser::shell::router::OpenScreen;
use crate::browser::teach::actions::challenge::drafted_challenges;
use crate::route::{Destination, Route};
use consensus_engine::learning::Lesson;
use consensus_engine::learning::grade::grade;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::scenario::Condition;
use consensus_engine::session::Session;
use consensus_presentation::learning::course::Attempt;
use consensus_presentation::learning::help::{Helped, Offer};
use consensus_presentation::player::Player;
use std::rc::Rc;
use yew::prelude::*;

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
    pub async fn load_activity(&self, route: &Route, has_step_parameter: bool) -> Result<OpenScreen, ActionError> {
        let (Destination::Lesson(id, step) | Destination::ReleasedStep(id, step)) = &route.destination else {
            return self.load_challenge(route).await;
        };
        let lesson = self.find_lesson(id).await?;

        // An old URL may number the steps as they were before the lesson was extended.
        let renumbered_step = step + route.destination.added_steps(lesson.steps.len());
        let requested_step = if has_step_parameter || *step > 0 { Some(renumbered_step) } else { None };
        let actions = self.clone();
        Ok(Box::new(move || actions.begin_lesson(lesson, requested_step)))
    }

    /// Loads a challenge from the course or the drafts, and returns a closure that opens it with the route's run.
    pub async fn load_challenge(&self, route: &Route) -> Result<OpenScreen, ActionError> {
        let (course, not_found_error) = self.course_or_empty().await;
        let challenge = match &route.destination {
            Destination::Challenge(id) => {
                let published = courses::find_challenge(&course, id).await?;
                published.or_else(|| drafted_challenges().find(|draft| draft.id == *id))
            }
            _ => None,
        };

        let actions = self.clone();
        if route.run.is_none() {
            let challenge = challenge.ok_or(not_found_error)?;
            return Ok(Box::new(move || actions.set_challenge(challenge)));
        }

        let link = route.fragment();
        if let Some(challenge) = challenge {
            return Ok(Box::new(move || actions.resume_challenge(challenge, &link)));
        }
        // The challenge may have been a local file of the link's author. Show the run without it.
        Ok(Box::new(move || {
            actions.open_link(&link, Screen::Run)?;
            actions.show_error(not_found_error);
            Ok(())
        }))
    }

    /// Loads a lesson, if possible without waiting for the whole course.
    pub async fn find_lesson(&self, id: &str) -> Result<Rc<Lesson>, ActionError> {
        if self.state().course.is_none()
            && let Some(lesson) = courses::find_shipped_lesson(id).await
        {
            return Ok(lesson);
        }
        let (course, not_found_error) = self.course_or_empty().await;
        courses::find_lesson(&course, id).await?.ok_or(not_found_error)
    }

    /// Returns the course, which is empty if it cannot be loaded, and the error message for an item that it lacks.
    pub async fn course_or_empty(&self) -> (Rc<Course>, ActionError) {
        match self.course().await {
            Ok(course) => (course, ActionError::NotInCourse),
            Err(error) => (Rc::default(), error.into()),
        }
    }

    /// Replaces the state of the open lesson or challenge. Does nothing on other screens.
    pub fn set_activity(&self, activity: Activity) {
        self.update(|state| {
            if let Screen::Activity(current) = &mut state.screen {
                *current = activity;
            }
        });
    }

    /// Restarts a challenge or the tasks of a lesson, keeping the hints already revealed.
    pub fn try_again(&self, activity: &Activity) {
        let restarted = self.reopen(activity);
        self.set_activity(restarted.with_help(Helped { watching: false, ..activity.helped() }));
    }

    /// Opens a challenge or a step of a lesson at its beginning, and returns it.
    pub fn reopen(&self, activity: &Activity) -> Activity {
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
    pub fn reveal_next_help(&self, activity: &Activity) {
        let helped = activity.helped();
        if activity.offer() != Some(Offer::Solution) {
            let helped = Helped { hints: helped.hints + 1, ..helped };
            self.update(|state| state.hints = Some((state.screen.destination(), helped.hints)));
            return self.set_activity(activity.clone().with_help(helped));
        }
        self.play_solution(activity);
    }

    /// Restarts an activity and plays the author's solution. Saves the link to the learner's own attempt first.
    pub fn play_solution(&self, activity: &Activity) {
        let helped = activity.helped();
        let solution = match activity.try_solution() {
            Ok(solution) => solution,
            Err(error) => return self.show_error(error),
        };
        let own_attempt = self.shown_route().ok().and_then(|route| route.run);
        self.update(|state| state.own_attempt = own_attempt);
        let demonstration = self.reopen(activity).with_help(Helped { watching: true, ..helped });
        self.show_activity(demonstration.clone());
        self.save_to_history();
        // A challenge whose goal is impossible has no solution to play.
        let Some(session) = solution else { return };
        let manual = session.world().network().manual();
        self.show_session(session, demonstration.clone());
        // Choose a speed at which the solution reaches the goal within a few seconds.
        if !manual {
            self.playback.change(|player| player.set_pace(&Condition::All(demonstration.awaited())));
        }
        self.play();
    }

    /// Shows a lesson or a challenge, and makes the player watch for the conditions that complete it.
    pub fn show_activity(&self, activity: Activity) {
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

    /// Grades the answer or the challenge, once the run has met the awaited conditions or has ended.
    pub fn grade_activity(&self, activity: &Activity) {
        match activity {
            Activity::Lesson(progress) => {
                let Some(progress) = self.playback.read(|session, _| progress.judged(session)) else { return };
                // On a phone, the learner may have scrolled down to the answers or to the nodes.
                dom::scroll_to_top();
                self.show_feedback(progress, Session::world);
            }
            // An attempt is open if the challenge is solvable, still unsolved, and played by the learner.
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
pub fn passed_step(state: &State) -> Option<(String, usize)> {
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
    use_resume_after_answer(actions, state);
    use_effect_with(passed_step(state), {
        let actions = actions.clone();
        move |_| actions.record_pass()
    });
    use_grading(actions, state);
}

/// Plays the run on to the outcome once the learner has answered a question.
#[hook]
fn use_resume_after_answer(actions: &Actions, state: &State) {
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
}

/// Grades the activity when all its conditions are met, or when the run of a challenge ends.
#[hook]
fn use_grading(actions: &Actions, state: &State) {
    // `held_after` counts interventions, so a challenge is graded again after each one, and also when the run ends.
    let all_conditions_met = !state.view.held.is_empty() && state.view.held.iter().all(|held| *held);
    let met_after = all_conditions_met.then_some(state.view.held_after);
    // With manual delivery (`by_hand`), the learner can continue a run that has no scheduled event left.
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
