//! Checks that the stage shows what its text talks about, also in a bad network and in a low window.

use consensus_presentation::network_panel::Failover;
use consensus_presentation::player::Player;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Model, Scenario, Verb};
use consensus_stage::detail::Detail;
use consensus_stage::evidence::Evidence;
use consensus_stage::layout::{Content, Layout, NameWidths, NoteKind, Room, layout};
use consensus_stage::links::Links;
use consensus_stage::log_labels::{LogLabels, TagForm};
use consensus_stage::signs::Glyph;
use consensus_stage::traffic::{FrameState, Traffic};
use consensus_views::protocols::broadcast::held_back::HeldBack;
use consensus_views::protocols::twins::TwinStates;
use consensus_views::protocols::work::OpenWork;
use consensus_views::setup;
use test_support::players::{opening, player_of};

/// The space for the rows on pages of 1366 × 680 and 390 × 700, and in embeds of 688 × 560 and 358 × 560.
pub(crate) const ROOMS: [(f64, f64); 4] = [(1286.0, 340.0), (378.0, 350.0), (648.0, 290.0), (346.0, 260.0)];
pub(crate) const LAPTOP: (f64, f64) = ROOMS[0];
pub(crate) const PHONE: (f64, f64) = ROOMS[1];

pub(crate) fn player(id: &str) -> Player {
    player_of(&setup::first_run(&setup::opening(), registry::find(id).unwrap()))
}

pub(crate) fn play(player: &mut Player, ms: u64) {
    player.run_to(player.shown() + ms * 1000);
}

pub(crate) fn perform(player: &mut Player, verb: Verb) {
    assert!(player.act(Action::Step(verb)));
}

pub(crate) fn leader(player: &Player) -> NodeId {
    player.session().world().leaderships().last().unwrap().node
}

/// Lays out a frame of playback as the page does.
pub(crate) fn frame(player: &mut Player, room: (f64, f64)) -> Layout {
    frame_with(player, room, None)
}

/// Works like [`frame`], but `detail` replaces the level that the player chooses.
pub(crate) fn frame_with(player: &mut Player, (width, height): (f64, f64), detail: Option<Detail>) -> Layout {
    frame_in(player, Room::new(width, height, 13.5), detail)
}

/// Works like [`frame_with`], in a room that may have a side panel.
pub(crate) fn frame_in(player: &mut Player, room: Room, detail: Option<Detail>) -> Layout {
    // The layout tells the view how many columns it has room for.
    let mut earlier_names = NameWidths::default();
    loop {
        let view = player.view();
        let (commands, overview) = (player.commands(), player.overview());
        let has_beat = !player.narrated_beats().is_empty();
        let (scene, narrated) = player.narrated_scene();
        let traffic = Traffic::of(&scene, if has_beat { narrated } else { FrameState::new(None, 0.0, true) });
        let world = player.session().world();
        let labels = LogLabels::of(world, &view.logs);
        let work = OpenWork::of(world, None);
        let evidence = Evidence::of(world, &view.cluster, player.shown());
        let links = Links::of(world, &view.cluster);
        let held_back = HeldBack::all(world, None);
        let twins = TwinStates::of(world, &view.cluster, &view.logs);
        let problem = world.scenario().protocol.problem;
        let mut content = Content::new(&view.cluster, &view.logs, &view.picture, problem, traffic.inboxes());
        content.commands = Some(&commands);
        content.labels = Some(&labels);
        content.links = Some(&links);
        content.held_back = &held_back;
        content.twins = twins.as_ref();
        content.work = work.as_ref();
        content.evidence = Some(&evidence);
        content.overview = Some(&overview);
        content.detail = detail.unwrap_or_else(|| player.detail(&view, ""));
        content.fits_window = !content.detail.shows_everything();
        content.earlier_names = earlier_names;
        let layout = layout(&content, &traffic, room);
        if !player.set_options(|options| options.columns = layout.board.sizes.columns) {
            return layout;
        }
        earlier_names = content.name_widths();
    }
}

/// Returns an asynchronous, an unstable, a lossy and a partitioned run.
fn bad_runs(id: &str) -> [Player; 4] {
    let calm = setup::with_protocol(&setup::opening(), registry::find(id).unwrap());
    let [asynchronous, unstable] =
        [Model::Asynchronous, Model::PartiallySynchronous].map(|model| setup::with_model(&calm, model));
    let mut lossy = unstable.clone();
    lossy.network.loss_ppm = 300_000;
    let mut partitioned = player(id);
    perform(&mut partitioned, Verb::Partition { groups: vec![NodeId::all(2).collect()] });
    [player_of(&asynchronous), player_of(&unstable), player_of(&lossy), partitioned]
}

