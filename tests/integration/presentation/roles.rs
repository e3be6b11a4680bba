//! Tests that replays and lanes give each fault to nodes with the same roles, and each repair to the same nodes.

use crate::controls::{choose_protocol, perform};
use crate::lanes::{lanes_of, marks, players};
use consensus_engine::session::Session;
use consensus_presentation::lanes::{Comparison, FaultChoice, MarkKind, open_old_link};
use consensus_presentation::player::{Player, changes};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::replay::FaultSchedule;
use consensus_simulation::scenario::condition::NodeState;
use consensus_simulation::scenario::{Action, LEADER, Model, Recording, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, Random, World};
use consensus_views::english::short_seconds;
use consensus_views::setup;
use std::collections::BTreeSet;
use test_support::effort::TestEffort;
use test_support::players::{opening, player_of};

const LOGS: [&str; 5] = ["raft", "multi-paxos", "zab", "vr", "pbft"];

fn leader(world: &World) -> Option<NodeId> {
    world.node_named(LEADER, NodeState::Up).ok()
}

fn wait(player: &mut Player, ms: u64) {
    player.run_to(player.shown() + ms * 1000);
}

/// A fault in a trace, and whether it hit the leader at either end.
#[derive(Debug)]
struct Hit {
    at_ms: u64,
    kind: EventKind,
    is_leader: [bool; 2],
    /// The state after it, with the slow nodes and the faults of links.
    all_faults: Vec<[u64; 4]>,
    /// The sizes of the sides of the network, each with its number of running nodes.
    sides: Vec<[usize; 2]>,
}

/// Describes the faults of each node, in a form that does not depend on the ids.
fn all_faults(world: &World) -> Vec<[u64; 4]> {
    let network = world.network();
    let describe = |node: NodeId| {
        let state = u64::from(world.up().contains(node)) + u64::from(world.paused(node));
        let sum = |fault: &dyn Fn(NodeId, NodeId) -> u64| {
            NodeId::all(world.scenario().nodes.into()).map(|other| fault(node, other) + 10 * fault(other, node)).sum()
        };
        let parted = sum(&|from, to| network.is_parted(from, to).into());
        [state, parted, sum(&|from, to| network.is_cut(from, to).into()), sum(&|from, to| network.slowness(from, to))]
    };
    let mut nodes: Vec<_> = NodeId::all(world.scenario().nodes.into()).map(describe).collect();
    nodes.sort();
    nodes
}

fn sides(world: &World) -> Vec<[usize; 2]> {
    let describe = |node: NodeId| {
        let side: NodeSet = NodeId::all(world.scenario().nodes.into())
            .filter(|other| !world.network().is_parted(node, *other))
            .collect();
        [side.len(), side.intersection(world.up()).iter().filter(|node| !world.paused(*node)).count()]
    };
    let mut sides: Vec<_> = NodeId::all(world.scenario().nodes.into()).map(describe).collect();
    sides.sort();
    sides
}

/// Replays a run event by event, and returns its faults and its last state.
fn hits(recording: Recording, until_us: u64) -> (Vec<Hit>, World) {
    let mut world = Session::initial_world(recording).unwrap();
    let mut hits = Vec::new();
    while world.now() <= until_us {
        let leader = leader(&world);
        assert!(world.step());
        let event = *world.trace().events.last().unwrap();
        let is_leader = match event.kind {
            EventKind::Slow if event.data == 0 => continue,
            EventKind::Crash | EventKind::Pause | EventKind::Slow | EventKind::Cut => {
                [event.node, event.peer].map(|node| Some(node) == leader)
            }
            EventKind::Partition => {
                let side = |node| NodeId::all(5).filter(|other| !world.network().is_parted(node, *other)).count();
                [leader.is_some_and(|leader| side(leader) < 3); 2]
            }
            _ => continue,
        };
        let (all_faults, sides) = (all_faults(&world), sides(&world));
        hits.push(Hit { at_ms: event.at / 1000, kind: event.kind, is_leader, all_faults, sides });
    }
    (hits, world)
}

