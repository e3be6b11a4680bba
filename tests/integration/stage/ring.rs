//! Checks that the picture shows the network: where the nodes are, what their links look like, and where messages wait.

use crate::load::{LAPTOP, PHONE, ROOMS, frame, frame_in, leader, perform, play, player};
use consensus_presentation::network_panel::Turn;
use consensus_presentation::player::{Player, turn_dial};
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Lateness, Links as LinkOrder, Model, Scenario, Verb, library};
use consensus_stage::detail::Detail;
use consensus_stage::layout::{Board, Content, End, Flow, Lane, Layout, Room};
use consensus_stage::links::{Delay, Links};
use consensus_stage::traffic::{FrameState, Traffic};
use consensus_views::geometry::Rect;
use consensus_views::protocols::broadcast::held_back::nodes_with_gap;
use consensus_views::setup;
use consensus_views::state::flights;
use std::collections::BTreeSet;
use test_support::players::{opening, player_of};

fn discs(board: &Board) -> Vec<(NodeId, Rect)> {
    board.rows.iter().chain(&board.second_twins).map(|row| (row.node, row.disc)).collect()
}

fn lane(flow: &Flow, from: u8, to: u8) -> Lane {
    *flow.lanes.iter().find(|lane| (lane.from.0, lane.to.0) == (from, to)).unwrap()
}

fn assert_legible(Layout { board, flow, .. }: &Layout, case: &str) {
    for lane in &flow.lanes {
        for (node, disc) in discs(board).into_iter().filter(|(node, _)| ![lane.from, lane.to].contains(node)) {
            assert!(lane.distance(disc.middle()) > disc.width / 2.0, "{case}: {lane:?} crosses {node}");
        }
    }
    let clients = board.workload.iter().chain(&board.client);
    let mut boxes = Vec::from_iter(board.notes.iter().map(|note| note.area));
    boxes.extend(clients.flat_map(|client| client.words.iter().map(|(area, _)| *area).chain([client.area])));
    for row in &board.rows {
        assert!(row.area.contains(row.disc) || board.sizes.below > 0.0, "{case}: {} has left its row", row.node);
        boxes.extend([row.disc, row.role_area].into_iter().chain(row.parked.iter().map(|tile| tile.area)));
    }
    for (index, area) in boxes.iter().enumerate() {
        let covered = boxes[..index].iter().find(|other| other.meets(area.grown(-0.01)));
        assert_eq!(covered, None, "{case}: {area:?}");
    }
}

#[test]
fn no_link_crosses_a_third_node_and_no_label_covers_another() {
    for protocol in registry::ALL {
        for nodes in 1..=25 {
            let mut player = player_of(&setup::resized(&setup::first_run(&setup::opening(), protocol), nodes));
            let nodes = usize::from(player.session().scenario().nodes);
            for room in ROOMS {
                let layout = frame(&mut player, room);
                let case = format!("{} on {nodes} nodes in {room:?}", protocol.id);
                assert_legible(&layout, &case);
                let is_ring = layout.board.gutter.is_ring();
                assert!(is_ring || nodes > 5 || protocol.id == "floodset", "{case}");
                assert!(is_ring || nodes > 9 || room != LAPTOP, "{case}");
                assert!(!is_ring || layout.flow.lanes.len() == nodes * (nodes - 1), "{case}");
            }
        }
    }
}

