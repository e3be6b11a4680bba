//! Fuzzes the engine and the page's views with user programs whose handlers return random valid effects. Nothing may
//! panic.

use crate::fake;
use consensus_checker::checker::answer::ask_from;
use consensus_checker::checker::cluster::{ClusterBounds, Origin, Question};
use consensus_checker::checker::{Bounds, Order};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_narration::details::Details;
use consensus_presentation::player::status::PlaybackStatus;
use consensus_presentation::view::{View, ViewCache, ViewOptions};
use consensus_protocols::erased::program::Source;
use consensus_protocols::fingerprint;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::Random;
use consensus_workbench::{Scope, Trial, TrialOptions, load};
use serde_json::{Value, json};
use test_support::effort::TestEffort;

/// Returns pseudo-random effects and a view, determined by the request and the program's seed.
pub(crate) fn answer(program: &Value, request: &Value) -> Value {
    let mut random = Random::stream(fingerprint::of(&request.to_string()), program["seed"].as_u64().unwrap());
    if request["handler"] == "onTimer" && request["choices"] == json!([]) {
        return json!({ "choose": 2 });
    }
    let known_command = request.get("command").or(request["message"].get("command")).or(request["state"].get("heard"));
    let known_command = known_command.cloned().unwrap_or(json!("noop"));
    let command = |random: &mut Random| match random.below(12) {
        0 => json!("noop"),
        1 => json!(format!(
            "cmd:{}.{}.{}",
            [0, 99, 65_536, 70_000][random.below(4) as usize],
            random.within(1, 3),
            random.below(9)
        )),
        _ => known_command.clone(),
    };
    let (nodes, mut effects) = (request["nodes"].as_u64().unwrap(), Vec::new());
    for _ in 0..random.below(5) {
        let (command, node, number) = (command(&mut random), random.below(nodes), random.below(4));
        let kind = ["A", "B", "C", "D"][number as usize];
        let position = if random.below(30) == 0 { 100_000 } else { number + 1 };
        effects.push(match random.below(12) {
            0..=2 => json!(["send", node, { "ballot": random.below(3), "command": command, "type": kind }]),
            3 => json!(["persist", { "heard": command }]),
            4 | 5 => json!(["setTimer", "T", 20, 300]),
            6 | 7 => json!(["deliver", position, command]),
            8 => json!(["redirect", command, node]),
            9 => json!(["reply", command]),
            10 => json!(["answer", command]),
            _ => json!(["observe", { "type": if node == 0 { "Proposes" } else { "Accepts" }, "ballot": number, "command": command }]),
        });
    }
    let log: Vec<Value> =
        (0..random.below(4)).map(|_| json!({ "epoch": random.below(3), "command": command(&mut random) })).collect();
    let role = ["leader", "candidate", "follower", ""][random.below(4) as usize];
    let show = json!({
        "role": role, "epoch": if random.below(30) == 0 { 1_000_000_000 } else { random.below(4) },
        "leader": random.below(nodes), "log": log, "committed": random.below(4)
    });
    json!({ "state": { "heard": known_command, "n": random.below(3) }, "effects": effects, "show": if random.below(4) > 0 { show } else { Value::Null } })
}

fn program(seed: u64) -> Value {
    let logs = ["Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness"];
    let (problem, promises) = match seed % 3 {
        0 => ("broadcast", vec!["Validity", "Agreement", "No creation", "FIFO order", "Causal order", "Total order"]),
        1 => (
            "consensus",
            [&["Agreement", "Termination", "P2c", "One value per ballot", "Promises never decrease"][..], &logs]
                .concat(),
        ),
        _ => {
            ("replication", [&["Validity", "Agreement", "State Machine Safety", "Linearizability"][..], &logs].concat())
        }
    };
    let promises: Vec<&str> = (0..)
        .zip(promises)
        .filter(|(bit, _)| fingerprint::scramble(seed) >> bit & 1 == 1)
        .map(|(_, name)| name)
        .collect();
    let needs = ["majority", "all", "any"][(seed / 3 % 3) as usize];
    json!({
        "behaviour": "chaos", "seed": seed, "problem": problem, "promises": promises, "timers": ["T"], "needs": needs,
        "restarts": seed.is_multiple_of(2),
        "messages": { "A": "store", "B": "support", "C": "ask-to-lead", "D": { "purpose": "confirm", "learning": seed % 4 == 1 } }
    })
}

#[test]
fn random_programs_never_panic() {
    fake::set_up();
    let (mut events, mut counterexamples) = (0, 0);
    let effort = TestEffort::new(15, 30).overridden_by("PROGRAMS");
    for seed in effort.seeds() {
        let program = program(seed);
        println!("{program}");
        let protocol = load(&Source::new(program.to_string(), None)).unwrap().protocol;
        let mut session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        let mut cache = ViewCache::default();
        for round in 0..12 {
            session.play(u64::MAX, 3 * round);
            let details = [Details::Properties, Details::Node(NodeId(0)), Details::Messages, Details::Events];
            let perspective = (round % 5 == 4).then_some(NodeId(0));
            let options = ViewOptions { columns: 12, details: Some(details[round as usize % 4]), top: 0, perspective };
            let status = PlaybackStatus::paused(session.world().now());
            View::of(&mut session, status, options, &mut cache);
        }
        session.report().json();
        events += session.world().events();
        let question =
            Question { bounds: ClusterBounds { crashes: 1, ..ClusterBounds::default() }, ..Question::default() };
        let answer = ask_from(
            Origin::Run(session.world()),
            &question,
            Order::Breadth,
            Bounds { states: 200, ..Bounds::NONE },
            1,
        );
        counterexamples += u32::from(answer.is_ok_and(|answer| answer.violated()));
        if !program["promises"].as_array().unwrap().is_empty() {
            let mut trial =
                Trial::new(&program.to_string(), TrialOptions { scope: Scope::Check, ..TrialOptions::default() })
                    .unwrap();
            trial.advance(50);
        }
    }
    assert!(
        events > effort.scaled(1_000) && counterexamples > effort.scaled(5),
        "{events} events, {counterexamples} counterexamples"
    );
}
