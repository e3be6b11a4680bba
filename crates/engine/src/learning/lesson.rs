//! Defines lessons, reads them from JSON, and judges a learner's answers.
//!
//! A lesson is a sequence of steps. A step can pause a simulated run and ask what happens next, set tasks to do in the
//! run, or offer challenges. Right answers are not hard-coded: each answer has a condition, which is evaluated against
//! the run.

use super::error::{DocumentError, DocumentProblem, LessonError, LessonProblem, SolutionError};
use super::help::Help;
use super::practice::KINDS;
use super::{
    EXPECTED_ID, MAX_FEEDBACK_CHARS, MAX_TITLE_CHARS, open_versioned, parse_id, parse_json, read_array, read_condition,
    read_optional_array, read_scenario, read_text, solution,
};
use crate::evaluation;
use crate::session::Session;
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::scenario::fields::{FieldError, Object, list};
use consensus_simulation::scenario::json::{Path, unsigned};
use consensus_simulation::scenario::{Condition, Scenario, Step, condition, parse};
use consensus_simulation::simulation::{Event, EventKind, World};
use indexmap::IndexSet;
use serde_json::Value;
use std::fmt;
use std::ops::RangeInclusive;

const FIELDS: &[&str] = &["$schema", "version", "id", "title", "summary", "minutes", "steps", "remember"];

/// The fields that every step can have. Each kind of step adds one of the three lists below.
const STEP_FIELDS: &[&str] = &["text", "scenario", "opens_at_ms"];
const QUESTION_FIELDS: &[&str] = &["ask", "answer", "until", "right", "reveal"];
const TASK_FIELDS: &[&str] = &["tasks", "solution", "after", "hints", "withhold_solution", "dead_ends"];
const CHALLENGE_FIELDS: &[&str] = &["challenges", "practice"];

/// Keeps the text of a step short, so that the learner gets to act soon.
const MAX_STEP_WORDS: usize = 40;
const MAX_STEP_CHARS: usize = 400;
/// The maximum length of a question, or of a lesson's summary.
const MAX_QUESTION_CHARS: usize = 200;
/// The maximum length of a task or a choice.
const MAX_LABEL_CHARS: usize = 100;
const MAX_STATEMENT_CHARS: usize = 600;
const MAX_SOURCE_CHARS: usize = 300;

/// The placeholder for the learner's answer in a question's `right` condition.
const ANSWER_PLACEHOLDER: &str = "answer";
/// The fields of a condition in which the placeholder means a node.
const NODE_FIELDS: &[&str] = &["node", "leader"];
/// The fields of a condition in which the placeholder means a command.
const COMMAND_FIELDS: &[&str] = &["delivered", "decided", "logged", "possible"];

/// A guided sequence of questions and tasks on one topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The permanent identifier.
    pub id: String,
    /// The title shown to learners.
    pub title: String,
    /// The question that it answers, in a sentence.
    pub summary: String,
    /// The estimated time to complete the lesson.
    pub minutes: u8,
    /// The steps in order. There is at least one.
    pub steps: Vec<LessonStep>,
    /// What the learner reads at the end, whatever was answered. It can be empty.
    pub remember: Vec<Takeaway>,
}

/// One thing to remember.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Takeaway {
    /// The term, as textbooks have it.
    pub term: String,
    /// Its exact statement, with its conditions.
    pub statement: String,
    /// A reference for further reading.
    pub source: String,
}

/// A step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonStep {
    /// What the learner reads first. It can be empty.
    pub text: String,
    /// The scenario to start, or `None` to continue the previous step's run.
    pub scenario: Option<Scenario>,
    /// The time at which the run is first shown, in µs. Defaults to the scenario's opening time.
    pub opens_at_us: Option<u64>,
    /// What the learner does.
    pub exercise: Exercise,
    /// The help with its tasks.
    pub help: Help,
    /// The practice questions that it offers beside its challenges.
    pub practice: Vec<Practice>,
}

