//! What the clients see: their operations over time, one row for each client, and whether one copy of the data could have
//! answered them like this.

pub mod history_file;
#[doc(hidden)]
pub mod incidents;
mod judged;
mod naming;
pub mod words;

use crate::clients::history_file::JudgedHistory;
use crate::colour::{self, Label};
use crate::state::run;
use consensus_engine::properties::linearizable::{self, Judge};
use consensus_engine::properties::{Action, Name, Reply, Status};
use consensus_engine::protocol::{ClientId, Value};
use consensus_engine::report;
use consensus_engine::session::Session;
use consensus_engine::simulation::{ClientOperation, World};
use incidents::Incident;
use indexmap::{IndexMap, IndexSet};
use naming::Naming;
use serde::{Deserialize, Serialize};
use std::iter::successors;

/// The shortest time that the rows show, µs. Each longer one is half as long again, so that the scale rarely changes.
const SHORTEST_US: u64 = 5_000;
/// The largest number of operations that are shown, besides those without an answer and those in conflict.
const SHOWN: usize = 60;
/// A client that waits this many times longer than usual may never have an answer.
const LATE: u64 = 4;
/// While a client waits this many times longer than usual, time is shown in full.
const PATIENCE: u64 = 8;
/// The highest number of steps of the search for the conflict of a run: a fraction of a second.
const STEPS: u64 = 20_000_000;
/// The largest number of operations in the attempt at one order.
const ORDER: usize = 7;
/// The colour of no value, the last one.
const NO_VALUE: u8 = 5;

/// What a client wants, with the answer if there is one. Values are as on the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// To append a command to the log; the response is its position there.
    Add(String, Option<u64>),
    /// The answer is the value.
    Read(Option<String>),
    Write(String),
    /// To put a text behind the value.
    Append(String),
    /// To replace the first value by the second one.
    Replace(String, String),
    /// To replace this value, which was not there.
    Miss(String),
}

/// What the client knows about the outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Confirmed,
    Failed,
    /// It has just asked.
    Asked,
    /// No answer for a long time, or never. The operation can take effect at any time, or never.
    Unknown,
}

/// An operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// The name of the client.
    pub client: String,
    pub request: Request,
    /// The name of the value that it is about, if there are several.
    pub key: Option<String>,
    pub outcome: Outcome,
    /// When the client asked, and when it had its answer, in the time of [`Clients`].
    pub from: u64,
    pub to: Option<u64>,
    /// In a run: how long the client has been waiting for an answer, µs.
    pub waits: Option<u64>,
    /// The colour of the value.
    pub colour: u8,
}

/// Whether one copy of the data could have given these answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answers {
    Possible,
    /// It could not, and why, if that is known.
    Impossible(Option<Conflict>),
    /// The search for an order has taken too long.
    TooHard,
    /// The nodes do not keep such data.
    NoData,
}

/// Two answers that do not fit together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// Their places in [`Clients::operations`].
    pub pair: [usize; 2],
    /// Whether the first client had its answer before the second one asked.
    pub apart: bool,
    /// The operations in an order that explains all answers but the last one. A long order begins later.
    pub order: Vec<Operation>,
}

/// What the clients see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clients {
    /// The names of the clients.
    pub rows: Vec<String>,
    /// The operations that are shown, in the order in which the clients asked.
    pub operations: Vec<Operation>,
    /// The number of all operations, and of those with an unknown outcome.
    pub all: usize,
    pub unknown: usize,
    /// The times on the left and right end. In a run, µs, with short pauses; in a file, the steps of the operations shown.
    pub from: u64,
    pub until: u64,
    /// The present moment of a run.
    pub now: Option<u64>,
    /// The number of nodes of a run.
    pub nodes: usize,
    pub answers: Answers,
}

/// The places of the operations in conflict in the history of a run, and of some operations in order.
type Places = (Vec<usize>, Vec<usize>);

/// The last conflict of a run, with its branch and event. It takes a while to find.
#[derive(Default)]
pub struct LastConflict {
    of: Option<(usize, u32)>,
    found: Places,
}

impl LastConflict {
    /// Returns the conflict at the present moment of a run; `None` if one copy of the data could have answered like this.
    fn at(&mut self, session: &Session) -> Option<&Places> {
        let of = Some((session.branch(), broken(session.world())?));
        if self.of != of {
            *self = LastConflict { of, found: conflict(session.world()).unwrap_or_default() };
        }
        Some(&self.found)
    }
}

