//! Defines challenges, reads them from JSON, and enforces their limits.
//!
//! In a challenge, a learner takes control of a simulated run and tries to reach a goal by *interventions*, such as
//! crashing a node or dropping a message. Some goals are impossible, and the learner wins by saying so. A *handout* is
//! the students' copy of a challenge, without the solution.

use super::error::{DocumentError, DocumentProblem, SolutionError};
use super::help::Help;
use super::personal::Personal;
use super::{
    EXPECTED_ID, MAX_FEEDBACK_CHARS, MAX_TITLE_CHARS, open_versioned, parse_id, parse_json, read_array,
    read_optional_array, read_scenario, read_text, solution,
};
use crate::session::{ScriptError, Session};
use consensus_checker::checker::request::CheckRequest;
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::fields::{FieldError, Object, list};
use consensus_simulation::scenario::json::{Path, is_word, unsigned};
use consensus_simulation::scenario::{
    Action, Condition, Intervention, Recording, Scenario, Scheduler, Step, Verb, bounds, parse,
};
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

/// The fields that hold the solution or give it away. A handout has none of them.
pub const SOLUTION_FIELDS: &[&str] = &["solution", "impossible", "why", "rules", "dead_ends", "after"];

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

/// The name of the [`Counter`] for crashes.
const CRASH_COUNTER: &str = "crashes";

/// The number of protocol rules among which a learner picks the one that a broken variant omits.
const RULE_CHOICES: usize = 4;

/// A goal that a learner must reach in a scenario, using only the allowed interventions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// The permanent identifier.
    pub id: String,
    /// The title shown to learners.
    pub title: String,
    /// What to do, in one or two sentences.
    pub mission: String,
    /// The run in which a person intervenes.
    pub scenario: Scenario,
    /// The verbs that are allowed.
    pub allow: Vec<&'static str>,
    /// The limits on the learner's interventions.
    pub limits: Limits,
    /// The assumptions that must not break.
    pub keep: Vec<Assumption>,
    /// Another run, which must look the same to one node.
    pub twin: Option<Twin>,
    /// If set, the learner's faults are replayed on all majority-based log protocols, and the longest stalls of two of
    /// them must differ by at least this many µs.
    pub apart_us: Option<u64>,
    /// What must hold at the end of the recording. Its durations count from the moment at which a person takes over.
    pub goal: Condition,
    /// How the challenge is won.
    pub solution: Solution,
    /// In a run of a broken variant: four rules, of which the first is the missing one. Otherwise empty.
    pub rules: Vec<String>,
    /// In an impossible challenge: explanations to choose from, of which the first is right. It can be empty.
    pub why: Vec<Explanation>,
    /// The first hint. It can be empty.
    pub hint: String,
    /// All hints, and the other help for a person who is stuck.
    pub help: Help,
    /// The takeaway, in a sentence or two, shown once the challenge is solved.
    pub after: String,
    /// The instances, if each student gets a personal one.
    pub personal: Option<Personal>,
    /// Whether this is a handout, which does not say how it is won, or whether it can be. Its `solution` has no steps.
    pub handout: bool,
}

/// A right or wrong reason why a challenge is impossible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The reason as it is offered to the learner.
    pub text: String,
    /// The reply to a person who chose it.
    pub reveal: String,
}

/// The limits of a challenge; `None` is no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of interventions.
    pub interventions: Option<usize>,
    /// The maximum number of crashes.
    pub crashes: Option<usize>,
    /// The longest time that a message can be in flight, µs.
    pub late_us: Option<u64>,
}

/// A second run of the same scenario, which one node must be unable to distinguish from the learner's run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Twin {
    /// The node that must observe the same events in both runs.
    pub node: NodeId,
    /// The scenario with the steps of the other run.
    pub scenario: Scenario,
}

/// How a challenge is won.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solution {
    /// These steps reach the goal. There can be other ways.
    Steps(Vec<Step>),
    /// No run reaches the goal, and a person wins by claiming so. `request` is the question for the checker, the text
    /// that `CheckRequest::try_from_json` reads.
    Impossible { request: String },
}

/// How much of a limit is used: "crashes 0 of 1".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counter {
    /// What is counted.
    pub name: &'static str,
    /// How many there are.
    pub used: usize,
    /// How many are allowed.
    pub most: usize,
}

impl Challenge {
    /// Reads a challenge. The error is one sentence that begins with the field's path.
    pub fn try_from_json(text: &str) -> Result<Challenge, DocumentError> {
        Challenge::read(&parse_json(text)?)
    }

