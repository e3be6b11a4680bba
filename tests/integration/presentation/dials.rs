//! Tests the dials of the Network panel, its chart, and the chart "How slow is too slow?".

use consensus_engine::session::Session;
use consensus_narration::headline::{Suggestion, Try};
use consensus_presentation::network_panel::chart::TimingChart;
use consensus_presentation::network_panel::sweep::{Outcome, Sweep};
use consensus_presentation::network_panel::{Failover, Turn, Unavailable, chart_words};
use consensus_presentation::player::{Player, begin_turn, changes, dials, end_drag, is_replaying_dial, turn_dial};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel, growing_timeouts};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Lateness, Model, Scenario, Verb, link};
use consensus_simulation::simulation::MessageStatus;
use consensus_views::network::Timing;
use consensus_views::setup;
use consensus_views::setup::Family;
use std::sync::Arc;
use test_support::players::{opening, player_of};

pub(crate) fn drag(player: &mut Player, turns: &[Turn]) {
    for turn in turns {
        turn_dial(player, *turn).unwrap();
    }
    end_drag(player);
}

/// Plays for some seconds, and returns the number of commands that were committed in them.
pub(crate) fn play(player: &mut Player, seconds: u64) -> u64 {
    let before = player.view().story.count;
    player.run_to(player.shown() + seconds * 1_000_000);
    player.view().story.count - before
}

pub(crate) fn hash(player: &Player) -> u64 {
    player.session().world().trace().hash()
}

pub(crate) fn crash_leader(player: &mut Player) {
    let node = player.session().world().leaderships().last().unwrap().node;
    assert!(player.act(Action::Step(Verb::Crash { node })));
}

#[test]
fn a_slow_network_stalls_the_log_and_longer_or_growing_timeouts_revive_it() {
    for remedy in [Turn::Timeout(2000), Turn::Growth(true)] {
        let mut player = opening();
        drag(&mut player, &[Turn::Delay(600)]);
        play(&mut player, 3);
        assert_eq!(play(&mut player, 10), 0);
        let offers: Vec<_> = stall_replays(&mut player).iter().map(|(label, _)| label.clone()).collect();
        assert_eq!(offers, ["Replay with longer timeouts", "Let timeouts grow"]);
        let chart = |player: &Player| TimingChart::of(player.session().world(), player.shown());
        let samples = chart(&player).samples;
        assert!((24_000..80_000).contains(&samples[0].duration) && samples.last().unwrap().exceeds_timeout);

        let shown = player.shown();
        drag(&mut player, &[remedy]);
        assert_eq!((player.shown(), dials(&player).delay.unwrap().value), (shown, 600));
        assert!(play(&mut player, 10) > 5, "{remedy:?}");
        assert!(chart(&player).timeouts.last().unwrap().max >= 1_200_000);
    }
}

#[test]
fn a_long_replay_reports_its_progress_and_can_be_cancelled() {
    let mut player = opening();
    play(&mut player, 400);
    let (before, timeout) = (hash(&player), dials(&player).timeout.unwrap().value);
    begin_turn(&mut player, Turn::Timeout(2000)).unwrap();
    assert!(changes::continue_replay(&mut player));
    assert!(changes::replayed_events(&player) > Some(10_000));
    assert!(is_replaying_dial(&player, Turn::Timeout(1000)) && !is_replaying_dial(&player, Turn::Loss(10)));

    changes::cancel_replay(&mut player);
    assert_eq!(changes::replayed_events(&player), None);
    assert_eq!((hash(&player), dials(&player).timeout.unwrap().value), (before, timeout));
}

#[test]
fn a_commit_at_the_moment_of_the_crash_does_not_end_the_failover() {
    let mut player = opening();
    changes::start_changed(&mut player, |scenario| setup::resized(scenario, 7)).unwrap();
    crash_leader(&mut player);
    assert!(matches!(Failover::of(player.session().world()), Some(Failover::PendingSince(_))));
}

#[test]
fn a_replay_crashes_its_own_leader_and_a_longer_timeout_delays_the_failover() {
    let mut player = opening();
    play(&mut player, 2);
    crash_leader(&mut player);
    play(&mut player, 8);
    turn_dial(&mut player, Turn::Timeout(5000)).unwrap();
    assert!(matches!(Failover::of(player.session().world()), Some(Failover::Skipped(_))));
    drag(&mut player, &[Turn::Timeout(1500)]);
    assert!(matches!(Failover::of(player.session().world()), Some(Failover::Took(1_400_000..))));
    assert!(matches!(changes::baseline(&player).unwrap().failover, Some(Failover::Took(..800_000))));
}

