//! Executes the commands of a transcript test. Each action appends a step to a scenario, which is then rerun from the
//! start. Runs are deterministic, so the earlier events repeat, and only the new ones are printed.

use super::queries;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::describe_milestone;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{EndReason, World};
use serde_json::{Map, Value as Json, json};
use std::fmt::Write as _;

/// The names of each command's positional arguments, in order.
const POSITIONAL_FIELDS: &[(&str, &[&str])] = &[
    ("propose", &["node", "value"]),
    ("crash", &["node"]),
    ("restart", &["node", "disk"]),
    ("pause", &["node"]),
    ("resume", &["node"]),
    ("heal", &[]),
    ("cut", &["from", "to"]),
    ("join", &["from", "to"]),
    ("drop", &[]),
    ("duplicate", &[]),
    ("delay", &[]),
    ("slow", &["node", "by_ms"]),
    ("skew", &["node", "by_ms", "ppm"]),
    ("deliver", &[]),
    ("fire", &["node", "timer"]),
    ("settle", &[]),
];

/// A scenario whose script grows by one step per action.
pub(super) struct Engine {
    scenario: Map<String, Json>,
    steps: Vec<Json>,
    /// Whether commands deliver the messages. Otherwise the network does, and steps are scheduled at `clock_ms`.
    manual: bool,
    clock_ms: u64,
    session: Session,
    /// The number of events that earlier commands have already covered.
    reported_events: u32,
}

impl Engine {
    /// Starts the JSON scenario in `header` with an empty script.
    pub(super) fn new(header: &str) -> Engine {
        let scenario: Map<String, Json> = serde_json::from_str(header).expect("a scenario in JSON");
        let manual = scenario["network"]["scheduler"] == "manual";
        let session = open(&scenario, &[], manual, 0).unwrap_or_else(|error| panic!("{error}"));
        let mut engine = Engine { scenario, steps: Vec::new(), manual, clock_ms: 0, session, reported_events: 0 };
        engine.run(&mut String::new());
        engine
    }

    /// Executes `command`, and returns its output or the reason why it was rejected.
    pub(super) fn answer(&mut self, command: &str) -> String {
        let mut arguments = command.split_whitespace();
        let verb = arguments.next().unwrap_or_default();
        let arguments: Vec<&str> = arguments.collect();
        if let Some(answer) = queries::query(&self.session, verb, &arguments) {
            return answer;
        }
        match verb {
            "run" if !self.manual => {
                let ms: u64 = arguments.first().and_then(|ms| ms.parse().ok()).expect("run N, in ms");
                self.clock_ms += ms;
                self.rerun(None)
            }
            _ => match parse_step(verb, &arguments) {
                Some(step) => self.rerun(Some(step)),
                None => "refused: no such command\n".to_owned(),
            },
        }
        .replace("the scenario: ", "")
    }

    /// Reruns the scenario with `step` appended, if given, and describes the new events. A rejected step changes
    /// nothing.
    fn rerun(&mut self, step: Option<Map<String, Json>>) -> String {
        let mut steps = self.steps.clone();
        if let Some(mut step) = step {
            if !self.manual {
                step.insert("at_ms".to_owned(), json!(self.clock_ms));
            }
            steps.push(Json::Object(step));
        }
        let last = steps.len().saturating_sub(1);
        let session = match open(&self.scenario, &steps, self.manual, self.clock_ms) {
            Ok(session) => session,
            Err(error) => return format_rejection(&error, last),
        };
        let before = std::mem::replace(&mut self.session, session);
        let reported_events = self.reported_events;
        let mut answer = String::new();
        self.run(&mut answer);
        if let Some(EndReason::Rejected(error)) = self.session.world().ended()
            && error.starts_with(&format!("script[{last}]"))
            && !steps.is_empty()
        {
            let answer = format_rejection(error, last);
            (self.session, self.reported_events) = (before, reported_events);
            return answer;
        }
        self.steps = steps;
        answer
    }

    fn run(&mut self, answer: &mut String) {
        let mut before = Progress::of(self.session.world());
        while self.session.step() {
            let world = self.session.world();
            let now = Progress::of(world);
            if now.events > self.reported_events {
                self.describe_changes(&before, &now, answer);
            }
            before = now;
        }
        self.reported_events = before.events;
    }

