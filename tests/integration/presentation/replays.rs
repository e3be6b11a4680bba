//! Tests that the dials, a stall's repairs and another protocol all repeat the faults of a run, or list them.

use crate::controls::{choose_protocol, controls, perform, random_fault};
use crate::dials::{crash_leader, drag, hash, play};
use crate::dials::{open_stall_replay, stall_replays};
use consensus_narration::headline::Try;
use consensus_presentation::controls::{repairs, timing_faults};
use consensus_presentation::network_panel::Turn;
use consensus_presentation::network_panel::chart::TimingChart;
use consensus_presentation::player::{Player, begin_turn, changes, dials};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Links, Model, Scenario, Verb, library, link};
use consensus_simulation::simulation::{EventKind, Random};
use consensus_views::setup;
use serde_json::json;
use test_support::effort::TestEffort;
use test_support::players::{opening, player_of};

const LOGS: [&str; 5] = ["raft", "multi-paxos", "zab", "vr", "pbft"];

fn wait(player: &mut Player, ms: u64) {
    player.run_to(player.shown() + ms * 1000);
    // Finish the current instant, because a script cannot act between two of its events.
    player.run_to(player.shown().max(player.session().world().now()));
}

fn asynchronous() -> Player {
    player_of(&setup::with_model(&setup::opening(), Model::Asynchronous))
}

/// Returns the faults and repairs in the trace, with their times in ms. Those at time 0 belong to the setup.
fn fault_events(player: &Player) -> Vec<(u64, EventKind)> {
    use EventKind::*;
    let kinds = [
        Crash,
        Start,
        Pause,
        Resume,
        Partition,
        Heal,
        Cut,
        Slow,
        Skew,
        Delay,
        Destabilize,
        Stabilize,
        StartAdversary,
        StopAdversary,
    ];
    let events = player.session().world().trace().events.iter();
    events
        .filter(|event| event.at > 0 && kinds.contains(&event.kind))
        .map(|event| (event.at / 1000, event.kind))
        .collect()
}

/// Checks that each of the `earlier` faults has happened again, or that its kind is listed.
fn assert_replayed_or_listed(player: &Player, earlier: &[(u64, EventKind)], seed: u64) {
    let replayed = fault_events(player);
    let listed = changes::unrepeated_faults(player).unwrap_or_default();
    for fault @ (_, kind) in earlier.iter().filter(|fault| !replayed.contains(fault)) {
        let word = match kind {
            EventKind::Start => "restart".to_owned(),
            EventKind::Delay => "a message".to_owned(),
            EventKind::Skew => "clock".to_owned(),
            kind => format!("{kind:?}").to_lowercase(),
        };
        assert!(listed.contains(&word), "seed {seed}: {fault:?} is neither in {replayed:?} nor in “{listed}”");
    }
}

fn turn_there_and_back(player: &mut Player, random: &mut Random, seed: u64) {
    let before = dials(player);
    let [there, back] = match (random.below(3), before.loss) {
        (0, Ok(loss)) => [random.one_of(&[10, 40]), loss.value].map(Turn::Loss),
        (1, _) => [before.growth != Ok(true), before.growth == Ok(true)].map(Turn::Growth),
        _ => [random.one_of(&[100, 400, 1500]), before.timeout.unwrap().value].map(Turn::Timeout),
    };
    let faults = fault_events(player);
    let events = |player: &Player| Vec::from_iter(player.session().world().trace().events.iter().copied());
    let trace = events(player);
    // A script repeats an intervention at a whole millisecond 1 µs later, and cannot hold a message.
    let world = player.session().world();
    let is_exact = world.interventions().iter().all(|intervention| {
        matches!(intervention.action, Action::Step(_))
            && !world.trace().events[intervention.event as usize].at.is_multiple_of(1000)
    });
    drag(player, &[there]);
    assert_replayed_or_listed(player, &faults, seed);
    if random.below(3) > 0 {
        drag(player, &[back]);
        // The replay opens at the next whole millisecond, and so can have further events.
        let replayed = events(player);
        let difference = trace.iter().zip(&replayed).find(|(before, now)| before != now);
        let is_same = difference.is_none() && replayed.len() >= trace.len();
        assert!(is_same || !is_exact, "seed {seed}: {there:?} and {back:?}: {difference:?}");
    }
}

