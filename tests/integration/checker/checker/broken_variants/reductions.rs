//! Tests the model checker's state-space reductions on small instances. Each must preserve the verdict, and must prune
//! states in at least one instance.

use super::*;
use consensus_checker::checker::cluster::{ClusterModel, State};
use consensus_simulation::scenario::Model;
use std::collections::BTreeSet;

const PROPOSE_TO_SYNCED: Case =
    Case { variant: "propose-to-synced", property: LOCAL_PRIMARY_ORDER, proposals: JOINING, ..ZAB };

const SMALL: &[(Case, &str)] = &[
    (Case { variant: "own-value", ..PAXOS }, "learners"),
    (Case { variant: "promise-without-persist", crashes: 1, ..PAXOS }, "fused-restarts"),
    (Case { variant: "own-value", ..PAXOS }, "own-messages"),
    (Case { variant: "own-value", ..PAXOS }, "set"),
    (Case { variant: "own-value", timeouts: &[("Retry@0", 2)], ..PAXOS }, "idle-timeouts"),
    (
        Case { variant: "volatile-term-and-vote", property: "Election Safety", crashes: 1, epochs: Some(1), ..RAFT },
        "normal",
    ),
    (Case { variant: "own-value", ..PAXOS }, "normal"),
    (Case { variant: "gap-skipped", proposals: TWO_AT_N0, timeouts: &[("Election@0", 1)], ..MULTI_PAXOS }, "normal"),
    (Case { variant: "vote-ignores-log", property: LEADER_COMPLETENESS, proposals: ONE, ..RAFT }, "symmetry"),
    (Case { variant: "decide-on-one", epochs: Some(1), ..BEN_OR }, "symmetry"),
    (Case { variant: "own-value", nodes: 4, ..PAXOS }, "symmetry"),
    (
        Case {
            protocol: "fifo",
            variant: "no-gap-check",
            property: "FIFO order",
            proposals: TWO_AT_N0,
            settings: r#"{"retransmit": false}"#,
            crashes: 1,
            ..CASE
        },
        "symmetry",
    ),
    (
        Case { variant: "volatile-term-and-vote", property: "Election Safety", crashes: 1, epochs: Some(1), ..RAFT },
        "learners",
    ),
    (Case { variant: "decide-on-one", epochs: Some(1), ..BEN_OR }, "normal"),
    (PROPOSE_TO_SYNCED, "latest"),
    (PROPOSE_TO_SYNCED, "normal"),
    (
        Case {
            protocol: "fifo",
            variant: "no-gap-check",
            property: "FIFO order",
            nodes: 2,
            proposals: TWO_AT_N0,
            crashes: 1,
            ..CASE
        },
        "silent-crashes",
    ),
    (Case { timeouts: &[("Tick@2", 1), ("Timeout@2", 1)], ..PROPOSE_TO_SYNCED }, "timer-order"),
    (Case { timeouts: &[("Tick@1", 1), ("Timeout@1", 1)], ..PROPOSE_TO_SYNCED }, "timer-order"),
];

/// Both searches come to an end, and the one without the reduction has at least as many states.
#[test]
fn reductions_keep_the_verdict() {
    let mut effective = BTreeSet::new();
    for (case, reduction) in SMALL {
        for variant in [case.variant, "correct"] {
            let mut scenario = scenario(case, variant);
            if *reduction == "timer-order" {
                // Without clocks there is no order of timers.
                scenario.network.model = Model::PartiallySynchronous;
            }
            let mut question = question(case, &scenario);
            let few = Bounds { states: 3_000_000, ..Bounds::NONE };
            let with = answer::try_ask(&scenario, &question, Order::Breadth, few, 1).expect("an answer");
            *request::reduction_flag(&mut question.reductions, reduction).expect("a reduction") = false;
            let without = answer::try_ask(&scenario, &question, Order::Breadth, few, 1).expect("an answer");
            assert_eq!(with.progress.ended, without.progress.ended, "{reduction}: {}{}", with.text(), without.text());
            assert_ne!(with.progress.ended, Some(StopReason::States), "{reduction}: {}", with.text());
            assert_eq!(with.violated(), without.violated(), "{reduction}: {}{}", with.text(), without.text());
            assert!(with.progress.unique <= without.progress.unique, "{reduction}: {}{}", with.text(), without.text());
            if with.progress.unique < without.progress.unique {
                effective.insert(*reduction);
            }
        }
    }
    let tested: BTreeSet<&str> = SMALL.iter().map(|(_, reduction)| *reduction).collect();
    assert_eq!(effective, tested, "each leaves something out");
}

