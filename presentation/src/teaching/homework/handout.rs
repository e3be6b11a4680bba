//! The file that students get. It has no solution, and nothing that gives one away.

use super::source::challenges;
use super::{Assignment, Instances, Source, words};
use consensus_engine::learning::challenge::{SOLUTION_FIELDS, Solution};
use consensus_engine::learning::{Challenge, grade};
use consensus_engine::scenario::{Scenario, json};
use serde_json::{Map, Value};
use std::rc::Rc;

/// A handout. Finding the personal instances can take seconds, so it is made in steps.
#[derive(Clone, Debug, PartialEq)]
pub struct Handout {
    json: Value,
    parts: Vec<Part>,
}

/// A challenge of a handout.
#[derive(Clone, Debug, PartialEq)]
struct Part {
    challenge: Rc<Challenge>,
    instances: Option<Instances>,
    /// The seeds that have been found so far.
    seeds: Vec<Option<u64>>,
}

impl Handout {
    /// Checks that the solutions meet their challenges, and begins the handout. An error is one sentence.
    pub fn begin(source: &Source) -> Result<Handout, String> {
        let mut parts = Vec::new();
        for assignment in &source.assignments {
            let Assignment::Challenge(challenge) = assignment else { continue };
            if !challenge.handout && matches!(challenge.solution, Solution::Steps(_)) {
                let solved = challenge.solved().map_err(|sentence| format!("{}: {sentence}", challenge.id))?;
                if let Some(reason) = grade(challenge, &solved).reasons.first() {
                    return Err(words::unsolved(&challenge.id, &reason.sentence));
                }
            }
            let instances = Instances::of(challenge).filter(|_| !challenge.handout);
            parts.push(Part { challenge: challenge.clone(), instances, seeds: Vec::new() });
        }
        Ok(Handout { json: source.json.clone(), parts })
    }

    /// Finds the next instance. Returns false if all have been found.
    pub fn advance(&mut self) -> bool {
        let Some(part) = self.parts.iter_mut().find(|part| part.seeds.len() < part.wanted()) else { return false };
        part.seeds.push(part.instances.as_ref().and_then(|instances| instances.seed(part.seeds.len() as u64)));
        true
    }

    /// Returns the number of instances that have been found, and the number of all.
    pub fn progress(&self) -> (usize, usize) {
        self.parts.iter().fold((0, 0), |(found, all), part| (found + part.seeds.len(), all + part.wanted()))
    }

    /// Returns the text of the file, once all instances have been found. It keeps the `hints` only if asked to.
    pub fn text(&self, hints: bool) -> String {
        let mut file = self.json.clone();
        for (json, part) in challenges(&mut file).into_iter().zip(&self.parts) {
            if let (Some(fields), false) = (json.as_object_mut(), part.challenge.handout) {
                *fields = part.fields(fields, hints);
            }
        }
        file.as_object().map(json::file).unwrap_or_default()
    }

    /// Returns the sentences that the lecturer should read before handing it out.
    pub fn notices(&self) -> Vec<String> {
        let mut notices: Vec<String> = self.parts.iter().flat_map(Part::notices).collect();
        if self.json.get("steps").or(self.json.get("groups")).is_some() {
            notices.push(words::LESSONS_STAY.to_owned());
        }
        notices
    }
}

impl Part {
    /// Returns the number of seeds that the handout lists.
    fn wanted(&self) -> usize {
        self.instances.as_ref().filter(|it| it.shared().is_none()).map_or(0, |instances| instances.count() as usize)
    }

    /// Returns the fields of the handout, given those of the `full` challenge.
    fn fields(&self, full: &Map<String, Value>, hints: bool) -> Map<String, Value> {
        let mut fields = Map::new();
        for (name, value) in full {
            let is_hint = matches!(name.as_str(), "hint" | "hints");
            if !SOLUTION_FIELDS.contains(&name.as_str()) && name != "withhold_solution" && (hints || !is_hint) {
                fields.insert(name.clone(), value.clone());
            }
        }
        // The name of a scenario and its texts can tell what goes wrong in it.
        let own = &self.challenge.scenario;
        let scenario = Scenario { title: String::new(), watch: String::new(), ..own.clone() };
        fields.insert("scenario".to_owned(), scenario.to_value());
        fields.insert("handout".to_owned(), true.into());
        if !self.seeds.is_empty() {
            fields.insert("seeds".to_owned(), self.seeds.iter().map(|seed| seed.unwrap_or(own.seed)).collect());
        }
        fields
    }

    fn notices(&self) -> Vec<String> {
        let impossible = matches!(self.challenge.solution, Solution::Impossible { .. });
        let personal = match &self.instances {
            None if self.challenge.handout => words::ALREADY_A_HANDOUT.to_owned(),
            None => words::NOT_PERSONAL.to_owned(),
            Some(instances) => match instances.shared() {
                Some(cause) => words::shared(cause),
                None => words::instances(self.seeds.iter().flatten().count(), self.seeds.len(), !impossible),
            },
        };
        let notices = [Some(personal.as_str()), impossible.then_some(words::CLAIMS)];
        notices.into_iter().flatten().map(|notice| format!("“{}” {notice}", self.challenge.title)).collect()
    }
}
