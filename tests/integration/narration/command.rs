//! Tests a command that the user types: what the page says about it must match the run, and its cost must match the
//! numbers in the lesson.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_narration::command::{chart, input, words};
use consensus_narration::headline::Try;
use consensus_presentation::clients::{Clients, Request};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Model, Verb, library, link};
use consensus_views::colour;
use consensus_views::setup::{self, Family};

fn player(protocol: &'static AnyProtocol) -> Player {
    let mut scenario = setup::run_of(protocol, Model::Synchronous, 5, 113);
    scenario.script.clear();
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario).unwrap(), options, || 0.0);
    player.run_to(setup::OPENING_US);
    player
}

fn send(player: &mut Player, text: &str) {
    let verb = input::proposal(player.session().world(), text, None).unwrap();
    assert!(player.act(Action::Step(verb)));
}

/// Compares what the page claims about the command with the run.
fn check(player: &mut Player) {
    let title = player.view().headline.title.clone();
    let (commands, world) = (player.commands(), player.session().world());
    let (client, progress) = (commands.client.as_ref().unwrap(), commands.progress.as_ref().unwrap());
    for node in world.up().difference(world.byzantine_nodes()).iter().filter(|node| !world.paused(*node)) {
        let delivered = world.application(node).delivered.iter();
        let effects = delivered.filter(|delivery| delivery.applied && delivery.command == client.command).count();
        assert_eq!((progress.applied.contains(node), progress.lacking.contains(node)), (effects == 1, effects == 0));
    }
    let operation = world.clients().history().iter().find(|operation| operation.command == client.command).unwrap();
    assert_eq!(progress.is_answered, operation.answered.is_some());
    // A node that has restarted has forgotten the request, so the client stays stranded.
    assert!(if progress.is_answered {
        !client.is_stranded
    } else {
        client.is_stranded || world.up().contains(client.node)
    });
    let has_applied =
        |node| world.application(node).delivered.iter().any(|delivery| delivery.command == client.command);
    let mut running = world.up().difference(world.byzantine_nodes()).iter().filter(|node| !world.paused(*node));
    if title.contains(" has applied “") || title.ends_with("took effect once.") {
        assert!(operation.answered.is_some() && running.all(has_applied), "{title}");
    } else if title.ends_with("” is committed.") {
        assert!(world.members().iter().any(has_applied), "{title}");
    } else if title.ends_with("you have no reply.") {
        assert!(operation.answered.is_none() && title.starts_with(&client.node.to_string()), "{title}");
    }
}

/// Plays until the run pauses by itself, and checks the claims on the way. Returns the titles.
fn play(player: &mut Player) -> Vec<String> {
    let mut titles = Vec::new();
    player.play();
    for frame in 0..5000 {
        player.advance(f64::from(frame) * 100.0);
        titles.push(player.view().headline.title.clone());
        check(player);
        if !player.playing() {
            titles.dedup();
            return titles;
        }
    }
    panic!("the run does not pause: {:?}", titles.last());
}

fn states(player: &Player) -> Vec<String> {
    player.commands().states.iter().flatten().map(|state| state.entries.join(", ")).collect()
}

/// Performs the suggested action whose label starts with `label`.
fn follow(player: &mut Player, label: &str) {
    let headline = player.view().headline;
    let offer = headline.suggestions.iter().find(|suggestion| suggestion.label.starts_with(label));
    let protocol = player.session().scenario().protocol.id;
    let actions = match &offer.unwrap_or_else(|| panic!("{protocol}: the headline does not offer “{label}”")).what {
        Try::Act(actions) => actions,
        Try::ActAt(event, actions) => {
            player.seek(*event);
            actions
        }
        other => panic!("{other:?}"),
    };
    actions.iter().for_each(|action| assert!(player.act(action.clone())));
}

#[test]
fn commands_are_applied_and_racing_ones_diverge_only_without_total_order() {
    for protocol in chart::protocols() {
        let mut player = player(protocol);
        for text in ["x=5", "x = x * 3", "x += 1", "<b>hi"] {
            send(&mut player, text);
            assert_eq!(
                *play(&mut player).last().unwrap(),
                format!("Every running node has applied “{text}”."),
                "{}",
                protocol.id
            );
        }
        assert_eq!(states(&player), ["“<b>hi”, x: 16"; 5], "{}", protocol.id);
        follow(&mut player, "Race");
        let has_diverged = play(&mut player).last().unwrap() == "The states have diverged.";
        let states = states(&player);
        assert_eq!(has_diverged, states.iter().any(|state| *state != states[0]), "{}", protocol.id);
        assert_eq!(has_diverged, Family::of(protocol) == Family::WeakerOrder, "{}: {states:?}", protocol.id);
    }
}

