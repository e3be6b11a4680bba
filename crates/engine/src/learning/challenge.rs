//! A challenge: a mission in a run, the interventions that are allowed, and a goal.

use super::help::Help;
use super::personal::Personal;
use super::{elements, id, optional_elements, scenario, solution, text, value, versioned};
use crate::session::Session;
use consensus_checker::checker::request::CheckRequest;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::fields::{Object, list, unexpected};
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

/// The words of `allow`: the verbs of a script that a person can use, and `hold` for a message that waits until it is
/// released.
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

/// The number of rules from which a person chooses the missing one.
const RULES: usize = 4;

/// A challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// Its name, which stays the same for ever.
    pub id: String,
    /// The title.
    pub title: String,
    /// What to do, in one or two sentences.
    pub mission: String,
    /// The run in which a person intervenes.
    pub scenario: Scenario,
    /// The verbs that are allowed.
    pub allow: Vec<&'static str>,
    /// How much of them is allowed.
    pub limits: Limits,
    /// The assumptions that must not break.
    pub keep: Vec<Assumption>,
    /// Another run, which must look the same to one node.
    pub twin: Option<Twin>,
    /// The same faults hit all protocols that replicate a log: by so much, µs, one of them must stand still for longer than
    /// another one.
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
    /// What the challenge shows, in a sentence or two for the time after it.
    pub after: String,
    /// The instances, if each student gets a personal one.
    pub personal: Option<Personal>,
    /// Whether this is a handout, which does not say how it is won, or whether it can be. Its `solution` has no steps.
    pub handout: bool,
}

/// A right or wrong reason why a challenge is impossible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The reason.
    pub text: String,
    /// The reply to a person who chose it.
    pub reveal: String,
}

/// The limits of a challenge; `None` is no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// Interventions in all.
    pub interventions: Option<usize>,
    /// Crashes among them.
    pub crashes: Option<usize>,
    /// The longest time that a message can be in flight, µs.
    pub late_us: Option<u64>,
}