/// Practice questions that a lesson offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Practice {
    /// Their kind, one of [`KINDS`].
    pub kind: &'static str,
    /// The seed of the first question, or `None` to give each learner a different one.
    pub seed: Option<u64>,
}

/// What the learner does in a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Exercise {
    /// Only reads the text.
    Read,
    /// Predicts what comes next.
    Question(Question),
    /// Does all of these things, in any order. `solution` is one way. `after` says what that has shown; it can be
    /// empty.
    Tasks { tasks: Vec<Task>, solution: Vec<Step>, after: String },
    /// Takes on challenges, which are given by their ids. A step that offers only practice has none.
    Challenges(Vec<String>),
}

/// A question. The learner answers it, then time runs until `until` holds, and then the answer is judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The text of the question.
    pub ask: String,
    /// The moment at which answers are judged.
    pub until: Condition,
    /// The possible answers.
    pub answers: Answers,
}

/// The possible answers to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answers {
    /// A node. `right` has a condition for each node, which holds if this node is right.
    Node { right: Vec<Condition>, if_right: String, if_wrong: String },
    /// This number of nodes, in the order in which their conditions come to hold.
    Order { count: usize, right: Vec<Condition>, if_right: String, if_wrong: String },
    /// A command in the logs. In `right`, the value `answer` stands for it.
    Command { right: Value, if_right: String, if_wrong: String },
    /// One of these sentences.
    Choices(Vec<Choice>),
    /// A point in the run before `until`: the one at which `right` becomes true and stays true.
    Moment { right: Condition, if_right: String, if_early: String, if_late: String },
}

/// What a learner answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The choice with this number.
    Choice(usize),
    /// These nodes, in this order; mostly one.
    Nodes(Vec<NodeId>),
    /// The command with this value.
    Command(String),
    /// The moment after this number of events.
    Moment(u32),
}

/// An option of a multiple-choice question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The text of the option.
    pub text: String,
    /// The condition under which this option is right.
    pub right: Condition,
    /// The reply to a learner who chose it.
    pub reveal: String,
}

/// A thing to do. It is done as soon as the condition has held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// What to do.
    pub text: String,
    /// The condition that completes the task.
    pub done: Condition,
}

/// The reply to an answer whose condition is unknown.
const UNKNOWN_FEEDBACK: &str = "The playground cannot tell whether this is right, because its search gave up.";

/// The reply to an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Feedback {
    /// Whether the answer is right.
    pub right: bool,
    /// The explanation shown to the learner.
    pub text: String,
}

impl Question {
    /// Judges an answer. `world` is the state in which `until` holds. Returns `None` if the kind of answer does not fit
    /// the question.
    pub fn judge(&self, answer: &Answer, world: &World) -> Option<Feedback> {
        let mut is_unknown = false;
        let mut holds = |condition: &Condition| {
            let holds = evaluation::holds(condition, world);
            is_unknown = !holds && evaluation::is_unknown(condition, world);
            holds
        };
        let reply = |right: bool, if_right, if_wrong| (right, if right { if_right } else { if_wrong });
        let (right, text) = match (&self.answers, answer) {
            (Answers::Node { right, if_right, if_wrong }, Answer::Nodes(nodes)) => {
                reply(holds(right.get(nodes.first()?.index())?), if_right, if_wrong)
            }
            (Answers::Order { count, right, if_right, if_wrong }, Answer::Nodes(nodes)) => {
                reply(satisfaction_order(right, world).get(..*count) == Some(nodes), if_right, if_wrong)
            }
            (Answers::Command { right, if_right, if_wrong }, Answer::Command(value)) => {
                let right = substitute_answer(right, &Value::from(value.as_str()));
                let right = condition::read(&right, &Path::Root("right"), world.scenario().nodes).ok()?;
                reply(holds(&right), if_right, if_wrong)
            }
            (Answers::Choices(choices), Answer::Choice(number)) => {
                let choice = choices.get(*number)?;
                (holds(&choice.right), &choice.reveal)
            }
            (Answers::Moment { if_right, if_early, if_late, .. }, Answer::Moment(event)) => {
                let right = self.moments(world)?;
                match event {
                    early if early < right.start() => (false, if_early),
                    late if late > right.end() => (false, if_late),
                    _ => (true, if_right),
                }
            }
            _ => return None,
        };
        if is_unknown {
            return Some(Feedback { right, text: UNKNOWN_FEEDBACK.to_owned() });
        }
        let text = text.replace("{answer}", &answer.to_string());
        let leaders = world.up().iter().filter_map(|node| world.leadership(node));
        let leader = leaders.max_by_key(|leadership| leadership.epoch).map(|leadership| leadership.node.to_string());
        Some(Feedback { right, text: text.replace("{leader}", leader.as_deref().unwrap_or("no node")) })
    }

