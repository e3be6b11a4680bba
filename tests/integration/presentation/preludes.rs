//! Watches the opening runs that have a prelude, and checks against the trace that each shows its protocol's point.

use consensus_engine::session::Session;
use consensus_presentation::player::{Player, changes};
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, Wait};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Links, Scenario};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::protocols::work::OpenWork;
use consensus_views::setup::{self, MODELS};

const WATCHED_MS: u32 = 15_000;
const BROADCASTS: [&str; 6] = ["best-effort", "reliable", "fifo", "causal", "sequencer", "lamport"];

/// Returns the run of a protocol as it opens under Play, and after each choice of network and size.
fn opening_runs(id: &str) -> Vec<Scenario> {
    let first = setup::first_run(&setup::opening(), registry::find(id).unwrap());
    let networks = MODELS.map(|model| setup::with_model(&first, model)).into_iter().chain([first.clone()]);
    networks.flat_map(|scenario| [setup::resized(&scenario, 3), scenario]).collect()
}

/// Plays a run at the initial speed for 15 s, or until `is_over` returns true for a frame.
fn watch(scenario: &Scenario, mut is_over: impl FnMut(&World) -> bool) -> Player {
    let options = ViewOptions { columns: 4, details: None, top: 0, perspective: None };
    let mut player = Player::new(Session::try_new(scenario.clone()).unwrap(), options, || 0.0);
    player.start(scenario).unwrap();
    player.play();
    for now in (0..WATCHED_MS).step_by(16) {
        player.advance(now.into());
        if is_over(player.session().world()) {
            break;
        }
    }
    player
}

fn nodes(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::all(world.scenario().nodes.into())
}

/// Returns what a node has delivered, each with its event.
fn row(world: &World, node: NodeId) -> Vec<(String, u32)> {
    let deliveries = world.application(node).delivered.iter();
    deliveries.map(|delivery| (world.values().show(delivery.command.value), delivery.event)).collect()
}

/// Returns the node that was asked to broadcast `name`, and the event of that request.
fn request(world: &World, name: &str) -> (NodeId, u32) {
    let history = world.clients().history();
    let (_, index) =
        history.iter().find(|operation| world.values().show(operation.command.value) == name).unwrap().invoked;
    let event = world.trace().events[index as usize];
    assert_eq!(event.kind, EventKind::Ask);
    (event.node, index)
}

fn delivers_before(world: &World, node: NodeId, first: &str, second: &str) -> bool {
    let index = |name| row(world, node).iter().position(|(delivered, _)| delivered == name).unwrap();
    index(first) < index(second)
}

#[test]
fn each_broadcast_shows_within_15_seconds_what_it_promises_and_what_it_does_not() {
    for (id, swapped, holds_back, holds, lacks) in [
        ("best-effort", [true, true, true], [false, false], "", "No FIFO order"),
        ("reliable", [true, true, true], [false, false], "", "No FIFO order"),
        ("fifo", [false, true, true], [true, false], "FIFO order holds", "No causal order"),
        ("causal", [false, false, true], [true, true], "Causal order holds", "No total order"),
        ("sequencer", [false, false, false], [true, false], "Total order holds", ""),
        ("lamport", [false, false, false], [true, true], "Total order holds", ""),
    ] {
        for scenario in opening_runs(id) {
            let case = format!("{id}, {:?}, {} nodes", scenario.network.model, scenario.nodes);
            // Whether n2 has waited before its first delivery, and before its third one.
            let mut waited = [false; 2];
            let mut player = watch(&scenario, |world| {
                let is_waiting = world
                    .cluster()
                    .waits(NodeId(2))
                    .iter()
                    .any(|wait| id == "lamport" || matches!(wait, Wait::Gap { .. }));
                let delivered = world.application(NodeId(2)).position;
                waited[0] |= is_waiting && delivered == 0;
                waited[1] |= is_waiting && delivered == 2;
                nodes(world).all(|node| world.application(node).position >= 6)
            });
            let view = player.view();
            let world = player.session().world();
            assert_eq!(waited, holds_back, "{case}");

            // The pairs are what their names say: of one sender, a question with its reply, and concurrent.
            let had_delivered =
                |name, (node, event)| row(world, node).iter().any(|(other, at)| other == name && *at < event);
            assert!(
                request(world, "1st").0 == request(world, "2nd").0 && request(world, "1st") < request(world, "2nd")
            );
            assert!(had_delivered("2+2?", request(world, "4")), "{case}");
            assert!(!had_delivered("red", request(world, "blue")) && !had_delivered("blue", request(world, "red")));

            let some_node = |first, second| nodes(world).any(|node| delivers_before(world, node, first, second));
            let found =
                [some_node("2nd", "1st"), some_node("4", "2+2?"), some_node("red", "blue") && some_node("blue", "red")];
            assert_eq!(found, swapped, "{case}");
            assert!(world.ledger().broken().is_empty(), "{case} leaves its model");

            let text = view.headline.text();
            assert!(text.contains(holds) && text.contains(lacks), "{case}: {text}");
            let overview = player.overview();
            let marked = overview.counterexample.iter().flat_map(|counterexample| counterexample.deliveries);
            let drawn = marked.filter(|(_, index)| view.logs.columns.contains(index)).count();
            assert_eq!(drawn, if lacks.is_empty() { 0 } else { 4 }, "{case}");
        }
    }
}