#[test]
fn after_a_crash_the_client_retries_and_the_command_takes_effect_once() {
    let can_be_replaced = |protocol: &&AnyProtocol| protocol.has_failover() || protocol.is_leaderless_log();
    let has_spare_nodes = |protocol: &&AnyProtocol| protocol.liveness_condition != LivenessCondition::AllNodes;
    for protocol in chart::protocols().filter(can_be_replaced).filter(has_spare_nodes) {
        let mut player = player(protocol);
        send(&mut player, "x + 1");
        play(&mut player);
        follow(&mut player, "Replay with a crash");
        let titles = play(&mut player);
        assert!(titles.last().unwrap().ends_with("” took effect once."), "{}: {titles:?}", protocol.id);
        assert_eq!(states(&player), ["x: 1"; 4], "{}", protocol.id);

        let (shown, link) = (player.commands(), player.link().unwrap());
        assert_eq!(shown.client.as_ref().unwrap().timeouts, 1, "{}", protocol.id);
        let (client, cost) = shown.cost.as_ref().unwrap();
        let mentions_election = words::cost_note(client, *cost).is_some_and(|note| note.contains("new leader"));
        let is_replaced = player.session().world().leaderships().len() > 1;
        assert!(if protocol.leader_word.is_some() { mentions_election || !is_replaced } else { !mentions_election });
        player.open(link::decode(&link).unwrap().0).unwrap();
        player.view();
        assert_eq!(player.commands(), shown, "{}: a link shows the same", protocol.id);
    }
}

#[test]
fn the_claims_about_a_command_hold_in_random_runs() {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    let mut checked = 0;
    for (protocol, seed) in chart::protocols().flat_map(|protocol| (0..6).map(move |seed| (protocol, seed))) {
        let session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        let mut player = Player::new(session, options, || 0.0);
        player.run_to(300_000 * seed);
        let Ok(verb) = input::proposal(player.session().world(), "x + 1", None) else { continue };
        if !player.act(Action::Step(verb)) {
            continue;
        }
        player.play();
        for frame in 0..150 {
            player.advance(f64::from(frame) * 100.0);
            player.view();
            if player.commands().progress.is_some() {
                check(&mut player);
                checked += 1;
            }
        }
    }
    assert!(checked > 2000, "{checked}");
}

#[test]
fn the_chart_has_the_costs_of_the_lesson_and_the_delays_of_the_papers() {
    let lesson = [
        ("lamport", 2, 12, 42),
        ("floodset-log", 4, 39, 258),
        ("raft", 2, 6, 12),
        ("ben-or-log", 5, 72, 252),
        ("pbft", 3, 24, 84),
    ];
    let measured = lesson.map(|(id, ..)| {
        let [four, seven] = [4, 7].map(|nodes| chart::measure(registry::find(id).unwrap(), nodes).unwrap());
        (id, four.delays, four.messages, seven.messages)
    });
    assert_eq!(measured, lesson);
    assert_eq!(chart::measure(registry::find("raft").unwrap(), 5).unwrap().writes, 5);
    assert!(chart::protocols().all(|protocol| chart::measure(protocol, chart::NODES.0).is_some()));
}

#[test]
fn a_reply_that_waits_for_no_other_node_has_a_note() {
    for (id, note) in [("sequencer", Some("n0 replied without waiting for the other nodes.")), ("raft", None)] {
        let mut player = player(registry::find(id).unwrap());
        send(&mut player, "x = 7");
        play(&mut player);
        let (client, cost) = player.commands().cost.clone().unwrap();
        assert_eq!(words::cost(&client, cost).1[0].1, "message delays until the reply");
        let actual_note = words::cost_note(&client, cost);
        assert_eq!(actual_note.as_deref(), note);
    }
}

#[test]
fn the_clients_have_the_names_of_the_stage_and_the_positions_of_the_logs() {
    for protocol in chart::protocols().filter(|protocol| protocol.problem == setup::opening().protocol.problem) {
        let mut player = player(protocol);
        send(&mut player, "x = 7");
        play(&mut player);
        follow(&mut player, "Race");
        play(&mut player);
        let world = player.session().world();
        let clients = Clients::of_run(player.session(), world.now(), 60, &mut Default::default());
        assert_eq!(clients.rows, ["A", "B", "C", "you", "you (2)"], "{}", protocol.id);
        for operation in clients.operations.iter().filter(|operation| operation.to.is_some()) {
            let Request::Add(name, Some(position)) = &operation.request else { panic!("{operation:?}") };
            let mut entries = world.up().iter().filter_map(|node| world.cluster().log_entry(node, *position));
            assert!(entries.any(|entry| colour::name(entry.command, world.values()) == *name), "{operation:?}");
        }
    }
}

