//! Builds the clients' view: a timeline of operations with one row per client, and a verdict on whether their history
//! is linearizable. The operations come from a simulated run or from a history file.

pub mod history_file;
#[doc(hidden)]
pub mod incidents;
mod judged;
mod naming;
pub mod words;

use crate::clients::history_file::{HistoryFileError, JudgedHistory};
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

/// The minimum length of the time axis, in µs.
const MIN_SPAN_US: u64 = 5_000;
/// The lower bound on the mean latency that scales the time axis, in µs.
const MIN_LATENCY_US: u64 = 1_000;
/// The maximum number of operations shown, not counting pending and conflicting ones.
const MAX_SHOWN_OPERATIONS: usize = 60;
/// A pending operation's outcome is shown as unknown after this multiple of the mean latency.
const UNKNOWN_AFTER_LATENCIES: u64 = 4;
/// A pending operation counts as idle time, which the axis shortens, after this multiple of the mean latency.
const IDLE_AFTER_LATENCIES: u64 = 8;
/// The step limit of the search for a run's conflict. It amounts to a fraction of a second.
const MAX_SEARCH_STEPS: u64 = 20_000_000;
/// The maximum length of `Conflict::order`.
const MAX_ORDER_LEN: usize = 7;
/// The colour of an operation without a value: the last one in the palette.
const NO_VALUE_COLOUR: u8 = 5;

/// A client's request, with its result if there is one. Values are formatted for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Appends a command to the log. The result is its log index.
    Add(String, Option<u64>),
    /// Reads a register. The result is its value.
    Read(Option<String>),
    Write(String),
    /// Appends text to a register's value.
    Append(String),
    /// A compare-and-swap from the first value to the second.
    Replace(String, String),
    /// A compare-and-swap that did not find this expected value.
    Miss(String),
}

/// What the client knows about the outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Confirmed,
    Failed,
    /// The request was sent recently and is still pending.
    Asked,
    /// The response is overdue or missing. The operation may take effect at any later time, or never.
    Unknown,
}

/// One client operation on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// The name of the client.
    pub client: String,
    pub request: Request,
    /// The key that the operation accesses, if the store has keys.
    pub key: Option<String>,
    pub outcome: Outcome,
    /// The time of the invocation, on the axis of [`Clients`].
    pub from: u64,
    /// The time of the response, if there is one.
    pub to: Option<u64>,
    /// In a run: how long the client has been waiting for an answer, µs.
    pub waits: Option<u64>,
    /// The colour of the value.
    pub colour: u8,
}

/// Whether the clients' history is linearizable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answers {
    /// The history is linearizable.
    Possible,
    /// The history is not linearizable. Holds a pair of conflicting operations, if one was found.
    Impossible(Option<Conflict>),
    /// The search for a linearization reached its step limit.
    TooHard,
    /// Linearizability does not apply, because the protocol does not replicate a log.
    NoData,
}

/// Two operations whose responses contradict each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// Their indexes in [`Clients::operations`].
    pub pair: [usize; 2],
    /// Whether the first operation completed before the second was invoked.
    pub apart: bool,
    /// The end of the best attempt at a linearization. It explains every response but the last.
    pub order: Vec<Operation>,
}

/// The timeline of client operations, and the linearizability verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clients {
    /// The names of the clients.
    pub rows: Vec<String>,
    /// The operations that are shown, in the order in which the clients asked.
    pub operations: Vec<Operation>,
    /// The total number of operations, including those not shown.
    pub all: usize,
    /// The number of operations with an unknown outcome.
    pub unknown: usize,
    /// The start of the time axis. For a run, times are in µs with idle periods shortened. For a file, they count the
    /// invocations and responses shown.
    pub from: u64,
    /// The end of the time axis.
    pub until: u64,
    /// The current time on the axis, or `None` for a file.
    pub now: Option<u64>,
    /// The number of nodes of a run.
    pub nodes: usize,
    pub answers: Answers,
}

/// A conflict in a run, as indexes into the run's client history.
#[derive(Clone, Default)]
struct ConflictIndexes {
    /// The completed operations that contradict each other.
    conflicting: Vec<usize>,
    /// The end of the best attempt at a linearization.
    order: Vec<usize>,
}

/// Caches the conflict of a run, because the search for it is slow.
#[derive(Default)]
pub struct LastConflict {
    /// The branch of the run, and the event that violated linearizability.
    key: Option<(usize, u32)>,
    conflict: ConflictIndexes,
}