/// Another run of the same scenario. A node must not be able to tell it from that of the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Twin {
    /// The node.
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
    /// that `CheckRequest::from_json` reads.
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
    pub fn from_json(text: &str) -> Result<Challenge, String> {
        Challenge::read(&value(text)?)
    }

    pub(super) fn read(json: &Value) -> Result<Challenge, String> {
        let object = versioned(json, &Path::Root("the challenge"))?;
        object.check(FIELDS, || format!("unknown field; a challenge has {}", list(FIELDS)))?;
        let scenario = scenario(&object)?.ok_or_else(|| object.says("scenario", "missing; expected a scenario"))?;
        let goal = super::read_condition(&object, "goal", scenario.nodes)?;
        let mut help = Help::read(&object, scenario.nodes)?;
        if object.get("hint").is_some() {
            help.hints.insert(0, text(&object, "hint", 200)?);
        }
        let handout = object.given("handout", "true or false", Value::as_bool)?.unwrap_or(false);
        if let Some(field) = SOLUTION_FIELDS.iter().find(|field| handout && object.get(field).is_some()) {
            return Err(object.says(field, "a handout does not have this field"));
        }
        help.withhold_solution |= handout;
        let challenge = Challenge {
            id: object.required("id", super::AN_ID, id)?,
            title: super::text(&object, "title", 60)?,
            mission: super::text(&object, "mission", 300)?,
            allow: allow(&object)?,
            limits: limits(&object)?,
            keep: keep(&object)?,
            twin: twin(&object, &scenario)?,
            apart_us: object.integer("apart_ms", "a number of milliseconds", 1, bounds::AT_MS)?.map(|ms| ms * 1000),
            solution: if handout { Solution::Steps(Vec::new()) } else { read_solution(&object, &scenario, &goal)? },
            rules: if handout { Vec::new() } else { rules(&object, &scenario)? },
            why: why(&object)?,
            hint: help.hints.first().cloned().unwrap_or_default(),
            help,
            after: if handout { String::new() } else { text(&object, "after", 400)? },
            personal: Personal::read(&object, handout)?,
            handout,
            scenario,
            goal,
        };
        challenge.with_durations_from_opening()
    }

    /// Lets durations count from the moment at which a person takes over. An error is one sentence.
    fn with_durations_from_opening(mut self) -> Result<Challenge, String> {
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
                let ms = opening / 1000;
                return Err(format!("{field}: for_ms does not fit between the opening at {ms} ms and to_ms"));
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
        let crash = matches!(action, Action::Step(Verb::Crash { .. }));
        let full = |counter: &Counter| counter.used >= counter.most && (counter.name != CRASHES || crash);
        if let Some(Counter { name, most, .. }) = self.counters(interventions).into_iter().find(full) {
            return Some(format!("the limit of this challenge is reached: {name}, {most} of {most}"));
        }
        let late = self.limits.late_us.filter(|most| delay(action) > *most)?;
        Some(format!("a message can be in flight for at most {} ms in this challenge", late / 1000))
    }

    /// Returns the number of events before which no intervention counts. That is 0, unless a window in the goal begins when
    /// the run opens: then nobody may go back and change what came before.
    pub fn first_move(&self) -> u32 {
        let opening = self.scenario.opens_at_us.unwrap_or(0);
        let begins_then = |part: &Condition| match part {
            Condition::Over { from_us, .. } | Condition::Lasting { from_us, .. } => {
                *from_us == opening && part.looks_back()
            }
            _ => false,
        };
        if opening == 0 || !self.goal.parts().into_iter().any(begins_then) {
            return 0;
        }
        Session::new(self.scenario.clone()).map_or(0, |mut session| {
            session.advance(opening - 1);
            session.world().events()
        })
    }

    /// Says why an intervention before [`Challenge::first_move`] does not count.
    pub fn too_early(&self) -> String {
        let opens = self.scenario.opens_at_us.unwrap_or(0) / 1000;
        format!("moves begin at {opens} ms, when the challenge opens")
    }

    /// Returns the limits on numbers, and how much of each is used by `interventions`.
    pub fn counters(&self, interventions: &[Intervention]) -> Vec<Counter> {
        let crashes = interventions.iter().filter(|done| matches!(done.action, Action::Step(Verb::Crash { .. })));
        let counters = [
            ("interventions", interventions.len(), self.limits.interventions),
            (CRASHES, crashes.count(), self.limits.crashes),
        ];
        counters.into_iter().filter_map(|(name, used, most)| Some(Counter { name, used, most: most? })).collect()
    }

    /// Returns the run at the moment at which a person takes over. An error is one sentence.
    pub fn open(&self) -> Result<Session, String> {
        let mut session = Session::new(self.scenario.clone())?;
        match self.scenario.network.scheduler {
            Scheduler::Manual => session.rest(),
            Scheduler::Random | Scheduler::Adversary => session.advance(self.scenario.opens_at_us.unwrap_or(0)),
        }
        Ok(session)
    }

    /// Returns a recording of the reference solution, up to the moment at which it reaches the goal.
    pub fn solved(&self) -> Result<Recording, String> {
        if self.handout {
            return Err("this is a students’ copy, so it has no solution".to_owned());
        }
        let Solution::Steps(steps) = &self.solution else {
            return Err("this challenge is impossible, so it has no solution".to_owned());
        };
        let mut session = Session::new(self.scenario.clone())?;
        solution::play(&mut session, steps)?;
        session.run_until(self.goal.clone());
        Ok(session.recording())
    }

    /// Checks that the reference solution passes through none of the author's dead ends. The error names the field.
    pub fn check_dead_ends(&self) -> Result<(), String> {
        if self.help.dead_ends.is_empty() || matches!(self.solution, Solution::Impossible { .. }) {
            return Ok(());
        }
        let mut session = Session::with(self.scenario.clone(), self.solved()?.interventions, Default::default())?;
        session.run_until(self.goal.clone());
        self.help.check(self.open()?.world().events(), session.world())
    }

    /// Returns a scenario in which the correct protocol goes through the same steps as `recording`. A step that is
    /// impossible there is left out.
    pub fn on_correct_protocol(recording: Recording) -> Result<Scenario, String> {
        let mut scenario = Session::as_scenario(recording)?;
        scenario.variant = "correct";
        // It was written about the broken variant.
        scenario.watch.clear();
        scenario.script.iter_mut().for_each(|step| step.optional = true);
        Ok(scenario)
    }
}

const CRASHES: &str = "crashes";

/// Returns the word in `allow` for an action.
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
fn delay(action: &Action) -> u64 {
    match action {
        Action::DelayMessage { by_us, .. }
        | Action::Step(Verb::Delay { by_us, .. } | Verb::Slow { by_us, .. } | Verb::SlowLink { by_us, .. }) => *by_us,
        _ => 0,
    }
}