#[test]
fn a_long_command_is_rejected() {
    let player = player(setup::opening().protocol);
    let proposal = |length| input::proposal(player.session().world(), &"é".repeat(length), None);
    assert!(proposal(input::LONGEST).is_ok());
    assert_eq!(proposal(input::LONGEST + 1).unwrap_err().to_string(), "A command has up to 24 printable characters.");
    assert_eq!(proposal(input::LONGEST + 1), Err(input::CommandError::InvalidText { max_chars: 24 }));
}

#[test]
fn the_visitors_command_is_narrated_among_others_and_after_a_crash() {
    for crashes in [false, true] {
        let mut player = player(registry::find("raft").unwrap());
        let leader = player.session().world().leaderships().last().unwrap().node;
        send(&mut player, "x = 5");
        if crashes {
            assert!(player.act(Action::Step(Verb::Crash { node: leader })));
        }
        let mut names = Vec::new();
        while names.len() < 60 && player.next_beat() {
            player.pause();
            names.extend(player.beat().map(|beat| beat.name.clone()));
        }
        assert!(names.iter().any(|name| name.ends_with("commits “x = 5”")), "{names:?}");
    }
}

#[test]
fn a_run_with_equal_delays_is_narrated_automatically() {
    for (name, is_narrated) in [("pbft-normal-case", true), ("pbft-first-run", false)] {
        let mut player = player(registry::find("pbft").unwrap());
        player.start(&library::find(name).unwrap().try_scenario().unwrap()).unwrap();
        player.play();
        player.tell_even_rounds();
        player.pause();
        assert_eq!(player.beat().is_some(), is_narrated, "{name}");
    }
}

#[test]
fn a_node_that_waits_for_the_messages_of_other_commands_has_a_message_delay() {
    let mut waited = 0;
    for later_ms in (0..600).step_by(7) {
        let mut player = player(registry::find("lamport").unwrap());
        player.run_to(setup::OPENING_US + later_ms * 1000);
        for (node, value) in [(1, "a"), (2, "b"), (3, "c"), (4, "d")] {
            assert!(player.act(Action::Step(Verb::Propose { node: NodeId(node), value: value.to_owned() })));
        }
        send(&mut player, "k");
        player.run_to(player.shown() + 400_000);
        player.view();
        let (client, cost) = player.commands().cost.clone().unwrap();
        assert!(cost.delays > 0 && words::cost_note(&client, cost).is_none(), "{later_ms} ms: {cost:?}");
        waited += usize::from(cost.delays == 1);
    }
    assert!(waited > 0);
}

#[test]
fn every_command_is_followed_and_a_late_write_stops_the_run() {
    for id in ["raft", "multi-paxos", "zab", "vr"] {
        let mut player = player(registry::find(id).unwrap());
        let old_leader = player.session().world().leaderships().last().unwrap().node;
        player.act(Action::Step(Verb::Partition { groups: vec![NodeSet::of(old_leader)] }));
        if id == "zab" {
            // Zab's old leader would step down before the election ends, and then redirect the client at once.
            player.act(Action::Step(Verb::Pause { node: old_leader }));
        }
        while player.session().world().leaderships().last().unwrap().node == old_leader {
            player.run_to(player.shown() + 10_000);
        }
        player.act(Action::Step(Verb::Propose { node: old_leader, value: "x = 1".to_owned() }));
        player.run_to(player.shown() + 10_000);
        send(&mut player, "x = 2");
        send(&mut player, "get x");
        let fates = |player: &Player| {
            let fates = words::fates(&player.commands(), player.session().world());
            Vec::from_iter(fates.into_iter().map(|(name, fate)| format!("{name}: {fate}")))
        };
        assert_eq!(fates(&player), ["x = 1: waiting", "x = 2: waiting", "get x: waiting"], "{id}");
        player.act(Action::Step(Verb::Heal));

        // `play` also checks that the visitor stays on the stage.
        assert_eq!(play(&mut player).last().unwrap(), "“x = 1” took effect after “x = 2”.", "{id}");
        assert_eq!(
            fates(&player),
            ["x = 1: sent again, committed after x = 2", "x = 2: committed", "get x: committed"]
        );
        assert!(states(&player).iter().filter(|state| state.contains("x: 1")).count() >= 4, "{id}");
        player.run_to(player.shown() + 1_000_000);
        player.view();
        assert_eq!(player.commands().cost.as_ref().unwrap().0.name, "x = 1", "the states have its colour");
    }
}