impl Clients {
    /// Returns what the clients of a run have seen at `now` µs. There is space for a limited number of operations side by side.
    pub fn of_run(session: &Session, now: u64, capacity: usize, last: &mut LastConflict) -> Clients {
        Clients::with_incidents(session, now, capacity, last).0
    }

    /// Returns the result of [`Clients::of_run`], and the crashes and retries in the time that it shows.
    #[doc(hidden)]
    pub fn with_incidents(
        session: &Session,
        now: u64,
        capacity: usize,
        last: &mut LastConflict,
    ) -> (Clients, Vec<Incident>) {
        let world = session.world();
        let history = world.clients().history();
        let replicates = run::is_log(world);
        let conflict = if replicates { last.at(session) } else { None };
        let (core, order) = conflict.cloned().unwrap_or_default();
        let naming = Naming::of(world, &Vec::from_iter(core.iter().filter_map(|place| history.get(*place))));
        let waits = |operation: &ClientOperation| operation.answered.is_none();
        let recent = |place: usize| place + SHOWN >= history.len();
        let chosen = history.iter().enumerate().filter(|(place, operation)| {
            let asks = operation.command.value.membership().is_none();
            asks && (recent(*place) || waits(operation) || core.contains(place))
        });
        let chosen: Vec<(usize, &ClientOperation)> = chosen.collect();
        let time = ShownTime::of(chosen.iter().map(|(_, operation)| *operation), now);
        let tell = |own: &ClientOperation| operation(world, own, &naming, now, &time);
        let now = time.of_moment(now);
        // Nearly as many operations as there is space for, and those in conflict.
        let recent = chosen.get(chosen.len().saturating_sub(capacity)).map(|(_, operation)| *operation);
        let first = core.first().and_then(|place| history.get(*place)).or(recent);
        let wanted = now.saturating_sub(first.map_or(now, |first| time.of_moment(first.invoked.0)));
        let wanted = (wanted + time.usual / 2).max(time.usual * capacity as u64);
        let span = successors(Some(SHORTEST_US), |span| Some(span / 2 * 3)).find(|span| *span >= wanted);
        let span = span.unwrap_or(wanted);
        let from = now.saturating_sub(span);
        let mut operations: Vec<Operation> = chosen.iter().map(|(_, operation)| tell(operation)).collect();
        operations.retain(|operation| operation.to.is_none_or(|to| to > from));
        let asking = operations.iter().map(|operation| operation.client.clone());
        let regular = (0..naming.regular).map(|number| naming.client(ClientId(number)));
        let rows = Vec::from_iter(regular.chain(asking).collect::<IndexSet<_>>());
        let told = |places: Vec<usize>| -> Vec<Operation> {
            places.into_iter().filter_map(|place| history.get(place)).map(tell).collect()
        };
        let answers = match conflict {
            _ if !replicates => Answers::NoData,
            None if world.monitor().is_inconclusive() => Answers::TooHard,
            None => Answers::Possible,
            Some(_) => Answers::Impossible(Conflict::of(&told(core), told(order), &operations)),
        };
        let unknown = operations.iter().filter(|operation| operation.outcome == Outcome::Unknown).count();
        let until = from + span;
        let nodes = usize::from(world.scenario().nodes);
        let incidents = incidents::since(world, from, |at| time.of_moment(at), |id| naming.client(id));
        (
            Clients { rows, operations, all: history.len(), unknown, from, until, now: Some(now), nodes, answers },
            incidents,
        )
    }

    /// Reads the history of another system. An error is one sentence.
    pub fn of_file(text: &str) -> Result<Clients, String> {
        JudgedHistory::of_file(text).map(|judged| judged.clients)
    }
}

/// The time as the rows show it: where no client waits for an answer, a pause is short.
struct ShownTime {
    /// The usual time until an answer, µs.
    usual: u64,
    /// When a pause ended, and how much time was left out until then.
    left_out: Vec<(u64, u64)>,
}