impl LastConflict {
    /// Returns the run's conflict, or `None` if linearizability has not been violated so far.
    fn get(&mut self, session: &Session) -> Option<&ConflictIndexes> {
        let key = Some((session.branch(), violation_event(session.world())?));
        if self.key != key {
            *self = LastConflict { key, conflict: find_conflict(session.world()).unwrap_or_default() };
        }
        Some(&self.conflict)
    }
}

impl Clients {
    /// Builds the view of a run at `now` µs. `capacity` is the number of operations that fit side by side.
    pub fn of_run(session: &Session, now: u64, capacity: usize, cache: &mut LastConflict) -> Clients {
        Clients::with_incidents(session, now, capacity, cache).0
    }

    /// Returns the result of [`Clients::of_run`], and the crashes and retries in the time that it shows.
    #[doc(hidden)]
    pub fn with_incidents(
        session: &Session,
        now: u64,
        capacity: usize,
        cache: &mut LastConflict,
    ) -> (Clients, Vec<Incident>) {
        let world = session.world();
        let history = world.clients().history();
        let look_up = |indexes: &[usize]| Vec::from_iter(indexes.iter().filter_map(|index| history.get(*index)));
        let is_log = run::is_log(world);
        let conflict = if is_log { cache.get(session) } else { None };
        let ConflictIndexes { conflicting, order } = conflict.cloned().unwrap_or_default();
        let naming = Naming::of(world, &look_up(&conflicting));
        let selected = select_operations(world, &conflicting);

        // The axis reaches back to the conflict, or else to the oldest operation that fits.
        let axis = TimeAxis::of(selected.iter().copied(), now);
        let axis_now = axis.convert(now);
        let oldest_fitting = selected.get(selected.len().saturating_sub(capacity)).copied();
        let oldest = conflicting.first().and_then(|index| history.get(*index)).or(oldest_fitting);
        let oldest_at = oldest.map_or(axis_now, |operation| axis.convert(operation.invoked.0));
        let span = axis.span(axis_now.saturating_sub(oldest_at), capacity);
        let from = axis_now.saturating_sub(span);

        let convert_all = |operations: &[&ClientOperation]| -> Vec<Operation> {
            operations.iter().map(|operation| to_operation(world, operation, &naming, now, &axis)).collect()
        };
        let mut operations = convert_all(&selected);
        operations.retain(|operation| operation.to.is_none_or(|to| to > from));
        let answers = if !is_log {
            Answers::NoData
        } else if conflict.is_some() {
            let conflicting = convert_all(&look_up(&conflicting));
            let order = convert_all(&look_up(&order));
            Answers::Impossible(Conflict::of(&conflicting, order, &operations))
        } else if world.monitor().is_inconclusive() {
            Answers::TooHard
        } else {
            Answers::Possible
        };

        let unknown = operations.iter().filter(|operation| operation.outcome == Outcome::Unknown).count();
        let clients = Clients {
            rows: row_names(&operations, &naming),
            operations,
            all: history.len(),
            unknown,
            from,
            until: from + span,
            now: Some(axis_now),
            nodes: usize::from(world.scenario().nodes),
            answers,
        };
        let incidents = incidents::since(world, from, |at| axis.convert(at), |id| naming.client(id));
        (clients, incidents)
    }

    /// Builds the view of a history file.
    pub fn try_of_file(text: &str) -> Result<Clients, HistoryFileError> {
        JudgedHistory::try_of_file(text).map(|judged| judged.clients)
    }
}

/// Returns the recent, pending and conflicting operations of a run, without membership changes.
fn select_operations<'a>(world: &'a World, conflicting: &[usize]) -> Vec<&'a ClientOperation> {
    let history = world.clients().history();
    let selected = history.iter().enumerate().filter(|(index, operation)| {
        let changes_membership = operation.command.value.membership().is_some();
        let is_recent = *index + MAX_SHOWN_OPERATIONS >= history.len();
        !changes_membership && (is_recent || operation.answered.is_none() || conflicting.contains(index))
    });
    selected.map(|(_, operation)| operation).collect()
}

/// Returns the names of the workload's clients, followed by those of the other clients in `operations`.
fn row_names(operations: &[Operation], naming: &Naming<'_>) -> Vec<String> {
    let workload = (0..naming.workload_clients).map(|number| naming.client(ClientId(number)));
    let active = operations.iter().map(|operation| operation.client.clone());
    let distinct: IndexSet<String> = workload.chain(active).collect();
    distinct.into_iter().collect()
}

