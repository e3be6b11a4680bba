//! Model-checks the deliberately broken protocol variants, each within the smallest known bounds that expose its
//! violation. The correct protocol is then searched within the same bounds.
//!
//! The state counts are in `tests/integration/checker/testdata/check.txt`, which `cargo xtask update` rewrites. They
//! depend neither on the machine nor on the number of threads. `tests/web.rs` checks some of them in a browser.

use consensus_checker::checker::answer::{self, Answer};
use consensus_checker::checker::cluster::{Goal, Question};
use consensus_checker::checker::{Bounds, Order, StopReason, request};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::{Name, Status};
use consensus_simulation::scenario::Scenario;
use std::fmt::Write;

mod reductions;

/// A broken variant in its smallest configuration.
struct Case {
    protocol: &'static str,
    variant: &'static str,
    /// The violated property.
    property: &'static str,
    nodes: u8,
    /// The client requests, as `(node, value)`.
    proposals: &'static [(u8, &'static str)],
    /// Settings as JSON.
    settings: &'static str,
    crashes: u8,
    /// The nodes that may crash. An empty list allows all nodes.
    crashes_at: &'static [u8],
    /// Crashes in which the disk is lost.
    lost_disks: u8,
    /// Whether crashed nodes restart although the protocol does not promise to survive that.
    restarts: bool,
    /// Bounds on timeouts by name, or by name and node ("Election@0"); 15 for no bound. Other timers do not fire.
    timeouts: &'static [(&'static str, u8)],
    epochs: Option<u64>,
    /// Whether clients ask only the node that the proposal names.
    clients_stay: bool,
    /// The number of retries.
    retries: u8,
    /// The goals to reach first, in their order.
    goals: &'static [&'static str],
}

const CASE: Case = Case {
    protocol: "",
    variant: "",
    property: "",
    nodes: 3,
    proposals: &[],
    settings: "{}",
    crashes: 0,
    crashes_at: &[],
    lost_disks: 0,
    restarts: false,
    timeouts: &[],
    epochs: None,
    clients_stay: false,
    retries: 0,
    goals: &[],
};
const ONE: &[(u8, &str)] = &[(0, "x")];
const TWO_AT_N0: &[(u8, &str)] = &[(0, "x"), (0, "y")];
const TWO: &[(u8, &str)] = &[(0, "x"), (1, "y")];
const THREE: &[(u8, &str)] = &[(0, "x"), (1, "y"), (2, "z")];
const PLAIN_RAFT: &str = r#"{"pre_vote": false, "check_quorum": false, "no_op": false}"#;
const PAXOS: Case = Case { protocol: "paxos", property: "Agreement", proposals: TWO, ..CASE };
const RAFT: Case =
    Case { protocol: "raft", settings: PLAIN_RAFT, timeouts: &[("Election", 15)], epochs: Some(2), ..CASE };

const LEADER_COMPLETENESS: &str = "Leader Completeness";
const TWO_CHANGES: Case = Case {
    variant: "change-before-commit",
    property: LEADER_COMPLETENESS,
    nodes: 4,
    proposals: &[(0, "remove n3"), (1, "remove n0")],
    timeouts: &[("Election@0", 3), ("Election@1", 1)],
    epochs: Some(3),
    clients_stay: true,
    ..RAFT
};
const VR: Case = Case {
    protocol: "vr",
    property: "Acknowledged write not lost",
    proposals: ONE,
    epochs: Some(1),
    clients_stay: true,
    ..CASE
};
const BEN_OR: Case =
    Case { protocol: "ben-or", property: "Agreement", proposals: &[(0, "0"), (1, "1"), (2, "1")], ..CASE };
const FLOODSET: Case = Case {
    protocol: "floodset",
    property: "Agreement",
    proposals: &[(0, "red"), (1, "blue")],
    settings: r#"{"f": 1}"#,
    crashes: 1,
    timeouts: &[("Round", 3)],
    ..CASE
};
const PBFT: Case = Case {
    protocol: "pbft",
    property: "State Machine Safety",
    nodes: 4,
    proposals: TWO_AT_N0,
    settings: r#"{"liars": 1}"#,
    clients_stay: true,
    ..CASE
};
const ZAB: Case = Case { protocol: "zab", proposals: ONE, epochs: Some(1), clients_stay: true, ..CASE };
const LOCAL_PRIMARY_ORDER: &str = "Local primary order";
const JOINING: &[(u8, &str)] = &[(2, "x"), (2, "y")];
const CHANGING: &[(u8, &str)] = &[(2, "x"), (1, "y")];
const ACK_LD_BEFORE_FSYNC: Case = Case {
    variant: "ack-ld-before-fsync",
    property: "Prefix consistency",
    proposals: CHANGING,
    crashes: 1,
    crashes_at: &[0],
    timeouts: &[("Election@0", 1), ("Election@1", 1), ("Timeout@1", 1)],
    epochs: Some(2),
    ..ZAB
};
const TWO_ELECTIONS_EACH: [(&str, u8); 5] =
    [("Election@0", 2), ("Election@1", 2), ("Election@2", 2), ("Timeout@0", 1), ("Timeout@1", 1)];
