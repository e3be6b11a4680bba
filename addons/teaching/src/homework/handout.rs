//! Builds the *handout*: the students' copy of a homework file, without the solutions or anything that reveals them.
//!
//! A personal challenge has many *instances*, which differ in the simulation's random seed, and a student's ID selects
//! one. Finding usable seeds requires the solution, so the handout lists them.
//!
//! There are two phases: find one seed per instance, then assign a seed to each student on the class list, if there is
//! one. Two students whose IDs select the same instance would get the same run, so the second gets a spare seed.

use super::source::challenges;
use super::{Assignment, HandoutError, Instances, Source, Student, words};
use crate::collection::Part;
use consensus_engine::learning::challenge::{SOLUTION_FIELDS, Solution};
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, grade};
use consensus_simulation::scenario::{Scenario, json};
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A handout under construction. The search for seeds can take seconds, so call [`Handout::advance`] until it is done.
#[derive(Clone, Debug, PartialEq)]
pub struct Handout {
    json: Value,
    entries: Vec<ChallengeEntry>,
    /// The students on the class list. Empty if there is no list.
    class: Vec<Student>,
    /// Whether the file has a challenge or a practice set.
    has_assignments: bool,
}

/// One challenge of the handout, and the state of the search for its seeds.
#[derive(Clone, Debug, PartialEq)]
struct ChallengeEntry {
    challenge: Rc<Challenge>,
    instances: Option<Instances>,
    /// The seed of each instance searched so far. `None` means that the instance falls back to the author's seed.
    seeds: Vec<Option<u64>>,
    /// The seeds assigned to students so far, in the order of the class list.
    class_seeds: Vec<u64>,
    /// The seed last assigned to a student, by instance index. `None` means that the instance has run out of seeds.
    last_assigned: BTreeMap<u64, Option<u64>>,
}

impl Handout {
    /// Starts building a handout. Fails if a reference solution does not solve its challenge.
    pub fn begin(source: &Source) -> Result<Handout, HandoutError> {
        let mut entries = Vec::new();
        for assignment in &source.assignments {
            let Assignment::Challenge(challenge) = assignment else { continue };
            if !challenge.handout && matches!(challenge.solution, Solution::Steps(_)) {
                let solved =
                    challenge.solved().map_err(|cause| HandoutError::Solution { id: challenge.id.clone(), cause })?;
                if let Some(reason) = grade(challenge, &solved).reasons.first() {
                    return Err(HandoutError::Unsolved { id: challenge.id.clone(), reason: reason.sentence.clone() });
                }
            }
            let instances = if challenge.handout { None } else { Instances::of(challenge) };
            entries.push(ChallengeEntry {
                challenge: challenge.clone(),
                instances,
                seeds: Vec::new(),
                class_seeds: Vec::new(),
                last_assigned: BTreeMap::new(),
            });
        }
        Ok(Handout {
            json: source.json.clone(),
            entries,
            class: Vec::new(),
            has_assignments: !source.assignments.is_empty(),
        })
    }

    /// Sets the students who should each get a different seed. Keeps the instances that have already been found.
    pub fn set_class(&mut self, students: Vec<Student>) {
        self.class = students;
        for entry in &mut self.entries {
            entry.class_seeds.clear();
            entry.last_assigned.clear();
        }
    }

    /// Returns whether students get different runs, so that a class list has an effect.
    pub(crate) fn has_instances(&self) -> bool {
        self.entries.iter().any(|entry| entry.seed_count() > 0)
    }

    /// Finds the next instance. Returns false if all have been found.
    pub fn advance(&mut self) -> bool {
        self.advance_on(1)
    }

    /// Finds the next instances, one on each of up to `threads` threads. Returns false if all have been found.
    pub fn advance_on(&mut self, threads: usize) -> bool {
        self.entries.iter_mut().any(|entry| entry.advance(threads, &self.class))
    }

    /// Returns the completed and the total number of steps. A challenge takes one step per instance and per student.
    pub fn progress(&self) -> (usize, usize) {
        let mut completed = 0;
        let mut total = 0;
        for entry in self.entries.iter().filter(|entry| entry.seed_count() > 0) {
            completed += entry.seeds.len() + entry.class_seeds.len();
            total += entry.seed_count() + self.class.len();
        }
        (completed, total)
    }

    /// Serializes the handout as JSON. Call this after all instances have been found.
    pub fn text(&self, keep_hints: bool) -> String {
        let mut file = self.json.clone();
        for (json, entry) in challenges(&mut file).into_iter().zip(&self.entries) {
            if !entry.challenge.handout
                && let Some(fields) = json.as_object_mut()
            {
                *fields = entry.handout_fields(fields, keep_hints, &self.class);
            }
        }
        label_practice_sets(&mut file);
        file.as_object().map(json::file).unwrap_or_default()
    }

    /// Returns the notices that the lecturer should read before distributing the handout.
    pub fn notices(&self) -> Vec<String> {
        let mut notices = self.challenge_notices();
        if self.has_assignments {
            notices.push(words::CAN_BE_COMPUTED.to_owned());
        }
        let has_lessons = self.json.get("steps").is_some() || self.json.get("groups").is_some();
        if has_lessons {
            notices.push(words::LESSONS_STAY.to_owned());
        }
        notices
    }

    /// Returns the notices about individual challenges.
    pub(crate) fn challenge_notices(&self) -> Vec<String> {
        self.entries.iter().flat_map(|entry| entry.notices(!self.class.is_empty())).collect()
    }
}

