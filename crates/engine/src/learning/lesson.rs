//! A lesson: a stopped run, a question about what comes next, something to do, and challenges.
//!
//! No answer is typed in. Each one has a condition, which is evaluated in the run.

use super::help::Help;
use super::practice::KINDS;
use super::{AN_ID, elements, id, optional_elements, read_condition, scenario, solution, text, value, versioned};
use crate::evaluation;
use crate::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::fields::{Object, list, unexpected};
use consensus_simulation::scenario::json::{Path, unsigned};
use consensus_simulation::scenario::{Condition, Scenario, Step, condition, parse};
use consensus_simulation::simulation::{Event, EventKind, World};
use indexmap::IndexSet;
use serde_json::Value;
use std::fmt;
use std::ops::RangeInclusive;

const FIELDS: &[&str] = &["$schema", "version", "id", "title", "summary", "minutes", "steps", "remember"];

/// The fields of a step: those of every step, of a question, of tasks, and of challenges.
const STEP: &[&str] = &["text", "scenario", "opens_at_ms"];
const QUESTION: &[&str] = &["ask", "answer", "until", "right", "reveal"];
const TASKS: &[&str] = &["tasks", "solution", "after", "hints", "withhold_solution", "dead_ends"];
const CHALLENGES: &[&str] = &["challenges", "practice"];

/// The words of a step's text. The reader should act soon.
const WORDS: usize = 40;

/// Stands for what the learner clicked in the condition `right`: in these fields for a node, and in those for a command.
const ANSWER: &str = "answer";
const NODES: &[&str] = &["node", "leader"];
const COMMANDS: &[&str] = &["delivered", "decided", "logged", "possible"];

/// A lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// Its name, which stays the same for ever.
    pub id: String,
    /// The title.
    pub title: String,
    /// The question that it answers, in a sentence.
    pub summary: String,
    /// How long it takes.
    pub minutes: u8,
    /// The steps.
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
    /// Where to read on.
    pub source: String,
}

/// A step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonStep {
    /// What the learner reads first. It can be empty.
    pub text: String,
    /// The run. `None`: the run of the step before goes on.
    pub scenario: Option<Scenario>,
    /// The moment at which the run opens, µs. `None`: that of its scenario.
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
    /// The seed of the first question. `None`: each learner gets another one.
    pub seed: Option<u64>,
}

/// What the learner does in a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Exercise {
    /// Reads.
    Read,
    /// Predicts what comes next.
    Question(Question),
    /// Does all of these things, in any order. `solution` is one way. `after` says what that has shown; it can be empty.
    Tasks { tasks: Vec<Task>, solution: Vec<Step>, after: String },
    /// Takes on challenges, which are given by their ids. A step that offers only practice has none.
    Challenges(Vec<String>),
}

/// A question. The learner answers it, then time runs until `until` holds, and then the answer is judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The question.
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
    /// A moment in the run up to `until`: the one from which on `right` holds.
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

/// A sentence to choose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The sentence.
    pub text: String,
    /// Holds if it is right.
    pub right: Condition,
    /// The reply to a learner who chose it.
    pub reveal: String,
}

/// A thing to do. It is done as soon as the condition has held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// What to do.
    pub text: String,
    /// Holds when it is done.
    pub done: Condition,
}

/// The reply to an answer whose condition is unknown.
const UNKNOWN: &str = "The playground cannot tell whether this is right, because its search gave up.";

/// The reply to an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Feedback {
    /// Whether the answer is right.
    pub right: bool,
    /// The reply.
    pub text: String,
}

