//! Tests how the player moves between beats (narrated steps): forward, back, and automatically after the leader
//! crashes.

use consensus_engine::session::Session;
use consensus_narration::beats::BeatClaim;
use consensus_narration::command::input;
use consensus_presentation::player::{Player, SPEEDS};
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Scenario, Verb};
use consensus_views::setup;

const LOGS: [&str; 4] = ["raft", "multi-paxos", "zab", "vr"];

fn player(scenario: Scenario) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario).unwrap(), options, || 0.0);
    player.run_to(setup::OPENING_US);
    while leader(&player).is_none() {
        player.step();
    }
    player
}

fn scenario_of(id: &str) -> Scenario {
    setup::with_protocol(&setup::opening(), registry::find(id).unwrap())
}

fn leader(player: &Player) -> Option<NodeId> {
    player
        .session()
        .world()
        .leaderships()
        .iter()
        .rev()
        .find(|leadership| leadership.to.is_none())
        .map(|leadership| leadership.node)
}

fn crash_leader(player: &mut Player) {
    assert!(player.act(Action::Step(Verb::Crash { node: leader(player).unwrap() })));
}

fn press_next(player: &mut Player) -> (u32, String) {
    assert!(player.next_beat());
    player.pause();
    cursor_and_title(player)
}

/// Returns the number of events so far and the headline's title.
fn cursor_and_title(player: &mut Player) -> (u32, String) {
    (player.session().world().events(), player.view().headline.title.clone())
}

/// Plays frames of 16 ms while `should_continue` holds, and returns the titles that the headline has shown.
pub(super) fn frames(player: &mut Player, should_continue: fn(&Player) -> bool) -> Vec<String> {
    let mut titles = Vec::new();
    for frame in 0..10_000 {
        titles.extend(player.narrated_beats().last().map(|beat| beat.title()));
        if !should_continue(player) {
            titles.dedup();
            return titles;
        }
        player.advance(f64::from(frame) * 16.0);
    }
    panic!("no end after {titles:?}");
}

#[test]
fn next_leads_from_a_leader_crash_to_a_new_commit_and_back_retraces_it() {
    for (id, model) in LOGS.into_iter().flat_map(|id| setup::MODELS.map(|model| (id, model))) {
        let mut player = player(setup::with_model(&scenario_of(id), model));
        crash_leader(&mut player);
        let (crashed, mut visited) =
            (player.session().world().leaderships().len(), vec![cursor_and_title(&mut player)]);
        assert!(visited[0].1.ends_with("has crashed."), "{id}, {model:?}: {visited:?}");
        let has_grown = |player: &Player| {
            let commits = matches!(player.beat().unwrap().claim, BeatClaim::Committed { .. });
            commits && player.session().world().leaderships().len() > crashed
        };
        while !has_grown(&player) {
            visited.push(press_next(&mut player));
            assert!(visited.len() <= 1 + 15, "{id}, {model:?}: {visited:#?}");
        }
        for ending in ["times out.", "leads."] {
            assert!(visited.iter().any(|(_, title)| title.ends_with(ending)), "{id}, {model:?}: {visited:#?}");
        }
        for earlier in visited.iter().rev().skip(1) {
            assert!(player.previous_beat());
            assert_eq!(cursor_and_title(&mut player), *earlier, "{id}, {model:?}");
        }
    }
}

#[test]
fn an_election_is_narrated_automatically_and_then_playback_continues() {
    for id in LOGS {
        let mut player = player(setup::first_run(&setup::opening(), registry::find(id).unwrap()));
        player.play();
        crash_leader(&mut player);
        let titles = frames(&mut player, |player| !player.narrated_beats().is_empty());
        assert!(titles[0].ends_with("has crashed.") && titles.last().unwrap().ends_with("leads."), "{titles:#?}");
        assert!(titles.len() >= 5 && player.playing(), "{titles:#?}");
    }
}

#[test]
fn choosing_a_speed_ends_the_narration_and_a_fast_run_has_none() {
    let mut player = player(scenario_of("raft"));
    crash_leader(&mut player);
    player.set_speed(SPEEDS.len() - 2);
    assert!(player.beat().is_none());
    player.undo();
    crash_leader(&mut player);
    assert!(player.beat().is_none());
}

#[test]
fn next_plays_the_events_in_between_and_then_pauses() {
    let mut jumped = player(scenario_of("raft"));
    let mut played = player(scenario_of("raft"));
    for _ in 0..6 {
        let before = played.session().world().events();
        assert!(played.next_beat());
        assert_eq!((played.session().world().events(), played.beat()), (before, None));
        frames(&mut played, Player::playing);
        assert_eq!((cursor_and_title(&mut played), played.beat_progress()), (press_next(&mut jumped), 1.0));
    }
}