#[test]
fn one_drag_is_one_step_of_undo_and_a_link_has_it_all() {
    let mut player = opening();
    let mut before = Vec::new();
    let drags = [
        ("delay", [100, 200, 400].map(Turn::Delay)),
        ("timeout", [300, 600, 1000].map(Turn::Timeout)),
        ("timeout", [800, 600, 400].map(Turn::Timeout)),
        ("loss", [5, 0, 20].map(Turn::Loss)),
        ("delay", [300, 100, 36].map(Turn::Delay)),
    ];
    for (name, turns) in drags {
        before.push((name, hash(&player)));
        drag(&mut player, &turns);
        play(&mut player, 1);
        let (recording, _) = link::decode(&player.link().unwrap()).unwrap();
        assert_eq!(Session::open(recording).unwrap().world().trace().hash(), hash(&player));
    }
    for (name, earlier_hash) in before.into_iter().rev() {
        assert_eq!(changes::undo_label(&player), Some(format!("Undo: {name}")));
        player.undo();
        assert_eq!(hash(&player), earlier_hash, "{name}");
    }
    assert_eq!(changes::undo_label(&player), None);
}

#[test]
fn every_stop_is_valid_and_turning_back_gives_the_first_run() {
    for (protocol, model) in registry::ALL.iter().flat_map(|protocol| setup::MODELS.map(|model| (*protocol, model))) {
        let mut player = player_of(&setup::run_of(protocol, model, 3, 1));
        let first_hash = hash(&player);
        let first = dials(&player);
        assert_eq!(first.loss == Err(Unavailable::LosslessModel), model == Model::Synchronous);
        assert!(first.timeout.is_ok() || protocol.timing == TimingModel::Asynchronous, "{protocol:?}");
        for stop in first.timeout.iter().flat_map(|dial| dial.stops.iter().chain([&dial.value])) {
            drag(&mut player, &[Turn::Timeout(*stop)]);
            assert_eq!(dials(&player).timeout.unwrap().value, *stop, "{protocol:?}");
        }
        for stop in first.loss.iter().flat_map(|dial| dial.stops.iter().rev()) {
            drag(&mut player, &[Turn::Loss(*stop)]);
            assert_eq!(dials(&player).loss.unwrap().value, *stop);
        }
        assert_eq!(hash(&player), first_hash, "{protocol:?} {model:?}");
        for stop in first.delay.unwrap().stops.into_iter().rev() {
            drag(&mut player, &[Turn::Delay(stop)]);
            assert_eq!(dials(&player).delay.unwrap().value, stop, "{protocol:?} {model:?}");
        }
    }
}

#[test]
fn the_loss_dial_loses_its_share_and_delays_nothing() {
    let mut player = opening();
    drag(&mut player, &[Turn::Loss(30)]);
    drag(&mut player, &[Turn::Delay(100), Turn::Delay(36)]);
    play(&mut player, 10);
    let world = player.session().world();
    let messages = &world.trace().messages;
    let lost = messages.iter().filter(|message| message.status == MessageStatus::LostAtOnce).count();
    assert!((26..34).contains(&(100 * lost / messages.len())), "{lost} of {}", messages.len());
    assert!((0..messages.len() as u32).all(|id| !world.was_late(id)));
}

#[test]
fn the_comparison_follows_the_replay_until_the_next_change() {
    let mut unchanged = opening();
    play(&mut unchanged, 5);
    let mut player = opening();
    drag(&mut player, &[Turn::Loss(50)]);
    play(&mut player, 5);
    let counts = format!("{}, against {} with 0 % loss", player.view().story.count, unchanged.view().story.count);
    let comparison = |player: &Player| {
        chart_words::comparison(player.session(), player.shown(), &changes::baseline(player).unwrap())
    };
    assert!(comparison(&player).contains(&counts));
    drag(&mut player, &[Turn::Delay(50)]);
    play(&mut player, 5);
    assert!(comparison(&player).contains(&counts));
}

#[test]
fn a_leader_that_survives_a_gradual_slowdown_is_explained() {
    let mut player = opening();
    let remark = |player: &Player| {
        let world = player.session().world();
        chart_words::surviving_leader(&TimingChart::of(world, player.shown()), world)
    };
    assert_eq!(remark(&player), None);
    // Delays that rise slowly and hardly vary leave no long gap between two heartbeats.
    for min_us in [50_000, 100_000, 150_000, 200_000] {
        player.act(Action::Step(Verb::Destabilize(Lateness { share_ppm: 1_000_000, min_us, max_us: min_us + 10_000 })));
        assert!(play(&mut player, 1) > 0);
    }
    assert!(remark(&player).unwrap().starts_with("n2 still leads"));
    drag(&mut player, &[Turn::Delay(2000)]);
    play(&mut player, 5);
    assert_eq!(remark(&player), None);
}