/// Maps simulated time to the timeline, shortening each period in which no client waits for a response.
struct TimeAxis {
    /// The mean time from invocation to response, in µs. Idle periods are shortened to this length.
    mean_latency: u64,
    /// For each shortened period: its end, and the total time skipped up to that end.
    skips: Vec<(u64, u64)>,
}

impl TimeAxis {
    /// Builds the axis for `operations`, which must be in order of invocation.
    fn of<'a>(operations: impl Iterator<Item = &'a ClientOperation> + Clone, now: u64) -> TimeAxis {
        let latencies = operations.clone().filter_map(|operation| Some(operation.answered?.0 - operation.invoked.0));
        let mean_latency = (latencies.clone().sum::<u64>() / latencies.count().max(1) as u64).max(MIN_LATENCY_US);
        // Without a cap, one unanswered request would prevent all later shortening.
        let end = |operation: &ClientOperation| {
            operation.answered.map_or(now.min(operation.invoked.0 + IDLE_AFTER_LATENCIES * mean_latency), |(at, ..)| at)
        };
        let mut busy_until = 0;
        let mut skipped = 0;
        let mut skips = Vec::new();
        for (from, to) in operations.map(|operation| (operation.invoked.0, end(operation))).chain([(now, now)]) {
            if from > busy_until + mean_latency {
                skipped += from - busy_until - mean_latency;
                skips.push((from, skipped));
            }
            busy_until = busy_until.max(to);
        }
        TimeAxis { mean_latency, skips }
    }

    /// Converts a simulated time to an axis time. All times in a skipped interval map to the end of that interval.
    fn convert(&self, at: u64) -> u64 {
        let next_skip = self.skips.partition_point(|(end, _)| *end <= at);
        let axis_time = at - self.skips[..next_skip].last().map_or(0, |(_, skipped)| *skipped);
        self.skips.get(next_skip).map_or(axis_time, |(end, skipped)| axis_time.min(end - skipped))
    }

    /// Returns an axis length that covers `duration` with a margin, and has room for `capacity` average operations.
    /// The length grows in steps of 50%, so that the scale rarely changes.
    fn span(&self, duration: u64, capacity: usize) -> u64 {
        let needed = (duration + self.mean_latency / 2).max(self.mean_latency * capacity as u64);
        let mut spans = successors(Some(MIN_SPAN_US), |span| Some(span / 2 * 3));
        spans.find(|span| *span >= needed).unwrap_or(needed)
    }
}

impl Conflict {
    /// Picks the pair that best illustrates a conflict: the operation that completed last, and the latest one that
    /// completed before its invocation (or else the latest concurrent one). `shown` must include all of `conflicting`.
    fn of(conflicting: &[Operation], order: Vec<Operation>, shown: &[Operation]) -> Option<Conflict> {
        let last = conflicting.iter().max_by_key(|operation| operation.to)?;
        let others = conflicting.iter().filter(|operation| *operation != last);
        let before = others.clone().filter(|other| other.to.is_some_and(|to| to < last.from));
        let first = before.max_by_key(|other| other.to).or_else(|| others.max_by_key(|other| other.to))?;
        let index_of = |wanted: &Operation| shown.iter().position(|operation| operation == wanted);
        Some(Conflict {
            pair: [index_of(first)?, index_of(last)?],
            apart: first.to.is_some_and(|to| to < last.from),
            order,
        })
    }
}

/// Returns the event that violated linearizability, if any.
fn violation_event(world: &World) -> Option<u32> {
    world.monitor().violated()?;
    let property = world.properties(None).into_iter().find(|property| property.name == Name::Linearizability.text())?;
    if let Status::Violated { event, .. } = property.status { Some(event) } else { None }
}