#[test]
fn in_a_bad_network_all_rows_fit_and_no_moving_token_covers_text_or_another() {
    let mut icons = 0;
    for protocol in registry::ALL.iter().filter(|protocol| protocol.problem == Problem::Replication) {
        for mut player in bad_runs(protocol.id) {
            for room in [LAPTOP, PHONE].repeat(15) {
                play(&mut player, 47);
                let Layout { board, flow, .. } = frame(&mut player, room);
                let case = format!("{} at {} µs in {room:?}", protocol.id, player.shown());
                assert!(board.height <= room.1, "{case}: {} px", board.height);
                assert_eq!(board.workload.len(), if board.sizes.compact { 0 } else { 3 }, "{case}");
                assert!(board.legend.height < 30.0, "{case}: a second line moves the rows");
                let tokens = Vec::from_iter(flow.marks.iter().filter(|mark| mark.sign.glyph != Glyph::Plain));
                let cards = board.rows.iter().flat_map(|row| &row.inbox.cards).map(|card| card.area);
                let waits = board.workload.iter().filter_map(|client| client.words.as_ref()).map(|(area, _)| *area);
                let texts = Vec::from_iter(cards.chain(waits));
                for (index, token) in tokens.iter().enumerate() {
                    assert!(texts.iter().all(|text| !text.meets(token.area)), "{case}: {token:?}");
                    assert!(tokens[..index].iter().all(|other| !other.area.meets(token.area)), "{case}: {token:?}");
                }
                icons += tokens.len();
            }
        }
    }
    assert!(icons > 500, "{icons}");
}

#[test]
fn columns_are_numbered_in_the_terms_of_the_protocol() {
    for (id, word) in [("raft", "index"), ("multi-paxos", "slot"), ("vr", "op-number")] {
        let mut player = player(id);
        let notes = frame_with(&mut player, LAPTOP, Some(Detail::ALL)).board.notes;
        let has = |text: &str| notes.iter().any(|note| note.kind == NoteKind::Index && note.lines[0].1 == text);
        assert!(has(word) && player.view().logs.columns.iter().all(|index| has(&index.to_string())), "{id}");
    }
}

#[test]
fn the_counter_of_a_zxid_starts_again_in_each_epoch() {
    let mut player = player("zab");
    let node = leader(&player);
    perform(&mut player, Verb::Crash { node });
    play(&mut player, 1500);
    let logs = player.view().logs.clone();
    let labels = LogLabels::of(player.session().world(), &logs);
    let mut cells = logs.lists[leader(&player).index()].cells.iter().flatten();
    assert_eq!(labels.tag(cells.find(|cell| cell.epoch == 2).unwrap(), TagForm::Full), "⟨2,1⟩");
}

#[test]
fn a_command_leaves_its_client_and_the_reply_returns_there() {
    let mut player = opening();
    let mut beside_client = Vec::new();
    for _ in 0..400 {
        play(&mut player, 1);
        let Layout { board, flow, .. } = frame(&mut player, LAPTOP);
        let near = flow.marks.iter().filter(|mark| mark.area.meets(board.workload[0].area.grown(35.0)));
        beside_client.extend(near.filter_map(|mark| mark.sign.name.clone()).filter(|name| name.starts_with("A4")));
    }
    beside_client.dedup();
    assert_eq!(beside_client.join(", "), "A4, A4 ✓");
}

#[test]
fn under_an_adversary_the_clients_say_how_long_they_wait() {
    let mut player = player_of(&setup::with_model(&setup::opening(), Model::Asynchronous));
    perform(&mut player, Verb::StartAdversary);
    play(&mut player, 12_000);
    for client in frame(&mut player, LAPTOP).board.workload {
        let (_, [command, state]) = client.words.unwrap();
        assert!(command.is_empty() && state.starts_with('1') && state.ends_with(" s"), "{command} {state}");
    }
    for client in frame_with(&mut player, LAPTOP, Some(Detail::ALL)).board.workload {
        let (_, [command, state]) = client.words.unwrap();
        assert!(command.starts_with(&client.name) && state.starts_with("waits 1"), "{command} {state}");
    }
}

#[test]
fn an_outage_keeps_its_start_and_lasts_as_long_as_the_failover() {
    for id in ["raft", "multi-paxos", "zab", "vr", "pbft"] {
        for delay_ms in (3000..3600).step_by(150) {
            let mut player = player(id);
            play(&mut player, delay_ms);
            player.view();
            assert_eq!(player.outages(), [], "{id}");
            let node = leader(&player);
            perform(&mut player, Verb::Crash { node });
            let crashed_at = player.session().world().now();
            let mut starts = Vec::new();
            for _ in 0..100 {
                play(&mut player, 30);
                player.view();
                starts.extend(player.outages().last().map(|outage| outage.from));
            }
            starts.dedup();
            let outage = *player.snapshot().outages().last().unwrap();
            assert!(starts == [outage.from] && outage.from >= crashed_at, "{id}: {starts:?} after {crashed_at}");
            let steps = player.view().story.steps.clone();
            assert!(steps.iter().all(|(at, _)| !(outage.from + 20_000..outage.to - 20_000).contains(at)), "{id}");
            assert_eq!(Failover::of(player.session().world()), Some(Failover::Took(outage.to - outage.from)), "{id}");
        }
    }
}