/// Returns a fault and its repair. Half of them hit the leader.
fn random_fault(random: &mut Random, world: &World) -> (Verb, Verb) {
    let any = random.one_of(&Vec::from_iter(world.up().iter()));
    let node = leader(world).filter(|_| random.below(2) == 0).unwrap_or(any);
    let other = NodeId((node.0 + 1 + random.below(4) as u8) % 5);
    let [from, to] = if random.below(2) == 0 { [node, other] } else { [other, node] };
    match random.below(6) {
        0 => (Verb::Crash { node }, Verb::Restart { node, disk_lost: false }),
        1 => (Verb::Pause { node }, Verb::Resume { node }),
        2 => (Verb::Slow { node, by_us: 500_000 }, Verb::Slow { node, by_us: 0 }),
        3 => (Verb::Cut { from, to }, Verb::Join { from, to }),
        4 => (Verb::SlowLink { from, to, by_us: 500_000 }, Verb::SlowLink { from, to, by_us: 0 }),
        _ => (Verb::Partition { groups: vec![NodeSet::from_iter([node, other])] }, Verb::Heal),
    }
}

#[test]
fn in_a_replay_each_fault_hits_nodes_with_the_same_roles_or_is_listed() {
    let mut leader_faults = 0;
    for seed in TestEffort::new(60, 1000).seeds() {
        let mut random = Random::stream(seed, 101);
        let mut player = opening();
        choose_protocol(&mut player, random.one_of(&LOGS));
        let mut repairs: Vec<Verb> = Vec::new();
        for _ in 0..6 {
            // A short wait ends during an election, which one protocol has finished and another has not.
            let max_ms = random.one_of(&[400, 2000]);
            wait(&mut player, random.within(150, max_ms));
            if repairs.len() == 3 || (!repairs.is_empty() && random.below(3) == 0) {
                let repair = repairs.remove(random.below(repairs.len() as u64) as usize);
                changes::act_together(&mut player, &[Action::Step(repair)]);
                continue;
            }
            let (fault, repair) = random_fault(&mut random, player.session().world());
            if !repairs.contains(&repair) {
                perform(&mut player, [fault]);
                repairs.push(repair);
            }
        }
        for repair in repairs {
            wait(&mut player, 500);
            changes::act_together(&mut player, &[Action::Step(repair)]);
        }
        let end_us = player.shown() + 1000;
        let (original, _) = hits(player.session().recording(), end_us);

        choose_protocol(&mut player, random.one_of(&LOGS));
        changes::replay_faults(&mut player).unwrap();
        player.run_to(end_us);
        let listed = changes::unrepeated_faults(&player).unwrap_or_default();
        let (mut replayed, world) = hits(player.session().recording(), end_us);
        let mut is_complete = true;
        let mut is_exact = true;
        for hit in &original {
            let Some(index) = replayed.iter().position(|other| (other.at_ms, other.kind) == (hit.at_ms, hit.kind))
            else {
                assert!(listed.contains(&format!("{:?}", hit.kind).to_lowercase()), "seed {seed}: {hit:?}: {listed}");
                is_complete = false;
                continue;
            };
            let repeated = replayed.remove(index);
            let context = format!("seed {seed}: {hit:?} became {repeated:?}: {listed}");
            let name = format!("fault at {}", short_seconds(hit.at_ms * 1000));
            let is_listed = listed.contains(&name);
            is_exact &= is_complete && !is_listed;
            assert_eq!(repeated.is_leader != hit.is_leader, listed.contains(&format!("{name} hits")), "{context}");
            assert!(repeated.all_faults == hit.all_faults || !is_exact, "{context}");
            assert!(repeated.sides == hit.sides || !is_complete, "{context}");
            leader_faults += usize::from(!is_listed && hit.is_leader.contains(&true));
        }
        let network = world.network();
        let is_sound = |node| world.up().contains(node) && !world.paused(node) && network.slowness(node, node) == 0;
        let is_repaired =
            NodeId::all(5).all(is_sound) && network.is_fully_connected() && network.slow_links().is_empty();
        assert!(is_repaired, "seed {seed}: {:?}", world.scenario().script);
    }
    assert!(leader_faults > 30, "{leader_faults}");
}