/// An idle timeout is left out even if it is the last one that the bound allows: with nothing to retry, Paxos reaches
/// the same states however often its timer fires.
#[test]
fn the_last_idle_timeout_is_left_out() {
    let states = |timeouts| {
        let case = Case { proposals: ONE, timeouts, ..PAXOS };
        let answer = ask(&case, "correct");
        assert_eq!(answer.progress.ended, Some(StopReason::Exhausted), "{}", answer.text());
        answer.progress.unique
    };
    let none = states(&[]);
    assert_eq!(states(&[("Retry@0", 1)]), none);
    assert_eq!(states(&[("Retry@0", 2)]), none);
}

/// The table of `docs/model-checking.md` names just the reductions that are tested here.
#[test]
fn every_reduction_is_tested() {
    let text = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/model-checking.md"))
        .expect("the text");
    let section = text.split("## Reductions").nth(1).and_then(|rest| rest.split("\n## ").next()).expect("a section");
    let named = section.lines().filter_map(|line| line.strip_prefix("| `")?.split('`').next());
    let tested = SMALL.iter().map(|(_, reduction)| *reduction);
    assert_eq!(named.collect::<BTreeSet<_>>(), tested.collect::<BTreeSet<_>>());
}

/// Returns every reachable history: leaders with their logs, commits, decisions, and the order of deliveries.
fn histories(case: &Case, reduction: &str, with: bool) -> BTreeSet<String> {
    let scenario = scenario(case, "correct");
    let mut question = Question { only: Vec::new(), ..question(case, &scenario) };
    question.reductions.symmetry = false;
    *request::reduction_flag(&mut question.reductions, reduction).expect("a reduction") = with;
    let model = ClusterModel::of_scenario(&scenario, &question).expect("a space");
    let states = reachable_states(&model, |state| state.print);
    let cache = model.cache();
    let distinct: BTreeSet<_> = states.iter().map(|state| state.history).collect();
    distinct.into_iter().map(|history| format!("{:?}", cache.history(history))).collect()
}

/// Returns every reachable state, as far as `print` distinguishes them.
fn reachable_states(model: &ClusterModel, print: impl Fn(&State) -> u64) -> Vec<State> {
    let mut states: Vec<State> = model.starts().to_vec();
    let mut seen: BTreeSet<u64> = states.iter().map(&print).collect();
    let mut index = 0;
    while let Some(state) = states.get(index) {
        assert_eq!(Some(state.print), prints(model, state).into_iter().min(), "prints change with the state");
        let next = model.steps(state).into_iter().map(|(_, after, _)| after);
        states.extend(next.filter(|after| seen.insert(print(after))).collect::<Vec<_>>());
        index += 1;
    }
    states
}

/// Returns the fingerprints of a state under all permutations; the first one is the identity.
fn prints(model: &ClusterModel, state: &State) -> Vec<u64> {
    state.prints(&model.cache())
}

/// Asserts that every permutation of a reachable state is reachable and has the expected fingerprint, and that a search
/// that counts them as one state finds all classes and every history under some permutation.
fn assert_symmetry_is_sound(case: &Case) {
    let scenario = scenario(case, case.variant);
    let question = Question { only: Vec::new(), ..question(case, &scenario) };
    let model = ClusterModel::of_scenario(&scenario, &question).expect("a space");
    let (all, few) =
        (reachable_states(&model, |state| prints(&model, state)[0]), reachable_states(&model, |state| state.print));
    let cache = model.cache();
    assert!(cache.permutations() > 1, "{}: nobody can have another name", case.protocol);
    let seen: BTreeSet<u64> = all.iter().map(|state| prints(&model, state)[0]).collect();
    for state in &all {
        assert!(prints(&model, state).iter().all(|print| seen.contains(print)), "{}: {}", case.protocol, case.variant);
    }
    let fingerprint_set = |states: &[State]| states.iter().map(|state| state.print).collect::<BTreeSet<_>>();
    assert_eq!(fingerprint_set(&all), fingerprint_set(&few));
    assert!(few.len() < all.len(), "{}: {} of {}", case.protocol, few.len(), all.len());
    let canonical_history = |state: &State| {
        let history = cache.history(state.history);
        (0..cache.permutations()).map(|index| format!("{:?}", history.renamed(cache.permutation(index)))).min()
    };
    let histories = |states: &[State]| states.iter().map(canonical_history).collect::<BTreeSet<_>>();
    assert_eq!(histories(&all), histories(&few));
}

