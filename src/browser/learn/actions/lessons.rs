//! Actions that move through a lesson, take the learner's answers, and store passed steps in the learner's [`Record`].
//!
//! A lesson is a sequence of steps, each with a text, a question or tasks about a simulated run. Only
//! what the learner does changes the record. Opening an address does not, because it may be someone else's link.

use super::bookmark;
use super::screen::{set_activity, show_activity, show_session};
use crate::browser::learn::state::{CompletedLesson, LearnState};
use crate::browser::library::learner;
use crate::browser::navigation::actions::{notify, report_error};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::{Activity, LessonProgress, Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::browser::platform::{address, results};
use crate::browser::play::actions::planning::{defer, plan_for};
use crate::browser::play::actions::screens::{resume_playback, set_screen, visit_with};
use crate::browser::play::playback::Playback;
use crate::browser::play::state::PlayState;
use crate::route::{Destination, Page};
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::session::Session;
use consensus_presentation::player::{Planning, Player};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::World;
use consensus_teaching::learning::course::pages;
use consensus_teaching::learning::right_answer::RightAnswer;
use consensus_teaching::record::Record;
use consensus_teaching::record::progress::{end, finish_if_complete, has_passed, next_page, pass};
use serde_json::json;
use std::rc::Rc;

/// Shows a lesson at the requested step, or where the learner left off.
pub(crate) fn begin_lesson(
    cx: &AppContext,
    lesson: Rc<Lesson>,
    requested_step: Option<usize>,
) -> Result<(), ActionError> {
    cx.update(|learn: &mut LearnState| learn.completed_lesson = None);
    let step = bookmark::initial_step(&lesson, requested_step);
    if let Some(planning) = plan_step(cx, &lesson, step) {
        defer(cx, planning, move |cx| visit_step(cx, lesson.clone(), step));
        return Ok(());
    }
    set_step(cx, lesson, step)
}

/// Opens a lesson from a list, at the saved step or else at `default_step`.
pub(crate) fn continue_lesson(cx: &AppContext, lesson: &Lesson, default_step: usize) {
    let step = learner::record().last_opened_page(lesson).unwrap_or(default_step);
    if !address::embedded() {
        record_arrival(cx, lesson, step);
    }
    navigate(cx, Destination::Lesson(lesson.id.clone(), step));
}

/// Goes to a step of a lesson, and saves it as the one at which the lesson reopens.
pub(crate) fn open_step(cx: &AppContext, lesson: Rc<Lesson>, step: usize) {
    record_arrival(cx, &lesson, step);
    visit_step(cx, lesson, step);
}

/// Bookmarks a step that the learner is going to, and passes it if it only has to be read.
fn record_arrival(cx: &AppContext, lesson: &Lesson, step: usize) {
    let state = cx.get::<ScreenState>();
    let previous = state.lesson().filter(|progress| progress.lesson.id == lesson.id).map(|progress| progress.step);
    bookmark::set(lesson, previous, step);
    record_reading(cx, lesson, step);
}

fn visit_step(cx: &AppContext, lesson: Rc<Lesson>, step: usize) {
    if let Some(planning) = plan_step(cx, &lesson, step) {
        return defer(cx, planning, move |cx| visit_step(cx, lesson.clone(), step));
    }
    report_error(cx, visit_with(cx, || set_step(cx, lesson, step)));
}

/// Returns the planning that is needed to open a step and to answer its question, if any.
fn plan_step(cx: &AppContext, lesson: &Rc<Lesson>, step: usize) -> Option<Planning> {
    let copy = lesson.clone();
    plan_for(cx, lesson.steps.get(step)?.scenario.as_ref()?, move |_| {
        if let Ok(Some(mut session)) = copy.open(step)
            && let Exercise::Question(question) = &copy.steps[step].exercise
        {
            session.run_until(question.until.clone());
        }
    })
}

/// Shows a step of a lesson with its run. The run starts playing if the step has tasks.
pub(crate) fn set_step(cx: &AppContext, lesson: Rc<Lesson>, step: usize) -> Result<(), ActionError> {
    let activity = Activity::lesson(lesson.clone(), step);
    let is_next_step = cx
        .get::<ScreenState>()
        .lesson()
        .is_some_and(|earlier| earlier.lesson.id == lesson.id && earlier.step + 1 == step);
    // A step without its own run continues the previous one. A learner who jumped here has no such run, and gets
    // the author's solution to the most recent tasks.
    let mut session = lesson.open(step)?;
    if session.is_none() && !is_next_step {
        session = (0..step).rev().find_map(|earlier| lesson.solved(earlier).ok());
    }

    match session {
        Some(session) => show_session(cx, session, activity),
        None => {
            set_screen(cx, Screen::Activity(activity.clone()));
            show_activity(cx, activity);
        }
    }
    if let Some(lanes) = lesson.steps.get(step).and_then(|step| step.lanes.clone()) {
        Playback::of(cx).change(|player| player.show_side_by_side(lanes))?;
        Playback::of(cx).publish();
    }
    match lesson.steps.get(step).map(|step| &step.exercise) {
        Some(Exercise::Question(question)) => {
            // Choose a speed at which the outcome takes only a few seconds, and mark where the question is asked.
            Playback::of(cx).change(|player| player.set_pace(&question.until));
            Playback::of(cx).change(Player::ask);
        }
        Some(Exercise::Tasks { .. }) => resume_playback(cx),
        _ => {}
    }
    Ok(())
}

/// Goes to the next step, or to the list of lessons after the last one.
pub(crate) fn next_step(cx: &AppContext, lesson: Rc<Lesson>, step: usize) {
    // A quick click can arrive before `use_activity` has recorded the pass.
    record_pass(cx);
    record_reading(cx, &lesson, step);
    if let Some(next) = page_after(cx, &lesson, step) {
        return open_step(cx, lesson, next);
    }
    end_lesson(cx, &lesson);
    if cx.get::<ScreenState>().item.is_some() {
        return notify(cx, consensus_views::labels::host::END_OF_LESSON.to_owned());
    }
    navigate(cx, Page::Lessons);
}

fn page_after(cx: &AppContext, lesson: &Lesson, step: usize) -> Option<usize> {
    // An embedded lesson ignores saved progress, so that it skips no steps.
    if address::embedded() {
        return next_page(&Record::default(), lesson, step);
    }
    let last = pages(lesson) - 1;
    match &cx.get::<LearnState>().completed_lesson {
        Some(completed) if completed.id == lesson.id && completed.was_retried && step < last => Some(last),
        _ => next_page(&learner::record(), lesson, step),
    }
}

/// Records the current lesson step as passed, if the learner has answered its question or done its tasks.
pub(crate) fn record_pass(cx: &AppContext) {
    let state = cx.get::<ScreenState>();
    if let Some(progress) = state.lesson()
        && passed_step(&state, &cx.get::<PlayState>().view.held).is_some()
    {
        pass_step(cx, &progress.lesson, progress.step);
    }
}

/// Records a page as passed if it has no question and no tasks.
fn record_reading(cx: &AppContext, lesson: &Lesson, page: usize) {
    let exercise = lesson.steps.get(page).map(|step| &step.exercise);
    if !address::embedded() && !matches!(exercise, Some(Exercise::Question(_) | Exercise::Tasks { .. })) {
        pass_step(cx, lesson, page);
    }
}

/// Records a step as passed. If that completes the lesson, records and announces that as well.
fn pass_step(cx: &AppContext, lesson: &Lesson, step: usize) {
    let before = learner::record();
    if !has_passed(&before, lesson, step) {
        bookmark::set(lesson, None, step);
    }
    let is_completed = learner::update(|record| {
        pass(record, &lesson.id, &[step]);
        finish_if_complete(record, lesson)
    });
    if is_completed {
        let completed =
            CompletedLesson { id: lesson.id.clone(), was_retried: has_passed(&before, lesson, pages(lesson) - 1) };
        cx.update(|learn: &mut LearnState| learn.completed_lesson = Some(completed));
        announce_result(lesson, true);
    }
}

/// Records and announces that the learner has reached the end of a lesson, even if some steps were not passed.
pub(crate) fn end_lesson(cx: &AppContext, lesson: &Lesson) {
    let done = learner::update(|record| end(record, lesson));
    bookmark::clear(lesson);
    let is_announced =
        cx.get::<LearnState>().completed_lesson.as_ref().is_some_and(|completed| completed.id == lesson.id);
    cx.update(|learn: &mut LearnState| learn.completed_lesson = None);
    if !is_announced {
        announce_result(lesson, done);
    }
}

fn announce_result(lesson: &Lesson, done: bool) {
    results::announce(&json!({"kind": "lesson", "id": lesson.id, "done": done}));
}

/// Answers the question of the lesson, or a part of it.
pub(crate) fn give_answer(cx: &AppContext, answer: Answer) {
    cx.update(|state: &mut ScreenState| {
        if let Screen::Activity(Activity::Lesson(progress)) = &mut state.screen {
            progress.answer(answer);
        }
    });
    // Record the answer now, because the learner may leave before the run reaches the verdict.
    if let Some(progress) = cx.get::<ScreenState>().lesson()
        && progress.answered()
    {
        pass_step(cx, &progress.lesson, progress.step);
    }
}

/// Answers the lesson's question with the command at `index` in the log of `node`.
pub(crate) fn answer_with_command(cx: &AppContext, node: NodeId, index: u64) {
    let value = Playback::of(cx).read(|session, _| {
        let world = session.world();
        Some(world.values().show(world.cluster().log_entry(node, index)?.command.value))
    });
    if let Some(value) = value {
        give_answer(cx, Answer::Command(value));
    }
}

/// Answers the lesson's question with the current event, and seeks to the correct one.
pub(crate) fn answer_with_current_event(cx: &AppContext, progress: &LessonProgress) {
    let Some((progress, correct_event)) = Playback::of(cx).read(|session, _| progress.pointed(session)) else {
        return;
    };
    Playback::of(cx).seek(correct_event);
    show_feedback(cx, progress, Session::head);
}

/// Shows the feedback on an answer, and the correct answer if it was wrong. `world` selects the state against which
/// the answer was graded: `Session::world` is the one on screen, and `Session::head` the latest one simulated.
pub(crate) fn show_feedback(cx: &AppContext, progress: LessonProgress, world: fn(&Session) -> &World) {
    let is_wrong = progress.feedback.as_ref().is_some_and(|reply| !reply.right);
    let question = if is_wrong { progress.question() } else { None };
    let right = Playback::of(cx).read(|session, _| RightAnswer::of(question?, world(session)));
    cx.update(|learn: &mut LearnState| learn.right_answer = right);
    set_activity(cx, Activity::Lesson(progress));
}

/// Returns the id of the open lesson and the index of its current step, if the learner has answered its question
/// or done its tasks.
pub(crate) fn passed_step(state: &ScreenState, tasks_done: &[bool]) -> Option<(String, usize)> {
    let progress = state.lesson()?;
    let passes = match progress.exercise() {
        // A wrong prediction counts too, because its feedback has shown the answer.
        Exercise::Question(_) => progress.feedback.is_some(),
        Exercise::Tasks { .. } => progress.finished(tasks_done) && !progress.helped.watching,
        Exercise::Read | Exercise::Challenges(_) => false,
    };
    passes.then(|| (progress.lesson.id.clone(), progress.step))
}