/// Returns the lanes of `&compare=protocols`, at the time `until_us`.
fn compare(recording: Recording, fault: FaultChoice, until_us: u64) -> Player {
    let mut player = lanes_of(open_old_link(recording, Comparison::Logs, Some(fault)).unwrap().0);
    player.seek_time(until_us);
    player
}

#[test]
fn each_lane_has_its_own_leader_cut_off() {
    let mut player = opening();
    perform(&mut player, [Verb::Partition { groups: vec![[2, 3].into_iter().map(NodeId).collect()] }]);
    for fault in [FaultChoice::Own, FaultChoice::Partition] {
        let lanes = compare(player.session().recording(), fault, 3_000_000);
        assert_eq!(players(&lanes).len(), 4);
        for lane in players(&lanes) {
            let (hits, _) = hits(lane.session().recording(), 3_000_000);
            assert!(hits[0].is_leader[0], "{}", lane.session().scenario().protocol.id);
        }
    }
}

#[test]
fn a_smaller_cluster_gets_the_faults_that_fit_and_no_replay_of_nothing() {
    let resize = |player: &mut Player| changes::start_changed(player, |scenario| setup::resized(scenario, 3)).unwrap();
    let mut player = opening();
    perform(&mut player, [Verb::Partition { groups: vec![[3, 4].into_iter().map(NodeId).collect()] }, Verb::Heal]);
    resize(&mut player);
    assert!(!changes::can_replay_faults(&player));

    let mut player = opening();
    perform(&mut player, [Verb::Crash { node: NodeId(4) }]);
    resize(&mut player);
    changes::replay_faults(&mut player).unwrap();
    let (hits, _) = hits(player.session().recording(), 3_000_000);
    assert!(matches!(hits[..], [Hit { kind: EventKind::Crash, is_leader: [false, false], .. }]), "{hits:?}");
}

#[test]
fn what_follows_taking_over_is_listed() {
    let mut player = opening();
    perform(&mut player, [Verb::Crash { node: NodeId(0) }]);
    let [suspend, hand_back] = [Verb::Suspend, Verb::HandBack];
    perform(&mut player, [suspend, hand_back, Verb::Crash { node: NodeId(1) }]);
    choose_protocol(&mut player, "zab");
    changes::replay_faults(&mut player).unwrap();
    wait(&mut player, 2000);
    assert_eq!(player.session().world().up().len(), 4);
    assert!(
        changes::unrepeated_faults(&player)
            .unwrap()
            .starts_with("Not repeated here: every step since you first took over")
    );
}

#[test]
fn a_replay_against_the_asynchronous_adversary_keeps_the_second_proposer() {
    let paxos = registry::find("paxos").unwrap();
    let mut player = player_of(&setup::run_of(paxos, Model::PartiallySynchronous, 5, 1));
    perform(&mut player, [Verb::StartAdversary]);
    changes::start_changed(&mut player, |scenario| setup::with_model(scenario, Model::Asynchronous)).unwrap();
    let proposals =
        |player: &Player| player.session().scenario().script.iter().filter(|step| step.verb.is_proposal()).count();
    assert_eq!(proposals(&player), 2);
    changes::replay_faults(&mut player).unwrap();
    assert_eq!(proposals(&player), 2);
}