#[test]
fn symmetry_preserves_the_reachable_histories() {
    let textbook = Case {
        property: "No creation",
        proposals: TWO_AT_N0,
        settings: r#"{"retransmit": false}"#,
        crashes: 1,
        ..CASE
    };
    let paxos = Case { variant: "correct", nodes: 4, ..PAXOS };
    let cases = [
        Case { property: LEADER_COMPLETENESS, proposals: ONE, variant: "correct", epochs: Some(1), ..RAFT },
        Case { property: LEADER_COMPLETENESS, proposals: ONE, variant: "vote-ignores-log", epochs: Some(1), ..RAFT },
        Case { variant: "correct", epochs: Some(1), ..BEN_OR },
        Case { variant: "decide-on-one", epochs: Some(1), crashes: 1, ..BEN_OR },
        Case { variant: "majority-of-received", epochs: Some(1), crashes: 1, ..BEN_OR },
        Case { crashes: 1, ..paxos },
        Case { timeouts: &[("Retry@0", 1)], ..paxos },
        Case { variant: "own-value", ..paxos },
        Case { protocol: "best-effort", variant: "correct", proposals: TWO, nodes: 4, ..textbook },
        Case { protocol: "reliable", variant: "no-relay", ..textbook },
        Case { protocol: "reliable", variant: "correct", ..textbook },
        Case { protocol: "fifo", variant: "no-gap-check", ..textbook },
        Case { protocol: "fifo", variant: "correct", proposals: ONE, settings: "{}", ..textbook },
    ];
    cases.iter().for_each(assert_symmetry_is_sound);
}

/// Superseded votes lead to no other histories, with a crash or with timeouts. There are four million states without
/// the reduction.
#[test]
#[ignore = "takes longer"]
fn the_latest_votes_lead_to_the_same_histories() {
    let zab = Case { property: LOCAL_PRIMARY_ORDER, clients_stay: false, ..ZAB };
    let cases = [
        Case { crashes: 1, epochs: Some(2), ..zab },
        Case { timeouts: &[("Election", 1)], ..zab },
        Case { timeouts: &[("Timeout@1", 1), ("Election@1", 1)], ..zab },
    ];
    for case in &cases {
        let (with, without) = (histories(case, "latest", true), histories(case, "latest", false));
        assert!(with.len() > 10, "{with:?}");
        assert_eq!(with, without);
    }
}

/// Without data that is never read, and without obsolete messages, every history stays reachable.
#[test]
fn dropping_dead_state_preserves_the_reachable_histories() {
    let raft = Case { property: LEADER_COMPLETENESS, proposals: ONE, ..RAFT };
    let timeouts = &[("Election@0", 1), ("Heartbeat@0", 1)];
    let leads = Case { proposals: ONE, timeouts, crashes: 1, crashes_at: &[1], ..MULTI_PAXOS };
    let cases = [
        (Case { epochs: Some(1), ..raft }, "normal"),
        (Case { timeouts: &[("ViewChange", 1)], ..VR }, "normal"),
        (Case { timeouts: &[("ViewChange@2", 1)], crashes: 1, crashes_at: &[2], ..VR }, "normal"),
        (Case { epochs: Some(1), ..BEN_OR }, "normal"),
        (Case { crashes: 1, ..PAXOS }, "normal"),
        (Case { timeouts: &[("Retry@0", 1)], ..PAXOS }, "normal"),
        (Case { lost_disks: 1, ..leads }, "normal"),
        (Case { proposals: &[], timeouts: &[("Election@0", 1), ("Election@1", 1)], ..leads }, "normal"),
        (Case { property: LOCAL_PRIMARY_ORDER, clients_stay: false, ..ZAB }, "normal"),
        (Case { property: LOCAL_PRIMARY_ORDER, clients_stay: false, ..ZAB }, "latest"),
    ];
    for (case, reduction) in &cases {
        let (with, without) = (histories(case, reduction, true), histories(case, reduction, false));
        assert!(with.len() > 1, "{}: {with:?}", case.protocol);
        assert_eq!(with, without, "{}", case.protocol);
    }
}
