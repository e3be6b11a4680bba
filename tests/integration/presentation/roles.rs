//! Tests that replays and comparisons give each fault to nodes with the same roles, and each repair to the same nodes.

use crate::controls::{choose_protocol, perform};
use consensus_engine::session::Session;
use consensus_presentation::compare::{self, Comparing, FaultChoice, Kind, Reason, SEEDS, words};
use consensus_presentation::player::{Player, changes};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::replay::FaultSchedule;
use consensus_simulation::scenario::condition::NodeState;
use consensus_simulation::scenario::{Action, LEADER, Lateness, Model, Recording, Scenario, Verb};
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

/// Computes the drawn run of each protocol.
fn compare(recording: Recording) -> Comparing {
    let mut comparing = Comparing::new(recording, Kind::Protocols).unwrap();
    while comparing.comparison.bars.iter().any(|bar| bar.still.is_empty()) && comparing.advance(10_000) {}
    comparing
}

#[test]
fn compare_cuts_off_each_protocols_own_leader_and_says_so() {
    let mut player = opening();
    let own_fault = FaultChoice::Partition.applied_to(player.session().recording()).unwrap();
    perform(&mut player, [Verb::Partition { groups: vec![[2, 3].into_iter().map(NodeId).collect()] }]);
    wait(&mut player, 2600);
    perform(&mut player, [Verb::Heal]);
    for recording in [player.session().recording(), own_fault] {
        let comparison = compare(recording).comparison;
        assert!(words::faults_described(&comparison).ends_with(": the leader and one follower are cut off."));
        for bar in comparison.bars.iter().filter(|bar| LOGS.contains(&bar.scenario.protocol.id)) {
            let (hits, _) = hits(Recording::new(Scenario::clone(&bar.scenario)), 3_000_000);
            assert!(hits[0].is_leader[0] && !bar.gaps.is_empty(), "{}", bar.scenario.protocol.id);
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
fn compare_repeats_loss_and_a_late_change_of_the_delays() {
    let text = r#"{"version": 1, "protocol": "raft", "nodes": 5, "network": {"model": "asynchronous", "loss": 0.3},
                   "clients": {"count": 3, "operations": 100}, "stop": {"at_ms": 60000}}"#;
    let mut player = player_of(&Scenario::try_from_json(text).unwrap());
    assert_eq!(FaultChoice::offered(&player.session().recording(), Kind::Protocols)[0], FaultChoice::Own);

    let mut scenario = player.session().scenario().clone();
    let late = Lateness { share_ppm: 1_000_000, min_us: 50_000, max_us: 150_000 };
    setup::insert_step(&mut scenario, 16_000_000, Verb::Destabilize(late));
    player.start(&scenario).unwrap();
    let comparing = Comparing::new(player.session().recording(), Kind::Protocols).unwrap();
    assert_eq!(comparing.comparison.span, 19_000_000);
    assert!(compare::conditions(&comparing, 0).contains("Messages lost: 30 %. Delays of 50 to 150 ms from 16.0 s on."));
}

#[test]
fn compare_does_not_say_that_the_network_stabilises_before_its_adversary_starts() {
    let text = r#"{"version": 1, "protocol": "raft", "nodes": 5, "network": {"model": "partially-synchronous"},
                   "clients": {"count": 3, "operations": 100}, "stop": {"at_ms": 60000},
                   "script": [{"at_ms": 1000, "do": "destabilize", "min_ms": 1000, "max_ms": 1600},
                              {"at_ms": 2000, "do": "stabilize"}, {"at_ms": 5000, "do": "start-adversary"},
                              {"at_ms": 8000, "do": "stop-adversary"}]}"#;
    let comparing = Comparing::new(Recording::new(Scenario::try_from_json(text).unwrap()), Kind::Protocols).unwrap();
    let conditions = compare::conditions(&comparing, 0);
    assert!(conditions.contains("Timeout") && !conditions.contains("stabilises"), "{conditions}");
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
fn compare_does_not_claim_the_same_faults_if_a_run_lacks_one() {
    let text = r#"{"version": 1, "protocol": "vr", "nodes": 5, "network": {"model": "partially-synchronous"},
                   "clients": {"count": 3, "operations": 100}, "stop": {"at_ms": 60000},
                   "script": [{"at_ms": 20, "do": "crash", "node": "leader"}]}"#;
    let comparing = compare(player_of(&Scenario::try_from_json(text).unwrap()).session().recording());
    // Raft has not elected a leader by then.
    assert!(compare::headline(&comparing, Kind::Protocols).1.starts_with("Not every protocol gets the same faults."));
}

#[test]
fn compare_crashes_a_node_of_the_larger_side_even_before_that_has_a_leader() {
    // Raft's n2 leads until the partition, and n1 from 2192 ms on.
    let text = r#"{"version": 1, "protocol": "raft", "nodes": 5, "seed": 113,
        "settings": {"pre_vote": false, "check_quorum": false}, "stop": {"at_ms": 60000},
        "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order"},
        "clients": {"count": 3, "operations": 1000000, "think_ms": 500, "timeout_ms": 300, "asks_all": true},
        "script": [{"at_ms": 2000, "do": "partition", "groups": [[2, 3]]}, {"at_ms": 2250, "do": "crash", "node": 1}]}"#;
    let comparing = compare(Recording::new(Scenario::try_from_json(text).unwrap()));
    let mut remarks = Vec::new();
    for (index, bar) in comparing.comparison.bars.iter().enumerate() {
        if LOGS.contains(&bar.scenario.protocol.id) {
            assert!(comparing.stalls(index).last().unwrap().is_lasting, "{}", bar.scenario.protocol.id);
            remarks.extend(compare::omitted_faults(&comparing, index));
        }
    }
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
fn compare_slows_down_a_byzantine_node_only_if_your_run_did() {
    for node in 0..4 {
        let script = format!(r#"{{"at_ms": 5000, "do": "slow", "node": {node}, "by_ms": 200}}"#);
        let comparing = compare(Recording::new(with_byzantine_node("pbft", 0, &script)));
        for bar in &comparing.comparison.bars {
            let (_, world) = hits(Recording::new(Scenario::clone(&bar.scenario)), 5_100_000);
            let is_slow = world
                .byzantine_nodes()
                .iter()
                .any(|byzantine_node| world.network().slowness(byzantine_node, byzantine_node) > 0);
            assert_eq!(is_slow, node == 0, "n{node}, {}", bar.scenario.protocol.id);
        }
    }
}

#[test]
fn compare_counts_the_second_twin_as_a_leader() {
    let script = r#"{"at_ms": 5000, "do": "slow", "node": 3, "by_ms": 200}"#;
    let comparing = compare(Recording::new(with_byzantine_node("pbft", 0, script)));
    let mut spells_led_by_second_twin = 0;
    for (index, bar) in comparing.comparison.bars.iter().enumerate() {
        let mut world = Session::initial_world(Recording::new(Scenario::clone(&bar.scenario))).unwrap();
        for spell in comparing.stalls(index).iter().flat_map(|stall| &stall.spells) {
            while world.events() < spell.event && world.step() {}
            let mut twins = world.byzantine_nodes().iter().filter_map(|node| world.cluster().second_summary(node));
            if leader(&world).is_none() && twins.any(|(twin, _)| twin.leads) {
                assert_ne!(spell.reason, Reason::NoLeader, "{}", bar.scenario.protocol.id);
                spells_led_by_second_twin += 1;
            }
        }
    }
    assert!(spells_led_by_second_twin > 0);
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
fn compare_crashes_a_node_that_hears_the_same_twin_or_says_so() {
    // The crash is before or after n0 turns Byzantine. n2 and n3 hear its second twin.
    for (at_ms, node) in [1000, 3000].into_iter().flat_map(|at_ms| (1..4).map(move |node| (at_ms, node))) {
        let script = format!(r#"{{"at_ms": {at_ms}, "do": "crash", "node": {node}}}"#);
        let comparing = compare(Recording::new(with_byzantine_node("pbft", 0, &script)));
        for (index, bar) in comparing.comparison.bars.iter().enumerate() {
            let (_, world) = hits(Recording::new(Scenario::clone(&bar.scenario)), 3_100_000);
            let hears_second_twin = !world.byzantine_config().audiences[1].difference(world.up()).is_empty();
            let remark = compare::omitted_faults(&comparing, index);
            let context = format!("n{node} at {at_ms} ms, {}: {remark:?}", bar.scenario.protocol.id);
            assert_eq!(hears_second_twin == (node > 1), remark.is_none(), "{context}");
            assert!(at_ms == 1000 || remark.is_none(), "{context}");
        }
    }
}

/// Returns a run of Raft against an adversary that starts at 2 s. `script` has its further steps.
fn against_adversary(model: &str, script: &str) -> Recording {
    let text = format!(
        r#"{{"version": 1, "protocol": "raft", "nodes": 3, "network": {{"model": "{model}"}}, "stop": {{"at_ms": 60000}},
        "clients": {{"count": 3, "operations": 100}}, "script": [{{"at_ms": 2000, "do": "start-adversary"}}, {script}]}}"#
    );
    Recording::new(Scenario::try_from_json(&text).unwrap())
}

#[test]
fn compare_states_long_pauses_in_a_solid_bar_and_does_not_hide_a_lost_quorum() {
    let script = r#"{"at_ms": 6000, "do": "partition", "groups": [[0], [1], [2]]}, {"at_ms": 9000, "do": "heal"}"#;
    let comparing = compare(against_adversary("asynchronous", script));
    let mut remarks = 0;
    for (index, bar) in comparing.comparison.bars.iter().enumerate() {
        let id = bar.scenario.protocol.id;
        let mut world = Session::initial_world(Recording::new(Scenario::clone(&bar.scenario))).unwrap();
        let mut commits = Vec::new();
        let mut committed = 0;
        while world.step() && world.now() < comparing.comparison.span {
            if world.max_delivered_index() > committed {
                committed = world.max_delivered_index();
                commits.push(world.now());
            }
        }
        commits.push(comparing.comparison.span);
        let solid = commits.windows(2).filter(|pause| !bar.gaps.contains(&(pause[0], pause[1])));
        let longest_us = solid.map(|pause| pause[1] - pause[0]).max().unwrap_or(0);
        let conditions = compare::conditions(&comparing, index);
        let is_stated = conditions.contains(&format!("pauses of up to {}", short_seconds(longest_us)));
        assert_eq!(is_stated, longest_us > 200_000, "{id}: {longest_us} µs: {conditions}");
        remarks += usize::from(is_stated);
        assert!(bar.gaps.iter().any(|(from, to)| (*from..*to).contains(&8_000_000)), "{id}: {:?}", bar.gaps);
    }
    assert!(remarks > 0);
}

#[test]
fn compare_names_a_stabilisation_only_if_it_binds_the_adversary() {
    for (stop_ms, is_named) in [(4000, false), (6000, true)] {
        let recording =
            against_adversary("asynchronous", &format!(r#"{{"at_ms": {stop_ms}, "do": "stop-adversary"}}"#));
        let conditions = compare::conditions(&Comparing::new(recording, Kind::Networks).unwrap(), 1);
        assert_eq!(conditions.contains("stabilises at 5.0 s"), is_named, "{conditions}");
    }
}

#[test]
fn compare_counts_the_dots_whose_runs_skip_a_fault() {
    let text = r#"{"version": 1, "protocol": "raft", "nodes": 3, "seed": 1, "network": {"model": "synchronous"},
                   "clients": {"count": 1, "operations": 100}, "stop": {"at_ms": 60000},
                   "script": [{"at_ms": 220, "do": "crash", "node": "leader", "optional": true}]}"#;
    let scenario = Scenario::try_from_json(text).unwrap();
    let mut comparing = Comparing::new(Recording::new(scenario.clone()), Kind::Networks).unwrap();
    while comparing.advance(10_000) {}
    let mut source = scenario;
    source.clients = comparing.comparison.bars[0].scenario.clients;
    let skips = |seed: &u64| hits(Recording::new(Scenario { seed: *seed, ..source.clone() }), 300_000).0.is_empty();
    let skipping = (2..=SEEDS).filter(skips).count();
    let conditions = compare::conditions(&comparing, 0);
    assert!(
        skipping > 0 && conditions.contains(&format!("in {skipping} of the other runs")),
        "{skipping}: {conditions}"
    );
}

#[test]
fn compare_counts_the_commits_on_the_shorter_branch_of_a_fork() {
    let text = r#"{"version": 1, "protocol": "pbft", "nodes": 7, "seed": 113, "stop": {"at_ms": 60000},
        "settings": {"liars": 1, "first_liar": 0, "lie_from_ms": 1252},
        "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order"},
        "clients": {"count": 3, "operations": 1000000, "think_ms": 500, "timeout_ms": 300, "asks_all": true},
        "script": [{"at_ms": 2916, "do": "crash", "node": 2}, {"at_ms": 4211, "do": "slow", "node": 3, "by_ms": 200}]}"#;
    let mut forked_commits = 0;
    for bar in compare(Recording::new(Scenario::try_from_json(text).unwrap())).comparison.bars {
        let mut session = Session::try_new(Scenario::clone(&bar.scenario)).unwrap();
        session.run();
        let world = session.world();
        let honest = NodeId::all(7).filter(|node| !world.byzantine_nodes().contains(*node));
        let mut deliveries = Vec::from_iter(honest.flat_map(|node| world.application(node).delivered.iter()));
        deliveries.sort_by_key(|delivery| delivery.event);
        let mut entries = BTreeSet::new();
        let mut frontier = 0;
        for delivery in deliveries.into_iter().filter(|delivery| entries.insert((delivery.position, delivery.command)))
        {
            let at_us = world.trace().events[delivery.event as usize].at;
            let is_in_gap = bar.gaps.iter().any(|(from, to)| *from < at_us && at_us < *to);
            assert!(!is_in_gap, "{}: {delivery:?} at {at_us} µs", bar.scenario.protocol.id);
            forked_commits += usize::from(delivery.position <= frontier);
            frontier = frontier.max(delivery.position);
        }
    }
    assert!(forked_commits > 0);
}

#[test]
fn compare_names_every_row_that_is_stalled_at_the_end() {
    let mut comparison = compare(Recording::new(setup::opening())).comparison;
    let span = comparison.span;
    comparison.bars[1].gaps = vec![(span - 400_000, span)];
    assert_eq!(words::headline(&comparison, &[], Kind::Protocols, false).0, "One of six stalls for a while.");
    comparison.bars[2].gaps = vec![(span - 2_000_000, span)];
    assert_eq!(words::headline(&comparison, &[], Kind::Protocols, false).0, "Still stalled at the end: Raft and Zab.");
}