impl Question {
    /// Judges an answer. `world` is the run at the moment that `until` names. `None` if the question asks for something else.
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
                reply(order(right, world).get(..*count) == Some(nodes), if_right, if_wrong)
            }
            (Answers::Command { right, if_right, if_wrong }, Answer::Command(value)) => {
                let right = with_answer(right, &Value::from(value.as_str()));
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
            return Some(Feedback { right, text: UNKNOWN.to_owned() });
        }
        let text = text.replace("{answer}", &answer.to_string());
        let leaders = world.up().iter().filter_map(|node| world.leadership(node));
        let leader = leaders.max_by_key(|leadership| leadership.epoch).map(|leadership| leadership.node.to_string());
        Some(Feedback { right, text: text.replace("{leader}", leader.as_deref().unwrap_or("no node")) })
    }

    /// Returns all answers that [`Question::judge`] finds right in `world`. Of the right moments, it returns the first one.
    pub fn right_answers(&self, world: &World) -> Vec<Answer> {
        let mut answers: Vec<Answer> = match &self.answers {
            Answers::Node { right, .. } => NodeId::all(right.len()).map(|node| Answer::Nodes(vec![node])).collect(),
            Answers::Order { count, right, .. } => {
                vec![Answer::Nodes(order(right, world).into_iter().take(*count).collect())]
            }
            Answers::Command { .. } => {
                // A right command may have left all logs.
                let sent =
                    world.clients().history().iter().map(|operation| world.values().show(operation.command.value));
                sent.chain(commands(world)).collect::<IndexSet<_>>().into_iter().map(Answer::Command).collect()
            }
            Answers::Choices(choices) => (0..choices.len()).map(Answer::Choice).collect(),
            Answers::Moment { .. } => self.moments(world).iter().map(|right| Answer::Moment(*right.start())).collect(),
        };
        answers.retain(|answer| self.judge(answer, world).is_some_and(|reply| reply.right));
        answers
    }

    /// Returns the right moments, as numbers of events: from the one that settles it up to the arrival of the next message.
    /// `None` if the question asks for something else, or if there is no such moment up to `world`.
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
fn order(conditions: &[Condition], world: &World) -> Vec<NodeId> {
    let Ok(mut past) = world.at_start() else { return Vec::new() };
    let mut missing: Vec<_> = NodeId::all(conditions.len())
        .zip(conditions)
        .map(|(node, condition)| (node, evaluation::Evaluation::before(condition.clone(), &past)))
        .collect();
    let mut order = Vec::new();
    loop {
        order.extend(missing.extract_if(.., |(_, condition)| condition.holds(&past)).map(|(node, _)| node));
        if past.events() >= world.events() || !past.step() {
            return order;
        }
    }
}

/// Returns the values in the logs of all nodes.
fn commands(world: &World) -> IndexSet<String> {
    let cluster = world.cluster();
    let list = |node| {
        let positions = cluster.summary(node).into_iter().flat_map(|summary| summary.first..=summary.last);
        positions
            .filter_map(move |at| cluster.log_entry(node, at))
            .map(|entry| world.values().show(entry.command.value))
    };
    world.up().iter().flat_map(list).collect()
}

impl Lesson {
    /// Reads a lesson. The error is one sentence that begins with the field's path.
    pub fn from_json(text: &str) -> Result<Lesson, String> {
        Lesson::read(&value(text)?)
    }

    pub(super) fn read(json: &Value) -> Result<Lesson, String> {
        let object = versioned(json, &Path::Root("the lesson"))?;
        object.check(FIELDS, || format!("unknown field; a lesson has {}", list(FIELDS)))?;
        // The run that a step without a scenario continues.
        let mut run: Option<Scenario> = None;
        let steps = elements(&object, "steps", "an array of steps", |json, path| {
            let step = step(json, path, &run)?;
            run = match &step.exercise {
                // Each learner has another run after the tasks.
                Exercise::Tasks { .. } => None,
                _ => step.scenario.clone().or(run.take()),
            };
            Ok(step)
        })?;
        Ok(Lesson {
            id: object.required("id", AN_ID, id)?,
            title: text(&object, "title", 60)?,
            summary: text(&object, "summary", 200)?,
            minutes: object.required("minutes", "a number from 1 to 60", |json| unsigned(json, 1, 60))? as u8,
            steps,
            remember: optional_elements(&object, "remember", "an array of things to remember", takeaway)?,
        })
    }

