//! Tests runs side by side: that each lane is an ordinary run, that it gets or marks every fault, and that the examples
//! make their points.

use crate::controls::{choose_protocol, perform, random_fault};
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::session::Session;
use consensus_presentation::lanes::{Comparison, FaultChoice, MarkKind, SetupChoice, lane_to_add, open_old_link};
use consensus_presentation::network_panel::Turn;
use consensus_presentation::player::changes::{self, Outcome};
use consensus_presentation::player::{Player, lanes};
use consensus_presentation::view::LaneView;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::account::Outage;
use consensus_simulation::scenario::side_by_side::{LaneSetup, SharedAction, SideBySide};
use consensus_simulation::scenario::{Action, LEADER, Model, Recording, Scenario, Verb, library, link};
use consensus_simulation::simulation::{EventKind, Random};
use consensus_views::setup::{self, MODELS};
use serde_json::{Value, json};
use std::iter::repeat;
use std::sync::Arc;
use test_support::effort::TestEffort;
use test_support::players::opening;

pub(crate) fn lanes_of(recording: Recording) -> Player {
    let mut player = opening();
    player.open(recording).unwrap();
    player
}

pub(crate) fn players(player: &Player) -> Vec<&Player> {
    (0..).map_while(|index| player.lane(index)).collect()
}

/// Returns the texts of each lane's marks of one kind.
pub(crate) fn marks(player: &mut Player, kind: MarkKind) -> Vec<Vec<String>> {
    let texts =
        |lane: LaneView| lane.marks.into_iter().filter(|mark| mark.kind == kind).map(|mark| mark.text).collect();
    player.view().lanes.into_iter().map(texts).collect()
}

fn example(comparison: Comparison, protocol: &str) -> Player {
    lanes_of(comparison.example(registry::find(protocol).unwrap()))
}

fn hashes(player: &Player) -> Vec<u64> {
    players(player).iter().map(|lane| lane.session().world().trace().hash()).collect()
}

fn counts(player: &mut Player) -> Vec<u64> {
    player.view().lanes.iter().map(|lane| lane.view.story.count).collect()
}

fn wait(player: &mut Player, ms: u64) {
    player.seek_time(player.shown() + ms * 1000);
}

/// Plays for `seconds` of real time, at the speed with which the lanes open.
fn watch(player: &mut Player, seconds: u32) {
    player.play();
    (0..=seconds * 25).for_each(|frame| player.advance(f64::from(frame) * 40.0));
    player.pause();
}

fn reopened(player: &Player) -> Player {
    lanes_of(link::decode(&player.link().unwrap()).unwrap().0)
}

