//! Checks what is said about random faulty runs by running their scripts again: for longer, with a repair, or without
//! a fault. `STALLS` sets the number of seeds, and `FIRST_STALL` the first one.

use consensus_protocols::protocol::{Problem, growing_timeouts};
use consensus_simulation::account::{Experiment, Outcome, Sentence};
use consensus_simulation::diagnosis::stall::{Progress, Stall};
use consensus_simulation::report::Report;
use consensus_simulation::scenario::{Action, Model, Scenario, Step};
use consensus_simulation::simulation::{Options, Random, World};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

const ASKED_AT_US: u64 = 14_000_000;
const LONG_STANDSTILL_US: u64 = 11_000_000;
const LONG_HORIZON_US: u64 = 400_000_000;
const REPAIR_HORIZON_US: u64 = 120_000_000;

/// The script steps of a fault. If it is too mild to matter, `harmless` is a phrase that an experiment would have for its repair.
struct Fault {
    steps: Vec<Value>,
    harmless: Option<&'static str>,
}

/// Returns a fault of the kind `kind`. Faults of different kinds have different phrases.
fn fault(kind: u64, random: &mut Random, network: &mut Value, nodes: u64) -> Fault {
    let node = random.below(nodes);
    let other = |offset: u64| (node + offset) % nodes;
    let is_mild = random.below(3) == 0;
    let is_asynchronous = network["model"] == "asynchronous";
    let real = |steps| Fault { steps, harmless: None };
    let mild = |step, phrase| Fault { steps: vec![step], harmless: Some(phrase) };
    match kind {
        0 => real((0..random.within(1, nodes / 2 + 1)).map(|at| json!({"do": "crash", "node": other(at)})).collect()),
        1 => real(vec![json!({"do": "pause", "node": node})]),
        2 if is_mild => mild(json!({"do": "slow", "node": node, "by_ms": 1}), "full speed"),
        2 => real(vec![json!({"do": "slow", "node": node, "by_ms": random.within(200, 3000)})]),
        3 if is_mild => real(vec![json!({"do": "partition", "groups": [[node, other(1)]]})]),
        3 => real(
            (1..=random.within(1, nodes - 1)).map(|at| json!({"do": "cut", "from": other(at), "to": node})).collect(),
        ),
        4 if is_mild && !is_asynchronous => mild(json!({"do": "destabilize", "min_ms": 14, "max_ms": 38}), "timely"),
        5 if is_mild => real(vec![json!({"do": "start-adversary"})]),
        5 if is_asynchronous => {
            network["loss"] = json!(random.one_of(&[0.3, 0.7, 0.95]));
            real(Vec::new())
        }
        5 => mild(json!({"do": "skew", "node": node, "ppm": 500}), "clock"),
        _ => {
            let min_ms = random.within(100, 1500);
            real(vec![json!({"do": "destabilize", "min_ms": min_ms, "max_ms": min_ms * 3 / 2})])
        }
    }
}

/// Returns a run with one to three faults, and the phrases that would name the harmless ones.
fn generate(Case { protocol, model, seed }: Case) -> (Scenario, Vec<&'static str>) {
    let mut random = Random::stream(seed, 89);
    let model_name = match model {
        Model::Synchronous => "synchronous",
        Model::PartiallySynchronous => "partially-synchronous",
        Model::Asynchronous => "asynchronous",
    };
    let mut network = json!({"model": model_name, "min_ms": 12, "links": random.one_of(&["in-order", "any-order"])});
    if model != Model::Asynchronous {
        network["delta_ms"] = json!(36);
    }
    let nodes = random.within(3, 5);
    let mut kinds: Vec<u64> = (0..6).collect();
    let mut script = Vec::new();
    let mut harmless = Vec::new();
    for index in 0..random.within(1, 3) {
        let kind = kinds.remove(random.below(kinds.len() as u64) as usize);
        let fault = fault(kind, &mut random, &mut network, nodes);
        harmless.extend(fault.harmless);
        for mut step in fault.steps {
            step["at_ms"] = json!(2000 + 100 * index);
            script.push(step);
        }
    }
    let mut settings = json!({});
    if protocol.settings.contains(&growing_timeouts::SETTING) && random.below(4) == 0 {
        settings["growing_timeouts"] = json!(true);
    }
    let file = json!({
        "version": 1, "protocol": protocol.id, "nodes": nodes, "seed": seed, "network": network, "script": script,
        "clients": {"count": 2, "operations": 100_000, "think_ms": 500, "timeout_ms": 300, "asks_all": true},
        "settings": settings, "stop": {"at_ms": ASKED_AT_US / 1000}
    });
    (Scenario::try_from_json(file.to_string()).unwrap(), harmless)
}

/// Returns whether a run commits `count` times within `horizon_us` of the moment at which it was explained.
fn commits(mut scenario: Scenario, count: u32, horizon_us: u64) -> bool {
    scenario.stop.at_us = Some(ASKED_AT_US + horizon_us);
    let options = Options { trace: false, properties: false };
    let mut world = World::new(Arc::new(scenario), Arc::default(), options).unwrap();
    (0..count).all(|_| {
        let since = world.last_new_delivery_at().max(ASKED_AT_US);
        while world.last_new_delivery_at() <= since && world.step() {}
        world.last_new_delivery_at() > since
    })
}

fn with_actions(scenario: &Scenario, actions: &[Action]) -> Scenario {
    let mut repaired = scenario.clone();
    for action in actions {
        let Action::Step(verb) = action else { panic!("{action:?}") };
        repaired.script.push(Step { at_us: Some(ASKED_AT_US), verb: verb.clone(), optional: false });
    }
    repaired
}