#[test]
fn back_leads_from_free_play_to_the_start_and_next_returns_by_the_same_beats() {
    let mut player = player(scenario_of("zab"));
    let mut visited = Vec::new();
    while player.previous_beat() {
        visited.push(cursor_and_title(&mut player));
        assert!(visited.len() < 60);
    }
    assert_eq!(visited.pop().unwrap().0, player.beginning());
    assert!(visited.len() > 8, "{visited:#?}");
    for later in visited.iter().rev() {
        assert_eq!(press_next(&mut player), *later);
    }
}

#[test]
fn the_duel_ends_with_a_summary_of_its_livelock() {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(crate::beats::opened("paxos-duel"), options, || 0.0);
    let mut headlines = Vec::new();
    while player.next_beat() {
        player.pause();
        let headline = player.view().headline;
        headlines.push(headline.text());
    }
    for sentence in &headlines[headlines.len() - 2..] {
        for part in ["decided yet.", "n0 and n1 preempt each other", "costs progress, but not safety."] {
            assert!(sentence.contains(part), "{sentence}");
        }
    }
    let world = player.session().world();
    assert!(world.max_delivered_index() == 0 && world.monitor().violated().is_none());
}

#[test]
fn the_view_of_one_node_tells_no_beat() {
    let mut player = player(scenario_of("raft"));
    crash_leader(&mut player);
    player.set_options(|options| options.perspective = Some(NodeId(0)));
    assert!(player.beat().is_none() && !player.view().headline.title.contains("crashed"));
}

#[test]
fn nodes_that_time_out_by_themselves_do_not_join_a_view_change() {
    let mut player = player(scenario_of("vr"));
    crash_leader(&mut player);
    let beats = crate::beats::narrate(player.session(), 1500);
    let sentences: Vec<&str> = beats.iter().take(8).map(|beat| beat.sentence.as_str()).collect();
    assert!(sentences.iter().any(|sentence| sentence.contains("own timer")), "{sentences:#?}");
    assert_eq!(crate::beats::examine("vr", player.session(), &mut Default::default()), [""; 0]);
}

#[test]
fn next_follows_the_command_of_the_visitor() {
    let mut wrong = Vec::new();
    for protocol in registry::ALL.iter().filter(|protocol| protocol.problem != Problem::Consensus) {
        for (later_ms, node) in [(0, None), (37, None), (160, None), (0, Some(NodeId(1))), (85, Some(NodeId(2)))] {
            let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
            let session = Session::try_new(setup::first_run(&setup::opening(), protocol)).unwrap();
            let mut player = Player::new(session, options, || 0.0);
            player.skip_beginning();
            player.run_to(player.shown() + later_ms * 1000);
            let verb = input::proposal(player.session().world(), "x = 7", node).unwrap();
            assert!(player.act(Action::Step(verb)));
            let mut beat_names: Vec<String> = Vec::new();
            let completes_command =
                |name: &String| name.contains("x = 7") && (name.contains("commit") || name.contains("deliver"));
            while beat_names.len() < 40 && !beat_names.last().is_some_and(completes_command) && player.next_beat() {
                player.pause();
                let beat = player.beat().unwrap();
                // Without a view, only a beat's sentence names the command.
                beat_names.push(if crate::has_view(protocol) { &beat.name } else { &beat.sentence }.clone());
            }
            // A log without a leader sends all commands together, epoch by epoch.
            if !beat_names.last().is_some_and(completes_command)
                || !protocol.is_leaderless_log() && !beat_names[0].contains("x = 7")
            {
                wrong.push(format!("{}, {later_ms} ms, {node:?}: {beat_names:?}", protocol.id));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn after_the_last_beat_of_a_stalled_run_the_headline_explains_the_stall() {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let scenario = setup::first_run(&setup::opening(), registry::find("sequencer").unwrap());
    let mut player = Player::new(Session::try_new(scenario).unwrap(), options, || 0.0);
    player.run_to(setup::OPENING_US);
    assert_eq!(player.show_stall(), None);
    assert!(player.act(Action::Step(Verb::Crash { node: NodeId(0) })));
    player.last_stop();
    assert!(player.view().headline.title.contains("broadcasts") && !player.next_beat());
    assert!(player.show_stall().unwrap().stuck);
    assert!(player.view().headline.text().contains("n0 is down. Only n0 numbers the messages"));
}