#[test]
fn each_lane_is_the_run_that_it_opens_as_and_gets_or_marks_every_action() {
    let protocols = Vec::from_iter(LaneSetup::protocols());
    let (mut applied, mut missed) = (0, 0);
    for seed in TestEffort::new(8, 300).seeds() {
        let mut random = Random::stream(seed, 102);
        let random_lane = |random: &mut Random| LaneSetup {
            scenario: None,
            protocol: random.one_of(&protocols),
            variant: "correct",
            model: random.one_of(&MODELS),
            crashes_are_pauses: random.below(5) == 0,
        };
        let lanes = (0..random.within(2, 4)).map(|_| random_lane(&mut random)).collect();
        let side_by_side = Some(SideBySide { nodes: random.one_of(&[3, 4, 5]), lanes, actions: Vec::new() });
        let mut player = lanes_of(Recording { side_by_side, ..Recording::new(setup::opening()) });
        for _ in 0..6 {
            wait(&mut player, random.within(1, 700));
            let (before, before_us) = (hashes(&player), player.shown());
            let lane = random.below(before.len() as u64) as usize;
            player.activate_lane(lane);
            let toggle = lanes::toggles(&player).remove(random.below(3) as usize);
            let actions = if random.below(2) == 0 {
                player.activate_lane(toggle.lane);
                toggle.actions
            } else {
                Vec::from_iter(random_fault(&mut random, players(&player)[lane].session().world()))
            };
            let is_shared = |action: &Action| matches!(action, Action::Step(verb) if SharedAction::allows(verb));
            let has_acted = changes::act_together(&mut player, &actions) == Outcome::Changed;
            assert_eq!(has_acted, !actions.is_empty() && actions.iter().all(is_shared), "seed {seed}: {actions:?}");
            for lane in player.view().lanes.into_iter().filter(|_| has_acted) {
                let mark = lane.marks.iter().find(|mark| mark.at_us > before_us);
                let mark =
                    mark.unwrap_or_else(|| panic!("seed {seed}: {} lacks {actions:?}: {:?}", lane.name, lane.marks));
                *(if mark.kind == MarkKind::Missed { &mut missed } else { &mut applied }) += 1;
            }
            // An action changes nothing that has happened before it.
            let mut earlier = player.snapshot();
            earlier.seek_time(before_us);
            assert_eq!(hashes(&earlier), before, "seed {seed}: {actions:?}");
            if has_acted && random.below(4) == 0 {
                player.undo();
                assert_eq!((hashes(&player), player.shown()), (before, before_us), "seed {seed}");
            }
        }
        wait(&mut player, 1000);
        assert_eq!(hashes(&reopened(&player)), hashes(&player), "seed {seed}");
        for (index, hash) in hashes(&player).into_iter().enumerate() {
            let mut alone = player.snapshot();
            alone.open_alone(index).unwrap();
            let (recording, _) = link::decode(&alone.link().unwrap()).unwrap();
            assert_eq!(Session::open(recording).unwrap().world().trace().hash(), hash, "seed {seed}, lane {index}");
        }
    }
    assert!(applied > 50 && missed > 2, "{applied} applied, {missed} missed");
}

#[test]
fn against_one_adversary_a_log_grows_recovers_and_stalls() {
    for protocol in ["raft", "multi-paxos", "zab", "vr", "pbft"] {
        let mut player = example(Comparison::Networks, protocol);
        watch(&mut player, 20);
        let now_us = player.shown();
        let view = player.view();
        let stalled_us = |lane: &LaneView| {
            let outages = lane.outages.iter().filter(|outage| outage.to > 1_200_000);
            outages.map(|outage| (outage.to - outage.from, outage.to == now_us)).max()
        };
        let stalls = Vec::from_iter(view.lanes.iter().map(stalled_us));
        let is_shown = matches!(stalls[..], [None, Some((1_000_000.., false)), Some((2_000_000.., true))]);
        assert!(is_shown, "{protocol} at {now_us}: {stalls:?}");
        assert!(counts(&mut player).is_sorted_by(|more, fewer| more > fewer), "{protocol}");
    }
}

#[test]
fn the_four_logs_keep_blue_and_commit_green_after_their_leaders_crash() {
    let mut player = example(Comparison::Logs, "raft");
    watch(&mut player, 20);
    assert_eq!(counts(&mut player), [3; 4]);
    assert!(marks(&mut player, MarkKind::Fault).iter().all(|faults| faults.len() == 2));
    assert_eq!(marks(&mut player, MarkKind::Missed).concat(), [""; 0]);
}

#[test]
fn the_three_orders_deliver_the_same_messages_in_different_orders() {
    let mut player = example(Comparison::Orders, "raft");
    watch(&mut player, 20);
    let orders = Vec::from_iter(players(&player).into_iter().map(|lane| {
        let world = lane.session().world();
        let order =
            |node| Vec::from_iter(world.application(node).delivered.iter().map(|delivery| delivery.command.value));
        Vec::from_iter(NodeId::all(3).map(order))
    }));
    assert!(orders.iter().flatten().all(|order| order.len() >= 6), "{orders:?}");
    let agree = Vec::from_iter(orders.iter().map(|orders| orders.iter().all(|order| order[..6] == orders[0][..6])));
    assert_eq!(agree, [false, false, true]);
    assert_ne!(orders[0], orders[1]);
}