const MULTI_PAXOS: Case =
    Case { protocol: "multi-paxos", property: "State Machine Safety", epochs: Some(5), clients_stay: true, ..CASE };
/// Leaders begin with a no-op, so that few commands are needed.
const NO_OP_RAFT: Case = Case {
    settings: r#"{"pre_vote": false, "check_quorum": false}"#,
    property: LEADER_COMPLETENESS,
    nodes: 5,
    clients_stay: true,
    ..RAFT
};

/// Cases that take less than a second each.
const FAST: &[Case] = &[
    Case { protocol: "fifo", variant: "no-gap-check", property: "FIFO order", nodes: 2, proposals: TWO_AT_N0, ..CASE },
    Case {
        protocol: "lamport",
        variant: "no-fifo",
        property: "Total order",
        nodes: 2,
        proposals: &[(0, "x"), (1, "y")],
        ..CASE
    },
    Case {
        protocol: "lamport",
        variant: "no-tie-break",
        property: "Total order",
        nodes: 2,
        proposals: &[(0, "x"), (1, "y")],
        ..CASE
    },
    Case {
        protocol: "floodset-log",
        variant: "one-round-less",
        property: "State Machine Safety",
        clients_stay: true,
        ..FLOODSET
    },
    Case {
        protocol: "floodset-log",
        variant: "order-of-arrival",
        property: "State Machine Safety",
        crashes: 0,
        clients_stay: true,
        ..FLOODSET
    },
    Case { variant: "quorum-of-2f", ..PBFT },
    Case {
        protocol: "ben-or-log",
        variant: "order-of-arrival",
        property: "State Machine Safety",
        nodes: 2,
        proposals: TWO,
        clients_stay: true,
        ..CASE
    },
    Case {
        protocol: "sequencer",
        variant: "sequenced-twice",
        property: "No duplication",
        nodes: 2,
        proposals: &[(1, "x")],
        ..CASE
    },
    Case {
        protocol: "sequencer",
        variant: "restart-numbers",
        property: "Total order",
        proposals: &[(1, "x"), (2, "y")],
        crashes: 1,
        crashes_at: &[0],
        restarts: true,
        ..CASE
    },
    Case { variant: "own-value", ..PAXOS },
    Case { variant: "promise-without-persist", crashes: 1, ..PAXOS },
    Case { variant: "volatile-round", crashes: 1, proposals: TWO_AT_N0, ..PAXOS },
    Case { variant: "count-messages", ..PAXOS },
    Case { variant: "decide-on-one", ..PAXOS },
    Case { variant: "any-value", proposals: THREE, ..PAXOS },
    Case { variant: "accept-leaves-promise", proposals: THREE, crashes: 1, crashes_at: &[0], ..PAXOS },
    Case { variant: "gap-skipped", proposals: TWO_AT_N0, timeouts: &[("Election@0", 1)], ..MULTI_PAXOS },
    Case {
        variant: "promise-omits-chosen",
        proposals: &[(0, "x"), (2, "y")],
        timeouts: &[("Election@0", 1), ("Election@2", 1), ("Heartbeat@0", 1)],
        ..MULTI_PAXOS
    },
    Case {
        variant: "executes-twice",
        property: "No duplication",
        proposals: ONE,
        timeouts: &[("Election@0", 1)],
        retries: 1,
        ..MULTI_PAXOS
    },
    Case {
        variant: "volatile-promise",
        property: "Promises never decrease",
        crashes: 1,
        timeouts: &[("Election@0", 1), ("Election@1", 1)],
        ..MULTI_PAXOS
    },
    Case {
        variant: "accept-without-persist",
        proposals: TWO,
        crashes: 1,
        crashes_at: &[1],
        timeouts: &[("Election@0", 1), ("Election@1", 1)],
        ..MULTI_PAXOS
    },
    Case {
        variant: "wiped-votes",
        property: "P2c",
        nodes: 5,
        proposals: &[(0, "x"), (0, "y"), (3, "z")],
        crashes: 1,
        crashes_at: &[4],
        lost_disks: 1,
        timeouts: &[("Election@0", 1), ("Election@3", 1), ("Heartbeat@0", 1)],
        epochs: Some(8),
        goals: &["leads@0=1", "epoch@4=8", "epoch@4=0", "committed@0=1", "committed@4=1", "committed@0=2"],
        ..MULTI_PAXOS
    },
    Case { variant: "volatile-term-and-vote", property: "Election Safety", crashes: 1, epochs: Some(1), ..RAFT },
    Case { variant: "truncate-unconditionally", property: LEADER_COMPLETENESS, proposals: ONE, ..RAFT },
    Case { variant: "vote-ignores-log", property: LEADER_COMPLETENESS, proposals: ONE, ..RAFT },
    Case { variant: "acknowledge-before-fsync", property: LEADER_COMPLETENESS, proposals: ONE, crashes: 1, ..RAFT },
    Case {
        variant: "commit-older-term",
        property: LEADER_COMPLETENESS,
        proposals: TWO,
        timeouts: &[("Election@0", 2), ("Election@1", 2)],
        epochs: Some(4),
        clients_stay: true,
        ..RAFT
    },
    Case {
        variant: "commit-to-log-length",
        property: "State Machine Safety",
        proposals: TWO,
        timeouts: &[("Election@0", 2), ("Election@1", 2), ("Heartbeat@1", 1)],
        clients_stay: true,
        ..RAFT
    },
    Case { goals: &["leads@0=1", "leads@1=1"], ..TWO_CHANGES },
    Case {
        variant: "count-old-answers",
        proposals: ONE,
        timeouts: &[("Election@0", 2), ("Election@1", 1), ("Election@2", 1)],
        epochs: Some(4),
        goals: &["leads@0=1", "last@1=2", "leads@2=1", "last@0=1", "leads@0=1", "committed@0=2"],
        ..NO_OP_RAFT
    },
    Case {
        variant: "entries-before-term",
        crashes: 1,
        crashes_at: &[4],
        timeouts: &[("Election@0", 1), ("Election@1", 1), ("Election@4", 2)],
        epochs: Some(3),
        goals: &["leads@1=1", "leads@0=1", "committed@0=1"],
        ..NO_OP_RAFT
    },
    Case { variant: "one-exchange", timeouts: &[("ViewChange@2", 1)], crashes: 1, ..VR },
    Case { variant: "any-nonce", timeouts: &[("ViewChange@1", 1)], crashes: 2, crashes_at: &[2], ..VR },
    Case {
        variant: "longest-log",
        proposals: &[(0, "x"), (0, "y"), (1, "z")],
        timeouts: &[("ViewChange@1", 1), ("ViewChange@2", 1)],
        epochs: Some(2),
        goals: &["leads@1=1", "committed@1=1"],
        ..VR
    },
    Case { variant: "answers-old-primary", timeouts: &[("ViewChange@1", 1)], ..VR },
    Case {
        variant: "count-messages",
        nodes: 5,
        timeouts: &[("ViewChange@1", 1)],
        goals: &["committed@0=1", "leads@1=1", "committed@1=1,committed@2=1,committed@3=1,committed@4=1"],
        ..VR
    },
    Case { variant: "decide-on-one", epochs: Some(2), ..BEN_OR },
    Case { variant: "adopt-late", epochs: Some(3), ..BEN_OR },
    Case { variant: "propose-to-synced", property: LOCAL_PRIMARY_ORDER, proposals: JOINING, ..ZAB },
    Case { goals: &["leads@2=1", "last@2=1"], ..ACK_LD_BEFORE_FSYNC },
    Case {
        variant: "broadcast-unsynced",
        property: "Primary integrity",
        proposals: CHANGING,
        crashes: 1,
        crashes_at: &[2],
        timeouts: &[("Election@0", 1), ("Election@1", 1), ("Timeout@0", 1), ("Timeout@1", 1)],
        epochs: Some(3),
        goals: &["leads@2=1", "last@2=1", "leads@2=1,epoch@2=2"],
        ..ZAB
    },
    Case {
        variant: "promise-twice",
        property: "Leadership",
        proposals: &[],
        timeouts: &[("Election@1", 1), ("Election@2", 1), ("Timeout@0", 2)],
        ..ZAB
    },
    Case { variant: "one-round-less", ..FLOODSET },
    Case { variant: "own-only", ..FLOODSET },
];