#[test]
fn a_client_that_has_given_up_causes_no_outage() {
    let json = r#"{"version": 1, "protocol": "raft", "nodes": 3, "network": {"model": "partially-synchronous"},
        "stop": {"at_ms": 12000}, "script": [{"at_ms": 0, "do": "crash", "node": 1},
        {"at_ms": 2000, "do": "propose", "node": 1, "value": "a", "retry": false},
        {"at_ms": 3000, "do": "propose", "node": "leader", "value": "b"}]}"#;
    let mut player = player_of(&Scenario::try_from_json(json).unwrap());
    player.run_to(12_000_000);
    assert_eq!(player.view().story.count, 1);
    assert_eq!(player.outages(), []);
}

#[test]
fn no_outage_is_marked_while_one_branch_of_a_fork_commits() {
    // The crash stops the longer branch. n5 is on the other one.
    let json = r#"{"version": 1, "protocol": "raft", "nodes": 7, "seed": 113, "stop": {"at_ms": 100000},
        "settings": {"election_timeout_ms": [600, 700], "liars": 1, "first_liar": 0, "lie_from_ms": 1252},
        "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order"},
        "clients": {"count": 3, "operations": 1000000, "think_ms": 100, "timeout_ms": 300, "asks_all": true},
        "script": [{"at_ms": 1253, "do": "propose", "node": 0, "value": "red"}, {"do": "propose", "node": 0, "value": "blue"},
        {"at_ms": 2916, "do": "crash", "node": 2}, {"at_ms": 6000, "do": "restart", "node": 2}]}"#;
    let mut player = player_of(&Scenario::try_from_json(json).unwrap());
    // By the second time, the fork is more than a thousand entries old.
    for until_us in [5_000_000, 90_000_000] {
        while player.shown() < until_us {
            player.run_to(until_us);
        }
        player.view();
        let world = player.session().world();
        assert!(world.monitor().violated().is_some());
        for delivery in world.application(NodeId(5)).delivered.iter() {
            let at = world.trace().events[delivery.event as usize].at;
            let is_in_outage = player.outages().iter().any(|outage| outage.from < at && at < outage.to);
            assert!(!is_in_outage, "{delivery:?} at {at} µs, seen at {until_us} µs");
        }
    }
}

#[test]
fn a_leader_crash_is_an_outage_even_if_the_clients_are_idle() {
    for id in ["raft", "multi-paxos", "zab", "vr", "pbft"] {
        for delay_ms in (1000..3500).step_by(70) {
            let mut player = player(id);
            play(&mut player, delay_ms);
            let node = leader(&player);
            perform(&mut player, Verb::Crash { node });
            let crashed_at = player.shown();
            play(&mut player, 3000);
            player.view();
            let mut elections = player.session().world().leaderships().iter().map(|leadership| leadership.from);
            let elected_at = elections.find(|at| *at > crashed_at).unwrap();
            let outages = player.outages();
            // Votes that are in flight can still commit a command.
            let is_marked = outages.iter().any(|outage| outage.from < crashed_at + 150_000 && outage.to >= elected_at);
            assert!(is_marked, "{id}, no leader from {crashed_at} to {elected_at}: {outages:?}");
            assert!(outages.windows(2).all(|pair| pair[1].to <= pair[0].from), "{id}: {outages:?}");
        }
    }
}

#[test]
fn the_headline_says_that_a_command_was_removed() {
    let mut player = opening();
    let node = leader(&player);
    perform(&mut player, Verb::Partition { groups: vec![NodeSet::of(node)] });
    play(&mut player, 1500);
    perform(&mut player, Verb::Propose { node, value: "x = 5".to_owned() });
    play(&mut player, 10);
    perform(&mut player, Verb::Heal);
    let mut titles = Vec::new();
    for _ in 0..40 {
        play(&mut player, 10);
        titles.push(player.view().headline.title.clone());
    }
    titles.dedup();
    assert!(titles.iter().any(|title| title.ends_with("” is no longer in any log.")), "{titles:?}");
}

#[test]
fn a_command_that_waits_in_the_minority_stays_visible_while_the_majority_goes_on() {
    for id in ["raft", "multi-paxos", "zab", "vr"] {
        let mut player = player(id);
        let node = leader(&player);
        perform(&mut player, Verb::Partition { groups: vec![NodeSet::of(node)] });
        perform(&mut player, Verb::Propose { node, value: "red".to_owned() });
        play(&mut player, 10_000);
        let logs = player.view().logs.clone();
        assert!(logs.confirmed > 25, "{id}");
        assert!(logs.lists[node.index()].cells.iter().flatten().any(|cell| &*cell.text == "red"), "{id}");
    }
}

#[test]
fn a_batch_is_drawn_on_its_way_to_every_other_node() {
    let mut player = player("ben-or-log");
    let mut receivers = NodeSet::default();
    for _ in 0..2000 {
        play(&mut player, 1);
        let traffic = Traffic::of(&player.scene(), FrameState::new(None, 0.0, true));
        // While n0 is the only sender, all of its messages are drawn anyway.
        if traffic.moving.iter().any(|message| message.from != NodeId(0)) {
            let batches = traffic
                .moving
                .iter()
                .filter(|message| message.from == NodeId(0) && message.sign.glyph == Glyph::Command);
            receivers = receivers.union(batches.map(|message| message.to).collect());
        }
    }
    assert_eq!(receivers.len(), 4);
}