#[test]
fn the_others_cannot_tell_a_crashed_leader_from_a_slow_one() {
    let mut player = example(Comparison::Slow, "raft");
    player.seek_time(2_190_000);
    let elections = |lane: &Player| {
        let world = lane.session().world();
        Vec::from_iter(world.leaderships().iter().map(|leadership| (leadership.node, leadership.epoch)))
    };
    let [crashed, slow] = players(&player)[..] else { panic!("two lanes") };
    assert_eq!((elections(crashed), elections(crashed).len()), (elections(slow), 2));
    let mut player = example(Comparison::Slow, "raft");
    watch(&mut player, 20);
    let running =
        |lane: &Player| lane.session().world().up().iter().filter(|node| !lane.session().world().paused(*node)).count();
    assert_eq!(Vec::from_iter(players(&player).into_iter().map(running)), [2, 3]);
}

#[test]
fn only_the_lane_without_its_rule_loses_a_command() {
    let mut player = example(Comparison::Rule, "raft");
    watch(&mut player, 20);
    assert_eq!(Vec::from_iter(player.view().lanes.iter().map(|lane| lane.view.broken.is_some())), [false, true]);
}

#[test]
fn a_lane_has_no_second_count_of_its_commits() {
    let mut player = example(Comparison::Networks, "raft");
    for _ in 0..6 {
        assert!(player.next_beat());
        player.pause();
        for lane in player.view().lanes {
            assert!(!lane.beat.contains("commands are committed"), "{} beside {}", lane.beat, lane.count);
        }
    }
}

#[test]
fn next_and_back_visit_the_beats_of_every_lane() {
    let mut player = example(Comparison::Logs, "raft");
    let mut stops = vec![player.shown()];
    let mut beats = vec![std::collections::BTreeSet::new(); 4];
    while player.shown() < 2_000_000 && player.next_beat() {
        player.pause();
        stops.push(player.shown());
        player.view().lanes.into_iter().zip(&mut beats).for_each(|(lane, beats)| _ = beats.insert(lane.beat));
    }
    assert!(
        stops.is_sorted_by(|earlier, later| earlier < later) && beats.iter().all(|beats| beats.len() > 3),
        "{beats:?}"
    );
    for stop in stops[1..].iter().rev().skip(1) {
        assert!(player.previous_beat());
        assert_eq!(player.shown(), *stop);
    }
}

#[test]
fn the_sequencer_is_hit_like_a_leader() {
    let mut player = opening();
    crate::dials::crash_leader(&mut player);
    let mut player = lanes_of(Comparison::Logs.of(player.recording()));
    let sequencer = registry::find("sequencer").unwrap();
    player.change_lanes(|setup| setup.lanes[1] = setup.lanes[1].with_protocol(sequencer)).unwrap();
    player.seek_time(4_000_000);
    let earlier = counts(&mut player);
    wait(&mut player, 2000);
    let has_grown =
        Vec::from_iter(counts(&mut player).into_iter().zip(earlier).map(|(later, earlier)| later > earlier));
    assert_eq!(has_grown, [true, false, true, true]);
}

#[test]
fn every_network_gets_the_partition_and_every_log_a_fault_after_a_minute() {
    let opening_run = Recording::new(setup::opening());
    let mut player =
        lanes_of(open_old_link(opening_run, Comparison::Networks, Some(FaultChoice::Partition)).unwrap().0);
    player.seek_time(5_000_000);
    for lane in players(&player) {
        assert!(lane.session().world().trace().events.iter().any(|event| event.kind == EventKind::Partition));
    }

    let mut scenario = setup::opening();
    setup::insert_step(&mut scenario, 70_000_000, Verb::Crash { node: LEADER });
    let mut player = lanes_of(Comparison::Logs.of(Recording::new(scenario)));
    assert!((69_000_000..70_000_000).contains(&player.shown()), "{}", player.shown());
    wait(&mut player, 2000);
    assert!(players(&player).iter().all(|lane| lane.session().world().up().len() == 4));
}