/// Cases that take seconds to minutes: `cargo test --release --test checker checker:: -- --ignored`.
const LARGE: &[Case] = &[
    Case { protocol: "causal", variant: "sender-entry-only", property: "Causal order", proposals: TWO, ..CASE },
    Case {
        variant: "first-quiet-round",
        nodes: 4,
        proposals: &[(0, "red"), (1, "blue"), (2, "green"), (3, "white")],
        settings: r#"{"f": 2}"#,
        crashes: 2,
        timeouts: &[("Round", 4)],
        ..FLOODSET
    },
    Case { variant: "count-per-value", proposals: THREE, timeouts: &[("Retry@1", 1)], ..PAXOS },
    Case { variant: "as-published", timeouts: &[("ViewChange@1", 1)], crashes: 2, crashes_at: &[1, 2], ..VR },
    TWO_CHANGES,
    Case {
        variant: "truncate-on-get-state",
        timeouts: &[("ViewChange@0", 1), ("ViewChange@2", 2)],
        epochs: Some(3),
        goals: &["committed@0=1"],
        ..VR
    },
    Case {
        variant: "majority-of-received",
        property: "At most one proposed value per round",
        nodes: 4,
        proposals: &[(0, "0"), (1, "1"), (2, "1"), (3, "0")],
        epochs: Some(1),
        ..BEN_OR
    },
    ACK_LD_BEFORE_FSYNC,
    Case {
        variant: "epoch-before-history",
        property: "Prefix consistency",
        proposals: &[(2, "x"), (0, "y")],
        crashes: 2,
        crashes_at: &[0, 2],
        timeouts: &[("Election@0", 2), ("Election@1", 2), ("Election@2", 2), ("Timeout@1", 1)],
        epochs: Some(3),
        goals: &["leads@2=1", "committed@2=1", "epoch@2=2"],
        ..ZAB
    },
    Case {
        variant: "keep-tail",
        property: "Global primary order",
        proposals: CHANGING,
        crashes: 1,
        crashes_at: &[2],
        timeouts: &[
            TWO_ELECTIONS_EACH[0],
            TWO_ELECTIONS_EACH[1],
            TWO_ELECTIONS_EACH[2],
            TWO_ELECTIONS_EACH[3],
            TWO_ELECTIONS_EACH[4],
            ("Timeout@2", 1),
        ],
        epochs: Some(3),
        goals: &["leads@2=1", "last@2=1", "leads@1=1", "last@0=1"],
        ..ZAB
    },
    Case {
        variant: "history-by-zxid",
        property: "Primary integrity",
        proposals: CHANGING,
        crashes: 1,
        crashes_at: &[2],
        timeouts: &TWO_ELECTIONS_EACH,
        epochs: Some(3),
        goals: &["leads@2=1", "last@2=1", "leads@1=1", "last@1=1,leads@1=1"],
        ..ZAB
    },
    Case {
        variant: "hole-in-diff",
        property: LOCAL_PRIMARY_ORDER,
        proposals: JOINING,
        timeouts: &[("Election@0", 1), ("Election@1", 1), ("Timeout@0", 1), ("Timeout@1", 1)],
        epochs: Some(2),
        goals: &["leads@2=1,epoch@0=1,epoch@1=1"],
        ..ZAB
    },
];

