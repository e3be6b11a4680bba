//! Tests edge cases of the model checker. A search that starts mid-run must respect the run's history, including that
//! of crashed nodes. Bounds must be reported, and a valence must cover every value that can still be decided.

use consensus_checker::checker::answer::{self, Answer};
use consensus_checker::checker::cluster::{ClusterModel, ClusterStep, Goal, NodeEvent, Origin, Question, State};
use consensus_checker::checker::valence::{self, Valence};
use consensus_checker::checker::{Bounds, Order, StopReason, request};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::{Recording, Scenario};
use std::collections::BTreeSet;

const SYNCHRONOUS: &str = r#"{"model": "synchronous", "min_ms": 50, "delta_ms": 50}"#;
const MANUAL: &str = r#"{"model": "asynchronous", "min_ms": 1, "scheduler": "manual"}"#;
const PLAIN_RAFT: &str = r#"{"pre_vote": false, "check_quorum": false, "no_op": false}"#;

fn scenario(protocol: &str, variant: &str, network: &str, settings: &str, nodes: u8, script: &str) -> Scenario {
    Scenario::try_from_json(format!(
        r#"{{"version": 1, "title": "", "protocol": "{protocol}", "variant": "{variant}", "nodes": {nodes}, "seed": 1,
            "settings": {settings}, "network": {network}, "disk": {{"min_us": 0, "max_us": 0}}, "script": [{script}],
            "stop": {{"at_ms": 60000, "events": 3000, "quiescent": true}}}}"#
    ))
    .expect("a scenario")
}

/// Runs the script of `scenario` to its end.
fn run_script(scenario: Scenario) -> Session {
    let steps = scenario.script.len();
    let mut session = Session::open(Recording { cursor: Some(0), ..Recording::new(scenario) }).expect("a session");
    while session.world().next_step() < steps && session.step() {}
    // Also run the events of the next 100 ms, which is too short for clients to retry.
    let soon = session.world().now() + 100_000;
    while session.next_at().is_some_and(|at| at < soon) && session.step() {}
    assert_eq!(session.world().next_step(), steps, "every step is taken: {:?}", session.world().ended());
    session
}

fn question(scenario: &Scenario, only: &[&str], crashes: u8, timeouts: &[(&str, u8)], epochs: Option<u64>) -> Question {
    let only = only.iter().map(|name| Name::of(name).expect("a property")).collect();
    let mut question = Question { only, ..Question::default() };
    (question.bounds.crashes, question.bounds.timeouts, question.bounds.epochs) = (crashes, 0, epochs);
    for (name, max) in timeouts {
        request::bound_timer(&mut question.bounds, name, *max, scenario).expect("a timer");
    }
    question
}

fn ask(origin: Origin<'_>, question: &Question, threads: usize) -> Answer {
    answer::ask_from(origin, question, Order::Breadth, Bounds::NONE, threads).expect("an answer")
}

const TWO_PROPOSALS: &str =
    r#"{"do": "propose", "node": 0, "value": "red"}, {"do": "propose", "node": 1, "value": "blue"}"#;