#[test]
fn a_change_of_members_is_marked_where_the_protocol_has_none() {
    let mut player = opening();
    perform(&mut player, [Verb::Propose { node: NodeId(2), value: "remove n4".to_owned() }]);
    let mut player = lanes_of(Comparison::Logs.of(player.recording()));
    player.seek_time(4_000_000);
    for (lane, missed) in marks(&mut player, MarkKind::Missed).into_iter().enumerate() {
        let scenario = players(&player)[lane].session().scenario().clone();
        let is_proposed = scenario.script.iter().any(|step| step.verb.is_proposal());
        assert_eq!((is_proposed, missed.is_empty()), (lane == 0, lane == 0), "{missed:?}");
        assert!(missed.iter().all(|text| text.ends_with("This protocol has fixed members.")), "{missed:?}");
    }
}

#[test]
fn the_time_before_the_first_commit_is_an_outage() {
    let mut player = opening();
    crate::dials::drag(&mut player, &[Turn::Loss(30)]);
    let mut player = lanes_of(Comparison::Logs.of(player.recording()));
    player.seek_time(12_000_000);
    for lane in player.view().lanes {
        let first_commit_us =
            lane.view.story.steps.iter().find(|(_, count)| *count > 0).map_or(12_000_000, |step| step.0);
        let is_covered = lane.outages.iter().any(|outage| outage.from < 1_000_000 && outage.to >= 1_000_000);
        assert!(first_commit_us < 2_000_000 || is_covered, "{}: {:?}", lane.name, lane.outages);
    }
}

#[test]
fn an_old_link_keeps_its_own_protocol_and_offers_the_others() {
    let mut player = opening();
    choose_protocol(&mut player, "pbft");
    let (recording, others) = open_old_link(player.recording(), Comparison::Logs, None).unwrap();
    let ids = Vec::from_iter(recording.side_by_side.unwrap().lanes.iter().map(|lane| lane.protocol.id));
    assert_eq!(ids, ["pbft", "raft", "multi-paxos", "zab"]);
    assert_eq!(Vec::from_iter(others.iter().map(|protocol| protocol.id)), ["vr", "lamport"]);
}

#[test]
fn a_byzantine_leader_forks_the_logs_but_not_pbft() {
    let shipped = |stem| Recording::new(library::find(stem).unwrap().try_scenario().unwrap());
    let runs = [
        (Recording::new(setup::opening()), FaultChoice::Byzantine),
        (shipped("raft-lying-leader"), FaultChoice::Own),
        (shipped("pbft-lying-primary"), FaultChoice::Own),
    ];
    for (recording, fault) in runs {
        let mut player = lanes_of(open_old_link(recording, Comparison::Logs, Some(fault)).unwrap().0);
        player.seek_time(10_000_000);
        for lane in players(&player) {
            let world = lane.session().world();
            let protocol = world.scenario().protocol;
            assert_eq!(world.monitor().violated().is_none(), protocol.tolerates_byzantine_faults(), "{}", protocol.id);
        }
    }
}

#[test]
fn a_menu_changes_what_the_lanes_share_and_a_new_lane_differs_from_them() {
    let player = example(Comparison::Networks, "raft");
    let networks = player.side_by_side().unwrap();
    let zab = registry::find("zab").unwrap();
    let changed = SetupChoice::Protocol(zab).applied_to_lanes(networks).unwrap();
    assert!(changed.lanes.iter().map(|lane| (lane.protocol, lane.model)).eq(MODELS.map(|model| (zab, model))));
    assert_eq!(SetupChoice::Model(Model::Synchronous).applied_to_lanes(networks), None);
    assert_eq!(SetupChoice::Protocol(registry::find("paxos").unwrap()).applied_to_lanes(networks), None);
    assert_eq!(lane_to_add(&networks.lanes[..2]), networks.lanes[2]);
    assert!(!networks.lanes.contains(&lane_to_add(&networks.lanes)));
}

#[test]
fn every_shipped_run_that_lanes_support_opens_in_each_comparison() {
    for shipped in library::all() {
        let scenario = shipped.try_scenario().unwrap();
        for comparison in [Comparison::Networks, Comparison::Logs, Comparison::Orders] {
            let mut player = opening();
            let opened = player.open(comparison.of(Recording::new(scenario.clone())));
            assert_eq!(opened, Ok(()), "{} {comparison:?}", shipped.stem);
            wait(&mut player, 300);
            assert!(
                player.view().lanes.len() > 2 && lanes::figure(&player, "").is_ok(),
                "{} {comparison:?}",
                shipped.stem
            );
        }
    }
}