/// Returns whether an experiment has the same outcome when the script runs again, if a script can express its changes.
fn is_repeatable(world: &World, stall: &Stall, experiment: &Experiment) -> bool {
    let repair = stall.repairs.iter().find(|repair| repair.experiment == *experiment);
    if repair.is_some_and(|repair| repair.actions.is_empty()) {
        return true;
    }
    let mut scenario = with_actions(world.scenario(), repair.map_or(&[], |repair| &repair.actions));
    scenario.stop.at_us = None;
    let mut again =
        World::new(Arc::new(scenario), Arc::default(), Options { trace: false, properties: false }).unwrap();
    let mut next_commit = |until_us: u64| {
        let since = again.last_new_delivery_at().max(ASKED_AT_US);
        while again.last_new_delivery_at() <= since && again.next_at().is_some_and(|at| at <= until_us) && again.step()
        {
        }
        Some(again.last_new_delivery_at()).filter(|at| *at > since)
    };
    match experiment.outcome {
        Outcome::Silent(us) => next_commit(ASKED_AT_US + us - 1).is_none(),
        Outcome::Resumed => next_commit(ASKED_AT_US + LONG_HORIZON_US).is_some(),
        Outcome::NextCommit(at) => next_commit(at) == Some(at),
        Outcome::Latency(us) => {
            (0..12).for_each(|_| _ = next_commit(u64::MAX));
            let operations = again.clients().history().iter().filter(|operation| operation.invoked.0 > ASKED_AT_US);
            operations.filter_map(|operation| Some(operation.answered?.0 - operation.invoked.0)).any(|took| took == us)
        }
    }
}

fn check(world: &World, stall: Option<&Stall>, harmless: &[&str]) -> Result<(), &'static str> {
    let scenario = &**world.scenario();
    let ensure = |holds: bool, mistake| if holds { Ok(()) } else { Err(mistake) };
    let stands_still = world.now() - world.last_new_delivery_at() > LONG_STANDSTILL_US;
    ensure(!stands_still || Report::of(world).stalled.is_some(), "a standstill is not explained")?;
    let Some(stall) = stall else { return Ok(()) };
    let repaired =
        stall.repairs.iter().map(|repair| Sentence::Experiment(repair.experiment.clone()).text(scenario.protocol));
    let repaired = String::from_iter(repaired);
    ensure(!harmless.iter().any(|phrase| repaired.contains(phrase)), "a harmless fault is blamed")?;
    let is_stalled = stall.progress == Progress::Stalled;
    ensure(commits(scenario.clone(), 1, LONG_HORIZON_US) != is_stalled, "the verdict is wrong")?;

    let works = |scenario| commits(scenario, 5, REPAIR_HORIZON_US);
    for repair in &stall.repairs {
        if let Some(replay) = &repair.replay {
            ensure(commits(Scenario::clone(replay), 3, LONG_HORIZON_US), "a replay fails")?;
        }
        ensure(repair.actions.is_empty() || works(with_actions(scenario, &repair.actions)), "a repair fails")?;
        if is_stalled && repair.actions.len() > 1 {
            for index in 0..repair.actions.len() {
                let mut fewer = repair.actions.clone();
                fewer.remove(index);
                ensure(
                    !commits(with_actions(scenario, &fewer), 20, REPAIR_HORIZON_US),
                    "a named fault does not matter",
                )?;
            }
        }
    }
    Ok(())
}

#[test]
fn verdicts_repairs_and_causes_hold_when_the_script_runs_again() {
    let effort = TestEffort::new(144, 2304).overridden_by("STALLS");
    let mut verdicts: BTreeMap<String, u64> = BTreeMap::new();
    let mut exceptions = 0;
    let mut false_clauses = Vec::new();
    let all_cases = cases(effort.seeds_from("FIRST_STALL", 0));
    for case @ Case { seed, .. } in all_cases.filter(|case| case.protocol.problem == Problem::Replication) {
        let (scenario, harmless) = generate(case);
        let mut world = World::new(Arc::new(scenario), Arc::default(), Options::default()).unwrap();
        while world.step() {}
        let stall = Stall::of(&world);
        let verdict = format!("{:?}", stall.as_ref().map(|stall| (stall.progress, !stall.repairs.is_empty())));
        for sentence in stall.iter().flat_map(|stall| &stall.diagnosis.evidence) {
            if let (Sentence::Experiment(experiment), Some(stall)) = (sentence, &stall)
                && !is_repeatable(&world, stall, experiment)
            {
                false_clauses.push(format!("{seed}, {}: {experiment:?}", world.scenario().protocol.id));
            }
        }
        if let Err(mistake) = check(&world, stall.as_ref(), &harmless) {
            let text = stall.map(|stall| stall.diagnosis.why(&world)).unwrap_or_default();
            println!("{seed}, {}: {mistake}: {verdict} {text}", world.scenario().protocol.id);
            exceptions += 1;
        }
        *verdicts.entry(verdict).or_default() += 1;
    }
    println!("{exceptions} exceptions; verdicts, and whether they have a repair: {verdicts:?}");
    assert!(false_clauses.is_empty(), "{false_clauses:#?}");
    let runs: u64 = verdicts.values().sum();
    // A stall can end by luck at any time, so no finite experiment is always right.
    assert!(
        exceptions <= runs.div_ceil(100),
        "see the exceptions above; for a new protocol, first check that its `liveness_condition` is exact"
    );
    assert!(verdicts["Some((Stalled, true))"] > runs / 10 && verdicts.contains_key("Some((Slow, true))"));
}