#[test]
fn a_command_that_is_sent_during_a_prelude_is_replayed() {
    for value in ["hello", "red"] {
        let mut player = opening();
        choose_protocol(&mut player, "reliable");
        let proposal = Verb::Propose { node: NodeId(3), value: value.to_owned() };
        perform(&mut player, [proposal.clone(), Verb::Crash { node: NodeId(3) }]);
        choose_protocol(&mut player, "best-effort");
        changes::replay_faults(&mut player).unwrap();
        assert!(player.session().scenario().script.iter().any(|step| step.verb == proposal), "{value}");
    }
}

#[test]
fn a_visitors_command_is_told_from_the_preludes_at_any_time() {
    // The prelude proposes "1st" at 5 ms, and "red" later.
    for (value, at_us) in [("hello", 0), ("red", 0), ("red", 40_000), ("1st", 5_000), ("blue", 40_500)] {
        let mut player = opening();
        choose_protocol(&mut player, "reliable");
        let mut session = player.session().clone();
        session.advance(at_us);
        let proposal = Verb::Propose { node: NodeId(3), value: value.to_owned() };
        assert!(session.perform(proposal.clone()) && session.perform(Verb::Crash { node: NodeId(3) }));

        let target = setup::with_protocol(session.scenario(), registry::find("best-effort").unwrap());
        let replay = setup::restart::replay_on(&FaultSchedule::of(session.world()), &target);
        let proposals: Vec<_> = replay.scenario.script.iter().filter(|step| step.verb.is_proposal()).collect();
        assert!(proposals.iter().any(|step| step.verb == proposal), "{value} at {at_us} µs");
        assert_eq!(proposals.len(), 7, "one prelude, and the visitor's command");
    }
}

#[test]
fn a_replay_names_a_timeout_that_is_not_the_protocols_own() {
    let notice_after = |first_protocol| {
        let mut player = opening();
        choose_protocol(&mut player, first_protocol);
        perform(&mut player, [Verb::Crash { node: NodeId(3) }]);
        choose_protocol(&mut player, "raft");
        changes::replay_faults(&mut player).unwrap();
        changes::kept_timeout(&player)
    };
    assert!(notice_after("pbft").unwrap().ends_with("instead of its usual 150 to 300 ms."));
    assert_eq!(notice_after("raft"), None);
}

#[test]
fn a_lane_without_a_leader_marks_the_crash_that_it_has_missed() {
    let text = r#"{"version": 1, "protocol": "vr", "nodes": 5, "network": {"model": "partially-synchronous"},
                   "clients": {"count": 3, "operations": 100}, "stop": {"at_ms": 60000},
                   "script": [{"at_ms": 20, "do": "crash", "node": "leader"}]}"#;
    let mut lanes = compare(Recording::new(Scenario::try_from_json(text).unwrap()), FaultChoice::Own, 100_000);
    let [vr, raft, ..] = &lanes.view().lanes[..] else { panic!("too few lanes") };
    assert_eq!((vr.marks[0].kind, raft.marks[0].kind), (MarkKind::Fault, MarkKind::Missed));
    assert!(raft.marks[0].text.ends_with("No node led."), "{:?}", raft.marks);
}

#[test]
fn a_lane_loses_a_node_of_the_larger_side_even_before_that_has_a_leader() {
    // Raft's n2 leads until the partition, and n1 from 2192 ms on.
    let text = r#"{"version": 1, "protocol": "raft", "nodes": 5, "seed": 113,
        "settings": {"pre_vote": false, "check_quorum": false}, "stop": {"at_ms": 60000},
        "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order"},
        "clients": {"count": 3, "operations": 1000000, "think_ms": 500, "timeout_ms": 300, "asks_all": true},
        "script": [{"at_ms": 2000, "do": "partition", "groups": [[2, 3]]}, {"at_ms": 2250, "do": "crash", "node": 1}]}"#;
    let mut lanes = compare(Recording::new(Scenario::try_from_json(text).unwrap()), FaultChoice::Own, 6_000_000);
    for lane in lanes.view().lanes {
        assert!(lane.outages[0].from < 2_500_000 && lane.outages[0].to == 6_000_000, "{}", lane.name);
    }
    let remarks = marks(&mut lanes, MarkKind::Missed).concat();
    assert_eq!(remarks[0], "Different here: the fault at 2.25 s hits a follower instead of the leader.");
}