#[test]
fn the_log_that_has_committed_more_is_longer_despite_no_ops_and_repeated_commands() {
    let mut player = example(Comparison::Networks, "raft");
    for _ in 0..40 {
        wait(&mut player, 300);
        let view = player.view();
        let share_of_width = |(lane, view): (&Player, &LaneView)| {
            let overview = lane.overview();
            (view.view.story.count, overview.committed as f64 / overview.shared_length.unwrap() as f64)
        };
        let lanes = Vec::from_iter(players(&player).into_iter().zip(&view.lanes).map(share_of_width));
        let is_ordered = lanes.iter().all(|one| lanes.iter().all(|other| one.0 <= other.0 || one.1 > other.1));
        assert!(is_ordered, "at {}: {lanes:?}", player.shown());
    }
}

#[test]
fn a_crashed_and_a_slow_leader_both_have_an_outage_from_the_fault_to_the_next_commit() {
    const FAULT_US: u64 = 1_200_000;
    let mut player = example(Comparison::Slow, "raft");
    for now_us in (1_300_000..2_600_000).step_by(20_000) {
        player.seek_time(now_us);
        let view = player.view();
        for (lane, view) in players(&player).into_iter().zip(&view.lanes) {
            let next_commit = lane.session().world().account().commit_from(FAULT_US);
            let to = next_commit.map_or(now_us, |commit| commit.first.at);
            assert_eq!(view.outages, [Outage { from: FAULT_US, to }], "{} at {now_us}", view.name);
        }
    }
}

#[test]
fn a_failover_is_an_outage_however_the_leader_is_lost() {
    const FAULT_US: u64 = 1_500_000;
    // Each fault, and whether it is certain at once that the leader cannot commit.
    let faults = [
        (Verb::Crash { node: LEADER }, true),
        (Verb::Pause { node: LEADER }, true),
        (Verb::Partition { groups: vec![NodeSet::of(LEADER)] }, true),
        (Verb::Slow { node: LEADER, by_us: 3_000_000 }, false),
    ];
    let busy = setup::opening();
    // Without clients, only a protocol with no-ops commits before the fault.
    let idle = Scenario { clients: None, ..busy.clone() };
    for (mut scenario, (fault, is_certain)) in [busy, idle].into_iter().flat_map(|run| repeat(run).zip(&faults)) {
        setup::insert_step(&mut scenario, FAULT_US, fault.clone());
        let mut player = lanes_of(Comparison::Logs.of(Recording::new(scenario)));
        player.seek_time(3_000_000);
        let view = player.view();
        for (lane, view) in players(&player).into_iter().zip(&view.lanes) {
            let world = lane.session().world();
            let case = format!("{} after {fault:?}: {:?}", view.name, view.outages);
            let elected_at = world.leaderships().last().unwrap().from;
            let last_commit_at = world.account().commit_by(elected_at - 1).map_or(0, |commit| commit.first.at);
            let lost_at = last_commit_at.max(FAULT_US);
            let outage = view.outages.iter().find(|outage| outage.from < elected_at && outage.to >= elected_at);
            // Messages that a slow leader has sent earlier still arrive in time.
            let tolerance_us = if *is_certain { 0 } else { world.scenario().network.delta_us };
            let is_marked = outage.is_some_and(|outage| (lost_at..=lost_at + tolerance_us).contains(&outage.from));
            assert!(is_marked, "{case}, without a leader from {lost_at} to {elected_at}");
        }
    }
}

#[test]
fn a_variant_that_commits_without_the_usual_quorum_has_no_further_outages() {
    let json = r#"{"version": 1, "protocol": "pbft", "variant": "quorum-of-2f", "nodes": 4, "stop": {"at_ms": 5000},
        "network": {"model": "partially-synchronous", "delta_ms": 20},
        "clients": {"count": 1, "operations": 100, "think_ms": 300},
        "script": [{"at_ms": 1000, "do": "crash", "node": 2}, {"do": "crash", "node": 3}]}"#;
    let mut player = lanes_of(Comparison::Rule.of(Recording::new(Scenario::try_from_json(json).unwrap())));
    player.seek_time(5_000_000);
    let is_late = |outage: &Outage| outage.to > 2_000_000;
    let has_late_outage = Vec::from_iter(player.view().lanes.iter().map(|lane| lane.outages.iter().any(is_late)));
    assert_eq!(has_late_outage, [true, false]);
}