#[test]
fn the_randomised_log_tosses_a_coin_in_its_first_epoch() {
    for scenario in opening_runs("ben-or-log") {
        let mut coin_frames = 0;
        let player = watch(&scenario, |world| {
            let work = OpenWork::of(world, None).unwrap();
            let has_coin = work.nodes.iter().flat_map(|work| &work.chips).any(|chip| chip.is_tossed);
            coin_frames += u32::from(has_coin && world.max_delivered_index() == 0);
            false
        });
        let case = format!("{:?}, {} nodes", scenario.network.model, scenario.nodes);
        assert!(coin_frames > 60, "{case}: the coin shows for {coin_frames} frames");
        assert!(player.session().world().max_delivered_index() > 0, "{case}");
    }
}

#[test]
fn a_prelude_fits_every_size_is_no_fault_and_stays_with_its_protocol() {
    for id in BROADCASTS.into_iter().chain(["ben-or-log"]) {
        let first = setup::first_run(&setup::opening(), registry::find(id).unwrap());
        for nodes in [1, 2, 4, 9] {
            let scenario = setup::resized(&first, nodes);
            let player = watch(&scenario, |_| false);
            assert!(player.session().world().max_delivered_index() > 0, "{id}, {nodes} nodes");
            assert!(!changes::can_start_again(&player) && !setup::has_faults(&scenario), "{id}, {nodes} nodes");
        }
        let raft = setup::first_run(&first, registry::find("raft").unwrap());
        assert_eq!((first.network.links, raft.network.links, raft.script), (Links::AnyOrder, Links::InOrder, vec![]));
    }
}

#[test]
fn a_fixed_delay_applies_to_its_links_and_stays_within_the_model() {
    let delays = |model: &str| {
        let text = format!(
            r#"{{"version": 1, "protocol": "best-effort", "nodes": 4, "network": {{"model": "{model}"}}, "stop": {{"at_ms": 1}},
                "script": [{{"do": "fix-delay", "ms": 7}}, {{"do": "fix-delay", "to": 2, "ms": 90}},
                           {{"do": "fix-delay", "from": 0, "to": 3, "ms": 9}}, {{"do": "fix-delay", "to": 3, "ms": 0}},
                           {{"do": "propose", "node": 0, "value": "a"}}]}}"#
        );
        let scenario = Scenario::try_from_json(text).unwrap();
        assert_eq!(scenario.checked().as_ref(), Ok(&scenario));
        let mut session = Session::try_new(scenario).unwrap();
        session.advance(900);
        Vec::from_iter(session.world().in_flight().map(|(_, flight)| (flight.arrives_at - flight.sent_at) / 1000))
    };
    assert_eq!(["synchronous", "asynchronous"].map(delays), [[7, 50, 7], [7, 90, 7]]);
}