/// Returns a run of four nodes in which `liar` turns Byzantine at 1440 ms.
fn with_byzantine_node(protocol: &str, byzantine_node: u8, script: &str) -> Scenario {
    let text = format!(
        r#"{{"version": 1, "protocol": "{protocol}", "nodes": 4, "seed": 113, "stop": {{"at_ms": 60000}},
        "settings": {{"liars": 1, "first_liar": {byzantine_node}, "lie_from_ms": 1440}}, "script": [{script}],
        "network": {{"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "links": "in-order"}},
        "clients": {{"count": 3, "operations": 1000000, "think_ms": 500, "timeout_ms": 300, "asks_all": true}}}}"#
    );
    Scenario::try_from_json(&text).unwrap()
}

#[test]
fn a_lane_slows_down_a_byzantine_node_only_if_your_run_did() {
    for node in 0..4 {
        let script = format!(r#"{{"at_ms": 5000, "do": "slow", "node": {node}, "by_ms": 200}}"#);
        let lanes = compare(Recording::new(with_byzantine_node("pbft", 0, &script)), FaultChoice::Own, 5_100_000);
        for lane in players(&lanes) {
            let world = lane.session().world();
            let is_slow = world
                .byzantine_nodes()
                .iter()
                .any(|byzantine_node| world.network().slowness(byzantine_node, byzantine_node) > 0);
            assert_eq!(is_slow, node == 0, "n{node}, {}", world.scenario().protocol.id);
        }
    }
}

#[test]
fn a_replay_says_so_if_its_byzantine_node_has_another_role() {
    let leader_at_start = |scenario: &Scenario| leader(&hits(Recording::new(scenario.clone()), 1_440_000).1).unwrap();
    let byzantine_node = leader_at_start(&with_byzantine_node("raft", 0, ""));
    let mut remarks = BTreeSet::new();
    for seed in 0..8 {
        let scenario = with_byzantine_node("raft", byzantine_node.0, "");
        let mut player = player_of(&scenario);
        wait(&mut player, 2000);
        changes::start_changed(&mut player, |_| Scenario { seed, ..scenario }).unwrap();
        changes::replay_faults(&mut player).unwrap();
        let remark = changes::unrepeated_faults(&player);
        assert_eq!(remark.is_none(), leader_at_start(player.session().scenario()) == byzantine_node, "seed {seed}");
        remarks.extend(remark);
    }
    assert_eq!(Vec::from_iter(remarks), ["Different here: the fault at 1.44 s hits a follower instead of the leader."]);
}

#[test]
fn a_lane_loses_a_node_that_hears_the_same_twin_or_says_so() {
    // The crash is before or after n0 turns Byzantine. n2 and n3 hear its second twin.
    for (at_ms, node) in [1000, 3000].into_iter().flat_map(|at_ms| (1..4).map(move |node| (at_ms, node))) {
        let script = format!(r#"{{"at_ms": {at_ms}, "do": "crash", "node": {node}}}"#);
        let mut lanes = compare(Recording::new(with_byzantine_node("pbft", 0, &script)), FaultChoice::Own, 3_100_000);
        let remarks = marks(&mut lanes, MarkKind::Missed);
        for (lane, remarks) in players(&lanes).into_iter().zip(remarks) {
            let world = lane.session().world();
            let hears_second_twin = !world.byzantine_config().audiences[1].difference(world.up()).is_empty();
            let remark = remarks.first();
            let context = format!("n{node} at {at_ms} ms, {}: {remark:?}", world.scenario().protocol.id);
            assert_eq!(hears_second_twin == (node > 1), remark.is_none(), "{context}");
            assert!(at_ms == 1000 || remark.is_none(), "{context}");
        }
    }
}