    /// Returns all answers that [`Question::judge`] finds right in `world`. Of the right moments, it returns the first
    /// one.
    pub fn right_answers(&self, world: &World) -> Vec<Answer> {
        let mut answers: Vec<Answer> = match &self.answers {
            Answers::Node { right, .. } => NodeId::all(right.len()).map(|node| Answer::Nodes(vec![node])).collect(),
            Answers::Order { count, right, .. } => {
                vec![Answer::Nodes(satisfaction_order(right, world).into_iter().take(*count).collect())]
            }
            Answers::Command { .. } => {
                // Include the commands that clients sent, because a right one may no longer be in any log.
                let sent =
                    world.clients().history().iter().map(|operation| world.values().show(operation.command.value));
                sent.chain(logged_values(world)).collect::<IndexSet<_>>().into_iter().map(Answer::Command).collect()
            }
            Answers::Choices(choices) => (0..choices.len()).map(Answer::Choice).collect(),
            Answers::Moment { .. } => self.moments(world).iter().map(|right| Answer::Moment(*right.start())).collect(),
        };
        answers.retain(|answer| self.judge(answer, world).is_some_and(|reply| reply.right));
        answers
    }

    /// Returns the event counts accepted as a right answer: from when the condition becomes true until the next message
    /// arrives. Returns `None` if the question does not ask for a moment, or if there is no such moment up to `world`.
    pub fn moments(&self, world: &World) -> Option<RangeInclusive<u32>> {
        let Answers::Moment { right, .. } = &self.answers else { return None };
        let first = evaluation::since(right, world).filter(|event| *event > 0)?;
        let arrives = |event: &Event| event.kind == EventKind::Arrive && event.peer != event.node;
        let events = &world.trace().events;
        let next = (first..world.events()).find(|event| arrives(&events[*event as usize]));
        Some(first..=next.unwrap_or(world.events()))
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Choice(number) => write!(f, "{}", number + 1),
            Answer::Nodes(nodes) => f.write_str(&nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", ")),
            Answer::Command(value) => f.write_str(value),
            Answer::Moment(event) => write!(f, "event {event}"),
        }
    }
}

/// Returns the nodes in the order in which their conditions come to hold.
fn satisfaction_order(conditions: &[Condition], world: &World) -> Vec<NodeId> {
    let Ok(mut past) = world.try_at_start() else { return Vec::new() };
    let mut pending: Vec<_> = NodeId::all(conditions.len())
        .zip(conditions)
        .map(|(node, condition)| (node, evaluation::Evaluation::before(condition.clone(), &past)))
        .collect();
    let mut order = Vec::new();
    loop {
        order.extend(pending.extract_if(.., |(_, condition)| condition.holds(&past)).map(|(node, _)| node));
        if past.events() >= world.events() || !past.step() {
            return order;
        }
    }
}

/// Returns the values in the logs of the nodes that are up.
fn logged_values(world: &World) -> IndexSet<String> {
    let cluster = world.cluster();
    let values_of = |node| {
        let indices = cluster.summary(node).into_iter().flat_map(|summary| summary.first..=summary.last);
        indices
            .filter_map(move |index| cluster.log_entry(node, index))
            .map(|entry| world.values().show(entry.command.value))
    };
    world.up().iter().flat_map(values_of).collect()
}