    /// Returns the run at the beginning of a step: after the questions before it. `None` after tasks, because each learner
    /// has another run then. An error is one sentence.
    pub fn open(&self, step: usize) -> Result<Option<Session>, String> {
        let steps = &self.steps[..=step.min(self.steps.len() - 1)];
        let first = steps.iter().rposition(|step| step.scenario.is_some());
        let Some((first, scenario)) = first.and_then(|at| Some((at, steps[at].scenario.as_ref()?))) else {
            return Ok(None);
        };
        let mut session = begin(&steps[first], scenario)?;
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
            // The learner looks for the moment in a run that is already there.
            let opening = session.world().events();
            session.run_until(question.until.clone());
            session.seek(opening);
        }
        Ok(Some(session))
    }

    /// Returns the run of a step after the reference solution has done its tasks. An error is one sentence.
    pub fn solved(&self, step: usize) -> Result<Session, String> {
        match (self.steps.get(step).map(|step| &step.exercise), self.open(step)?) {
            (Some(Exercise::Tasks { tasks, solution, .. }), Some(mut session)) => {
                do_tasks(&mut session, tasks, solution).map(|()| session)
            }
            _ => Err("this step has no tasks, so it has no solution".to_owned()),
        }
    }

    /// Plays the lesson: each moment is reached, some answers are right and others are not, and the solutions do all
    /// tasks. The error names the step.
    pub fn check(&self) -> Result<(), String> {
        let mut session = None;
        for (number, step) in self.steps.iter().enumerate() {
            check(step, &mut session).map_err(|sentence| format!("steps[{number}].{sentence}"))?;
        }
        Ok(())
    }
}

/// Returns the run of a step with a scenario, at the moment at which it opens.
fn begin(step: &LessonStep, scenario: &Scenario) -> Result<Session, String> {
    let mut session = Session::new(scenario.clone())?;
    let at = step.opens_at_us.or(scenario.opens_at_us).unwrap_or(0);
    session.advance(at);
    Ok(session)
}

fn check(step: &LessonStep, session: &mut Option<Session>) -> Result<(), String> {
    if let Some(scenario) = &step.scenario {
        *session = Some(begin(step, scenario).map_err(|sentence| format!("scenario: {sentence}"))?);
    }
    match (&step.exercise, session) {
        (Exercise::Question(question), Some(session)) => {
            let listed = commands(session.world());
            if !session.run_until(question.until.clone()) {
                return Err("until: the run ends before this holds".to_owned());
            }
            let right = |answer: Answer| question.judge(&answer, session.world()).is_some_and(|reply| reply.right);
            let one_of = |what: &str, all: Vec<Answer>| match all.iter().filter(|one| right((*one).clone())).count() {
                0 => Err(format!("right: no {what} is right in this run")),
                found if found == all.len() => Err(format!("right: every {what} is right in this run")),
                _ => Ok(()),
            };
            match &question.answers {
                Answers::Node { right: all, .. } => {
                    one_of("node", NodeId::all(all.len()).map(|node| Answer::Nodes(vec![node])).collect())
                }
                Answers::Command { .. } => one_of("command", listed.into_iter().map(Answer::Command).collect()),
                Answers::Order { count, right, .. } => match order(right, session.world()).len() {
                    found if found < *count => Err(format!("right: expected {count} nodes in this run, found {found}")),
                    _ => Ok(()),
                },
                Answers::Choices(all) => match (0..all.len()).filter(|choice| right(Answer::Choice(*choice))).count() {
                    1 => Ok(()),
                    others => Err(format!("answer: expected one right choice in this run, found {others}")),
                },
                Answers::Moment { .. } => match question.moments(session.world()) {
                    Some(_) => Ok(()),
                    None => Err("right: expected a moment in this run from which on it holds".to_owned()),
                },
            }
        }
        (Exercise::Tasks { tasks, solution, .. }, Some(session)) => {
            let begin = session.world().events();
            do_tasks(session, tasks, solution)?;
            step.help.check(begin, session.world())
        }
        _ => Ok(()),
    }
}

/// Plays a solution, and goes on until all tasks are done.
fn do_tasks(session: &mut Session, tasks: &[Task], solution: &[Step]) -> Result<(), String> {
    solution::play(session, solution)?;
    let undone = tasks.iter().position(|task| !session.run_until(task.done.clone()));
    undone.map_or(Ok(()), |task| Err(format!("tasks[{task}].done: the solution does not reach this")))
}

