//! Tells classic blackboard stories through the menus of the picture, starting from the runs that the page opens with.

use crate::controls::choose_protocol;
use consensus_presentation::controls::menu::Target;
use consensus_presentation::player::{Player, changes, take_over};
use consensus_protocols::protocol::{NodeId, SettingValue};
use consensus_simulation::scenario::{Clients, LEADER, Links, Scenario, StateMachine, Verb};
use consensus_simulation::simulation::{EventKind, InFlight, MessageStatus};
use consensus_views::setup;
use test_support::hands::{blank, click, click_all, link, menu, node, send};
use test_support::players::{opening, player_of};

const LOGS: [&str; 7] = ["raft", "multi-paxos", "zab", "vr", "pbft", "sequencer", "lamport"];
const SETTLE: &str = "Let all arrive";
const TIME_OUT: &str = "Time out now";

fn opening_of(protocol: &str) -> Player {
    let mut player = opening();
    choose_protocol(&mut player, protocol);
    player
}

fn wait(player: &mut Player, ms: u64) {
    player.run_to(player.shown() + ms * 1000);
}

fn headline(player: &mut Player) -> String {
    let headline = player.view().headline;
    headline.text()
}

#[track_caller]
fn assert_says(player: &mut Player, text: &str) {
    let headline = headline(player);
    assert!(headline.contains(text) && !headline.contains("Try to break it"), "{headline}");
}

/// Returns the leader of the latest epoch.
fn leader(player: &Player) -> u8 {
    player.session().world().leaderships().last().unwrap().node.0
}

/// Returns the command at index 1 of each log.
fn first_entries(player: &Player) -> Vec<String> {
    let world = player.session().world();
    let text = |node| Some(world.values().show(world.cluster().log_on_disk(node, 0).get(&1)?.command.value));
    NodeId::all(5).map(|node| text(node).unwrap_or_default()).collect()
}

/// Plays until a message between two nodes is in flight.
fn next_message(player: &mut Player) -> InFlight {
    loop {
        if let Some((_, message)) = player.session().world().in_flight().find(|(_, sent)| sent.from != sent.to) {
            return *message;
        }
        player.step();
    }
}

fn count(player: &Player, kind: EventKind) -> usize {
    player.session().world().trace().events.iter().filter(|event| event.kind == kind).count()
}

#[test]
fn figure_8_has_both_endings() {
    let player = &mut blank(&setup::opening());
    click(player, node(0), &[TIME_OUT]);
    click_all(player, SETTLE);
    send(player, 0, "old");
    click(player, node(1), &["Deliver all to it"]);
    click(player, node(0), &["Crash it"]);
    click_all(player, "Drop all");
    assert_eq!(first_entries(player), ["old", "old", "", "", ""]);

    click(player, node(4), &[TIME_OUT]);
    click_all(player, SETTLE);
    send(player, 4, "new");
    click(player, node(4), &["Crash it"]);
    click_all(player, "Drop all");
    assert_eq!(first_entries(player), ["old", "old", "", "", "new"]);

    click(player, node(0), &["Restart it"]);
    click(player, node(0), &[TIME_OUT]);
    click(player, node(0), &[TIME_OUT]);
    click_all(player, SETTLE);
    assert_eq!(first_entries(player), ["old", "old", "old", "old", "new"]);
    assert_eq!(player.session().world().max_delivered_index(), 0, "a majority is not enough for an earlier term");

    let mut committed = player.snapshot();
    send(&mut committed, 0, "current");
    click_all(&mut committed, SETTLE);
    assert_eq!(committed.session().world().max_delivered_index(), 2);

    for (player, winner, entry) in [(player, 4, "new"), (&mut committed, 0, "old")] {
        click(player, node(0), &["Crash it"]);
        click(player, node(4), &["Restart it"]);
        click(player, node(4), &[TIME_OUT]);
        click(player, node(4), &[TIME_OUT]);
        click_all(player, SETTLE);
        assert_eq!((leader(player), &*first_entries(player)[2]), (winner, entry));
        assert!(player.session().world().monitor().violated().is_none());
        assert!(player.shown() < 2_000_000, "the clock has jumped to {} µs", player.shown());
    }
}

