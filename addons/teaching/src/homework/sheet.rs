//! A student's answer sheet for a *practice set*, a multiple-choice quiz whose questions are generated from the
//! student's ID. The student submits the sheet as a link that encodes the set, the ID and the answers.

use super::Student;
use crate::practice::{Kind, Question};
use consensus_engine::learning::DocumentError;
use consensus_engine::learning::practice::PracticeSet;
use consensus_simulation::scenario::link::{self, Found};
use consensus_simulation::simulation::Random;
use serde_json::{Value, json};
use std::rc::Rc;

/// One student's answers to a practice set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    pub set: Rc<PracticeSet>,
    /// `None` until the student has entered an ID.
    pub student: Option<Student>,
    /// For each question, a bitmask of the selected choices, or `None` if it is unanswered.
    pub answers: Vec<Option<u64>>,
}

impl Sheet {
    /// Returns a sheet without answers.
    pub fn new(set: Rc<PracticeSet>, student: Option<Student>) -> Sheet {
        Sheet { answers: vec![None; set.questions.len()], set, student }
    }

    /// Decodes a sheet. Returns `None` if the link is damaged or holds no sheet, and an error if its set is invalid.
    pub fn from_link(link: &Found) -> Option<Result<Sheet, DocumentError>> {
        let json = link::unpack(link)?;
        let set = PracticeSet::read(json.get("practice")?);
        Some(set.map(|set| Sheet::from_payload(set, &json)))
    }

    /// Builds a sheet for `set` from the other fields of a link's JSON payload.
    fn from_payload(mut set: PracticeSet, json: &Value) -> Sheet {
        set.student_id = json["student_id"].as_str().map(str::to_owned);
        let student = json["student"].as_str().and_then(|id| Student::new(id).ok());
        let mut sheet = Sheet::new(Rc::new(set), student);
        for (index, answer) in sheet.answers.iter_mut().enumerate() {
            *answer = json["answers"][index].as_u64();
        }
        sheet
    }

    /// Encodes the sheet as a URL fragment, including the `#`. It contains the set, so any copy of the site can open
    /// it.
    pub fn link(&self) -> String {
        // Earlier releases reject `student_id` inside the set, but ignore it at the top level.
        let mut set = (*self.set).clone();
        let id_prompt = set.student_id.take();
        let mut json = json!({"practice": set.to_value()});
        if let Some(id_prompt) = id_prompt {
            json["student_id"] = id_prompt.into();
        }
        if let Some(student) = &self.student {
            json["student"] = student.id().into();
            json["answers"] = self.answers.iter().map(|answer| answer.map_or(Value::Null, Value::from)).collect();
        }
        link::pack(&json)
    }

    /// Returns whether the sheet has the ID and the questions of `set`. The title and the pass mark may differ.
    pub fn belongs_to(&self, set: &PracticeSet) -> bool {
        self.set.id == set.id && self.set.questions == set.questions
    }

    /// Generates the student's question at `index`. Returns `None` if there is no such question or no student yet.
    pub fn question(&self, index: usize) -> Option<Question> {
        let kind = Kind::find(self.set.questions.get(index)?)?;
        let student_seed = self.student.as_ref()?.stable_hash(&self.set.id);
        let mut seeds = Random::stream(student_seed, index as u64);
        // A few seeds generate no question, so retry until one does.
        std::iter::repeat_with(|| seeds.word()).find_map(|seed| kind.question(seed))
    }

    /// Returns a copy of the sheet with the correct answers filled in.
    pub(crate) fn solved(&self) -> Sheet {
        let bitmask = |question: Question| question.answer.iter().map(|choice| 1 << choice).sum();
        Sheet {
            answers: (0..self.answers.len()).map(|index| self.question(index).map(bitmask)).collect(),
            ..self.clone()
        }
    }

    /// Returns the indexes of the questions whose answer is wrong or missing.
    pub fn wrong(&self) -> Vec<usize> {
        let correct = self.solved().answers;
        (0..correct.len())
            .filter(|index| correct[*index].is_none() || self.answers[*index] != correct[*index])
            .collect()
    }
}