#[test]
fn the_nodes_hold_still_through_crashes_commands_beats_and_panels() {
    for protocol in registry::ALL {
        let mut player = player(protocol.id);
        let mut first = ROOMS.map(|room| discs(&frame(&mut player, room).board));
        for event in 0..160 {
            let node = player.view().cluster.leaders().first().map_or(NodeId(1), |leader| leader.id);
            let verb = match event {
                10 | 90 => Some(Verb::Propose { node, value: "x = 7 and a long name".to_owned() }),
                30 => Some(Verb::Crash { node }),
                70 => Some(Verb::Cut { from: NodeId(0), to: NodeId(2) }),
                110 => Some(Verb::Pause { node }),
                _ => None,
            };
            verb.map(|verb| player.act(Action::Step(verb)));
            if event == 130 {
                // The ring is sized once more, for the cards.
                player.act(Action::TakeOver { seed: 1 });
                first = ROOMS.map(|room| discs(&frame(&mut player, room).board));
            }
            if event % 20 == 5 {
                player.next_beat();
                player.pause();
            } else {
                player.step();
            }
            if player.view().cluster.divided() {
                break;
            }
            // A node that moves stays there for some events, so each event checks every other room.
            for (room, first) in ROOMS.into_iter().zip(&first).skip(event % 2).step_by(2) {
                assert_eq!(
                    &discs(&frame(&mut player, room).board),
                    first,
                    "{}, event {event} in {room:?}",
                    protocol.id
                );
            }
        }
        let mut beside_panel = Room::new(LAPTOP.0 - 424.0, LAPTOP.1, 13.5);
        beside_panel.panel = 424.0;
        let mut player = self::player(protocol.id);
        let alone = discs(&frame(&mut player, LAPTOP).board);
        assert_eq!(discs(&frame_in(&mut player, beside_panel, Some(Detail::ALL)).board), alone, "{}", protocol.id);
    }
}

#[test]
fn a_partition_moves_the_nodes_once_and_keeps_their_size() {
    for room in ROOMS {
        let mut player = opening();
        let whole = discs(&frame(&mut player, room).board);
        let minority: NodeSet = [leader(&player), NodeId(4)].into_iter().collect();
        perform(&mut player, Verb::Partition { groups: vec![minority] });
        let divided = discs(&frame(&mut player, room).board);
        assert!(divided != whole && divided.iter().all(|(_, disc)| disc.width == whole[0].1.width), "{room:?}");
        for step in 0..30 {
            if step == 10 {
                perform(&mut player, Verb::Propose { node: NodeId(4), value: "x = 7".to_owned() });
            }
            play(&mut player, 50);
            let layout = frame(&mut player, room);
            assert_legible(&layout, &format!("{room:?}"));
            assert_eq!(discs(&layout.board), divided, "{room:?}");
            assert!(layout.flow.lanes.iter().all(|lane| minority.contains(lane.from) == minority.contains(lane.to)));
            if step == 10 {
                let is_above_wall = |area: Rect| area.y < layout.board.walls[0].y;
                let receiver = divided.iter().find(|(node, _)| *node == NodeId(4)).unwrap().1;
                assert_eq!(is_above_wall(layout.board.client.unwrap().area), is_above_wall(receiver), "{room:?}");
            }
        }
        perform(&mut player, Verb::Heal);
        assert_eq!(discs(&frame(&mut player, room).board), whole);
    }
}

#[test]
fn nine_nodes_fit_on_a_phone() {
    let mut player = player_of(&setup::resized(&setup::opening(), 9));
    assert!(frame(&mut player, PHONE).board.height <= PHONE.1);
}

fn with_unordered_links(model: Model) -> Scenario {
    let mut scenario = setup::with_model(&setup::opening(), model);
    scenario.network.links = LinkOrder::AnyOrder;
    scenario
}

fn running(scenario: &Scenario) -> Player {
    let mut player = player_of(scenario);
    player.run_to(setup::OPENING_US);
    player
}

fn description(player: &mut Player) -> String {
    let cluster = player.view().cluster;
    Links::of(player.session().world(), &cluster).describe().join(" ")
}

