//! Checks that correct runs conform to the TLA+ specifications, and that unsafe variants and falsified traces do not. A
//! *widening* is an action that is added to a specification.

use crate::conformance::multi_paxos::MultiPaxosMapping;
use crate::conformance::paxos::PaxosMapping;
use crate::conformance::raft::RaftMapping;
use crate::conformance::random::{self, is_within_scope};
use crate::conformance::trace::{self, Checked, Mapping, Tally, items};
use consensus_position::{Effort, Position, answer};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::trace::JsonLines;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

const PROTOCOLS: [&str; 3] = ["paxos", "multi-paxos", "raft"];

/// Returns the events that `consensus trace` prints for `scenario`.
fn events(scenario: &Scenario) -> Vec<Json> {
    let lines = JsonLines::new(random::start(scenario), u32::MAX);
    lines.skip(1).map(|line| serde_json::from_str(&line).expect("JSON")).collect()
}

fn check(scenario: &Scenario, events: &[Json], tally: &mut Tally) -> Checked {
    let mut mapping: Box<dyn Mapping> = match scenario.protocol.id {
        "paxos" => Box::new(PaxosMapping::new(scenario)),
        "multi-paxos" => Box::new(MultiPaxosMapping::new(scenario.nodes)),
        "raft" => Box::new(RaftMapping::new(scenario.nodes)),
        other => panic!("{other} has no specification"),
    };
    trace::check(events, scenario.nodes, mapping.as_mut(), tally)
}

fn verdict(scenario: &Scenario) -> Checked {
    check(scenario, &events(scenario), &mut Tally::default())
}

/// Asserts that `runs` random runs conform, and that crashes have hit their handlers. Returns the widenings taken.
fn conform(protocol: &str, runs: usize) -> Vec<&'static str> {
    let mut tally = Tally::default();
    for scenario in random::scenarios(protocol).take(runs) {
        assert_eq!(check(&scenario, &events(&scenario), &mut tally), Ok(()), "{}", scenario.title);
    }
    println!("{protocol}: {tally:?}");
    assert!(tally.undone >= runs as u64, "{protocol}: {tally:?}");
    tally.widenings.into_keys().collect()
}

#[test]
fn a_few_random_runs_conform() {
    for protocol in PROTOCOLS {
        conform(protocol, 20);
    }
}

#[test]
#[ignore = "takes minutes"]
fn a_thousand_random_runs_conform_and_need_every_widening() {
    assert_eq!(conform("paxos", 1_000), [""; 0]);
    assert_eq!(conform("multi-paxos", 1_000), ["Learn", "PromiseAgain"]);
    assert_eq!(conform("raft", 1_000), ["AppendFrom", "KeepCommitIndex", "LearnTerm", "ResetMatchIndex", "StepDown"]);
}

#[test]
fn shipped_scenarios_conform() {
    let scenarios = library::all().map(|shipped| shipped.try_scenario().expect("a valid scenario"));
    let scenarios = scenarios.filter(|scenario| PROTOCOLS.contains(&scenario.protocol.id));
    let mut checked = 0;
    for mut scenario in scenarios.filter(|scenario| scenario.variant == "correct" && is_within_scope(scenario)) {
        scenario.stop.events = Some(500);
        assert_eq!(verdict(&scenario), Ok(()), "{}", scenario.title);
        checked += 1;
    }
    assert!(checked >= 20, "{checked}");
}