fn practice(json: &Value, path: &Path<'_>) -> Result<Practice, String> {
    let kind = |json: &Value| KINDS.iter().copied().find(|kind| json.as_str() == Some(kind));
    let expected = format!("one of {}", list(KINDS));
    if !json.is_object() {
        return Ok(Practice { kind: kind(json).ok_or_else(|| unexpected(path, expected, json))?, seed: None });
    }
    let object = Object::open(json, path, "a practice question", &["kind", "seed"])?;
    let seed = object.integer("seed", "a seed", 0, u32::MAX.into())?;
    Ok(Practice { kind: object.required("kind", expected, kind)?, seed })
}

fn takeaway(json: &Value, path: &Path<'_>) -> Result<Takeaway, String> {
    let object = Object::open(json, path, "a thing to remember", &["term", "statement", "source"])?;
    Ok(Takeaway {
        term: text(&object, "term", 60)?,
        statement: text(&object, "statement", 600)?,
        source: text(&object, "source", 300)?,
    })
}

fn step(json: &Value, path: &Path<'_>, run: &Option<Scenario>) -> Result<LessonStep, String> {
    let object = Object::raw(json, path)?;
    let kinds = [("ask", QUESTION), ("tasks", TASKS), ("challenges", CHALLENGES), ("practice", CHALLENGES)];
    let kind = kinds.iter().find(|(name, _)| object.get(name).is_some());
    let known = [STEP, kind.map_or(&[], |(_, fields)| *fields)].concat();
    object.check(&known, || format!("unknown field; this step has {}", list(&known)))?;
    let given = scenario(&object)?;
    let scenario = given.as_ref().or(run.as_ref());
    let scenario = || {
        scenario.ok_or_else(|| {
            object.says("scenario", "missing; the first step and a step after tasks need a scenario of their own")
        })
    };
    let exercise = match kind {
        Some(("ask", _)) => Exercise::Question(question(&object, scenario()?)?),
        Some(("tasks", _)) => {
            let scenario = scenario()?;
            let tasks = elements(&object, "tasks", "an array of tasks", |json, path| {
                let task = Object::open(json, path, "a task", &["text", "done"])?;
                Ok(Task { text: text(&task, "text", 100)?, done: read_condition(&task, "done", scenario.nodes)? })
            })?;
            let solution = object.required("solution", "an array of steps", Some)?;
            let after = if object.get("after").is_some() { self::text(&object, "after", 400)? } else { String::new() };
            Exercise::Tasks { tasks, solution: parse::steps(solution, &object.path_of("solution"), scenario)?, after }
        }
        Some(_) => Exercise::Challenges(optional_elements(&object, "challenges", "an array of ids", |json, path| {
            id(json).ok_or_else(|| unexpected(path, AN_ID, json))
        })?),
        None => Exercise::Read,
    };
    let help = match exercise {
        Exercise::Tasks { .. } => Help::read(&object, scenario()?.nodes)?,
        _ => Help::default(),
    };
    let text = match object.get("text") {
        None if matches!(exercise, Exercise::Challenges(_)) => String::new(),
        _ => text(&object, "text", 400)?,
    };
    let words = text.split_whitespace().count();
    if words > WORDS {
        return Err(object.says("text", format!("expected at most {WORDS} words, found {words}")));
    }
    let opens_at_us = parse::moment(&object, "opens_at_ms")?;
    if opens_at_us.is_some() && given.is_none() {
        return Err(object.says("opens_at_ms", "only a step with a scenario opens a run"));
    }
    let practice = optional_elements(&object, "practice", "an array of kinds of question", practice)?;
    Ok(LessonStep { text, scenario: given, opens_at_us, exercise, help, practice })
}