#[test]
fn each_fault_is_replayed_or_listed_and_a_dial_turns_back_to_the_same_trace() {
    for seed in TestEffort::new(60, 600).seeds() {
        let mut random = Random::stream(seed, 100);
        let mut player = player_of(&setup::with_model(&setup::opening(), setup::MODELS[seed as usize % 3]));
        for _ in 0..10 {
            wait(&mut player, random.within(100, 900));
            let world = player.session().world();
            let actions = match random.below(9) {
                0 => Vec::from_iter(random_fault(&mut random, world)),
                1 => {
                    Vec::from_iter(world.leaderships().last().map(|last| Action::Step(Verb::Crash { node: last.node })))
                }
                2 => Vec::from_iter(timing_faults(world).pop().map(Action::Step)),
                3 | 4 => repairs(world).into_iter().next().map(|repair| repair.actions).unwrap_or_default(),
                5 => {
                    drag(&mut player, &[Turn::Delay(random.one_of(&[36, 100, 600]))]);
                    continue;
                }
                6 => {
                    let faults = fault_events(&player);
                    let shown = player.shown();
                    choose_protocol(&mut player, random.one_of(&LOGS));
                    if changes::can_replay_faults(&player) {
                        changes::replay_faults(&mut player).unwrap();
                        player.run_to(shown.max(player.shown()));
                        assert_replayed_or_listed(&player, &faults, seed);
                    } else {
                        assert!(
                            faults
                                .iter()
                                .all(|(at_ms, kind)| [2200, 3200].contains(at_ms) || *kind == EventKind::Delay),
                            "seed {seed}: {faults:?}"
                        );
                    }
                    continue;
                }
                _ => {
                    turn_there_and_back(&mut player, &mut random, seed);
                    continue;
                }
            };
            changes::act_together(&mut player, &actions);
        }
    }
}

#[test]
fn another_protocol_gets_the_same_delay_timeout_and_loss() {
    let mut player = opening();
    for turn in [Turn::Delay(600), Turn::Timeout(1500), Turn::Loss(10)] {
        drag(&mut player, &[turn]);
    }
    choose_protocol(&mut player, "zab");
    changes::replay_faults(&mut player).unwrap();
    wait(&mut player, 5000);
    let dials = dials(&player);
    assert!(dials.loss.as_ref().unwrap().note.starts_with("Zab assumes TCP"));
    assert_eq!([dials.delay, dials.timeout, dials.loss].map(|dial| dial.unwrap().value), [600, 1500, 10]);
}

#[test]
fn a_replay_in_another_model_adds_no_fault_and_lists_the_loss() {
    let mut player = opening();
    drag(&mut player, &[Turn::Loss(5)]);
    perform(&mut player, [Verb::StartAdversary]);
    let faults = fault_events(&player);
    for (model, listed) in
        [(Model::Synchronous, Some("Not repeated here: lost messages.")), (Model::PartiallySynchronous, None)]
    {
        changes::start_changed(&mut player, |scenario| setup::with_model(scenario, model)).unwrap();
        changes::replay_faults(&mut player).unwrap();
        wait(&mut player, 5000);
        assert_eq!(fault_events(&player), faults);
        assert_eq!(changes::unrepeated_faults(&player).as_deref(), listed);
    }
}

#[test]
fn a_restart_follows_its_crash() {
    let mut player = opening();
    for _ in 0..2 {
        crash_leader(&mut player);
        wait(&mut player, 3000);
    }
    drag(&mut player, &[Turn::Timeout(300)]);
    let restarts = repairs(player.session().world()).remove(0).actions;
    assert_eq!(restarts.len(), 2);
    changes::act_together(&mut player, &restarts);
    wait(&mut player, 500);
    for percent in [10, 20, 30, 40] {
        drag(&mut player, &[Turn::Loss(percent)]);
        assert_eq!(player.session().world().up().len(), 5, "{percent} %");
    }
}

#[test]
fn a_replay_without_loss_brings_back_a_skipped_crash_and_the_ordered_links() {
    let mut player = asynchronous();
    crash_leader(&mut player);
    drag(&mut player, &[Turn::Loss(90)]);
    play(&mut player, 10);
    assert!(changes::unrepeated_faults(&player).unwrap().starts_with("Not repeated here: crash the leader (at "));
    let replay = stall_replays(&mut player).remove(0);
    open_stall_replay(&mut player, &replay);
    assert_eq!((player.session().world().up().len(), player.session().scenario().network.links), (4, Links::InOrder));
    assert_eq!(changes::unrepeated_faults(&player), None);
}