impl Lesson {
    /// Reads a lesson. The error is one sentence that begins with the field's path.
    pub fn try_from_json(text: &str) -> Result<Lesson, DocumentError> {
        Lesson::read(&parse_json(text)?)
    }

    pub(super) fn read(json: &Value) -> Result<Lesson, DocumentError> {
        let object = open_versioned(json, &Path::Root("the lesson"))?;
        object.try_check("a lesson", FIELDS)?;
        // The run that a step without a scenario continues.
        let mut run: Option<Scenario> = None;
        let steps = read_array(&object, "steps", "an array of steps", |json, path| {
            let step = read_step(json, path, &run)?;
            run = match &step.exercise {
                // After tasks, the run depends on what the learner did, so no step can continue it.
                Exercise::Tasks { .. } => None,
                _ => step.scenario.clone().or(run.take()),
            };
            Ok(step)
        })?;
        Ok(Lesson {
            id: object.try_required("id", EXPECTED_ID, parse_id)?,
            title: read_text(&object, "title", MAX_TITLE_CHARS)?,
            summary: read_text(&object, "summary", MAX_QUESTION_CHARS)?,
            minutes: object.try_required("minutes", "a number from 1 to 60", |json| unsigned(json, 1, 60))? as u8,
            steps,
            remember: read_optional_array(&object, "remember", "an array of things to remember", read_takeaway)?,
        })
    }

    /// Returns the run at the beginning of a step, with the preceding questions played through. Returns `None` if there
    /// is no run yet, or if it depends on how the learner did earlier tasks.
    pub fn try_open(&self, step: usize) -> Result<Option<Session>, SettingsError> {
        let steps = &self.steps[..=step.min(self.steps.len() - 1)];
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
        if let Exercise::Question(question @ Question { answers: Answers::Moment { .. }, .. }) =
            &steps[steps.len() - 1].exercise
        {
            // Compute the run ahead and rewind, so that the learner can search its timeline for the moment.
            let opening = session.world().events();
            session.run_until(question.until.clone());
            session.seek(opening);
        }
        Ok(Some(session))
    }

    /// Returns the run of a step after the reference solution has done its tasks.
    pub fn try_solved(&self, step: usize) -> Result<Session, SolutionError> {
        match (self.steps.get(step).map(|step| &step.exercise), self.try_open(step)?) {
            (Some(Exercise::Tasks { tasks, solution, .. }), Some(mut session)) => {
                do_tasks(&mut session, tasks, solution).map(|()| session)
            }
            _ => Err(SolutionError::NoTasks),
        }
    }