/// Reads the field `reveal`, which has a reply for each of `names`.
fn replies<const N: usize>(step: &Object<'_>, names: [&str; N]) -> Result<[String; N], String> {
    let (json, path) =
        (step.required("reveal", format!("an object with {}", list(&names)), Some)?, step.path_of("reveal"));
    let reveal = Object::open(json, &path, "reveal", &names)?;
    let replies = names.iter().map(|name| text(&reveal, name, 400)).collect::<Result<Vec<_>, _>>()?;
    Ok(replies.try_into().expect("a reply for each name"))
}

fn question(step: &Object<'_>, scenario: &Scenario) -> Result<Question, String> {
    let nodes = scenario.nodes;
    let expected = "\"node\", \"command\", \"moment\", {\"nodes\": 2} or an array of choices";
    // A condition for each node, in which the word stands for this node.
    let each_node = || {
        let right = step.required("right", "a condition that names \"answer\"", Some)?;
        let path = step.path_of("right");
        let right = (0..nodes).map(|node| condition::read(&with_answer(right, &node.into()), &path, nodes));
        right.collect::<Result<Vec<_>, _>>()
    };
    let answers = match step.required("answer", expected, Some)? {
        Value::String(kind) if kind == "node" => {
            let [if_right, if_wrong] = replies(step, ["right", "wrong"])?;
            Answers::Node { right: each_node()?, if_right, if_wrong }
        }
        Value::String(kind) if kind == "command" => {
            let [if_right, if_wrong] = replies(step, ["right", "wrong"])?;
            let right = step.required("right", "a condition that names \"answer\"", Some)?.clone();
            condition::read(&right, &step.path_of("right"), nodes)?;
            Answers::Command { right, if_right, if_wrong }
        }
        Value::Object(fields) if fields.len() == 1 && fields.contains_key("nodes") => {
            let path = step.path_of("answer");
            let answer = Object::raw(step.required("answer", expected, Some)?, &path)?;
            let count = answer.integer("nodes", "a number of nodes", 2, nodes.into())?.unwrap_or(2) as usize;
            let [if_right, if_wrong] = replies(step, ["right", "wrong"])?;
            Answers::Order { count, right: each_node()?, if_right, if_wrong }
        }
        Value::Array(_) => {
            if let Some(name) = ["right", "reveal"].iter().find(|name| step.get(name).is_some()) {
                return Err(step.says(name, "each choice has a field of its own for this"));
            }
            let choices = elements(step, "answer", "an array of choices", |json, path| {
                let choice = Object::open(json, path, "a choice", &["text", "right", "reveal"])?;
                let (sentence, reveal) = (text(&choice, "text", 100)?, text(&choice, "reveal", 400)?);
                if ["yes", "no"].contains(&sentence.to_ascii_lowercase().as_str()) {
                    return Err(choice.says("text", "yes and no can be guessed; ask what happens instead"));
                }
                Ok(Choice { text: sentence, right: read_condition(&choice, "right", nodes)?, reveal })
            })?;
            if !(2..=5).contains(&choices.len()) {
                return Err(step.says("answer", format!("expected two to five choices, found {}", choices.len())));
            }
            Answers::Choices(choices)
        }
        Value::String(kind) if kind == "moment" => {
            let [if_right, if_early, if_late] = replies(step, ["right", "early", "late"])?;
            Answers::Moment { right: read_condition(step, "right", nodes)?, if_right, if_early, if_late }
        }
        other => return Err(unexpected(&step.path_of("answer"), expected, other)),
    };
    Ok(Question { ask: text(step, "ask", 200)?, until: read_condition(step, "until", nodes)?, answers })
}

/// Returns the condition with a node or a value in place of the word `answer`.
fn with_answer(condition: &Value, answer: &Value) -> Value {
    match condition {
        Value::Array(items) => items.iter().map(|item| with_answer(item, answer)).collect(),
        Value::Object(fields) => {
            let named = if answer.is_string() { COMMANDS } else { NODES };
            let field = |(name, value): (&String, &Value)| match value.as_str() {
                Some(ANSWER) if named.contains(&name.as_str()) => (name.clone(), answer.clone()),
                _ => (name.clone(), with_answer(value, answer)),
            };
            Value::Object(fields.iter().map(field).collect())
        }
        other => other.clone(),
    }
}