    /// Appends the events, sent messages, deliveries and milestones between `before` and `now` to `answer`.
    fn describe_changes(&self, before: &Progress, now: &Progress, answer: &mut String) {
        let world = self.session.world();
        for event in before.events..now.events {
            let line = self.session.line(event).unwrap_or_default();
            // With automatic delivery, print only elections and faults.
            if !line.ends_with("disk has written") && (self.manual || queries::is_election_or_fault(world, event)) {
                let time = if self.manual { String::new() } else { queries::time(world, event) };
                writeln!(answer, "{time}{line}").unwrap();
            }
        }
        if self.manual {
            answer.push_str(&queries::sent_messages(world, before.messages));
        }
        for (node, from) in NodeId::all(before.delivered.len()).zip(&before.delivered) {
            let delivered = &world.application(node).delivered;
            for delivery in delivered.iter().skip(if *from > delivered.len() { 0 } else { *from }) {
                let value = world.values().show(delivery.command.value);
                let repeat = if delivery.applied || delivery.command.is_noop() { "" } else { ", a repeat" };
                writeln!(answer, "    {node} delivers {}: {value}{repeat}", delivery.position).unwrap();
            }
        }
        for milestone in world.trace().milestones.iter().skip(before.milestones) {
            let description = describe_milestone(world, milestone.node, milestone.kind);
            if description != "fault" && !description.contains(" delivers ") {
                writeln!(answer, "    {description}").unwrap();
            }
        }
    }
}

/// Counts of what a run has produced so far, used to find what the next step adds.
struct Progress {
    events: u32,
    messages: usize,
    milestones: usize,
    delivered: Vec<usize>,
}

impl Progress {
    fn of(world: &World) -> Progress {
        let nodes = NodeId::all(usize::from(world.scenario().nodes));
        Progress {
            events: world.events(),
            messages: world.trace().messages.len(),
            milestones: world.trace().milestones.len(),
            delivered: nodes.map(|node| world.application(node).delivered.len()).collect(),
        }
    }
}

/// Opens a session with `steps` as its script. Under the manual scheduler, an extra step that always fails ends the
/// run: it delivers a message from n0 to itself, and such messages never wait for manual delivery.
fn open(scenario: &Map<String, Json>, steps: &[Json], manual: bool, clock_ms: u64) -> Result<Session, String> {
    let mut scenario = scenario.clone();
    let mut steps = steps.to_vec();
    if manual {
        steps.push(json!({ "do": "deliver", "match": { "from": 0, "to": 0 } }));
        scenario.insert("stop".to_owned(), json!({ "events": 100_000 }));
    } else {
        scenario.insert("stop".to_owned(), json!({ "at_ms": clock_ms.max(1) }));
    }
    scenario.insert("script".to_owned(), Json::Array(steps));
    Session::try_new(Scenario::try_from_json(Json::Object(scenario).to_string()).map_err(|error| error.to_string())?)
        .map_err(|error| error.to_string())
}

fn format_rejection(error: &str, last: usize) -> String {
    let error = error.trim_start_matches(&format!("script[{last}]")).trim_start_matches([':', '.', ' ']);
    format!("refused: {error}\n")
}

/// Parses a command into a script step. Returns `None` if the command is unknown or malformed.
fn parse_step(verb: &str, arguments: &[&str]) -> Option<Map<String, Json>> {
    let mut step = Map::from_iter([("do".to_owned(), json!(verb))]);
    if verb == "partition" {
        let group = |group: &&str| group.split(',').map(number_or_string).collect::<Vec<Json>>();
        step.insert("groups".to_owned(), json!(arguments.iter().map(group).collect::<Vec<_>>()));
        return Some(step);
    }
    let (_, names) = POSITIONAL_FIELDS.iter().find(|(name, _)| *name == verb)?;
    let mut matching = Map::new();
    for (index, word) in arguments.iter().enumerate() {
        match word.split_once('=') {
            Some((name @ ("from" | "to" | "kind"), value)) => {
                drop(matching.insert(name.to_owned(), number_or_string(value)));
            }
            Some((name, value)) => drop(step.insert(name.to_owned(), number_or_string(value))),
            None => {
                // Extra words extend the last field, because a value may contain spaces.
                let name = names.get(index.min(names.len() - 1))?;
                let text = match step.get(*name) {
                    Some(before) => json!(format!("{} {word}", before.as_str()?)),
                    None => {
                        if *name == "value" {
                            json!(word)
                        } else {
                            number_or_string(word)
                        }
                    }
                };
                step.insert((*name).to_owned(), text);
            }
        }
    }
    if !matching.is_empty() {
        step.insert("match".to_owned(), Json::Object(matching));
    }
    Some(step)
}

fn number_or_string(word: &str) -> Json {
    word.parse::<i64>().map_or_else(|_| json!(word), |number| json!(number))
}
