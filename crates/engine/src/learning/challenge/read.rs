//! Reads and validates the JSON of a challenge: a goal that a learner must reach by intervening in a simulated run.
//! A *handout* is the students' copy of the file, without the solution.

use super::{Challenge, Explanation, Limits, SOLUTION_FIELDS, Solution, Twin};
use crate::learning::error::{DocumentError, DocumentProblem};
use crate::learning::help::Help;
use crate::learning::personal::Personal;
use crate::learning::{
    EXPECTED_ID, MAX_FEEDBACK_CHARS, MAX_TITLE_CHARS, open_versioned, parse_id, parse_json, read_array, read_condition,
    read_optional_array, read_scenario, read_text,
};
use consensus_checker::checker::request::CheckRequest;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::fields::{FieldError, Object, list};
use consensus_simulation::scenario::json::{Path, is_word, unsigned};
use consensus_simulation::scenario::{Condition, Scenario, Scheduler, bounds, parse};
use serde_json::Value;

const FIELDS: &[&str] = &[
    "$schema",
    "version",
    "id",
    "title",
    "mission",
    "scenario",
    "allow",
    "limits",
    "keep",
    "twin",
    "apart_ms",
    "goal",
    "solution",
    "impossible",
    "why",
    "rules",
    "hint",
    "hints",
    "withhold_solution",
    "dead_ends",
    "after",
    "personal",
    "student_id",
    "handout",
    "seeds",
    "class_seeds",
];

/// The valid entries of `allow`: the script verbs that a learner can use, and `hold`, which keeps a message in flight
/// until it is released.
const VERBS: &[&str] = &[
    "propose",
    "crash",
    "restart",
    "pause",
    "resume",
    "partition",
    "heal",
    "cut",
    "join",
    "drop",
    "duplicate",
    "delay",
    "hold",
    "slow",
    "skew",
    "deliver",
    "fire",
    "settle",
];

const MAX_MISSION_CHARS: usize = 300;
const MAX_FIRST_HINT_CHARS: usize = 200;
const MAX_REASON_CHARS: usize = 200;
/// The largest value of a limit on interventions or crashes.
const MAX_LIMIT: u64 = 1000;

/// The number of protocol rules among which a learner picks the one that a broken variant omits.
const RULE_CHOICES: usize = 4;

impl Challenge {
    /// Reads a challenge. The error is one sentence that begins with the field's path.
    pub fn from_json(text: &str) -> Result<Challenge, DocumentError> {
        Challenge::read(&parse_json(text)?)
    }

    pub(in crate::learning) fn read(json: &Value) -> Result<Challenge, DocumentError> {
        let object = open_versioned(json, &Path::Root("the challenge"))?;
        object.check("a challenge", FIELDS)?;
        let scenario = read_scenario(&object)?.ok_or_else(|| object.missing("scenario", "a scenario"))?;
        let goal = read_condition(&object, "goal", scenario.nodes)?;

        let mut help = Help::read(&object, scenario.nodes)?;
        if object.get("hint").is_some() {
            help.hints.insert(0, read_text(&object, "hint", MAX_FIRST_HINT_CHARS)?);
        }

        let handout = object.optional("handout", "true or false", Value::as_bool)?.unwrap_or(false);
        if handout && let Some(field) = SOLUTION_FIELDS.iter().find(|field| object.get(field).is_some()) {
            return Err(object.field_error(field, DocumentProblem::SolutionInHandout).into());
        }
        help.withhold_solution |= handout;

        let challenge = Challenge {
            id: object.required("id", EXPECTED_ID, parse_id)?,
            title: read_text(&object, "title", MAX_TITLE_CHARS)?,
            mission: read_text(&object, "mission", MAX_MISSION_CHARS)?,
            allow: read_allowed_verbs(&object)?,
            limits: read_limits(&object)?,
            keep: read_kept_assumptions(&object)?,
            twin: read_twin(&object, &scenario)?,
            apart_us: object.integer("apart_ms", "a number of milliseconds", 1, bounds::AT_MS)?.map(|ms| ms * 1000),
            solution: if handout { Solution::Steps(Vec::new()) } else { read_solution(&object, &scenario, &goal)? },
            rules: if handout { Vec::new() } else { read_rules(&object, &scenario)? },
            why: read_explanations(&object)?,
            hint: help.hints.first().cloned().unwrap_or_default(),
            help,
            after: if handout { String::new() } else { read_text(&object, "after", MAX_FEEDBACK_CHARS)? },
            personal: Personal::read(&object, handout)?,
            handout,
            scenario,
            goal,
        };
        challenge.with_durations_from_opening()
    }

    /// Makes the `for_ms` durations count from the opening, the time at which the learner takes control. Fails if a
    /// duration no longer fits into its time window.
    fn with_durations_from_opening(mut self) -> Result<Challenge, DocumentError> {
        let dead_ends = self.help.dead_ends.iter().map(|dead_end| &dead_end.when);
        if dead_ends.chain([&self.goal]).all(|condition| condition.duration_us().is_none()) {
            return Ok(self);
        }

        let opening = match self.scenario.network.scheduler {
            Scheduler::Manual => self.open()?.world().now().next_multiple_of(1000),
            Scheduler::Random | Scheduler::Adversary => self.scenario.opens_at_us.unwrap_or(0),
        };
        let dead_ends = self.help.dead_ends.iter_mut().map(|dead_end| ("dead_ends", &mut dead_end.when));
        for (field, condition) in dead_ends.chain([("goal", &mut self.goal)]) {
            if !condition.count_durations_from(opening) {
                let cause = DocumentProblem::DurationTooLong { opening_ms: opening / 1000 };
                return Err(FieldError::new(&Path::Root(field), cause).into());
            }
        }
        Ok(self)
    }
}

