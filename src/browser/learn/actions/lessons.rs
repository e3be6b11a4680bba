//! Actions that move through a lesson, take the learner's answers, and store passed steps in the learner's [`Record`].
//!
//! A lesson is a sequence of steps, each with a text, a question or tasks about a simulated run.

use super::activity::passed_step;
use super::bookmark;
use crate::browser::library::learner;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Activity, LessonProgress, Screen};
use crate::browser::platform::{address, results};
use crate::browser::play::actions::run::Actions;
use crate::route::Page;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::protocol::NodeId;
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_presentation::learning::right_answer::RightAnswer;
use consensus_presentation::player::Player;
use consensus_presentation::player::internal::Planning;
use consensus_presentation::record::Record;
use consensus_presentation::record::internal::{end, next_page, pass};
use serde_json::json;
use std::rc::Rc;

impl Actions {
    /// Shows a lesson at the requested step, or where the learner left off.
    pub fn begin_lesson(&self, lesson: Rc<Lesson>, requested_step: Option<usize>) -> Result<(), ActionError> {
        let step = bookmark::initial_step(&lesson, requested_step);
        if let Some(planning) = self.plan_step(&lesson, step) {
            self.defer(planning, move |actions| actions.open_step(lesson.clone(), step));
            return Ok(());
        }
        self.set_step(lesson, step)
    }

    /// Goes to a step of a lesson.
    pub fn open_step(&self, lesson: Rc<Lesson>, step: usize) {
        if let Some(planning) = self.plan_step(&lesson, step) {
            return self.defer(planning, move |actions| actions.open_step(lesson.clone(), step));
        }
        self.report_error(self.visit(|| self.set_step(lesson, step)));
    }

    /// Returns the planning that is needed to open a step and to answer its question, if any.
    pub fn plan_step(&self, lesson: &Rc<Lesson>, step: usize) -> Option<Planning> {
        let copy = lesson.clone();
        self.plan_for(lesson.steps.get(step)?.scenario.as_ref()?, move |_| {
            if let Ok(Some(mut session)) = copy.try_open(step)
                && let Exercise::Question(question) = &copy.steps[step].exercise
            {
                session.run_until(question.until.clone());
            }
        })
    }

    /// Shows a step of a lesson with its run. The run starts playing if the step has tasks.
    pub fn set_step(&self, lesson: Rc<Lesson>, step: usize) -> Result<(), ActionError> {
        let activity = Activity::lesson(lesson.clone(), step);
        let is_next_step =
            self.state().lesson().is_some_and(|earlier| earlier.lesson.id == lesson.id && earlier.step + 1 == step);
        // A step without its own run continues the previous one. A learner who jumped here has no such run, and gets
        // the author's solution to the most recent tasks.
        let mut session = lesson.try_open(step)?;
        if session.is_none() && !is_next_step {
            session = (0..step).rev().find_map(|earlier| lesson.try_solved(earlier).ok());
        }

        match session {
            Some(session) => self.show_session(session, activity),
            None => {
                self.set_screen(Screen::Activity(activity.clone()));
                self.show_activity(activity);
            }
        }
        match lesson.steps.get(step).map(|step| &step.exercise) {
            Some(Exercise::Question(question)) => {
                // Choose a speed at which the outcome takes only a few seconds, and mark where the question is asked.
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
    pub fn record_pass(&self) {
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
        let Some((progress, correct_event)) = self.playback.read(|session, _| progress.pointed(session)) else {
            return;
        };
        self.playback.seek(correct_event);
        self.show_feedback(progress, Session::head);
    }

    /// Shows the feedback on an answer, and the correct answer if it was wrong. `world` selects the state against which
    /// the answer was graded: `Session::world` is the one on screen, and `Session::head` the latest one simulated.
    pub fn show_feedback(&self, progress: LessonProgress, world: fn(&Session) -> &World) {
        let is_wrong = progress.feedback.as_ref().is_some_and(|reply| !reply.right);
        let question = if is_wrong { progress.question() } else { None };
        let right = self.playback.read(|session, _| RightAnswer::of(question?, world(session)));
        self.update(|state| state.right_answer = right);
        self.set_activity(Activity::Lesson(progress));
    }
}
