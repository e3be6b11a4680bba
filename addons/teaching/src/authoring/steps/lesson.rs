//! Adds, reorders and removes the steps in a lesson's JSON file.
//!
//! A step without a scenario continues the simulated run of the previous step. If an edit separates the two, the step
//! gets a copy of that run as its own scenario.

use super::opening::Opening;
use super::{ContentError, LessonStepError, texts, words};
use crate::authoring::files::{Fields, Header, LessonFile, StepFile};
use crate::learning::right_answer::RightAnswer;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::session::Session;
use serde_json::{Value, json};

pub use crate::authoring::files::steps;

const MAX_ID_CHARS: usize = 60;

/// Returns an id that starts with `name`. Progress is stored by lesson id, so a suffix from `salt` makes it unique.
fn unique_id(name: &str, salt: u64) -> String {
    // The last five hexadecimal digits of the salt.
    let suffix = format!("-{:05x}", salt % 0x10_0000);
    name.chars().take(MAX_ID_CHARS - suffix.len()).chain(suffix.chars()).collect()
}

/// Creates a lesson with one step, which must have a scenario.
pub fn new(step: Value, salt: u64) -> Value {
    let scenario = Header::read(&StepFile::read(&step).scenario.unwrap_or_default());
    let id = scenario.protocol.as_deref().unwrap_or("lesson");
    let protocol = consensus_protocols::protocols::registry::find(id).map_or("a protocol", |protocol| protocol.title);
    json!({
        "version": 1,
        "id": unique_id(id, salt),
        "title": words::lesson_title(protocol),
        "summary": words::DEFAULT_SUMMARY,
        "minutes": 5,
        "steps": [step],
    })
}

/// Returns the lesson with a new id, so that it can coexist with the original.
pub fn copy(mut lesson: Value, salt: u64) -> Value {
    Header::edit(&mut lesson, |header| header.id = Some(unique_id(header.id.as_deref().unwrap_or("lesson"), salt)));
    lesson
}

/// Returns whether a step continues the run of the one before it.
pub fn continues(step: &Value) -> bool {
    let step = StepFile::read(step);
    step.scenario.is_none() && !step.links_to_exercises()
}

/// Appends a step, but before a final step that links to challenges or practice. Returns the new step's index.
pub fn add(lesson: &mut Value, step: Value) -> usize {
    LessonFile::edit(lesson, |LessonFile { steps, .. }| {
        let has_closing_step = steps.last().is_some_and(|last| StepFile::read(last).links_to_exercises());
        let index = if has_closing_step { steps.len() - 1 } else { steps.len() };
        steps.insert(index, step);
        index
    })
}

/// Returns the lesson with placeholders for its texts. The result depends only on the runs and questions, and parses
/// even while a text is unfinished.
pub fn skeleton(lesson: &Value) -> Value {
    let mut skeleton =
        json!({ "version": 1, "id": "a", "title": "A", "summary": "A", "minutes": 1, "steps": steps(lesson) });
    for field in (0..steps(lesson).len()).flat_map(|index| texts::of_step(lesson, index)) {
        if let Some(text) = skeleton.pointer_mut(&field.pointer) {
            *text = json!("…");
        }
    }
    skeleton
}

fn parse_skeleton(lesson: &Value) -> Result<Lesson, ContentError> {
    Lesson::from_json(&skeleton(lesson).to_string()).map_err(ContentError::Document)
}

/// Returns the right answer to the question of a step.
pub fn right_answer(lesson: &Value, index: usize) -> Option<RightAnswer> {
    let lesson = parse_skeleton(lesson).ok()?;
    let Exercise::Question(question) = &lesson.steps.get(index)?.exercise else { return None };
    let mut session = lesson.open(index).ok()??;
    if !session.run_until(question.until.clone()) {
        return None;
    }
    RightAnswer::of(question, session.world())
}

/// Returns the lesson with only the steps whose indexes are in `order`, in that order. Each step still opens the same
/// run. Fails if a step cannot be separated from its predecessor.
pub fn arranged(lesson: &Value, order: &[usize]) -> Result<Value, LessonStepError> {
    let old_steps = steps(lesson);
    let mut new_steps = Vec::new();
    // A step that only links to challenges does not affect the run, so it does not count as a predecessor.
    let uses_run =
        |index: &usize| continues(&old_steps[*index]) || StepFile::read(&old_steps[*index]).scenario.is_some();
    for (new_index, &index) in order.iter().enumerate() {
        let old_predecessor = (0..index).rfind(uses_run);
        let new_predecessor = order[..new_index].iter().copied().rfind(uses_run);
        let needs_run = continues(&old_steps[index]) && new_predecessor != old_predecessor;
        new_steps.push(if needs_run { with_own_run(lesson, index)? } else { old_steps[index].clone() });
    }
    let mut lesson = lesson.clone();
    LessonFile::edit(&mut lesson, |lesson| lesson.steps = new_steps);
    Ok(lesson)
}

/// Returns the step at `index`, with the run that it continues copied into it as a scenario.
fn with_own_run(file: &Value, index: usize) -> Result<Value, LessonStepError> {
    let lesson = parse_skeleton(file)?;
    let mut step = steps(file)[index].clone();
    let (scenario, world) = match lesson.open(index)? {
        Some(session) => (session.scenario().clone(), session.world().clone()),
        // A step that follows tasks continues the run of their solution.
        None => {
            let Some(solved) = (0..index).rev().find_map(|earlier| lesson.solved(earlier).ok()) else {
                return Ok(step);
            };
            let scenario =
                Session::as_scenario(solved.recording()).map_err(|_| LessonStepError::Inseparable { index })?;
            (scenario, solved.world().clone())
        }
    };
    let opening = Opening::after(scenario, world.events(), world.now())?;
    if opening.late_by > 0 {
        return Err(LessonStepError::Inseparable { index });
    }

    // If the scenario is unchanged, reuse the JSON of the earlier step that defines it.
    let defining_step = (0..index).rfind(|earlier| lesson.steps[*earlier].scenario.is_some());
    let scenario_json = if let Some(earlier) = defining_step
        && lesson.steps[earlier].scenario.as_ref() == Some(opening.session.scenario())
        && let Some(original) = StepFile::read(&steps(file)[earlier]).scenario
    {
        original
    } else {
        opening.session.scenario().to_value()
    };
    StepFile::edit(&mut step, |step| {
        step.scenario = Some(scenario_json);
        step.opens_at_ms = opening.at_ms();
    });
    Ok(step)
}
