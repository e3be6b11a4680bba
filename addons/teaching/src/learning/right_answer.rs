//! Computes the correct answers to a lesson's question, so that the page can highlight them after a wrong answer.

use super::words;
use consensus_engine::learning::lesson::{Answer, Answers, Question};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::World;

/// All right answers to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RightAnswer {
    /// Never empty. If the question asks for a moment of the run, only the earliest correct one is listed.
    pub answers: Vec<Answer>,
    /// The answers as text, such as "The right answer is: n2."
    pub sentence: String,
}

impl RightAnswer {
    /// Returns the right answers in the `world` in which the question is judged, or `None` if there are none.
    pub fn of(question: &Question, world: &World) -> Option<RightAnswer> {
        let answers = question.right_answers(world);
        let describe = |answer: &Answer| match (answer, &question.answers) {
            (Answer::Choice(index), Answers::Choices(choices)) => choices[*index].text.trim_end_matches('.').to_owned(),
            (Answer::Nodes(nodes), _) => words::in_order(nodes),
            (Answer::Moment(events), _) => {
                let last_event = world.trace().events.get(*events as usize - 1);
                words::moment(last_event.map_or(0, |event| event.at))
            }
            _ => format!("“{answer}”"),
        };
        let sentence = words::right_answers(&answers.iter().map(describe).collect::<Vec<_>>())?;
        Some(RightAnswer { answers, sentence })
    }

    /// Returns whether the choice at `index` is right.
    pub fn has_choice(&self, index: usize) -> bool {
        self.answers.contains(&Answer::Choice(index))
    }

    /// Returns whether the command with this value is right.
    pub fn has_command(&self, value: &str) -> bool {
        self.answers.iter().any(|answer| matches!(answer, Answer::Command(command) if command == value))
    }

    /// Returns the right nodes. If the question asks for an order, they are in that order.
    pub fn nodes(&self) -> Vec<NodeId> {
        let nodes = self.answers.iter().filter_map(|answer| match answer {
            Answer::Nodes(nodes) => Some(nodes),
            _ => None,
        });
        nodes.flatten().copied().collect()
    }
}
