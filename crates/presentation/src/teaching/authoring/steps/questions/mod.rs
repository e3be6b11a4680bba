//! Questions about what happens after the opening of a step. The run answers them, and the lesson's own judge confirms each
//! answer before the question is offered.

mod deliveries;
mod future;
mod leaders;
mod properties;
mod situation;

use super::opening::{self, Opening};
use consensus_engine::evaluation;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Answer, Exercise};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::Recording;
use consensus_engine::session::Session;
use consensus_stage::english;
use future::Future;
use serde_json::{Value, json};

/// The steps that the page offers at one moment.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Offer {
    /// The most telling question comes first.
    pub questions: Vec<Proposal>,
    /// The step without a question.
    pub text_alone: Value,
    /// The number of events by which the steps open after that moment. A file names a time, and several events can share one.
    pub late_by: u32,
    /// The run that the steps show, if it is not the lecturer's: a script cannot act between the events of one instant.
    pub realigned: Option<Recording>,
}

impl Offer {
    /// Returns the steps at the cursor. `shown` is the time on the page, µs. An error is one sentence.
    pub fn at(session: &Session, shown: u64) -> Result<Offer, String> {
        let (opening, realigned) = match Opening::of(session, shown) {
            Ok(opening) => (opening, None),
            Err(sentence) => {
                let moved = opening::realigned(session).ok_or(&sentence)?;
                (Opening::of(&moved, shown).map_err(|_| sentence)?, Some(moved.recording()))
            }
        };
        let text_alone = opening.step(&situation::text(opening.world(), opening.world()));
        Ok(Offer { questions: propose(&opening), text_alone, late_by: opening.late_by, realigned })
    }
}

/// A question that the page offers.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Proposal {
    pub ask: String,
    pub answer: Answer,
    /// The right answer in words.
    pub right: String,
    /// The reply to the right answer.
    pub reply: String,
    /// The step, as a lesson's file has it.
    pub step: Value,
}

fn propose(opening: &Opening) -> Vec<Proposal> {
    use deliveries::{applied, decided_value, first_node, next_message, reach, same_order};
    let questions: &[fn(&Future<'_>) -> Option<Candidate>] = match opening.world().scenario().protocol.problem {
        Problem::Replication if opening.world().scenario().protocol.is_leaderless_log() => {
            &[applied, reach, properties::violated]
        }
        Problem::Replication => &[leaders::next, leaders::count, leaders::epoch, applied, reach, properties::violated],
        Problem::Consensus => &[decided_value, first_node, reach, properties::violated],
        Problem::Broadcast => &[next_message, first_node, reach, same_order, properties::violated],
    };
    let Some(future) = Future::of(opening) else { return Vec::new() };
    questions.iter().filter_map(|question| confirmed(question(&future)?, &future)).collect()
}

/// A question before the judge has confirmed its answer.
struct Candidate {
    ask: String,
    until: Value,
    answers: Answers,
    /// What the run shows, in a sentence or two.
    reply: String,
}

enum Answers {
    /// The right node, and the condition in which `answer` stands for it.
    Node(NodeId, Value),
    /// The text and the condition of each choice, and the place of the right one.
    Choices(Vec<(String, Value)>, usize),
}

impl Answers {
    /// Returns choices that have no order of their own, of which the first one is right.
    fn shuffled(mut choices: Vec<(String, Value)>, future: &Future<'_>) -> Answers {
        let place = future.draw(&choices[0].0, choices.len());
        choices.rotate_right(place);
        Answers::Choices(choices, place)
    }
}

/// Returns the step of a question, if a lesson can hold it and accepts only the expected answer.
fn confirmed(Candidate { ask, until, answers, reply }: Candidate, future: &Future<'_>) -> Option<Proposal> {
    let mut step = future.opening.step("…");
    step["ask"] = json!(ask);
    let (answer, right) = match answers {
        Answers::Node(node, condition) => {
            (step["answer"], step["right"]) = (json!("node"), condition);
            step["reveal"] = json!({ "right": reply, "wrong": reply });
            (Answer::Nodes(vec![node]), node.to_string())
        }
        Answers::Choices(choices, place) => {
            let choice = |(text, right): &(String, Value)| json!({ "text": text, "right": right, "reveal": reply });
            step["answer"] = choices.iter().map(choice).collect();
            (Answer::Choice(place), choices[place].0.clone())
        }
    };
    step["until"] = until;
    let lesson = json!({ "version": 1, "id": "a", "title": "A", "summary": "A", "minutes": 1, "steps": [step] });
    let Exercise::Question(question) = Lesson::from_json(&lesson.to_string()).ok()?.steps.pop()?.exercise else {
        return None;
    };
    let mut world = future.now().clone();
    // The page judges an answer after an event, and not where it notices the end of the run.
    let is_reached = evaluation::run_until(question.until.clone(), &mut world)
        && world.events() > future.now().events()
        && world.ended().is_none();
    if !is_reached || question.right_answers(&world) != std::slice::from_ref(&answer) {
        return None;
    }
    step["text"] = json!(situation::text(future.now(), &world));
    Some(Proposal { ask, answer, right, reply, step })
}

/// Returns a number of things at the beginning of a sentence: "No node", "Two nodes".
fn how_many(number: usize, one: &str, many: &str) -> String {
    if number == 0 { format!("No {one}") } else { english::upper(&english::count(number, one, many)) }
}