/// The search must count timeouts to keep the nodes' rounds in lockstep.
#[test]
fn timeouts_are_always_counted_in_the_synchronous_model() {
    let scenario = scenario("floodset", "correct", SYNCHRONOUS, r#"{"f": 1}"#, 3, TWO_PROPOSALS);
    for max in [15, 255] {
        let question = question(&scenario, &[], 1, &[("Round", max)], None);
        let answer = ask(Origin::Start(&scenario), &question, 1);
        assert_eq!(
            (answer.progress.ended, answer.violated()),
            (Some(StopReason::Exhausted), false),
            "{}",
            answer.text()
        );
        assert!(answer.text().contains("Round timeouts of a node: 14"), "the bound is reported: {}", answer.text());
    }
}

/// The run of a counterexample decides the same, whichever node a client asks first in the search.
#[test]
fn depth_first_counterexamples_of_rounds_run() {
    for variant in ["one-round-less", "own-only"] {
        let scenario = scenario("floodset", variant, SYNCHRONOUS, r#"{"f": 1}"#, 3, TWO_PROPOSALS);
        let question = question(&scenario, &["Agreement"], 1, &[("Round", 3)], None);
        let answer = answer::try_ask(&scenario, &question, Order::Depth, Bounds::NONE, 1).expect("an answer");
        assert!(answer.counterexample.as_ref().is_some_and(|found| found.run.is_ok()), "{}", answer.text());
    }
}

/// A message to a crashed node does not delay a round.
#[test]
fn rounds_continue_without_crashed_nodes() {
    let at = |ms: u32| {
        let crash = format!(r#"{{"at_ms": {ms}, "do": "crash", "node": 2}}"#);
        let scenario =
            scenario("floodset", "correct", SYNCHRONOUS, r#"{"f": 1}"#, 3, &format!("{TWO_PROPOSALS}, {crash}"));
        let recording = Recording { cursor: Some(5), ..Recording::new(scenario) };
        let mut session = Session::open(recording).expect("a session");
        while session.world().up().len() == 3 && session.step() {}
        session
    };
    let waits = |session: &Session| session.world().in_flight().any(|(_, flight)| flight.to == NodeId(2));
    let session = (1..20).map(|round| at(10 * round)).find(waits).expect("a moment with something under way to n2");
    let question = question(session.scenario(), &[], 0, &[("Round", 14)], None);
    let answer = ask(Origin::Run(session.world()), &question, 1);
    assert!(!answer.text().contains("leader"), "FloodSet has no leader: {}", answer.text());
    assert!(answer.seen[0].1 > 0, "a value is decided: {}", answer.text());
}

/// A restarted node that takes no part does not delay a round either.
#[test]
fn rounds_continue_without_restarted_nodes() {
    let scenario = scenario("floodset", "own-only", SYNCHRONOUS, r#"{"f": 1}"#, 3, TWO_PROPOSALS);
    let mut question = question(&scenario, &["Agreement"], 1, &[("Round", 3)], None);
    question.bounds.restarts = true;
    let recording = Recording { cursor: Some(4), ..Recording::new(scenario) };
    let session = Session::open(recording).expect("a session");
    for fused in [true, false] {
        question.reductions.fused_restarts = fused;
        let answer = ask(Origin::Run(session.world()), &question, 1);
        assert!(answer.violated(), "{}", answer.text());
    }
}

/// A node that has crashed before the search may restart if the protocol recovers. This does not count as a crash.
#[test]
fn crashed_nodes_may_restart() {
    let script =
        r#"{"do": "crash", "node": 1}, {"do": "crash", "node": 2}, {"do": "propose", "node": 0, "value": "red"}"#;
    let scenario = scenario("paxos", "correct", MANUAL, "{}", 3, script);
    let session = run_script(scenario.clone());
    assert_eq!(session.world().up().len(), 1);
    let question = question(&scenario, &[], 0, &[], None);
    let answer = ask(Origin::Run(session.world()), &question, 1);
    assert!(answer.seen[0].1 > 0, "a value is decided: {}", answer.text());
    let model = ClusterModel::of(Origin::Run(session.world()), &question).expect("a space");
    let found = valence::of(&model, &model.starts()[0], 100_000);
    assert!(matches!(found.valence(), Valence::Univalent(_)), "{found:?}");
}

/// n1 and the crashed n4 have accepted red under the same ballot. One more acceptance makes it chosen.
#[test]
fn acceptances_of_crashed_nodes_count() {
    let script = r#"{"do": "propose", "node": 1, "value": "red"},
        {"do": "deliver", "match": {"kind": "Prepare", "from": 1}, "count": "all"},
        {"do": "deliver", "match": {"kind": "Promise", "to": 1}, "count": "all"},
        {"do": "drop", "match": {"kind": "Accept", "from": 1, "to": 2}, "count": 1},
        {"do": "drop", "match": {"kind": "Accept", "from": 1, "to": 3}, "count": 1},
        {"do": "deliver", "match": {"kind": "Accept", "from": 1, "to": 4}, "count": 1},
        {"do": "crash", "node": 4}"#;
    let scenario = scenario("paxos", "correct", MANUAL, "{}", 5, script);
    let session = run_script(scenario.clone());
    let mut question = question(&scenario, &[], 0, &[], None);
    question.bounds.commands = 0;
    let model = ClusterModel::of(Origin::Run(session.world()), &question).expect("a space");
    let found = valence::of(&model, &model.starts()[0], 100_000);
    assert!(matches!(found.valence(), Valence::Univalent(_)), "n1, n4 and n0 choose red: {found:?}");
}

/// n1 has begun ballot 7 with n2 and has crashed. n0 does not know about it until n2 rejects its request.
const REJECTED: &str = r#"{"do": "propose", "node": 1, "value": "blue"},
    {"do": "drop", "match": {"kind": "Prepare", "from": 1}, "count": "all"}, {"do": "fire", "node": 1, "timer": "Retry"},
    {"do": "drop", "match": {"kind": "Prepare", "from": 1, "to": 0}, "count": 1},
    {"do": "deliver", "match": {"kind": "Prepare", "from": 1, "to": 2}, "count": 1}, {"do": "crash", "node": 1},
    {"do": "drop", "match": {"from": 2}, "count": "all"},
    {"do": "propose", "node": 0, "value": "red"}"#;

#[test]
fn a_rejection_reveals_a_ballot_whose_messages_were_lost() {
    let scenario = scenario("paxos", "correct", MANUAL, "{}", 3, REJECTED);
    let session = run_script(scenario.clone());
    let question = question(&scenario, &[], 0, &[("Retry@0", 1)], None);
    let model = ClusterModel::of(Origin::Run(session.world()), &question).expect("a space");
    assert!(decides_without(&model, NodeId(1)), "n2's rejection brings n0 beyond ballot 7");
}

/// Returns whether a value can be decided while the node `without` takes no step.
fn decides_without(model: &ClusterModel, without: NodeId) -> bool {
    let mut waiting = model.starts().to_vec();
    let mut seen: BTreeSet<u64> = waiting.iter().map(|state| state.print).collect();
    while let Some(state) = waiting.pop() {
        if model.cache().history(state.history).delivered_len() > 0 {
            return true;
        }
        let next = model.steps(&state).into_iter().filter(|(step, ..)| step.node != without);
        waiting.extend(next.map(|(_, after, _)| after).filter(|after| seen.insert(after.print)));
    }
    false
}

/// x is committed and acknowledged, but only the crashed n0 knows it.
#[test]
fn commits_of_crashed_nodes_count() {
    let script = r#"{"do": "partition", "groups": [[0, 1], [2]]},
        {"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"},
        {"do": "propose", "node": 0, "value": "x"}, {"do": "settle"}, {"do": "crash", "node": 0}, {"do": "heal"}"#;
    let scenario = scenario("raft", "vote-ignores-log", MANUAL, PLAIN_RAFT, 3, script);
    let session = run_script(scenario.clone());
    assert!(session.world().max_delivered_index() > 0);
    let question = question(&scenario, &["Leader Completeness"], 0, &[("Election@2", 2)], Some(2));
    let answer = ask(Origin::Run(session.world()), &question, 1);
    assert!(answer.violated(), "{}", answer.text());
    assert!(answer.counterexample.as_ref().is_some_and(|found| found.run.is_ok()), "{}", answer.text());
}

/// The log of a leader counts at its election, even if the leader has crashed since. There is no false alarm.
#[test]
fn the_log_of_a_crashed_leader_counts() {
    // n0 leads term 1 and has x on n1 and n2, whose answers are late; n1 leads term 2, with x, and is gone.
    let script = r#"{"do": "fire", "node": 0, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "from": 0}, "count": "all"},
        {"do": "deliver", "match": {"kind": "RequestVoteResponse", "to": 0}, "count": "all"},
        {"do": "propose", "node": 0, "value": "x"},
        {"do": "deliver", "match": {"kind": "AppendEntries"}, "count": "all"},
        {"do": "deliver", "match": {"kind": "AppendEntriesResponse"}, "count": "all"},
        {"do": "deliver", "match": {"kind": "AppendEntries"}, "count": "all"},
        {"do": "fire", "node": 1, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "from": 1, "to": 2}, "count": 1},
        {"do": "deliver", "match": {"kind": "RequestVoteResponse", "from": 2, "to": 1}, "count": 1},
        {"do": "drop", "match": {"from": 1, "to": 0, "kind": "RequestVote"}, "count": "all"},
        {"do": "crash", "node": 1}"#;
    let scenario = scenario("raft", "correct", MANUAL, PLAIN_RAFT, 3, script);
    let session = run_script(scenario.clone());
    assert_eq!(session.world().leaderships().len(), 2);
    let answer = ask(Origin::Run(session.world()), &question(&scenario, &[], 0, &[], Some(0)), 1);
    assert!(answer.seen[0].1 > 0, "n0 commits x: {}", answer.text());
    assert!(!answer.violated(), "{}", answer.text());
}

/// Nodes that an earlier change of the membership names are not interchangeable.
#[test]
fn a_changed_membership_distinguishes_nodes() {
    let script = r#"{"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"},
        {"do": "propose", "node": 0, "value": "remove n3"}, {"do": "settle"}"#;
    let scenario = scenario("raft", "correct", MANUAL, PLAIN_RAFT, 4, script);
    let session = run_script(scenario.clone());
    assert!(session.world().max_delivered_index() > 0);
    let model =
        ClusterModel::of(Origin::Run(session.world()), &question(&scenario, &[], 0, &[], None)).expect("a space");
    assert_eq!(model.cache().permutations(), 1);
}

/// A permutation of a run is a run: every reachable state is reachable under every permutation that the search uses.
#[test]
fn permutations_map_runs_to_runs() {
    let asked = r#"{"do": "propose", "node": 0, "value": "1"}"#;
    for protocol in ["paxos", "reliable"] {
        let scenario = scenario(protocol, "correct", MANUAL, "{}", 3, asked);
        let mut question = question(&scenario, &[], 0, &[], Some(1));
        question.bounds.retries = 1;
        let again = ClusterModel::of_scenario(&scenario, &question).expect("a space");
        assert_eq!(again.cache().permutations(), 1, "who asks once more asks anybody");
        question.bounds.retries = 0;
        let model = ClusterModel::of_scenario(&scenario, &question).expect("a space");
        assert!(model.cache().permutations() > 1);
        let mut waiting = model.starts().to_vec();
        let prints = |state: &State| state.prints(&model.cache()).into_iter();
        let print = |state: &State| prints(state).next().expect("the identity");
        let mut seen: BTreeSet<u64> = waiting.iter().map(print).collect();
        let mut images = BTreeSet::new();
        while let Some(state) = waiting.pop() {
            images.extend(prints(&state));
            let next = model.steps(&state).into_iter().map(|(_, after, _)| after);
            waiting.extend(next.filter(|after| seen.insert(print(after))));
        }
        assert_eq!(seen, images, "{protocol}");
    }
}

/// If a node is about to receive its own message and to toss a coin, the search follows both results.
#[test]
fn a_pending_coin_has_both_results() {
    let script = r#"{"do": "propose", "node": 0, "value": "0"}, {"do": "propose", "node": 1, "value": "1"},
        {"do": "propose", "node": 2, "value": "1"}"#;
    let (mut coins, mut both) = (0, 0);
    for seed in 1..=12 {
        let mut scenario = scenario("ben-or", "correct", r#"{"model": "asynchronous", "min_ms": 1}"#, "{}", 3, script);
        scenario.seed = seed;
        let question = question(&scenario, &[], 0, &[], Some(1));
        let mut session = Session::open(Recording { cursor: Some(3), ..Recording::new(scenario) }).expect("a session");
        while session.step() && session.world().events() < 60 {
            let model = ClusterModel::of(Origin::Run(session.world()), &question).expect("a space");
            let start = &model.starts()[0];
            let steps = model.steps(start);
            let is_self_delivery = |step: &ClusterStep| matches!(step.event, NodeEvent::Deliver(envelope) if model.cache().must_be_delivered_first(envelope));
            if steps.iter().any(|(step, ..)| is_self_delivery(step)) {
                coins += 1;
                both += usize::from(steps.len() == 2 && steps.iter().all(|(step, ..)| is_self_delivery(step)));
            }
        }
    }
    assert!(coins > 0 && coins == both, "{both} of {coins} coins may fall either way");
}

/// Values that were decided in earlier slots do not count.
#[test]
fn only_values_that_can_still_be_decided_count() {
    let propose = |value: usize| format!(r#"{{"do": "propose", "node": 0, "value": "v{value}"}}, {{"do": "settle"}}"#);
    let all: Vec<String> = (0..10).map(propose).collect();
    let lead = r#"{"do": "fire", "node": 0, "timer": "Election"}, {"do": "settle"}"#;
    let script = format!(r#"{lead}, {}, {{"do": "propose", "node": 0, "value": "late"}}"#, all.join(", "));
    let scenario = scenario("raft", "correct", MANUAL, PLAIN_RAFT, 3, &script);
    let session = run_script(scenario.clone());
    assert_eq!(session.world().max_delivered_index(), 10);
    let model =
        ClusterModel::of(Origin::Run(session.world()), &question(&scenario, &[], 0, &[], Some(0))).expect("a space");
    let found = valence::of(&model, &model.starts()[0], 100_000);
    let Valence::Univalent(value) = found.valence() else { panic!("{found:?}") };
    assert_eq!(session.world().values().show(value), "late");
}

/// A leader's no-op takes a slot like any other value.
#[test]
fn a_no_op_is_a_decision() {
    let settings = r#"{"pre_vote": false, "check_quorum": false}"#;
    let scenario = scenario("raft", "correct", MANUAL, settings, 3, "");
    let question = question(&scenario, &[], 0, &[("Election@0", 1)], Some(1));
    let model = ClusterModel::of_scenario(&scenario, &question).expect("a space");
    let found = valence::of(&model, &model.starts()[0], 100_000);
    assert_eq!(found.valence(), Valence::Univalent(Command::NOOP.value), "{found:?}");
}

/// A search asks for at most sixteen commands and reports how many it leaves out.
#[test]
fn left_out_commands_are_reported() {
    let propose = |value: usize| format!(r#"{{"do": "propose", "node": 0, "value": "v{value}"}}"#);
    let all: Vec<String> = (0..18).map(propose).collect();
    let scenario = scenario("raft", "correct", MANUAL, PLAIN_RAFT, 3, &all.join(", "));
    let mut question = question(&scenario, &[], 0, &[], Some(0));
    let answer = ask(Origin::Start(&scenario), &question, 1);
    assert!(answer.text().contains("the last 2 commands of the script were left out"), "{}", answer.text());
    assert!(answer.json().contains(r#""commands_left_out": 2"#), "{}", answer.json());
    question.bounds.commands = 3;
    let answer = ask(Origin::Start(&scenario), &question, 1);
    assert!(answer.json().contains(r#""commands_left_out": 15"#), "{}", answer.json());
}

#[test]
fn a_report_uses_the_singular_and_expects_no_election_of_a_fixed_leader() {
    let proposals = r#"{"do": "propose", "node": 0, "value": "a"}, {"do": "propose", "node": 1, "value": "b"}"#;
    let scenario = scenario("sequencer", "correct", MANUAL, "{}", 2, proposals);
    let mut question = question(&scenario, &[], 0, &[], Some(0));
    question.bounds.commands = 1;
    let text = ask(Origin::Start(&scenario), &question, 1).text();
    assert!(text.contains("the last command of the script was left out") && !text.contains("second leader"), "{text}");
}

/// With a slow disk, another message can overtake the one that a proposer sends to its own acceptor.
#[test]
fn own_messages_is_reported_where_a_node_sends_one() {
    let script = r#"{"do": "propose", "node": 0, "value": "red"}"#;
    let heuristics = |protocol, nodes, own_messages| {
        let scenario = scenario(protocol, "correct", MANUAL, "{}", nodes, script);
        let mut question = question(&scenario, &[], 0, &[], Some(1));
        question.reductions.own_messages = own_messages;
        ask(Origin::Start(&scenario), &question, 1).heuristics
    };
    assert_eq!(heuristics("paxos", 5, true), ["own-messages"]);
    assert!(heuristics("paxos", 3, false).is_empty() && heuristics("raft", 3, true).is_empty());
}

/// The reduction `latest` has no proof, so an answer without a violation says so.
#[test]
fn a_heuristic_is_reported() {
    let scenario = scenario("zab", "correct", MANUAL, "{}", 3, "");
    let mut question = question(&scenario, &[], 0, &[], Some(1));
    let answer = ask(Origin::Start(&scenario), &question, 1);
    assert_eq!((answer.progress.ended, answer.violated()), (Some(StopReason::Exhausted), false));
    assert!(answer.text().contains("latest is a heuristic, which makes this no proof"), "{}", answer.text());
    assert_eq!(answer.heuristics, ["latest"]);
    question.reductions.latest = false;
    let answer = ask(Origin::Start(&scenario), &question, 1);
    assert!(answer.heuristics.is_empty() && !answer.text().contains("note"), "{}", answer.text());
}

/// The report and its state counts are the same for any number of threads.
#[test]
fn threads_do_not_change_the_report() {
    let propose = r#"{"do": "propose", "node": 0, "value": "x"}, {"do": "propose", "node": 1, "value": "y"}"#;
    let scenario = scenario("paxos", "promise-without-persist", MANUAL, "{}", 3, propose);
    let question = question(&scenario, &["Agreement"], 1, &[], None);
    let one = ask(Origin::Start(&scenario), &question, 1);
    assert!(one.violated() && one.progress.unique > 3000, "{}", one.text());
    for threads in [2, 3] {
        assert_eq!(ask(Origin::Start(&scenario), &question, threads).json(), one.json());
    }
    let small_bounds = Bounds { states: 2_000, ..Bounds::NONE };
    let ask = |threads| answer::ask_from(Origin::Start(&scenario), &question, Order::Breadth, small_bounds, threads);
    assert_eq!(ask(2).expect("an answer").json(), ask(1).expect("an answer").json());
}

/// Bounds also apply before a goal is reached, and a goal beyond them is not reported as unreachable.
#[test]
fn a_bound_before_a_goal_is_reported() {
    let scenario = scenario("raft", "correct", MANUAL, PLAIN_RAFT, 3, TWO_PROPOSALS);
    let mut question = question(&scenario, &[], 0, &[("Election", 15)], Some(2));
    question.bounds.goals = vec![Goal::parse("committed=2", 3).expect("a goal")];
    for bounds in [
        Bounds { states: 100, ..Bounds::NONE },
        Bounds { depth: 5, ..Bounds::NONE },
        Bounds { bytes: 60_000, ..Bounds::NONE },
    ] {
        let error =
            answer::try_ask(&scenario, &question, Order::Breadth, bounds, 1).expect_err("too little").to_string();
        assert!(error.contains("was reached before"), "{bounds:?}: {error}");
    }
}