#[test]
fn a_shown_outage_stays_and_the_count_is_that_of_the_longest_log() {
    for comparison in [Comparison::Rule, Comparison::Logs, Comparison::Networks] {
        let mut player = example(comparison, "raft");
        let mut earlier = player.view();
        for at_ms in (1200..2600).step_by(20) {
            player.seek_time(at_ms * 1000);
            let view = player.view();
            for ((lane, now), before) in players(&player).into_iter().zip(&view.lanes).zip(&earlier.lanes) {
                let case = format!("{} at {at_ms} ms", now.name);
                for shown in &before.outages {
                    let stays = now.outages.iter().any(|outage| outage.from == shown.from && outage.to >= shown.to);
                    assert!(stays, "{case}: {shown:?} is not among {:?}", now.outages);
                }
                let world = lane.session().world();
                let longest = NodeId::all(3).map(|node| world.application(node).applied).max().unwrap();
                assert_eq!(now.count, format!("{longest} committed"), "{case}");
            }
            earlier = view;
        }
    }
}

#[test]
fn a_fork_does_not_add_up_the_commands_of_its_branches() {
    let mut player = example(Comparison::Rule, "raft");
    player.seek_time(2_500_000);
    // Without the rule, one log has red and blue, and the others have red and green.
    assert_eq!(counts(&mut player), [3, 2]);
}

#[test]
fn the_lanes_of_the_lesson_on_leader_change_are_the_runs_of_its_steps() {
    let lesson = Lesson::from_json(include_str!("../../../www/lessons/same-crash-four-protocols.json")).unwrap();
    let step = &lesson.steps[3];
    let Exercise::Question(question) = &step.exercise else { panic!("no question") };
    let mut judged = lesson.open(3).unwrap().unwrap();
    judged.run_until(question.until.clone());
    let judged_at_us = judged.world().now();

    let side_by_side = step.lanes.clone();
    let mut player = lanes_of(Recording { side_by_side, ..Recording::new(step.scenario.clone().unwrap()) });
    player.seek_time(judged_at_us);
    let hash_of_step = |index| {
        let mut session = lesson.open(index).unwrap().unwrap();
        session.advance(judged_at_us);
        session.world().trace().hash()
    };
    assert_eq!(hashes(&player), [0, 1, 2, 3].map(hash_of_step));
    assert_eq!(hashes(&reopened(&player)), hashes(&player));
    assert_eq!(marks(&mut player, MarkKind::Missed).concat(), [""; 0]);

    // When the answer is explained, each lane has its new leader, and n0 has blue.
    let worlds = Vec::from_iter(players(&player).into_iter().map(|lane| lane.session().world()));
    let leaders = Vec::from_iter(worlds.iter().map(|world| world.acting_leader()));
    assert_eq!(leaders, [1, 0, 0, 1].map(|id| Some(NodeId(id))));
    assert_eq!(Vec::from_iter(worlds.iter().map(|world| world.application(NodeId(0)).applied)), [2; 4]);
}

/// Returns a link to the opening run with these `lanes`.
fn link_to_lanes(lanes: Value) -> String {
    let side_by_side = json!({ "lanes": lanes, "actions": [], "leaders": [] });
    let scenario = setup::opening().to_value();
    link::pack(&json!({ "engine": 1, "scenario": scenario, "cursor": 0, "side_by_side": side_by_side }))
}