#[test]
fn each_direction_of_a_link_shows_its_own_fault() {
    let mut player = running(&with_unordered_links(Model::Synchronous));
    assert_eq!(description(&mut player), "");
    perform(&mut player, Verb::Cut { from: NodeId(0), to: NodeId(3) });
    perform(&mut player, Verb::SlowLink { from: NodeId(1), to: NodeId(4), by_us: 200_000 });
    for room in ROOMS {
        let flow = frame(&mut player, room).flow;
        let is_faulty = |lane: &&Lane| lane.state != Default::default();
        let faulty = Vec::from_iter(flow.lanes.iter().filter(is_faulty).map(|lane| (lane.from.0, lane.to.0)));
        assert_eq!(faulty, [(0, 3), (1, 4)]);
        assert_eq!(lane(&flow, 1, 4).state.delay, Delay::Slowed);
        let cut = lane(&flow, 0, 3);
        let bar = cut.arc.at(cut.cut_at.unwrap());
        let mut others = flow.lanes.iter().filter(|lane| ![(0, 3), (3, 0)].contains(&(lane.from.0, lane.to.0)));
        assert!(others.all(|lane| lane.distance(bar) > 5.0), "the bar is on another link in {room:?}");
    }
    assert_eq!(description(&mut player), "The link from n0 to n3 is cut. The link from n1 to n4 is slower by 200 ms.");
}

#[test]
fn the_share_of_lost_messages_is_not_rounded() {
    for (loss_ppm, share) in [(1_000, "0.1 %"), (25_000, "2.5 %"), (300_000, "30 %"), (1, "0.0001 %")] {
        let mut scenario = with_unordered_links(Model::Asynchronous);
        scenario.script.clear();
        scenario.network.loss_ppm = loss_ppm;
        assert_eq!(description(&mut running(&scenario)), format!("Every link loses {share} of its messages."));
    }
}

#[test]
fn a_dropped_message_leaves_a_cross_on_its_lane_for_a_moment() {
    let mut player = running(&with_unordered_links(Model::Synchronous));
    let travelling = |player: &Player| player.session().world().in_flight().map(|(_, message)| *message).next();
    while travelling(&player).is_none() {
        player.step();
    }
    let message = travelling(&player).unwrap();
    assert!(player.act(Action::DropMessage { id: message.id }));
    let crossed =
        |flow: &Flow| Vec::from_iter(flow.ways.iter().filter(|way| matches!(way.end, End::Stop(_))).map(|way| way.arc));
    let flow = frame(&mut player, LAPTOP).flow;
    assert_eq!(crossed(&flow), [lane(&flow, message.from.0, message.to.0).arc]);
    play(&mut player, 30);
    assert_eq!(crossed(&frame(&mut player, LAPTOP).flow), []);
}

#[test]
fn only_a_sample_of_many_thousand_messages_is_drawn() {
    let json = r#"{"version": 1, "protocol": "reliable", "nodes": 25, "stop": {"events": 100000},
        "network": {"model": "synchronous", "min_ms": 1800, "delta_ms": 4800},
        "clients": {"count": 1, "operations": 1000, "think_ms": 70}}"#;
    let mut player = player_of(&Scenario::try_from_json(json).unwrap());
    player.run_to(3_500_000);
    let world = player.session().world();
    assert!(flights::flights(world).count() > 4000);
    let sample = Vec::from_iter(flights::sample(world).map(|message| *message.flight));
    assert!((900..=2200).contains(&sample.len()), "{}", sample.len());
    assert_eq!(NodeSet::from_iter(sample.iter().map(|message| message.to)), NodeSet::all(25));
    let marks = frame(&mut player, LAPTOP).flow.marks;
    let is_sampled = |id: u32| sample.iter().any(|message| message.id == id);
    assert!(!marks.is_empty() && marks.iter().filter_map(|mark| mark.id).all(is_sampled));
}

#[test]
fn every_waiting_message_has_a_button_however_crowded_the_ring_is() {
    for nodes in [5, 7, 9, 25] {
        let mut player =
            player_of(&setup::resized(&setup::first_run(&setup::opening(), registry::find("pbft").unwrap()), nodes));
        while player.session().world().in_flight().count() < usize::from(nodes) * 3 {
            player.step();
        }
        player.act(Action::TakeOver { seed: 1 });
        let world = player.session().world();
        let waiting = world.in_flight().filter(|(_, message)| message.held).count();
        for room in ROOMS {
            let rows = frame(&mut player, room).board.rows;
            let on_cards: usize = rows.iter().flat_map(|row| &row.inbox.cards).map(|card| card.messages.len()).sum();
            assert_eq!(on_cards, waiting, "{nodes} nodes in {room:?}");
        }
    }
}