impl ShownTime {
    /// Computes the time for these operations, which are in the order in which the clients asked.
    fn of<'a>(operations: impl Iterator<Item = &'a ClientOperation> + Clone, now: u64) -> ShownTime {
        let took = operations.clone().filter_map(|operation| Some(operation.answered?.0 - operation.invoked.0));
        let usual = (took.clone().sum::<u64>() / took.count().max(1) as u64).max(1_000);
        // A client that gets no answer waits for ever.
        let end = |operation: &ClientOperation| {
            operation.answered.map_or(now.min(operation.invoked.0 + PATIENCE * usual), |(at, ..)| at)
        };
        let (mut busy_until, mut total, mut left_out) = (0, 0, Vec::new());
        for (from, to) in operations.map(|operation| (operation.invoked.0, end(operation))).chain([(now, now)]) {
            if from > busy_until + usual {
                total += from - busy_until - usual;
                left_out.push((from, total));
            }
            busy_until = busy_until.max(to);
        }
        ShownTime { usual, left_out }
    }

    /// Returns the shown time of a moment. The part of a pause that is left out has the time of its end.
    fn of_moment(&self, at: u64) -> u64 {
        let before = self.left_out.partition_point(|(end, _)| *end <= at);
        let shown = at - self.left_out[..before].last().map_or(0, |(_, total)| *total);
        self.left_out.get(before).map_or(shown, |(end, total)| shown.min(end - total))
    }
}

impl Conflict {
    /// Returns the pair in `core` that shows the conflict best: the answer that came last, and the last one that was there
    /// when its client asked. All of `core` are among the operations shown.
    fn of(core: &[Operation], order: Vec<Operation>, shown: &[Operation]) -> Option<Conflict> {
        let last = core.iter().max_by_key(|operation| operation.to)?;
        let others = core.iter().filter(|operation| *operation != last);
        let before = others.clone().filter(|other| other.to.is_some_and(|to| to < last.from));
        let first = before.max_by_key(|other| other.to).or_else(|| others.max_by_key(|other| other.to))?;
        let place = |of: &Operation| shown.iter().position(|operation| operation == of);
        Some(Conflict { pair: [place(first)?, place(last)?], apart: first.to.is_some_and(|to| to < last.from), order })
    }
}

/// Returns the event since which the clients' answers do not fit one copy of the data.
fn broken(world: &World) -> Option<u32> {
    world.monitor().violated()?;
    let property = world.properties(None).into_iter().find(|own| own.name == Name::Linearizability.text())?;
    if let Status::Violated { event, .. } = property.status { Some(event) } else { None }
}

/// Searches the conflict in the history of a run.
fn conflict(world: &World) -> Option<Places> {
    let mut judge = Judge::new(linearizable::parse(&report::history(world)).ok()?, STEPS);
    judge.run(STEPS);
    let (conflict, order) = history_file::conflict(&judge, judge.explain().witness)?;
    // The file may leave out operations without a response. Those are the last ones of their clients.
    let told = numbered((0..).map_while(|number| judge.history().record(number)).map(|record| record.process));
    let history = world.clients().history().iter().enumerate();
    let asked: Vec<_> = history.filter(|(_, operation)| operation.command.value.membership().is_none()).collect();
    let own = numbered(asked.iter().map(|(_, operation)| operation.command.client.0.into()));
    let place = |number: u32| {
        let name = told.get(number as usize)?;
        Some(asked[own.iter().position(|own| own == name)?].0)
    };
    Some((
        judge.completed(&conflict).into_iter().filter_map(place).collect(),
        order.into_iter().filter_map(place).collect(),
    ))
}

/// Numbers the operations of each client.
fn numbered(clients: impl Iterator<Item = u64>) -> Vec<(u64, usize)> {
    let mut counts: IndexMap<u64, usize> = IndexMap::new();
    let number = |client: u64| {
        let count = counts.entry(client).or_default();
        *count += 1;
        (client, *count)
    };
    clients.map(number).collect()
}

/// Returns an operation of a run.
fn operation(world: &World, operation: &ClientOperation, naming: &Naming<'_>, now: u64, time: &ShownTime) -> Operation {
    let ClientOperation { command, invoked, answered } = *operation;
    let values = world.values();
    let show = |value: Value| colour::operand(value, values);
    let shown = |value: Option<Value>| value.map_or(words::NOTHING.to_owned(), show);
    let reply = answered.map(|(.., reply)| reply);
    let asked = values.operation(command.value, world.clients().machine());
    let (request, colour) = match (asked.action, reply) {
        (Action::Append(_), _) => {
            let place = naming.position(operation);
            (Request::Add(colour::name(command, values), place), colour::colour(command, values).unwrap_or(NO_VALUE))
        }
        (Action::Read, Some(Reply::Read(value))) => (Request::Read(Some(shown(value))), of_value(value.map(show))),
        (Action::Read, _) => (Request::Read(None), NO_VALUE),
        (Action::Write(value), _) => (Request::Write(show(value)), of_value(Some(show(value)))),
        (Action::Cas(old, _), Some(Reply::Swapped(false))) => (Request::Miss(shown(old)), NO_VALUE),
        (Action::Cas(old, new), _) => (Request::Replace(shown(old), show(new)), of_value(Some(show(new)))),
    };
    Operation {
        client: naming.client(command.client),
        request,
        key: asked.key.map(show),
        outcome: match reply {
            Some(Reply::Swapped(false)) => Outcome::Failed,
            Some(_) => Outcome::Confirmed,
            None if now.saturating_sub(invoked.0) < LATE * time.usual => Outcome::Asked,
            None => Outcome::Unknown,
        },
        from: time.of_moment(invoked.0),
        to: answered.map(|(at, ..)| time.of_moment(at)),
        waits: answered.is_none().then(|| now.saturating_sub(invoked.0)),
        colour,
    }
}