fn read_allowed_verbs(challenge: &Object<'_>) -> Result<Vec<&'static str>, DocumentError> {
    read_array(challenge, "allow", "an array of verbs", |json, path| {
        let verb = VERBS.iter().find(|verb| is_word(json, verb));
        verb.copied().ok_or_else(|| FieldError::unexpected(path, format_args!("one of {}", list(VERBS)), json).into())
    })
}

fn read_limits(challenge: &Object<'_>) -> Result<Limits, FieldError> {
    let Some(json) = challenge.get("limits") else { return Ok(Limits::default()) };
    let path = challenge.path_of("limits");
    let object = Object::open(json, &path, "limits", &["interventions", "crashes", "late_ms"])?;
    let read_limit =
        |name| Ok::<_, FieldError>(object.integer(name, "a number", 0, MAX_LIMIT)?.map(|limit| limit as usize));
    Ok(Limits {
        interventions: read_limit("interventions")?,
        crashes: read_limit("crashes")?,
        late_us: object.integer("late_ms", "a number of milliseconds", 1, bounds::DELAY_MS)?.map(|ms| ms * 1000),
    })
}

fn read_kept_assumptions(challenge: &Object<'_>) -> Result<Vec<Assumption>, DocumentError> {
    read_optional_array(challenge, "keep", "an array of assumptions", |json, path| {
        let found = Assumption::names().find(|(_, name)| is_word(json, name));
        let names: Vec<_> = Assumption::names().map(|(_, name)| name).collect();
        found
            .map(|(found, _)| found)
            .ok_or_else(|| FieldError::unexpected(path, format_args!("one of {}", list(&names)), json).into())
    })
}

fn read_twin(challenge: &Object<'_>, scenario: &Scenario) -> Result<Option<Twin>, DocumentError> {
    let Some(json) = challenge.get("twin") else { return Ok(None) };
    let path = challenge.path_of("twin");
    let object = Object::open(json, &path, "twin", &["node", "script"])?;
    let last = u64::from(scenario.nodes) - 1;
    let node = object.required("node", format!("a node from 0 to {last}"), |json| unsigned(json, 0, last))?;
    let steps =
        parse::steps(object.required("script", "an array of steps", Some)?, &object.path_of("script"), scenario)?;
    let script = scenario.script.iter().cloned().chain(steps).collect();
    let scenario =
        Scenario { script, ..scenario.clone() }.checked().map_err(|error| DocumentError::nested(&path, error))?;
    Ok(Some(Twin { node: NodeId(node as u8), scenario }))
}

fn read_solution(challenge: &Object<'_>, scenario: &Scenario, goal: &Condition) -> Result<Solution, DocumentError> {
    match (challenge.get("solution"), challenge.get("impossible")) {
        (Some(json), None) => Ok(Solution::Steps(parse::steps(json, &challenge.path_of("solution"), scenario)?)),
        (None, Some(json)) => {
            let Condition::Property { name, status: "violated" } = goal else {
                let expected = "a violated property, because the checker of an impossible challenge judges these";
                return Err(challenge.expected("goal", expected).into());
            };
            let path = challenge.path_of("impossible");
            let fields = ["crashes", "restarts", "lost_disks", "timeouts", "epochs", "states"];
            Object::open(json, &path, "impossible", &fields)?;
            let mut request = json.clone();
            request["properties"] = [name.text()].into_iter().collect();
            let request = request.to_string();
            CheckRequest::from_json(&request, scenario).map_err(DocumentError::SearchBounds)?;
            Ok(Solution::Impossible { request })
        }
        _ => Err(challenge.expected("solution", "either solution or impossible").into()),
    }
}

fn read_explanations(challenge: &Object<'_>) -> Result<Vec<Explanation>, DocumentError> {
    let explanations = read_optional_array(challenge, "why", "an array of reasons", |json, path| {
        let reason = Object::open(json, path, "a reason", &["text", "reveal"])?;
        Ok(Explanation {
            text: read_text(&reason, "text", MAX_REASON_CHARS)?,
            reveal: read_text(&reason, "reveal", MAX_FEEDBACK_CHARS)?,
        })
    })?;
    match explanations.len() {
        0 => Ok(explanations),
        _ if challenge.get("impossible").is_none() => {
            Err(challenge.field_error("why", DocumentProblem::UnexpectedReasons).into())
        }
        2..=5 => Ok(explanations),
        found => Err(challenge.invalid("why", "two to five reasons", found).into()),
    }
}

fn read_rules(challenge: &Object<'_>, scenario: &Scenario) -> Result<Vec<String>, DocumentError> {
    let broken = scenario.variant != "correct";
    match challenge.get("rules") {
        None if broken => Err(challenge.field_error("rules", DocumentProblem::MissingRules).into()),
        None => Ok(Vec::new()),
        Some(_) if !broken => Err(challenge.field_error("rules", DocumentProblem::UnexpectedRules).into()),
        Some(_) => {
            let rules = read_array(challenge, "rules", "four rules", |json, path| {
                json.as_str().map(str::to_owned).ok_or_else(|| FieldError::unexpected(path, "a sentence", json).into())
            })?;
            let found = rules.len();
            if found == RULE_CHOICES { Ok(rules) } else { Err(challenge.invalid("rules", RULE_CHOICES, found).into()) }
        }
    }
}