#[test]
fn paxos_proposers_duel_until_one_is_left_alone() {
    let player = &mut blank(&setup::resized(opening_of("paxos").session().scenario(), 3));
    let deliver = |player: &mut Player, from: u8, to: u8| {
        click(player, link(from.min(to), from.max(to)), &[&format!("Deliver all n{from} → n{to}")]);
    };
    for (proposer, value) in [(0, "red"), (2, "blue")] {
        send(player, proposer, value);
        deliver(player, proposer, 1);
    }
    for proposer in [0, 2, 0, 2] {
        // The promise arrives, but n1 has promised the rival since, and rejects the value.
        for (from, to) in [(1, proposer), (proposer, 1), (1, proposer)] {
            deliver(player, from, to);
        }
        click(player, node(proposer), &[TIME_OUT]);
        deliver(player, proposer, 1);
        assert_eq!(player.session().world().max_delivered_index(), 0);
    }
    click_all(player, SETTLE);
    assert_eq!(player.session().world().max_delivered_index(), 1);
}

#[test]
fn the_headline_notices_a_slow_node_a_slow_link_and_a_clock() {
    let player = &mut opening();
    click(player, node(0), &["Its links", "Slow it down"]);
    assert_says(player, "n0 is slowed by 200 ms.");
    click(player, link(1, 3), &["Slow n3 → n1"]);
    assert_says(player, "n0 is slow. The link n3 → n1 is slow.");
    click(player, link(1, 3), &["Mend it"]);
    assert_eq!(player.session().world().network().slowness(NodeId(3), NodeId(1)), 0);
    click(player, node(4), &["More actions", "Set its clock back by 200 ms"]);
    assert_says(player, "changes at once");
}

#[test]
fn timing_out_early_is_a_fault_of_the_clock() {
    let player = &mut opening();
    click(player, node(0), &[TIME_OUT]);
    wait(player, 1);
    assert_says(player, "n0 asks for votes");
    let events = &player.session().world().trace().events;
    let kinds = Vec::from_iter(events.iter().skip_while(|event| event.kind != EventKind::Skew).map(|event| event.kind));
    assert_eq!(kinds[..2], [EventKind::Skew, EventKind::Fire]);
}

#[test]
fn a_leader_can_send_but_not_receive() {
    let player = &mut opening();
    let deaf = leader(player);
    click(player, node(deaf), &["Its links", "Cut what it receives"]);
    assert_says(player, &format!("The old leader n{deaf} is still heard"));
    let cut_at = player.session().world().trace().messages.len();
    wait(player, 100);
    let sent = Vec::from_iter(player.session().world().trace().messages.iter().skip(cut_at));
    let arrived = || sent.iter().filter(|message| message.status == MessageStatus::Arrived);
    assert!(arrived().any(|message| message.from.0 == deaf) && arrived().all(|message| message.to.0 != deaf));
    assert_eq!(changes::undo_label(player).unwrap().matches("TCP").count(), 0);
    player.undo();
    assert!(player.session().interventions().is_empty());

    click(player, node(0), &["Its links", "Cut what it receives"]);
    assert_says(player, "The links n1 → n0, n2 → n0, n3 → n0 and n4 → n0 are cut.");
}

#[test]
fn a_cut_of_one_direction_leaves_the_other_in_every_opening_run() {
    for protocol in LOGS {
        let player = &mut opening_of(protocol);
        click(player, link(0, 1), &["Cut n1 → n0"]);
        let network = player.session().world().network();
        assert!(network.blocked(NodeId(1), NodeId(0)) && !network.blocked(NodeId(0), NodeId(1)), "{protocol}");
    }
}

#[test]
fn a_lost_message_is_gone_and_a_duplicate_arrives_twice() {
    for protocol in LOGS {
        let player = &mut opening_of(protocol);
        let InFlight { id, to, kind, .. } = next_message(player);
        let mut duplicated = player.snapshot();
        click(player, Target::Message(id), &["Drop it"]);
        assert_says(player, " is dropped.");
        wait(player, 500);
        assert_eq!(player.session().world().trace().messages[id as usize].status, MessageStatus::Lost, "{protocol}");

        let copy = duplicated.session().world().trace().messages.len();
        click(&mut duplicated, Target::Message(id), &["Send it twice"]);
        wait(&mut duplicated, 500);
        for index in [id as usize, copy] {
            let message = duplicated.session().world().trace().messages[index];
            assert_eq!((message.to, message.kind, message.status), (to, kind, MessageStatus::Arrived), "{protocol}");
        }
    }
}