fn of_value(name: Option<String>) -> u8 {
    name.and_then(|name| Label::of(&name)).map_or(NO_VALUE, |label| label.colour)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::library;

    #[test]
    fn the_clients_of_the_opening_run_see_their_own_commands() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(3_000_000, 100_000);
        let clients = Clients::of_run(&session, session.world().now(), 12, &mut LastConflict::default());
        assert_eq!(clients.rows, ["A", "B", "C"]);
        assert_eq!(clients.answers, Answers::Possible);
        assert!(clients.operations.len() >= 9 && clients.from < clients.until, "{clients:?}");
        for operation in &clients.operations {
            let Request::Add(name, place) = &operation.request else { panic!("{operation:?}") };
            assert!(name.starts_with(&operation.client));
            assert_eq!(place.is_some(), operation.outcome == Outcome::Confirmed);
        }
    }

    #[test]
    fn a_run_whose_search_has_given_up_is_not_called_linearizable() {
        use serde_json::json;
        let propose = |at_ms: u64, value: &str| json!({ "at_ms": at_ms, "do": "propose", "node": 0, "value": value });
        let mut script: Vec<_> = (0..40).map(|number| propose(1000, &format!("write w{number}"))).collect();
        script.push(propose(2000, "write x"));
        script.push(json!({ "at_ms": 3000, "do": "crash", "node": 0 }));
        script.push(json!({ "at_ms": 3100, "do": "restart", "node": 0, "disk": "lost" }));
        script.push(propose(5000, "cas x y"));
        let file = json!({
            "version": 1, "protocol": "raft", "nodes": 1, "seed": 1, "script": script, "stop": { "at_ms": 10_000 },
            "network": { "model": "partially-synchronous", "min_ms": 5, "delta_ms": 10 },
            "clients": { "state_machine": "register" },
        });
        let scenario = consensus_engine::scenario::Scenario::from_json(file.to_string()).unwrap();
        let mut session = Session::new(scenario).unwrap();
        session.run();
        let clients = Clients::of_run(&session, session.world().now(), 12, &mut LastConflict::default());
        assert_eq!(clients.answers, Answers::TooHard);
    }

    #[test]
    fn the_conflict_of_a_run_is_a_pair_of_answers() {
        let pair = |variant: &str| {
            let mut session = Session::new(library::bug("raft", variant).unwrap().scenario().unwrap()).unwrap();
            session.run();
            let clients = Clients::of_run(&session, session.world().now(), 12, &mut LastConflict::default());
            let Answers::Impossible(Some(conflict)) = &clients.answers else { panic!("{clients:?}") };
            (conflict.pair.map(|place| clients.operations[place].request.clone()), conflict.apart)
        };
        let (written, nothing) = (Request::Write("new".to_owned()), Request::Read(Some(words::NOTHING.to_owned())));
        assert_eq!(pair("lease-ignores-drift"), ([written, nothing], true));
        let first = |name: &str| Request::Add(name.to_owned(), Some(1));
        assert_eq!(pair("commit-older-term"), ([first("red"), first("blue")], false));
    }

    #[test]
    fn the_example_file_has_a_conflict() {
        let clients = Clients::of_file(words::EXAMPLE).unwrap();
        assert_eq!((clients.rows.join(""), clients.all, clients.unknown), ("012".to_owned(), 4, 0));
        let Answers::Impossible(Some(conflict)) = &clients.answers else { panic!("{clients:?}") };
        let [first, second] = conflict.pair.map(|place| &clients.operations[place]);
        assert_eq!((first.client.as_str(), &first.request), ("1", &Request::Read(Some("2".to_owned()))));
        assert_eq!((second.client.as_str(), &second.request), ("2", &Request::Read(Some("1".to_owned()))));
        assert!(conflict.apart);
        assert_eq!(conflict.order.len(), 4);
        assert_eq!(conflict.order.last(), Some(second));
    }
}
