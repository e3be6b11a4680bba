//! Builds the clients' view: a timeline of operations with one row per client, and a verdict on whether their history
//! is linearizable. The operations come from a simulated run or from a history file.

pub mod history_file;
pub mod incidents;
mod judged;
mod naming;
mod run_conflict;
mod run_timeline;
mod time_axis;
pub mod words;

use serde::{Deserialize, Serialize};

pub use run_conflict::LastConflict;

/// The maximum number of operations shown, not counting pending and conflicting ones.
const MAX_SHOWN_OPERATIONS: usize = 60;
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
    /// The check is inconclusive. In a run, the search for a linearization has reached its step limit.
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

impl Conflict {
    /// Picks the pair that best illustrates a conflict: the operation that completed last, and the latest one that
    /// completed before its invocation (or else the latest concurrent one). `shown` must include all of `conflicting`.
    fn of(conflicting: &[Operation], order: Vec<Operation>, shown: &[Operation]) -> Option<Conflict> {
        let last = conflicting.iter().max_by_key(|operation| operation.to)?;
        let precedes_last = |other: &Operation| other.to.is_some_and(|to| to < last.from);
        let mut candidates: Vec<&Operation> = conflicting.iter().filter(|operation| *operation != last).collect();
        if candidates.iter().copied().any(precedes_last) {
            candidates.retain(|other| precedes_last(other));
        }
        let first = candidates.into_iter().max_by_key(|other| other.to)?;

        let index_of = |wanted: &Operation| shown.iter().position(|operation| operation == wanted);
        Some(Conflict { pair: [index_of(first)?, index_of(last)?], apart: precedes_last(first), order })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;
    use consensus_views::setup;

    #[test]
    fn the_clients_of_the_opening_run_see_their_own_commands() {
        let mut session = Session::try_new(setup::opening()).unwrap();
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
        let scenario = consensus_simulation::scenario::Scenario::try_from_json(file.to_string()).unwrap();
        let mut session = Session::try_new(scenario).unwrap();
        session.run();
        let clients = Clients::of_run(&session, session.world().now(), 12, &mut LastConflict::default());
        assert_eq!(clients.answers, Answers::TooHard);
    }

    #[test]
    fn the_conflict_of_a_run_is_a_pair_of_answers() {
        let pair = |variant: &str| {
            let mut session = Session::try_new(library::bug("raft", variant).unwrap().try_scenario().unwrap()).unwrap();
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
        let clients = super::history_file::JudgedHistory::of_file(words::EXAMPLE).unwrap().clients;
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