fn allow(challenge: &Object<'_>) -> Result<Vec<&'static str>, String> {
    elements(challenge, "allow", "an array of verbs", |json, path| {
        let verb = VERBS.iter().find(|verb| is_word(json, verb));
        verb.copied().ok_or_else(|| unexpected(path, format_args!("one of {}", list(VERBS)), json))
    })
}

fn limits(challenge: &Object<'_>) -> Result<Limits, String> {
    let Some(json) = challenge.get("limits") else { return Ok(Limits::default()) };
    let path = challenge.path_of("limits");
    let object = Object::open(json, &path, "limits", &["interventions", "crashes", "late_ms"])?;
    let number = |name| Ok::<_, String>(object.integer(name, "a number", 0, 1000)?.map(|most| most as usize));
    Ok(Limits {
        interventions: number("interventions")?,
        crashes: number("crashes")?,
        late_us: object.integer("late_ms", "a number of milliseconds", 1, bounds::DELAY_MS)?.map(|ms| ms * 1000),
    })
}

fn keep(challenge: &Object<'_>) -> Result<Vec<Assumption>, String> {
    optional_elements(challenge, "keep", "an array of assumptions", |json, path| {
        let found = Assumption::names().find(|(_, name)| is_word(json, name));
        let names: Vec<_> = Assumption::names().map(|(_, name)| name).collect();
        found.map(|(found, _)| found).ok_or_else(|| unexpected(path, format_args!("one of {}", list(&names)), json))
    })
}

fn twin(challenge: &Object<'_>, scenario: &Scenario) -> Result<Option<Twin>, String> {
    let Some(json) = challenge.get("twin") else { return Ok(None) };
    let path = challenge.path_of("twin");
    let object = Object::open(json, &path, "twin", &["node", "script"])?;
    let last = u64::from(scenario.nodes) - 1;
    let node = object.required("node", format!("a node from 0 to {last}"), |json| unsigned(json, 0, last))?;
    let steps =
        parse::steps(object.required("script", "an array of steps", Some)?, &object.path_of("script"), scenario)?;
    let script = scenario.script.iter().cloned().chain(steps).collect();
    let scenario = Scenario { script, ..scenario.clone() };
    Ok(Some(Twin { node: NodeId(node as u8), scenario: scenario.checked().map_err(|why| format!("{path}: {why}"))? }))
}

fn read_solution(challenge: &Object<'_>, scenario: &Scenario, goal: &Condition) -> Result<Solution, String> {
    match (challenge.get("solution"), challenge.get("impossible")) {
        (Some(json), None) => Ok(Solution::Steps(parse::steps(json, &challenge.path_of("solution"), scenario)?)),
        (None, Some(json)) => {
            let Condition::Property { name, status: "violated" } = goal else {
                let expected =
                    "expected a violated property, because the checker of an impossible challenge judges these";
                return Err(challenge.says("goal", expected));
            };
            let path = challenge.path_of("impossible");
            let fields = ["crashes", "restarts", "lost_disks", "timeouts", "epochs", "states"];
            Object::open(json, &path, "impossible", &fields)?;
            let mut request = json.clone();
            request["properties"] = [name.text()].into_iter().collect();
            let request = request.to_string();
            CheckRequest::from_json(&request, scenario).map_err(|sentence| format!("{path}.{sentence}"))?;
            Ok(Solution::Impossible { request })
        }
        _ => Err(challenge.says("solution", "expected either solution or impossible")),
    }
}

fn why(challenge: &Object<'_>) -> Result<Vec<Explanation>, String> {
    let why = optional_elements(challenge, "why", "an array of reasons", |json, path| {
        let reason = Object::open(json, path, "a reason", &["text", "reveal"])?;
        Ok(Explanation { text: text(&reason, "text", 200)?, reveal: text(&reason, "reveal", 400)? })
    })?;
    match why.len() {
        0 => Ok(why),
        _ if challenge.get("impossible").is_none() => {
            Err(challenge.says("why", "only an impossible challenge asks for a reason"))
        }
        2..=5 => Ok(why),
        found => Err(challenge.says("why", format!("expected two to five reasons, found {found}"))),
    }
}

fn rules(challenge: &Object<'_>, scenario: &Scenario) -> Result<Vec<String>, String> {
    let broken = scenario.variant != "correct";
    match challenge.get("rules") {
        None if broken => Err(challenge.says("rules", "missing; a challenge with a broken variant has four rules")),
        None => Ok(Vec::new()),
        Some(_) if !broken => Err(challenge.says("rules", "the protocol is correct, so no rule is missing")),
        Some(_) => {
            let rules = elements(challenge, "rules", "four rules", |json, path| {
                json.as_str().map(str::to_owned).ok_or_else(|| unexpected(path, "a sentence", json))
            })?;
            let found = rules.len();
            if found == RULES { Ok(rules) } else { Err(challenge.says("rules", format!("expected 4, found {found}"))) }
        }
    }
}