/// What the specification says about the scenario of a variant.
enum Expected {
    /// It is rejected, with these words in the reason.
    Rejected(&'static str),
    /// It conforms: the missing rule serves progress, or belongs to the application.
    Conforms,
    /// It needs something that the specification lacks.
    Outside,
}

fn expected(protocol: &str, variant: &str) -> Expected {
    use Expected::{Conforms, Outside, Rejected};
    match (protocol, variant) {
        ("paxos", "no-backoff" | "id-first") => Conforms,
        ("multi-paxos", "gap-not-filled" | "executes-twice") => Conforms,
        ("raft", "no-pre-vote") => Conforms,
        ("raft", "change-before-commit" | "lease-ignores-drift") => Outside,
        ("paxos", "volatile-round" | "own-value" | "any-value") => Rejected("Phase2a"),
        ("paxos", "promise-without-persist" | "accept-leaves-promise") => Rejected("maxBal is"),
        ("paxos", "count-per-value" | "count-messages" | "decide-on-one") => Rejected("no quorum has sent a 2b"),
        ("multi-paxos", "gap-skipped") => Rejected("the position of the delivery is 2"),
        ("multi-paxos", "promise-omits-chosen") => Rejected("Promise is"),
        ("multi-paxos", "wiped-votes") => Rejected("Phase2b"),
        ("multi-paxos", "volatile-promise") => Rejected("maxBal is 0"),
        ("multi-paxos", "accept-without-persist") => Rejected("the last slot with a vote is 0"),
        ("raft", "commit-older-term" | "commit-to-log-length" | "count-old-answers") => Rejected("commitIndex is"),
        ("raft", "volatile-term-and-vote" | "entries-before-term") => Rejected("currentTerm is"),
        ("raft", "truncate-unconditionally" | "acknowledge-before-fsync") => Rejected("the length of the log is"),
        ("raft", "vote-ignores-log") => Rejected("RequestVoteResponse is"),
        _ => panic!("add {protocol} {variant} here, and count it in docs/conformance.md"),
    }
}

#[test]
fn the_scenarios_of_unsafe_variants_are_rejected() {
    for protocol in PROTOCOLS {
        for variant in registry::find(protocol).expect("a protocol").variants {
            let name = format!("{protocol} {}", variant.id);
            let scenario =
                library::bug(protocol, variant.id).expect("a scenario").try_scenario().expect("a valid scenario");
            match expected(protocol, variant.id) {
                Expected::Outside => {
                    assert!(!is_within_scope(&scenario), "{name}");
                    continue;
                }
                Expected::Conforms => assert_eq!(verdict(&scenario), Ok(()), "{name}"),
                Expected::Rejected(reason) => {
                    let why = verdict(&scenario).expect_err(&name);
                    assert!(why.contains(reason), "{name}: {why}");
                }
            }
            // The correct protocol conforms under the same script, so the script is not the cause.
            assert_eq!(verdict(&Scenario { variant: "correct", ..scenario }), Ok(()), "{name}");
        }
    }
}

/// Returns another value of the same type.
fn falsified(value: &Json) -> Json {
    match value {
        Json::Null | Json::String(_) => json!(1),
        Json::Bool(flag) => json!(!flag),
        Json::Number(number) => json!(number.as_u64().expect("a natural number") + 1),
        Json::Array(list) => list.iter().map(falsified).collect(),
        Json::Object(record) => record.iter().map(|(name, value)| (name.clone(), falsified(value))).collect(),
    }
}

/// Returns `events` with another value in one field of the message `id`, wherever it or a copy of it appears.
fn with_false_field(events: &[Json], id: &Json, field: &str) -> Vec<Json> {
    let mut events = events.to_vec();
    for (name, value) in events.iter_mut().flat_map(|event| event.as_object_mut().expect("an event")) {
        let messages = match name.as_str() {
            "message" => std::slice::from_mut(value),
            "sent" => value.as_array_mut().expect("a list"),
            _ => continue,
        };
        for message in messages.iter_mut().filter(|message| message["id"] == *id || message["copy_of"] == *id) {
            message["fields"][field] = falsified(&message["fields"][field]);
        }
    }
    events
}

/// Guards against a mapping that accepts everything. Each field of each message type is falsified in the first message
/// that has it.
#[test]
fn one_false_field_is_rejected() {
    for (protocol, fields) in PROTOCOLS.into_iter().zip([13, 21, 24]) {
        let mut verdicts = BTreeMap::new();
        for scenario in random::scenarios(protocol).take(20) {
            let events = events(&scenario);
            for (index, event) in events.iter().enumerate() {
                for message in items(&event["sent"]) {
                    for (field, value) in message["fields"].as_object().expect("fields") {
                        let name = format!("{} {field}", message["type"]);
                        if *value != json!([]) && !verdicts.contains_key(&name) {
                            let events = with_false_field(&events[..=index], &message["id"], field);
                            verdicts.insert(name, check(&scenario, &events, &mut Tally::default()));
                        }
                    }
                }
            }
        }
        assert_eq!(verdicts.len(), fields, "{protocol}");
        verdicts.retain(|_, verdict| verdict.is_ok());
        assert!(verdicts.is_empty(), "{protocol}: {verdicts:?}");
    }
}

#[test]
fn the_runs_of_a_typed_position_conform() {
    for text in [
        "1 1 4 | 1 3 | 1 3 | 2 | (empty)",
        "1 2 4 | 1 2 | 1 2 | 1 | 1 3\nleader n0 in term 4\ndown n0",
        "n0: promised 6, accepted 6 blue\nn1: promised 7, accepted 3 red\nn2: promised 7",
    ] {
        let answer = answer(&Position::read(text).unwrap(), Effort::Full);
        let proofs = answer.findings.iter().chain(&answer.remarks).filter_map(|finding| finding.proof.as_ref());
        for run in proofs.map(|proof| &proof.run).chain([answer.witness.as_ref().unwrap()]) {
            assert_eq!(verdict(&Scenario::try_from_json(&run.scenario).unwrap()), Ok(()), "{}", run.scenario);
        }
    }
}