#[test]
fn a_lane_with_its_own_scenario_is_that_run() {
    let scenarios = library::all().map(|shipped| shipped.try_scenario().unwrap());
    for scenario in scenarios.filter(SideBySide::supports) {
        let lane = LaneSetup { scenario: Some(Arc::new(scenario.clone())), ..LaneSetup::of(&scenario) };
        let side_by_side = Some(SideBySide { nodes: scenario.nodes, lanes: vec![lane; 2], actions: Vec::new() });
        let source = setup::resized(&setup::opening(), scenario.nodes);
        let player = reopened(&lanes_of(Recording { side_by_side, cursor: Some(0), ..Recording::new(source) }));
        let [own, of_lane] = [scenario.clone(), players(&player)[0].session().scenario().clone()].map(|scenario| {
            let mut session = Session::try_new(scenario).unwrap();
            session.advance(3_000_000);
            Vec::from_iter(session.world().trace().events.iter().copied())
        });
        assert!(of_lane.starts_with(&own), "{}", scenario.title);
    }
}

#[test]
fn a_lane_with_its_own_scenario_gets_the_shared_actions_and_can_be_changed() {
    let own = |title: &str, seed| Scenario { title: title.to_owned(), seed, ..setup::opening() }.to_value();
    let lanes = json!([{ "scenario": own("First", 1) }, { "scenario": own("Second", 2) }, { "protocol": "zab" }]);
    let mut player = lanes_of(link::decode(&link_to_lanes(lanes)).unwrap().0);
    let names = |player: &mut Player| Vec::from_iter(player.view().lanes.into_iter().map(|lane| lane.name));
    assert_eq!(names(&mut player), ["First", "Second", "Zab"]);

    player.seek_time(1_500_000);
    let leaders = |player: &Player| {
        Vec::from_iter(players(player).into_iter().map(|lane| lane.session().world().acting_leader().is_some()))
    };
    assert_eq!(leaders(&player), [true; 3]);
    let crash = lanes::toggles(&player).remove(0);
    assert_eq!(changes::act_together(&mut player, &crash.actions), Outcome::Changed);
    assert_eq!(leaders(&player), [false; 3]);

    let vr = registry::find("vr").unwrap();
    player.change_lanes(|setup| setup.lanes[1] = setup.lanes[1].with_protocol(vr)).unwrap();
    player.change_lanes(|setup| setup.nodes = 3).unwrap();
    assert_eq!(names(&mut player), ["Raft", "Viewstamped Replication", "Zab"]);
    assert_eq!(players(&player)[1].session().scenario().seed, 2);
    assert_eq!(hashes(&reopened(&player)), hashes(&player));
}

#[test]
fn an_unsuitable_scenario_of_a_lane_is_rejected_with_its_path() {
    let scenario = |protocol: &str, nodes: u8| {
        let network = json!({ "model": "partially-synchronous" });
        json!({ "version": 1, "protocol": protocol, "nodes": nodes, "network": network, "stop": { "at_ms": 1000 } })
    };
    for (scenario, message) in [
        (scenario("raft", 3), ".nodes: expected 5, the size of every lane, found 3"),
        (scenario("raft", 0), ": nodes: expected a number from 1 to 25, found 0"),
        (
            scenario("paxos", 5),
            ": expected a scenario with a built-in replicated log or broadcast, and the random scheduler",
        ),
    ] {
        let error = link::decode(&link_to_lanes(json!([{}, { "scenario": scenario }]))).unwrap_err();
        assert_eq!(error.to_string(), format!("side_by_side.lanes[1].scenario{message}"));
    }
}

#[test]
fn a_lane_of_a_lesson_can_name_a_built_in_scenario() {
    let mut lesson: Value =
        serde_json::from_str(include_str!("../../../www/lessons/same-crash-four-protocols.json")).unwrap();
    let is_suitable = |scenario: Scenario| SideBySide::supports(&scenario) && scenario.nodes == 3;
    let shipped = library::all().find(|shipped| is_suitable(shipped.try_scenario().unwrap())).unwrap();
    lesson["steps"][3]["lanes"][0] = json!({ "scenario": shipped.stem });
    let lanes = Lesson::from_json(&lesson.to_string()).unwrap().steps[3].lanes.clone().unwrap().lanes;
    assert_eq!(lanes[0].scenario.as_deref(), Some(&shipped.try_scenario().unwrap()));
}
