//! Plays the simulated runs of a lesson, to open a step for a learner or to check that the lesson works.

use super::{Answer, Answers, Exercise, Lesson, LessonStep, Question, Task, logged_values, satisfaction_order};
use crate::learning::error::{LessonError, LessonProblem, SolutionError};
use crate::learning::solution;
use crate::session::Session;
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::scenario::{Scenario, Step};

impl Lesson {
    /// Returns the run at the beginning of a step, with the preceding questions played through. Returns `None` if there
    /// is no run yet, or if it depends on how the learner did earlier tasks.
    pub fn open(&self, step: usize) -> Result<Option<Session>, SettingsError> {
        let steps = &self.steps[..=step.min(self.steps.len() - 1)];

        // The run begins at the latest step that has a scenario.
        let first = steps.iter().rposition(|step| step.scenario.is_some());
        let Some((first, scenario)) = first.and_then(|index| Some((index, steps[index].scenario.as_ref()?))) else {
            return Ok(None);
        };
        let mut session = open_step(&steps[first], scenario)?;
        for before in &steps[first..steps.len() - 1] {
            match &before.exercise {
                Exercise::Question(question) => _ = session.run_until(question.until.clone()),
                Exercise::Tasks { .. } => return Ok(None),
                Exercise::Read | Exercise::Challenges(_) => {}
            }
        }

        if let Exercise::Question(question) = &steps[steps.len() - 1].exercise
            && matches!(question.answers, Answers::Moment { .. })
        {
            // Compute the run ahead and rewind, so that the learner can search its timeline for the moment.
            let opening = session.world().events();
            session.run_until(question.until.clone());
            session.seek(opening);
        }
        Ok(Some(session))
    }

    /// Returns the run of a step after the reference solution has done its tasks.
    pub fn solved(&self, step: usize) -> Result<Session, SolutionError> {
        match (self.steps.get(step).map(|step| &step.exercise), self.open(step)?) {
            (Some(Exercise::Tasks { tasks, solution, .. }), Some(mut session)) => {
                do_tasks(&mut session, tasks, solution).map(|()| session)
            }
            _ => Err(SolutionError::NoTasks),
        }
    }

    /// Validates the lesson by playing it: every `until` is reached, every question has right and wrong answers, and
    /// the solutions complete all tasks. The error names the step.
    pub fn check(&self) -> Result<(), LessonError> {
        let mut session = None;
        for (index, step) in self.steps.iter().enumerate() {
            check_step(step, &mut session).map_err(|cause| LessonError { step: index, cause })?;
        }
        Ok(())
    }
}

/// Returns the run of a step with a scenario, at the moment at which it opens.
fn open_step(step: &LessonStep, scenario: &Scenario) -> Result<Session, SettingsError> {
    let mut session = Session::try_new(scenario.clone())?;
    session.advance(step.opens_at_us.or(scenario.opens_at_us).unwrap_or(0));
    Ok(session)
}

fn check_step(step: &LessonStep, session: &mut Option<Session>) -> Result<(), LessonProblem> {
    if let Some(scenario) = &step.scenario {
        *session = Some(open_step(step, scenario).map_err(LessonProblem::Settings)?);
    }
    match (&step.exercise, session) {
        (Exercise::Question(question), Some(session)) => check_question(question, session),
        (Exercise::Tasks { tasks, solution, .. }, Some(session)) => {
            let begin = session.world().events();
            do_tasks(session, tasks, solution)?;
            Ok(step.help.check(begin, session.world())?)
        }
        _ => Ok(()),
    }
}

/// Plays the run until the question is judged, and checks that the question can be answered but is not trivial.
fn check_question(question: &Question, session: &mut Session) -> Result<(), LessonProblem> {
    let offered_commands = logged_values(session.world());
    if !session.run_until(question.until.clone()) {
        return Err(LessonProblem::UntilNotReached);
    }
    let world = session.world();
    let is_right = |answer: &Answer| question.judge(answer, world).is_some_and(|reply| reply.right);
    let expect_some_right = |kind: &'static str, answers: Vec<Answer>| {
        let right_count = answers.iter().filter(|answer| is_right(answer)).count();
        match right_count {
            0 => Err(LessonProblem::NoRightAnswer { kind }),
            count if count == answers.len() => Err(LessonProblem::NoWrongAnswer { kind }),
            _ => Ok(()),
        }
    };
    match &question.answers {
        Answers::Node { right, .. } => {
            expect_some_right("node", NodeId::all(right.len()).map(|node| Answer::Nodes(vec![node])).collect())
        }
        Answers::Command { .. } => {
            expect_some_right("command", offered_commands.into_iter().map(Answer::Command).collect())
        }
        Answers::Order { count, right, .. } => match satisfaction_order(right, world).len() {
            found if found < *count => Err(LessonProblem::TooFewNodes { expected: *count, found }),
            _ => Ok(()),
        },
        Answers::Choices(choices) => match (0..choices.len()).map(Answer::Choice).filter(is_right).count() {
            1 => Ok(()),
            found => Err(LessonProblem::RightChoiceCount { found }),
        },
        Answers::Moment { .. } => match question.moments(world) {
            Some(_) => Ok(()),
            None => Err(LessonProblem::NoRightMoment),
        },
    }
}

/// Plays a solution, and goes on until all tasks are done.
fn do_tasks(session: &mut Session, tasks: &[Task], solution: &[Step]) -> Result<(), SolutionError> {
    solution::play(session, solution)?;
    let undone = tasks.iter().position(|task| !session.run_until(task.done.clone()));
    undone.map_or(Ok(()), |index| Err(SolutionError::TaskNotDone { index }))
}