#[test]
fn unstable_lossy_and_adversarial_networks_look_different() {
    let mut unstable = opening();
    perform(&mut unstable, Verb::Destabilize(Lateness { min_us: 1_000_000, max_us: 1_600_000, share_ppm: 1_000_000 }));
    let mut scenario = with_unordered_links(Model::Asynchronous);
    scenario.script.clear();
    let mut adversarial = running(&scenario);
    perform(&mut adversarial, Verb::StartAdversary);
    scenario.network.loss_ppm = 300_000;
    let mut lossy = running(&scenario);

    let signs = |player: &mut Player| {
        let mut signs = BTreeSet::new();
        for _ in 0..40 {
            play(player, 10);
            let flow = frame(player, PHONE).flow;
            let present = [
                ("pipe", flow.lanes.iter().any(|lane| lane.state.delay != Delay::Timely)),
                ("dots", flow.lanes.iter().any(|lane| lane.state.is_lossy)),
                ("cross", flow.ways.iter().any(|way| matches!(way.end, End::Stop(_)))),
                ("bar", flow.lanes.iter().any(|lane| lane.held_at.is_some())),
            ];
            signs.extend(present.into_iter().filter(|(_, is_present)| *is_present).map(|(sign, _)| sign));
        }
        Vec::from_iter(signs)
    };
    assert_eq!(signs(&mut unstable), ["pipe"]);
    assert_eq!(signs(&mut lossy), ["cross", "dots"]);
    assert_eq!(signs(&mut adversarial), ["bar"]);

    let flow = frame(&mut adversarial, LAPTOP).flow;
    let world = adversarial.session().world();
    for mark in flow.marks.iter().filter(|mark| mark.id.is_some_and(|id| world.is_withheld(id))) {
        let message = world.trace().messages[mark.id.unwrap() as usize];
        let Lane { arc, held_at, .. } = lane(&flow, message.from.0, message.to.0);
        assert!(arc.at(0.0).distance(mark.area.middle()) < held_at.unwrap() * arc.length(), "{mark:?} is past its bar");
    }
}

#[test]
fn the_timer_with_the_shortest_ring_fires_first() {
    for id in ["raft", "multi-paxos", "zab", "vr"] {
        let mut player = player(id);
        assert!(frame(&mut player, PHONE).flow.timers.iter().all(|timer| !timer.is_overdue), "{id}");
        let node = leader(&player);
        perform(&mut player, Verb::Crash { node });
        play(&mut player, 30);
        let timers = frame(&mut player, PHONE).flow.timers;
        assert!(timers.len() == 4 && timers.iter().all(|timer| timer.is_overdue && timer.fraction <= 1.0), "{id}");
        let shortest = timers.iter().min_by(|one, other| one.fraction.total_cmp(&other.fraction)).unwrap();
        let world = player.session().world();
        let first =
            consensus_views::state::elections::timeouts(world, player.shown(), |role| role == NodeRole::Follower)
                .into_iter()
                .min_by_key(|(_, left)| *left);
        assert_eq!(shortest.node, first.unwrap().0, "{id}");
    }
}

#[test]
fn a_message_that_is_held_back_parks_behind_the_missing_one_and_playback_lingers() {
    for (scenario, missing, held) in [("causal-reply", "question", "reply"), ("fifo-overtaken", "first", "second")] {
        let mut player = player_of(&library::find(scenario).unwrap().try_scenario().unwrap());
        player.home();
        player.play();
        let mut frames = (0..20_000).map(|frame| f64::from(frame) * 16.0);
        while nodes_with_gap(player.session().world()).is_empty() {
            player.advance(frames.next().unwrap());
        }
        let node = nodes_with_gap(player.session().world()).iter().next().unwrap();
        let shown = player.shown();
        frames.take(40).for_each(|now| player.advance(now));
        assert!(player.shown() == shown && nodes_with_gap(player.session().world()).contains(node), "{scenario}");

        for room in ROOMS {
            let layout = frame(&mut player, room);
            assert_legible(&layout, scenario);
            let row = layout.board.rows.iter().find(|row| row.node == node).unwrap();
            let tiles = Vec::from_iter(row.parked.iter().map(|tile| (&*tile.name.text, tile.is_missing)));
            assert_eq!(tiles, [(missing, true), (held, false)], "{scenario} in {room:?}");
            let role = Vec::from_iter(row.role.iter().map(|line| &*line.text)).join(" ");
            // A narrow embed cuts the name off.
            assert!(role.starts_with(&format!("waits for “{}", &missing[..5])), "{role} in {room:?}");
        }
    }
}

