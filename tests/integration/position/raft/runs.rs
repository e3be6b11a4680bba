//! Checks the solver for typed Raft logs against the engine. The solver must accept every state of a simulated run, and
//! each run that it gives as evidence must show what it claims.

use super::{Log, answer, branching_logs, logs};
use consensus_engine::session::Session;
use consensus_position::raft::can_occur;
use consensus_position::{Effort, Leader, Logs, Position, Run, Server};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{Random, World};
use serde_json::json;
use test_support::effort::TestEffort;

fn state(world: &World) -> Option<Logs> {
    let Position::Raft(logs) = Position::capture(world).ok()? else { panic!("not Raft") };
    Some(logs)
}

/// Returns a run of Figure 2 with changing partitions, and commands for whoever leads.
fn random_run(seed: u64) -> Session {
    let (mut random, nodes) = (Random::stream(seed, 0), [3, 4, 5, 5, 7][seed as usize % 5]);
    let mut script = Vec::new();
    for round in 0..40 {
        let group: Vec<u64> = (0..nodes).filter(|_| random.below(2) == 0).collect();
        if !group.is_empty() && round % 2 == 0 {
            script.push(json!({"at_ms": round * 150, "do": "partition", "groups": [group], "optional": true}));
        }
        let node = if random.below(2) == 0 { json!("leader") } else { json!(random.below(nodes)) };
        let value = format!("v{round}");
        script.push(json!({"at_ms": round * 150 + 1, "do": "propose", "node": node, "value": value, "retry": false, "optional": true}));
    }
    let scenario = json!({
        "version": 1, "protocol": "raft", "nodes": nodes, "seed": seed,
        "settings": {"pre_vote": false, "check_quorum": false, "no_op": false, "max_batch": 1 + seed % 2},
        "network": {"model": "partially-synchronous", "min_ms": 1, "delta_ms": 80},
        "script": script, "stop": {"at_ms": 6000},
    });
    Session::try_new(Scenario::try_from_json(scenario.to_string()).unwrap()).unwrap()
}

#[test]
fn each_state_of_a_random_run_is_possible() {
    let mut conflicts = 0;
    let effort = TestEffort::new(24, 60);
    for seed in effort.seeds() {
        let mut session = random_run(seed);
        session.run();
        let (mut world, mut last) = (session.at(0), None);
        for _ in 0..session.world().events() {
            world.step();
            let Some(whole) = state(&world).filter(|state| Some(state) != last.as_ref()) else { continue };
            let nodes = whole.nodes.iter().map(|node| Server { term: None, ..node.clone() }).collect();
            for typed in [&whole, &Logs { nodes, ..Logs::default() }] {
                assert_eq!(can_occur(typed, Effort::Full), Some(true), "seed {seed}: {typed:?}");
            }
            let all = terms(&whole);
            conflicts += usize::from(all.iter().any(|log| !log.starts_with(&all[0]) && !all[0].starts_with(log)));
            last = Some(whole);
        }
    }
    assert!(conflicts > effort.scaled(200), "{conflicts}");
}

fn terms(logs: &Logs) -> Vec<Log> {
    logs.nodes.iter().map(|node| node.log.iter().flatten().flatten().map(|entry| entry.term).collect()).collect()
}

/// Plays a run from its file, and returns its last state.
fn play(run: &Run) -> Logs {
    let mut session = Session::try_new(Scenario::try_from_json(&run.scenario).unwrap()).unwrap();
    session.run();
    assert!(!session.report().violated(), "{}", run.scenario);
    state(session.world()).unwrap()
}

/// Returns random logs, sometimes with unknown logs, crashed nodes, current terms or a leader.
fn random_position(random: &mut Random) -> Logs {
    let size = 1 + random.below(7) as usize;
    let mut typed = logs(&branching_logs(random, size));
    let mut below = |bound: usize| random.below(bound as u64) as usize;
    for node in &mut typed.nodes {
        match below(16) {
            0 => node.log = None,
            1 | 2 => node.down = true,
            3 => node.term = Some(4 + below(5) as u8),
            _ => {}
        }
    }
    typed.leader =
        (below(3) == 0).then(|| Leader { node: below(size), term: (below(2) == 0).then(|| 5 + below(3) as u8) });
    typed.latest_term = (below(6) == 0).then(|| 6 + below(3) as u8);
    typed
}

#[test]
fn each_answer_has_its_evidence() {
    let (mut random, mut possible, mut losses) = (Random::stream(2, 0), 0, 0);
    for _ in 0..600 {
        let typed = random_position(&mut random);
        let answer = answer(&typed);
        if answer.possible != Some(true) {
            assert!(!answer.findings.is_empty() && answer.witness.is_none(), "{typed:?}");
            assert!(answer.at_fault.iter().all(|cell| cell.column < terms(&typed)[cell.row].len()), "{typed:?}");
            continue;
        }
        possible += 1;
        let end = play(answer.witness.as_ref().unwrap_or_else(|| panic!("no run for {typed:?}")));
        for (given, reached) in typed.nodes.iter().zip(&end.nodes) {
            let wanted = Server {
                log: given.log.clone().or(reached.log.clone()),
                term: given.term.or(reached.term),
                ..given.clone()
            };
            assert_eq!(*reached, wanted, "{typed:?}");
        }
        for (node, remark) in answer.remarks.iter().enumerate().filter(|(_, remark)| remark.text.starts_with("can be"))
        {
            let end = play(&remark.proof.as_ref().unwrap_or_else(|| panic!("no election for {typed:?}")).run);
            assert_eq!(end.leader.map(|leader| leader.node), Some(node), "{typed:?}");
        }
        let mut lost = Vec::new();
        for finding in answer
            .findings
            .iter()
            .filter(|finding| finding.text.contains("overwrite") && !finding.text.contains("safe"))
        {
            let after = terms(&play(&finding.proof.as_ref().unwrap_or_else(|| panic!("no loss for {typed:?}")).run));
            for cell in &finding.cells {
                assert!(
                    !after.iter().any(|log| log.starts_with(&terms(&typed)[cell.row][..=cell.column])),
                    "{typed:?}"
                );
            }
            lost.extend(&finding.cells);
            losses += 1;
        }
        for repair in answer.details.iter().map(|detail| &detail.findings[0]) {
            let after = terms(&play(&repair.proof.as_ref().unwrap_or_else(|| panic!("no repair for {typed:?}")).run));
            let leader = &after[typed.leader.unwrap().node];
            assert!(
                typed.nodes.iter().zip(&after).all(|(node, log)| node.down || log.starts_with(leader)),
                "{typed:?}"
            );
        }
        lost.sort();
        assert_eq!(answer.at_risk, lost, "{typed:?}");
    }
    assert!(possible > 200 && losses > 100, "{possible} {losses}");
}