/// Labels each practice set in `file` as a students' copy, for which no solution is printed.
pub(crate) fn label_practice_sets(file: &mut Value) {
    let sets = if PracticeSet::resembles(file) { vec![file] } else { Part::Practice.items_mut(file) };
    for set in sets.into_iter().filter_map(Value::as_object_mut) {
        set.insert("handout".to_owned(), true.into());
    }
}

impl ChallengeEntry {
    /// Returns the number of seeds that the handout lists.
    fn seed_count(&self) -> usize {
        match &self.instances {
            Some(instances) if instances.shared().is_none() => instances.count() as usize,
            _ => 0,
        }
    }

    /// Finds the next seeds or, once all are found, assigns one to the next student. Returns false if no work is left.
    fn advance(&mut self, threads: usize, class: &[Student]) -> bool {
        let Some(instances) = &self.instances else { return false };
        let total = self.seed_count() as u64;
        if total == 0 {
            return false;
        }
        let found = self.seeds.len() as u64;
        if found >= total {
            let Some(student) = class.get(self.class_seeds.len()) else { return false };
            self.assign_seed(student);
        } else if threads > 1 {
            let batch = found..total.min(found + threads as u64);
            self.seeds.extend(instances.seeds_in_parallel(batch));
        } else {
            self.seeds.push(instances.seed(found));
        }
        true
    }

    /// Returns the challenge's JSON fields for the handout, given the `original` fields from the lecturer's file.
    fn handout_fields(&self, original: &Map<String, Value>, keep_hints: bool, class: &[Student]) -> Map<String, Value> {
        let mut fields = Map::new();
        for (name, value) in original {
            let is_hint = matches!(name.as_str(), "hint" | "hints");
            let concerns_solution = SOLUTION_FIELDS.contains(&name.as_str()) || name == "withhold_solution";
            if !concerns_solution && (keep_hints || !is_hint) {
                fields.insert(name.clone(), value.clone());
            }
        }
        // The scenario's name, title, description and variant could reveal the solution, so inline it without them.
        let authored = &self.challenge.scenario;
        let mut scenario = Scenario { title: String::new(), watch: String::new(), ..authored.clone() };
        scenario.hide_variant();
        fields.insert("scenario".to_owned(), scenario.to_value());
        fields.insert("handout".to_owned(), true.into());
        if !self.seeds.is_empty() {
            fields.insert("seeds".to_owned(), self.seeds.iter().map(|seed| seed.unwrap_or(authored.seed)).collect());
        }
        if let Some(instances) = &self.instances {
            // Seeds are assigned to the IDs on the list. Unless those are e-mail addresses, replace the default prompt,
            // which asks for one.
            if self.challenge.personal.as_ref().is_some_and(|personal| personal.student_id.is_none())
                && class.first().is_some_and(|student| !student.id().contains('@'))
            {
                fields.insert("student_id".to_owned(), words::LISTED_ID.into());
            }
            // List only students whose seed differs from their default. Sorting by hash hides the class list's order.
            let mut overrides: BTreeMap<String, u64> = BTreeMap::new();
            for (student, &seed) in class.iter().zip(&self.class_seeds) {
                if seed != self.instance_seed(instances.index_of(student)) {
                    overrides.insert(instances.hashed_id(student), seed);
                }
            }
            if !overrides.is_empty() {
                fields.insert("class_seeds".to_owned(), overrides.into_iter().collect());
            }
        }
        fields
    }

    /// Returns the seed of an instance, falling back to the author's seed.
    fn instance_seed(&self, index: u64) -> u64 {
        self.seeds[index as usize].unwrap_or(self.challenge.scenario.seed)
    }

    /// Assigns `student` the seed of their instance, or a spare seed if a classmate already has that one.
    fn assign_seed(&mut self, student: &Student) {
        let Some(instances) = &self.instances else { return };
        let index = instances.index_of(student);
        let seed = match self.last_assigned.get(&index) {
            Some(last) => last.and_then(|last| instances.spare_seed(student, last)),
            None => self.seeds[index as usize],
        };
        self.last_assigned.insert(index, seed);
        self.class_seeds.push(seed.unwrap_or(self.instance_seed(index)));
    }

    /// Returns whether the author's own texts contain the name or the rule of the broken variant.
    fn names_variant(&self) -> bool {
        let Challenge { id, title, mission, scenario, .. } = &*self.challenge;
        let texts = format!("{id}\n{title}\n{mission}").to_lowercase();
        let variants = scenario.protocol.variants.iter().filter(|variant| variant.id == scenario.variant_id());
        variants
            .flat_map(|variant| [variant.id, variant.title, variant.rule])
            .any(|name| texts.contains(&name.to_lowercase()))
    }

    fn notices(&self, has_class: bool) -> Vec<String> {
        let impossible = matches!(self.challenge.solution, Solution::Impossible { .. });
        let summary = match &self.instances {
            None if self.challenge.handout => words::ALREADY_A_HANDOUT.to_owned(),
            None => words::NOT_PERSONAL.to_owned(),
            Some(instances) => match instances.shared() {
                Some(cause) => words::shared(cause),
                None => words::instances(self.seeds.iter().flatten().count(), self.seeds.len(), !impossible),
            },
        };
        let mut notices = vec![summary];
        if has_class && self.seed_count() > 0 {
            let distinct_seeds = BTreeSet::from_iter(&self.class_seeds).len();
            notices.push(words::class_instances(distinct_seeds, self.class_seeds.len()));
        }
        if self.names_variant() {
            notices.push(words::NAMES_VARIANT.to_owned());
        }
        if impossible {
            notices.push(words::CLAIMS.to_owned());
        }
        notices.iter().map(|notice| format!("“{}” {notice}", self.challenge.title)).collect()
    }
}