#[test]
fn a_replay_that_also_ends_a_slowdown_is_not_named_after_its_timeouts() {
    let slow = |node| json!({"do": "slow", "node": node, "by_ms": 400});
    let scenario = json!({"version": 1, "protocol": "raft", "nodes": 3, "network": {"model": "partially-synchronous"},
        "settings": {"preset": "figure-2", "election_timeout_ms": [300, 300]}, "stop": {"at_ms": 60_000},
        "clients": {"count": 1, "operations": 1000}, "script": [slow(0), slow(1), slow(2)]});
    let mut player = player_of(&Scenario::try_from_json(scenario.to_string()).unwrap());
    assert_eq!(play(&mut player, 5), 0);
    let replays = stall_replays(&mut player);
    let labels: Vec<_> = replays.iter().map(|(label, _)| label.clone()).collect();
    assert_eq!(labels, ["Replay with these faults repaired", "Replay with longer timeouts"]);
    open_stall_replay(&mut player, &replays[0]);
    assert!(play(&mut player, 10) > 5);
}

#[test]
fn a_stall_is_replayed_up_to_the_present_although_its_experiment_is_older() {
    let mut player = asynchronous();
    drag(&mut player, &[Turn::Loss(90)]);
    play(&mut player, 10);
    let replay = stall_replays(&mut player).remove(0);
    play(&mut player, 2);
    let shown = player.shown();
    open_stall_replay(&mut player, &replay);
    assert_eq!(player.shown(), shown.next_multiple_of(1000));
}

#[test]
fn a_skipped_crash_is_listed_while_the_run_is_still_paused() {
    let mut player = opening();
    crash_leader(&mut player);
    drag(&mut player, &[Turn::Timeout(5000)]);
    assert!(changes::unrepeated_faults(&player).unwrap().contains("crash the leader"));
}

#[test]
fn the_delay_dial_makes_no_message_faster() {
    let mut player = player_of(&library::find("raft-no-pre-vote").unwrap().try_scenario().unwrap());
    drag(&mut player, &[Turn::Delay(100)]);
    assert_eq!(dials(&player).delay.unwrap().text, "92 to 100 ms");
}

#[test]
fn a_failover_is_compared_only_with_that_of_the_same_crash() {
    let mut player = opening();
    crash_leader(&mut player);
    wait(&mut player, 3000);
    drag(&mut player, &[Turn::Timeout(300)]);
    let is_compared = |player: &Player| changes::baseline(player).unwrap().has_same_crash(player.session().world());
    assert!(is_compared(&player));
    crash_leader(&mut player);
    assert!(!is_compared(&player));
}

#[test]
fn going_back_to_before_a_crash_does_not_repeat_it() {
    for is_scripted in [false, true] {
        let mut player = opening();
        choose_protocol(&mut player, "vr");
        perform(&mut player, NodeId::all(3).map(|node| Verb::Crash { node }));
        if is_scripted {
            drag(&mut player, &[Turn::Growth(true)]);
        }
        wait(&mut player, 2000);
        let Try::Seek(event) = controls(&mut player).suggestions[0].what else { panic!("no way back") };
        assert!(changes::take_back_crash(&mut player, event).unwrap());
        assert!(play(&mut player, 10) > 0 && player.session().world().up().len() == 3);
    }
}

#[test]
fn a_long_replay_takes_several_slices_and_loses_no_fault_meanwhile() {
    let mut player = opening();
    wait(&mut player, 240_000);
    let before = hash(&player);
    for min_ms in [200, 300] {
        begin_turn(&mut player, Turn::Timeout(min_ms)).unwrap();
        assert!(changes::continue_replay(&mut player));
        assert_eq!((hash(&player), dials(&player).timeout.unwrap().value), (before, min_ms));
    }
    perform(&mut player, [Verb::Crash { node: NodeId(0) }]);
    assert_eq!((player.session().world().up().len(), dials(&player).timeout.unwrap().value), (4, 300));
    player.undo();
    player.undo();
    assert_eq!((hash(&player), changes::undo_label(&player)), (before, None));
}