#[test]
fn the_labels_say_what_the_tcp_of_an_authored_run_does() {
    let scenario = Scenario { title: "Connections".to_owned(), ..setup::opening() };
    assert_eq!(scenario.network.links, Links::InOrder);
    let player = &mut player_of(&scenario);
    let id = next_message(player).id;
    assert!(menu(player, link(0, 1)).choices.iter().all(|choice| choice.label != "Cut n0 → n1"));
    click(player, Target::Message(id), &["Drop its packet: TCP sends it again"]);
    wait(player, 1000);
    assert_eq!(player.session().world().trace().messages[id as usize].status, MessageStatus::Arrived);
}

#[test]
fn a_read_goes_through_every_log() {
    for protocol in LOGS {
        let player = &mut opening_of(protocol);
        for (number, command) in [(0, "x = 5"), (1, "x + 2"), (2, "get x")] {
            send(player, number, command);
            wait(player, 700);
        }
        player.view();
        let reading = player.commands().client.clone().and_then(|client| client.reading).expect(protocol);
        assert_eq!((&*reading.value, reading.missed), ("7", None), "{protocol}");
    }
}

#[test]
fn the_local_value_of_a_deposed_leader_is_stale() {
    let player = &mut opening();
    let deposed = leader(player);
    send(player, deposed, "x = 1");
    wait(player, 300);
    click(player, node(deposed), &["Cut it off"]);
    assert_eq!(menu(player, node(deposed)).note.unwrap(), "Its own x is 1.");
    wait(player, 2000);
    let successor = leader(player);
    send(player, successor, "x = 2");
    wait(player, 300);
    assert_eq!(menu(player, node(successor)).note.unwrap(), "Its own x is 2.");
    assert_eq!(menu(player, node(deposed)).note.unwrap(), "Its own x is 1. That is stale: “x = 2” was acknowledged.");
}

#[test]
fn a_deposed_leader_with_a_lease_and_a_late_clock_answers_with_a_stale_value() {
    let mut scenario = setup::opening();
    for name in ["lease_reads", "check_quorum"] {
        setup::set(&mut scenario, name, SettingValue::Flag(true));
    }
    scenario.clients =
        scenario.clients.map(|old| Clients { count: 0, operations: 0, state_machine: StateMachine::Kv, ..old });
    let player = &mut player_of(&scenario);
    wait(player, 1000);
    let deposed = leader(player);
    send(player, deposed, "x = 1");
    wait(player, 300);
    take_over::toggle(player);
    click(player, node(deposed), &["Cut it off"]);
    let others = Vec::from_iter((0..5).filter(|other| *other != deposed));
    for &other in &others {
        click(player, node(other), &[TIME_OUT]);
    }
    click_all(player, "Drop all");
    click(player, node(others[0]), &[TIME_OUT]);
    click_all(player, SETTLE);
    let successor = leader(player);
    assert_ne!(successor, deposed);
    send(player, successor, "x = 2");
    click_all(player, SETTLE);
    for _ in 0..3 {
        click(player, node(deposed), &["More actions", "Set its clock back by 200 ms"]);
    }
    send(player, deposed, "get x");
    assert_eq!(count(player, EventKind::Crash), 0);
    player.view();
    let reading = player.commands().client.clone().and_then(|client| client.reading).unwrap();
    assert_eq!((&*reading.value, reading.missed.as_deref()), ("1", Some("x = 2")));
}

#[test]
fn a_crash_while_sending_is_within_the_model() {
    for crashes in [true, false] {
        let player = &mut opening_of("floodset");
        let InFlight { id, from, .. } = next_message(player);
        if crashes {
            click(player, Target::Node(from), &["Crash it"]);
        }
        click(player, Target::Message(id), &["Drop it"]);
        let headline = headline(player);
        assert_eq!(headline.contains("outside the protocol"), !crashes, "{headline}");
    }
}

#[test]
fn a_leader_becomes_byzantine_although_no_time_passes() {
    let player = &mut blank(opening_of("pbft").session().scenario());
    player.revise(setup::byzantine::with_byzantine_leader(player.session()).unwrap()).unwrap();
    assert!(player.session().world().byzantine_nodes().contains(NodeId(0)));

    let player = &mut blank(&setup::opening());
    click(player, node(0), &[TIME_OUT]);
    click_all(player, SETTLE);
    player.revise(setup::byzantine::with_byzantine_leader(player.session()).unwrap()).unwrap();
    assert!(player.session().world().byzantine_nodes().contains(NodeId(0)) && player.is_story());
}

#[test]
fn the_headline_names_the_node_of_a_fault_that_was_aimed_at_the_leader() {
    let player = &mut opening();
    crate::controls::perform(player, [Verb::Slow { node: LEADER, by_us: 20_000 }]);
    assert_says(player, "n2 is slowed by 20 ms.");
}