#[test]
fn a_round_of_pbft_is_drawn_whole() {
    let mut player = player("pbft");
    let mut links = BTreeSet::new();
    for _ in 0..600 {
        play(&mut player, 1);
        let flow = frame(&mut player, LAPTOP).flow;
        let lane_of = |area: Rect| flow.lanes.iter().find(|lane| lane.distance(area.middle()) < 0.01);
        links.extend(flow.background.iter().filter_map(|mark| lane_of(mark.area)).map(|lane| (lane.from, lane.to)));
    }
    assert!(links.len() >= 16, "{links:?}");
}

#[test]
fn the_inboxes_of_an_earlier_run_with_more_nodes_are_ignored() {
    let json = r#"{"version": 1, "protocol": "best-effort", "nodes": 4, "stop": {"events": 100},
        "network": {"model": "asynchronous", "scheduler": "manual"},
        "script": [{"do": "propose", "node": 3, "value": "red"}]}"#;
    let mut earlier = player_of(&Scenario::try_from_json(json).unwrap());
    play(&mut earlier, 20);
    let traffic = Traffic::of(&earlier.scene(), FrameState::new(None, 0.0, false));
    assert!(traffic.inboxes().of(NodeId(0)).any(|message| message.from.0 >= 2));

    let view = player_of(&setup::resized(&setup::opening(), 2)).view();
    let links = Links::default();
    let mut content = Content::new(&view.cluster, &view.logs, &view.picture, Problem::Replication, traffic.inboxes());
    content.links = Some(&links);
    assert_eq!(Board::of(&content, Room::new(LAPTOP.0, LAPTOP.1, 13.5)).rows.len(), 2);
}

#[test]
fn a_network_that_only_loses_messages_has_no_slow_link() {
    let mut player = opening();
    turn_dial(&mut player, Turn::Loss(30)).unwrap();
    let cluster = player.view().cluster;
    let links = Links::of(player.session().world(), &cluster);
    assert_eq!(links.describe(), ["Every link loses 30 % of its messages."]);
}

#[test]
fn a_card_is_on_its_own_link_or_names_its_receiver() {
    for (id, nodes) in [("ben-or", 3), ("pbft", 4), ("reliable", 5)] {
        let mut player =
            player_of(&setup::resized(&setup::first_run(&setup::opening(), registry::find(id).unwrap()), nodes));
        while player.session().world().in_flight().count() < usize::from(nodes) * 2 {
            player.step();
        }
        player.act(Action::TakeOver { seed: 1 });
        for room in ROOMS {
            let Layout { board, flow, .. } = frame(&mut player, room);
            let cards = board.rows.iter().flat_map(|row| &row.inbox.cards).filter(|card| card.label.sign.is_some());
            for card in cards {
                let message = player.session().world().trace().messages[card.messages[0] as usize];
                let distance = |lane: &Lane| lane.distance(card.area.middle());
                let is_own =
                    |lane: &&Lane| [lane.from, lane.to].iter().all(|end| [message.from, message.to].contains(end));
                let to_own = flow.lanes.iter().filter(is_own).map(distance).fold(f64::INFINITY, f64::min);
                let is_on_link =
                    to_own < card.area.height / 2.0 && flow.lanes.iter().all(|lane| distance(lane) >= to_own - 0.01);
                let names_receiver = card.label.sender.ends_with(&format!("→{}", message.to));
                assert!(is_on_link || names_receiver, "{id} in {room:?}: {card:?}");
            }
        }
    }
}