#[test]
fn the_asynchronous_model_restores_its_usual_delays_and_never_stabilises() {
    let mut player = asynchronous();
    let usual = player.session().world().network().lateness();
    drag(&mut player, &[Turn::Delay(800)]);
    play(&mut player, 10);
    let suggestion = controls(&mut player).suggestions.remove(0);
    assert_eq!(suggestion.label, "Restore the usual delays");
    let report = player.session().report().json();
    assert!(report.contains("with timely messages") && !report.contains("tabilis"));

    perform(&mut player, [Verb::StartAdversary]);
    let Try::Act(actions) = suggestion.what else { panic!("{suggestion:?}") };
    changes::act_together(&mut player, &actions);
    assert_eq!(player.session().world().network().lateness(), usual);
    assert_eq!(changes::undo_label(&player).unwrap(), "Undo: delay");
    assert_eq!(play(&mut player, 20), 0);
}

#[test]
fn the_chart_shows_the_adversarys_delays_climb_with_the_timeout() {
    for id in LOGS {
        let mut player = asynchronous();
        choose_protocol(&mut player, id);
        perform(&mut player, [Verb::StartAdversary]);
        drag(&mut player, &[Turn::Growth(true)]);
        wait(&mut player, 200_000);
        let chart = TimingChart::of(player.session().world(), player.shown());
        let longest_us =
            |until_us| chart.samples.iter().filter(|sample| sample.at < until_us).map(|sample| sample.duration).max();
        assert!(longest_us(8_000_000) < Some(5_000_000) && longest_us(u64::MAX) > Some(9_000_000), "{id}: {chart:?}");
    }
}

#[test]
fn the_cloudflare_outage_offers_a_replay_in_which_pre_vote_keeps_the_leader() {
    let mut player = player_of(&library::find("outages/cloudflare-2020").unwrap().try_scenario().unwrap());
    player.run_to(2_500_000);
    let offer = controls(&mut player).suggestions.pop().unwrap();
    let Try::RestartWith(setting) = offer.what else { panic!("{offer:?}") };
    assert_eq!(offer.label, "Replay with pre-vote");
    changes::restart_with(&mut player, setting).unwrap();
    while changes::continue_replay(&mut player) {}
    assert!(play(&mut player, 3) > 0);
    assert_eq!(player.session().world().leaderships().len(), 1);
}

fn replay_in(player: &mut Player, change: impl FnOnce(&Scenario) -> Scenario) {
    changes::start_changed(player, change).unwrap();
    changes::replay_faults(player).unwrap();
    wait(player, 3000);
}

#[test]
fn a_fault_that_one_replay_leaves_out_returns_in_the_next_and_a_link_lists_it() {
    let with_protocol = |id| move |scenario: &Scenario| setup::chosen_run(scenario, registry::find(id).unwrap());
    let mut player = opening();
    let timer = player.session().scenario().protocol.timers().iter().position(|name| *name == "Election").unwrap();
    let timeout = Verb::Fire { node: NodeId(0), timer: timer as u8 };
    perform(&mut player, [timeout, Verb::Crash { node: NodeId(1) }]);
    for id in ["multi-paxos", "zab"] {
        replay_in(&mut player, with_protocol(id));
        let listed = changes::unrepeated_faults(&player).expect(id);
        let mut shared = opening();
        shared.open(link::decode(&player.link().unwrap()).unwrap().0).unwrap();
        assert_eq!(changes::unrepeated_faults(&shared), Some(listed));
    }
    replay_in(&mut player, with_protocol("raft"));
    assert!(player.session().scenario().script.iter().any(|step| matches!(step.verb, Verb::Fire { .. })));
    assert_eq!(changes::unrepeated_faults(&player), None);
}

#[test]
fn a_partition_survives_a_replay_in_a_cluster_that_is_too_small_for_it() {
    let mut player = opening();
    let partition = Verb::Partition { groups: vec![[3, 4].into_iter().map(NodeId).collect()] };
    perform(&mut player, [Verb::Crash { node: NodeId(0) }, partition]);
    let faults = fault_events(&player);
    replay_in(&mut player, |scenario| setup::resized(scenario, 3));
    assert_ne!(fault_events(&player), faults);
    replay_in(&mut player, |scenario| setup::resized(scenario, 5));
    assert_eq!(fault_events(&player), faults);
}