#[test]
fn a_delay_above_delta_ends_synchrony_for_good() {
    let mut player = player_of(&setup::with_model(&setup::opening(), Model::Synchronous));
    for max_ms in [200, 36] {
        drag(&mut player, &[Turn::Delay(max_ms)]);
        play(&mut player, 1);
        assert!(matches!(Timing::of(player.session().world(), player.shown()), Timing::Ended { .. }));
    }
}

#[test]
fn the_beats_of_a_failover_mention_the_growth() {
    for id in ["raft", "multi-paxos", "zab", "vr", "pbft"] {
        let mut player = player_of(&setup::first_run(&setup::opening(), registry::find(id).unwrap()));
        drag(&mut player, &[Turn::Growth(true)]);
        crash_leader(&mut player);
        let mut sentences = String::new();
        for _ in 0..10 {
            player.next_beat();
            sentences.extend(player.narrated_beats().last().map(|beat| beat.sentence.as_str()));
        }
        assert!(sentences.contains("It doubles its timeouts"), "{id}: {sentences}");
    }
}

#[test]
fn a_suggested_setting_is_valid_and_enough_by_itself() {
    for protocol in registry::ALL
        .iter()
        .filter(|protocol| protocol.problem == Problem::Replication && protocol.liveness_condition.majority())
    {
        let mut scenario = setup::first_run(&setup::opening(), protocol);
        (scenario.network.min_us, scenario.network.delta_us) = (1_400_000, 1_500_000);
        let mut player = player_of(&scenario);
        play(&mut player, 10);
        let suggestion = player.view().headline.suggestions.first().cloned().expect(protocol.id);
        let Try::Replay(repaired) = suggestion.what else { panic!("{suggestion:?}") };
        assert!(play(&mut player_of(&repaired), 90) > 0, "{protocol:?}");
    }
}

#[test]
fn the_sweep_shows_what_its_text_says_and_each_point_opens_its_run() {
    let mut sweep = Sweep::default();
    while sweep.advance(10_000) {}
    for protocol in registry::ALL {
        let expected = if protocol.settings.contains(&growing_timeouts::SETTING) && protocol.has_failover() {
            2
        } else {
            usize::from(protocol.has_failover() || protocol.is_leaderless_log())
        };
        assert_eq!(sweep.series.iter().filter(|series| series.protocol == *protocol).count(), expected, "{protocol:?}");
    }
    for series in &sweep.series {
        let commits = |outcome: &Outcome| matches!(outcome, Outcome::Committed(1..));
        let slowest = series.outcomes.last().unwrap();
        assert!(commits(&series.outcomes[0]));
        match Family::of(series.protocol) {
            Family::KnownBound => assert!(matches!(slowest, Outcome::Unsafe { .. })),
            Family::AfterGst if !series.has_growing_timeouts => {
                assert_eq!(*slowest, Outcome::Committed(0))
            }
            _ => assert!(series.outcomes.iter().all(commits), "{series:?}"),
        }
        for (index, outcome) in series.outcomes.iter().enumerate().skip(2).step_by(3) {
            let view = player_of(&series.scenario(index)).view();
            match outcome {
                Outcome::Committed(commands) => assert_eq!((view.story.count, view.broken), (*commands, None)),
                Outcome::Unsafe { .. } => assert!(view.broken.is_some()),
            }
        }
    }
}

#[test]
fn the_crash_of_a_replaced_leader_is_no_failover() {
    let mut player = opening();
    let node = player.session().world().leaderships().last().unwrap().node;
    assert!(player.act(Action::Step(Verb::Partition { groups: vec![NodeSet::of(node)] })));
    assert!(play(&mut player, 2) > 0 && player.session().world().leadership(node).is_some());
    assert!(player.act(Action::Step(Verb::Crash { node })));
    play(&mut player, 1);
    assert_eq!(Failover::of(player.session().world()), None);
}

#[test]
fn the_chart_ignores_the_timeouts_of_crashed_nodes() {
    let mut player = opening();
    drag(&mut player, &[Turn::Growth(true)]);
    for node in NodeId::all(3) {
        assert!(player.act(Action::Step(Verb::Crash { node })));
    }
    play(&mut player, 10);
    assert!(TimingChart::of(player.session().world(), player.shown()).timeouts.last().unwrap().max > 1_000_000);
}

/// Returns the replays that the headline offers for a stall, each with its label.
pub(crate) fn stall_replays(player: &mut Player) -> Vec<(String, Arc<Scenario>)> {
    let replay = |suggestion: &Suggestion| match &suggestion.what {
        Try::Replay(scenario) => Some((suggestion.label.clone(), scenario.clone())),
        _ => None,
    };
    player.view().headline.suggestions.iter().filter_map(replay).collect()
}

pub(crate) fn open_stall_replay(player: &mut Player, (_, scenario): &(String, Arc<Scenario>)) {
    changes::begin_stall_replay(player, scenario).unwrap();
    while changes::continue_replay(player) {}
}