/// The state limit for a correct protocol. A search that reaches it is listed as not exhausted.
const MAX_STATES: u64 = 5_000_000;

fn scenario(case: &Case, variant: &str) -> Scenario {
    let steps: Vec<String> = case
        .proposals
        .iter()
        .map(|(node, value)| format!(r#"{{"do": "propose", "node": {node}, "value": "{value}"}}"#))
        .collect();
    let network = match case.protocol {
        "floodset" | "floodset-log" => r#"{"model": "synchronous", "delta_ms": 50}"#,
        _ => r#"{"model": "asynchronous", "scheduler": "manual"}"#,
    };
    let json = format!(
        r#"{{"version": 1, "title": "", "protocol": "{}", "variant": "{variant}", "nodes": {}, "seed": 1,
            "settings": {}, "network": {network},
            "script": [{}], "stop": {{"quiescent": true}}}}"#,
        case.protocol,
        case.nodes,
        case.settings,
        steps.join(", ")
    );
    Scenario::try_from_json(json).expect("a scenario")
}

fn question(case: &Case, scenario: &Scenario) -> Question {
    let mut question = Question { only: vec![Name::of(case.property).expect("a property")], ..Question::default() };
    question.bounds.crashes = case.crashes;
    question.bounds.timeouts = 0;
    question.bounds.epochs = case.epochs;
    if !case.crashes_at.is_empty() {
        question.bounds.crashes_at = Some(case.crashes_at.iter().copied().map(NodeId).collect());
    }
    for (name, max) in case.timeouts {
        request::bound_timer(&mut question.bounds, name, *max, scenario).expect("a timer");
    }
    question.bounds.clients_stay = case.clients_stay;
    (question.bounds.lost_disks, question.bounds.restarts) = (case.lost_disks, case.restarts);
    question.bounds.retries = case.retries;
    let goal = |text: &&str| Goal::parse(text, scenario.nodes).expect("a goal");
    question.bounds.goals = case.goals.iter().map(goal).collect();
    question
}

