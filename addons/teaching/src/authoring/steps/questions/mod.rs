//! Generates "what happens next?" questions for a lesson step that opens at the lecturer's cursor.
//!
//! The right answers come from simulating the rest of the run. A question is offered only if the code that grades
//! students accepts exactly that answer.

mod continuation;
mod deliveries;
mod delivery_history;
mod leaders;
mod properties;
mod situation;

use super::LessonStepError;
use super::opening::{self, Opening};
use consensus_engine::evaluation;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::scenario::Recording;
use consensus_simulation::simulation::World;
use consensus_views::english;
use continuation::Continuation;
use serde_json::{Value, json};

/// The lesson steps that the lecturer can choose from at one point of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    /// The questions, the most instructive first.
    pub questions: Vec<Proposal>,
    /// The JSON of a step that has text but no question.
    pub text_alone: Value,
    /// The number of events between the cursor and the point at which the steps open. A step opens at a timestamp,
    /// which several events can share.
    pub late_by: u32,
    /// The adjusted run, if interventions had to move: a script cannot act between events with the same timestamp.
    pub realigned: Option<Recording>,
}

impl Offer {
    /// Generates the steps for the cursor of `session`. `shown_us` is the time that the page displays. Fails if a
    /// script cannot reproduce the run.
    pub fn at(session: &Session, shown_us: u64) -> Result<Offer, LessonStepError> {
        let (opening, realigned) = match Opening::of(session, shown_us) {
            Ok(opening) => (opening, None),
            Err(error) => {
                let Some(moved) = opening::realigned(session) else { return Err(error) };
                (Opening::of(&moved, shown_us).map_err(|_| error)?, Some(moved.recording()))
            }
        };
        let text_alone = opening.step(&situation::text(opening.world(), opening.world()));
        Ok(Offer { questions: propose(&opening), text_alone, late_by: opening.late_by, realigned })
    }
}

/// A generated question with its verified answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Proposal {
    /// The text of the question.
    pub ask: String,
    pub answer: Answer,
    /// The text of the right answer.
    pub right: String,
    /// The feedback on the right answer.
    pub reply: String,
    /// The step's JSON for the lesson file.
    pub step: Value,
}

fn propose(opening: &Opening) -> Vec<Proposal> {
    use deliveries::{applied, decided_value, first_node, next_message, receivers, same_order};
    let generators: &[fn(&Continuation<'_>) -> Option<Candidate>] = match opening.world().scenario().protocol.problem {
        Problem::Replication if opening.world().scenario().protocol.is_leaderless_log() => {
            &[applied, receivers, properties::violated]
        }
        Problem::Replication => {
            &[leaders::next, leaders::count, leaders::epoch, applied, receivers, properties::violated]
        }
        Problem::Consensus => &[decided_value, first_node, receivers, properties::violated],
        Problem::Broadcast => &[next_message, first_node, receivers, same_order, properties::violated],
    };
    let Some(run) = Continuation::of(opening) else { return Vec::new() };
    generators.iter().filter_map(|generate| verify(generate(&run)?, &run)).collect()
}

/// A generated question whose answer has not been verified yet.
struct Candidate {
    /// The text of the question.
    ask: String,
    /// The JSON condition at which the run stops and the answer is graded.
    until: Value,
    answers: Answers,
    /// The feedback, which says what happened in the run.
    reply: String,
}

/// An answer to a multiple-choice question.
#[derive(Clone, PartialEq)]
struct Choice {
    text: String,
    /// The JSON condition under which this answer is right.
    condition: Value,
}

impl Choice {
    fn new(text: impl Into<String>, condition: Value) -> Choice {
        Choice { text: text.into(), condition }
    }
}

enum Answers {
    /// Students click a node. Holds the right node and a JSON condition, in which `answer` is the clicked node.
    Node(NodeId, Value),
    /// Students pick from a list. Holds the choices and the index of the right choice.
    Choices(Vec<Choice>, usize),
}

impl Answers {
    /// Rotates `choices` by a pseudorandom amount. The right choice must be passed first.
    fn shuffled(mut choices: Vec<Choice>, run: &Continuation<'_>) -> Answers {
        let index = run.random_below(&choices[0].text, choices.len());
        choices.rotate_right(index);
        Answers::Choices(choices, index)
    }
}

/// Builds the lesson step for a question. Returns `None` unless the step parses and accepts only the expected answer.
fn verify(Candidate { ask, until, answers, reply }: Candidate, run: &Continuation<'_>) -> Option<Proposal> {
    let mut step = run.opening.step("…");
    step["ask"] = json!(ask);
    let (answer, right) = match answers {
        Answers::Node(node, condition) => {
            step["answer"] = json!("node");
            step["right"] = condition;
            step["reveal"] = json!({ "right": reply, "wrong": reply });
            (Answer::Nodes(vec![node]), node.to_string())
        }
        Answers::Choices(choices, index) => {
            let to_json = |choice: &Choice| json!({ "text": choice.text, "right": choice.condition, "reveal": reply });
            step["answer"] = choices.iter().map(to_json).collect();
            (Answer::Choice(index), choices[index].text.clone())
        }
    };
    step["until"] = until;

    let world = play_and_grade(&step, &answer, run)?;
    step["text"] = json!(situation::text(run.start(), &world));
    Some(Proposal { ask, answer, right, reply, step })
}

/// Plays `step` in a minimal lesson, as the page would. Returns the state in which the question is graded, if
/// `expected` is the only right answer.
fn play_and_grade(step: &Value, expected: &Answer, run: &Continuation<'_>) -> Option<World> {
    let lesson = json!({ "version": 1, "id": "a", "title": "A", "summary": "A", "minutes": 1, "steps": [step] });
    let Exercise::Question(question) = Lesson::from_json(&lesson.to_string()).ok()?.steps.pop()?.exercise else {
        return None;
    };
    let mut world = run.start().clone();
    // The page grades only after an event, so the condition must become true before the run is found to have ended.
    let is_reached = evaluation::run_until(question.until.clone(), &mut world)
        && world.events() > run.start().events()
        && world.ended().is_none();
    if !is_reached || question.right_answers(&world) != std::slice::from_ref(expected) {
        return None;
    }
    Some(world)
}

/// Formats a count for the start of a sentence: "No node", "Two nodes".
fn count_phrase(number: usize, singular: &str, plural: &str) -> String {
    if number == 0 { format!("No {singular}") } else { english::upper(&english::count(number, singular, plural)) }
}