/// Finds the conflict in a run by exporting its history as a file and checking that file.
fn find_conflict(world: &World) -> Option<ConflictIndexes> {
    let mut judge = Judge::new(linearizable::try_parse(&report::history(world)).ok()?, MAX_SEARCH_STEPS);
    judge.run(MAX_SEARCH_STEPS);
    let (conflict, order) = history_file::explain_conflict(&judge, judge.explain().witness)?;

    // The file may omit pending operations, so its ids differ from the run's indexes. A pending operation is always
    // its client's last, so both sides can be matched by client and sequence number.
    let records = (0..).map_while(|id| judge.history().record(id));
    let file_keys = with_sequence_numbers(records.map(|record| record.process));
    let history = world.clients().history().iter().enumerate();
    let requests: Vec<_> = history.filter(|(_, operation)| operation.command.value.membership().is_none()).collect();
    let run_keys = with_sequence_numbers(requests.iter().map(|(_, operation)| operation.command.client.0.into()));
    let history_index = |id: u32| {
        let file_key = file_keys.get(id as usize)?;
        let (index, _) = requests[run_keys.iter().position(|key| key == file_key)?];
        Some(index)
    };
    Some(ConflictIndexes {
        conflicting: judge.completed(&conflict).into_iter().filter_map(history_index).collect(),
        order: order.into_iter().filter_map(history_index).collect(),
    })
}

/// Pairs each client id with the number of times that it has occurred so far.
fn with_sequence_numbers(clients: impl Iterator<Item = u64>) -> Vec<(u64, usize)> {
    let mut counts: IndexMap<u64, usize> = IndexMap::new();
    let number = |client: u64| {
        let count = counts.entry(client).or_default();
        *count += 1;
        (client, *count)
    };
    clients.map(number).collect()
}

/// Converts an operation of the simulation into one for the timeline.
fn to_operation(
    world: &World,
    operation: &ClientOperation,
    naming: &Naming<'_>,
    now: u64,
    axis: &TimeAxis,
) -> Operation {
    let ClientOperation { command, invoked, answered } = *operation;
    let values = world.values();
    let show = |value: Value| colour::operand(value, values);
    let show_optional = |value: Option<Value>| value.map_or(words::NOTHING.to_owned(), show);
    let reply = answered.map(|(.., reply)| reply);
    let requested = values.operation(command.value, world.clients().machine());
    let (request, colour) = match (requested.action, reply) {
        (Action::Append(_), _) => {
            let index = naming.log_index(operation);
            (
                Request::Add(colour::name(command, values), index),
                colour::colour(command, values).unwrap_or(NO_VALUE_COLOUR),
            )
        }
        (Action::Read, Some(Reply::Read(value))) => {
            (Request::Read(Some(show_optional(value))), value_colour(value.map(show)))
        }
        (Action::Read, _) => (Request::Read(None), NO_VALUE_COLOUR),
        (Action::Write(value), _) => (Request::Write(show(value)), value_colour(Some(show(value)))),
        (Action::Cas(old, _), Some(Reply::Swapped(false))) => (Request::Miss(show_optional(old)), NO_VALUE_COLOUR),
        (Action::Cas(old, new), _) => (Request::Replace(show_optional(old), show(new)), value_colour(Some(show(new)))),
    };
    Operation {
        client: naming.client(command.client),
        request,
        key: requested.key.map(show),
        outcome: match reply {
            Some(Reply::Swapped(false)) => Outcome::Failed,
            Some(_) => Outcome::Confirmed,
            None if now.saturating_sub(invoked.0) < UNKNOWN_AFTER_LATENCIES * axis.mean_latency => Outcome::Asked,
            None => Outcome::Unknown,
        },
        from: axis.convert(invoked.0),
        to: answered.map(|(at, ..)| axis.convert(at)),
        waits: answered.is_none().then(|| now.saturating_sub(invoked.0)),
        colour,
    }
}

fn value_colour(name: Option<String>) -> u8 {
    name.and_then(|name| Label::of(&name)).map_or(NO_VALUE_COLOUR, |label| label.colour)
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
            let Request::Add(name, index) = &operation.request else { panic!("{operation:?}") };
            assert!(name.starts_with(&operation.client));
            assert_eq!(index.is_some(), operation.outcome == Outcome::Confirmed);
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
            (conflict.pair.map(|index| clients.operations[index].request.clone()), conflict.apart)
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
        let [first, second] = conflict.pair.map(|index| &clients.operations[index]);
        assert_eq!((first.client.as_str(), &first.request), ("1", &Request::Read(Some("2".to_owned()))));
        assert_eq!((second.client.as_str(), &second.request), ("2", &Request::Read(Some("1".to_owned()))));
        assert!(conflict.apart);
        assert_eq!(conflict.order.len(), 4);
        assert_eq!(conflict.order.last(), Some(second));
    }
}