fn threads() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

fn ask(case: &Case, variant: &str) -> Answer {
    let scenario = scenario(case, variant);
    let states = if variant == "correct" { MAX_STATES } else { u64::MAX };
    let bounds = Bounds { states, ..Bounds::NONE };
    answer::try_ask(&scenario, &question(case, &scenario), Order::Breadth, bounds, threads()).expect("an answer")
}

/// Asserts that the run of the counterexample violates the property with its last event.
fn assert_replays(answer: &Answer, property: &str) {
    let found = answer.counterexample.as_ref().expect("a counterexample");
    let run = found.run.as_ref().unwrap_or_else(|error| panic!("{}: {error}", answer.text()));
    let again = Scenario::try_from_json(run.scenario.to_json()).expect("the scenario as a file");
    let mut session = Session::try_new(again).expect("a run");
    session.run();
    let last = session.world().events() - 1;
    let violated = session.properties().into_iter().any(|judged| {
        judged.name == property && matches!(judged.status, Status::Violated { event, .. } if event == last)
    });
    assert!(violated, "{}", answer.text());
}

fn line(case: &Case) -> String {
    let Case { protocol, variant, property, nodes, crashes, timeouts, epochs, proposals, .. } = case;
    let broken = ask(case, variant);
    assert_eq!(broken.progress.ended, Some(StopReason::Found), "{}", broken.text());
    assert_replays(&broken, property);
    let correct = ask(case, "correct");
    assert!(!correct.violated(), "{}", correct.text());
    let mut line = format!("{protocol} {variant}: {property}\n  {nodes} nodes, {} commands", proposals.len());
    let _ = write!(line, ", {crashes} crashes");
    for node in case.crashes_at {
        let _ = write!(line, " @{node}");
    }
    if case.lost_disks > 0 {
        let _ = write!(line, ", {} lost disks", case.lost_disks);
    }
    if case.restarts {
        line += ", with restarts";
    }
    for (name, max) in *timeouts {
        let _ = if *max == 15 { write!(line, ", {name} free") } else { write!(line, ", {max} {name}") };
    }
    if let Some(epochs) = epochs {
        let _ = write!(line, ", {epochs} epochs");
    }
    if case.clients_stay && !proposals.is_empty() {
        let at: Vec<String> = proposals.iter().map(|(node, value)| format!("{value} @{node}")).collect();
        let _ = write!(line, ", {}", at.join(", "));
    }
    if case.retries > 0 {
        let _ = write!(line, ", {} retries", case.retries);
    }
    if !case.goals.is_empty() {
        let _ = write!(line, "\n  by way of {}", case.goals.join("; "));
    }
    let count = |answer: &Answer| {
        let progress = &answer.progress;
        format!("{} distinct of {}, depth {}", progress.unique, progress.generated, progress.depth)
    };
    let steps = broken.counterexample.as_ref().map_or(0, |found| found.trace.len());
    let _ = writeln!(line, "\n  found after {}, {steps} steps", count(&broken));
    let _ = match correct.progress.ended {
        Some(StopReason::Exhausted) => writeln!(line, "  correct, exhausted: {}", count(&correct)),
        _ => writeln!(line, "  correct, not exhausted: more than {MAX_STATES} distinct, without a violation"),
    };
    line
}

fn assert_table_matches(cases: &[Case], file: &str) {
    let table: String = cases.iter().map(line).collect();
    test_support::generated::compare_or_update(format!("tests/integration/checker/testdata/{file}"), &table);
}

#[test]
fn the_table_of_searches_is_up_to_date() {
    assert_table_matches(FAST, "check.txt");
}

#[test]
#[ignore = "takes minutes"]
fn the_table_of_large_searches_is_up_to_date() {
    assert_table_matches(LARGE, "check-large.txt");
}