    pub(super) fn read(json: &Value) -> Result<Challenge, DocumentError> {
        let object = open_versioned(json, &Path::Root("the challenge"))?;
        object.try_check("a challenge", FIELDS)?;
        let scenario = read_scenario(&object)?.ok_or_else(|| object.missing("scenario", "a scenario"))?;
        let goal = super::read_condition(&object, "goal", scenario.nodes)?;
        let mut help = Help::read(&object, scenario.nodes)?;
        if object.get("hint").is_some() {
            help.hints.insert(0, read_text(&object, "hint", MAX_FIRST_HINT_CHARS)?);
        }
        let handout = object.try_optional("handout", "true or false", Value::as_bool)?.unwrap_or(false);
        if handout && let Some(field) = SOLUTION_FIELDS.iter().find(|field| object.get(field).is_some()) {
            return Err(object.field_error(field, DocumentProblem::SolutionInHandout).into());
        }
        help.withhold_solution |= handout;
        let challenge = Challenge {
            id: object.try_required("id", EXPECTED_ID, parse_id)?,
            title: read_text(&object, "title", MAX_TITLE_CHARS)?,
            mission: read_text(&object, "mission", MAX_MISSION_CHARS)?,
            allow: read_allowed_verbs(&object)?,
            limits: read_limits(&object)?,
            keep: read_kept_assumptions(&object)?,
            twin: read_twin(&object, &scenario)?,
            apart_us: object.try_integer("apart_ms", "a number of milliseconds", 1, bounds::AT_MS)?.map(|ms| ms * 1000),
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
            Scheduler::Manual => self.try_open()?.world().now().next_multiple_of(1000),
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

    /// Returns the same challenge with another seed.
    pub fn with_seed(&self, seed: u64) -> Challenge {
        let mut other = self.clone();
        other.scenario.seed = seed;
        if let Some(twin) = &mut other.twin {
            twin.scenario.seed = seed;
        }
        other
    }

    /// Returns whether interventions of this kind are allowed.
    pub fn allows(&self, action: &Action) -> bool {
        self.allow.contains(&verb(action))
    }

    /// Returns why `action` is not allowed after `interventions`, or `None` if it is.
    pub fn refuses(&self, action: &Action, interventions: &[Intervention]) -> Option<String> {
        if !self.allows(action) {
            let verb = verb(action);
            return Some(format!("{verb} is not allowed in this challenge; allowed: {}", list(&self.allow)));
        }
        let is_crash = matches!(action, Action::Step(Verb::Crash { .. }));
        let is_exhausted =
            |counter: &Counter| counter.used >= counter.most && (counter.name != CRASH_COUNTER || is_crash);
        if let Some(Counter { name, most, .. }) = self.counters(interventions).into_iter().find(is_exhausted) {
            return Some(format!("the limit of this challenge is reached: {name}, {most} of {most}"));
        }
        let max_delay_us = self.limits.late_us?;
        if added_delay_us(action) <= max_delay_us {
            return None;
        }
        Some(format!("a message can be in flight for at most {} ms in this challenge", max_delay_us / 1000))
    }

    /// Returns the earliest event at which the learner may intervene. This is 0, unless a time window of the goal
    /// begins when the challenge opens: then the learner may not rewind and change earlier events.
    pub fn first_move(&self) -> u32 {
        let opening = self.scenario.opens_at_us.unwrap_or(0);
        let begins_at_opening = |part: &Condition| match part {
            Condition::Over { from_us, .. } | Condition::Lasting { from_us, .. } => {
                *from_us == opening && part.looks_back()
            }
            _ => false,
        };
        if opening == 0 || !self.goal.parts().into_iter().any(begins_at_opening) {
            return 0;
        }
        Session::try_new(self.scenario.clone()).map_or(0, |mut session| {
            session.advance(opening - 1);
            session.world().events()
        })
    }

    /// Says why an intervention before [`Challenge::first_move`] does not count.
    pub fn too_early(&self) -> String {
        let opens = self.scenario.opens_at_us.unwrap_or(0) / 1000;
        format!("moves begin at {opens} ms, when the challenge opens")
    }

    /// Returns how much of the limits on interventions and crashes `interventions` use.
    pub fn counters(&self, interventions: &[Intervention]) -> Vec<Counter> {
        let crashes =
            interventions.iter().filter(|intervention| matches!(intervention.action, Action::Step(Verb::Crash { .. })));
        let counters = [
            ("interventions", interventions.len(), self.limits.interventions),
            (CRASH_COUNTER, crashes.count(), self.limits.crashes),
        ];
        counters.into_iter().filter_map(|(name, used, most)| Some(Counter { name, used, most: most? })).collect()
    }

    /// Returns the run at the time at which the learner takes control.
    pub fn try_open(&self) -> Result<Session, SettingsError> {
        let mut session = Session::try_new(self.scenario.clone())?;
        match self.scenario.network.scheduler {
            Scheduler::Manual => session.run_pending_events(),
            Scheduler::Random | Scheduler::Adversary => session.advance(self.scenario.opens_at_us.unwrap_or(0)),
        }
        Ok(session)
    }

    /// Returns a recording of the reference solution, up to the moment at which it reaches the goal.
    pub fn try_solved(&self) -> Result<Recording, SolutionError> {
        if self.handout {
            return Err(SolutionError::Handout);
        }
        let Solution::Steps(steps) = &self.solution else {
            return Err(SolutionError::Impossible);
        };
        let mut session = Session::try_new(self.scenario.clone())?;
        solution::try_play(&mut session, steps)?;
        session.run_until(self.goal.clone());
        Ok(session.recording())
    }

    /// Checks that the reference solution passes through none of the author's dead ends. The error names the field.
    pub fn try_check_dead_ends(&self) -> Result<(), SolutionError> {
        if self.help.dead_ends.is_empty() || matches!(self.solution, Solution::Impossible { .. }) {
            return Ok(());
        }
        let mut session =
            Session::try_with(self.scenario.clone(), self.try_solved()?.interventions, Default::default())?;
        session.run_until(self.goal.clone());
        self.help.try_check(self.try_open()?.world().events(), session.world())
    }

    /// Returns a scenario in which the correct protocol goes through the same steps as `recording`. A step that is
    /// impossible there is left out.
    pub fn try_on_correct_protocol(recording: Recording) -> Result<Scenario, ScriptError> {
        let mut scenario = Session::try_as_scenario(recording)?;
        scenario.variant = "correct";
        // The text that says what to watch for describes the broken variant.
        scenario.watch.clear();
        scenario.script.iter_mut().for_each(|step| step.optional = true);
        Ok(scenario)
    }
}

/// Returns the entry of `allow` that permits `action`.
pub fn verb(action: &Action) -> &'static str {
    match action {
        Action::DeliverMessage { .. } => "deliver",
        Action::HoldMessage { .. } | Action::ReleaseMessage { .. } => "hold",
        Action::DelayMessage { .. } => "delay",
        Action::DuplicateMessage { .. } => "duplicate",
        Action::DropMessage { .. } => "drop",
        Action::TakeOver { .. } => "take-over",
        Action::Step(verb) => match verb {
            Verb::Propose { .. } | Verb::ProposeOnce { .. } => "propose",
            Verb::Crash { .. } => "crash",
            Verb::Restart { .. } => "restart",
            Verb::Pause { .. } => "pause",
            Verb::Resume { .. } => "resume",
            Verb::Partition { .. } => "partition",
            Verb::Heal => "heal",
            Verb::Cut { .. } => "cut",
            Verb::Join { .. } => "join",
            Verb::Drop { .. } => "drop",
            Verb::Duplicate { .. } => "duplicate",
            Verb::Delay { .. } => "delay",
            Verb::Slow { .. } | Verb::SlowLink { .. } => "slow",
            Verb::Skew { .. } => "skew",
            Verb::Destabilize(_) => "destabilize",
            Verb::Stabilize => "stabilize",
            Verb::StartAdversary => "start-adversary",
            Verb::StopAdversary => "stop-adversary",
            Verb::Deliver { .. } => "deliver",
            Verb::Fire { .. } => "fire",
            Verb::Settle => "settle",
            Verb::Expect { .. } => "expect",
        },
    }
}

/// Returns the delay that an action adds to a message, µs.
fn added_delay_us(action: &Action) -> u64 {
    match action {
        Action::DelayMessage { by_us, .. }
        | Action::Step(Verb::Delay { by_us, .. } | Verb::Slow { by_us, .. } | Verb::SlowLink { by_us, .. }) => *by_us,
        _ => 0,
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
    let object = Object::try_open(json, &path, "limits", &["interventions", "crashes", "late_ms"])?;
    let read_limit =
        |name| Ok::<_, FieldError>(object.try_integer(name, "a number", 0, MAX_LIMIT)?.map(|limit| limit as usize));
    Ok(Limits {
        interventions: read_limit("interventions")?,
        crashes: read_limit("crashes")?,
        late_us: object.try_integer("late_ms", "a number of milliseconds", 1, bounds::DELAY_MS)?.map(|ms| ms * 1000),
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
    let object = Object::try_open(json, &path, "twin", &["node", "script"])?;
    let last = u64::from(scenario.nodes) - 1;
    let node = object.try_required("node", format!("a node from 0 to {last}"), |json| unsigned(json, 0, last))?;
    let steps =
        parse::steps(object.try_required("script", "an array of steps", Some)?, &object.path_of("script"), scenario)?;
    let script = scenario.script.iter().cloned().chain(steps).collect();
    let scenario =
        Scenario { script, ..scenario.clone() }.try_checked().map_err(|error| DocumentError::nested(&path, error))?;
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
            Object::try_open(json, &path, "impossible", &fields)?;
            let mut request = json.clone();
            request["properties"] = [name.text()].into_iter().collect();
            let request = request.to_string();
            CheckRequest::try_from_json(&request, scenario).map_err(DocumentError::SearchBounds)?;
            Ok(Solution::Impossible { request })
        }
        _ => Err(challenge.expected("solution", "either solution or impossible").into()),
    }
}

fn read_explanations(challenge: &Object<'_>) -> Result<Vec<Explanation>, DocumentError> {
    let explanations = read_optional_array(challenge, "why", "an array of reasons", |json, path| {
        let reason = Object::try_open(json, path, "a reason", &["text", "reveal"])?;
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