    /// Validates the lesson by playing it: every `until` is reached, every question has right and wrong answers, and
    /// the solutions complete all tasks. The error names the step.
    pub fn try_check(&self) -> Result<(), LessonError> {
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
            Ok(step.help.try_check(begin, session.world())?)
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
    solution::try_play(session, solution)?;
    let undone = tasks.iter().position(|task| !session.run_until(task.done.clone()));
    undone.map_or(Ok(()), |index| Err(SolutionError::TaskNotDone { index }))
}

fn read_practice(json: &Value, path: &Path<'_>) -> Result<Practice, DocumentError> {
    let kind = |json: &Value| KINDS.iter().copied().find(|kind| json.as_str() == Some(kind));
    let expected = format!("one of {}", list(KINDS));
    if !json.is_object() {
        return Ok(Practice {
            kind: kind(json).ok_or_else(|| FieldError::unexpected(path, expected, json))?,
            seed: None,
        });
    }
    let object = Object::try_open(json, path, "a practice question", &["kind", "seed"])?;
    let seed = object.try_integer("seed", "a seed", 0, u32::MAX.into())?;
    Ok(Practice { kind: object.try_required("kind", expected, kind)?, seed })
}

fn read_takeaway(json: &Value, path: &Path<'_>) -> Result<Takeaway, DocumentError> {
    let object = Object::try_open(json, path, "a thing to remember", &["term", "statement", "source"])?;
    Ok(Takeaway {
        term: read_text(&object, "term", MAX_TITLE_CHARS)?,
        statement: read_text(&object, "statement", MAX_STATEMENT_CHARS)?,
        source: read_text(&object, "source", MAX_SOURCE_CHARS)?,
    })
}

/// Reads a step. `previous` is the scenario that the step continues if it has none of its own.
fn read_step(json: &Value, path: &Path<'_>, previous: &Option<Scenario>) -> Result<LessonStep, DocumentError> {
    let object = Object::try_raw(json, path)?;
    let kinds = [
        ("ask", QUESTION_FIELDS),
        ("tasks", TASK_FIELDS),
        ("challenges", CHALLENGE_FIELDS),
        ("practice", CHALLENGE_FIELDS),
    ];
    let kind = kinds.iter().find(|(name, _)| object.get(name).is_some());
    let known = [STEP_FIELDS, kind.map_or(&[], |(_, fields)| *fields)].concat();
    object.try_check("this step", &known)?;
    let own_scenario = read_scenario(&object)?;
    let scenario = own_scenario.as_ref().or(previous.as_ref());
    let require_scenario = || scenario.ok_or_else(|| object.field_error("scenario", DocumentProblem::MissingScenario));
    let exercise = match kind {
        Some(("ask", _)) => Exercise::Question(read_question(&object, require_scenario()?)?),
        Some(("tasks", _)) => {
            let scenario = require_scenario()?;
            let tasks = read_array(&object, "tasks", "an array of tasks", |json, path| {
                let task = Object::try_open(json, path, "a task", &["text", "done"])?;
                Ok(Task {
                    text: read_text(&task, "text", MAX_LABEL_CHARS)?,
                    done: read_condition(&task, "done", scenario.nodes)?,
                })
            })?;
            let solution = object.try_required("solution", "an array of steps", Some)?;
            let after = if object.get("after").is_some() {
                read_text(&object, "after", MAX_FEEDBACK_CHARS)?
            } else {
                String::new()
            };
            Exercise::Tasks { tasks, solution: parse::steps(solution, &object.path_of("solution"), scenario)?, after }
        }
        Some(_) => {
            Exercise::Challenges(read_optional_array(&object, "challenges", "an array of ids", |json, path| {
                parse_id(json).ok_or_else(|| FieldError::unexpected(path, EXPECTED_ID, json).into())
            })?)
        }
        None => Exercise::Read,
    };
    let help = match exercise {
        Exercise::Tasks { .. } => Help::read(&object, require_scenario()?.nodes)?,
        _ => Help::default(),
    };
    let text = match object.get("text") {
        None if matches!(exercise, Exercise::Challenges(_)) => String::new(),
        _ => read_text(&object, "text", MAX_STEP_CHARS)?,
    };
    let words = text.split_whitespace().count();
    if words > MAX_STEP_WORDS {
        return Err(object.invalid("text", format_args!("at most {MAX_STEP_WORDS} words"), words).into());
    }
    let opens_at_us = parse::moment(&object, "opens_at_ms")?;
    if opens_at_us.is_some() && own_scenario.is_none() {
        return Err(object.field_error("opens_at_ms", DocumentProblem::OpeningWithoutScenario).into());
    }
    let practice = read_optional_array(&object, "practice", "an array of kinds of question", read_practice)?;
    Ok(LessonStep { text, scenario: own_scenario, opens_at_us, exercise, help, practice })
}

/// Reads the field `reveal`, which has a reply for each of `names`.
fn read_replies<const N: usize>(step: &Object<'_>, names: [&str; N]) -> Result<[String; N], FieldError> {
    let json = step.try_required("reveal", format!("an object with {}", list(&names)), Some)?;
    let path = step.path_of("reveal");
    let reveal = Object::try_open(json, &path, "reveal", &names)?;
    let replies =
        names.iter().map(|name| read_text(&reveal, name, MAX_FEEDBACK_CHARS)).collect::<Result<Vec<_>, _>>()?;
    Ok(replies.try_into().expect("a reply for each name"))
}

fn read_question(step: &Object<'_>, scenario: &Scenario) -> Result<Question, DocumentError> {
    let nodes = scenario.nodes;
    let expected = "\"node\", \"command\", \"moment\", {\"nodes\": 2} or an array of choices";
    // Builds one condition per node, by substituting the node for the placeholder.
    let condition_per_node = || {
        let right = step.try_required("right", "a condition that names \"answer\"", Some)?;
        let path = step.path_of("right");
        let right = (0..nodes).map(|node| condition::read(&substitute_answer(right, &node.into()), &path, nodes));
        right.collect::<Result<Vec<_>, _>>()
    };
    let answers = match step.try_required("answer", expected, Some)? {
        Value::String(kind) if kind == "node" => {
            let [if_right, if_wrong] = read_replies(step, ["right", "wrong"])?;
            Answers::Node { right: condition_per_node()?, if_right, if_wrong }
        }
        Value::String(kind) if kind == "command" => {
            let [if_right, if_wrong] = read_replies(step, ["right", "wrong"])?;
            let right = step.try_required("right", "a condition that names \"answer\"", Some)?.clone();
            condition::read(&right, &step.path_of("right"), nodes)?;
            Answers::Command { right, if_right, if_wrong }
        }
        Value::Object(fields) if fields.len() == 1 && fields.contains_key("nodes") => {
            let path = step.path_of("answer");
            let answer = Object::try_raw(step.try_required("answer", expected, Some)?, &path)?;
            let count = answer.try_integer("nodes", "a number of nodes", 2, nodes.into())?.unwrap_or(2) as usize;
            let [if_right, if_wrong] = read_replies(step, ["right", "wrong"])?;
            Answers::Order { count, right: condition_per_node()?, if_right, if_wrong }
        }
        Value::Array(_) => {
            if let Some(name) = ["right", "reveal"].iter().find(|name| step.get(name).is_some()) {
                return Err(step.field_error(name, DocumentProblem::BelongsInChoice).into());
            }
            let choices = read_array(step, "answer", "an array of choices", |json, path| {
                let choice = Object::try_open(json, path, "a choice", &["text", "right", "reveal"])?;
                let sentence = read_text(&choice, "text", MAX_LABEL_CHARS)?;
                let reveal = read_text(&choice, "reveal", MAX_FEEDBACK_CHARS)?;
                if ["yes", "no"].contains(&sentence.to_ascii_lowercase().as_str()) {
                    return Err(choice.field_error("text", DocumentProblem::YesOrNoChoice).into());
                }
                Ok(Choice { text: sentence, right: read_condition(&choice, "right", nodes)?, reveal })
            })?;
            if !(2..=5).contains(&choices.len()) {
                return Err(step.invalid("answer", "two to five choices", choices.len()).into());
            }
            Answers::Choices(choices)
        }
        Value::String(kind) if kind == "moment" => {
            let [if_right, if_early, if_late] = read_replies(step, ["right", "early", "late"])?;
            Answers::Moment { right: read_condition(step, "right", nodes)?, if_right, if_early, if_late }
        }
        other => return Err(FieldError::unexpected(&step.path_of("answer"), expected, other).into()),
    };
    Ok(Question {
        ask: read_text(step, "ask", MAX_QUESTION_CHARS)?,
        until: read_condition(step, "until", nodes)?,
        answers,
    })
}

/// Returns the condition with a node or a value in place of the word `answer`.
fn substitute_answer(condition: &Value, answer: &Value) -> Value {
    match condition {
        Value::Array(items) => items.iter().map(|item| substitute_answer(item, answer)).collect(),
        Value::Object(fields) => {
            let named = if answer.is_string() { COMMAND_FIELDS } else { NODE_FIELDS };
            let field = |(name, value): (&String, &Value)| match value.as_str() {
                Some(ANSWER_PLACEHOLDER) if named.contains(&name.as_str()) => (name.clone(), answer.clone()),
                _ => (name.clone(), substitute_answer(value, answer)),
            };
            Value::Object(fields.iter().map(field).collect())
        }
        other => other.clone(),
    }
}
